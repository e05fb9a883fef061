//! A scenario: a world as a file. Everything in it is data that a person can
//! write by hand; what is left out has a default that makes a calm cluster.
//!
//! ```json
//! {
//!   "title": "The leader crashes",
//!   "story": "What to watch for.",
//!   "seed": 7,
//!   "replicas": 5,
//!   "network": { "latency": { "uniform": { "min_us": 8000, "max_us": 16000 } }, "loss": "1/20" },
//!   "workload": { "clients": 2, "operations_per_second": 20, "reads": "4/5", "keys": 8 },
//!   "actions": [
//!     { "at_us": 2000000, "do": { "crash": { "replica": "leader" } } },
//!     { "at_us": 4000000, "do": { "restart": { "replica": "crashed" } } }
//!   ]
//! }
//! ```
//!
//! Times are in microseconds of virtual time, chances are ratios of whole numbers
//! (`"1/20"`), replicas are numbered from 1. An unknown field is an error, and each
//! error names the path of the field (see [`Scenario::from_json`]). A key of the store
//! has 1 to 256 bytes, a value 4,096 at most.

pub mod action;
#[doc(hidden)]
pub mod concern;
mod defaults;
mod error;
mod limits;
mod parse;
pub mod ratio;
mod reader;
mod settings;
mod shipped;
mod story;

use raftarium_raft::ReplicaId;
use raftarium_raft::flaw::Flaw;
use raftarium_raft::kv::StoreBounds;
use serde::{Deserialize, Serialize};

use self::action::Action;
pub use self::error::{Place, ScenarioError};
pub(crate) use self::limits::clocks_together;
pub use self::limits::{validate_action, validate_operation};
pub(crate) use self::parse::read_field;
pub use self::parse::{from_json, read as from_json_of_size};
#[doc(hidden)]
pub use self::settings::true_rate;
pub use self::settings::{
    Batch, ClientLink, ClientSettings, Clock, DiskSettings, Latency, Link, LinkQuality, Protocol,
    ReadMode, ReplicationMode, SnapshotSettings, StoreSettings, Timers, Timing, Workload,
};
pub use self::shipped::{Shipped, demonstrations, shipped};
pub use self::story::{Story, StoryEvent, StoryStep};

/// A world as a file: who lives in it, how its network and disks behave, what is
/// asked of it, and what befalls it when.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Scenario {
    /// A short name for menus; at most 256 bytes.
    pub title: String,
    /// What to watch for: a text, or a list of steps that follow the run.
    pub story: Story,
    /// The seed for the run, unless another one is asked for; at most 2^53 − 1. Without it, the page draws a
    /// new one each time.
    pub seed: Option<u64>,
    /// A rule that all replicas break on purpose. Wherever the scenario is shown, it says so.
    pub flaw: Option<Flaw>,
    /// The names of the properties that stop the run when they are broken. Without it, any broken property
    /// does. At any other one the run continues, and is marked as broken. If a replica's own indices are out of
    /// order, the run always stops.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stopped_by: Option<Vec<String>>,
    /// How many replicas the cluster has at the start, 1 to 51.
    pub replicas: u16,
    /// How many more replicas run without being members, until a change of the members adds them. Their numbers
    /// follow those of the members. At most 51 replicas in all.
    pub spares: u16,
    /// Ticks, heartbeats and election timeouts.
    pub timing: Timing,
    /// Clocks that are fast, slow or out of step; at most one entry for each replica.
    pub clocks: Vec<Clock>,
    /// The network between replicas: latency, loss, duplication, reordering.
    pub network: LinkQuality,
    /// Links that differ from the network, or are cut from the start; at most one entry for each link.
    pub links: Vec<Link>,
    /// The network between clients and replicas, with the same fields as `network`.
    pub client_network: LinkQuality,
    /// Clients that are near one replica and far from another; at most one entry for each pair. All others use
    /// `client_network`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub client_links: Vec<ClientLink>,
    /// How long it takes to save something.
    pub disk: DiskSettings,
    /// How much goes into one `AppendEntries` message.
    pub batch: Batch,
    /// Which extensions of Raft are in use, and how.
    pub protocol: Protocol,
    /// Whether a candidate with an outdated log fetches what it lacks from the replicas that refused to vote
    /// for it, if it hears of no leader. Then it can win. The paper has no such thing: with `false` the
    /// candidate keeps losing until another replica wins.
    #[serde(skip_serializing_if = "is_true")]
    pub candidates_catch_up: bool,
    /// When replicas take snapshots of the key-value store to shorten their logs, and how they send them.
    pub snapshots: SnapshotSettings,
    /// What the key-value store remembers of its clients, and how much it holds. This is the same for all
    /// replicas and never changes, because it is part of the state machine.
    pub store: StoreSettings,
    /// How long clients wait, and when they give up.
    pub clients: ClientSettings,
    /// The requests that clients keep sending by themselves.
    pub workload: Workload,
    /// What happens, and when; at most 10,000 actions. Those with the same time happen in this order.
    pub actions: Vec<TimedAction>,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde asks like this")]
fn is_true(flag: &bool) -> bool {
    *flag
}

/// An action with its time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct TimedAction {
    /// When it happens, in microseconds of virtual time; 2^53 − 1 at most.
    pub at_us: u64,
    /// What happens. One that can't be done at that moment (there is no leader to
    /// crash) is left out, and the world says so.
    ///
    /// All but what an author can't mean: what falls due by itself (`tick`, `persist`,
    /// `wake`, `offer`) and what names a message (`deliver`, `drop`, `duplicate`,
    /// `hold`, `release`), for messages have no numbers before they are sent.
    #[serde(rename = "do")]
    pub action: Action,
}

impl Scenario {
    /// How many replicas run, those that don't belong to the cluster included.
    pub fn total(&self) -> u16 {
        self.replicas.saturating_add(self.spares)
    }

    /// The numbers of all replicas that run.
    pub fn all_replicas(&self) -> impl Iterator<Item = ReplicaId> + use<> {
        (1..=self.total()).map(ReplicaId)
    }

    /// What the key-value stores keep to.
    pub fn store_bounds(&self) -> StoreBounds {
        let StoreSettings {
            session_expiry_us,
            sessions_max,
            key_bytes_max,
            value_bytes_max,
            bytes_max,
        } = self.store;
        StoreBounds {
            session_expiry_us,
            sessions_max,
            key_bytes_max,
            value_bytes_max,
            bytes_max,
            flaw: self.flaw,
        }
    }
}
