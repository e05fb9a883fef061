//! One leader after another is cut off, as in Figure 8 of the Raft paper.
//!
//! Each [`Round`] waits for a new leader. The leader reaches only some followers, perhaps none, and gets a few requests.
//! After a few messages it is cut off or killed, and an earlier leader is reconnected. So logs diverge, and a replica
//! with uncommitted entries from an old term often leads again.
//!
//! With `holds`, a round may take a candidate in place of a leader, and the replies to either are held back. They arrive
//! when that replica is next a candidate or the leader, in a later term.
//!
//! If failover is required, the majority that the last round leaves must serve. Its logs differ more than in any
//! other test of failover.

use std::collections::VecDeque;

use raftarium_raft::rng::Pcg32;

use super::rounds::{self, Round};
use crate::data::run::{FaultKind, Role};
use crate::engine::Judge;
use crate::engine::clients::Directed;
use crate::engine::faults::{BRIDGE, index};
use crate::engine::roles::RoleInTerm;

// These times are multiplied by the stretch.
/// The cluster has this long to recover from earlier faults.
const CALM_US: u64 = 200_000;
/// If no new leader is recognised for this long, the round treats the replica that sends the most messages as
/// the leader.
const ELECTION_US_MAX: u64 = 1_200_000;
/// A leader is cut off after this long, even if it has not yet sent all the messages that the round allows
/// it.
const REIGN_US_MAX: u64 = 250_000;
/// After the last round, its faults stay in effect for at least this long.
const AFTERMATH_US: u64 = 400_000;

/// Most replies arrive within this time.
const REPLY_US: u64 = 10_000;
/// The maximum number of elections that a round disrupts so that its preferred candidate can win.
const SPOILED_MAX: u32 = 8;

#[derive(Clone, Copy, Debug)]
enum Stage {
    Calm,
    /// The round waits for its leader or candidate.
    Watching {
        spoiled: u32,
    },
    /// The round's leader or candidate, `node`, reaches only some replicas. It is cut off after it has sent
    /// them `messages` more messages.
    Narrowed {
        node: usize,
        messages: usize,
    },
    Aftermath,
}

/// The state of the script.
#[derive(Debug)]
pub(in crate::engine) struct Figure8 {
    pub(super) wakes_at_us: u64,
    rng: Pcg32,
    stage: Stage,
    round: Round,
    later: VecDeque<Round>,
    /// The replicas that are cut off or killed, in the order in which that happened. They are a minority.
    out: Vec<usize>,
    /// The followers that the round's leader or candidate can still reach.
    reached: Vec<usize>,
    /// The replica that each round so far has hit.
    hit: Vec<Hit>,
    /// For each replica, the role and term that it had when messages to it were held back.
    held: Vec<Option<RoleInTerm>>,
    /// The key of the last acknowledged write.
    last_key: Option<u32>,
}

/// A replica that a round has hit, with its role and term at that time.
#[derive(Debug, PartialEq, Eq)]
struct Hit {
    node: usize,
    seen: RoleInTerm,
}

impl Figure8 {
    pub(super) fn new(judge: &Judge, mut rng: Pcg32, holds: bool) -> Self {
        let mut later = rounds::draw(&mut rng, judge.nodes.len(), holds);
        Self {
            wakes_at_us: judge.now_us + CALM_US * judge.settings.stretch,
            rng,
            stage: Stage::Calm,
            round: later.pop_front().unwrap_or_default(),
            later,
            out: Vec::new(),
            reached: Vec::new(),
            hit: Vec::new(),
            held: vec![None; judge.nodes.len()],
            last_key: None,
        }
    }

    /// True once the last round is over. Its faults remain, but the script no longer disturbs the majority.
    pub(super) fn is_in_aftermath(&self) -> bool {
        matches!(self.stage, Stage::Aftermath)
    }

    /// Advances to the script's next phase. Returns false after the last.
    pub(super) fn wake(&mut self, judge: &mut Judge) -> bool {
        match self.stage {
            Stage::Calm => self.narrow(judge, judge.leader()),
            Stage::Watching { .. } => {
                // No new leader was recognised in time. Such rounds are slow and find few bugs, so drop half
                // of the remaining rounds.
                self.later.truncate(self.later.len() / 2);
                let connected = (0..judge.nodes.len()).filter(|node| !self.out.contains(node));
                let busiest = connected.max_by_key(|&node| judge.nodes[node].sent);
                self.narrow(judge, busiest.unwrap_or(0));
            }
            Stage::Narrowed { node, .. } => {
                let kills = self.round.kills && judge.may_kill(node);
                self.take_out(
                    judge,
                    node,
                    if kills {
                        FaultKind::Kill
                    } else {
                        FaultKind::Cut
                    },
                );
            }
            Stage::Aftermath if judge.is_failover_done() => return false,
            Stage::Aftermath => self.wakes_at_us = judge.now_us + REPLY_US,
        }
        true
    }

