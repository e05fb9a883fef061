//! Tests the images of `notes --out` for phones, site generators and slides.

use super::{Notes, STORY, TABLE, story, table};
use crate::program::stdout;

const TWO_STEPS: &str = "replicas: A B C\nA wins\n> One.\nA crashes\n> Two.\n";

fn width_of(svg: &str) -> u32 {
    let picture = roxmltree::Document::parse(svg).unwrap();
    let width = picture.root_element().attribute("width").unwrap();
    width.parse().unwrap()
}

/// Returns the lines of a deck's copy that are not empty, with `@` for each image.
fn deck(markdown: &str) -> String {
    let notes = Notes::with("a.md", markdown.replace('@', &story(TWO_STEPS)));
    notes.run("a.md --out out --layout slide", 0);
    let copy = notes.read("out/a.md");
    let lines: Vec<&str> = copy
        .lines()
        .filter(|line| !line.is_empty())
        .map(|line| if line.starts_with("![") { "@" } else { line })
        .collect();
    lines.join(" ")
}

#[test]
fn a_phone_gets_a_picture_that_it_need_not_shrink() {
    let notes = Notes::with("a.md", story(STORY));
    notes.run("a.md --out out", 0);
    assert!(
        notes
            .read("out/a.md")
            .contains("srcset=\"./raft-a.md-1-narrow.svg\"")
    );
    assert_eq!(width_of(&notes.read("out/raft-a.md-1-narrow.svg")), 328);
    assert_eq!(width_of(&notes.read("out/raft-a.md-1.svg")), 760);
}

#[test]
fn a_generator_gets_one_narrow_image_in_markdown_also_for_a_tag() {
    let tag = format!("<raft-story>\n{STORY}</raft-story>\n");
    let notes = Notes::with("a.md", format!("{tag}\n<div>\n{tag}</div>\n"));
    notes.write("site/mkdocs.yml", "");
    notes.run("a.md --out site/docs", 0);
    let copy = notes.read("site/docs/a.md");
    assert!(
        copy.starts_with("![") && copy.contains("<div>\n<img "),
        "{copy}"
    );
    assert_eq!(width_of(&notes.read("site/docs/raft-a.md-1.svg")), 400);

    notes.run("a.md --out site/docs --images responsive", 0);
    assert!(notes.read("site/docs/a.md").starts_with("<picture>"));
}

#[test]
fn hugo_gets_addresses_from_the_root_or_else_a_warning() {
    let notes = Notes::with("notes/week 1/a.md", story(STORY));
    notes.write("hugo.toml", "");
    assert!(stdout(&notes.run("notes --out content", 0)).contains("--image-prefix"));
    let output = notes.run("notes --out content --image-prefix /raft/", 0);
    assert!(stdout(&output).contains(" 0 warnings"));
    let copy = notes.read("content/week 1/a.md");
    assert!(copy.ends_with("](/raft/week%201/raft-a.md-1.svg)\n"));
}

#[test]
fn a_theme_fixes_the_colours_unless_a_block_has_its_own() {
    let blocks =
        ["", "# theme=light\n", "# theme=dark\n"].map(|line| story(&format!("{line}{STORY}")));
    let notes = Notes::with("a.md", blocks.concat());
    notes.run("a.md --out out --theme light", 0);
    let [usual, light, dark] =
        [1, 2, 3].map(|number| notes.read(&format!("out/raft-a.md-{number}.svg")));
    assert!(usual == light && usual != dark);
}

#[test]
fn a_caption_for_pandoc_gets_a_warning_only_where_it_is_lost() {
    let block = story(STORY).replace("raft-story", "{.raft-story caption=\"A b\" width=50%}");
    let notes = Notes::with("a.md", block);
    assert!(stdout(&notes.run("a.md", 0)).contains(" 0 warnings"));
    assert!(stdout(&notes.run("a.md --out out", 0)).contains(" 2 warnings"));
}

#[test]
fn a_table_is_twice_as_large_on_a_slide() {
    let notes = Notes::with("a.md", table(TABLE));
    notes.run("a.md --out page", 0);
    notes.run("a.md --out deck --layout slide", 0);
    let on_page = width_of(&notes.read("page/raft-a.md-1.svg"));
    assert_eq!(width_of(&notes.read("deck/raft-a.md-1.svg")), 2 * on_page);
}

#[test]
fn a_story_that_breaks_the_columns_of_its_slide_gets_a_warning() {
    let block = story(TWO_STEPS);
    let notes = Notes::with(
        "a.md",
        format!("<div>\n\n{block}\n</div>\n\nUse `<div>`:\n\n    <div>\n\n{block}"),
    );
    let output = notes.run("a.md --out out --layout slide", 0);
    assert!(stdout(&output).starts_with("a.md:3: warning: This story needs whole slides"));
    assert!(stdout(&output).contains(" 1 warning,"));
}

#[test]
fn each_step_gets_a_slide_below_its_heading() {
    for (written, expected) in [
        ("@", "@ --- @"),
        (
            "# A\n\n---\n## B\n@<!-- a -->\n\n---\nC",
            "# A --- ## B @ --- ## B @ <!-- a --> --- C",
        ),
        (
            "# A\nBefore\n@After",
            "# A Before --- # A @ --- # A @ --- # A After",
        ),
        ("# A\n@@", "# A @ --- # A @ --- # A @ --- # A @"),
        (
            "---\nheadingDivider: 1\n---\n# A\n@# B",
            "--- headingDivider: 1 --- # A @ # A @ # B",
        ),
    ] {
        assert_eq!(deck(written), expected);
    }
}

#[test]
fn a_table_on_a_slide_has_brief_answers_and_a_warning_if_they_are_small() {
    let five = "# answers\nA: 1 1 4 4\nB: 1 1 4\nC: 1 1 4\nD: 1 2\nE: 1 1 3\n";
    for (more_rows, is_small) in [("", false), ("F: 1\nG: 1\nH: 1\nI: 1\nJ: 1\nK: 1\n", true)] {
        let notes = Notes::with("a.md", table(&format!("{five}{more_rows}")));
        let output = notes.run("a.md --out out --layout slide", 0);
        assert_eq!(stdout(&output).contains("too small"), is_small);
        let svg = notes.read("out/raft-a.md-1.svg");
        assert!(svg.contains("can occur") && svg.contains("can win"));
        assert!(!svg.contains("Safe:") && !svg.contains("Figure 2"));
    }
}
