//! Converts the worksheets of an Excel workbook to CSV (ECMA-376, part 1, §18).

use std::collections::BTreeMap;

use quick_xml::events::BytesStart;

use super::cells::{self, Row};
use super::office::{Parts, Relationship, relationships};
use super::xml::{attribute, visit, visit_texts};
use super::{CELLS_MAX, CODES_BYTES_MAX, COLUMNS_MAX, SHEETS_MAX, Unread};

/// The day 1 January 1901 in Excel's count, which takes 1900 for a leap year.
const DAY_1901: u64 = 367;
/// The number of days by which the count is lower in a workbook whose dates start in 1904.
const DAYS_1904: f64 = 1_462.0;
/// The maximum length of a number format, as in Excel.
const FORMAT_BYTES_MAX: usize = 255;

/// A sheet that is not empty.
pub(super) struct Worksheet {
    pub(super) name: String,
    pub(super) csv: Result<String, Unread>,
}

/// Returns the sheets in the order of their tabs. `main` is the name of the part with the text `workbook`.
pub(super) fn sheets(
    main: &str,
    workbook: &str,
    part: &mut Parts,
) -> Result<Vec<Worksheet>, Unread> {
    let (mut tabs, mut first_day) = (Vec::new(), 0.0);
    visit(workbook, &mut |name, tag, _| match name {
        "sheet" if tabs.len() <= SHEETS_MAX => {
            tabs.push(["name", "id", "state"].map(|name| attribute(tag, name)));
        }
        "workbookPr" if ["1", "true"].contains(&&*attribute(tag, "date1904")) => {
            first_day = DAYS_1904;
        }
        _ => {}
    })?;
    if tabs.len() > SHEETS_MAX {
        return Err(Unread::TooManySheets);
    }
    let related = relationships(main, part);
    // Some programs refer to these two parts without writing them.
    let mut optional = |kind: &str| {
        let found = related.iter().find(|related| related.kind == kind);
        found
            .and_then(|found| part(&found.target).ok())
            .unwrap_or_default()
    };
    let mut shared = Vec::new();
    visit(&optional("sharedStrings"), &mut |name, _, text| {
        if name == "si" {
            shared.push(std::mem::take(text));
        }
    })?;
    let styles = Styles::read(&optional("styles"))?;
    let value = |tag: &BytesStart, text: String| match (&*attribute(tag, "t"), text.trim()) {
        (_, "") => Some(String::new()),
        ("s", index) => shared.get(index.parse::<usize>().ok()?).cloned(),
        ("b", value) => Some(if value == "0" { "FALSE" } else { "TRUE" }.to_owned()),
        ("" | "n", digits) => Some(number(digits, styles.format(tag), first_day).unwrap_or(text)),
        _ => Some(text),
    };
    // The sheets share one limit, because a small file can repeat a long text in each of them.
    let (mut sheets, mut bytes) = (Vec::new(), 0);
    for [name, id, state] in tabs {
        let csv = match related.iter().find(|related| related.id == id) {
            _ if !["", "visible"].contains(&&*state) => Err(Unread::Hidden),
            Some(related) if !["", "worksheet"].contains(&&*related.kind) => Err(Unread::NoCells),
            Some(related) => part(&related.target).and_then(|xml| {
                let links = relationships(&related.target, part);
                csv(&rows(&xml, &links, &value, &mut bytes)?, &mut bytes)
            }),
            None => Err(Unread::Damaged),
        };
        if csv.as_deref() != Ok("") {
            sheets.push(Worksheet { name, csv });
        }
    }
    Ok(sheets)
}

