//! The phases of a run, and the verdict on nodes that never let one end.

use super::{Failure, Judge, Settings, Status};
use crate::judge::seconds;

/// How long the end of a run takes at least, so that all keys are asked for once more.
const END_US: u64 = 1_000_000;
/// And how many requests for each client are carried out in it, unless that takes too long.
const END_ANSWERS: u64 = 3;
/// A node is called deaf only after so many requests.
const UNHEARD_MIN: u64 = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    Starting,
    /// Until the cluster first answers.
    Waking,
    Faults,
    /// All faults are over.
    Whole,
    Over,
}

impl Judge {
    pub(super) fn change_phase(&mut self) {
        let Settings {
            wait_us, time_us, ..
        } = self.settings;
        self.check_inits();
        let passed_us = self.now_us - self.since_us;
        let is_late = passed_us >= wait_us;
        match self.phase {
            Phase::Starting if self.is_ready() => self.enter(Phase::Waking),
            Phase::Waking if self.answered > 0 && time_us == 0 => self.enter(Phase::Over),
            Phase::Waking if self.answered > 0 => self.enter(Phase::Faults),
            Phase::Faults if passed_us >= time_us => {
                self.heal();
                self.enter(Phase::Whole);
            }
            Phase::Waking | Phase::Whole if is_late && self.answered == 0 => self.fail_silent(),
            Phase::Whole if self.is_ready() && is_late => {
                self.check_deaf();
                self.enter(Phase::Over);
            }
            Phase::Whole if self.is_ready() && passed_us >= END_US => {
                let all_speak = self
                    .nodes
                    .iter()
                    .all(|it| it.spoke_us > self.since_us + END_US / 2);
                if all_speak && self.answered >= END_ANSWERS * self.clients.len() as u64 {
                    self.enter(Phase::Over);
                }
            }
            _ => {}
        }
    }

    fn enter(&mut self, phase: Phase) {
        self.phase = phase;
        self.since_us = self.now_us;
        self.answered = 0;
        self.refused = None;
    }

    fn check_inits(&mut self) {
        let wait_us = self.settings.wait_us;
        let late = self.nodes.iter().position(|node| {
            node.status == Status::Running
                && node
                    .init
                    .is_some_and(|(_, since_us)| self.now_us > since_us + wait_us)
        });
        if let Some(node) = late {
            let did = format!("has not answered `init` for {}", seconds(wait_us));
            let check = "Answer `init` with `init_ok`, end the line, and flush standard output: most languages hold back what is written to a pipe. If the program needs longer to start, raise --wait.";
            self.blame("silent", node, "does not answer `init`", &did, check);
        }
    }

    /// A majority answers without a node whose reading thread has died, so the clients alone don't show it.
    fn check_deaf(&mut self) {
        let long_us = self.settings.wait_us / 2;
        let deaf = self
            .nodes
            .iter()
            .position(|it| it.spoke_us + long_us < self.now_us && it.asked >= UNHEARD_MIN);
        if let Some(node) = deaf {
            let (since, asked) = (seconds(self.nodes[node].spoke_us), self.nodes[node].asked);
            let did = format!(
                "has sent nothing since {since}, though it runs and was sent {asked} requests"
            );
            let check =
                "Look for a deadlock, or for a thread that died while the process lives on.";
            self.blame("silent", node, "has gone silent", &did, check);
        }
    }

    fn fail_silent(&mut self) {
        let begun = match self.phase {
            Phase::Waking => "all nodes had answered `init`",
            _ => "the last fault had ended",
        };
        let refused = match &self.refused {
            Some(last) => format!("the last answer was {last}"),
            None => "no request was answered at all".into(),
        };
        let wait = seconds(self.settings.wait_us);
        let failure = Failure {
            kind: "silent",
            title: "The cluster carries out no request".into(),
            what: format!("the cluster carried out no request for {wait} after {begun}: {refused}"),
            check: Some(
                "Does anybody come to lead? Election timeouts must be random, and begin anew only for a granted vote or a message of the leader. A leader must send again what was lost. Raft paper, §5.2 and §5.3",
            ),
            ..Failure::default()
        };
        self.recorder.fail(None, self.now_us, failure);
    }
}
