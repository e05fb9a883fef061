//! The rule that decides to whom a submission belongs.
//!
//! A submission belongs to a student if an identifier agrees, or else if the full name fits only that student, and
//! in both cases nothing contradicts it. The number that a code was made with can confirm a name, but never decides
//! alone, because the code may be a copy.

mod addresses;
mod cautions;
mod hints;
mod mentions;

use std::collections::{BTreeMap, BTreeSet};

use self::mentions::Mention;
use crate::entry::{Caution, Detail, Entry, Origin};
use crate::files::without_extension;
use crate::names;
use crate::number::{Number, letters};

/// The minimum number of students whose numbers must differ to show that a file has another kind of number.
const OTHER_KIND_MIN: usize = 3;

/// A way to look a student up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum By {
    Id,
    Email,
    Number,
    Login,
    Group,
    Name,
    NameInAnyOrder,
    SimplifiedName,
    Word,
}

/// The reason why a submission belongs to no student for certain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Doubt {
    Unknown,
    /// Only the number of the code points to a student.
    Nameless,
    SimilarName,
    Namesakes,
    /// Several people have handed in under the name of one student.
    SeveralSenders,
    /// The submission's details point to different students.
    Conflict,
    /// One student fits, except for this detail.
    Differs(Detail),
}

/// The owners of a submission: one student, or the members of a group.
pub(super) struct Match {
    pub(super) students: Vec<usize>,
    pub(super) caution: Option<Caution>,
    /// True if no identifier and no code confirms the match.
    pub(super) is_by_name: bool,
}

/// The students that submissions are matched with, by their positions.
#[derive(Debug, Default)]
pub(super) struct Roster {
    students: Vec<Entry>,
    index: BTreeMap<(By, String), Vec<usize>>,
    /// The words that most paths have and no student's name has, such as the title of the homework.
    template: BTreeSet<String>,
}

impl Roster {
    pub(super) fn new(students: Vec<Entry>, paths: &[&str]) -> Self {
        let mut roster = Self::default();
        for (position, student) in students.iter().enumerate() {
            for key in keys(student).into_iter().filter(|(_, key)| !key.is_empty()) {
                let found = roster.index.entry(key).or_default();
                if found.last() != Some(&position) {
                    found.push(position);
                }
            }
        }
        roster.students = students;
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        for word in paths.iter().flat_map(|path| names::words(path)) {
            *counts.entry(word).or_default() += 1;
        }
        for (word, count) in counts {
            if count > 2 && 2 * count > paths.len() && !roster.is_in_a_name(&word) {
                roster.template.insert(word);
            }
        }
        roster
    }

    /// Removes the numbers of one table or folder if they are of another kind than the list's, such as phone numbers.
    /// That is so if none is on the list, although most of the names are. Numbers that were given as student numbers
    /// leave a mark.
    pub(super) fn drop_other_numbers(&self, entries: &mut [Entry]) {
        let mut numbers = entries.iter().flat_map(|entry| entry.number.candidates());
        if numbers.any(|number| !self.get(By::Number, number.to_string()).is_empty()) {
            return;
        }
        let mut differing = BTreeSet::new();
        for entry in &*entries {
            if let Ok(found) = self.find(&Entry {
                number: Number::None,
                ..entry.clone()
            }) && entry
                .number
                .agrees_with(&self.students[found.students[0]].number)
                == Some(false)
            {
                differing.insert(found.students[0]);
            }
        }
        if differing.len() >= OTHER_KIND_MIN && 2 * differing.len() > entries.len() {
            for entry in entries {
                entry.caution =
                    (!entry.number.cell().is_empty()).then_some(Caution::Differs(Detail::Number));
                entry.number = Number::None;
            }
        }
    }

