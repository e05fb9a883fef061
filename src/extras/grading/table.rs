//! Recognises a table: its separator, its heading, and the rows that are students.

use csv_core::{ReadFieldResult, Reader, ReaderBuilder, Terminator};

use super::codes::{self, is_intact};
use super::files::COLUMNS_MAX;
use super::lines::{Line, SEPARATORS, has_word, is_among, words};
use super::number::{is_year, without_empty_decimals};
use super::points::Points;

/// Words that are common in a table's heading and rare in a student's row.
const HEADING_WORDS: &str = "name id identifier number code answer response email timestamp link section grade \
                             vorname nachname matrikelnummer antwort nom prénom réponse nombre respuesta";
/// The labels of the summary rows that platforms and spreadsheets add below the heading, in the form that
/// `Row::first_words` returns.
const SUMMARY_ROWS: &str =
    "manualposting muted overallaverage groupaverage average mean total sum summe gesamt";
/// The number of lines at the top of a table without codes in which its heading is looked for.
const HEAD_LINES: usize = 20;

/// A text whose lines have cells.
#[derive(Clone, Debug)]
pub(super) struct Table {
    pub(super) separator: char,
    pub(super) rows: Vec<Row>,
    /// The index of the heading in `rows`. The rows before it are titles.
    pub(super) heading: Option<usize>,
    /// The number of cells in the widest of the heading and the students' rows.
    pub(super) width: usize,
}

/// A line of a table.
#[derive(Clone, Debug)]
pub(super) struct Row {
    pub(super) line: Line,
    /// The values of the cells, without quotes and surrounding spaces.
    pub(super) cells: Vec<String>,
    /// The exact text of each cell.
    pub(super) raw: Vec<String>,
    pub(super) is_student: bool,
    /// The path of the row's file. A table may continue in another file.
    pub(super) path: String,
}

impl Row {
    /// Returns the value of a cell, which is empty if the row is too short.
    pub(super) fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    /// Returns the first cell that is not empty, in lower case and with letters and digits only.
    fn first_words(&self) -> String {
        let first = self.cells.iter().find(|cell| !cell.is_empty());
        first.map_or_else(String::new, |cell| words(cell).concat())
    }

    /// True for the row in which Canvas states the maximums. Its label is in the column of names, wherever that is.
    pub(super) fn is_points_possible(&self) -> bool {
        let is_label = |cell: &String| words(cell).concat() == "pointspossible";
        self.cells.iter().any(is_label)
    }

    /// Returns the number of cells that look like headings.
    pub(super) fn heading_cells(&self) -> usize {
        let is_heading = |cell: &&String| !cell.contains('@') && has_word(cell, HEADING_WORDS);
        self.cells.iter().filter(is_heading).count()
    }

    fn filled_cells(&self) -> usize {
        self.cells.iter().filter(|cell| !cell.is_empty()).count()
    }

    /// True if the row has several cells, and no cell ends within quotes.
    fn is_split_cleanly(&self) -> bool {
        let is_balanced = |cell: &String| cell.matches('"').count().is_multiple_of(2);
        self.cells.len() > 1 && self.raw.iter().all(is_balanced)
    }
}

impl Table {
    /// Returns the table in some lines, or `None` if they are a plain list.
    pub(super) fn read(lines: &[Line]) -> Option<Self> {
        let mut best: Option<(usize, Self)> = None;
        for separator in SEPARATORS {
            if let Some(table) = Self::with_separator(lines, separator) {
                let fit = table.fit();
                if best.as_ref().is_none_or(|(best, _)| fit > *best) {
                    best = Some((fit, table));
                }
            }
        }
        best.map(|(_, table)| table)
    }

