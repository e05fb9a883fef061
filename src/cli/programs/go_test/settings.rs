//! The user's settings for Go. Each one that can change a verdict is either honoured or named.

use std::env;
use std::ffi::OsString;
use std::path::Path;

use serde::Serialize;

use crate::programs::virtual_time::{Toolchain, go, output_of};

/// A setting or a file that `go test` would use, but that the build leaves out.
#[derive(Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Ignored {
    /// A flag in `GOFLAGS`. Some would write files, and others would break the overlay.
    Flag(String),
    /// A `go.work` that does not list the package's module.
    Workspace(String),
    /// A file that is compiled only with cgo.
    Cgo(String),
}

pub(super) struct Settings {
    pub(super) tags: Vec<String>,
    /// The value for `GOWORK`.
    pub(super) workspace: OsString,
    pub(super) ignored: Vec<Ignored>,
}

impl Settings {
    /// Returns the settings for the package in the canonical path `folder`.
    pub(super) fn read(folder: &Path, toolchain: &Toolchain) -> Self {
        let flags = env::var("GOFLAGS").ok().filter(|flags| !flags.is_empty());
        let mut settings = Self::with_flags(flags.as_ref().unwrap_or(&toolchain.saved_flags));
        let workspace = env::var_os("GOWORK").unwrap_or_default();
        let ask =
            |arguments: &[&str]| output_of(go(folder).env("GOWORK", &workspace).args(arguments));
        let file = ask(&["env", "GOWORK"]).unwrap_or_default();
        let root = folder
            .ancestors()
            .find(|above| above.join("go.mod").is_file());
        let is_root = |listed: &str| Path::new(listed).canonicalize().ok().as_deref() == root;
        // If the workspace is broken, the build will show Go's message.
        let is_left_out = !["", "off"].contains(&file.trim())
            && ask(&["list", "-m", "-f={{.Dir}}"])
                .is_ok_and(|modules| !modules.lines().any(is_root));
        if is_left_out {
            settings
                .ignored
                .push(Ignored::Workspace(file.trim().into()));
        } else {
            settings.workspace = workspace;
        }
        settings
    }

    fn with_flags(flags: &str) -> Self {
        let mut settings = Self {
            tags: Vec::new(),
            workspace: "off".into(),
            ignored: Vec::new(),
        };
        for flag in words(flags) {
            match flag.trim_start_matches('-').strip_prefix("tags=") {
                Some(tags) => settings.tags = tags.split([',', ' ']).map(Into::into).collect(),
                None => settings.ignored.push(Ignored::Flag(flag.into())),
            }
        }
        settings
    }
}

/// Splits a setting as Go does: at spaces, unless a whole word is in quotes.
fn words(mut rest: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        rest = rest.trim_start();
        let parts = match rest.chars().next()? {
            quote @ ('"' | '\'') => rest[1..].split_once(quote),
            _ => rest.split_once(char::is_whitespace),
        };
        let (word, after) = parts.unwrap_or((rest, ""));
        rest = after;
        Some(word)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_tags_count_and_other_flags_are_named() {
        let settings = Settings::with_flags(" -tags=a '-ldflags=-X a.b=c'  \"--tags=b c\" -short");
        assert_eq!(settings.tags, ["b", "c"]);
        assert_eq!(
            settings.ignored,
            ["-ldflags=-X a.b=c", "-short"].map(|flag| Ignored::Flag(flag.into()))
        );
    }
}
