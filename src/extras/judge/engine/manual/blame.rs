//! Locates a failure: the replica, the time and the part of its state at which a debugger should open.

use serde::Serialize;

use crate::Run;
use crate::data::failure::{
    Act, Anomaly, Breach, ClueStep, Contradiction, Defect, Failure, Kind, Objection, Problem,
    Symptom,
};
use crate::data::script::{Condition, Step};
use crate::engine::Judge;
use crate::engine::steps::heartbeats;

/// The place of a failure.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Blame {
    /// The way in which the replica went wrong.
    pub offence: Offence,
    /// The time of the offence, or the start of the judge's wait.
    pub at_us: u64,
    /// The replica, if one is to blame.
    pub node: Option<usize>,
    /// The other replica whose earlier step it contradicts.
    pub other: Option<usize>,
    /// The offending field of its state report.
    pub field: Option<Field>,
    /// The index of the offending entry.
    pub index: Option<u64>,
    /// The receiver of the offending answer or message.
    pub receiver: Option<String>,
    /// The index of that message in the run, if the failure quotes it.
    pub message: Option<usize>,
    /// The picture for the failure. A crash or a malformed message has none.
    pub harm: Option<Harm>,
    /// The step that the failure's clues describe. A debugger opens there.
    pub clue: Option<ClueStep>,
    /// True if the offending answer lacks `in_reply_to`.
    pub lacks_reply_id: bool,
}

/// The way in which a replica went wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Offence {
    /// Its step at that time broke a rule, or ended the replica.
    Step,
    /// Its step at that time gave a client a wrong or early answer.
    Answer,
    /// Its step at that time sent another message that it must not send.
    Message,
    /// It was in a forbidden state, which an earlier step may have made.
    State,
    /// It restarted without the change of an earlier step.
    Forgot,
    /// The judge waited in vain, so no single step is to blame.
    Stall,
}

/// A field of a state report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "the variants are the fields' names")]
pub enum Field {
    Term,
    Role,
    Vote,
    Commit,
    Log,
    Snapshot,
}

/// A kind of harm that the lessons can draw.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "`text/en/harm.json` has a title for each")]
pub enum Harm {
    TwoLeaders,
    TwoVotes,
    Disagree,
    SavedLost,
    CommittedLost,
    EntryLost,
    StaleRead,
    AppliedTwice,
    NoMajority,
    NotOnDisk,
    Stalled,
    Broken,
}

/// The last thing that the judge has waited for.
#[derive(Clone, Copy, Debug)]
pub(super) struct Awaited {
    since_us: Option<u64>,
    /// The expectation of a named test that was not met.
    unmet: Option<Step>,
}

impl Judge {
    pub(super) fn awaited(&self) -> Awaited {
        let test_steps = &self.staged.test_steps;
        let (begun_us, step) = test_steps.begun.last().copied().unzip();
        Awaited {
            since_us: self.staged.failed_since_us.or(begun_us),
            unmet: step.filter(|_| test_steps.is_unmet),
        }
    }
}

impl Blame {
    pub(super) fn of(run: &Run, awaited: Awaited) -> Option<Self> {
        let failure = run.failure.as_ref()?;
        let place = |name: &Option<String>| {
            run.nodes
                .iter()
                .position(|node| Some(node) == name.as_ref())
        };
        let mut blame = Self {
            offence: Offence::Step,
            at_us: failure.at_us,
            node: place(&failure.node),
            other: None,
            field: None,
            index: None,
            receiver: None,
            message: failure.message,
            harm: None,
            clue: failure.clue_step,
            lacks_reply_id: false,
        };
        match (failure.symptom.as_deref(), awaited.unmet) {
            (
                Some(Symptom::BrokenRule {
                    breach,
                    did,
                    though,
                    ..
                }),
                _,
            ) => {
                (blame.offence, blame.field) = (offence_of(*breach), field_of(did));
                (blame.index, blame.harm) = (index_of(did), Some(harm_of(*breach)));
                if let Act::Acknowledged { client } = did {
                    blame.receiver = Some(format!("c{client}"));
                }
                // The judge notices a lost snapshot by the entries that it covered.
                if *breach == Breach::ForgetsSnapshot {
                    (blame.field, blame.index) = (Some(Field::Snapshot), None);
                }
                if let Objection::Earlier(earlier) = though {
                    blame.other = place(&earlier.other);
                }
            }
            (
                Some(Symptom::WrongAnswer {
                    exchange,
                    contradiction,
                    anomaly,
                    ..
                }),
                _,
            ) => {
                (blame.offence, blame.node) = (Offence::Answer, place(&exchange.parties.node.0));
                blame.receiver = Some(exchange.parties.client.clone());
                blame.harm = Some(match (anomaly, contradiction) {
                    (Some(Anomaly::Resent), _) => Harm::AppliedTwice,
                    (
                        Some(Anomaly::Lost {
                            is_acknowledged: true,
                            ..
                        }),
                        _,
                    ) => Harm::SavedLost,
                    (_, Contradiction::Old(_)) if is_read(run, failure) => Harm::StaleRead,
                    _ => Harm::Broken,
                });
            }
            (Some(Symptom::Unmet { .. }), Some(Step::Forbid(condition))) => {
                blame.locate_forbidden(run, condition);
            }
            (Some(Symptom::Unmet { .. }), Some(Step::Expect(Condition::KeyIsMissing))) => {
                let last = run.operations.last()?;
                (blame.node, blame.at_us) = (last.answered_by, last.ended_us?);
                blame.receiver = Some(run.name(last.client).into());
                (blame.offence, blame.harm) = (Offence::Answer, Some(Harm::Broken));
            }
            (symptom, unmet) if matches!(failure.kind, Kind::Silent | Kind::Failover) => {
                (blame.offence, blame.harm) = (Offence::Stall, Some(Harm::Stalled));
                // A replica that the failure names was still wrong in its last step.
                blame.at_us = awaited
                    .since_us
                    .filter(|_| blame.node.is_none())
                    .unwrap_or(failure.at_us);
                if let Some(Symptom::Replica {
                    problem: Problem::LongLog { .. },
                    ..
                }) = symptom
                {
                    blame.field = Some(Field::Commit);
                }
                if let Some(Step::Expect(condition)) = unmet {
                    blame.node = subject_of(condition).map(|(node, _)| node);
                }
            }
            (Some(Symptom::Replica { problem, .. }), _) => blame.locate_message(problem),
            _ => {}
        }
        Some(blame)
    }

