//! Finds the columns that the teacher may mean by the title of an assignment.

use crate::lines::{has_word, is_among, words};
use crate::table::Table;

/// The characters with which a platform begins its own part of a heading, such as the maximum or an id.
const BRACKETS: [char; 5] = ['(', '[', '<', '|', '（'];

/// The columns whose headings have a title.
#[derive(Default)]
pub(crate) struct Titled {
    /// The title is set apart, as in “Homework 1: Raft (907)” or “Assignment: Homework 1 (Real)”.
    pub(crate) clear: Vec<usize>,
    /// The clear columns with further words of the teacher's, which may be a subtitle, or else “Bonus” or “late days”.
    pub(crate) qualified: Vec<usize>,
    /// The heading goes on with other words, as in “Homework 1 Bonus”, so it may be another assignment's.
    pub(crate) similar: Vec<usize>,
}

impl Table {
    /// Compares whole words, so that “Homework 1” is not found in “Homework 10”.
    pub(crate) fn columns_titled(&self, title: &str) -> Titled {
        let (title, mut titled) = (words(title), Titled::default());
        for (column, heading) in self
            .headings()
            .iter()
            .enumerate()
            .filter(|_| !title.is_empty())
        {
            // Moodle's gradebook puts the kind of activity first.
            let after_kind = heading
                .split_once(": ")
                .map(|(_, rest)| rest)
                .filter(|rest| rest.ends_with(')'));
            let mut readings = [&**heading].into_iter().chain(after_kind);
            let Some(rest) = readings.find_map(|heading| after_title(heading, &title)) else {
                continue;
            };
            let own = rest.split(BRACKETS).next().unwrap_or_default();
            let is_set_apart = [":", " - ", " – "].iter().any(|mark| own.starts_with(mark))
                || words(own)
                    .iter()
                    .all(|word| is_among(word, "points grade score"));
            if is_set_apart && !has_word(rest, "feedback comment comments") {
                titled.clear.push(column);
                // Moodle ends such a heading with the form of the grade, in the teacher's language.
                let is_moodle = after_title(heading, &title).is_none();
                let without_form = rest.rsplit_once('(').filter(|_| is_moodle);
                if has_teachers_words(without_form.map_or(rest, |(before, _)| before)) {
                    titled.qualified.push(column);
                }
            } else {
                titled.similar.push(column);
            }
        }
        titled
    }
}

/// True if the rest of a heading has more than a maximum, an id, or a platform's settings such as “[Total Pts: 10]”.
fn has_teachers_words(rest: &str) -> bool {
    let is_settings = |part: &str| part.contains(':') && part.contains([']', '>']);
    rest.split(BRACKETS)
        .filter(|part| !is_settings(part))
        .flat_map(words)
        .any(|word| {
            let unit = word.trim_matches(char::is_numeric);
            !unit.is_empty() && !is_among(unit, "points pts marks grade score total max out of")
        })
}

/// Returns the rest of a heading that begins with these words.
fn after_title<'a>(mut heading: &'a str, title: &[String]) -> Option<&'a str> {
    let is_gap = |character: char| !character.is_alphanumeric();
    for word in title {
        let start = heading.trim_start_matches(is_gap);
        let (first, rest) = start.split_at(start.find(is_gap).unwrap_or(start.len()));
        heading = (first.to_lowercase() == *word).then_some(rest)?;
    }
    Some(heading)
}
