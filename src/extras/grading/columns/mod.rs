//! Decides which columns of a table hold the names, numbers and codes, and reads an entry from each row.

mod content;
mod points;

use std::collections::BTreeSet;

use raftarium_runs::lesson::{is_exercise, seed_of_number};
use raftarium_text::printable::printed;

pub(super) use self::content::Evidence;
use super::entry::{Entry, excerpt};
use super::files::Unread;
use super::lines::{OMISSION, has_word, is_among, without_markup, words};
use super::names::is_name;
use super::number::{Number, without_empty_decimals};
use super::table::{Row, Table, is_account};
use super::{GradingOptions, codes, moodle};

// The headings below are in the form that `key` returns.
/// The headings that can only mean a student number. “ID” and “Number” are left out, because they can also
/// mean a platform's internal numbering.
const NUMBER: &str = "idnumber studentnumber studentno studentnr studentid studentidnumber sisid sisuserid \
                      matriculationnumber matriculationno matricnumber matricno registrationnumber enrolmentnumber \
                      enrollmentnumber rollnumber rollno matrikelnummer matrikelnr matrnr idnummer studentnummer \
                      studentennummer numérodétudiant numéroétudiant numérodidentification númerodeid matricola matrícula \
                      nétudiant ndétudiant nºétudiant noétudiant númerodeidentificação";
/// The headings for a full name. Microsoft Forms has its own column “Name”, and adds a digit to a question
/// with that title.
const FULL_NAME: &str = "fullname name name1 name2 student studentname vollständigername nomcomplet nombrecompleto who \
     nomecompleto nometprénom prénometnom nomprénom vorundnachname nombreyapellidos";
const FIRST_NAME: &str = "firstname givenname forename vorname prénom nombre nome voornaam";
const LAST_NAME: &str = "lastname surname familyname nachname nom nomdefamille apellido apellidos sobrenome cognome achternaam";
const LOGIN: &str = "username login loginid sisloginid benutzername anmeldename";
const GROUP: &str = "group groups team gruppe groupe grupo gruppo groep grupa";
/// The minimum number of different students by whose codes a column of student numbers is recognised.
const SEEDS_MIN: usize = 3;
/// Words in the headings of columns that the teacher fills in, such as a sample solution. A code in such a
/// column is not graded.
const TEACHERS_WORDS: &str = "feedback right correct model sample";
/// If a table has at most this many columns, and the teacher has not chosen a name column, the results label
/// each student with the whole row, not just the name.
const PRINTED_WIDTH_MAX: usize = 4;

/// The kinds of tables that have rules of their own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub(super) enum TableKind {
    /// Moodle's offline grading worksheet.
    MoodleWorksheet,
    /// The “Student Analysis” report of a Canvas quiz.
    CanvasQuiz,
    /// The export of Canvas's gradebook.
    CanvasGradebook,
    /// Any other table.
    Other,
}

/// The meaning of a table's columns.
#[derive(Clone, Debug)]
pub(super) struct Columns {
    pub(super) kind: TableKind,
    /// The columns that make up a name: one, or the first name and the last name.
    pub(super) name: Vec<usize>,
    pub(super) number: Option<usize>,
    pub(super) codes: Vec<usize>,
    /// The column with the learning platform's internal id for each student.
    pub(super) id: Option<usize>,
    pub(super) email: Option<usize>,
    pub(super) login: Option<usize>,
    /// The further columns whose values identify students, such as their accounts on another platform.
    pub(super) aliases: Vec<usize>,
    /// The columns of a class list in which many students have the same value.
    shared: Vec<usize>,
    group: Option<usize>,
    /// True if the teacher or a heading says that the columns in `name` have names.
    pub(super) has_names: bool,
    /// True if the results label each student with all the text in their row, not just the name and number.
    shows_row: bool,
    /// False if the teacher has said that no column has the numbers.
    guesses_number: bool,
}

