//! Converts the first sheet of an Excel workbook to CSV.

use std::collections::BTreeMap;

use quick_xml::Reader;
use quick_xml::escape::resolve_xml_entity;
use quick_xml::events::{BytesStart, Event};

use super::{CELLS_MAX, CODES_BYTES_MAX, COLUMNS_MAX, Unread};

/// The day 1 January 2000 in Excel's count.
const DAY_2000: u64 = 36_526;
/// The number of days by which the count is lower in a workbook whose dates start in 1904.
const DAYS_1904: f64 = 1_462.0;

/// Returns the first visible sheet. `part` returns the text of a file in the workbook's archive.
pub(super) fn first_sheet(
    part: &mut dyn FnMut(&str) -> Result<String, Unread>,
) -> Result<String, Unread> {
    let (mut id, mut first_day) = (None, 0.0);
    visit(&part("xl/workbook.xml")?, &mut |name, tag, _| match name {
        b"sheet" if id.is_none() && ["", "visible"].contains(&&*attribute(tag, "state")) => {
            id = Some(attribute(tag, "id"));
        }
        b"workbookPr" if ["1", "true"].contains(&&*attribute(tag, "date1904")) => {
            first_day = DAYS_1904;
        }
        _ => {}
    })?;
    let (mut sheet, mut strings, mut styles) = (None, None, None);
    visit(&part("xl/_rels/workbook.xml.rels")?, &mut |_, tag, _| {
        let target = attribute(tag, "Target");
        let path = Some(
            target
                .strip_prefix('/')
                .map_or_else(|| format!("xl/{target}"), str::to_owned),
        );
        match attribute(tag, "Type").rsplit('/').next() {
            Some("sharedStrings") => strings = path,
            Some("styles") => styles = path,
            _ if Some(attribute(tag, "Id")) == id => sheet = path,
            _ => {}
        }
    })?;
    // Some programs refer to these two parts without writing them.
    let mut optional =
        |path: Option<String>| path.and_then(|path| part(&path).ok()).unwrap_or_default();
    let mut shared = Vec::new();
    visit(&optional(strings), &mut |name, _, text| {
        if name == b"si" {
            shared.push(std::mem::take(text));
        }
    })?;
    let is_date = date_styles(&optional(styles))?;
    let value = |tag: &BytesStart, text: String| match &*attribute(tag, "t") {
        "s" if !text.is_empty() => shared.get(text.parse::<usize>().ok()?).cloned(),
        "" | "n" => {
            let style = attribute(tag, "s").parse().unwrap_or(0_usize);
            let first_day = (is_date.get(style) == Some(&true)).then_some(first_day);
            Some(number(&text, first_day).unwrap_or(text))
        }
        _ => Some(text),
    };
    csv(&part(&sheet.ok_or(Unread::Damaged)?)?, &value)
}

/// Writes the rows of a sheet. `value` returns the value of a cell, given its tag and its text.
fn csv(
    sheet: &str,
    value: &dyn Fn(&BytesStart, String) -> Option<String>,
) -> Result<String, Unread> {
    let (mut rows, mut row) = (Vec::new(), Vec::<String>::new());
    let (mut column, mut width, mut bytes, mut outcome) = (0, 0, 0, Ok(()));
    visit(sheet, &mut |name, tag, text| match name {
        b"c" if outcome.is_ok() => {
            // A cell without a reference such as “AB7” follows the previous cell.
            let reference = attribute(tag, "r");
            let letters = reference.bytes().take_while(u8::is_ascii_uppercase).take(3);
            column = letters
                .fold(0, |sum, letter| sum * 26 + usize::from(letter - b'@'))
                .max(column + 1);
            match value(tag, std::mem::take(text)) {
                None => outcome = Err(Unread::Damaged),
                Some(value) if value.is_empty() => {}
                Some(value) => {
                    (bytes, width) = (bytes + value.len(), width.max(column));
                    if bytes > CODES_BYTES_MAX
                        || width > COLUMNS_MAX
                        || width * rows.len() > CELLS_MAX
                    {
                        outcome = Err(Unread::TooManyLines);
                    }
                    row.resize(column - 1, String::new());
                    row.push(quoted(&value));
                }
            }
        }
        b"row" => {
            column = 0;
            rows.extend(Some(std::mem::take(&mut row)).filter(|row| !row.is_empty()));
        }
        _ => {}
    })?;
    outcome?;
    let line = |row: &Vec<String>| row.join(",") + &",".repeat(width - row.len()) + "\r\n";
    Ok(rows.iter().map(line).collect())
}

