//! Shows the replicas' replies to clients, and records how each request ends.
//!
//! No line of a story mentions these replies. They follow whichever line causes them:
//!
//! ```text
//! put x=1 at A     # The request waits.
//! A sends to B     # A commits, and “tells the client that x=1 is saved”.
//! put x=2 at B     # B refuses at once, because it does not lead.
//! ```
//!
//! Each request has a client of its own, so a reply's receiver identifies the request. A request's `number` is its
//! position in `requests.all`.

mod reads;
mod waiting;
mod wording;

use std::mem::take;

use raftarium_sentence::{ToText, sentence};
use raftarium_sim::action::Action;
use raftarium_sim::view::{BodyView, ClientBodyView, Endpoint, MessageView};
pub(super) use reads::check_read;
pub(super) use waiting::waiting_requests;
use wording::describe_answer;

use super::messages::sender;
use super::state::{Explanation, RequestState, number_of};
use super::{Director, Outcome};
use crate::story::{MessageFate, Origin};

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
    // A reply without an answer is a refusal.
    let answer = match detail.body {
        BodyView::Client(ClientBodyView::Answer { answer, .. }) => Some(answer),
        _ => None,
    };
    let request = &director.requests.all[number];
    let is_lost = request.reply == MessageFate::Lost;
    let words = describe_answer(director, request, answer.as_ref());
    show_reply(director, number, message, &words);

    director.requests.all[number].state = match answer {
        None => RequestState::Refused(words.sentence),
        Some(_) if is_lost => RequestState::Failed(sentence!(answer_lost)),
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

fn show_reply(director: &mut Director, number: usize, message: &MessageView, words: &Explanation) {
    let request = &director.requests.all[number];
    let transcript = &mut director.transcript;
    let title = request.label.to_text();
    transcript.draw_arrow(message, title, words.label.clone(), request.reply);
    transcript.event.origin = Origin::Answer;
    transcript.narrate(words.sentence.clone());
    if request.reply == MessageFate::Lost {
        transcript.narrate(sentence!(answer_lost));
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
        transcript.write_beside(id, sentence!(label_skips_repeat));
    }
}
