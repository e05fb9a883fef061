//! Gives each submission to its students, or makes it a question for the teacher. `roster` has the rule.

mod answers;
mod folders;
mod lists;
mod roster;

pub use self::answers::ANSWERS_BYTES_MAX;
pub(super) use self::answers::Answers;
pub(super) use self::roster::Doubt;

use std::collections::BTreeMap;

use self::roster::Roster;
use super::entry::{Caution, Detail, Entry, Origin};
use super::names;
use super::number::Number;
use super::points::Points;

/// A student, and everything that counts for them.
#[derive(Clone, Debug, Default)]
pub(super) struct Student {
    /// The student's row in a class list, or else their first submission, and then their other submissions.
    pub(super) entries: Vec<Entry>,
    /// The name of the student in a file of answers.
    pub(super) key: String,
    /// The points that the teacher has entered, with the keys under which they were entered. There are several if
    /// rows that had points have become one.
    pub(super) entered: Vec<(String, Points)>,
    /// A namesake in another class list who may be the same student.
    pub(super) may_be: Option<usize>,
    /// Another student whose submission names this one, perhaps as a partner.
    pub(super) named_by: Option<usize>,
}

/// A submission that the rule could not match, or about which the teacher has decided.
#[derive(Clone, Debug, Default)]
pub(super) struct Question {
    /// The submission, or the files of a folder.
    pub(super) entries: Vec<Entry>,
    /// The path of that folder, which names the question in a file of answers.
    pub(super) folder: Option<String>,
    pub(super) doubt: Option<Doubt>,
    pub(super) likely: Vec<usize>,
    /// The students that the teacher has chosen, or `None` while the question is open.
    pub(super) answer: Option<Vec<usize>>,
}

impl Question {
    pub(super) fn key(&self) -> &str {
        self.folder.as_ref().unwrap_or(&self.entries[0].key)
    }

    /// Returns the folder's own name, if the question is about a folder that no platform has named.
    pub(super) fn folder_name(&self) -> Option<&str> {
        self.folder
            .as_ref()
            .filter(|_| self.entries[0].origin == Origin::File)?
            .rsplit('/')
            .find(|name| !name.is_empty())
    }
}

/// The students and the questions of a class.
#[derive(Clone, Debug, Default)]
pub(super) struct Matched {
    pub(super) students: Vec<Student>,
    pub(super) questions: Vec<Question>,
    /// The keys in the teacher's answers that fit no submission or student.
    pub(super) unused: Vec<String>,
    /// The titles of the class lists whose rows were found in earlier lists by their names.
    pub(super) joined_by_name: Vec<String>,
}

/// Matches the submissions of one class.
pub(super) struct Matcher {
    matched: Matched,
    roster: Roster,
    has_list: bool,
    /// The students with each id, address, number and name, for finding a student's further attempts.
    earlier: BTreeMap<String, Vec<usize>>,
    /// The number of uses of each key.
    keys: BTreeMap<String, usize>,
}

impl Matcher {
    /// Starts with the rows of the main table. `has_list` is true if that table lists the whole class.
    pub(super) fn new(rows: Vec<Entry>, has_list: bool, paths: &[&str]) -> Self {
        let mut matcher = Self {
            matched: Matched::default(),
            roster: Roster::default(),
            has_list,
            earlier: BTreeMap::new(),
            keys: BTreeMap::new(),
        };
        for mut row in rows {
            row.key = matcher.unique(&row.key);
            if has_list {
                matcher.add_listed(row);
            } else {
                matcher.add_under_own_name(row);
            }
        }
        matcher.index(paths);
        matcher
    }

    /// True if a text has the name or an identifier of a student.
    pub(super) fn recognizes(&self, text: &str) -> bool {
        !self.matched.students.is_empty() && self.roster.recognizes(&Entry::named(text))
    }

    /// True if the entries belong to more than one student.
    pub(super) fn are_of_several(&self, entries: &[Entry]) -> bool {
        let with_code = entries.iter().filter(|entry| !entry.codes.is_empty());
        let mut owners = with_code.filter_map(|entry| self.roster.find(entry).ok());
        let first = owners.next();
        first.is_some_and(|first| owners.any(|other| other.students != first.students))
    }

