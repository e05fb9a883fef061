//! A hash of the store's whole contents. It is updated incrementally, so its cost is proportional to each
//! change.
//!
//! Each key-value pair and each client has its own hash, and these are combined by exclusive or. So the order
//! of insertion does not matter, and combining a hash a second time removes it.

use xxhash_rust::xxh64::xxh64;

use super::command::{Answer, ClientId};
use super::session::Session;

/// Hashes a key-value pair.
pub(super) fn of_pair(key: &str, value: &str) -> u64 {
    xxh64(value.as_bytes(), xxh64(key.as_bytes(), 0))
}

/// Hashes a client's state: the number of its newest session and, while that is open, the number, answer and
/// log time of its last command.
pub(super) fn of_client(client: ClientId, number: u32, open: Option<&Session>) -> u64 {
    let head = [u64::from(client.0), u64::from(number)];
    let Some(open) = open else {
        return of_numbers(&head, 0);
    };
    let numbers = [head[0], head[1], open.sequence, open.used_us];
    of_numbers(&numbers, of_answer(&open.answer))
}

/// Hashes an array of numbers.
pub(super) fn of_numbers<const COUNT: usize>(numbers: &[u64; COUNT], seed: u64) -> u64 {
    let mut chain = seed;
    for number in numbers {
        chain = xxh64(&number.to_le_bytes(), chain);
    }
    chain
}

fn of_answer(answer: &Answer) -> u64 {
    let of_text = |text: &Option<String>, kind| match text {
        Some(text) => xxh64(text.as_bytes(), kind),
        None => kind + 1,
    };
    match answer {
        Answer::Written => 1,
        Answer::Value { value } => of_text(value, 2),
        Answer::Deleted { existed } => 4 + u64::from(*existed),
        Answer::Swapped => 6,
        Answer::NotSwapped { found } => of_text(found, 7),
        Answer::Forgotten => 9,
        Answer::Expired => 10,
        Answer::TooManySessions => 11,
        Answer::StoreFull => 12,
        Answer::TooLarge { bytes, bytes_max } => {
            of_numbers(&[u64::from(*bytes), u64::from(*bytes_max)], 13)
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::super::testing::value;
    use super::*;

    /// Every part of a client's state affects its hash: the id, the session, the command number, the time of
    /// last use, and each possible answer.
    #[test]
    fn different_pairs_have_different_hashes() {
        let pairs = [("x", "1"), ("x", "2"), ("y", "1"), ("1", "x"), ("x1", "")];
        let hashes = BTreeSet::from(pairs.map(|(key, value)| of_pair(key, value)));
        assert_eq!(hashes.len(), pairs.len());
    }

    #[test]
    fn different_client_states_have_different_hashes() {
        let found = |found: Option<&str>| Answer::NotSwapped {
            found: found.map(str::to_owned),
        };
        let too_large = |bytes, bytes_max| Answer::TooLarge { bytes, bytes_max };
        let answers = [
            Answer::Written,
            value(None),
            value(Some("")),
            value(Some("1")),
            Answer::Deleted { existed: false },
            Answer::Deleted { existed: true },
            Answer::Swapped,
            found(None),
            found(Some("")),
            found(Some("1")),
            Answer::Forgotten,
            Answer::Expired,
            Answer::TooManySessions,
            Answer::StoreFull,
            too_large(7, 6),
            too_large(8, 6),
            too_large(8, 7),
        ];
        let hash = |client, number, open: Option<Session>| {
            of_client(ClientId(client), number, open.as_ref())
        };
        let open = |sequence, answer: &Answer, used_us| {
            Some(Session {
                sequence,
                answer: answer.clone(),
                used_us,
            })
        };
        let first = &answers[0];
        let mut hashes = vec![
            hash(1, 1, None),
            hash(2, 1, None),
            hash(1, 2, None),
            hash(2, 1, open(1, first, 1)),
            hash(1, 2, open(1, first, 1)),
            hash(1, 1, open(2, first, 1)),
            hash(1, 1, open(1, first, 2)),
        ];
        hashes.extend(answers.iter().map(|answer| hash(1, 1, open(1, answer, 1))));
        let different: BTreeSet<u64> = hashes.iter().copied().collect();
        assert_eq!(different.len(), hashes.len());
    }
}