impl Columns {
    /// Takes the columns that the options name, and guesses the others.
    pub(super) fn new(table: &Table, options: &GradingOptions) -> Self {
        let chosen = |option: &Option<String>| option.as_deref().map(|name| table.column(name));
        let kind = kind(table);
        let codes = match chosen(&options.code) {
            Some(Some(column)) => vec![column],
            _ => code_columns(table),
        };
        let number = chosen(&options.number).unwrap_or_else(|| {
            let has_digit = |column| {
                table
                    .students()
                    .any(|row| seed_of_number(row.cell(column)).is_some())
            };
            let mut named = table
                .columns_among(NUMBER)
                .filter(|column| has_digit(*column));
            named
                .next()
                .filter(|_| named.next().is_none())
                .or_else(|| column_of_seeds(table, &codes))
        });
        let has_addresses =
            |column: &usize| table.students().any(|row| row.cell(*column).contains('@'));
        let is_email = |column: &usize| table.headings()[*column].to_lowercase().contains("mail");
        let email = (0..table.headings().len())
            .filter(is_email)
            .find(has_addresses)
            .or_else(|| {
                column_of(table, &codes, |cell| {
                    cell.contains('@') && !cell.contains(' ')
                })
            });
        let name = chosen(&options.name).flatten();
        let named = name
            .map(|column| vec![column])
            .or_else(|| name_columns(table));
        Self {
            kind,
            has_names: named.is_some(),
            name: named.unwrap_or_else(|| label_column(table, &codes, email).into_iter().collect()),
            login: table.columns_among(LOGIN).next(),
            aliases: Vec::new(),
            shared: Vec::new(),
            group: table.columns_among(GROUP).next(),
            number,
            codes,
            id: match kind {
                TableKind::MoodleWorksheet => Some(0),
                TableKind::CanvasQuiz | TableKind::CanvasGradebook => {
                    table.columns_among("id").next()
                }
                TableKind::Other => None,
            },
            email,
            shows_row: name.is_none()
                && (table.heading.is_none() || table.width <= PRINTED_WIDTH_MAX),
            guesses_number: options.number.as_deref() != Some(""),
        }
    }

    /// Reads a student's row.
    pub(super) fn entry(&self, table: &Table, row: &Row) -> Entry {
        // Ignore a name or number cell that contains a code, because the student pasted it into the wrong
        // field.
        let value =
            |column: usize| Some(row.cell(column)).filter(|cell| codes::find(cell).is_empty());
        let name: Vec<&str> = self
            .name
            .iter()
            .filter_map(|column| value(*column))
            .collect();
        let mut name = printed(name.join(" ").trim());
        let number = self.number.and_then(value).map_or_default(printed);
        let has_name = self.has_names && name.contains(char::is_alphabetic) && !name.contains('@');
        if name.is_empty() {
            name = if self.shows_row {
                row.line.label()
            } else {
                number.clone()
            };
        }
        let label = if self.shows_row {
            row.line.label()
        } else if number.is_empty() || number == name {
            name.clone()
        } else {
            format!("{name}, {number}")
        };

        // A row that is wider than the heading has an unquoted separator in some cell, so its later cells are
        // in the wrong columns.
        let is_shifted = table.heading.is_some() && row.filled_width() > table.headings().len();
        let answers: Vec<&str> = self.codes.iter().map(|column| row.cell(*column)).collect();
        let answer = answers.join(",");
        let mut codes = codes::in_answer(&answer);
        if is_shifted || table.heading.is_none() && codes.is_empty() && self.codes.len() != 1 {
            codes.clone_from(&row.line.codes);
        }
        let email = self.email.map(|column| row.cell(column).to_lowercase());
        let id = self
            .id
            .and_then(|column| seed_of_number(without_empty_decimals(row.cell(column))));
        let text = |column: Option<usize>| printed(column.and_then(value).unwrap_or_default());
        let aliases: Vec<String> = self
            .aliases
            .iter()
            .map(|column| text(Some(*column)))
            .filter(|alias| {
                is_account(alias) || alias.len() > 2 && alias.chars().all(char::is_alphabetic)
            })
            .collect();
        Entry {
            number: match self.number {
                Some(_) if !is_shifted => Number::Cell(number),
                Some(_) => Number::Hint(row.line.label()),
                None if self.guesses_number && table.heading.is_none() => {
                    Number::Line(row.line.words.clone())
                }
                None if self.guesses_number => Number::unchosen(
                    (0..row.cells.len())
                        .filter(|column| !self.shared.contains(column))
                        .filter_map(value),
                ),
                None => Number::None,
            },
            id,
            email: email.filter(|email| email.contains('@')),
            has_answer: without_markup(&answer, "").contains(char::is_alphanumeric)
                || row.line.has_code(),
            has_name,
            // Without a heading, any cell may have the name.
            clues: match table.heading {
                Some(_) => format!(
                    "{name}/{}/{}",
                    text(self.login.filter(|_| self.login != self.email)),
                    aliases.join("/")
                ),
                None => row.line.label().replace(", ", "/"),
            },
            aliases,
            login: text(self.login),
            group: text(self.group),
            excerpt: excerpt(&answer),
            path: row.path.clone(),
            unread: row.line.raw.contains(OMISSION).then_some(Unread::Shortened),
            words: row.line.words.clone(),
            ..Entry::new(name, label, codes)
        }
    }
}

