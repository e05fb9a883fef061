//! The copies that `go build -overlay` compiles in place of real files.
//!
//! Tracebacks name the real files, but the compiler's errors name the copies. A `//line` directive would correct that,
//! but with one, many versions of Go forget the language version in `go.mod` (golang/go#77248). They would give each
//! round of a loop its own variable, and so hide a bug that `go test` shows.

use std::collections::BTreeMap;
use std::path::{MAIN_SEPARATOR, Path, PathBuf};
use std::process::Command;
use std::{fs, io};

use serde_json::json;

use super::output_of;

/// A folder in which the file `N.go` replaces the Nth original.
pub(crate) struct Copies {
    folder: PathBuf,
    originals: Vec<PathBuf>,
}

impl Copies {
    /// Writes the contents of each path into `folder`, whose name must be unique. `None` hides a file.
    pub(crate) fn write(
        folder: &Path,
        files: &BTreeMap<PathBuf, Option<String>>,
    ) -> io::Result<Self> {
        let mut replaced = BTreeMap::new();
        for (number, (path, text)) in files.iter().enumerate() {
            let mut copy = PathBuf::new();
            if let Some(text) = text {
                copy = folder.join(format!("{number}.go"));
                fs::write(&copy, text)?;
            }
            replaced.insert(path.to_string_lossy(), copy.to_string_lossy().into_owned());
        }
        fs::write(
            folder.join("overlay.json"),
            json!({ "Replace": replaced }).to_string(),
        )?;
        Ok(Self {
            folder: folder.into(),
            originals: files.keys().cloned().collect(),
        })
    }

    /// Runs `go build` or `go test -c` on a package. The error has Go's messages, with the names of the originals.
    pub(crate) fn compile(&self, go: &mut Command, package: &str) -> Result<(), String> {
        go.arg("-overlay")
            .arg(self.folder.join("overlay.json"))
            .arg(package);
        output_of(go)
            .map(drop)
            .map_err(|errors| self.with_originals(&errors))
    }

    fn with_originals(&self, errors: &str) -> String {
        let name = self.folder.file_name().unwrap_or_default().display();
        let marker = format!("{name}{MAIN_SEPARATOR}");
        let mut pieces = errors.split(&marker);
        let mut text = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            match self.original_at(piece) {
                Some(rest) => text = format!("{}{rest}", self.without_parents(&text)),
                None => text.extend([&marker, piece]),
            }
        }
        text
    }

    /// Replaces the start of a text such as `7.go:12:5: …`. The column is dropped, because our edits shift it.
    fn original_at(&self, text: &str) -> Option<String> {
        let is_digit = |next: char| next.is_ascii_digit();
        let (number, rest) = text.split_once(".go:")?;
        let path = self.originals.get(number.parse::<usize>().ok()?)?;
        let path = if cfg!(windows) {
            path.clone()
        } else {
            path.canonicalize().unwrap_or_else(|_| path.clone())
        };
        let (line, rest) = rest.split_at(rest.find(|next| !is_digit(next)).unwrap_or(rest.len()));
        let column = rest
            .strip_prefix(':')
            .filter(|rest| rest.starts_with(is_digit));
        let rest = column.map_or(rest, |rest| rest.trim_start_matches(is_digit));
        Some(format!("{}:{line}{rest}", path.display()))
    }

    /// Removes the way to the folder from the end of a text. Go prints a relative path if that is shorter.
    fn without_parents<'a>(&self, mut text: &'a str) -> &'a str {
        for parent in self.folder.iter().rev().skip(1) {
            let parent = format!("{}{MAIN_SEPARATOR}", parent.display());
            text = text.strip_suffix(&parent).unwrap_or(text);
        }
        text.trim_end_matches(['.', MAIN_SEPARATOR])
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn errors_name_the_originals_however_go_spells_the_copies() {
        let copies = Copies {
            folder: "/my tmp/go-x".into(),
            originals: vec!["/lab/a.go".into(), "/lab/b.go".into()],
        };
        for way in ["/my tmp/", "../../my tmp/", "../", "./", ""] {
            let errors = format!("  {way}go-x/1.go:3:40: f already declared at {way}go-x/0.go:7:2");
            assert_eq!(
                copies.with_originals(&errors),
                "  /lab/b.go:3: f already declared at /lab/a.go:7"
            );
        }
        let other = "open /my tmp/go-x/tests: no space left";
        assert_eq!(copies.with_originals(other), other);
    }
}
