//! Finds today's students in the table that an earlier run wrote. The teacher may have typed marks into that table.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use raftarium_text::printable::printed;

use super::class::Source;
use super::table::{Row, Table};

/// The values of an earlier output that the new results must report.
#[derive(Clone, Debug, Default)]
pub(super) struct Earlier {
    /// The cells in the column of points that get a successor, by the position of the student.
    pub(super) marks: BTreeMap<usize, String>,
    /// A description of each other mark in that column. Only `--force` drops these.
    pub(super) dropped: Vec<String>,
    /// A description of each value in the other columns for which the new table has no successor.
    pub(super) removed: Vec<String>,
    /// A description of each note that the new table lacks. The teacher may have typed it, so only `--force` drops it.
    pub(super) notes: Vec<String>,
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

    fn key(&self, student: usize, columns: &[usize]) -> String {
        key(columns, |column| self.cell(student, column))
    }

    /// Returns the student who has each value in these columns, in lower case, or `None` if several students have it.
    fn index(&self, columns: &[usize]) -> BTreeMap<String, Option<usize>> {
        let mut index = BTreeMap::new();
        for student in 0..self.cells.len() {
            index
                .entry(self.key(student, columns).to_lowercase())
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
                .filter_map(|(column, index)| {
                    *index.get(&matched.key(row, column).to_lowercase())?
                })
                .collect();
            // A name does not overrule the identifiers, because a namesake must not get the mark.
            if !found.is_empty() || matched.key(row, &new.identifiers).is_empty() {
                let name = matched.key(row, &new.name).to_lowercase();
                found.extend(names.get(&name).copied().flatten());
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

    /// Matches the remaining rows that are unchanged in the columns `copied`, such as those of namesakes without an
    /// identifier. Equal rows are matched in their order.
    pub(super) fn match_unchanged(&mut self, copied: &[usize]) {
        let taken: BTreeSet<usize> = self
            .rows
            .iter()
            .filter_map(|(_, student)| *student)
            .collect();
        let mut free: BTreeMap<String, VecDeque<usize>> = BTreeMap::new();
        for student in (0..self.new.cells.len()).filter(|student| !taken.contains(student)) {
            let cells = self.new.key(student, copied);
            free.entry(cells).or_default().push_back(student);
        }
        free.remove("");
        for position in 0..self.rows.len() {
            if let (row, None) = self.rows[position] {
                let equal = free.get_mut(&self.key(row, copied));
                self.rows[position].1 = equal.and_then(VecDeque::pop_front);
            }
        }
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
    /// `would_drop` takes the position of a remaining student, and the mark.
    pub(super) fn earlier(
        &self,
        points: Option<usize>,
        copied: &[usize],
        would_drop: impl Fn(usize, &str) -> bool,
    ) -> Earlier {
        let mut earlier = Earlier::default();
        for &(row, student) in &self.rows {
            let mut name = self.key(row, &self.new.name);
            if name.is_empty() {
                name = self.key(row, &self.new.identifiers);
            }
            let mark = points.map_or("", |column| self.cell(row, column));
            match student {
                None if !is_value(mark) => {
                    earlier.removed.push(named_value(&name, "unmatched row"));
                }
                Some(student) if !is_value(mark) || !would_drop(student, mark) => {
                    earlier.marks.insert(student, mark.into());
                }
                _ => earlier.dropped.push(named_value(&name, mark)),
            }
            let Some(student) = student else { continue };
            for &column in copied {
                let old = self.cell(row, column);
                if is_value(old) && !is_value(self.new.cell(student, column)) {
                    earlier.removed.push(named_value(&name, old));
                }
            }
        }
        earlier
    }

    /// Returns a description of each old cell in this new column that is not among the column's new cells.
    pub(super) fn missing_from(&self, column: usize, new: &[Row]) -> Vec<String> {
        let kept: BTreeSet<&str> = new.iter().map(|row| row.cell(column)).collect();
        let cells = self
            .rows
            .iter()
            .map(|&(row, _)| (row, self.cell(row, column)));
        cells
            .filter(|(_, cell)| is_value(cell) && !kept.contains(cell))
            .map(|(row, cell)| named_value(&self.key(row, &self.new.name), cell))
            .collect()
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

/// False for an empty cell, and for a placeholder such as “-”, which we write with an apostrophe before it. A tick is a value.
pub(super) fn is_value(cell: &str) -> bool {
    cell.contains(|sign: char| !sign.is_whitespace() && !"-–—'".contains(sign))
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
