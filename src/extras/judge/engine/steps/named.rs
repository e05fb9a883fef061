//! The steps of a [named test](crate::stages::named), which direct single links, timers and requests.

use raftarium_history::Completion;

use super::Steps;
use super::heartbeats::sent_unelected;
use crate::checks::raft::View;
use crate::data::run::{FaultKind, Lost, Role};
use crate::data::script::{Condition, Request, StageScript, Step};
use crate::data::test::Test;
use crate::engine::control::Fate;
use crate::engine::scripts::Script;
use crate::engine::{Judge, Phase};

/// The client of the step `Send`. The steps that wait for their answers use the clients before it.
pub(super) const SENDER: usize = 3;
/// The client of the steps `Append` and `WriteUntilSnapshot`.
const WRITER: usize = 4;
/// The time between two messages of the step `DeliverSlowly`.
const SLOW_DELIVERY_US: u64 = 100_000;
/// The time for which a killed replica is down.
const DOWN_US: u64 = 20_000;
/// If a chosen replica's election has not succeeded after this time, the voters' clocks run too.
const ELECTION_US: u64 = 100_000;
/// The same, counted from the start of the step, for a replica that does not report its pre-votes.
const UNREPORTED_US: u64 = 2_000_000;
/// `Append` is content with `APPENDED_MIN` entries after this time, since a leader without a majority may step down.
const APPEND_US: u64 = 200_000;
const APPENDED_MIN: u64 = 3;
/// `Append` and `WriteUntilSnapshot` send another write if the last has had no effect for this long.
const RETRY_US: u64 = 500_000;
/// `WriteUntilSnapshot` gives up after this many entries.
const ENTRIES_MAX: u64 = 3 * crate::data::stage::LOG_MAX;

/// The state of the current step.
#[derive(Debug, Default)]
pub(super) struct Progress {
    /// Each replica at the start of the step.
    pub(super) before: Vec<Baseline>,
    /// The time at which the chosen replica first asked for votes.
    asked_us: Option<u64>,
    /// The time of the step's last write, and the leader's last index before it.
    written: Option<(u64, u64)>,
}

#[derive(Debug)]
pub(super) struct Baseline {
    pub(super) view: View,
    pub(super) sent: u64,
    pub(super) received: u64,
}

impl Judge {
    /// Advances the phase of a named test, which has one script and no other.
    pub(super) fn change_test_phase(&mut self) {
        if !self.control.stops_clocks {
            self.check_log_lengths();
        }
        match self.phases.current {
            Phase::Starting if self.is_ready() => {
                self.enter(Phase::Faults);
                self.begin_script(Script::Steps(StageScript::Named), 0);
            }
            Phase::Faults if self.script.is_none() => self.enter(Phase::Over),
            _ => {}
        }
    }

    /// Sends a request that never times out. The client gives its previous request up.
    fn send_once(&mut self, client: usize, node: usize, key: u32, request: Request) {
        if self.clients[client].open.is_some() {
            self.end(client, None, Completion::Info);
        }
        self.request(client, node, key, request);
        self.clients[client].wakes_at_us = u64::MAX;
    }

