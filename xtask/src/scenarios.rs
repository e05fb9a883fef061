//! `cargo xtask scenarios`: tests the built-in scenarios, and pins the new ones.

use std::fs;

use crate::process::{Failure, Outcome, cargo, root, run};

/// The files that have lines for each scenario.
const PINS: [&str; 2] = [
    "src/runs/link/digests.txt",
    "tests/worlds/digests/table.txt",
];

/// The filters for the tests that concern a new scenario. They write no other pins.
const TESTS: [&str; 5] = [
    "scenario::shipped::",
    "scenarios::steps::",
    "every_shipped_scenario",
    "every_scenario_that_ships",
    "digests::worlds_are",
];

/// Adds the missing pins. If a test fails or an existing pin would change, the files keep their text.
pub(crate) fn add() -> Outcome {
    let before = read_pins()?;
    let mut tests = cargo();
    tests.args("test --locked --lib --test simulator --test worlds --".split(' '));
    tests.args(TESTS).env("UPDATE_PINS", "1");
    let outcome = run(&mut tests).and_then(|()| {
        for line in added_lines(&before.concat(), &read_pins()?.concat())? {
            println!("pinned: {line}");
        }
        Ok(())
    });
    if outcome.is_err() && read_pins()? != before {
        for (file, text) in PINS.iter().zip(before) {
            let path = root().join(file);
            fs::write(&path, text).map_err(|error| Failure::file(&path, &error))?;
        }
    }
    outcome
}

fn read_pins() -> Result<Vec<String>, Failure> {
    let paths = PINS.iter().map(|file| root().join(file));
    paths
        .map(|path| fs::read_to_string(&path).map_err(|error| Failure::file(&path, &error)))
        .collect()
}

/// Returns the new lines, or fails if an old one is gone.
fn added_lines<'a>(before: &str, after: &'a str) -> Result<Vec<&'a str>, Failure> {
    let lacks = |text: &str, line: &str| text.lines().all(|other| other != line);
    if let Some(line) = before.lines().find(|line| lacks(after, line)) {
        return Err(Failure::new(
            format!("the pin `{line}` would change, which breaks links to that scenario"),
            "see “A change to a scenario” in docs/src/recipes.md",
        ));
    }
    Ok(after.lines().filter(|line| lacks(before, line)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pin_may_be_added_but_not_changed_or_removed() {
        let added = |after| added_lines("a 1\nc 3\n", after).ok();
        assert_eq!(added("a 1\nb 2\nc 3\n"), Some(vec!["b 2"]));
        assert_eq!(added("a 12\nc 3\n"), None);
        assert_eq!(added("a 1\n"), None);
    }
}
