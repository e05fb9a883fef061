//! The inputs that a replica takes, and the effects that it returns.

use std::ops::Range;
use std::sync::Arc;

use super::decisions::{
    ChangeDecision, CompactDecision, CorrectDecision, Decision, ProposalDecision, ReadDecision,
    TransferDecision,
};
use super::refusal::Refusal;
use super::types::config::{ConfigError, Settings};
use super::types::durable::{Snapshot, Write};
use super::types::ids::{LogIndex, ReplicaId};
use super::types::membership::Membership;
use super::types::message::Message;
use super::types::news::{ChangeEnd, ProposalNews};
use crate::flaw::Flaw;

/// An event that happens to a replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// The replica's clock ticks.
    Tick,
    /// The replica has missed this many ticks, because its process was paused. Its timers advance, and
    /// overdue timers fire at the next tick.
    Missed(u32),
    /// A message arrives.
    Receive(Message),
    /// A client's command arrives. The replica appends it to the log if it is the leader.
    Propose(Arc<[u8]>),
    /// A batch of commands arrives. A leader appends all of them in this order, or none. They are replicated
    /// together, which costs much less than one by one. [`Effects::proposal`] gives the position of the first
    /// command, and the others follow at consecutive indices.
    ProposeAll(Vec<Arc<[u8]>>),
    /// A client's read arrives, with an id that the caller chooses. An id must never be reused, even after a
    /// restart, since an answer to the earlier read might still arrive.
    Read(u64),
    /// Forces the replica's election timer to run out, even if a lease promise binds the replica. A leader
    /// starts no election.
    Campaign,
    /// Sets the total length of the current election timeout, in ticks. The next timeout is random again.
    /// This is for tests, and for drivers that choose timeouts themselves. The value must be within the range
    /// in the settings, since other replicas rely on those bounds. A leader refuses this input.
    SetElectionTimeout(u32),
    /// Requests a change of the membership to these voters and learners (§6). It replaces a change that still
    /// waits for new members to catch up.
    ChangeMembership(Membership),
    /// Cancels a membership change that is waiting for new members, which may never answer. The membership
    /// returns to its state before they became learners. Once the requested configuration, or the joint one
    /// that leads to it, is in the log, only another change can undo it.
    TakeBackChange,
    /// Requests a transfer of the leadership to this voter. With `None`, the leader chooses the most
    /// up-to-date other voter, preferring those that answer its heartbeats.
    TransferLeadership(Option<ReplicaId>),
    /// The state machine has made a snapshot.
    Compact(Compact),
    /// Replaces the replica's settings.
    Configure(Settings),
}

/// A snapshot that the state machine has made (§7).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Compact {
    /// The index of the last entry that the state machine had applied.
    pub through: LogIndex,
    /// The state machine's state, in its own encoding.
    pub data: Arc<[u8]>,
    /// The number of entries covered by the snapshot that stay in the log, for followers that are slightly
    /// behind.
    pub retain: u64,
}

/// The effects of a step, which the driver must perform.
///
/// The order matters: first all of `write` must reach the disk. Only then may the driver send `messages`,
/// change the state machine, or answer a client. A crash before that loses all the effects.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Effects {
    /// The change to the durable state.
    pub write: Write,
    /// Messages to send, in this order.
    pub messages: Vec<Message>,
    /// A snapshot that replaces the state of the state machine.
    pub restore: Option<Snapshot>,
    /// The indices of the newly committed entries. After a restart they begin again right after the snapshot,
    /// since the commit index is volatile. The entries are in the replica's log:
    /// `replica.log().entries(&effects.committed)`. A driver that applies them later must fetch them right
    /// after the step, since a snapshot may replace the log meanwhile.
    pub committed: Range<LogIndex>,
    /// Reads that may be served once the state machine has applied the log up to the index.
    pub reads: Vec<ReadReady>,
    /// The ids of reads that won't be served, because this replica is no longer the leader, or because too
    /// many reads were waiting. A [forwarded](ReadDecision::Forwarded) read is lost silently if its messages
    /// are lost or the term changes, so the client must retry.
    pub reads_lost: Vec<u64>,
    /// The decision on the proposal, if the input was one.
    pub proposal: Option<ProposalDecision>,
    /// The outcomes of earlier proposals that this replica had appended as a leader, except those that were
    /// simply committed.
    pub proposal_news: Vec<ProposalNews>,
    /// The decision on the read, if the input was one.
    pub read: Option<ReadDecision>,
    /// The decision on a request to change the membership, or to cancel a change.
    pub change: Option<ChangeDecision>,
    /// The outcomes of membership changes that this replica began as a leader, and that ended in this step.
    /// [`Replica::change_stage`](super::Replica::change_stage) shows what an unfinished change waits for.
    pub changes_ended: Vec<ChangeEnd>,
    /// The decision on a requested leadership transfer, or the notice that a transfer was aborted.
    pub transfer: Option<TransferDecision>,
    /// The decision on the state machine's snapshot, if the input was one.
    pub compact: Option<CompactDecision>,
    /// The reason why the received message was refused. A refused message changes nothing.
    pub refused: Option<Refusal>,
    /// The reason why new settings, or an election timeout, were refused. A refused input changes nothing.
    pub settings_refused: Option<ConfigError>,
    /// The decisions that the replica made in this step, with their reasons. Routine ones, such as that two
    /// logs match, are left out. The decisions on a proposal and on a snapshot are only in `proposal` and
    /// `compact`.
    pub decisions: Vec<Decision>,
}

