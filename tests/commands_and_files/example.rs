//! The examples as programs, for tests.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::program;

/// Returns the path of an example's program. `cargo test` has built it already. `cargo test --test commands_and_files`
/// builds no examples, so a missing or stale one is built here.
pub(crate) fn example(name: &str) -> PathBuf {
    let profile = Path::new(program::PATH).parent();
    let profile = profile.expect("it lies in the target folder");
    let path = profile.join(format!("examples/{name}{EXE_SUFFIX}"));
    if !is_fresh(&path) {
        build(name, profile);
    }
    path
}

/// True if the program is newer than all its sources, which Cargo lists in a file beside it.
fn is_fresh(program: &Path) -> bool {
    let modified = |path: &Path| fs::metadata(path).and_then(|file| file.modified()).ok();
    let rule = fs::read_to_string(program.with_extension("d")).unwrap_or_default();
    let (Some(built), Some((_, sources))) = (modified(program), rule.split_once(": ")) else {
        return false;
    };
    let mut sources = sources.split_whitespace().map(Path::new);
    sources.all(|source| modified(source).is_some_and(|changed| changed < built))
}

/// Builds an example with the packages and the profile of `cargo test`, so that its libraries are reused.
fn build(name: &str, profile: &Path) {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.current_dir(env!("CARGO_MANIFEST_DIR"));
    cargo.args(["build", "--quiet", "--example", name, "--target-dir"]);
    cargo.arg(profile.parent().expect("it lies in the target folder"));
    if profile.ends_with("release") {
        cargo.arg("--release");
    }
    let status = cargo.status().expect("cargo can be started");
    assert!(status.success(), "the example is built");
}
