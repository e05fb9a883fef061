//! Reads an entry from each of the students' own files, and the names that Moodle and Canvas give to such files.

use raftarium_text::printable::printed;

use super::codes;
use super::entry::{Entry, Origin, excerpt};
use super::files::{Document, FILE_CODES_MAX, Unread, without_extension};
use super::matching::Matcher;

/// Returns one entry for each file.
pub(super) fn read(documents: &[&Document], matcher: &Matcher) -> Vec<Entry> {
    let paths: Vec<&str> = documents
        .iter()
        .map(|document| without_extension(&document.path))
        .collect();
    let shared = shared_bytes(&paths);
    // If the files name their students, the folders that they all share are the teacher's.
    let are_named = paths.iter().any(|path| matcher.recognizes(&path[shared..]));
    let is_canvas = is_canvas(documents);
    let entry = |(document, path): (&&Document, &&str)| {
        let platform = moodle_entry(&document.path)
            .or_else(|| canvas_entry(&document.path).filter(|_| is_canvas));
        let entry = platform.unwrap_or_else(|| {
            let own = &path[shared..];
            Entry {
                origin: Origin::File,
                name: printed(own),
                label: printed(own),
                ..Entry::named(if !are_named && matcher.recognizes(path) {
                    path
                } else {
                    own
                })
            }
        });
        let codes = codes::in_answer(&document.text);
        let are_too_many = codes.len() > FILE_CODES_MAX;
        Entry {
            key: printed(&document.path),
            path: printed(&document.path),
            codes: if are_too_many { Vec::new() } else { codes },
            unread: document
                .unread
                .or(are_too_many.then_some(Unread::TooManyCodes)),
            excerpt: excerpt(&document.text),
            has_answer: true,
            ..entry
        }
    };
    documents.iter().zip(&paths).map(entry).collect()
}

/// True if the file's path has the form that a platform gives to submissions. Such a file is never a list of the class.
pub(super) fn is_submission(document: &Document) -> bool {
    moodle_entry(&document.path).is_some()
        || document.in_folder && canvas_entry(&document.path).is_some()
}

/// True if the file names that look like Canvas's are Canvas's. Names such as `homework_1_7100000_ann.txt` have the
/// same form, but do not differ in their first two fields.
fn is_canvas(documents: &[&Document]) -> bool {
    let mut entries = documents
        .iter()
        .filter_map(|document| canvas_entry(&document.path));
    entries
        .next()
        .is_some_and(|first| documents.len() == 1 || entries.any(|other| other.id != first.id))
}

/// Reads a path with a part such as `Ann Lee_5013_assignsubmission_onlinetext`. A group has its own name and id
/// there, and the default group has no id.
fn moodle_entry(path: &str) -> Option<Entry> {
    let (before, after) = path.split_once("_assignsubmission_")?;
    let prefix = before.rsplit('/').next()?;
    let (name, id) = match prefix.rsplit_once('_') {
        Some((name, id)) => (name, Some(id.parse().ok()?)),
        None => (prefix, None),
    };
    Some(platform_entry(Origin::MoodleFile, name, id, after))
}

/// Reads a path with a part such as `leeann_900_text.html`, `leeann_LATE_900_link.html` or `leeann_900_48151_code.txt`.
fn canvas_entry(path: &str) -> Option<Entry> {
    path.rsplit('/').find_map(|part| {
        let mut fields = part.split('_').peekable();
        let name = fields.next()?;
        let late = fields.next_if(|field| field.eq_ignore_ascii_case("late"));
        let (id, kind) = (fields.next()?.parse().ok()?, fields.next()?);
        let rest = fields.collect::<Vec<_>>().join("_");
        let is_upload = kind.len() > 3 && kind.parse::<u64>().is_ok() && !rest.is_empty();
        let is_plain =
            !name.contains(|character: char| character.is_uppercase() || character == ' ');
        (is_plain && (is_upload || ["text.html", "link.html"].contains(&kind))).then(|| Entry {
            status: late.map(str::to_lowercase),
            ..platform_entry(Origin::CanvasFile, name, Some(id), &rest)
        })
    })
}

/// Returns the entry for a platform's file. `rest` is the part of the path that the student has chosen.
fn platform_entry(origin: Origin, name: &str, id: Option<u64>, rest: &str) -> Entry {
    let name = printed(name);
    let clues = Entry::named(&format!("{name}/{}", without_extension(rest)));
    let label = id.map_or_else(|| name.clone(), |id| format!("{name} ({id})"));
    Entry {
        origin,
        name,
        label,
        id,
        has_name: origin == Origin::MoodleFile,
        ..clues
    }
}

/// Returns the length in bytes of the folders that all paths begin with. A single file keeps its innermost folder,
/// unless that is its only one.
fn shared_bytes(paths: &[&str]) -> usize {
    let first = paths.first().copied().unwrap_or_default();
    let ends = first.rmatch_indices('/').map(|(at, _)| at + 1);
    let mut shared = ends.filter(|end| paths.iter().all(|path| path.starts_with(&first[..*end])));
    let innermost = shared.next().unwrap_or(0);
    shared
        .next()
        .filter(|_| paths.len() == 1)
        .unwrap_or(innermost)
}
