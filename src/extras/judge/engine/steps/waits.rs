//! The steps of a script that wait for a leader, or for equal logs.

use super::Steps;
use crate::checks::raft::View;
use crate::data::failure::{
    Absent, Cause, Goal, Kind, Problem, ReignEnd, RoleInTerm, Seconds, Sign, Stall, Symptom,
};
use crate::data::run::{self, Role};
use crate::data::script::{LONG, Step};
use crate::data::stage::Stage;
use crate::engine::{Failure, Judge};

// These times are multiplied by the stretch.
/// The time for which all replicas must have followed a leader before it counts as settled. Until then, a
/// follower's timer may still fire after a fault, before the next heartbeat reaches it.
const SETTLED_US: u64 = 600_000;
/// If the logs are equal but the commit indices still differ after this long, the script makes a write. Some
/// leaders send their commit index only with entries.
const NUDGE_US: u64 = 700_000;

/// The wait for a stable leader ends early after this many terms. Timers that are never cancelled multiply, and
/// simulating their elections until the deadline would take minutes.
const TERMS_MAX: u64 = 300;

/// The state of the steps that wait.
#[derive(Debug, Default)]
pub(super) struct Progress {
    reign: Option<Reign>,
    /// The number of times during the step that the connected replicas stopped following a leader that they
    /// had all followed.
    breaks: usize,
    /// The highest term when the wait for a stable leader began.
    first_term: u64,
    /// The last of the `breaks`.
    last_break: Option<ReignEnd>,
    /// The commit index that all replicas must reach. It is kept across a `SendWrite` step.
    commit: Option<u64>,
    /// The time at which the wait began, if a `SendWrite` step has interrupted it.
    nudged_us: Option<u64>,
    /// The end of each replica's log.
    ends: Vec<LogEnd>,
    repair: Option<Repair>,
}

/// A leader that all connected replicas follow.
#[derive(Clone, Copy, Debug)]
struct Reign {
    leader: usize,
    term: u64,
    /// The time since which they have all followed it.
    since_us: u64,
}

/// The last entry of a replica's log.
#[derive(Clone, Copy, Debug, Default)]
struct LogEnd {
    index: u64,
    term: Option<u64>,
    /// The number of messages that the replica had received when its last entry last changed.
    received: u64,
}

/// The start of the repair of the `kept` replica's log.
#[derive(Debug)]
struct Repair {
    /// The leader's state.
    lead: View,
    /// The number of messages that the `kept` replica had sent.
    replies: u64,
}

impl Judge {
    /// True if the replicas can report their logs.
    pub(super) fn has_logs(&self) -> bool {
        self.settings.profile.fields.contains(&"log")
    }

    pub(super) fn connected(&self) -> impl Iterator<Item = usize> + Clone {
        (0..self.nodes.len()).filter(|&node| self.is_connected(node))
    }

    fn highest_term(&self) -> Option<u64> {
        let term = |node| self.recorder.checker.view(node).term;
        self.connected().map(term).max()
    }

    /// Returns the connected replica that reports being the leader in the highest term of any connected
    /// replica, if there is one.
    pub(super) fn connected_leader(&self) -> Option<usize> {
        let view = |node| self.recorder.checker.view(node);
        let term = self.highest_term()?;
        self.connected()
            .find(|&node| (view(node).role, view(node).term) == (Role::Leader, term))
    }

    fn describe_role(&self, node: usize) -> RoleInTerm {
        let View { role, term, .. } = self.recorder.checker.view(node);
        RoleInTerm {
            node: self.name(node).into(),
            role,
            term,
            is_polled: !self.settings.profile.reports_each_step,
        }
    }

    fn describe_roles(&self) -> Sign {
        Sign::Roles(
            self.connected()
                .map(|node| self.describe_role(node))
                .collect(),
        )
    }
}

impl Steps {
    /// Fails the run because a waiting step timed out. `goal` is what the connected replicas failed to reach,
    /// `sign` gives the evidence, and `cause` is the likely mistake.
    pub(super) fn fail_waiting(&self, judge: &mut Judge, goal: Goal, sign: Sign, cause: Cause) {
        judge.check_reports(true);
        let names = |is_connected: bool| {
            let nodes =
                (0..judge.nodes.len()).filter(|&node| judge.is_connected(node) == is_connected);
            nodes.map(|node| judge.name(node)).collect()
        };
        let wait = Seconds((judge.now_us - self.since_us) / 100_000 * 100_000);
        let since = Seconds(self.since_us);
        let mut failure = if let Some(fault) = judge.faults.active.first() {
            let absent = Absent(vec![(fault.kind, names(false))]);
            let step = run::Step::of(self.since_us, fault.nodes.first().copied(), &absent);
            let stall = Stall::Majority {
                majority: names(true),
                goal,
                wait,
                since,
                absent,
                sign,
            };
            Failure {
                steps: vec![step],
                ..Failure::of(Kind::Failover, Symptom::Stall(stall))
            }
        } else {
            let stall = Stall::Cluster {
                goal,
                wait,
                since,
                sign,
            };
            Failure::of(Kind::Silent, Symptom::Stall(stall))
        };
        failure.causes = vec![cause];
        judge.staged.failed_since_us = Some(self.since_us);
        judge.recorder.fail(None, judge.now_us, failure);
    }

