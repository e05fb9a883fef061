//! Reads the lines that the Go program around a solution writes on standard output.

use serde::Deserialize;
use serde_json::Value as Json;

use crate::data::command::Command;

/// One line of a replica's standard output: a message or an event.
pub(super) enum Written {
    Message(Message),
    Event(Event),
}

/// A message to a peer or a client.
#[derive(Deserialize)]
pub(super) struct Message {
    pub(super) dest: String,
    pub(super) body: Body,
}

/// The body of a message. A request has `msg_id` and `args`, and a reply has `in_reply_to` and `reply`.
#[derive(Deserialize)]
pub(super) struct Body {
    pub(super) r#type: String,
    pub(super) msg_id: Option<u64>,
    pub(super) in_reply_to: Option<u64>,
    #[serde(default)]
    pub(super) args: Json,
    #[serde(default)]
    pub(super) reply: Json,
}

/// An event that the Go wrapper observed when calling the student's Raft or reading its `applyCh`.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Event {
    /// `Make` is about to be called. `snapshot` is the last index of the saved snapshot: 0 if there is none, and -1
    /// if it can't be read.
    Boot {
        me: usize,
        state_bytes: usize,
        snapshot: i64,
    },
    /// The values that `Make` decoded from the persisted state, as text.
    Decoded { text: String },
    /// `GetState` has a new result.
    State { term: i64, is_leader: bool },
    /// `Start` has accepted a command.
    Start {
        command: Command,
        index: i64,
        term: i64,
    },
    /// A command arrived on `applyCh`.
    Apply { index: i64, command: Command },
    /// After a restart, the solution continues applying after this index, instead of applying its log again
    /// from the start.
    Resume { index: i64 },
    /// `Snapshot` is about to be called.
    Snapshot { index: i64, state_bytes: usize },
    /// The service has begun or ended the pause that a named test asked for.
    Pause { is_on: bool },
    /// A snapshot arrived on `applyCh`. `holds` is the last index according to its bytes, or -1.
    Install { index: i64, holds: i64 },
    /// A call into the solution has been blocked for a long time.
    Stuck(Blocked),
    /// The solution has probably made a mistake.
    Warning { text: String },
    /// The run can't go on, through no fault of the solution's logic.
    Unusable { text: String },
}

/// A call that has not returned, with Go's dump of all goroutines.
#[derive(Debug, Deserialize)]
pub(super) struct Blocked {
    pub(super) call: String,
    pub(super) waited_us: u64,
    /// True if the call has waited long enough to fail the run.
    pub(super) is_final: bool,
    pub(super) goroutines: String,
}

/// Returns the message or the event in a line, or `None` if it has neither.
pub(super) fn read(line: &str) -> Option<Written> {
    #[derive(Deserialize)]
    struct Wrapped {
        lab: Event,
    }
    if line.starts_with(r#"{"lab":"#) {
        let wrapped: Wrapped = serde_json::from_str(line).ok()?;
        return Some(Written::Event(wrapped.lab));
    }
    serde_json::from_str(line).ok().map(Written::Message)
}

impl Event {
    /// Returns the sentence that the report shows for the event, if it shows one.
    pub(super) fn sentence(&self) -> Option<String> {
        Some(match self {
            Self::Boot {
                me,
                state_bytes,
                snapshot,
            } => {
                let snapshot = match snapshot {
                    1.. => format!(" and a snapshot through index {snapshot}"),
                    _ => String::new(),
                };
                format!(
                    "Make is called for peer {me}, with {state_bytes} bytes of persisted state{snapshot}"
                )
            }
            Self::Decoded { text } => format!("Make has decoded {text}"),
            Self::Start {
                command,
                index,
                term,
            } => {
                format!("Start returns index {index} and term {term} for {command}")
            }
            Self::Apply { index, command } => format!("applies index {index}: {command}"),
            Self::Snapshot { index, .. } => format!("Snapshot is called with index {index}"),
            Self::Pause { is_on: true } => "the service pauses".into(),
            Self::Pause { is_on: false } => "the service goes on".into(),
            Self::Install { index, .. } => format!("applies a snapshot through index {index}"),
            Self::Resume { index } => {
                format!("goes on after index {index}, which it had applied before")
            }
            Self::Warning { text } => text.clone(),
            Self::State { .. } | Self::Stuck(_) | Self::Unusable { .. } => return None,
        })
    }
}
