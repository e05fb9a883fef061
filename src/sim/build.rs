//! Generates the lists of the scenarios that ship with the simulator, and the macros for the sentences of `text/en`.

use raftarium_sentence::generate::{self, JsonValue};

fn main() {
    let package = generate::package();
    for (folder, name) in [
        ("scenario/shipped", "scenarios.rs"),
        ("scenario/shipped/flaws", "demonstrations.rs"),
        ("scenario/shipped/editions", "editions.rs"),
    ] {
        let list = generate::list(&package.join(folder), title);
        generate::write(name, &list);
    }
    for subject in [
        "deaf",
        "phrases",
        "refused",
        "statements",
        "stranded",
        "violations",
        "watchdog",
        "why",
    ] {
        generate::sentences(&package.join("text/en"), subject);
    }
}

/// Returns a scenario's title, formatted as an argument for the generated list, so that a menu of scenarios
/// does not have to parse any file.
fn title(scenario: &JsonValue) -> String {
    let title = scenario["title"].as_str();
    format!("{:?}, ", title.expect("a shipped scenario has a title"))
}
