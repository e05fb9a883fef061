//! `raftarium grade`: grades the codes that students have handed in.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use clap::{ArgGroup, Args};
use raftarium_grading::{Grading, GradingOptions, ResultsFormat};
use raftarium_runs::entrance::InputKind;
use raftarium_runs::lesson::Lesson;
use raftarium_sim::scenario::ScenarioError;

use super::input::Input;
use super::output::{Existing, Force, Output, Refusal};
use super::{CliError, Exit, files};

#[derive(Args)]
#[command(group(ArgGroup::new("total").args(["points", "answers"]).multiple(true)))]
pub(super) struct Options {
    /// A table from a learning platform, a list with a name and a code on each line, or a folder or zip archive with
    /// the students' files. `-` is the standard input.
    #[arg(required = true, value_name = "FILE-OR-FOLDER")]
    codes: Vec<PathBuf>,
    /// The exercise: its file, or the link to it.
    #[arg(long, value_name = "FILE")]
    exercise: PathBuf,
    /// The column with the student numbers, by its heading or its position.
    #[arg(long, value_name = "COLUMN")]
    number: Option<String>,
    /// The column with the students' names.
    #[arg(long, value_name = "COLUMN")]
    name: Option<String>,
    /// The column with the codes. By default, every column with a student's code is read.
    #[arg(long, value_name = "COLUMN")]
    code: Option<String>,
    /// The points for the whole exercise.
    #[arg(long, value_name = "N")]
    points: Option<String>,
    /// Print the table with the points in the column that this text names. A missing column is added.
    #[arg(long, value_name = "COLUMN", requires = "total")]
    into: Option<String>,
    /// Print a Canvas quiz report as a file for Canvas's gradebook. `--into` names the assignment.
    #[arg(long, requires = "into")]
    canvas: bool,
    /// Your answers to open questions, your own points, and options. The page “For teachers” saves this file.
    #[arg(long, value_name = "FILE")]
    answers: Option<PathBuf>,
    /// Print a table as comma-separated values.
    #[arg(long)]
    csv: bool,
    /// Print the results as JSON.
    #[arg(long, conflicts_with = "csv")]
    json: bool,
    /// Write the output to this file, in UTF-8.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    #[command(flatten)]
    force: Force,
}

pub(super) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    let mut exercise = Input::open(&options.exercise, &[InputKind::Exercise])?;
    let text = exercise.text(Lesson::JSON_BYTES_MAX)?;
    let grading = Lesson::read(&text).and_then(|exercise| Grading::new(&exercise));
    let mut grading = grading.map_err(|error| exercise.error(error))?;
    let mut read = Inputs {
        paths: options
            .answers
            .iter()
            .chain([&options.exercise])
            .cloned()
            .collect(),
        first: None,
    };
    for path in &options.codes {
        add(&mut grading, path, false, &mut read)?;
    }
    let answers = options.answers.as_ref();
    let mut answers = answers
        .map(|file| Input::open(file, &[InputKind::Answers]))
        .transpose()?;
    let choices = GradingOptions {
        name: options.name.clone(),
        number: options.number.clone(),
        code: options.code.clone(),
        points: options.points.clone(),
        into: options.into.clone(),
        canvas: options.canvas,
        answers: answers
            .as_mut()
            .map(|input| input.text(raftarium_grading::ANSWERS_BYTES_MAX))
            .transpose()?,
    };
    let faulty = |error: ScenarioError| match (&*error.path, &read.first) {
        ("codes", Some(first)) if !options.codes[0].is_dir() => first.error(error.fault),
        ("codes", _) => CliError::file(&options.codes[0], error.fault),
        (option, _) => (answers.as_ref().and_then(Input::misplaced))
            .filter(|_| option == "answers")
            .unwrap_or_else(|| CliError::option(&format!("--{option}"), error.fault)),
    };
    grading.prepare(choices).map_err(faulty)?;
    let format = grading.format(options.csv, options.json);
    let may_replace = |old: &Existing| {
        let text = |path: &PathBuf| path.to_string_lossy().into_owned();
        let read_as: Vec<String> = old.read_as.iter().map(text).collect();
        let checked = grading.may_replace(format, &read_as, &old.bytes);
        checked.map_err(|reason| Refusal {
            reason: reason.text,
            is_final: reason.is_final,
        })
    };
    let output = options.out.as_ref();
    let output = output
        .map(|file| Output::checked_by(file, &read.paths, options.force, may_replace))
        .transpose()?;
    let sheet = grading.finish().map_err(faulty)?;

    let (text, review) = match format {
        ResultsFormat::Json => {
            let json = serde_json::to_string(sheet.report()).map_err(io::Error::from)?;
            (json + "\n", String::new())
        }
        ResultsFormat::Gradebook => (sheet.gradebook(), sheet.review()),
        ResultsFormat::Csv => (sheet.csv(), sheet.remarks()),
        ResultsFormat::Text => (sheet.text(), String::new()),
    };
    match output {
        Some(output) => output.write(&text)?,
        None => out.write_all(text.as_bytes())?,
    }
    // A gradebook has no room for remarks, so they go to the standard error. A failure to write them is
    // ignored.
    let _ = io::stderr().write_all(review.as_bytes());
    let extension = options.out.as_deref().and_then(Path::extension);
    if format == ResultsFormat::Text && extension.is_some_and(|it| it.eq_ignore_ascii_case("csv")) {
        let hint = "the output is text; for a table, add --csv, or --points and --into";
        let _ = writeln!(io::stderr(), "raftarium: {hint}");
    }
    let (solved, all) = sheet.solved();
    Ok(Exit::clean_if(
        solved == all && sheet.questions().is_empty(),
    ))
}

/// The files that were read.
struct Inputs {
    paths: Vec<PathBuf>,
    /// The first file of codes that the user has named, which may be meant for another command.
    first: Option<Input>,
}

/// Adds a file, or the files in a folder and its subfolders in the order of their names.
fn add(
    grading: &mut Grading,
    path: &Path,
    in_folder: bool,
    read: &mut Inputs,
) -> Result<(), CliError> {
    let unread = |error: io::Error| CliError::file(path, files::unread(&error));
    if path.is_dir() {
        let entries = fs::read_dir(path).and_then(Iterator::collect::<io::Result<Vec<_>>>);
        let mut entries = entries.map_err(unread)?;
        entries.sort_by_key(fs::DirEntry::file_name);
        for entry in entries {
            // Don't follow symbolic links to folders, because they could form a cycle.
            let is_directory = entry.file_type().is_ok_and(|kind| kind.is_dir());
            let is_hidden = entry.file_name().as_encoded_bytes().starts_with(b".");
            if !is_hidden && (is_directory || entry.path().is_file()) {
                add(grading, &entry.path(), true, read)?;
            } else {
                // The results still name whatever is not read.
                let added = grading.add(&entry.path().to_string_lossy(), &[], true);
                added.map_err(|error| CliError::file(path, error.fault))?;
            }
        }
        return Ok(());
    }
    let mut input = Input::open(
        path,
        &[InputKind::RunLink, InputKind::Codes, InputKind::Homework],
    )?;
    let name = input.name().to_string_lossy().into_owned();
    let bytes = input.bytes(raftarium_grading::bytes_max(&name))?;
    read.paths.push(path.to_owned());
    if !in_folder {
        read.first.get_or_insert(input);
    }
    let added = grading.add(&name, &bytes, in_folder);
    added.map_err(|error| CliError::file(path, error.fault))
}