    /// Stores the connected leader in `self.leader`, and returns true if there is one. If a fault had deposed
    /// the previous leader, also records how long the cluster was without a leader.
    pub(super) fn note_leader(&mut self, judge: &mut Judge) -> bool {
        let Some(leader) = judge.connected_leader() else {
            return false;
        };
        self.leader = leader;
        if let Some(deposed_us) = self.deposed_us.take() {
            let states = judge.recorder.run.states.iter().rev();
            let reign = states
                .filter(|state| state.node == leader)
                .take_while(|state| state.role == Role::Leader);
            let elected_us = reign.last().map_or(judge.now_us, |state| state.at_us);
            if elected_us > deposed_us {
                judge
                    .staged
                    .measures
                    .leaderless_ms
                    .add((elected_us - deposed_us) / 1_000, 1);
            }
        }
        true
    }

    pub(super) fn await_leader(&mut self, judge: &mut Judge) -> bool {
        if judge.nodes.iter().any(|node| node.init.is_some()) {
            self.since_us = judge.now_us;
            return false;
        }
        let has_leader = self.note_leader(judge);
        if !has_leader && judge.now_us >= self.since_us + judge.settings.wait_us {
            self.fail_waiting(judge, Goal::Leader, judge.describe_roles(), Cause::NoLeader);
        }
        has_leader
    }

    pub(super) fn keep_leader(&mut self, judge: &mut Judge, for_us: u64) -> bool {
        let highest_term = judge.highest_term().unwrap_or(0);
        if self.is_new {
            self.wait = Progress {
                first_term: highest_term,
                ..Progress::default()
            };
        }
        let (now_us, checker) = (judge.now_us, &judge.recorder.checker);
        let stray = |leader: usize, term: u64| {
            judge.connected().find(|&node| {
                let view = checker.view(node);
                view.term != term
                    || view.role == Role::Candidate
                    || (view.role == Role::Leader) != (node == leader)
            })
        };
        if let Some(Reign {
            leader,
            term,
            since_us,
        }) = self.wait.reign
        {
            let Some(node) = stray(leader, term) else {
                return now_us >= since_us + for_us;
            };
            let end = ReignEnd {
                leader: judge.name(leader).into(),
                term,
                since: Seconds(since_us),
                at: Seconds(now_us),
                stray: judge.describe_role(node),
            };
            // Only lock-step runs fail when a settled leader is deposed. In real time, a busy machine may
            // delay any single heartbeat, and so may a call that blocks.
            let has_heard =
                |other: usize| other == leader || judge.nodes[other].news_us >= since_us;
            let is_settled = now_us >= since_us + SETTLED_US * judge.settings.stretch
                && judge.connected().all(has_heard);
            if judge.is_lock_step() && judge.settings.profile.never_blocks && is_settled {
                let mut failure = Failure::of(Kind::Silent, Symptom::Stall(Stall::Deposed(end)));
                failure.causes = vec![Cause::UnstableLeader];
                judge.recorder.fail(Some(node), now_us, failure);
                return false;
            }
            self.wait.breaks += 1;
            self.wait.last_break = Some(end);
        }
        let leader = judge
            .connected_leader()
            .map(|leader| (leader, checker.view(leader).term));
        let followed = leader.filter(|&(leader, term)| stray(leader, term).is_none());
        self.wait.reign = followed.map(|(leader, term)| Reign {
            leader,
            term,
            since_us: now_us,
        });
        // Terms need not rise one by one, so a high term alone is no storm.
        let is_storm =
            self.wait.breaks >= 2 && highest_term.saturating_sub(self.wait.first_term) > TERMS_MAX;
        if followed.is_none() && (is_storm || now_us >= self.since_us + judge.settings.wait_us) {
            let count = self.wait.breaks;
            let (goal, sign, cause) = match (self.wait.last_break.clone(), leader) {
                (Some(last), _) if count >= 2 => (
                    Goal::StableLeader,
                    Sign::Deposed { count, last },
                    Cause::UnstableLeader,
                ),
                (_, Some(_)) => (
                    Goal::Agreement,
                    judge.describe_roles(),
                    Cause::DoesNotFollow,
                ),
                (_, None) => (Goal::Leader, judge.describe_roles(), Cause::NoLeader),
            };
            self.fail_waiting(judge, goal, sign, cause);
        }
        false
    }

