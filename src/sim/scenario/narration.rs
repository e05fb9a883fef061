//! The narration of a scenario: one text, or steps that appear as the world runs.

use std::fmt;

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::ClientId;
use serde::de::{self, Deserialize, Deserializer, SeqAccess, Visitor};
use serde::{Deserialize as Read, Serialize};

use super::ScenarioError;
use super::limits::{
    NARRATION_BYTES_MAX, NUMBER_MAX, Valid, WORKING_CLIENTS_MAX, apart, replica, size, within,
};
use crate::view::MessageKind;

/// The narration that tells the viewer of a scenario what to watch for. In a file it is a text, or a list of
/// [steps](StoryStep).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Story {
    /// One text that is shown at once; at most 16,384 bytes.
    Text(String),
    /// Steps that are shown one after the other; at most 64, with at most 16,384 bytes of text in all.
    Steps(Vec<StoryStep>),
}

/// A step of a narration. It appears right after the previous step, unless it has to wait for the time `at_us` or
/// for the event `on`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Read)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct StoryStep {
    /// The text of the step.
    pub say: String,
    /// The step does not appear before this time, in simulated microseconds; at most 2^53 − 1, and not
    /// less than the time of an earlier step.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at_us: Option<u64>,
    /// The step appears at the first event of this kind after the previous step.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on: Option<StoryEvent>,
    /// Only events of this replica count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replica: Option<ReplicaId>,
    /// Only events of this client count: its messages, its answers and its sessions.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub client: Option<ClientId>,
}

/// An event that can trigger a step of a narration. Each is a kind of [trace
/// event](crate::view::trace::TraceEvent), except for the arrival of a message, which is too frequent for that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Read)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum StoryEvent {
    /// A replica becomes a candidate.
    ElectionStarted,
    /// A replica wins an election.
    LeaderElected,
    /// A leader or candidate becomes a follower.
    SteppedDown,
    /// A leader commits entries: its commit index rises.
    Committed,
    /// A follower deletes entries that conflict with the leader's.
    LogTruncated,
    /// A replica asks whether it could win an election.
    PreVoteStarted,
    /// A leader loses contact with its quorum.
    QuorumLost,
    /// A leader appends a membership change to its log.
    MembershipAppended,
    /// A membership change is committed.
    MembershipCommitted,
    /// A leader is asked to transfer its leadership, or abandons a transfer.
    Transfer,
    /// A replica takes a snapshot.
    SnapshotTaken,
    /// A replica installs a snapshot from its leader.
    SnapshotInstalled,
    /// A crash interrupts a disk write, but at least a part of the write reaches the disk.
    WriteInterrupted,
    /// A read returns an older value than some client has already seen.
    StaleRead,
    /// A client opens another session.
    SessionRenewed,
    /// A message is lost. With `replica`: a message from or to this replica.
    MessageLost,
    /// A client gets an answer. With `replica`: an answer from this replica.
    Answered,
    /// A client gives up on a request.
    GaveUp,
    /// The user or the scenario performs an action.
    Done,
    /// The cluster makes no progress: an election, a commit, a membership change or an answer is long
    /// overdue.
    Stuck,
    /// A property is broken.
    Violated,
    /// A message reaches its receiver. No condition can test this event.
    Arrived {
        /// The kind of the message.
        kind: MessageKind,
        /// The sender: a replica's number, or `"client"` for the reader. By default, any sender counts. To name
        /// another client, omit this field, and give the step a `client`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[cfg_attr(target_family = "wasm", tsify(type = "number | \"client\""))]
        from: Option<Party>,
        /// The receiver, written like `from`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[cfg_attr(target_family = "wasm", tsify(type = "number | \"client\""))]
        to: Option<Party>,
    },
}

/// The sender or the receiver of a message. A file has a replica's number, or `"client"`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Read)]
#[serde(
    rename_all = "snake_case",
    expecting = "expected the number of a replica, or `client`; to wait for another client, give the step a `client`"
)]
pub enum Party {
    /// The user's own client.
    Client,
    /// A replica.
    #[serde(untagged)]
    Replica(ReplicaId),
}

