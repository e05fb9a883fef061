//! Checks that a code was made with the number of the student who handed it in.

use std::collections::BTreeSet;
use std::ops::Range;

use raftarium_runs::lesson::seed_of_number;

use super::lines::{SEPARATORS, has_word, without_markup};

/// A group of this many digits or more is taken for a student number, and not for the number of a group or an attempt.
const LONG_DIGITS: usize = 4;
/// The maximum number of digit groups in one student number.
const GROUPS_MAX: usize = 20;
const MONTHS: &str = "january february march april may june july august september october november december \
                      jan feb mar apr jun jul aug sep sept oct nov dec januar februar märz mai juni juli oktober dezember";

/// The source of a student's number.
#[derive(Clone, Debug, Default)]
pub(super) enum Number {
    /// The student's cell in the column of student numbers.
    Cell(String),
    /// The words around the code in a list.
    Line(String),
    /// A text whose digits may or may not be the student number, such as a file name. A match of at least
    /// four digits confirms the number, and a mismatch is ignored.
    Hint(String),
    /// The long numbers in the student's row, if it is not known which column has the student numbers. They
    /// can't confirm a code's number. But if two students hand in codes with the same number, they suggest
    /// whose number it is.
    Unchosen(Vec<String>),
    #[default]
    None,
}

/// The result of comparing a code's number with the student's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Check {
    Matches,
    Differs,
    /// The student's number is not known.
    Unknown,
}

impl Number {
    /// Compares the student's number with the seed of a code, which is the number that the code was made
    /// with.
    pub(super) fn check(&self, seed: u64) -> Check {
        match self {
            Self::Cell(cell) => check_cell(cell, seed),
            Self::Line(words) => check_line(words, seed),
            Self::Hint(text) => {
                let groups = digit_groups(text);
                let is_long =
                    |run: &Range<usize>| groups[run.clone()].concat().len() >= LONG_DIGITS;
                match find_run(&groups, seed).filter(is_long) {
                    Some(_) => Check::Matches,
                    None => Check::Unknown,
                }
            }
            Self::Unchosen(_) | Self::None => Check::Unknown,
        }
    }

