//! Reads a sentence as a shape and the values in it, so that claims can be found by their words.

use std::ops::Range;

use raftarium_raft::{LogIndex, Position, ReplicaId, Term};

/// A text in lower case, with `@` for each list of replicas, `#` for each number and `~` for each time.
pub(super) struct Text {
    pub(super) shape: String,
    /// The values of each placeholder. A time is in milliseconds.
    slots: Vec<Vec<u64>>,
}

/// The values in one phrase, in the order of its placeholders.
#[derive(Clone, Copy)]
pub(super) struct Values<'t>(&'t [Vec<u64>]);

impl Values<'_> {
    pub(super) fn number(self, place: usize) -> u64 {
        self.0[place][0]
    }

    pub(super) fn count(self, place: usize) -> usize {
        usize::try_from(self.number(place)).expect("it is small")
    }

    pub(super) fn index(self, place: usize) -> LogIndex {
        LogIndex(self.number(place))
    }

    pub(super) fn term(self, place: usize) -> Term {
        Term(self.number(place))
    }

    /// Returns the position in "entry # from term #".
    pub(super) fn position(self, place: usize) -> Position {
        let (index, term) = (self.index(place), self.term(place + 1));
        Position { term, index }
    }

    pub(super) fn replica(self, place: usize) -> ReplicaId {
        self.replicas(place)[0]
    }

    pub(super) fn replicas(self, place: usize) -> Vec<ReplicaId> {
        let ids = self.0[place].iter();
        ids.map(|&id| ReplicaId(id.try_into().expect("it is small")))
            .collect()
    }

    /// True if the time is this one, cut off after the milliseconds.
    pub(super) fn is_time(self, place: usize, us: u64) -> bool {
        self.number(place) == us / 1_000
    }
}

fn is_placeholder(letter: char) -> bool {
    matches!(letter, '@' | '#' | '~')
}

/// Returns the number of small letters and spaces at the start of a text. Most bytes pass through this loop, and
/// without optimisation an iterator would make several calls for each.
fn plain_length(text: &str) -> usize {
    let mut rest = text.as_bytes();
    while let [b'a'..=b'z' | b' ', after @ ..] = rest {
        rest = after;
    }
    text.len() - rest.len()
}

/// Splits a number off the start of a text.
fn number(text: &str) -> Option<(u64, &str)> {
    let end = text.find(|letter: char| !letter.is_ascii_digit());
    let (digits, rest) = text.split_at(end.unwrap_or(text.len()));
    Some((digits.parse().ok()?, rest))
}

fn replica(text: &str) -> Option<(u64, &str)> {
    number(text.strip_prefix('R')?)
}

impl Text {
    pub(super) fn of(text: &str) -> Self {
        let (mut shape, mut slots, mut rest) = (String::new(), Vec::new(), text);
        while let Some(letter) = rest.chars().next() {
            let plain = plain_length(rest);
            if plain > 0 {
                shape.push_str(&rest[..plain]);
                rest = &rest[plain..];
            } else if let Some((id, after)) = replica(rest) {
                let mut ids = vec![id];
                rest = after;
                let joints = [", ", " and ", " or "];
                while let Some((id, after)) = joints
                    .iter()
                    .find_map(|joint| replica(rest.strip_prefix(joint)?))
                {
                    ids.push(id);
                    rest = after;
                }
                shape.push('@');
                slots.push(ids);
            } else if let Some((whole, after)) = number(rest) {
                let fraction = after.strip_prefix('.').and_then(number);
                let (placeholder, value, after) = match fraction {
                    Some((ms, after)) if after.starts_with(" s") => {
                        ('~', whole * 1_000 + ms, &after[2..])
                    }
                    Some((_, after)) => ('#', whole, after),
                    None => ('#', whole, after),
                };
                shape.push(placeholder);
                slots.push(vec![value]);
                rest = after;
            } else {
                rest = &rest[letter.len_utf8()..];
                match letter {
                    // The number of a section is no claim about the cluster.
                    '§' => {
                        rest = rest
                            .trim_start_matches(|next: char| next.is_ascii_digit() || next == '.');
                    }
                    '#' => {}
                    _ => shape.push(letter.to_ascii_lowercase()),
                }
            }
        }
        Self { shape, slots }
    }

    /// Returns each occurrence of a phrase: the positions of its placeholders among all, and their values.
    pub(super) fn find<'t>(
        &'t self,
        phrase: &'t str,
    ) -> impl Iterator<Item = (Range<usize>, Values<'t>)> {
        self.shape.match_indices(phrase).map(move |(at, _)| {
            let first = self.shape[..at].matches(is_placeholder).count();
            let places = first..first + phrase.matches(is_placeholder).count();
            (places.clone(), Values(&self.slots[places]))
        })
    }

    pub(super) fn values(&self, places: Range<usize>) -> Values<'_> {
        Values(&self.slots[places])
    }

    pub(super) fn first<'t>(&'t self, phrase: &'t str) -> Option<Values<'t>> {
        self.find(phrase).next().map(|(_, values)| values)
    }

    /// Returns the positions of the numbers and times among all placeholders.
    pub(super) fn numbers(&self) -> impl Iterator<Item = usize> {
        let placeholders = self.shape.matches(is_placeholder).enumerate();
        placeholders.filter_map(|(place, placeholder)| (placeholder != "@").then_some(place))
    }
}
