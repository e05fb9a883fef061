//! The reported states and the delivered messages of a run, arranged for questions about single steps.

use std::collections::BTreeMap;

use crate::checks::inferred::classify;
use crate::data::failure::{ClueStep, LogEnd};
use crate::data::run::{Clock, FaultKind, Message, Role, Run};

/// In real time, a step is attributed to a message if no other arrived within this time before it.
const HANDLING_US: u64 = 10_000;

/// A replica's state after one of its steps.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Moment {
    pub(super) node: usize,
    pub(super) at_us: u64,
    pub(super) term: u64,
    pub(super) role: Role,
    pub(super) vote: Option<usize>,
    pub(super) commit: u64,
    pub(super) end: LogEnd,
    /// The last index of the snapshot.
    pub(super) snapshot: u64,
    /// The first index whose entry this step has removed or replaced.
    pub(super) replaced_from: Option<u64>,
}

impl Moment {
    /// Returns the step that led to this state.
    pub(super) fn step(self) -> ClueStep {
        ClueStep::new(self.node, self.at_us)
    }
}

/// A message that has reached a replica.
#[derive(Clone, Copy)]
pub(super) struct Arrival<'a> {
    pub(super) at_us: u64,
    pub(super) message: &'a Message,
}

/// A run up to its failure.
pub(super) struct Timeline<'a> {
    pub(super) run: &'a Run,
    pub(super) end_us: u64,
    /// The states of each replica, in order. The first is the empty state.
    pub(super) moments: Vec<Vec<Moment>>,
    /// The final log of each replica, as the term at each index.
    pub(super) logs: Vec<BTreeMap<u64, u64>>,
    arrivals: Vec<Vec<Arrival<'a>>>,
}

impl<'a> Timeline<'a> {
    /// Returns `None` unless the replicas report their roles and votes.
    pub(super) fn until(run: &'a Run, end_us: u64) -> Option<Self> {
        let count = run.nodes.len();
        let mut moments: Vec<_> = (0..count)
            .map(|node| {
                vec![Moment {
                    node,
                    ..Moment::default()
                }]
            })
            .collect();
        let mut logs = vec![BTreeMap::new(); count];
        for state in run
            .states
            .iter()
            .filter(|state| !state.guessed && state.at_us <= end_us)
        {
            let (own, log) = (&mut moments[state.node], &mut logs[state.node]);
            let mut moment = Moment {
                at_us: state.at_us,
                term: state.term,
                role: state.role,
                vote: state.vote,
                commit: state.commit.unwrap_or(0),
                replaced_from: None,
                ..*own.last()?
            };
            if let Some(change) = &state.log {
                let old = log.split_off(&change.from);
                // The last entry of a snapshot keeps its term, unless it may have conflicted with that snapshot.
                let covered = log
                    .get(&(change.from - 1))
                    .copied()
                    .filter(|&term| term == state.term);
                let covered = covered.or(moment.end.term.filter(|_| {
                    moment.end.index + 1 == change.from && moment.snapshot == moment.end.index
                }));
                if change.snapshot {
                    moment.snapshot = change.from - 1;
                    log.clear();
                }
                log.extend((change.from..).zip(change.entries.iter().map(|entry| entry.term)));
                moment.replaced_from = old
                    .iter()
                    .find(|&(index, term)| log.get(index) != Some(term))
                    .map(|(&index, _)| index);
                let index = change.from - 1 + change.entries.len() as u64;
                moment.end = LogEnd {
                    term: log.get(&index).copied().or(covered),
                    index,
                };
            }
            own.push(moment);
        }
        let mut arrivals = vec![Vec::new(); count];
        for message in run.messages.iter().filter(|message| message.to < count) {
            arrivals[message.to].extend(message.arrived_us.map(|at_us| Arrival { at_us, message }));
        }
        for list in &mut arrivals {
            list.sort_by_key(|arrival| arrival.at_us);
        }
        let timeline = Self {
            run,
            end_us,
            moments,
            logs,
            arrivals,
        };
        let is_reported = run.stage.is_some()
            || timeline.all().any(|it| it.vote.is_some())
                && timeline.all().any(|it| it.role != Role::Follower);
        is_reported.then_some(timeline)
    }

