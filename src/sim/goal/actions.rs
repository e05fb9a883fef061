//! The names of actions, as used by the `did` condition and a lesson's `may` field.

use raftarium_input::plain::echo;

use crate::scenario::ScenarioError;
use crate::scenario::action::Action;

/// The actions that belong to a group, as pairs of action name and group name.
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

/// True if the action has this name, or belongs to a group with this name.
pub fn is_called(action: &Action, name: &str) -> bool {
    action.name() == name || GROUPS.contains(&(action.name(), name))
}

/// Checks that an action or a group of actions has this name.
///
/// # Errors
/// Returns an error that lists all valid names if the name is unknown.
pub fn check_name(path: &str, name: &str) -> Result<(), ScenarioError> {
    if Action::NAMES.contains(&name) || GROUPS.iter().any(|&(_, group)| group == name) {
        return Ok(());
    }
    // Only the simulator performs these three actions.
    let mut known = Action::NAMES.to_vec();
    known.retain(|name| !["tick", "persist", "offer"].contains(name));
    let known = known.join("`, `");
    let name = echo(name);
    let fault = format!(
        "no action is called `{name}`; the names are `links`, `timers`, `clocks`, `members`, `{known}`"
    );
    Err(ScenarioError::new(path, fault))
}
