//! A failure as data. Its parts differ in how certain they are.
//!
//! | part | example | certainty |
//! |---|---|---|
//! | [`Kind`], [`Symptom`] | n1 leads with two votes of five | a fact, which fails the run |
//! | [`Clue`] | the last vote that it got was from an earlier term | an observation, which fails nothing |
//! | [`Cause`] | old votes are counted | a guess about code that the judge never sees |
//!
//! A check creates the failure with the usual cause of its symptom. The diagnosis may then replace the clues and the
//! causes, and drops each cause whose premise the run does not show. If more than three causes fit, none is named.
//!
//! Code decides by these values only. A part that is only printed needs no variant: the check makes it with `sentence!`.
//! A failure also keeps its title and sentences, because an imported failure has nothing else. They come from
//! [`wording`](crate::wording), through `Display` and the traits at the end of this file.

mod answers;
pub(crate) mod cause;
mod clue;
mod course;
mod lab;
mod premise;
mod progress;
mod rules;
mod symptom;
mod values;

pub use answers::{Anomaly, Contradiction, Exchange, Loss, Parties, Server};
pub use cause::Cause;
pub use clue::{Citation, Clue, ClueStep, Doubt, Focus, Limit, Load, LogEnd};
pub use course::{CourseClue, Fate, NamedLeader};
pub use lab::{Frames, LabAct, LabWarning, Obstacle, Predecessor};
pub(crate) use premise::Premise;
pub use progress::{Defect, Goal, Problem, Quote, Refusal, ReignEnd, RoleInTerm, Sign, Stall};
pub use rules::{Act, Breach, Earlier, EntryAt, Objection};
use serde::Serialize;
pub use symptom::{Criterion, Mismatch, Symptom};
pub use values::{Absent, Circumstance, Length, Minority, Names, Seconds, Time};

use crate::data::audience::Audience;
pub use crate::data::command::Command;
use crate::data::events::Step;

/// The most causes that are named. A longer list would not narrow the search.
pub const CAUSES_MAX: usize = 3;

/// The kind of a failure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// A replica did not keep to the protocol.
    Form,
    /// A process ended by itself.
    Ended,
    /// A replica broke a rule of Raft.
    Raft,
    /// The clients' answers contradict each other.
    Linearizability,
    /// A call into a solution of MIT's lab did not return.
    Hang,
    /// A connected majority did not serve.
    Failover,
    /// A replica or the cluster made no progress, although there was no fault.
    Silent,
    /// A requirement of an external test suite was not met.
    #[default]
    Test,
}

/// The description of why a run failed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Failure {
    /// The kind of failure.
    pub kind: Kind,
    /// The observation. `title` and `what` are made from it, unless they are an importer's.
    pub symptom: Option<Box<Symptom>>,
    /// The failure in a few words: “n3 gave an old answer”.
    pub title: String,
    /// The failure in a sentence, without its full stop.
    pub what: String,
    /// The time at which the failure became visible.
    pub at_us: u64,
    /// The name of the replica to blame, if any.
    pub node: Option<String>,
    /// The operations that contradict each other, a line each.
    pub operations: Vec<String>,
    /// The indices of the contradicting operations in the run's `operations`. The wrong answer is the last.
    pub contradicting: Vec<usize>,
    /// The index in the run's `messages` of the answer that the failure quotes.
    pub message: Option<usize>,
    /// The few events that lead to the failure, in order. The last is the failure itself.
    pub steps: Vec<Step>,
    /// Further evidence, most telling first. It is not part of the verdict.
    pub clues: Vec<Clue>,
    /// The step that the clues describe, if that may be earlier than the failure.
    pub clue_step: Option<ClueStep>,
    /// The causes that fit the evidence, most likely first.
    pub causes: Vec<Cause>,
    /// The reader for whom the clues and causes are put into words.
    pub audience: Audience,
    /// True if the failure rests on a state report or an answer that had not arrived by a deadline.
    pub misses_deadline: bool,
    /// True if the cluster had not begun to serve yet, so that every seed will show the failure.
    pub is_at_start: bool,
}

impl Failure {
    /// Returns a failure with this symptom, without a time, a replica or steps.
    pub fn of(kind: Kind, symptom: Symptom) -> Self {
        let mut failure = Self {
            kind,
            ..Self::default()
        };
        failure.set_symptom(symptom);
        failure
    }

    /// Replaces the symptom, and with it the title and the sentence.
    pub(crate) fn set_symptom(&mut self, symptom: Symptom) {
        (self.title, self.what) = (symptom.title(), symptom.to_string());
        self.symptom = Some(Box::new(symptom));
    }

    /// Returns a failure in the words of another tester, without a time, a replica or steps.
    pub fn new(kind: Kind, title: String, what: String) -> Self {
        Self {
            kind,
            title,
            what,
            ..Self::default()
        }
    }

    /// Weakens the claim that a value was never written, for a history that lacks its older operations.
    pub fn limit_to_recent(&mut self) {
        if let Some(mut symptom) = self.symptom.as_deref().cloned()
            && let Symptom::WrongAnswer { contradiction, .. } = &mut symptom
            && let Contradiction::NeverWritten(value) = contradiction
        {
            *contradiction = Contradiction::NotRecentlyWritten(value.clone());
            self.set_symptom(symptom);
        }
    }

    /// Returns the causes that the reader is told of. There are none if the evidence fits too many.
    pub fn named_causes(&self) -> &[Cause] {
        if self.causes.len() > CAUSES_MAX {
            &[]
        } else {
            &self.causes
        }
    }

    /// True if this is among the possible causes.
    pub fn may_be(&self, cause: Cause) -> bool {
        self.causes.contains(&cause)
    }

    /// True if the cluster, or one of its replicas, stopped making progress.
    pub fn is_outage(&self) -> bool {
        matches!(self.kind, Kind::Silent | Kind::Failover)
    }

    /// True if a correct program on a slow machine could fail in this way.
    pub fn is_timeout(&self) -> bool {
        (self.is_outage() || self.kind == Kind::Hang || self.misses_deadline)
            && !self.may_be(Cause::Traceback)
    }

    /// True if both failures are of one kind, and may have the same cause. Without causes, the symptoms decide.
    pub fn shares_cause(&self, other: &Self) -> bool {
        let variant = |it: &Self| it.symptom.as_deref().map(std::mem::discriminant);
        self.kind == other.kind
            && (self.causes == other.causes && variant(self) == variant(other)
                || self.causes.iter().any(|&cause| other.may_be(cause)))
    }

    /// True if both failures are wrong answers, or share a cause.
    pub fn is_like(&self, other: &Self) -> bool {
        [self.kind, other.kind] == [Kind::Linearizability; 2] || self.shares_cause(other)
    }
}

/// A value that has a title of a few words, beside its sentence.
pub(crate) trait Titled {
    fn title(&self) -> String;
}

/// A value that may come with a cure.
pub(crate) trait Advised {
    /// Returns the cure, unless the value's own sentence has it.
    fn advice(&self) -> Option<&'static str>;
}

/// The reason why a run is undecided.
pub(crate) struct Undecided<'a> {
    pub(crate) doubt: &'a Doubt,
    /// The failure that is in doubt.
    pub(crate) excused: Option<&'a Failure>,
}
