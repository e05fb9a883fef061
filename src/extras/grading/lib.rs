//! Grades a whole class. The command line, the Node command and the page all use [`Grading`].
//!
//! 1. `files` unpacks and decodes the files. `lines`, `codes` and `table` split their texts.
//! 2. `list`, `folders` and `columns` turn each kind of text into entries: a student's name, number and codes.
//! 3. `class` collects the entries, and `matching` gives each to its students or makes it a question for the teacher.
//! 4. [`Replayer`] replays each code, and `marker`, `number` and `copies` decide what each student gets.
//! 5. `sheet`, `questions` and `gradebook` write the results, and `replacing` decides which file they may replace.
//!    `earlier` finds the marks in that file, and `marks` decides which of them would be lost.
//!
//! Every file, sheet and row is used, or is named in the results.
//!
//! Points are given only for a code that was replayed. In doubt, a student's points stay empty and the result says why.

#![cfg(not(all(test, target_family = "wasm")))]
#![cfg_attr(not(target_family = "wasm"), forbid(unsafe_code))]

mod class;
mod codes;
mod columns;
mod copies;
mod earlier;
mod entry;
mod files;
mod folders;
mod gradebook;
mod identity;
mod lines;
mod list;
mod marker;
mod marks;
mod matching;
mod moodle;
mod names;
mod number;
mod options;
mod points;
mod questions;
mod replacing;
mod sheet;
mod student;
mod table;
mod watch;

use std::collections::BTreeMap;

use raftarium_runs::lesson::{Lesson, Replayed, Replayer};
use raftarium_sim::scenario::ScenarioError;

use self::class::Class;
use self::earlier::Earlier;
use self::files::Documents;
pub use self::files::{FILES_MAX, bytes_max};
pub use self::identity::ExerciseIdentity;
pub use self::matching::ANSWERS_BYTES_MAX;
use self::matching::Answers;
pub use self::options::GradingOptions;
pub use self::replacing::{ReasonToKeep, ResultsFormat};
pub use self::sheet::{GradingReport, Sheet};

/// The grading of one exercise: add the files, [prepare](Self::prepare), and [finish](Self::finish).
///
/// An error's `path` is `codes` if the files are at fault, and otherwise the name of an option.
#[derive(Debug)]
pub struct Grading {
    replayer: Replayer,
    documents: Documents,
    options: GradingOptions,
    class: Class,
    /// The codes of the class that are not replayed yet.
    pending: Vec<String>,
    /// The result of each code. The results are kept, so that a change of the options needs no new replay.
    replayed: BTreeMap<String, Replayed>,
    /// The values in the output that the results will replace.
    earlier: Earlier,
}

impl Grading {
    /// Starts the grading of an exercise.
    ///
    /// # Errors
    /// If the exercise can't be graded.
    pub fn new(exercise: &Lesson) -> Result<Self, ScenarioError> {
        Ok(Self {
            replayer: Replayer::new(exercise)?,
            documents: Documents::default(),
            options: GradingOptions::default(),
            class: Class::default(),
            pending: Vec::new(),
            replayed: BTreeMap::new(),
            earlier: Earlier::default(),
        })
    }

    /// Returns the fields by which a file of answers names this exercise.
    pub fn identity(&self) -> ExerciseIdentity {
        ExerciseIdentity::of(self.replayer.exercise())
    }

    /// True if the text of a file of answers names another exercise. [`prepare`](Self::prepare) refuses such a file.
    pub fn is_of_other_exercise(&self, answers: &str) -> bool {
        let identity = serde_json::from_str::<ExerciseIdentity>(answers);
        identity.is_ok_and(|identity| identity.objection(self.replayer.exercise()).is_some())
    }

    /// Adds a text file, a `.docx` or `.odt` document, an `.xlsx` workbook, or a zip archive. `in_folder` is true if the teacher
    /// selected a folder that contains the file, and false if they selected the file itself.
    ///
    /// # Errors
    /// If a directly selected table or archive can't be read, or if all files together are too many or too large.
    pub fn add(&mut self, path: &str, bytes: &[u8], in_folder: bool) -> Result<(), ScenarioError> {
        let added = self.documents.add(path, bytes, in_folder);
        added.map_err(|reason| ScenarioError::new("codes", reason))
    }

    /// Removes all files.
    pub fn clear(&mut self) {
        self.documents = Documents::default();
    }

    /// Finds the students in the files, and returns the number of codes that must be replayed.
    ///
    /// # Errors
    /// If there is no code, or an option does not fit the files.
    pub fn prepare(&mut self, mut options: GradingOptions) -> Result<usize, ScenarioError> {
        let exercise = self.replayer.exercise();
        let answers = match &options.answers {
            Some(text) => Answers::read(text, exercise)?,
            None => Answers::default(),
        };
        let saved = answers.complete(&mut options)?;
        let blame_file = |error: ScenarioError| {
            if saved.contains(&&*error.path) {
                let reason = format!("the saved option “{}”: {}", error.path, error.fault);
                ScenarioError::new("answers", reason)
            } else {
                error
            }
        };
        self.class =
            Class::read(&self.documents, exercise, &options, &answers).map_err(blame_file)?;
        gradebook::Target::new(&self.class, exercise, &options).map_err(blame_file)?;
        self.options = options;
        self.earlier = Earlier::default();
        let new = self
            .class
            .codes()
            .filter(|code| !self.replayed.contains_key(*code));
        self.pending = new.cloned().collect();
        Ok(self.pending.len())
    }

    /// Replays one code, and returns the number of codes that are left.
    pub fn advance(&mut self) -> usize {
        if let Some(code) = self.pending.pop() {
            let result = self.replayed.entry(code);
            result.or_insert_with_key(|code| self.replayer.replay(code));
        }
        self.pending.len()
    }

    /// Returns a link that shows a replayed code from the beginning of a task, with the student's name. The first
    /// task has the number 0. Returns `None` if the code has no run for that task.
    pub fn watch(&self, code: &str, task: usize, student: &str) -> Option<String> {
        let result = self.replayed.get(code)?.tasks.get(task)?;
        watch::link(self.replayer.exercise(), code, task, result, student)
    }

    /// Replays the remaining codes, and returns the results.
    ///
    /// # Errors
    /// If an option does not fit the files.
    pub fn finish(&mut self) -> Result<Sheet, ScenarioError> {
        while self.advance() > 0 {}
        let exercise = self.replayer.exercise();
        Sheet::of_class(
            exercise,
            self.class.clone(),
            &self.replayed,
            &self.options,
            &self.earlier,
        )
    }
}

impl Sheet {
    /// Grades the codes in a text: a list with a name and a code on each line, or a table.
    ///
    /// # Errors
    /// If the exercise can't be graded, or there is no code in the text.
    pub fn new(exercise: &Lesson, text: &str) -> Result<Self, ScenarioError> {
        let mut grading = Grading::new(exercise)?;
        grading.add("", text.as_bytes(), false)?;
        grading.prepare(GradingOptions::default())?;
        grading.finish()
    }
}
