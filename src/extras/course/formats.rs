//! Formats the results table as aligned text, as Markdown, and as CSV.

use std::fmt::Write as _;

use raftarium_text::printable::{no_formula, printed, record};

use super::outcome::Figure;
use super::row::{Cell, Row, Standing};

const FIGURES: [Figure; 4] = [
    Figure::TotalMsgs,
    Figure::Failures,
    Figure::Duplicates,
    Figure::MedianLatency,
];

/// Formats the rows in aligned columns, with each row's remarks below it.
pub fn text(rows: &[Row]) -> String {
    let table = columns(rows, printed, Cell::to_string);
    let widths = widths(&table);
    let mut text = line(&table[0], &widths) + "\n";
    for (cells, row) in table[1..].iter().zip(rows) {
        let _ = writeln!(text, "{}", line(cells, &widths));
        for remark in &row.remarks {
            let _ = writeln!(text, "{:1$}  {2}", "", widths[0], printed(remark));
        }
    }
    text
}

/// Returns the header and one line for each row, in aligned columns and without remarks. `cell` formats the figures.
pub fn lines(rows: &[Row], cell: fn(&Cell) -> String) -> Vec<String> {
    let table = columns(rows, printed, cell);
    let widths = widths(&table);
    table.iter().map(|cells| line(cells, &widths)).collect()
}

/// Formats the rows as a Markdown table, followed by a list of the remarks.
pub fn markdown(rows: &[Row]) -> String {
    let with_settings = shows_settings(rows);
    let mut text = String::new();
    // Markdown splits a table into cells before it parses code spans, and removes these backslashes again.
    let file = |name: &str| marked_down(name).replace('|', "\\|");
    for (number, cells) in columns(rows, file, Cell::to_string).iter().enumerate() {
        let _ = writeln!(text, "| {} |", cells.join(" | "));
        if number == 0 {
            let _ = writeln!(text, "|{}", "---|".repeat(cells.len()));
        }
    }
    let remarks = rows.iter().flat_map(|row| {
        let mut of = marked_down(&row.file);
        if with_settings && !row.settings.is_empty() {
            let _ = write!(of, " ({})", row.settings);
        }
        let remarks = row.remarks.iter();
        remarks.map(move |remark| format!("- {of}: {}", marked_down(remark)))
    });
    for (number, remark) in remarks.enumerate() {
        let _ = writeln!(text, "{}{remark}", if number == 0 { "\n" } else { "" });
    }
    text
}

/// Formats the rows as CSV (RFC 4180), with one value per field and a header line.
pub fn csv(rows: &[Row]) -> String {
    let mut heads: Vec<String> = ["file", "settings", "passed"].map(str::to_owned).into();
    for figure in FIGURES {
        let name = match figure {
            Figure::MedianLatency => "median latency ms".to_owned(),
            _ => figure.to_string(),
        };
        heads.extend(["", " tier", " next below"].map(|it| format!("{name}{it}")));
    }
    // These columns come last, so that scripts that read the others by position keep working.
    heads.extend(["remarks", "unlucky"].map(str::to_owned));
    let mut text = String::new();
    record(&heads, &mut text);
    for row in rows {
        let passed = match row.standing {
            // Scripts look for this word, whatever is wrong with the file.
            Standing::Malformed => "malformed",
            _ => &row.passed,
        };
        let mut values = vec![
            no_formula(&row.file),
            row.settings.clone(),
            passed.to_owned(),
        ];
        for place in 0..FIGURES.len() {
            let cell = row.cells.get(place);
            let value = cell.map(|it| it.value.clone());
            let tier = cell.and_then(|it| Some(it.tier?.to_string()));
            let below = cell.and_then(|it| Some(it.next.as_ref()?.below.clone()));
            values.extend([value, tier, below].map(Option::unwrap_or_default));
        }
        values.push(no_formula(&row.remarks.join("; ")));
        values.push(match row.unlucky {
            0 => String::new(),
            gets => gets.to_string(),
        });
        record(&values, &mut text);
    }
    text
}

/// True if any row has settings other than the default.
fn shows_settings(rows: &[Row]) -> bool {
    let is_default = |row: &Row| ["", "default"].contains(&row.settings.as_str());
    !rows.iter().all(is_default)
}

