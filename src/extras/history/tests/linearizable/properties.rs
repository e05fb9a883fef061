//! Tests on random histories that the checker agrees with a checker that tries every order.

use raftarium_history::{
    Answer, Completion, Explanation, History, Operation, Record, Value, Verdict,
};
use raftarium_raft::rng::Pcg32;

use super::random::Shape;
use super::{brute, random};

/// The shape of a short history whose operations overlap heavily.
pub(crate) const SMALL: Shape = Shape {
    processes: 4,
    operations: 7,
    keys: 1,
    values: Some(2),
    appends: 0,
    cas: 25,
    writes: 30,
    deletes: 10,
    infos: 20,
    fails: 5,
    stale: 0,
};

/// Returns a copy of the history in which one random operation, if it has ended, gets a new outcome. By
/// chance, the new outcome may equal the old one.
pub(crate) fn bend(rng: &mut Pcg32, history: &History) -> History {
    let mut events: Vec<(usize, u64, Option<Completion>, usize)> = Vec::new();
    let records = history.records();
    let bent = rng.below(u32::try_from(records.len()).expect("few")) as usize;
    for (place, record) in records.iter().enumerate() {
        events.push((record.called_at, record.process, None, place));
        if let Some((at, outcome)) = &record.ended {
            let outcome = if place == bent {
                other(rng, &record.operation, outcome)
            } else {
                outcome.clone()
            };
            events.push((*at, record.process, Some(outcome), place));
        }
    }
    events.sort_by_key(|&(at, ..)| at);
    let mut other = History::new(history.initial().clone());
    for (_, process, outcome, place) in events {
        let event = match outcome {
            None => other.invoke(
                process,
                records[place].key.clone(),
                records[place].operation.clone(),
            ),
            Some(outcome) => other.end(process, outcome),
        };
        event.expect("the events are in order");
    }
    other
}

fn other(rng: &mut Pcg32, operation: &Operation, outcome: &Completion) -> Completion {
    let number = Value::from(i64::from(rng.below(3)));
    Completion::Ok(match (operation, outcome) {
        (Operation::Read, Completion::Ok(Answer::Value(Value::Text(text)))) => {
            let beginning = &text[..text.len() / 4 * 2];
            Answer::Value(beginning.into())
        }
        (Operation::Read, _) => Answer::Value(number),
        (Operation::Cas { .. }, Completion::Ok(Answer::Swapped)) => {
            let found = (rng.below(2) == 0).then_some(number);
            Answer::NotSwapped { found }
        }
        (Operation::Cas { .. }, _) => Answer::Swapped,
        (Operation::Delete, _) => Answer::Deleted {
            existed: rng.below(2) == 0,
        },
        (Operation::Write(_) | Operation::Append(_), Completion::Ok(_)) => return Completion::Fail,
        (Operation::Write(_) | Operation::Append(_), _) => Answer::Done,
    })
}

/// Builds a history from these operations.
pub(crate) fn of_records(records: &[Record], initial: &Value) -> History {
    let mut events: Vec<(usize, usize, bool)> = Vec::new();
    for (place, record) in records.iter().enumerate() {
        events.push((record.called_at, place, true));
        if let Some((at, _)) = record.ended {
            events.push((at, place, false));
        }
    }
    events.sort_unstable();
    let mut history = History::new(initial.clone());
    for (_, place, called) in events {
        let record = &records[place];
        let process = place as u64;
        let event = if called {
            history.invoke(process, record.key.clone(), record.operation.clone())
        } else {
            let (_, outcome) = record.ended.clone().expect("it ended");
            history.end(process, outcome)
        };
        event.expect("the events are in order");
    }
    history
}

