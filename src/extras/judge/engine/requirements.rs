//! The tests of [`Required`](crate::Required). They follow the random faults, once the cluster has
//! recovered.
//!
//! A random fault ends after a few seconds, so a cluster that never fails over only looks slow. A test of
//! failover lasts until the majority acknowledges a write, or until [`Settings::wait_us`] has passed. Each
//! replica is hit by at least one such test. Finally, if durability is required, all replicas are killed at
//! once, and the clients' reads show whether the data has survived.

use raftarium_raft::rng::Pcg32;

use super::clients::Directed;
use super::faults::index;
use super::{Failure, Judge, Phase, Settings};
use crate::data::failure::{Absent, Cause, Kind, Seconds, Stall, Symptom};
use crate::data::run::{FaultKind, Step};

/// A test lasts at least this long, so that the replicas that are out fall behind.
const FAILOVER_US_MIN: u64 = 300_000;
/// The time for which all replicas are down.
const BLACKOUT_US: u64 = 100_000;

/// The maximum number of keys that are read back after all replicas were killed, before clients write again.
const KEYS_READ_MAX: usize = 16;

/// The tests that a run still has to make.
#[derive(Debug)]
pub(super) struct Requirements {
    rng: Pcg32,
    /// The replicas that a test of failover still has to hit.
    spared: Vec<usize>,
    is_blackout_due: bool,
    /// The time at which all replicas were killed.
    blackout_us: u64,
    /// The keys that have not been read since all replicas were killed. Writing to one of them first would
    /// hide a loss of data.
    unread: Vec<u32>,
    /// True if the next test begins without waiting for an acknowledged write, so that the replicas which
    /// the previous test hit may not have caught up.
    is_hasty: bool,
    current: Option<FailoverWait>,
    /// True if any test has hit the leader.
    hits_leader: bool,
}

/// A time in which the judge waits for a majority to serve.
#[derive(Debug)]
struct FailoverWait {
    /// The replicas that are cut off, paused or killed.
    out: Vec<usize>,
    since_us: u64,
    /// True if the leader seemed to be in `out`.
    is_leader_out: bool,
}

impl Requirements {
    pub(super) fn new(settings: &Settings) -> Self {
        let has_failover = settings.required.failover && settings.nodes > 2;
        Self {
            rng: Pcg32::fork(settings.seed, "judge: trials", 0),
            spared: (0..settings.nodes).filter(|_| has_failover).collect(),
            is_blackout_due: settings.required.durability,
            blackout_us: 0,
            unread: Vec::new(),
            is_hasty: false,
            current: None,
            hits_leader: false,
        }
    }

    /// Records a definite answer for a key. If the request was made after all replicas were killed, the key
    /// no longer needs to be read back.
    pub(super) fn note_answer(&mut self, key: u32, called_us: u64) {
        if called_us > self.blackout_us {
            self.unread.retain(|&unread| unread != key);
        }
    }
}

impl Judge {
    /// Goes on to the next test, or towards the end of the run if there is none.
    pub(super) fn next_requirement(&mut self) {
        self.enter(match self.phases.current {
            _ if !self.requirements.spared.is_empty() || self.requirements.is_blackout_due => {
                Phase::RequirementDue
            }
            Phase::Recovering => Phase::Whole,
            _ => Phase::Over,
        });
    }

    /// Begins the test that is due. This happens before any delivery, so that no replica is killed within a step.
    pub(super) fn begin_requirement(&mut self) {
        if self.phases.current != Phase::RequirementDue {
            return;
        }
        if self.requirements.spared.is_empty() {
            let all = (0..self.nodes.len()).collect();
            self.begin(FaultKind::Kill, all, self.now_us + BLACKOUT_US);
            (
                self.requirements.is_blackout_due,
                self.requirements.is_hasty,
            ) = (false, true);
            self.requirements.blackout_us = self.now_us;
            let written =
                (0..self.settings.keys).filter(|&key| self.ledger.known[key as usize].is_some());
            self.requirements.unread = written.take(KEYS_READ_MAX).collect();
            self.enter(Phase::Recovering);
        } else {
            self.begin_failover();
            self.enter(Phase::Failover);
        }
    }

    /// True if the cluster has recovered from the previous test, so that the next may begin. All replicas
    /// must be running without faults, and unless `is_hasty` is set, a write must have been acknowledged
    /// since.
    pub(super) fn has_recovered(&self) -> bool {
        // Wait at most half of the timeout for all keys to be read back, because some leaders answer no read
        // until they have committed a write.
        let has_read = self.requirements.unread.is_empty()
            || self.now_us >= self.phases.since_us + self.settings.wait_us / 2;
        has_read
            && self.faults.active.is_empty()
            && self.is_ready()
            && (self.requirements.is_hasty || self.phases.progress.written > 0)
    }

