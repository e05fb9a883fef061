//! Describes the clients' requests and answers.

use raftarium_sentence::{Text, ToText, sentence};

use crate::kv::{Answer, Operation};

include!(concat!(env!("OUT_DIR"), "/requests.rs"));

/// Describes a client's operation.
pub(crate) fn request(operation: &Operation) -> Text {
    match operation {
        Operation::Put { key, value } => sentence!(put, key, value),
        Operation::Get { key } => sentence!(get, key),
        Operation::Delete { key } => sentence!(delete, key),
        Operation::CompareAndSet {
            key,
            expected,
            value,
        } => {
            let expected = expected.as_deref().unwrap_or(text!(absent));
            sentence!(compare_and_set, key, expected, value)
        }
    }
}

/// Describes the answer that a client received.
pub(crate) fn answered(answer: &Answer) -> Text {
    match answer {
        Answer::Written => sentence!(written),
        Answer::Value { value } => value.as_deref().unwrap_or(text!(absent)).to_text(),
        Answer::Deleted { existed: true } => sentence!(deleted),
        Answer::Deleted { existed: false } => sentence!(was_absent),
        Answer::Swapped => sentence!(swapped),
        Answer::NotSwapped { found } => {
            let found = found.as_deref().unwrap_or(text!(absent));
            sentence!(not_swapped, found)
        }
        Answer::Forgotten => sentence!(forgotten),
        Answer::Expired => sentence!(session_expired),
        Answer::TooManySessions => sentence!(too_many_sessions),
        Answer::StoreFull => sentence!(store_full),
        Answer::TooLarge { bytes, bytes_max } => sentence!(too_large, bytes, bytes_max),
    }
}
