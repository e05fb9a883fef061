//! Gives the sentences of `text/en` to the modules that use them.

use raftarium_sentence::generate;

fn main() {
    let folder = generate::package().join("text/en");
    for subject in ["bugs", "declined", "malformed", "sources", "variants"] {
        generate::sentences(&folder, subject);
    }
}
