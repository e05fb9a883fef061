//! The teacher's answers: the owners of submissions, points, and options.

use std::collections::BTreeSet;

use raftarium_input::by_hand;
use raftarium_runs::lesson::Lesson;
use raftarium_sim::scenario::ScenarioError;
use raftarium_text::printable::printed;
use serde::Deserialize;
use serde_json::{Map, Value};

use super::roster::{Doubt, Match};
use super::{Matched, Matcher, Student};
use crate::entry::Entry;
use crate::files::without_extension;
use crate::lines::is_lost;
use crate::points::Points;
use crate::{ExerciseIdentity, GradingOptions};

/// The teacher's decisions, which take precedence over the rule and the replay.
#[derive(Debug, Default)]
pub(crate) struct Answers {
    /// The key of a submission, and its owners. A submission that names itself gets a row of its own.
    pub(super) owners: Vec<(String, Vec<String>)>,
    /// A student, and their points.
    pub(super) points: Vec<(String, Points)>,
    /// The options that the teacher had chosen, by their names.
    options: Map<String, Value>,
}

/// The maximum size of a file of answers, in bytes.
pub const ANSWERS_BYTES_MAX: usize = 1 << 18;

impl Answers {
    /// Reads the answers for an exercise.
    pub(crate) fn read(text: &str, exercise: &Lesson) -> Result<Self, ScenarioError> {
        let invalid = |reason: String| ScenarioError::new("answers", printed(&reason));
        let strict = by_hand(text);
        let file = serde_json::from_str(strict.as_deref().unwrap_or(text));
        let file: Value = file.map_err(|error| invalid(error.to_string()))?;
        let is_known = |(field, value): (&String, &Value)| match &**field {
            "exercise" | "cluster" => value.is_string(),
            "goals" => value.is_array(),
            "submissions" | "points" | "options" => value.is_object(),
            _ => false,
        };
        if !file
            .as_object()
            .is_some_and(|fields| fields.iter().all(is_known))
        {
            return Err(invalid(
                "the file may have only the objects “submissions”, “points” and “options”, \
                the texts “exercise” and “cluster”, and the list “goals”"
                    .into(),
            ));
        }
        let identity = ExerciseIdentity::deserialize(&file)
            .map_err(|error| invalid(format!("“goals”: {error}")))?;
        if let Some(reason) = identity.objection(exercise) {
            return Err(invalid(reason));
        }
        let mut answers = Self {
            options: file["options"].as_object().cloned().unwrap_or_default(),
            ..Self::default()
        };
        for (key, value) in file["submissions"].as_object().into_iter().flatten() {
            let list = value
                .as_array()
                .map_or(std::slice::from_ref(value), Vec::as_slice);
            let owners: Option<Vec<String>> = list.iter().map(plain).collect();
            let owners =
                owners.ok_or_else(|| invalid(format!("“{key}” needs a list of students")))?;
            answers.owners.push((key.clone(), owners));
        }
        for (key, value) in file["points"].as_object().into_iter().flatten() {
            let points = plain(value).and_then(|text| Points::parse(&text));
            let points = points.ok_or_else(|| {
                invalid(format!(
                    "the points of “{key}” must be a number with at most two decimal places"
                ))
            })?;
            answers.points.push((key.clone(), points));
        }
        Ok(answers)
    }

    /// True if the teacher has chosen the owners of the file with this path, or of a folder above it.
    pub(crate) fn has_owners_for(&self, path: &str) -> bool {
        let folders = path.match_indices('/').map(|(at, _)| &path[..at]);
        folders.chain([path]).any(|name| {
            let mut keys = self.owners.iter().map(|(key, _)| key.trim_end_matches('/'));
            keys.any(|key| position_of(key, &[name]).is_some())
        })
    }

