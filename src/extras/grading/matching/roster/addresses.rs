//! Finds email addresses in paths and lines. They are compared in full: `alee@uni.edu` is not `lee@uni.edu`.

use super::{By, Roster, names};
use crate::entry::Entry;

/// The maximum length of the part before the `@` (RFC 5321, §4.5.3.1.1).
const LOCAL_BYTES_MAX: usize = 64;
/// The number of addresses in one text that are looked at.
const ADDRESSES_MAX: usize = 20;

/// An address in a text.
pub(super) struct Address<'a> {
    /// The students who have it, if any.
    pub(super) students: &'a [usize],
    /// The part from the `@` on.
    domain: String,
    /// False if the word before it may belong to it, as in `a_lee@uni.edu`.
    is_set_apart: bool,
}

impl Roster {
    pub(super) fn addresses(&self, text: &str) -> Vec<Address<'_>> {
        let text = text.to_lowercase();
        let address = |(at, _): (usize, &str)| {
            let before = text[..at].trim_end_matches(|letter: char| {
                letter.is_alphanumeric() || "._-+'".contains(letter)
            });
            let domain = domain(&text[at..])?;
            // A file name joins its parts with characters that an address may have too, unless it uses brackets.
            let joints = text[before.len()..at]
                .match_indices(['_', '-'])
                .filter(|_| !before.ends_with(['(', '<', '[']));
            let starts = [0]
                .into_iter()
                .chain(joints.map(|(joint, _)| joint + 1))
                .map(|start| before.len() + start);
            let (start, students) = starts
                .filter(|start| at - start <= LOCAL_BYTES_MAX)
                .map(|start| {
                    (
                        start,
                        self.get(By::Email, format!("{}{domain}", &text[start..at])),
                    )
                })
                .find(|(_, students)| !students.is_empty())
                .unwrap_or((before.len(), &[]));
            let is_set_apart = names::words(&text[before.len()..start])
                .last()
                .is_none_or(|word| {
                    word.contains(char::is_numeric)
                        || self.template.contains(word)
                        || students.iter().any(|student| {
                            let name = &self.students[*student].name;
                            names::is_within(word, name) && names::is_within(name, &text[..start])
                        })
                });
            let is_own = is_set_apart || text[..start].ends_with('_');
            Some(Address {
                students: if is_own { students } else { &[] },
                domain: domain.to_owned(),
                is_set_apart,
            })
        };
        text.match_indices('@')
            .take(ADDRESSES_MAX)
            .filter_map(address)
            .collect()
    }

    /// True if a path or a line has an address in the student's domain, but not the student's own.
    pub(super) fn has_other_address(&self, entry: &Entry, student: usize) -> bool {
        let own = self.students[student].email.as_deref().unwrap_or_default();
        let addresses = self.addresses(&entry.clues);
        own.find('@').is_some_and(|at| {
            addresses
                .iter()
                .any(|address| address.domain.starts_with(&own[at..]))
        }) && !addresses
            .iter()
            .any(|address| address.students.contains(&student))
    }

    /// True if a path or a line has addresses, of which none is certainly the student's.
    pub(super) fn may_have_other_address(&self, entry: &Entry, student: usize) -> bool {
        let addresses = self.addresses(&entry.clues);
        self.students[student].email.is_some()
            && entry.email.is_none()
            && !addresses.is_empty()
            && !addresses
                .iter()
                .any(|address| address.is_set_apart && address.students.contains(&student))
    }
}

/// Returns the `@` at the start of a text with the domain after it. The last label of a domain has only letters.
fn domain(text: &str) -> Option<&str> {
    let rest = text[1..]
        .trim_start_matches(|letter: char| letter.is_alphanumeric() || ".-".contains(letter));
    let dot = text[..text.len() - rest.len()]
        .trim_end_matches(['.', '-'])
        .rfind('.')?;
    let rest = text[dot + 1..].trim_start_matches(char::is_alphabetic);
    Some(&text[..text.len() - rest.len()])
}
