//! What only several log lines together can tell.

use std::fmt::Write as _;

use raftarium_import::Form;
use raftarium_judge::Run;
use raftarium_judge::run::Role;

use super::{leaders, lost, read};

/// S0 leads. S2 hears nothing from 0.6 s on. S0 stops without a word after 1.0 s, and S1 takes over.
fn story(sending: &str, arrival: &str, timer: &str) -> String {
    let mut log =
        "000010 TERM S2 becomes follower\n000900 LEAD S0 becomes leader at T1\n".to_owned();
    for beat in 1..=10 {
        let mut say = |at: u32, node: u32, text: &str| {
            for text in text.lines() {
                writeln!(
                    log,
                    "{beat:03}{at:03} INFO {}",
                    text.replace('#', &node.to_string())
                )
                .expect("it is a string");
            }
        };
        say(0, 1, sending);
        say(0, 2, sending);
        say(5, 1, arrival);
        say(5, 2, if beat < 6 { arrival } else { "" });
        say(100 + beat * 370 % 800, 2, timer);
    }
    log + "014000 LEAD S1 becomes leader at T2\n"
}

/// The millisecond in which the first reign of S0 ends.
fn end_ms(run: &Run) -> Option<u64> {
    let mut states = run
        .states
        .iter()
        .filter(|it| it.node == 0)
        .skip_while(|it| it.role != Role::Leader);
    states
        .find(|it| it.role != Role::Leader)
        .map(|it| it.at_us / 1000)
}

#[test]
fn one_story_reads_the_same_in_many_wordings() {
    for (sending, arrival, timer) in [
        ("S0 AppendEntries -> S#", "S# <- S0 AppendEntries", ""),
        (
            "sendAppend: S0 -> S#",
            "[AppendEntries] S# begins\n[AppendEntries] S# ends",
            "",
        ),
        ("L0 -(2,3)-> S#", "S# <-(2,3)- L0", ""),
        ("S0 sends a heartbeat to S#", "S# resets its timer", ""),
        (
            "S0 sends a heartbeat to S#",
            "S# got a heartbeat from S0",
            "S# wakes, has got a heartbeat lately",
        ),
    ] {
        let run = read(Form::Lines, &story(sending, arrival, timer));
        let losses: Vec<_> = run
            .messages
            .iter()
            .filter(|it| it.lost.is_some())
            .map(|it| (it.to, it.sent_us / 1000))
            .collect();
        // The last one may have been refused in silence, which would be why S0 stopped.
        assert_eq!(
            losses,
            [(2, 600), (2, 700), (2, 800), (2, 900)],
            "{arrival}"
        );
        assert_eq!(
            (run.messages.len(), end_ms(&run)),
            (20, Some(1003)),
            "{arrival}"
        );
    }
}

#[test]
fn a_server_that_is_only_sent_to_has_a_lane_and_the_sender_leads() {
    let run = read(
        Form::Lines,
        "S0 AppendEntries -> S1 T4\nS0 AppendEntries -> S2 T4\nS2 got AppendEntries from S0\nS0 sends RequestVote to 7 peers",
    );
    assert_eq!((run.nodes.len(), run.messages.len()), (3, 2));
    assert_eq!((leaders(&run), lost(&run)), (vec![("S0", 4, 1)], vec![]));
}

#[test]
fn a_reign_ends_in_many_words() {
    let end = |lines: &str| {
        end_ms(&read(
            Form::Lines,
            &format!(
                "000001 TERM S2 becomes follower\n001000 LEAD S0 becomes leader T1\n009000 LEAD S1 becomes leader T2\n010000 INFO {lines}"
            ),
        ))
    };
    for said in [
        "S0 is no longer the leader",
        "L0 -> F0",
        "S0 Leader(1) => Follower(2)",
        "S0 term updated (1, 2)",
        "S0 was killed",
        "S1 rejects a heartbeat from S0",
    ] {
        assert_eq!(end(said), Some(1000), "{said}");
    }
    for said in [
        "S0 is ahead, S2 should become follower",
        // A Raft that ignores the answer has a fault, and the report must show it.
        "S1 rejects a heartbeat from S0\n011000 INFO S0 sends a heartbeat to S2",
    ] {
        assert_eq!(end(said), None, "{said}");
    }
}

#[test]
fn an_election_may_be_logged_before_the_term_is_raised() {
    let log = "001000 VOTE S0 T0 starts an election\n001010 LEAD S0 wins\n009000 VOTE S1 T1 starts an election\n009010 LEAD S1 wins";
    assert_eq!(
        leaders(&read(Form::Lines, log)),
        [("S0", 1, 101), ("S1", 2, 901)]
    );
}

