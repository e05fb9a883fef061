//! The steps of a script that wait for a leader, or for equal logs.

use super::stage_scripts::LONG;
use super::{Step, Steps};
use crate::engine::{Failure, Judge, Phase};
use crate::raft::View;
use crate::run::{self, FaultKind, Role};
use crate::stages::Stage;
use crate::{listed, seconds};

// These times are multiplied by the stretch.
/// The time for which all replicas must have followed a leader before it counts as settled. Until then, a
/// follower's timer may still fire after a fault, before the next heartbeat reaches it.
const SETTLED_US: u64 = 600_000;
/// If the logs are equal but the commit indices still differ after this long, the script makes a write. Some
/// leaders send their commit index only with entries.
const NUDGE_US: u64 = 700_000;

/// The wait for equal logs is extended to this many times [`Settings::wait_us`](crate::Settings::wait_us) at most.
const EXTENSION_MAX: u64 = 6;

const CHECK_ELECT: &str = "A follower or candidate that hears no leader for its election timeout starts an election in the next term. Draw that timeout at random each time. The votes of a majority are enough, counting the candidate's own. Raft paper, §5.2";
const CHECK_STAY: &str = "A leader sends heartbeats to all others, several times within the shortest election timeout, and starts no election itself. A follower restarts its election timer on each heartbeat of the current term, and a candidate becomes a follower then. Raft paper, §5.2";
const CHECK_FOLLOW: &str = "Every message has its sender's term. A replica that sees a higher term adopts it and becomes a follower, even if it leads. A candidate becomes a follower on a heartbeat of its own term. Raft paper, §5.1 and §5.2";
const CHECK_SEND: &str = "A leader sends its entries to every follower, also after a majority has them. Keep a nextIndex for each follower, and send the entries from there on with every heartbeat. Raft paper, §5.3";
const CHECK_REPAIR: &str = "A follower rejects entries unless its log has the entry before them, with the same term. The leader then lowers that follower's nextIndex and tries again, even if no new request arrives. The follower removes an entry that conflicts, and all after it. Raft paper, §5.3";
const CHECK_INSTALL: &str = "If a follower needs entries that are only in the leader's snapshot, send it the snapshot. The follower replaces its state machine with it, and replies. The leader then sets matchIndex and nextIndex by the snapshot's last index, and sends the later entries. If no reply comes, it sends the snapshot again, since it may be lost. Raft paper, §7";
const CHECK_CONFIRM: &str = "A follower replies to every snapshot, even if it has those entries and installs nothing. Without a reply, the leader keeps sending that snapshot instead of the later entries. Check also that the leader lowers nextIndex after a rejection, and that the follower removes an entry that conflicts, and all after it. Raft paper, §5.3 and §7";
const CHECK_LEARN: &str = "Send the leader's commit index in every AppendEntries, also in heartbeats. A follower raises its own to that, but not beyond the last entry that the message confirms, and applies the entries. Raft paper, Figure 2";
const SLOW_REPAIR: &str = "This run is undecided: the leader may still have been repairing a follower's log when the time ran out. Let it retry at once after a rejection, or skip a whole term at a time (Raft paper, §5.3), or raise --wait.";

/// The state of the steps that wait.
#[derive(Debug, Default)]
pub(super) struct Progress {
    reign: Option<Reign>,
    /// The number of times during the step that the connected replicas stopped following a leader that they
    /// had all followed.
    breaks: usize,
    /// A description of the last of the `breaks`.
    last_break: String,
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
    fn connected(&self) -> impl Iterator<Item = usize> + Clone {
        (0..self.nodes.len()).filter(|&node| self.is_connected(node))
    }

    /// Returns the connected replica that reports being the leader in the highest term of any connected
    /// replica, if there is one.
    pub(super) fn connected_leader(&self) -> Option<usize> {
        let view = |node| self.recorder.checker.view(node);
        let term = self.connected().map(|node| view(node).term).max()?;
        self.connected()
            .find(|&node| (view(node).role, view(node).term) == (Role::Leader, term))
    }

    /// Returns a replica's role and term in words.
    fn describe_role(&self, node: usize) -> String {
        let view = self.recorder.checker.view(node);
        let role = match view.role {
            Role::Leader => "the leader",
            _ if self.settings.is_sampled => "not the leader",
            Role::Candidate => "a candidate",
            Role::PreCandidate => "a pre-candidate",
            Role::Follower | Role::Unknown => "a follower",
        };
        format!("{} was {role} in term {}", self.name(node), view.term)
    }

    fn describe_roles(&self) -> String {
        let all: Vec<String> = self
            .connected()
            .map(|node| self.describe_role(node))
            .collect();
        format!(
            "in the end, {}",
            listed(&all.iter().map(String::as_str).collect::<Vec<_>>())
        )
    }
}

