//! Measures how the cluster serves during faults, and gathers the evidence of a passing run.

use std::collections::BTreeSet;

use raftarium_history::Operation;

use super::faults::BRIDGE;
use super::{Judge, Phase, Settings, services};
use crate::data::evidence::{Absences, Evidence, Reported};
use crate::data::run::{FaultKind, Outcome, Run};

/// The shortest fault that gives the cluster a fair chance to hold an election. It is multiplied by the
/// `stretch` setting.
const FAIR_US: u64 = 1_000_000;

/// A classification of the active faults by what they mean for availability.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Condition {
    /// These replicas are cut off in both directions, paused or killed. The others are a majority, and must serve.
    MinorityOut(Vec<usize>),
    /// The only fault is a one-way cut or a bridge (a partition in which some replicas reach both sides).
    /// Raft as described in the paper need not serve then.
    OneWay,
}

/// A period with the same fault `Condition` throughout, and the measurements of how writes were served in it.
#[derive(Debug)]
struct Window {
    condition: Condition,
    from_us: u64,
    until_us: u64,
    /// The time of the last acknowledgement of a write that was also requested within the window.
    served_us: Option<u64>,
    /// The longest wait for an acknowledged write, up to `served_us`. A wait begins at the start of the
    /// window or at the previous acknowledgement. Only writes that were requested within the window count.
    gap_us: u64,
}

/// The periods of a run in which availability under faults is measured: the current one and the finished
/// ones.
#[derive(Debug, Default)]
pub(super) struct Outages {
    open: Option<Window>,
    closed: Vec<Window>,
}

impl Window {
    fn outage_us(&self) -> u64 {
        let last_us = self.served_us.unwrap_or(self.from_us);
        self.gap_us.max(self.until_us - last_us)
    }
}

impl Outages {
    /// Notes that a replica has acknowledged a write.
    pub(super) fn note_write(&mut self, node: usize, called_us: u64, now_us: u64) {
        let Some(window) = self.open.as_mut().filter(|open| open.from_us <= called_us) else {
            return;
        };
        // Clients still reach a replica that is cut off, but its answers show nothing about the majority.
        if matches!(&window.condition, Condition::MinorityOut(out) if out.contains(&node)) {
            return;
        }
        let last_us = window.served_us.replace(now_us).unwrap_or(window.from_us);
        window.gap_us = window.gap_us.max(now_us - last_us);
    }

    /// True if availability is being measured, and a write has been both requested and acknowledged since the
    /// current fault condition began. Acknowledgements from the minority that is out don't count.
    pub(super) fn is_served(&self) -> bool {
        self.open
            .as_ref()
            .is_some_and(|open| open.served_us.is_some())
    }

    /// Returns the replicas that were out in a passing run.
    pub(super) fn absences(&self, run: &Run, settings: &Settings) -> Absences {
        let mut absences = Absences::default();
        for window in &self.closed {
            let Condition::MinorityOut(out) = &window.condition else {
                continue;
            };
            let names = out.iter().map(|&node| run.name(node).to_owned());
            if window.served_us.is_some() {
                absences.tolerated.extend(names);
            } else if window.outage_us() >= FAIR_US * settings.stretch {
                absences.long.extend(names);
            }
        }
        absences
    }