#[test]
fn lines_that_were_broken_to_fit_columns_are_joined() {
    let cells = [
        ("S0 votes for", ""),
        ("S1", ""),
        ("", "S1 has won T3, so"),
        ("", "it is in charge"),
        ("S0 in T4 becomes", ""),
        ("leader", ""),
    ];
    let log = cells
        .map(|(left, right)| format!("{left:20}{right:20}"))
        .join("\n");
    assert_eq!(
        leaders(&read(Form::Lines, &log)),
        [("S1", 3, 2), ("S0", 4, 3)]
    );
}

#[test]
fn a_stack_trace_names_no_servers() {
    let log = "Test (3A): some ...\npanic: oh\n6.5840/raft1.(*Raft).tick(0x1)\n\tC:/raft1/raft.go:9 +0x1\ncreated by 6.5840/raft1.Make\nRead at 0x0c1 by goroutine 7:";
    assert_eq!(read(Form::Lines, log).nodes, [""; 0]);
}

#[test]
fn an_event_belongs_to_its_host_whoever_it_names_and_heartbeats_alone_make_no_leader() {
    let log = "n1 'sends to n2: Ping, a heartbeat' {\"n1\":1}\nn2 'hears n1' {\"n1\":1,\"n2\":1}";
    let run = read(Form::ShiViz, log);
    assert_eq!(
        (&*run.messages[0].kind, run.messages[0].to, leaders(&run)),
        ("Ping", 1, vec![])
    );
}

#[test]
fn a_missing_answer_is_no_answer() {
    let after = |said: &str| {
        read(
            Form::Lines,
            &format!("001000 VOTE S0 sends RequestVote to S1\n001100 VOTE S0 {said}"),
        )
    };
    for said in [
        "got no reply from S1",
        "-> S1 vote ran out of time",
        "asked for a vote from S1: no reply",
    ] {
        assert_eq!(lost(&after(said)).len(), 1, "{said}");
    }
    assert_eq!(
        after("failed to get a vote from S1").messages[0].arrived_us,
        None
    );
}

#[test]
fn a_quiet_leader_that_sends_again_has_led_all_along() {
    let log = "001000 LEAD S0 wins T1\n001010 LOG1 S0 sends entries to S1\n009000 LEAD S1 wins T2\n020000 LOG1 S0 sends entries to S1";
    assert_eq!(end_ms(&read(Form::Lines, log)), None);
}

#[test]
fn what_followers_keep_saying_is_no_victory() {
    let log = "001000 VOTE S0 starts an election T1\n001010 LEAD S0 wins\n002000 LOG2 S1 turns to the leader\n002000 LOG2 S2 turns to the leader";
    assert_eq!(leaders(&read(Form::Lines, log)), [("S0", 1, 101)]);
}

#[test]
fn a_leader_that_never_announces_itself_has_the_term_that_its_followers_name() {
    let log = "001000 LOG1 S0 sends a heartbeat to S1\n001005 LOG2 S1 got a heartbeat from S0 T1
009000 LOG1 S1 sends a heartbeat to S0\n009005 LOG2 S0 got a heartbeat from S1 T2";
    assert_eq!(
        leaders(&read(Form::Lines, log)),
        [("S0", 1, 100), ("S1", 2, 900)]
    );
}

#[test]
fn a_role_is_taken_in_further_words() {
    let role = |said: &str| {
        let log =
            format!("000001 INFO S1 is up at T1\n001000 INFO S1 {said}\n002000 INFO S0 is idle");
        read(Form::Lines, &log).states.last().map(|it| it.role)
    };
    for said in [
        "begins voting, currentTerm=2",
        "requests votes in term 2",
        "starts getting votes",
        "initiates an election",
    ] {
        assert_eq!(role(said), Some(Role::Candidate), "{said}");
    }
    assert_eq!(role("election succeeds"), Some(Role::Leader));
    assert_eq!(role("new leader seen, giving up"), Some(Role::Follower));
}

#[test]
fn a_winner_has_the_term_of_the_request_that_its_voter_quotes() {
    let log = "001000 VOTE S1 is asked by S0, args.Term 3, currentTerm 1
001005 LEAD S0 becomes leader
005000 TERM S0 has term 3 -> follower";
    let run = read(Form::Lines, log);
    assert_eq!(
        (leaders(&run), end_ms(&run)),
        (vec![("S0", 3, 100)], Some(500))
    );
}

#[test]
fn a_line_with_arguments_and_reply_is_written_when_the_call_is_over() {
    let log = "001000 LEAD S0 becomes leader T1
001005 LOG1 heartbeat: S0 -> S1 args={Term:1 PrevLogIndex:0 PrevLogTerm:0} reply={ok} snapshot=0";
    let call = &read(Form::Lines, log).messages[0];
    assert_eq!(
        (&*call.kind, call.arrived_us),
        ("AppendEntries", Some(100_500))
    );
}
