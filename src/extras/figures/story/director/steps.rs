//! Plays a story from its first line to its last, and divides it into *steps*, which the reader sees one at a time.
//!
//! A caption or a question ends a step:
//!
//! ```text
//! A wins               step 1
//! put x=1 at A         step 1
//! > A has an entry.    ends step 1
//! A sends to B         step 2
//! ```
//!
//! In a story with neither, each line that shows something is a step, and so is an opening table of logs. The lines before
//! `begin here` are the *set-up*, and belong to no step.
//!
//! `transcript.step` is the step that is being written, and `transcript.performance` has the finished ones.

use std::mem::take;

use super::{Director, answers, doubts, opening, questions};
use crate::story::grammar::Statement;
use crate::story::script::Line;
use crate::story::{PerformedStep, Premises, StoryError, StoryPerformance};

impl Director<'_> {
    /// Performs the script, but at most `steps_max` steps of it.
    pub(in crate::story) fn play(&mut self, steps_max: usize) -> StoryPerformance {
        if let Err(error) = self.play_lines(steps_max) {
            self.transcript.performance.error = Some(error);
            // The failed line may have removed marked entries.
            self.transcript.step.marks.clear();
            self.end_step();
        }
        if self.transcript.has_unfinished_step() {
            self.end_step();
        }
        doubts::doubt_hidden_entries(self);
        self.transcript.keep_the_gravest();
        take(&mut self.transcript.performance)
    }

    /// Performs lines until one fails, or there are enough steps.
    fn play_lines(&mut self, steps_max: usize) -> Result<(), StoryError> {
        opening::play_set_up(self)?;
        let script = self.script;
        let is_step_per_line = !script.shown_lines().iter().any(ends_step);
        if is_step_per_line && script.table.is_some() && script.set_up().is_empty() {
            self.end_table_step();
        }
        for line in script.shown_lines() {
            if self.transcript.performance.steps.len() >= steps_max {
                break;
            }
            self.play_line(line)?;
            let step = &self.transcript.step;
            let has_contents = !step.events.is_empty() || !step.marks.is_empty();
            if let Statement::Caption(text) = &line.statement {
                questions::caption(self, text);
            } else if is_step_per_line && has_contents {
                self.end_step();
            }
        }
        Ok(())
    }

    /// Makes a step of everything before the first statement.
    fn end_table_step(&mut self) {
        self.transcript.step.last_line = match self.script.lines.first() {
            Some(first) => first.number - 1,
            None => self.script.table_line,
        };
        self.end_step();
    }

    /// Closes the present step, which covers the lines since the previous one.
    pub(super) fn end_step(&mut self) {
        let first_line = match self.transcript.performance.steps.last() {
            Some(previous) => previous.last_line + 1,
            None => self.transcript.step.first_line,
        };
        let step = PerformedStep {
            caption: None,
            first_line,
            last_line: self.transcript.step.last_line.max(first_line),
            waiting: answers::waiting_requests(self),
            marks: take(&mut self.transcript.step.marks),
            questions: Vec::new(),
            premises: Premises::default(),
            lines: take(&mut self.transcript.step.lines),
            events: take(&mut self.transcript.step.events),
        };
        self.transcript.performance.steps.push(step);
    }
}

fn ends_step(line: &Line) -> bool {
    matches!(
        line.statement,
        Statement::Caption(_) | Statement::Question(_)
    )
}
