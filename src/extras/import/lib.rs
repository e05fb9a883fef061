//! The importers, which turn the files of another system's run into a [`Run`] for a report.
//!
//! [`recognise`] decodes each file, and gives it to the reader of its [`Form`]. Readers recognise files by
//! their content. They fill a draft with replicas, messages, roles and faults. The draft is then joined with
//! the clients' history, if there is one, and the judge checks the answers.
//!
//! The readers of fixed formats (`dialects`, `etcd`, `maelstrom`, `porcupine`, `shiviz`, `trace`, `history`)
//! parse exactly. The reader of free text (`prose`) uses heuristics, and can be wrong. [`Run::notes`] lists
//! what the files can't show.
//!
//! The package has no I/O: the command line and the page pass in bytes. Its Rust interface serves those two,
//! and may change.

#![cfg(not(all(test, target_family = "wasm")))]
#![forbid(unsafe_code)]

mod advice;
mod beside;
mod choice;
mod dialects;
mod draft;
mod etcd;
mod finish;
mod go_json;
mod history;
mod initial;
mod maelstrom;
mod porcupine;
mod prose;
mod rows;
mod shiviz;
mod text;
mod time;
mod trace;
mod traffic;

use std::fmt;

use choice::SkippedRuns;
use draft::Draft;
pub use raftarium_history::Initial;
use raftarium_judge::fields;
use raftarium_judge::run::Run;
use text::Text;
pub use time::time_of_day;

/// The maximum number of bytes in one import. Together with [`LINES_MAX`], this limit keeps an import within
/// 2 GB of memory.
pub const BYTES_MAX: usize = 100 << 20;
/// The maximum number of lines in one import.
pub const LINES_MAX: usize = 2_000_000;

/// An input file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    /// The file's name, or its path within a folder.
    pub name: String,
    /// The file's content.
    pub bytes: Vec<u8>,
}

/// The settings of an import.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// The value that keys hold at first. It replaces the value that a history states, or that would be assumed.
    pub initial: Option<Initial>,
}

/// The format that the files were recognised as.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Form {
    /// The output of `raftarium export jsonl`.
    Trace,
    /// Porcupine's page, which the tester of MIT 6.5840 writes.
    Porcupine,
    /// The state trace of etcd's Raft.
    EtcdTrace,
    /// A store folder of Maelstrom, or a part of it.
    Maelstrom,
    /// A history of the clients' requests and their answers.
    History,
    /// A log with vector clocks.
    ShiViz,
    /// The log lines of etcd's Raft, or of its port raft-rs.
    EtcdLog,
    /// The log lines of hashicorp/raft.
    HashicorpLog,
    /// A log with Raftarium's own `{"raft":…}` lines.
    StateReports,
    /// Log lines in their author's own words, as in MIT 6.824.
    Lines,
}

/// A run, with the format of the files that it was read from.
#[derive(Debug)]
pub struct Recognised {
    /// The format of the files.
    pub form: Form,
    /// The run.
    pub run: Run,
    /// True if the answers were judged with an assumed initial value, which [`Options::initial`] replaces.
    pub assumes_initial: bool,
}

/// The reason why files could not be imported.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ImportError {
    /// There are no files, or all files are empty.
    #[error("there is nothing to read: the file or folder is empty")]
    Empty,
    /// There are more than [`BYTES_MAX`] bytes.
    #[error("this is more than {} MB; take one run, or the end of the log", BYTES_MAX >> 20)]
    TooLong,
    /// There are more than [`LINES_MAX`] lines.
    #[error("this is more than {LINES_MAX} lines; take one run, or the end of the log")]
    TooManyLines,
    /// The files have grown to more than [`BYTES_MAX`] bytes by decoding, as a table does when it becomes JSON.
    #[error("once decoded, this is more than {} MB; take a part of the run. `raftarium linearizable` checks longer histories", BYTES_MAX >> 20)]
    TooLongDecoded,
    /// No reader recognises the files. The string names them.
    #[error(
        "{0}: no run was recognised. Raftarium reads log lines that name their server \
         (“001234 VOTE S1 …”), Porcupine's pages, Maelstrom's store folders, the logs of etcd, raft-rs and \
         hashicorp/raft, ShiViz logs, its own JSON Lines, and histories with lines such as {sample}",
        sample = rows::SAMPLE
    )]
    Unknown(String),
    /// A file has a known form, but can't be read.
    #[error("{file}: {cause}")]
    Unreadable {
        /// The file's name.
        file: String,
        /// A description of the problem.
        cause: String,
    },
}

