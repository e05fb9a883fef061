//! Decides whether the results may replace a file. The native command and the Node command both ask.
//!
//! A table must keep every filled cell outside the columns that the command computes. Inputs and files with codes,
//! which can't be made again, must also hold earlier results. As an exception, a newer export of the same class renews
//! its own rows and columns in the earlier results. In the column of points, every mark must keep its value.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use raftarium_sim::scenario::ScenarioError;
use raftarium_text::printable::printed;
use serde::Serialize;

use super::class::Source;
use super::earlier::{Earlier, MatchedRows};
use super::files::{normalised, plain_text};
use super::gradebook::Target;
use super::marks::values_warning;
use super::sheet::summary;
use super::table::{Row, Table};
use super::{Grading, codes, lines};

/// A form in which the results are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResultsFormat {
    /// A line for each student.
    Text,
    /// The table of results.
    Csv,
    /// The teacher's table with the points.
    Gradebook,
    /// The results as data.
    Json,
}

/// The reason why the results must not replace a file.
#[derive(Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ReasonToKeep {
    /// The reason in words.
    pub text: String,
    /// True if an input would be lost, which not even `--force` allows.
    pub is_final: bool,
}

/// The effect of writing the results over a file.
enum Effect {
    /// Only earlier results change, and the rows that they had copied from an input.
    RenewsResults,
    /// The file is a table without results, and keeps all its cells.
    OnlyAdds,
    /// The file is a table, and would lose this cell.
    Loses(String),
    /// The file or the output is no table.
    ReplacesAll,
}

impl Grading {
    /// Returns the format that the options and the flags `--csv` and `--json` ask for.
    pub fn format(&self, is_csv: bool, is_json: bool) -> ResultsFormat {
        if is_json {
            ResultsFormat::Json
        } else if self.options.into.is_some() || is_csv && self.options.points.is_some() {
            ResultsFormat::Gradebook
        } else if is_csv {
            ResultsFormat::Csv
        } else {
            ResultsFormat::Text
        }
    }

    /// Checks that the results may replace a file with these bytes, which the command reads under the paths `read_as`.
    /// Call this after [`prepare`](Self::prepare). It may replay the codes. If the file is an earlier output,
    /// [`finish`](Self::finish) then reports its values. It does so after a refusal too, which `--force` overrules.
    ///
    /// # Errors
    /// Returns the reason why the file must stay.
    pub fn may_replace(
        &mut self,
        format: ResultsFormat,
        read_as: &[String],
        bytes: &[u8],
    ) -> Result<(), ReasonToKeep> {
        let failed = |text| ReasonToKeep {
            text,
            is_final: !read_as.is_empty(),
        };
        self.earlier = Earlier::default();
        // A workbook or an archive has no text here, since the results are never of its kind.
        let text = plain_text(bytes).unwrap_or_default();
        let held = intact_codes(&text);
        let paths: Vec<String> = read_as.iter().map(|path| normalised(path)).collect();
        let main = self.class.main();
        let list = main.filter(|main| is_list_in(main, &paths));
        let extends_list = format == ResultsFormat::Gradebook && !text.is_empty() && list.is_some();
        let old = if extends_list {
            list.map(|list| list.table.clone())
        } else {
            Table::read(&lines::split(&text))
        };

        let has_other_codes = !held.is_empty() && held.is_disjoint(&self.codes_outside(&paths));
        let effect = if is_text_or_json_results(&text, !held.is_empty()) {
            Effect::RenewsResults
        } else {
            self.effect_on(
                &text,
                old.as_ref(),
                !paths.is_empty(),
                has_other_codes,
                format,
            )
            .map_err(failed)?
        };
        // A list that is graded in place supplies its marks as an input.
        if extends_list {
            self.earlier = Earlier::default();
        }
        // A folder or a pattern may include the last results. They must not be the only source of their codes.
        let is_only_source = !paths.is_empty() && has_other_codes;
        let is_protected = !extends_list && (!held.is_empty() || !paths.is_empty());
        let reason = match effect {
            Effect::RenewsResults if !is_only_source => None,
            Effect::OnlyAdds if !is_protected => None,
            Effect::Loses(cell) if !is_protected || paths.is_empty() && !has_other_codes => {
                Some(format!("lose this table's cell “{}”", printed(&cell)))
            }
            _ if !held.is_empty() => Some("replace this file, which holds students' codes".into()),
            _ if !paths.is_empty() => Some("replace this input".into()),
            _ => Some("replace this file, which does not hold earlier results of this kind".into()),
        };
        let is_final = reason.is_some() && !paths.is_empty();
        let marks = self.lost_marks(extends_list);
        let marks = marks.map_err(|error| failed(error.fault))?;
        let reasons: Vec<String> = reason.into_iter().chain(marks).collect();
        if reasons.is_empty() {
            return Ok(());
        }
        let text = format!("the output would {}", reasons.join(", and "));
        Err(ReasonToKeep { text, is_final })
    }