    /// Returns the counts of what a passing run has exercised, such as failovers, restarts and its longest
    /// outage.
    pub(super) fn evidence(&self, run: &Run, settings: &Settings) -> Evidence {
        let replicas = run.nodes.len();
        let reigns = run.reigns();
        let changes = || reigns.windows(2).map(|pair| (pair[0].state, pair[1].state));
        let kills = run
            .faults
            .iter()
            .filter(|fault| fault.kind == FaultKind::Kill);
        let answered = run
            .operations
            .iter()
            .filter(|operation| operation.outcome == Outcome::Ok);
        let between_replicas = run
            .messages
            .iter()
            .filter(|message| message.from.max(message.to) < replicas);
        let mut evidence = Evidence {
            replicas,
            answered: answered.count(),
            messages: between_replicas.count(),
            uses_services: run
                .clients
                .iter()
                .any(|name| services::NAMES.contains(&&**name)),
            knows_leaders: !reigns.is_empty(),
            leader_changes: changes().filter(|(old, new)| old.node != new.node).count(),
            is_failover_required: settings.required.failover && replicas > 2,
            may_kill: settings.allowed.kill || settings.required.durability,
            restarts: kills.clone().map(|kill| kill.nodes.len()).sum(),
            restarts_survived: kills
                .filter(|kill| kill.nodes.len() == replicas && is_read_back(run, kill.from_us))
                .count(),
            reported: Reported::of(run),
            stage: settings.stage,

            ..Evidence::default()
        };
        let fair_us = FAIR_US * settings.stretch;
        for window in &self.closed {
            let outage_us = window.outage_us();
            let Condition::MinorityOut(out) = &window.condition else {
                // Report an outage under a one-way fault only if it is too long to be an ordinary election.
                if outage_us >= 2 * fair_us || outage_us >= fair_us && window.served_us.is_none() {
                    evidence.one_way_outage_us = evidence.one_way_outage_us.max(outage_us);
                }
                continue;
            };
            evidence.outage_us = evidence.outage_us.max(outage_us);
            let Some(served_us) = window.served_us else {
                evidence.unserved += usize::from(outage_us >= fair_us);
                continue;
            };
            evidence.served += 1;
            evidence.failovers += usize::from(changes().any(|(old, new)| {
                out.contains(&old.node)
                    && !out.contains(&new.node)
                    && (window.from_us..=served_us).contains(&new.at_us)
            }));
        }
        evidence
    }
}

/// True if a read after this moment returned a value whose write had been acknowledged before it.
fn is_read_back(run: &Run, at_us: u64) -> bool {
    let answered = run
        .operations
        .iter()
        .filter(|operation| operation.outcome == Outcome::Ok);
    let written: BTreeSet<String> = answered
        .clone()
        .filter(|write| write.ended_us.is_some_and(|ended_us| ended_us <= at_us))
        // A `cas` that did not swap is harmless here, because no read can return its value.
        .filter_map(|write| match write.request.as_ref()? {
            Operation::Write(value) | Operation::Cas { new: value, .. } => Some(value.to_string()),
            _ => None,
        })
        .collect();
    answered
        .filter(|read| read.called_us > at_us && read.is_read())
        .any(|read| written.contains(&*read.answer))
}

impl Judge {
    /// If the fault condition has changed, ends the current period of availability measurement and begins the
    /// next.
    pub(super) fn watch_outages(&mut self) {
        let (condition, now_us) = (self.condition(), self.now_us);
        let Outages { open, closed } = &mut self.seen.outages;
        if open.as_ref().map(|window| &window.condition) == condition.as_ref() {
            return;
        }
        closed.extend(open.take().map(|window| Window {
            until_us: now_us,
            ..window
        }));
        *open = condition.map(|condition| Window {
            condition,
            from_us: now_us,
            until_us: now_us,
            served_us: None,
            gap_us: 0,
        });
    }

    fn condition(&self) -> Option<Condition> {
        // The script that kills voters and the rounds of the script `figure-8` prevent service on purpose.
        let is_prevented = self.faults.voter_kills.is_some() || self.is_service_prevented();
        if is_prevented || self.faults.active.is_empty() || self.phases.current == Phase::Deposed {
            return None;
        }
        if let [fault] = &self.faults.active[..]
            && matches!(fault.kind, FaultKind::Mute | FaultKind::Deaf | BRIDGE)
        {
            return Some(Condition::OneWay);
        }
        let is_two_way = |kind| matches!(kind, FaultKind::Cut | FaultKind::Pause | FaultKind::Kill);
        let is_out = |&node: &usize| {
            self.nodes[node].init.is_some()
                || self
                    .faults
                    .active
                    .iter()
                    .any(|fault| fault.nodes.contains(&node))
        };
        let out: Vec<usize> = (0..self.nodes.len()).filter(is_out).collect();
        (self
            .faults
            .active
            .iter()
            .all(|fault| is_two_way(fault.kind))
            && 2 * out.len() < self.nodes.len())
        .then_some(Condition::MinorityOut(out))
    }
}
