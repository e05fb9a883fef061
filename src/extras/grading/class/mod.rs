//! Reads all files as one class: decides which are tables, lists or students' own files, and matches their entries.

mod bare;
mod garbled;
mod sheets;
mod source;

use std::collections::{BTreeMap, BTreeSet};

use raftarium_runs::lesson::Lesson;
use raftarium_sim::scenario::ScenarioError;
use raftarium_text::printable::printed;

pub(super) use self::source::Source;
use super::columns::{Columns, Evidence, TableKind};
use super::entry::Entry;
use super::files::{Document, Documents, is_mail, without_extension};
use super::lines::{self, Line};
use super::matching::{Answers, Doubt, Matched, Matcher};
use super::table::Table;
use super::{GradingOptions, codes, folders, list};

/// Everything that was handed in.
#[derive(Clone, Debug, Default)]
pub(super) struct Class {
    /// All input tables. The points are written into the first one. Tables without hand-in codes, such as a
    /// gradebook, are sorted first.
    pub(super) tables: Vec<Source>,
    pub(super) matched: Matched,
    /// The lines that were taken for titles and headings.
    pub(super) headings: Vec<String>,
    /// The warnings about unused files and sheets.
    file_warnings: Vec<String>,
}

impl Class {
    pub(super) fn read(
        files: &Documents,
        exercise: &Lesson,
        options: &GradingOptions,
        answers: &Answers,
    ) -> Result<Self, ScenarioError> {
        let mut class = Self {
            file_warnings: files.warnings(),
            ..Self::default()
        };
        // A single file has no other with which its columns could be compared.
        let evidence = Evidence::of_submissions(
            if files.list.len() > 1 {
                &files.list
            } else {
                &[]
            },
            exercise,
            options,
        );
        let documents =
            &sheets::select(&files.list, &evidence, options, &mut class.file_warnings)[..];
        let mut others = class.take_tables(documents, options);
        let paths: Vec<&str> = others
            .iter()
            .map(|document| without_extension(&document.path))
            .collect();
        // The tables help to distinguish a student's file from a list, which may turn out to be another table.
        let (matcher, _) = class.match_tables(exercise, &evidence, &paths);
        others.retain(|document| {
            let cause = cause_to_leave_out(document)
                .filter(|_| !matcher.recognizes(without_extension(&document.path)));
            class
                .file_warnings
                .extend(cause.map(|cause| format!("{} was not used: {cause}.", document.title())));
            cause.is_none()
        });
        let bare = class.take_bare_lists(&mut others, &matcher, answers, exercise);
        let (lines, files) = class.take_lists(&others, &matcher, documents.len(), options);
        garbled::refuse_lists(documents, &files, &matcher)?;
        class.keep_positions_from_forms(options);
        class.check_columns(options)?;
        let (matcher, mut submissions) = class.match_tables(exercise, &evidence, &paths);
        let others = lines.into_iter().chain(folders::read(&files, &matcher));
        submissions.extend(others.map(|entry| completed(entry, exercise)));
        submissions.extend(bare);
        class.matched = matcher.finish(submissions, answers);
        if class.codes().next().is_none() {
            let place = match (&options.code, documents) {
                (
                    _,
                    [
                        Document {
                            unread: Some(unread),
                            ..
                        },
                    ],
                ) => return Err(ScenarioError::new("codes", unread.to_string())),
                (Some(_), _) => "this column",
                (None, [_]) => "this text",
                (None, _) => "these files",
            };
            let reason = format!("there is no code in {place}: a code begins with “run.1.”");
            // The codes may be on a sheet that was left out.
            let reason = match &class.file_warnings[..] {
                [] => reason,
                warnings => format!("{reason} ({})", warnings.join(" ")),
            };
            let option = if options.code.is_some() {
                "code"
            } else {
                "codes"
            };
            return Err(ScenarioError::new(option, reason));
        }
        Ok(class)
    }

    /// Returns the codes of all submissions.
    pub(super) fn codes(&self) -> impl Iterator<Item = &String> {
        let counted = self
            .matched
            .students
            .iter()
            .flat_map(|student| &student.entries);
        let asked = self
            .matched
            .questions
            .iter()
            .flat_map(|question| &question.entries);
        counted.chain(asked).flat_map(|entry| &entry.codes)
    }

    /// Returns the table that gets the points.
    pub(super) fn main(&self) -> Option<&Source> {
        self.tables.first()
    }

    /// Returns the names of the columns of all tables.
    pub(super) fn column_names(&self) -> Vec<String> {
        let mut seen = BTreeSet::new();
        let tables = self.tables.iter().map(|source| &source.table);
        let names =
            tables.flat_map(|table| (0..table.width).map(|column| table.column_name(column)));
        names.filter(|name| seen.insert(name.clone())).collect()
    }