    /// Returns the part of a refusal that lists the marks and notes that would be lost, if there are any. The caller's advice
    /// follows it. `is_in_place` is true if the file is the input that gets the points.
    fn lost_marks(&mut self, is_in_place: bool) -> Result<Option<String>, ScenarioError> {
        let changed = self.finish()?.changed_marks(is_in_place);
        let target = Target::new(&self.class, self.replayer.exercise(), &self.options)?;
        let dropped = values_warning("drop marks that the inputs lack", &self.earlier.dropped);
        let mut sentences = Vec::new();
        if let Some(list) = dropped {
            let how = target.marks(&self.class).how_to_keep(&target.heading);
            sentences.push(format!(
                "{list} If they are for this exercise, keep them: {how}."
            ));
        }
        if let Some(list) = values_warning("change points", &changed) {
            sentences.push(format!(
                "{list} To keep them, write them into a file for --answers."
            ));
        }
        if let Some(list) = values_warning("drop notes", &self.earlier.notes) {
            sentences.push(format!("{list} To keep them, copy them into another file."));
        }
        let text = sentences.join(" It would also ");
        Ok((!text.is_empty()).then(|| format!("{text} Otherwise grade without them")))
    }

    /// Compares a file's text, and the table in it, with the results, and stores its marks. `has_other_codes` is true if
    /// the file has codes, but none of the other inputs' codes.
    fn effect_on(
        &mut self,
        text: &str,
        old: Option<&Table>,
        is_input: bool,
        has_other_codes: bool,
        format: ResultsFormat,
    ) -> Result<Effect, String> {
        if matches!(format, ResultsFormat::Text | ResultsFormat::Json) {
            return Ok(Effect::ReplacesAll);
        }
        let sheet = self.finish().map_err(|error| error.fault)?;
        let (written, layout, students) = if format == ResultsFormat::Csv {
            (sheet.csv(), sheet.csv_layout(), sheet.csv_rows())
        } else {
            (
                sheet.gradebook(),
                sheet.gradebook_layout(),
                sheet.gradebook_rows(),
            )
        };
        let written = plain_text(written.as_bytes()).unwrap_or(written);
        if written == text {
            return Ok(Effect::RenewsResults);
        }
        let Some(old) = old else {
            return Ok(Effect::ReplacesAll);
        };
        let mut new = Table::rows_of(&lines::split(&written), layout.separator);
        let headings = layout.heading.and_then(|heading| new.get(heading));
        let columns = new_columns(&old.rows, headings);
        // A teacher's own column “Notes” is not ours, unless our other columns are there too.
        let has_results = !layout.always.is_empty()
            && layout
                .always
                .clone()
                .all(|new| columns.contains(&Some(new)));
        let computed = if has_results { layout.computed } else { 0..0 };
        let mut copied: Vec<usize> = columns.iter().flatten().copied().collect();
        copied.retain(|column| !computed.contains(column));
        let mut matched = MatchedRows::new(old, &columns, &students);
        matched.match_unchanged(&copied);
        let notes = headings
            .into_iter()
            .flat_map(filled_cells)
            .find_map(|(column, heading)| {
                (computed.contains(&column) && heading.eq_ignore_ascii_case("notes"))
                    .then_some(column)
            });
        let lost_notes = notes.map_or_else(Vec::new, |column| matched.missing_from(column, &new));

        // An export without points, and the results of another homework or class, have the same columns too.
        let is_graded_export = has_results
            && self.class.main().is_some()
            && matched.had_values(computed.start)
            && !has_other_codes
            && matched.is_same_class();
        let listed = students.cells.iter().filter(|cells| !cells.is_empty());
        let other_rows = new.len().saturating_sub(listed.count());
        // A student's earlier attempt leaves the results, but is not lost while the input has it.
        if !is_input
            && let Some(main) = self.class.main()
            && main.table.has_codes()
        {
            new.extend(main.table.students().cloned());
        }
        let mut lost = lost_cell(&old.rows, &new, &columns, &computed);
        if lost.is_some() && is_graded_export && !is_input {
            lost = added_cell(old, &columns, other_rows).or_else(|| {
                copied
                    .iter()
                    .find_map(|column| matched.only_in_old(*column))
            });
        }
        let points = (format == ResultsFormat::Gradebook).then_some(computed.start);
        if has_results {
            let would_drop = |student, mark: &str| sheet.would_drop(student, mark);
            self.earlier = matched.earlier(points, &copied, would_drop);
            self.earlier.notes = lost_notes;
        }
        Ok(match lost {
            Some(cell) => Effect::Loses(cell.into()),
            None if has_results => Effect::RenewsResults,
            None => Effect::OnlyAdds,
        })
    }

