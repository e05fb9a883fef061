//! The names of actions, by which `did` and a lesson's `may` know them.

use crate::sim::scenario::action::Action;
use crate::sim::scenario::{ScenarioError, echo};

/// The name of each action, in the order of their [tags](Action::tag), and the group to which it belongs.
const ACTIONS: [(&str, &str); 48] = [
    ("tick", ""),
    ("deliver", ""),
    ("drop", ""),
    ("persist", ""),
    ("wake", ""),
    ("offer", ""),
    ("crash", ""),
    ("restart", ""),
    ("pause", ""),
    ("resume", ""),
    ("time_out", "timers"),
    ("change_membership", "members"),
    ("transfer_leadership", ""),
    ("take_snapshot", ""),
    ("duplicate", ""),
    ("hold", ""),
    ("release", ""),
    ("cut", "links"),
    ("heal", "links"),
    ("isolate", "links"),
    ("rejoin", "links"),
    ("partition", "links"),
    ("heal_all", "links"),
    ("set_network", ""),
    ("set_link", ""),
    ("set_client_network", ""),
    ("set_disk", ""),
    ("set_clock", "clocks"),
    ("set_protocol", ""),
    ("set_snapshots", ""),
    ("set_workload", ""),
    ("request", ""),
    ("clog", "links"),
    ("unclog", "links"),
    ("corrupt", ""),
    ("format", ""),
    ("jump_clock", "clocks"),
    ("stall_clock", "clocks"),
    ("leave", ""),
    ("return", ""),
    ("mislead", ""),
    ("set_timing", ""),
    ("forget_vote", ""),
    ("lose_entries", ""),
    ("hold_next", ""),
    ("reseed", ""),
    ("break_rule", ""),
    ("mend_rule", ""),
];

/// Whether an action has this name, or belongs to the group of this name.
pub(crate) fn is_called(action: &Action, name: &str) -> bool {
    let (own, group) = ACTIONS[usize::from(action.tag())];
    own == name || group == name
}

/// Whether there are such actions.
///
/// # Errors
/// If no action has this name. The error lists all names.
pub(crate) fn check_name(path: &str, name: &str) -> Result<(), ScenarioError> {
    let is_it = |(own, group): &(&str, &str)| *own == name || *group == name;
    if !name.is_empty() && ACTIONS.iter().any(is_it) {
        return Ok(());
    }
    let mut fault = format!(
        "no action is called `{}`; there are `links`, `timers`, `clocks`, `members`",
        echo(name)
    );
    // What falls due by itself nobody does.
    for (own, _) in &ACTIONS[6..] {
        fault.push_str(", `");
        fault.push_str(own);
        fault.push('`');
    }
    Err(ScenarioError::new(path, fault))
}
