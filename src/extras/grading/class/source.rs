//! One of the teacher's tables: a class list, or the answers to a form.

use std::collections::BTreeSet;

use raftarium_runs::lesson::Lesson;
use raftarium_text::printable::printed;

use super::completed;
use crate::columns::{Columns, TableKind};
use crate::entry::Entry;
use crate::table::Table;
use crate::{lines, moodle};

/// An input table, with the meaning of its columns and the file format that is needed to write it back.
#[derive(Clone, Debug)]
pub(crate) struct Source {
    pub(crate) table: Table,
    pub(crate) columns: Columns,
    pub(crate) line_end: &'static str,
    pub(crate) is_plain_utf_8: bool,
    /// True if the table has students' answers, although none of them is a code.
    pub(super) is_form_without_codes: bool,
    /// The name of the table's first file or sheet in a warning.
    pub(crate) title: String,
}

impl Source {
    /// True if the table has a row for each student of the class, whether or not they have handed something in.
    pub(crate) fn is_class_list(&self) -> bool {
        self.is_importable() || !self.has_answers()
    }

    pub(super) fn has_answers(&self) -> bool {
        self.is_form_without_codes || self.table.has_codes()
    }

    /// Returns the column with this heading if most of its cells have words, unlike points or identifiers.
    pub(super) fn answers_to(&self, question: &str) -> Option<usize> {
        let Self { table, columns, .. } = self;
        let column = table
            .headings()
            .iter()
            .position(|heading| heading.eq_ignore_ascii_case(question))?;
        let has_words = |cell: &str| {
            lines::words(cell)
                .iter()
                .any(|word| !word.contains(char::is_numeric))
        };
        let answered = table.students().filter(|row| has_words(row.cell(column)));
        let identifies = columns.name.contains(&column)
            || [columns.number, columns.email].contains(&Some(column));
        (!identifies && 2 * answered.count() > table.students().count()).then_some(column)
    }

    /// True if this list has no identifiers, and a table with the same headings has mostly the same names. As a
    /// continuation, that table would give each student a namesake.
    pub(super) fn is_repeated_in(&self, other: &Table) -> bool {
        if other.has_codes() || self.has_answers() || self.columns.lists_students(&self.table) {
            return false;
        }
        let [own, others] = [&self.table, other].map(|table| -> BTreeSet<Vec<&str>> {
            table
                .students()
                .map(|row| {
                    self.columns
                        .name
                        .iter()
                        .map(|column| row.cell(*column))
                        .collect()
                })
                .collect()
        });
        !self.is_importable()
            && !self.columns.name.is_empty()
            && 2 * own.intersection(&others).count() > others.len().max(2)
    }

    /// Returns a warning if the heading of the names recurs, as in a list that is laid out in two halves for printing.
    pub(super) fn side_by_side_warning(&self) -> Option<String> {
        let headings = self.table.headings();
        let heading = headings.get(*self.columns.name.first()?)?;
        let count = headings.iter().filter(|other| *other == heading).count();
        (count > 1 && !heading.is_empty()).then(|| {
            format!(
                "{} has several columns “{}”, but each row was taken for one student. If it has lists side by \
                 side, put one below the other.",
                self.title,
                printed(heading)
            )
        })
    }

    pub(super) fn is_importable(&self) -> bool {
        matches!(
            self.columns.kind,
            TableKind::MoodleWorksheet | TableKind::CanvasGradebook
        )
    }

    pub(super) fn entries(&self, is_main: bool, exercise: &Lesson) -> Vec<Entry> {
        let Self { table, columns, .. } = self;
        let is_moodle = columns.kind == TableKind::MoodleWorksheet;
        let mut statuses = is_moodle
            .then(|| moodle::unusual_statuses(table))
            .into_iter()
            .flatten();
        let rows = table
            .rows
            .iter()
            .enumerate()
            .filter(|(_, row)| row.is_student);
        let entries = rows.map(|(index, row)| Entry {
            row: is_main.then_some(index),
            status: statuses.next().flatten().map(printed),
            ..columns.entry(table, row)
        });
        entries.map(|entry| completed(entry, exercise)).collect()
    }
}
