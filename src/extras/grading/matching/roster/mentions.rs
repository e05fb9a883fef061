//! Finds students' names and logins in a text.

use std::collections::{BTreeMap, BTreeSet};

use super::names::{self, Phrase};
use super::{By, Roster};

/// A place in a submission's name or path that fits the name or login of some students.
pub(super) struct Mention<'a> {
    pub(super) phrase: Phrase,
    pub(super) students: &'a [usize],
    /// False if the spelling differs, or if the phrase may be a part of a longer name.
    pub(super) is_exact: bool,
}

impl Roster {
    /// Returns the names and logins in a text, except those that are a part of a longer one.
    pub(super) fn mentions(&self, text: &str) -> Vec<Mention<'_>> {
        let mut mentions: Vec<Mention> = Vec::new();
        for phrase in names::phrases(text, &self.template) {
            let covers = |longer: &Mention| {
                let longer = &longer.phrase.words;
                longer.start <= phrase.words.start && phrase.words.end <= longer.end
            };
            if mentions.iter().any(covers) {
                continue;
            }
            let written = names::as_written(&phrase.text);
            // A file “Ann” may be any Ann's, even if one of them has that login.
            let login = if self.is_in_a_name(&written) || phrase.text.contains(' ') {
                ""
            } else {
                &written
            };
            let ways = [
                (self.get(By::Name, written.clone()), true),
                (
                    self.get(By::NameInAnyOrder, names::in_any_order(&phrase.text)),
                    true,
                ),
                (self.get(By::Login, login.to_owned()), true),
                (
                    self.get(By::SimplifiedName, names::simplified(&phrase.text)),
                    false,
                ),
            ];
            if let Some((students, is_exact)) =
                ways.into_iter().find(|(found, _)| !found.is_empty())
            {
                // Platforms put a login between underscores, and it is no part of a longer name.
                let is_login_field = !login.is_empty()
                    && !phrase.text.contains('_')
                    && students == self.get(By::Login, login.to_owned())
                    && text.contains(&format!("_{}_", phrase.text));
                let is_exact = is_exact && phrase.is_set_apart || is_login_field;
                mentions.push(Mention {
                    phrase,
                    students,
                    is_exact,
                });
            }
        }
        mentions
    }

    /// Returns a name in a text that leaves out words of some students' names or adds words to them, and those students.
    pub(super) fn similar_name(&self, text: &str) -> Option<(Phrase, Vec<usize>)> {
        let phrases = names::phrases(text, &self.template).into_iter();
        phrases
            .filter(|phrase| phrase.is_set_apart && !phrase.text.contains('/'))
            .find_map(|phrase| {
                let mut shared: BTreeMap<usize, usize> = BTreeMap::new();
                for word in BTreeSet::from_iter(names::simplified_words(&phrase.text)) {
                    for student in self.get(By::Word, word) {
                        *shared.entry(*student).or_default() += 1;
                    }
                }
                shared.retain(|student, words| {
                    *words > 1 && names::are_alike(&phrase.text, &self.students[*student].name)
                });
                (!shared.is_empty()).then(|| (phrase, shared.into_keys().collect()))
            })
    }
}
