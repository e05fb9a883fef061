//! Removes each cause whose [`Premise`] the run does not show.

use raftarium_history::Operation as Request;
use raftarium_sentence::sentence;

use super::timeline::Timeline;
use crate::checks::inferred::{self, RpcKind, classify, is_client_request};
use crate::data::audience::Setup;
use crate::data::failure::{Clue, Failure, Kind, Premise, Seconds};
use crate::data::run::{Clock, FaultKind, Message, Role, Run, State};

/// A replica may be blocked if it has ignored this many messages, each for [`IGNORED_US`].
const IGNORED_MIN: usize = 3;
const IGNORED_US: u64 = 1_000_000;

/// Keeps the causes that the run supports, and says so if none remains.
pub(crate) fn keep_supported(run: &mut Run) {
    // The lab's watch does this itself, after it has added its own causes.
    if run
        .failure
        .as_ref()
        .is_some_and(|it| it.audience.setup != Setup::MitLab)
    {
        drop_unsupported(run, |_, _| None);
        admit_unknown_cause(run);
    }
}

pub(crate) fn admit_unknown_cause(run: &mut Run) {
    // A breach of the protocol explains itself.
    if let Some(failure) = &mut run.failure
        && failure.named_causes().is_empty()
        && failure.kind != Kind::Form
    {
        failure.clues.push(Clue::CauseUnknown);
    }
}

/// Drops each cause that lacks a premise. The run decides those premises for which `known` returns `None`.
pub(crate) fn drop_unsupported(run: &mut Run, known: impl Fn(&Failure, Premise) -> Option<bool>) {
    let Some(mut failure) = run.failure.take() else {
        return;
    };
    let has_roles = run.states.iter().any(|it| it.role != Role::Follower);
    let guessed = (!has_roles).then(|| inferred::states(run));
    let states = guessed.as_ref().unwrap_or(&run.states);
    let mut causes = std::mem::take(&mut failure.causes);
    let facts = Facts {
        run,
        failure: &failure,
        states: states
            .iter()
            .filter(|it| it.at_us <= failure.at_us)
            .collect(),
    };
    let holds =
        |&premise: &Premise| known(&failure, premise).unwrap_or_else(|| facts.show(premise));
    let is_about_timers = causes
        .iter()
        .any(|it| it.premises().contains(&Premise::Responsive));
    let blocked = (is_about_timers && !holds(&Premise::Responsive))
        .then(|| facts.blocked())
        .flatten();
    causes.retain(|cause| cause.premises().iter().all(holds));
    failure.causes = causes;
    if let Some(clue) = blocked {
        failure.clues.insert(0, clue);
        failure.clue_step = None;
    }
    run.failure = Some(failure);
}

struct Facts<'a> {
    run: &'a Run,
    failure: &'a Failure,
    /// The states up to the failure. They are inferred if the replicas report no roles.
    states: Vec<&'a State>,
}

