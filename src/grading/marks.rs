//! Keeps or reports the marks that are already in the column of points, in the input or in the earlier output.

use super::class::Source;
use super::columns::TableKind;
use super::earlier::{is_value, named_value};
use super::points::Points;
use super::student::GradedStudent;

/// The column that gets the points.
pub(super) struct Marks<'a> {
    pub(super) main: Option<&'a Source>,
    /// The index of the column in the main table, if it is there.
    pub(super) column: Option<usize>,
}

impl Marks<'_> {
    /// Withholds the points of a student whom a table marks as excused, so that the mark stays.
    /// Also flags any other mark that is kept from the earlier output, which may belong to another homework.
    pub(super) fn keep_standing(&self, student: &mut GradedStudent) {
        let old = self.standing_mark(student);
        if is_excused(old) {
            student.review(format!("excused: “{old}” stays unless you enter points"));
            student.points = None;
        } else if student.points.is_none() && old != self.input_mark(student) {
            student.review(
                "keeps the mark in the earlier output; check that it is for this exercise".into(),
            );
        }
    }

    /// Returns the text for a student's cell, or `None` if the input's cell stays.
    pub(super) fn new_mark(&self, student: &GradedStudent, decimal_mark: char) -> Option<String> {
        if let Some(points) = student.points {
            return Some(points.text(decimal_mark));
        }
        let standing = self.standing_mark(student);
        (standing != self.input_mark(student)).then(|| standing.into())
    }

    /// Lists each mark that is replaced, and each that is taken from the earlier output.
    pub(super) fn warnings(&self, heading: &str, students: &[GradedStudent]) -> Vec<String> {
        let is_quiz = self.is_quiz();
        let mut replaced = Vec::new();
        let mut kept = Vec::new();
        for student in students {
            let input = self.input_mark(student);
            let new = self.new_mark(student, '.');
            if let (None, Some(mark)) = (student.points, &new) {
                kept.push(named_value(&student.name, mark));
            }
            let new = new.as_deref().unwrap_or(input);
            let mut old = vec![if is_quiz { "" } else { input }, &student.earlier_mark];
            old.retain(|old| is_value(old) && !is_same(old, new));
            old.dedup_by(|one, other| is_same(one, other));
            replaced.extend(old.iter().map(|old| named_value(&student.name, old)));
        }
        let replaced = values_warning(
            &format!("Earlier values in “{heading}” are replaced"),
            &replaced,
        );
        let kept = values_warning(
            &format!("Values in “{heading}” are kept from the earlier output"),
            &kept,
        );
        replaced.into_iter().chain(kept).collect()
    }

    /// Returns the mark that a student has unless the grader gives points. The input is newer than the earlier output.
    fn standing_mark<'a>(&'a self, student: &'a GradedStudent) -> &'a str {
        let input = self.input_mark(student);
        let earlier = &student.earlier_mark;
        if is_excused(earlier) && self.is_quiz() || is_value(earlier) && !is_value(input) {
            earlier
        } else {
            input
        }
    }

    /// The scores in a quiz report are Canvas's own, and no marks of the teacher.
    fn is_quiz(&self) -> bool {
        self.main
            .is_some_and(|main| main.columns.kind == TableKind::CanvasQuiz)
    }

    fn input_mark(&self, student: &GradedStudent) -> &str {
        match (self.main, student.row, self.column) {
            (Some(main), Some(row), Some(column)) => main.table.rows[row].cell(column),
            _ => "",
        }
    }
}

/// Returns a warning with all the values, if there are any. The list is never cut, since it may be their last copy.
pub(super) fn values_warning(statement: &str, values: &[String]) -> Option<String> {
    (!values.is_empty()).then(|| format!("{statement}: {} ({}).", values.len(), values.join("; ")))
}

pub(super) fn is_excused(mark: &str) -> bool {
    ["ex", "excused"].contains(&&*mark.to_lowercase())
}

fn is_same(one: &str, other: &str) -> bool {
    one == other || Points::parse(one).is_some_and(|points| Points::parse(other) == Some(points))
}
