//! A diagnosis keeps every cause that the evidence leaves possible.

use super::*;
use crate::Settings;
use crate::data::run::{Entry, LogChange, Message, Role, State};

const ARRIVAL_US: u64 = 100_000;

/// Returns a state whose log has one entry.
fn state(node: usize, at_us: u64, term: u64, role: Role, vote: Option<usize>) -> State {
    let entries = vec![Entry {
        term: 1,
        command: None,
    }];
    let log = Some(LogChange {
        from: 1,
        entries,
        snapshot: false,
    });
    State {
        node,
        at_us,
        term,
        role,
        vote,
        log,
        ..State::default()
    }
}

/// Narrows a failure down, in a run whose only message goes from n2 to n1 in term 2.
fn causes(clock: Clock, states: Vec<State>, failure: Failure) -> Vec<Cause> {
    let message = Message::new(1, 0, 50, "request_vote", r#"{"term":2}"#);
    let mut run = Run {
        nodes: Settings::new(1).names(),
        messages: vec![message.arriving(Some(ARRIVAL_US))],
        failure: Some(Failure {
            at_us: 10_000_000,
            ..failure
        }),
        clock,
        states,
        ..Run::default()
    };
    narrow(&mut run);
    run.failure.expect("it stays").causes
}

#[test]
fn a_refusal_may_come_from_the_vote_of_the_term_before() {
    let after = |vote| {
        let states = vec![
            state(0, 1, 1, Role::Follower, vote),
            state(1, 2, 2, Role::Candidate, Some(1)),
            state(0, ARRIVAL_US, 2, Role::Follower, None),
        ];
        causes(
            Clock::Virtual,
            states,
            Failure {
                kind: Kind::Silent,
                ..Failure::default()
            },
        )
    };
    assert_eq!(after(None), [Cause::LogComparison]);
    assert_eq!(after(Some(2)), [Cause::LogComparison, Cause::VoteRefused]);
}

#[test]
fn in_real_time_the_last_message_does_not_rule_out_the_usual_cause() {
    let with = |clock| {
        let states = vec![
            state(1, 1, 2, Role::Follower, Some(0)),
            state(0, 60, 3, Role::Candidate, Some(0)),
            state(0, ARRIVAL_US, 3, Role::Leader, Some(0)),
        ];
        let failure = Failure {
            kind: Kind::Raft,
            node: Some("n1".into()),
            causes: vec![Cause::VotesMiscounted],
            ..Failure::default()
        };
        causes(clock, states, failure)
    };
    assert_eq!(with(Clock::Virtual), [Cause::OldVoteCounted]);
    assert_eq!(
        with(Clock::Real),
        [Cause::OldVoteCounted, Cause::VotesMiscounted]
    );
}

/// Returns a stall with this cause after its premises were checked. n1 leads, and the messages arrive at once.
fn supported(cause: Cause, messages: &[(usize, usize, &str, &str)]) -> Failure {
    let messages = (1..).zip(messages).map(|(place, &(from, to, kind, text))| {
        Message::new(from, to, place * ARRIVAL_US, kind, text).arriving(Some(place * ARRIVAL_US))
    });
    let mut run = Run {
        nodes: Settings::new(1).names(),
        messages: messages.collect(),
        states: vec![state(0, 1, 1, Role::Leader, Some(0))],
        failure: Some(Failure {
            kind: Kind::Silent,
            at_us: 10_000_000,
            causes: vec![cause],
            ..Failure::default()
        }),
        ..Run::default()
    };
    keep_supported(&mut run);
    run.failure.expect("it stays")
}

#[test]
fn advice_about_rejections_needs_a_rejection() {
    for (kind, text, is_named) in [
        ("append_entries_res", r#"{"success":false}"#, true),
        ("append_entries_res", r#"{"success":true}"#, false),
        ("request_vote_res", r#"{"vote_granted":false}"#, false),
        ("m4", "{}", true),
    ] {
        let failure = supported(Cause::LogNotRepaired, &[(1, 0, kind, text)]);
        assert_eq!(
            failure.may_be(Cause::LogNotRepaired),
            is_named,
            "{kind} {text}"
        );
    }
}

#[test]
fn advice_about_timers_needs_replicas_that_react() {
    let mut messages = vec![(1, 0, "request_vote", "{}"); 3];
    let failure = supported(Cause::RareHeartbeats, &messages);
    assert_eq!(failure.causes, []);
    assert!(matches!(
        failure.clues[..],
        [Clue::Fact(ref fact), Clue::CauseUnknown] if fact.english().contains("at least 3 more messages")
    ));
    messages.push((0, 1, "request_vote_res", "{}"));
    let failure = supported(Cause::RareHeartbeats, &messages);
    assert_eq!(
        (failure.causes, failure.clues),
        (vec![Cause::RareHeartbeats], vec![])
    );
}

#[test]
fn the_cause_is_unknown_if_its_situation_never_occurred() {
    for cause in [
        Cause::Unsaved,
        Cause::SnapshotOffset,
        Cause::NoLeader,
        Cause::NoTimerAfterStepDown,
        Cause::VotesForOlderLog,
        Cause::ReadUnanswered,
        Cause::WaitsForAll,
        Cause::OwnCopyNotCounted,
    ] {
        let failure = supported(cause, &[]);
        assert_eq!(
            (failure.causes, failure.clues),
            (vec![], vec![Clue::CauseUnknown])
        );
    }
}
