//! The clients of a stage: which requests they make, and how they repeat one.
//!
//! From the stage `clients` on, a client that gets no answer sends the same request again. All attempts are one
//! operation of the history. The refusal of one attempt says nothing about the others, so the client goes on trying.

use raftarium_history::Completion;
use serde_json::Value as Json;

use super::clients::{OpenRequest, completion};
use super::faults::index;
use super::{Judge, Message, Status};
use crate::checks::raft::ANSWERS_EARLY;
use crate::data::failure::{Act, Minority, Names, Objection, Seconds};
use crate::data::run::FaultKind;
use crate::data::stage::Stage;

// These times are multiplied by the stretch.
/// A client repeats a request after this long without an answer.
const RESEND_US: u64 = 400_000;
/// A client that has sent several copies of a request sends another at most this long after a refusal. If it
/// has sent only one copy, a refusal ends the request.
const RETRY_US: u64 = 100_000;
/// A client stops repeating a request this long after it first sent it, and gives the request up.
const GIVE_UP_US: u64 = 2_000_000;

/// The attempts of a client's last request.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub(super) struct Attempts {
    /// The index of the client.
    pub(super) client: usize,
    pub(super) msg_id: u64,
    pub(super) kind: &'static str,
    pub(super) body: String,
    /// The number of copies that were sent.
    pub(super) count: u32,
    /// The number of definite answers that are still to be dropped.
    pub(super) drops: u32,
    /// True if a definite answer was dropped.
    pub(super) has_dropped: bool,
    /// True if the client got a definite answer.
    pub(super) is_answered: bool,
    /// The error code of the answer that ended the request.
    pub(super) code: Option<u64>,
    /// True if a refusal leaves the request open, for a script to send it again.
    pub(super) is_scripted: bool,
    /// True if the client gives up at its first timeout.
    pub(super) is_single: bool,
}

impl Judge {
    /// True if clients resend unanswered requests, which requires the store to have sessions. That is the
    /// case from the stage `clients` on.
    pub(super) fn has_sessions(&self) -> bool {
        self.settings.stage >= Some(Stage::Clients) && self.settings.profile.has_sessions
    }

    /// True if clients send `read`.
    pub(super) fn has_reads(&self) -> bool {
        !matches!(self.settings.stage, Some(stage) if (Stage::Elections..Stage::Clients).contains(&stage))
    }

    /// True if a replica is running, and is not among the replicas of a `Cut` or `Hold` fault. One-way cuts,
    /// bridges and random message loss don't make a replica disconnected.
    pub(super) fn is_connected(&self, node: usize) -> bool {
        let mut faults = self
            .faults
            .active
            .iter()
            .filter(|fault| fault.nodes.contains(&node));
        self.nodes[node].status == Status::Running
            && !faults.any(|fault| matches!(fault.kind, FaultKind::Cut | FaultKind::Hold))
    }

    /// Chooses the target of a client's request: the connected leader for two requests in three, and
    /// otherwise `node`. Runs of a stage are short, so few requests may be wasted on followers.
    pub(super) fn aim(&mut self, place: usize, node: usize) -> usize {
        let leader = self.leader();
        let is_aimed = self.clients[place].rng.below(3) > 0;
        if is_aimed && self.is_connected(leader) {
            leader
        } else {
            node
        }
    }

    /// Randomly disturbs a request that a client has just sent, if clients resend requests: its answer may be
    /// dropped, or a duplicate may arrive late.
    pub(super) fn disturb(&mut self, place: usize, node: usize) {
        if !self.has_sessions() || self.clients[place].open.is_none() {
            return;
        }
        let (allowed, client) = (self.settings.allowed, &mut self.clients[place]);
        let (fate, late_us) = (client.rng.below(12), client.rng.between(100_000, 900_000));
        if fate == 0 && allowed.loss {
            client.attempts.drops = 1;
        } else if fate == 1 && allowed.delay {
            self.send_copy(place, node, late_us);
        }
    }

    /// Returns the time after which a client repeats a request, if it does that.
    pub(super) fn resend_us(&self) -> Option<u64> {
        self.has_sessions()
            .then_some(RESEND_US * self.settings.stretch)
    }

