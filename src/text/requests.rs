//! Describes the clients' requests and answers.

use raftarium_raft::kv::{Answer, Operation};
use raftarium_sentence::{Text, ToText, sentence};
use raftarium_sim::view::datum::with_visible_ends;

include!(concat!(env!("OUT_DIR"), "/requests.rs"));

/// Describes a client's operation.
pub fn request(operation: &Operation) -> Text {
    let key = with_visible_ends(operation.key());
    match operation {
        Operation::Put { value, .. } => sentence!(put, key, value = with_visible_ends(value)),
        Operation::Get { .. } => sentence!(get, key),
        Operation::Delete { .. } => sentence!(delete, key),
        Operation::CompareAndSet {
            expected, value, ..
        } => {
            let expected = held(expected.as_deref());
            let value = with_visible_ends(value);
            sentence!(compare_and_set, key, expected, value)
        }
    }
}

/// Describes the answer that a client received.
pub fn answered(answer: &Answer) -> Text {
    match answer {
        Answer::Written => sentence!(written),
        Answer::Value { value } => held(value.as_deref()).to_text(),
        Answer::Deleted { existed: true } => sentence!(deleted),
        Answer::Deleted { existed: false } => sentence!(was_absent),
        Answer::Swapped => sentence!(swapped),
        Answer::NotSwapped { found } => sentence!(not_swapped, found = held(found.as_deref())),
        Answer::Forgotten => sentence!(forgotten),
        Answer::Expired => sentence!(session_expired),
        Answer::TooManySessions => sentence!(too_many_sessions),
        Answer::StoreFull => sentence!(store_full),
        Answer::TooLarge { bytes, bytes_max } => sentence!(too_large, bytes, bytes_max),
    }
}

fn held(value: Option<&str>) -> String {
    value.map_or_else(|| text!(absent).to_owned(), with_visible_ends)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spaces_and_empty_values_can_be_seen() {
        let put = Operation::Put {
            key: "x ".into(),
            value: String::new(),
        };
        assert_eq!(request(&put).english(), "put “x ”=“”");
        let value = Some(" ".into());
        assert_eq!(answered(&Answer::Value { value }).english(), "“ ”");
    }
}
