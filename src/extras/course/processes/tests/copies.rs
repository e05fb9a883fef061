//! Tests how the copies of a value are counted at its put's `ok`.

use super::*;
use Cause::{AnswersEarly, EntriesNotApplied, PutNotApplied, ReadBeforeApply};

/// An event between the first put and the first get. 0000 takes the put.
#[derive(Clone, Copy)]
enum Event {
    /// The first replica sends the value to the others, as a leader of term 1.
    Append(usize, &'static [usize]),
    /// 0000 sends the value to these replicas, encoded.
    AppendEncoded(&'static [usize]),
    /// The first replica sends the others a new long field, which does not hold the value.
    LongField(usize, &'static [usize]),
    /// These replicas accept entries from the first one.
    Accept(usize, &'static [usize]),
    /// These replicas reject entries from 0000.
    Reject(&'static [usize]),
    /// These replicas send each other messages of term 2.
    NewTerm(&'static [usize]),
    Acknowledge,
}
use Event::*;

const MAJORITY: &[usize] = &[2, 3, 4];

/// Returns the failure of a run with these events, after which `reader` answers a get with nothing.
fn missed_value(events: &[Event], reader: usize) -> Failure {
    let mut simulator = simulator(&json!({ "mix": 0.9 }));
    let mut has_put = false;
    while !simulator.is_over() {
        for command in simulator.step(simulator.wakes_at_us(), Input::Clock) {
            let Command::Send(_, text) = command else {
                continue;
            };
            let request: Value = text.parse().unwrap();
            let ok =
                json!({ "dst": request["src"], "type": "ok", "MID": request["MID"], "value": "" });
            match request["value"].as_str() {
                None => send(&mut simulator, reader, reader, ok),
                Some(value) if !std::mem::replace(&mut has_put, true) => {
                    for &event in events {
                        play(&mut simulator, event, value, &ok);
                    }
                }
                Some(_) => {}
            }
        }
    }
    simulator.verdict().run.failure.expect("it fails")
}

fn play(simulator: &mut Simulator, event: Event, value: &str, ok: &Value) {
    let append = |to, entry: &str| json!({ "dst": id(to), "type": "append_entries", "term": 1, "entries": [entry] });
    let reply = |to, term: u64, success: bool| json!({ "dst": id(to), "type": "append_reply", "term": term, "success": success });
    match event {
        Append(leader, followers) => {
            for &to in followers {
                send(simulator, leader, leader, append(to, value));
            }
        }
        AppendEncoded(followers) => {
            for &to in followers {
                send(
                    simulator,
                    0,
                    0,
                    append(to, &format!("{:?}", value.as_bytes())),
                );
            }
        }
        LongField(from, receivers) => {
            for &to in receivers {
                send(simulator, from, 0, append(to, &"long".repeat(10)));
            }
        }
        Accept(leader, followers) => {
            for &from in followers {
                send(simulator, from, leader, reply(leader, 1, true));
            }
        }
        Reject(followers) => {
            for &from in followers {
                send(simulator, from, 0, reply(0, 1, false));
            }
        }
        NewTerm(replicas) => {
            for &from in replicas {
                send(simulator, from, 3, reply(3, 2, true));
            }
        }
        Acknowledge => send(simulator, 0, 0, ok.clone()),
    }
}

fn send(simulator: &mut Simulator, from: usize, leader: usize, message: Value) {
    let text = with(with(message, "src", id(from)), "leader", id(leader)).to_string();
    simulator.step(simulator.now_us + 1, Input::Datagram(from, text.as_bytes()));
}

fn id(node: usize) -> String {
    format!("{node:04X}")
}

#[track_caller]
fn assert_early(failure: &Failure, others: &[Cause]) {
    let hints = failure.hints();
    assert!(
        hints[0].contains("when only 0000 and 0001 had"),
        "{hints:?}"
    );
    assert_eq!(failure.causes, [&[AnswersEarly], others].concat());
}

#[test]
fn a_value_that_reaches_the_majority_after_the_ok_was_acknowledged_early() {
    let events = [Append(0, &[1]), Acknowledge, Append(0, MAJORITY)];
    let failure = missed_value(&events, 4);
    assert_early(&failure, &[ReadBeforeApply, EntriesNotApplied]);
    assert!(failure.hints()[1].contains("0004 got the put's value"));
    assert_early(&missed_value(&events, 0), &[PutNotApplied]);
}

#[test]
fn a_rejected_message_is_no_copy() {
    let minority = [Append(0, &[1]), Accept(0, &[1])];
    for events in [
        [Append(0, MAJORITY), Reject(MAJORITY), Acknowledge],
        [Append(0, MAJORITY), Acknowledge, Reject(MAJORITY)],
        [NewTerm(MAJORITY), Append(0, MAJORITY), Acknowledge],
    ] {
        let failure = missed_value(&[&minority[..], &events].concat(), 4);
        assert_early(&failure, &[ReadBeforeApply, EntriesNotApplied]);
        assert!(failure.hints()[1].starts_with("0002, 0003 and 0004 "));
    }
}

#[test]
fn a_replica_that_accepts_the_value_after_a_rejection_has_a_copy() {
    let rejected = [
        Append(0, &[1]),
        Accept(0, &[1]),
        Append(0, MAJORITY),
        Reject(MAJORITY),
    ];
    for leader in [0, 1] {
        let repair = [Append(leader, &[2]), Accept(leader, &[2]), Acknowledge];
        let events = [&rejected[..], &repair].concat();
        let failure = missed_value(&events, 2);
        assert_eq!(failure.causes, [ReadBeforeApply, EntriesNotApplied]);
        // 0004 has only rejected the value, so its code that applies entries is not at fault.
        let failure = missed_value(&events, 4);
        assert!(failure.hints()[0].contains("did not accept"));
        assert!(!failure.causes.contains(&EntriesNotApplied));
    }
}

#[test]
fn no_early_ok_is_claimed_without_readable_values_and_replies() {
    for events in [
        &[AppendEncoded(MAJORITY), Acknowledge][..],
        // The value shows only later, as it may in a snapshot.
        &[AppendEncoded(MAJORITY), Acknowledge, Append(0, MAJORITY)],
        // No reply ever reads as an acceptance, so the judge may misread the replies.
        &[Append(0, MAJORITY), Reject(MAJORITY), Acknowledge],
        &[Acknowledge],
    ] {
        for reader in [0, 4] {
            let failure = missed_value(events, reader);
            assert!(
                !failure.causes.contains(&AnswersEarly),
                "{:?}",
                failure.hints()
            );
        }
    }
}

#[test]
fn no_absence_is_claimed_of_a_value_that_travelled_both_plainly_and_encoded() {
    for events in [
        // The majority is complete only with the encoded copy.
        &[
            Append(0, &[1]),
            AppendEncoded(&[4]),
            Acknowledge,
            Append(0, &[2]),
        ][..],
        &[Append(0, &[1, 2]), AppendEncoded(&[4]), Acknowledge],
        &[Append(0, &[1, 2]), Acknowledge, AppendEncoded(&[4])],
    ] {
        let failure = missed_value(events, 4);
        let hints = failure.hints();
        assert!(hints[0].contains("travel encoded"), "{hints:?}");
        assert_eq!(failure.causes, []);
    }
}

#[test]
fn a_long_field_that_cannot_have_spread_the_value_hides_no_early_ok() {
    for events in [
        [Append(0, &[1]), LongField(0, &[1]), Acknowledge],
        [Append(0, &[1]), LongField(2, &[3, 4]), Acknowledge],
        [Append(0, &[1]), Acknowledge, LongField(0, MAJORITY)],
    ] {
        assert_early(&missed_value(&events, 4), &[]);
    }
}
