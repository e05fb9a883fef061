//! Sums up what passing runs have shown, and what they have not.
//!
//! A server without replication gives correct answers too. So a pass comes with a table: each [`Finding`] says whether
//! the runs have shown an ability, and if they have not, how to test it.

use serde::{Deserialize, Serialize};

use crate::run::{Run, State};
use crate::stages::{self, Cost, Measures, Stage};
use crate::{counted, listed, seconds};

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
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Finding {
    /// The subject: `answers`, `failover`, `one-way cuts`, `restarts`, `Raft's rules` or `messages`. A stage
    /// may also have `logs`, `repeats` and `snapshots`, and MIT's lab has further subjects,
    /// such as `commits`.
    pub topic: &'static str,
    /// The verdict on the topic: shown, not shown, not tested, or only measured.
    pub status: Status,
    /// The facts, in a sentence without its full stop.
    pub text: String,
    /// The next step for the user, in complete sentences.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub advice: Option<&'static str>,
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

const REQUIRE_FAILOVER: &str = "--require failover tests it.";
const SAVE_STATE: &str =
    "Save the state in the folder that RAFTARIUM_FOLDER names, or use --require durability.";
const REQUIRE_DURABILITY: &str = "With --require durability, every run kills all replicas at once.";
const REPORT_STATE: &str = "Print {\"raft\":{\"term\":1,\"role\":\"leader\",\"vote\":\"n1\",\"commit\":0,\"log\":[1]}} on standard error at each change.";
const CHECK_QUORUM: &str = "The paper's Raft has such outages, so they fail no run. With CheckQuorum, a leader that hears no majority steps down. With PreVote, a replica that can't win does not depose the leader. Raft thesis, §6.2 and §9.6";

impl Reported {
    /// Counts the states of a run, without those that were inferred.
    pub fn of(run: &Run) -> Self {
        let count = |has: fn(&State) -> bool| {
            let reported = run.states.iter().filter(|state| !state.guessed);
            reported.filter(|state| has(state)).count()
        };
        Self {
            states: count(|_| true),
            votes: count(|state| state.vote.is_some()),
            logs: count(|state| state.log.is_some()),
            commits: count(|state| state.commit.is_some()),
        }
    }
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

    /// Returns a finding for each ability, which says whether the runs demonstrated it, and rows with
    /// measurements.
    pub fn findings(&self) -> Vec<Finding> {
        if let Some(stage) = self.stage {
            return stages::findings(stage, self);
        }
        let answers = format!(
            "linearizable, in {}",
            counted(self.answered, "request", "requests")
        );
        // Report the outage under one-way cuts only if it exceeds all other outages. A shorter one may be an
        // ordinary election.
        let one_way = (self.one_way_outage_us > self.outage_us).then(|| {
            let outage = seconds(self.one_way_outage_us);
            let text =
                format!("no write was served for up to {outage} under a one-way cut or a bridge");
            Finding::new("one-way cuts", Status::Measured, text, Some(CHECK_QUORUM))
        });
        let tenths = 10 * self.messages / self.answered.max(1);
        let messages = format!(
            "{}.{} per request, between replicas",
            tenths / 10,
            tenths % 10
        );
        let rows = [
            Some(Finding::new("answers", Status::Shown, answers, None)),
            Some(self.failover()),
            one_way,
            Some(self.durability()),
            Some(self.rules()),
            Some(Finding::new("messages", Status::Measured, messages, None)),
        ];
        rows.into_iter().flatten().collect()
    }

    fn failover(&self) -> Finding {
        let row =
            |status, text: &str, advice| Finding::new("failover", status, text.into(), advice);
        if self.replicas < 3 {
            return row(
                Status::NotTested,
                "a cluster needs at least three replicas to tolerate the loss of one",
                None,
            );
        }
        if self.uses_services {
            let text = "the replicas use the judge's built-in services, which never fail";
            return row(
                Status::NotTested,
                text,
                Some("--require failover switches those services off."),
            );
        }
        if self.served + self.unserved == 0 {
            let text = "no minority was cut off, paused or killed for long enough";
            return row(Status::NotTested, text, Some(REQUIRE_FAILOVER));
        }
        let leaders = match (self.knows_leaders, self.reported.states) {
            (false, _) => "no leader is known".into(),
            (true, 0) => format!(
                "{} (inferred from messages)",
                counted(self.leader_changes, "leader change", "leader changes")
            ),
            (true, _) => counted(self.leader_changes, "leader change", "leader changes"),
        };
        let unserved = match self.unserved {
            0 => String::new(),
            count => format!(
                ", and {} ended before it did",
                counted(count, "fault", "faults")
            ),
        };
        let facts = format!(
            "a majority served {} while a minority was cut off, paused or killed{unserved}; {leaders}; longest outage {}",
            counted(self.served, "time", "times"),
            seconds(self.outage_us)
        );
        if self.is_failover_required {
            row(Status::Shown, &facts, None)
        } else if self.failovers > 0 && self.reported.states == 0 {
            let text = "only the messages suggest that a leader was replaced";
            row(Status::NotShown, text, Some(REQUIRE_FAILOVER))
        } else if self.failovers > 0 {
            row(
                Status::Shown,
                &facts,
                (self.unserved > 0).then_some(REQUIRE_FAILOVER),
            )
        } else {
            let text = "no majority was seen to replace its leader";
            row(Status::NotShown, text, Some(REQUIRE_FAILOVER))
        }
    }

    fn durability(&self) -> Finding {
        let row =
            |status, text: &str, advice| Finding::new("restarts", status, text.into(), advice);
        let restarts = counted(self.restarts, "restart", "restarts");
        if self.uses_services {
            let text = "the replicas use the judge's built-in services, which are never killed";
            row(
                Status::NotTested,
                text,
                Some("--require durability switches those services off."),
            )
        } else if self.restarts_survived > 0 {
            let whole = counted(self.restarts_survived, "restart", "restarts");
            let text = format!(
                "data survived {whole} of the whole cluster; {restarts} of replicas in all"
            );
            row(Status::Shown, &text, None)
        } else if self.restarts > 0 {
            let text = format!(
                "{restarts} of replicas, but no write was read back after all were killed at once"
            );
            row(Status::NotShown, &text, Some(REQUIRE_DURABILITY))
        } else if self.may_kill {
            let text = "no replica saved anything, so none was killed";
            row(Status::NotTested, text, Some(SAVE_STATE))
        } else {
            row(
                Status::NotTested,
                "the chosen faults include no kills",
                Some(REQUIRE_DURABILITY),
            )
        }
    }

    fn rules(&self) -> Finding {
        let row = |status, text, advice| Finding::new("Raft's rules", status, text, advice);
        let Reported {
            states,
            votes,
            logs,
            commits,
        } = self.reported;
        if states == 0 {
            return row(
                Status::NotTested,
                "the replicas report no state".into(),
                Some(REPORT_STATE),
            );
        }
        let fields = [
            ("votes", votes),
            ("logs", logs),
            ("commit indices", commits),
        ];
        let missing: Vec<&str> = fields
            .into_iter()
            .filter_map(|(name, count)| (count == 0).then_some(name))
            .collect();
        let checked = format!(
            "checked in {}",
            counted(states, "reported state", "reported states")
        );
        if missing.is_empty() {
            row(Status::Shown, checked, None)
        } else {
            let text = format!("{checked}, but {} are not reported", listed(&missing));
            row(Status::NotShown, text, Some(REPORT_STATE))
        }
    }
}

impl Finding {
    pub(crate) fn new(
        topic: &'static str,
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn inferred_leaders_do_not_show_a_failover() {
        let mut evidence = Evidence {
            replicas: 3,
            knows_leaders: true,
            served: 1,
            failovers: 1,
            ..Evidence::default()
        };
        assert_eq!(evidence.failover().status, Status::NotShown);
        evidence.reported.states = 1;
        assert_eq!(evidence.failover().status, Status::Shown);
    }
}
