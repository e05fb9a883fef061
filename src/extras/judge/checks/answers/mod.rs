//! Checks the clients' answers, and explains a wrong one.
//!
//! `reason` finds the operation that the answer contradicts. `cause` chooses the advice, with `repeats` and `resent` for doubled
//! requests, and with `oversight` and `old_value` for stale reads and lost writes. `trace` and `leaders` take the
//! evidence from the run. `symptom` assembles the [`Failure`](crate::run::Failure). `further` checks the answers that no client took.

mod cause;
mod further;
mod leaders;
mod old_value;
mod oversight;
mod reason;
mod repeats;
mod resent;
pub(crate) mod symptom;
#[cfg(test)]
mod tests;
mod trace;

pub(crate) use further::{Repeats, Replies, Reply};
use raftarium_history::{Completion, Explanation, FailingPart, History, Record, Verdict};

use crate::data::failure::Kind;
use crate::data::run::{self, Outcome, Run};
use crate::short;

/// The maximum number of steps in the search for a linearization of one key's operations.
pub const STEPS_MAX: u64 = 5_000_000;

/// The time of an event in a history, and the replica involved.
#[derive(Clone, Copy, Debug)]
pub struct Moment {
    /// The time of the event.
    pub at_us: u64,
    /// The replica that received the request or sent the answer.
    pub node: Option<usize>,
}

/// Stores the operations of a history in a run, and checks them for linearizability.
///
/// `moment` maps the position of an event to its time and replica, and `client` maps a process to its lane.
/// `go_on` is called periodically, and stops the search by returning false.
pub fn judge(
    run: &mut Run,
    history: &History,
    moment: impl Fn(usize) -> Moment,
    client: impl Fn(u64) -> usize,
    go_on: impl FnMut() -> bool,
) {
    let operation = |record: &Record| {
        let called = moment(record.called_at);
        let ended = record.ended.as_ref().map(|(end, _)| moment(*end));
        let (outcome, answer) = match &record.ended {
            Some((_, Completion::Ok(answer))) => (Outcome::Ok, short(&answer.to_string())),
            Some((_, Completion::Fail)) => (Outcome::Fail, "refused".into()),
            // An operation without a definite answer may still take effect, however late.
            _ if ended.is_some_and(|it| it.node.is_some()) => {
                (Outcome::Info, "outcome unknown".into())
            }
            _ => (Outcome::Info, "no answer".into()),
        };
        run::Operation {
            client: client(record.process),
            node: called.node,
            answered_by: ended.and_then(|it| it.node),
            called_us: called.at_us,
            ended_us: ended.map(|it| it.at_us),
            key: format!("{:#}", record.key),
            asked: format!("{:#}", record.operation),
            request: Some(record.operation.clone()),
            outcome,
            answer,
        }
    };
    run.operations = history.records().iter().map(operation).collect();
    // Keep a protocol error or a broken Raft rule, which is nearer to the cause. A wrong answer replaces
    // other failures, such as a later lack of answers.
    if run
        .failure
        .as_ref()
        .is_some_and(|it| matches!(it.kind, Kind::Form | Kind::Raft))
    {
        return;
    }
    let Explanation { verdict, order } = history.explain(STEPS_MAX, go_on);
    run.order = order;
    match verdict {
        Verdict::Linearizable => {}
        Verdict::NotLinearizable(part) => {
            let part = &part;
            run.failure = Some(Case { run, history, part }.failure());
        }
        // The problem is NP-complete. A search that ran out of steps must not count as a pass.
        Verdict::Undecided { .. } => run.undecided = run.failure.is_none(),
    }
}

/// The context for explaining a wrong answer: the run, its history, and the operations that contradict each
/// other.
struct Case<'a> {
    run: &'a Run,
    history: &'a History,
    part: &'a FailingPart,
}

impl<'a> Case<'a> {
    fn place(&self, record: &Record) -> usize {
        self.history
            .records()
            .partition_point(|it| it.called_at < record.called_at)
    }

    /// Returns the run's operation that corresponds to a record of the history.
    fn shown(&self, record: &Record) -> &'a run::Operation {
        &self.run.operations[self.place(record)]
    }

    /// Returns all operations on the failing key, also those after the wrong answer.
    fn on_key(&self) -> impl DoubleEndedIterator<Item = &'a Record> + Clone {
        let key = &self.part.key;
        let records = self.history.records().iter();
        records.filter(move |record| record.key == *key)
    }
}

pub(crate) fn end_us(operation: &run::Operation) -> u64 {
    operation.ended_us.unwrap_or(operation.called_us)
}
