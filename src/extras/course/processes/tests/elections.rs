//! Tests what the failure of a wrong get says about the elections before it.

use std::ops::Range;

use Cause::{AnswersEarly, EntriesNotApplied, ReadBeforeApply, VotesForOlderLog, VotesMiscounted};
use raftarium_judge::run::Run;

use super::*;

/// A message between replicas: its time in milliseconds, its type, its term, and whether its sender names itself as
/// the leader.
type Sent = (u64, &'static str, u64, bool);

fn send(simulator: &mut Simulator, from: usize, names_itself: bool, message: Value) {
    let id = format!("{from:04X}");
    let leader = if names_itself { &id } else { BROADCAST };
    let text = with(with(message, "src", &*id), "leader", leader).to_string();
    simulator.step(simulator.now_us + 1, Input::Datagram(from, text.as_bytes()));
}

/// Runs a test file in which a replica, the suspect, broadcasts these messages. During `puts_ms`, another replica
/// copies each put to all, and acknowledges it. From `wrong_ms` on, `reader(suspect)` answers a get with nothing.
fn wrong_get(
    events: &Value,
    messages: &[Sent],
    puts_ms: Range<u64>,
    wrong_ms: u64,
    reader: fn(usize) -> usize,
) -> Run {
    let fields = json!({ "events": events });
    // The seed is fixed, so a first run shows which replica a partition cuts off.
    let mut probe = simulator(&fields);
    probe.step(1_100_000, Input::Clock);
    let faults = &probe.recorder.run.faults;
    let suspect = faults.first().map_or(0, |cut| cut.nodes[0]);
    let is_cut_off = |node: &usize| faults.iter().any(|cut| cut.nodes.contains(node));
    let writer = (1..5)
        .rev()
        .map(|step| (suspect + step) % 5)
        .find(|node| !is_cut_off(node))
        .unwrap();
    let mut simulator = simulator(&fields);
    let mut messages = messages.iter().peekable();
    while !simulator.is_over() {
        let commands = simulator.step(simulator.now_us + 10_000, Input::Clock);
        let now_ms = simulator.now_us / 1_000;
        while let Some(&(_, kind, term, names_itself)) = messages.next_if(|it| it.0 <= now_ms) {
            let message = json!({ "dst": BROADCAST, "type": kind, "term": term });
            send(&mut simulator, suspect, names_itself, message);
        }
        for command in commands {
            let Command::Send(_, text) = command else {
                continue;
            };
            let request: Value = text.parse().unwrap();
            let ok =
                json!({ "dst": request["src"], "type": "ok", "MID": request["MID"], "value": "" });
            if request["type"] == "put" && puts_ms.contains(&now_ms) {
                let copy = json!({ "dst": BROADCAST, "type": "copy", "entry": request["value"] });
                send(&mut simulator, writer, true, copy);
                send(&mut simulator, writer, true, ok);
            } else if request["type"] == "get" && now_ms >= wrong_ms {
                send(&mut simulator, reader(suspect), true, ok);
            }
        }
    }
    simulator.verdict().run
}

/// Returns the events that put the suspect into a minority from 1.0 or 1.1 s until 2 s.
fn partition() -> Value {
    json!([{ "type": "part_hard", "time": 1 }, { "type": "part_end", "time": 2 }])
}

/// Returns the failure of a run whose puts precede the partition.
fn after_partition(messages: &[Sent], wrong_ms: u64, reader: fn(usize) -> usize) -> Failure {
    let run = wrong_get(&partition(), messages, 0..900, wrong_ms, reader);
    run.failure.expect("it fails")
}

const WON_IN_MINORITY: [Sent; 2] = [
    (1_400, "request_vote", 2, false),
    (1_410, "append_entries", 2, true),
];

#[test]
fn a_leader_of_a_minority_is_told_to_count_its_votes_also_after_the_partition() {
    for wrong_ms in [1_500, 2_500] {
        let failure = after_partition(&WON_IN_MINORITY, wrong_ms, |suspect| suspect);
        assert_eq!(failure.causes, [VotesMiscounted]);
        let hints = failure.hints();
        assert!(hints[0].contains("began to lead at 1.4"), "{hints:?}");
    }
}

#[test]
fn a_leader_of_a_minority_is_named_first_if_another_replica_answers() {
    let failure = after_partition(&WON_IN_MINORITY, 2_500, |suspect| (suspect + 2) % 5);
    assert_eq!(
        failure.causes,
        [VotesMiscounted, ReadBeforeApply, EntriesNotApplied]
    );
}

#[test]
fn a_replica_that_names_itself_in_a_minority_gets_a_question() {
    let shows_no_election: &[Sent] = &[(1_400, "vote_reply", 2, true)];
    // Its request did not name it, so it may have won long before its first heartbeat.
    let announces_late: &[Sent] = &[
        (1_400, "request_vote", 2, false),
        (1_500, "vote_reply", 2, true),
        (2_310, "append_entries", 2, true),
    ];
    for messages in [shows_no_election, announces_late] {
        let failure = after_partition(messages, 2_500, |suspect| suspect);
        assert!(failure.hints()[0].ends_with('?'), "{:?}", failure.hints());
        assert_eq!(
            failure.causes,
            [VotesMiscounted, ReadBeforeApply, EntriesNotApplied]
        );
    }
}

#[test]
fn a_candidate_that_names_itself_leads_only_from_its_win_on() {
    for (puts_ms, causes) in [
        (0..900, [ReadBeforeApply, EntriesNotApplied]),
        // The suspect misses these puts while it names itself, and is elected without them.
        (1_450..1_950, [VotesForOlderLog, AnswersEarly]),
    ] {
        for names_itself in [false, true] {
            let messages = [
                (1_400, "request_vote", 2, names_itself),
                (2_300, "request_vote", 3, names_itself),
                (2_310, "append_entries", 3, true),
            ];
            let run = wrong_get(&partition(), &messages, puts_ms.clone(), 2_500, |suspect| {
                suspect
            });
            assert_eq!(
                run.failure.expect("it fails").causes,
                causes,
                "{names_itself}"
            );
        }
    }
}

#[test]
fn votes_from_before_or_after_a_partition_are_not_doubted() {
    for (asked_ms, won_ms) in [(950, 1_010), (950, 1_200), (1_400, 2_200)] {
        let messages = [
            (asked_ms, "request_vote", 2, false),
            (won_ms, "append_entries", 2, true),
        ];
        let failure = after_partition(&messages, 2_500, |suspect| suspect);
        assert_eq!(failure.causes, [ReadBeforeApply, EntriesNotApplied]);
    }
}

#[test]
fn a_failing_run_notes_its_needless_elections() {
    for (elections, is_noted) in [(2, false), (12, true)] {
        let election = |term| {
            let at_ms = term * 200;
            [
                (at_ms, "request_vote", term, false),
                (at_ms + 10, "append_entries", term, true),
            ]
        };
        let messages: Vec<Sent> = (1..=elections).flat_map(election).collect();
        let run = wrong_get(&json!([]), &messages, 0..900, 2_500, |suspect| suspect);
        assert!(run.failure.is_some());
        let note = run.notes.iter().find(|it| it.contains("elections began"));
        assert_eq!(note.is_some(), is_noted, "{:?}", run.notes);
        assert!(note.is_none_or(|note| note.contains("heartbeats")));
    }
}
