//! Gives this package its sentences, and shows the build scripts of other packages where theirs are.

use raftarium_sentence::generate;

/// The files of `en` that this package uses. Most others belong to the page, and editing them must rebuild no Rust.
const SUBJECTS: &[&str] = &["decisions", "interventions", "notices", "requests"];

fn main() {
    let package = generate::package();
    println!("cargo::metadata=folder={}", package.display());
    for subject in SUBJECTS {
        generate::sentences(&package.join("en"), subject);
    }
}