    /// Advances the script when one replica sends a message to another. The message may reveal the round's
    /// new leader or candidate, or use up one of the messages that it may send before it is cut off.
    pub(super) fn watch(&mut self, judge: &mut Judge, from: usize, to: usize) {
        let seen = judge.seen.roles.of(from);
        let is_again = |then: &mut RoleInTerm| then.role == seen.role && then.term < seen.term;
        if self.held[from].take_if(is_again).is_some() {
            judge.release_held(from, 0);
        }
        let hit = Hit { node: from, seen };
        let is_new = !self.out.contains(&from) && !self.hit.contains(&hit);
        if let Stage::Watching { spoiled } = self.stage
            && is_new
        {
            let has_rival = self.favourite().is_some_and(|favourite| favourite != from);
            match seen.role {
                Role::Leader => self.narrow(judge, from),
                Role::Candidate if self.round.takes_candidate => self.narrow(judge, from),
                Role::Candidate
                    if has_rival && spoiled < SPOILED_MAX && !judge.faults.is_mute(from) =>
                {
                    judge.begin(FaultKind::Mute, vec![from], judge.now_us + REPLY_US);
                    self.stage = Stage::Watching {
                        spoiled: spoiled + 1,
                    };
                    self.wakes_at_us = judge.now_us + ELECTION_US_MAX * judge.settings.stretch;
                }
                _ => {}
            }
        }
        if let Stage::Narrowed { node, messages } = &mut self.stage
            && *node == from
            && self.reached.contains(&to)
            && *messages > 0
        {
            *messages -= 1;
            if *messages == 0 {
                let reply_us = REPLY_US + judge.settings.latency_us;
                self.wakes_at_us = judge.now_us
                    + if self.round.hears_replies {
                        reply_us
                    } else {
                        0
                    };
            }
        }
    }

    /// Notes an acknowledged write, and cuts the leader off if the round asks for that. The leader then can't
    /// inform its followers of the commit.
    pub(super) fn note_write(&mut self, judge: &mut Judge, key: u32) {
        self.last_key = Some(key);
        if let Stage::Narrowed { node, .. } = self.stage
            && self.round.ends_with_acknowledgement
        {
            self.take_out(judge, node, FaultKind::Cut);
        }
    }

    /// If the current round allows no writes, returns a read from a connected replica to replace the client's
    /// own request.
    pub(super) fn direct(&self, judge: &Judge, turn: u64) -> Option<Directed> {
        (self.round.writes == 0 && !self.is_in_aftermath()).then(|| Directed {
            node: judge.other_than(&self.out, turn),
            key: None,
            writes: false,
        })
    }

    /// Returns the replica that this round wants to see elected, if it favours one: the first replica that an
    /// earlier round hit and that is connected again.
    fn favourite(&self) -> Option<usize> {
        let mut earlier = self.hit.iter().map(|hit| hit.node);
        earlier.find(|node| self.round.favours_earlier_leader && !self.out.contains(node))
    }

    /// Begins a round for this leader or candidate: limits the replicas that it can reach, perhaps holds back
    /// their replies, and sends a leader a few client requests.
    fn narrow(&mut self, judge: &mut Judge, node: usize) {
        let (round, seen) = (self.round, judge.seen.roles.of(node));
        let is_candidate = seen.role == Role::Candidate;
        self.hit.push(Hit { node, seen });
        let mut peers: Vec<usize> = (0..judge.nodes.len())
            .filter(|&peer| peer != node && !self.out.contains(&peer))
            .collect();
        self.reached.clear();
        if round.repairs_earlier_leader && !self.out.is_empty() {
            self.reached.push(self.out.remove(0));
            judge.faults.heal_node(self.reached[0], judge.now_us);
        }
        while (is_candidate || self.reached.len() < round.reach) && !peers.is_empty() {
            self.reached
                .push(peers.swap_remove(index(&mut self.rng, peers.len())));
        }
        if !peers.is_empty() {
            judge.begin(BRIDGE, [&[node], &peers[..]].concat(), u64::MAX);
        }
        if round.holds {
            judge.begin(FaultKind::Hold, vec![node], u64::MAX);
            self.held[node] = Some(seen);
        }
        if !is_candidate {
            // Read the key of the newest write, because a new leader may not know yet that this write is
            // committed.
            if self.last_key.is_some() {
                judge.request_now(Directed {
                    node,
                    key: self.last_key,
                    writes: false,
                });
            }
            for _ in 0..round.writes {
                judge.request_now(Directed {
                    node,
                    key: None,
                    writes: true,
                });
            }
        }
        let messages = self.reached.len() * if is_candidate { 1 } else { round.messages };
        let for_us = if is_candidate || messages == 0 {
            REPLY_US
        } else {
            REIGN_US_MAX
        };
        self.stage = Stage::Narrowed { node, messages };
        self.wakes_at_us = judge.now_us + for_us * judge.settings.stretch;
    }

    /// Ends a round by cutting off or killing its replica, and perhaps cutting off the followers that it
    /// reached. Reconnects the replicas that have been out longest, until at most `out_max` are out. Then
    /// begins the next round, or the aftermath if none is left.
    fn take_out(&mut self, judge: &mut Judge, node: usize, kind: FaultKind) {
        judge.faults.heal_node(node, judge.now_us);
        judge.begin(kind, vec![node], u64::MAX);
        self.out.push(node);
        if self.round.takes_followers_along && self.reached.len() < self.round.out_max {
            for &follower in &self.reached {
                judge.begin(FaultKind::Cut, vec![follower], u64::MAX);
                self.out.push(follower);
            }
        }
        while self.out.len() > self.round.out_max {
            judge.faults.heal_node(self.out.remove(0), judge.now_us);
        }
        let for_us = if let Some(round) = self.later.pop_front() {
            (self.round, self.stage) = (round, Stage::Watching { spoiled: 0 });
            ELECTION_US_MAX
        } else {
            self.stage = Stage::Aftermath;
            judge.require_service(self.out.clone(), true);
            AFTERMATH_US
        };
        self.wakes_at_us = judge.now_us + for_us * judge.settings.stretch;
    }
}
