//! The replication state that a leader keeps for one follower.

use std::collections::VecDeque;

use crate::protocol::core::Core;
use crate::protocol::types::durable::Snapshot;
use crate::protocol::types::ids::LogIndex;
use crate::variant::Variant;

/// The replication state that a leader keeps for one follower.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// `matchIndex`: the follower's log is known to match up to here.
    pub match_index: LogIndex,
    /// `nextIndex`: the next entry to send; always beyond `match_index`.
    pub next_index: LogIndex,
    /// The mode in which the leader replicates to the follower.
    pub state: ProgressState,
    /// The latest heartbeat round that the follower has answered.
    pub round: u64,
    /// True if the follower has answered any message since the leader last checked its quorum. Also true
    /// before the first check.
    pub active: bool,
    /// True if the follower missed the previous heartbeat round, and has not answered since.
    pub silent: bool,
    /// The time on the leader's clock until which the leader may rely on the follower's lease promise. Zero
    /// if there is no promise.
    pub(in crate::protocol) promised_until: u64,
    /// The heartbeat round in which the follower made the promise that lasts until `promised_until`.
    pub(in crate::protocol) promised_in: u64,
    /// Ticks since the follower last answered any message.
    pub unheard_ticks: u32,
    /// The state of the catch-up rounds, while the follower is being brought up to date.
    pub catch_up: Option<CatchUp>,
    /// Ticks since the leader last sent the follower an `AppendEntries` or a snapshot chunk.
    pub(in crate::protocol) idle_ticks: u32,
    /// The heartbeat round in which the leader last sent the follower bytes of a snapshot.
    pub(super) chunk_round: u64,
    /// The size of the probes' entries and the snapshot chunks that the follower was sent since its last answer.
    pub(super) unanswered_bytes: usize,
    loss: Option<Loss>,
}

/// The evidence that a follower has lost entries that it had acknowledged. The leader only reports it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Loss {
    /// A rejection of such an entry arrived in this heartbeat round. It may be older than the acknowledgement.
    Suspected { round: u64 },
    /// The follower has rejected such an entry in a later round too. Its log matches at most up to `held`.
    Proven { held: LogIndex },
}

/// The state of a follower that is catching up in rounds (thesis §4.2.1). Each round sends the entries that
/// the log held when the round began. The follower has caught up once a round takes less than an election
/// timeout, because it then lacks no more than any follower may. On a link too slow for that, it has caught
/// up once the rounds stop getting shorter and the backlog has not grown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CatchUp {
    /// The leader's last log index when the current round began.
    pub goal: LogIndex,
    /// Ticks since the current round began.
    pub ticks: u32,
    /// The duration of the previous round in ticks, and the number of entries that remained after it.
    pub before: Option<(u32, u64)>,
    /// True if the leader is keeping entries for the follower that would otherwise have been compacted.
    pub kept: bool,
    /// True if the snapshot transfer was restarted with a newer snapshot when the follower first answered.
    pub(in crate::protocol) restarted: bool,
}

/// The mode in which a leader replicates to a follower.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProgressState {
    /// The leader does not know yet where the logs match, and sends one message at a time to find out.
    Probe {
        /// True if the last probe has not been answered.
        awaiting: bool,
    },
    /// The logs match. The leader sends entries without waiting for answers, as far as the window allows.
    Replicate {
        /// The messages that have not been answered, oldest first.
        window: VecDeque<InFlight>,
    },
    /// The entries that the follower lacks have been compacted: it gets the snapshot,
    /// chunk by chunk.
    Snapshot {
        /// The snapshot being sent. While `offset` is above zero, the snapshot is not replaced, even if the
        /// leader takes a newer one.
        snapshot: Snapshot,
        /// The number of bytes that the follower has received.
        offset: u64,
        /// True if the last chunk sent has not been answered.
        awaiting: bool,
    },
}

/// An unanswered `AppendEntries` with entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InFlight {
    /// The index of the last entry in the message.
    pub last: LogIndex,
    /// The total size of the commands in the message, in bytes.
    pub bytes: usize,
}

impl Progress {
    /// Creates the progress of a follower about which nothing is known. The leader first probes whether the
    /// follower's log matches up to `last`.
    pub(in crate::protocol) fn new(last: LogIndex) -> Self {
        Self {
            match_index: LogIndex(0),
            next_index: last.next(),
            state: ProgressState::Probe { awaiting: false },
            round: 0,
            active: true,
            silent: false,
            promised_until: 0,
            promised_in: 0,
            unheard_ticks: 0,
            catch_up: None,
            idle_ticks: 0,
            chunk_round: 0,
            unanswered_bytes: 0,
            loss: None,
        }
    }

