//! Finds the first step that changed a log in a way that Raft never does.
//!
//! Such a step may break no rule yet. The rule then breaks later, often at a replica whose code is correct.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_sentence::sentence;

use super::Diagnosis;
use super::timeline::{Moment, Timeline};
use crate::checks::fields::Fields;
use crate::checks::inferred::is_client_request;
use crate::data::failure::{Cause, Clue, ClueStep, Seconds};
use crate::data::run::{Entry, Role, State};
use crate::data::stage::Stage;

type Log<'a> = BTreeMap<u64, &'a Entry>;

/// One step of a replica that has reported a change of its log.
struct Change<'a> {
    before: Moment,
    after: Moment,
    /// The entries that the log did not have before.
    added: Log<'a>,
    /// The first old entry that has stayed, although one before it was replaced.
    kept: Option<u64>,
    /// True if the old log ended with an entry of an earlier term, which may conflict with the leader's.
    may_conflict: bool,
}

/// Explains the first wrong change of any log. Only a stage in lock-step shows each step with its input.
pub(super) fn first_wrong_change(timeline: &Timeline) -> Option<Diagnosis> {
    timeline.run.stage.filter(|_| timeline.is_exact())?;
    let changes = changes(timeline);
    let by_leaders = changes
        .iter()
        .filter(|change| change.after.role == Role::Leader);
    let appended: BTreeSet<_> = by_leaders
        .flat_map(|change| &change.added)
        .map(|(&index, entry)| (index, &entry.command, entry.term))
        .collect();
    // A log may begin with a placeholder of term 0, which a replica has without any message.
    let has_placeholder = changes.iter().any(|change| {
        change.added.get(&1).is_some_and(|entry| entry.term == 0)
            && timeline.trigger(change.after).is_none()
    });
    changes.iter().find_map(|change| {
        let foreign = change.added.iter().find(|&(&index, entry)| {
            let is_placeholder =
                entry.term == 0 && (change.after.snapshot > 0 || index == 1 && has_placeholder);
            !is_placeholder && !appended.contains(&(index, &entry.command, entry.term))
        });
        let step = change.after.step();
        changed_alone(timeline, change)
            .or_else(|| {
                let (&index, entry) = foreign?;
                // An entry that a leader had at another index, or its placeholder, was only misplaced.
                let was_logged = appended
                    .iter()
                    .any(|&(_, command, _)| *command == entry.command);
                if was_logged || entry.term == 0 {
                    return None;
                }
                sent_unlogged(timeline, change, index)
            })
            .or_else(|| {
                let (&index, entry) = foreign?;
                let mut older =
                    appended.range((index, &entry.command, 0)..(index, &entry.command, entry.term));
                stored_foreign(timeline, change, index, older.next().is_some())
                    .map(|diagnosis| diagnosis.at(step.with_index(index)))
            })
            .or_else(|| {
                timeline.trigger(change.after)?;
                let (node, index) = (timeline.name(change.after.node), change.kept?);
                Some(
                    Diagnosis::certain(
                        Cause::ConflictKept,
                        Clue::Fact(sentence!(kept_tail, node, index)),
                    )
                    .at(step),
                )
            })
    })
}

fn changes<'a>(timeline: &Timeline<'a>) -> Vec<Change<'a>> {
    let mut logs = vec![Log::new(); timeline.moments.len()];
    let states = timeline
        .run
        .states
        .iter()
        .filter(|state| state.at_us <= timeline.end_us);
    let change = |state: &'a State| {
        let (reported, log) = (state.log.as_ref()?, &mut logs[state.node]);
        let may_conflict = log
            .values()
            .next_back()
            .is_some_and(|entry| entry.term < state.term);
        let old = log.split_off(&reported.from);
        let entries = (reported.from..).zip(&reported.entries);
        log.extend(entries.clone());
        let (same, added): (Log, Log) =
            entries.partition(|(index, entry)| old.get(index) == Some(entry));
        let kept = added
            .keys()
            .find(|index| old.contains_key(index))
            .and_then(|first| same.range(first..).next());
        Some(Change {
            before: timeline.at(state.node, state.at_us.saturating_sub(1)),
            after: timeline.at(state.node, state.at_us),
            kept: kept.map(|(&index, _)| index),
            added,
            may_conflict,
        })
    };
    states.filter_map(change).collect()
}

