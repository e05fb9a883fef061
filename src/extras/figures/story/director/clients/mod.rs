//! Performs the lines in which a client sends a request, such as `put x=1 at A` and `get x at A`.
//!
//! Each request gets a simulated client of its own, which retries only if a line says so. For `put x=1 at A`, the
//! client's message is delivered, and A appends an entry. The request then waits until a later line commits that entry.
//! The module `answers` shows the reply.
//!
//! A request's `number` is its position in `requests.all`, and determines the ID of its client.

mod appends;
mod arrival;
mod retries;

pub(super) use appends::append;
use arrival::deliver_request;
use raftarium_raft::ReplicaId;
use raftarium_raft::kv::Operation;
use raftarium_sentence::sentence;
use raftarium_sim::action::Action;
use raftarium_sim::scenario::ReadMode;
use raftarium_sim::view::MessageView;
pub(super) use retries::retry;

use super::state::{REQUESTS_MAX, RequestState, StoryRequest, client_of, command_label};
use super::{Director, Outcome};
use crate::story::MessageFate;

/// Performs `put` and `get` at the replica `at`. `reply` says whether the answer will arrive or be lost.
pub(super) fn request(
    director: &mut Director,
    at: ReplicaId,
    operation: &Operation,
    reply: MessageFate,
) -> Outcome {
    director.cluster.check_running(at)?;
    let label = command_label(operation);
    let sentence = sentence!(
        client_sends,
        command = label,
        name = director.cluster.name(at)
    );
    let request = StoryRequest {
        operation: operation.clone(),
        label,
        at,
        index: None,
        reply,
        state: RequestState::Waiting,
    };
    let number = director.requests.all.len();
    let message = add_client(director, request, None)?;
    director.transcript.narrate(sentence);
    deliver_request(director, number, &message, sentence!(label_request))
}

/// Lets a new client send the request, and returns its message. `reads` overrides how the cluster serves a get.
fn add_client(
    director: &mut Director,
    request: StoryRequest,
    reads: Option<ReadMode>,
) -> Outcome<MessageView> {
    let number = director.requests.all.len();
    if number >= REQUESTS_MAX.into() {
        return Err(sentence!(too_many_requests, count = REQUESTS_MAX));
    }
    // A client sends to the replica that it takes for the leader, so make it believe that this one leads.
    let client = client_of(number);
    let replica = request.at.into();
    director.act(Action::Mislead { client, replica })?;

    let operation = request.operation.clone();
    director.requests.all.push(request);
    let sent = director.act(Action::request(Some(client), operation, reads))?;
    Ok(*sent.first().expect("a new client sends at once"))
}

/// Ends the requests that wait at a replica that crashes.
pub(super) fn abandon_requests(director: &mut Director, id: ReplicaId) {
    let name = director.cluster.name(id);
    for request in &mut director.requests.all {
        if request.at == id && request.state == RequestState::Waiting {
            request.state = RequestState::Failed(sentence!(crashed_before_answer, name));
            let sentence = sentence!(gets_no_answer, command = request.label);
            director.transcript.narrate(sentence);
        }
    }
}
