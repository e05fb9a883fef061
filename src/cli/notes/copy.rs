//! Writes the copy of the notes. It replaces only files that an earlier copy wrote, and that are unchanged since.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, ErrorKind};
use std::path::{Path, PathBuf};

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use xxhash_rust::xxh64::Xxh64;

use super::sources::{MANIFEST, Source, manifest_in, unread};
use crate::cli::{CliError, files};

const ESCAPED_IN_ADDRESS: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.');

/// The files to write, with their paths in the copy.
#[derive(Default)]
pub(super) struct NotesCopy<'a>(Vec<(PathBuf, Contents<'a>)>);

enum Contents<'a> {
    SameAs(&'a Path),
    New(Vec<u8>),
}

impl<'a> NotesCopy<'a> {
    pub(super) fn keep(&mut self, source: &'a Source) {
        self.0
            .push((source.relative.clone(), Contents::SameAs(&source.path)));
    }

    pub(super) fn add_page(&mut self, source: &Source, bytes: Vec<u8>) {
        self.0.push((source.relative.clone(), Contents::New(bytes)));
    }

    /// Puts a picture beside its page, and returns its address there.
    pub(super) fn add_image(&mut self, page: &Source, number: usize, svg: String) -> String {
        // Jekyll publishes no file whose name begins with `_`, as that of a page may.
        let name = page
            .relative
            .file_name()
            .unwrap_or_default()
            .to_string_lossy();
        let name = format!("raft-{name}-{number}.svg");
        self.0.push((
            page.relative.with_file_name(&name),
            Contents::New(svg.into()),
        ));
        format!("./{}", utf8_percent_encode(&name, ESCAPED_IN_ADDRESS))
    }

    /// Checks all files before it writes the first. A file that is already right is left alone.
    pub(super) fn write(&self, folder: &Path, sources: &[Source]) -> Result<(), CliError> {
        let list = folder.join(MANIFEST);
        let mut manifest = manifest_in(folder);
        let originals: BTreeSet<_> = sources
            .iter()
            .flat_map(|it| fs::canonicalize(&it.path))
            .collect();
        let (mut changed, mut seen) = (Vec::new(), BTreeSet::new());
        for (relative, contents) in &self.0 {
            let (file, new) = (folder.join(relative), contents.checksum()?);
            let written =
                manifest.insert(relative.to_string_lossy().replace('\\', "/"), new.clone());
            let old = file
                .exists()
                .then(|| Contents::SameAs(&file).checksum())
                .transpose()?;
            let refusal = if !seen.insert(relative) {
                "a picture would get the name of this file of the notes; rename that file"
            } else if fs::canonicalize(&file).is_ok_and(|file| originals.contains(&file)) {
                "the copy would replace its own source; give --out another folder"
            } else if old == Some(new) {
                continue;
            } else if old.is_some() && old != written {
                "this file is not as an earlier copy left it, and would be replaced; remove it, or give --out another folder"
            } else {
                changed.push((file, contents));
                continue;
            };
            return Err(CliError::file(&file, refusal));
        }
        let manifest =
            Contents::New(serde_json::to_vec_pretty(&manifest).expect("it has only strings"));
        for (file, contents) in changed.into_iter().chain([(list, &manifest)]) {
            files::make_folder(file.parent().unwrap_or(folder))?;
            contents
                .write(&file)
                .map_err(|error| CliError::file(&file, files::unwritten(&error)))?;
        }
        Ok(())
    }
}

impl Contents<'_> {
    fn checksum(&self) -> Result<String, CliError> {
        match self {
            Self::New(bytes) => Ok(checksum(&bytes[..])?),
            Self::SameAs(path) => File::open(path)
                .and_then(|file| checksum(BufReader::new(file)))
                .map_err(|error| unread(path, &error)),
        }
    }

    fn write(&self, file: &Path) -> io::Result<()> {
        // Writing through a link would change another file.
        match (fs::remove_file(file), self) {
            (Err(error), _) if error.kind() != ErrorKind::NotFound => Err(error),
            (_, Self::New(bytes)) => fs::write(file, bytes),
            (_, Self::SameAs(path)) => fs::copy(path, file).map(drop),
        }
    }
}

/// Reads in pieces, because notes may include videos.
fn checksum(mut reader: impl BufRead) -> io::Result<String> {
    let mut hash = Xxh64::new(0);
    while let piece @ [_, ..] = reader.fill_buf()? {
        hash.update(piece);
        let length = piece.len();
        reader.consume(length);
    }
    Ok(format!("{:016x}", hash.digest()))
}
