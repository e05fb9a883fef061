//! Reads the fields of a test file one by one, and collects remarks on them.

use raftarium_input::plain::counted;
use raftarium_sim::scenario::ScenarioError;

use super::tree::{Field, Tree, shown};

/// The maximum number of remarks on one file. A final remark counts those left out.
const REMARKS_MAX: usize = 20;

/// The value of a field, and its path.
pub(super) struct Value {
    pub(super) path: String,
    pub(super) tree: Tree,
}

/// The fields of a JSON object that have not been read yet.
pub(super) struct Fields {
    path: String,
    rest: Vec<Field>,
    known: Vec<&'static str>,
}

impl Fields {
    pub(super) fn of(path: &str, tree: Tree) -> Result<Self, ScenarioError> {
        match tree {
            Tree::Object(rest) => Ok(Self {
                path: path.to_owned(),
                rest,
                known: Vec::new(),
            }),
            other => {
                let reason = format!("must be an object in braces, not {}", other.describe());
                Err(ScenarioError::new(path, reason))
            }
        }
    }

    /// The path of a field.
    fn path(&self, name: &str) -> String {
        if self.path.is_empty() {
            name.to_owned()
        } else {
            format!("{}.{name}", self.path)
        }
    }

    /// Takes the value of a field. If the name occurs several times, the last value counts, as in Python.
    pub(super) fn take(&mut self, name: &'static str, remarks: &mut Remarks) -> Option<Value> {
        self.known.push(name);
        let taken = self.rest.extract_if(.., |field| field.name == name);
        let mut taken: Vec<Tree> = taken.map(|field| field.tree).collect();
        let tree = taken.pop()?;
        let path = self.path(name);
        if !taken.is_empty() {
            remarks.add(format!(
                "{path} appears more than once: the last one counts"
            ));
        }
        Some(Value { path, tree })
    }

    /// Takes the value of an optional field. A null counts as missing, and adds a remark.
    pub(super) fn optional(&mut self, name: &'static str, remarks: &mut Remarks) -> Option<Value> {
        let value = self.take(name, remarks)?;
        if value.tree == Tree::Null {
            remarks.add(format!(
                "{} is null, so it is treated as missing",
                value.path
            ));
            return None;
        }
        Some(value)
    }

    /// Takes the value of a required field. If the field is missing, the error explains it with `meaning`.
    pub(super) fn required(
        &mut self,
        name: &'static str,
        meaning: &str,
        remarks: &mut Remarks,
    ) -> Result<Value, ScenarioError> {
        if let Some(value) = self.take(name, remarks) {
            return Ok(value);
        }
        let mut reason = format!("is missing: {meaning}");
        if let Some(other) = self.rest.iter().find(|field| plain(&field.name) == name) {
            reason = format!("{reason}; `{}` is a different field", shown(&other.name));
        }
        Err(ScenarioError::new(self.path(name), reason))
    }

    /// Adds a remark for each field that was not read.
    pub(super) fn end(self, remarks: &mut Remarks) {
        for Field { name, .. } in &self.rest {
            let path = self.path(&shown(name));
            let plain = plain(name);
            let meant = self.known.iter().find(|it| **it == plain);
            remarks.add(match meant {
                Some(meant) => format!("{path} is ignored: the field is called {meant}"),
                None if path == "wait" => {
                    "wait is ignored, as in the course's simulator: start_wait sets \
                 the time before the first request"
                        .to_owned()
                }
                None => format!("{path} is ignored: the field is unknown"),
            });
        }
    }
}

/// Normalizes a field name to lower case with underscores.
pub(super) fn plain(name: &str) -> String {
    name.trim().to_ascii_lowercase().replace(['-', ' '], "_")
}

/// Remarks for the author of a file.
#[derive(Default)]
pub(super) struct Remarks {
    first: Vec<String>,
    more: usize,
}

impl Remarks {
    pub(super) fn add(&mut self, remark: impl Into<String>) {
        if self.first.len() < REMARKS_MAX {
            self.first.push(remark.into());
        } else {
            self.more += 1;
        }
    }

    pub(super) fn into_list(mut self) -> Vec<String> {
        if self.more > 0 {
            self.first
                .push(format!("and {}", counted(self.more, "more remark")));
        }
        self.first
    }
}
