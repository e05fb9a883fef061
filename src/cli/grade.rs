//! `raftarium grade`: grades the codes that students have handed in.

use std::fs;
use std::io::{self, Read as _, Write};
use std::path::{Path, PathBuf};

use clap::Args;
use raftarium::grading::{self, Grading, GradingOptions};
use raftarium::lesson::Lesson;
use raftarium::sim::scenario::ScenarioError;

use super::{CliError, Exit, files, open, read};

#[derive(Args)]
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
    #[arg(long, value_name = "COLUMN", requires = "points")]
    into: Option<String>,
    /// Print a Canvas quiz report as a file for Canvas's gradebook. `--into` names the assignment.
    #[arg(long, requires = "into")]
    canvas: bool,
    /// Your answers to open questions, and your own points. The page “For teachers” saves this file.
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
}

pub(super) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    let name = files::named(&options.exercise);
    let text = match files::link(&options.exercise) {
        Some(link) => Ok(link.to_owned()),
        None => read(&options.exercise, Lesson::JSON_BYTES_MAX),
    };
    let text = text.map_err(|error| CliError::file(&name, error))?;
    let grading = Lesson::read(&text).and_then(|exercise| Grading::new(&exercise));
    let mut grading = grading.map_err(|error| CliError::file(&name, error))?;
    for path in &options.codes {
        add(&mut grading, path, false)?;
    }
    let faulty = |error: ScenarioError| match &*error.path {
        "codes" => CliError::file(&options.codes[0], error.fault),
        option => CliError::option(&format!("--{option}"), error.fault),
    };
    let answers = options.answers.as_ref().map(|file| {
        read(file, grading::ANSWERS_BYTES_MAX).map_err(|error| CliError::file(file, error))
    });
    let choices = GradingOptions {
        name: options.name.clone(),
        number: options.number.clone(),
        code: options.code.clone(),
        points: options.points.clone(),
        into: options.into.clone(),
        canvas: options.canvas,
        answers: answers.transpose()?,
    };
    grading.prepare(choices).map_err(faulty)?;
    let sheet = grading.finish().map_err(faulty)?;

    let mut review = String::new();
    let text = if options.json {
        serde_json::to_string(sheet.report()).map_err(io::Error::from)? + "\n"
    } else if options.into.is_some() || options.csv && options.points.is_some() {
        review = sheet.review();
        sheet.gradebook()
    } else if options.csv {
        review = sheet.remarks();
        sheet.csv()
    } else {
        sheet.text()
    };
    match &options.out {
        Some(file) => files::write(file, &text)?,
        None => out.write_all(text.as_bytes())?,
    }
    // A gradebook has no room for remarks, so they go to the standard error. A failure to write them is
    // ignored.
    let _ = io::stderr().write_all(review.as_bytes());
    let (solved, all) = sheet.solved();
    Ok(Exit::clean_if(
        solved == all && sheet.questions().is_empty(),
    ))
}

/// Adds a file, or the files in a folder and its subfolders in the order of their names.
fn add(grading: &mut Grading, path: &Path, in_folder: bool) -> Result<(), CliError> {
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
                add(grading, &entry.path(), true)?;
            } else {
                // The results still name whatever is not read.
                let added = grading.add(&entry.path().to_string_lossy(), &[], true);
                added.map_err(|error| CliError::file(path, error.fault))?;
            }
        }
        return Ok(());
    }
    let name = path.to_string_lossy();
    let most = grading::bytes_max(&name) as u64;
    let mut bytes = Vec::new();
    let read = open(path).and_then(|file| file.take(most + 1).read_to_end(&mut bytes));
    read.map_err(unread)?;
    let added = grading.add(&name, &bytes, in_folder);
    added.map_err(|error| CliError::file(path, error.fault))
}
