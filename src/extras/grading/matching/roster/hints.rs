//! Finds the students whom a submission may concern. These hints go to the teacher, and never give points.

use super::{By, Roster, group_key, names};
use crate::entry::Entry;
use crate::lines::SEPARATORS;
use crate::number::Number;

/// The maximum number of students that a question suggests.
const LIKELY_MAX: usize = 4;
/// The number of a folder's files from which students are suggested.
const FILES_MAX: usize = 5;
/// The number of bytes of a row in which other students are looked for.
const ROW_BYTES_MAX: usize = 1 << 13;

impl Roster {
    /// Returns the students to whom a submission may belong, the likeliest first.
    pub(in crate::matching) fn likely(&self, entries: &[Entry]) -> Vec<usize> {
        let entry = &entries[0];
        let mut scores = vec![0; self.students.len()];
        let mut add = |students: &[usize], score: usize| {
            for student in students {
                scores[*student] += score;
            }
        };
        add(&self.makers(entry), 4);
        add(&self.file_owners(entry), 4);
        let contents: Vec<Entry> = entries
            .iter()
            .take(FILES_MAX)
            .map(|file| Entry::named(&file.excerpt))
            .collect();
        for source in contents.iter().chain([entry]) {
            add(&self.identifiers(source).concat(), 4);
            for mention in self.mentions(&source.clues) {
                add(mention.students, 4);
            }
        }
        for phrase in names::phrases(&entry.clues, &self.template) {
            add(self.get(By::Word, names::simplified(&phrase.text)), 1);
            add(self.get(By::Group, group_key(&phrase.text)), 1);
        }
        let best = scores.iter().copied().max().unwrap_or(0);
        let least = if best >= 4 { 2 } else { 1 };
        let scores = &scores;
        let with_score = |score| (0..scores.len()).filter(move |student| scores[*student] == score);
        (least..=best)
            .rev()
            .flat_map(with_score)
            .take(LIKELY_MAX)
            .collect()
    }

    /// Returns the students besides the sender whose full name or identifier is in a row, or at the start of a file.
    pub(in crate::matching) fn others_in(&self, entry: &Entry, sender: usize) -> Vec<usize> {
        let text = if entry.is_file() {
            &entry.excerpt
        } else {
            &entry.words
        };
        let text = &text[..text.floor_char_boundary(ROW_BYTES_MAX)];
        let mut found: Vec<&[usize]> = self
            .addresses(text)
            .iter()
            .map(|address| address.students)
            .collect();
        for cell in text.split(SEPARATORS) {
            let numbers = Number::Hint(cell.to_owned()).likely().into_iter();
            found.extend(numbers.map(|number| self.get(By::Number, number.to_string())));
            let login = names::as_written(cell);
            if !self.is_in_a_name(&login) {
                found.push(self.get(By::Login, login));
            }
        }
        // Most words of an answer are in no student's name, and need no closer look.
        for run in names::words(text)
            .split(|word| !self.is_in_a_name(word))
            // A lone letter is more likely the answer to a question than a name.
            .filter(|run| run.concat().len() > 1)
        {
            let mentions = self.mentions(&run.join(" ")).into_iter();
            found.extend(
                mentions
                    .filter(|mention| !names::is_within(&mention.phrase.text, &entry.name))
                    .map(|mention| mention.students),
            );
        }
        found.retain(|students| !students.contains(&sender));
        found.concat()
    }
}
