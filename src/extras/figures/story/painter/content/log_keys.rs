//! Chooses the legend's keys for the logs. A *key* is a small sample with its meaning.
//!
//! Each function adds keys only for what the reader sees. If a leader appends an entry and never commits it, the legend
//! explains the dashed cell and the dot of a new entry, but not the solid cell.
//!
//! A *column* is one exchange of messages. Column `n` lies between the states `n` and `n + 1` of the timeline. A
//! `ReplicaChange` holds a replica's state, with its log as a difference: `kept` entries stay, and `appended` follow.

use std::ops::Range;

use raftarium_raft::Membership;
use raftarium_runs::svg::log::CellStyle;
use raftarium_sentence::sentence;

use super::PictureSource;
use super::legend::{KeyList, KeySample, LegendScope, Motion, replicas_in};
use crate::story::ReplicaChange;

/// Explains the styles of the logs' cells.
pub(super) fn explain_cells(list: &mut KeyList, scope: &LegendScope) {
    let shown = entries_in(list.source, scope);
    if shown.has_committed {
        list.add_cell(CellStyle::Solid, &sentence!(legend_committed));
    }
    if shown.has_uncommitted {
        list.add_cell(CellStyle::Dashed, &sentence!(legend_uncommitted));
    }
    if shown.has_snapshot {
        list.add_cell(CellStyle::Snapshot, &sentence!(legend_snapshot));
    }
    let last_step = scope.steps.end - 1;
    if list.source.keeps_commits_secret(last_step) {
        list.add_cell(CellStyle::Pale, &sentence!(legend_hidden));
    }
}

/// The kinds of entry that the reader sees.
#[derive(Default)]
struct EntryKinds {
    has_committed: bool,
    has_uncommitted: bool,
    has_snapshot: bool,
}

fn entries_in(source: &PictureSource, scope: &LegendScope) -> EntryKinds {
    // Entries before the author's `first index:` are hidden, and need no key.
    let last_hidden = source.hidden_entries() as u64;
    let mut kinds = EntryKinds::default();
    for step in scope.steps.clone() {
        let columns = &source.timeline.steps[step];
        let seen_states = match scope.motion {
            Motion::Playing => columns.start..=columns.end,
            Motion::Still => columns.end..=columns.end,
        };
        for replica in replicas_in(&source.timeline.states[seen_states]) {
            // A log has the snapshot's entries, then the other committed ones, and then the uncommitted ones.
            kinds.has_snapshot |= replica.snapshot > last_hidden;
            if !source.hides_commits(step) {
                kinds.has_committed |= replica.commit > replica.snapshot.max(last_hidden);
                kinds.has_uncommitted |= replica.length() as u64 > replica.commit.max(last_hidden);
            }
        }
    }
    kinds
}

/// Explains the notation for added and removed members (`+−`), for learners (`( )`) and for joint consensus (`&`).
pub(super) fn explain_configurations(list: &mut KeyList, replicas: &[&ReplicaChange]) {
    let configurations: Vec<&Membership> = replicas
        .iter()
        .filter_map(|replica| replica.configuration.as_deref())
        .collect();
    // The list mixes replicas and moments. Comparing neighbours only finds out whether all configurations are equal.
    let has_changes = configurations.windows(2).any(|pair| pair[0] != pair[1]);
    if has_changes {
        list.add(KeySample::Notation("+−"), &sentence!(legend_change));
    }
    if configurations
        .iter()
        .any(|configuration| !configuration.learners.is_empty())
    {
        list.add(KeySample::Notation("( )"), &sentence!(label_learner));
    }
    if !list.source.hidden.voters && configurations.into_iter().any(Membership::is_joint) {
        list.add(KeySample::Notation("&"), &sentence!(legend_joint));
    }
}

pub(super) fn explain_log_changes(list: &mut KeyList, scope: &LegendScope, columns: Range<usize>) {
    let timeline = &list.source.timeline;
    let mut adds = false;
    let mut deletes = false;
    for column in columns {
        for change in timeline.exchanges[column].changes() {
            adds |= !change.appended.is_empty();
            deletes |= change.kept < timeline.before(column).replica(change.id).length();
        }
    }
    if adds {
        list.add(KeySample::NewEntry, &sentence!(legend_new));
    }
    // A lifeline has a note such as “deletes entry 2”.
    if deletes && !scope.has_lifelines {
        list.add_cell(CellStyle::StruckOut, &sentence!(legend_deleted));
    }
}
