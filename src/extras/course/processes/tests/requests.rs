//! Tests that unanswered requests are followed to the furthest point that they reach.

use raftarium_judge::failure::{Clue, CourseClue, Fate, NamedLeader};

use super::*;

/// Returns the messages with which a replica reacts to a request, given the correct answer.
type Reaction = fn(&Value, Value) -> Vec<Value>;

/// Returns a message from the leader 0000 to its followers.
fn append(entry: &Value) -> Value {
    json!({ "src": "0000", "dst": BROADCAST, "leader": "0000", "type": "append", "entry": entry })
}

fn redirect(answer: Value, leader: &str) -> Value {
    with(with(answer, "type", "redirect"), "leader", leader)
}

/// Runs a cluster in which 0000 leads, and ignores one early request. From 3 s on, the replicas `react`.
fn verdict(events: &Value, react: Reaction) -> Verdict {
    let mut simulator = simulator(&json!({ "requests": 100, "mix": 0, "events": events }));
    simulator.recorder.run.clock = Clock::Virtual;
    while !simulator.is_over() {
        let now_us = simulator.now_us + 50_000;
        let mut commands = simulator.step(now_us, Input::Clock);
        commands.extend(say(&mut simulator, 0, BROADCAST, "0000", "append"));
        while let Some(command) = commands.pop() {
            let Command::Send(node, text) = command else {
                continue;
            };
            let request: Value = text.parse().unwrap();
            if request["type"] != "put" || now_us / 100_000 == 10 {
                continue;
            }
            let answer = json!({
                "src": request["dst"], "dst": request["src"], "leader": "0000", "type": "ok", "MID": request["MID"],
            });
            let messages = if now_us < 3_000_000 {
                vec![answer]
            } else {
                react(&request, answer)
            };
            for message in messages {
                commands.extend(simulator.step(
                    now_us,
                    Input::Datagram(node, message.to_string().as_bytes()),
                ));
            }
        }
    }
    simulator.verdict()
}

/// Checks the largest group, and that its example is a step with a message of this type from the outage.
#[track_caller]
fn check(events: &Value, react: Reaction, expected: &Fate, kind: &str) -> Vec<Cause> {
    let run = verdict(events, react).run;
    let failure = run.failure.or(run.warning).unwrap();
    let group = failure.clues.iter().find_map(|clue| match clue {
        Clue::Course(CourseClue::Unanswered { fate, .. }, Some(cited)) => Some((fate, cited)),
        _ => None,
    });
    let (fate, cited) = group.unwrap();
    assert_eq!(fate, expected);
    let message = &run.messages[cited.message];
    assert!(
        message.kind == kind && message.sent_us >= 3_000_000,
        "{message:?}"
    );
    let step = failure
        .steps
        .iter()
        .find(|step| step.message == Some(cited.message));
    assert_eq!(step.unwrap().lane, Some(cited.node));
    failure.causes
}

#[test]
fn the_largest_group_is_described_with_an_example_from_it() {
    let cases: [(Reaction, Fate, &str, Cause); 8] = [
        (
            |_, _| Vec::new(),
            Fate::IgnoredByLeader,
            "put",
            Cause::LeaderDropsRequests,
        ),
        (
            |put, _| vec![append(&put["value"])],
            Fate::Replicated,
            "append",
            Cause::AppendUnanswered,
        ),
        (
            |put, _| vec![append(&put["MID"])],
            Fate::Replicated,
            "append",
            Cause::AppendUnanswered,
        ),
        (
            |put, _| vec![append(&json!(put["value"].to_string().as_bytes()))],
            Fate::Untraceable,
            "put",
            Cause::AppendUnanswered,
        ),
        (
            |_, ok| vec![with(ok, "dst", "0000")],
            Fate::Misaddressed { to_itself: true },
            "ok",
            Cause::AnswerMisaddressed,
        ),
        (
            |_, ok| vec![with(ok, "dst", "0001")],
            Fate::Misaddressed { to_itself: false },
            "ok",
            Cause::AnswerMisaddressed,
        ),
        (
            |_, ok| vec![with(ok, "type", "fail")],
            Fate::Failed,
            "fail",
            Cause::RequestsFailed,
        ),
        (
            |_, ok| vec![redirect(ok, "0000")],
            Fate::Redirected(NamedLeader::Sender),
            "redirect",
            Cause::LeaderMisnamed,
        ),
    ];
    for (react, fate, kind, cause) in cases {
        assert_eq!(check(&json!([]), react, &fate, kind), [cause], "{fate:?}");
    }
}

#[test]
fn redirects_to_a_killed_leader_name_it() {
    let events = json!([{ "type": "kill_leader", "time": 3 }]);
    let fate = Fate::Redirected(NamedLeader::Killed("0000".into()));
    let causes = check(
        &events,
        |_, ok| vec![redirect(ok, "0000")],
        &fate,
        "redirect",
    );
    // No replica has tried to replace the leader, which is the earlier mistake.
    assert_eq!(causes, [Cause::NoElection]);
}

#[test]
fn a_follower_that_keeps_or_forwards_requests_is_distinguished() {
    let keep: Reaction = |put, ok| match put["dst"].as_str() {
        Some("0000") => vec![redirect(ok, "0001")],
        _ => Vec::new(),
    };
    check(&json!([]), keep, &Fate::IgnoredByOther, "put");
    let events = json!([{ "type": "kill_leader", "time": 3 }]);
    let forward: Reaction = |_, ok| vec![with(with(ok, "type", "pass"), "dst", "0000")];
    check(&events, forward, &Fate::Forwarded, "pass");
    let unchanged: Reaction = |put, _| vec![with(put.clone(), "dst", "0000")];
    check(&events, unchanged, &Fate::Forwarded, "put");
}

#[test]
fn an_outage_without_a_majority_is_not_the_replicas_fault() {
    for (kills, is_avoidable) in [(2, true), (3, false)] {
        let events = vec![json!({ "type": "kill_non_leader", "time": 3 }); kills];
        let run = verdict(&events.into(), |_, _| Vec::new()).run;
        assert_eq!(shortfalls::longest_outage(&run).is_some(), is_avoidable);
    }
}

#[test]
fn a_pass_with_many_skipped_puts_gets_a_warning() {
    let react: Reaction = |put, ok| {
        let mut messages = vec![append(&put["MID"])];
        if put["value"].as_str() > Some("6") {
            messages.push(ok);
        }
        messages
    };
    assert_eq!(verdict(&json!([]), react).run.failure, None);
    assert_eq!(
        check(&json!([]), react, &Fate::Skipped, "append"),
        [Cause::PutSkipped]
    );
    assert_eq!(verdict(&json!([]), |_, ok| vec![ok]).run.warning, None);
}