    /// Adds the documents that are certainly the teacher's tables, and returns the others.
    fn take_tables<'a>(
        &mut self,
        documents: &[&'a Document],
        options: &GradingOptions,
    ) -> Vec<&'a Document> {
        let is_alone = matches!(documents, [only] if !only.in_folder);
        let mut others = Vec::new();
        for &document in documents {
            let may_be_table =
                (is_alone || !folders::is_submission(document)) && !is_exercise_file(document);
            match may_be_table
                .then(|| class_table(document, documents, options))
                .flatten()
            {
                Some(table) if !may_be_a_students(&table, options) => {
                    self.add_table(document, table, options);
                }
                _ => others.push(document),
            }
        }
        others
    }

    /// Finds the tables that have no code, but answers under a heading that has the codes in another table.
    fn find_forms_without_codes(&mut self) {
        let mut questions = BTreeSet::new();
        for Source { table, columns, .. } in &self.tables {
            // One student may have pasted a code into the wrong field, so take the column with the most codes.
            let count = |column: &&usize| {
                table
                    .students()
                    .filter(|row| codes::starts(row.cell(**column)).next().is_some())
                    .count()
            };
            let column = columns
                .codes
                .iter()
                .max_by_key(count)
                .filter(|_| table.has_codes());
            questions.extend(
                column
                    .and_then(|column| table.headings().get(*column))
                    .cloned(),
            );
        }
        for source in &mut self.tables {
            if !source.is_importable()
                && !source.has_answers()
                && let Some(column) = questions
                    .iter()
                    .find_map(|question| source.answers_to(question))
            {
                source.columns.codes = vec![column];
                source.is_form_without_codes = true;
            }
        }
    }

    /// Returns the warnings about the files. They name the tables that were taken for class lists only because they have
    /// no codes, if there is a reason for doubt: there are several lists, or a student in another table is unknown.
    pub(super) fn warnings(&self) -> Vec<String> {
        let lists = || self.tables.iter().filter(|source| source.is_class_list());
        let lacks_student = self.matched.questions.iter().any(|question| {
            question.doubt == Some(Doubt::Unknown)
                && question.answer.is_none()
                && !question.entries[0].is_file()
        });
        let is_doubtful = lists().count() > 1 || self.tables.len() > 1 && lacks_student;
        let warning = |source: &Source| {
            let title = &source.title;
            format!(
                "{title} has no codes, so it was read as a class list. If it is none, leave it out."
            )
        };
        let joined = self.matched.joined_by_name.iter().map(|title| {
            format!(
                "{title} shares no identifier with the class lists before it, but has mostly the same names. \
                 Rows with the same name were taken for one student."
            )
        });
        lists()
            .filter(|source| is_doubtful && !source.is_importable())
            .map(warning)
            .chain(joined)
            .chain(lists().filter_map(Source::side_by_side_warning))
            .chain(self.file_warnings.iter().cloned())
            .collect()
    }

    /// Compares the columns of the class lists with the submissions, and then those of the forms with the lists.
    fn find_columns_by_content(&mut self, submissions: &Evidence) {
        let count = self
            .tables
            .iter()
            .filter(|source| source.is_class_list())
            .count();
        let mut lists = Evidence::default();
        // The lists are sorted first.
        for source in &mut self.tables {
            if !source.is_class_list() {
                source.columns.complete_form(&source.table, &lists);
                continue;
            }
            if !source.has_answers() {
                source
                    .columns
                    .complete_list(&source.table, submissions, count);
            }
            lists.add_table(&source.table, &source.columns);
        }
    }

    /// Returns a matcher for the students in the tables, and the submissions in all tables but the main one.
    fn match_tables(
        &mut self,
        exercise: &Lesson,
        submissions: &Evidence,
        paths: &[&str],
    ) -> (Matcher, Vec<Entry>) {
        self.find_forms_without_codes();
        self.tables.sort_by_key(|source| {
            (
                source.has_answers(),
                !source.is_importable(),
                source.is_form_without_codes,
            )
        });
        self.find_columns_by_content(submissions);
        let rows = self.main().map(|main| main.entries(true, exercise));
        let has_list = self.main().is_some_and(Source::is_class_list);
        let mut matcher = Matcher::new(rows.unwrap_or_default(), has_list, paths);
        let mut submissions = Vec::new();
        for source in self.tables.iter().skip(1) {
            let mut rows = source.entries(false, exercise);
            if source.is_class_list() {
                matcher.add_list(&rows, &source.title, paths);
                rows.retain(Entry::is_submission);
            }
            submissions.append(&mut rows);
        }
        (matcher, submissions)
    }

    /// Reads the documents that are lists or mails. Returns their entries, and the documents that are students' own
    /// files. `all` is the number of documents including the tables.
    fn take_lists<'a>(
        &mut self,
        documents: &[&'a Document],
        matcher: &Matcher,
        all: usize,
        options: &GradingOptions,
    ) -> (Vec<Entry>, Vec<&'a Document>) {
        // A student's file may also have a few codes, each with a remark such as “Task 1” that looks like a name.
        // Unlike names, the same remarks recur in other files.
        let labels: Vec<Vec<String>> = documents
            .iter()
            .map(|document| code_labels(&document.text))
            .collect();
        let mut uses: BTreeMap<String, usize> = BTreeMap::new();
        for labels in &labels {
            *uses.entry(labels.concat()).or_default() += 1;
        }
        let lists = labels.iter().filter(|labels| labels.len() > 1).count();
        let names_min = match documents {
            [only] if !only.in_folder => usize::from(all > 1),
            _ if 2 * lists > documents.len() => 2,
            _ => 4,
        };
        let (mut entries, mut files) = (Vec::new(), Vec::new());
        for (document, labels) in documents.iter().zip(&labels) {
            let is_mail = is_mail(&document.path);
            let is_own = names_min > 0
                && (folders::is_submission(document) || labels.is_empty() && !is_mail);
            if is_own || document.unread.is_some() {
                files.push(*document);
                continue;
            }
            let lines = lines::split(&document.text);
            let list = list::read(&lines);
            let has_names = class_table(document, &[], options).is_some()
                || document.sheet.is_some() && !document.in_folder
                || labels.len() >= names_min && uses[&labels.concat()] == 1
                || !document.in_folder && labels.iter().all(|label| matcher.recognizes(label));
            let is_list = is_mail && !list.entries.is_empty()
                || matcher.are_of_several(&list.entries)
                || has_names && !matcher.recognizes(without_extension(&document.path));
            if !is_list {
                files.push(*document);
            } else if let Some(table) = Table::read(&lines).filter(|_| !is_mail) {
                self.add_table(document, table, options);
            } else {
                entries.extend(list.entries.into_iter().map(|entry| Entry {
                    path: printed(&document.path),
                    ..entry
                }));
                self.headings.extend(list.headings);
            }
        }
        (entries, files)
    }

    /// Adds a table. One with the same headings as an earlier table continues that table.
    fn add_table(&mut self, document: &Document, mut table: Table, options: &GradingOptions) {
        for (index, row) in table.rows.iter_mut().enumerate() {
            row.path = printed(&document.path);
            let is_plain_heading = table.heading == Some(index) && row.heading_cells() > 1;
            if !row.is_student && !row.line.is_blank() && !is_plain_heading {
                self.headings.push(row.line.label());
            }
        }
        let is_same = |source: &&mut Source| {
            source.table.separator == table.separator
                && source.table.headings() == table.headings()
                && !source.is_repeated_in(&table)
                && (table.heading.is_some() || source.table.has_codes() == table.has_codes())
        };
        if let Some(source) = self.tables.iter_mut().find(is_same) {
            // Without a byte order mark, a spreadsheet would garble the names that were in another encoding.
            source.is_plain_utf_8 &= document.is_plain_utf_8 || document.text.is_ascii();
            source.table.rows.extend(table.students().cloned());
            source.table.width = source.table.width.max(table.width);
            source.columns = Columns::new(&source.table, options);
            return;
        }
        // Detect the line ending after the first row only, because a quoted cell may contain other line
        // endings.
        let text = document.text.trim_start_matches(['\r', '\n']);
        let rest = text.get(table.rows[0].line.raw.len()..).unwrap_or_default();
        let line_end = ["\r\n", "\r"].into_iter().find(|end| rest.starts_with(end));
        self.tables.push(Source {
            columns: Columns::new(&table, options),
            table,
            line_end: line_end.unwrap_or("\n"),
            is_plain_utf_8: document.is_plain_utf_8,
            is_form_without_codes: false,
            title: document.title(),
        });
    }

    /// Guesses a form's names and numbers if the chosen position is meant for a class list without headings, whose
    /// columns can be named in no other way.
    fn keep_positions_from_forms(&mut self, options: &GradingOptions) {
        let unless_of_list = |option: &Option<String>| {
            let name = option.as_ref()?;
            let is_of_list = self.tables.iter().any(|source| {
                source.is_class_list()
                    && source.table.heading.is_none()
                    && source.table.column(name).is_some()
            });
            (!is_of_list).then(|| name.clone())
        };
        let for_forms = GradingOptions {
            name: unless_of_list(&options.name),
            number: unless_of_list(&options.number),
            ..options.clone()
        };
        if for_forms.name == options.name && for_forms.number == options.number {
            return;
        }
        for Source { table, columns, .. } in &mut self.tables {
            if table.heading.is_some() && table.has_codes() {
                *columns = Columns::new(table, &for_forms);
            }
        }
    }

    /// Checks that the name, number and code columns exist, if the teacher has named them. Also fails if the
    /// chosen number column is the one with the codes.
    fn check_columns(&self, options: &GradingOptions) -> Result<(), ScenarioError> {
        let named = [
            ("name", &options.name),
            ("number", &options.number),
            ("code", &options.code),
        ];
        for (option, name) in named {
            let Some(name) = name.as_deref().filter(|name| !name.is_empty()) else {
                continue;
            };
            if !self
                .tables
                .iter()
                .any(|source| source.table.column(name).is_some())
            {
                return Err(self.no_column(option, name));
            }
        }
        let has_answers = |source: &Source| {
            source
                .columns
                .number
                .is_some_and(|number| source.columns.codes == [number])
        };
        if options.number.is_some() && self.tables.iter().any(has_answers) {
            let reason = "this column has the students' answers, so a number in it proves nothing";
            return Err(ScenarioError::new("number", reason));
        }
        Ok(())
    }

    /// Returns the error for an option that names a missing column.
    pub(super) fn no_column(&self, option: &str, name: &str) -> ScenarioError {
        let reason = if self.tables.is_empty() {
            format!("there is no column “{name}”, because none of the files is a table")
        } else {
            let names = self.column_names().join("”, “");
            format!("no single column is called “{name}”; the columns are “{names}”")
        };
        ScenarioError::new(option, printed(&reason))
    }
}

