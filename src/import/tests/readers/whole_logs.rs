//! What whole logs have and single lines lack: several tests, restarts, leftovers, habits.

use std::fmt::Write as _;

use raftarium_import::Form;
use raftarium_judge::Run;
use raftarium_judge::run::{Lost, Role};

use super::{leaders, lost, read};

/// The millisecond in which the first reign of a server ended.
fn end_ms(run: &Run, node: usize) -> Option<u64> {
    let states = run.states.iter().filter(|it| it.node == node);
    let end = states
        .skip_while(|it| it.role != Role::Leader)
        .find(|it| it.role != Role::Leader)?;
    Some(end.at_us / 1000)
}

#[test]
fn a_line_is_found_behind_one_that_was_not_ended() {
    let log = "hereTest (3A): one ...
003000 LEAD S0 becomes leader at T1
here  ... Passed --   1.0  3   20    500    0
hereTest (3A): two ...
011000 INFO S1 is idle
011000 INFO S2 is idle
====013000 LEAD S1 becomes leader at T1
here--- FAIL: TestTwo (9.00s)";
    let run = read(Form::Lines, log);
    assert_eq!(leaders(&run), [("S1", 1, 1300)]);
    assert!(run.failure.is_some());
}

#[test]
fn the_servers_of_the_test_before_lose_nothing_in_this_one() {
    let log = "  ... Passed --   1.0  3   20    500    0
Test (3A): two ...
010000 TERM S2 T9 becomes candidate
010001 VOTE S2 sends RequestVote to S1
013000 TERM S0 T1 becomes candidate
013010 LEAD S0 T1 becomes leader
014000 DROP S0 T2 -> S1 RPC failed
015000 DROP S0 T1 call failed for S2";
    let run = read(Form::Lines, log);
    assert_eq!(lost(&run), [("S0", "S2", Lost::Unknown)]);
    assert_eq!((run.messages.len(), end_ms(&run, 0)), (1, None));
}

#[test]
fn tests_without_titles_are_told_from_restarts_by_their_terms() {
    let start = "[0] a.go:7: init\n[1] a.go:7: init\n[2] a.go:7: init";
    for (term, count) in [(1, 1), (2, 2)] {
        let log = format!("{start}\n[0] becomes leader T1\n{start}\n[1] becomes leader T{term}");
        assert_eq!(leaders(&read(Form::Lines, &log)).len(), count);
    }
}

#[test]
fn a_leader_that_starts_anew_no_longer_leads() {
    let log = "000001 INFO S0 initialized
000002 INFO S1 initialized
003000 LEAD S0 wins vote T1
003001 LEAD S0 init nextIndex
009000 INFO S0 initialized";
    assert_eq!(end_ms(&read(Form::Lines, log), 0), Some(900));
}

#[test]
fn a_request_is_lost_if_its_receiver_stays_in_a_lower_term() {
    let data = "Index:7 ".repeat(60);
    let log = format!(
        "003000 VOTE S0 T2 sends RequestVote {{{data}}} to S1
003000 VOTE S0 T2 sends RequestVote {{{data}}} to S2
005000 INFO S1 T1 is idle
005000 INFO S2 applies an entry of term 1"
    );
    assert_eq!(
        lost(&read(Form::Lines, &log)),
        [("S0", "S1", Lost::Unknown)]
    );
}

#[test]
fn two_leaders_that_keep_their_pace_both_lead() {
    let mut log = "001000 LEAD S0 becomes leader\n001000 LEAD S1 becomes leader\n".to_owned();
    for round in 1..6 {
        _ = writeln!(
            log,
            "00{round}001 TIMR S0 pings\n00{round}001 TIMR S1 pings"
        );
    }
    let run = read(Form::Lines, &log);
    assert_eq!((leaders(&run).len(), end_ms(&run, 0)), (2, None));
    log += "006000 TIMR S2 pings";
    assert_eq!(end_ms(&read(Form::Lines, &log), 0), Some(100));
}

#[test]
fn the_end_of_the_log_ends_no_reign() {
    let mut log = "001000 LEAD S0 becomes leader T1\n".to_owned();
    for round in 1..10 {
        _ = writeln!(log, "00{round}001 LOG1 S0 sends heartbeats");
    }
    log += "009500 LEAD S1 becomes leader T2";
    assert_eq!(end_ms(&read(Form::Lines, &log), 0), None);
}

#[test]
fn an_old_leader_leads_while_it_says_so() {
    for (answer, end) in [(true, 900), (false, 500)] {
        let log = format!(
            "001000 LEAD S0 becomes leader T1
005000 LEAD S1 becomes leader T2
006000 INFO S0 is leader: {answer}
009000 INFO S0 is at T2"
        );
        assert_eq!(end_ms(&read(Form::Lines, &log), 0), Some(end));
    }
}