    /// Gives each option that is not set its saved value. Returns the names of those options.
    pub(crate) fn complete(
        &self,
        options: &mut GradingOptions,
    ) -> Result<Vec<&str>, ScenarioError> {
        let mut taken = Vec::new();
        for (name, value) in &self.options {
            if name == "canvas"
                && let Some(canvas) = value.as_bool()
            {
                if !options.canvas {
                    options.canvas = canvas;
                    taken.push(name.as_str());
                }
            } else if let Some((option, text)) = options.text_mut(name).zip(plain(value)) {
                if option.is_none() {
                    *option = Some(text);
                    taken.push(name.as_str());
                }
            } else {
                let reason = format!(
                    "the option “{name}” is not valid: “name”, “number”, “code”, “points” and “into” take a text, \
                     and “canvas” takes true or false"
                );
                return Err(ScenarioError::new("answers", printed(&reason)));
            }
        }
        Ok(taken)
    }
}

impl Matcher {
    /// Returns the owners that the teacher has chosen for each submission, and gives it the key that the answer uses. An
    /// answer about a file takes the file out of its folder's question.
    pub(super) fn answered<'a>(
        &mut self,
        submissions: &mut [Entry],
        found: &[Result<Match, Doubt>],
        folders: &mut [Option<String>],
        answers: &'a Answers,
    ) -> Vec<Option<&'a [String]>> {
        let mut answered = vec![None; submissions.len()];
        let paths: Vec<String> = submissions.iter().map(|entry| entry.key.clone()).collect();
        let above = paths
            .iter()
            .flat_map(|path| path.match_indices('/').map(|(at, _)| &path[..=at]));
        let above = Vec::from_iter(above.collect::<BTreeSet<&str>>());
        let keys: Vec<&str> = paths.iter().map(String::as_str).collect();
        // An answer takes no respelled name that another answer fits too.
        let respelled = |wanted: &str, keys: &[&str]| {
            let position = position_of_respelled(wanted, keys)?;
            let others = answers.owners.iter().map(|(other, _)| other);
            let fitting = others.filter(|other| {
                let name = [keys[position].trim_end_matches('/')];
                position_of_respelled(other.trim_end_matches('/'), &name).is_some()
            });
            (fitting.count() == 1).then_some(position)
        };
        for (key, owners) in &answers.owners {
            if let Some(position) = position_of(key, &keys).or_else(|| respelled(key, &keys)) {
                submissions[position].key.clone_from(key);
                (answered[position], folders[position]) = (Some(&**owners), None);
                continue;
            }
            // A file that the rule matches was not in the question, but has been added since.
            let folder = format!("{}/", key.trim_end_matches('/'));
            let folder = position_of(&folder, &above).or_else(|| respelled(&folder, &above));
            let is_meant = |file: &usize| {
                found[*file].is_err()
                    && folder.is_some_and(|folder| keys[*file].starts_with(above[folder]))
            };
            let files: Vec<usize> = (0..keys.len()).filter(is_meant).collect();
            if files.is_empty() {
                self.matched.unused.push(key.clone());
            }
            for file in files {
                if answered[file].is_none() || folders[file].is_some() {
                    (answered[file], folders[file]) = (Some(&**owners), Some(key.clone()));
                }
            }
        }
        answered
    }

    /// Finds the likely students for each question, and applies the owners that the teacher has chosen for it.
    pub(super) fn settle(&mut self, chosen: &[Option<&[String]>]) {
        let mut to_give = Vec::new();
        for (position, owners) in chosen.iter().enumerate() {
            let question = &mut self.matched.questions[position];
            question.entries.sort_by_key(|entry| entry.codes.is_empty());
            question.likely = self.roster.likely(&question.entries);
            match owners {
                Some([own]) if own == question.key() => {
                    let mut entries = question.entries.clone();
                    if let Some(name) = question.folder_name() {
                        for entry in &mut entries {
                            (entry.name, entry.label) = (name.to_owned(), name.to_owned());
                        }
                    }
                    question.answer = Some(vec![self.matched.students.len()]);
                    self.matched.students.push(Student {
                        entries,
                        key: own.clone(),
                        ..Student::default()
                    });
                }
                Some(owners) => to_give.push((position, owners)),
                None => {}
            }
        }
        // These answers come last, because they may name a student whom another answer has added.
        for (question, owners) in to_give {
            let students: Option<BTreeSet<usize>> =
                owners.iter().map(|key| self.student(key)).collect();
            if let Some(students) = students.map(Vec::from_iter) {
                for entry in self.matched.questions[question].entries.clone() {
                    self.give(&entry, &students);
                }
                self.matched.questions[question].answer = Some(students);
            }
        }
    }

    /// Returns the student whom an answer names: by their key, by one of their submissions, or by the rule. Records
    /// the key as unused if there is none.
    pub(super) fn student(&mut self, key: &str) -> Option<usize> {
        let Matched {
            students,
            questions,
            ..
        } = &self.matched;
        let (mut keys, mut owners) = (Vec::new(), Vec::new());
        for (position, student) in students.iter().enumerate() {
            if student.key == key {
                return Some(position);
            }
            for entry in &student.entries {
                keys.push(&*entry.key);
                owners.push((entry.owners.len() < 2).then_some(position));
            }
        }
        let without_owner = questions
            .iter()
            .filter(|question| question.answer.as_ref().is_none_or(Vec::is_empty));
        keys.extend(
            without_owner
                .flat_map(|question| &question.entries)
                .map(|entry| &*entry.key),
        );
        owners.resize(keys.len(), None);
        let found = match position_of(key, &keys) {
            Some(position) => owners[position],
            None => self
                .roster
                .find(&Entry::named(key))
                .ok()
                .map(|found| found.students[0])
                .or_else(|| {
                    let own_keys: Vec<&str> =
                        students.iter().map(|student| &*student.key).collect();
                    position_of_respelled(key, &own_keys)
                        .or_else(|| owners[position_of_respelled(key, &keys)?])
                }),
        };
        if found.is_none() {
            self.matched.unused.push(key.to_owned());
        }
        found
    }
}

