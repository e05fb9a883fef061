//! Compares two branches: where they first differ, and how each develops afterwards.
//!
//! Two branches are identical as long as they have the same interventions. So the comparison starts at the
//! last event before the first intervention that differs, and compares their digests event by event. This
//! usually takes only one event. Both branches then run on to the moment of the comparison, and the answers
//! that clients receive on the way are collected. The work is done in slices and on separate worlds, so the
//! displayed moment does not change.

use std::collections::BTreeMap;

use raftarium_raft::kv::Operation;
use serde::Serialize;

use super::comparison::{ComparedAnswer, ComparedRequest, Comparison, Side, compared};
use super::present::Timeline;
use crate::client::RequestKey;
use crate::replay::error::TimelineError;
use crate::replay::moment::Moment;
use crate::replay::playhead::Playhead;
use crate::replay::tree::BranchId;
use crate::scenario::action::Action;
use crate::view::trace::{Notice, TraceEvent};

/// The maximum number of differing answers that a comparison reports.
const DIFFERENCES_MAX: usize = 256;
/// The maximum number of answers that can wait for their counterpart on the other branch.
const WAITING_MAX: usize = 65_536;

/// The progress of a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct CompareProgress {
    /// True if the comparison has finished.
    pub done: bool,
    /// The number of events replayed so far.
    pub replayed: u64,
    /// The approximate number of events left to replay.
    pub left: u64,
}

/// A comparison in progress; see [`Timeline::compare`].
#[derive(Clone, Debug)]
pub struct Compare {
    sides: [Playhead; 2],
    /// The furthest moment that each branch has reached.
    ends: [Moment; 2],
    at_us: u64,
    phase: Phase,
    replayed: u64,
    differ_after: Option<Moment>,
    first: [Option<Action>; 2],
    answers: AnswerDiff,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// Running to the event count after which the branches may first differ.
    Reach(u64),
    /// Running both branches in lockstep until they differ.
    Together,
    /// Running each branch to the moment of the comparison.
    Apart,
    Done,
}

/// Compares the answers that clients receive on the two branches.
#[derive(Clone, Debug, Default)]
struct AnswerDiff {
    /// The requests that have so far been answered on only one branch.
    waiting: BTreeMap<RequestKey, Unmatched>,
    apart: Vec<ComparedRequest>,
    more: u64,
    same: u64,
}

/// A request that has ended on one branch, and waits for its counterpart on the other branch.
#[derive(Clone, Debug)]
struct Unmatched {
    /// The branch on which the request has ended: 0 or 1.
    side: usize,
    operation: Operation,
    outcome: ComparedAnswer,
}

impl Timeline {
    /// Starts comparing two branches at a time in microseconds, by default at the end of the shorter branch.
    ///
    /// # Errors
    /// [`TimelineError::NoSuchBranch`].
    pub fn compare(
        &self,
        a: BranchId,
        b: BranchId,
        at_us: Option<u64>,
    ) -> Result<Compare, TimelineError> {
        let ends = [self.tree.known(a)?.end, self.tree.known(b)?.end];
        let at_us = at_us.unwrap_or(ends[0].at_us.min(ends[1].at_us));
        let from = self.may_differ_after(a, b);
        Ok(Compare {
            sides: [a, b].map(|branch| self.playhead(branch, |it| it.events <= from)),
            ends,
            at_us,
            phase: Phase::Reach(from),
            replayed: 0,
            differ_after: None,
            first: [None, None],
            answers: AnswerDiff::default(),
        })
    }

    /// Returns the number of events that two branches certainly share, because their interventions agree up
    /// to there. Returns `u64::MAX` if all their interventions agree.
    fn may_differ_after(&self, a: BranchId, b: BranchId) -> u64 {
        let (a, b) = (self.tree.line(a), self.tree.line(b));
        let mut number = 0;
        loop {
            let one = self.tree.intervention(&a, number);
            let other = self.tree.intervention(&b, number);
            // If both lists of interventions end here, they are identical, and the branches can differ only
            // in how far they were run.
            if one != other || one.is_none() {
                let after = [one, other].into_iter().flatten().map(|it| it.after_events);
                return after.min().unwrap_or(u64::MAX);
            }
            number += 1;
        }
    }
}