impl Effects {
    /// Records that `flaw` changed the replica's behaviour, and the decision that would have been correct.
    pub(super) fn note_broken(&mut self, flaw: Flaw, correct: CorrectDecision) {
        self.decisions.push(Decision::Broken {
            flaw,
            rightly: correct,
        });
    }

    /// Records that `flaw` changed the replica's behaviour, where no decision type describes the correct
    /// behaviour.
    pub(super) fn note_flaw(&mut self, flaw: Flaw) {
        self.note_broken(flaw, CorrectDecision::Otherwise {});
    }

    /// Clears all effects, but keeps the allocated memory.
    pub fn clear(&mut self) {
        let Self {
            write,
            messages,
            restore,
            committed,
            reads,
            reads_lost,
            proposal,
            proposal_news,
            read,
            change,
            changes_ended,
            transfer,
            compact,
            refused,
            settings_refused,
            decisions,
        } = self;
        write.clear();
        messages.clear();
        *restore = None;
        *committed = Range::default();
        reads.clear();
        reads_lost.clear();
        *proposal = None;
        proposal_news.clear();
        *read = None;
        *change = None;
        changes_ended.clear();
        *transfer = None;
        *compact = None;
        *refused = None;
        *settings_refused = None;
        decisions.clear();
    }
}

/// A read that may be served.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReadReady {
    /// The id that the caller gave the read.
    pub read: u64,
    /// The state machine must have applied the log up to this index before it serves the read.
    pub index: LogIndex,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::{Body, Config, Durable, Position, Replica, Term};
    use crate::rng::Pcg32;

    /// Returns the first replica of a cluster of two.
    fn replica() -> Replica {
        let both: Vec<ReplicaId> = [1, 2].map(ReplicaId).into();
        let config = Config {
            id: both[0],
            membership: Membership::of_voters(both.clone()),
            peers: both,
            settings: Settings::default(),
        };
        Replica::new(config, Durable::default(), Pcg32::new(1, 1)).expect("a good configuration")
    }

    const VOTE: Body = Body::Vote {
        granted: true,
        pre_vote: false,
        behind: false,
    };

    fn from_other(body: Body) -> Input {
        Input::Receive(Message {
            from: ReplicaId(2),
            to: ReplicaId(1),
            term: Term(1),
            body,
        })
    }

    /// Cleared and reused effects must equal fresh ones.
    #[test]
    fn cleared_effects_equal_new_ones() {
        let (mut one, mut other) = (replica(), replica());
        let mut used = Effects::default();
        let mut kinds = [false; 13];
        let last = Position {
            term: Term(1),
            index: LogIndex(1),
        };
        for input in [
            Input::Campaign,
            from_other(VOTE),
            Input::Read(1),
            Input::Propose([7].into()),
            from_other(Body::AppendAccepted {
                match_index: LogIndex(2),
                round: 1,
                promised_ticks: 0,
            }),
            Input::Read(2),
            Input::ChangeMembership(Membership::default()),
            Input::TransferLeadership(Some(ReplicaId(9))),
            Input::ChangeMembership(Membership::of_voters([2].map(ReplicaId))),
            Input::Propose([8].into()),
            Input::SetElectionTimeout(0),
            Input::Compact(Compact {
                through: LogIndex(1),
                data: [0].into(),
                retain: 0,
            }),
            from_other(VOTE),
            Input::Receive(Message {
                from: ReplicaId(2),
                to: ReplicaId(1),
                term: Term(2),
                body: Body::InstallSnapshot {
                    last,
                    membership: Arc::default(),
                    offset: 0,
                    chunk: Arc::default(),
                    total: 0,
                    round: 1,
                },
            }),
            Input::Receive(Message {
                from: ReplicaId(2),
                to: ReplicaId(1),
                term: Term(2),
                body: Body::AppendStale,
            }),
        ] {
            let fresh = one.step(input.clone());
            other.step_into(input, &mut used);
            assert_eq!(used, fresh);
            let there = [
                !fresh.write.is_empty(),
                !fresh.messages.is_empty(),
                !fresh.committed.is_empty(),
                fresh.proposal.is_some(),
                fresh.read.is_some(),
                fresh.change.is_some(),
                fresh.transfer.is_some(),
                fresh.compact.is_some(),
                fresh.refused.is_some(),
                !fresh.decisions.is_empty(),
                !fresh.proposal_news.is_empty(),
                !fresh.changes_ended.is_empty(),
                fresh.settings_refused.is_some(),
            ];
            for (kind, there) in kinds.iter_mut().zip(there) {
                *kind |= there;
            }
            used.clear();
            assert_eq!(used, Effects::default());
        }
        assert_eq!(kinds, [true; 13], "what never was there was never cleared");
    }
}
