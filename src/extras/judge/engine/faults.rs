//! Plans and injects the faults of a run. The plan is drawn from the seed before the run begins.

use std::collections::VecDeque;

use raftarium_raft::rng::Pcg32;

use super::kill_voters::KillVoters;
use super::scripts::Script;
use super::{Judge, Order, Phase, Settings, Status, steps};
use crate::data::run::{FaultKind, Lost};
use crate::data::stage::Stage;

/// A partial partition: no message passes between the fault's first node and its other nodes, while the
/// remaining nodes reach both sides.
pub(super) const BRIDGE: FaultKind = FaultKind::Other;

/// The amount of [`Settings::time_us`] that a script counts for in the fault plan. The
/// plan's clock stops while the script runs.
const SCRIPT_SLOT_US: u64 = 1_500_000;

/// The faults that are planned or in effect.
#[derive(Debug)]
pub(super) struct Faults {
    pub(super) plan: VecDeque<Planned>,
    pub(super) active: Vec<Active>,
    pub(super) voter_kills: Option<KillVoters>,
}

/// A fault that is planned but has not begun.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Planned {
    /// The fault's number among those that the seed draws, counting from 1.
    pub(crate) number: usize,
    /// The start time, relative to the cluster's first acknowledged write.
    at_us: u64,
    for_us: u64,
    /// The kind of fault, or `None` for the script that [kills voters](super::kill_voters). It is ignored if `script` is set.
    kind: Option<FaultKind>,
    /// The number of affected nodes.
    nodes: usize,
    /// The first affected node. The default is the node that sends most, which is usually the leader.
    first: Option<usize>,
    /// The script that takes the place of this fault.
    script: Option<Script>,
}

/// A fault that is in effect.
#[derive(Debug)]
pub(super) struct Active {
    pub(super) kind: FaultKind,
    pub(super) nodes: Vec<usize>,
    pub(super) until_us: u64,
    /// The index of the fault in the run's `faults`.
    pub(super) recorded: usize,
}

/// Draws the faults of a run.
pub(crate) fn plan(settings: &Settings) -> VecDeque<Planned> {
    use FaultKind::{Cut, Deaf, Kill, Loss, Mute, Pause};
    let Settings {
        nodes,
        allowed,
        stretch,
        ..
    } = *settings;
    if let Some(stage) = settings.stage {
        return plan_stage(stage, settings);
    }
    let mut rng = Pcg32::fork(settings.seed, "judge: faults", 0);
    // A two-way cut finds the most bugs, so it is drawn most often.
    let offers: [(bool, &[_]); 6] = [
        (
            allowed.partition && nodes > 1,
            &[Cut, Cut, Cut, Mute, Deaf].map(Some),
        ),
        (allowed.partition && nodes > 2, &[Some(BRIDGE)]),
        (allowed.loss, &[Some(Loss)]),
        (allowed.pause, &[Some(Pause)]),
        (allowed.kill, &[Some(Kill); 2]),
        (allowed.kill && allowed.partition && nodes > 2, &[None; 2]),
    ];
    let kinds: Vec<_> = offers
        .iter()
        .filter(|&&(is_allowed, _)| is_allowed)
        .flat_map(|&(_, kinds)| kinds)
        .collect();
    let last = settings
        .only
        .as_ref()
        .map_or(usize::MAX, |only| only.iter().copied().fold(0, usize::max));
    let mut plan = VecDeque::new();
    let mut at_us = 300_000;
    for number in 1..=last {
        let script = Script::draw(settings, number, kinds.is_empty());
        if at_us >= settings.time_us || kinds.is_empty() && script.is_none() {
            break;
        }
        let kind = kinds
            .get(index(&mut rng, kinds.len().max(1)))
            .and_then(|kind| **kind);
        let node = index(&mut rng, nodes);
        let first = (rng.below(3) == 0).then_some(node);
        let minority = 1 + index(&mut rng, (nodes.max(3) - 1) / 2);
        let (count, least_us, most_us) = match kind {
            // These durations are long enough for the other nodes to elect a leader and to commit a write.
            Some(Cut | Mute | Deaf) => (minority, 800_000, 2_500_000),
            Some(BRIDGE) => (1 + minority, 800_000, 2_500_000),
            Some(Loss) => (nodes, 300_000, 1_500_000),
            Some(Pause) => (1, 300_000, 1_500_000),
            // Killing all nodes at once loses any state that was only in memory.
            Some(Kill) => (if rng.below(3) == 0 { nodes } else { 1 }, 10_000, 800_000),
            Some(FaultKind::Hold) => unreachable!("only scripts hold messages back"),
            None => (minority, 2_000_000, 2_500_000),
        };
        let (for_us, next_us) = if let Some(interval_us) = settings.interval_us {
            let [for_us, gap_us] = [(); 2].map(|()| interval_us / 2 + rng.between(0, interval_us));
            (for_us, for_us + gap_us)
        } else {
            let for_us = rng.between(least_us, most_us) * stretch;
            // Some faults begin before the previous one has ended.
            (
                for_us,
                for_us / 2 + rng.between(200_000, 1_200_000) * stretch,
            )
        };
        // A fault that `only` excludes still consumes its random numbers, so that removing it during
        // shrinking does not change the other faults.
        if settings
            .only
            .as_ref()
            .is_none_or(|only| only.contains(&number))
        {
            plan.push_back(Planned {
                number,
                at_us,
                for_us,
                kind,
                nodes: count,
                first,
                script,
            });
            at_us += match (script, kind) {
                (Some(_), _) => SCRIPT_SLOT_US * stretch,
                (None, Some(_)) => next_us,
                (None, None) => for_us,
            };
        }
    }
    plan
}

