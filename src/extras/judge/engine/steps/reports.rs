//! The requirements of a stage that hold all the time: replicas report their state, and keep their logs short.

use crate::data::failure::{Cause, Kind, Problem, Seconds};
use crate::data::stage::{LOG_MAX, Stage};
use crate::engine::node::LongLog;
use crate::engine::{Judge, Phase, Status};

/// The time for which a replica's log may exceed the limit on committed entries before the run fails. It is
/// multiplied by the `stretch` setting.
const LOG_GRACE_US: u64 = 1_000_000;

impl Judge {
    /// Checks, once per run, that every replica has reported a state, and that each field that the stage
    /// needs has occurred in some report. Fails the run if not. Unless `is_due` is true, the check waits
    /// until there has been time for an election, because some replicas report only changes.
    pub(in crate::engine) fn check_reports(&mut self, is_due: bool) {
        let Some(stage) = self
            .settings
            .stage
            .filter(|&stage| stage >= Stage::Elections)
        else {
            return;
        };
        let waited_us = self.now_us - self.phases.since_us;
        let is_late =
            self.phases.current != Phase::Starting && waited_us >= self.settings.wait_us * 9 / 10;
        let has_led =
            self.phases.current == Phase::Faults && self.now_us >= self.settings.wait_us / 3;
        if self.staged.has_checked_reports || !(is_due || is_late || has_led) {
            return;
        }
        self.staged.has_checked_reports = true;
        let (count, cause) = match stage {
            Stage::Elections => (3, Cause::ElectionUnreported),
            _ => (5, Cause::LogUnreported),
        };
        let fields = self.settings.profile.fields;
        let fields = &fields[..count.min(fields.len())];
        let checker = &self.recorder.checker;
        let unreported = checker.unreported();
        let has_state = unreported.is_none();
        let mut missing = fields.to_vec();
        missing.retain(|field| !(has_state && checker.has_field(field)));
        if !missing.is_empty() {
            let problem = Problem::Unreported {
                missing,
                stage,
                has_state,
            };
            self.blame(Kind::Form, unreported.unwrap_or(0), problem, cause);
        }
    }

    /// True if a replica's log has more committed entries than the stage allows.
    pub(super) fn is_log_long(&self, node: usize) -> bool {
        let view = self.recorder.checker.view(node);
        self.settings.stage == Some(Stage::Snapshots)
            && self.has_logs()
            && view.commit.saturating_sub(view.snapshot) > LOG_MAX
    }

    pub(super) fn check_log_lengths(&mut self) {
        for node in 0..self.nodes.len() {
            let view = self.recorder.checker.view(node);
            let is_long = self.is_log_long(node) && self.nodes[node].status == Status::Running;
            // A replica that has just taken a snapshot is keeping up, even if its log is long again.
            let long = self.nodes[node]
                .long_log
                .filter(|long| long.snapshot == view.snapshot);
            let since_us = long.map_or(self.now_us, |long| long.since_us);
            self.nodes[node].long_log = is_long.then_some(LongLog {
                since_us,
                snapshot: view.snapshot,
            });
            if is_long && self.now_us > since_us + LOG_GRACE_US * self.settings.stretch {
                let problem = Problem::LongLog {
                    since: Seconds(since_us),
                    commit: view.commit,
                    snapshot: view.snapshot,
                };
                self.blame(Kind::Silent, node, problem, Cause::LogNotCompacted);
            }
        }
    }
}
