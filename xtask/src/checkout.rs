//! Notices a target folder that was built in another checkout.
//!
//! Test programs and build scripts have their checkout's path compiled in. Cargo does not compile them again in a
//! copy, so they would read the original's files, and start the original's program.

use std::fs::{self, File};
use std::path::Path;

use crate::process::{Failure, Outcome, files_below};
use crate::setup;

/// The folders whose Rust code may hold the checkout's path.
const SOURCES: [&str; 5] = ["src", "tests", "benches", "examples", "xtask"];

/// Records that a target folder belongs to a checkout. If it belonged to another one, this marks the checkout's Rust
/// files as changed, so that Cargo compiles our own packages again.
pub(crate) fn claim(target: &Path, checkout: &Path) -> Outcome {
    let record = target.join("checkout.txt");
    let path = checkout.to_string_lossy();
    match fs::read_to_string(&record) {
        Ok(owner) if owner == path => return Ok(()),
        Ok(owner) => {
            setup::announce(&format!("not reusing the code compiled in {owner}"));
            mark_as_changed(checkout)?;
        }
        Err(_) => {}
    }
    fs::write(&record, path.as_bytes()).map_err(|error| Failure::file(&record, &error))
}

#[expect(
    clippy::disallowed_types,
    reason = "a file has a real time, not a world's"
)]
fn mark_as_changed(checkout: &Path) -> Outcome {
    let mut files: Vec<_> = SOURCES
        .iter()
        .flat_map(|it| files_below(&checkout.join(it)))
        .collect();
    files.retain(|file| file.extension().is_some_and(|it| it == "rs"));
    let now = std::time::SystemTime::now();
    files.iter().try_for_each(|path| {
        let file = File::options().write(true).open(path);
        file.and_then(|file| file.set_modified(now))
            .map_err(|error| Failure::file(path, &error))
    })
}

#[cfg(test)]
mod tests {
    use std::process::Command;
    use std::time::UNIX_EPOCH;
    use std::{env, process};

    use super::*;
    use crate::process::root;

    #[test]
    fn only_a_target_folder_of_another_checkout_is_compiled_again() {
        let copy = env::temp_dir().join(format!("raftarium-claimed-{}", process::id()));
        fs::create_dir_all(copy.join("tests")).unwrap();
        let files = ["tests/golden.rs", "tests/script.txt"].map(|it| copy.join(it));
        let changed_by_claim = |checkout: &Path| {
            for file in &files {
                let file = File::create(file).unwrap();
                file.set_modified(UNIX_EPOCH).unwrap();
            }
            claim(&copy, checkout).unwrap();
            let files = files.each_ref();
            files.map(|file| file.metadata().unwrap().modified().unwrap() != UNIX_EPOCH)
        };
        assert_eq!(changed_by_claim(&copy), [false; 2]);
        fs::write(copy.join("checkout.txt"), "original").unwrap();
        assert_eq!(changed_by_claim(&copy), [true, false]);
        assert_eq!(changed_by_claim(&copy), [false; 2]);
        fs::remove_dir_all(&copy).unwrap();
    }

    /// The test starts its own program again, as Cargo would in a copy.
    #[test]
    fn the_root_is_the_checkout_in_which_the_program_is_started() {
        if let Some(expected) = env::var_os("RAFTARIUM_EXPECTED_ROOT") {
            return assert_eq!(root(), expected);
        }
        let copy = env::temp_dir().join("copy");
        let output = Command::new(env::current_exe().unwrap())
            .arg("the_root_is_the_checkout")
            .env("CARGO_MANIFEST_DIR", copy.join("xtask"))
            .env("RAFTARIUM_EXPECTED_ROOT", &copy)
            .output()
            .unwrap();
        let printed = String::from_utf8_lossy(&output.stdout);
        assert!(printed.contains(" 1 passed"), "{printed}");
    }
}
