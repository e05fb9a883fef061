//! The command that starts a replica, as a shell spells it.

use std::ffi::OsString;
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};

use raftarium_judge::wording::{Language, Setup};

use super::processes::system;
use crate::{CliError, files};

/// The length of the beginning of a script that is read.
const SCRIPT_BYTES_MAX: u64 = 1_000;

/// Returns a command as a line for a shell, with quotes where they are needed.
pub(crate) fn quoted(command: &[OsString]) -> String {
    let words = command.iter().map(|word| {
        let word = word.to_string_lossy();
        if cfg!(windows) {
            for_windows(&word)
        } else {
            for_unix(&word)
        }
    });
    words.collect::<Vec<_>>().join(" ")
}

/// If the program's name is really a whole command line that the user put in quotes, splits it into words and
/// appends the other arguments. Otherwise returns `None`.
pub(crate) fn unquoted(program: &[OsString]) -> Option<Vec<OsString>> {
    let (first, rest) = program.split_first()?;
    let words: Vec<OsString> = first
        .to_str()?
        .split_whitespace()
        .map(OsString::from)
        .collect();
    (words.len() > 1 && !Path::new(first).exists()).then(|| [&words, rest].concat())
}

/// Returns the beginning of a file that starts with `#!`.
pub(super) fn script_beginning(path: &Path) -> Option<String> {
    // Opening a named pipe would wait for its writer.
    if !path.is_file() {
        return None;
    }
    let mut bytes = Vec::new();
    File::open(path)
        .ok()?
        .take(SCRIPT_BYTES_MAX)
        .read_to_end(&mut bytes)
        .ok()?;
    bytes
        .starts_with(b"#!")
        .then(|| String::from_utf8_lossy(&bytes).into_owned())
}

/// Refuses a script that Unix can't start, because it takes a carriage return for a part of the interpreter's name.
pub(super) fn check_line_endings(program: &[OsString]) -> Result<(), CliError> {
    let file = Path::new(&program[0]);
    let beginning = script_beginning(file).unwrap_or_default();
    let first_line = beginning.split('\n').next().unwrap_or_default();
    // `env -S` reads the carriage return as a space.
    if cfg!(unix) && first_line.ends_with('\r') && !first_line.contains("env -S") {
        let cause = "it has Windows line endings (CRLF), so the system cannot start the interpreter in its first line. \
                     Save it with Unix line endings (LF), in your editor or with dos2unix";
        return Err(CliError::file(file, cause));
    }
    Ok(())
}

/// Returns an error that explains why the program could not be started.
pub(super) fn unstartable(program: &[OsString], error: &io::Error) -> CliError {
    /// Windows' `ERROR_BAD_EXE_FORMAT`, whose own text is “%1 is not a valid Win32 application”.
    const NO_PROGRAM: i32 = 193;
    let file = Path::new(&program[0]);
    if let Some(words) = unquoted(program).filter(|_| error.kind() == ErrorKind::NotFound) {
        let words = quoted(&words);
        let advice = format!(
            "there is no such program; if this is a command with arguments, write it without quotes: {words}"
        );
        return CliError::file(file, advice);
    }
    if let Err(error) = check_line_endings(program) {
        return error;
    }
    let here = Path::new(".").join(file);
    let is_here = here.is_file() || system::with_extension(here.as_os_str()).is_some();
    let cause = match error.kind() {
        ErrorKind::NotFound if is_here && file.components().count() == 1 => {
            "to run a program in the current folder, write ./ before its name"
        }
        ErrorKind::NotFound if file.is_file() => {
            "the interpreter named in its first line does not exist"
        }
        ErrorKind::NotFound => "there is no such program",
        ErrorKind::PermissionDenied => {
            "you do not have permission to run it; make it executable, or write its interpreter before it"
        }
        _ if cfg!(windows) && error.raw_os_error() == Some(NO_PROGRAM) => {
            "it is not a program for Windows; if it is a script, write its interpreter before it"
        }
        _ => return CliError::file(file, files::unread(error)),
    };
    CliError::file(file, cause)
}

/// Returns the paths that a command may read: its words, and their parts in `--config=FILE` or `sh -c "… FILE"`.
pub(super) fn files(program: &[OsString]) -> Vec<PathBuf> {
    let texts = program.iter().filter_map(|word| word.to_str());
    let parts = texts.flat_map(|text| text.split([' ', '=', ';', '<', '"', '\'']));
    let words = program.iter().map(PathBuf::from);
    words.chain(parts.map(PathBuf::from)).collect()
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

fn is_plain(word: &str) -> bool {
    let is_safe = |letter: char| letter.is_ascii_alphanumeric() || "-_./=:,+@%".contains(letter);
    !word.is_empty() && word.chars().all(is_safe)
}

fn for_unix(word: &str) -> String {
    if is_plain(word) {
        return word.to_owned();
    }
    let quoted = shlex::Quoter::new().allow_nul(true).quote(word);
    quoted.expect("only a zero byte is an error").into_owned()
}

/// Quotes a word for Windows' own PowerShell 5.1. It prefers double quotes, which `cmd` understands too.
fn for_windows(word: &str) -> String {
    // PowerShell splits `-Dlog.level` at the dot, and reads `@options` as a variable.
    let is_split =
        word.starts_with('-') && !word.starts_with("--") && word.contains(['.', ':', ',']);
    if is_plain(word) && !is_split && !word.starts_with('@') {
        return word.to_owned();
    }
    // PowerShell drops an empty word, and puts a word with spaces in quotes without escaping anything in it.
    let before_quote = |text: &str| [text, &text[text.trim_end_matches('\\').len()..]].concat();
    let parts = word
        .split_inclusive('"')
        .map(|part| match part.strip_suffix('"') {
            Some(text) => before_quote(text) + "\\\"",
            None if word.contains(' ') => before_quote(part),
            None => part.to_owned(),
        });
    match parts.collect::<String>() {
        word if word.is_empty() => r#"'""'"#.to_owned(),
        word if word.contains(['$', '`', '"']) => format!("'{}'", word.replace('\'', "''")),
        word => format!("\"{word}\""),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_are_quoted_so_that_powershell_passes_them_unchanged() {
        for (word, typed) in [
            ("./node", "./node"),
            ("--faults=kill,pause", "--faults=kill,pause"),
            ("Ann's node", r#""Ann's node""#),
            (r".\my lab\", r#"".\my lab\\""#),
            ("-Dlog.level=1", r#""-Dlog.level=1""#),
            ("@options", r#""@options""#),
            ("Ann's$Node", "'Ann''s$Node'"),
            (r#"{"id":1}"#, r#"'{\"id\":1}'"#),
            ("", r#"'""'"#),
        ] {
            assert_eq!(for_windows(word), typed);
        }
    }
}
