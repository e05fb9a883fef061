//! The table of what the passing runs of a stage have shown.

use crate::counted;
use crate::data::evidence::{Evidence, Finding, Status, Topic};
use crate::data::stage::{LOG_MAX, Stage};

/// Returns the rows for a stage. They name only what the stage has introduced.
pub(crate) fn findings(stage: Stage, evidence: &Evidence) -> Vec<Finding> {
    let measures = &evidence.measures;
    let mut rows = Vec::new();
    // Adds a row. It says “not tested” if `count` is 0, because a single seed or fewer faults may never
    // produce the case.
    let mut row = |topic, count: u64, text: String, untested: &str| {
        rows.push(match count {
            0 => Finding::new(topic, Status::NotTested, untested.into(), None),
            _ => Finding::new(topic, Status::Shown, text, None),
        });
    };
    let times = |count: u64| counted(count, "time");
    if stage != Stage::Elections {
        let requests = counted(evidence.answered, "request");
        // The earlier stages have not introduced this term.
        let text = if stage >= Stage::Clients {
            format!("{requests} got correct (linearizable) answers")
        } else {
            format!("{requests} got correct answers")
        };
        row(
            Topic::Answers,
            evidence.answered as u64,
            text,
            "no request was answered",
        );
    }
    if stage == Stage::Elections || stage >= Stage::Repair {
        // Failovers are counted in two ways, so use the larger count. Scripts count the elections that they
        // wait for, and the outages count those after which a write was served.
        let count = measures.leaderless_ms.count.max(evidence.failovers as u64);
        let text = format!("a majority replaced its leader {}", times(count));
        row(
            Topic::Failover,
            count,
            text,
            "no run waited for a majority to replace its leader",
        );
    }
    if stage >= Stage::Replication {
        let text = "a majority had each write before its answer, and all logs became equal";
        row(
            Topic::Logs,
            u64::from(evidence.replicas > 1),
            text.into(),
            "there was only one replica",
        );
    }
    if stage >= Stage::Disk {
        let text = format!(
            "data survived a crash of all replicas {}",
            times(measures.blackouts)
        );
        row(
            Topic::Restarts,
            measures.blackouts,
            text,
            "no write was looked up after a crash of all replicas; only some seeds do that, so run more",
        );
    }
    if stage >= Stage::Clients {
        let text = format!(
            "clients sent a request again {}, and no answer showed it applied twice",
            times(measures.resent)
        );
        row(
            Topic::Repeats,
            measures.resent,
            text,
            "no request was sent again",
        );
    }
    if stage >= Stage::Snapshots {
        let text = format!(
            "logs kept at most {LOG_MAX} committed entries; a lagging replica caught up {}",
            times(measures.catch_ups)
        );
        row(
            Topic::Snapshots,
            measures.catch_ups,
            text,
            "no replica fell far behind",
        );
    }
    if stage >= Stage::Elections {
        rows.push(rules(stage, evidence));
    }
    rows
}

fn rules(stage: Stage, evidence: &Evidence) -> Finding {
    let states = counted(evidence.reported.states, "state");
    let rules = match stage {
        Stage::Elections => "terms and votes",
        Stage::Snapshots => "terms, votes, logs, commits and snapshots",
        _ => "terms, votes, logs and commits",
    };
    let text = format!("the rules for {rules} held in {states}");
    Finding::new(Topic::Rules, Status::Shown, text, None)
}
