//! The results of a class, as text, as a table and as data.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use raftarium_input::plain::counted;
use raftarium_runs::lesson::{Lesson, Replayed};
use raftarium_sim::scenario::ScenarioError;
use raftarium_text::decimal_seconds;
use raftarium_text::printable::{no_formula, printed, record};
use serde::Serialize;

use super::class::{Class, Source};
use super::columns::{Columns, TableKind};
use super::earlier::{Earlier, StudentRows};
use super::gradebook::{BYTE_ORDER_MARK, Layout, Target};
use super::marker::Marker;
use super::marks::values_warning;
use super::points::Points;
use super::questions::{self, GradingQuestion};
use super::student::{GradeStatus, GradedStudent};
use super::table::Table;
use super::{GradingOptions, copies};

/// The results of a class, with one row for each student.
#[derive(Clone, Debug)]
pub struct Sheet {
    class: Class,
    target: Target,
    report: GradingReport,
    /// True if the teacher has set how many points the exercise is worth. The text output then shows the
    /// points awarded to each student.
    shows_points: bool,
    /// The warnings about files, student numbers, class lists and answers, which are a part of those in the report.
    input_warnings: Vec<String>,
}

/// The results of a class as data.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct GradingReport {
    /// The title of the exercise.
    exercise: String,
    /// True if each student has their own cluster.
    own_seed: bool,
    /// The number of graded tasks.
    tasks: usize,
    #[cfg_attr(target_family = "wasm", tsify(type = "number"))]
    points_max: Points,
    /// The number of students who have solved every task.
    solved: usize,
    columns: GradedColumns,
    warnings: Vec<String>,
    /// The lines that were taken for titles and headings.
    skipped: Vec<String>,
    students: Vec<GradedStudent>,
    /// The submissions whose owners the teacher decides, whether answered or open.
    questions: Vec<GradingQuestion>,
}

/// The columns that were used, by their names.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub(super) struct GradedColumns {
    /// The kind of the table that gets the points, if there is one.
    table: Option<TableKind>,
    /// The columns of all tables.
    all: Vec<String>,
    name: Vec<String>,
    number: Option<String>,
    code: Vec<String>,
    /// The column that gets the points.
    into: String,
}

impl Sheet {
    pub(super) fn of_class(
        exercise: &Lesson,
        class: Class,
        replayed: &BTreeMap<String, Replayed>,
        options: &GradingOptions,
        earlier: &Earlier,
    ) -> Result<Self, ScenarioError> {
        let target = Target::new(&class, exercise, options)?;
        let marker = Marker::new(exercise, &class, replayed, target.total);
        let mut students = marker.students();
        if exercise.own_seed {
            copies::mark_same_numbers(&mut students);
        } else {
            copies::mark_same_actions(&mut students, replayed);
        }
        for (position, mark) in &earlier.marks {
            students[*position].earlier_mark.clone_from(mark);
        }
        for (result, student) in students.iter_mut().zip(&class.matched.students) {
            result.note_doubts(student, &class.matched.students, target.total);
            target.marks(&class).keep_excused(result);
            result.enter(&student.entered, target.total);
        }
        let questions = class.matched.questions.iter();
        let questions = questions
            .map(|question| GradingQuestion::new(question, &marker, &mut students))
            .collect();
        let mut input_warnings = number_warnings(&class, &students, marker.doubts_numbers);
        let with_code = students.iter().filter(|student| student.code.is_some());
        if !exercise.own_seed && with_code.count() > 1 {
            input_warnings.push(
                "This exercise cannot reveal most copies: all students have one cluster, so honest codes can be equal."
                    .to_owned(),
            );
        }
        input_warnings.extend(class.warnings());
        input_warnings.extend(class.matched.unused.iter().map(|key| {
            format!(
                "An answer was not used, because “{}” fits no single submission or student.",
                printed(key)
            )
        }));
        input_warnings.extend(values_warning(
            "Marks of the earlier output are dropped",
            &earlier.dropped,
        ));
        input_warnings.extend(values_warning(
            "Values of the earlier output are not kept",
            &earlier.removed,
        ));
        let is_solved = |student: &&GradedStudent| student.status == GradeStatus::Solved;
        let report = GradingReport {
            exercise: exercise.title.clone(),
            own_seed: exercise.own_seed,
            tasks: exercise.graded_tasks().count(),
            points_max: target.total,
            solved: students.iter().filter(is_solved).count(),
            columns: used_columns(&class, &target),
            warnings: [input_warnings.clone(), target.warnings(&class, &students)].concat(),
            skipped: class.headings.clone(),
            students,
            questions,
        };
        Ok(Self {
            class,
            target,
            report,
            shows_points: options.points.is_some(),
            input_warnings,
        })
    }

