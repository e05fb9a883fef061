//! The [scripts](super::scripts) that are lists of steps. A run of a [stage](crate::stages) is a few scripts in a row.
//!
//! A step injects a fault, makes requests, or waits for something that the stage requires. It waits for events
//! and not for fixed times, so that a fast cluster has a short run, and a slow one a fair run.
//!
//! | module | job |
//! |---|---|
//! | [`stage_scripts`] | the scripts of each stage, and the steps of each script |
//! | [`named`], [`conditions`], [`heartbeats`] | the steps of named tests, and the states that they wait for |
//! | [`requests`] | the steps that make requests |
//! | [`waits`] | the steps that wait for a leader or for equal logs |
//! | [`moments`] | the steps that wait for the right moment for a fault, and require nothing |
//! | [`reports`] | the requirements that hold all the time: state reports, and short logs |

mod conditions;
pub(super) mod heartbeats;
mod moments;
mod named;
mod reports;
mod requests;
mod stage_scripts;
mod waits;

use std::collections::VecDeque;

use raftarium_raft::rng::Pcg32;
pub(super) use stage_scripts::scripts_of;

use super::conclusion::TestSteps;
use super::faults::{BRIDGE, index};
use super::resends::Attempts;
use super::scripts::{Running, Script};
use super::{Judge, Phase};
use crate::data::costs::Measures;
use crate::data::run::{FaultKind, Role};
use crate::data::script::{StageScript, Step, Target};
use crate::data::stage::Stage;

/// A waiting step checks the cluster at least this often.
const POLL_US: u64 = 5_000;
/// The time that a chosen follower gets to replace the leader in the step `PromoteRemembered`. It is multiplied by the
/// `stretch` setting.
const PROMOTION_US_MAX: u64 = 2_100_000;
/// The length of the script that kills voters. It is multiplied by the
/// `stretch` setting.
const KILL_VOTERS_US: u64 = 1_800_000;

/// The state of a stage's run that outlasts its scripts.
#[derive(Debug, Default)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "they are independent switches"
)]
pub(super) struct Staged {
    /// True while clients make no requests of their own.
    pub(super) are_clients_idle: bool,
    /// True while no message is delayed or duplicated.
    pub(super) is_calm: bool,
    /// True while the judge's caller asks for the run to continue after its last script.
    pub(super) lingers: bool,
    pub(super) measures: Measures,
    /// The number of messages between replicas.
    pub(super) messages: u64,
    /// The number of acknowledged writes.
    pub(super) writes: u64,
    /// The start of the wait whose timeout failed the run.
    pub(super) failed_since_us: Option<u64>,
    has_checked_reports: bool,
    /// The course of a named test.
    pub(super) test_steps: TestSteps,
}

/// A script that is running.
#[derive(Debug)]
#[expect(clippy::struct_field_names, reason = "`steps` are those that remain")]
pub(super) struct Steps {
    pub(super) wakes_at_us: u64,
    rng: Pcg32,
    steps: VecDeque<Step>,
    /// The time at which the current step began.
    since_us: u64,
    /// True until the current step has been executed for the first time.
    is_new: bool,
    /// The leader that the last waiting step found.
    leader: usize,
    /// The time at which a fault hit the leader, if the next election is being timed. It is cleared when a
    /// connected leader is found, or when the faults end.
    deposed_us: Option<u64>,
    /// The first replica of the last fault.
    hit: usize,
    kept: Option<usize>,
    kept_request: Attempts,
    /// The number of messages that the `kept` replica had sent when it was first seen in the leader's term.
    kept_sent_total: Option<u64>,
    requests: requests::Progress,
    wait: waits::Progress,
    named: named::Progress,
}