/// Reads the files of one run.
///
/// # Errors
/// Returns an [`ImportError`] if the files are empty, too long, not recognised or damaged.
pub fn read(files: &[File]) -> Result<Run, ImportError> {
    recognise(files).map(|it| it.run)
}

/// Reads the files of one run like [`read`], and also returns their format.
///
/// # Errors
/// Returns an [`ImportError`] if the files are empty, too long, not recognised or damaged.
pub fn recognise(files: &[File]) -> Result<Recognised, ImportError> {
    recognise_with(files, &Options::default())
}

/// Reads the files of one run with these options, and also returns their format.
///
/// # Errors
/// Returns an [`ImportError`] if the files are empty, too long, not recognised or damaged.
pub fn recognise_with(files: &[File], options: &Options) -> Result<Recognised, ImportError> {
    let names: Vec<&str> = files.iter().map(|file| &*file.name).collect();
    let paths = with_slashes(&names);
    let skipped = choice::latest(&paths).map(|folder| SkippedRuns::beside(folder, &paths));
    let skipped = skipped.transpose()?;
    let chosen = files.iter().zip(wanted(&names));
    let chosen: Vec<&File> = chosen.filter_map(|(it, is)| is.then_some(it)).collect();
    let names: Vec<&str> = chosen.iter().map(|file| &*file.name).collect();
    if chosen.iter().map(|it| it.bytes.len()).sum::<usize>() > BYTES_MAX {
        return Err(ImportError::TooLong);
    }
    if chosen.iter().all(|it| it.bytes.trim_ascii().is_empty()) {
        return Err(match chosen[..] {
            [page] if page.name.contains("porcupine-") => ImportError::Unreadable {
                file: page.name.clone(),
                cause: "it is empty: the tester ended before it had written the page; give the output of `go test` instead".into(),
            },
            _ => ImportError::Empty,
        });
    }
    let mut texts: Vec<Text> = chosen.into_iter().map(Text::of).collect();
    texts.sort_by(|one, other| one.name.cmp(&other.name));
    // Convert the histories in other layouts to JSON. A conversion error is returned only if no file can be
    // read, because a folder with a log may hold unrelated JSON too.
    let wrapped = texts.iter_mut().map(Text::convert_history);
    let unwrapped = wrapped.reduce(Result::and);
    check_size(&texts)?;
    if let Some(mut draft) = first_reading(&READERS, &texts)? {
        if let Some(Err(error)) = &unwrapped {
            draft.note(format!("{error}."));
        }
        texts.retain(|it| !draft.has_read(it));
        let mut draft = beside::complete(draft, &mut texts);
        draft.name_unread(&texts);
        if let Some(initial) = &options.initial {
            draft.set_initial(initial);
        }
        texts.retain(|it| !draft.has_read(it));
        let mut recognised = Recognised {
            form: draft.form,
            assumes_initial: draft
                .answers
                .as_ref()
                .is_some_and(|answers| answers.history.assumes_initial()),
            run: draft.finish()?,
        };
        let run = &mut recognised.run;
        if passes(run)
            && let Some(doubt) = doubt_about_unread(texts)
        {
            (run.undecided, run.why_undecided) = (true, Some(doubt));
        }
        if let Some(skipped) = skipped {
            skipped.report(run);
        }
        return Ok(recognised);
    }
    unwrapped.transpose()?;
    Err(
        match texts
            .iter()
            .find_map(|it| it.refusal().or_else(|| rows::refusal(it)))
        {
            Some(refusal) => refusal,
            None => ImportError::Unknown(text::title(&names)),
        },
    )
}

