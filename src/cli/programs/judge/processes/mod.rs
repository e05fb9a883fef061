//! The replicas' processes: starting, feeding, measuring and killing them.
//!
//! The user's program may hang, flood its output or exit at any time, and the judge has to go on. `cluster` owns the
//! processes of one run. In real time a busy machine looks like a slow replica, so `load` measures the machine, and a
//! deadline that is missed under overload leaves the run undecided.

pub(super) mod cluster;
pub(super) mod deadline;
pub(super) mod load;
pub(super) mod mirror;
pub(super) mod nodes;
mod pipes;
pub(super) mod system;