    /// Sends an instruction to the Go program around a peer of MIT's lab.
    fn instruct(&mut self, node: usize, kind: &str) {
        self.notify(node, format!(r#"{{"body":{{"type":"{kind}"}}}}"#));
    }

    fn connect(&mut self, group: &[usize]) {
        for node in 0..self.nodes.len() {
            if group.contains(&node) {
                self.faults.heal_node(node, self.now_us);
            } else if self.is_connected(node) {
                self.begin(FaultKind::Cut, vec![node], u64::MAX);
            }
        }
        self.end_faults();
    }
}

impl Steps {
    /// Starts or continues any step of a named test, and records it. Returns true if it is complete.
    pub(super) fn take_in_test(&mut self, judge: &mut Judge, test: &Test, step: Step) -> bool {
        if self.is_new {
            let baseline = |node: usize| Baseline {
                view: judge.recorder.checker.view(node),
                sent: judge.nodes[node].sent_total,
                received: judge.nodes[node].received,
            };
            self.named = Progress {
                before: (0..judge.nodes.len()).map(baseline).collect(),
                ..Progress::default()
            };
            judge.staged.test_steps.begun.push((judge.now_us, step));
        }
        let is_complete = self.take(judge, step);
        let (passed_us, wait_us) = (judge.now_us - self.since_us, judge.settings.wait_us);
        let is_missed = match step {
            Step::CommitEntries(_) => is_complete && !self.requests.has_filled,
            _ if is_complete => false,
            Step::Expect(_) if passed_us < wait_us => false,
            // An election that the test did not ask for has changed the situation.
            Step::Expect(_) if self.has_term_risen(judge) => true,
            // Requests for votes may leave one by one, so the cut may have come too late. The RPCs show who had a majority.
            Step::Forbid(Condition::Leads(_)) if !judge.settings.profile.reports_each_step => true,
            Step::Forbid(Condition::SendsHeartbeats(node))
                if sent_unelected(&judge.recorder.run, node).is_none() =>
            {
                true
            }
            Step::Expect(_) | Step::Forbid(_) => {
                judge.check_reports(true);
                let failure = test.unmet(step, &judge.recorder.run, passed_us);
                judge.recorder.fail(None, judge.now_us, failure);
                judge.staged.test_steps.is_unmet = true;
                false
            }
            Step::TimeOut(..) | Step::WriteUntilSnapshot(_) | Step::LagUntilSnapshot(..) => {
                passed_us >= 2 * wait_us
            }
            Step::Until(_) | Step::Deliver(..) | Step::Append(..) => passed_us >= wait_us,
            // While clocks are stopped, the cluster owes no progress. Give up before the step's own deadline.
            _ => judge.control.stops_clocks && passed_us >= wait_us * 9 / 10,
        };
        if is_missed && !judge.is_over() {
            judge.staged.test_steps.missed = Some(step);
            judge.enter(Phase::Over);
        }
        is_complete
    }

    fn has_term_risen(&self, judge: &Judge) -> bool {
        let term = self
            .named
            .before
            .iter()
            .map(|before| before.view.term)
            .max();
        judge.control.stops_clocks
            && judge
                .connected()
                .any(|node| Some(judge.recorder.checker.view(node).term) > term)
    }

    /// Starts or continues a step that only named tests have. Returns true if it is complete.
    pub(super) fn direct(&mut self, judge: &mut Judge, step: Step) -> bool {
        let links = &mut judge.control.links;
        match step {
            Step::Connect(group) => judge.connect(group),
            Step::Hold(from, to) => _ = links.insert((from, to), Fate::Hold),
            Step::Block(from, to) => _ = links.insert((from, to), Fate::Lose(Lost::Dropped)),
            Step::Duplicate(from, to) => _ = links.insert((from, to), Fate::Copy),
            Step::Open(from, to) => _ = links.remove(&(from, to)),
            Step::Deliver(from, to) if judge.has_held(from, to) => judge.release_link(from, to, 0),
            Step::DeliverSlowly(from, to) => judge.release_link(from, to, SLOW_DELIVERY_US),
            Step::DeliverAtTimer(from, to) => {
                if judge.nodes[to]
                    .alarm
                    .wake_us
                    .is_some_and(|us| us > judge.now_us)
                    && judge.now_us < self.since_us + RETRY_US
                {
                    return false;
                }
                judge.instruct(to, "slow_tick");
                judge.release_link(from, to, 0);
            }
            Step::Deliver(..) => return false,
            Step::PauseReader(node) => judge.instruct(node, "pause_reader"),
            Step::PauseBeforeSnapshot(node) => judge.instruct(node, "pause_before_snapshot"),
            Step::EndPause(node) => judge.instruct(node, "end_pause"),
            Step::TimeOut(node, condition) => return self.time_out(judge, node, condition),
            Step::RunTimers => judge.control.stops_clocks = false,
            Step::Restart(nodes) if self.is_new => {
                judge.begin(FaultKind::Kill, nodes.into(), judge.now_us + DOWN_US);
                for &node in nodes {
                    judge.nodes[node].disk.lose_unsynced();
                }
                return false;
            }
            Step::Restart(_) => return judge.is_ready(),
            Step::Send(node, request) => judge.send_once(SENDER, node, self.requests.key, request),
            Step::Try(node, request) => {
                judge.send_once(SENDER, node, self.requests.key, request);
                let attempts = &mut judge.clients[SENDER].attempts;
                (attempts.drops, attempts.is_scripted) = (u32::MAX, true);
                self.requests.unanswered = Some(SENDER);
            }
            Step::Retry(node) => {
                if let Some(place) = self
                    .requests
                    .unanswered
                    .filter(|&place| judge.clients[place].open.is_some())
                {
                    judge.resend(place, node);
                    judge.clients[place].wakes_at_us = u64::MAX;
                }
            }
            Step::ExcuseTerm(node) => judge.recorder.checker.excuse_term(node),
            Step::LagUntilSnapshot(follower, node) => {
                return self.write_until_snapshot(judge, node, Some(follower));
            }
            Step::Append(node, count) => return self.append(judge, node, count),
            Step::WriteUntilSnapshot(node) => return self.write_until_snapshot(judge, node, None),
            Step::NextClient => self.requests.client = (self.requests.client + 1) % SENDER,
            Step::Expect(Condition::CaughtUp) => return self.catch_up(judge),
            Step::Until(condition) | Step::Expect(condition) => {
                return self.holds(judge, condition);
            }
            Step::Forbid(condition) => return !self.holds(judge, condition),
            _ => unreachable!("`take` executes the other steps"),
        }
        true
    }

    fn time_out(&mut self, judge: &mut Judge, node: usize, condition: Condition) -> bool {
        let (now_us, is_complete) = (judge.now_us, self.holds(judge, condition));
        let (view, before) = (
            judge.recorder.checker.view(node),
            self.named.before[node].view,
        );
        let is_candidate = view.role == Role::Candidate;
        if view.role == Role::PreCandidate || is_candidate && view.term > before.term {
            self.named.asked_us.get_or_insert(now_us);
        }
        let refused_us = self
            .named
            .asked_us
            .map_or(self.since_us + UNREPORTED_US, |us| us + ELECTION_US);
        let control = &mut judge.control;
        control.chosen = (!is_complete).then_some(node);
        control.ages_voters = !is_complete && now_us >= refused_us;
        control.ends_election =
            is_candidate && view.term == before.term && condition == Condition::Campaigns(node);
        is_complete
    }

    fn append(&mut self, judge: &mut Judge, node: usize, count: u64) -> bool {
        let last = judge.recorder.checker.view(node).last;
        let appended = last.saturating_sub(self.named.before[node].view.last);
        if appended >= count
            || appended >= APPENDED_MIN && judge.now_us >= self.since_us + APPEND_US
        {
            return true;
        }
        let has_grown = self.named.written.is_some_and(|(_, before)| last > before);
        self.write_if(judge, node, has_grown);
        false
    }

    fn write_until_snapshot(
        &mut self,
        judge: &mut Judge,
        node: usize,
        lagging: Option<usize>,
    ) -> bool {
        let (view, before) = (
            judge.recorder.checker.view(node),
            self.named.before[node].view,
        );
        if view.snapshot > before.snapshot.max(before.last) {
            return true;
        }
        let is_answered = judge.clients[WRITER].attempts.is_answered;
        if let Some(follower) = lagging
            && is_answered
            && !judge.recorder.checker.has_end_of(follower, view)
        {
            judge.release_link(node, follower, 0);
        } else if view.last < before.last + ENTRIES_MAX {
            self.write_if(judge, node, is_answered);
        }
        false
    }

    /// Waits for `CaughtUp`. It makes further writes, because a new leader commits earlier entries only with its own.
    fn catch_up(&mut self, judge: &mut Judge) -> bool {
        if judge.now_us >= self.since_us + RETRY_US
            && let Some(leader) = judge.connected_leader()
        {
            self.write_if(judge, leader, false);
        }
        self.holds(judge, Condition::CaughtUp)
    }

    /// Sends a write if the last one is done, or is overdue.
    fn write_if(&mut self, judge: &mut Judge, node: usize, is_done: bool) {
        if is_done
            || self
                .named
                .written
                .is_none_or(|(at_us, _)| judge.now_us >= at_us + RETRY_US)
        {
            self.named.written = Some((judge.now_us, judge.recorder.checker.view(node).last));
            // Many unanswered writes to one key would make the linearizability check slow.
            let key = judge.ledger.new_key();
            judge.send_once(WRITER, node, key, Request::Write);
        }
    }
}
