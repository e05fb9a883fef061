//! Details with two readings, of which only one contradicts a match. The submission then counts, and is marked.

use super::{By, Doubt, Match, Roster, names};
use crate::entry::{Caution, Entry, Origin};
use crate::number::{Number, is_year};

impl Roster {
    /// Decides between the two readings of a path whose digits may be a student number or a date.
    pub(super) fn weigh_date(
        &self,
        entry: &Entry,
        as_number: Result<Match, Doubt>,
        as_date: Result<Match, Doubt>,
    ) -> Result<Match, Doubt> {
        let found = match (as_number, as_date) {
            (Err(_), Ok(found)) => found,
            (Ok(found), Err(Doubt::Unknown))
                if !self.makers(entry).contains(&found.students[0]) =>
            {
                let student = found.students[0];
                let number = self.students[student].number.cell();
                let file = entry.clues.rsplit('/').next().unwrap_or_default();
                if file == number {
                    return Ok(found);
                }
                // A year in a folder's title, such as “hw2026”, says nothing about the files in it.
                if is_year(number)
                    && !self.points_to(file, student)
                    && entry.clues.split('/').all(|part| part != number)
                {
                    return Err(Doubt::Unknown);
                }
                found
            }
            (as_number, _) => return as_number,
        };
        Ok(Match {
            caution: found.caution.or(Some(Caution::MayBeDate)),
            ..found
        })
    }

    /// True if a submission's name fits no student, not even as a part of their name, and it has no other address
    /// in the student's domain.
    pub(super) fn may_be_nickname(&self, entry: &Entry, student: &Entry) -> bool {
        let words = names::simplified_words(&entry.name);
        let mut related = words.into_iter().flat_map(|word| self.get(By::Word, word));
        let emails = entry.email.as_ref().zip(student.email.as_ref());
        entry.is_submission()
            && !related.any(|other| names::are_alike(&entry.name, &self.students[*other].name))
            && emails.is_none_or(|(one, other)| {
                one == other || one.rsplit('@').next() != other.rsplit('@').next()
            })
    }

    /// True if a path or a line has at least two unknown words beside the student's number. They may be a stranger's
    /// name as well as a title.
    pub(super) fn may_have_other_name(&self, entry: &Entry, student: &Entry) -> bool {
        let has_words = |part: &str| {
            let number = Number::Hint(part.to_owned());
            number.agrees_with(&student.number) == Some(true)
                && self.unknown_words(part, student) > 1
        };
        student.has_name && !entry.clues.contains('@') && entry.clues.split('/').any(has_words)
    }

    /// True if only a folder ties a code to the student, and a name below that folder has two unknown words. One is
    /// enough if `all` the student's submissions include another with a code.
    pub(super) fn may_be_in_anothers_folder(
        &self,
        entry: &Entry,
        student: usize,
        all: &[&Entry],
    ) -> bool {
        if entry.origin != Origin::File
            || entry.codes.is_empty()
            || self.makers(entry).contains(&student)
        {
            return false;
        }
        let is_alone = all
            .iter()
            .filter(|other| !other.codes.is_empty())
            .nth(1)
            .is_none();
        let mut below = entry
            .clues
            .rsplit('/')
            .take_while(|part| !self.points_to(part, student));
        below.any(|part| self.unknown_words(part, &self.students[student]) > usize::from(is_alone))
    }

    /// True if a text has the student's name or one of their identifiers.
    fn points_to(&self, text: &str, student: usize) -> bool {
        let mut found = self.identifiers(&Entry::named(text));
        found.extend(self.mentions(text).iter().map(|mention| mention.students));
        found.iter().any(|students| students.contains(&student))
    }

    /// Counts the words that are neither in the student's name nor in most paths.
    fn unknown_words(&self, text: &str, student: &Entry) -> usize {
        let is_unknown = |word: &&String| {
            !word.contains(char::is_numeric)
                && !self.template.contains(*word)
                && !names::is_within(word, &student.name)
        };
        names::words(text).iter().filter(is_unknown).count()
    }
}
