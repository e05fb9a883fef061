//! Writes the points into the teacher's table, in a form that the learning platform imports.

use std::collections::BTreeMap;
use std::ops::Range;

use raftarium_runs::lesson::Lesson;
use raftarium_sim::scenario::ScenarioError;
use raftarium_text::printable::{no_formula, printed};

use super::class::{Class, Source};
use super::columns::TableKind;
use super::earlier::StudentRows;
use super::entry::Entry;
use super::marks::Marks;
use super::number::letters;
use super::points::Points;
use super::student::GradedStudent;
use super::table::{Row, Table};
use super::{GradingOptions, moodle};

/// The columns that Canvas's import requires, each with the heading of its source in a quiz report.
const CANVAS_COLUMNS: [(&str, &str); 5] = [
    ("Student", "name"),
    ("ID", "id"),
    ("SIS User ID", "sisid"),
    ("SIS Login ID", "sisloginid"),
    ("Section", "section sectionnames"),
];
/// The last columns of the table that is made if the teacher has none.
const NEW_COLUMNS: [&str; 3] = ["Result", "Notes", "Code"];
/// The byte order mark, by which spreadsheets recognise UTF-8.
pub(super) const BYTE_ORDER_MARK: &str = "\u{feff}";

/// The column that gets the students' points, and the number of points that the whole exercise is worth.
#[derive(Clone, Debug)]
pub(super) struct Target {
    pub(super) heading: String,
    /// The index of that column in the main table, or `None` if a new column has to be added.
    pub(super) column: Option<usize>,
    /// The points that a student gets for solving the whole exercise.
    pub(super) total: Points,
    /// The maximum points that the table itself states for the column, if any. It may differ from `total`.
    maximum: Option<Points>,
    /// True if the input is a Canvas quiz report, and the output is to be a file that Canvas's gradebook can
    /// import.
    converts_quiz: bool,
}

/// The layout of a table that the grader writes.
pub(super) struct Layout {
    pub(super) separator: char,
    /// The index of the heading among the rows.
    pub(super) heading: Option<usize>,
    /// The columns that the grader computes.
    pub(super) computed: Range<usize>,
    /// The computed columns that every output of this kind has.
    pub(super) always: Range<usize>,
}

impl Layout {
    /// Returns the layout of a table of our own, which ends with at least `count` computed columns.
    pub(super) fn computed_from(column: usize, count: usize) -> Self {
        Self {
            separator: ',',
            heading: Some(0),
            computed: column..usize::MAX,
            always: column..column + count,
        }
    }
}

impl Target {
    pub(super) fn new(
        class: &Class,
        exercise: &Lesson,
        options: &GradingOptions,
    ) -> Result<Self, ScenarioError> {
        let kind = class.main().map(|main| main.columns.kind);
        let is_canvas = matches!(
            kind,
            Some(TableKind::CanvasQuiz | TableKind::CanvasGradebook)
        );
        if options.canvas && !is_canvas {
            let reason = "none of the files is the “Student Analysis” report of a Canvas quiz";
            return Err(ScenarioError::new("canvas", reason));
        }
        let converts_quiz = options.canvas && kind == Some(TableKind::CanvasQuiz);
        let into = options
            .into
            .as_deref()
            .map(str::trim)
            .filter(|into| !into.is_empty());
        let heading = into.unwrap_or(if is_canvas { &exercise.title } else { "Points" });
        let main = class.main().filter(|_| !converts_quiz);
        let column = main.map_or(Ok(None), |main| {
            find_column(class, main, heading, into.is_some())
        })?;
        let maximum = main
            .zip(column)
            .and_then(|(main, column)| maximum(main, column));
        let stated = exercise
            .graded_tasks()
            .map(|(_, task)| task.points.unwrap_or(1));
        let total = match &options.points {
            Some(text) => Points::parse(text)
                .filter(|total| *total > Points::default())
                .ok_or_else(|| {
                    ScenarioError::new(
                        "points",
                        "write a number above 0 with at most two decimal places, such as 10 or 2.5",
                    )
                })?,
            None => maximum.unwrap_or_else(|| Points::whole(stated.sum())),
        };
        Ok(Self {
            heading: main.zip(column).map_or_else(
                || printed(heading),
                |(main, column)| main.table.column_name(column),
            ),
            column,
            total,
            maximum,
            converts_quiz,
        })
    }

