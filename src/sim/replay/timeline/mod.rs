//! The timeline of a world: its history, seeking within that history, and alternative branches.
//!
//! A world is a function of its scenario, its seed and the actions performed from outside. So a
//! [`Recording`](super::Recording) of these three is enough to reproduce any moment of its past. To go back,
//! the timeline does not undo anything. It keeps copies of the world at various moments, takes the last copy
//! before the requested moment, and replays the events in between.
//!
//! # Branches
//!
//! Going back discards nothing: later interventions are replayed at their times, until the user performs a
//! different action. That action starts a new branch, and the old history is kept as another branch. So the
//! history of a timeline is a tree, of which one branch is displayed at one moment.
//!
//! # Memory limits
//!
//! However long a world runs, its history stays within these bounds.
//!
//! - The copies are denser near the displayed moment. They can be evicted freely, because the history does
//!   not depend on which moments have copies.
//! - Interventions can't be evicted, or the world could not be replayed. So once there are too many, further
//!   actions are [refused](super::TimelineError::RecordingFull), though the world keeps running.
//! - Events are counted in at most a few thousand slots per branch, which widen as the run grows. They are
//!   also listed in a journal, which drops the oldest notices of the most frequent kind.
//!
//! A timeline can also start from a recording. The recorded interventions then become due like any other
//! event.

mod aim;
mod branches;
mod compare;
mod comparison;
mod file;
mod outbox;
mod overview;
mod present;
mod search;
mod seek;
#[cfg(test)]
mod tests;
mod tracing;

pub use self::aim::{SeekRequest, SeekTo};
pub use self::branches::{BranchView, Branches, DeletedBranch};
pub use self::compare::{Compare, CompareProgress};
pub use self::comparison::{
    ComparedAnswer, ComparedPair, ComparedReplica, ComparedRequest, Comparison, Side,
};
pub use self::overview::Overview;
pub use self::present::{Timeline, Weight};
pub use self::seek::{Seek, SeekProgress};
pub use self::tracing::{TraceProgress, Tracing};