/// Reads the rows of a sheet. `value` returns the value of a cell, given its tag and its text. `bytes` counts
/// the size of the workbook.
fn rows(
    sheet: &str,
    links: &[Relationship],
    value: &dyn Fn(&BytesStart, String) -> Option<String>,
    bytes: &mut usize,
) -> Result<Vec<Row>, Unread> {
    let (mut rows, mut row) = (Vec::new(), Vec::<String>::new());
    let (mut column, mut width, mut outcome) = (0, 0, Ok(()));
    let (mut number, mut formula, mut merged) = (0_usize, String::new(), Vec::new());
    let mut by_id = BTreeMap::new();
    for (index, link) in links.iter().enumerate() {
        by_id.insert(link.id.clone(), index);
    }
    visit_texts(sheet, &["t", "v", "f"], &mut |name, tag, text| match name {
        "f" => formula = std::mem::take(text),
        "c" if outcome.is_ok() => {
            // A cell without a reference such as “AB7” follows the previous cell.
            let (stated, _) = cells::position(&attribute(tag, "r"));
            column = stated.max(column + 1);
            let formula = std::mem::take(&mut formula);
            match value(tag, std::mem::take(text)) {
                None => outcome = Err(Unread::Damaged),
                Some(value) if value.is_empty() => {}
                Some(value) => {
                    (*bytes, width) = (*bytes + value.len(), width.max(column));
                    if *bytes > CODES_BYTES_MAX
                        || width > COLUMNS_MAX
                        || width * rows.len() > CELLS_MAX
                    {
                        outcome = Err(Unread::TooManyLines);
                    }
                    row.resize(column - 1, String::new());
                    let mut cell = unescaped(&value);
                    if formula.starts_with("HYPERLINK(") {
                        cells::add_codes(&mut cell, &formula);
                    }
                    row.push(cell);
                }
            }
        }
        "row" => {
            column = 0;
            number = attribute(tag, "r")
                .parse()
                .unwrap_or(number.saturating_add(1));
            let cells = std::mem::take(&mut row);
            rows.extend((!cells.is_empty()).then_some(Row { number, cells }));
        }
        "hyperlink" if outcome.is_ok() => {
            // Excel stores the part after the “#” apart from the rest of the address.
            let target = by_id
                .get(&attribute(tag, "id"))
                .map_or("", |index| &links[*index].target);
            let address = format!("{target}#{}", attribute(tag, "location"));
            outcome = cells::spread(&mut rows, &attribute(tag, "ref"), &address, bytes);
        }
        "mergeCell" => merged.push(attribute(tag, "ref")),
        _ => {}
    })?;
    outcome?;
    // The hyperlinks follow the merged ranges in the file, but may supply their codes.
    for range in merged {
        let source = cells::first(&rows, &range).unwrap_or_default();
        cells::spread(&mut rows, &range, &source, bytes)?;
    }
    Ok(rows)
}

fn csv(rows: &[Row], bytes: &mut usize) -> Result<String, Unread> {
    let width = rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
    if width.saturating_mul(rows.len()) > CELLS_MAX + width {
        return Err(Unread::TooManyLines);
    }
    *bytes += width * rows.len();
    let mut text = String::new();
    for row in rows {
        for column in 0..width {
            text.extend(row.cells.get(column).map(|cell| quoted(cell)));
            text.push_str(if column + 1 < width { "," } else { "\r\n" });
        }
    }
    Ok(text)
}

fn quoted(value: &str) -> String {
    let value = value.replace("\r\n", "\n");
    if value.contains([',', ';', '"', '\t', '\r', '\n']) {
        format!("\"{}\"", value.replace('"', "\"\""))
    } else {
        value
    }
}

/// Replaces each `_xHHHH_` by that UTF-16 code unit (§22.9.2.19).
fn unescaped(mut text: &str) -> String {
    let mut units = Vec::new();
    while let Some((before, after)) = text.split_once("_x") {
        units.extend(before.encode_utf16());
        let escape = after.split_at_checked(4).and_then(|(digits, rest)| {
            let unit = u16::from_str_radix(digits, 16)
                .ok()
                .filter(|_| !digits.starts_with('+'));
            unit.zip(rest.strip_prefix('_'))
        });
        if let Some((unit, rest)) = escape {
            units.push(unit);
            text = rest;
        } else {
            units.extend("_x".encode_utf16());
            text = after;
        }
    }
    String::from_utf16_lossy(&units) + text
}

