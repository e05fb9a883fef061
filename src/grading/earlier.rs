//! Finds today's students in the table that an earlier run wrote. The teacher may have typed marks into that table.

use std::collections::{BTreeMap, BTreeSet};

use super::class::Source;
use super::table::{Row, Table};
use crate::text::printable::printed;

/// The values of an earlier output that the new results must keep or report.
#[derive(Clone, Debug, Default)]
pub(super) struct Earlier {
    /// The cells in the column of points, by the position of the student.
    pub(super) marks: BTreeMap<usize, String>,
    /// A description of each value for which the new table has no successor.
    pub(super) removed: Vec<String>,
}

/// The students of a table that the grader writes.
pub(super) struct StudentRows {
    /// The cells of each student that the grader does not compute, in the order of the results.
    pub(super) cells: Vec<Vec<String>>,
    pub(super) name: Vec<usize>,
    /// The other columns that identify a student.
    pub(super) identifiers: Vec<usize>,
}

impl StudentRows {
    /// Returns rows that have the columns of the teacher's table.
    pub(super) fn like(main: &Source, cells: Vec<Vec<String>>) -> Self {
        let columns = &main.columns;
        let known = [columns.id, columns.number, columns.email, columns.login];
        let mut identifiers: Vec<usize> = known.into_iter().flatten().collect();
        // These columns may not hold the student numbers, but they still distinguish namesakes.
        identifiers.extend(main.table.columns_among("id number"));
        Self {
            cells,
            name: columns.name.clone(),
            identifiers,
        }
    }

    /// Returns rows that begin with a student's label.
    pub(super) fn labelled<'a>(labels: impl Iterator<Item = &'a String>) -> Self {
        Self {
            cells: labels.map(|label| vec![label.clone()]).collect(),
            name: vec![0],
            identifiers: Vec::new(),
        }
    }

    fn cell(&self, student: usize, column: usize) -> &str {
        self.cells[student].get(column).map_or("", String::as_str)
    }

    /// Returns the student who has each value in these columns, or `None` if several students have it.
    fn index(&self, columns: &[usize]) -> BTreeMap<String, Option<usize>> {
        let mut index = BTreeMap::new();
        for student in 0..self.cells.len() {
            index
                .entry(key(columns, |column| self.cell(student, column)))
                .and_modify(|only| *only = None)
                .or_insert(Some(student));
        }
        index.remove("");
        index
    }
}

/// The students' rows of an earlier output, matched with those of the new one.
pub(super) struct MatchedRows<'a> {
    new: &'a StudentRows,
    /// The old position of each new column.
    old_columns: BTreeMap<usize, usize>,
    /// Each old row, with the position of its student if that is certain.
    rows: Vec<(&'a Row, Option<usize>)>,
}

impl<'a> MatchedRows<'a> {
    /// Matches the rows. `columns` has the new position of each old column.
    pub(super) fn new(old: &'a Table, columns: &[Option<usize>], new: &'a StudentRows) -> Self {
        let moves = columns.iter().enumerate();
        let mut matched = Self {
            new,
            old_columns: moves
                .filter_map(|(old, new)| Some(((*new)?, old)))
                .collect(),
            rows: Vec::new(),
        };
        let names = new.index(&new.name);
        let identifiers = new.identifiers.chunks(1);
        let identifiers: Vec<_> = identifiers
            .map(|column| (column, new.index(column)))
            .collect();
        let mut claims = vec![0; new.cells.len()];
        for row in old.students() {
            let mut found: BTreeSet<usize> = identifiers
                .iter()
                .filter_map(|(column, index)| *index.get(&matched.key(row, column))?)
                .collect();
            // A name does not overrule the identifiers, because a namesake must not get the mark.
            if !found.is_empty() || matched.key(row, &new.identifiers).is_empty() {
                found.extend(names.get(&matched.key(row, &new.name)).copied().flatten());
            }
            let student = if found.len() == 1 {
                found.pop_first()
            } else {
                None
            };
            if let Some(student) = student {
                claims[student] += 1;
            }
            matched.rows.push((row, student));
        }
        for (_, student) in &mut matched.rows {
            student.take_if(|student| claims[*student] > 1);
        }
        matched
    }

    /// True if at least half of the old students remain. Another class's table may have the same columns.
    pub(super) fn is_same_class(&self) -> bool {
        let remaining = self.rows.iter().filter(|(_, student)| student.is_some());
        2 * remaining.count() >= self.rows.len()
    }

    /// True if an old student has a value in this new column.
    pub(super) fn had_values(&self, column: usize) -> bool {
        self.rows
            .iter()
            .any(|(row, _)| is_value(self.cell(row, column)))
    }

    /// Returns a remaining student's old value in this column, if the new table has no value in it.
    pub(super) fn only_in_old(&self, column: usize) -> Option<&'a str> {
        if (0..self.new.cells.len()).any(|student| is_value(self.new.cell(student, column))) {
            return None;
        }
        let remaining = self.rows.iter().filter(|(_, student)| student.is_some());
        remaining
            .map(|(row, _)| self.cell(row, column))
            .find(|cell| is_value(cell))
    }

    /// Collects the marks in the column `points`, and the values that disappear from the columns `copied`.
    /// A mark that `may_keep` rejects is only reported.
    pub(super) fn earlier(
        &self,
        points: Option<usize>,
        copied: &[usize],
        may_keep: impl Fn(&Row, &str) -> bool,
    ) -> Earlier {
        let mut earlier = Earlier::default();
        for &(row, student) in &self.rows {
            let mark = points.map_or("", |column| self.cell(row, column));
            let mut removed = Vec::new();
            if let Some(student) = student {
                if may_keep(row, mark) {
                    earlier.marks.insert(student, mark.into());
                } else {
                    removed.push(mark);
                }
                let emptied = copied
                    .iter()
                    .filter(|column| !is_value(self.new.cell(student, **column)));
                removed.extend(emptied.map(|column| self.cell(row, *column)));
            } else {
                removed.push(if is_value(mark) {
                    mark
                } else {
                    "unmatched row"
                });
            }
            let mut name = self.key(row, &self.new.name);
            if name.is_empty() {
                name = self.key(row, &self.new.identifiers);
            }
            let removed = removed.into_iter().filter(|cell| is_value(cell));
            earlier
                .removed
                .extend(removed.map(|value| named_value(&name, value)));
        }
        earlier
    }

    fn cell(&self, row: &'a Row, new_column: usize) -> &'a str {
        self.old_columns
            .get(&new_column)
            .map_or("", |column| row.cell(*column))
    }

    fn key(&self, row: &'a Row, columns: &[usize]) -> String {
        key(columns, |column| self.cell(row, column))
    }
}

/// False for an empty cell, and for a placeholder such as “-”.
pub(super) fn is_value(cell: &str) -> bool {
    cell.contains(char::is_alphanumeric)
}

/// Returns a student's name and value, for a warning.
pub(super) fn named_value(name: &str, value: &str) -> String {
    printed(&format!("{name}: {value}"))
}

/// Joins the values of some columns, without the quotes that writing a cell may add.
fn key<'a>(columns: &[usize], cell: impl Fn(usize) -> &'a str) -> String {
    let values = columns
        .iter()
        .map(|column| cell(*column).trim_matches(['"', '\'']));
    printed(values.collect::<Vec<_>>().join(" ").trim())
}