impl Compare {
    /// Advances the comparison by at most this many events, counting both branches. `timeline` must be the
    /// timeline that started the comparison.
    pub fn advance(&mut self, timeline: &Timeline, events: u64) -> CompareProgress {
        let mut budget = events;
        while self.phase != Phase::Done {
            let over = match self.phase {
                Phase::Reach(from) => self.reach(timeline, from, &mut budget),
                Phase::Together => self.go_together(timeline, &mut budget),
                Phase::Apart => self.go_apart(timeline, &mut budget),
                Phase::Done => false,
            };
            if !over {
                break;
            }
        }
        self.replayed += events - budget;
        self.progress()
    }

    /// Returns the progress of the comparison.
    pub fn progress(&self) -> CompareProgress {
        let left =
            |(side, end): (&Playhead, &Moment)| end.events.saturating_sub(side.world.events());
        let done = self.phase == Phase::Done;
        CompareProgress {
            done,
            replayed: self.replayed,
            left: if done {
                0
            } else {
                self.sides.iter().zip(&self.ends).map(left).sum()
            },
        }
    }

    /// Runs both branches to the last event that they certainly share. Returns false if the budget runs out
    /// first.
    fn reach(&mut self, timeline: &Timeline, from: u64, budget: &mut u64) -> bool {
        for (side, end) in self.sides.iter_mut().zip(self.ends) {
            if !side.run_to(from.min(end.events), &timeline.tree, budget) {
                return false;
            }
        }
        self.phase = Phase::Together;
        true
    }

    /// Runs both branches in lockstep until an event differs. Returns false if the budget runs out first.
    fn go_together(&mut self, timeline: &Timeline, budget: &mut u64) -> bool {
        let goes_on = |(side, end): (&Playhead, Moment)| side.world.events() < end.events;
        while self.sides.iter().zip(self.ends).all(goes_on) {
            if *budget < 2 {
                *budget = 0;
                return false;
            }
            *budget -= 2;
            let before = Moment::of(&self.sides[0].world);
            let mut actions = [None, None];
            for (number, side) in self.sides.iter_mut().enumerate() {
                let due = side.step(&timeline.tree).ok().flatten();
                actions[number] = due.map(|due| due.action);
                self.answers.hear(number, &side.world.take_notices());
            }
            let [a, b] = &self.sides;
            if a.world.digest() != b.world.digest() {
                self.differ_after = Some(before);
                self.first = actions;
                break;
            }
            if actions == [None, None] {
                break;
            }
        }
        self.begin_apart(timeline);
        true
    }

    /// Starts the last phase, in which each branch runs to the time of the comparison. If a branch is already
    /// past that time, both restart from an earlier checkpoint.
    fn begin_apart(&mut self, timeline: &Timeline) {
        self.phase = Phase::Apart;
        if self
            .sides
            .iter()
            .all(|side| side.world.now_us() <= self.at_us)
        {
            return;
        }
        self.answers = AnswerDiff::default();
        for side in &mut self.sides {
            *side = timeline.playhead(side.line.branch(), |it| it.at_us <= self.at_us);
        }
    }

    /// Runs each branch to the moment of the comparison. Returns false if the budget runs out first.
    fn go_apart(&mut self, timeline: &Timeline, budget: &mut u64) -> bool {
        let differ = self.differ_after.map_or(u64::MAX, |it| it.events);
        for (number, side) in self.sides.iter_mut().enumerate() {
            while side.world.events() < self.ends[number].events
                && side
                    .next_due_us(&timeline.tree)
                    .is_some_and(|due_us| due_us <= self.at_us)
            {
                if *budget == 0 {
                    return false;
                }
                *budget -= 1;
                if !matches!(side.step(&timeline.tree), Ok(Some(_))) {
                    break;
                }
                let heard = side.world.take_notices();
                if side.world.events() > differ {
                    self.answers.hear(number, &heard);
                }
            }
            side.world.advance(self.at_us.min(self.ends[number].at_us));
        }
        self.phase = Phase::Done;
        true
    }

