//! The ways in which an observer that knows more about the replicas, such as the [watch](crate::mit::Watch) of MIT's
//! lab, takes part in a run.

use super::{Judge, Status};
use crate::Run;
use crate::checks::raft::View;

impl Judge {
    /// Returns the run so far, without its operations and its lines.
    pub fn run(&self) -> &Run {
        &self.recorder.run
    }

    /// Keeps a run of a stage going after its last script, without faults, for as long as `lingers` is
    /// true.
    pub fn linger(&mut self, lingers: bool) {
        self.staged.lingers = lingers;
    }

    /// Sets the states that a named test goes by, for replicas whose reports show too little.
    pub(crate) fn imply(&mut self, views: Vec<View>) {
        self.recorder.checker.implied = views;
    }

    /// True while a named test stops the clocks of idle replicas.
    pub(crate) fn stops_clocks(&self) -> bool {
        self.control.stops_clocks
    }

    /// Queues a JSON object as an input for a node in lock-step. It is no message: it is not recorded, and no fault
    /// affects it.
    pub(crate) fn notify(&mut self, node: usize, line: String) {
        self.processes.notify(node, line);
    }

    pub(super) fn deliver_notice(&mut self) {
        while let Some((node, line)) = self.processes.next_notice() {
            if self.nodes[node].status == Status::Running {
                self.hand_over(node, &line);
            }
        }
    }
}
