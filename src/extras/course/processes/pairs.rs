//! The warnings that a pair of messages shows: two leaders in one term, and two answers to one request.
//!
//! The course fails no run for either, so neither changes a verdict.

use raftarium_judge::failure::{Cause, Citation, Clue, CourseClue, Criterion, Seconds};
use raftarium_judge::inferred;
use raftarium_judge::run::{Failure, Run};

use super::Simulator;
use super::shortfalls::problem;
use crate::{Figure, Tier};

/// A request's `ok` and a later answer with the same `MID`, as indexes into the run's messages.
#[derive(Clone, Copy)]
pub(super) struct Duplicate {
    pub(super) first: usize,
    pub(super) second: usize,
}

impl Simulator {
    /// Adds these warnings. A run shows one problem, so a run that has one already gets their clues.
    pub(super) fn warn_of_pairs(&self, run: &mut Run) {
        let warnings = [two_leaders(run), self.duplicate_answers(run)];
        for warning in warnings.into_iter().flatten() {
            match run.failure.as_mut().or(run.warning.as_mut()) {
                Some(problem) => {
                    problem.clues.extend(warning.clues);
                    // A crash without a known cause may be the replica's own assertion against a second leader.
                    if problem.causes == [Cause::Ended] {
                        problem.causes.extend(warning.causes.into_iter().take(2));
                    }
                }
                None => run.warning = Some(warning),
            }
        }
    }

    fn duplicate_answers(&self, run: &Run) -> Option<Failure> {
        // A correct new leader may repeat an answer of the old one, so the file decides how many are too many.
        let costs_credit =
            self.tally.grades(&self.file).iter().any(|grade| {
                grade.figure == Figure::Duplicates && grade.tier >= Some(Tier::Partial)
            });
        // A failed run has no grades.
        if run.failure.is_some() || !costs_credit {
            return None;
        }
        let (own, foreign): (Vec<Duplicate>, Vec<Duplicate>) = self
            .requests
            .duplicates
            .iter()
            .partition(|pair| run.messages[pair.first].from == run.messages[pair.second].from);
        let (example, cause) = if own.len() >= foreign.len() {
            (own.first()?, Cause::AnswersAgain)
        } else {
            (foreign.first()?, Cause::AnswersForAnother)
        };
        let [first, second] = [example.first, example.second].map(|index| &run.messages[index]);
        let again = CourseClue::SecondAnswer {
            node: run.name(second.from).into(),
            at: Seconds(second.sent_us),
        };
        let original = CourseClue::FirstAnswer {
            node: run.name(first.from).into(),
            at: Seconds(first.sent_us),
        };
        let figures = format!(
            "The number of duplicate answers is {}, which is too high for full credit",
            self.tally.duplicates
        );
        Some(Failure {
            clues: vec![
                cite(run, again, example.second),
                cite(run, original, example.first),
            ],
            ..problem(Criterion::OneAnswer, figures, second.sent_us, cause)
        })
    }
}

fn two_leaders(run: &Run) -> Option<Failure> {
    let [suspect, other] = inferred::rivals(run)?;
    let [node, rival] = [suspect, other].map(|leader| run.name(leader.node).to_owned());
    let term = suspect.term;
    let figures = format!("{node} and {rival} both sent entries or heartbeats in term {term}");
    let causes = match suspect.won_term {
        Some(_) => vec![Cause::KeepsLeading, Cause::HeartbeatsAfterStepDown],
        None => vec![
            Cause::VotesTwice,
            Cause::VotesMiscounted,
            Cause::HeartbeatsAfterStepDown,
        ],
    };
    let second = CourseClue::SecondLeader {
        node,
        term,
        won_term: suspect.won_term,
    };
    let first = CourseClue::OtherLeader { node: rival, term };
    let at_us = run.messages[suspect.message.max(other.message)].sent_us;
    let warning = problem(Criterion::OneLeader, figures, at_us, causes[0]);
    Some(Failure {
        clues: vec![
            cite(run, second, suspect.message),
            cite(run, first, other.message),
        ],
        causes,
        ..warning
    })
}

/// Returns a clue that quotes a message, with its sender's prints.
fn cite(run: &Run, clue: CourseClue, message: usize) -> Clue {
    let node = run.messages[message].from;
    Clue::Course(clue, Some(Citation { message, node }))
}