/// Returns the cells of the header and of each row. `file` formats the file names, and `cell` the figures.
fn columns(
    rows: &[Row],
    file: impl Fn(&str) -> String,
    cell: fn(&Cell) -> String,
) -> Vec<Vec<String>> {
    let with_settings = shows_settings(rows);
    let first = |file: &str, settings: &str, passed: &str| {
        let settings = with_settings.then_some(settings);
        let cells = [Some(file), settings, Some(passed)].into_iter().flatten();
        cells.map(str::to_owned).collect::<Vec<_>>()
    };
    let mut heads = first("file", "settings", "passed");
    heads.extend(FIGURES.map(|figure| figure.to_string()));
    let mut table = vec![heads];
    for row in rows {
        let mut line = first(&file(&row.file), &row.settings, &row.passed_text());
        let figures = (0..FIGURES.len()).map(|place| row.cells.get(place));
        line.extend(figures.map(|it| it.map_or_else(String::new, cell)));
        table.push(line);
    }
    table
}

fn widths(table: &[Vec<String>]) -> Vec<usize> {
    let widths = |column: usize| table.iter().map(move |line| line[column].chars().count());
    let widest = |column| widths(column).max().unwrap_or(0);
    (0..table[0].len()).map(widest).collect()
}

fn line(cells: &[String], widths: &[usize]) -> String {
    let mut line = String::new();
    for (cell, width) in cells.iter().zip(widths) {
        let _ = write!(line, "{cell:width$}  ");
    }
    line.trim_end().to_owned()
}

/// Escapes a text for Markdown. Replaces unprintable characters and trims the text, and then puts it in a
/// code span if anything in it could be markup. Backslashes or entities would not be enough, because a
/// program that reads the rendered output could again take the characters for a tag, a link, a mention or a
/// template.
fn marked_down(text: &str) -> String {
    let text = printed(text);
    let text = text.trim();
    if is_plain(text) {
        return text.to_owned();
    }
    let marks = text.split(|character| character != '`').map(str::len);
    let marks = "`".repeat(marks.max().unwrap_or(0) + 1);
    let apart = if text.starts_with('`') || text.ends_with('`') {
        " "
    } else {
        ""
    };
    format!("{marks}{apart}{text}{apart}{marks}")
}

/// True if the text certainly contains no markup in any Markdown dialect, even at the start of a list item.
/// Some harmless texts are rejected too.
fn is_plain(text: &str) -> bool {
    let end = |character: Option<char>| character.is_none_or(|it| " .,:".contains(it));
    let within = |character: Option<char>| character.is_some_and(char::is_alphanumeric);
    let mut before = None;
    let mut characters = text.chars().peekable();
    while let Some(character) = characters.next() {
        let after = characters.peek().copied();
        let plain = match character {
            _ if before.is_none() => character.is_alphanumeric() || !character.is_ascii(),
            ' ' | '.' | ',' | ';' | '(' | ')' | '\'' | '"' | '/' | '=' | '%' | '?' | '+' | '-' => {
                true
            }
            ':' => after.is_none_or(|it| it == ' '),
            '_' => within(before) && within(after),
            // Allow the brackets of an index, as in `events[0]`.
            '[' => within(before) && after.is_some_and(|it| it.is_ascii_digit()),
            ']' => before.is_some_and(|it| it.is_ascii_digit()) && end(after),
            _ => character.is_alphanumeric() || !character.is_ascii(),
        };
        if !plain {
            return false;
        }
        before = Some(character);
    }
    // A number followed by a period or a parenthesis starts a list.
    let after_number = text.trim_start_matches(|it: char| it.is_ascii_digit());
    let numbered = after_number.len() < text.len() && after_number.starts_with(['.', ')']);
    let is_list = numbered && end(after_number.chars().nth(1));
    !is_list && !text.contains("www.")
}

#[cfg(test)]
mod tests {
    use raftarium_runs::test_file::Choice;

    use super::super::Table;
    use super::*;

    #[test]
    fn any_file_name_stays_in_one_cell() {
        let mut table = Table::new(&[Choice::default()], None).expect("it is valid");
        let add = table.refuse("a|b, \"c\"\nd", "no|where,\u{1b}really");
        add.expect("there is room");
        let rows = table.rows();
        assert_eq!(
            markdown(&rows).lines().collect::<Vec<_>>(),
            [
                "| file | passed | messages | failures | duplicates | median latency |",
                "|---|---|---|---|---|---|",
                "| `a\\|b, \"c\" d` | unreadable |  |  |  |  |",
                "",
                "- `a|b, \"c\" d`: `no|where, really`",
            ]
        );
        assert_eq!(
            text(&rows).lines().skip(1).collect::<Vec<_>>(),
            ["a|b, \"c\" d  unreadable", "            no|where, really"]
        );
        let csv = csv(&rows);
        let (heads, record) = csv.split_once('\n').expect("there are two");
        assert_eq!(heads.matches(',').count(), 16);
        assert_eq!(
            record,
            "\"a|b, \"\"c\"\" d\",,malformed,,,,,,,,,,,,,\"no|where, really\",\n"
        );
    }
}