impl Row {
    /// Returns the number of cells up to the last one that is not empty.
    pub(super) fn filled_width(&self) -> usize {
        self.cells
            .iter()
            .rposition(|cell| !cell.is_empty())
            .map_or(0, |last| last + 1)
    }
}

impl Table {
    /// Returns the index of the only column with the heading `name`. Case does not matter, and the numbers
    /// that Canvas adds to a heading may be left out. If there is no such column, `name` may be a position
    /// counted from 1, such as `#3` or `3`.
    pub(super) fn column(&self, name: &str) -> Option<usize> {
        let name = name.trim();
        let headings = self.headings();
        let only = |is_meant: &dyn Fn(&str) -> bool| {
            let mut meant = (0..headings.len()).filter(|column| is_meant(&headings[*column]));
            meant
                .next()
                .filter(|_| meant.next().is_none() && !name.is_empty())
        };
        let lower = name.to_lowercase();
        let position = name.trim_start_matches('#').parse::<usize>().ok();
        only(&|heading| heading == name)
            .or_else(|| only(&|heading| heading.to_lowercase() == lower))
            .or_else(|| only(&|heading| without_ids(heading).to_lowercase() == lower))
            .or_else(|| {
                position?
                    .checked_sub(1)
                    .filter(|column| *column < self.width)
            })
    }

    /// Returns the name by which [`column`](Self::column) finds a column: its heading if that is unique, and
    /// otherwise its position, such as `#3`.
    pub(super) fn column_name(&self, column: usize) -> String {
        let heading = self.headings().get(column);
        let unique = heading.filter(|heading| self.column(heading) == Some(column));
        unique
            .cloned()
            .unwrap_or_else(|| format!("#{}", column + 1))
    }

    /// Returns the columns whose headings are in a list of [keys](key).
    pub(super) fn columns_among(&self, list: &str) -> impl Iterator<Item = usize> {
        let headings = self.headings().iter().enumerate();
        headings
            .filter_map(move |(column, heading)| is_among(&key(heading), list).then_some(column))
    }
}

/// Normalizes a heading for comparison: lower case, without spaces, punctuation, numbers and filler words
/// such as “please enter your”.
fn key(heading: &str) -> String {
    let mut words = words(without_ids(heading));
    let is_filler = |word: &String| {
        word.bytes().all(|byte| byte.is_ascii_digit())
            || is_among(word, "what is your please enter type s ihre deine")
    };
    words.retain(|word| !is_filler(word));
    words.concat()
}

/// Removes Canvas's numbers from “48151: Your code” and from “Homework 1 (907)”.
fn without_ids(heading: &str) -> &str {
    let is_id = |text: &str| text.parse::<u64>().is_ok();
    let question = heading.split_once(": ").filter(|(id, _)| is_id(id));
    let assignment = heading
        .strip_suffix(')')
        .and_then(|rest| rest.rsplit_once(" ("));
    let assignment = assignment.filter(|(_, id)| is_id(id));
    question
        .map(|(_, text)| text)
        .or(assignment.map(|(text, _)| text))
        .unwrap_or(heading)
}

fn kind(table: &Table) -> TableKind {
    let has = |list| table.columns_among(list).next().is_some();
    if has("id") && has("sectionid sectionids") {
        TableKind::CanvasQuiz
    } else if has("id")
        && has("section")
        && table.columns_among("student lastname").next() == Some(0)
        && has_sign_of_canvas(table)
    {
        TableKind::CanvasGradebook
    } else if moodle::is_worksheet(table) {
        TableKind::MoodleWorksheet
    } else {
        TableKind::Other
    }
}

