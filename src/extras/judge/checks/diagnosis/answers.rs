//! Narrows the causes of a wrong answer down, if the logs were reported and broke no rule.

use raftarium_sentence::sentence;

use super::Diagnosis;
use super::timeline::Timeline;
use crate::data::failure::{Cause, Clue, Failure};
use crate::data::run::{FaultKind, Operation, Outcome, Role};
use crate::data::stage::Stage;

pub(super) fn wrong_answer(timeline: &Timeline, failure: &Failure) -> Option<Diagnosis> {
    let run = timeline.run;
    let operations = failure
        .contradicting
        .iter()
        .map(|&place| &run.operations[place]);
    let mut answered = operations.filter(|operation| operation.outcome == Outcome::Ok);
    if let Some(clue) = answered.find_map(|operation| {
        replaced(
            timeline,
            operation,
            operation.answered_by?,
            operation.ended_us?,
        )
    }) {
        // A correct replica may pass such a request on to the new leader.
        let forwards = run.messages.iter().any(|message| {
            message.from < run.nodes.len() && crate::checks::inferred::is_client_request(message)
        });
        let mut diagnosis = Diagnosis::certain(Cause::AnswersByIndex, clue);
        diagnosis.causes.extend(
            failure
                .causes
                .iter()
                .filter(|&&cause| forwards && cause != Cause::AnswersByIndex),
        );
        return Some(diagnosis);
    }
    // Only a stage requires complete reports, and checks each acknowledgement against them.
    let stage = run.stage?;
    let is_logged = failure
        .contradicting
        .last()
        .is_some_and(|&place| went_through_log(timeline, &run.operations[place]));
    let is_possible = |cause: &Cause| match cause {
        Cause::ReadWithoutMajority | Cause::ReadBeforeApply => {
            stage >= Stage::Clients && !is_logged
        }
        Cause::AppliedTwice => stage >= Stage::Clients,
        Cause::Sessions
        | Cause::SessionsNotInSnapshot
        | Cause::RefusesLoggedWrite
        | Cause::ForwardedTwice
        | Cause::ForeignValue
        | Cause::AnswersByIndex => true,
        _ => false,
    };
    let mut causes: Vec<Cause> = failure.causes.iter().copied().filter(is_possible).collect();
    let clues = if causes.is_empty() {
        Vec::new()
    } else {
        failure.clues.clone()
    };
    let has_snapshots = timeline.all().any(|moment| moment.snapshot > 0);
    let has_restarts = run
        .faults
        .iter()
        .any(|fault| fault.kind == FaultKind::Kill && fault.until_us < failure.at_us);
    // The logs were correct, so a write that seems lost was lost between the log and the store.
    if causes.is_empty() || causes.len() < failure.causes.len() {
        let is_only = causes.is_empty();
        // Beside the causes of a stale read, a snapshot's contents stand for the way to the store.
        causes.extend((is_only || !has_snapshots).then_some(Cause::Apply));
        causes.extend((is_only && has_restarts).then_some(Cause::ApplyAfterRestart));
    }
    if has_snapshots {
        let place = usize::from(failure.may_be(Cause::SessionsNotInSnapshot));
        causes.insert(place, Cause::SnapshotContents);
    }
    let step = None;
    Some(Diagnosis {
        causes,
        clues,
        step,
    })
}

/// Explains an answer of the wrong type, which may be the result of another request.
pub(super) fn malformed(timeline: &Timeline, node: usize) -> Option<Diagnosis> {
    let run = timeline.run;
    let answer = run
        .messages
        .iter()
        .rfind(|message| message.from == node && message.to >= run.nodes.len())?;
    let operation = run
        .operations
        .iter()
        .rfind(|operation| operation.client == answer.to)?;
    let clue = replaced(timeline, operation, node, timeline.end_us);
    let is_result = matches!(&*answer.kind, "read_ok" | "write_ok" | "cas_ok" | "error");
    let may_be_stored = is_result && clue.is_none() && run.stage >= Some(Stage::Clients);
    Diagnosis::among(
        [
            (Cause::AnswersByIndex, clue.is_some()),
            (
                Cause::SessionsNotInSnapshot,
                may_be_stored && timeline.last(node).snapshot > 0,
            ),
            (Cause::SessionMixedUp, may_be_stored),
            (Cause::AnswerOfOtherType, !may_be_stored),
        ],
        clue,
    )
}

/// Returns a clue if `node` appended an entry as the leader when a request arrived, and lost that entry before it answered.
fn replaced(
    timeline: &Timeline,
    operation: &Operation,
    node: usize,
    answered_us: u64,
) -> Option<Clue> {
    let arrivals = timeline.arrivals(node, operation.called_us, answered_us);
    let asked_us = arrivals
        .iter()
        .rfind(|arrival| arrival.message.from == operation.client)?
        .at_us;
    let mut steps = timeline
        .steps(node)
        .filter(|(_, after)| (asked_us..=answered_us).contains(&after.at_us));
    let (_, appended) = steps.next().filter(|(before, after)| {
        after.role == Role::Leader && after.end.index > before.end.index
    })?;
    let index = steps.find_map(|(_, after)| {
        after
            .replaced_from
            .filter(|&index| index <= appended.end.index)
    })?;
    Some(Clue::Fact(sentence!(
        answered_replaced,
        node = timeline.name(node),
        client = timeline.name(operation.client),
        index
    )))
}

/// True if the replica that answered had appended an entry when the request arrived, and had committed it since.
fn went_through_log(timeline: &Timeline, operation: &Operation) -> bool {
    let Some((node, ended_us)) = operation.answered_by.zip(operation.ended_us) else {
        return false;
    };
    let answered = timeline.at(node, ended_us);
    let mut arrivals = timeline
        .arrivals(node, operation.called_us, ended_us)
        .iter();
    arrivals.any(|arrival| {
        let [before, after] =
            [arrival.at_us.saturating_sub(1), arrival.at_us].map(|us| timeline.at(node, us));
        arrival.message.from == operation.client
            && after.term == answered.term
            && (before.end.index + 1..=answered.commit).contains(&after.end.index)
    })
}