    /// Waits until all connected replicas have the leader's log and commit index, and fails the run if that
    /// takes too long. A follower may keep further entries from an earlier term, since only a new entry
    /// overwrites them.
    ///
    /// Returns true once the step is complete. If only the commit indices lag, the step also completes after
    /// a while, and queues a `SendWrite` and another `AwaitEqualLogs`. Polled states have no logs, so with them the
    /// step only waits for a leader and for a fixed time.
    pub(super) fn await_equal_logs(&mut self, judge: &mut Judge, is_measured: bool) -> bool {
        if !judge.has_logs() {
            return self.await_leader(judge)
                && judge.now_us >= self.since_us + NUDGE_US * judge.settings.stretch;
        }
        if self.is_new {
            self.wait.ends = vec![LogEnd::default(); judge.nodes.len()];
        }
        let wait_us = judge.settings.wait_us;
        let passed_us = judge.now_us - self.wait.nudged_us.unwrap_or(self.since_us);
        if !self.note_leader(judge) {
            if judge.now_us >= self.since_us + 2 * wait_us {
                self.fail_waiting(
                    judge,
                    Goal::StableLeader,
                    judge.describe_roles(),
                    Cause::UnstableLeader,
                );
            }
            return false;
        }
        if is_measured {
            self.measure_repair(judge);
        }
        let checker = &judge.recorder.checker;
        let lead = checker.view(self.leader);
        let commit = *self.wait.commit.get_or_insert(lead.commit);
        for (node, end) in self.wait.ends.iter_mut().enumerate() {
            let view = checker.view(node);
            if self.is_new || (end.index, end.term) != (view.last, view.last_term) {
                *end = LogEnd {
                    index: view.last,
                    term: view.last_term,
                    received: judge.nodes[node].received,
                };
            }
        }
        let behind = judge
            .connected()
            .find(|&node| !checker.has_end_of(node, lead));
        let unaware = judge
            .connected()
            .find(|&node| checker.view(node).commit < commit);
        if let Some(node) = behind {
            if passed_us >= wait_us {
                self.judge_repair(judge, node, passed_us);
            }
        } else if let Some(node) = unaware {
            if passed_us >= 2 * wait_us {
                let problem = Problem::CommitBehind {
                    own: checker.view(node).commit,
                    at: Seconds(judge.now_us),
                    commit,
                    wait: Seconds(2 * wait_us),
                };
                judge.blame(Kind::Silent, node, problem, Cause::CommitNotLearned);
            } else if judge.now_us >= self.since_us + NUDGE_US * judge.settings.stretch {
                self.wait.nudged_us.get_or_insert(self.since_us);
                for step in [Step::AwaitEqualLogs, Step::SendWrite] {
                    self.steps.insert(1, step);
                }
                return true;
            }
        } else if !judge.connected().any(|node| judge.is_log_long(node)) {
            self.wait = Progress::default();
            return true;
        }
        false
    }

    /// Measures the round trips of a log repair: counts the messages that the `kept` replica sends until it
    /// has the log that the leader had when the step began.
    fn measure_repair(&mut self, judge: &mut Judge) {
        let Some(kept) = self.kept else {
            return;
        };
        let (checker, replies) = (&judge.recorder.checker, judge.nodes[kept].sent_total);
        let lead = checker.view(self.leader);
        if self.is_new {
            // A replica that refused the writes, or put them into few entries, has no long log to repair.
            let own = checker.view(kept);
            let is_long = own.last >= own.commit + LONG / 2 && !checker.has_end_of(kept, lead);
            self.wait.repair = is_long.then_some(Repair { lead, replies });
        }
        if let Some(start) = self
            .wait
            .repair
            .take_if(|start| start.lead.term != lead.term || checker.has_end_of(kept, start.lead))
            && start.lead.term == lead.term
        {
            judge
                .staged
                .measures
                .repair_trips
                .add((replies - start.replies).max(1), 1);
        }
    }

    /// Fails the run because `node` still lacks entries. If the leader may still be searching backwards for
    /// the matching entry, the wait is extended instead, and the run finally becomes undecided.
    fn judge_repair(&self, judge: &mut Judge, node: usize, passed_us: u64) {
        judge.check_reports(true);
        let (lead, own) = (
            judge.recorder.checker.view(self.leader),
            judge.recorder.checker.view(node),
        );
        // A leader that steps back one entry per round trip is slow, but correct. No repair needs more round
        // trips than the leader's log has entries.
        let received = judge.nodes[node].received - self.wait.ends[node].received;
        let is_contacted = judge.nodes[node].news_us + judge.settings.wait_us / 2 > judge.now_us;
        if is_contacted && received <= lead.last + 10 || judge.is_repairing() {
            return judge.extend_wait(passed_us);
        }
        let end = |view: View| crate::data::failure::LogEnd {
            term: view.last_term,
            index: view.last,
        };
        let needs_snapshot = own.commit < lead.snapshot;
        let problem = Problem::LogBehind {
            leader: judge.name(self.leader).into(),
            wait: Seconds(passed_us / 100_000 * 100_000),
            end: end(own),
            leader_end: end(lead),
            snapshot: needs_snapshot.then_some(lead.snapshot),
        };
        let cause = match judge.settings.stage {
            Some(Stage::Replication) => Cause::EntriesNotSent,
            Some(Stage::Snapshots) if needs_snapshot => Cause::SnapshotNotSent,
            Some(Stage::Snapshots) if lead.snapshot > 0 => Cause::SnapshotUnanswered,
            _ => Cause::LogNotRepaired,
        };
        judge.blame(Kind::Silent, node, problem, cause);
    }
}
