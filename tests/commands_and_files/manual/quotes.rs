//! Checks the manual's quotes from the source. If an anchor is missing, mdBook silently shows an empty block.

use std::fs;

use super::root;

#[test]
fn each_quote_in_the_architecture_has_a_few_lines_between_its_anchors() {
    let pages = root().join("docs/src");
    let page = fs::read_to_string(pages.join("architecture.md")).unwrap();
    let quotes: Vec<&str> = page
        .lines()
        .filter_map(|line| line.strip_prefix("{{#include ")?.strip_suffix("}}"))
        .collect();
    assert!(!quotes.is_empty());
    for quote in quotes {
        let (file, anchor) = quote.split_once(':').expect(quote);
        let source = fs::read_to_string(pages.join(file)).expect(quote);
        let line_of = |keyword: &str| {
            let comment = format!("// {keyword}: {anchor}");
            let line = source.lines().position(|line| line.trim() == comment);
            line.unwrap_or_else(|| panic!("{file} has no `{comment}`"))
        };
        let between = line_of("ANCHOR") + 1..line_of("ANCHOR_END");
        assert!((1..=15).contains(&between.len()), "{quote}");
    }
}