/// Adds the key and the seeds to an entry.
fn completed(mut entry: Entry, exercise: &Lesson) -> Entry {
    if !entry.is_file() {
        entry.key = entry.row_key();
    }
    if exercise.own_seed {
        entry.seeds = codes::seeds(&entry.codes);
    }
    entry
}

/// Returns the document as a table if it is a class list, or a table with a heading and the codes of a class.
/// Returns `None` if it may be one student's own file.
fn class_table(document: &Document, all: &[&Document], options: &GradingOptions) -> Option<Table> {
    let is_table = document.is_table;
    let has_codes = codes::starts(&document.text).next().is_some();
    let folder = &document.path[..document.path.rfind('/').map_or(0, |at| at + 1)];
    let is_on_top =
        || !document.in_folder || all.iter().all(|other| other.path.starts_with(folder));
    if !is_table && (has_codes || document.in_folder) {
        return None;
    }
    let lines = lines::split(&document.text);
    let table = Table::read(&lines);
    if is_table && !document.in_folder && !has_codes {
        let table = table.or_else(|| Table::of_one_column(&lines));
        return table
            .filter(|table| table.students().count() > usize::from(table.heading.is_none()));
    }
    let table = table.filter(|table| table.heading.is_some())?;
    let columns = Columns::new(&table, options);
    // Any other table without codes may be a student's own data, unless it lists students and is beside or above
    // all other files.
    let is_list = columns.lists_students(&table) && is_on_top();
    let is_teachers = is_list
        || table.has_codes()
        || columns.kind != TableKind::Other
        || is_table && !document.in_folder;
    (is_teachers && table.students().count() > usize::from(document.in_folder)).then_some(table)
}