    /// Applies the rule to all submissions. Those that fit one student by name contradict each other if they have
    /// different identifiers, even of a kind that the class list lacks.
    pub(super) fn find_all(&self, entries: &[Entry]) -> Vec<Result<Match, Doubt>> {
        let mut all: Vec<_> = entries.iter().map(|entry| self.find(entry)).collect();
        let mut of_student = vec![Vec::new(); self.students.len()];
        for (entry, found) in entries.iter().zip(&all) {
            if let Ok(found) = found {
                of_student[found.students[0]].push(entry);
            }
        }
        for (entry, found) in entries.iter().zip(&mut all) {
            let differs = |other: &&Entry| {
                let has_cells = !entry.number.cell().is_empty() && !other.number.cell().is_empty();
                match compare(entry, other, false) {
                    Err(Detail::Id | Detail::Email) => true,
                    Err(Detail::Number) => has_cells,
                    _ => false,
                }
            };
            if matches!(found, Ok(found) if found.is_by_name && of_student[found.students[0]].iter().any(differs))
            {
                *found = Err(Doubt::SeveralSenders);
            } else if matches!(found, Ok(found) if self.is_in_anothers_file(entry, found.students[0]))
            {
                *found = Err(Doubt::Conflict);
            } else if let Ok(found) = found
                && self.may_be_in_anothers_folder(
                    entry,
                    found.students[0],
                    &of_student[found.students[0]],
                )
            {
                found.caution.get_or_insert(Caution::OnlyFolder);
            }
        }
        all
    }

    /// Applies the rule to a submission.
    pub(super) fn find(&self, entry: &Entry) -> Result<Match, Doubt> {
        if entry.is_nameless {
            return Err(Doubt::Nameless);
        }
        let found = self.find_as_written(entry);
        match entry.number.without_dates().filter(|_| entry.is_file()) {
            Some(number) => {
                let undated = Entry {
                    number,
                    ..entry.clone()
                };
                self.weigh_date(entry, found, self.find_as_written(&undated))
            }
            None => found,
        }
    }

    /// Applies the rule, and takes any number for a possible student number.
    fn find_as_written(&self, entry: &Entry) -> Result<Match, Doubt> {
        if let Some(students) = self.named_by_platform(entry)? {
            return Ok(Match {
                students: students.to_vec(),
                caution: None,
                is_by_name: false,
            });
        }
        let identifiers = self.identifiers(entry);
        let mut mentions = self.mentions(&entry.clues);
        let similar;
        if identifiers.is_empty()
            && mentions.is_empty()
            && let Some((phrase, students)) = self.similar_name(&entry.clues)
        {
            similar = students;
            mentions.push(Mention {
                phrase,
                students: &similar,
                is_exact: false,
            });
        }
        let first = identifiers.first().copied();
        let first = first.or(mentions.first().map(|mention| mention.students));
        let mut fitting = first.ok_or(Doubt::Unknown)?.to_vec();
        fitting.retain(|student| identifiers.iter().all(|found| found.contains(student)));
        // “Ann Lee” does not contradict the number of Ann Marie Lee, even if the class has an Ann Lee too.
        let is_identified = !identifiers.is_empty() && fitting.len() == 1;
        fitting.retain(|student| {
            mentions.iter().all(
                |Mention {
                     phrase, students, ..
                 }| {
                    students.contains(student)
                        || is_identified
                            && names::is_within(&phrase.text, &self.students[*student].name)
                },
            )
        });
        let student = match fitting[..] {
            [] => return Err(Doubt::Conflict),
            [student] => student,
            _ => return Err(Doubt::Namesakes),
        };
        let makers = self.makers(entry);
        let is_confirmed = makers.contains(&student) && !mentions.is_empty();
        let is_by_name = !is_identified && !is_confirmed;
        if is_by_name {
            // Canvas always writes the full name without spaces.
            let is_canvas_name = |mention: &Mention| {
                entry.origin == Origin::CanvasFile && mention.phrase.text == entry.name
            };
            let exact = mentions
                .iter()
                .find(|mention| mention.is_exact || is_canvas_name(mention));
            let name = &exact.ok_or(Doubt::SimilarName)?.phrase.text;
            if makers
                .iter()
                .any(|maker| names::is_within(name, &self.students[*maker].name))
            {
                return Err(Doubt::Namesakes);
            }
        }
        if is_by_name && self.has_other_address(entry, student) {
            return Err(Doubt::Differs(Detail::Email));
        }
        let has_number = makers.contains(&student)
            || entry.number.agrees_with(&self.students[student].number) == Some(true);
        let other_address =
            (!has_number && self.may_have_other_address(entry, student)).then_some(Detail::Email);
        let student = &self.students[student];
        let other_login =
            (is_by_name && entry.same_login(student) == Some(false)).then_some(Detail::Login);
        let differs = match compare(entry, student, is_confirmed) {
            Err(Detail::Name) if is_identified && self.may_be_nickname(entry, student) => {
                Some(Detail::Name)
            }
            compared => compared.map_err(Doubt::Differs)?,
        };
        let is_named = mentions
            .iter()
            .any(|mention| !mention.phrase.text.contains(char::is_numeric));
        let other_name =
            (!is_named && self.may_have_other_name(entry, student)).then_some(Detail::Name);
        Ok(Match {
            students: fitting,
            is_by_name,
            caution: differs
                .or(other_name)
                .or(other_address)
                .or(other_login)
                .map(Caution::Differs)
                .or(entry.caution),
        })
    }

