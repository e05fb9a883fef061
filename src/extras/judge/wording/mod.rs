//! Turns a [failure](crate::failure) into sentences for its audience. No code reads these sentences.
//!
//! This is the top layer, and no other imports it. It implements `Display` and a few small traits for the data of the
//! layers below, mostly in a file that is named like the data's. So a sentence can be changed without changing a verdict
//! or the score.
//!
//! A symptom reads the same for everybody, but advice does not: the page has no flags, a starter has its own function
//! names, and a student of MIT's lab has written no store. [`Audience::advice`] looks in `audiences` for the reader's
//! setup, then for the stage, and otherwise takes the general text from `advice`. All advice is in `text/en/advice.json`.
//! Clues and causes stay data until they are printed, or until `json` writes them into a report.

include!(concat!(env!("OUT_DIR"), "/advice.rs"));

mod advice;
mod answers;
mod audiences;
mod clues;
mod course;
mod imported;
mod json;
mod lab;
mod progress;
mod rules;
mod steps;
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
        if self.audience.setup == Setup::Page
            && let Some(advice) = self.symptom.as_deref().and_then(audiences::page_symptom)
        {
            return vec![advice];
        }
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
