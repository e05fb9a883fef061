//! The items of a [run](crate::run): messages, operations, faults, lines and states.

use raftarium_history::Operation as Request;
use raftarium_sentence::ToText;
use serde::{Serialize, Serializer};
use serde_json::json;

/// The meaning of the times in a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Clock {
    /// The times were measured with a real clock.
    #[default]
    Real,
    /// The times are simulated.
    Virtual,
    /// Only the order of events is known. Event number n has the time n milliseconds.
    Order,
}

/// A message. If it neither arrived nor was lost, it was still in flight when the run ended, or its fate is
/// unknown.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Message {
    /// The lane of the sender.
    pub from: usize,
    /// The lane of the receiver.
    pub to: usize,
    /// The time at which the message was sent.
    pub sent_us: u64,
    /// The time at which the message arrived.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub arrived_us: Option<u64>,
    /// The reason why the message never arrived.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost: Option<Lost>,
    /// The type of the message, as its sender named it.
    pub kind: String,
    /// The gist of the message, for its arrow: `prev 18, +5`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    /// The text of the message, usually JSON. A long text is truncated, and ends in `…`.
    pub text: String,
    /// True if the message and its fate were inferred from the wording of a log.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub guessed: bool,
    /// True if the judge's fault `duplicate` made this message as a copy of the one before it.
    #[serde(skip)]
    pub is_copy: bool,
}

impl Message {
    /// Returns a message that was sent, and whose fate is still unknown.
    pub fn new(from: usize, to: usize, sent_us: u64, kind: &str, text: &str) -> Self {
        Self {
            from,
            to,
            sent_us,
            kind: kind.into(),
            text: text.into(),
            ..Self::default()
        }
    }

    /// Returns the message with this time of arrival.
    #[must_use]
    pub fn arriving(self, arrived_us: Option<u64>) -> Self {
        Self { arrived_us, ..self }
    }
}

/// The reason why a message never arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Lost {
    /// The link was cut.
    Cut,
    /// The network dropped the message at random.
    Dropped,
    /// The receiver was not running.
    Down,
    /// A log shows that the message was sent, but not that it arrived.
    Unknown,
}

/// A request of a client, with its answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Operation {
    /// The lane of the client.
    pub client: usize,
    /// The replica that was asked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<usize>,
    /// The replica that answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answered_by: Option<usize>,
    /// The time at which the client sent the request.
    pub called_us: u64,
    /// The time at which the client got an answer or gave up.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended_us: Option<u64>,
    /// The key.
    pub key: String,
    /// The request in a few words: `read`, `write 5`, `cas [4, 5]`.
    pub asked: String,
    /// The request as data, unless only an imported description of it is known.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "outline")]
    pub request: Option<Request>,
    /// The outcome of the request.
    pub outcome: Outcome,
    /// The answer in a few words: `4`, `done`, `not swapped`, `refused`, `no answer`.
    pub answer: String,
}

/// Writes the parts of a request that a diagram needs: its type, and the value of a write as a short text.
#[allow(clippy::ref_option, reason = "serde passes a reference to the field")]
fn outline<S: Serializer>(request: &Option<Request>, serializer: S) -> Result<S::Ok, S::Error> {
    let parts = request.as_ref().map(|request| match request {
        Request::Write(value) => json!({"type": request.name(), "value": format!("{value:#}")}),
        _ => json!({"type": request.name()}),
    });
    parts.serialize(serializer)
}

impl Operation {
    /// True if the request is known to be a read.
    pub fn is_read(&self) -> bool {
        self.request == Some(Request::Read)
    }
}

/// The outcome of a request, in Jepsen's terms.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// The request was executed. That includes a `cas` that found another value and swapped nothing.
    Ok,
    /// The request was refused, and certainly did not take effect.
    Fail,
    /// The request may or may not have taken effect.
    Info,
}

/// A fault that affected the cluster for some time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Fault {
    /// The kind of fault.
    pub kind: FaultKind,
    /// The affected replicas. The list is empty if they are unknown.
    pub nodes: Vec<usize>,
    /// The time at which the fault began.
    pub from_us: u64,
    /// The time at which the fault ended. While the fault lasts, this is a time in the future.
    pub until_us: u64,
    /// A description of the fault, such as its name in an imported log.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// True if the fault was inferred from the wording of a log, or if its times are estimates.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub guessed: bool,
    /// True if `text` says which links are cut, as in “no link between n1 and n2”.
    #[serde(skip)]
    pub names_cut_links: bool,
}

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum FaultKind {
    /// No message passes between these replicas and the others.
    Cut,
    /// Messages from these replicas to the others are lost.
    Mute,
    /// Messages from the other replicas to these are lost.
    Deaf,
    /// Some messages between replicas are lost.
    Loss,
    /// The processes are suspended.
    Pause,
    /// The processes are killed, and started again when the fault ends.
    Kill,
    /// Messages to these replicas are held back, and arrive much later.
    Hold,
    /// Any other fault, which [`Fault::text`] describes.
    Other,
}