    /// Returns a table with one column, such as a list of names.
    pub(super) fn of_one_column(lines: &[Line]) -> Option<Self> {
        let row = |line: &Line| Row {
            line: line.clone(),
            cells: vec![line.label()],
            raw: vec![if line.raw.starts_with('"') || !line.raw.contains(',') {
                line.raw.clone()
            } else {
                format!("\"{}\"", line.label())
            }],
            is_student: !line.is_blank(),
            path: String::new(),
        };
        let mut rows: Vec<Row> = lines.iter().map(row).collect();
        let heading = (rows.first()?.heading_cells() > 0).then_some(0);
        rows[0].is_student &= heading.is_none();
        Some(Self {
            separator: ',',
            rows,
            heading,
            width: 1,
        })
    }

    /// Returns the headings of the columns. There are none if the table has no heading.
    pub(super) fn headings(&self) -> &[String] {
        self.heading.map_or(&[], |index| &self.rows[index].cells)
    }

    pub(super) fn students(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(|row| row.is_student)
    }

    pub(super) fn has_codes(&self) -> bool {
        self.students().any(|row| row.line.has_code())
    }

    /// Splits each line into its cells.
    pub(super) fn rows_of(lines: &[Line], separator: char) -> Vec<Row> {
        // Use the byte 0xff as the record terminator, because it never occurs in UTF-8 and the lines are
        // already split.
        let mut reader = ReaderBuilder::new()
            .delimiter(u8::try_from(separator).expect("each separator is ASCII"))
            .terminator(Terminator::Any(0xff))
            .build();
        let rows = lines.iter().map(|line| split_row(&mut reader, line));
        rows.collect()
    }

    fn with_separator(lines: &[Line], separator: char) -> Option<Self> {
        if !lines.iter().any(|line| line.mended.contains(separator)) {
            return None;
        }
        let mut rows = Self::rows_of(lines, separator);
        let heading = find_heading(&rows);
        let headings = heading.map(|index| rows[index].cells.clone());
        let last = rows.iter().rposition(|row| !row.line.is_blank());
        for (index, row) in rows
            .iter_mut()
            .enumerate()
            .skip(heading.map_or(0, |index| index + 1))
        {
            let is_remark = row.line.raw.starts_with("# ")
                || is_summary(row, Some(index) == last)
                || is_second_heading(row)
                || heading.is_some() && is_footer(row);
            let is_repeated_heading = Some(&row.cells) == headings.as_ref();
            row.is_student =
                !is_repeated_heading && (row.line.has_code() || !row.line.is_blank() && !is_remark);
        }

        if let Some(heading) = heading {
            let below = &mut rows[heading + 1..];
            let count = rows_about_columns(below);
            below[..count]
                .iter_mut()
                .for_each(|row| row.is_student = false);
        }

        // Count the rows without a separator. Too many of them show that this is a plain list in which some
        // lines happen to have a comma.
        let students = || rows.iter().filter(|row| row.is_student);
        let needs_cells = |row: &&Row| heading.is_none() || row.line.has_code();
        let plain = students()
            .filter(needs_cells)
            .filter(|row| row.cells.len() < 2)
            .count();
        let plain_max = if heading.is_some() {
            students().count() / 10
        } else {
            0
        };
        let widths = || {
            students()
                .chain(heading.map(|index| &rows[index]))
                .map(|row| row.cells.len())
        };
        let width = widths().max()?;
        let is_even = width * widths().count() <= 2 * widths().sum::<usize>();
        (plain <= plain_max && (is_even || heading.is_some() && width <= 200)).then_some(Self {
            separator,
            rows,
            heading,
            width,
        })
    }

    /// Returns a score for how well the separator fits the text. Each row that splits into as many cells as
    /// the first one counts 1, and each heading cell with a known word counts 2.
    fn fit(&self) -> usize {
        let heading = self.heading.map(|index| &self.rows[index]);
        let rows = || heading.into_iter().chain(self.students());
        let width = rows().next().map_or(0, |row| row.cells.len());
        let even = rows().filter(|row| row.cells.len() == width && row.is_split_cleanly());
        even.count() + heading.map_or(0, |row| 2 * row.heading_cells())
    }
}

