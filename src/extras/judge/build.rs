//! Generates the macros for the sentences of `text/en`.

use raftarium_sentence::generate;

fn main() {
    for subject in ["advice", "checks", "engine", "mit"] {
        generate::sentences(&generate::package().join("text/en"), subject);
    }
}