    /// True if a submission has the identifier or the name of at least one student.
    pub(super) fn recognizes(&self, entry: &Entry) -> bool {
        !matches!(self.find(entry), Err(Doubt::Unknown))
    }

    /// Returns the students who have the same name as a row.
    pub(super) fn named(&self, row: &Entry) -> &[usize] {
        match self.get(By::Name, names::as_written(&row.name)) {
            [] => self.get(By::NameInAnyOrder, names::in_any_order(&row.name)),
            students => students,
        }
    }

    /// Returns the student or the group under whose id a platform has stored a file. The rest of the path is then
    /// ignored, because the student has chosen it.
    fn named_by_platform(&self, entry: &Entry) -> Result<Option<&[usize]>, Doubt> {
        let by_id = entry
            .id
            .map_or(&[][..], |id| self.get(By::Id, id.to_string()));
        let group = self.get(By::Group, group_key(&entry.name));
        let is_alike = |student: usize| names::are_alike(&entry.name, &self.students[student].name);
        match (entry.origin, by_id) {
            (Origin::MoodleFile, _) if !group.is_empty() => Ok(Some(group)),
            // The id may be a group's, which Moodle writes in the same place.
            (Origin::MoodleFile, [student]) if !is_alike(*student) => {
                Err(Doubt::Differs(Detail::Name))
            }
            (Origin::MoodleFile, [_]) => Ok(Some(by_id)),
            (Origin::CanvasFile, [student]) => {
                let named = self.get(By::SimplifiedName, names::simplified(&entry.name));
                let agrees = named.is_empty() || named.contains(student);
                agrees.then_some(Some(by_id)).ok_or(Doubt::Conflict)
            }
            _ => Ok(None),
        }
    }

    /// Returns the students who have each of a submission's identifiers. Unknown identifiers are left out.
    fn identifiers(&self, entry: &Entry) -> Vec<&[usize]> {
        let mut found = Vec::new();
        found.extend(entry.id.map(|id| self.get(By::Id, id.to_string())));
        found.extend(entry.email.clone().map(|email| self.get(By::Email, email)));
        found.extend(
            self.addresses(&entry.clues)
                .iter()
                .map(|address| address.students),
        );
        for number in entry.number.candidates() {
            found.push(self.get(By::Number, number.to_string()));
        }
        found.retain(|students| !students.is_empty());
        found
    }

    /// Returns the students with whose numbers a submission's codes were made.
    fn makers(&self, entry: &Entry) -> Vec<usize> {
        let owners = |seed: &u64| self.get(By::Number, seed.to_string());
        entry.seeds.iter().flat_map(owners).copied().collect()
    }

    /// True if an entry is a row, a line or a mail in another student's file.
    fn is_in_anothers_file(&self, entry: &Entry, student: usize) -> bool {
        let owners = self.file_owners(entry);
        !owners.is_empty() && !owners.contains(&student)
    }