impl Facts<'_> {
    fn show(&self, premise: Premise) -> bool {
        let Self { run, failure, .. } = *self;
        let (count, end_us) = (run.nodes.len(), failure.at_us);
        let mut states = self.states.iter();
        let mut faults = run.faults.iter().filter(|it| it.from_us <= end_us);
        let mut requests = run.operations.iter().filter(|it| it.called_us <= end_us);
        let mut sent = run.messages.iter().filter(|it| it.sent_us <= end_us);
        match premise {
            // With reported roles and logs, the check that names the cause has seen these.
            Premise::Observed
            | Premise::Follower
            | Premise::VoteReply
            | Premise::SnapshotReceived
            | Premise::Damage => true,
            Premise::Majority => self.present().count() * 2 > count,
            Premise::LongLog => failure.is_outage() && requests.next().is_some(),
            Premise::Hang => failure.kind == Kind::Hang,
            Premise::BrokenRule => failure.kind == Kind::Raft,
            Premise::Stall => failure.is_outage(),
            Premise::Responsive => self.blocked().is_none(),
            Premise::Alone => count == 1,
            Premise::Exchange => self.exchanged().next().is_some(),
            Premise::Election => states.any(|it| it.role != Role::Follower || it.term > 0),
            Premise::SecondElection => states.any(|it| it.term > 1),
            Premise::Leader => states.any(|it| it.role == Role::Leader),
            Premise::SittingLeader => {
                let is_reign = |clue| matches!(clue, &Clue::NoWrite(_));
                self.has_leader() || failure.clues.iter().any(is_reign)
            }
            Premise::Leaderless => !self.has_leader(),
            Premise::StepDown => {
                let mut ends = run.reigns().into_iter().filter_map(|it| it.until_us);
                ends.any(|us| us <= end_us)
            }
            Premise::Rejection => self.has_rejection(),
            Premise::Fault => {
                faults.next().is_some()
                    || sent.any(|it| it.arrived_us.is_none() && it.sent_us + IGNORED_US <= end_us)
            }
            // A kill that still lasts is recorded as ending with the run, like one whose replica fails as it starts.
            Premise::Restart => faults.any(|fault| {
                let has_failed = |&node: &usize| failure.node.as_deref() == Some(run.name(node));
                fault.kind == FaultKind::Kill
                    && (fault.until_us < end_us || fault.nodes.iter().any(has_failed))
            }),
            Premise::Snapshot => states.any(|it| it.log.as_ref().is_some_and(|log| log.snapshot)),
            Premise::Request => requests.next().is_some(),
            Premise::Read => requests.any(|it| it.request == Some(Request::Read)),
            Premise::Cas => requests.any(|it| matches!(it.request, Some(Request::Cas { .. }))),
            Premise::Answer => sent.any(|it| it.to >= count && it.kind != "init_ok"),
        }
    }

    /// Returns the messages between replicas that had arrived before the failure.
    fn exchanged(&self) -> impl DoubleEndedIterator<Item = &Message> {
        self.run.messages.iter().filter(|message| {
            message.from.max(message.to) < self.run.nodes.len()
                && message
                    .arrived_us
                    .is_some_and(|us| us <= self.failure.at_us)
        })
    }

    /// Returns the replicas that are neither cut off, paused nor down at the failure.
    fn present(&self) -> impl Iterator<Item = usize> {
        (0..self.run.nodes.len()).filter(|node| {
            !self.run.faults.iter().any(|fault| {
                matches!(
                    fault.kind,
                    FaultKind::Cut | FaultKind::Pause | FaultKind::Kill
                ) && fault.nodes.contains(node)
                    && (fault.from_us..=fault.until_us).contains(&self.failure.at_us)
            })
        })
    }

    fn has_leader(&self) -> bool {
        let last = |node| self.states.iter().rfind(|state| state.node == node);
        self.present()
            .filter_map(last)
            .any(|state| state.role == Role::Leader)
    }

    /// A reply in an unknown format counts as a rejection if it left the follower's log unlike the leader's.
    fn has_rejection(&self) -> bool {
        let timeline = Timeline::until(self.run, self.failure.at_us);
        self.exchanged().rev().any(|message| {
            let rpc = classify(&message.kind, &message.text);
            let lags = |timeline: &Timeline| {
                let [from, to] =
                    [message.from, message.to].map(|it| timeline.at(it, message.sent_us));
                to.role == Role::Leader && from.end.index != to.end.index
            };
            matches!(rpc.kind, RpcKind::AppendReply | RpcKind::Other)
                && !is_client_request(message)
                && rpc
                    .accepted
                    .map_or_else(|| timeline.as_ref().is_some_and(lags), |is_yes| !is_yes)
        })
    }

    /// Returns a clue about a replica that has stopped reacting to its messages.
    fn blocked(&self) -> Option<Clue> {
        let run = self.run;
        // Such a replica has finished each step, and may simply have no handler yet.
        if run.stage.is_some() && run.clock == Clock::Virtual {
            return None;
        }
        self.present().find_map(|node| {
            let sent = run.messages.iter().rfind(|it| it.from == node);
            let reported = run.states.iter().rfind(|it| it.node == node && !it.guessed);
            let since_us = sent
                .map(|it| it.sent_us)
                .max(reported.map(|it| it.at_us))
                .unwrap_or(0);
            let received = run.messages.iter().filter(|it| it.to == node);
            let count = received
                .filter_map(|it| it.arrived_us)
                .filter(|&us| since_us < us && us + IGNORED_US <= self.failure.at_us)
                .count();
            (count >= IGNORED_MIN).then(|| {
                Clue::Fact(sentence!(
                    unresponsive,
                    node = run.name(node),
                    since = Seconds(since_us),
                    count
                ))
            })
        })
    }
}