/// True for an address, or for a word with at least four digits, such as “7100000”, “#7100000” or “21CS001”.
pub(super) fn is_identifier(cell: &str) -> bool {
    // A spreadsheet may add empty decimals, or separate the thousands. Other decimals are points or dates.
    let whole = without_empty_decimals(cell);
    let is_whole = whole
        .split(['.', ','])
        .skip(1)
        .all(|group| group.len() == 3)
        || cell.contains("E+");
    !cell.contains([' ', ':'])
        && (cell.contains('@') || is_whole && whole.matches(char::is_numeric).count() > 3)
}

/// True for a login, an address or a long number, and false for a name, a date or some points.
pub(super) fn is_account(value: &str) -> bool {
    let is_word =
        value.starts_with(char::is_uppercase) && value.chars().skip(1).all(char::is_lowercase);
    let is_login = value.len() > 2
        && value.contains(|letter: char| letter.is_ascii_alphabetic())
        && !value.contains(' ')
        && !is_word;
    is_login || is_identifier(value) && matches!(&words(value)[..], [digits] if !is_year(digits))
}

/// Counts the rows below the heading that describe the columns, such as each assignment's date and maximum. They
/// have only a label where the students have two parts of a name and an address.
fn rows_about_columns(rows: &[Row]) -> usize {
    let rows = &rows[..rows.len().min(HEAD_LINES)];
    let has_address = |row: &&Row| row.line.words.contains('@');
    let students: Vec<&Row> = rows.iter().filter(has_address).collect();
    let width = students.first().map_or(0, |row| row.cells.len());
    let columns = |is_of_kind: fn(&str) -> bool| -> Vec<usize> {
        (0..width)
            .filter(|column| {
                2 * students
                    .iter()
                    .filter(|row| is_of_kind(row.cell(*column)))
                    .count()
                    > students.len()
            })
            .collect()
    };
    let personal = columns(|cell| cell.contains(char::is_alphabetic) || is_identifier(cell));
    let of_words = columns(|cell| !cell.is_empty() && cell.chars().all(char::is_alphabetic));
    let is_labelled = |row: &&Row| {
        let mut filled = personal
            .iter()
            .filter(|column| !row.cell(**column).is_empty());
        !row.is_student
            || of_words.len() > 1
                && !row.line.has_code()
                && filled.next().is_none_or(|column| of_words.contains(column))
                && filled.next().is_none()
    };
    let labelled = &rows[..rows.iter().take_while(is_labelled).count()];
    let has_figure = |row: &Row| row.line.words.contains(char::is_numeric);
    let count = labelled
        .iter()
        .rposition(has_figure)
        .map_or(0, |last| last + 1);
    // A further column, such as the section, may be filled in these rows too. They still lack the address and a part
    // of the name, but so may a student, and it takes a row of maximums to be sure.
    let is_incomplete = |row: &&Row| {
        let empty = personal
            .iter()
            .filter(|column| row.cell(**column).is_empty());
        !has_address(row) && !row.line.has_code() && empty.count() > 1
    };
    let incomplete = rows.iter().take_while(is_incomplete).count();
    let maximums = (0..incomplete).find(|index| has_maximums(&rows[*index], &rows[..*index]));
    count.max(maximums.map_or(0, |last| last + 1))
}

/// True if a row has Google Classroom's label for the maximums or, in any language, has points below a date.
fn has_maximums(row: &Row, above: &[Row]) -> bool {
    let is_date = |cell: &str| {
        let parts = words(cell);
        let numbers = parts.iter().filter(|part| part.parse::<u16>().is_ok());
        parts.len() > 2 && numbers.count() > 1
    };
    row.cells.iter().enumerate().any(|(column, cell)| {
        cell.eq_ignore_ascii_case("points")
            || Points::parse(cell).is_some()
                && !is_identifier(cell)
                && above.iter().any(|row| is_date(row.cell(column)))
    })
}

