//! Finds columns by their values, for headings in any language and from any platform.
//!
//! A column of a class list identifies students if its values are unique and occur in the submissions. The columns of a
//! form are compared with the class lists in the same way. A heading that we know, and the teacher's choice, come first.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_runs::lesson::Lesson;

use super::Columns;
use crate::files::{Document, without_extension};
use crate::names::{self, is_name, is_uncased};
use crate::number::Number;
use crate::table::{Row, Table, is_account, is_identifier};
use crate::{GradingOptions, codes, lines};

/// The number of different texts, and of rows in a table, that are enough to show what a column holds.
const TEXTS_MAX: usize = 20_000;
const ROWS_MAX: usize = 1_000;
/// The number of columns, from the left, that are compared.
const COLUMNS_MAX: usize = 50;
/// The maximum length of a path or a cell that may identify a student.
const TEXT_BYTES_MAX: usize = 400;
/// The maximum number of columns of one name: given name, middle name and family name.
const NAME_COLUMNS_MAX: usize = 3;

/// The paths, lines and cells in which a column's values are looked for.
#[derive(Default)]
pub(crate) struct Evidence {
    texts: BTreeSet<String>,
    /// The numbers of the texts that have each word.
    words: BTreeMap<String, BTreeSet<usize>>,
    /// The number of files and rows that the texts come from.
    sources: usize,
    /// The numbers that the codes were made with, if each student has their own cluster.
    seeds: BTreeSet<u64>,
}

impl Evidence {
    pub(crate) fn of_submissions(
        documents: &[Document],
        exercise: &Lesson,
        options: &GradingOptions,
    ) -> Self {
        let mut evidence = Self::default();
        for document in documents
            .iter()
            .filter(|document| codes::starts(&document.text).next().is_some())
        {
            evidence.add(without_extension(&document.path));
            let lines = lines::split(&document.text);
            let with_code = || lines.iter().filter(|line| line.has_code()).take(ROWS_MAX);
            if let Some(table) = Table::read(&lines) {
                evidence.add_table(&table, &Columns::new(&table, options));
            } else {
                evidence.sources += 1;
                with_code().for_each(|line| evidence.add(&line.label()));
            }
            if exercise.own_seed {
                evidence
                    .seeds
                    .extend(with_code().flat_map(|line| codes::seeds(&line.codes[..1])));
            }
        }
        evidence
    }

    pub(crate) fn add_table(&mut self, table: &Table, columns: &Columns) {
        for row in rows(table) {
            self.sources += 1;
            self.add(&joined(row, &columns.name));
            for column in columns.without_codes(table) {
                self.add(row.cell(column));
            }
        }
    }

    /// Counts the rows whose name, number, address or login occurs in the texts.
    pub(crate) fn students_in(&self, table: &Table, columns: &Columns) -> usize {
        let mut columns = columns.clone();
        columns.complete_list(table, self, 1);
        let is_known = |row: &&Row| {
            let name = joined(row, &columns.name);
            let identifiers = [columns.number, columns.email, columns.login]
                .into_iter()
                .flatten()
                .chain(columns.aliases.iter().copied());
            let mut cells = identifiers.map(|column| row.cell(column));
            (columns.has_names || is_name(&name)) && self.has(&name)
                || cells.any(|cell| self.has(cell) || self.has_seed(cell))
        };
        rows(table).filter(is_known).count()
    }

    fn add(&mut self, text: &str) {
        if self.texts.len() < TEXTS_MAX
            && text.len() <= TEXT_BYTES_MAX
            && self.texts.insert(text.to_owned())
        {
            for word in words(text) {
                self.words.entry(word).or_default().insert(self.texts.len());
            }
        }
    }

    /// Returns the numbers of the texts that have all words of a value.
    fn places(&self, value: &str) -> impl Iterator<Item = usize> {
        let of_words: Option<Vec<_>> = words(value)
            .iter()
            .map(|word| self.words.get(word))
            .collect();
        let of_words = of_words.unwrap_or_default();
        let rarest = of_words.iter().copied().min_by_key(|texts| texts.len());
        rarest
            .into_iter()
            .flatten()
            .copied()
            .filter(move |text| of_words.iter().all(|texts| texts.contains(text)))
    }

