//! The names and the order of the stages.

use serde::{Deserialize, Serialize};

/// The number of committed entries that a log may keep in the stage `snapshots`. `init` has it as `log_max`.
pub const LOG_MAX: u64 = 20;

/// A stage. A correct solution of a stage also passes all earlier stages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Stage {
    /// One replica answers `read`, `write` and `cas`.
    Store,
    /// A term has at most one leader, and a connected majority soon has one.
    Elections,
    /// Without faults, a write is answered only when a majority has it.
    Replication,
    /// Logs are repaired after partitions, loss and late messages.
    Repair,
    /// Term, vote and log survive kills.
    Disk,
    /// A repeated request is applied once, and no read is stale.
    Clients,
    /// Logs stay short, and a replica that is far behind catches up.
    Snapshots,
}

impl Stage {
    /// All stages, in their order.
    pub const ALL: [Self; 7] = [
        Self::Store,
        Self::Elections,
        Self::Replication,
        Self::Repair,
        Self::Disk,
        Self::Clients,
        Self::Snapshots,
    ];

    /// Returns the name that the command line and the page use.
    pub fn name(self) -> &'static str {
        match self {
            Self::Store => "store",
            Self::Elections => "elections",
            Self::Replication => "replication",
            Self::Repair => "repair",
            Self::Disk => "disk",
            Self::Clients => "clients",
            Self::Snapshots => "snapshots",
        }
    }

    /// Returns the stage with this name.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|stage| stage.name() == name)
    }
}