    /// Returns the number of students who have solved every task, and the number of all students.
    pub fn solved(&self) -> (usize, usize) {
        (self.report.solved, self.report.students.len())
    }

    /// Returns a line for each student, and then the number of students who have solved the exercise.
    pub fn text(&self) -> String {
        let text = self.lines(&self.report.students.iter().collect::<Vec<_>>());
        text + &self.remarks() + &self.summary()
    }

    /// Returns the results as comma-separated values. If every student has a row in the main input table,
    /// that table's columns come first. Otherwise the first column has the student's label.
    pub fn csv(&self) -> String {
        self.results_table(false)
    }

    /// Returns the [table of results](Self::csv) with each student's points and files, and with the open questions.
    pub fn details(&self) -> String {
        self.results_table(true)
    }

    /// Lists the open questions. The text is empty if there are none.
    pub fn questions(&self) -> String {
        questions::text(&self.open())
    }

    /// Lists the unused rows, the open questions and the warnings, for which the [table](Self::csv) has no room.
    pub fn remarks(&self) -> String {
        self.remarks_with(&self.input_warnings)
    }

    pub(super) fn csv_layout(&self) -> Layout {
        /// The number of columns from “solved” to the seed.
        const USUAL_COLUMNS: usize = 6;
        let first = self.complete_table().map_or(1, |table| table.width);
        Layout::computed_from(first, USUAL_COLUMNS)
    }

    pub(super) fn gradebook_layout(&self) -> Layout {
        self.target.layout(&self.class)
    }

    pub(super) fn csv_rows(&self) -> StudentRows {
        let students = self.report.students.iter();
        let Some((main, table)) = self.class.main().zip(self.complete_table()) else {
            return StudentRows::labelled(students.map(|student| &student.label));
        };
        let rows = students.filter_map(|student| student.row);
        StudentRows::like(
            main,
            rows.map(|row| table.rows[row].cells.clone()).collect(),
        )
    }

    pub(super) fn gradebook_rows(&self) -> StudentRows {
        self.target.rows(&self.class, &self.report.students)
    }

    /// True if the gradebook would drop a mark that the earlier output has for the student at this position.
    pub(super) fn would_drop(&self, student: usize, mark: &str) -> bool {
        let marks = self.target.marks(&self.class);
        marks.would_drop(&self.report.students[student], mark)
    }

    /// Describes each mark of the earlier output that the gradebook changes, and those of the input if `with_input` is true.
    pub(super) fn changed_marks(&self, with_input: bool) -> Vec<String> {
        let marks = self.target.marks(&self.class);
        marks.replaced(&self.report.students, with_input)
    }

    /// Returns the main input table, if every student has a row in it.
    fn complete_table(&self) -> Option<&Table> {
        let main = self.class.main()?;
        let mut students = self.report.students.iter();
        students
            .all(|student| student.row.is_some())
            .then_some(&main.table)
    }

    fn open(&self) -> Vec<&GradingQuestion> {
        let questions = self.report.questions.iter();
        questions
            .filter(|question| question.answer.is_none())
            .collect()
    }