    pub(super) fn marks<'a>(&self, class: &'a Class) -> Marks<'a> {
        Marks {
            main: class.main(),
            column: self.column,
        }
    }

    /// Returns the warnings that the teacher should read before importing the table.
    pub(super) fn warnings(&self, class: &Class, students: &[GradedStudent]) -> Vec<String> {
        let mut warnings = Vec::from_iter(self.marks(class).warning(&self.heading, students));
        let heading = &self.heading;
        let Some(main) = class.main() else {
            return warnings;
        };
        if let Some(maximum) = self.maximum.filter(|maximum| *maximum != self.total) {
            let (total, maximum) = (self.total.text('.'), maximum.text('.'));
            warnings.push(format!(
                "The exercise gives {total} points, but the table's maximum is {maximum}."
            ));
        }
        match (main.columns.kind, self.column) {
            (TableKind::CanvasQuiz, _) if !self.converts_quiz => warnings.push(
                "Canvas can't import a quiz report. Add the export of your gradebook to the files, or ask for \
                 Canvas's form (--canvas)."
                    .into(),
            ),
            (TableKind::MoodleWorksheet, None) => warnings.push(
                "The worksheet's column for the grade was not recognised, so no points are written. Choose that \
                 column (--into).".into(),
            ),
            (TableKind::MoodleWorksheet, Some(column)) if moodle::has_scale(&main.table, column) => warnings.push(
                "This assignment is graded on a scale, so Moodle will ignore the points. Set its grade type to \
                 “Point”, and download the worksheet again.".into(),
            ),
            (TableKind::CanvasGradebook, None) => warnings.push(format!(
                "The gradebook has no column “{heading}”, so Canvas will offer to create that assignment."
            )),
            _ => {}
        }
        if self.column.is_none() && !self.converts_quiz {
            let titled = main.table.columns_titled(heading);
            let fitting = titled.clear.iter().chain(&titled.similar);
            let names: Vec<String> = fitting
                .map(|column| main.table.column_name(*column))
                .collect();
            if !names.is_empty() {
                let names = printed(&names.join("” or “"));
                warnings.push(format!(
                    "The points are in a new column “{heading}”. If they belong in “{names}”, choose that column (--into)."
                ));
            }
        }
        let missing: Vec<_> = students
            .iter()
            .filter(|student| student.row.is_none())
            .collect();
        if !missing.is_empty() && main.columns.kind != TableKind::Other {
            warnings.push(format!(
                "Students who were not found in the table, and are left out of it: {}.",
                names(&missing)
            ));
        }
        warnings
    }

    /// Returns the table with the points, in UTF-8.
    pub(super) fn write(&self, class: &Class, students: &[GradedStudent]) -> String {
        match class.main() {
            Some(main) if self.converts_quiz => self.for_canvas(main, students),
            Some(main) => self.fill(class, main, students),
            None => self.new_table(students),
        }
    }

    /// Returns the layout of the table that [`write`](Self::write) returns.
    pub(super) fn layout(&self, class: &Class) -> Layout {
        let table = match class.main() {
            Some(_) if self.converts_quiz => return Layout::computed_from(CANVAS_COLUMNS.len(), 1),
            Some(main) => &main.table,
            None => return Layout::computed_from(1, 1 + NEW_COLUMNS.len()),
        };
        let added = table.width - usize::from(has_end_mark(table));
        let computed = match (self.column, table.heading) {
            (Some(column), _) => column..column + 1,
            (None, Some(_)) => added..added + 1,
            // Without a heading, an added column can't be distinguished from that of another homework.
            (None, None) => 0..0,
        };
        Layout {
            separator: table.separator,
            heading: table.heading,
            always: computed.clone(),
            computed,
        }
    }

    /// Returns the students of the table that [`write`](Self::write) returns. A student who is left out has no cells.
    pub(super) fn rows(&self, class: &Class, students: &[GradedStudent]) -> StudentRows {
        let Some(main) = class.main() else {
            return StudentRows::labelled(students.iter().map(|student| &student.label));
        };
        let students = students.iter().zip(&class.matched.students);
        let cells = students.map(|(student, matched)| match student.row {
            Some(row) if self.converts_quiz => {
                canvas_cells(&main.table, row).map(String::from).into()
            }
            Some(row) => main.table.rows[row].cells.clone(),
            None if main.columns.kind == TableKind::Other => {
                new_row(main, student, &matched.entries[0])
            }
            None => Vec::new(),
        });
        let mut rows = StudentRows::like(main, cells.collect());
        if self.converts_quiz {
            // `CANVAS_COLUMNS` begins with the name and three ids.
            rows.name = vec![0];
            rows.identifiers = vec![1, 2, 3];
        }
        rows
    }

    /// Returns the teacher's table with the points filled in, and with only one row for each student. All
    /// other cells keep their exact text, unless a student has written a formula or a control character there.
    fn fill(&self, class: &Class, main: &Source, students: &[GradedStudent]) -> String {
        let Source {
            table,
            columns,
            line_end,
            ..
        } = main;
        let separator = table.separator;
        let column = self.column.unwrap_or(table.width);
        let uses = |mark: char| {
            let mut cells = table.rows.iter().flat_map(|row| &row.cells);
            cells.any(|cell| cell.contains(mark) && Points::parse(cell).is_some())
        };
        // A spreadsheet that writes semicolons expects a decimal comma, and may read “2.5” as a date.
        let mark = if uses(',') || separator == ';' && !uses('.') {
            ','
        } else {
            '.'
        };
        let mut text = String::from(if main.is_plain_utf_8 {
            ""
        } else {
            BYTE_ORDER_MARK
        });
        let has_end_mark = has_end_mark(table);
        let mut add = |mut cells: Vec<String>, value: Option<String>| {
            // Moodle would ignore a new column.
            if let Some(value) = value
                .filter(|_| self.column.is_some() || columns.kind != TableKind::MoodleWorksheet)
            {
                cells.resize(cells.len().max(column + 1), String::new());
                cells[column] = cell(&value, separator);
                if has_end_mark && self.column.is_none() {
                    cells.swap(column - 1, column);
                }
            }
            text.extend([&cells.join(&separator.to_string()), *line_end]);
        };

        let by_row = students
            .iter()
            .filter_map(|student| Some((student.row?, student)));
        let by_row: BTreeMap<usize, &GradedStudent> = by_row.collect();
        let is_class_list = main.is_class_list();
        for (index, row) in table.rows.iter().enumerate() {
            let student = by_row.get(&index);
            // Drop a student's row that has no result of its own, because it is a further attempt by a
            // student who has another row.
            if row.is_student && student.is_none() {
                continue;
            }
            let is_title = table.heading.is_some_and(|heading| index < heading);
            let value = match student.and_then(|student| student.points) {
                Some(points) => Some(points.text(mark)),
                None if self.column.is_some() || is_title => None,
                None if table.heading == Some(index) => Some(self.heading.clone()),
                None if !row.is_student && row.is_points_possible() => Some(self.total.text(mark)),
                None => Some(String::new()),
            };
            let mut cells = row.raw.clone();
            for (column, raw) in cells.iter_mut().enumerate() {
                let is_students = !is_class_list
                    || columns.codes.contains(&column)
                    || columns.name.contains(&column);
                if is_students && is_harmful(row.cell(column)) {
                    *raw = cell(row.cell(column), separator);
                }
            }
            add(cells, value);
        }
        // Append the students who are missing from the table, unless it is a Moodle or Canvas table: those
        // can't import a student without a platform id.
        let others = students
            .iter()
            .zip(&class.matched.students)
            .filter(|(student, _)| student.row.is_none() && columns.kind == TableKind::Other);
        for (student, matched) in others {
            let mut cells = new_row(main, student, &matched.entries[0]);
            if has_end_mark {
                cells[table.width - 1] = "#".into();
            }
            let points = student.points.map(|points| points.text(mark));
            add(cells, Some(points.unwrap_or_default()));
        }
        text
    }

    /// Converts a Canvas quiz report to a table with the students' points that Canvas's gradebook can import.
    fn for_canvas(&self, quiz: &Source, students: &[GradedStudent]) -> String {
        let mut text = String::new();
        let mut add = |values: [&str; 5], points: &str| {
            text.push_str(&record(values.into_iter().chain([points])));
        };
        add(CANVAS_COLUMNS.map(|(heading, _)| heading), &self.heading);
        add(["Points Possible", "", "", "", ""], &self.total.text('.'));
        for student in students {
            if let Some(row) = student.row {
                add(canvas_cells(&quiz.table, row), &student.points_text());
            }
        }
        text
    }

    /// Returns a new table with each student's name, points, result, notes and code. It is used if the input
    /// has no table.
    fn new_table(&self, students: &[GradedStudent]) -> String {
        let mut text = String::from(BYTE_ORDER_MARK);
        text.push_str(&record(
            ["Name", &self.heading].into_iter().chain(NEW_COLUMNS),
        ));
        for student in students {
            let code = student.code.as_deref().unwrap_or_default();
            let notes = student.remarks().join("; ");
            text.push_str(&record([
                &student.label,
                &student.points_text(),
                &student.verdict(),
                &notes,
                code,
            ]));
        }
        text
    }
}

