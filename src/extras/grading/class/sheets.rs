//! Decides which sheets of a workbook belong to the class. The others may have notes, statistics, or last year's class.

use crate::columns::{Columns, Evidence};
use crate::files::Document;
use crate::table::Table;
use crate::{GradingOptions, codes, lines};

/// Whether a sheet is used, and why.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Used {
    ByContent,
    /// It may be a section without submissions, or list those who have left the course.
    ByHeadings,
    No,
}

/// Returns the documents without the sheets that are not used. Adds a warning for each unused or doubtful sheet.
pub(super) fn select<'a>(
    documents: &'a [Document],
    submissions: &Evidence,
    options: &GradingOptions,
    warnings: &mut Vec<String>,
) -> Vec<&'a Document> {
    let (mut selected, mut further) = (Vec::new(), Vec::new());
    for sheets in documents.chunk_by(|one, other| one.sheet.is_some() && one.path == other.path) {
        if let [only] = sheets {
            selected.push(only);
            continue;
        }
        for (position, used) in used(sheets, submissions, options).into_iter().enumerate() {
            let sheet = &sheets[position];
            if used == Used::ByHeadings {
                warnings.push(format!(
                    "{} was added to the class only because it has the headings of another sheet. If its students do not belong, hide that sheet.",
                    sheet.title()
                ));
            }
            match used {
                Used::No => warnings.push(format!(
                    "{} was not used: it has no codes, and does not seem to list this class. If it does, save it as a file of its own.",
                    sheet.title()
                )),
                _ if position == 0 => selected.push(sheet),
                _ => further.push(sheet),
            }
        }
    }
    // The first class list gets the points, so a list in a file of its own comes before any further sheet.
    selected.append(&mut further);
    selected
}

/// Returns, for each sheet of a workbook, whether it is used.
fn used(sheets: &[Document], submissions: &Evidence, options: &GradingOptions) -> Vec<Used> {
    let has_codes = |sheet: &Document| codes::starts(&sheet.text).next().is_some();
    let table_of = |sheet: &Document| {
        let lines = lines::split(&sheet.text);
        Table::read(&lines).or_else(|| Table::of_one_column(&lines))
    };
    let tables: Vec<Option<Table>> = sheets.iter().map(table_of).collect();
    let senders = |(sheet, table): (&Document, &Option<Table>)| match table {
        Some(table) if !has_codes(sheet) => {
            submissions.students_in(table, &Columns::new(table, options))
        }
        _ => 0,
    };
    let senders: Vec<usize> = sheets.iter().zip(&tables).map(senders).collect();
    // Beside a form's answers, a sheet with a few of the senders is a note about them, such as their extensions.
    let answers = tables
        .iter()
        .flatten()
        .flat_map(Table::students)
        .filter(|row| row.line.has_code());
    let are_lists = 2 * senders.iter().sum::<usize>() > answers.count();
    let mut used: Vec<bool> = sheets
        .iter()
        .zip(senders)
        .map(|(sheet, senders)| has_codes(sheet) || are_lists && senders > 0)
        .collect();
    let is_list = |table: &Option<Table>| {
        table
            .as_ref()
            .is_some_and(|table| Columns::new(table, options).lists_students(table))
    };
    if !used.contains(&true) {
        used[tables.iter().position(is_list).unwrap_or(0)] = true;
    }
    // A section in which no student has handed in anything has the same headings as the others.
    let headings: Vec<&[String]> = tables
        .iter()
        .map(|table| table.as_ref().map_or(&[][..], Table::headings))
        .collect();
    let continues = |sheet: usize| {
        tables[sheet]
            .as_ref()
            .is_some_and(|table| table.heading.is_some() && table.students().next().is_some())
            && (0..sheets.len()).any(|other| used[other] && headings[other] == headings[sheet])
    };
    (0..sheets.len())
        .map(|sheet| {
            if used[sheet] {
                Used::ByContent
            } else if continues(sheet) {
                Used::ByHeadings
            } else {
                Used::No
            }
        })
        .collect()
}