/// True if a table has something that Canvas writes and a teacher's own list lacks: a column of its accounts, an
/// assignment's id, or the row of maximums.
fn has_sign_of_canvas(table: &Table) -> bool {
    let mut accounts = table.columns_among("sisuserid sisloginid integrationid");
    let has_id = |heading: &String| without_ids(heading) != heading;
    let has_maximums = |row: &Row| !row.is_student && row.is_points_possible();
    accounts.next().is_some()
        || table.headings().iter().any(has_id)
        || table.rows.iter().any(has_maximums)
}

/// Returns the columns in which some student's row has a code, except those whose heading shows that the
/// teacher fills them in.
fn code_columns(table: &Table) -> Vec<usize> {
    let mut has_code = vec![false; table.width];
    for row in table.students().filter(|row| !row.line.codes.is_empty()) {
        for (has_code, cell) in has_code.iter_mut().zip(&row.cells) {
            *has_code = *has_code
                || codes::find(cell)
                    .iter()
                    .any(|found| !is_exercise(&found.code));
        }
    }
    let columns = (0..table.width).filter(|column| has_code[*column]);
    let is_teachers = |column: &usize| {
        let heading = table.headings().get(*column).map_or("", String::as_str);
        // Check only short headings. A longer one is a question to the students, and may contain such a word
        // by chance.
        words(heading).len() <= 3 && has_word(heading, TEACHERS_WORDS)
    };
    columns.filter(|column| !is_teachers(column)).collect()
}

/// Returns the columns whose headings say that they have the names.
fn name_columns(table: &Table) -> Option<Vec<usize>> {
    let first_of = |list| table.columns_among(list).next();
    let last = first_of(LAST_NAME).or_else(|| first_of("name"));
    if let (Some(first), Some(last)) = (first_of(FIRST_NAME), last) {
        return Some(vec![first, last]);
    }
    let has_name_word = |column: &usize| {
        let heading = &table.headings()[*column];
        has_word(heading, "name") && !has_word(heading, "group team file section")
    };
    let is_filled = |column: &usize| table.students().any(|row| !row.cell(*column).is_empty());
    let column = table.columns_among(FULL_NAME).find(is_filled).or_else(|| {
        (0..table.headings().len())
            .filter(has_name_word)
            .find(is_filled)
    });
    column.map(|column| vec![column])
}

/// Returns the column that describes the students best, if no heading names one.
fn label_column(table: &Table, codes: &[usize], email: Option<usize>) -> Option<usize> {
    let has_letters = |column: &usize| {
        let is_word = |row: &Row| row.cell(*column).starts_with(char::is_alphabetic);
        !codes.contains(column) && table.students().any(is_word)
    };
    column_of(table, codes, is_name)
        .or(email)
        .or_else(|| (0..table.width).find(has_letters))
}

/// Returns the first column in which more than half of the rows have different values of some kind.
fn column_of(table: &Table, codes: &[usize], is_of_kind: fn(&str) -> bool) -> Option<usize> {
    let rows: BTreeSet<_> = table.students().map(|row| &row.cells).collect();
    (0..table.width)
        .filter(|column| !codes.contains(column))
        .find(|column| {
            let cells = table.students().map(|row| row.cell(*column));
            let values: BTreeSet<String> = cells
                .filter(|cell| is_of_kind(cell))
                .map(str::to_owned)
                .collect();
            2 * values.len() > rows.len()
        })
}

/// Returns the column with the numbers that most codes were made with, whatever its heading is.
fn column_of_seeds(table: &Table, codes: &[usize]) -> Option<usize> {
    table.heading?;
    let answered = table.students().filter(|row| row.line.has_code());
    let rows: Vec<(&Row, Vec<u64>)> = answered
        .map(|row| (row, codes::seeds(&row.line.codes)))
        .collect();
    (0..table.width)
        .filter(|column| !codes.contains(column))
        .find(|column| {
            let agreeing = rows.iter().filter_map(|(row, seeds)| {
                let cell = row.cell(*column);
                seed_of_number(cell).filter(|number| seeds.contains(number) && !cell.contains('@'))
            });
            let agreeing = agreeing.collect::<BTreeSet<u64>>().len();
            agreeing >= SEEDS_MIN && 2 * agreeing > rows.len()
        })
}