const STEPS_MAX: usize = 64;

impl Story {
    /// True if the narration has no text and no steps.
    pub fn is_empty(&self) -> bool {
        match self {
            Self::Text(text) => text.is_empty(),
            Self::Steps(steps) => steps.is_empty(),
        }
    }

    /// Returns the narration's steps, or an empty slice if the narration is a single text.
    pub fn steps(&self) -> &[StoryStep] {
        match self {
            Self::Text(_) => &[],
            Self::Steps(steps) => steps,
        }
    }

    pub(super) fn validate(&self, replicas: u16) -> Valid {
        match self {
            Self::Text(text) => size("story", text.len(), 0..=NARRATION_BYTES_MAX, "bytes"),
            Self::Steps(steps) => validate_steps(steps, replicas).map_err(|e| e.within("story")),
        }
    }
}

fn validate_steps(steps: &[StoryStep], replicas: u16) -> Valid {
    size("", steps.len(), 1..=STEPS_MAX, "steps")?;
    let bytes = steps.iter().map(|step| step.say.len()).sum();
    size("", bytes, 1..=NARRATION_BYTES_MAX, "bytes")?;
    let mut least_us = 0;
    for (number, step) in steps.iter().enumerate() {
        let faulty = |e: ScenarioError| e.within(format_args!("[{number}]"));
        if let Some(at_us) = step.at_us {
            within("at_us", at_us, least_us..=NUMBER_MAX).map_err(faulty)?;
            least_us = at_us;
        }
        if let Some(id) = step.replica {
            replica("replica", id, replicas).map_err(faulty)?;
        }
        if let Some(ClientId(id)) = step.client {
            within("client", id, 1..=1 + WORKING_CLIENTS_MAX).map_err(faulty)?;
        }
        if let Some(StoryEvent::Arrived { kind, from, to }) = step.on {
            let checked = validate_ends(kind, from, to, replicas);
            checked.map_err(|e| faulty(e.within("on.arrived")))?;
        }
    }
    Ok(())
}

/// Checks that a message of this kind can travel between these ends, since its step would otherwise never appear.
fn validate_ends(
    kind: MessageKind,
    from: Option<Party>,
    to: Option<Party>,
    replicas: u16,
) -> Valid {
    let from_client = kind == MessageKind::ClientRequest;
    let to_client = [MessageKind::ClientAnswer, MessageKind::ClientRedirect].contains(&kind);
    for (path, party, is_client) in [("from", from, from_client), ("to", to, to_client)] {
        let expected = match (party, is_client) {
            (None, _) | (Some(Party::Client), true) => continue,
            (Some(Party::Replica(id)), false) => {
                replica(path, id, replicas)?;
                continue;
            }
            (Some(_), true) => "\"client\"",
            (Some(_), false) => "a replica's number",
        };
        let message = format!("must be {expected} for this kind of message");
        return Err(ScenarioError::new(path, message));
    }
    match (from, to) {
        (Some(Party::Replica(from)), Some(Party::Replica(to))) => apart("to", from, to),
        _ => Ok(()),
    }
}

impl Default for Story {
    fn default() -> Self {
        Self::Text(String::new())
    }
}

impl From<String> for Story {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

/// Formats the whole narration as one text, with a paragraph for each step.
impl fmt::Display for Story {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) => f.write_str(text),
            Self::Steps(steps) => {
                for (number, step) in steps.iter().enumerate() {
                    let gap = if number == 0 { "" } else { "\n\n" };
                    write!(f, "{gap}{}", step.say)?;
                }
                Ok(())
            }
        }
    }
}

impl<'de> Deserialize<'de> for Story {
    fn deserialize<D: Deserializer<'de>>(reader: D) -> Result<Self, D::Error> {
        struct TextOrSteps;

