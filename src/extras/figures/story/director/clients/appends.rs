//! Performs `appends`, which fills a leader's log without showing a client.
//!
//! A real leader needs a request for each such entry, so an invisible client sends one:
//!
//! | line | request | label of the entry |
//! |---|---|---|
//! | `A appends x=1` | a put | x=1 |
//! | `A appends "add"` | a get that goes through the log, and so changes no store | add |
//! | `A appends 2 entries` | two such gets | none |

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::Operation;
use raftarium_sentence::sentence;
use raftarium_sim::action::Action;
use raftarium_sim::scenario::ReadMode;

use super::add_client;
use crate::story::MessageFate;
use crate::story::director::state::{RequestState, StoryRequest, Visible};
use crate::story::director::{Director, Outcome};
use crate::tables::assignment;
use crate::tables::labels::entries;

/// Makes a leader append `count` entries, each with this command.
pub(crate) fn append(
    director: &mut Director,
    leader: ReplicaId,
    count: u64,
    command: Option<&str>,
) -> Outcome {
    let cluster = &director.cluster;
    let name = cluster.name(leader);
    let last_index = cluster.leading(leader)?.log().last_index().0;
    // A leader refuses requests during a handover. No client is shown that could get the refusal, so the line fails.
    if let Some(successor) = cluster.successor(leader) {
        let other = cluster.name(successor);
        return Err(sentence!(is_handing_over, name, other));
    }
    if count == 0 {
        return Ok(());
    }

    let first_new = last_index + 1;
    let last_new = last_index + count;
    let entries = entries(first_new, last_new);
    let transcript = &mut director.transcript;
    // The indexes could give away the answer to a question, so the reader sees only the count until then.
    let only_count = sentence!(label_appends_some, count);
    transcript.label_cause(leader, only_count, Visible::DuringQuestion);
    transcript.narrate(sentence!(appends, name, entries));
    transcript.write_beside(leader, sentence!(label_appends, entries));

    for index in first_new..=last_new {
        append_one(director, leader, index, command)?;
    }
    Ok(())
}

/// Sends and delivers the invisible request that becomes the entry at `index`.
fn append_one(
    director: &mut Director,
    leader: ReplicaId,
    index: u64,
    command: Option<&str>,
) -> Outcome {
    let label = command.unwrap_or_default().to_owned();
    let operation = assignment(&label).unwrap_or(Operation::Get { key: "x".into() });
    let is_get = matches!(operation, Operation::Get { .. });
    let reads = is_get.then_some(ReadMode::Log {});
    let request = StoryRequest {
        operation,
        label,
        at: leader,
        index: Some(index),
        reply: MessageFate::Lost,
        state: RequestState::Unseen,
    };
    let message = add_client(director, request, reads)?.id;
    director.act(Action::Deliver { message })?;
    Ok(())
}