    pub(super) fn name(&self, lane: usize) -> String {
        self.run.name(lane).into()
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Moment> + Clone {
        self.moments.iter().flatten()
    }

    /// Returns a replica's state after its steps up to this time.
    pub(super) fn at(&self, node: usize, at_us: u64) -> Moment {
        let own = &self.moments[node];
        own[own.partition_point(|moment| moment.at_us <= at_us) - 1]
    }

    pub(super) fn last(&self, node: usize) -> Moment {
        self.at(node, self.end_us)
    }

    /// Returns each step of a replica, as the states before and after it.
    pub(super) fn steps(&self, node: usize) -> impl DoubleEndedIterator<Item = (Moment, Moment)> {
        self.moments[node].windows(2).map(|pair| (pair[0], pair[1]))
    }

    /// Returns the messages that reached a replica in this interval, including both ends.
    pub(super) fn arrivals(&self, node: usize, from_us: u64, until_us: u64) -> &[Arrival<'a>] {
        let all = &self.arrivals[node];
        let later = &all[all.partition_point(|arrival| arrival.at_us < from_us)..];
        &later[..later.partition_point(|arrival| arrival.at_us <= until_us)]
    }

    /// True if each step can be attributed to its input.
    pub(super) fn is_exact(&self) -> bool {
        self.run.clock == Clock::Virtual
    }

    /// Returns the message from another replica that led to this state, if that is known.
    pub(super) fn trigger(&self, moment: Moment) -> Option<&'a Message> {
        let from_us = moment
            .at_us
            .saturating_sub(if self.is_exact() { 0 } else { HANDLING_US });
        match self.arrivals(moment.node, from_us, moment.at_us) {
            [Arrival { message, .. }]
                if message.from < self.moments.len() && message.from != moment.node =>
            {
                Some(message)
            }
            _ => None,
        }
    }

    /// True if a replica sent this message in a step without any input, which a timer must have caused.
    pub(super) fn is_by_timer(&self, message: &Message) -> bool {
        self.arrivals(message.from, message.sent_us, message.sent_us)
            .is_empty()
    }

    /// Returns the times at which a replica was started again after a kill.
    pub(super) fn restarts(&self, node: usize) -> impl Iterator<Item = u64> {
        let kills = self
            .run
            .faults
            .iter()
            .filter(move |fault| fault.kind == FaultKind::Kill && fault.nodes.contains(&node));
        kills
            .map(|kill| kill.until_us)
            .filter(|&us| us < self.end_us)
    }

    /// Returns the term in which a replica sent this message, if that is lower than `term`.
    pub(super) fn older_term(&self, message: &Message, term: u64) -> Option<u64> {
        let sent_in = if self.is_exact() {
            self.at(message.from, message.sent_us).term
        } else {
            classify(&message.kind, &message.text).term?
        };
        (sent_in < term).then_some(sent_in)
    }

    /// Returns the replicas that no fault affects at the end, and the time since which the faults have not changed.
    pub(super) fn connected(&self) -> (Vec<usize>, u64) {
        let faults = self
            .run
            .faults
            .iter()
            .filter(|fault| fault.kind != FaultKind::Loss);
        let changes = faults
            .clone()
            .flat_map(|fault| [fault.from_us, fault.until_us]);
        let since_us = changes.filter(|&us| us < self.end_us).max().unwrap_or(0);
        let is_free = |node: &usize| {
            !faults
                .clone()
                .any(|fault| fault.until_us >= self.end_us && fault.nodes.contains(node))
        };
        ((0..self.moments.len()).filter(is_free).collect(), since_us)
    }
}
