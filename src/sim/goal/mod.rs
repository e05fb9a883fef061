//! Goals: conditions on a run, such as “two replicas lead” or “a write was answered within 80 ms”.
//!
//! A lesson asks a person to bring one about, and says of some others why they are not it yet. In a file a
//! condition is a flat object:
//!
//! ```json
//! { "then": [{ "running": 3 }, { "event": "answered", "client": 1 }] }
//! ```
//!
//! Goals are [set](crate::World::pursue) on a world, which looks at them after each event. What they
//! remember belongs to the world, and so to its copies: who goes back in time finds what was remembered then.
//! Looking changes nothing, and a world without goals does not look.

mod actions;
mod check;
mod holds;
mod pursuit;
mod writes;

use std::fmt;

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::ClientId;
use serde::de::{Deserializer, SeqAccess, Visitor};
use serde::{Deserialize, Serialize, de};

#[doc(hidden)]
pub use self::actions::{check_name, is_called};
#[doc(hidden)]
pub use self::check::Check;
pub(crate) use self::pursuit::Pursuit;
use super::replay::Moment;
use super::scenario::StoryEvent;
use super::scenario::action::Target;
use super::scenario::{ScenarioError, from_json};

/// A condition on a run. Of the fields `leaders`, `leader`, `running`, `replica`, `in_sync`, `write`, `event`, `did`,
/// `broken`, `all`, `any`, `not`, `then` and `hold` it has one; the others say more about that one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Goal {
    /// At least this many running replicas believe that they are the leader.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub leaders: Option<u64>,
    /// This replica is the running leader of the latest term. `"any"`: some replica is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub leader: Option<Target>,
    /// Exactly this many replicas are running.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub running: Option<u64>,

    /// All that the condition says is true of this replica. `"any"`: of at least one replica. With `event` or
    /// `did`: only what concerns this replica counts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replica: Option<Target>,
    /// With `replica`: its state or its role.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub is: Option<ReplicaIs>,
    /// With `replica`: the terms of all entries in its log.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub log: Option<Vec<u64>>,
    /// With `replica`: its commit index is at least this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub commit: Option<u64>,
    /// With `replica`: whether its log skips a term, for example from term 1 to term 3.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub skips_term: Option<bool>,
    /// With `replica`: its log contains this write.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub has: Option<String>,
    /// With `replica`: its log does not contain this write.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lacks: Option<String>,
    /// With `replica`: according to its log exactly these replicas vote, and no change of the members is under
    /// way.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub members: Option<Vec<ReplicaId>>,
    /// With `replica`: its log is longer than the log of this replica, or of the `"leader"`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub longer_than: Option<Target>,

    /// These replicas, or `"all"`, are running, and their logs are as long as the leader's and committed to the
    /// end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub in_sync: Option<InSync>,

    /// All that the condition says is true of this write.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub write: Option<String>,
    /// With `write`: whether a leader has ever appended it to its log.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub taken: Option<bool>,
    /// With `write`: exactly this many logs contain it, those of crashed replicas included.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on: Option<u64>,
    /// With `write`: the log of one running replica contains it at least this many times.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub copies: Option<u64>,
    /// With `write`: whether it is committed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub committed: Option<bool>,
    /// With `write`: whether a client was told that it is written.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub acknowledged: Option<bool>,

    /// This event has happened since the start of the run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub event: Option<StoryEvent>,
    /// With `event`: it happened to this client.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub client: Option<ClientId>,
    /// With `event`: it happened at least this many times.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub times: Option<u64>,
    /// With `event`: the client waited for its answer at most this long, in microseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub within_us: Option<u64>,

    /// Somebody has done this by hand since the start of the run, or tried to: the name of an action, or of a
    /// group of actions. What the scenario does by itself does not count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub did: Option<String>,
    /// The property with this name is broken. `"any"`: at least one is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub broken: Option<String>,

    /// All of these conditions hold.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub all: Option<Vec<Goal>>,
    /// At least one of these conditions holds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub any: Option<Vec<Goal>>,
    /// This condition does not hold.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub not: Option<Box<Goal>>,
    /// These conditions have held one after the other. Each counts only what happens after the one before it
    /// has held.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub then: Option<Vec<Goal>>,
    /// This condition has held without a break for `for_us`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hold: Option<Box<Goal>>,
    /// With `hold`: how long, in microseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub for_us: Option<u64>,
}

/// What a replica is, as a [`Goal`] asks for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum ReplicaIs {
    /// It is running, in any role.
    Running,
    /// It is paused: it keeps its memory but does nothing.
    Paused,
    /// It has crashed.
    Crashed,
    /// It is a running follower.
    Follower,
    /// It is running, and asks whether it could win an election.
    PreCandidate,
    /// It is running, and asks for votes.
    Candidate,
    /// It is running, and believes that it is the leader.
    Leader,
}

/// Which replicas are to be in sync.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
#[non_exhaustive]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(type = "ReplicaId[] | 'all'")
)]
pub enum InSync {
    /// These.
    These(Vec<ReplicaId>),
    /// `"all"` of them.
    All(&'static str),
}

/// How a goal stands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct GoalView {
    /// Whether it held after the last event.
    pub holds: bool,
    /// When it was reached first, if it was.
    pub since: Option<Moment>,
}

impl Goal {
    /// Reads a goal. Whether it suits a world is found out when it is [set](crate::World::pursue).
    ///
    /// # Errors
    /// The first fault found, as in a [scenario](crate::scenario::Scenario::from_json).
    pub fn from_json(text: &str) -> Result<Self, ScenarioError> {
        from_json(text)
    }
}

impl<'de> Deserialize<'de> for InSync {
    fn deserialize<D: Deserializer<'de>>(reader: D) -> Result<Self, D::Error> {
        struct ListOrAll;

        impl<'de> Visitor<'de> for ListOrAll {
            type Value = InSync;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a list of replicas, or \"all\"")
            }

            fn visit_str<E: de::Error>(self, text: &str) -> Result<InSync, E> {
                if text == "all" {
                    return Ok(InSync::All("all"));
                }
                Err(E::invalid_value(de::Unexpected::Str(text), &self))
            }

            fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<InSync, A::Error> {
                let mut replicas = Vec::new();
                while let Some(replica) = list.next_element()? {
                    replicas.push(replica);
                }
                Ok(InSync::These(replicas))
            }
        }

        reader.deserialize_any(ListOrAll)
    }
}