#[test]
fn a_peer_is_found_without_to_and_from() {
    let log = "001000 LEAD S0 becomes leader T1
001001 LOG1 S0 replicating S1
001001 LOG1 S0 replicating S2
001005 LOG2 S1 got AppendEntries from S0
005000 VOTE S1 got RequestVote {Term:2 CandidateId:2}
005000 INFO S2 is idle
006000 TERM S0 returns to follower";
    let run = read(Form::Lines, log);
    assert_eq!(lost(&run), [("S0", "S2", Lost::Unknown)]);
    assert_eq!((run.messages.len(), end_ms(&run, 0)), (3, Some(600)));
}

/// Lines that are written once in each of some tenths of a second. Each begins with the last three digits of its stamp.
fn rounds(tenths: std::ops::Range<u32>, lines: &[&str]) -> String {
    let mut log = String::new();
    for tenth in tenths {
        for line in lines {
            _ = writeln!(log, "{tenth:03}{line}");
        }
    }
    log
}

#[test]
fn a_short_reign_ends_with_its_last_heartbeat_where_all_are_logged() {
    let log = "001000 LEAD S0 becomes leader T1\n".to_owned()
        + &rounds(1..3, &["001 LOG1 S0 sends heartbeats"])
        + "007000 TERM S2 becomes follower T2\n007000 LEAD S1 becomes leader T2\n"
        + &rounds(7..15, &["001 LOG1 S1 sends heartbeats"]);
    let run = read(Form::Lines, &log);
    assert_eq!((end_ms(&run, 0), end_ms(&run, 1)), (Some(203), None));
}

#[test]
fn a_heartbeat_that_leaves_late_begins_no_reign() {
    let log = "001000 LOG1 S0 sends a heartbeat to S1 T1
002000 TERM S0 becomes follower T2
002003 LOG1 S0 sends a heartbeat to S2";
    assert_eq!(leaders(&read(Form::Lines, log)), [("S0", 1, 100)]);
}

#[test]
fn a_last_heartbeat_of_the_test_before_is_no_message() {
    let log = "  ... Passed --   1.0  3   20    500    0
Test (3A): two ...
010000 INFO S1 is up
010200 LOG1 S2 sends a heartbeat to S1
013010 LEAD S0 T1 becomes leader
014000 INFO S0 is idle
014000 INFO S1 is idle";
    assert_eq!(read(Form::Lines, log).messages, []);
}

/// How many messages each of three servers did not get.
fn losses(log: &str) -> [usize; 3] {
    let run = read(Form::Lines, log);
    ["S0", "S1", "S2"].map(|to| lost(&run).iter().filter(|it| it.1 == to).count())
}

const SENDING: &str = "001 LOG1 S0 -> S1 AppendEntries";
const ELECTION: &str = "000900 VOTE S0 starts an election T1
000901 VOTE S0 -> S1 RequestVote
000905 VOTE S1 votes for S0
000910 LEAD S0 becomes leader T1
";

#[test]
fn a_long_silence_does_not_hide_that_arrivals_are_logged() {
    let log = ELECTION.to_owned()
        + &rounds(1..4, &[SENDING, "005 LOG2 S1 got a heartbeat from S0"])
        + &rounds(4..64, &[SENDING])
        + "065000 INFO S1 is idle";
    assert_eq!(losses(&log), [0, 60, 0]);
}

#[test]
fn an_old_leader_that_stays_in_its_term_is_not_heard() {
    let log = ELECTION.to_owned()
        + &rounds(1..5, &[SENDING])
        + "005000 VOTE S1 starts an election T2\n005000 VOTE S1 -> S2 RequestVote\n"
        + &rounds(5..15, &[SENDING]);
    // The answers to the last ones may still come.
    assert_eq!(losses(&log), [0, 4, 0]);
}

#[test]
fn the_timer_of_a_leader_is_not_reset_by_its_rival() {
    let lines = [
        "000 LOG1 S0 sends AppendEntries to S1",
        "001 LOG1 S1 sends AppendEntries to S0",
        "002 TIMR S0 resets its timer",
        "002 TIMR S1 resets its timer",
    ];
    let log = "001000 LEAD S0 becomes leader T1\n".to_owned()
        + &rounds(1..2, &lines[..1])
        + "001900 LEAD S1 becomes leader T2\n"
        + &rounds(2..9, &lines);
    let run = read(Form::Lines, &log);
    // After the last round, nothing shows that S0 goes on.
    assert_eq!(
        run.messages.iter().find_map(|it| it.arrived_us),
        Some(800_200)
    );
}

#[test]
fn a_voter_that_stays_calm_gets_the_entries_that_it_does_not_accept() {
    let lines = [
        SENDING,
        "001 LOG1 S0 -> S2 AppendEntries",
        "005 LOG2 S2 <- S0 accepts entries",
    ];
    let log = ELECTION.to_owned() + &rounds(1..20, &lines);
    assert_eq!(losses(&log), [0, 0, 0]);
}

#[test]
fn a_receiver_that_stirs_at_once_has_got_the_request() {
    let log = ELECTION.to_owned()
        + &rounds(1..4, &[SENDING, "005 LOG2 S1 got a heartbeat from S0"])
        + &rounds(4..9, &[SENDING, "005 LOG2 S1 finds a gap"]);
    assert_eq!(losses(&log), [0, 0, 0]);
}

