//! The marks that are already in the column of points.
//!
//! A mark of the input stays unless the student gets points. A mark of the earlier output never stays, because that file
//! does not show which homework it is for.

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
    /// Withholds the points of a student whom the input marks as excused, so that the mark stays.
    pub(super) fn keep_excused(&self, student: &mut GradedStudent) {
        let old = self.input_mark(student);
        if is_excused(old) {
            student.review(format!("excused: “{old}” stays unless you enter points"));
            student.points = None;
        }
    }

    /// True if the results lack this mark of the earlier output, and have no value that takes its place. Points do not take
    /// the place of an excuse.
    pub(super) fn would_drop(&self, student: &GradedStudent, mark: &str) -> bool {
        let is_replaced = student.points.is_some() || is_value(self.teachers_mark(student));
        !is_same(mark, self.input_mark(student)) && (is_excused(mark) || !is_replaced)
    }

    /// Describes how the teacher gets a mark into the results, as the end of a sentence.
    pub(super) fn how_to_keep(&self, heading: &str) -> String {
        let table = match self.main {
            Some(main) if !self.is_quiz() => &main.title,
            _ => "a class list that you add to the inputs",
        };
        format!(
            "copy them into a column “{heading}” of {table}; points may also go into a file for --answers"
        )
    }

    /// Lists each mark that is replaced.
    pub(super) fn warning(&self, heading: &str, students: &[GradedStudent]) -> Option<String> {
        values_warning(
            &format!("Earlier values in “{heading}” are replaced"),
            &self.replaced(students, true),
        )
    }

    /// Describes each mark of the earlier output that gets another value, and those of the input if `with_input` is true.
    pub(super) fn replaced(&self, students: &[GradedStudent], with_input: bool) -> Vec<String> {
        let mut replaced = Vec::new();
        for student in students {
            let points = student.points.map(|points| points.text('.'));
            let new = points.as_deref().unwrap_or(self.input_mark(student));
            let mut old = Vec::from_iter(with_input.then(|| self.teachers_mark(student)));
            old.push(&student.earlier_mark);
            old.retain(|old| is_value(old) && !is_same(old, new));
            old.dedup_by(|one, other| is_same(one, other));
            replaced.extend(old.iter().map(|old| named_value(&student.name, old)));
        }
        replaced
    }

    fn teachers_mark(&self, student: &GradedStudent) -> &str {
        if self.is_quiz() {
            ""
        } else {
            self.input_mark(student)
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

fn is_excused(mark: &str) -> bool {
    ["ex", "excused"].contains(&&*mark.to_lowercase())
}

fn is_same(one: &str, other: &str) -> bool {
    one == other
        || is_excused(one) && is_excused(other)
        || Points::parse(one).is_some_and(|points| Points::parse(other) == Some(points))
}