/// Returns the cells of a row of a quiz report that Canvas's import requires.
fn canvas_cells(quiz: &Table, row: usize) -> [&str; 5] {
    CANVAS_COLUMNS.map(|(_, source)| {
        let column = quiz.columns_among(source).next();
        column.map_or("", |column| quiz.rows[row].cell(column))
    })
}

/// True if each row ends with “#”, as in Brightspace. A new column has to come before that mark.
fn has_end_mark(table: &Table) -> bool {
    table.students().next().is_some()
        && table.students().all(|row| row.cell(table.width - 1) == "#")
}

/// Returns the cells for a student who is not in the main table. `entry` is their own row or first submission.
fn new_row(main: &Source, student: &GradedStudent, entry: &Entry) -> Vec<String> {
    let Source { table, columns, .. } = main;
    let mut cells = vec![String::new(); table.width];
    let mut numbers: Vec<String> = entry.number.likely().iter().map(u64::to_string).collect();
    if let ([only], [(_, written)]) = (&mut numbers[..], &entry.number.written()[..])
        && letters(written).is_some()
    {
        *only = printed(written);
    }
    let number = match &numbers[..] {
        [only] if student.number.is_empty() && !entry.is_submission() => only,
        _ => &student.number,
    };
    let is_named = !entry.is_submission() || columns.number.is_some() && !number.is_empty();
    let mut name = if is_named {
        &student.name
    } else {
        &student.label
    }
    .clone();
    // It is not known which of several numbers is the student number, so all go beside the name.
    if numbers.len() > 1 && number.is_empty() && !entry.is_submission() {
        for (_, written) in entry.number.written() {
            if !name.contains(written) {
                name.extend([", ", written]);
            }
        }
    }
    for (column, value) in [
        (columns.number, &**number),
        (columns.email, entry.email.as_deref().unwrap_or_default()),
        (columns.login, &entry.login),
    ] {
        match column {
            _ if value.is_empty() => {}
            Some(column) => cells[column] = cell(value, table.separator),
            // An identifier without a column goes beside the name, until one distinguishes the student from namesakes.
            None if cells.iter().all(String::is_empty)
                && name == student.name
                && !name.contains(value) =>
            {
                name.extend([", ", value]);
            }
            None => {}
        }
    }
    cells[columns.name.first().copied().unwrap_or(0)] = cell(&name, table.separator);
    cells
}

