//! The timeline of a world: how it came to be what it is, the way back, and what else it might
//! have become.
//!
//! A world is a function of its scenario, its seed and what was done to it from
//! outside. So a [`Recording`](super::Recording) of these three is all that is needed to see it again,
//! and any moment of its past. To go back, the timeline does not undo anything: it
//! keeps copies of the world at some other moments, takes the last one before the
//! moment asked for, and replays what came between.
//!
//! # Branches
//!
//! Going back forgets nothing: what was done later is done again at its time, until something
//! else is done. That begins a branch, and what was is kept as another. So the past of a timeline
//! is a tree, of which one branch is shown at one moment.
//!
//! # What it may take
//!
//! However long a world runs, its past takes no more memory than is stated here.
//!
//! - The copies are the closer together the nearer they are to what is shown. They are
//!   trimmed freely: whatever moment they lie at, the past is the same.
//! - What was done from outside can't be trimmed, or nobody could see the world again. So once
//!   there is too much of it nothing more can be [done](super::TimelineError::RecordingFull), though the
//!   world goes on.
//! - What happened is counted in some thousands of slots for each branch, which become wider, and
//!   told in a journal that forgets the oldest of what is most frequent.
//!
//! A timeline can also begin with a recording: what was done then falls due
//! like anything else.

mod aim;
mod branches;
mod compare;
mod comparison;
mod file;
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