    /// Returns the total size of the commands sent to the follower and not yet acknowledged, in bytes.
    pub fn bytes_in_flight(&self) -> usize {
        match &self.state {
            ProgressState::Replicate { window } => window.iter().map(|sent| sent.bytes).sum(),
            _ => 0,
        }
    }

    /// True if the leader awaits the follower's answer to a probe, to a snapshot chunk, or to entries in
    /// flight.
    pub(in crate::protocol) fn is_unanswered(&self) -> bool {
        match &self.state {
            ProgressState::Probe { awaiting } | ProgressState::Snapshot { awaiting, .. } => {
                *awaiting
            }
            ProgressState::Replicate { window } => !window.is_empty(),
        }
    }

    /// True if an unanswered probe or chunk is repeated with its contents, and false if it is repeated empty.
    ///
    /// The contents save a round trip after a short loss, but are wasted on a follower that is down. So they stop
    /// once the copies add up to one full message.
    pub(super) fn repeats_contents(&self, core: &Core) -> bool {
        !core.uses(Variant::EmptyProbes) || self.unanswered_bytes < core.settings().bytes_max // variant
    }

    /// Records that the follower's log matches up to `match_index`. This ends probing, and ends a snapshot
    /// transfer if the index reaches the snapshot's end. Returns true if the match index has risen.
    pub(in crate::protocol) fn matched(&mut self, match_index: LogIndex) -> bool {
        let news = match_index > self.match_index;
        if match_index >= self.match_index {
            self.loss = None;
        }
        self.match_index = self.match_index.max(match_index);
        match &mut self.state {
            ProgressState::Replicate { window } => {
                while window.front().is_some_and(|sent| sent.last <= match_index) {
                    window.pop_front();
                }
            }
            // This answers a message sent before the snapshot, so the snapshot transfer continues.
            ProgressState::Snapshot { snapshot, .. } if match_index < snapshot.last.index => {}
            _ => {
                self.state = ProgressState::Replicate {
                    window: VecDeque::new(),
                };
                self.next_index = self.match_index.next();
            }
        }
        self.next_index = self.next_index.max(self.match_index.next());
        news
    }

    /// Records that the follower, whose log matches up to `held`, has rejected an entry that it had acknowledged.
    /// The rejected message was sent in the heartbeat round `sent_in`, and `latest` is the current round.
    pub(in crate::protocol) fn note_loss(&mut self, held: LogIndex, sent_in: u64, latest: u64) {
        match self.loss {
            None => self.loss = Some(Loss::Suspected { round: latest }),
            Some(Loss::Suspected { round }) if sent_in > round => {
                self.loss = Some(Loss::Proven { held });
            }
            Some(_) => {}
        }
    }

    /// Returns the index up to which the follower's log may still match, if it has lost acknowledged entries.
    pub(crate) fn stranded_at(&self) -> Option<LogIndex> {
        match self.loss? {
            Loss::Proven { held } => Some(held),
            Loss::Suspected { .. } => None,
        }
    }

    /// Starts the first catch-up round, which ends at index `goal`. Does nothing if the follower is already
    /// catching up.
    pub(in crate::protocol) fn begin_catch_up(&mut self, goal: LogIndex) {
        let first_round = CatchUp {
            goal,
            ticks: 0,
            before: None,
            kept: false,
            restarted: false,
        };
        self.catch_up.get_or_insert(first_round);
    }

    /// Ends the catch-up round if the follower has reached its goal, and begins the next round with `goal`.
    /// Returns true if the follower has now caught up.
    pub(in crate::protocol) fn end_round(&mut self, goal: LogIndex, timeout_ticks: u32) -> bool {
        let Some(round) = &mut self.catch_up else {
            return false;
        };
        if self.match_index < round.goal {
            return false;
        }
        let left = goal.0 - self.match_index.0.min(goal.0);
        let settled = round
            .before
            .is_some_and(|(ticks, before)| round.ticks >= ticks && left <= before);
        let caught_up = round.ticks < timeout_ticks || settled;
        round.before = Some((round.ticks, left));
        round.goal = goal;
        round.ticks = 0;
        caught_up
    }

    /// Returns the index after which the follower needs entries: the end of the snapshot being sent to it, or
    /// else its match index.
    pub fn needs_after(&self) -> LogIndex {
        match &self.state {
            ProgressState::Snapshot { snapshot, .. } => snapshot.last.index,
            _ => self.match_index,
        }
    }

    /// Switches to probing at `next_index`, after the follower's log failed to match at a later index.
    pub(in crate::protocol) fn probe(&mut self, next_index: LogIndex) {
        self.next_index = next_index.max(self.match_index.next());
        self.state = ProgressState::Probe { awaiting: false };
    }
}