    /// Matches the submissions that are not in the main table.
    pub(super) fn finish(mut self, mut submissions: Vec<Entry>, answers: &Answers) -> Matched {
        self.share_group_rows();
        for entry in &mut submissions {
            entry.key = self.unique(&entry.key);
        }
        let same_source =
            |one: &Entry, other: &Entry| one.path == other.path || one.is_file() && other.is_file();
        for entries in submissions
            .chunk_by_mut(same_source)
            .filter(|_| self.has_list)
        {
            self.roster.drop_other_numbers(entries);
        }
        let found = self.roster.find_all(&submissions);
        let mut folders = folders::of_one_sender(&submissions, &found, &self.roster);
        let answered = self.answered(&mut submissions, &found, &mut folders, answers);
        let (mut owners_of_questions, mut of_folder) = (Vec::new(), BTreeMap::new());
        for (((entry, found), owners), folder) in submissions
            .into_iter()
            .zip(found)
            .zip(answered)
            .zip(folders)
        {
            match (found, owners) {
                // Only a class list can show that a name fits exactly one student.
                (Ok(found), None) if found.is_by_name && !self.has_list => {
                    let caution = Some(Caution::SameName);
                    self.add_under_own_name(Entry { caution, ..entry });
                }
                (Ok(found), None) => self.give(
                    &Entry {
                        caution: found.caution,
                        ..entry
                    },
                    &found.students,
                ),
                (Err(_), None) if !self.has_list => self.add_under_own_name(entry),
                (found, _) => {
                    let questions = &mut self.matched.questions;
                    // The first file of a folder starts its question, and the others join it.
                    let position = folder.clone().map_or(questions.len(), |folder| {
                        *of_folder.entry(folder).or_insert(questions.len())
                    });
                    if position == questions.len() {
                        questions.push(Question {
                            folder,
                            doubt: found.err(),
                            ..Question::default()
                        });
                        owners_of_questions.push(owners);
                    }
                    questions[position].entries.push(entry);
                }
            }
        }
        self.settle(&owners_of_questions);
        self.find_partners();
        for (key, points) in &answers.points {
            if let Some(student) = self.student(key) {
                self.matched.students[student]
                    .entered
                    .push((key.clone(), *points));
            }
        }
        self.matched
    }

    /// Finds the students whom another student's submission names, although it does not count for them.
    fn find_partners(&mut self) {
        let mut pairs = Vec::new();
        for (sender, student) in self.matched.students.iter().enumerate() {
            for entry in student
                .entries
                .iter()
                .filter(|entry| !entry.codes.is_empty())
            {
                let others = self.roster.others_in(entry, sender).into_iter();
                pairs.extend(
                    others
                        .filter(|other| !entry.owners.contains(other))
                        .map(|other| (other, sender)),
                );
            }
        }
        for (partner, sender) in pairs {
            self.matched.students[partner].named_by = Some(sender);
        }
    }

    /// Counts a submission for some students, under their own names and numbers.
    fn give(&mut self, entry: &Entry, owners: &[usize]) {
        let students = &mut self.matched.students;
        for owner in owners {
            let own = &students[*owner].entries[0];
            let is_known = matches!(own.number, Number::Cell(_) | Number::Line(_))
                && !own.number.likely().is_empty();
            let given = Entry {
                name: own.name.clone(),
                label: own.label.clone(),
                row: own.row,
                number: if is_known { &own.number } else { &entry.number }.clone(),
                owners: owners.to_vec(),
                ..entry.clone()
            };
            students[*owner].entries.push(given);
        }
    }

    /// Finds the text of a group, which Moodle's worksheet repeats in the row of each member.
    fn share_group_rows(&mut self) {
        let students = &mut self.matched.students;
        let mut groups: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (position, student) in students.iter().enumerate() {
            let row = &student.entries[0];
            if self.has_list && !row.group.is_empty() && !row.codes.is_empty() {
                let key = format!("{} {}", row.group, row.codes.concat());
                groups.entry(key).or_default().push(position);
            }
        }
        for members in groups.values() {
            for member in members {
                students[*member].entries[0].owners.clone_from(members);
            }
        }
    }

