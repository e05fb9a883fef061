//! The result of performing a story, as plain data for the painter. The page gets only the sentences.
//!
//! Replicas count from 1, in the order of their names.
//!
//! A performance has steps, a step has events, and an event has messages and changes of replicas. For example, `A sends
//! to B, once` gives two events: B gets the message and its log grows; then A gets the reply and commits.
//!
//! Events hold only differences ([`ReplicaChange`]). Applying them in order gives the complete logs (`ReplicaState`).
//!
//! A `Text` is a sentence that can still be translated. A *harm* is the damage that a bug has done. A *lifeline* is a
//! replica's line through time in the picture.

use std::sync::Arc;

use raftarium_sentence::{Join, Text, sentence};
use serde::Serialize;

use super::StoryDoubt;
use crate::figure::labels::entries;
use crate::raft::{Membership, ReplicaId};
use crate::sim::property::harm::HarmReport;
use crate::sim::view::{MessageKind, RoleKind};

/// The ID that stands for the client, as the sender or the receiver of a [`StoryMessage`].
pub(super) const CLIENT: u16 = 0;

/// A story, performed to its end or to the first line that cannot happen.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct StoryPerformance {
    /// The author's names for the replicas.
    pub names: Vec<String>,
    /// The first index that the picture shows.
    pub first_index: usize,
    /// False if the author gives only terms. The picture then needs no commands and no stores.
    pub has_commands: bool,
    /// The changed rules that the text names, even if its bugs are switched off.
    pub rules: Vec<StoryRule>,
    /// The switches, the table and the set-up in words, if the story has a question.
    #[serde(skip)]
    pub settings: Text,
    /// The doubts about lines that may not mean what they say.
    #[cfg_attr(target_family = "wasm", tsify(type = "Text[]"))]
    pub doubts: Vec<StoryDoubt>,
    /// All replicas before the first step.
    #[serde(skip)]
    pub opening: Vec<ReplicaChange>,
    /// The messages that are delayed before the first step, and the requests that wait then.
    #[serde(skip)]
    pub under_way: PerformedEvent,
    /// The steps. There is at least one, unless the text is not understood or its table cannot occur.
    pub steps: Vec<PerformedStep>,
    /// The names of the properties that were broken.
    pub broken: Vec<String>,
    /// The reason why the story stops early.
    pub error: Option<StoryError>,
}

impl StoryPerformance {
    /// True if both performances have the same events, break the same properties, and stop at the same line.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        let last_line = |story: &Self| story.error.as_ref().map(|error| error.line);
        self.broken == other.broken
            && self.opening == other.opening
            && last_line(self) == last_line(other)
            && self.outline().eq(other.outline())
    }

    /// Iterates over the sentences and the changes of each event.
    fn outline(&self) -> impl Iterator<Item = (&[Text], &[ReplicaChange])> {
        let events = self.steps.iter().flat_map(|step| &step.events);
        events.map(|event| (&event.sentences[..], &event.changes[..]))
    }

    /// Returns a sentence for each rule, and the doubts.
    pub fn notes(&self) -> Vec<Text> {
        self.rules
            .iter()
            .map(StoryRule::note)
            .chain(self.doubts.iter().map(StoryDoubt::text))
            .collect()
    }

    /// Returns the terms in each log where the story ends or stops, from its first index on.
    pub fn logs(&self) -> Vec<Vec<u64>> {
        let replicas = self.replicas_before(self.steps.len());
        let terms = |replica: &ReplicaState| {
            let shown = replica.log.iter().skip(self.first_index - 1);
            shown.map(|entry| entry.term).collect()
        };
        replicas.iter().map(terms).collect()
    }

    /// Returns all replicas at the start of a step, which counts from 0.
    pub(super) fn replicas_before(&self, step: usize) -> Vec<ReplicaState> {
        let mut replicas: Vec<_> = self.opening.iter().map(ReplicaState::new).collect();
        let events = self.steps[..step].iter().flat_map(|step| &step.events);
        for change in events.flat_map(|event| &event.changes) {
            replicas[usize::from(change.id) - 1].apply(change);
        }
        replicas
    }
}

/// A `bug:` or `rule:` of a story.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct StoryRule {
    /// The name of the flaw or variant.
    pub name: String,
    /// False for another correct Raft.
    pub is_bug: bool,
    /// False for a bug that is switched off.
    pub applies: bool,
    /// The label of the figure, which says what changes, and for which replicas.
    pub text: Text,
}

impl StoryRule {
    pub(crate) fn note(&self) -> Text {
        match (self.is_bug, self.applies) {
            (true, true) => sentence!(bug, text = self.text),
            (true, false) => sentence!(bug_off, text = self.text),
            (false, _) => sentence!(rule, text = self.text),
        }
    }
}