    fn has(&self, value: &str) -> bool {
        value.len() <= TEXT_BYTES_MAX && self.places(value).next().is_some()
    }

    fn has_seed(&self, cell: &str) -> bool {
        is_identifier(cell)
            && Number::Cell(cell.to_owned())
                .likely()
                .iter()
                .any(|number| self.seeds.contains(number))
    }

    /// True if the values of a column look like logins or numbers, and single out some of the texts.
    fn is_identified_by(&self, values: &BTreeSet<&str>) -> bool {
        if 2 * values.iter().filter(|value| is_account(value)).count() <= values.len() {
            return false;
        }
        let found: Vec<&str> = values
            .iter()
            .copied()
            .filter(|value| is_account(value) && self.has(value))
            .collect();
        let places: Vec<usize> = found.iter().flat_map(|value| self.places(value)).collect();
        let different = places.iter().collect::<BTreeSet<_>>().len();
        // One value may be there by chance, and a word such as “raft” is there beside the other values.
        (found.len() > 1 || values.len().min(self.sources) <= 2) && 4 * different > 3 * places.len()
    }
}

impl Columns {
    /// True if a table has names, and beside them numbers or addresses.
    pub(crate) fn lists_students(&self, table: &Table) -> bool {
        let is_usual = |test: &dyn Fn(&Row) -> bool| {
            2 * rows(table).filter(|row| test(row)).count() > rows(table).count()
        };
        let has_numbers = |column| {
            unique_values(table, column).is_some_and(|values| {
                values.len() > 1 && values.iter().all(|value| is_identifier(value))
            })
        };
        // The rest of a name may be in the next column.
        let has_name = |row: &Row| {
            self.name.iter().any(|&first| {
                is_name(row.cell(first)) || is_name(&joined(row, &[first, first + 1]))
            })
        };
        (self.has_names || is_usual(&has_name))
            && (self.number.or(self.email).is_some() || self.without_codes(table).any(has_numbers))
    }

    /// Finds the columns of a class list that its headings have not shown. `lists` is the number of class lists, each of
    /// which may have only its share of the senders.
    pub(crate) fn complete_list(&mut self, table: &Table, submissions: &Evidence, lists: usize) {
        self.find_names(table, submissions);
        let unique: Vec<(usize, BTreeSet<&str>)> = self
            .without_codes(table)
            .filter_map(|column| Some((column, unique_values(table, column)?)))
            .collect();
        if self.number.is_none() && self.guesses_number {
            // A row without headings is read as a free text, in which only the long numbers are found.
            let needs_column = |(_, values): &&(usize, BTreeSet<&str>)| {
                let is_short = |value: &&str| Number::Line((*value).to_owned()).likely().is_empty();
                table.heading.is_some() || values.iter().any(is_short)
            };
            // The number itself is better than a login that contains it.
            let rank = |(column, values): &(usize, BTreeSet<&str>)| {
                let seeds = values
                    .iter()
                    .filter(|value| !value.contains('@') && submissions.has_seed(value));
                (
                    seeds.count(),
                    !values
                        .iter()
                        .any(|value| value.contains(char::is_alphabetic)),
                    *column,
                )
            };
            let expected = rows(table).count().min(submissions.seeds.len());
            self.number = unique
                .iter()
                .filter(needs_column)
                .map(rank)
                .max()
                .filter(|(seeds, ..)| 2 * lists * seeds > expected)
                .map(|(.., column)| column);
        }
        // A column with partners or reviewers has the values of another column, in other rows.
        let known = [self.number, self.email, self.login, self.id, self.group];
        let mut seen: BTreeSet<&str> = known
            .iter()
            .flatten()
            .flat_map(|column| values(table, *column))
            .collect();
        self.aliases.clear();
        for (column, values) in unique {
            if 2 * values.intersection(&seen).count() < values.len()
                && !(self.has_names && self.name.contains(&column))
                && submissions.is_identified_by(&values)
            {
                self.aliases.push(column);
                seen.extend(values);
            }
        }
        // The number of the course or of a room is not a student's.
        let is_shared = |column: &usize| {
            let filled = rows(table).filter(|row| !row.cell(*column).is_empty());
            2 * values(table, *column).len()
                <= filled.map(|row| &row.cells).collect::<BTreeSet<_>>().len()
        };
        self.shared = self.without_codes(table).filter(is_shared).collect();
    }

