//! Converts a CSV history to JSON. The table has a header with the field names, then one operation or one
//! event in each record.

use std::collections::BTreeMap;

use csv::{ReaderBuilder, StringRecord, Trim};
use serde_json::Value as Json;
use serde_json::value::RawValue;

use super::malformed;
use super::wrapper::is_operation;
use crate::Value;
use crate::read::rows::{is_key_field, is_time_field, is_value_field};
use crate::read::{HistoryError, Rows, offset};

/// The maximum number of lines before the header, such as a title, a comment or Excel's `sep=;`.
const TITLE_LINES_MAX: usize = 5;
/// The maximum number of required columns that a table may lack and still be recognised as a history.
const MISSING_MAX: usize = 2;

/// The header of a table.
pub(super) struct Header {
    /// The number of bytes before the header.
    offset: usize,
    delimiter: u8,
    names: Vec<String>,
    /// The required columns that the header lacks.
    missing: Vec<&'static str>,
}

fn records(text: &str, delimiter: u8) -> impl Iterator<Item = csv::Result<StringRecord>> {
    let mut builder = ReaderBuilder::new();
    builder.has_headers(false).flexible(true).trim(Trim::All);
    builder
        .delimiter(delimiter)
        .from_reader(text.as_bytes())
        .into_records()
}

/// Returns the header, if the text is a table with the columns of a history. Up to `MISSING_MAX` required
/// columns may be missing.
pub(super) fn header(text: &str) -> Option<Header> {
    let lines = text.lines().take(TITLE_LINES_MAX + 1);
    let lines = lines.take_while(|line| line.len() < 4096 && !line.contains(['{', '[']));
    let mut candidates = lines.flat_map(|line| b",;\t".map(|delimiter| (line, delimiter)));
    candidates.find_map(|(line, delimiter)| {
        let names: Vec<String> = records(line, delimiter)
            .next()?
            .ok()?
            .iter()
            .map(field_name)
            .collect();
        let sample = object(names.iter().map(|name| field(name, "0")));
        let is_event = is_operation(&sample) && !Rows::are_in(sample.as_bytes());
        let missing = if is_event {
            Vec::new()
        } else {
            Rows::missing_fields(sample.as_bytes())?
        };
        (missing.len() <= MISSING_MAX).then(|| Header {
            offset: offset(text, line),
            delimiter,
            names,
            missing,
        })
    })
}

/// Normalises a header cell into a field name: `start_ms` for `Start (ms)`.
fn field_name(cell: &str) -> String {
    cell.replace(" (", "_")
        .replace(['(', ')'], "")
        .to_lowercase()
}

/// Returns one JSON object for each record, on the line of that record.
pub(super) fn to_json(text: &str) -> Result<String, HistoryError> {
    let Some(header) = header(text) else {
        return Ok(String::new());
    };
    let (title, table) = text.split_at(header.offset);
    let title_lines = title.lines().count();
    if !header.missing.is_empty() {
        let cause = format!(
            "to be read as a history, this table needs `{}`",
            header.missing.join("`, `")
        );
        return Err(malformed(title_lines + 1, cause));
    }
    // CSV cells have no types. If the table has an append and no cell holds a list, treat all values as
    // texts: `12` may be the result of appending `1` and `2`.
    let has_cell = |wanted: fn(&str) -> bool| {
        records(table, header.delimiter)
            .flatten()
            .any(|record| record.iter().any(wanted))
    };
    let values_are_texts =
        has_cell(|cell| cell.eq_ignore_ascii_case("append")) && !has_cell(is_list);
    let has_decimal_commas = has_decimal_commas(table, &header);
    let (mut json, mut line) = ("\n".repeat(title_lines), title_lines + 1);
    let mut counted = 0;
    let mut truths = Truths::default();
    for record in records(table, header.delimiter).skip(1).flatten() {
        // The CSV reader reports a record's position as the end of the previous record, so skip any blank
        // lines to find its start.
        let position = record
            .position()
            .and_then(|position| usize::try_from(position.byte()).ok());
        let start = table.len()
            - table[position.unwrap_or(counted)..]
                .trim_start_matches(['\r', '\n'])
                .len();
        let breaks = table[counted..start].matches('\n').count();
        json.push_str(&"\n".repeat(breaks));
        (line, counted) = (line + breaks, start);
        if record.iter().all(str::is_empty) {
            continue;
        }
        let (cells, columns) = (record.len(), header.names.len());
        let named = header
            .names
            .iter()
            .rposition(|name| !name.is_empty())
            .map_or(0, |last| last + 1);
        if cells < named || record.iter().skip(columns).any(|cell| !cell.is_empty()) {
            return Err(malformed(
                line,
                format!("this row has {cells} cells, and the header has {columns}"),
            ));
        }
        let fields = header
            .names
            .iter()
            .zip(&record)
            .filter(|(name, _)| !name.is_empty());
        for (name, cell) in fields.clone() {
            if is_key_field(name) || (is_value_field(name) && !values_are_texts) {
                truths.add(cell).map_err(|cause| malformed(line, cause))?;
            }
            if !has_decimal_commas && may_have_thousands(cell) && is_time_field(name) {
                let (whole, decimal) = (cell.replace(',', ""), cell.replace(',', "."));
                let cause = format!(
                    "`{name}` is `{cell}`, whose comma may separate thousands; write `{whole}` or `{decimal}`"
                );
                return Err(malformed(line, cause));
            }
        }
        let fields = fields.map(|(name, cell)| {
            field(name, &typed(name, cell, header.delimiter, values_are_texts))
        });
        json.push_str(&object(fields));
    }
    Ok(json)
}

