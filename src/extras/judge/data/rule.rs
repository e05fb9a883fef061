//! The rules that the stages' texts state.
//!
//! A rule is an item of the numbered list in a stage's Markdown, and ends with its id: `<!-- OneVote -->`. So the
//! rules can be reworded and reordered without any change to the tests.

use super::stage::Stage;

/// The id of a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "the stages' texts state the rules")]
pub enum Rule {
    // store
    Write,
    Read,
    Cas,
    MissingKey,
    // elections
    HigherTerm,
    LowerTerm,
    Candidacy,
    ElectionTimeout,
    OneVote,
    MajorityOfVotes,
    VoteCount,
    Heartbeats,
    CandidateYields,
    StepDown,
    // replication
    OnlyLeaderServes,
    LeaderAppends,
    PeerIndices,
    FollowerAppends,
    MajorityOfCopies,
    FollowerCommit,
    Apply,
    // repair
    LogCheck,
    Conflict,
    CommitWithinMessage,
    UpToDate,
    OwnTermCommit,
    NewTerm,
    Confirmation,
    NewLeaderServes,
    AnswerByEntry,
    // disk
    SaveVote,
    SaveLog,
    RestartAsFollower,
    ApplyAfterRestart,
    // clients
    Session,
    SessionOnApply,
    Repeat,
    NoLocalRead,
    ReadWithoutLog,
    // snapshots
    TakeSnapshot,
    SnapshotIsCopy,
    SaveSnapshot,
    SnapshotInLog,
    SendSnapshot,
    OldSnapshot,
    InstallSnapshot,
    LogAfterSnapshot,
    /// MIT's lab has no text of ours, so the claim of each of its tests is the rule.
    OfLab,
}

/// A rule as a stage's text states it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Statement {
    /// The stage that introduces the rule.
    pub stage: Stage,
    /// The number that the reader sees beside the rule.
    pub number: usize,
    /// The rule, in Markdown.
    pub text: &'static str,
    id: &'static str,
}

impl Rule {
    /// Returns the rule's place and words, unless it belongs to MIT's lab.
    pub fn statement(self) -> Option<Statement> {
        let id = format!("{self:?}");
        Stage::ALL
            .into_iter()
            .flat_map(Stage::rules)
            .find(|rule| rule.id == id)
    }
}

impl Stage {
    /// Returns the task, in Markdown.
    pub fn text(self) -> &'static str {
        match self {
            Self::Store => include_str!("../text/en/stages/store.md"),
            Self::Elections => include_str!("../text/en/stages/elections.md"),
            Self::Replication => include_str!("../text/en/stages/replication.md"),
            Self::Repair => include_str!("../text/en/stages/repair.md"),
            Self::Disk => include_str!("../text/en/stages/disk.md"),
            Self::Clients => include_str!("../text/en/stages/clients.md"),
            Self::Snapshots => include_str!("../text/en/stages/snapshots.md"),
        }
    }

    /// Returns the items of the task's numbered list.
    pub fn rules(self) -> impl Iterator<Item = Statement> {
        self.text().lines().filter_map(move |line| {
            let (number, item) = line.split_once(". ")?;
            let (text, id) = item.split_once(" <!-- ").unwrap_or((item, ""));
            Some(Statement {
                stage: self,
                number: number.parse().ok()?,
                text,
                id: id.trim_end_matches(" -->"),
            })
        })
    }
}