fn quoted(value: &str) -> String {
    let value = value
        .replace("_x000D_", "")
        .replace("_x000d_", "")
        .replace("_x005F_", "_");
    if value.contains([',', ';', '"', '\t', '\r', '\n']) {
        format!("\"{}\"", value.replace('"', "\"\""))
    } else {
        value
    }
}

/// Returns, for each style of a cell, whether it shows a number as a date.
fn date_styles(styles: &str) -> Result<Vec<bool>, Unread> {
    let (mut formats, mut is_date) = (BTreeMap::new(), Vec::new());
    visit(styles, &mut |name, tag, _| {
        let id = attribute(tag, "numFmtId");
        match name {
            b"numFmt" => drop(formats.insert(id, attribute(tag, "formatCode").to_lowercase())),
            b"xf" => is_date.push(match formats.get(&id) {
                Some(format) => format.contains("yy"),
                None => matches!(id.parse(), Ok(14..=17 | 22_u32)),
            }),
            // The styles up to here are templates, to which no cell refers.
            b"cellStyleXfs" => is_date.clear(),
            _ => {}
        }
    })?;
    Ok(is_date)
}

/// Writes a whole number such as “7.1E6” with all its digits, or a date of this century if `first_day` is given.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the range is checked"
)]
fn number(text: &str, first_day: Option<f64>) -> Option<String> {
    let number = serde_json::from_str::<serde_json::Value>(text)
        .ok()?
        .as_f64();
    let number = number.filter(|number| (0.0..1e15).contains(number))?;
    let Some(first_day) = first_day else {
        return (number.fract() == 0.0).then(|| (number as u64).to_string());
    };
    let seconds = ((number + first_day) * 86_400.0 + 0.5) as u64;
    let mut day = (seconds / 86_400).checked_sub(DAY_2000)?;
    for year in 2000..2100 {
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

/// Gets an element's name, its tag, and the text of the values that it has not taken yet.
type Visitor<'a> = dyn FnMut(&[u8], &BytesStart, &mut String) + 'a;

/// Calls `visitor` at the end of each element.
fn visit(xml: &str, visitor: &mut Visitor) -> Result<(), Unread> {
    const DEPTH_MAX: usize = 32;
    let mut reader = Reader::from_str(xml);
    let (mut open, mut text) = (Vec::<BytesStart>::new(), String::new());
    loop {
        // A formula is no value, and neither is the pronunciation (`rPh`) of a Japanese text.
        let is_value = matches!(&open[..], [.., outer, inner]
            if matches!(inner.local_name().as_ref(), b"t" | b"v") && outer.local_name().as_ref() != b"rPh");
        match reader.read_event().map_err(|_| Unread::Damaged)? {
            Event::Start(tag) if open.len() < DEPTH_MAX => open.push(tag),
            Event::Empty(tag) => visitor(tag.local_name().as_ref(), &tag, &mut text),
            Event::End(_) => {
                let tag = open.pop().ok_or(Unread::Damaged)?;
                visitor(tag.local_name().as_ref(), &tag, &mut text);
            }
            Event::Text(part) if is_value => text.push_str(&String::from_utf8_lossy(&part)),
            Event::CData(part) if is_value => text.push_str(&String::from_utf8_lossy(&part)),
            Event::GeneralRef(entity) if is_value => {
                text.extend(entity.resolve_char_ref().ok().flatten());
                text.extend(resolve_xml_entity(&String::from_utf8_lossy(&entity)));
            }
            Event::Eof if open.is_empty() => return Ok(()),
            Event::Eof | Event::Start(_) => return Err(Unread::Damaged),
            _ => {}
        }
    }
}

/// Returns the value of an attribute in any namespace, or an empty text.
fn attribute(tag: &BytesStart, name: &str) -> String {
    let mut attributes = tag.attributes();
    let mut attributes = attributes.with_checks(false).flatten();
    let found = attributes.find(|attribute| attribute.key.local_name().as_ref() == name.as_bytes());
    found.map_or_else(String::new, |found| {
        String::from_utf8_lossy(&found.value).into_owned()
    })
}
