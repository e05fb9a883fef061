//! The layout of Moodle's grading worksheet, which is the same in every language.

use super::lines::has_word;
use super::points::Points;
use super::table::{Row, Table};

/// The headings of the first column.
const IDENTIFIER: &str = "identifier id identifiant identificador identificativo identificatie";
/// The headings of the grade's column. In other languages, that column is found by its neighbours.
const GRADE: &str = "grade bewertung note calificación valutazione cijfer";
const STATUS: &str = "status statut estado stato";
const DRAFT: &str = "draft entwurf brouillon borrador bozza rascunho concept";
/// The minimum length in bytes of the word in an identifier such as “Participant 5000”. It distinguishes such
/// identifiers from logins such as “s1234567”.
const PARTICIPANT_BYTES_MIN: usize = 6;

pub(super) fn is_worksheet(table: &Table) -> bool {
    let first = table.students().next().map_or("", |first| first.cell(0));
    let is_participant = |row: &&Row| {
        let cell = row.cell(0);
        let word = cell.trim_end_matches(|last: char| last.is_ascii_digit());
        word.starts_with(char::is_alphabetic)
            && (PARTICIPANT_BYTES_MIN..cell.len()).contains(&word.len())
            && first.starts_with(word)
    };
    table.width >= 7
        && 2 * table.students().filter(is_participant).count() > table.students().count()
        && (table.columns_among(IDENTIFIER).next() == Some(0) || before_maximum(table).is_some())
}

/// Returns the column that Moodle reads the grade from. The next column has the maximum grade, or the scale.
pub(super) fn grade_column(table: &Table) -> Option<usize> {
    table
        .columns_among(GRADE)
        .next()
        .or_else(|| before_maximum(table))
}

/// Returns the last column that is followed by the same number with decimals in every row.
fn before_maximum(table: &Table) -> Option<usize> {
    let first = table.students().next()?;
    (2..table.width).rfind(|column| {
        let maximum = first.cell(column + 1);
        maximum.contains(['.', ','])
            && Points::parse(maximum).is_some()
            && table.students().all(|row| row.cell(column + 1) == maximum)
    })
}

/// True if the grades in this column are on a scale, such as “Fail, Pass”.
pub(super) fn has_scale(table: &Table, column: usize) -> bool {
    let next = table
        .students()
        .next()
        .map_or("", |first| first.cell(column + 1));
    grade_column(table).is_none_or(|grade| grade == column)
        && !next.is_empty()
        && Points::parse(next).is_none()
}

/// Returns the status of each student's submission if it is a draft or is late, and otherwise `None`.
///
/// The status of late work states a duration. A draft is recognised by its word, or because more than half of the
/// answers have one other status.
pub(super) fn unusual_statuses(table: &Table) -> Vec<Option<&str>> {
    let column = table.columns_among(STATUS).next();
    let column = column
        .or_else(|| grade_column(table)?.checked_sub(1))
        .unwrap_or(table.width);
    let state = |row: &Row| {
        row.cell(column)
            .split(" -")
            .next()
            .unwrap_or_default()
            .to_owned()
    };
    let has_codes = table.has_codes();
    let answered = table
        .students()
        .filter(|row| has_codes && row.line.has_code());
    let mut states: Vec<String> = answered.map(state).collect();
    states.sort();
    let is_usual =
        |usual: &&String| 2 * states.iter().filter(|state| state == usual).count() > states.len();
    let usual = states.get(states.len() / 2).filter(is_usual);
    let is_unusual = |row: &Row| {
        let cell = row.cell(column);
        cell.contains(char::is_numeric)
            || has_word(cell, DRAFT)
            || usual.is_some_and(|usual| *usual != state(row))
    };
    table
        .students()
        .map(|row| is_unusual(row).then(|| row.cell(column).trim_end_matches([' ', '-'])))
        .collect()
}
