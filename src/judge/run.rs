//! A run of the user's replicas, as data. A report contains it, and the page displays it.
//!
//! The judge of processes, the judge in the page and the log importers all produce a [`Run`]. Saved reports
//! hold it as JSON, so its fields never change; fields that are `None` are omitted.
//!
//! A *lane* is an index into [`Run::nodes`] followed by [`Run::clients`]. Times are microseconds since the
//! run began. Each list is sorted by the start time of its items. Within one microsecond, a lane receives
//! before it does anything else.

use std::collections::BTreeMap;
use std::ops::Range;

use raftarium_history::Operation as Request;
use serde::Serialize;

use crate::evidence::{Evidence, Finding};
pub use crate::failure::Failure;
use crate::failure::{Doubt, Time};
use crate::stages::Stage;
use crate::stages::named::{self, TestResult};

/// The record of one run: its messages, operations, faults, states and verdict.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Run {
    /// The version of the format. The field's name identifies the kind of file.
    pub judged_run: Edition,
    /// The program that ran, or the file that was read.
    pub source: String,
    /// The seed that determined the network, the faults and the clients.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seed: Option<u64>,
    /// The stage that was judged, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stage: Option<Stage>,
    /// The part of MIT's lab that was judged, such as `3B`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub part: Option<String>,
    /// The named test that this run performed, with its result.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub test: Option<TestResult>,
    /// The command that repeats the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub again: Option<String>,
    /// The meaning of the run's times.
    pub clock: Clock,
    /// The time of day at the run's time 0, in microseconds since midnight, if an imported log has it. It is in
    /// the log's own time zone.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_of_day_us: Option<u64>,
    /// The time at which the run ended.
    pub end_us: u64,
    /// The names of the replicas.
    pub nodes: Vec<String>,
    /// The names of the clients.
    pub clients: Vec<String>,
    /// All messages, including those of clients. Each copy of a duplicated message is listed separately.
    pub messages: Vec<Message>,
    /// The clients' requests, with their answers.
    pub operations: Vec<Operation>,
    /// A linearization that explains the answers up to the first wrong one, as indices into `operations`, one
    /// key after another.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub order: Vec<usize>,
    /// The faults that were injected into the cluster.
    pub faults: Vec<Fault>,
    /// The periods in which a replica of an imported log asked for votes and got no answer.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unanswered: Vec<Unanswered>,
    /// The log lines that the replicas printed.
    pub lines: Vec<Line>,
    /// The states that the replicas reported, or that were inferred.
    pub states: Vec<State>,
    /// The logs that the RPCs imply, for replicas that report none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub implied_logs: Vec<ImpliedState>,
    /// The failure, if the run failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failure: Option<Failure>,
    /// True if the run neither passed nor failed, for example because the answers were too many to check.
    pub undecided: bool,
    /// The reason why the run is undecided, as sentences without the last full stop. It is `None` if the answers were
    /// too many to check.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub why_undecided: Option<String>,
    /// The reason behind `why_undecided`, for a run of the judge.
    #[serde(skip)]
    pub doubt: Option<Doubt>,
    /// Remarks for the reader, one sentence each, such as what was omitted or could not be tested.
    pub notes: Vec<String>,
    /// The number of notes, from the first on, that qualify the verdict and are shown next to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub caveat_count: Option<usize>,
    /// The summaries of all runs in the same campaign (one invocation of the judge, with several seeds).
    pub campaign: Vec<Tried>,
    /// The counts behind `findings`, for this run alone. Only runs of the engine that pass have them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub evidence: Option<Evidence>,
    /// The table of the abilities that the runs of `campaign` did and did not demonstrate. It is empty unless
    /// they all pass.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub findings: Vec<Finding>,
}

impl Run {
    /// Returns the name of a lane.
    pub fn name(&self, lane: usize) -> &str {
        let client = || self.clients.get(lane - self.nodes.len());
        self.nodes
            .get(lane)
            .or_else(client)
            .map_or("somebody", |it| it)
    }

    /// Formats a time in seconds, or as the number of its event if only the order is known.
    pub fn time(&self, us: u64) -> String {
        self.at(us).to_string()
    }

    /// Returns a time together with the run's clock.
    pub(crate) fn at(&self, us: u64) -> Time {
        Time(self.clock, us)
    }

    /// Returns the periods in which a replica led a term, in the order in which they began.
    pub fn reigns(&self) -> Vec<Reign<'_>> {
        let (mut reigns, mut open) = (Vec::<Reign>::new(), BTreeMap::<_, usize>::new());
        for state in &self.states {
            let leads = (state.role == Role::Leader).then_some(state.term);
            if open.get(&state.node).map(|&place| reigns[place].state.term) == leads {
                continue;
            }
            if let Some(place) = open.remove(&state.node) {
                reigns[place].until_us = Some(state.at_us);
            }
            if leads.is_some() {
                open.insert(state.node, reigns.len());
                reigns.push(Reign {
                    state,
                    until_us: None,
                });
            }
        }
        reigns
    }

    /// Records a fault of these replicas during a span of time.
    pub fn fault(
        &mut self,
        kind: FaultKind,
        nodes: Vec<usize>,
        span_us: Range<u64>,
        text: Option<String>,
    ) {
        self.faults.push(Fault {
            kind,
            nodes,
            from_us: span_us.start,
            until_us: span_us.end,
            text,
            guessed: false,
            names_cut_links: false,
        });
    }

    /// Makes the run undecided. If it had failed, the failure is only quoted.
    pub fn leave_undecided(&mut self, doubt: Doubt) {
        let failure = self.failure.take();
        self.why_undecided = Some(doubt.explanation(failure.as_ref()));
        (self.undecided, self.doubt) = (true, Some(doubt));
        if let Some(test) = &mut self.test {
            (test.status, test.reason) = (named::Status::NotReached, self.why_undecided.clone());
        }
    }

    /// Makes the run decided, if it has a failure. A wrong answer counts whatever else was in doubt.
    pub(crate) fn prefer_failure(&mut self) {
        if self.failure.is_some() {
            (self.undecided, self.why_undecided, self.doubt) = (false, None, None);
        }
    }

    /// Adds a note, unless the run already has it.
    pub fn note(&mut self, note: &str) {
        if !self.notes.iter().any(|it| it == note) {
            self.notes.push(note.into());
        }
    }
}

/// A period in which a replica led a term.
#[derive(Clone, Copy, Debug)]
pub struct Reign<'a> {
    /// The state in which the replica became the leader.
    pub state: &'a State,
    /// The time at which the replica stopped leading, if it did.
    pub until_us: Option<u64>,
}

/// The version of the format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Edition(u32);

impl Default for Edition {
    fn default() -> Self {
        Self(1)
    }
}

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
    #[serde(skip)]
    pub request: Option<Request>,
    /// The outcome of the request.
    pub outcome: Outcome,
    /// The answer in a few words: `4`, `done`, `not swapped`, `refused`, `no answer`.
    pub answer: String,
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

/// The summary of one run in a campaign.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Tried {
    /// The seed of the run.
    pub seed: u64,
    /// The title of the run's failure, if it failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failure: Option<String>,
    /// The command that repeats the run, if it failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub again: Option<String>,
}