impl Steps {
    pub(super) fn new(judge: &Judge, mut rng: Pcg32, kind: StageScript) -> Self {
        let stage = judge.settings.stage.expect("only stages have scripts");
        Self {
            wakes_at_us: judge.now_us,
            steps: stage_scripts::steps(kind, stage, &judge.settings, &mut rng).into(),
            rng,
            since_us: judge.now_us,
            is_new: true,
            leader: judge.leader(),
            deposed_us: None,
            hit: 0,
            kept: None,
            kept_request: Attempts::default(),
            kept_sent_total: None,
            requests: requests::Progress::default(),
            wait: waits::Progress::default(),
            named: named::Progress::default(),
        }
    }

    /// Executes the script's steps until one has to wait. Returns false once all steps are complete.
    pub(super) fn wake(&mut self, judge: &mut Judge) -> bool {
        self.wakes_at_us = judge.now_us + POLL_US;
        while let Some(&step) = self.steps.front() {
            if self.is_new {
                self.since_us = judge.now_us;
            }
            judge.staged.are_clients_idle =
                !matches!(step, Step::RandomRequests(_) | Step::KillVoters { .. });
            judge.staged.is_calm = matches!(step, Step::KeepLeader(_) | Step::MeasureRepair);
            self.is_new = match judge.settings.test {
                Some(test) => self.take_in_test(judge, test, step),
                None => self.take(judge, step),
            };
            if !self.is_new || judge.is_over() {
                return true;
            }
            self.steps.pop_front();
        }
        (judge.staged.are_clients_idle, judge.staged.is_calm) =
            (judge.settings.test.is_some(), false);
        false
    }

    /// Starts or continues a step. Returns true if the step is complete.
    fn take(&mut self, judge: &mut Judge, step: Step) -> bool {
        let (now_us, stretch) = (judge.now_us, judge.settings.stretch);
        match step {
            Step::RandomRequests(us) | Step::Wait(us) => {
                return now_us >= self.since_us + us * stretch;
            }
            Step::Fault(target, kind) => self.begin_fault(judge, target, kind),
            Step::Remember => {
                self.kept = Some(self.hit);
                self.kept_request = self.requests.last(judge);
            }
            Step::Heal => {
                judge.faults.heal(judge.now_us);
                self.deposed_us = None;
                return judge.faults.active.is_empty() && judge.is_ready();
            }
            Step::Release => (0..judge.nodes.len()).for_each(|node| judge.release_held(node, 0)),
            Step::PromoteRemembered => return self.promote_remembered(judge),
            Step::KillVoters { expects_pre_vote } => {
                if self.is_new {
                    judge.begin_voter_kills(now_us + KILL_VOTERS_US * stretch, expects_pre_vote);
                }
                return judge.faults.voter_kills.is_none();
            }
            Step::Await(moment) => return self.await_moment(judge, moment),
            Step::AwaitLeader => return self.await_leader(judge),
            Step::KeepLeader(us) => return self.keep_leader(judge, us * stretch),
            Step::AwaitEqualLogs | Step::MeasureRepair => {
                return self.await_equal_logs(judge, step == Step::MeasureRepair);
            }
            Step::SendWrite => self.send_write(judge),
            Step::NewKey => self.requests.key = judge.ledger.new_key(),
            Step::Ask(request) => return self.ask(judge, request),
            Step::MeasureReads => return self.measure_reads(judge),
            Step::CommitEntries(count) => return self.commit_entries(judge, count),
            Step::SendWrites(count) => return self.send_writes(judge, count),
            Step::AskUnanswered(request) => return self.ask_unanswered(judge, request),
            Step::RepeatUnanswered => return self.repeat_unanswered(judge),
            Step::SendTwice => return self.send_twice(judge),
            Step::ResendRemembered => self.resend_remembered(judge),
            Step::Count(StageScript::FallBehind) => {
                judge.staged.measures.catch_ups += u64::from(self.requests.has_filled);
            }
            Step::Count(_) => judge.staged.measures.blackouts += 1,
            _ => return self.direct(judge, step),
        }
        true
    }

