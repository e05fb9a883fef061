//! Opens an argument that names an input: a file, the standard input, a link or a shipped scenario. If a command
//! can't use the input, the error says what it is, and which command takes it.

use std::error::Error;
use std::io::{self, ErrorKind, Read, Write as _};
use std::path::{Path, PathBuf};

use raftarium_figures::entrance::{kind_of, kind_of_link};
use raftarium_figures::story;
use raftarium_figures::tables::Table;
use raftarium_input::{NotTextError, decode_lossy, decode_stream};
use raftarium_runs::entrance::InputKind;
use raftarium_runs::test_file;
use raftarium_sim::scenario::Shipped;

use super::{CliError, files, scenarios};
use crate::programs::judge::quoted;

/// This many bytes of an input are kept to recognise it, because a pipe can't be read again.
const HEAD_BYTES: u64 = 16 << 20;
/// The maximum number of characters of a link that an error message quotes.
const LINK_CHARACTERS_MAX: usize = 60;

pub(super) struct Input {
    argument: PathBuf,
    /// The kinds that the command can use.
    accepted: &'static [InputKind],
    head: Vec<u8>,
    rest: Box<dyn Read>,
}

impl Input {
    /// Opens the input of a command that can use these kinds. A file goes before a link or a scenario of its name.
    pub(super) fn open(argument: &Path, accepted: &'static [InputKind]) -> Result<Self, CliError> {
        let mut input = Self {
            argument: argument.to_owned(),
            accepted,
            head: Vec::new(),
            rest: Box::new(io::empty()),
        };
        let name = argument.to_str().filter(|_| !argument.exists());
        let takes_links = accepted.contains(&InputKind::RunLink);
        let is_test = |name: &str| test_file::shipped().iter().any(|&(known, _)| known == name);
        let test = name
            .filter(|name| takes_links && is_test(name))
            .map(|name| format!("#course.{name}"));
        let scenario = || Some(Shipped::by_name(name?)?.json());
        if let Some(text) = link(argument).or(test.as_deref()).or_else(scenario) {
            input.head = text.into();
            return match input.advice() {
                Some(advice) => Err(CliError::file(&input.name(), advice)),
                None => Ok(input),
            };
        }
        let unread = |error: io::Error| {
            // Only a bare name, without a path separator, can be meant as a shipped scenario.
            let near = name
                .filter(|name| !name.contains(['/', '\\']) && error.kind() == ErrorKind::NotFound)
                .filter(|_| accepted.contains(&InputKind::Scenario))
                .map_or_else(String::new, scenarios::near);
            CliError::file(argument, format!("{}{near}", files::unread(&error)))
        };
        let mut reader = files::open(argument).map_err(unread)?.take(HEAD_BYTES);
        reader.read_to_end(&mut input.head).map_err(unread)?;
        // A terminal would wait for more input after its end.
        if reader.limit() == 0 {
            input.rest = reader.into_inner();
        }
        Ok(input)
    }

    /// Returns the input as a stream. It is complete only on the first call.
    pub(super) fn reader(&mut self) -> impl Read {
        self.head.as_slice().chain(&mut self.rest)
    }

    /// Reads the input's bytes, but at most one more than `bytes_max`.
    pub(super) fn bytes(&mut self, bytes_max: usize) -> Result<Vec<u8>, CliError> {
        let bytes = at_most(self.reader(), bytes_max);
        bytes.map_err(|error| self.error(files::unread(&error)))
    }

    /// Reads the input as text. Fails if the text is invalid, or longer than `bytes_max`.
    pub(super) fn text(&mut self, bytes_max: usize) -> Result<String, CliError> {
        let bytes = at_most(decode_stream(self.reader()), bytes_max);
        let bytes = bytes.map_err(|error| self.error(files::unread(&error)))?;
        if bytes.len() > bytes_max {
            return Err(self.error(format!("it is too long; at most {bytes_max} bytes")));
        }
        String::from_utf8(bytes).map_err(|_| self.error(NotTextError))
    }

