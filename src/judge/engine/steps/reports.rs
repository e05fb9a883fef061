//! The requirements of a stage that hold all the time: replicas report their state, and keep their logs short.

use crate::engine::node::LongLog;
use crate::engine::{Judge, Phase, Status};
use crate::failure::{Cause, Kind};
use crate::seconds;
use crate::stages::{LOG_MAX, Stage};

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
        let waited_us = self.now_us - self.since_us;
        let is_late = self.phase != Phase::Starting && waited_us >= self.settings.wait_us * 9 / 10;
        let has_led = self.phase == Phase::Faults && self.now_us >= self.settings.wait_us / 3;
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
        let quoted = |field: &&str| format!("`{field}`");
        let (node, missing, title): (_, Vec<String>, _) = if let Some(node) = checker.unreported() {
            (
                node,
                fields.iter().map(quoted).collect(),
                "reports no state".into(),
            )
        } else {
            let missing = fields.iter().filter(|field| !checker.has_field(field));
            let missing: Vec<String> = missing.map(quoted).collect();
            let title = format!("does not report {}", missing.join(", "));
            (0, missing, title)
        };
        if !missing.is_empty() {
            let missing = crate::listed(&missing.iter().map(String::as_str).collect::<Vec<_>>());
            let did = format!(
                "has not reported {missing}, which the stage `{}` needs",
                stage.name()
            );
            self.blame(Kind::Form, node, &title, &did, cause);
        }
    }

    /// True if a replica's log has more committed entries than the stage allows.
    pub(super) fn is_log_long(&self, node: usize) -> bool {
        let view = self.recorder.checker.view(node);
        self.settings.stage == Some(Stage::Snapshots)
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
                let did = format!(
                    "has kept more than {LOG_MAX} committed entries in its log since {}: its commit index is {}, and {}",
                    seconds(since_us),
                    view.commit,
                    match view.snapshot {
                        0 => "it reports no snapshot".into(),
                        index => format!("its snapshot ends at entry {index}"),
                    }
                );
                self.blame(
                    Kind::Silent,
                    node,
                    "keeps too long a log",
                    &did,
                    Cause::LogNotCompacted,
                );
            }
        }
    }
}