/// True if the table has semicolons, or a time such as `1,5`, whose comma cannot separate thousands.
fn has_decimal_commas(table: &str, header: &Header) -> bool {
    let is_decimal = |(name, cell): (&String, &str)| {
        cell.contains(',')
            && !may_have_thousands(cell)
            && is_time_field(name)
            && number(name, cell, header.delimiter).is_some()
    };
    let mut records = records(table, header.delimiter).flatten();
    header.delimiter == b';'
        || records.any(|record| header.names.iter().zip(&record).any(is_decimal))
}

/// True for `1,100` and `999,000`, but not for `0,100`, `1,10` or `1000,100`.
fn may_have_thousands(cell: &str) -> bool {
    cell.split_once(',').is_some_and(|(first, rest)| {
        let has_only_digits = first
            .bytes()
            .chain(rest.bytes())
            .all(|byte| byte.is_ascii_digit());
        has_only_digits
            && (1..=3).contains(&first.len())
            && !first.starts_with('0')
            && rest.len() == 3
    })
}

/// The first spellings of true and of false among a table's keys and values.
#[derive(Default)]
struct Truths(BTreeMap<bool, String>);

impl Truths {
    /// Refuses a second spelling. `true` and `True` may be two strings, and a stale read of one would then pass.
    fn add(&mut self, cell: &str) -> Result<(), String> {
        let Ok(truth) = cell.to_ascii_lowercase().parse() else {
            return Ok(());
        };
        let first = self.0.entry(truth).or_insert_with(|| cell.into());
        if first == cell {
            return Ok(());
        }
        Err(format!(
            "`{first}` and `{cell}` may be one value or two; spell them alike, or write the history as JSON"
        ))
    }
}

fn is_list(cell: &str) -> bool {
    cell.starts_with('[') && is_json(cell)
}

fn is_json(cell: &str) -> bool {
    !cell.contains('\n') && serde_json::from_str::<&RawValue>(cell).is_ok()
}

/// Returns a cell as JSON, with its type guessed from its content. An empty cell, `null` and `nil` all become
/// null.
fn typed(name: &str, cell: &str, delimiter: u8, values_are_texts: bool) -> String {
    let lower = cell.to_ascii_lowercase();
    match &*lower {
        "" | "null" | "nil" => "null".into(),
        _ if values_are_texts && is_value_field(name) => Json::from(cell).to_string(),
        "true" | "false" => lower,
        _ if is_list(cell) => cell.into(),
        _ => number(name, cell, delimiter).unwrap_or_else(|| Json::from(cell).to_string()),
    }
}

/// Returns a cell as a JSON number, if it is a number in the column `name`.
fn number(name: &str, cell: &str, delimiter: u8) -> Option<String> {
    let is_key = is_key_field(name);
    // Spreadsheets with decimal commas use semicolons. Elsewhere, `1,000` need not mean 1.
    if delimiter != b';' && cell.contains(',') && (is_key || is_value_field(name)) {
        return None;
    }
    let number = cell.replacen(',', ".", 1);
    // A key is a name, so `1.1` and `1.10` differ. But `1.0` is how a column of floats spells the key 1.
    let (whole, fraction) = number.split_once('.').unwrap_or((&number, ""));
    if is_key && (whole.contains(['e', 'E']) || fraction.bytes().any(|digit| digit != b'0')) {
        return None;
    }
    (is_json(&number) && matches!(Value::from_json(&number), Ok(Value::Number(_))))
        .then_some(number)
}

/// Returns a field of a JSON object, such as `"key":1`.
fn field(name: &str, json: &str) -> String {
    format!("{}:{json}", Json::from(name))
}

fn object(fields: impl Iterator<Item = String>) -> String {
    format!("{{{}}}", fields.collect::<Vec<_>>().join(","))
}
