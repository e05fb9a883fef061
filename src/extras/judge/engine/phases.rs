//! The phases of a run, and the verdicts for clusters that never complete a phase.

use std::collections::BTreeSet;

use raftarium_history::Operation;

use super::{Failure, Judge, Settings, Status};
use crate::checks::inferred;
use crate::data::failure::{
    Cause, Doubt, Goal, Kind, Problem, Refusal, Seconds, Sign, Stall, Symptom,
};
use crate::data::run::{FaultKind, Outcome, Role, Run, Step};

/// The minimum length of a run's final phase, so that all keys are requested once more.
const END_US: u64 = 1_000_000;
/// The average number of requests per client that must succeed in the final phase, unless that takes too
/// long.
const END_ANSWERS: u64 = 3;
/// The minimum number of requests that a node must have ignored before it counts as silent.
const UNHEARD_MIN: u64 = 3;
/// The number of successful writes after which a lack of successful reads can't be chance, since clients read
/// more often than they write.
const WRITES_MIN: usize = 24;
/// While an election is timed, writes that are acknowledged this soon after the cut are ignored, because they
/// may come from the old leader. `ELECTION_US_MAX` limits the election itself.
const ECHO_US: u64 = 120_000;
const ELECTION_US_MAX: u64 = 2_000_000;

/// The current phase, and the counts that begin anew with each phase.
#[derive(Debug)]
pub(super) struct Phases {
    pub(super) current: Phase,
    /// The time at which the current phase began.
    pub(super) since_us: u64,
    pub(super) progress: Progress,
}

impl Phases {
    pub(super) fn at(current: Phase, since_us: u64) -> Self {
        Self {
            current,
            since_us,
            progress: Progress::default(),
        }
    }
}

/// The answers that clients have received in the current phase.
#[derive(Debug, Default)]
pub(super) struct Progress {
    pub(super) answered: u64,
    /// The number of acknowledged writes. Only writes show that a cluster works, since a lone node can answer
    /// reads.
    pub(super) written: u64,
    /// The number of writes that were acknowledged after their client had given up.
    pub(super) late: u64,
    /// The last refusal or late answer, with its sender and time.
    pub(super) refused: Option<Refusal>,
    /// The replicas that have said that they don't know the request `write`.
    pub(super) unsupporting: BTreeSet<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    Starting,
    /// The judge waits for the cluster's first acknowledged write.
    Waking,
    /// In a calibration run, which only times elections, the leader is cut off until another replica
    /// acknowledges a write.
    Deposed,
    Faults,
    /// All faults are over.
    Whole,
    /// A test of failover or durability is about to begin.
    RequirementDue,
    /// A required test: a minority is cut off, paused or killed until the majority acknowledges a write.
    Failover,
    /// The cluster recovers after a test. This phase includes the kill of all replicas that tests
    /// durability.
    Recovering,
    Over,
}

impl Judge {
    pub(super) fn change_phase(&mut self) {
        let Settings {
            wait_us, time_us, ..
        } = self.settings;
        self.check_inits();
        let passed_us = self.now_us - self.phases.since_us;
        let (is_late, writes) = (passed_us >= wait_us, self.phases.progress.written > 0);
        self.judge_failover();
        if let Some(stage) = self.settings.stage {
            return self.change_stage_phase(stage);
        }
        match self.phases.current {
            Phase::Starting if self.is_ready() => self.enter(Phase::Waking),
            Phase::Waking if writes && time_us > 0 => self.enter(Phase::Faults),
            Phase::Waking if writes && self.nodes.len() > 2 && self.settings.allowed.partition => {
                self.begin(FaultKind::Cut, vec![self.first_leader()], u64::MAX);
                self.enter(Phase::Deposed);
            }
            // The old leader may still acknowledge what it had committed before the cut.
            Phase::Deposed if passed_us < ECHO_US => self.phases.progress.written = 0,
            Phase::Waking | Phase::Deposed if writes => self.enter(Phase::Over),
            Phase::Deposed if passed_us >= ELECTION_US_MAX => self.enter(Phase::Over),
            Phase::Faults if passed_us >= time_us && self.script.is_none() => {
                self.faults.heal(self.now_us);
                self.enter(Phase::Whole);
            }
            Phase::Failover if self.is_failover_done() => {
                self.faults.heal(self.now_us);
                self.enter(Phase::Recovering);
            }
            Phase::Recovering if self.has_recovered() => self.next_requirement(),
            Phase::Waking | Phase::Whole | Phase::Recovering if is_late && !writes => {
                self.fail_silent();
            }
            Phase::Whole if self.is_ready() && is_late => {
                self.check_deaf();
                self.next_requirement();
            }
            Phase::Whole if self.is_ready() && writes && passed_us >= END_US => {
                // If a node is silent, the run continues until `check_deaf` can determine whether it hangs.
                let all_speak = self
                    .nodes
                    .iter()
                    .all(|it| it.spoke_us > self.phases.since_us + END_US / 2);
                if all_speak
                    && self.phases.progress.answered >= END_ANSWERS * self.clients.len() as u64
                {
                    self.next_requirement();
                }
            }
            _ => {}
        }
    }

    pub(super) fn enter(&mut self, phase: Phase) {
        self.phases = Phases::at(phase, self.now_us);
    }

