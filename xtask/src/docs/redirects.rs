//! Checks the redirects in `docs/book.toml`, which keep the old addresses of moved pages and headings working.
//!
//! mdBook accepts a redirect to a heading that is gone. It also accepts one from a heading that exists, which then
//! sends readers away from that heading.

use std::fs;
use std::path::Path;

use super::links;
use crate::process::Failure;

/// Returns a message for each wrong redirect of the book in this folder.
pub(super) fn faults(book: &Path) -> Result<Vec<String>, Failure> {
    let file = book.join("book.toml");
    let settings = fs::read_to_string(&file).map_err(|error| Failure::file(&file, &error))?;
    Ok(settings
        .lines()
        .filter_map(|line| wrong_redirect(book, line))
        .collect())
}

/// Checks a line such as `"/old.html#heading" = "new.html#heading"`, and ignores any other line.
fn wrong_redirect(book: &Path, line: &str) -> Option<String> {
    let addresses = line.strip_prefix("\"/")?.strip_suffix('"')?;
    let (old, new) = addresses.split_once("\" = \"")?;
    if exists(book, old) {
        Some(format!("docs/book.toml redirects `{old}`, which exists"))
    } else if exists(book, new) {
        None
    } else {
        Some(format!(
            "docs/book.toml redirects to `{new}`, which does not exist"
        ))
    }
}

/// True if the book has this page, and the page has the heading that the address names.
fn exists(book: &Path, address: &str) -> bool {
    let (page, anchor) = address.split_once('#').unwrap_or((address, ""));
    let source = book.join("src").join(page).with_extension("md");
    fs::read_to_string(source)
        .is_ok_and(|text| anchor.is_empty() || links::anchors(&text).contains(anchor))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_redirect_leads_from_a_removed_address_to_one_that_exists() {
        let book = crate::process::root().join("docs");
        let is_wrong = |line| wrong_redirect(&book, line).is_some();
        assert!(!is_wrong(r#""/gone.html" = "glossary.html#glossary""#));
        assert!(is_wrong(r#""/gone.html" = "glossary.html#gone""#));
        assert!(is_wrong(r#""/glossary.html#glossary" = "install.html""#));
    }
}
