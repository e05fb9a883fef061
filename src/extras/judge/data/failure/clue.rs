//! The evidence that accompanies a failure, and the reasons for giving no verdict.

use raftarium_sentence::Text;
use serde::Serialize;

use super::{CourseClue, LabWarning};

/// A fact that helps to find the cause of a failure.
///
/// A clue has its own variant only if code looks for it, if its words depend on the audience, or if another package
/// makes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Clue {
    /// An observation that is only printed.
    Fact(Text),
    /// An observation about one message.
    OfMessage(Text, Citation),
    /// No replica led during an outage.
    NoLeader(Text),
    /// An observation that blames the last message that the replica received.
    LastMessage(Text),
    /// A replica remained the leader, but acknowledged no write.
    NoWrite(Text),
    /// The followers answered a leader that acknowledged no write.
    AppendsAnswered(Text),
    /// No snapshot made the persisted state smaller.
    NeverShrank(Text),
    /// A doubtful habit of a solution of MIT's lab.
    Warning(LabWarning),
    /// Evidence about a replica of the networks course, with the message that shows it.
    Course(CourseClue, Option<Citation>),
    /// A replica that had never saved anything was killed.
    SavedNothing {
        /// The replica's name.
        node: String,
        /// The time of the kill.
        at_us: u64,
    },
    /// The run supports no cause, or too many.
    CauseUnknown,
    /// The machine was busy, but not too busy for a verdict.
    Busy(Load),
}

impl Clue {
    /// Returns the message that the clue is about, if there is one.
    pub fn citation(&self) -> Option<Citation> {
        match self {
            Self::OfMessage(_, citation) => Some(*citation),
            Self::Course(_, citation) => *citation,
            _ => None,
        }
    }
}

/// A message that a clue is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Citation {
    /// The index of the message in the run's `messages`.
    pub message: usize,
    /// The replica whose prints matter: the sender of a wrong message, or the receiver of an ignored one.
    pub node: usize,
}

/// The step of a replica that a clue describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct ClueStep {
    /// The replica.
    pub node: usize,
    /// The step is the replica's first at or after this time.
    pub at_us: u64,
    /// The index of the entry that the step stored or removed, if the clue is about that.
    pub index: Option<u64>,
    /// The part of the step that the clue is about, if that is no entry.
    pub focus: Option<Focus>,
}

/// An action within a step, whose line a debugger marks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Focus {
    /// The step sends messages to replicas.
    Sends,
    /// The step sets a timer.
    Timer,
}

impl ClueStep {
    pub(crate) fn new(node: usize, at_us: u64) -> Self {
        Self {
            node,
            at_us,
            index: None,
            focus: None,
        }
    }

    pub(crate) fn with_focus(self, focus: Focus) -> Self {
        let focus = Some(focus);
        Self { focus, ..self }
    }

    pub(crate) fn with_index(self, index: u64) -> Self {
        let index = Some(index);
        Self { index, ..self }
    }
}

/// The last entry of a log. The order of the values is that of §5.4.1, if both terms are known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogEnd {
    /// The entry's term, if it is known.
    pub term: Option<u64>,
    /// The entry's index, or 0 for an empty log.
    pub index: u64,
}

/// Measurements of how busy the machine was during a part of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Load {
    /// The elapsed time.
    pub passed_us: u64,
    /// The total lateness of the judge's timers.
    pub late_us: u64,
    /// The time that a replica waited for a processor.
    pub waiting_us: u64,
    /// The processor time of the replicas.
    pub running_us: u64,
}

/// The reason why a run neither passes nor fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// A leader was still repairing a log when the time ran out.
    SlowRepair,
    /// Writes were acknowledged only after their clients had given up.
    LateAnswers,
    /// A deadline passed on an overloaded machine.
    Overload(Load),
    /// The same for a single run, whose own load was small.
    Crowded(Load),
    /// A replica in lock-step did not wait for its next input.
    Stuck {
        /// The replica's name.
        node: String,
        /// The place in the program, as `FILE:LINE`.
        line: Option<String>,
    },
    /// A replica of the networks course sent a message to one that had not said `hello`, in real time.
    BeforeHello {
        /// The sender's id.
        from: String,
        /// The receiver's id.
        to: String,
    },
    /// Files in the working directory may have carried state from one run to another.
    SharedFiles,
    /// A solution of MIT's lab went on after a snapshot that only it can read.
    UnreadableSnapshot,
    /// The wrapper of a solution could not do its work, for the reason that it gave.
    Unusable(String),
    /// A Go program reached a limit that real time does not have.
    VirtualTime {
        /// The limit.
        limit: Limit,
        /// The place in the program, as `FILE:LINE`.
        line: Option<String>,
    },
}

/// A limit of Go's virtual time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// A loop that spins was slowed down, and then a deadline passed.
    BusyLoop,
    /// The program computes for too long.
    Processor,
    /// The program keeps too much memory.
    Memory,
    /// The program waits for something outside its process.
    Outside,
}