    /// Returns the replica that probably leads when the first write is acknowledged. The usual signs are
    /// unreliable this early: a candidate that lost may have sent more messages than the leader, and a
    /// follower may have passed the acknowledgement on.
    fn first_leader(&self) -> usize {
        let (run, replicas) = (&self.recorder.run, self.nodes.len());
        let guesses = inferred::states(run);
        let states = if run.states.is_empty() {
            &guesses
        } else {
            &run.states
        };
        let leaders = states.iter().filter(|state| state.role == Role::Leader);
        // If no leader is known, assume that it is the replica that most recently sent messages to all
        // others, whatever their types.
        let broadcast_us = |&node: &usize| {
            let others = (0..replicas).filter(|&other| other != node);
            let last = |to| {
                run.messages
                    .iter()
                    .rfind(|it| (it.from, it.to) == (node, to))
            };
            others.map(|to| last(to).map(|it| it.sent_us)).min()
        };
        let leader = leaders
            .max_by_key(|state| state.term)
            .map(|state| state.node);
        leader
            .or((0..replicas).max_by_key(broadcast_us))
            .unwrap_or(0)
    }

    fn check_inits(&mut self) {
        let wait_us = self.settings.wait_us;
        let late = self.nodes.iter().position(|node| {
            node.status == Status::Running
                && node
                    .init
                    .is_some_and(|init| self.now_us > init.sent_us + wait_us)
        });
        if let Some(node) = late {
            let problem = Problem::InitUnanswered(Seconds(wait_us));
            self.blame(Kind::Silent, node, problem, Cause::InitUnanswered);
        }
    }

    /// Fails the run if a node has sent nothing for half of `wait_us`, although clients have sent it several
    /// requests. A majority can answer without a node whose reading thread has died, so the clients' answers
    /// alone don't reveal such a node.
    fn check_deaf(&mut self) {
        let long_us = self.settings.wait_us / 2;
        let deaf = self
            .nodes
            .iter()
            .position(|it| it.spoke_us + long_us < self.now_us && it.asked >= UNHEARD_MIN);
        if let Some(node) = deaf {
            let (since, asked) = (Seconds(self.nodes[node].spoke_us), self.nodes[node].asked);
            let problem = Problem::Silent { since, asked };
            self.blame(Kind::Silent, node, problem, Cause::Deadlock);
        }
    }

    /// Describes the replica that has reported to be the leader for at least the last second, with its term
    /// and commit index.
    fn steady_leader(&self) -> Option<Sign> {
        let states = &self.recorder.run.states;
        let term = states.iter().map(|it| it.term).max()?;
        let first = states
            .iter()
            .find(|it| it.term == term && it.role == Role::Leader)?;
        let last = states.iter().rfind(|it| it.node == first.node)?;
        (last.role == Role::Leader && first.at_us + END_US < self.now_us).then(|| {
            Sign::SteadyLeader {
                node: self.name(first.node).into(),
                term,
                since: Seconds(first.at_us),
                commit: last.commit,
            }
        })
    }

    /// Ends a real-time run as undecided if several writes were acknowledged after their clients had given
    /// up, because a busy machine can cause that. Returns true if it ended the run.
    pub(super) fn excuse_late_writes(&mut self) -> bool {
        let is_excused = self.phases.progress.late > 1
            && !(self.is_lock_step() && self.settings.profile.never_blocks);
        if is_excused {
            self.end_undecided(Doubt::LateAnswers);
        }
        is_excused
    }

    /// Fails the run because the phase has seen no write, unless the cluster is only slow.
    pub(super) fn fail_silent(&mut self) {
        if !self.has_waited(self.phases.since_us) || self.excuse_late_writes() {
            return;
        }
        let Progress {
            answered, refused, ..
        } = &self.phases.progress;
        let sign = match (self.steady_leader(), refused) {
            (Some(leader), _) => leader,
            (None, Some(last)) if *answered > 0 => Sign::LastRefusal(last.clone()),
            (None, Some(last)) => Sign::LastAnswer(last.clone()),
            (None, None) if *answered > 0 => Sign::WritesUnanswered,
            (None, None) => Sign::NothingAnswered,
        };
        let goal = if *answered > 0 {
            Goal::AnyWrite
        } else {
            Goal::AnyRequest
        };
        let wait = Seconds(self.settings.wait_us);
        let stall = match self.phases.current {
            Phase::Waking => Stall::AfterStart { goal, wait, sign },
            _ => Stall::AfterFaults { goal, wait, sign },
        };
        let failure = Failure {
            causes: vec![Cause::NotCommitted],
            ..Failure::of(Kind::Silent, Symptom::Stall(stall))
        };
        self.recorder.fail(None, self.now_us, failure);
    }
}

/// Fails a run in which many writes but no read succeeded. A store that answers no read can hardly give a
/// wrong answer, and must not pass for that reason.
pub(super) fn check_served(run: &mut Run) {
    let mut served = run.operations.iter().filter(|it| it.outcome == Outcome::Ok);
    let writes = served
        .clone()
        .filter(|it| matches!(it.request, Some(Operation::Write(_))))
        .count();
    if run.failure.is_none()
        && writes >= WRITES_MIN
        && !served.any(crate::data::run::Operation::is_read)
    {
        let symptom = Symptom::Stall(Stall::NoRead { writes });
        run.failure = Some(Failure {
            steps: vec![Step::of(run.end_us, None, &symptom)],
            at_us: run.end_us,
            causes: vec![Cause::ReadUnanswered],
            ..Failure::of(Kind::Silent, symptom)
        });
    }
}
