//! The replicas' processes: starting, feeding, measuring and killing them.

pub(super) mod cluster;
pub(super) mod deadline;
pub(super) mod load;
pub(super) mod mirror;
mod pipes;
pub(super) mod system;
