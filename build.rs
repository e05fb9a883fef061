//! Lists the shipped test files and the details of the scenarios' lessons, and gives the sentences of `src/text` to the modules that print them.

use raftarium_sentence::generate;

/// The files of `src/text/en` that Rust uses. The others belong to the page, and editing them must rebuild no Rust.
const SUBJECTS: &[&str] = &[
    "decisions",
    "figure",
    "figure-labels",
    "interventions",
    "links",
    "observed",
    "narration",
    "notices",
    "requests",
];

fn main() {
    let sources = generate::package().join("src");
    for (folder, name) in [
        ("course/shipped", "test_files.rs"),
        ("lesson/stories", "stories.rs"),
    ] {
        let list = generate::list(&sources.join(folder), |_| String::new());
        generate::write(name, &list);
    }
    for subject in SUBJECTS {
        generate::sentences(&sources.join("text/en"), subject);
    }
}
