//! The examples as programs, for tests.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::program;

/// An example's program, built with the profile of whoever asks.
pub(crate) fn example(name: &str) -> PathBuf {
    let profile = Path::new(program::PATH).parent();
    let profile = profile.expect("it lies in the target directory");
    let mut cargo = Command::new(env!("CARGO"));
    // With the features that the packages have together, as where all is tested: else what it
    // depends on would be compiled once more.
    cargo.args(["build", "--quiet", "--workspace", "--example", name]);
    if profile.ends_with("release") {
        cargo.arg("--release");
    }
    let status = cargo.status().expect("cargo can be started");
    assert!(status.success(), "the example is built");
    profile.join("examples").join(name)
}