    /// Returns the codes in all files but these.
    fn codes_outside(&self, paths: &[String]) -> BTreeSet<String> {
        let documents = self.documents.list.iter();
        documents
            .filter(|document| !paths.contains(&document.path))
            .flat_map(|document| intact_codes(&document.text))
            .collect()
    }
}

/// True if the table that gets the points is a class list without answers, and was read from one of these paths.
fn is_list_in(main: &Source, paths: &[String]) -> bool {
    let is_source = |path: &String| {
        let path = printed(path);
        main.table.rows.iter().any(|row| row.path == path)
    };
    main.is_class_list() && !main.table.has_codes() && paths.iter().any(is_source)
}

/// True if a text holds results in one of the two formats that are no table.
fn is_text_or_json_results(text: &str, has_codes: bool) -> bool {
    if text.trim_start().starts_with('{') {
        let fields = [r#""own_seed":"#, r#""points_max":"#, r#""students":"#];
        return fields.iter().all(|field| text.contains(field));
    }
    let last = text.lines().next_back().unwrap_or_default();
    let numbers: Vec<usize> = last
        .split(' ')
        .filter_map(|word| word.parse().ok())
        .collect();
    !has_codes && matches!(numbers[..], [solved, all] if last == summary(solved, all).trim_end())
}

/// Returns a cell of a column that only the old table has, or of an added row such as an average. The new table has
/// `other_rows` rows that are no students.
fn added_cell<'a>(old: &'a Table, columns: &[Option<usize>], other_rows: usize) -> Option<&'a str> {
    let mut cells = old.rows.iter().flat_map(filled_cells);
    let in_column = cells.find(|(column, _)| columns[*column].is_none());
    let others = old.rows.iter().filter(|row| !row.is_student);
    let in_row = others
        .filter_map(|row| filled_cells(row).next())
        .nth(other_rows);
    in_column.or(in_row).map(|(_, value)| value)
}

/// Returns an old cell that the new rows lack. Rows and columns may move, but the cells of a row must stay together.
fn lost_cell<'a>(
    old: &'a [Row],
    new: &[Row],
    columns: &[Option<usize>],
    computed: &Range<usize>,
) -> Option<&'a str> {
    let mut rows_with: BTreeMap<(usize, &str), Vec<&Row>> = BTreeMap::new();
    for row in new {
        for cell in filled_cells(row) {
            rows_with.entry(cell).or_default().push(row);
        }
    }
    for row in old {
        let mut kept = Vec::new();
        for (column, value) in filled_cells(row) {
            match columns[column] {
                None => return Some(value),
                Some(column) if computed.contains(&column) => {}
                Some(column) => kept.push((column, value)),
            }
        }
        // Beginning with the rarest cell keeps the time linear in the number of students.
        kept.sort_by_key(|cell| rows_with.get(cell).map_or(0, Vec::len));
        let rarest = kept.first().and_then(|cell| rows_with.get(cell));
        let mut candidates = rarest.cloned().unwrap_or_default();
        for (column, value) in kept {
            candidates.retain(|candidate| candidate.cell(column) == value);
            if candidates.is_empty() {
                return Some(value);
            }
        }
    }
    None
}

/// Returns the new position of each old column. Columns are matched by their headings, or else keep their positions.
fn new_columns(old: &[Row], headings: Option<&Row>) -> Vec<Option<usize>> {
    let width = old.iter().map(|row| row.cells.len()).max().unwrap_or(0);
    let Some(headings) = headings else {
        return (0..width).map(Some).collect();
    };
    let known: BTreeSet<&str> = filled_cells(headings).map(|(_, value)| value).collect();
    let shared = |row: &&Row| {
        filled_cells(row)
            .filter(|(_, value)| known.contains(value))
            .count()
    };
    let old_headings = old.iter().rev().max_by_key(shared);
    // Columns with the same heading, or with none, are matched in their order.
    let mut free: Vec<usize> = (0..headings.cells.len()).collect();
    let find = |column| {
        let heading = old_headings?.cell(column);
        let found = free.iter().position(|new| headings.cell(*new) == heading)?;
        Some(free.remove(found))
    };
    (0..width).map(find).collect()
}

/// Returns the column and the value of each cell that is not empty.
fn filled_cells(row: &Row) -> impl Iterator<Item = (usize, &str)> {
    let cells = row.cells.iter().map(String::as_str).enumerate();
    cells.filter(|(_, value)| !value.is_empty())
}

fn intact_codes(text: &str) -> BTreeSet<String> {
    let found = codes::find(text).into_iter().map(|found| found.code);
    found.filter(|code| codes::is_intact(code)).collect()
}
