//! Explanations of the world's current state, derived from that state and from the same rules that the
//! replicas follow.
//!
//! A question is about something that the user can point at: an entry, a message, a replica, a client or a
//! membership change. The answer is an [`Explanation`]. It holds a plain sentence with the relevant numbers, the
//! section that states the rule, what would have to happen next, and a [`Trail`] to the event that caused the
//! current state. From that event, the [event graph](super::causality) leads to earlier causes.
//!
//! Nothing is guessed. To find out what a rule would decide, a copy of the replica takes the step, and the
//! answer reports its decision. If a flaw has been enabled, the copy might fail just as the replica itself
//! may. So no copy is stepped then: the rule is evaluated directly, and the answer reports only its decision,
//! and that a rule is broken.

include!(concat!(env!("OUT_DIR"), "/why.rs"));

mod change;
mod client;
mod counting;
mod ended;
mod entry;
mod message;
mod moment;
mod quorum;
mod read;
mod replica;
mod vote;
mod words;

use raftarium_raft::kv::ClientId;
use raftarium_raft::source::cited;
use raftarium_raft::{CorrectDecision, Decision, LogIndex, ReplicaId};
use raftarium_sentence::Text;
use serde::{Deserialize, Serialize};

use super::causality::{CausalGraph, Trail};
use super::replay::Timeline;
use super::scenario::action::MessageId;
use super::server::{Server, Volatile};
use super::world::World;

/// A question about the state of the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Question {
    /// Asks why an entry in a replica's log is committed, or why not.
    Entry {
        /// The replica whose log holds the entry.
        replica: ReplicaId,
        /// The index of the entry.
        index: LogIndex,
    },
    /// Asks what will happen, or has happened, to a message.
    Message {
        /// The ID of the message.
        message: MessageId,
    },
    /// Asks why a replica is a leader, a candidate or a follower.
    Replica {
        /// The ID of the replica.
        replica: ReplicaId,
    },
    /// Asks why a replica last voted as it did.
    Vote {
        /// The ID of the replica.
        replica: ReplicaId,
    },
    /// Asks how a replica served its last read that bypassed the log.
    Read {
        /// The ID of the replica.
        replica: ReplicaId,
    },
    /// Asks what a client is waiting for.
    Client {
        /// The ID of the client.
        client: ClientId,
    },
    /// Asks what the current membership change is waiting for.
    Change {},
    /// Asks why the cluster has its current leader, or has none.
    Cluster {},
    /// Asks why the last significant event happened, such as an election, a violation or another event that
    /// the timeline marks with a pin. Only a [timeline](crate::Timeline::explain) can answer this question.
    Moment {},
}

/// The answer to a `Question`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Explanation {
    /// A description of the situation, with the relevant numbers.
    pub answer: Text,
    /// The sections of the paper or thesis that state the rule. Empty if no rule applies.
    pub rule: Text,
    /// The decision that the rule made at the time, or would make now.
    #[serde(skip)]
    pub decision: Option<Decision>,
    /// The conditions for further progress, one sentence each.
    pub needs: Vec<Text>,
    /// A description of the deliberately broken rule that led to this situation, if any.
    pub broken: Option<Text>,
    /// A reference to the event that caused this situation, if any, for looking it up in the event graph.
    pub trail: Option<Trail>,
}

impl Explanation {
    fn new(answer: Text) -> Self {
        Self {
            answer,
            ..Self::default()
        }
    }

    /// Prepends a sentence to the answer.
    fn after(mut self, sentence: Text) -> Self {
        self.answer = sentence.then(self.answer);
        self
    }

    /// Appends a sentence to the answer, unless the sentence is empty.
    fn then(mut self, sentence: Text) -> Self {
        self.answer = self.answer.then(sentence);
        self
    }

    fn by(mut self, places: &str) -> Self {
        self.rule = cited(places);
        self
    }

    fn needs(mut self, needs: impl IntoIterator<Item = Text>) -> Self {
        self.needs.extend(needs);
        self
    }

    fn decided(mut self, decision: Decision) -> Self {
        self.decision = Some(decision);
        self
    }

    fn from(mut self, trail: Trail) -> Self {
        self.trail = Some(trail);
        self
    }

    fn broken(mut self, broken: Option<Text>) -> Self {
        self.broken = broken;
        self
    }
}

impl World {
    /// Answers a question about the world's current state. Returns `None` if the replica or client does not
    /// exist, or for `Question::Moment`, which only a timeline can answer.
    pub fn explain(&self, question: Question) -> Option<Explanation> {
        match question {
            Question::Entry { replica, index } => {
                Some(entry::why(self, self.known_server(replica)?, index))
            }
            Question::Message { message } => Some(message::why(self, message)),
            Question::Replica { replica } => Some(replica::why(self, self.known_server(replica)?)),
            Question::Vote { replica } => Some(vote::last(self.known_server(replica)?)),
            Question::Read { replica } => Some(read::served(self, self.known_server(replica)?)),
            Question::Client { client } => client::why(self, client),
            Question::Change {} => Some(change::why(self)),
            Question::Cluster {} => Some(replica::cluster(self)),
            Question::Moment {} => None,
        }
    }

    /// True if a replica has an entry at this index, in its log or its snapshot, and a leader has committed that
    /// entry. The replica itself need not know it: its commit index may lag behind, and is lost in a crash.
    pub fn is_committed(&self, replica: ReplicaId, index: LogIndex) -> bool {
        self.known_server(replica)
            .is_some_and(|server| entry::is_committed(self, server, index))
    }

    fn known_server(&self, ReplicaId(id): ReplicaId) -> Option<&Server> {
        self.servers.get(usize::from(id).checked_sub(1)?)
    }
}

impl Timeline {
    /// Answers a question about the displayed moment, as [`World::explain`] does. Also answers questions about
    /// earlier events. To explain a message that has already arrived or been lost, it needs the event graph
    /// `traced`.
    pub fn explain(&self, question: Question, traced: Option<&CausalGraph>) -> Option<Explanation> {
        let world = self.world();
        match question {
            Question::Moment {} => Some(match moment::latest(self.important_notices().rev()) {
                Some(event) => moment::why(self, &event),
                None => replica::cluster(world),
            }),
            Question::Message { message } if world.network.get(message).is_none() => {
                let ended = traced.and_then(|it| ended::why(it, message, world));
                ended.or_else(|| world.explain(question))
            }
            _ => world.explain(question),
        }
    }
}

/// Finds the latest of the replica's recent decisions that a flaw (a deliberately broken rule) made wrong,
/// and describes that flaw. `is` filters the decisions by what a correct replica would have decided.
fn latest_broken(volatile: &Volatile, is: impl Fn(CorrectDecision) -> bool) -> Option<Text> {
    volatile
        .decisions
        .iter()
        .rev()
        .find_map(|it| match it.decision {
            Decision::Broken { flaw, rightly } if is(rightly) => Some(words::broken(flaw, rightly)),
            _ => None,
        })
}