    fn results_table(&self, is_detailed: bool) -> String {
        let GradingReport {
            students,
            own_seed,
            tasks,
            ..
        } = &self.report;
        let table = self.complete_table();
        let has_notes = students.iter().any(|student| !student.notes.is_empty());
        let mut text = String::from(BYTE_ORDER_MARK);
        let mut add = |own: &[String], values: [&str; 10]| {
            let mut all = own.to_vec();
            all.resize(table.map_or(1, |table| table.width), String::new());
            let is_shown = [
                true,
                true,
                true,
                true,
                true,
                true,
                *tasks > 1,
                has_notes,
                is_detailed,
                is_detailed,
            ];
            let shown = values
                .iter()
                .zip(is_shown)
                .filter(|(_, is_shown)| *is_shown);
            all.extend(shown.map(|(value, _)| (*value).to_owned()));
            // Escape every value that a spreadsheet could run as a formula, except a lone hyphen. Moodle
            // writes that for a missing date, and it is no formula.
            for value in all.iter_mut().filter(|value| *value != "-") {
                *value = no_formula(value);
            }
            record(&all, &mut text);
        };
        let [same, seed] = if *own_seed {
            ["the same number as", "number"]
        } else {
            ["the same as", "seed"]
        };
        let who = ["who".to_owned()];
        let headings = [
            "solved",
            "seconds",
            "actions",
            "why not",
            same,
            seed,
            "tasks solved",
            "notes",
            "points",
            "handed in",
        ];
        add(table.map_or(&who[..], |table| table.headings()), headings);
        for student in students {
            let is_solved = student.status == GradeStatus::Solved;
            let counted = || student.tasks.iter().filter(|_| is_solved);
            let number = |number: Option<u64>| number.map_or_default(|number| number.to_string());
            let at = counted()
                .filter_map(|task| task.at_us)
                .max()
                .map_or_default(decimal_seconds);
            let row = table
                .zip(student.row)
                .map(|(table, row)| &table.rows[row].cells[..]);
            let values = [
                if is_solved { "yes" } else { "no" },
                &at,
                &number(
                    counted()
                        .filter_map(|task| task.actions)
                        .reduce(|sum, actions| sum + actions),
                ),
                &student.why,
                student.same_as.as_deref().unwrap_or_default(),
                &number(student.seed),
                &student.solved_tasks().to_string(),
                &student.notes.join("; "),
                &student.points_text(),
                &student.paths(),
            ];
            add(row.unwrap_or(std::slice::from_ref(&student.label)), values);
        }
        for GradingQuestion {
            submission, why, ..
        } in self.open().into_iter().filter(|_| is_detailed)
        {
            let (why, paths) = (format!("open question: {why}"), submission.paths());
            add(
                std::slice::from_ref(&submission.label),
                ["", "", "", &why, "", "", "", "", "", &paths],
            );
        }
        text
    }

    /// Returns the teacher's table with the points filled in.
    pub fn gradebook(&self) -> String {
        self.target.write(&self.class, &self.report.students)
    }

    /// Returns the text that accompanies the [gradebook](Self::gradebook): the students to look at, and the warnings.
    pub fn review(&self) -> String {
        let students = self.report.students.iter();
        let marked: Vec<_> = students.filter(|student| student.needs_review).collect();
        let mut text = String::new();
        if !marked.is_empty() {
            let _ = writeln!(
                text,
                "Look at {} before you publish the grades:",
                counted(marked.len(), "student")
            );
        }
        let mut warnings = self.report.warnings.clone();
        let empty = self
            .report
            .students
            .iter()
            .filter(|student| student.points.is_none())
            .count();
        if empty > 0 {
            warnings.push(format!(
                "No points were written for {}.",
                counted(empty, "student")
            ));
        }
        text + &self.lines(&marked) + &self.remarks_with(&warnings) + &self.summary()
    }

    /// Returns the results as data.
    pub fn report(&self) -> &GradingReport {
        &self.report
    }

    fn lines(&self, students: &[&GradedStudent]) -> String {
        let widths = students.iter().map(|student| student.label.chars().count());
        let width = widths.max().unwrap_or(0).min(60);
        let mut text = String::new();
        for student in students {
            let _ = write!(text, "{:width$}  ", student.label);
            if let Some(points) = student
                .points
                .filter(|_| self.shows_points || !student.entered_as.is_empty())
            {
                let _ = write!(
                    text,
                    "{} of {} points  ",
                    points.text('.'),
                    self.target.total.text('.')
                );
            }
            // Print the number only if the code's tasks were graded. Otherwise any wrong number is already
            // part of the verdict.
            if let Some(seed) = student
                .seed
                .filter(|_| self.report.own_seed && !student.tasks.is_empty())
            {
                let _ = write!(text, "with the number {seed}  ");
            }
            text.push_str(&student.verdict());
            for remark in student.remarks() {
                let _ = write!(text, " ({remark})");
            }
            text.push('\n');
        }
        text
    }

