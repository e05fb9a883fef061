//! Refuses the teacher's lists and tables if they are not valid text, because their names go into the gradebook.

use raftarium_sim::scenario::ScenarioError;

use super::is_exercise_file;
use crate::files::{Document, Unread, is_mail, without_extension};
use crate::matching::Matcher;
use crate::{codes, folders};

/// Fails if a garbled document is not a student's own. `files` are the documents that were taken for no list or table.
pub(super) fn refuse_lists(
    documents: &[&Document],
    files: &[&Document],
    matcher: &Matcher,
) -> Result<(), ScenarioError> {
    let is_teachers = |document: &Document| {
        if folders::is_submission(document) || is_mail(&document.path) || is_exercise_file(document)
        {
            return false;
        }
        let code_count = codes::starts(&document.text).count();
        let names_student = matcher.recognizes(without_extension(&document.path));
        if files.iter().any(|file| std::ptr::eq(*file, document)) {
            // A class list is not recognised if its headings are garbled.
            document.is_table && code_count == 0 && !names_student
        } else {
            // A student's own file may look like a list: one name with its code, or the names of a pair.
            let has_one_sender = code_count == 1 && !document.is_table;
            code_count == 0 || !has_one_sender && !names_student
        }
    };
    match documents
        .iter()
        .find(|document| document.is_garbled && is_teachers(document))
    {
        Some(list) => Err(ScenarioError::new(
            "codes",
            format!("{}: {}", list.title(), Unread::NotUtf8),
        )),
        None => Ok(()),
    }
}
