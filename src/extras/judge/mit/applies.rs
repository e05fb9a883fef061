//! Checks what the replicas send on `applyCh`: the order, the agreement at each index, and the snapshots.

use std::collections::BTreeMap;

use raftarium_sentence::{Text, sentence};

use super::rpc::Request;
use super::{Verdict, Watch, When};
use crate::data::command::Command;
use crate::data::failure::{Breach, Cause, Clue, Doubt, LabAct, LabWarning, Predecessor, Seconds};

/// The limit on the size of the persisted Raft state that MIT's lab sets, in bytes.
pub(super) const STATE_BYTES_MAX: usize = 2_000;
/// The size of the persisted state is checked at a snapshot only if the highest index that `Start` has
/// returned on any replica is at most this far beyond the snapshot's index.
const BACKLOG_MAX: i64 = 10;
/// A run fails only when a replica's persisted state is too large at this many snapshots in a row, because a
/// solution may trim its log a little later.
const OVERSIZE_MAX: usize = 3;

#[derive(Debug, Default)]
pub(super) struct Applies {
    replicas: Vec<Replica>,
    /// The first command that any replica applied at each index.
    log: BTreeMap<i64, Applied>,
    /// For each client command, the index at which it was first applied.
    places: BTreeMap<i64, Place>,
    /// The index and term that `Start` returned for each command, with the replica and the time.
    started: BTreeMap<i64, Started>,
    /// The highest index that `Start` has returned.
    started_max: i64,
    /// The term of the first command that was applied at the index of another.
    pub(super) conflicting_term: Option<i64>,
}

#[derive(Clone, Debug, Default)]
struct Replica {
    /// The last log index that this replica's state machine has applied.
    index: i64,
    /// The event that last set `index`, such as a start, an applied command or a snapshot.
    source: Source,
    /// The highest index of any snapshot that this replica has taken or delivered on `applyCh`. It is kept
    /// across restarts.
    compacted: i64,
    /// The last index of the snapshot that this replica found at its latest start, or -1 for unknown bytes.
    restored: i64,
    /// The number of consecutive snapshots at which this replica's persisted state was too large.
    oversize: usize,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Source {
    #[default]
    Boot,
    Resume,
    Command,
    Snapshot,
}

#[derive(Clone, Copy, Debug)]
struct Started {
    index: i64,
    term: i64,
    when: When,
}

/// A command that a replica has applied.
#[derive(Debug)]
struct Applied {
    command: Command,
    when: When,
}

/// The index at which a replica has applied a command.
#[derive(Clone, Copy, Debug)]
struct Place {
    index: i64,
    when: When,
}

/// The explanation of why two replicas applied different commands at one index.
struct Conflict {
    /// Where both commands came from, if that is known.
    hint: Option<Text>,
    causes: &'static [Cause],
}

impl Applies {
    pub(super) fn new(nodes: usize) -> Self {
        Self {
            replicas: vec![Replica::default(); nodes],
            ..Self::default()
        }
    }

    pub(super) fn resume(&mut self, node: usize, index: i64) {
        let replica = &mut self.replicas[node];
        (replica.index, replica.source) = (index, Source::Resume);
    }

    pub(super) fn index_of(&self, node: usize) -> i64 {
        self.replicas[node].index
    }

    /// Returns the highest index that any replica has applied.
    pub(super) fn highest(&self) -> i64 {
        self.log.keys().next_back().copied().unwrap_or(0)
    }

    pub(super) fn has_started_in(&self, term: i64) -> bool {
        self.started.values().any(|started| started.term == term)
    }

    pub(super) fn commands_started(&self) -> usize {
        self.started.len()
    }

    /// True if any replica has taken or installed a snapshot that covers this index. Other replicas may then
    /// have received the snapshot instead of the entry.
    pub(super) fn may_be_compacted(&self, index: i64) -> bool {
        self.replicas
            .iter()
            .any(|replica| replica.compacted >= index)
    }

    /// Returns the time at which `Start` accepted the command that was applied at this index.
    pub(super) fn started_us(&self, index: i64) -> Option<u64> {
        Some(self.origin(&self.log.get(&index)?.command)?.when.at_us)
    }

    /// Returns the identity of the command that was applied at this index.
    pub(super) fn command_at(&self, index: i64) -> Option<i64> {
        self.log.get(&index)?.command.id()
    }

    /// Returns the term of the command that was applied at this index.
    pub(super) fn term_at(&self, index: i64) -> Option<i64> {
        Some(self.origin(&self.log.get(&index)?.command)?.term)
    }

