//! Makes one class of several class lists, without losing a row.
//!
//! Two rows are one student only if an identifier agrees in full and none differs. Lists that have no kind of identifier
//! in common, but mostly the same names, are two views of one class: the unique names are then the identifier.

use super::Matcher;
use crate::entry::Entry;
use crate::names::{self, is_name};

impl Matcher {
    /// Adds another class list, which may have further students, or further details of the same students.
    pub(crate) fn add_list(&mut self, rows: &[Entry], title: &str, paths: &[&str]) {
        let own = super::Roster::new(rows.to_vec(), &[]);
        let only_namesake = |row: &Entry| match (self.roster.named(row), own.named(row)) {
            ([student], [_]) => Some(*student).filter(|student| {
                agree(&self.matched.students[*student].entries[0], row).is_none()
            }),
            _ => None,
        };
        let namesakes: Vec<Option<usize>> = rows.iter().map(only_namesake).collect();
        let (count, known) = (
            namesakes.iter().flatten().count(),
            self.matched.students.len(),
        );
        let is_same_class = count > 1 && 2 * count > rows.len().min(known);
        if is_same_class {
            self.matched.joined_by_name.push(title.to_owned());
        }
        for (row, namesake) in rows.iter().zip(namesakes) {
            let student =
                if let Some(student) = self.listed(row).or(namesake.filter(|_| is_same_class)) {
                    self.matched.students[student].entries[0].complete_from(row);
                    student
                } else {
                    // The row's answer, if it has one, is matched later like any other submission.
                    let student = self.add_student(
                        Entry {
                            codes: Vec::new(),
                            has_answer: false,
                            ..row.clone()
                        },
                        true,
                    );
                    let students = &mut self.matched.students;
                    for &other in self.roster.named(row) {
                        let all = comparisons(&students[other].entries[0], row);
                        if all.contains(&Some(true)) || !all.contains(&Some(false)) {
                            students[other].may_be = Some(student);
                            students[student].may_be = Some(other);
                        }
                    }
                    student
                };
            self.remember(keys(row), student);
        }
        self.index(paths);
    }

    /// Adds a row of the class list that gets the points.
    pub(super) fn add_listed(&mut self, row: Entry) {
        let keys = keys(&row);
        let student = match self.listed(&row) {
            Some(student) => {
                let entries = &mut self.matched.students[student].entries;
                entries[0].complete_from(&row);
                entries.push(row);
                student
            }
            None => self.add_student(row, true),
        };
        self.remember(keys, student);
    }

    /// Returns the only earlier student who is certainly the one in a row.
    fn listed(&self, row: &Entry) -> Option<usize> {
        let keys = keys(row);
        let candidates = keys
            .iter()
            .filter_map(|key| self.earlier.get(key))
            .flatten()
            .copied();
        let mut same = candidates.filter(|student| {
            agree(&self.matched.students[*student].entries[0], row) == Some(true)
        });
        let first = same.next()?;
        same.all(|other| other == first).then_some(first)
    }
}

/// Returns whether two rows are one student, or `None` if their identifiers leave that open.
fn agree(one: &Entry, other: &Entry) -> Option<bool> {
    let all = comparisons(one, other);
    if all.contains(&Some(false)) {
        return Some(false);
    }
    // A single identifier may be mistyped or a placeholder, so the names must not contradict it.
    let are_in_one_list = one.row.is_some() && other.row.is_some();
    // Under unknown headings, one of a row's several numbers may be a postcode or a telephone number.
    let ([.., number], rows) = (all, [one, other]);
    let may_be_chance = number.is_some()
        && rows.iter().all(|row| row.number.cell().is_empty())
        && rows.iter().any(|row| row.number.likely().len() > 1);
    let are_named = rows.iter().all(|row| row.has_name || is_name(&row.name));
    match all.iter().flatten().count() {
        0 => None,
        1 if may_be_chance && one.number.has_rival(&other.number) => None,
        1 if may_be_chance && are_named => Some(names::are_alike(&one.name, &other.name)),
        1 if are_in_one_list => Some(names::are_alike(&one.name, &other.name)),
        1 if one.has_name && other.has_name => Some(
            names::are_alike(&one.name, &other.name) || names::share_a_word(&one.name, &other.name),
        ),
        _ => Some(true),
    }
}

/// Compares each kind of identifier that both rows have.
fn comparisons(one: &Entry, other: &Entry) -> [Option<bool>; 4] {
    let id = one.id.zip(other.id).map(|(one, other)| one == other);
    let email = one
        .email
        .as_ref()
        .zip(other.email.as_ref())
        .map(|(one, other)| one == other);
    // A column that was found by its values may be of another kind in each list, so only its agreement counts.
    let shares_account = accounts(one).any(|own| accounts(other).any(|others| own == others));
    let login = one.same_login(other).or(shares_account.then_some(true));
    // For the same reason, digits under an unknown heading do not outweigh an account.
    let are_cells = !one.number.cell().is_empty() && !other.number.cell().is_empty();
    let number = if one.number.has_other_letters(&other.number) {
        // Under an unknown heading, one of the two may be a login that is made from the number.
        are_cells.then_some(false)
    } else {
        one.number
            .agrees_with(&other.number)
            .filter(|_| are_cells || ![id, email, login].contains(&Some(true)))
    };
    [id, email, login, number]
}

fn accounts(row: &Entry) -> impl Iterator<Item = String> {
    let all = row.aliases.iter().chain([&row.login]);
    all.filter(|account| account.contains(char::is_alphanumeric))
        .map(|account| account.trim_start_matches('#').to_lowercase())
}

/// Returns the identifiers by which an entry's earlier rows are looked up.
pub(super) fn keys(row: &Entry) -> Vec<String> {
    let mut keys: Vec<String> = accounts(row).chain(row.email.clone()).collect();
    keys.extend(row.id.map(|id| format!("id {id}")));
    keys.extend(
        row.number
            .candidates()
            .iter()
            .chain(&row.seeds)
            .map(u64::to_string),
    );
    keys
}