    fn begin_failover(&mut self) {
        let (leader, allowed) = (self.leader(), self.settings.allowed);
        let Requirements {
            rng,
            spared,
            hits_leader,
            ..
        } = &mut self.requirements;
        let size = 1 + index(rng, (self.nodes.len() - 1) / 2);
        let mut out = Vec::new();
        while out.len() < size && !spared.is_empty() {
            let any = index(rng, spared.len());
            let leader = spared.iter().position(|&node| node == leader);
            out.push(spared.remove(leader.filter(|_| rng.below(2) == 0).unwrap_or(any)));
        }
        // If every replica happened to be a follower when its test came, add one more test for the current
        // leader.
        if spared.is_empty() && !*hits_leader && !out.contains(&leader) {
            spared.push(leader);
        }
        let choice = rng.below(3);
        self.requirements.is_hasty = rng.below(2) == 0;
        let kind = match choice {
            0 if out.iter().all(|&node| self.may_kill(node)) => FaultKind::Kill,
            1 if allowed.pause => FaultKind::Pause,
            _ => FaultKind::Cut,
        };
        self.requirements.hits_leader |= out.contains(&leader);
        self.require_service(out.clone(), out.contains(&leader));
        self.begin(kind, out, u64::MAX);
    }

    /// Returns the request that a test chooses for a client, if any. After the blackout, clients read each
    /// key. During a test of failover, every second client only writes, and asks the replicas of the
    /// majority in turn.
    pub(super) fn direct_in_requirement(&self, place: usize, turn: u64) -> Option<Directed> {
        let unread = &self.requirements.unread;
        if self.phases.current == Phase::Recovering && !unread.is_empty() {
            return Some(Directed {
                node: self.other_than(&[], turn),
                key: Some(unread[place % unread.len()]),
                writes: false,
            });
        }
        let test = self
            .requirements
            .current
            .as_ref()
            .filter(|_| place.is_multiple_of(2))?;
        Some(Directed {
            node: self.other_than(&test.out, turn),
            key: None,
            writes: true,
        })
    }

    /// If failover is required, starts a test in which the replicas that are not in `out` must acknowledge a
    /// write.
    pub(super) fn require_service(&mut self, mut out: Vec<usize>, is_leader_out: bool) {
        if self.settings.required.failover {
            out.sort_unstable();
            self.phases.progress.late = 0;
            self.requirements.current = Some(FailoverWait {
                out,
                since_us: self.now_us,
                is_leader_out,
            });
        }
    }

    /// True if no failover test is in progress, so that the judge is not waiting for a majority to
    /// acknowledge a write.
    pub(super) fn is_failover_done(&self) -> bool {
        self.requirements.current.is_none()
    }

    /// Ends the current failover test once the majority has acknowledged a write and `FAILOVER_US_MIN` has
    /// passed. Fails the run on a timeout. The timeout is extended while the leader is repairing a log, and
    /// if the extension runs out too, the run is undecided.
    pub(super) fn judge_failover(&mut self) {
        let Some(test) = &self.requirements.current else {
            return;
        };
        let (since_us, passed_us) = (test.since_us, self.now_us - test.since_us);
        if self.seen.outages.is_served() {
            self.requirements
                .current
                .take_if(|_| passed_us >= FAILOVER_US_MIN);
            return;
        }
        if self.has_waited(since_us)
            && let Some(test) = &self.requirements.current
        {
            let failure = self.failover_failure(test);
            if !self.excuse_late_writes() {
                self.recorder.fail(None, self.now_us, failure);
            }
        }
    }

    fn failover_failure(&self, test: &FailoverWait) -> Failure {
        let names = |nodes: &[usize]| nodes.iter().map(|&node| self.name(node)).collect();
        let kinds = [FaultKind::Kill, FaultKind::Pause, FaultKind::Cut];
        let groups = kinds.into_iter().filter_map(|kind| {
            let faults = self.faults.active.iter().filter(|fault| fault.kind == kind);
            let mut nodes: Vec<usize> = faults.flat_map(|fault| fault.nodes.clone()).collect();
            nodes.sort_unstable();
            (!nodes.is_empty()).then(|| (kind, names(&nodes)))
        });
        let absent = Absent(groups.collect());
        let majority: Vec<usize> = (0..self.nodes.len())
            .filter(|node| !test.out.contains(node))
            .collect();
        let steps = vec![Step::of(test.since_us, test.out.first().copied(), &absent)];
        let stall = Stall::NoFailover {
            majority: names(&majority),
            wait: Seconds((self.now_us - test.since_us) / 100_000 * 100_000),
            since: Seconds(test.since_us),
            absent,
        };
        Failure {
            steps,
            causes: vec![if test.is_leader_out {
                Cause::NoFailover
            } else {
                Cause::WaitsForAll
            }],
            ..Failure::of(Kind::Failover, Symptom::Stall(stall))
        }
    }
}