/// The number formats of a workbook.
#[derive(Default)]
struct Styles {
    /// The id of each style's format.
    ids: Vec<u32>,
    /// The formats that are not built in, by their ids.
    formats: BTreeMap<u32, String>,
}

impl Styles {
    fn read(xml: &str) -> Result<Self, Unread> {
        let mut styles = Self::default();
        visit(xml, &mut |name, tag, _| {
            let (id, format) = (
                attribute(tag, "numFmtId").parse().unwrap_or(0),
                attribute(tag, "formatCode"),
            );
            match name {
                // The formats after the styles are conditional, and may use the same ids.
                "numFmt" if styles.ids.is_empty() && format.len() <= FORMAT_BYTES_MAX => {
                    styles.formats.insert(id, format);
                }
                "xf" => styles.ids.push(id),
                // The styles up to here are templates, to which no cell refers.
                "cellStyleXfs" => styles.ids.clear(),
                _ => {}
            }
        })?;
        Ok(styles)
    }

    /// Returns the format of a cell. The built-in formats (§18.8.30) matter only if they show dates.
    fn format(&self, cell: &BytesStart) -> &str {
        let id = self
            .ids
            .get(attribute(cell, "s").parse().unwrap_or(0_usize));
        match (id.and_then(|id| self.formats.get(id)), id) {
            (Some(format), _) => format,
            (None, Some(14..=17 | 22 | 27..=31)) => "yyyy-mm-dd",
            _ => "",
        }
    }
}

/// Writes digits in a format for identifiers, such as `0000000` or `"S"00\-000`. Returns `None` for any other format,
/// so that amounts keep their exact values.
fn padded(digits: &str, format: &str) -> Option<String> {
    let mut symbols = format.chars();
    // The literal texts before, between and after the zeros.
    let mut texts = vec![String::new()];
    while let Some(symbol) = symbols.next() {
        let text = texts.last_mut()?;
        match symbol {
            '0' => texts.push(String::new()),
            '"' => text.extend(symbols.by_ref().take_while(|symbol| *symbol != '"')),
            '\\' => text.extend(symbols.next()),
            '-' | ' ' | '(' | ')' => text.push(symbol),
            // A colour, a language and padding change no character.
            '[' => drop(symbols.find(|symbol| *symbol == ']')),
            '_' | '*' => drop(symbols.next()),
            '#' => {}
            ';' => break,
            _ => return None,
        }
    }
    let zeros = texts.len() - 1;
    let digits = format!("{digits:0>zeros$}");
    let (surplus, placed) = digits.split_at(digits.len() - zeros);
    let mut shown = texts.remove(0) + surplus;
    for (digit, text) in placed.chars().zip(&texts) {
        shown.push(digit);
        shown.push_str(text);
    }
    (zeros > 1).then_some(shown)
}

/// Writes a date, or a whole number such as “7.1E6” with all its digits and leading zeros.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the range is checked"
)]
fn number(text: &str, format: &str, first_day: f64) -> Option<String> {
    let number = serde_json::from_str::<serde_json::Value>(text)
        .ok()?
        .as_f64();
    let number = number.filter(|number| (0.0..1e15).contains(number))?;
    if !format.to_ascii_lowercase().contains("yy") {
        let digits = (number.fract() == 0.0).then(|| (number as u64).to_string())?;
        return padded(&digits, format).or(Some(digits));
    }
    let seconds = ((number + first_day) * 86_400.0 + 0.5) as u64;
    let mut day = (seconds / 86_400).checked_sub(DAY_1901)?;
    for year in 1901..2100 {
        let february = if year % 4 == 0 { 29 } else { 28 };
        for (month, days) in (1..).zip([31, february, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]) {
            if day < days {
                let (hour, minute, second) = (seconds / 3600 % 24, seconds / 60 % 60, seconds % 60);
                return Some(format!(
                    "{year}-{month:02}-{:02} {hour:02}:{minute:02}:{second:02}",
                    day + 1
                ));
            }
            day -= days;
        }
    }
    None
}
