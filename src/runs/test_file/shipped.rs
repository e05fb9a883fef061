//! The test files that are built into the program.

/// The files of the folder `shipped`, in the order of the numbers that their names begin with.
static FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/test_files.rs"));

/// Returns the name and the text of every shipped test file.
pub fn shipped() -> &'static [(&'static str, &'static str)] {
    FILES
}

const fn file(name: &'static str, json: &'static str) -> (&'static str, &'static str) {
    (name, json)
}
