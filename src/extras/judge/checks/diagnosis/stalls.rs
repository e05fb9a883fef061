//! Finds the point at which a lasting leader's requests get stuck.
//!
//! A request is appended, copied, committed and answered. The reports show how far it got, so the code of the earlier
//! steps needs no advice.

use raftarium_sentence::sentence;

use super::Diagnosis;
use super::timeline::{Moment, Timeline};
use crate::checks::inferred::is_client_request;
use crate::data::failure::{Cause, Clue, Failure, Goal, Seconds, Sign, Stall, Symptom};
use crate::data::run::Role;
use crate::data::script::{Condition, Step};
use crate::data::stage::Stage;

/// Explains a lasting leader that serves nothing.
pub(super) fn stalled(timeline: &Timeline, failure: &Failure) -> Option<Diagnosis> {
    let (nodes, since_us) = timeline.connected();
    let asked_us = asked_us(failure);
    let states = nodes.iter().map(|&node| timeline.last(node));
    let leader = states
        .clone()
        .filter(|it| it.role == Role::Leader)
        .max_by_key(|it| it.term)?;
    // The newest entries may still be on their way.
    let halfway = timeline.at(
        leader.node,
        u64::midpoint(asked_us.unwrap_or(0).max(since_us), timeline.end_us),
    );
    if (halfway.role, halfway.term) != (Role::Leader, leader.term) {
        return None;
    }
    let lacks = |it: &Moment| shared(timeline, *it, leader) < halfway.end.index;
    let holders = states.clone().filter(|it| !lacks(it)).count();
    if 2 * holders > timeline.logs.len() {
        return after_copying(timeline, failure, halfway, asked_us?);
    }
    // The messages may have shown more, such as a follower that never replies.
    let is_vague = [
        Cause::NotCommitted,
        Cause::ReadUnanswered,
        Cause::CasUnanswered,
    ]
    .iter()
    .any(|&cause| failure.may_be(cause));
    not_copied(
        timeline,
        leader,
        states.clone().find(lacks).filter(|_| is_vague)?,
    )
}

/// Explains an unanswered request to a single replica, unless the reports leave open whether it serves through a log.
pub(super) fn of_single_replica(timeline: &Timeline, failure: &Failure) -> Option<Diagnosis> {
    asked_us(failure)?;
    let has_log = timeline
        .run
        .states
        .iter()
        .any(|state| state.commit.is_some());
    let is_refused = matches!(
        failure.symptom.as_deref(),
        Some(Symptom::Stall(Stall::Cluster {
            sign: Sign::LastRefusal(_),
            ..
        }))
    );
    let has_role = |role| timeline.all().any(|moment| moment.role == role);
    let (node, term) = (timeline.name(0), timeline.last(0).term);
    if has_role(Role::Leader) {
        if !has_log {
            return None;
        }
        let mut diagnosis = stalled(timeline, failure)?;
        // A harness may report an empty log for a replica that has none yet.
        if timeline.last(0).end.index == 0 {
            diagnosis.causes.push(Cause::Store);
        }
        return Some(diagnosis);
    }
    let mut diagnosis = if has_role(Role::Candidate) || has_role(Role::PreCandidate) {
        let clue = Clue::Fact(sentence!(candidate_did_not_win, node, term));
        Diagnosis::certain(Cause::OwnVoteNotCounted, clue)
    } else if has_log {
        let length = Seconds(timeline.end_us);
        let clue = Clue::Fact(sentence!(started_no_election, node, length));
        Diagnosis::certain(Cause::NoElection, clue)
    } else {
        return None;
    };
    // Only a refusal shows that the request waits for a leader, and is not just ignored by the store.
    if !is_refused {
        diagnosis.causes.push(Cause::Store);
    }
    Some(diagnosis)
}

/// Returns the time since which a stage has waited for the answer to a request, if that is why it failed.
fn asked_us(failure: &Failure) -> Option<u64> {
    match failure.symptom.as_deref()? {
        Symptom::Stall(
            Stall::Majority {
                goal: Goal::Request(_),
                since,
                ..
            }
            | Stall::Cluster {
                goal: Goal::Request(_),
                since,
                ..
            },
        ) => Some(since.0),
        // The wait is rounded down to a tenth of a second.
        Symptom::Unmet {
            step: Step::Expect(Condition::Answered),
            waited,
            ..
        } => Some(failure.at_us.saturating_sub(waited.0 + 100_000)),
        _ => None,
    }
}

