//! A scenario as it is read. The default of `candidates_catch_up` depends on the recording that holds the scenario.

use raftarium_raft::flaw::Flaw;
use serde::Deserialize;

use super::{
    Batch, ClientLink, ClientSettings, Clock, DiskSettings, Link, LinkQuality, Protocol, Rules,
    Scenario, SnapshotSettings, StoreSettings, Story, TimedAction, Timing, Workload,
};

macro_rules! scenario_file {
    ($($field:ident: $type:ty,)*) => {
        /// The fields of a [`Scenario`], of which `candidates_catch_up` may still be open.
        #[derive(Deserialize)]
        #[serde(rename = "Scenario", default, deny_unknown_fields)]
        pub(crate) struct ScenarioFile {
            $($field: $type,)*
            pub(crate) candidates_catch_up: Option<bool>,
        }

        impl Scenario {
            /// The names of a scenario's fields.
            pub const FIELDS: &[&str] = &[$(stringify!($field),)* "candidates_catch_up"];
        }

        impl Default for ScenarioFile {
            fn default() -> Self {
                let Scenario { $($field,)* .. } = Scenario::default();
                Self { $($field,)* candidates_catch_up: None }
            }
        }

        impl From<ScenarioFile> for Scenario {
            fn from(file: ScenarioFile) -> Self {
                let mut scenario = Self {
                    $($field: file.$field,)*
                    candidates_catch_up: file.candidates_catch_up.unwrap_or(false),
                };
                scenario.time_opening_moves();
                scenario
            }
        }
    };
}

scenario_file! {
    title: String,
    story: Story,
    seed: Option<u64>,
    flaw: Option<Flaw>,
    rules: Rules,
    stopped_by: Option<Vec<String>>,
    replicas: u16,
    spares: u16,
    by_hand: bool,
    test: Option<String>,
    timing: Timing,
    clocks: Vec<Clock>,
    network: LinkQuality,
    links: Vec<Link>,
    client_network: LinkQuality,
    client_links: Vec<ClientLink>,
    disk: DiskSettings,
    batch: Batch,
    protocol: Protocol,
    snapshots: SnapshotSettings,
    store: StoreSettings,
    clients: ClientSettings,
    workload: Workload,
    actions: Vec<TimedAction>,
}