/// True if a row has the place of a class list's heading, in any language: it has a label in the first column in
/// which the rows below have numbers, addresses or logins.
fn heads_identifiers(rows: &[Row], index: usize) -> bool {
    const LOGINS_MIN: usize = 3;
    let row = &rows[index];
    let below: Vec<&Row> = rows[index + 1..]
        .iter()
        .take(HEAD_LINES)
        .filter(|row| row.filled_cells() > 1)
        .collect();
    let count = |column: usize, is_of_kind: fn(&str) -> bool| {
        below
            .iter()
            .filter(|row| is_of_kind(row.cell(column)))
            .count()
    };
    let of_numbers =
        (0..row.cells.len()).find(|column| 2 * count(*column, is_identifier) > below.len());
    let of_logins = || {
        (0..row.cells.len())
            .find(|column| count(*column, is_account) >= below.len().max(LOGINS_MIN))
    };
    let Some(column) = of_numbers.or_else(of_logins) else {
        return false;
    };
    // A login is a word too, so the label above logins must not look like one, nor like a name in capitals.
    let has_label = |row: &Row| {
        let cell = row.cell(column);
        let is_letter = |letter: char| {
            letter.is_alphabetic() && (of_numbers.is_some() || !letter.is_uppercase())
        };
        (cell.contains(is_letter) || cell == "№")
            && !cell.contains(char::is_numeric)
            && !cell.contains('@')
            && (of_numbers.is_some() || !is_account(cell))
    };
    // A title may be as wide as the heading, but has no value like the students', and is not right above them.
    let is_title = |title: &Row| {
        let cell = title.cell(column);
        title.filled_cells() < row.filled_cells()
            || !is_account(cell)
            || of_numbers.is_some()
                && !cell.contains('@')
                && below.iter().all(|row| row.cell(column).len() != cell.len())
    };
    let is_above_heading = has_label(below[0]) && below[0].filled_cells() >= row.filled_cells();
    has_label(row)
        && !is_above_heading
        && rows[..index].iter().all(is_title)
        && below
            .iter()
            .any(|next| next.filled_cells() <= row.filled_cells())
}

/// True for a summary row such as “Total”. A row with an email address or a student number is no summary,
/// even if the student's name is “Sum”. But a last row with no other word may add up the student numbers.
fn is_summary(row: &Row, is_last: bool) -> bool {
    let with_letters = row
        .cells
        .iter()
        .filter(|cell| cell.contains(char::is_alphabetic));
    let adds_up = is_last && with_letters.count() == 1;
    let is_personal = |cell: &String| {
        cell.contains('@') || cell.len() > 5 && cell.bytes().all(|byte| byte.is_ascii_digit())
    };
    let has_label = row.is_points_possible() || is_among(&row.first_words(), SUMMARY_ROWS);
    has_label && (adds_up || !row.cells.iter().any(is_personal))
}

/// True for the row that a survey tool writes below the heading.
fn is_second_heading(row: &Row) -> bool {
    let is_mark =
        |cell: &String| cell.starts_with("{\"ImportId\"") || cell == "Open-Ended Response";
    row.cells.iter().any(is_mark)
}

/// True if a row below the heading is a remark such as “Exported on 7 December”.
fn is_footer(row: &Row) -> bool {
    let footer_words =
        "exported generated downloaded printed total average source note notes page rows";
    let first = words(&row.line.words).into_iter().next();
    row.filled_cells() == 1 && first.is_some_and(|word| is_among(&word, footer_words))
}

