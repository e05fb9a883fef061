//! Sums up what the watch has checked in passing runs, and what it could not check.

use std::collections::BTreeMap;

use super::applies::STATE_BYTES_MAX;
use super::obstacles::Obstacles;
use super::report::Sighting;
use crate::counted;
use crate::data::evidence::{Finding, Status, Topic};
use crate::data::failure::Obstacle;
use crate::data::stage::Stage;
use crate::stages::named::lab::Fact;

/// The log length at which an untrimmed log would exceed the limit on the persisted state. A run must get
/// this far to show that snapshots trim the log.
pub(super) const LONG_LOG: i64 = 199;

const NO_VOTE_REQUEST: &str =
    "no RPC asked for a vote, as far as the judge can tell. Name that RPC `RequestVote`";
const NO_LATE_SNAPSHOT: &str = "no InstallSnapshot was seen to arrive after later entries";
const NO_SNAPSHOT_IN_PAUSE: &str = "no InstallSnapshot was seen to arrive while the service paused";
const NO_COMMAND: &str = "no applied command was seen in an AppendEntries. Keep the command in a \
                          field of its entry, as Start got it";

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
    /// True if at least one run has shown how a voter says yes and no, to a request that is no pre-vote.
    pub(super) knows_votes: bool,
    /// True if at least one run had a request for votes that is no pre-vote.
    pub(super) knows_campaigns: bool,
    pub(super) obstacles: Obstacles,
    /// By topic: the first run that has earned a warning.
    pub(super) warnings: BTreeMap<Topic, Sighting>,
    /// The number of snapshots delivered on `applyCh` that raised a replica's applied index.
    pub(super) installs: usize,
    /// The number of snapshots that reached a peer whose log went beyond them.
    pub(super) late_snapshots: usize,
    /// The number of pauses of a service during which a snapshot reached its peer.
    pub(super) pauses_with_snapshot: usize,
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
        self.knows_votes |= other.knows_votes;
        self.knows_campaigns |= other.knows_campaigns;
        self.obstacles.add(&other.obstacles);
        for (topic, sighting) in &other.warnings {
            if self
                .warnings
                .get(topic)
                .is_none_or(|own| sighting.place < own.place)
            {
                self.warnings.insert(*topic, sighting.clone());
            }
        }
        self.installs += other.installs;
        self.late_snapshots += other.late_snapshots;
        self.pauses_with_snapshot += other.pauses_with_snapshot;
        self.measured_index = self.measured_index.max(other.measured_index);
        self.state_bytes = self.state_bytes.max(other.state_bytes);
    }

    /// Adapts the table of findings to MIT's lab: replaces the rows that depend on state reports with rows
    /// about the checked votes, applied commands, commits and snapshots.
    pub fn amend(&self, stage: Stage, findings: &mut Vec<Finding>) {
        findings.retain(|finding| {
            !matches!(
                finding.topic,
                Topic::Rules | Topic::Answers | Topic::Logs | Topic::Repeats | Topic::Snapshots
            )
        });
        let mut rows = vec![self.votes_row()];
        if stage >= Stage::Repair {
            let applies = counted(self.applies, "command");
            let text = format!("{applies} on applyCh, in order, and equal at each index");
            rows.extend([row(Topic::Applies, Status::Shown, text), self.commits_row()]);
            rows.extend(self.logs_row());
        }
        if stage == Stage::Snapshots {
            rows.push(self.snapshots_row());
        }
        let unchecked = if stage == Stage::Elections {
            "a reign that ends between two calls of GetState may be missed, and votedFor is seen \
             only in replies"
        } else {
            "Log Matching, Leader Append-Only, nextIndex and matchIndex are checked only by their \
             effects; a reign that ends between two calls of GetState may be missed"
        };
        rows.push(row(Topic::InnerState, Status::NotTested, unchecked.into()));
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
            .map(|(&topic, sighting)| sighting.row(topic))
    }

    /// Returns the reason why the RPCs did not show facts of this kind, with the cure.
    pub(super) fn obstacle_to(&self, fact: Fact) -> Option<String> {
        let Obstacles {
            votes,
            commits,
            logs,
            if_no_votes,
            if_no_acceptance,
        } = &self.obstacles;
        let described = |obstacle: &Option<Obstacle>| obstacle.as_ref().map(Obstacle::to_string);
        let unbound = || described(if_no_votes).unwrap_or_else(|| NO_VOTE_REQUEST.into());
        match fact {
            Fact::LateSnapshot => (self.late_snapshots == 0).then(|| NO_LATE_SNAPSHOT.into()),
            Fact::SnapshotInPause => {
                (self.pauses_with_snapshot == 0).then(|| NO_SNAPSHOT_IN_PAUSE.into())
            }
            Fact::Vote => described(votes).or((!self.knows_votes).then(unbound)),
            Fact::Copy => described(commits).or((self.commits == 0).then(|| NO_COMMAND.into())),
            Fact::LogEnd => described(logs)
                .or(described(if_no_acceptance).filter(|_| !self.knows_acceptance))
                .or((!self.knows_campaigns).then(unbound)),
        }
    }

    fn votes_row(&self) -> Finding {
        if let Some(obstacle) = self.obstacle_to(Fact::Vote) {
            return row(Topic::Votes, Status::NotTested, obstacle);
        }
        let (votes, leaders) = (counted(self.votes, "vote"), counted(self.leaders, "leader"));
        let text =
            format!("{votes} and {leaders}: one vote for each peer and one leader in a term");
        row(Topic::Votes, Status::Shown, text)
    }

    fn commits_row(&self) -> Finding {
        if let Some(obstacle) = self.obstacle_to(Fact::Copy) {
            return row(Topic::Commits, Status::NotTested, obstacle);
        }
        let commits = counted(self.commits, "entry");
        let text = format!(
            "{commits} applied only after a majority had accepted an entry from the leader's term"
        );
        row(Topic::Commits, Status::Shown, text)
    }

    /// Returns a row if the rules for lost entries and for a voter's log could not be checked.
    fn logs_row(&self) -> Option<Finding> {
        Some(row(
            Topic::LostEntries,
            Status::NotTested,
            self.obstacle_to(Fact::LogEnd)?,
        ))
    }

    fn snapshots_row(&self) -> Finding {
        let facts = format!(
            "{} caught up by a snapshot; at most {} bytes of Raft state through index {} (the lab \
             allows {STATE_BYTES_MAX})",
            counted(self.installs, "peer"),
            self.state_bytes,
            self.measured_index
        );
        let is_shown = self.installs > 0 && self.measured_index >= LONG_LOG;
        row(
            Topic::Snapshots,
            if is_shown {
                Status::Shown
            } else {
                Status::NotShown
            },
            facts,
        )
    }
}

fn row(topic: Topic, status: Status, text: String) -> Finding {
    Finding {
        topic,
        status,
        text,
        advice: None,
    }
}
