//! Replay: recording the actions on a world, going back in time, and branching off to try other actions.
//!
//! - `recording` is the file format, a list of `intervention`s. `check` validates a recording, `older`
//!   converts one from another version, and `recorder` writes one without keeping past states.
//! - `tree` holds the branches, `chronicle` a summary of the events on each branch, and `checkpoints` the
//!   copies of the world. A `playhead` is a world that replays a branch.
//! - `timeline` combines these: it displays one moment, seeks to another, and compares two branches.

mod check;
mod checkpoints;
mod chronicle;
mod error;
mod intervention;
mod limits;
mod moment;
mod older;
mod playhead;
mod recorder;
mod recording;
mod stored;
mod timeline;
mod tree;

pub use chronicle::Bucket;
pub use error::{BranchFault, ReplayError, ReplayFault, TimelineError};
pub use intervention::Intervention;
pub use limits::{BEHAVIOUR, BRANCHES_MAX, FIRST_EXACT_BEHAVIOUR, FORMAT, NAME_CHARS_MAX};
pub use moment::{MarkKind, Moment};
pub use older::CarriedOver;
pub use recorder::Recorder;
pub use recording::{RecordedBranch, Recording, ShownMoment};
pub use stored::migrated_behaviour;
pub use timeline::{
    BranchView, Branches, Compare, CompareProgress, ComparedAnswer, ComparedPair, ComparedReplica,
    ComparedRequest, Comparison, DeletedBranch, Overview, Seek, SeekProgress, SeekRequest, SeekTo,
    Side, Timeline, TraceProgress, Tracing, Weight,
};
pub use tree::BranchId;