    /// Returns the students whose full names are on the file or folder that holds a row, a line or a mail.
    fn file_owners(&self, entry: &Entry) -> Vec<usize> {
        if entry.is_file() {
            return Vec::new();
        }
        let parts = without_extension(&entry.path).rsplit('/').take(2);
        parts
            .flat_map(|part| self.mentions(part))
            .filter(|mention| mention.phrase.words.len() > 1)
            .flat_map(|mention| mention.students)
            .copied()
            .collect()
    }

    fn is_in_a_name(&self, word: &str) -> bool {
        !self.get(By::Word, names::simplified(word)).is_empty()
    }

    fn get(&self, by: By, key: String) -> &[usize] {
        self.index.get(&(by, key)).map_or(&[], Vec::as_slice)
    }
}

/// Compares a submission with the only student that it fits. Fails with a detail that contradicts the match.
/// Otherwise returns a detail that differs and is outweighed, if any. `is_confirmed` is true if the submission has
/// the student's name, and a code that was made with the student's number.
fn compare(entry: &Entry, student: &Entry, is_confirmed: bool) -> Result<Option<Detail>, Detail> {
    let same_id = entry.id.zip(student.id).map(|(one, other)| one == other);
    let emails = entry.email.as_ref().zip(student.email.as_ref());
    let same_email = emails.map(|(one, other)| one == other);
    let same_number = entry.number.agrees_with(&student.number);
    let is_alike =
        !entry.has_name || !student.has_name || names::are_alike(&entry.name, &student.name);
    // Students mistype their numbers, but a platform or a form fills in the id and the address.
    let has_account = same_id == Some(true) || same_email == Some(true);
    let marked_if =
        |is_outweighed: bool, detail| is_outweighed.then_some(Some(detail)).ok_or(detail);

    if same_id == Some(false) {
        Err(Detail::Id)
    } else if same_number == Some(false) {
        marked_if(is_confirmed || has_account && is_alike, Detail::Number)
    } else if !is_alike && !is_confirmed {
        let is_related = names::share_a_word(&entry.name, &student.name);
        marked_if(has_account || is_related, Detail::Name)
    } else if let Some((one, other)) = emails
        && !(has_account || is_confirmed || same_number == Some(true))
    {
        // A student may have a private address too, but hardly two at one university.
        marked_if(
            one.rsplit('@').next() != other.rsplit('@').next(),
            Detail::Email,
        )
    } else {
        Ok(None)
    }
}

/// Returns the keys under which a student is found.
fn keys(student: &Entry) -> Vec<(By, String)> {
    let mut keys = vec![
        (By::Name, names::as_written(&student.name)),
        (By::NameInAnyOrder, names::in_any_order(&student.name)),
        (By::Login, names::as_written(&student.login)),
        (By::Group, group_key(&student.group)),
    ];
    keys.extend(student.id.map(|id| (By::Id, id.to_string())));
    keys.extend(student.email.clone().map(|email| (By::Email, email)));
    if letters(student.number.cell()).is_some() {
        keys.push((By::Login, names::as_written(student.number.cell())));
    }
    let numbers = student.number.likely().into_iter();
    keys.extend(numbers.map(|number| (By::Number, number.to_string())));
    for alias in &student.aliases {
        keys.push(if alias.contains('@') {
            (By::Email, alias.to_lowercase())
        } else {
            (By::Login, names::as_written(alias))
        });
    }
    // A row without a name is called by its identifiers, which are no words of a name.
    if !student.has_name
        && student
            .aliases
            .iter()
            .chain([&student.login])
            .any(|login| student.name.split(", ").any(|cell| cell == login))
    {
        return keys;
    }
    let mut words = names::words(&student.name);
    for word in names::simplified_words(&student.name) {
        keys.push((By::Word, word));
        // The family name comes first or last, and may have any number of words.
        words.rotate_left(1);
        keys.push((By::SimplifiedName, names::simplified(&words.concat())));
    }
    keys
}

/// Returns a group's name without the punctuation that Moodle removes from a file name.
fn group_key(name: &str) -> String {
    let name = name.replace(|character| "&<>\"`|':\\/".contains(character), "");
    names::words(&name).join(" ")
}