/// Returns the plan for a run of a stage: its scripts, each of which begins when
/// the previous one has ended.
fn plan_stage(stage: Stage, settings: &Settings) -> VecDeque<Planned> {
    let planned = |(number, script): (usize, Option<Script>)| {
        let is_chosen = settings
            .only
            .as_ref()
            .is_none_or(|only| only.contains(&number));
        (is_chosen && script.is_some() && settings.test.is_none()).then_some(Planned {
            number,
            at_us: 0,
            for_us: 0,
            kind: None,
            nodes: 0,
            first: None,
            script,
        })
    };
    (1..)
        .zip(steps::scripts_of(stage, settings))
        .filter_map(planned)
        .collect()
}

impl Faults {
    pub(super) fn new(settings: &Settings) -> Self {
        Self {
            plan: plan(settings),
            active: Vec::new(),
            voter_kills: None,
        }
    }

    /// Cancels the script that kills voters, and makes all active faults due to end now. The next call of `end_faults` removes
    /// them.
    pub(super) fn heal(&mut self, now_us: u64) {
        self.voter_kills = None;
        for fault in &mut self.active {
            fault.until_us = now_us;
        }
    }

    /// Ends the faults whose first node is this one.
    pub(super) fn heal_node(&mut self, node: usize, now_us: u64) {
        for fault in self
            .active
            .iter_mut()
            .filter(|fault| fault.nodes[0] == node)
        {
            fault.until_us = fault.until_us.min(now_us);
        }
    }

    /// True if a `Mute` fault drops the messages that this node sends. Other kinds of faults are not
    /// considered.
    pub(super) fn is_mute(&self, node: usize) -> bool {
        let mutes = |fault: &Active| fault.kind == FaultKind::Mute && fault.nodes.contains(&node);
        self.active.iter().any(mutes)
    }
}

impl Active {
    /// Returns why this fault loses a message from one node to another, or `None` if it lets the message
    /// pass.
    pub(super) fn loses(&self, from: usize, to: usize, is_unlucky: bool) -> Option<Lost> {
        let (leaves, comes) = (self.nodes.contains(&from), self.nodes.contains(&to));
        let is_cut = match self.kind {
            FaultKind::Cut => leaves != comes,
            FaultKind::Mute => leaves && !comes,
            FaultKind::Deaf => comes && !leaves,
            BRIDGE => leaves && comes && [from, to].contains(&self.nodes[0]),
            FaultKind::Loss => return is_unlucky.then_some(Lost::Dropped),
            FaultKind::Pause | FaultKind::Kill | FaultKind::Hold => false,
        };
        is_cut.then_some(Lost::Cut)
    }
}