/// Returns the existing column for the points, or `None` if one has to be added. `is_chosen` is true if the
/// teacher has named the column. It is then an error if the column holds names, numbers or codes, or is
/// missing from a Moodle worksheet.
fn find_column(
    class: &Class,
    main: &Source,
    heading: &str,
    is_chosen: bool,
) -> Result<Option<usize>, ScenarioError> {
    let Source { table, columns, .. } = main;
    let is_moodle = columns.kind == TableKind::MoodleWorksheet;
    let column = match (is_chosen, columns.kind) {
        (false, TableKind::MoodleWorksheet) => moodle::grade_column(table),
        (false, TableKind::Other) => table.columns_among("points").next(),
        (true, _) if table.column(heading).is_none() => titled_column(table, heading)?,
        _ => table.column(heading),
    };
    let is_taken = |column: usize| {
        columns.name.contains(&column)
            || columns.codes.contains(&column)
            || columns.aliases.contains(&column)
            || [columns.number, columns.id, columns.email, columns.login].contains(&Some(column))
    };
    match column {
        // Refuse to add a column to a Moodle worksheet, because Moodle would silently ignore it.
        None if is_chosen && is_moodle => Err(class.no_column("into", heading)),
        Some(column) if is_taken(column) && is_chosen => {
            let reason = format!(
                "the column “{}” has the students' names, numbers or codes",
                printed(heading)
            );
            Err(ScenarioError::new("into", reason))
        }
        _ => Ok(column.filter(|column| !is_taken(*column))),
    }
}

