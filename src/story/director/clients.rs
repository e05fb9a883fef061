//! Performs `put`, `get`, `appends` and retries, and explains what becomes of each request.
//!
//! Each request gets a simulated client of its own, which retries only if a line says so. For `put x=1 at A`:
//!
//! 1. [`request`] delivers the client's message, and A appends an entry. The request now waits.
//! 2. At the end of each step, [`waiting_requests`] says why it still waits.
//! 3. A later line commits the entry, and A replies. [`answer_clients`] shows that reply, and records the result.

use std::mem::take;

use raftarium_sentence::{Text, ToText, sentence};

use super::claims::Finding;
use super::messages::{receiver, sender};
use super::state::{REQUESTS_MAX, RequestState, StoryRequest, client_of, command_label, number_of};
use super::{Director, Outcome, leadership};
use crate::figure::assignment;
use crate::figure::labels::entries;
use crate::flaw::Flaw;
use crate::kv::{Answer, Operation};
use crate::raft::ReplicaId;
use crate::sim::action::Action;
use crate::sim::scenario::ReadMode;
use crate::sim::view::{BodyView, ClientBodyView, Endpoint, EntryView, MessageView};
use crate::story::grammar::Claim;
use crate::story::{MessageFate, Origin};

/// The number of waiting requests that a step explains.
const EXPLAINED_MAX: usize = 3;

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
    let message = add_client(
        director,
        StoryRequest {
            operation: operation.clone(),
            label,
            at,
            index: None,
            reply,
            state: RequestState::Waiting,
        },
    )?;
    director.transcript.narrate(sentence);
    deliver_request(
        director,
        director.requests.all.len() - 1,
        &message,
        sentence!(label_request),
    )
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
    if count > 0 {
        director
            .transcript
            .name_cause(leader, sentence!(label_appends_some, count));
        director.transcript.narrate(sentence!(
            appends,
            name = director.cluster.name(leader),
            entries = entries(last + 1, last + count)
        ));
        director.transcript.remark(
            leader,
            sentence!(label_appends, entries = entries(last + 1, last + count)),
        );
    }
    for index in last + 1..=last + count {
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
    }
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
        matches!(
            request.state,
            RequestState::Waiting | RequestState::Failed(_) | RequestState::Refused(_)
        ) && operation.is_none_or(|wanted| *wanted == request.operation)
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
    // No action makes a client retry at a given replica. But a client that leaves and returns retries at a random one,
    // so this repeats until it picks `at`. The other messages are never delivered, and `act` bounds the loop.
    let client = client_of(number);
    loop {
        director.act(Action::Leave { client })?;
        if let [message] = director.act(Action::Return { client })?[..]
            && receiver(&message) == at
        {
            return deliver_request(director, number, &message, sentence!(label_retry));
        }
    }
}

/// Lets the replies to clients travel, each as an event of its own.
pub(super) fn answer_clients(director: &mut Director) -> Outcome {
    for message in take(&mut director.pending.answers) {
        let Endpoint::Client(client) = message.to else {
            continue;
        };
        let number = number_of(client);
        let request = &director.requests.all[number];
        // A client that has retried elsewhere no longer listens to this replica.
        if request.state == RequestState::Waiting && sender(&message) == request.at {
            answer_client(director, number, &message)?;
        }
    }
    director.end_event();
    Ok(())
}

/// Shows the reply to the request with this number, and records how that request ends.
fn answer_client(director: &mut Director, number: usize, message: &MessageView) -> Outcome {
    let Some(detail) = director.cluster.world.message_detail(message.id) else {
        return Ok(());
    };
    let answer = match detail.body {
        BodyView::Client(ClientBodyView::Answer { answer, .. }) => Some(answer),
        _ => None,
    };
    let request = &director.requests.all[number];
    let fate = request.reply;
    let (label, sentence) = describe_answer(director, request, answer.as_ref());
    director
        .transcript
        .show_as(message, request.label.to_text(), label, fate);
    director.transcript.event.origin = Origin::Answer;
    director.transcript.narrate(sentence.clone());
    if fate == MessageFate::Lost {
        director.transcript.narrate(sentence!(answer_lost));
    }
    director.requests.all[number].state = match answer {
        None => RequestState::Refused(sentence),
        Some(_) if fate == MessageFate::Lost => RequestState::Failed(sentence!(answer_lost)),
        Some(answer) => RequestState::Answered(answer),
    };
    // A redirect is only shown, because the simulator's client would follow it.
    if director.requests.all[number].is_answered() {
        director.act(Action::Deliver {
            message: message.id,
        })?;
    }
    director.end_event();
    Ok(())
}

