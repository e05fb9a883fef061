//! Lists the shipped test files and the details of the scenarios' lessons, and generates the macros for the sentences.

use raftarium_sentence::generate;

/// The files of `src/text/en` that this package uses.
const SUBJECTS: &[&str] = &["findings", "links"];

fn main() {
    println!("cargo::rustc-check-cfg=cfg(rust_analyzer)");
    for (folder, name) in [
        ("test_file/shipped", "test_files.rs"),
        ("lesson/scenarios", "scenarios.rs"),
    ] {
        let list = generate::list(&generate::package().join(folder), |_| String::new());
        generate::write(name, &list);
    }
    for subject in SUBJECTS {
        generate::sentences(&generate::text_package().join("en"), subject);
    }
}
