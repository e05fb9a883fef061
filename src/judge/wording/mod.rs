//! Turns a [failure](crate::failure) into sentences for its audience. No code reads these sentences.

mod advice;
mod answers;
mod audiences;
mod clues;
mod imported;
mod lab;
mod outage;
mod progress;
mod rpcs;
mod rules;
pub(crate) mod story;
mod symptom;
#[cfg(test)]
mod tests;
mod values;

use std::fmt::Write as _;

pub use imported::surround;

use crate::failure::{Cause, Failure, Kind, Symptom};
use crate::run::Step;
use crate::stages::Stage;

/// The most causes that are named. A longer list would not narrow the search.
const CAUSES_MAX: usize = 3;

/// The reader of a failure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Audience {
    /// The surroundings of the reader's code.
    pub setup: Setup,
    /// The stage that the reader has reached, if the run belongs to one.
    pub stage: Option<Stage>,
}

/// The surroundings of the code that is judged.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Setup {
    /// A program that speaks the protocol itself.
    #[default]
    Program,
    /// A starter of `raftarium new`, whose harness speaks the protocol.
    Starter(Language),
    /// The editor in the page.
    Page,
    /// MIT's Raft lab.
    MitLab,
    /// The project of the networks course.
    NetworksCourse,
}

/// The language of a starter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "they are names")]
pub enum Language {
    Go,
    JavaScript,
    Python,
}

impl Audience {
    /// Returns the advice for a cause, with the source of its rule.
    pub fn advice(self, cause: Cause) -> &'static str {
        let own = match self.setup {
            Setup::Program => None,
            Setup::Starter(language) => audiences::starter(cause, language),
            Setup::Page => {
                audiences::page(cause).or(audiences::starter(cause, Language::JavaScript))
            }
            Setup::MitLab => audiences::mit_lab(cause),
            Setup::NetworksCourse => audiences::networks_course(cause),
        };
        own.or_else(|| audiences::stage(cause, self.stage?))
            .unwrap_or(advice::general(cause))
    }
}

impl Step {
    /// Returns the step for an event from [`failure`](crate::failure), such as an [`Incident`](crate::failure::Incident).
    pub fn of(at_us: u64, lane: Option<usize>, event: &impl ToString) -> Self {
        Self::new(at_us, lane, event.to_string())
    }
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

    /// Returns a sentence or two for each clue.
    pub fn hints(&self) -> Vec<String> {
        self.clues
            .iter()
            .map(|clue| clues::sentence(clue, self.audience))
            .collect()
    }

    /// Returns the advice for each possible cause. It is empty if the evidence fits no cause or too many.
    pub fn advice(&self) -> Vec<&'static str> {
        if self.causes.len() > CAUSES_MAX {
            return Vec::new();
        }
        self.causes
            .iter()
            .map(|&cause| self.audience.advice(cause))
            .collect()
    }

    /// Returns the advice as one text. Several causes are numbered, a line each.
    pub fn check(&self) -> Option<String> {
        match &self.advice()[..] {
            [] => None,
            [one] => Some((*one).into()),
            several => {
                let mut text = possibilities(several.len());
                for (number, advice) in (1..).zip(several) {
                    let _ = write!(text, "\n{number}. {advice}");
                }
                Some(text)
            }
        }
    }
}

/// Returns the sentence that introduces a list of this many causes.
pub fn possibilities(count: usize) -> String {
    format!("The evidence fits {count} possible causes.")
}