    /// Adds an entry as a new student, unless it is certainly a further attempt of an earlier one.
    fn add_under_own_name(&mut self, entry: Entry) {
        let keys = lists::keys(&entry);
        let is_same = |student: &usize| {
            let mut entries = self.matched.students[*student].entries.iter();
            entries.any(|earlier| is_same_student(earlier, &entry))
        };
        let candidates = keys.iter().filter_map(|key| self.earlier.get(key));
        let student = match candidates.flatten().copied().find(is_same) {
            Some(student) => {
                let entries = &mut self.matched.students[student].entries;
                entries.push(Entry {
                    row: entry.row.or(entries[0].row),
                    caution: entry
                        .caution
                        .or(differing(&entries[0], &entry).map(Caution::Differs)),
                    ..entry
                });
                student
            }
            None => self.add_student(entry, false),
        };
        self.remember(keys, student);
    }

    fn remember(&mut self, keys: Vec<String>, student: usize) {
        for key in keys {
            self.earlier.entry(key).or_default().push(student);
        }
    }

    fn add_student(&mut self, entry: Entry, is_listed: bool) -> usize {
        let key = if is_listed {
            self.unique(&entry.identity())
        } else {
            entry.key.clone()
        };
        let students = &mut self.matched.students;
        students.push(Student {
            entries: vec![entry],
            key,
            ..Student::default()
        });
        students.len() - 1
    }

    fn index(&mut self, paths: &[&str]) {
        let students = self.matched.students.iter();
        self.roster = Roster::new(
            students.map(|student| student.entries[0].clone()).collect(),
            paths,
        );
    }

    /// Returns a key, with a count after it if it was used before.
    fn unique(&mut self, key: &str) -> String {
        let uses = self.keys.entry(key.to_owned()).or_default();
        *uses += 1;
        match *uses {
            1 => key.to_owned(),
            uses => format!("{key} ({uses})"),
        }
    }
}

/// True if two entries certainly belong to one student, without the help of a class list. A name alone is not enough.
fn is_same_student(one: &Entry, other: &Entry) -> bool {
    let same_name = || {
        one.name == other.name || names::in_any_order(&one.name) == names::in_any_order(&other.name)
    };
    if one.id.is_some() || other.id.is_some() || one.is_file() || other.is_file() {
        return one.id.is_some()
            && one.id == other.id
            && (one.origin == Origin::Row || same_name());
    }
    let same_number = one.number.agrees_with(&other.number);
    let are_alike = || names::are_alike(&one.name, &other.name);
    match (&one.email, &other.email) {
        (Some(own), Some(others)) if own == others => same_number == Some(true) || are_alike(),
        (Some(_), Some(_)) => same_number == Some(true) && same_name(),
        _ if same_number.is_some() => same_number == Some(true) && are_alike(),
        _ => {
            let same_seed = one.seeds.iter().any(|seed| other.seeds.contains(seed));
            let same_line = matches!(one.number, Number::Line(_)) && one.label == other.label;
            (same_seed || same_line) && one.name.contains(char::is_alphanumeric) && same_name()
        }
    }
}

/// Returns an identifier that differs between two attempts. The student may have corrected it, or may be a namesake.
fn differing(one: &Entry, other: &Entry) -> Option<Detail> {
    if one.email.is_some() && other.email.is_some() && one.email != other.email {
        Some(Detail::Email)
    } else if one.same_login(other) == Some(false) {
        Some(Detail::Login)
    } else {
        let are_rows = !one.is_file() && !other.is_file();
        let is_line = matches!(one.number, Number::Line(_));
        let differs = one.number.agrees_with(&other.number) == Some(false)
            || !is_line && one.number.has_other_letters(&other.number);
        (are_rows && differs).then_some(Detail::Number)
    }
}