/// Returns the position of the only key that an answer means. The page and the command may know different numbers
/// of the folders above a file, so the end of a path is enough.
fn position_of(wanted: &str, keys: &[&str]) -> Option<usize> {
    let ends_in = |path: &str, end: &str| {
        path.strip_suffix(end)
            .is_some_and(|rest| rest.ends_with('/'))
    };
    let exact = keys.iter().position(|key| *key == wanted);
    exact.or_else(|| only_position(keys, |key| ends_in(key, wanted) || ends_in(wanted, key)))
}

/// Returns the position of the only key that fits an answer if the characters beyond ASCII are ignored. The answer may
/// be from a time when the file had another encoding, or was decoded in another way.
fn position_of_respelled(wanted: &str, keys: &[&str]) -> Option<usize> {
    only_position(keys, |key| {
        let mut names = key.rsplit('/').zip(wanted.rsplit('/'));
        names.all(|(name, other)| name == other || is_respelled(name, other))
    })
}

/// Returns the position of the key that fits, if exactly one does.
fn only_position(keys: &[&str], fits: impl Fn(&str) -> bool) -> Option<usize> {
    let mut fitting = (0..keys.len()).filter(|at| fits(keys[*at]));
    let first = fitting.next()?;
    fitting.next().is_none().then_some(first)
}

fn is_respelled(one: &str, other: &str) -> bool {
    let ascii = |name: &str| name.replace(|letter: char| !letter.is_ascii(), "");
    // Two intact names without a Latin letter or a digit, such as 王芳 and 李涵, have nothing in common.
    let has_evidence = without_extension(one)
        .contains(|letter: char| letter.is_ascii_alphanumeric())
        || one.contains(is_lost)
        || other.contains(is_lost);
    !one.is_ascii() && !other.is_ascii() && has_evidence && ascii(one) == ascii(other)
}

fn plain(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => Some(number.to_string()),
        _ => None,
    }
}
