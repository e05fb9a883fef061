//! Holds the values that a line gives to a pattern's placeholders.

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::Operation;
use raftarium_sentence::{Text, sentence};

use super::Selection;

/// The greatest term, index or count.
const NUMBER_MAX: u64 = 9_999;

/// The words that match the placeholders of a pattern, in order.
///
/// With the pattern `<name> wins [term <number>] [with <names>]`, the line `A wins term 3 with B C` has the groups
/// `[A]` and `[B, C]`, and the number 3.
#[derive(Default)]
pub(in crate::story) struct Matches {
    /// One group for each `<name>` or `<names>` that the line fills.
    pub(super) groups: Vec<Selection>,
    pub(super) numbers: Vec<u64>,
    /// The text of each `<word>`, such as `x` and `1` for `x=1`. Keywords are not kept.
    pub(super) words: Vec<String>,
    /// The first word that is in the place of a name, but is none. Only the search for a line's mistake sets it.
    pub(super) stranger: Option<String>,
    /// True if the pattern has matched the word `not`.
    pub(super) is_negated: bool,
}

impl Matches {
    /// Refuses numbers that are too large.
    pub(super) fn checked(self) -> Result<Self, Text> {
        if self.numbers.iter().any(|&number| number > NUMBER_MAX) {
            return Err(sentence!(syntax_number, most = NUMBER_MAX));
        }
        Ok(self)
    }

    /// Returns the first replica that the line names.
    pub(super) fn replica(&self) -> ReplicaId {
        self.groups[0].listed()[0]
    }

    /// Returns the line's first list of replicas. A list that the line omits means all.
    pub(super) fn first_group(&self) -> Selection {
        self.groups.first().cloned().unwrap_or(Selection::All)
    }

    pub(super) fn second_group(&self) -> Selection {
        self.groups.get(1).cloned().unwrap_or(Selection::All)
    }

    /// Returns the B of `A hands over to B`, if the line has such a second name.
    pub(super) fn second_replica(&self) -> Option<ReplicaId> {
        self.groups.get(1)?.listed().first().copied()
    }

    pub(super) fn number(&self) -> Option<u64> {
        self.numbers.first().copied()
    }

    /// Returns a put for a key and a value, or a get for a key alone.
    pub(super) fn operation(&self) -> Operation {
        let key = self.words[0].clone();
        match self.words.get(1).cloned() {
            Some(value) => Operation::Put { key, value },
            None => Operation::Get { key },
        }
    }
}
