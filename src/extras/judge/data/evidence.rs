//! Sums up what passing runs have shown, and what they have not.
//!
//! A server without replication gives correct answers too. So a pass comes with a table: each [`Finding`] says whether
//! the runs have shown an ability, and if they have not, how to test it.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::costs::{Cost, Measures};
use super::stage::Stage;

/// The counts that show which abilities one or more passing runs have exercised.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub struct Evidence {
    /// The size of the largest cluster.
    pub replicas: usize,
    /// The number of requests that got a result. Refused requests are not counted.
    pub answered: usize,
    /// The number of messages between replicas.
    pub messages: usize,
    /// True if the replicas used the judge's built-in services.
    pub uses_services: bool,
    /// True if any leader was reported or inferred.
    pub knows_leaders: bool,
    /// The number of times that the leadership passed from one replica to a different one.
    pub leader_changes: usize,
    /// The number of periods with a minority cut off, paused or killed, in which the majority acknowledged at
    /// least one write.
    pub served: usize,
    /// The number of periods counted in `served` in which the majority first had to replace the leader.
    pub failovers: usize,
    /// The number of periods with a minority cut off, paused or killed, in which the majority acknowledged no
    /// write. Only periods of at least a second (times the `stretch` setting) are counted.
    pub unserved: usize,
    /// The longest time for which the majority acknowledged no write while a minority was cut off, paused or
    /// killed.
    pub outage_us: u64,
    /// The longest time without an acknowledged write during a one-way cut or a bridge (a partition in which
    /// some replicas reach both sides). Outages that are short enough to be an ordinary election are ignored,
    /// so this may be 0.
    pub one_way_outage_us: u64,
    /// True if failover was required, so that the runs tested whether a majority serves while a minority is
    /// unavailable.
    pub is_failover_required: bool,
    /// True if the settings allowed kills, or required durability.
    pub may_kill: bool,
    /// The number of times that a replica was killed.
    pub restarts: usize,
    /// The number of times that all replicas were killed at once, and an earlier write was read afterwards.
    pub restarts_survived: usize,
    /// The counts of the replicas' state reports.
    pub reported: Reported,
    /// The highest stage of the runs, if any had a stage.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stage: Option<Stage>,
    /// True if the replicas' states were polled from outside, instead of being reported at each change.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_sampled: bool,
    /// The measurements of a stage.
    #[serde(default, skip_serializing_if = "Measures::is_empty")]
    pub measures: Measures,
}

/// The replicas that were cut off, paused or killed in one or more passing runs, while a majority was not.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Absences {
    /// The replicas that were out for long enough for an election.
    pub(crate) long: BTreeSet<String>,
    /// The replicas without which a write was served.
    pub(crate) tolerated: BTreeSet<String>,
}

/// The amount of state that replicas have reported.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reported {
    /// The number of changes of state.
    pub states: usize,
    /// The number of reported states that have a vote.
    pub votes: usize,
    /// The number of reported states that change a log.
    pub logs: usize,
    /// The number of reported states that have a commit index.
    pub commits: usize,
}

/// One row of the table that is printed after passing runs. It says whether the runs demonstrated an ability,
/// such as failover.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The subject.
    pub topic: Topic,
    /// The verdict on the topic: shown, not shown, not tested, or only measured.
    pub status: Status,
    /// The facts, in a sentence without its full stop.
    pub text: String,
    /// The next step for the user, in complete sentences.
    pub advice: Option<&'static str>,
}

/// The subject of a [`Finding`]. Those from `Votes` on belong to MIT's lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "they are names")]
pub enum Topic {
    Answers,
    Failover,
    OneWayCuts,
    Restarts,
    Rules,
    Messages,
    Logs,
    Repeats,
    Snapshots,
    Votes,
    Applies,
    Commits,
    LostEntries,
    InnerState,
    BackingUp,
    ElectionTimer,
}

/// The result of a [`Finding`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// The runs have shown the ability.
    Shown,
    /// The runs tested the ability at least in part, and passed, but their evidence is too weak to show it.
    NotShown,
    /// The runs did not test the ability, for example because they lacked the necessary faults.
    NotTested,
    /// The row is a measurement, which can't fail.
    Measured,
    /// The runs have shown a habit that fails none of them, but may fail the tests of MIT's lab.
    Warning,
}

impl Evidence {
    /// Merges the evidence of another run into this one. Counts are added, maxima are kept, and a flag is
    /// true if it is true in either.
    pub fn add(&mut self, other: &Self) {
        self.replicas = self.replicas.max(other.replicas);
        self.answered += other.answered;
        self.messages += other.messages;
        self.uses_services |= other.uses_services;
        self.knows_leaders |= other.knows_leaders;
        self.leader_changes += other.leader_changes;
        self.served += other.served;
        self.failovers += other.failovers;
        self.unserved += other.unserved;
        self.outage_us = self.outage_us.max(other.outage_us);
        self.one_way_outage_us = self.one_way_outage_us.max(other.one_way_outage_us);
        self.is_failover_required |= other.is_failover_required;
        self.may_kill |= other.may_kill;
        self.restarts += other.restarts;
        self.restarts_survived += other.restarts_survived;
        self.reported.states += other.reported.states;
        self.reported.votes += other.reported.votes;
        self.reported.logs += other.reported.logs;
        self.reported.commits += other.reported.commits;
        self.stage = self.stage.max(other.stage);
        self.is_sampled |= other.is_sampled;
        self.measures.add(&other.measures);
    }

    /// Returns the costs that the runs of a stage have measured, each beside its target.
    pub fn costs(&self) -> Vec<Cost> {
        self.measures.costs()
    }
}

impl Absences {
    /// Adds the absences of another run.
    pub fn add(&mut self, other: &Self) {
        self.long.extend(other.long.iter().cloned());
        self.tolerated.extend(other.tolerated.iter().cloned());
    }

    /// Returns the reason why the runs together are undecided, if a replica was out for long and no write was ever
    /// served without it. The cluster may be a single server, but its elections may also just be slow.
    pub fn doubt(&self) -> Option<String> {
        let needed: Vec<&str> = self
            .long
            .difference(&self.tolerated)
            .map(String::as_str)
            .collect();
        (!needed.is_empty()).then(|| {
            format!(
                "no write was ever served while {} was cut off, paused or down, so the cluster may \
                 depend on one replica",
                needed.join(" or ")
            )
        })
    }
}

impl Finding {
    pub(crate) fn new(
        topic: Topic,
        status: Status,
        text: String,
        advice: Option<&'static str>,
    ) -> Self {
        Self {
            topic,
            status,
            text,
            advice,
        }
    }
}
