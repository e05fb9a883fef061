//! The steps of a script that wait for the right moment for a fault. They require nothing.

use super::Steps;
use crate::data::run::Role;
use crate::data::script::Moment;
use crate::engine::Judge;

/// The longest time that a script waits for a `Moment`. It is multiplied by the `stretch` setting.
const WAIT_US_MAX: u64 = 1_500_000;

impl Steps {
    /// Returns true if the moment has come, or the wait is over.
    pub(super) fn await_moment(&mut self, judge: &Judge, moment: Moment) -> bool {
        let checker = &judge.recorder.checker;
        let mut nodes = 0..judge.nodes.len();
        let leader = judge.connected_leader();
        let lead = leader.map(|leader| checker.view(leader));
        let has_come = match moment {
            Moment::Candidate => {
                self.kept = nodes.find(|&node| checker.view(node).role == Role::Candidate);
                self.kept.is_some()
            }
            Moment::Reply => self.kept.zip(lead).is_some_and(|(kept, lead)| {
                let sent_total = judge.nodes[kept].sent_total;
                checker.view(kept).term == lead.term
                    && sent_total > *self.kept_sent_total.get_or_insert(sent_total)
            }),
        };
        has_come || judge.now_us >= self.since_us + WAIT_US_MAX * judge.settings.stretch
    }
}