/// Returns the label and the sentence for a reply to a client. A reply without an answer is a refusal.
fn describe_answer(
    director: &Director,
    request: &StoryRequest,
    answer: Option<&Answer>,
) -> (Text, Text) {
    let name = director.cluster.name(request.at);
    let command = &request.label;
    match answer {
        Some(Answer::Value { value: Some(value) }) => (
            value.to_text(),
            sentence!(answers_value, name, command, value),
        ),
        Some(Answer::Value { value: None }) => (
            sentence!(label_nothing),
            sentence!(answers_nothing, name, command),
        ),
        Some(_) => (sentence!(label_ok), sentence!(answers_saved, name, command)),
        // A leader refuses requests during a handover.
        None if director.cluster.leads(request.at) => {
            (sentence!(label_refused), turned_away(director, request))
        }
        // A deposed leader has appended the entry, which its successor may still commit.
        None if request.index.is_some() => (
            sentence!(label_fate_unknown),
            turned_away(director, request),
        ),
        None => (sentence!(label_not_leader), turned_away(director, request)),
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

/// Explains why the latest requests still wait, and counts them if there are more.
pub(super) fn waiting_requests(director: &Director) -> Vec<Text> {
    let waiting: Vec<&StoryRequest> = director
        .requests
        .all
        .iter()
        .filter(|request| request.state == RequestState::Waiting)
        .collect();
    let earlier = waiting.len().saturating_sub(EXPLAINED_MAX);
    let mut reasons: Vec<Text> = waiting[earlier..]
        .iter()
        .map(|request| why_waiting(director, request))
        .collect();
    if earlier > 0 {
        reasons.push(sentence!(requests_wait, count = waiting.len()));
    }
    reasons
}

/// Checks a claim about the latest read, and describes that read.
pub(super) fn check_read(director: &Director, claim: &Claim) -> Finding {
    let Some(read) = director.requests.latest_read() else {
        return Finding::new(false, sentence!(no_read));
    };
    match &read.state {
        RequestState::Answered(answer @ Answer::Value { value }) => {
            let (_, sentence) = describe_answer(director, read, Some(answer));
            Finding::new(
                matches!(claim, Claim::ReadReturns(claimed) if claimed == value),
                sentence,
            )
        }
        RequestState::Waiting => Finding::new(
            matches!(claim, Claim::ReadWaits),
            why_waiting(director, read),
        ),
        RequestState::Refused(reason) => {
            Finding::new(matches!(claim, Claim::ReadRefused), reason.clone())
        }
        RequestState::Failed(reason) => Finding::new(
            false,
            reason
                .clone()
                .then(sentence!(gets_no_answer, command = read.label)),
        ),
        RequestState::Unseen | RequestState::Answered(_) => {
            Finding::new(false, sentence!(gets_no_answer, command = read.label))
        }
    }
}

/// Returns an entry's command as the author wrote it, or the label of its configuration.
pub(super) fn command_of(director: &Director, entry: &EntryView) -> Text {
    if let Some(command) = &entry.command {
        return director.requests.command_by(command.client).to_text();
    }
    let known = director.configuration_labels.iter().rfind(|(at, _)| {
        entry.membership.is_some() && (at.term, at.index) == (entry.term, entry.index)
    });
    known.map_or_else(|| sentence!(label_no_op), |(_, label)| label.clone())
}

/// Lets a new client send the request, and returns its message.
fn add_client(director: &mut Director, request: StoryRequest) -> Outcome<MessageView> {
    if director.requests.all.len() >= REQUESTS_MAX.into() {
        return Err(sentence!(too_many_requests, count = REQUESTS_MAX));
    }
    let client = client_of(director.requests.all.len());
    let operation = request.operation.clone();
    // The placeholder reads of `appends` must become entries, which ordinary reads do not.
    let fills_log = matches!(operation, Operation::Get { .. }) && !request.is_read();
    let reads = fills_log.then_some(ReadMode::Log {});
    // A client sends to the replica that it takes for the leader.
    director.act(Action::Mislead {
        client,
        replica: request.at.into(),
    })?;
    director.requests.all.push(request);
    Ok(director.act(Action::Request {
        client: Some(client),
        operation,
        reads,
    })?[0])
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
    let narrated = director.transcript.event.sentences.len();
    let label = director.requests.all[number].label.to_text();
    director
        .transcript
        .show_as(message, title, label, MessageFate::Arrives);
    director.transcript.mark_cause();
    director.act(Action::Deliver {
        message: message.id,
    })?;

    let Director {
        cluster,
        transcript,
        requests,
        ..
    } = director;
    let request = &mut requests.all[number];
    request.index = None;
    if cluster.running(at)?.log().last_index().0 == next {
        request.index = Some(next);
        // A sole voter has already committed the entry, and that sentence must come second.
        let sentence = sentence!(appends, name, entries = entries(next, next));
        transcript.event.sentences.insert(narrated, sentence);
    } else if cluster.leads(at) && !request.is_read() {
        // The leader may have the entry from an earlier try.
        request.index = (1..next).rfind(|&index| {
            let command = cluster.entry(at, index).and_then(|entry| entry.command);
            command.is_some_and(|command| command.client == client_of(number))
        });
        if cluster.successor(at).is_none() {
            transcript.narrate(sentence!(already_appended, name));
        }
    }
    Ok(())
}

/// Explains why a replica refuses a request.
fn turned_away(director: &Director, request: &StoryRequest) -> Text {
    let name = director.cluster.name(request.at);
    let command = &request.label;
    if let Some(to) = director.cluster.successor(request.at) {
        return sentence!(is_handing_over, name, other = director.cluster.name(to));
    }
    match leadership::shown_leader(director, request.at) {
        _ if request.index.is_some() => sentence!(no_longer_leads, name, command),
        Some(leader) => sentence!(
            redirects,
            name,
            command,
            other = director.cluster.name(leader)
        ),
        None => sentence!(turns_away, name, command),
    }
}

/// Explains why a leader has not answered a request yet.
fn why_waiting(director: &Director, request: &StoryRequest) -> Text {
    let StoryRequest {
        label: command,
        at,
        index,
        ..
    } = request;
    let name = director.cluster.name(*at);
    if request.is_read() {
        let is_hasty = director.cluster.flaws(*at).has(Flaw::ReadsTooEarly);
        return if is_hasty || director.cluster.has_own_commit(*at) {
            sentence!(waits_for_round, command, name)
        } else {
            sentence!(waits_for_own_commit, command, name)
        };
    }
    let tally = director.cluster.copies(*at, index.unwrap_or_default());
    if tally.is_enough() {
        return sentence!(waits_for_commit, command, name);
    }
    let count = tally.count;
    let majority = tally.majority;
    tally.explained(sentence!(waits_for_copies, command, name, count, majority))
}

/// Says that a store has skipped a repeated request. Says nothing once a safety property is broken, because the store
/// may then have applied the request twice.
pub(super) fn describe_repeat(director: &mut Director) {
    let Director {
        cluster,
        transcript,
        ..
    } = director;
    if !transcript.performance.broken.is_empty() {
        return;
    }
    let index = cluster.world.newest_repeat();
    transcript.narrate(sentence!(skips_repeat, index));
    if let Some(id) = cluster
        .all()
        .find(|&id| cluster.commit_index(id) >= index.0)
    {
        transcript.remark(id, sentence!(label_skips_repeat));
    }
}