#[test]
fn fifty_requests_at_once_all_arrive() {
    let log = ELECTION.to_owned()
        + &rounds(1..2, &[SENDING]).repeat(50)
        + &"001010 LOG2 S1 got AppendEntries from S0\n".repeat(50)
        + "005000 INFO S1 is idle";
    assert_eq!(losses(&log), [0, 0, 0]);
}

#[test]
fn a_line_that_names_no_receiver_sends_to_all() {
    let heard = [
        "001 LOG1 S0 sends heartbeats",
        "005 LOG2 S1 got a heartbeat from S0",
        "005 LOG2 S2 got a heartbeat from S0",
    ];
    let log = "000910 LEAD S0 becomes leader T1\n".to_owned()
        + &rounds(1..4, &heard)
        + &rounds(4..8, &heard[..2])
        + "007500 VOTE S2 starts an election T2\n"
        + &rounds(8..10, &heard[..2]);
    assert_eq!(losses(&log), [1, 0, 5]);
    // Where nothing tells their fate, they are not shown.
    let run = read(
        Form::Lines,
        &rounds(1..9, &[heard[0], "500 INFO S1 is idle"]),
    );
    assert_eq!(run.messages, []);
}

#[test]
fn the_parts_of_one_test_keep_their_leader() {
    let log = "Test: progress in majority (4A) ...
003000 LEAD S0 becomes leader at T1
  ... Passed --   0.9  5   90    3
Test: no progress in minority (4A) ...
009500 INFO S1 is idle
    test_test.go:48: Get in minority completed
--- FAIL: TestOnePartition4A (1.00s)";
    let run = read(Form::Lines, log);
    assert_eq!(leaders(&run), [("S0", 1, 300)]);
    assert!(super::failure(&run).ends_with("Get in minority completed"));
}

#[test]
fn without_times_a_burst_of_requests_arrives_many_lines_later() {
    let mut log = "S0 becomes leader at T1\n".to_owned();
    for (line, count) in [
        ("S0 -> S1 sending AppendEntries\n", 5),
        ("S0 has something else to say\n", 60),
        (
            "S1 <- S0 received AppendEntries\nS1 is busy\nS1 is done\nS1 is idle\n",
            5,
        ),
        ("S0 has something else to say\n", 60),
    ] {
        log += &line.repeat(count);
    }
    let run = read(Form::Lines, &log);
    let arrived = run.messages.iter().filter(|it| it.arrived_us.is_some());
    assert_eq!((arrived.count(), lost(&run)), (5, vec![]));
}

#[test]
fn a_leaders_own_heartbeats_show_no_arrival() {
    let log = "003000 LEAD S0 becomes leader at T1
009000 LEAD S1 becomes leader at T2
010000 LOG1 S1 -> S0 sending AppendEntries
010100 LOG1 S0 broadcasting heartbeats
012000 INFO S2 is idle";
    let run = read(Form::Lines, log);
    assert!(run.messages.iter().all(|it| it.arrived_us.is_none()));
}

#[test]
fn two_that_win_one_term_at_once_both_lead() {
    let log = "003000 LEAD S0 becomes leader at T1
005300 LEAD S1 becomes leader at T1
009000 INFO S2 is idle";
    let run = read(Form::Lines, log);
    assert_eq!((end_ms(&run, 0), end_ms(&run, 1)), (None, None));
}

#[test]
fn each_call_that_is_said_to_have_failed_is_lost_beside_rounds_too() {
    let log = "003000 VOTE S1 Follower->Candidate, For T1
003010 VOTE S0 -> S1, Vote granted
003011 LEAD S1 Become Leader in T1
013000 VOTE S0 Follower->Candidate, For T2
016000 VOTE S0 Candidate->Candidate, For T3
016500 DBUG S0 -> S1, Ask vote, Lost or error
020000 LOG1 S1 -> S0, Lost or crashed";
    let run = read(Form::Lines, log);
    assert_eq!(
        lost(&run),
        [("S0", "S1", Lost::Unknown), ("S1", "S0", Lost::Unknown)]
    );
}

#[test]
fn the_log_of_a_store_is_read_before_its_test_has_ended() {
    let log = "Test: many clients (4A) ...
2025/03/01 12:00:00 clerk 77 begins
2025/03/01 12:00:00 KVS1 is not the one to ask
2025/03/01 12:00:00 clerk 77 goes on
2025/03/01 12:00:00 KVServer[2] takes the put
2025/03/01 12:00:01 clerk 77 is done";
    assert_eq!(read(Form::Lines, log).nodes, ["S1", "S2"]);
}

#[test]
fn a_leader_leads_while_its_heartbeats_arrive() {
    let log = "003000 TERM S2 starts an election for term 1
003010 LEAD S2 becomes leader at T1
013000 TERM S0 starts an election for term 2
013600 LOG1 S0 got a heartbeat from S2
014600 LOG1 S1 got a heartbeat from S2
015600 LOG1 S1 got a heartbeat from S2
016200 TEST S2 crashed";
    assert_eq!(end_ms(&read(Form::Lines, log), 2), Some(1620));
}
