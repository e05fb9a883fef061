//! Replay: what was done to a world, the way back, and what else might have been done.
//!
//! - `recording` is the file, a list of `intervention`s. `check` validates one, `older` carries one over from
//!   another version, and `recorder` writes one without keeping a past.
//! - `tree` has the branches, `chronicle` what happened on each, and `checkpoints` the copies of the world.
//!   A `follower` is a world that walks along a branch.
//! - `timeline` puts these together: it shows one moment, seeks another, and compares two branches.

mod check;
mod checkpoints;
mod chronicle;
mod fault;
mod follower;
mod intervention;
mod limits;
mod moment;
mod older;
mod recorder;
mod recording;
mod timeline;
mod tree;

pub use chronicle::Bucket;
pub use fault::{BranchFault, ReplayError, ReplayFault, TimelineError};
pub use intervention::Intervention;
pub use limits::{BEHAVIOUR, BRANCHES_MAX, FORMAT, NAME_CHARS_MAX};
pub use moment::{MarkKind, Moment};
pub use older::CarriedOver;
pub use recorder::Recorder;
pub use recording::{RecordedBranch, Recording, ShownMoment};
pub use timeline::{
    BranchView, Branches, Compare, CompareProgress, ComparedAnswer, ComparedPair, ComparedReplica,
    ComparedRequest, Comparison, DeletedBranch, Overview, Seek, SeekProgress, SeekRequest, SeekTo,
    Side, Timeline, TraceProgress, Tracing, Weight,
};
pub use tree::BranchId;
