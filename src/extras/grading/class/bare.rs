//! Finds the lists that have only codes. The student numbers in the codes show which lines belong together.

use std::collections::BTreeMap;

use raftarium_runs::lesson::Lesson;
use raftarium_text::printable::printed;

use super::{Class, Source};
use crate::entry::{Entry, excerpt};
use crate::files::{Document, is_mail, without_extension};
use crate::matching::{Answers, Matcher};
use crate::{codes, folders, lines, list};

impl Class {
    /// Removes the lists of bare codes from `others`, and returns an entry for each student number in them. A file
    /// that may be one student's stays, because a student who has corrected their number has codes with two numbers.
    pub(super) fn take_bare_lists(
        &mut self,
        others: &mut Vec<&Document>,
        matcher: &Matcher,
        answers: &Answers,
        exercise: &Lesson,
    ) -> Vec<Entry> {
        let has_codes = |document: &Document| codes::starts(&document.text).next().is_some();
        let with_codes = others.iter().filter(|document| has_codes(document)).count();
        // Without a class list, the name of one file among several is taken for a student's.
        let knows_owners = self.main().is_some_and(Source::is_class_list)
            || self.tables.is_empty() && with_codes == 1;
        let mut entries = Vec::new();
        if !exercise.own_seed || !knows_owners {
            return entries;
        }
        let is_alone = self.tables.is_empty() && matches!(others[..], [only] if !only.in_folder);
        others.retain(|document| {
            let may_be_list = has_codes(document)
                && !is_mail(&document.path)
                && !folders::is_submission(document)
                && !matcher.recognizes(without_extension(&document.path))
                && !answers.has_owners_for(&printed(&document.path));
            if !may_be_list {
                return true;
            }
            let Some(list) = list::of_bare_codes(&lines::split(&document.text)) else {
                return true;
            };
            let merged = by_number(list.entries, &document.path);
            let numbers = merged.iter().filter(|entry| entry.is_nameless).count();
            let is_list = numbers > 1 || is_alone;
            if is_list {
                entries.extend(merged);
                self.headings.extend(list.headings);
            }
            !is_list
        });
        entries
    }
}

/// Merges the entries whose codes have one number, and names them by it. A damaged code keeps an entry of its own.
fn by_number(lines: Vec<Entry>, path: &str) -> Vec<Entry> {
    let mut entries: Vec<Entry> = Vec::new();
    let mut positions = BTreeMap::new();
    for mut entry in lines {
        // The key is that of the first code, so a saved answer survives a further code with the same number.
        entry.key = entry.row_key();
        entry.path = printed(path);
        entry.seeds = codes::seeds(&entry.codes);
        if let Some(&number) = entry.seeds.first() {
            let position = *positions.entry(number).or_insert(entries.len());
            if let Some(earlier) = entries.get_mut(position) {
                earlier.codes.append(&mut entry.codes);
                continue;
            }
            entry.name = number.to_string();
            entry.label = number.to_string();
            entry.is_nameless = true;
        }
        entries.push(entry);
    }
    for entry in &mut entries {
        entry.excerpt = excerpt(&entry.codes.join(" "));
    }
    entries
}
