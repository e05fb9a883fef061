//! Finds very long lines. rustfmt reports none, and silently leaves the whole expression around one unformatted.

use std::fs;
use std::path::Path;

use crate::process::{Failure, Outcome};

const CHARS_MAX: usize = 160;

/// Fails at the first line of Rust in this file or folder that is too long and could be wrapped.
pub(super) fn check(path: &Path) -> Outcome {
    let unreadable = |error| Failure::file(path, &error);
    if path.is_dir() {
        for entry in fs::read_dir(path).map_err(unreadable)? {
            check(&entry.map_err(unreadable)?.path())?;
        }
    } else if path.extension().is_some_and(|extension| extension == "rs")
        && let Some(index) = fs::read_to_string(path)
            .map_err(unreadable)?
            .lines()
            .position(is_too_long)
    {
        let place = format!("{}:{}", path.display(), index + 1);
        return Err(Failure::new(
            format!("{place} has more than {CHARS_MAX} characters"),
            "wrap the line; a string continues after a backslash",
        ));
    }
    Ok(())
}

fn is_too_long(line: &str) -> bool {
    // Raw strings and the rows of a Markdown table can't be wrapped.
    line.chars().count() > CHARS_MAX && !line.contains("r#\"") && !line.ends_with('|')
}
