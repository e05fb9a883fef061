//! Delivers a client's request, and finds out which log entry it has become.
//!
//! | case | the request's `index` | narration |
//! |---|---|---|
//! | a leader gets a new put | that of the new entry | “A appends entry 3.” |
//! | a leader gets a put again | that of the earlier entry | “A has already appended this request.” |
//! | a get, or a replica that does not lead | none | none yet |
//!
//! A request's `number` is its position in `requests.all`.

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::ClientId;
use raftarium_sentence::{Text, ToText, sentence};
use raftarium_sim::action::Action;
use raftarium_sim::view::MessageView;

use crate::story::MessageFate;
use crate::story::director::messages::receiver;
use crate::story::director::state::{Cluster, client_of};
use crate::story::director::{Director, Outcome};
use crate::tables::labels::entries;

/// Draws a client's message as an arrow with this title, and delivers it.
pub(super) fn deliver_request(
    director: &mut Director,
    number: usize,
    message: &MessageView,
    title: Text,
) -> Outcome {
    let at = receiver(message);
    let next_index = last_index(&director.cluster, at)? + 1;
    let label = director.requests.all[number].label.to_text();
    let transcript = &mut director.transcript;
    transcript.draw_arrow(message, title, label, MessageFate::Arrives);
    transcript.show_during_question();

    // The delivery may cause a sentence such as “A commits”. That is held back, so that “A appends” can come first.
    let effects = director.capture_narration(|director| {
        director.act(Action::Deliver {
            message: message.id,
        })?;
        Ok(())
    })?;
    let has_appended = last_index(&director.cluster, at)? == next_index;
    if has_appended {
        note_new_entry(director, number, next_index);
        director.transcript.narrate_all(effects);
    } else {
        director.transcript.narrate_all(effects);
        note_no_new_entry(director, number);
    }
    Ok(())
}

fn last_index(cluster: &Cluster, id: ReplicaId) -> Outcome<u64> {
    Ok(cluster.running(id)?.log().last_index().0)
}

fn note_new_entry(director: &mut Director, number: usize, index: u64) {
    let request = &mut director.requests.all[number];
    request.index = Some(index);
    let name = director.cluster.name(request.at);
    let sentence = sentence!(appends, name, entries = entries(index, index));
    director.transcript.narrate(sentence);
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
