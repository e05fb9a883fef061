//! The command that starts a replica, as a shell spells it.

use std::ffi::OsString;
use std::io::{self, ErrorKind};
use std::path::Path;

use raftarium::judge::wording::{Language, Setup};

use crate::cli::{CliError, files};

/// Returns a command as a line for a shell, with quotes where they are needed.
pub(in crate::cli) fn quoted(command: &[OsString]) -> String {
    let words = command.iter().map(|word| {
        let word = word.to_string_lossy();
        let is_plain = |it: char| it.is_ascii_alphanumeric() || "-_./=:,+@%".contains(it);
        if !word.is_empty() && word.chars().all(is_plain) {
            word.into_owned()
        } else if cfg!(windows) {
            format!("\"{}\"", word.replace('"', "\"\""))
        } else {
            format!("'{}'", word.replace('\'', r"'\''"))
        }
    });
    words.collect::<Vec<_>>().join(" ")
}

/// If the program's name is really a whole command line that the user put in quotes, splits it into words and
/// appends the other arguments. Otherwise returns `None`.
pub(in crate::cli) fn unquoted(program: &[OsString]) -> Option<Vec<OsString>> {
    let (first, rest) = program.split_first()?;
    let words: Vec<OsString> = first
        .to_str()?
        .split_whitespace()
        .map(OsString::from)
        .collect();
    (words.len() > 1 && !Path::new(first).exists()).then(|| [&words, rest].concat())
}

/// Returns an error that explains why the program could not be started.
pub(super) fn unstartable(program: &[OsString], error: &io::Error) -> CliError {
    let file = Path::new(&program[0]);
    if let Some(words) = unquoted(program).filter(|_| error.kind() == ErrorKind::NotFound) {
        let words = quoted(&words);
        let advice = format!(
            "there is no such program; if this is a command with arguments, write it without quotes: {words}"
        );
        return CliError::file(file, advice);
    }
    let cause = match error.kind() {
        ErrorKind::NotFound if file.is_file() && file.components().count() == 1 => {
            "to run a program in the current folder, write ./ before its name"
        }
        ErrorKind::NotFound if file.is_file() => {
            "the interpreter named in its first line does not exist"
        }
        ErrorKind::NotFound => "there is no such program",
        ErrorKind::PermissionDenied => {
            "you do not have permission to run it; make it executable, or write its interpreter before it"
        }
        _ => return CliError::file(file, files::unread(error)),
    };
    CliError::file(file, cause)
}

/// Returns the setup of a program. A starter is recognised by its harness, which lies beside the program's file.
pub(super) fn setup(program: &[OsString]) -> Setup {
    let starter = |word: &OsString| {
        let path = Path::new(word);
        let (language, harness) = match path.extension().and_then(|extension| extension.to_str()) {
            Some("py") => (Language::Python, "harness.py"),
            Some("js" | "cjs") => (Language::JavaScript, "harness.cjs"),
            _ => (Language::Go, "harness.go"),
        };
        let folder = if path.is_dir() { path } else { path.parent()? };
        (path.exists() && folder.join(harness).is_file()).then_some(Setup::Starter(language))
    };
    program.iter().find_map(starter).unwrap_or_default()
}