    fn begin_fault(&mut self, judge: &mut Judge, target: Target, kind: FaultKind) {
        let (count, leader) = (judge.nodes.len(), self.leader);
        let mut followers: Vec<usize> = (0..count)
            .filter(|&node| node != leader && Some(node) != self.kept && judge.is_connected(node))
            .collect();
        let first = index(&mut self.rng, followers.len().max(1));
        followers.rotate_left(first);
        let with_leader = [&[leader], &followers[..]].concat();
        let (mut nodes, size) = match target {
            Target::Leader => (with_leader, 1),
            Target::Follower => (followers, 1),
            Target::Remembered => (self.kept.into_iter().collect(), 1),
            Target::Followers => (followers, (count - 1) / 2),
            Target::Others if self.kept == Some(leader) => (followers, (count - 1) / 2),
            Target::Minority | Target::Others => (with_leader, (count - 1) / 2),
            Target::All => ((0..count).collect(), count),
        };
        nodes.truncate(size);
        if nodes.is_empty() && target == Target::Remembered {
            return;
        }
        self.hit = nodes.first().copied().unwrap_or(leader);
        let leads = judge.recorder.checker.view(leader).role == Role::Leader;
        // Time the next election only if this fault removes the leader. `Others` is excluded: it follows a
        // fault during which an election timer has already run down, so the measured time would be too short.
        let deposes =
            leads && !matches!(target, Target::All | Target::Others) && nodes.contains(&leader);
        self.deposed_us = deposes.then_some(judge.now_us);
        if (target, kind) == (Target::All, FaultKind::Cut) {
            for node in nodes {
                judge.begin(kind, vec![node], u64::MAX);
            }
        } else {
            judge.begin(kind, nodes, u64::MAX);
        }
    }

    /// Tries to make the `kept` replica the leader, by cutting only its link to the leader. It then misses
    /// the heartbeats and starts an election, which it wins unless the replicas use pre-votes. Returns true
    /// once it leads or the time is up.
    fn promote_remembered(&mut self, judge: &mut Judge) -> bool {
        let Some(kept) = self.kept.filter(|&kept| kept != self.leader) else {
            return true;
        };
        if self.is_new {
            judge.begin(BRIDGE, vec![self.leader, kept], u64::MAX);
        }
        judge.recorder.checker.view(kept).role == Role::Leader
            || judge.now_us >= self.since_us + PROMOTION_US_MAX * judge.settings.stretch
    }
}

impl Judge {
    /// Advances the phase of a stage's run, and checks the state reports and log lengths. In such a run, the
    /// stage's scripts replace the random faults and the tests of requirements.
    pub(super) fn change_stage_phase(&mut self, stage: Stage) {
        if self.settings.test.is_some() {
            return self.change_test_phase();
        }
        self.check_reports(false);
        self.check_log_lengths();
        let is_idle = self.script.is_none();
        match self.phases.current {
            Phase::Starting if self.is_ready() => {
                self.enter(Phase::Waking);
                if stage == Stage::Elections {
                    self.begin_script(Script::Steps(StageScript::FirstLeader), 0);
                }
            }
            Phase::Waking
                if is_idle && (stage == Stage::Elections || self.phases.progress.written > 0) =>
            {
                self.enter(Phase::Faults);
            }
            Phase::Waking
                if is_idle && self.now_us >= self.phases.since_us + self.settings.wait_us =>
            {
                self.fail_silent();
            }
            Phase::Faults if is_idle && self.faults.plan.is_empty() => {
                self.enter(Phase::Whole);
                self.begin_script(Script::Steps(StageScript::Recovery), 0);
            }
            Phase::Whole if is_idle && !self.staged.lingers => {
                self.check_reports(true);
                self.enter(Phase::Over);
            }
            _ => {}
        }
    }

    /// True if the running script is a list of steps, which is continued every time the judge proceeds.
    pub(super) fn has_steps(&self) -> bool {
        matches!(self.script, Some(Running::Steps(_)))
    }
}