    /// Returns the possible student numbers in a row: the cells that have exactly one group of digits, and a
    /// long one. This excludes dates.
    pub(super) fn unchosen<'a>(cells: impl Iterator<Item = &'a str>) -> Self {
        let is_number =
            |cell: &&str| matches!(digit_groups(cell)[..], [digits] if digits.len() >= LONG_DIGITS);
        Self::Unchosen(
            cells
                .map(without_empty_decimals)
                .filter(is_number)
                .map(str::to_owned)
                .collect(),
        )
    }

    /// True if it is not known which column has the student numbers, and `seed` is one of the long numbers in
    /// the student's row.
    pub(super) fn is_in_row(&self, seed: u64) -> bool {
        matches!(self, Self::Unchosen(cells) if cells.iter().any(|cell| seed_of_number(cell) == Some(seed)))
    }

    /// Returns the numbers by which a submission is looked up in the class list.
    pub(super) fn candidates(&self) -> Vec<u64> {
        let (Self::Hint(text) | Self::Line(text)) = self else {
            return self.likely();
        };
        // A number may be written in groups, such as “71-000-37”. A year counts only if it has no other digits beside it.
        let parts = text
            .split(['/', '_', '\t'])
            .filter(|part| digit_groups(part).concat().len() >= LONG_DIGITS);
        parts
            .take(GROUPS_MAX)
            .filter_map(seed_of_number)
            .chain(self.short())
            .chain(self.likely())
            .collect()
    }

    /// Returns the numbers in a free text that are as long as a year, but are none.
    fn short(&self) -> Vec<u64> {
        let (Self::Hint(text) | Self::Line(text)) = self else {
            return Vec::new();
        };
        let short = digit_groups(text)
            .into_iter()
            .filter(|group| group.len() == LONG_DIGITS && !is_day_or_year(group));
        short.take(GROUPS_MAX).filter_map(seed_of_number).collect()
    }

    /// Returns a hint without the digits that can be read as a year or a date, or `None` if it has no such digits.
    pub(super) fn without_dates(&self) -> Option<Self> {
        let Self::Hint(text) = self else {
            return None;
        };
        let is_other = |character: char| !character.is_ascii_digit();
        let mut rest = String::new();
        for piece in text.split_inclusive(is_other) {
            let group = piece.trim_end_matches(is_other);
            rest.push_str(if is_year(group) || is_compact_date(group) {
                &piece[group.len()..]
            } else {
                piece
            });
        }
        (rest != *text).then_some(Self::Hint(rest))
    }

    /// Returns the number in the student's cell, or else the numbers with more digits than a year.
    pub(super) fn likely(&self) -> Vec<u64> {
        match self {
            Self::Cell(cell) => in_cell(cell).into_iter().collect(),
            Self::Hint(text) | Self::Line(text) => {
                let long = digit_groups(text)
                    .into_iter()
                    .filter(|group| group.len() > LONG_DIGITS);
                long.take(GROUPS_MAX).filter_map(seed_of_number).collect()
            }
            Self::Unchosen(cells) => cells
                .iter()
                .filter_map(|cell| seed_of_number(cell))
                .filter(|number| digits(*number) > LONG_DIGITS)
                .collect(),
            Self::None => Vec::new(),
        }
    }

    /// Returns whether this is the same number as a student's, or `None` if that is not known. Digits outside a
    /// column of student numbers disagree only if they are as many as the student's.
    pub(super) fn agrees_with(&self, student: &Self) -> Option<bool> {
        // A student may type words such as “No.” before a number. Letters that stand apart therefore count only if
        // both numbers are written in the same way.
        let cells = [self.cell(), student.cell()];
        let is_one_word = |cell: &&str| {
            cell.chars()
                .all(|character| character.is_alphanumeric() || "-/_#".contains(character))
        };
        let [own, other] = cells.map(|cell| cell.replace(char::is_alphabetic, ""));
        if (own == other || cells.iter().all(is_one_word)) && letters_differ(cells[0], cells[1]) {
            return Some(false);
        }
        let students = student.likely();
        if self
            .candidates()
            .iter()
            .any(|number| students.contains(number))
        {
            return Some(true);
        }
        let are_cells = matches!((self, student), (Self::Cell(_), Self::Cell(_)));
        let is_comparable = |own: &u64| {
            students
                .iter()
                .any(|other| are_cells || digits(*own) == digits(*other))
        };
        self.likely()
            .iter()
            .chain(&self.short())
            .any(is_comparable)
            .then_some(false)
    }

    /// True if two rows have the same digits, but only with different letters, as in “CS 21007” and “EE21007”.
    pub(super) fn has_other_letters(&self, other: &Self) -> bool {
        let (mut differs, others) = (false, other.written());
        for (number, own) in self.written() {
            for (_, other) in others.iter().filter(|(other, _)| *other == number) {
                if !letters_differ(own, other) {
                    return false;
                }
                differs = true;
            }
        }
        differs
    }

    /// True if two rows differ in a pair of equally long numbers, and have no longer number in common. The pair may
    /// then be their student numbers.
    pub(super) fn has_rival(&self, other: &Self) -> bool {
        let [own, others] =
            [self, other].map(|number| number.likely().into_iter().collect::<BTreeSet<u64>>());
        let common = own.intersection(&others).copied().map(digits).max();
        let lengths = |own: &BTreeSet<u64>, others: &BTreeSet<u64>| -> BTreeSet<usize> {
            own.difference(others).copied().map(digits).collect()
        };
        lengths(&own, &others)
            .intersection(&lengths(&others, &own))
            .any(|length| Some(*length) >= common)
    }

    /// Returns the likely numbers in a row, each with the text of its cell.
    pub(super) fn written(&self) -> Vec<(u64, &str)> {
        let cells: Vec<&str> = match self {
            Self::Cell(cell) => vec![cell],
            Self::Unchosen(cells) => cells.iter().map(String::as_str).collect(),
            Self::Line(words) => words.split(SEPARATORS).map(str::trim).collect(),
            Self::Hint(_) | Self::None => Vec::new(),
        };
        let likely = self.likely();
        cells
            .into_iter()
            .filter_map(|cell| Some((in_cell(cell)?, cell)))
            .filter(|(number, _)| likely.contains(number))
            .take(GROUPS_MAX)
            .collect()
    }

    /// Returns the student's cell, or an empty text if there is no column of numbers.
    pub(super) fn cell(&self) -> &str {
        match self {
            Self::Cell(cell) => cell,
            _ => "",
        }
    }
}

/// Returns the letters of a number such as “bk12” or “21.CS.007”, in lower case. Other students may have the same digits.
pub(super) fn letters(cell: &str) -> Option<String> {
    let letters: String = cell.matches(char::is_alphabetic).collect();
    // The letters of an address, or of an exponent as in “7.100001E+06”, are no part of the number.
    let is_mixed = !letters.is_empty() && !cell.contains(['@', '+']) && in_cell(cell).is_some();
    is_mixed.then(|| letters.to_lowercase())
}

fn letters_differ(one: &str, other: &str) -> bool {
    letters(one)
        .zip(letters(other))
        .is_some_and(|(one, other)| one != other)
}

fn digits(number: u64) -> usize {
    number.to_string().len()
}

/// Returns the number in a cell. A spreadsheet may write 7100000 as “7100000.00”, lose digits as in “7.1E+06”, or
/// show the error “#DIV/0!”.
fn in_cell(cell: &str) -> Option<u64> {
    if let Some((digits, exponent)) = cell.to_ascii_uppercase().split_once("E+") {
        let is_complete =
            exponent.parse() == Ok(digit_groups(digits).concat().len().saturating_sub(1));
        return seed_of_number(digits).filter(|_| is_complete);
    }
    seed_of_number(without_empty_decimals(cell)).filter(|number| *number > 0)
}

