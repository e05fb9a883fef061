//! The JSON of a failure, which has its clues and causes as sentences.

use serde::{Serialize, Serializer};

use crate::data::failure::{Failure, Kind};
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
    #[serde(skip_serializing_if = "Option::is_none")]
    check: Option<String>,
    is_at_start: bool,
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
            check: self.check(),
            is_at_start: self.is_at_start,
        };
        worded.serialize(serializer)
    }
}
