//! Plays an author's scenario or lesson, and lists its mistakes. The guide, `<raft-cluster>` and `raftarium notes` all
//! use this check, so they agree.
//!
//! ```
//! use raftarium_runs::findings::{Showing, check};
//!
//! let figure = r#"{ "seed": 1, "story": [{ "on": "log_truncated", "say": "R1 deletes an entry." }] }"#;
//! assert!(check(figure, Showing::default())?[0].is_mistake);
//! # Ok::<(), raftarium_sim::scenario::ScenarioError>(())
//! ```

mod attributes;
mod rehearsal;

use std::ops::Range;

use raftarium_sentence::{Join, Text, sentence};
use raftarium_sim::Recording;
use raftarium_sim::scenario::{ScenarioError, demonstrations, shipped};

pub use self::attributes::attribute_warning;
use self::rehearsal::Rehearsal;
use crate::document::Document;
use crate::lesson::{Lesson, Step};

include!(concat!(env!("OUT_DIR"), "/findings.rs"));

/// The way in which a figure is shown.
#[derive(Clone, Copy, Debug, Default)]
pub struct Showing {
    /// The seed that the page or the tag has chosen.
    pub seed: Option<u64>,
    /// True if other readers may get another seed, because no tag has chosen this one.
    pub may_seed_differ: bool,
    /// True for the guide, which plays only a limited time towards each step.
    pub is_guided: bool,
}

/// A mistake or a warning.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// False for a warning, which the author may have intended, or which another seed may not cause.
    pub is_mistake: bool,
    /// The steps that it spoils, counted from 0.
    pub steps: Range<usize>,
    /// The message for the author.
    pub text: Text,
}

/// Returns the findings for a document. It has none if it is shown with another seed than its own, because its captions
/// were not written for that run.
///
/// # Errors
/// If the document cannot be read or replayed.
pub fn check(text: &str, showing: Showing) -> Result<Vec<Finding>, ScenarioError> {
    let Some(figure) = Figure::read(text, showing)? else {
        return Ok(Vec::new());
    };
    let seed = figure.recording.seed;
    if showing.seed.is_some_and(|shown| shown != seed) {
        return Ok(Vec::new());
    }
    let mut findings = Rehearsal::check(figure.recording, &figure.steps, showing.is_guided)?;
    if !figure.has_seed {
        for finding in &mut findings {
            finding.is_mistake = false;
            let sentences = [finding.text.clone(), sentence!(without_seed, seed)];
            finding.text = Text::List(Join::Sentences, sentences.into());
        }
    }
    Ok(findings)
}

/// A run as its author wrote it.
struct Figure {
    recording: Recording,
    /// The steps of a lesson. A scenario has only its narration.
    steps: Vec<Step>,
    /// False if each reader gets another seed.
    has_seed: bool,
}

impl Figure {
    /// Returns `None` for a document whose captions and actions no author has written for this run.
    fn read(text: &str, showing: Showing) -> Result<Option<Self>, ScenarioError> {
        let document = Document::read(text)?;
        if let Ok(lesson) = Lesson::read(text) {
            return Ok(Some(Self {
                recording: lesson.recording(),
                has_seed: !lesson.own_seed,
                steps: lesson.steps,
            }));
        }
        let (recording, has_seed) = match document {
            Document::Scenario(scenario) => {
                let has_tags_seed = showing.seed.is_some() && !showing.may_seed_differ;
                let has_seed = scenario.seed.is_some() || has_tags_seed;
                let seed = scenario.seed.or(showing.seed).unwrap_or(1);
                (Recording::new(*scenario, seed, Vec::new()), has_seed)
            }
            Document::Recording(recording) if is_as_written(&recording) => (*recording, true),
            Document::Link(link) if is_as_written(&link.recording) => (link.recording, true),
            _ => return Ok(None),
        };
        Ok(Some(Self {
            recording,
            steps: Vec::new(),
            has_seed,
        }))
    }
}

/// False for a saved run of a built-in scenario, and for one with another seed than its scenario's. A run with actions
/// is an author's only if it has captions.
fn is_as_written(recording: &Recording) -> bool {
    let scenario = &recording.scenario;
    let mut built_in = shipped().iter().chain(demonstrations());
    !built_in.any(|it| it.title == scenario.title)
        && scenario.seed.is_none_or(|seed| seed == recording.seed)
        && (recording.is_untouched() || !scenario.story.steps().is_empty())
}
