//! Goals: conditions on a run, such as “two replicas lead” or “a write was answered within 80 ms”.
//!
//! A lesson asks the user to reach one goal, and uses other goals to explain why an attempt has not succeeded
//! yet. In a file, a condition is a flat object:
//!
//! ```json
//! { "then": [{ "running": 3 }, { "event": "answered", "client": 1 }] }
//! ```
//!
//! Goals are [set](crate::World::pursue) on a world, which evaluates them after each event. Their state is
//! part of the world and is copied with it, so going back in time restores that state too. Evaluating goals
//! does not affect the run, and a world without goals skips the evaluation.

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

/// A condition on a run. It has exactly one of the fields `leaders`, `leader`, `running`, `replica`,
/// `in_sync`, `write`, `event`, `did`, `broken`, `all`, `any`, `not`, `then` and `hold`. The other fields
/// qualify that field.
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

    /// This replica satisfies the other fields of the condition. `"any"`: at least one replica does. With
    /// `event` or `did`: only events or actions that concern this replica count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replica: Option<Target>,
    /// With `replica`: the replica's state or role.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub is: Option<ReplicaIs>,
    /// With `replica`: the terms of all entries in the replica's log.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub log: Option<Vec<u64>>,
    /// With `replica`: the replica's commit index is at least this value.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub commit: Option<u64>,
    /// With `replica`: whether the replica's log skips a term, for example from term 1 to term 3.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub skips_term: Option<bool>,
    /// With `replica`: the replica's log contains this put.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub has: Option<String>,
    /// With `replica`: the replica's log does not contain this put.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lacks: Option<String>,
    /// With `replica`: according to the replica's log, exactly these replicas vote, and no membership change
    /// is in progress.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub members: Option<Vec<ReplicaId>>,
    /// With `replica`: that replica's log is longer than the log of the replica given here, or of the
    /// `"leader"`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub longer_than: Option<Target>,

    /// These replicas, or `"all"`, are running, and their logs are as long as the leader's and committed to the
    /// end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub in_sync: Option<InSync>,
    /// With `in_sync`: whether the logs, or their snapshots, hold an entry from a client.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub client_entry: Option<bool>,

    /// This put satisfies the other fields of the condition.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub write: Option<String>,
    /// With `write`: whether a leader has ever appended the put to its log.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub taken: Option<bool>,
    /// With `write`: exactly this many logs contain the put, including the logs of crashed replicas.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on: Option<u64>,
    /// With `write`: the log of one running replica contains the put at least this many times.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub copies: Option<u64>,
    /// With `write`: whether the put is committed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub committed: Option<bool>,
    /// With `write`: whether the put was acknowledged to a client.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub acknowledged: Option<bool>,

    /// This event has happened since the start of the run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(target_family = "wasm", tsify(type = "Exclude<StoryEvent, object>"))]
    pub event: Option<StoryEvent>,
    /// With `event`: the event happened to this client.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub client: Option<ClientId>,
    /// With `event`: the event happened at least this many times.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub times: Option<u64>,
    /// With `event`: the client waited for its answer at most this long, in microseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub within_us: Option<u64>,

    /// The user has performed or attempted this action since the start of the run. The value is the name of
    /// an action or of a group of actions. The scenario's own actions do not count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub did: Option<String>,
    /// The property with this name is broken. `"any"`: at least one property is broken.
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
    /// These conditions have held one after the other. Each condition counts only events that occur after the
    /// previous condition has held.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub then: Option<Vec<Goal>>,
    /// This condition has held without a break for `for_us`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hold: Option<Box<Goal>>,
    /// With `hold`: how long the condition must hold, in microseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub for_us: Option<u64>,
}

/// A state or role that a [`Goal`] requires of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum ReplicaIs {
    /// The replica is running, in any role.
    Running,
    /// The replica is paused: it keeps its memory but does nothing.
    Paused,
    /// The replica has crashed.
    Crashed,
    /// The replica is a running follower.
    Follower,
    /// The replica is running, and asks whether it could win an election.
    PreCandidate,
    /// The replica is running, and asks for votes.
    Candidate,
    /// The replica is running, and believes that it is the leader.
    Leader,
}

/// The replicas that must be in sync with the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
#[non_exhaustive]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(type = "ReplicaId[] | 'all'")
)]
pub enum InSync {
    /// The listed replicas.
    These(Vec<ReplicaId>),
    /// All replicas, written as `"all"`.
    All(&'static str),
}

/// The status of a goal.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct GoalView {
    /// True if the goal held after the last event.
    pub holds: bool,
    /// The moment at which the goal first held, if it ever has.
    pub since: Option<Moment>,
}

impl Goal {
    /// Parses a goal from JSON. The goal is checked against a world only when it is
    /// [set](crate::World::pursue).
    ///
    /// # Errors
    /// Returns the first error found, as for a [scenario](crate::scenario::Scenario::from_json).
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