/// Returns the index of the heading. It is above the first intact code, and may have titles above it.
fn find_heading(rows: &[Row]) -> Option<usize> {
    let has_intact = |row: &Row| row.line.codes.iter().any(|code| is_intact(code));
    let first = rows.iter().position(has_intact);
    let first = first.or_else(|| rows.iter().position(|row| row.line.has_code()));
    let above = &rows[..first.unwrap_or(rows.len().min(HEAD_LINES))];
    let has_code = |cell: &String| !codes::find(cell).is_empty();
    let code_column = first.and_then(|index| rows[index].cells.iter().position(has_code));

    let mut best: Option<((usize, usize), usize)> = None;
    for (index, row) in above.iter().enumerate() {
        if is_second_heading(row) {
            continue;
        }
        let known = row.heading_cells();
        // A heading has a word in the column of codes. A student who handed in nothing has an empty cell
        // there.
        let names_codes =
            code_column.is_some_and(|column| row.cell(column).contains(char::is_alphabetic));
        let is_value = |cell: &String| {
            cell.contains('@') || cell.len() > 3 && cell.bytes().all(|byte| byte.is_ascii_digit())
        };
        let has_values = row.line.has_code() || row.cells.iter().any(is_value);
        let is_in_place = first.is_none() && !has_values && heads_identifiers(rows, index);
        let is_candidate = match known {
            _ if is_in_place => true,
            // In a class list in any language, the rows below the heading have numbers or addresses.
            0 if first.is_none() => {
                let is_above_values = |next: &Row| {
                    next.cells.iter().any(is_value) && next.filled_cells() <= row.filled_cells()
                };
                index == 0 && !has_values && rows.get(1).is_some_and(is_above_values)
            }
            0 => names_codes && !has_values,
            1 => (names_codes || row.filled_cells() > 1) && !has_values,
            _ => true,
        };
        // Prefer the row with the most known heading words, and then the one with the most cells, because a
        // title has fewer.
        let rank = (known.max(usize::from(is_in_place)), row.filled_cells());
        let is_best = best.is_none_or(|(best, _)| rank > best);
        if is_candidate && is_best && row.cells.len() > 1 && !row.line.raw.starts_with("# ") {
            best = Some((rank, index));
        }
    }
    best.map(|(_, index)| index)
}

fn split_row(reader: &mut Reader, line: &Line) -> Row {
    let mended = split_cells(reader, &line.mended);
    let raw = split_cells(reader, &line.raw);
    Row {
        line: line.clone(),
        raw: if raw.texts.len() == mended.values.len() {
            raw.texts
        } else {
            mended.texts
        },
        cells: mended.values.into_iter().map(with_plain_digits).collect(),
        is_student: false,
        path: String::new(),
    }
}

/// Replaces the full-width digits that Chinese and Japanese keyboards type, if a cell has an identifier.
fn with_plain_digits(cell: String) -> String {
    if cell.is_ascii() || !is_identifier(&cell) {
        return cell;
    }
    let plain = |character| {
        ('０'..='９')
            .zip('0'..='9')
            .find_map(|(wide, plain)| (wide == character).then_some(plain))
            .unwrap_or(character)
    };
    cell.chars().map(plain).collect()
}

/// The cells of a line.
struct Cells {
    /// The exact text of each cell.
    texts: Vec<String>,
    /// The value of each cell, unquoted and trimmed.
    values: Vec<String>,
}

fn split_cells(reader: &mut Reader, line: &str) -> Cells {
    reader.reset();
    let (mut texts, mut values) = (Vec::new(), Vec::new());
    let mut rest = line.as_bytes();
    let mut value = vec![0; rest.len() + 1];
    loop {
        if texts.len() + 1 == COLUMNS_MAX {
            texts.push(String::from_utf8_lossy(rest).into_owned());
            values.push(String::from_utf8_lossy(rest).into_owned());
            return Cells { texts, values };
        }
        let (result, read, written) = reader.read_field(rest, &mut value);
        let has_separator = result == ReadFieldResult::Field { record_end: false };
        let text = &rest[..read - usize::from(has_separator)];
        texts.push(String::from_utf8_lossy(text).into_owned());
        values.push(String::from_utf8_lossy(&value[..written]).trim().to_owned());
        rest = &rest[read..];
        if !has_separator {
            return Cells { texts, values };
        }
    }
}