impl Steps {
    /// Fails the run because a waiting step timed out. `did` says what the connected replicas failed to do,
    /// such as "elected no leader", `sign` gives the evidence, and `check` is the advice.
    pub(super) fn fail_waiting(
        &self,
        judge: &mut Judge,
        did: &str,
        sign: &str,
        check: &'static str,
    ) {
        judge.check_reports(true);
        let names = |is_connected: bool| {
            let nodes =
                (0..judge.nodes.len()).filter(|&node| judge.is_connected(node) == is_connected);
            listed(&nodes.map(|node| judge.name(node)).collect::<Vec<_>>())
        };
        let wait = seconds((judge.now_us - self.since_us) / 100_000 * 100_000);
        let time = format!("for {wait} from {} on", seconds(self.since_us));
        let mut failure = if let Some(fault) = judge.faults.first() {
            let verb = if fault.nodes.len() == 1 {
                "was"
            } else {
                "were"
            };
            let harm = if fault.kind == FaultKind::Kill {
                "killed"
            } else {
                "cut off"
            };
            let state = format!("{} {verb} {harm}", names(false));
            let what = format!(
                "{} {did} {time}, while {state}, though they are a majority and could reach each other: {sign}",
                names(true)
            );
            Failure {
                steps: vec![run::Step::new(
                    self.since_us,
                    fault.nodes.first().copied(),
                    state.clone(),
                )],
                ..Failure::new(
                    "failover",
                    format!("The majority {did} while {state}"),
                    what,
                )
            }
        } else {
            let what =
                format!("the cluster {did} {time}, though there was no fault in that time: {sign}");
            Failure::new("silent", format!("The cluster {did}"), what)
        };
        failure.check = Some(check);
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
            self.fail_waiting(
                judge,
                "elected no leader",
                &judge.describe_roles(),
                CHECK_ELECT,
            );
        }
        has_leader
    }

    pub(super) fn keep_leader(&mut self, judge: &mut Judge, for_us: u64) -> bool {
        if self.is_new {
            self.wait = Progress::default();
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
            let (name, role) = (judge.name(leader), judge.describe_role(node));
            let end = format!(
                "{name} had led term {term} since {}, but at {} {role}",
                seconds(since_us),
                seconds(now_us)
            );
            // Only lock-step runs fail when a settled leader is deposed. In real time, a busy machine may
            // delay any single heartbeat.
            let has_heard =
                |other: usize| other == leader || judge.nodes[other].news_us >= since_us;
            let is_settled = now_us >= since_us + SETTLED_US * judge.settings.stretch
                && judge.connected().all(has_heard);
            if judge.is_lock_step() && is_settled {
                let title = format!("{name} did not stay the leader");
                let what = format!("{end}, though no message between them was lost or late");
                let mut failure = Failure::new("silent", title, what);
                failure.check = Some(CHECK_STAY);
                judge.recorder.fail(Some(node), now_us, failure);
                return false;
            }
            self.wait.breaks += 1;
            self.wait.last_break = end;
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
        if followed.is_none() && now_us >= self.since_us + judge.settings.wait_us {
            let (did, sign, check) = match (self.wait.breaks, leader) {
                (count @ 2.., _) => (
                    "kept no leader",
                    format!("{count} leaders were deposed; {}", self.wait.last_break),
                    CHECK_STAY,
                ),
                (_, Some(_)) => (
                    "did not agree on its leader",
                    judge.describe_roles(),
                    CHECK_FOLLOW,
                ),
                (_, None) => ("elected no leader", judge.describe_roles(), CHECK_ELECT),
            };
            self.fail_waiting(judge, did, &sign, check);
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
        if judge.settings.is_sampled {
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
                self.fail_waiting(judge, "kept no leader", &judge.describe_roles(), CHECK_STAY);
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
                let did = format!(
                    "still had commit index {} at {}, though it had the whole log, and entry {commit} had been committed for {} without a fault",
                    checker.view(node).commit,
                    seconds(judge.now_us),
                    seconds(2 * wait_us)
                );
                judge.blame(
                    "silent",
                    node,
                    "does not learn what is committed",
                    &did,
                    CHECK_LEARN,
                );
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
        if is_contacted && received <= lead.last + 10 {
            if passed_us >= EXTENSION_MAX * judge.settings.wait_us {
                judge.recorder.run.undecided = true;
                judge.recorder.run.note(SLOW_REPAIR);
                judge.enter(Phase::Over);
            }
            return;
        }
        let end = |view: View| match view.last_term {
            _ if view.last == 0 => "is empty".into(),
            Some(term) => format!("ends with entry {} from term {term}", view.last),
            None => format!("ends with entry {}", view.last),
        };
        let needs_snapshot = own.commit < lead.snapshot;
        let snapshot = if needs_snapshot {
            format!(", and its snapshot with entry {}", lead.snapshot)
        } else {
            String::new()
        };
        let did = format!(
            "has not caught up with the leader {} in {}, though they could reach each other: its log {}, while the leader's {}{snapshot}",
            judge.name(self.leader),
            seconds(passed_us / 100_000 * 100_000),
            end(own),
            end(lead)
        );
        let check = match judge.settings.stage {
            Some(Stage::Replication) => CHECK_SEND,
            Some(Stage::Snapshots) if needs_snapshot => CHECK_INSTALL,
            Some(Stage::Snapshots) if lead.snapshot > 0 => CHECK_CONFIRM,
            _ => CHECK_REPAIR,
        };
        judge.blame("silent", node, "does not catch up", &did, check);
    }
}
