//! Lists the scenarios that ship.

#[path = "../text/shipped.rs"]
mod shipped;

use serde_json::Value;

fn main() {
    let package = shipped::package();
    let translation = shipped::translation(&package.join("../text"));
    for (folder, name) in [
        ("scenario/shipped", "scenarios.rs"),
        ("scenario/shipped/flaws", "demonstrations.rs"),
        ("scenario/shipped/editions", "editions.rs"),
    ] {
        let list = shipped::list(&package.join(folder), translation.as_deref(), title);
        shipped::write(name, &list);
    }
}

/// Returns the title of a scenario as an argument, so that a menu of scenarios needs to parse no file.
fn title(scenario: &Value) -> String {
    let title = scenario["title"].as_str();
    format!("{:?}, ", title.expect("a shipped scenario has a title"))
}