    /// Reads the text of a story or a table, which may be inside a link.
    pub(super) fn figure_text(&mut self, bytes_max: usize) -> Result<String, CliError> {
        let text = self.text(bytes_max)?;
        match self.misplaced() {
            // An address would pass for the empty log of a replica named “https”.
            Some(error) if kind_of_link(&text).is_some() => return Err(error),
            Some(doubt) if text.parse::<Table>().is_ok() => {
                writeln!(
                    io::stderr(),
                    "raftarium: {doubt}. Here it is read as a table"
                )?;
            }
            _ => {}
        }
        story::unpacked(&text).map_err(|error| self.error(error))
    }

    pub(super) fn kind(&self) -> Option<InputKind> {
        kind_of(&decode_lossy(&self.head))
    }

    pub(super) fn name(&self) -> PathBuf {
        named(&self.argument)
    }

    /// Returns the error for an input that the command could not read. If it is meant for another command, the
    /// reader's complaint would only mislead, so that command is named instead.
    pub(super) fn error(&self, error: impl Into<Box<dyn Error>>) -> CliError {
        self.misplaced()
            .unwrap_or_else(|| CliError::file(&self.name(), error))
    }

    /// Returns an error if the input is meant for another command.
    pub(super) fn misplaced(&self) -> Option<CliError> {
        Some(CliError::file(&self.name(), self.advice()?))
    }

    fn advice(&self) -> Option<String> {
        let kind = self.kind().filter(|kind| !self.accepted.contains(kind))?;
        let (what, command) = described(kind);
        let argument = match link(&self.argument) {
            Some(_) => "LINK".into(),
            None => quoted(&[self.argument.clone().into()]),
        };
        Some(match command {
            Some(command) => format!("this is {what}; use `raftarium {command} {argument}`"),
            None => format!("this is {what}"),
        })
    }
}

/// Returns an input's name for messages. A link can be very long, so it is truncated.
pub(super) fn named(argument: &Path) -> PathBuf {
    let link = link(argument).unwrap_or_default();
    match link.char_indices().nth(LINK_CHARACTERS_MAX) {
        Some((end, _)) => format!("{}…", &link[..end]).into(),
        None => argument.to_owned(),
    }
}

/// Returns the name of a kind, and the command that takes it. Without a command, the name says what to do.
fn described(kind: InputKind) -> (&'static str, Option<&'static str>) {
    match kind {
        InputKind::Scenario => ("a scenario", Some("run")),
        InputKind::Recording => ("a recording", Some("replay")),
        InputKind::RunLink => ("the link to a run", Some("run")),
        InputKind::Case => ("a recording of `swarm`", Some("replay")),
        InputKind::Lesson => ("a lesson without a task to grade", Some("run")),
        InputKind::Exercise => ("an exercise", Some("grade CODES --exercise")),
        InputKind::TestFile => ("a test file of the networks course", Some("course")),
        InputKind::Story => ("a story", Some("story")),
        InputKind::Table => ("a table of logs", Some("figure")),
        InputKind::Codes => (
            "a list of students' codes",
            Some("grade --exercise EXERCISE"),
        ),
        InputKind::Homework => ("a student's homework", Some("grade --exercise EXERCISE")),
        InputKind::Answers => (
            "a teacher's answers for the grader",
            Some("grade CODES --exercise EXERCISE --answers"),
        ),
        InputKind::Summary => ("the summary of a campaign", Some("swarm --merge")),
        InputKind::Trace => ("a trace of a run", Some("import")),
        InputKind::History => ("a history", Some("linearizable")),
        InputKind::Progress => ("a learner's progress; drop it on the page", None),
        InputKind::PageLink => ("a link to a part of the site; open it in a browser", None),
        InputKind::Report => (
            "a report; open it in a browser, or drop it on the page",
            None,
        ),
    }
}

/// Returns the argument as a link, if it looks like a link and no file has that name.
fn link(argument: &Path) -> Option<&str> {
    /// A link ends with a checksum of six digits, and a file such as `run.1.json` with fewer letters.
    const EXTENSION_LETTERS_MAX: usize = 5;
    let text = argument.to_str()?;
    let (_, end) = text.rsplit_once('.')?;
    let is_file_name = !text.contains(['#', '%'])
        && (1..=EXTENSION_LETTERS_MAX).contains(&end.len())
        && end.bytes().all(|byte| byte.is_ascii_lowercase());
    (!is_file_name && !argument.exists() && kind_of_link(text).is_some()).then_some(text)
}

fn at_most(reader: impl Read, bytes_max: usize) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    reader.take(bytes_max as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}
