//! Converts the operations and answers of the key-value store into those of a history.

use raftarium_raft::kv;

use super::{Answer, Completion, Operation, Value};

/// Converts a request to the store into the key and operation of a history. A compare-and-set that expects
/// the key to be absent expects null in the history.
pub fn asked(operation: &kv::Operation) -> (Value, Operation) {
    let asked = match operation {
        kv::Operation::Put { value, .. } => Operation::Write(value.as_str().into()),
        kv::Operation::Get { .. } => Operation::Read,
        kv::Operation::Delete { .. } => Operation::Delete,
        kv::Operation::CompareAndSet {
            expected, value, ..
        } => Operation::Cas {
            expected: expected.as_deref().into(),
            new: value.as_str().into(),
        },
    };
    (operation.key().into(), asked)
}

/// Converts an answer of the store into the completion of a history's operation.
pub fn answered(answer: &kv::Answer) -> Completion {
    Completion::Ok(match answer {
        kv::Answer::Written => Answer::Done,
        kv::Answer::Value { value } => Answer::Value(value.as_deref().into()),
        kv::Answer::Deleted { existed } => Answer::Deleted { existed: *existed },
        kv::Answer::Swapped => Answer::Swapped,
        kv::Answer::NotSwapped { found } => Answer::NotSwapped {
            found: Some(found.as_deref().into()),
        },
        _ if answer.is_refusal() => return Completion::Fail,
        _ => return Completion::Info,
    })
}

#[cfg(test)]
mod tests {
    use raftarium_raft::kv::{Store, StoreBounds};

    use super::super::{History, Verdict};
    use super::*;

    fn swap(expected: Option<&str>, value: &str) -> kv::Operation {
        kv::Operation::CompareAndSet {
            key: "x".into(),
            expected: expected.map(str::to_owned),
            value: value.into(),
        }
    }

    /// The store's own answers must be linearizable after conversion. Substituting another operation's answer
    /// must make the history fail.
    #[test]
    fn the_store_is_linearizable() {
        let get = kv::Operation::Get { key: "x".into() };
        let delete = kv::Operation::Delete { key: "x".into() };
        let operations = [
            get.clone(),
            delete.clone(),
            swap(Some("1"), "2"),
            swap(None, "1"),
            swap(None, "3"),
            swap(Some("1"), "2"),
            get,
            delete,
        ];
        let mut store = Store::new(StoreBounds::default());
        let answers = (1..).zip(&operations).map(|(sequence, operation)| {
            let command = kv::Command {
                client: kv::ClientId(1),
                session: 1,
                sequence,
                operation: operation.clone(),
            };
            store.apply(&kv::Logged { at_us: 0, command })
        });
        let answers: Vec<kv::Answer> = answers.collect();
        let checked = |answers: &[kv::Answer]| {
            let mut history = History::default();
            for (operation, answer) in operations.iter().zip(answers) {
                let (key, operation) = asked(operation);
                assert_eq!(history.invoke(1, key, operation), Ok(()));
                assert_eq!(history.end(1, answered(answer)), Ok(()));
            }
            history.check(1000)
        };
        assert_eq!(checked(&answers), Verdict::Linearizable);
        for (one, other) in [(0, 6), (1, 7), (2, 5), (3, 4)] {
            let mut swapped = answers.clone();
            swapped.swap(one, other);
            let verdict = checked(&swapped);
            assert!(
                matches!(verdict, Verdict::NotLinearizable(_)),
                "{one}, {other}"
            );
        }
    }

    #[test]
    fn an_unapplied_request_fails_and_a_possibly_applied_one_is_unknown() {
        assert_eq!(answered(&kv::Answer::StoreFull), Completion::Fail);
        assert_eq!(answered(&kv::Answer::TooManySessions), Completion::Fail);
        assert_eq!(answered(&kv::Answer::Forgotten), Completion::Info);
        assert_eq!(answered(&kv::Answer::Expired), Completion::Info);
    }
}