/// Runs both checkers, asserts that they agree, and returns true if the history is linearizable.
fn agreed(history: &History) -> bool {
    let expected = brute::is_linearizable(history);
    match history.check(100_000) {
        Verdict::Linearizable => assert!(expected, "there is no order: {history:#?}"),
        Verdict::NotLinearizable(part) => {
            assert!(!expected, "there is an order: {history:#?}");
            assert!(part.minimal);
            let alone = of_records(&part.operations, history.initial());
            assert!(
                !brute::is_linearizable(&alone),
                "the part has an order: {part:#?} of {history:#?}"
            );
        }
        Verdict::Undecided { key } => panic!("{key} is too much: {history:#?}"),
    }
    expected
}

fn compare(seed: u64, shape: Shape, histories: u32) {
    let mut rng = Pcg32::fork(seed, "histories", 0);
    let mut bad = 0;
    for _ in 0..histories {
        let good = random::history(&mut rng, shape);
        assert!(agreed(&good), "the service did one thing at a time");
        let mut bent = good;
        for _ in 0..=rng.below(2) {
            bent = bend(&mut rng, &bent);
        }
        bad += u32::from(!agreed(&bent));
    }
    assert!(
        bad > histories / 10 && bad < histories * 9 / 10,
        "{bad} of {histories} bent histories are bad: that compares little"
    );
}

#[test]
fn registers_agree_with_brute_force() {
    compare(1, SMALL, 10_000);
}

#[test]
fn distinct_values_agree_with_brute_force() {
    let distinct = Shape {
        values: None,
        cas: 10,
        deletes: 5,
        ..SMALL
    };
    compare(2, distinct, 10_000);
}

#[test]
fn two_keys_agree_with_brute_force() {
    compare(3, Shape { keys: 2, ..SMALL }, 4000);
}

#[test]
fn appends_agree_with_brute_force() {
    let appends = Shape {
        appends: 40,
        writes: 10,
        cas: 10,
        ..SMALL
    };
    compare(4, appends, 10_000);
}

#[test]
fn unanswered_operations_agree_with_brute_force() {
    let unanswered = Shape {
        infos: 60,
        values: Some(3),
        ..SMALL
    };
    compare(5, unanswered, 10_000);
    let distinct = Shape {
        values: None,
        ..unanswered
    };
    compare(6, distinct, 10_000);
}

#[test]
fn sequential_operations_agree_with_brute_force() {
    let orderly = Shape {
        processes: 2,
        operations: 12,
        ..SMALL
    };
    compare(7, orderly, 4000);
}

/// Checks the returned order: running its operations one at a time must give the recorded answers.
#[test]
fn the_order_that_is_handed_out_explains_the_answers() {
    let mut failing = 0;
    for seed in 0..400 {
        let rng = &mut Pcg32::fork(seed, "order", 0);
        let history = random::history(rng, Shape { keys: 2, ..SMALL });
        let history = bend(rng, &history);
        let Explanation { verdict, order } = history.explain(History::STEPS_MAX, || true);
        assert_eq!(
            verdict == Verdict::Linearizable,
            brute::is_linearizable(&history),
            "{seed}"
        );
        let wrong_at = match verdict {
            Verdict::NotLinearizable(part) => part.breaks_at,
            _ => usize::MAX,
        };
        failing += usize::from(wrong_at < usize::MAX);
        let answer = |record: &Record| {
            record
                .ended
                .clone()
                .filter(|(at, how)| *at < wrong_at && matches!(how, Completion::Ok(_)))
        };
        let mut serial = History::new(history.initial().clone());
        for record in order.iter().map(|&at| &history.records()[at]) {
            serial
                .invoke(0, record.key.clone(), record.operation.clone())
                .unwrap();
            serial
                .end(0, answer(record).map_or(Completion::Info, |(_, how)| how))
                .unwrap();
        }
        assert!(brute::is_linearizable(&serial), "{seed}");
        for (at, record) in history.records().iter().enumerate() {
            assert!(answer(record).is_none() || order.contains(&at), "{seed}");
        }
    }
    assert!((40..360).contains(&failing), "{failing}");
}
