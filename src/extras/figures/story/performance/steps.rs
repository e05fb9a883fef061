//! A *step* of a performed story: the events that share one picture and one caption, with any marks and questions.
//!
//! ```text
//! A sends to B                `events`: the message, and then the reply
//! mark entry 1 at A B         `marks`
//! ? entry 1 is committed      `questions`
//! > Two of three have it.     `caption`
//! ```
//!
//! A `Text` is a sentence that can still be translated. A *harm* is the damage that a bug has done.

use raftarium_runs::svg::Translate;
use raftarium_sentence::{Join, Text, sentence};
use raftarium_sim::property::harm::HarmReport;
use serde::Serialize;

use super::PerformedEvent;
use crate::tables::labels::entries;

/// The lines up to a caption. A story without captions has a step for each line.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct PerformedStep {
    /// The author's caption. The step in which a story stops has none.
    pub caption: Option<String>,
    /// The number of the step's first line, from 1.
    pub first_line: usize,
    /// The number of its last line.
    pub last_line: usize,
    /// The events in order. A step that only shows the cluster has none.
    pub events: Vec<PerformedEvent>,
    /// A sentence for each request that still waits at the end of the step, with the reason.
    pub waiting: Vec<Text>,
    /// The author's marks, which refer to the state at the end of the step.
    #[serde(skip)]
    pub marks: Vec<Mark>,
    /// The questions about the end of the step.
    #[serde(skip)]
    pub questions: Vec<StoryQuestion>,
    /// The facts on which the answers can depend.
    #[serde(skip)]
    pub premises: Premises,
    /// The step's event lines, if a question follows in this step or a later one.
    #[serde(skip)]
    pub lines: Vec<RetoldLine>,
}

impl PerformedStep {
    /// Iterates over the harms of the step.
    pub(in crate::story) fn harms(&self) -> impl Iterator<Item = &HarmReport> {
        self.events.iter().filter_map(|event| event.harm.as_ref())
    }

    /// Returns the sentences about the step's harms, each once.
    pub(in crate::story) fn harm_sentences(&self) -> Vec<Text> {
        let mut sentences = Vec::new();
        for harm in self.harms() {
            if !sentences.contains(&harm.text) {
                sentences.push(harm.text.clone());
            }
        }
        sentences
    }
}

/// A ring with which the author points at something, as in `mark entry 2 at A B > 2 of 3`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The replicas, in ascending order. There is at least one.
    pub replicas: Vec<u16>,
    /// The first and the last index of the ringed entries, which each of these replicas has. Without entries, the
    /// replicas themselves are ringed.
    pub entries: Option<(usize, usize)>,
    /// The author's words, which may be empty.
    pub words: String,
}

impl Mark {
    /// Describes the mark to a reader who does not see the picture. `names` are those of all replicas.
    pub fn sentence(&self, names: &[String]) -> Text {
        let marked = self.replicas.iter().map(|&id| &names[usize::from(id) - 1]);
        let names = Text::list(Join::And, marked);
        let target = match self.entries {
            Some((first, last)) => sentence!(marked_entries, entries = entries(first, last), names),
            None => names,
        };
        if self.words.is_empty() {
            sentence!(marked, target)
        } else {
            sentence!(marked_with_words, target, words = self.words)
        }
    }
}

/// An event line as a sentence, which says what the author has written and nothing about the results.
#[derive(Clone, Debug)]
pub struct RetoldLine {
    /// The number of the line.
    pub number: usize,
    /// The sentence.
    pub sentence: Text,
    /// True if the line's first arrows and its label say as much as the sentence.
    pub is_evident: bool,
    /// True if the roles, logs and faults after the line show all that it has done.
    pub shows_in_state: bool,
    /// The greatest index that any log has reached, up to and including this line.
    pub last_index: u64,
    /// The highest term after this line.
    pub highest_term: u64,
}

/// The facts on which the answers to a step's questions can depend, apart from the roles, terms and logs.
#[derive(Clone, Debug, Default)]
pub struct Premises {
    /// The switches in words.
    pub settings: Text,
    /// The numbers of the lines, in ascending order.
    pub lines: Vec<usize>,
}

/// A claim that the reader is to judge.
#[derive(Clone, Debug)]
pub struct StoryQuestion {
    /// The claim as it is written.
    pub claim: String,
    /// The claim in words that can be translated.
    pub retold_claim: Text,
    /// The author's own question, which the reader sees in place of the claim.
    pub wording: Option<String>,
    /// True if the reader is asked whether the claim holds for at least one of its replicas.
    pub asks_for_any: bool,
    /// True if the claim holds.
    pub answer: bool,
    /// The fact that decides it.
    pub reason: Text,
    /// Its subject, which decides what the picture hides.
    pub subject: QuestionSubject,
}

impl StoryQuestion {
    /// Returns the claim in the reader's language. In English, or without a translation, it stays as it is written.
    pub fn translated_claim(&self, translate: Translate) -> String {
        let translated = translate(&self.retold_claim);
        if translated == self.retold_claim.english() {
            self.claim.clone()
        } else {
            translated
        }
    }

    /// Returns “Yes” or “No”, with the reason.
    pub fn explanation(&self) -> Text {
        if self.answer {
            sentence!(answer_yes, reason = self.reason)
        } else {
            sentence!(answer_no, reason = self.reason)
        }
    }
}

/// The kind of fact that a question asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuestionSubject {
    /// A commit by any leader.
    Commit,
    /// A replica's knowledge of a commit, its store, or a read.
    Knowledge,
    /// A role, a term, a vote, a log or a configuration.
    State,
}
