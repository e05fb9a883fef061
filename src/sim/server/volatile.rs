//! A server's in-memory state, all of which is lost in a crash.

use std::collections::VecDeque;

use litemap::LiteMap;
use raftarium_raft::kv::{ClientId, Store};
use raftarium_raft::{
    Decision, Effects, ElectionDecision, Input, LogIndex, MatchDecision, Position, Replica,
    ReplicaId, Role, Term, VoteDecision,
};

use super::fetch::LatestFetch;
use super::output::{Pending, Reply, ReplyKind, RoleSummary};
use super::reads::{Read, ReadyKey};
use super::requests::{Owed, Waiting};
use crate::scenario::action::MessageId;
use crate::view::{DecisionView, RoleKind};

/// The number of recent decisions that are kept for explanations.
pub(crate) const DECISIONS_MAX: usize = 32;

#[derive(Clone, Debug)]
pub(crate) struct Volatile {
    pub(crate) replica: Replica,
    pub(crate) store: Store,
    pub(crate) last_applied: LogIndex,
    /// The total [weight](raftarium_raft::Entry::weight) of the entries applied since the last snapshot.
    pub(super) applied_bytes: u64,
    /// The requests that the replica has appended as leader and must still answer, at most one per client.
    pub(crate) owed: LiteMap<ClientId, Owed>,
    /// The reads that wait for the Raft core to confirm their read index, keyed by read ID.
    pub(crate) reads: LiteMap<u64, Read>,
    /// The reads that wait for the store to apply their read index.
    pub(crate) ready: LiteMap<ReadyKey, Read>,
    /// The number of read IDs assigned since the server last started.
    reads_named: u64,
    /// Requests that wait for a leader, oldest first.
    pub(crate) waiting: VecDeque<Waiting>,
    pub(crate) paused: bool,
    /// The time at which the server was paused. Meaningful only while it is paused.
    pub(super) paused_since_us: u64,
    /// The messages that have arrived during the current pause, in order.
    pub(crate) door: Vec<MessageId>,
    /// The steps that became durable during the current pause. Their effects are executed when the server
    /// resumes.
    pub(super) finished: Vec<Box<Pending>>,
    pub(crate) decisions: VecDeque<DecisionView>,
    /// The replica's latest vote, denial, commit and read decisions, kept even after `decisions` has dropped
    /// them.
    pub(crate) latest: Latest,
    last_refusal: Option<LastRefusal>,
    /// The number of steps that the replica has taken since it started.
    steps: u64,
    /// The number of pre-votes that the replica has started since the server last started.
    pub(crate) pre_votes_started: u64,
    /// The number of steps in which the replica, as a candidate or pre-candidate, has received part of a
    /// newer log or of a snapshot.
    pub(crate) fetched: u64,
    pub(super) latest_fetch: Option<LatestFetch>,
}

/// A replica's latest decisions about votes, commits and reads, which are kept for explanations.
#[derive(Clone, Debug, Default)]
pub(crate) struct Latest {
    /// The latest decision on a vote request.
    pub(crate) vote: Option<DecisionView>,
    /// The latest decision to deny a vote or a pre-vote.
    pub(crate) denial: Option<DecisionView>,
    /// The latest decision on the commit index.
    pub(crate) commit: Option<DecisionView>,
    /// The latest decision on a read.
    pub(crate) read: Option<DecisionView>,
}

/// A refused vote or rejected entries, with the replica's term and the end of its log after that step.
#[derive(Clone, Debug)]
struct LastRefusal {
    decided: DecisionView,
    term: Term,
    last_log: Position,
}

/// Summaries of a replica's state before and after a step.
#[derive(Clone, Copy, Debug)]
pub(super) struct Transition {
    pub(super) before: RoleSummary,
    pub(super) after: RoleSummary,
}

/// A leader and the term in which it leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct TermLeader {
    pub(crate) id: ReplicaId,
    pub(crate) term: Term,
}

impl TermLeader {
    /// Returns the ID and the term of a replica that is leader.
    pub(crate) fn of(leader: &Replica) -> Self {
        Self {
            id: leader.id(),
            term: leader.term(),
        }
    }
}

impl Volatile {
    pub(super) fn new(replica: Replica, store: Store) -> Self {
        Self {
            store,
            last_applied: replica.commit_index(),
            applied_bytes: 0,
            replica,
            owed: LiteMap::new(),
            reads: LiteMap::new(),
            ready: LiteMap::new(),
            reads_named: 0,
            waiting: VecDeque::new(),
            paused: false,
            paused_since_us: 0,
            door: Vec::new(),
            finished: Vec::new(),
            decisions: VecDeque::new(),
            latest: Latest::default(),
            last_refusal: None,
            steps: 0,
            pre_votes_started: 0,
            fetched: 0,
            latest_fetch: None,
        }
    }

