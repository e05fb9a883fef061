//! The script in which a leader is cut off from the majority, and gets only reads.
//!
//! 1. Clients stop writing, so that the leader has nothing uncommitted. Some leaders answer reads without a
//!    majority only then.
//! 2. With `holds`, the replies to the leader's next heartbeats are held back.
//! 3. The leader is cut off, perhaps together with some followers. Clients write to the majority.
//! 4. As soon as the majority acknowledges a write, a client reads that key from the old leader. The held
//!    replies arrive just after that read, and look like its confirmation.

use raftarium_raft::rng::Pcg32;

use crate::data::run::FaultKind;
use crate::engine::Judge;
use crate::engine::clients::{Client, Directed};
use crate::engine::faults::index;

// These times are multiplied by the stretch.
/// The time for which clients stop writing before the leader is cut off. It is extended while a write is
/// open, up to [`DRAIN_US_MAX`].
const DRAIN_US: u64 = 150_000;
const DRAIN_US_MAX: u64 = 1_200_000;
/// The time for which replies are held back. It covers a heartbeat.
const HOLD_US: u64 = 120_000;
/// The longest wait for the majority's first write.
const ELECTION_US_MAX: u64 = 2_500_000;
/// The time for which the cut lasts after the majority's first write.
const READING_US: u64 = 300_000;

/// The maximum number of reads that are sent to the old leader, each right after the majority acknowledges a
/// write. Each read may keep its client waiting for a second.
const PROBES_MAX: u32 = 3;
/// A read takes less than this to reach its replica.
const READ_ARRIVES_US: u64 = 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Draining,
    Holding,
    Cut,
}

/// The state of the script.
#[derive(Debug)]
pub(in crate::engine) struct StaleLeader {
    pub(super) wakes_at_us: u64,
    rng: Pcg32,
    holds: bool,
    stage: Stage,
    /// The time at which the current phase began.
    since_us: u64,
    /// The replicas that are cut off from the majority together: first the leader, then any followers.
    minority: Vec<usize>,
    probes: u32,
}

impl StaleLeader {
    pub(super) fn new(judge: &Judge, rng: Pcg32, holds: bool) -> Self {
        Self {
            wakes_at_us: judge.now_us + DRAIN_US * judge.settings.stretch,
            rng,
            holds,
            stage: Stage::Draining,
            since_us: judge.now_us,
            minority: Vec::new(),
            probes: 0,
        }
    }

    /// Advances to the script's next phase. Returns false after the last.
    pub(super) fn wake(&mut self, judge: &mut Judge) -> bool {
        let (now_us, stretch) = (judge.now_us, judge.settings.stretch);
        let (stage, for_us) = match self.stage {
            Stage::Draining => {
                let is_busy = !judge.is_ready() || judge.clients.iter().any(Client::is_writing);
                if is_busy && now_us < self.since_us + DRAIN_US_MAX * stretch {
                    self.wakes_at_us = now_us + DRAIN_US * stretch;
                    return true;
                }
                let (leader, count) = (judge.leader(), judge.nodes.len());
                let size = 1 + index(&mut self.rng, (count - 1) / 2);
                self.minority = (0..size).map(|more| (leader + more) % count).collect();
                if self.holds {
                    judge.begin(FaultKind::Hold, vec![leader], now_us + HOLD_US * stretch);
                    (Stage::Holding, HOLD_US)
                } else {
                    (Stage::Cut, ELECTION_US_MAX)
                }
            }
            Stage::Holding => (Stage::Cut, ELECTION_US_MAX),
            Stage::Cut => return false,
        };
        if stage == Stage::Cut {
            judge.begin(FaultKind::Cut, self.minority.clone(), u64::MAX);
        }
        (self.stage, self.since_us) = (stage, now_us);
        self.wakes_at_us = now_us + for_us * stretch;
        true
    }

    pub(super) fn note_write(&mut self, judge: &mut Judge, node: usize, key: u32, called_us: u64) {
        let is_news = self.stage == Stage::Cut
            && called_us >= self.since_us
            && !self.minority.contains(&node);
        if !is_news || self.probes == PROBES_MAX {
            return;
        }
        if self.probes == 0 {
            self.wakes_at_us = judge.now_us + READING_US * judge.settings.stretch;
        }
        self.probes += 1;
        let leader = self.minority[0];
        judge.request_now(Directed {
            node: leader,
            key: Some(key),
            writes: false,
        });
        judge.release_held(leader, READ_ARRIVES_US);
    }

    pub(super) fn direct(
        &self,
        judge: &Judge,
        node: usize,
        writes: bool,
        turn: u64,
    ) -> Option<Directed> {
        let request = |node, writes| Directed {
            node,
            key: None,
            writes,
        };
        match self.stage {
            Stage::Draining | Stage::Holding => Some(request(node, false)),
            // Redirect a client's random request from the minority to the majority. A read might stay in the
            // old leader's log as an uncommitted entry, which would hide the bug.
            Stage::Cut if self.minority.contains(&node) => {
                Some(request(judge.other_than(&self.minority, turn), writes))
            }
            Stage::Cut => None,
        }
    }
}
