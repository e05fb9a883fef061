//! The oracle's own record of a run, kept by looking at all replicas around every event.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_raft::{Body, LogIndex, Position, Replica, ReplicaId, Term};
use raftarium_sim::action::{Action, MessageId};
use raftarium_sim::notice::{Notice, TraceEvent};
use raftarium_sim::view::{BodyView, Endpoint};
use raftarium_sim::{Timeline, World};

/// A request for a vote, and the state of the voter that it meets.
#[derive(Clone)]
pub(super) struct Ballot {
    pub(super) voter: Replica,
    pub(super) candidate: ReplicaId,
    pub(super) term: Term,
    pub(super) last_log: Position,
}

#[derive(Default)]
pub(super) struct History {
    /// The term of the entry that a commit index has last passed, for each index.
    marked: BTreeMap<LogIndex, Term>,
    /// The terms of the entries that each replica has had as a leader.
    appended: BTreeMap<ReplicaId, BTreeMap<LogIndex, Term>>,
    /// The values of each replica's commit index since it was started, each with its time.
    pub(super) commits: BTreeMap<ReplicaId, BTreeMap<LogIndex, u64>>,
    pub(super) crashed_ever: BTreeSet<ReplicaId>,
    /// The last request for a vote that each replica handled, with its time. A paused replica has none, because it
    /// handles its messages when it is resumed.
    pub(super) ballots: BTreeMap<ReplicaId, (u64, Ballot)>,
    pub(super) notices: Vec<Notice>,
}

impl History {
    /// Plays and records one event. Returns false at the end of the run.
    pub(super) fn step(&mut self, timeline: &mut Timeline) -> bool {
        let delivery = timeline.next_due().and_then(|due| match due.action {
            Action::Deliver { message } => Some((message, ballot_in(timeline.world(), message)?)),
            _ => None,
        });
        if !timeline.step().is_ok_and(|due| due.is_some()) {
            return false;
        }
        let world = timeline.world();
        let notices = timeline.recent(world.now_us());
        self.notices.extend(
            notices
                .filter(|notice| notice.event == world.events())
                .cloned(),
        );
        if let Some((id, ballot)) = delivery {
            let mut notices = self
                .notices
                .iter()
                .rev()
                .take_while(|notice| notice.event == world.events());
            let is_lost = notices.any(|notice| matches!(notice.what, TraceEvent::MessageLost { message, .. } if message == id));
            if !is_lost && world.message_detail(id).is_none() {
                self.ballots
                    .insert(ballot.voter.id(), (world.now_us(), ballot));
            }
        }
        for id in world.scenario().all_replicas() {
            if world.running_replica(id).is_none() {
                self.ballots.remove(&id);
            }
            let Some((replica, _)) = world.memory_of(id) else {
                self.commits.remove(&id);
                self.crashed_ever.insert(id);
                continue;
            };
            let commits = self.commits.entry(id).or_default();
            let before = commits.last_key_value().map_or(0, |(index, _)| index.0);
            commits
                .entry(replica.commit_index())
                .or_insert(world.now_us());
            let log = replica.log();
            // A leader may compact its log in the event in which it commits, so its entries are noted before that.
            if replica.leadership().is_some() {
                let noted = self.appended.entry(id).or_default();
                let last = log.last_index().0;
                for index in (log.base().index.0 + 1..=last).rev().map(LogIndex) {
                    let term = log.term_at(index).expect("it is in the log");
                    if noted.insert(index, term) == Some(term) {
                        break;
                    }
                }
            }
            let noted = self
                .appended
                .get(&id)
                .filter(|_| replica.leadership().is_some());
            for index in (before + 1..=replica.commit_index().0).map(LogIndex) {
                let term = log.term_at(index).or_else(|| noted?.get(&index).copied());
                self.marked.extend(term.map(|term| (index, term)));
            }
        }
        true
    }

    /// Returns the term of the committed entry at an index. The checkers say how far the committed log reaches,
    /// because a crash can take back a commit that was only in memory.
    pub(super) fn committed(&self, world: &World, index: LogIndex) -> Option<Term> {
        let (newest, _) = world.newest_committed()?;
        self.marked
            .get(&index)
            .copied()
            .filter(|_| index <= newest.index)
    }
}

/// Returns the ballot that a message would cause now, if it asks for a vote.
pub(super) fn ballot_in(world: &World, message: MessageId) -> Option<Ballot> {
    let detail = world.message_detail(message)?;
    let (
        BodyView::Raft(Body::RequestVote { last_log, .. }),
        Endpoint::Replica(from),
        Endpoint::Replica(to),
    ) = (detail.body, detail.view.from, detail.view.to)
    else {
        return None;
    };
    Some(Ballot {
        voter: world.running_replica(to)?.clone(),
        candidate: from,
        term: detail.view.term,
        last_log,
    })
}
