//! Decides what passing runs have shown, and what they have not.
//!
//! A server without replication gives correct answers too, so a pass alone says little. Each run counts what it has
//! exercised as [`Evidence`], and the counts of all seeds are added before any row is made. An ability counts as shown
//! only if its situation occurred: a guessed change of leader does not show a failover. `stage` has the rows for a
//! stage, which name only what the learner has built so far.

mod stage;

use crate::data::evidence::{Evidence, Finding, Reported, Status, Topic};
use crate::data::run::{Run, State};
use crate::{counted, listed, seconds};

const REQUIRE_FAILOVER: &str = "--require failover tests it.";
const REQUIRE_DURABILITY: &str = "With --require durability, every run kills all replicas at once.";
const REPORT_STATE: &str = "Print {\"raft\":{\"term\":1,\"role\":\"leader\",\"vote\":\"n1\",\"\
                            commit\":0,\"log\":[1]}} on standard error at each change.";
const CHECK_QUORUM: &str = "The paper's Raft has such outages, so they fail no run. With \
                            CheckQuorum, a leader that hears no majority steps down. With \
                            PreVote, a replica that can't win does not depose the leader. Raft \
                            thesis, §6.2 and §9.6";
const SAVE_STATE: &str =
    "Save the state in the folder that RAFTARIUM_FOLDER names, or use --require durability.";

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
    /// Returns a finding for each ability, which says whether the runs demonstrated it, and rows with
    /// measurements.
    pub fn findings(&self) -> Vec<Finding> {
        if let Some(stage) = self.stage {
            return stage::findings(stage, self);
        }
        let answers = format!("linearizable, in {}", counted(self.answered, "request"));
        // Report the outage under one-way cuts only if it exceeds all other outages. A shorter one may be an
        // ordinary election. It fails no run, because the paper's Raft has such outages too.
        let one_way = (self.one_way_outage_us > self.outage_us).then(|| {
            let outage = seconds(self.one_way_outage_us);
            let text =
                format!("no write was served for up to {outage} under a one-way cut or a bridge");
            Finding::new(
                Topic::OneWayCuts,
                Status::Measured,
                text,
                Some(CHECK_QUORUM),
            )
        });
        let tenths = 10 * self.messages / self.answered.max(1);
        let messages = format!(
            "{}.{} per request, between replicas",
            tenths / 10,
            tenths % 10
        );
        let rows = [
            Some(Finding::new(Topic::Answers, Status::Shown, answers, None)),
            Some(self.failover()),
            one_way,
            Some(self.durability()),
            Some(self.rules()),
            Some(Finding::new(
                Topic::Messages,
                Status::Measured,
                messages,
                None,
            )),
        ];
        rows.into_iter().flatten().collect()
    }

    fn failover(&self) -> Finding {
        let row =
            |status, text: &str, advice| Finding::new(Topic::Failover, status, text.into(), advice);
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
            let text = "no minority was cut off, paused or down for long enough";
            return row(Status::NotTested, text, Some(REQUIRE_FAILOVER));
        }
        let leaders = match (self.knows_leaders, self.reported.states) {
            (false, _) => "no leader is known".into(),
            (true, 0) => format!(
                "{} (inferred from messages)",
                counted(self.leader_changes, "leader change")
            ),
            (true, _) => counted(self.leader_changes, "leader change"),
        };
        let unserved = match self.unserved {
            0 => String::new(),
            count => format!(", and {} ended before it did", counted(count, "fault")),
        };
        let facts = format!(
            "a majority served {} while a minority was cut off, paused or down{unserved}; \
             {leaders}; longest outage {}",
            counted(self.served, "time"),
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
            |status, text: &str, advice| Finding::new(Topic::Restarts, status, text.into(), advice);
        let restarts = counted(self.restarts, "restart");
        if self.uses_services {
            let text = "the replicas use the judge's built-in services, which are never killed";
            row(
                Status::NotTested,
                text,
                Some("--require durability switches those services off."),
            )
        } else if self.restarts_survived > 0 {
            let whole = counted(self.restarts_survived, "restart");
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
        let row = |status, text, advice| Finding::new(Topic::Rules, status, text, advice);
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
        let checked = format!("checked in {}", counted(states, "reported state"));
        if missing.is_empty() {
            row(Status::Shown, checked, None)
        } else {
            let text = format!("{checked}, but {} are not reported", listed(&missing));
            row(Status::NotShown, text, Some(REPORT_STATE))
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