    fn origin(&self, command: &Command) -> Option<Started> {
        self.started.get(&command.id()?).copied()
    }
}

impl Watch {
    pub(super) fn check_boot(&mut self, when: When, snapshot: i64) -> Verdict {
        // The store starts empty if it does not know the bytes, and waits for a snapshot on `applyCh`.
        let may_be_wrapped = self.lab.ignores_saved_snapshot;
        let replica = &mut self.applies.replicas[when.node];
        (replica.index, replica.restored) = (snapshot.max(0), snapshot);
        replica.source = Source::Boot;
        if snapshot >= 0 || may_be_wrapped {
            return Ok(());
        }
        let did = LabAct::SavedOtherBytes;
        Err(self.blame(
            when,
            Breach::SavesDamagedSnapshot,
            did,
            &[Cause::SnapshotBytes],
        ))
    }

    pub(super) fn check_start(
        &mut self,
        when: When,
        command: &Command,
        index: i64,
        term: i64,
    ) -> Verdict {
        self.applies
            .started
            .extend(command.id().map(|id| (id, Started { index, term, when })));
        self.applies.started_max = index.max(self.applies.started_max);
        if index < 1 {
            let did = LabAct::StartedAt { index };
            return Err(self.blame(when, Breach::InvalidIndex, did, &[Cause::StartIndex]));
        }
        self.check_place(when, command)
    }

    pub(super) fn check_apply(&mut self, when: When, index: i64, command: &Command) -> Verdict {
        let replica = &self.applies.replicas[when.node];
        // The lab's tester lets a solution apply a placeholder entry at index 0, so ignore such an entry.
        let is_placeholder = index == 0 && command.id().is_none();
        let is_overtaken =
            self.lab.ignores_old_commands && replica.compacted > 0 && index <= replica.index;
        if is_placeholder || is_overtaken {
            return Ok(());
        }
        // The store could not read the saved snapshot, and the tester of 2021 does not require it on `applyCh`.
        if replica.source == Source::Boot && replica.restored < 0 && index > 1 {
            self.doubt = Some(Doubt::UnreadableSnapshot);
            return Ok(());
        }
        self.check_order(when, index)?;
        let replica = &mut self.applies.replicas[when.node];
        (replica.index, replica.source) = (index, Source::Command);
        self.tally.applies += 1;
        self.catch_up.note_progress(when.node, when.at_us);
        if let Some(earlier) = self.applies.log.get(&index) {
            let first = &earlier.command;
            if first == command {
                self.calibrate(command, index);
                return Ok(());
            }
            let did = LabAct::Applied {
                command: command.clone(),
                index,
            };
            let term = self
                .applies
                .origin(command)
                .filter(|own| own.index == index)
                .map(|own| own.term);
            if self.failure.is_none() {
                self.applies.conflicting_term = term;
            }
            let Conflict { hint, causes } = self.explain_conflict(when.node, index, command, first);
            let mut failure = self.blame(when, Breach::AppliesOtherCommand, did, causes);
            failure.clues.extend(hint.map(Clue::Fact));
            return Err(self.though(failure, earlier.when, LabAct::AppliedThere(first.clone())));
        }
        self.applies.log.insert(
            index,
            Applied {
                command: command.clone(),
                when,
            },
        );
        self.catch_up.note_commit(index, when.at_us);
        if let Some(id) = command.id() {
            let place = Place { index, when };
            let first = *self.applies.places.entry(id).or_insert(place);
            if first.index != index {
                let did = LabAct::Applied {
                    command: command.clone(),
                    index,
                };
                let failure = self.blame(when, Breach::AppliesTwice, did, &[Cause::EntryMisplaced]);
                let done = LabAct::AppliedSameAt(first.index);
                return Err(self.though(failure, first.when, done));
            }
            self.check_place(when, command)?;
        }
        self.calibrate(command, index);
        self.check_committed(when, index)
    }

    pub(super) fn check_install(&mut self, when: When, index: i64, holds: i64) -> Verdict {
        if holds != index {
            let did = LabAct::Delivered { index, holds };
            return Err(self.blame(
                when,
                Breach::DeliversWrongSnapshot,
                did,
                &[Cause::SnapshotBytes],
            ));
        }
        let replica = &mut self.applies.replicas[when.node];
        let before = std::mem::replace(&mut replica.index, index);
        replica.source = Source::Snapshot;
        replica.compacted = index.max(replica.compacted);
        if index > before {
            self.tally.installs += 1;
            self.catch_up.note_progress(when.node, when.at_us);
        } else if index < before {
            self.warn(LabWarning::OldSnapshot);
        }
        Ok(())
    }

    pub(super) fn check_size(&mut self, when: When, index: i64, bytes: usize) -> Verdict {
        let has_backlog = self.applies.started_max > index + BACKLOG_MAX;
        let replica = &mut self.applies.replicas[when.node];
        replica.compacted = index.max(replica.compacted);
        if has_backlog {
            return Ok(());
        }
        replica.oversize = if bytes < STATE_BYTES_MAX {
            0
        } else {
            replica.oversize + 1
        };
        self.tally.measured_index = index.max(self.tally.measured_index);
        self.tally.state_bytes = bytes.max(self.tally.state_bytes);
        if replica.oversize < OVERSIZE_MAX {
            return Ok(());
        }
        let did = LabAct::Persisted {
            bytes,
            index,
            limit: STATE_BYTES_MAX,
        };
        Err(self.blame(when, Breach::KeepsLog, did, &[Cause::LogNotCompacted]))
    }