    /// Returns the result of the comparison, or `None` if it has not finished.
    pub fn comparison(&self) -> Option<Comparison> {
        if self.phase != Phase::Done {
            return None;
        }
        let [a, b] = self.sides.each_ref().map(|side| &side.world);
        let (one, other) = (a.view(), b.view());
        let pairs = one.replicas.into_iter().zip(other.replicas);
        let replicas = pairs.map(|(of_a, of_b)| compared(a, b, of_a, of_b));
        let side = |number: usize| {
            let world = &self.sides[number].world;
            Side {
                branch: self.sides[number].line.branch(),
                now: Moment::of(world),
                digest: format!("{:016x}", world.digest()),
                leader: world.leader(),
                violation: world.violation().cloned(),
                counters: world.counters(),
            }
        };
        let answers = self.answers.completed();
        Some(Comparison {
            differ_after: self.differ_after,
            first: self.first.clone(),
            sides: [side(0), side(1)],
            replicas: replicas.collect(),
            told: answers.apart,
            more_told: answers.more,
            same: answers.same,
        })
    }
}

impl AnswerDiff {
    fn hear(&mut self, side: usize, notices: &[Notice]) {
        for notice in notices {
            let (client, sequence, operation, answer) = match &notice.what {
                TraceEvent::Answered {
                    client,
                    sequence,
                    operation,
                    answer,
                    ..
                } => (*client, *sequence, operation, Some(answer.clone())),
                TraceEvent::GaveUp {
                    client,
                    sequence,
                    operation,
                    ..
                } => (*client, *sequence, operation, None),
                _ => continue,
            };
            let outcome = ComparedAnswer {
                answer,
                at_us: notice.at_us,
            };
            self.match_answer(side, RequestKey { client, sequence }, operation, outcome);
        }
    }

    fn match_answer(
        &mut self,
        side: usize,
        request: RequestKey,
        operation: &Operation,
        outcome: ComparedAnswer,
    ) {
        match self.waiting.remove(&request) {
            Some(first) if first.side != side => {
                if first.outcome.answer == outcome.answer && first.operation == *operation {
                    self.same += 1;
                } else {
                    self.push(request, first, Some(outcome));
                }
            }
            _ if self.waiting.len() < WAITING_MAX => {
                let waits = Unmatched {
                    side,
                    operation: operation.clone(),
                    outcome,
                };
                self.waiting.insert(request, waits);
            }
            _ => self.more += 1,
        }
    }

    fn push(&mut self, request: RequestKey, first: Unmatched, second: Option<ComparedAnswer>) {
        if self.apart.len() >= DIFFERENCES_MAX {
            self.more += 1;
            return;
        }
        let (a, b) = match first.side {
            0 => (Some(first.outcome), second),
            _ => (second, Some(first.outcome)),
        };
        self.apart.push(ComparedRequest {
            client: request.client,
            sequence: request.sequence,
            operation: first.operation,
            a,
            b,
        });
    }

    /// Returns a copy in which `apart` is in time order, and also lists the requests that ended on only one
    /// branch.
    fn completed(&self) -> Self {
        let mut all = self.clone();
        for (request, unmatched) in std::mem::take(&mut all.waiting) {
            all.push(request, unmatched, None);
        }
        let when = |outcome: &Option<ComparedAnswer>| {
            outcome.as_ref().map_or(u64::MAX, |outcome| outcome.at_us)
        };
        all.apart
            .sort_by_key(|it| (when(&it.a).min(when(&it.b)), it.client, it.sequence));
        all
    }
}