/// Returns the diagnosis if an election, or a leader's own snapshot, has removed or moved entries.
fn changed_alone(timeline: &Timeline, change: &Change) -> Option<Diagnosis> {
    let Change { before, after, .. } = *change;
    let Moment { node, at_us, .. } = after;
    let index = after.replaced_from?;
    let clue = Clue::Fact(sentence!(
        changed_log_alone,
        node = timeline.name(node),
        index,
        at = Seconds(at_us)
    ));
    let step = after.step().with_index(index);
    if after.role == Role::Leader && after.snapshot > before.snapshot {
        return Some(Diagnosis::certain(Cause::SnapshotOffset, clue).at(step));
    }
    let is_by_election = match timeline.trigger(after) {
        Some(message) => timeline.at(message.from, message.sent_us).role != Role::Leader,
        None => after.role == Role::Candidate,
    };
    (is_by_election && (before.term, before.role) != (after.term, after.role))
        .then(|| Diagnosis::certain(Cause::LogChangedByElection, clue).at(step))
}

/// Blames the sender of an entry that no leader had, if its message held one but its log ended before `index`.
fn sent_unlogged(timeline: &Timeline, change: &Change, index: u64) -> Option<Diagnosis> {
    let message = timeline.trigger(change.after)?;
    let leader = timeline.at(message.from, message.sent_us);
    // Unless the message holds an entry, the follower has made it up. An entry has a term beside the message's own, or
    // the key of its request.
    let names: Vec<&str> = Fields::of(&message.text)
        .all()
        .map(|field| field.name)
        .collect();
    let count = |wanted| {
        names
            .iter()
            .filter(|name| name.eq_ignore_ascii_case(wanted))
            .count()
    };
    let has_entry = count("term") > 1 || count("key") > 0;
    // After correct entries, a surplus one is more likely the follower's.
    let is_first = change.added.keys().next() == Some(&index);
    if leader.role != Role::Leader || leader.end.index >= index || !has_entry || !is_first {
        return None;
    }
    let clue = Clue::Fact(sentence!(
        sent_unlogged,
        leader = timeline.name(leader.node),
        node = timeline.name(change.after.node),
        index,
        at = Seconds(message.sent_us)
    ));
    let step = ClueStep::new(leader.node, message.sent_us).with_index(index);
    Some(Diagnosis::certain(Cause::SentEntryNotKept, clue).at(step))
}

/// Explains an entry that no leader has appended. `was_older` is true if one had its command there, in an earlier term.
fn stored_foreign(
    timeline: &Timeline,
    change: &Change,
    index: u64,
    was_older: bool,
) -> Option<Diagnosis> {
    let Moment { node, at_us, .. } = change.after;
    let entry = change.added[&index];
    let clue = Clue::Fact(sentence!(
        stored_foreign,
        node = timeline.name(node),
        index,
        term = entry.term,
        at = Seconds(at_us)
    ));
    if is_client_request(timeline.arrivals(node, at_us, at_us).first()?.message) {
        return Some(Diagnosis::certain(Cause::FollowerServes, clue));
    }
    let message = timeline.trigger(change.after)?;
    let leader = timeline.at(message.from, message.sent_us);
    // A shifted entry without a command looks like a changed term, but it also shifts the end of the log.
    if was_older
        && entry.term == leader.term
        && (entry.command.is_some() || change.after.end.index == leader.end.index)
    {
        return Some(Diagnosis::certain(Cause::EntryRestamped, clue));
    }
    let has_snapshot = leader.snapshot.max(change.after.snapshot) > 0;
    let is_repair = timeline.run.stage >= Some(Stage::Repair) && !has_snapshot;
    Diagnosis::among(
        [
            (Cause::SnapshotOffset, has_snapshot),
            (Cause::ConflictKept, is_repair && change.may_conflict),
            (
                Cause::LogUnchecked,
                is_repair && change.after.end.index != leader.end.index,
            ),
            (Cause::EntryMisplaced, true),
        ],
        Some(clue),
    )
}