/// True if a table has codes, but no column that identifies students. Its path may then name its owner.
fn may_be_a_students(table: &Table, options: &GradingOptions) -> bool {
    let Columns {
        has_names,
        number,
        email,
        id,
        ..
    } = Columns::new(table, options);
    table.has_codes() && !has_names && number.or(email).or(id).is_none()
}

/// Returns the different texts next to codes, either in the code's line or in the line above it.
fn code_labels(text: &str) -> Vec<String> {
    if codes::starts(text).next().is_none() {
        return Vec::new();
    }
    let lines = lines::split(text);
    let mut names = BTreeSet::new();
    for (index, line) in lines.iter().enumerate().filter(|(_, line)| line.has_code()) {
        let above = index.checked_sub(1).map(|above| &lines[above]);
        let own = Some(line.label()).filter(|label| !label.is_empty());
        names.extend(own.or_else(|| above.filter(|above| !above.has_code()).map(Line::label)));
    }
    names.into_iter().collect()
}

/// Returns the reason why a document that was not taken for a table is no submission either, if there is one.
fn cause_to_leave_out(document: &Document) -> Option<&'static str> {
    let is_empty_table = document.is_table
        && !document.in_folder
        && !folders::is_submission(document)
        && codes::starts(&document.text).next().is_none();
    if is_exercise_file(document) {
        Some("it is an exercise")
    } else {
        is_empty_table.then_some("it has no codes, and too few rows for a class list")
    }
}

/// True if the document is the exercise itself, which the teacher may have left among the students' files.
fn is_exercise_file(document: &Document) -> bool {
    let text = &document.text;
    text.trim_start().starts_with('{')
        && Lesson::from_json(text).is_ok()
        && !folders::is_submission(document)
}
