//! Gives each submission to its students, or makes it a question for the teacher. `roster` has the rule.

mod answers;
mod names;
mod roster;

pub use self::answers::ANSWERS_BYTES_MAX;
pub(super) use self::answers::Answers;
pub(super) use self::roster::{Caution, Detail, Doubt};

use std::collections::{BTreeMap, BTreeSet};

use self::roster::{Match, Roster};
use super::entry::{Entry, Origin};
use super::number::Number;
use super::points::Points;

/// A student, and everything that counts for them.
#[derive(Clone, Debug)]
pub(super) struct Student {
    /// The student's row in a class list, or else their first submission, and then their other submissions.
    pub(super) entries: Vec<Entry>,
    /// The name of the student in a file of answers.
    pub(super) key: String,
    /// The points that the teacher has entered, with the keys under which they were entered. There are several if
    /// rows that had points have become one.
    pub(super) entered: Vec<(String, Points)>,
}

/// A submission that the rule could not match, or about which the teacher has decided.
#[derive(Clone, Debug)]
pub(super) struct Question {
    pub(super) entry: Entry,
    pub(super) doubt: Option<Doubt>,
    pub(super) likely: Vec<usize>,
    /// The students that the teacher has chosen, or `None` while the question is open.
    pub(super) answer: Option<Vec<usize>>,
}

/// The students and the questions of a class.
#[derive(Clone, Debug, Default)]
pub(super) struct Matched {
    pub(super) students: Vec<Student>,
    pub(super) questions: Vec<Question>,
    /// The keys in the teacher's answers that fit no submission or student.
    pub(super) unused: Vec<String>,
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
            matcher.add_under_own_name(row, has_list);
        }
        matcher.index(paths);
        matcher
    }

    /// Adds another class list, which may have further students, or further details of the same students.
    pub(super) fn add_list(&mut self, rows: &[Entry], paths: &[&str]) {
        for row in rows {
            match self.roster.find(row) {
                Ok(Match { students, .. }) => {
                    self.matched.students[students[0]].entries[0].complete_from(row);
                }
                Err(Doubt::Unknown | Doubt::SimilarName | Doubt::Differs(_)) if !row.has_answer => {
                    self.add_student(row.clone(), true);
                }
                Err(_) => {}
            }
        }
        self.index(paths);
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
        let mut answered = vec![None; submissions.len()];
        for (key, owners) in &answers.owners {
            let keys: Vec<&str> = submissions.iter().map(|entry| &*entry.key).collect();
            match position_of(key, &keys) {
                Some(position) => {
                    submissions[position].key.clone_from(key);
                    answered[position] = Some(owners);
                }
                None => self.matched.unused.push(key.clone()),
            }
        }
        let mut to_give = Vec::new();
        let same_source =
            |one: &Entry, other: &Entry| one.path == other.path || one.is_file() && other.is_file();
        for entries in submissions
            .chunk_by_mut(same_source)
            .filter(|_| self.has_list)
        {
            self.roster.drop_other_numbers(entries);
        }
        let found = self.roster.find_all(&submissions);
        for ((entry, found), owners) in submissions.into_iter().zip(found).zip(answered) {
            match (found, owners) {
                // Only a class list can show that a name fits exactly one student.
                (Ok(found), None) if found.is_by_name && !self.has_list => {
                    let caution = Some(Caution::SameName);
                    self.add_under_own_name(Entry { caution, ..entry }, false);
                }
                (
                    Ok(Match {
                        students, caution, ..
                    }),
                    None,
                ) => self.give(&Entry { caution, ..entry }, &students),
                (Err(_), None) if !self.has_list => self.add_under_own_name(entry, false),
                (found, _) => {
                    let mut answer = None;
                    match owners.map(Vec::as_slice) {
                        Some([own]) if *own == entry.key => {
                            answer = Some(vec![self.add_student(entry.clone(), false)]);
                        }
                        Some(owners) => to_give.push((self.matched.questions.len(), owners)),
                        None => {}
                    }
                    let (doubt, likely) = (found.err(), self.roster.likely(&entry));
                    self.matched.questions.push(Question {
                        entry,
                        doubt,
                        likely,
                        answer,
                    });
                }
            }
        }
        // These answers come last, because they may name a student whom another answer has added.
        for (question, owners) in to_give {
            let students: Option<BTreeSet<usize>> =
                owners.iter().map(|key| self.student(key)).collect();
            if let Some(students) = students.map(Vec::from_iter) {
                self.give(&self.matched.questions[question].entry.clone(), &students);
                self.matched.questions[question].answer = Some(students);
            }
        }
        for (key, points) in &answers.points {
            if let Some(student) = self.student(key) {
                self.matched.students[student]
                    .entered
                    .push((key.clone(), *points));
            }
        }
        self.matched
    }

    /// Returns the student whom an answer names: by their key, by one of their submissions, or by the rule. Records
    /// the key as unused if there is none.
    fn student(&mut self, key: &str) -> Option<usize> {
        let Matched {
            students,
            questions,
            ..
        } = &self.matched;
        let (mut keys, mut owners) = (Vec::new(), Vec::new());
        for (position, student) in students.iter().enumerate() {
            if student.key == key {
                return Some(position);
            }
            for entry in &student.entries {
                keys.push(&*entry.key);
                owners.push((entry.owners.len() < 2).then_some(position));
            }
        }
        let without_owner = questions
            .iter()
            .filter(|question| question.answer.as_ref().is_none_or(Vec::is_empty));
        keys.extend(without_owner.map(|question| &*question.entry.key));
        owners.resize(keys.len(), None);
        let found = match position_of(key, &keys) {
            Some(position) => owners[position],
            None => self
                .roster
                .find(&Entry::named(key))
                .ok()
                .map(|found| found.students[0]),
        };
        if found.is_none() {
            self.matched.unused.push(key.to_owned());
        }
        found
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
    fn add_under_own_name(&mut self, entry: Entry, is_listed: bool) {
        let mut keys = Vec::new();
        keys.extend(entry.id.map(|id| format!("id {id}")));
        keys.extend(entry.email.clone());
        keys.extend(
            entry
                .number
                .candidates()
                .iter()
                .chain(&entry.seeds)
                .map(u64::to_string),
        );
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
                    ..entry
                });
                student
            }
            None => self.add_student(entry, is_listed),
        };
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
            entered: Vec::new(),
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

/// Returns the position of the only key that an answer means. The page and the command may know different numbers
/// of the folders above a file, so the end of a path is enough.
fn position_of(wanted: &str, keys: &[&str]) -> Option<usize> {
    let ends_in = |path: &str, end: &str| {
        path.strip_suffix(end)
            .is_some_and(|rest| rest.ends_with('/'))
    };
    keys.iter().position(|key| *key == wanted).or_else(|| {
        let mut fitting =
            (0..keys.len()).filter(|at| ends_in(keys[*at], wanted) || ends_in(wanted, keys[*at]));
        fitting.next().filter(|_| fitting.next().is_none())
    })
}