    fn locate_forbidden(&mut self, run: &Run, condition: Condition) {
        (self.node, self.field) = subject_of(condition).unzip();
        (self.offence, self.harm) = (Offence::State, Some(Harm::Broken));
        if let Condition::SendsHeartbeats(node) = condition
            && let Some(&[sent, ..]) = heartbeats::sent_unelected(run, node).as_deref()
        {
            (self.offence, self.node, self.at_us) = (Offence::Message, Some(node), sent.sent_us);
            self.receiver = Some(run.name(sent.to).into());
            self.message = run.messages.iter().position(|other| other == sent);
        }
    }

    fn locate_message(&mut self, problem: &Problem) {
        if let Problem::MalformedAnswer { defect, .. } = problem {
            self.lacks_reply_id = matches!(defect, Defect::NoReplyId { .. });
        }
        let (offence, receiver) = match problem {
            Problem::MalformedAnswer {
                defect:
                    Defect::NoReplyId { client }
                    | Defect::MisnamedValue { client, .. }
                    | Defect::MissingValue { client }
                    | Defect::CodeIsText { client }
                    | Defect::WrongType { client, .. },
                ..
            } => (Offence::Answer, client),
            Problem::AnswersDiffer { client, .. } => {
                self.harm = Some(Harm::Broken);
                (Offence::Answer, client)
            }
            Problem::UnknownDestination { dest, .. } => (Offence::Message, dest),
            _ => return,
        };
        (self.offence, self.receiver) = (offence, Some(receiver.clone()));
    }
}

fn is_read(run: &Run, failure: &Failure) -> bool {
    failure
        .contradicting
        .last()
        .is_some_and(|&place| run.operations[place].is_read())
}

fn subject_of(condition: Condition) -> Option<(usize, Field)> {
    match condition {
        Condition::VotedFor(node, _) | Condition::HasVoteFor(node, _) => Some((node, Field::Vote)),
        Condition::Campaigns(node)
        | Condition::SeeksVotes(node)
        | Condition::Leads(node)
        | Condition::SteppedDown(node)
        | Condition::Follows(node, _) => Some((node, Field::Role)),
        Condition::SameTerm(node, _) => Some((node, Field::Term)),
        Condition::HasLogOf(node, _) => Some((node, Field::Log)),
        Condition::HasSnapshot(node) => Some((node, Field::Snapshot)),
        _ => None,
    }
}

fn offence_of(breach: Breach) -> Offence {
    match breach {
        Breach::ForgetsTerm
        | Breach::ForgetsVote
        | Breach::ForgetsEntry
        | Breach::ForgetsSnapshot => Offence::Forgot,
        Breach::AnswersEarly => Offence::Answer,
        _ => Offence::Step,
    }
}

fn harm_of(breach: Breach) -> Harm {
    match breach {
        Breach::ElectionSafety => Harm::TwoLeaders,
        Breach::VotesTwice => Harm::TwoVotes,
        Breach::LogMatching | Breach::StateMachineSafety => Harm::Disagree,
        Breach::LeaderCompleteness => Harm::CommittedLost,
        Breach::AppendOnly | Breach::DropsEntry | Breach::DropsSuffix => Harm::EntryLost,
        Breach::NotElected | Breach::TooFewCopies | Breach::AnswersEarly => Harm::NoMajority,
        _ if offence_of(breach) == Offence::Forgot => Harm::NotOnDisk,
        _ => Harm::Broken,
    }
}

fn field_of(did: &Act) -> Option<Field> {
    Some(match did {
        Act::RestartedInTerm(_) | Act::WentToTerm(_) => Field::Term,
        Act::BecameLeader { .. } | Act::LedWithout { .. } => Field::Role,
        Act::RestartedWithoutVote | Act::Voted { .. } | Act::ClearedVote { .. } => Field::Vote,
        Act::LoweredCommit(_)
        | Act::CommittedUpTo(_)
        | Act::CommittedIndex(_)
        | Act::Committed(_) => Field::Commit,
        Act::RestartedWithout(_)
        | Act::RestartedWithLog { .. }
        | Act::Dropped(_)
        | Act::DroppedSuffix { .. }
        | Act::Stored(_)
        | Act::StoredAfter { .. } => Field::Log,
        Act::HadSnapshot(_) | Act::HadSnapshotTerm { .. } => Field::Snapshot,
        _ => return None,
    })
}

fn index_of(did: &Act) -> Option<u64> {
    match did {
        Act::RestartedWithout(entry)
        | Act::Dropped(entry)
        | Act::Stored(entry)
        | Act::Committed(entry)
        | Act::StoredAfter { entry, .. }
        | Act::LedWithout { entry, .. } => Some(entry.index),
        Act::CommittedUpTo(index) | Act::CommittedIndex(index) => Some(*index),
        _ => None,
    }
}
