//! "Be a replica": the learner gets a message that is in flight, and decides in its receiver's place.
//!
//! A lesson names only the message. The [rules] that every replica runs give the correct answer, so a lesson can't
//! teach something that the protocol does not do.

use raftarium_raft::flaw::Flaw;
use raftarium_raft::{
    Body, CommitDecision, LogIndex, MatchDecision, Position, Replica, ReplicaId, Term,
    VoteDecision, VotePurpose, rules,
};
use raftarium_sim::scenario::ScenarioError;
use raftarium_sim::view::{BodyView, Endpoint};
use raftarium_sim::{SeekRequest, SeekTo, Timeline, World};
use serde::{Deserialize, Serialize};

use super::Lesson;

/// Names the newest message that is in flight from one replica to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Incoming {
    /// The sender.
    pub from: ReplicaId,
    /// The receiver, whose part the learner plays.
    pub to: ReplicaId,
}

/// The facts that a replica has when a message arrives, and its decision by the rules.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Ruling {
    /// The message.
    pub incoming: Incoming,
    /// The term that the message carries.
    pub message_term: Term,
    /// The receiver's term before the message arrives.
    pub term: Term,
    /// The facts of this kind of message, and the rule's reason.
    pub case: RuleCase,
    /// True if the rule says to vote, to accept or to commit.
    pub yes: bool,
    /// The flaw that would make a replica say yes where the rule says no, if there is one. The page breaks
    /// that rule for this one delivery if the learner says yes.
    pub harm: Option<Flaw>,
}

/// The three decisions of the paper's Figure 2.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum RuleCase {
    /// A candidate asks for the receiver's vote.
    Vote {
        /// The end of the candidate's log.
        theirs: Position,
        /// The end of the receiver's log.
        ours: Position,
        /// The replica that has the receiver's vote in the receiver's term.
        voted_for: Option<ReplicaId>,
        /// The rule's answer.
        decision: VoteDecision,
    },
    /// The leader sends entries, or a heartbeat.
    Append {
        /// The entry that comes before the new ones in the leader's log.
        prev_log: Position,
        /// The number of new entries.
        entries: usize,
        /// The end of the receiver's log.
        ours: Position,
        /// The rule's answer.
        decision: MatchDecision,
    },
    /// A follower tells the leader that it has stored an entry.
    Commit {
        /// The acknowledged entry.
        entry: Position,
        /// The voters that the leader knows to have the entry, once this message has arrived.
        holders: Vec<ReplicaId>,
        /// The number of voters.
        voters: usize,
        /// The rule's answer.
        decision: CommitDecision,
    },
}

impl Lesson {
    /// Plays the lesson, and returns one item for each step: a ruling if the step's task has `decide`, and
    /// otherwise `None`.
    ///
    /// # Errors
    /// If a step with `decide` is never reached, or its message is not in flight or leaves nothing to decide.
    pub fn rulings(&self) -> Result<Vec<Option<Ruling>>, ScenarioError> {
        let run = self.recording();
        let mut timeline = Timeline::follow(run)
            .map_err(|error| ScenarioError::new("recording", error.to_string()))?;
        let mut rulings = Vec::new();
        for (number, step) in (0..).zip(&self.steps) {
            let Some(incoming) = step.task.as_ref().and_then(|task| task.decide) else {
                rulings.push(None);
                continue;
            };
            let seek = timeline.seek(SeekRequest::to(SeekTo::StoryStep(number)));
            let ruling = if seek.is_ok_and(|seek| seek.finish().found) {
                rule_on(timeline.world(), incoming)
            } else {
                Err("the step is never reached")
            };
            let path = format!("steps[{number}].task.decide");
            rulings.push(Some(ruling.map_err(|why| ScenarioError::new(path, why))?));
        }
        Ok(rulings)
    }
}

