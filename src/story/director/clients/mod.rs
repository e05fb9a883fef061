//! Performs `put`, `get`, `appends` and retries.
//!
//! Each request gets a simulated client of its own, which retries only if a line says so. For `put x=1 at A`, the
//! client's message is delivered, and A appends an entry. The request then waits until a later line commits that entry.
//! The module `answers` shows the reply.
//!
//! A request's `number` is its position in `requests.all`, and determines the ID of its client.

use raftarium_sentence::{Text, ToText, sentence};

use super::messages::receiver;
use super::state::{
    Cluster, REQUESTS_MAX, RequestState, StoryRequest, Visible, client_of, command_label,
};
use super::{Director, Outcome};
use crate::figure::assignment;
use crate::figure::labels::entries;
use crate::kv::{ClientId, Operation};
use crate::raft::ReplicaId;
use crate::sim::action::Action;
use crate::sim::scenario::ReadMode;
use crate::sim::view::MessageView;
use crate::story::MessageFate;

/// Performs `put` and `get`. `reply` is the fate of the answer, whenever that is sent.
pub(super) fn request(
    director: &mut Director,
    at: ReplicaId,
    operation: &Operation,
    reply: MessageFate,
) -> Outcome {
    director.cluster.running(at)?;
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
    let message = add_client(director, request)?;
    director.transcript.narrate(sentence);
    deliver_request(director, number, &message, sentence!(label_request))
}

/// Performs `appends`, through clients that are not shown.
pub(super) fn append(
    director: &mut Director,
    leader: ReplicaId,
    count: u64,
    command: Option<&str>,
) -> Outcome {
    let last = director.cluster.leading(leader)?.log().last_index().0;
    // No client is shown that could get the refusal, so the line fails.
    if let Some(to) = director.cluster.successor(leader) {
        return Err(sentence!(
            is_handing_over,
            name = director.cluster.name(leader),
            other = director.cluster.name(to)
        ));
    }
    if count == 0 {
        return Ok(());
    }
    let first_new = last + 1;
    let last_new = last + count;
    let name = director.cluster.name(leader);
    let entries = entries(first_new, last_new);
    let transcript = &mut director.transcript;
    transcript.label_cause(
        leader,
        sentence!(label_appends_some, count),
        Visible::DuringQuestion,
    );
    transcript.narrate(sentence!(appends, name, entries));
    transcript.remark(leader, sentence!(label_appends, entries));
    (first_new..=last_new).try_for_each(|index| append_one(director, leader, index, command))
}

/// Makes the leader append the entry at `index`. A command such as `x=1` is a put, and any other is only a label.
fn append_one(
    director: &mut Director,
    leader: ReplicaId,
    index: u64,
    command: Option<&str>,
) -> Outcome {
    let label = command.unwrap_or_default().to_owned();
    // An entry without an assignment becomes a read through the log, which changes no store.
    let operation = assignment(&label).unwrap_or(Operation::Get { key: "x".into() });
    let request = StoryRequest {
        operation,
        label,
        at: leader,
        index: Some(index),
        reply: MessageFate::Lost,
        state: RequestState::Unseen,
    };
    let message = add_client(director, request)?.id;
    director.act(Action::Deliver { message })?;
    Ok(())
}