/// Consecutive elections or pre-votes of one replica, in which its log shows no answer from another replica.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Unanswered {
    /// The replica that asked for votes.
    pub node: usize,
    /// The number of elections.
    pub elections: usize,
    /// The time at which the first election began.
    pub from_us: u64,
    /// The time at which the last election began.
    pub until_us: u64,
    /// The names of the replicas to which requests failed, if the log records failures instead of answers.
    /// Other replicas may then have answered.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unreachable: Vec<String>,
    /// True if the replica was still asking at the end of its log.
    pub is_ongoing: bool,
}

/// A line of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Line {
    /// The lane that wrote the line, or `None` for a tester or an unknown author.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lane: Option<usize>,
    /// The time at which the line was written.
    pub at_us: u64,
    /// The text of the line.
    pub text: String,
    /// True if the judge wrote the line about its lane.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub by_judge: bool,
}

impl Line {
    /// Returns a line that a program wrote.
    pub fn new(lane: Option<usize>, at_us: u64, text: String) -> Self {
        Self {
            lane,
            at_us,
            text,
            by_judge: false,
        }
    }
}

/// A replica's Raft state from a given time on. The log is given as a change, and all other fields in full.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct State {
    /// The replica.
    pub node: usize,
    /// The time from which the replica had this state.
    pub at_us: u64,
    /// The replica's term, or 0 if it reports none.
    pub term: u64,
    /// The replica's role.
    pub role: Role,
    /// The candidate that the replica voted for in this term.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vote: Option<usize>,
    /// The replica's commit index, if it reports one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub commit: Option<u64>,
    /// The change of the replica's log since its previous state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log: Option<LogChange>,
    /// True if the state was inferred from messages or from the wording of a log. A guess never fails a run.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub guessed: bool,
}

/// A replica's log from a given time on, as its messages imply it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ImpliedState {
    /// The replica.
    pub node: usize,
    /// The time from which the replica had this log.
    pub at_us: u64,
    /// The last index that the replica has applied.
    pub applied: u64,
    /// The change since the replica's previous log.
    pub log: LogChange,
}

/// The role of a replica.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// The replica is a follower.
    #[default]
    Follower,
    /// The replica asks whether it would be elected (thesis §9.6).
    PreCandidate,
    /// The replica asks for votes.
    Candidate,
    /// The replica is the leader.
    Leader,
    /// The imported log stops showing the replica's role here. The replica may have kept its previous role.
    Unknown,
}

/// A change of a log: from the index `from` on, the log has these entries and no others.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct LogChange {
    /// The index of the first of the entries. Logs count from 1.
    pub from: u64,
    /// The entries.
    pub entries: Vec<Entry>,
    /// True if all entries before `from` are now in a snapshot, or unknown. It is always true if the change
    /// leaves a gap.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub snapshot: bool,
}

/// An entry of a log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Entry {
    /// The term in which the entry was created, or 0 if that is unknown.
    pub term: u64,
    /// The entry's command, abbreviated.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub command: Option<String>,
}

/// An event that leads to a failure.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Step {
    /// The time of the event.
    pub at_us: u64,
    /// The lane in which the event occurred.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lane: Option<usize>,
    /// The event in a sentence, without its full stop.
    pub text: String,
    /// The message that the event is about, as an index into the run's `messages`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<usize>,
    /// The log index that the event is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub index: Option<u64>,
    /// True if this event most likely did the damage. A report opens there.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_culprit: bool,
}

impl Step {
    /// Returns the step whose sentence describes an event.
    pub fn of(at_us: u64, lane: Option<usize>, event: &impl ToText) -> Self {
        Self::new(at_us, lane, event.to_text().english())
    }

    /// Returns the step with the message that it is about.
    #[must_use]
    pub fn citing(self, message: Option<usize>) -> Self {
        Self { message, ..self }
    }

    /// Returns a step at this time, in this lane.
    pub fn new(at_us: u64, lane: Option<usize>, text: String) -> Self {
        Self {
            at_us,
            lane,
            text,
            message: None,
            index: None,
            is_culprit: false,
        }
    }
}
