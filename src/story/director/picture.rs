//! Finds the changes of the replicas that a player has to show.

use super::Director;
use crate::raft::{LogIndex, Position, Replica, ReplicaId, Role};
use crate::sim::view::RoleKind;
use crate::story::grammar::Statement;
use crate::story::script::Script;
use crate::story::{ReplicaChange, StoryEntry};

/// The number of a store's keys that a picture may show.
const KEYS_SHOWN: usize = 8;

/// The state that the events so far have shown.
#[derive(Default)]
pub(super) struct Picture {
    pub(super) has_configurations: bool,
    /// The greatest length that a log has had.
    pub(super) longest: usize,
    /// Each replica, with its whole log.
    replicas: Vec<ReplicaChange>,
    /// The entries that each snapshot has replaced. A follower that installs the snapshot never sees them.
    snapshots: Vec<(Position, Vec<StoryEntry>)>,
}

impl Picture {
    pub(super) fn new(script: &Script) -> Self {
        Self {
            has_configurations: script.spares > 0
                || script.has(|it| matches!(it, Statement::Change(_))),
            ..Self::default()
        }
    }

    pub(super) fn log(&self, id: ReplicaId) -> &[StoryEntry] {
        self.replicas
            .get(usize::from(id.0) - 1)
            .map_or(&[], |replica| &replica.appended)
    }

    fn covered_by(&self, last: Position) -> Option<&[StoryEntry]> {
        let (_, entries) = self
            .snapshots
            .iter()
            .rfind(|(position, _)| *position == last)?;
        Some(entries)
    }
}

impl Director<'_> {
    /// Returns the replicas that have changed since the last call.
    pub(super) fn changes(&mut self) -> Vec<ReplicaChange> {
        let mut changes = Vec::new();
        for (row, id) in self.all().enumerate() {
            let change = self.change(id);
            self.picture.longest = self.picture.longest.max(change.length());
            let Some(shown) = self.picture.replicas.get_mut(row) else {
                self.picture.replicas.push(change.clone());
                changes.push(change);
                continue;
            };
            let log = std::mem::take(&mut shown.appended);
            shown.kept = log.len();
            let differs = *shown != change;
            shown.appended = log;
            if differs {
                change.apply_to(shown);
                changes.push(change);
            }
        }
        changes
    }

    pub(super) fn role(&self, id: ReplicaId) -> Option<RoleKind> {
        Some(match self.world.running_replica(id)?.role() {
            Role::Follower(_) => RoleKind::Follower,
            Role::PreCandidate(_) => RoleKind::PreCandidate,
            Role::Candidate(_) => RoleKind::Candidate,
            Role::Leader(_) => RoleKind::Leader,
        })
    }

    pub(super) fn commit_index(&self, id: ReplicaId) -> u64 {
        self.world
            .running_replica(id)
            .map_or(self.world.commit_at_crash(id), Replica::commit_index)
            .0
    }

    fn change(&mut self, id: ReplicaId) -> ReplicaChange {
        let (kept, appended) = self.log_change(id);
        let pairs = self.world.store(id, KEYS_SHOWN).unwrap_or_default();
        let detail = self.world.replica_detail(id, 0);
        ReplicaChange {
            id: id.0,
            role: self.role(id),
            term: self.term(id),
            votes: self.votes_of(id),
            side: self.side(id).0,
            cut_to: self
                .all()
                .filter(|&to| self.cuts.contains(&(id, to)))
                .map(|to| to.0)
                .collect(),
            configuration: self
                .picture
                .has_configurations
                .then(|| self.configuration(id)),
            kept,
            appended,
            commit: self.commit_index(id),
            snapshot: self.world.disk_of(id).log.base().index.0,
            keys: detail.map_or(0, |detail| detail.view.keys as usize),
            store: pairs
                .into_iter()
                .map(|pair| (pair.key, pair.value))
                .collect(),
        }
    }

    /// Returns the number of shown entries that stay, and the entries after them.
    fn log_change(&mut self, id: ReplicaId) -> (usize, Vec<StoryEntry>) {
        let base = self.world.disk_of(id).log.base();
        let covered = usize::try_from(base.index.0).expect("a story's logs are short");
        if self.picture.covered_by(base).is_none() {
            let entries = self.picture.log(id).iter().take(covered).cloned().collect();
            self.picture.snapshots.push((base, entries));
        }
        let (shown, prefix) = (
            self.picture.log(id),
            self.picture.covered_by(base).unwrap_or_default(),
        );
        let entry_at = |place: usize| {
            prefix.get(place).cloned().or_else(|| {
                let entry = self.world.entry(id, LogIndex(place as u64 + 1)).ok()??;
                Some(StoryEntry {
                    term: entry.term.0,
                    command: self.command_of(&entry),
                })
            })
        };
        // A log changes only at its end, so the comparison starts there.
        let kept = (0..shown.len())
            .rfind(|&place| entry_at(place).as_ref() == Some(&shown[place]))
            .map_or(0, |place| place + 1);
        (kept, (kept..).map_while(entry_at).collect())
    }
}
