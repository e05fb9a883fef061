//! Gives the instruments their sentences.

use raftarium_sentence::generate;

/// The files of `src/text/en` that this package uses.
const SUBJECTS: &[&str] = &["observed"];

fn main() {
    for subject in SUBJECTS {
        generate::sentences(&generate::text_package().join("en"), subject);
    }
}