    /// Finds the columns of a form that its headings have not shown.
    pub(crate) fn complete_form(&mut self, table: &Table, lists: &Evidence) {
        self.find_names(table, lists);
        if self
            .number
            .or(self.email)
            .or(self.login)
            .or(self.id)
            .is_none()
        {
            // A student may answer twice, so values may recur. A second such column would be the partner's.
            let identifies = |column: &usize| {
                let values = values(table, *column);
                !self.name.contains(column)
                    && 2 * values.len() > rows(table).count()
                    && lists.is_identified_by(&values)
            };
            let first = self.without_codes(table).find(identifies);
            self.aliases = first.into_iter().collect();
        }
    }

    /// Chooses the adjacent columns whose words occur together most often, unless a heading has named the names.
    fn find_names(&mut self, table: &Table, evidence: &Evidence) {
        if self.has_names || evidence.texts.is_empty() {
            return;
        }
        let names_in = |columns: &[usize]| -> BTreeSet<String> {
            let names = rows(table).map(|row| joined(row, columns));
            names
                .filter(|name| is_name(name) && !name.contains('@'))
                .collect()
        };
        // The tutors may be in the paths too, but there are fewer of them than of the students.
        let different_min = rows(table)
            .count()
            .isqrt()
            .max(names_in(&self.name).len() / 2);
        let found = |columns: &[usize]| {
            let names = names_in(columns);
            names
                .iter()
                .filter(|name| names.len() >= different_min && evidence.has(name))
                .count()
        };
        // Beside a full name there may be a section, which is in the paths too.
        let is_part = |column: &usize| {
            let values = values(table, *column);
            2 * values.iter().filter(|value| value.contains(' ')).count() < values.len()
                && values.len() >= rows(table).count().isqrt()
        };
        let all: Vec<usize> = self.without_codes(table).collect();
        let mut best = (found(&self.name), self.name.len());
        for columns in (1..=NAME_COLUMNS_MAX).flat_map(|width| all.windows(width)) {
            if columns.len() == 1 || columns.iter().all(is_part) {
                let found = found(columns);
                if found > 0 && (found, columns.len()) > best {
                    (best, self.name) = ((found, columns.len()), columns.to_vec());
                }
            }
        }
    }

    fn without_codes(&self, table: &Table) -> impl Iterator<Item = usize> {
        (0..table.width.min(COLUMNS_MAX)).filter(|column| !self.codes.contains(column))
    }
}

fn rows(table: &Table) -> impl Iterator<Item = &Row> {
    table.students().take(ROWS_MAX)
}

fn joined(row: &Row, columns: &[usize]) -> String {
    let cells: Vec<&str> = columns.iter().map(|column| row.cell(*column)).collect();
    cells.join(" ").trim().to_owned()
}

fn values(table: &Table, column: usize) -> BTreeSet<&str> {
    rows(table)
        .map(|row| row.cell(column))
        .filter(|cell| cell.contains(char::is_alphanumeric))
        .collect()
}

/// Returns the values of a column if half of the students have one, and hardly any recurs. A student may be listed twice.
fn unique_values(table: &Table, column: usize) -> Option<BTreeSet<&str>> {
    let filled = rows(table).map(|row| &row.cells).filter(|cells| {
        cells
            .get(column)
            .is_some_and(|cell| cell.contains(char::is_alphanumeric))
    });
    let (values, filled) = (values(table, column), filled.collect::<BTreeSet<_>>().len());
    (10 * values.len() >= 9 * filled && 2 * filled >= rows(table).count()).then_some(values)
}

/// Returns the words of a text. In a script without spaces, each character is one.
fn words(text: &str) -> Vec<String> {
    // The scripts of China, Japan and Korea come after the alphabets of Arabic, Hebrew and India in Unicode.
    let is_word = |letter: char| is_uncased(letter) && letter >= '\u{2e80}';
    let mut words = Vec::new();
    for word in names::words(text) {
        words.extend(word.matches(is_word).map(str::to_owned));
        words.extend(
            word.split(is_word)
                .filter(|part| !part.is_empty())
                .map(str::to_owned),
        );
    }
    words
}