fn rule_on(world: &World, incoming: Incoming) -> Result<Ruling, &'static str> {
    let link = (
        Endpoint::Replica(incoming.from),
        Endpoint::Replica(incoming.to),
    );
    let message = (world.messages())
        .filter(|message| (message.from, message.to) == link)
        .last()
        .and_then(|message| world.message_detail(message.id))
        .ok_or("no message is in flight on this link")?;
    let replica = (world.running_replica(incoming.to)).ok_or("the receiver is not running")?;
    let term = message.view.term;
    let case = match message.body {
        BodyView::Raft(Body::RequestVote {
            last_log,
            purpose: VotePurpose::Election,
        }) => vote(replica, incoming.from, term, last_log),
        BodyView::Raft(Body::AppendEntries { prev_log, .. }) if term >= replica.term() => {
            RuleCase::Append {
                prev_log,
                entries: message.entries.len(),
                ours: replica.log().last(),
                decision: rules::decide_match(replica.log(), prev_log),
            }
        }
        BodyView::Raft(Body::AppendAccepted { match_index, .. }) if term == replica.term() => {
            commit(replica, incoming.from, match_index)?
        }
        _ => {
            return Err(
                "the message must be a request for a vote, entries from the current leader, or a follower's acknowledgement",
            );
        }
    };
    let (yes, harm) = (case.says_yes(), case.harm());
    Ok(Ruling {
        incoming,
        message_term: term,
        term: replica.term(),
        case,
        yes,
        harm,
    })
}

fn vote(replica: &Replica, candidate: ReplicaId, term: Term, theirs: Position) -> RuleCase {
    // If the request has a later term, the receiver has not voted in that term yet (§5.1).
    let voter = rules::Voter {
        term: replica.term().max(term),
        voted_for: replica.voted_for().filter(|_| term <= replica.term()),
        last_log: replica.log().last(),
    };
    let request = rules::VoteRequest {
        candidate,
        term,
        last_log: theirs,
        purpose: VotePurpose::Election,
    };
    RuleCase::Vote {
        theirs,
        ours: voter.last_log,
        voted_for: replica.voted_for(),
        decision: rules::decide_vote(&voter, &request),
    }
}

/// Applies the commit rule to the entry that a follower acknowledges, and returns the decision with its
/// facts. Fails if the receiver is not the leader, the entry is already committed, or the membership is
/// changing.
fn commit(
    leader: &Replica,
    follower: ReplicaId,
    index: LogIndex,
) -> Result<RuleCase, &'static str> {
    let progress = &(leader
        .leadership()
        .ok_or("the receiver is not the leader")?)
    .followers;
    let (log, membership) = (leader.log(), leader.membership());
    let term = (log.term_at(index))
        .filter(|_| index > leader.commit_index())
        .ok_or("the acknowledged entry is already committed")?;
    if membership.is_joint() {
        return Err("the membership is changing");
    }
    let holds = |replica: ReplicaId| {
        let known = progress.get(replica).map(|progress| progress.match_index);
        replica == follower || known.unwrap_or(log.last_index()) >= index
    };
    // Only this entry is in question, so a majority for an earlier one does not count.
    let agreed = membership.agreed(|replica| if holds(replica) { index } else { LogIndex(0) });
    let voters = membership.voters.iter().copied();
    Ok(RuleCase::Commit {
        entry: Position { term, index },
        holders: voters.filter(|&replica| holds(replica)).collect(),
        voters: membership.voters.len(),
        decision: rules::decide_commit(agreed, log, leader.term(), leader.commit_index()),
    })
}

impl RuleCase {
    /// True if the rule says to vote, accept or commit.
    fn says_yes(&self) -> bool {
        match self {
            Self::Vote { decision, .. } => matches!(decision, VoteDecision::Granted),
            Self::Append { decision, .. } => matches!(decision, MatchDecision::Matched),
            Self::Commit { decision, .. } => matches!(decision, CommitDecision::Advanced { .. }),
        }
    }

    /// Returns the flaw that would make a replica say yes where the rule says no, if there is one.
    fn harm(&self) -> Option<Flaw> {
        match self {
            Self::Vote { decision, .. } => match decision {
                VoteDecision::AlreadyVoted { .. } => Some(Flaw::VotesTwice),
                VoteDecision::LogOutOfDate { .. } => Some(Flaw::IgnoresOlderLog),
                _ => None,
            },
            Self::Append { decision, .. } => match decision {
                MatchDecision::Conflict { .. } => Some(Flaw::NoMatchCheck),
                // No flaw lets a log have a gap.
                _ => None,
            },
            Self::Commit { decision, .. } => match decision {
                CommitDecision::OlderTerm { .. } => Some(Flaw::CommitsOlderTerm),
                CommitDecision::Advanced { .. } | CommitDecision::NoQuorum { .. } => None,
            },
        }
    }
}
