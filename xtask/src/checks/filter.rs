//! The arguments after `--`, which choose some of the page tests.

use std::sync::OnceLock;

use crate::process;

/// The checks that give the filter to Playwright.
pub(super) const WITH_FILTER: [&str; 2] = ["page-dev", "page"];

/// The filter in the process of a single check.
pub(super) static FILTER: OnceLock<Vec<String>> = OnceLock::new();

/// Returns the filter as the end of a command in this system's shell, with its `--`.
pub(super) fn as_typed(filter: &[String]) -> String {
    if filter.is_empty() {
        return String::new();
    }
    let words: Vec<String> = filter.iter().map(|word| process::quoted(word)).collect();
    format!(" -- {}", words.join(" "))
}
