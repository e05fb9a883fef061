//! The result of performing a story, as plain data for the painter. The page gets only the sentences.
//!
//! Replicas count from 1, in the order of their names.
//!
//! A performance has steps, a step has events, and an event has messages and changes of replicas.
//!
//! A `Text` is a sentence that can still be translated. A *doubt* is a warning to the author.

mod events;
mod replicas;
mod steps;

pub(super) use events::CLIENT;
pub use events::{MessageFate, Origin, PerformedEvent, StoryMessage};
use raftarium_sentence::{Text, sentence};
pub(super) use replicas::ReplicaState;
pub(crate) use replicas::{ReplicaChange, Seat, StoryEntry};
use serde::Serialize;
pub use steps::{Mark, PerformedStep, StoryQuestion};
pub(crate) use steps::{Premises, QuestionSubject, RetoldLine};

use super::StoryDoubt;

/// A story, performed to its end or to the first line that cannot happen.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct StoryPerformance {
    /// The author's names for the replicas.
    pub names: Vec<String>,
    /// The first index that the picture shows.
    pub first_index: usize,
    /// False if the author gives only terms. The picture then needs no commands and no stores.
    pub has_commands: bool,
    /// The changed rules that the text names, even if its bugs are switched off.
    pub rules: Vec<StoryRule>,
    /// The switches and the table in words, if the story has a question.
    #[serde(skip)]
    pub settings: Text,
    /// The lines before `begin here` in words, if the story has a question.
    #[serde(skip)]
    pub set_up: Vec<RetoldLine>,
    /// The doubts about lines that may not mean what they say.
    #[cfg_attr(target_family = "wasm", tsify(type = "Text[]"))]
    pub doubts: Vec<StoryDoubt>,
    /// All replicas before the first step.
    #[serde(skip)]
    pub opening: Vec<ReplicaChange>,
    /// The messages that are delayed before the first step, and the requests that wait then.
    #[serde(skip)]
    pub under_way: PerformedEvent,
    /// The steps. There is at least one, unless the text is not understood or its table cannot occur.
    pub steps: Vec<PerformedStep>,
    /// The names of the properties that were broken.
    pub broken: Vec<String>,
    /// The reason why the story stops early.
    pub error: Option<StoryError>,
}

impl StoryPerformance {
    /// True if both performances have the same events, break the same properties, and stop at the same line.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        let last_line = |story: &Self| story.error.as_ref().map(|error| error.line);
        self.broken == other.broken
            && self.opening == other.opening
            && last_line(self) == last_line(other)
            && self.outline().eq(other.outline())
    }

    /// Iterates over the sentences and the changes of each event.
    fn outline(&self) -> impl Iterator<Item = (&[Text], &[ReplicaChange])> {
        let events = self.steps.iter().flat_map(|step| &step.events);
        events.map(|event| (&event.sentences[..], &event.changes[..]))
    }

    /// Returns a sentence for each rule, and the doubts.
    pub fn notes(&self) -> Vec<Text> {
        self.rules
            .iter()
            .map(StoryRule::note)
            .chain(self.doubts.iter().map(StoryDoubt::text))
            .collect()
    }

    /// Returns the terms in each log where the story ends or stops, from its first index on.
    pub fn logs(&self) -> Vec<Vec<u64>> {
        let replicas = self.replicas_before(self.steps.len());
        let terms = |replica: &ReplicaState| {
            let shown = replica.log.iter().skip(self.first_index - 1);
            shown.map(|entry| entry.term).collect()
        };
        replicas.iter().map(terms).collect()
    }

    /// Returns all replicas at the start of a step, which counts from 0.
    pub(super) fn replicas_before(&self, step: usize) -> Vec<ReplicaState> {
        let mut replicas: Vec<_> = self.opening.iter().map(ReplicaState::new).collect();
        let events = self.steps[..step].iter().flat_map(|step| &step.events);
        for change in events.flat_map(|event| &event.changes) {
            replicas[usize::from(change.id) - 1].apply(change);
        }
        replicas
    }
}

/// A `bug:` or `rule:` of a story.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct StoryRule {
    /// The name of the flaw or variant.
    pub name: String,
    /// False for another correct Raft.
    pub is_bug: bool,
    /// False for a bug that is switched off.
    pub applies: bool,
    /// The label of the figure, which says what changes, and for which replicas.
    pub text: Text,
}

impl StoryRule {
    pub(crate) fn note(&self) -> Text {
        match (self.is_bug, self.applies) {
            (true, true) => sentence!(bug, text = self.text),
            (true, false) => sentence!(bug_off, text = self.text),
            (false, _) => sentence!(rule, text = self.text),
        }
    }
}

/// The line at which a story stops.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, thiserror::Error)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
#[error("line {line}: {message}")]
pub struct StoryError {
    /// The number of the line, from 1.
    pub line: usize,
    /// The reason, in whole sentences.
    pub message: String,
    /// True if the text is not understood. Otherwise the line cannot happen, or is a false claim.
    pub is_syntax: bool,
    /// @internal The message, for the page to translate.
    pub text: Text,
}

impl StoryError {
    /// Returns the error of a line that is understood, but cannot happen.
    pub(super) fn new(line: usize, text: Text) -> Self {
        Self {
            line,
            message: text.english(),
            is_syntax: false,
            text,
        }
    }
}
