//! Claims about messages, clients and reads.

use raftarium_raft::{
    Body, CommitDecision, Decision, Input, LogIndex, Membership, Message, Position, ReadDecision,
    Replica, ReplicaId, VoteDecision,
};
use raftarium_sim::causality::Trail;
use raftarium_sim::view::{BodyView, Endpoint, MessageDetail, RequestView};
use raftarium_sim::why::Question;

use super::{Claim, Facts};

impl Facts<'_> {
    pub(super) fn request(&self) -> &RequestView {
        let Question::Client { client } = self.question else {
            panic!("the question is not about a client");
        };
        let client = self.view.clients.iter().find(|view| view.id == client);
        client
            .and_then(|view| view.current.as_ref())
            .expect("it has a request")
    }

    pub(super) fn write_ms(&self, id: ReplicaId) -> u64 {
        self.world
            .replica_detail(id, 0)
            .expect("it exists")
            .disk
            .write_us_max
            .div_ceil(1_000)
    }

    fn message(&self) -> MessageDetail {
        let Some(Trail::Message(id)) = self.why.trail else {
            panic!("the answer is not about a message");
        };
        self.world.message_detail(id).expect("it is on its way")
    }

    fn receiver(&self) -> &Replica {
        let Endpoint::Replica(id) = self.message().view.to else {
            panic!("the message is for a client");
        };
        self.memory(id)
    }

    fn prev_log(&self) -> Option<Position> {
        match self.message().body {
            BodyView::Raft(
                Body::AppendEntries { prev_log, .. } | Body::FetchedEntries { prev_log, .. },
            ) => Some(prev_log),
            _ => None,
        }
    }

    fn rejects(&self, index: LogIndex) -> bool {
        matches!(self.message().body, BodyView::Raft(Body::AppendRejected { prev_log_index, .. }) if prev_log_index == index)
    }

    /// Returns the receiver's configuration after it has handled the message.
    fn membership_after_message(&self) -> Membership {
        let (mut receiver, message) = (self.receiver().clone(), self.message());
        let (Endpoint::Replica(from), BodyView::Raft(body)) = (message.view.from, message.body)
        else {
            panic!("the message is not between replicas");
        };
        let _ = receiver.step(Input::Receive(Message {
            from,
            to: receiver.id(),
            term: message.view.term,
            body,
        }));
        Membership::clone(receiver.membership())
    }

    /// True if a quorum has the entry by the receiver's count, once it has counted the message.
    fn has_quorum_with_message(&self, index: LogIndex) -> bool {
        self.has_quorum_in(self.receiver().membership(), index)
    }

    fn has_quorum_in(&self, membership: &Membership, index: LogIndex) -> bool {
        let (leader, message) = (self.receiver(), self.message());
        let confirms = matches!(message.body, BodyView::Raft(Body::AppendAccepted { match_index, .. }) if match_index >= index);
        membership.is_quorum(|id| {
            id == leader.id()
                || self.match_index(leader.id(), id) >= Some(index)
                || confirms && message.view.from == Endpoint::Replica(id)
        })
    }

    fn is_logged(&self, id: ReplicaId, index: LogIndex) -> bool {
        let entry = self.world.entry(id, index).expect("the replica exists");
        entry
            .and_then(|entry| entry.command)
            .is_some_and(|command| {
                self.question
                    == Question::Client {
                        client: command.client,
                    }
                    && command.sequence == self.request().sequence
            })
    }

    fn read(&self) -> Option<ReadDecision> {
        match self.why.decision? {
            Decision::Read { decision } => Some(decision),
            _ => None,
        }
    }
}

