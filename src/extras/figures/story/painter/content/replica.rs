//! Puts a replica's role, commands and store into words.
//!
//! For example, a replica has the role `leader`, an entry with the command `x=1`, and the store `x=1, y=2`.
//! A `ReplicaChange` is a replica at one moment. `source.words` translates a text into the reader's language.

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, sentence};
use raftarium_sim::view::RoleKind;

use super::PictureSource;
use super::timeline::ClusterState;
use crate::story::{ReplicaChange, Seat, StoryEntry};

/// A role, with its name in the reader's language.
pub(crate) struct RoleLabel {
    /// The role, unless the replica has crashed.
    pub kind: Option<RoleKind>,
    pub words: String,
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

    /// Returns the label during a step, where the replica may be a [newcomer](newcomer_name).
    pub(super) fn in_step(source: &PictureSource, step: usize, replica: &ReplicaChange) -> Self {
        match newcomer_name(replica, source.timeline.after_step(step)) {
            Some(name) => Self {
                kind: replica.role,
                words: source.words(&name),
            },
            None => Self::of(source, replica),
        }
    }
}

impl StoreLabel {
    /// Returns the label during a step, unless the store is empty, or the author or a question hides it.
    pub(super) fn in_step(
        source: &PictureSource,
        step: usize,
        replica: &ReplicaChange,
    ) -> Option<Self> {
        if source.hidden.store || source.keeps_commits_secret(step) {
            return None;
        }
        Self::of(replica)
    }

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

/// Names a *newcomer*: a replica that the cluster has added, but that lacks the entry which says so. By its own log it is
/// not a member, yet a majority may need it.
fn newcomer_name(replica: &ReplicaChange, cluster: &ClusterState) -> Option<Text> {
    if replica.role != Some(RoleKind::Follower) || replica.seat() != Seat::Outside {
        return None;
    }
    let configuration = cluster.foremost().configuration.as_ref()?;
    match Seat::of(ReplicaId(replica.id), configuration) {
        Seat::Voter => Some(sentence!(label_new_voter)),
        Seat::Learner => Some(sentence!(label_new_learner)),
        Seat::Outside => None,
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