    fn check_order(&self, when: When, index: i64) -> Verdict {
        let replica = &self.applies.replicas[when.node];
        let last = replica.index;
        if index == last + 1 {
            return Ok(());
        }
        let has_lost_snapshot = replica.restored == 0 && replica.compacted > 0;
        let (after, causes) = match replica.source {
            Source::Boot if last > 0 => (
                Predecessor::SavedSnapshot(last),
                &[Cause::CommitBehindSnapshot],
            ),
            Source::Boot if has_lost_snapshot => {
                (Predecessor::LostSnapshot, &[Cause::SnapshotUnsaved])
            }
            Source::Boot if self.restart_since(when.node, 0).is_some() => {
                (Predecessor::Restart, &[Cause::NotAppliedAgain])
            }
            Source::Boot => (Predecessor::Nothing, &[Cause::FirstIndex]),
            Source::Resume => (Predecessor::EarlierLife(last), &[Cause::NotAppliedAgain]),
            Source::Snapshot => (Predecessor::Snapshot(last), &[Cause::SnapshotOrder]),
            Source::Command if index > last && self.applies.may_be_compacted(index - 1) => {
                (Predecessor::Index(last), &[Cause::SnapshotOrder])
            }
            Source::Command if index == last => (Predecessor::Itself, &[Cause::ApplyOrder]),
            Source::Command => (Predecessor::Index(last), &[Cause::ApplyOrder]),
        };
        let did = LabAct::AppliedOutOfOrder {
            index,
            after,
            due: last + 1,
        };
        let mut failure = self.blame(when, Breach::AppliesOutOfOrder, did, causes);
        // A gap right after a start may also come from a new snapshot that has not reached `applyCh`.
        if replica.source == Source::Boot && index > last && self.was_sent_snapshot(when.node) {
            failure
                .causes
                .insert(usize::from(has_lost_snapshot), Cause::SnapshotOrder);
        }
        Err(failure)
    }

    /// True if a peer has answered an `InstallSnapshot` since its last start.
    fn was_sent_snapshot(&self, node: usize) -> bool {
        let boot_us = self.boots_us[node].last().copied();
        self.calls.history.iter().any(|call| {
            call.receiver == node
                && matches!(call.request, Request::Snapshot(_))
                && call.handled_us() > boot_us
        })
    }

    /// Checks that a command is applied at the index that `Start` returned for it. The two events may be
    /// reported in either order.
    fn check_place(&self, when: When, command: &Command) -> Verdict {
        let both = self
            .applies
            .origin(command)
            .zip(command.id().and_then(|id| self.applies.places.get(&id)));
        let Some((started, place)) = both.filter(|(started, place)| started.index != place.index)
        else {
            return Ok(());
        };
        let did = LabAct::Promised {
            index: started.index,
            command: command.clone(),
            applier: self.names[place.when.node].clone(),
            applied: place.index,
        };
        let when = When {
            node: started.when.node,
            ..when
        };
        Err(self.blame(when, Breach::PromisesOtherIndex, did, &[Cause::StartIndex]))
    }

    /// Returns a hint and the advice for a replica that applied `command` where another had applied `first`.
    fn explain_conflict(
        &self,
        node: usize,
        index: i64,
        command: &Command,
        first: &Command,
    ) -> Conflict {
        let Some((own, other)) = self.applies.origin(command).zip(self.applies.origin(first))
        else {
            return Conflict {
                hint: None,
                causes: &[],
            };
        };
        let origin = |Started { index, term, when }| {
            let (node, at) = (&self.names[when.node], Seconds(when.at_us));
            sentence!(start_call, node, at, index, term)
        };
        let hint = sentence!(
            origins,
            node = self.names[node],
            own = origin(own),
            other = origin(other)
        );
        let reaches = |request: &Request| matches!(request, Request::Append(append) if append.term > own.term && append.end >= index);
        let was_checked = self.replication.matched_after(node, own.term) >= Some(index)
            || self.calls.unanswered(node).any(reaches);
        let causes: &[Cause] = if own.index != index {
            &[Cause::EntryMisplaced]
        } else if own.term > other.term {
            &[Cause::IncompleteLeader, Cause::LogUnsaved]
        } else if own.term == other.term || !self.understands_entries() {
            &[]
        } else if was_checked {
            &[Cause::LogUnchecked]
        } else {
            &[Cause::FollowerCommit]
        };
        Conflict {
            hint: Some(hint),
            causes,
        }
    }
}