pub(super) const CLAIMS: &[Claim] = &[
    // The way of a message.
    ("and is due at ~", |facts, said| {
        let message = facts.message().view;
        said.is_time(0, message.arrive_us) && message.lost_us.is_none() && message.held_us.is_none()
    }),
    ("will be lost at ~", |facts, said| {
        facts
            .message()
            .view
            .lost_us
            .is_some_and(|us| said.is_time(0, us))
    }),
    ("held up since ~", |facts, said| {
        facts
            .message()
            .view
            .held_us
            .is_some_and(|us| said.is_time(0, us))
    }),
    (" before ~.", |facts, said| {
        said.is_time(0, facts.message().view.arrive_us)
    }),
    // Its effect. Another test compares the foretold decision with the one that the receiver then makes.
    ("would give @ its", |facts, _| {
        matches!(
            facts.why.decision,
            Some(Decision::Vote {
                decision: VoteDecision::Granted,
                ..
            })
        )
    }),
    (
        "would refuse @ its",
        |facts, _| matches!(facts.why.decision, Some(Decision::Vote { decision, .. }) if decision != VoteDecision::Granted),
    ),
    ("it is from term #, and", |facts, said| {
        facts.message().view.term == said.term(0) && said.term(0) < facts.receiver().term()
    }),
    ("its old term #, because a changed rule", |facts, said| {
        let (term, receiver) = (facts.message().view.term, facts.receiver());
        term == said.term(0) && term < receiver.term() && receiver.flaws().any_ever()
    }),
    ("@ is already in term #", |facts, said| {
        facts.seen(said.replica(0)).term == said.term(1)
    }),
    ("would learn of term #", |facts, said| {
        facts.message().view.term == said.term(0) && said.term(0) > facts.receiver().term()
    }),
    ("is not a leader in term #", |facts, said| {
        facts.receiver().term() == said.term(0) && facts.receiver().leadership().is_none()
    }),
    ("candidate in term #.", |facts, said| {
        facts.receiver().term() == said.term(0)
    }),
    ("the logs match at its prevlogindex", |facts, _| {
        let receiver = facts.receiver();
        facts.prev_log().is_some_and(|prev| {
            prev.index < receiver.log().base().index || facts.has(receiver.id(), prev)
        }) || receiver.flaws().any_ever()
    }),
    (
        "its previous entry is entry # from term #",
        |facts, said| {
            facts.prev_log() == Some(said.position(0))
                && !facts.has(facts.receiver().id(), said.position(0))
        },
    ),
    ("the receiver's log ends at entry #", |facts, said| {
        facts.receiver().log().last_index() == said.index(0)
    }),
    (
        "the receiver has an entry from term # there",
        |facts, said| {
            facts.prev_log().is_some_and(|prev| {
                facts.receiver().log().term_at(prev.index) == Some(said.term(0))
            })
        },
    ),
    (
        "learn that @ has stored the log up to entry #",
        |facts, said| matches!(facts.message().body, BodyView::Raft(Body::AppendAccepted { match_index, .. }) if match_index == said.index(1)),
    ),
    ("that is not enough to commit more", |facts, _| {
        let leader = facts.receiver();
        let mut open = (leader.commit_index().0 + 1..=leader.log().last_index().0).map(LogIndex);
        let first_own = open.find(|&index| leader.log().term_at(index) == Some(leader.term()));
        first_own.is_none_or(|index| !facts.has_quorum_with_message(index))
    }),
    (
        "commit all entries up to #, because a majority has stored that entry, and it is from @'s term",
        |facts, said| {
            let decision = CommitDecision::Advanced { to: said.index(0) };
            let leader = facts.memory(said.replica(1));
            // A learner's answer can earn it a vote, and then its copy counts in the same step.
            facts.why.decision == Some(Decision::Commit { decision })
                && leader.log().term_at(said.index(0)) == Some(leader.term())
                && (facts.has_quorum_with_message(said.index(0))
                    || facts.has_quorum_in(&facts.membership_after_message(), said.index(0)))
        },
    ),
    (
        "a majority has stored entry #, but that is from term #, and only copies of entries from term # count",
        |facts, said| {
            let leader = facts.receiver();
            facts.has_quorum_with_message(said.index(0))
                && facts.has(leader.id(), said.position(0))
                && leader.term() == said.term(2)
        },
    ),
    (
        "@ rejects entry #, but has already acknowledged it",
        |facts, said| {
            facts.rejects(said.index(1))
                && facts.match_index(facts.receiver().id(), said.replica(0)) >= Some(said.index(1))
        },
    ),
    ("log did not match at entry #", |facts, said| {
        facts.rejects(said.index(0))
    }),
    // Clients.
    ("client #", |facts, said| match facts.question {
        Question::Client { client } => u64::from(client.0) == said.number(0),
        Question::Message { .. } => {
            matches!(facts.message().view.to, Endpoint::Client(id) if u64::from(id.0) == said.number(0))
        }
        _ => facts.is_about_client(said.number(0)),
    }),
    ("request #", |facts, said| {
        facts.request().sequence == said.number(0)
    }),
    (
        "@ accepted the request, and has it in its log as entry #",
        |facts, said| facts.is_logged(said.replica(0), said.index(1)),
    ),
    ("@, which has it in its log as entry #", |facts, said| {
        facts.is_logged(said.replica(0), said.index(1))
    }),
    ("but the answer was lost", |facts, _| {
        let logged = facts
            .said("@, which has it in its log as entry #")
            .expect("it names the entry");
        facts.seen(logged.replica(0)).last_applied >= logged.index(1)
    }),
    ("the request waits at @", |facts, said| {
        facts.seen(said.replica(0)).waiting_requests > 0
    }),
    // Reads. The numbers of a past read are those that the replica recorded with its decision.
    (
        "with the log applied at least up to entry #",
        |facts, said| matches!(facts.read(), Some(ReadDecision::Lease { index, .. }) if index == said.index(0)),
    ),
    (
        "was valid for another # tick",
        |facts, said| matches!(facts.read(), Some(ReadDecision::Lease { ticks_left, .. }) if u64::from(ticks_left) == said.number(0)),
    ),
    (
        "had to see the log up to entry #",
        |facts, said| matches!(facts.read(), Some(ReadDecision::Round { index, .. }) if index == said.index(0)),
    ),
    (
        "answer round #",
        |facts, said| matches!(facts.read(), Some(ReadDecision::Round { round, .. }) if round == said.number(0)),
    ),
    (
        "the read must see the log up to entry #, but @'s store is only at entry #",
        |facts, said| {
            facts.seen(said.replica(1)).last_applied == said.index(2)
                && said.index(2) < said.index(0)
        },
    ),
    (
        "@ leads term #, but has not committed an entry from that term",
        |facts, said| {
            let leader = facts.memory(said.replica(0));
            leader.log().term_at(leader.commit_index()) != Some(said.term(1))
        },
    ),
];