        impl<'de> Visitor<'de> for TextOrSteps {
            type Value = Story;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a string, or a list of steps")
            }

            fn visit_str<E: de::Error>(self, text: &str) -> Result<Story, E> {
                Ok(Story::Text(text.to_owned()))
            }

            fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Story, A::Error> {
                let mut steps = Vec::new();
                while let Some(step) = list.next_element()? {
                    // Check the limit before allocating memory for another step.
                    if steps.len() == STEPS_MAX {
                        let fault = format!("must have at most {STEPS_MAX} steps");
                        return Err(de::Error::custom(fault));
                    }
                    steps.push(step);
                }
                Ok(Story::Steps(steps))
            }
        }

        reader.deserialize_any(TextOrSteps)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;

    fn narration(json: &str) -> Result<Story, String> {
        let scenario = Scenario::from_json(&format!(r#"{{"story": {json}}}"#));
        scenario.map(|it| it.story).map_err(|it| it.to_string())
    }

    #[test]
    fn a_narration_is_a_text_or_a_list_of_steps() {
        assert_eq!(
            narration(r#""All of it.""#),
            Ok("All of it.".to_owned().into())
        );
        let steps = r#"[{"say":"Nobody leads."},{"say":"R2 does.","on":"leader_elected","replica":2},{"say":"It crashes.","at_us":1000000}]"#;
        let read = narration(steps).expect("it is valid");
        assert_eq!(read.steps().len(), 3);
        assert_eq!(read.steps()[1].on, Some(StoryEvent::LeaderElected));
        assert_eq!(serde_json::to_string(&read).expect("it is data"), steps);
        assert_eq!(read.to_string(), "Nobody leads.\n\nR2 does.\n\nIt crashes.");
    }

    #[test]
    fn a_fault_of_a_step_is_reported_with_its_place() {
        for (json, fault) in [
            ("5", "story: must be a string, or a list of steps, not 5"),
            ("[]", "story: must be 1 to 64 steps, not 0"),
            (
                r#"[{"say": 5}]"#,
                "story[0].say: must be a string in quotes, not 5",
            ),
            (r#"[{"at_us": 5}]"#, "story[0]: missing field `say`"),
            (
                r#"[{"say": "a", "replica": 6}]"#,
                "story[0].replica: there is no replica 6, only 1 to 5",
            ),
            (
                r#"[{"say": "a", "at_us": 9}, {"say": "b", "at_us": 8}]"#,
                "story[1].at_us: must be 9 to 9007199254740991, not 8",
            ),
            (
                r#"[{"say": "a", "on": "rain"}]"#,
                "story[0].on: unknown name `rain`",
            ),
            (
                r#"[{"say": "a", "on": {"arrived": {"kind": "redirect"}}}]"#,
                "story[0].on.arrived.kind: unknown name `redirect`",
            ),
            (
                r#"[{"say": "a", "on": {"arrived": {"kind": "heartbeat", "to": 6}}}]"#,
                "story[0].on.arrived.to: there is no replica 6, only 1 to 5",
            ),
            (
                r#"[{"say": "a", "on": {"arrived": {"kind": "heartbeat", "from": 2, "to": 2}}}]"#,
                "story[0].on.arrived.to: R2 has no link to itself",
            ),
            (
                r#"[{"say": "a", "on": {"arrived": {"kind": "client_redirect", "to": 1}}}]"#,
                "story[0].on.arrived.to: must be \"client\" for this kind",
            ),
            (
                r#"[{"say": "a", "on": {"arrived": {"kind": "vote_denied", "from": "client"}}}]"#,
                "story[0].on.arrived.from: must be a replica's number for this kind",
            ),
        ] {
            let message = narration(json).expect_err("it is faulty");
            assert!(message.starts_with(fault), "{message}");
        }
        let many = format!("[{}]", [r#"{"say": "a"}"#; STEPS_MAX + 1].join(","));
        assert!(
            narration(&many)
                .expect_err("they are too many")
                .contains("at most 64 steps")
        );
    }
}
