//! Tracks the leader and the candidates during a run, so that faults can target them.
//!
//! A replica's own state reports are used if it has any; otherwise its messages are. No verdict depends on
//! these roles: a wrong role only wastes a fault.

use serde_json::Value as Json;

use super::{Judge, Message, Status};
use crate::checks::inferred::{RpcKind, classify};
use crate::data::run::Role;

/// The role of a replica, and its term as far as that is known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct RoleInTerm {
    pub(super) role: Role,
    pub(super) term: u64,
}

/// The roles of all replicas.
#[derive(Debug)]
pub(super) struct Roles {
    latest: Vec<RoleInTerm>,
    /// For each replica, true if it has reported a role other than follower. A report without a role also
    /// counts as follower, so only another role shows that the replica reports roles.
    reports: Vec<bool>,
    /// The number of reported states that have been read.
    states_read: usize,
    /// The replica that acknowledged the last write.
    pub(super) last_writer: usize,
}

impl Roles {
    pub(super) fn new(nodes: usize) -> Self {
        Self {
            latest: vec![RoleInTerm::default(); nodes],
            reports: vec![false; nodes],
            states_read: 0,
            last_writer: 0,
        }
    }

    pub(super) fn of(&self, node: usize) -> RoleInTerm {
        self.latest[node]
    }

    pub(super) fn restart(&mut self, node: usize) {
        self.latest[node].role = Role::Follower;
    }
}

impl Judge {
    /// Updates the roles when a replica sends a message to another.
    pub(super) fn watch_role(&mut self, from: usize, message: &Message) {
        let (roles, states) = (&mut self.seen.roles, &self.recorder.run.states);
        for state in &states[roles.states_read..] {
            // Polled states are late and never show a candidate, so with them the roles are still inferred
            // from the messages too.
            roles.reports[state.node] |=
                state.role != Role::Follower && self.settings.profile.reports_each_step;
            roles.latest[state.node] = RoleInTerm {
                role: state.role,
                term: state.term,
            };
        }
        roles.states_read = states.len();
        if roles.reports[from] {
            return;
        }
        let rpc = classify(&message.kind, &message.text);
        let seen = &mut roles.latest[from];
        let term = rpc.term.unwrap_or(seen.term);
        let role = match rpc.kind {
            RpcKind::Other => return,
            RpcKind::VoteRequest if rpc.is_pre_vote => Role::PreCandidate,
            RpcKind::VoteRequest => Role::Candidate,
            RpcKind::Append => Role::Leader,
            _ if term > seen.term => Role::Follower,
            _ => seen.role,
        };
        *seen = RoleInTerm { role, term };
    }

    /// Returns the replica that probably leads: the running leader with the highest term. Without one, it is the
    /// replica that sends most; and if none sends anything, the one that acknowledges writes.
    pub(super) fn leader(&self) -> usize {
        let leads = |&node: &usize| {
            self.seen.roles.of(node).role == Role::Leader
                && self.nodes[node].status == Status::Running
        };
        let leaders = (0..self.nodes.len()).filter(leads);
        leaders
            .max_by_key(|&node| (self.seen.roles.of(node).term, self.nodes[node].sent))
            .or(Some(self.busiest()).filter(|&node| self.nodes[node].sent > 0))
            .unwrap_or(self.seen.roles.last_writer)
    }

    /// True if a message between replicas certainly does not forward a client's request.
    ///
    /// A duplicated request is applied twice unless the store has sessions, which Raft alone does not promise. Messages
    /// have no fixed form, so one that is not recognised counts as a request.
    pub(super) fn is_no_request(&self, from: usize, message: &Message) -> bool {
        let body: Json = serde_json::from_str(&message.body).unwrap_or_default();
        if body.get("key").is_some() {
            return false;
        }
        let is_reported_leader =
            self.seen.roles.reports[from] && self.seen.roles.of(from).role == Role::Leader;
        let rpc = classify(&message.kind, &message.text);
        let is_raft = rpc.kind != RpcKind::Other && rpc.term.is_some();
        is_reported_leader || is_raft || body["in_reply_to"].as_u64().is_some_and(|id| id > 0)
    }
}
