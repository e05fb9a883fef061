//! Puts a replica's reply to a client into words: a label for its arrow, and a whole sentence.
//!
//! | reply | label | sentence |
//! |---|---|---|
//! | to a put | OK | A tells the client that x=1 is saved. |
//! | to a get | 1 | A answers “get x” with 1. |
//! | a refusal | not leader | B turns “x=1” away, and tells the client that A leads. |

use raftarium_raft::kv::Answer;
use raftarium_sentence::{Text, ToText, sentence};

use crate::story::director::state::{Explanation, StoryRequest};
use crate::story::director::{Director, leadership};

/// Describes the reply to a request. A reply without an answer is a refusal.
pub(super) fn describe_answer(
    director: &Director,
    request: &StoryRequest,
    answer: Option<&Answer>,
) -> Explanation {
    let name = director.cluster.name(request.at);
    let command = &request.label;
    match answer {
        Some(Answer::Value { value: Some(value) }) => Explanation {
            label: value.to_text(),
            sentence: sentence!(answers_value, name, command, value),
        },
        Some(Answer::Value { value: None }) => Explanation {
            label: sentence!(label_nothing),
            sentence: sentence!(answers_nothing, name, command),
        },
        Some(_) => Explanation {
            label: sentence!(label_ok),
            sentence: sentence!(answers_saved, name, command),
        },
        None => Explanation {
            label: refusal_label(director, request),
            sentence: why_refused(director, request),
        },
    }
}

fn refusal_label(director: &Director, request: &StoryRequest) -> Text {
    let was_appended = request.index.is_some();
    if director.cluster.leads(request.at) {
        // A leader refuses requests while it hands over to another replica.
        sentence!(label_refused)
    } else if was_appended {
        // The replica has been deposed since, but the next leader may still commit the entry.
        sentence!(label_fate_unknown)
    } else {
        sentence!(label_not_leader)
    }
}

/// Explains why a replica refuses a request.
fn why_refused(director: &Director, request: &StoryRequest) -> Text {
    let name = director.cluster.name(request.at);
    let command = &request.label;
    if let Some(to) = director.cluster.successor(request.at) {
        return sentence!(is_handing_over, name, other = director.cluster.name(to));
    }
    let was_appended = request.index.is_some();
    if was_appended {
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