impl Judge {
    /// Returns the time at which the next fault begins or ends.
    pub(super) fn next_fault_us(&self) -> Option<u64> {
        let is_planned = self.phases.current == Phase::Faults && self.script.is_none();
        let next = self.faults.plan.front().filter(|_| is_planned);
        let ends = self.faults.active.iter().map(|fault| fault.until_us);
        ends.chain(next.map(|it| self.phases.since_us + it.at_us))
            .min()
    }

    pub(super) fn begin_faults(&mut self) {
        while self.phases.current == Phase::Faults
            && self.script.is_none()
            && let Some(next) = self
                .faults
                .plan
                .pop_front_if(|it| self.phases.since_us + it.at_us <= self.now_us)
        {
            let count = self.nodes.len();
            let first = next.first.unwrap_or(self.busiest());
            let nodes = (0..next.nodes).map(|more| (first + more) % count);
            let until_us = self.now_us + next.for_us;
            if let Some(script) = next.script {
                self.begin_script(script, next.number);
            } else if next.kind.is_none() && (0..count).all(|node| self.is_durable(node)) {
                self.begin_voter_kills(until_us, next.first.is_some());
            } else {
                self.begin(
                    next.kind.unwrap_or(FaultKind::Cut),
                    nodes.collect(),
                    until_us,
                );
            }
        }
    }

    /// Returns the node that has recently sent the most messages, which is usually the leader.
    pub(super) fn busiest(&self) -> usize {
        (0..self.nodes.len())
            .max_by_key(|&node| self.nodes[node].sent)
            .unwrap_or(0)
    }

    /// Begins a fault that lasts until `until_us`, and records it. A kill or pause skips nodes that are not
    /// running, and a kill also skips nodes that are not expected to persist their state.
    pub(super) fn begin(&mut self, kind: FaultKind, mut nodes: Vec<usize>, until_us: u64) {
        if matches!(kind, FaultKind::Kill | FaultKind::Pause) {
            // Only one fault at a time may kill or pause a process.
            nodes.retain(|&node| {
                self.is_up(node) && (self.is_durable(node) || kind == FaultKind::Pause)
            });
            for &node in &nodes {
                let (status, order) = match kind {
                    FaultKind::Kill => (Status::Down, Order::Kill(node)),
                    _ => (Status::Paused, Order::Pause(node)),
                };
                self.nodes[node].status = status;
                self.processes.order(order);
                if kind == FaultKind::Kill {
                    self.drop_held(node);
                }
            }
        }
        let names: Vec<&str> = nodes.iter().map(|&node| self.name(node)).collect();
        let Some((first, others)) = names.split_first() else {
            return;
        };
        let text = (kind == BRIDGE)
            .then(|| format!("no link between {first} and {}", others.join(" or ")));
        let run = &mut self.recorder.run;
        self.faults.active.push(Active {
            kind,
            nodes: nodes.clone(),
            until_us,
            recorded: run.faults.len(),
        });
        run.faults.push(crate::data::run::Fault {
            kind,
            nodes,
            from_us: self.now_us,
            until_us,
            text,
            guessed: false,
            names_cut_links: kind == BRIDGE,
        });
    }

    /// True if this node may be killed now: kills are allowed, the node is running, and it has persisted
    /// state or is required to.
    pub(super) fn may_kill(&self, node: usize) -> bool {
        self.settings.allowed.kill && self.is_durable(node) && self.is_up(node)
    }

    pub(super) fn is_up(&self, node: usize) -> bool {
        self.nodes[node].status == Status::Running && self.nodes[node].init.is_none()
    }

    pub(super) fn end_faults(&mut self) {
        while let Some(place) = self
            .faults
            .active
            .iter()
            .position(|it| it.until_us <= self.now_us)
        {
            let fault = self.faults.active.remove(place);
            self.recorder.run.faults[fault.recorded].until_us = self.now_us;
            for node in fault.nodes {
                if fault.kind == FaultKind::Kill {
                    self.start(node);
                } else if fault.kind == FaultKind::Pause {
                    self.nodes[node].status = Status::Running;
                    self.network.release(node);
                    self.processes.order(Order::Resume(node));
                }
            }
        }
    }
}

pub(super) fn index(rng: &mut Pcg32, length: usize) -> usize {
    rng.below(u32::try_from(length).expect("there are few")) as usize
}