    /// Repeats a client's open request, or gives it up.
    pub(super) fn time_out(&mut self, place: usize) {
        let client = &mut self.clients[place];
        let is_early = self.now_us < client.called_us + GIVE_UP_US * self.settings.stretch;
        if is_early && !client.attempts.is_single && self.has_sessions() {
            let any = index(&mut self.clients[place].rng, self.nodes.len());
            let node = self.aim(place, any);
            self.resend(place, node);
        } else {
            // The client's next request has a new `msg_id`, so a late answer to this request can't be
            // mistaken for the answer to that one.
            self.end(place, None, Completion::Info);
        }
    }

    /// Sends a client's open request again, and waits for its answer.
    pub(super) fn resend(&mut self, place: usize, node: usize) {
        self.send_copy(place, node, 0);
        self.clients[place].wakes_at_us = self.now_us + RESEND_US * self.settings.stretch;
    }

    fn send_copy(&mut self, place: usize, node: usize, late_us: u64) {
        self.clients[place].attempts.count += 1;
        let attempts = self.clients[place].attempts.clone();
        self.send_again(place, node, &attempts, late_us);
    }

    /// Sends a copy of a client's request, which may be one that has ended.
    pub(super) fn send_again(
        &mut self,
        place: usize,
        node: usize,
        attempts: &Attempts,
        late_us: u64,
    ) {
        self.staged.measures.resent += 1;
        let lane = self.nodes.len() + place;
        self.ledger.replies.note_copy(lane, attempts.msg_id);
        self.send_late(lane, node, attempts.kind, attempts.body.clone(), late_us);
    }

    /// Schedules an early retry if the client has sent several copies of its request, since an answer that is
    /// not definite concerns only one of them. Returns true if a retry was scheduled.
    pub(super) fn retry(&mut self, place: usize) -> bool {
        let client = &mut self.clients[place];
        if client.attempts.is_scripted {
            return true;
        }
        let is_repeated = client.attempts.count > 1;
        if is_repeated {
            let soon_us = self.now_us + RETRY_US * self.settings.stretch;
            client.wakes_at_us = client.wakes_at_us.min(soon_us);
        }
        is_repeated
    }

    /// Decides whether to drop this message to a client, and returns true if so. Only definite answers to the
    /// client's open request are dropped, up to `attempts.drops` times.
    pub(super) fn drops_answer(&mut self, lane: usize, message: &Message) -> bool {
        let client = self.clients.get_mut(lane - self.nodes.len());
        let Some(client) = client.filter(|client| client.attempts.drops > 0) else {
            return false;
        };
        let body: Json = serde_json::from_str(&message.body).unwrap_or_default();
        let is_definite = |open: &OpenRequest| {
            matches!(completion(&open.operation, &body), Some(Completion::Ok(_)))
        };
        let is_dropped = crate::whole_number(&body["in_reply_to"]) == Some(client.requests)
            && client.open.as_ref().is_some_and(is_definite);
        client.attempts.drops -= u32::from(is_dropped);
        client.attempts.has_dropped |= is_dropped;
        is_dropped
    }

    /// Checks that a write which a replica has just acknowledged can have reached a majority. Fails the run
    /// unless a majority has received some message that was sent since the request. Otherwise queues a later
    /// check of the write against the reported logs.
    pub(super) fn check_replicated(&mut self, from: usize, place: usize, called_us: u64) {
        let (count, number) = (self.nodes.len(), self.clients[place].number);
        if self.settings.stage < Some(Stage::Replication) || count == 1 {
            return;
        }
        // The judge delivers every message itself, so this holds in real time too, and without any state report.
        let reached = (0..count).filter(|&node| self.nodes[node].news_us >= called_us);
        let names: Names = reached.map(|node| self.name(node)).collect();
        if names.0.len() <= count / 2 {
            let did = Act::Acknowledged { client: number };
            let though = Objection::FewReached {
                reached: Minority { names, all: count },
                since: Seconds(called_us),
            };
            let failure = ANSWERS_EARLY.failure(self.name(from), from, self.now_us, did, though);
            // If a replica reports no state, that failure takes precedence, since its author has not begun
            // this stage.
            self.check_reports(self.is_lock_step());
            self.recorder.run.failure.get_or_insert(failure);
        } else {
            self.recorder
                .checker
                .acknowledge(from, self.now_us, number, called_us);
        }
    }
}
