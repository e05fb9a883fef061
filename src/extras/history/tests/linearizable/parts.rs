//! Tests what the checker reports for a violation: the failing part, whether it is minimal, and the cost of
//! finding it.

use raftarium_history::{Answer, Completion, FailingPart, History, Operation, Value, Verdict};
use raftarium_raft::rng::Pcg32;

use super::random::{Shape, history};

/// Builds a history of one key from events such as `1 write 5`, `1 ok`, `2 read`, `2 ok 5`, `1 info`. Each
/// has the process, and its call or completion.
fn of(events: &str) -> History {
    let mut history = History::default();
    for event in events.split(", ") {
        let words: Vec<&str> = event.split(' ').collect();
        let process: u64 = words[0].parse().expect("a process");
        let number = || {
            let number: i64 = words[2].parse().expect("a number");
            Value::from(number)
        };
        let result = match words[1] {
            "read" => history.invoke(process, Value::Null, Operation::Read),
            "write" => history.invoke(process, Value::Null, Operation::Write(number())),
            "ok" if words.len() == 2 => history.ok(process, Answer::Done),
            "ok" => history.ok(process, Answer::Value(number())),
            _ => history.end(process, Completion::Info),
        };
        assert_eq!(result, Ok(()), "{event}");
    }
    history
}

pub(crate) fn failing(history: &History, steps_max: u64) -> FailingPart {
    match history.check(steps_max) {
        Verdict::NotLinearizable(part) => part,
        verdict => panic!("{verdict:?}"),
    }
}

/// Returns the completion that the failing part records for its first operation.
fn first_end(events: &str) -> Option<Completion> {
    let part = failing(&of(events), 1_000);
    let first = &part.operations[0];
    assert_eq!(first.operation, Operation::Write(1.into()));
    first.ended.clone().map(|(_, outcome)| outcome)
}

/// The failing part ends at the answer that rules out every order, and omits later events.
#[test]
fn an_operation_ends_in_the_part_if_it_had_ended_by_then() {
    let stale = "2 write 2, 2 ok, 2 read, 2 ok 2, 2 read, 2 ok 1, 2 read, 2 ok 2, 2 read, 2 ok 1";
    let early = format!("1 write 1, 1 info, {stale}, 3 read, 3 ok 1");
    assert_eq!(first_end(&early), Some(Completion::Info));
    let late = format!("1 write 1, {stale}, 1 info, 3 read, 3 ok 1");
    assert_eq!(first_end(&late), None);
    let answered_late = format!("1 write 1, {stale}, 1 ok, 3 read, 3 ok 1");
    assert_eq!(first_end(&answered_late), None);
    let answered = format!("1 write 1, 1 ok, {stale}, 3 read, 3 ok 1");
    assert_eq!(first_end(&answered), Some(Completion::Ok(Answer::Done)));
}

/// An observed write must not be removed while its observer stays. Without the second write of 1, the second
/// read would be wrong for a reason that the whole history does not have. The failing part must be the write
/// of 2, the second write of 1, and the last read.
#[test]
fn an_observed_operation_stays_in_the_failing_part() {
    let part = failing(
        &of("1 write 1, 1 ok, 2 read, 2 ok 1, 1 write 2, 1 ok, \
             1 write 1, 1 ok, 2 read, 2 ok 1, 3 read, 3 ok 2"),
        1_000,
    );
    let calls: Vec<usize> = part.operations.iter().map(|op| op.called_at).collect();
    assert_eq!(calls, [5, 7, 11]);
    assert!(part.minimal);
}

const STALE: Shape = Shape {
    processes: 10,
    operations: 400,
    keys: 1,
    values: None,
    appends: 0,
    cas: 20,
    writes: 40,
    deletes: 0,
    infos: 3,
    fails: 2,
    stale: 20,
};

/// With just enough steps to find the violation, shrinking can't finish, so the failing part must not be
/// called minimal.
#[test]
fn a_part_that_could_not_be_made_small_says_so() {
    let history = history(&mut Pcg32::fork(1, "parts", 0), STALE);
    let enough = (0..20)
        .map(|power| 1 << power)
        .find(|&steps| matches!(history.check(steps), Verdict::NotLinearizable(_)))
        .expect("a million steps are enough");
    assert!(!failing(&history, enough).minimal);
    assert!(failing(&history, 1 << 20).minimal);
}

/// A value that no operation can have produced is found without a search, however long the history is.
#[test]
fn a_value_from_nowhere_takes_no_search() {
    let good = Shape { stale: 0, ..STALE };
    let mut history = history(&mut Pcg32::fork(2, "parts", 0), good);
    let last = Operation::Read;
    let key = history.records()[0].key.clone();
    assert_eq!(history.invoke(1_000, key, last), Ok(()));
    assert_eq!(history.ok(1_000, Answer::Value((-1).into())), Ok(()));
    assert!(matches!(history.check(0), Verdict::NotLinearizable(_)));
}