/// Returns the one column that the title of an assignment clearly names. It is an error if it clearly names several.
fn titled_column(table: &Table, title: &str) -> Result<Option<usize>, ScenarioError> {
    let titled = table.columns_titled(title);
    let has_values = |column: usize| {
        table
            .students()
            .any(|row| row.cell(column).contains(char::is_alphanumeric))
    };
    match &titled.clear[..] {
        // A guess must not cost the teacher the values of another column.
        [column] if titled.qualified.contains(column) && has_values(*column) => Ok(None),
        [column] => Ok(Some(*column)),
        [] => Ok(None),
        several => {
            let names: Vec<String> = several
                .iter()
                .map(|column| table.column_name(*column))
                .collect();
            let reason = format!(
                "“{title}” fits several columns; which one gets the points: “{}”?",
                names.join("” or “")
            );
            Err(ScenarioError::new("into", printed(&reason)))
        }
    }
}

/// Returns the maximum number of points that a platform's table states for a column.
fn maximum(main: &Source, column: usize) -> Option<Points> {
    let Source { table, columns, .. } = main;
    let cell = if columns.kind == TableKind::MoodleWorksheet {
        table.students().next()?.cell(column + 1)
    } else {
        let has_maximums = |row: &&Row| {
            !row.is_student && row.cells != table.headings() && row.is_points_possible()
        };
        table.rows.iter().find(has_maximums)?.cell(column)
    };
    Points::parse(cell).filter(|maximum| *maximum > Points::default())
}

/// Returns the number of some students, and the first of their names.
fn names(students: &[&GradedStudent]) -> String {
    const NAMES_MAX: usize = 10;
    let names: Vec<&str> = students
        .iter()
        .take(NAMES_MAX)
        .map(|student| &*student.name)
        .collect();
    let more = if students.len() > NAMES_MAX {
        "; …"
    } else {
        ""
    };
    format!("{} ({}{more})", students.len(), names.join("; "))
}

/// True if a spreadsheet could run a value as a formula, or a terminal could act on it. A signed number is no formula,
/// and neither is the hyphen that Moodle writes into an empty cell.
fn is_harmful(value: &str) -> bool {
    let trimmed = value.trim();
    let mut after_signs = trimmed.trim_start_matches(['+', '-']).chars();
    let is_number =
        after_signs.all(|character| character.is_ascii_digit() || ".,% ".contains(character));
    value.contains(|character: char| character.is_control() && !"\t\r\n".contains(character))
        || !is_number && no_formula(trimmed) != printed(trimmed)
}

/// Escapes a value for a CSV cell, so that a spreadsheet neither runs it as a formula nor splits it into
/// several cells.
fn cell(value: &str, separator: char) -> String {
    let value = no_formula(value);
    if value.contains([separator, '"', ';']) {
        format!("\"{}\"", value.replace('"', "\"\""))
    } else {
        value
    }
}

fn record<'a>(values: impl IntoIterator<Item = &'a str>) -> String {
    let cells: Vec<String> = values.into_iter().map(|value| cell(value, ',')).collect();
    cells.join(",") + "\r\n"
}
