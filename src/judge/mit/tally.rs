//! Sums up what the watch has checked in passing runs, and what it could not check.

use std::collections::BTreeMap;

use super::applies::STATE_BYTES_MAX;
use super::obstacles::Obstacles;
use super::report::Sighting;
use crate::counted;
use crate::evidence::{Finding, Status};
use crate::stages::Stage;

/// The log length at which an untrimmed log would exceed the limit on the persisted state. A run must get
/// this far to show that snapshots trim the log.
pub(super) const LONG_LOG: i64 = 199;

/// The counts of what was checked in one or more runs of MIT's lab.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    pub(super) leaders: usize,
    pub(super) votes: usize,
    pub(super) applies: usize,
    /// The number of commits that were compared with the replies to `AppendEntries`.
    pub(super) commits: usize,
    /// True if at least one run has shown how a follower says yes and no.
    pub(super) knows_acceptance: bool,
    pub(super) obstacles: Obstacles,
    /// By topic: the first run that has earned a warning.
    pub(super) warnings: BTreeMap<&'static str, Sighting>,
    /// The number of snapshots delivered on `applyCh` that raised a replica's applied index.
    pub(super) installs: usize,
    /// The highest index at which the size of the state was measured.
    pub(super) measured_index: i64,
    /// The largest measured size of the persisted Raft state, in bytes.
    pub(super) state_bytes: usize,
}

impl Tally {
    /// Adds the counts of another run.
    pub fn add(&mut self, other: &Self) {
        self.leaders += other.leaders;
        self.votes += other.votes;
        self.applies += other.applies;
        self.commits += other.commits;
        self.knows_acceptance |= other.knows_acceptance;
        self.obstacles.add(&other.obstacles);
        for (topic, sighting) in &other.warnings {
            if self
                .warnings
                .get(topic)
                .is_none_or(|own| sighting.place < own.place)
            {
                self.warnings.insert(topic, sighting.clone());
            }
        }
        self.installs += other.installs;
        self.measured_index = self.measured_index.max(other.measured_index);
        self.state_bytes = self.state_bytes.max(other.state_bytes);
    }

    /// Adapts the table of findings to MIT's lab: replaces the rows that depend on state reports with rows
    /// about the checked votes, applied commands, commits and snapshots.
    pub fn amend(&self, stage: Stage, findings: &mut Vec<Finding>) {
        findings.retain(|finding| {
            !matches!(
                finding.topic,
                "Raft's rules" | "answers" | "logs" | "repeats" | "snapshots"
            )
        });
        let mut rows = vec![self.votes_row()];
        if stage >= Stage::Repair {
            let applies = counted(self.applies, "command", "commands");
            let text = format!("{applies} on applyCh, in order, and equal at each index");
            rows.extend([row("applies", Status::Shown, text), self.commits_row()]);
            rows.extend(self.logs_row());
        }
        if stage == Stage::Snapshots {
            rows.push(self.snapshots_row());
        }
        let unchecked = if stage == Stage::Elections {
            "a reign that ends between two calls of GetState may be missed, and votedFor is seen only in replies"
        } else {
            "Log Matching, Leader Append-Only, nextIndex and matchIndex are checked only by their effects; GetState is sampled, so a short reign may be missed"
        };
        rows.push(row("inner state", Status::NotTested, unchecked.into()));
        let measurements = findings
            .iter()
            .position(|finding| finding.status == Status::Measured);
        let place = measurements.unwrap_or(findings.len());
        findings.splice(place..place, rows);
        findings.extend(self.warnings());
    }

    /// Returns a row for each habit that fails no run, but may fail the lab's tests.
    pub fn warnings(&self) -> impl Iterator<Item = Finding> {
        self.warnings
            .iter()
            .map(|(topic, sighting)| sighting.row(topic))
    }

    fn votes_row(&self) -> Finding {
        let unbound = self
            .obstacles
            .if_no_votes
            .as_ref()
            .filter(|_| self.votes == 0);
        if let Some(obstacle) = self.obstacles.votes.as_ref().or(unbound) {
            return row("votes", Status::NotTested, obstacle.to_string());
        }
        if self.votes == 0 {
            let text = "no RPC asked for a vote, as far as the judge can tell. Name that RPC `RequestVote`";
            return row("votes", Status::NotTested, text.into());
        }
        let (votes, leaders) = (
            counted(self.votes, "vote", "votes"),
            counted(self.leaders, "leader", "leaders"),
        );
        let text =
            format!("{votes} and {leaders}: one vote for each peer and one leader in a term");
        row("votes", Status::Shown, text)
    }

    fn commits_row(&self) -> Finding {
        if let Some(obstacle) = &self.obstacles.commits {
            return row("commits", Status::NotTested, obstacle.to_string());
        }
        if self.commits == 0 {
            let text = "no applied command was seen in an AppendEntries. Keep the command in a field of its entry, as Start got it";
            return row("commits", Status::NotTested, text.into());
        }
        let commits = counted(self.commits, "entry", "entries");
        let text = format!(
            "{commits} applied only after a majority had accepted an entry from the leader's term"
        );
        row("commits", Status::Shown, text)
    }

    /// Returns a row if the rules for lost entries and for a voter's log could not be checked.
    fn logs_row(&self) -> Option<Finding> {
        let unbound = self
            .obstacles
            .if_no_acceptance
            .as_ref()
            .filter(|_| !self.knows_acceptance);
        let obstacle = self.obstacles.logs.as_ref().or(unbound)?;
        Some(row("lost entries", Status::NotTested, obstacle.to_string()))
    }

    fn snapshots_row(&self) -> Finding {
        let facts = format!(
            "{} caught up by a snapshot; at most {} bytes of Raft state through index {} (the lab allows {STATE_BYTES_MAX})",
            counted(self.installs, "peer", "peers"),
            self.state_bytes,
            self.measured_index
        );
        let is_shown = self.installs > 0 && self.measured_index >= LONG_LOG;
        row(
            "snapshots",
            if is_shown {
                Status::Shown
            } else {
                Status::NotShown
            },
            facts,
        )
    }
}

fn row(topic: &'static str, status: Status, text: String) -> Finding {
    Finding {
        topic,
        status,
        text,
        advice: None,
    }
}
