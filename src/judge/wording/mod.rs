//! Turns a [failure](crate::failure) into sentences for its audience. No code reads these sentences.

mod advice;
mod answers;
mod audiences;
mod clues;
mod imported;
mod json;
mod lab;
mod outage;
mod progress;
mod rpcs;
mod rules;
mod story;
mod symptom;
#[cfg(test)]
mod tests;
mod values;

use std::fmt::Write as _;

pub use imported::surround;

pub use crate::data::audience::{Audience, Language, Setup};
use crate::data::failure::{Cause, Failure};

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

impl Failure {
    /// Returns a sentence or two for each clue.
    pub fn hints(&self) -> Vec<String> {
        self.clues
            .iter()
            .map(|clue| clues::sentence(clue, self.audience))
            .collect()
    }

    /// Returns the advice for each possible cause. It is empty if the evidence fits no cause or too many.
    pub fn advice(&self) -> Vec<&'static str> {
        self.named_causes()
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
