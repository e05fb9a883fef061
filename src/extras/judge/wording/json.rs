//! The JSON of failures and findings, which has their sentences beside the ids that programs go by.

use serde::{Serialize, Serializer};

use crate::data::evidence::{Finding, Status, Topic};
use crate::data::failure::{ClueStep, Failure, Kind};
use crate::data::run::Step;

/// A failure as reports and `--json` have it.
#[derive(Serialize)]
struct Worded<'a> {
    kind: Kind,
    title: &'a str,
    what: &'a str,
    at_us: u64,
    node: Option<&'a str>,
    operations: &'a [String],
    contradicting: &'a [usize],
    steps: &'a [Step],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    hints: Vec<String>,
    /// The index of each hint's message among the run's messages.
    #[serde(skip_serializing_if = "has_no_message")]
    hint_messages: Vec<Option<usize>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    check: Option<String>,
    /// The ids of the causes that `check` describes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    causes: Vec<&'static str>,
    is_at_start: bool,
    /// The advice for each cause, which `check` joins into one text.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    advice: Vec<&'static str>,
    /// The step that the first hint describes.
    #[serde(skip_serializing_if = "Option::is_none")]
    clue_step: Option<ClueStep>,
}

impl Serialize for Failure {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let worded = Worded {
            kind: self.kind,
            title: &self.title,
            what: &self.what,
            at_us: self.at_us,
            node: self.node.as_deref(),
            operations: &self.operations,
            contradicting: &self.contradicting,
            steps: &self.steps,
            hints: self.hints(),
            hint_messages: self
                .clues
                .iter()
                .map(|clue| Some(clue.citation()?.message))
                .collect(),
            check: self.check(),
            causes: self
                .named_causes()
                .iter()
                .filter_map(|cause| cause.id())
                .collect(),
            is_at_start: self.is_at_start,
            advice: self.advice(),
            clue_step: self.clue_step,
        };
        worded.serialize(serializer)
    }
}

fn has_no_message(messages: &[Option<usize>]) -> bool {
    messages.iter().all(Option::is_none)
}

/// A finding as reports and `--json` have it.
#[derive(Serialize)]
struct Row<'a> {
    id: Topic,
    topic: String,
    status: Status,
    text: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    advice: Option<&'a str>,
}

impl Serialize for Finding {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let row = Row {
            id: self.topic,
            topic: self.topic.to_string(),
            status: self.status,
            text: &self.text,
            advice: self.advice,
        };
        row.serialize(serializer)
    }
}