pub(super) fn without_empty_decimals(cell: &str) -> &str {
    let parts = cell
        .rsplit_once(['.', ','])
        .filter(|(_, end)| ["0", "00"].contains(end));
    parts.map_or(cell, |(whole, _)| whole)
}

fn check_cell(cell: &str, seed: u64) -> Check {
    match in_cell(cell) {
        number if [number, seed_of_number(cell)].contains(&Some(seed)) => Check::Matches,
        Some(_) => Check::Differs,
        None => Check::Unknown,
    }
}

/// Compares the seed with the first long number in a line, which is taken to be the student number. Short
/// numbers count only if the line has no long one. Dates, times and the numbering of a list are skipped.
fn check_line(line: &str, seed: u64) -> Check {
    let line = without_markup(line, " ");
    let has_date = has_word(&line, MONTHS) || line.split_whitespace().any(is_date_or_time);
    let is_numbering = |word: &str| word.len() <= 4 && word.ends_with(['.', ')']);
    let first = line
        .split_whitespace()
        .next()
        .filter(|word| is_numbering(word));
    let line = first
        .and_then(|first| line.trim_start().strip_prefix(first))
        .unwrap_or(&line);

    let mut check = Check::Unknown;
    let mut has_long_before = false;
    for cell in line.split(SEPARATORS) {
        let mut groups: Vec<&str> = Vec::new();
        for word in cell
            .split_whitespace()
            .map(|word| word.trim_matches(['"', '(', ')', ':', '.']))
        {
            if word.contains('@') {
                if Number::Hint(word.to_owned()).check(seed) == Check::Matches && !has_long_before {
                    return Check::Matches;
                }
            } else if !(has_date && (is_date_or_time(word) || is_day_or_year(word))) {
                groups.extend(digit_groups(word));
            }
        }
        let is_long = |group: &&str| group.len() >= LONG_DIGITS;
        // A short number, as in “2nd try” or “group 3”, does not count as a mismatch if the seed has more
        // than four digits.
        let is_comparable = groups.concat().len() >= LONG_DIGITS
            || !groups.is_empty() && seed.to_string().len() <= LONG_DIGITS;
        match find_run(&groups, seed) {
            Some(run) if groups[run.clone()].concat().len() >= LONG_DIGITS => {
                let is_first = !has_long_before && !groups[..run.start].iter().any(is_long);
                return if is_first {
                    Check::Matches
                } else {
                    Check::Unknown
                };
            }
            Some(_) if !has_long_before && !groups.iter().any(is_long) => check = Check::Matches,
            _ if groups.iter().any(is_long) => (check, has_long_before) = (Check::Differs, true),
            _ if is_comparable && check == Check::Unknown => check = Check::Differs,
            _ => {}
        }
    }
    check
}

/// True for words such as “13:05”, “2026-12-07” and “7.12.2026”.
fn is_date_or_time(word: &str) -> bool {
    let groups = digit_groups(word);
    let short = groups.iter().filter(|group| group.len() <= 2).count();
    let is_time = word.trim_end_matches(':').contains(':') && short >= 2;
    let is_date =
        groups.len() == 3 && short >= 2 && groups.iter().all(|group| is_day_or_year(group));
    is_time || is_date
}

/// True for groups of digits such as “20261207”, “07122026” and “261207”.
fn is_compact_date(group: &str) -> bool {
    let is_date = |year: &str, rest: &str| {
        let rest: u16 = rest.parse().unwrap_or(0);
        is_day_or_year(year)
            && matches!(
                (rest / 100, rest % 100),
                (1..=12, 1..=31) | (1..=31, 1..=12)
            )
    };
    let length = group.len();
    matches!(length, 6 | 8)
        && (is_date(&group[..length - 4], &group[length - 4..])
            || is_date(&group[4..], &group[..4]))
}

pub(super) fn is_year(group: &str) -> bool {
    group.len() == LONG_DIGITS && is_day_or_year(group)
}

fn is_day_or_year(word: &str) -> bool {
    let digits = ["st", "nd", "rd", "th"]
        .iter()
        .find_map(|end| word.strip_suffix(end));
    let digits = digits.unwrap_or(word);
    digits
        .parse::<u16>()
        .is_ok_and(|number| digits.len() <= 2 || (1990..2100).contains(&number))
}

fn digit_groups(text: &str) -> Vec<&str> {
    let groups = text.split(|character: char| !character.is_ascii_digit());
    groups.filter(|group| !group.is_empty()).collect()
}

/// Returns the first range of consecutive digit groups that spell the seed when joined: “s-12 34” gives 1234.
fn find_run(groups: &[&str], seed: u64) -> Option<Range<usize>> {
    let mut runs = (0..groups.len()).flat_map(|start| {
        let last = groups.len().min(start + GROUPS_MAX);
        (start + 1..=last).map(move |end| start..end)
    });
    runs.find(|run| seed_of_number(&groups[run.clone()].concat()) == Some(seed))
}