/// Repeats the latest request that has no answer, or the latest one with this operation.
pub(super) fn retry(
    director: &mut Director,
    at: ReplicaId,
    operation: Option<&Operation>,
    reply: MessageFate,
) -> Outcome {
    director.cluster.running(at)?;
    let is_meant = |request: &StoryRequest| {
        request.can_be_retried() && operation.is_none_or(|wanted| *wanted == request.operation)
    };
    let number = director
        .requests
        .all
        .iter()
        .rposition(is_meant)
        .ok_or_else(|| sentence!(nothing_to_retry))?;
    let request = &mut director.requests.all[number];
    request.at = at;
    request.reply = reply;
    request.state = RequestState::Waiting;
    director.transcript.narrate(sentence!(
        client_retries,
        command = director.requests.all[number].label,
        name = director.cluster.name(at)
    ));
    let message = resend(director, client_of(number), at)?;
    deliver_request(director, number, &message, sentence!(label_retry))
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

/// Ends the requests that wait at a replica that crashes.
pub(super) fn abandon_requests(director: &mut Director, id: ReplicaId) {
    for request in director
        .requests
        .all
        .iter_mut()
        .filter(|request| request.at == id && request.state == RequestState::Waiting)
    {
        request.state = RequestState::Failed(sentence!(
            crashed_before_answer,
            name = director.cluster.name(id)
        ));
        director
            .transcript
            .narrate(sentence!(gets_no_answer, command = request.label));
    }
}

/// Lets a new client send the request, and returns its message.
fn add_client(director: &mut Director, request: StoryRequest) -> Outcome<MessageView> {
    if director.requests.all.len() >= REQUESTS_MAX.into() {
        return Err(sentence!(too_many_requests, count = REQUESTS_MAX));
    }
    let client = client_of(director.requests.all.len());
    let operation = request.operation.clone();
    // The placeholder reads of `appends` must become entries, which ordinary reads do not. `is_read` is false for them,
    // because their state is `Unseen`.
    let fills_log = matches!(operation, Operation::Get { .. }) && !request.is_read();
    let reads = fills_log.then_some(ReadMode::Log {});
    // A client sends to the replica that it takes for the leader.
    director.act(Action::Mislead {
        client,
        replica: request.at.into(),
    })?;
    director.requests.all.push(request);
    let sent = director.act(Action::Request {
        client: Some(client),
        operation,
        reads,
    })?;
    Ok(*sent.first().expect("a new client sends at once"))
}

/// Delivers a client's message, and says whether the replica appends an entry for it.
fn deliver_request(
    director: &mut Director,
    number: usize,
    message: &MessageView,
    title: Text,
) -> Outcome {
    let at = receiver(message);
    let name = director.cluster.name(at);
    let next = director.cluster.running(at)?.log().last_index().0 + 1;

    let label = director.requests.all[number].label.to_text();
    director
        .transcript
        .show_as(message, title, label, MessageFate::Arrives);
    director.transcript.mark_cause();
    let delivery = Action::Deliver {
        message: message.id,
    };
    // The append is known only after the delivery, but must be narrated before its effects, such as a commit.
    let effects = director.capture_narration(|director| director.act(delivery).map(drop))?;
    if director.cluster.running(at)?.log().last_index().0 == next {
        director.requests.all[number].index = Some(next);
        director
            .transcript
            .narrate(sentence!(appends, name, entries = entries(next, next)));
        director.transcript.narrate_all(effects);
    } else {
        director.transcript.narrate_all(effects);
        note_no_new_entry(director, number);
    }
    Ok(())
}

/// Updates a request for which its replica has appended nothing. A leader may have a put's entry from an earlier try.
fn note_no_new_entry(director: &mut Director, number: usize) {
    let cluster = &director.cluster;
    let request = &mut director.requests.all[number];
    let at = request.at;
    if request.is_read() || !cluster.leads(at) {
        request.index = None;
        return;
    }
    request.index = index_of_entry_by(cluster, at, client_of(number));
    // During a handover, the leader refuses the request instead.
    if cluster.successor(at).is_none() {
        director
            .transcript
            .narrate(sentence!(already_appended, name = cluster.name(at)));
    }
}

/// Finds a client's last entry in a replica's log.
fn index_of_entry_by(cluster: &Cluster, id: ReplicaId, client: ClientId) -> Option<u64> {
    let last = cluster.world.running_replica(id)?.log().last_index().0;
    (1..=last).rfind(|&index| {
        let command = cluster.entry(id, index).and_then(|entry| entry.command);
        command.is_some_and(|command| command.client == client)
    })
}
