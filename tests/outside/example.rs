//! The examples as programs, for tests.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::program;

/// Builds an example with the profile of the running test, and returns the program's path.
pub(crate) fn example(name: &str) -> PathBuf {
    let profile = Path::new(program::PATH).parent();
    let profile = profile.expect("it lies in the target directory");
    let mut cargo = Command::new(env!("CARGO"));
    // Use the features of the whole workspace, as a full test run does. Otherwise the dependencies would be
    // compiled again.
    cargo.args(["build", "--quiet", "--workspace", "--example", name]);
    if profile.ends_with("release") {
        cargo.arg("--release");
    }
    let status = cargo.status().expect("cargo can be started");
    assert!(status.success(), "the example is built");
    profile.join("examples").join(name)
}
