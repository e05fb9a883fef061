//! Puts codes into the cells that have them only through a hyperlink or a merge (ECMA-376, part 1, §18.3.1.47 and 55).

use super::{CODES_BYTES_MAX, COLUMNS_MAX, Unread, codes};

/// A row of a worksheet that is not empty.
pub(super) struct Row {
    pub(super) number: usize,
    pub(super) cells: Vec<String>,
}

/// Returns the column and the row of a reference such as “AB7”. They count from 1, and a missing one is 0.
pub(super) fn position(reference: &str) -> (usize, usize) {
    let letters = reference.bytes().take_while(u8::is_ascii_uppercase).take(3);
    let row = reference[letters.clone().count()..].parse().unwrap_or(0);
    let column = letters.fold(0, |sum, letter| sum * 26 + usize::from(letter - b'@'));
    (column, row)
}

/// Appends the codes in `source` to a cell. An intact code in the cell wins, because a cell keeps its old hyperlink
/// when the user types over it.
pub(super) fn add_codes(cell: &mut String, source: &str) {
    let mut found = codes::in_answer(source);
    // A heading may link to the exercise.
    found.retain(|code| !raftarium_runs::lesson::is_exercise(code));
    if found.is_empty()
        || codes::in_answer(cell)
            .iter()
            .any(|code| codes::is_intact(code))
    {
        return;
    }
    for code in found {
        cell.extend((!cell.is_empty()).then_some(' '));
        cell.push_str(&code);
    }
}

/// Returns the text of the first cell in a range such as “C2:C3”.
pub(super) fn first(rows: &[Row], range: &str) -> Option<String> {
    let (column, number) = position(range.split(':').next()?);
    let row = rows.get(rows.partition_point(|row| row.number < number));
    let row = row.filter(|row| row.number == number)?;
    row.cells.get(column.checked_sub(1)?).cloned()
}

/// Adds the codes in `source` to each row of a range, in its first column. `bytes` counts the texts that are searched,
/// because a small file can name a large range many times.
pub(super) fn spread(
    rows: &mut [Row],
    range: &str,
    source: &str,
    bytes: &mut usize,
) -> Result<(), Unread> {
    let mut count = |searched: usize| {
        *bytes += searched;
        (*bytes <= CODES_BYTES_MAX)
            .then_some(())
            .ok_or(Unread::TooManyLines)
    };
    let (start, end) = range.split_once(':').unwrap_or((range, range));
    let ((column, top), (_, bottom)) = (position(start), position(end));
    count(source.len())?;
    if codes::starts(source).next().is_none() || !(1..=COLUMNS_MAX).contains(&column) {
        return Ok(());
    }
    let above = rows.partition_point(|row| row.number < top);
    for Row { cells, .. } in rows[above..]
        .iter_mut()
        .take_while(|row| row.number <= bottom)
    {
        let missing = column.saturating_sub(cells.len());
        cells.resize(cells.len() + missing, String::new());
        count(source.len() + cells[column - 1].len() + missing * size_of::<String>())?;
        add_codes(&mut cells[column - 1], source);
    }
    Ok(())
}
