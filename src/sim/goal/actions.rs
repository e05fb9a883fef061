//! The names of actions, by which `did` and a lesson's `may` know them.

use raftarium_input::plain::echo;

use crate::scenario::ScenarioError;
use crate::scenario::action::Action;

/// The actions that belong to a group, each with its group.
const GROUPS: &[(&str, &str)] = &[
    ("time_out", "timers"),
    ("change_membership", "members"),
    ("cut", "links"),
    ("heal", "links"),
    ("isolate", "links"),
    ("rejoin", "links"),
    ("partition", "links"),
    ("heal_all", "links"),
    ("set_clock", "clocks"),
    ("clog", "links"),
    ("unclog", "links"),
    ("jump_clock", "clocks"),
    ("stall_clock", "clocks"),
];

/// Whether an action has this name, or belongs to the group of this name.
pub fn is_called(action: &Action, name: &str) -> bool {
    action.name() == name || GROUPS.contains(&(action.name(), name))
}

/// Whether there are such actions.
///
/// # Errors
/// If no action has this name. The error lists all names.
pub fn check_name(path: &str, name: &str) -> Result<(), ScenarioError> {
    if Action::NAMES.contains(&name) || GROUPS.iter().any(|&(_, group)| group == name) {
        return Ok(());
    }
    // Nobody does the first six, which fall due by themselves.
    let (name, known) = (echo(name), Action::NAMES[6..].join("`, `"));
    let fault = format!(
        "no action is called `{name}`; there are `links`, `timers`, `clocks`, `members`, `{known}`"
    );
    Err(ScenarioError::new(path, fault))
}