/// The lines up to a caption. A story without captions has a step for each line.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct PerformedStep {
    /// The author's caption. The step in which a story stops has none.
    pub caption: Option<String>,
    /// The number of the step's first line, from 1.
    pub first_line: usize,
    /// The number of its last line.
    pub last_line: usize,
    /// The events in order. A step that only shows the cluster has none.
    pub events: Vec<PerformedEvent>,
    /// A sentence for each request that still waits at the end of the step, with the reason.
    pub waiting: Vec<Text>,
    /// The author's marks, which refer to the state at the end of the step.
    #[serde(skip)]
    pub marks: Vec<Mark>,
    /// The questions about the end of the step.
    #[serde(skip)]
    pub questions: Vec<StoryQuestion>,
    /// The step's event lines, if a question follows in this step or a later one.
    #[serde(skip)]
    pub lines: Vec<RetoldLine>,
}

impl PerformedStep {
    /// Iterates over the harms of the step.
    pub(super) fn harms(&self) -> impl Iterator<Item = &HarmReport> {
        self.events.iter().filter_map(|event| event.harm.as_ref())
    }

    /// Returns the sentences about the step's harms, each once.
    pub(super) fn harm_sentences(&self) -> Vec<Text> {
        let mut sentences = Vec::new();
        for harm in self.harms() {
            if !sentences.contains(&harm.text) {
                sentences.push(harm.text.clone());
            }
        }
        sentences
    }
}

/// A ring with which the author points at something, as in `mark entry 2 at A B > 2 of 3`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The replicas, in ascending order. There is at least one.
    pub replicas: Vec<u16>,
    /// The first and the last index of the ringed entries, which each of these replicas has. Without entries, the
    /// replicas themselves are ringed.
    pub entries: Option<(usize, usize)>,
    /// The author's words, which may be empty.
    pub words: String,
}

impl Mark {
    /// Describes the mark to a reader who does not see the picture. `names` are those of all replicas.
    pub fn sentence(&self, names: &[String]) -> Text {
        let marked = self.replicas.iter().map(|&id| &names[usize::from(id) - 1]);
        let names = Text::list(Join::And, marked);
        let target = match self.entries {
            Some((first, last)) => sentence!(marked_entries, entries = entries(first, last), names),
            None => names,
        };
        if self.words.is_empty() {
            sentence!(marked, target)
        } else {
            sentence!(marked_with_words, target, words = self.words)
        }
    }
}

/// An event line as a sentence, which says what the author has written and nothing about the results.
#[derive(Clone, Debug)]
pub struct RetoldLine {
    /// The number of the line.
    pub number: usize,
    /// The sentence.
    pub sentence: Text,
}

/// A claim that the reader is to judge.
#[derive(Clone, Debug)]
pub struct StoryQuestion {
    /// The claim as it is written.
    pub claim: String,
    /// The author's own question, which the reader sees in place of the claim.
    pub wording: Option<String>,
    /// True if the reader is asked whether the claim holds for at least one of its replicas.
    pub asks_for_any: bool,
    /// True if the claim holds.
    pub answer: bool,
    /// The fact that decides it.
    pub reason: Text,
    /// Its subject, which decides what the picture hides.
    pub subject: QuestionSubject,
}

impl StoryQuestion {
    /// Returns “Yes” or “No”, with the reason.
    pub fn explanation(&self) -> Text {
        if self.answer {
            sentence!(answer_yes, reason = self.reason)
        } else {
            sentence!(answer_no, reason = self.reason)
        }
    }
}

/// The kind of fact that a question asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuestionSubject {
    /// A commit by any leader.
    Commit,
    /// A replica's knowledge of a commit, its store, or a read.
    Knowledge,
    /// A role, a term, a vote, a log or a configuration.
    State,
}

/// One movement of the picture: messages travel together, and then replicas change.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct PerformedEvent {
    /// The number of the line that causes the event.
    pub line: usize,
    /// The sentences that describe it. A routine reply has none.
    pub sentences: Vec<Text>,
    /// The reason why it occurs, which decides whether an open question shows it.
    #[serde(skip)]
    pub origin: Origin,
    /// The messages that travel.
    #[serde(skip)]
    pub messages: Vec<StoryMessage>,
    /// The replicas that differ afterwards.
    #[serde(skip)]
    pub changes: Vec<ReplicaChange>,
    /// A few words for a replica's lifeline, about something that its change does not show.
    #[serde(skip)]
    pub remarks: Vec<(u16, Text)>,
    /// A few words about the requests that wait afterwards.
    #[serde(skip)]
    pub waiting: Text,
    /// The harm that the event does.
    pub harm: Option<HarmReport>,
}

/// The reason why an event occurs.
#[derive(Clone, Debug, Default)]
pub enum Origin {
    /// The line itself says so, as with a crash, a timeout or its first messages.
    Cause {
        /// A few words for some lifelines, which name the event without its effects.
        remarks: Vec<(u16, Text)>,
    },
    /// Raft has decided it, as with a reply or a second attempt.
    #[default]
    Result,
    /// It is a result that follows only from a commit: a further heartbeat, or the reply to it.
    Announcement,
    /// It is the result that a client gets.
    Answer,
}

