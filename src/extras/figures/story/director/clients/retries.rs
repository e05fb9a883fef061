//! Lets a client send its request again, for example after `put x=1 at A, reply lost`.
//!
//! The same simulated client sends the retry, so that the replicas can recognise it as a repetition (paper §8). Each
//! request has a client of its own, whose ID follows from the request's `number`, its position in `requests.all`.

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::{ClientId, Operation};
use raftarium_sentence::sentence;
use raftarium_sim::action::Action;
use raftarium_sim::view::MessageView;

use super::arrival::deliver_request;
use crate::story::MessageFate;
use crate::story::director::messages::receiver;
use crate::story::director::state::{RequestState, StoryRequest, client_of};
use crate::story::director::{Director, Outcome};

/// Repeats a request at the replica `at`. `reply` says whether the new answer will arrive or be lost.
pub(crate) fn retry(
    director: &mut Director,
    at: ReplicaId,
    operation: Option<&Operation>,
    reply: MessageFate,
) -> Outcome {
    director.cluster.check_running(at)?;
    let Some(number) = request_to_retry(&director.requests.all, operation) else {
        return Err(sentence!(nothing_to_retry));
    };
    let request = &mut director.requests.all[number];
    request.at = at;
    request.reply = reply;
    request.state = RequestState::Waiting;

    let name = director.cluster.name(at);
    let sentence = sentence!(client_retries, command = request.label, name);
    director.transcript.narrate(sentence);
    let message = resend(director, client_of(number), at)?;
    deliver_request(director, number, &message, sentence!(label_retry))
}

/// Returns the number of the latest request without an answer. If the line names an operation, that must match too.
fn request_to_retry(requests: &[StoryRequest], operation: Option<&Operation>) -> Option<usize> {
    requests.iter().rposition(|request| {
        request.can_be_retried() && operation.is_none_or(|wanted| *wanted == request.operation)
    })
}

/// Makes a client send its request again, and returns its message to `at`.
///
/// No action makes a client retry at a given replica. But a client that leaves and returns retries at a random one, so
/// this repeats until it picks `at`. The other messages are never delivered, and `act` fails before the loop runs away.
fn resend(director: &mut Director, client: ClientId, at: ReplicaId) -> Outcome<MessageView> {
    loop {
        director.act(Action::Leave { client })?;
        let sent = director.act(Action::Return { client })?;
        if let [message] = sent[..]
            && receiver(&message) == at
        {
            return Ok(message);
        }
    }
}
