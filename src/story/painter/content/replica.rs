//! Puts a replica's role, configuration, commands and store into words.

use raftarium_sentence::{Text, sentence};

use super::PictureSource;
use crate::raft::ReplicaId;
use crate::sim::view::RoleKind;
use crate::story::{ReplicaChange, Seat, StoryEntry};

/// A role, with its name in the reader's language.
pub(crate) struct RoleLabel {
    /// The role, unless the replica has crashed.
    pub kind: Option<RoleKind>,
    pub words: String,
}

/// A configuration in two forms, of which the layout chooses one.
pub(crate) struct VotersLabel {
    /// One or two short lines for a column with a heading, such as `A B C` and `& A B D (E)`.
    pub lines: Vec<String>,
    /// One line that needs no heading.
    pub sentence: String,
}

/// The contents of a store.
pub(crate) struct StoreLabel {
    /// The first keys with their values, such as `x=1`.
    pub pairs: Vec<String>,
    /// The number of all keys, including those that `pairs` omits.
    pub keys: usize,
}

impl RoleLabel {
    pub(super) fn of(source: &PictureSource, replica: &ReplicaChange) -> Self {
        Self {
            kind: replica.role,
            words: source.words(&role_name(replica.role, replica.seat())),
        }
    }
}

impl VotersLabel {
    /// Returns the label, if the story shows configurations.
    pub(super) fn of(source: &PictureSource, replica: &ReplicaChange) -> Option<Self> {
        let lines = voter_lines(source, replica)?;
        let sentence = source.words(&voters_sentence(&lines));
        Some(Self { lines, sentence })
    }
}

impl StoreLabel {
    /// Returns the label, unless the store is empty.
    pub(super) fn of(replica: &ReplicaChange) -> Option<Self> {
        if replica.keys == 0 {
            return None;
        }
        let pairs = replica
            .store
            .iter()
            .map(|(key, value)| format!("{key}={value}"));
        Some(Self {
            pairs: pairs.collect(),
            keys: replica.keys,
        })
    }

    /// Writes this many pairs in one or two lines, and counts the others. Three of five give `a=1, b=2` and `c=3, +2`.
    pub(crate) fn lines(&self, count: usize) -> Vec<String> {
        let mut items: Vec<String> = self.pairs.iter().take(count).cloned().collect();
        if self.keys > count {
            items.push(format!("+{}", self.keys - count));
        }
        let per_line = items.len().div_ceil(2).max(1);
        items.chunks(per_line).map(|line| line.join(", ")).collect()
    }

    /// Returns the [lines](Self::lines) with all pairs.
    pub(super) fn full_lines(&self) -> Vec<String> {
        self.lines(self.pairs.len())
    }
}

/// Names a role, where `None` means crashed. A follower is named by its *seat*, which is its place in its own configuration.
pub(super) fn role_name(role: Option<RoleKind>, seat: Seat) -> Text {
    match role {
        None => sentence!(label_crashed),
        Some(RoleKind::Follower) => match seat {
            Seat::Voter => sentence!(label_follower),
            Seat::Learner => sentence!(label_learner),
            Seat::Outside => sentence!(label_outside),
        },
        Some(RoleKind::PreCandidate) => sentence!(label_pre_candidate),
        Some(RoleKind::Candidate) => sentence!(label_candidate),
        Some(RoleKind::Leader) => sentence!(label_leader),
    }
}

/// Returns the command in an entry's cell. It is empty if the author gives only terms.
pub(super) fn command(source: &PictureSource, entry: &StoryEntry) -> String {
    if source.story.has_commands {
        source.words(&entry.command)
    } else {
        String::new()
    }
}

/// Returns [`VotersLabel::lines`]: the old voters of a joint configuration, the voters, and the learners in brackets.
/// Returns `None` if the story shows no configurations.
pub(super) fn voter_lines(source: &PictureSource, replica: &ReplicaChange) -> Option<Vec<String>> {
    let configuration = replica.configuration.as_ref()?;
    let outgoing = list_names(source, &configuration.outgoing);
    let voters = list_names(source, &configuration.voters);
    let learners = list_names(source, &configuration.learners);
    let mut lines = Vec::new();
    if configuration.is_joint() {
        lines.push(outgoing);
        lines.push(format!("& {voters}"));
    } else if !voters.is_empty() {
        lines.push(voters);
    }
    if !learners.is_empty() {
        // A row has no room for a third line.
        match lines.get_mut(1) {
            Some(second) => *second = format!("{second} ({learners})"),
            None => lines.push(format!("({learners})")),
        }
    }
    Some(lines)
}

pub(super) fn voters_sentence(lines: &[String]) -> Text {
    sentence!(label_voters_are, names = lines.join(" "))
}

fn list_names<'a>(source: &PictureSource, ids: impl IntoIterator<Item = &'a ReplicaId>) -> String {
    let names: Vec<&str> = ids
        .into_iter()
        .map(|&ReplicaId(id)| source.name(id))
        .collect();
    names.join(" ")
}
