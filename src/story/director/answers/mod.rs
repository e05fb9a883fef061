//! Tells the reader what becomes of the clients' requests: an answer, a refusal, or more waiting.
//!
//! After `put x=1 at A`, [`waiting_requests`] says at the end of each step why the request still waits. Once a line
//! commits the entry, A replies. [`answer_clients`] shows that reply, and records the result. A claim such as `the read
//! waits` gets the same sentences as its reason.
//!
//! Each request has a client of its own, so a reply's receiver identifies the request. A request's `number` is its
//! position in `requests.all`. Its `index` is that of its log entry, if the replica has appended one.

use std::mem::take;

use raftarium_sentence::{Text, ToText, sentence};

use super::finding::Finding;
use super::messages::sender;
use super::state::{RequestState, StoryRequest, number_of};
use super::{Director, Outcome, leadership};
use crate::flaw::Flaw;
use crate::kv::Answer;
use crate::sim::action::Action;
use crate::sim::view::{BodyView, ClientBodyView, Endpoint, MessageView};
use crate::story::grammar::Claim;
use crate::story::{MessageFate, Origin};

/// The number of waiting requests that a step explains.
const EXPLAINED_MAX: usize = 3;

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
    show_reply(director, number, message, label, &sentence);
    director.requests.all[number].state = match answer {
        None => RequestState::Refused(sentence),
        Some(_) if fate == MessageFate::Lost => RequestState::Failed(sentence!(answer_lost)),
        Some(answer) => RequestState::Answered(answer),
    };
    // Only an answer that arrives is delivered. The simulator's client would follow a redirect, but in a story only a
    // line may cause a retry.
    if director.requests.all[number].is_answered() {
        director.act(Action::Deliver {
            message: message.id,
        })?;
    }
    director.end_event();
    Ok(())
}

fn show_reply(
    director: &mut Director,
    number: usize,
    message: &MessageView,
    label: Text,
    sentence: &Text,
) {
    let request = &director.requests.all[number];
    let fate = request.reply;
    director
        .transcript
        .show_as(message, request.label.to_text(), label, fate);
    director.transcript.event.origin = Origin::Answer;
    director.transcript.narrate(sentence.clone());
    if fate == MessageFate::Lost {
        director.transcript.narrate(sentence!(answer_lost));
    }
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
            (sentence!(label_refused), why_refused(director, request))
        }
        // A deposed leader has appended the entry, which its successor may still commit.
        None if request.index.is_some() => (
            sentence!(label_fate_unknown),
            why_refused(director, request),
        ),
        None => (sentence!(label_not_leader), why_refused(director, request)),
    }
}

/// Explains why a replica refuses a request.
fn why_refused(director: &Director, request: &StoryRequest) -> Text {
    let name = director.cluster.name(request.at);
    let command = &request.label;
    if let Some(to) = director.cluster.successor(request.at) {
        return sentence!(is_handing_over, name, other = director.cluster.name(to));
    }
    if request.index.is_some() {
        return sentence!(no_longer_leads, name, command);
    }
    match leadership::shown_leader(director, request.at) {
        Some(leader) => sentence!(
            redirects,
            name,
            command,
            other = director.cluster.name(leader)
        ),
        None => sentence!(turns_away, name, command),
    }
}

/// Explains why the latest requests still wait, and counts them if there are more.
pub(super) fn waiting_requests(director: &Director) -> Vec<Text> {
    let waiting = director.requests.waiting();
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
        // A correct leader answers no read before it has committed an entry of its own term (paper §8).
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

/// Checks a claim about the latest read, and describes that read.
pub(super) fn check_read(director: &Director, claim: &Claim) -> Finding {
    let Some(read) = director.requests.latest_read() else {
        return Finding::no(sentence!(no_read));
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
        RequestState::Failed(reason) => Finding::no(
            reason
                .clone()
                .then(sentence!(gets_no_answer, command = read.label)),
        ),
        RequestState::Unseen | RequestState::Answered(_) => {
            Finding::no(sentence!(gets_no_answer, command = read.label))
        }
    }
}

/// Says that a store has skipped a repeated request. Says nothing once a safety property is broken, because the store
/// may then have applied the request twice.
pub(super) fn describe_repeat(director: &mut Director) {
    let cluster = &director.cluster;
    let transcript = &mut director.transcript;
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