fn passes(run: &Run) -> bool {
    run.failure.is_none() && !run.undecided
}

/// Returns the reason why a run cannot pass without the files that it leaves out, if there is one.
///
/// Each reader is asked once, which keeps the time linear. Among several logs, a reader prefers one that fails. It has
/// no such preference among histories, pages or traces, so any of those leaves a doubt, even a table that could not be
/// converted.
fn doubt_about_unread(mut unread: Vec<Text>) -> Option<String> {
    let doubt = |names: &[&str]| {
        let names = text::listed(names);
        format!(
            "{names} could not be joined with the run, and may show a failure. Import such files separately"
        )
    };
    for read in READERS {
        let other = match read(&unread) {
            Ok(Some(other)) => other,
            Ok(None) => continue,
            Err(error) => return Some(error.to_string()),
        };
        unread.retain(|it| !other.has_read(it));
        let why = doubt(&other.files.iter().map(String::as_str).collect::<Vec<_>>());
        let is_log = !matches!(other.form, Form::History | Form::Porcupine | Form::Trace);
        if !is_log || !other.finish().is_ok_and(|run| passes(&run)) {
            return Some(why);
        }
    }
    let table = unread.iter().find(|it| it.is_table)?;
    Some(doubt(&[&table.name]))
}

fn check_size(texts: &[Text]) -> Result<(), ImportError> {
    let sum = |size: fn(&str) -> usize| texts.iter().map(|text| size(&text.body)).sum::<usize>();
    if sum(|body| body.lines().count()) > LINES_MAX {
        return Err(ImportError::TooManyLines);
    }
    if sum(str::len) > BYTES_MAX {
        return Err(ImportError::TooLongDecoded);
    }
    Ok(())
}

/// Returns, for each path, true if [`read`] would use the file. In a Maelstrom store with many runs, only the
/// latest run is used. Pass the other files to [`read`] too, without their bytes, so that it can count their runs.
pub fn wanted(names: &[&str]) -> Vec<bool> {
    let names = with_slashes(names);
    let latest = choice::latest(&names);
    let is_wanted = |name: &String| latest.is_none_or(|folder| choice::belongs(name, folder));
    names.iter().map(is_wanted).collect()
}

fn with_slashes(names: &[&str]) -> Vec<String> {
    names.iter().map(|it| it.replace('\\', "/")).collect()
}

/// The result of a reader. It is `Ok(None)` if the files are not in the reader's format.
type Reading = Result<Option<Draft>, ImportError>;
type Reader = fn(&[Text]) -> Reading;

/// The readers, with the strictest first, because nearly any text is accepted as log lines.
const READERS: [Reader; 8] = [
    trace::read,
    porcupine::read,
    etcd::trace::read,
    maelstrom::read,
    rows::read,
    shiviz::read,
    dialects::read,
    prose::read,
];

fn first_reading(readers: &[Reader], texts: &[Text]) -> Reading {
    let found = readers.iter().find_map(|read| read(texts).transpose());
    found.transpose()
}

impl fmt::Display for Form {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Trace => "a trace of Raftarium",
            Self::Porcupine => "a page of Porcupine",
            Self::EtcdTrace => "a state trace of etcd's Raft",
            Self::Maelstrom => "a run of Maelstrom",
            Self::History => "a history",
            Self::ShiViz => "a ShiViz log",
            Self::EtcdLog => "log lines of etcd's Raft or raft-rs",
            Self::HashicorpLog => "log lines of hashicorp/raft",
            Self::StateReports => "state reports",
            Self::Lines => "log lines",
        })
    }
}
