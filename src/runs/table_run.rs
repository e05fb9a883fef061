//! Recognises a run that was made from a table of logs, without the reader of tables.

use raftarium_raft::flaw::Flaw;
use raftarium_sim::scenario::Scenario;

/// The election timeout of such a run, which is the longest that a scenario allows.
pub const TIMEOUT_TICKS: u32 = 10_000;

/// True if this is the scenario of a figure's run whose leaders write no opening no-op. The paper's Figure 2 requires
/// none, so such a run should not be presented as breaking a rule.
pub fn omits_no_ops(scenario: &Scenario) -> bool {
    scenario.flaw == Some(Flaw::NoEntryAtStart)
        && !scenario.candidates_catch_up
        && scenario.batch.entries_max == 1
        && scenario.timing.election_timeout_ticks_min == TIMEOUT_TICKS
}