    fn remarks_with(&self, warnings: &[String]) -> String {
        let mut text = String::new();
        for heading in &self.class.headings {
            let _ = writeln!(text, "(treated as a heading: {heading})");
        }
        text.push_str(&self.questions());
        for warning in warnings {
            text.extend([warning, "\n"]);
        }
        text
    }

    fn summary(&self) -> String {
        let (solved, all) = self.solved();
        summary(solved, all)
    }
}

/// Returns the last line of the results as text.
pub(super) fn summary(solved: usize, all: usize) -> String {
    format!("{solved} of {all} solved it\n")
}

impl GradedStudent {
    fn paths(&self) -> String {
        let mut paths: Vec<&str> = self
            .handed_in
            .iter()
            .map(|submission| &*submission.path)
            .collect();
        paths.dedup();
        paths.join("; ")
    }

    /// Returns the student's notes, followed by a remark that names another student with the same number or
    /// actions, if there is one.
    pub(super) fn remarks(&self) -> Vec<String> {
        let same = if self.number_confirmed.is_some() {
            "same number"
        } else {
            "same"
        };
        let same = self
            .same_as
            .iter()
            .map(|other| format!("the {same} as {other}"));
        self.notes.iter().cloned().chain(same).collect()
    }

    /// Returns the points awarded to the student as text, which is empty if the points were left open.
    pub(super) fn points_text(&self) -> String {
        self.points.map_or_default(|points| points.text('.'))
    }
}

fn number_warnings(class: &Class, students: &[GradedStudent], doubts_numbers: bool) -> Vec<String> {
    let unchecked = |student: &&GradedStudent| {
        student.number_confirmed == Some(false) && !student.tasks.is_empty()
    };
    let unchecked = students.iter().filter(unchecked).count();
    let has_column = class
        .tables
        .iter()
        .any(|source| source.columns.number.is_some());
    let mut warnings = Vec::new();
    let mut numbers = class
        .matched
        .students
        .iter()
        .map(|student| &student.entries[0].number);
    if let Some(rounded) = numbers.find(|number| {
        number.cell().to_ascii_uppercase().contains("E+") && number.likely().is_empty()
    }) {
        warnings.push(format!("A spreadsheet has rounded student numbers such as “{}”. Export the table again with all digits.", rounded.cell()));
    }
    if doubts_numbers {
        warnings.push(
            "Hardly any code was made with its student's number, so these codes are not graded. Is this the number \
             that the students were asked for?"
                .to_owned(),
        );
    }
    if unchecked > 0 {
        let advice = match class.main() {
            _ if has_column => "",
            None => " Add a table with the students' names and numbers.",
            Some(main) if main.table.heading.is_none() => {
                " Add a header row with “Student number” to the table, or choose that column (--number)."
            }
            Some(_) => " Choose the column with the student numbers (--number).",
        };
        warnings.push(format!(
            "The student number could not be checked for {}.{advice}",
            counted(unchecked, "student")
        ));
    }
    warnings
}

fn used_columns(class: &Class, target: &Target) -> GradedColumns {
    let names = |used: &dyn Fn(&Columns) -> Vec<usize>| {
        let of_table = |Source { table, columns, .. }: &Source| -> Vec<String> {
            used(columns)
                .into_iter()
                .map(|column| table.column_name(column))
                .collect()
        };
        class
            .tables
            .iter()
            .map(of_table)
            .find(|names| !names.is_empty())
            .unwrap_or_default()
    };
    GradedColumns {
        table: class.main().map(|main| main.columns.kind),
        all: class.column_names(),
        name: names(&|columns| columns.name.clone()),
        number: names(&|columns| columns.number.into_iter().collect()).pop(),
        code: names(&|columns| columns.codes.clone()),
        into: target.heading.clone(),
    }
}