/// Returns the index up to which a replica has the leader's log at the end.
pub(super) fn shared(timeline: &Timeline, replica: Moment, leader: Moment) -> u64 {
    let mut entries = timeline.logs[replica.node].iter();
    let last = entries.rfind(|&(index, term)| timeline.logs[leader.node].get(index) == Some(term));
    last.map_or(replica.snapshot.max(replica.commit), |(&index, _)| index)
}

fn not_copied(timeline: &Timeline, leader: Moment, behind: Moment) -> Option<Diagnosis> {
    let (has_faults, has_snapshot) = (!timeline.run.faults.is_empty(), leader.snapshot > 0);
    let needs_snapshot =
        behind.commit < leader.snapshot && shared(timeline, behind, leader) < leader.snapshot;
    Diagnosis::among(
        [
            (Cause::SnapshotNotSent, needs_snapshot),
            (Cause::SnapshotOffset, has_snapshot && !needs_snapshot),
            (Cause::EntriesNotSent, !has_faults),
            (Cause::EntryMisplaced, !has_faults && !has_snapshot),
            (Cause::LogNotRepaired, has_faults),
            (Cause::MatchIndex, has_faults),
            (Cause::LogUnchecked, has_faults && !has_snapshot),
        ],
        Some(Clue::Fact(sentence!(
            log_behind,
            node = timeline.name(behind.node),
            end = behind.end,
            leader = timeline.name(leader.node),
            leader_end = leader.end
        ))),
    )
}

/// Explains a leader whose log, as it was `halfway` through the wait, has reached a majority.
fn after_copying(
    timeline: &Timeline,
    failure: &Failure,
    halfway: Moment,
    asked_us: u64,
) -> Option<Diagnosis> {
    let (node, count) = (halfway.node, timeline.logs.len());
    let leader = timeline.last(node);
    let mut copies: Vec<u64> = (0..count)
        .map(|other| shared(timeline, timeline.last(other), leader))
        .collect();
    copies.sort_unstable();
    let clue = Some(Clue::Fact(sentence!(
        leader_progress,
        node = timeline.name(node),
        last = leader.end.index,
        copied = copies[(count - 1) / 2],
        commit = leader.commit
    )));
    if is_mostly_uncommitted(timeline, node, asked_us) {
        let is_unanswered = failure.may_be(Cause::AppendUnanswered);
        return Diagnosis::among(
            [
                (Cause::SnapshotOffset, leader.snapshot > 0),
                (Cause::OwnCopyNotCounted, count == 1),
                (Cause::AppendUnanswered, is_unanswered),
                (Cause::CopiesNotCounted, count > 1 && !is_unanswered),
                (
                    Cause::WaitsForAll,
                    copies[0] < halfway.end.index && !is_unanswered,
                ),
            ],
            clue,
        );
    }
    let arrivals = timeline.arrivals(node, asked_us, timeline.end_us);
    let request = arrivals
        .iter()
        .find(|arrival| is_client_request(arrival.message))?;
    let has_grown = leader.end.index > timeline.at(node, request.at_us - 1).end.index;
    let kind = &*request.message.kind;
    // If an earlier request of this type was answered, the code for the type is not to blame.
    let answer = format!("{kind}_ok");
    let is_new_type = timeline
        .run
        .messages
        .iter()
        .all(|message| message.kind != answer);
    let has_sessions = timeline.run.stage >= Some(Stage::Clients);
    Diagnosis::among(
        [
            (
                Cause::ReadUnanswered,
                kind == "read" && (is_new_type || !has_grown),
            ),
            (Cause::CasUnanswered, kind == "cas" && is_new_type),
            (Cause::CommittedUnanswered, has_grown),
            (Cause::NotAppended, !has_grown && kind != "read"),
            (
                Cause::SessionMixedUp,
                has_sessions && (has_grown || kind != "read"),
            ),
        ],
        clue,
    )
}

/// True if the leader's last entry was uncommitted for most of the wait. Each retry may commit the one before it, so a
/// rising commit index proves nothing.
fn is_mostly_uncommitted(timeline: &Timeline, node: usize, asked_us: u64) -> bool {
    let moments = &timeline.moments[node];
    let ends = moments
        .iter()
        .skip(1)
        .map(|next| next.at_us)
        .chain([timeline.end_us]);
    // An entry of an earlier term may stay uncommitted for ever (§5.4.2).
    let waits = moments.iter().zip(ends).filter(|(moment, _)| {
        moment.commit < moment.end.index && moment.end.term == Some(moment.term)
    });
    let waited_us: u64 = waits
        .map(|(moment, until_us)| until_us.saturating_sub(moment.at_us.max(asked_us)))
        .sum();
    2 * waited_us > timeline.end_us - asked_us
}