/// A message on its way.
#[derive(Clone, Debug)]
pub struct StoryMessage {
    /// The ID. A delayed message has the same ID when it arrives.
    pub id: u64,
    /// The sender.
    pub from: u16,
    /// The receiver.
    pub to: u16,
    /// The kind.
    pub kind: MessageKind,
    /// The sender's term, or 0 for a message of a client or to one.
    pub term: u64,
    /// The name of its RPC. An answer to a client has the command that it answers.
    pub title: Text,
    /// Its contents in a few words.
    pub label: Text,
    /// Its fields, by the names of the paper's Figure 2.
    pub fields: Vec<(&'static str, String)>,
    /// The ID of its reply.
    pub reply: Option<u64>,
    /// The reason why its receiver refuses it, in a few words.
    pub refusal: Option<Text>,
    /// True if an earlier event has delayed it.
    pub is_late: bool,
    /// The end of its journey in this event.
    pub fate: MessageFate,
}

/// The end of a message's journey.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MessageFate {
    /// The message arrives.
    #[default]
    Arrives,
    /// The message disappears on the way.
    Lost,
    /// The message stays on the way, until a later event has it again.
    Delayed,
}

/// The new state of a replica. Only the log is given as a difference, so that long stories stay small.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaChange {
    /// The replica.
    pub id: u16,
    /// Its role, unless it has crashed.
    pub role: Option<RoleKind>,
    /// Its term.
    pub term: u64,
    /// The number of a candidate's votes.
    pub votes: Option<usize>,
    /// The lowest replica on its side of a split network. All replicas have 1 if the network is not split.
    pub side: u16,
    /// The replicas that its messages don't reach, because the link is cut.
    pub cut_to: Vec<u16>,
    /// The latest configuration in its log. A story without spares and changes shows none.
    pub configuration: Option<Arc<Membership>>,
    /// The number of entries at the start of its log that stay, from index 1.
    pub kept: usize,
    /// The entries after those. Entries that a snapshot covers are listed too.
    pub appended: Vec<StoryEntry>,
    /// Its commit index; for a crashed replica, the one before the crash.
    pub commit: u64,
    /// The last index that its snapshot covers, or 0.
    pub snapshot: u64,
    /// The first keys of its store, with their values.
    pub store: Vec<(String, String)>,
    /// The number of all keys.
    pub keys: usize,
}

impl ReplicaChange {
    /// Returns the replica's seat, as far as it knows.
    pub(super) fn seat(&self) -> Seat {
        self.configuration
            .as_ref()
            .map_or(Seat::Voter, |own| Seat::of(ReplicaId(self.id), own))
    }

    /// Returns the number of entries in the log.
    pub(super) fn length(&self) -> usize {
        self.kept + self.appended.len()
    }
}

/// A replica with its complete log, rebuilt from its changes.
pub(super) struct ReplicaState {
    /// The latest change, which has the present role, term, commit index and store.
    pub latest: ReplicaChange,
    /// All entries from index 1, including those that a snapshot covers.
    pub log: Vec<StoryEntry>,
}

impl ReplicaState {
    /// Starts from a replica's first change, which lists its whole log.
    pub(super) fn new(first: &ReplicaChange) -> Self {
        Self {
            latest: first.clone(),
            log: first.appended.clone(),
        }
    }

    pub(super) fn apply(&mut self, change: &ReplicaChange) {
        self.log.truncate(change.kept);
        self.log.extend_from_slice(&change.appended);
        self.latest.clone_from(change);
    }

    /// Returns the change that leaves the replica as it is: it keeps the whole log, and repeats all other fields.
    pub(super) fn no_change(&self) -> ReplicaChange {
        ReplicaChange {
            kept: self.log.len(),
            appended: Vec::new(),
            ..self.latest.clone()
        }
    }
}

/// A replica's place in a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seat {
    /// It counts for majorities, in either half of a joint configuration.
    Voter,
    /// It gets the log, but has no vote.
    Learner,
    /// It is not a member.
    Outside,
}

impl Seat {
    pub(super) fn of(id: ReplicaId, configuration: &Membership) -> Self {
        if configuration.votes(id) {
            Self::Voter
        } else if configuration.contains(id) {
            Self::Learner
        } else {
            Self::Outside
        }
    }
}

/// An entry of a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoryEntry {
    /// The entry's term.
    pub term: u64,
    /// Its command in short, such as `x=1`.
    pub command: Text,
}

/// The line at which a story stops.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, thiserror::Error)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
#[error("line {line}: {message}")]
pub struct StoryError {
    /// The number of the line, from 1.
    pub line: usize,
    /// The reason, in whole sentences.
    pub message: String,
    /// True if the text is not understood. Otherwise the line cannot happen, or is a false claim.
    pub is_syntax: bool,
    /// @internal The message, for the page to translate.
    pub text: Text,
}

impl StoryError {
    /// Returns the error of a line that is understood, but cannot happen.
    pub(super) fn new(line: usize, text: Text) -> Self {
        Self {
            line,
            message: text.english(),
            is_syntax: false,
            text,
        }
    }
}
