//! Remembers the clients' requests, and how each has ended.
//!
//! Requests are numbered from 0, and each has a simulated client of its own. So the client's ID in an entry or a reply
//! identifies the request. `put x=1 at A` starts as `Waiting`. It becomes `Answered` when A's OK arrives, `Refused` if
//! A does not lead, or `Failed` if A crashes. A retry makes it `Waiting` again.
//!
//! The line `A appends 2 entries` also makes requests, one for each entry. They stay `Unseen`: no client is drawn.

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::{Answer, ClientId, Operation};
use raftarium_sentence::{Text, sentence};

use crate::story::MessageFate;

/// The client of request 0. Lower IDs stay free for a reader who continues the story in the live simulator.
const FIRST_CLIENT: usize = 4;
/// The number of clients that the simulator allows, less the reserved ones.
pub(crate) const REQUESTS_MAX: u16 = 998;

/// A client's request, or an entry of `appends`.
pub(crate) struct StoryRequest {
    pub(crate) operation: Operation,
    /// The command as the picture shows it.
    pub(crate) label: String,
    /// The replica that was asked last.
    pub(crate) at: ReplicaId,
    /// The index of the entry that the replica appended for it.
    pub(crate) index: Option<u64>,
    /// Says whether the answer is to arrive, be lost or be delayed.
    pub(crate) reply: MessageFate,
    pub(crate) state: RequestState,
}

#[derive(PartialEq, Eq)]
pub(crate) enum RequestState {
    /// The request comes from `appends`. It only fills a log, and its client is not shown.
    Unseen,
    Waiting,
    /// No answer will come, unless the client retries. The sentence says why.
    Failed(Text),
    /// The replica has turned the request away, with this sentence.
    Refused(Text),
    Answered(Answer),
}

impl StoryRequest {
    pub(crate) fn is_answered(&self) -> bool {
        matches!(self.state, RequestState::Answered(_))
    }

    pub(crate) fn can_be_retried(&self) -> bool {
        matches!(
            self.state,
            RequestState::Waiting | RequestState::Failed(_) | RequestState::Refused(_)
        )
    }

    /// True for a `get` line. `appends` also uses `Get`, as a filler that changes no store, but that is no read.
    pub(crate) fn is_read(&self) -> bool {
        matches!(self.operation, Operation::Get { .. }) && self.state != RequestState::Unseen
    }
}

/// The requests of a story.
#[derive(Default)]
pub(crate) struct Requests {
    /// The requests in order. The position of each is its number.
    pub(crate) all: Vec<StoryRequest>,
}

impl Requests {
    pub(crate) fn has_waiting_read(&self, id: ReplicaId) -> bool {
        self.all.iter().any(|request| {
            request.at == id && request.state == RequestState::Waiting && request.is_read()
        })
    }

    /// Names the request that waits, or counts them.
    pub(crate) fn waiting_label(&self) -> Text {
        match self.waiting().as_slice() {
            [] => Text::default(),
            [only] => sentence!(label_waits, command = only.label),
            several => sentence!(label_requests_wait, count = several.len()),
        }
    }

    /// Returns the requests that wait for an answer, the oldest first.
    pub(crate) fn waiting(&self) -> Vec<&StoryRequest> {
        self.all
            .iter()
            .filter(|request| request.state == RequestState::Waiting)
            .collect()
    }

    pub(crate) fn latest_read(&self) -> Option<&StoryRequest> {
        self.all.iter().rfind(|request| request.is_read())
    }

    /// Returns the key that the latest read probably meant: `x` after `put x=1` and `get X`. Only the case may differ.
    pub(crate) fn misspelt_key(&self) -> Option<&str> {
        let read = self.latest_read()?.operation.key();
        let shown = self
            .all
            .iter()
            .filter(|request| request.state != RequestState::Unseen);
        shown
            .map(|request| request.operation.key())
            .find(|key| *key != read && key.eq_ignore_ascii_case(read))
    }

    pub(crate) fn was_answered(&self, operation: &Operation) -> bool {
        self.all
            .iter()
            .any(|request| request.operation == *operation && request.is_answered())
    }

    /// Returns the sentence with which the latest request for this operation was turned away, if it got no entry.
    pub(crate) fn refusal_of(&self, operation: &Operation) -> Option<Text> {
        let request = self
            .all
            .iter()
            .rfind(|request| request.operation == *operation)?;
        match &request.state {
            RequestState::Refused(reason) if request.index.is_none() => {
                Some(sentence!(refused_earlier, reason))
            }
            _ => None,
        }
    }

    pub(crate) fn was_requested(&self, operation: &Operation) -> bool {
        self.all
            .iter()
            .any(|request| request.operation == *operation)
    }

    /// True if a shown client has an entry before this index.
    pub(crate) fn has_put_before(&self, index: u64) -> bool {
        self.all.iter().any(|request| {
            request.state != RequestState::Unseen && request.index.is_some_and(|own| own < index)
        })
    }

    /// Returns the label of this client's request, such as `x=1`.
    pub(crate) fn command_by(&self, client: ClientId) -> &str {
        &self.all[number_of(client)].label
    }
}

/// Returns the client of the request with this number.
pub(crate) fn client_of(number: usize) -> ClientId {
    ClientId(u16::try_from(FIRST_CLIENT + number).expect("requests are limited"))
}

/// Returns the number of a client's request. The client must come from `client_of`.
pub(crate) fn number_of(client: ClientId) -> usize {
    usize::from(client.0) - FIRST_CLIENT
}

/// Writes an operation as `x=1` or `get x`.
pub(crate) fn command_label(operation: &Operation) -> String {
    match operation {
        Operation::Put { key, value } => format!("{key}={value}"),
        read => format!("get {}", read.key()),
    }
}
