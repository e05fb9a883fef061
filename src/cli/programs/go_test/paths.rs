//! Shortens the paths in messages, and distinguishes the user's files from libraries.

use std::path::Path;

/// The folders that occur in a program's tracebacks, each with a slash at its end.
pub(super) struct Paths {
    /// The folder that holds the package and its neighbours.
    parent: String,
    /// A temporary link to that folder, through which a package without a module imports its neighbours.
    link: Option<String>,
    /// The folders of Go's library and of third-party packages.
    libraries: Vec<String>,
}

impl Paths {
    pub(super) fn new<'a>(
        package: &Path,
        link: Option<&Path>,
        libraries: impl Iterator<Item = &'a Path>,
    ) -> Self {
        let with_slash = |folder: &Path| format!("{}/", folder.display());
        Self {
            parent: with_slash(package.parent().unwrap_or(package)),
            link: link.map(with_slash),
            libraries: libraries.map(with_slash).collect(),
        }
    }

    /// Returns a line of output with the real folder in place of the link, if it names the link.
    pub(super) fn resolved(&self, output: &[u8]) -> Option<String> {
        let (link, text) = (self.link.as_ref()?, str::from_utf8(output).ok()?);
        text.contains(link)
            .then(|| text.replace(link, &self.parent))
    }

    /// Returns a text in which paths begin with the name of their package's folder, as `raft/raft.go` does.
    pub(super) fn shortened(&self, text: &str) -> String {
        let resolved = self.resolved(text.as_bytes());
        resolved
            .as_deref()
            .unwrap_or(text)
            .replace(&self.parent, "")
    }

    /// Returns `FILE:LINE` if a line of a traceback names one of the user's own files.
    pub(super) fn own_frame(&self, line: &str) -> Option<String> {
        let place = line.trim().split(" +0x").next()?;
        let is_library = self
            .libraries
            .iter()
            .any(|folder| place.starts_with(folder));
        (place.starts_with('/') && !is_library).then(|| self.shortened(place))
    }
}
