//! The version of Rust with which warnings are errors.
//!
//! Each release of Rust brings new lints, and changes rustfmt, rustdoc's pages and the size of the compiled code.
//! None of that is a newcomer's fault. A `rust-toolchain.toml` would also prevent it, but would make every user
//! download another compiler.

use crate::process::{command, output_of};

/// The workspace's `rust-version`, which the workflows install.
pub(crate) const PINNED: &str = env!("CARGO_PKG_RUST_VERSION");

/// True if the compiler is a stable release of the pinned version. If the version is unknown, no check is relaxed.
pub(crate) fn is_pinned() -> bool {
    output_of(command("rustc").arg("--version")).is_none_or(|line| is_release_of(PINNED, &line))
}

/// True if a line such as `rustc 1.95.0 (59807616e 2026-04-14)` names a stable release of `version`.
fn is_release_of(version: &str, line: &str) -> bool {
    let release = line.split(' ').nth(1).unwrap_or_default();
    let parts = release.rsplit_once('.');
    parts.is_some_and(|(start, patch)| start == version && patch.parse::<u32>().is_ok())
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;
    use crate::process::root;

    #[test]
    fn only_stable_releases_of_a_version_count() {
        let counts = |release| is_release_of("1.95", &format!("rustc {release} (0a1b 2026-04-14)"));
        assert!(counts("1.95.0") && counts("1.95.12"));
        for other in ["1.96.0", "1.950.0", "1.95.0-nightly", "1.95.0-beta.2"] {
            assert!(!counts(other), "{other}");
        }
    }

    #[test]
    fn each_workflow_installs_the_pinned_version() {
        for entry in fs::read_dir(root().join(".github/workflows")).unwrap() {
            let path = entry.unwrap().path();
            let text = fs::read_to_string(&path).unwrap();
            let pin = format!("RUST_VERSION: \"{PINNED}\"");
            assert!(text.contains(&pin), "{} lacks {pin}", path.display());
        }
    }
}