    /// Steps the replica and stores the effects in `pending`, which must be empty. Returns summaries of the
    /// replica's state before and after the step.
    pub(super) fn step(&mut self, input: Input, pending: &mut Pending) -> Transition {
        self.steps += 1;
        pending.step = self.steps;
        let before = self.summary();
        let received = self.replica.snapshot_received();
        self.replica.step_into(input, &mut pending.effects);
        let after = self.summary();
        let effects = &pending.effects;
        let log = self.replica.log();
        pending.appended = log.entries(&effects.write.append);
        pending.committed = log.entries(&effects.committed);

        // The watchdog counts it as progress when a candidate is still fetching a newer log.
        let is_campaigning =
            |it: RoleSummary| matches!(it.role, RoleKind::PreCandidate | RoleKind::Candidate);
        if is_campaigning(before) && is_campaigning(after) {
            let grows = !effects.write.append.is_empty() || effects.restore.is_some();
            let fetches = grows || self.replica.snapshot_received() > received;
            self.fetched += u64::from(fetches);
        }

        pending.term = after.term;
        pending.leads = after.role == RoleKind::Leader;
        pending.led_before = (before.role == RoleKind::Leader).then_some(before.term);
        if !pending.effects.reads_lost.is_empty() {
            self.lose_reads(pending);
        }
        Transition { before, after }
    }

    /// Redirects the clients of the reads that this replica can no longer serve.
    fn lose_reads(&mut self, pending: &mut Pending) {
        let leader = self.replica.leader();
        let leader = leader.filter(|&leader| leader != self.replica.id());
        let Pending {
            effects: Effects { reads_lost, .. },
            replies,
            ..
        } = pending;
        let lost = reads_lost.iter().filter_map(|name| self.reads.remove(name));
        replies.extend(lost.map(|read| {
            let what = ReplyKind::Redirect { leader };
            Reply::to(&read.command, what)
        }));
    }

    /// Returns a new read ID. It includes the restart count `life`, because an answer to a read from before a
    /// crash may still arrive.
    pub(super) fn name_read(&mut self, life: u64) -> u64 {
        self.reads_named += 1;
        life << 32 | self.reads_named
    }

    /// True if the read with ID `name` has not been answered yet.
    pub(crate) fn awaits(&self, name: u64) -> bool {
        self.reads.contains_key(&name) || self.ready.keys().any(|key| key.name == name)
    }

    /// True if this server holds a request of `client` until a leader is known.
    pub(crate) fn waits_here(&self, client: ClientId) -> bool {
        self.waiting.iter().any(|it| it.client() == client)
    }

    /// True if a read of `client` is waiting for the Raft core to confirm its read index.
    pub(crate) fn reads_for(&self, client: ClientId) -> bool {
        self.reads.values().any(|it| it.client() == client)
    }

    /// Returns the index that the store must apply before the client's confirmed read can be answered, if
    /// there is such a read.
    pub(crate) fn ready_read_of(&self, client: ClientId) -> Option<LogIndex> {
        let mut ready = self.ready.iter();
        let (key, _) = ready.find(|(_, it)| it.client() == client)?;
        Some(key.index)
    }

    /// Moves `decisions` into the history of recent decisions, which is used for explanations.
    pub(super) fn keep_decisions(&mut self, decisions: &mut Vec<Decision>, at_us: u64) {
        for decision in decisions.drain(..) {
            if self.decisions.len() == DECISIONS_MAX {
                self.decisions.pop_front();
            }
            let view = DecisionView { at_us, decision };
            self.latest.keep(&view);
            if is_refusal(decision) {
                self.last_refusal = Some(LastRefusal {
                    decided: view.clone(),
                    term: self.replica.term(),
                    last_log: self.replica.log().last(),
                });
            }
            let is_pre_vote = matches!(
                decision,
                Decision::Election {
                    decision: ElectionDecision::StartPreVote { .. }
                }
            );
            self.pre_votes_started += u64::from(is_pre_vote);
            self.decisions.push_back(view);
        }
    }

    /// Returns the latest decision to refuse a vote or to reject entries, unless the replica's term or log
    /// has changed since.
    pub(crate) fn current_refusal(&self) -> Option<&DecisionView> {
        let refusal = self.last_refusal.as_ref()?;
        let is_current =
            refusal.term == self.replica.term() && refusal.last_log == self.replica.log().last();
        is_current.then_some(&refusal.decided)
    }

    fn summary(&self) -> RoleSummary {
        RoleSummary {
            role: role_kind(&self.replica),
            term: self.replica.term(),
            commit_index: self.replica.commit_index(),
        }
    }
}

impl Latest {
    fn keep(&mut self, view: &DecisionView) {
        match view.decision {
            Decision::Vote { decision, .. } => {
                self.vote = Some(view.clone());
                if decision != VoteDecision::Granted {
                    self.denial = Some(view.clone());
                }
            }
            Decision::Commit { .. } => self.commit = Some(view.clone()),
            Decision::Read { .. } => self.read = Some(view.clone()),
            _ => {}
        }
    }
}

pub(crate) fn role_kind(replica: &Replica) -> RoleKind {
    match replica.role() {
        Role::Follower(_) => RoleKind::Follower,
        Role::PreCandidate(_) => RoleKind::PreCandidate,
        Role::Candidate(_) => RoleKind::Candidate,
        Role::Leader(_) => RoleKind::Leader,
    }
}

fn is_refusal(decision: Decision) -> bool {
    match decision {
        Decision::Vote { decision, .. } => decision != VoteDecision::Granted,
        Decision::Match { decision, .. } => decision != MatchDecision::Matched,
        _ => false,
    }
}
