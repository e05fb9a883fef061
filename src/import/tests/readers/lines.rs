//! Log lines in their authors' words.

use std::fmt::Write as _;

use raftarium_import::Form;
use raftarium_judge::run::{Lost, Role};

use super::{LOG, failure, file, leaders, lost, read, read_all};

#[test]
fn the_test_that_failed_is_shown_with_its_leaders_and_losses() {
    let run = read(Form::Lines, LOG);
    assert_eq!(leaders(&run), [("S0", 1, 702), ("S1", 2, 1102)]);
    assert_eq!(
        lost(&run),
        [
            ("S0", "S1", Lost::Cut),
            ("S0", "S2", Lost::Cut),
            ("S1", "S0", Lost::Cut),
            ("S1", "S2", Lost::Unknown)
        ]
    );
    assert_eq!(run.messages.len(), 12);
    assert_eq!(
        failure(&run),
        "The tester says: one(104) failed to reach agreement"
    );
    assert!(
        run.lines
            .iter()
            .any(|it| it.lane == Some(2) && it.text.ends_with("whatever else it has to say"))
    );
}

#[test]
fn a_line_may_begin_in_many_ways() {
    for (first, second) in [
        ("000000 INFO S2", "015000 LEAD S2"),
        ("[000000][INFO][S2]", "[015000][LOG1][S2]"),
        ("000000 T0000 INFO S2", "015000 T0003 LEAD S2"),
        ("INFO 000000 Server 2:", "LEAD 015000 Server 2:"),
        ("000000 RAFT [2]", "015000 LOG2 [2]"),
        ("000000 election S2", "015000 Leader S2"),
        ("0 INFO S2", "1500 LEAD S2"),
        ("[0ms] PEER=2", "[1500ms] PEER=2"),
        ("0.000 node-2", "1.500 node-2"),
        (
            "2025/02/28 23:59:59.000000 [2]",
            "2025/03/01 00:00:00.500000 raft.go:9: [2]",
        ),
        ("23:59:59.000 {Node 2}", "00:00:00.500 {Node 2}"),
        (
            "2025/03/01 10:00:00 000000 INFO S2",
            "2025/03/01 10:00:01 015000 LEAD S2",
        ),
        ("1740000000000 Raft[2]", "1740000001500 Raft[2]"),
    ] {
        let run = read(
            Form::Lines,
            &format!("{first} up\n{second} became leader in term 3"),
        );
        assert_eq!(leaders(&run), [("S2", 3, 1500)], "{second}");
    }
}

#[test]
fn only_a_server_that_says_so_of_itself_leads() {
    let leads = |said: &&str| {
        let log = format!(
            "000001 LEAD S0 becomes leader at T1\n000002 TERM S1 becomes candidate at T2\n000003 LEAD S1 {said}"
        );
        leaders(&read(Form::Lines, &log)).contains(&("S1", 2, 0))
    };
    let yes = [
        "Candidate -> Leader",
        "changes state from Candidate to Leader",
        "becomeLeader",
        "won the election",
        "is elected",
        "is now the leader",
        "is the new leader",
        "got a vote from S0, turning into LEADER",
        "成为leader",
        "state => leader",
        "has a majority of votes, converting to Leader",
        "becomes leader, lastLogTerm=9",
        "elected as leader",
        "is chosen as leader",
        "upgrades to leader",
        "选举成功",
    ];
    let no = [
        "is not the leader",
        "tries to become leader",
        "failed to become leader",
        "sees that S0 became leader",
        "sends a reply to leader",
        "changes commit to leaderCommit",
        "switches to leader S0",
        "wins a vote",
        "catches up to the leader",
        "Leader -> Follower",
        "starts leader election",
        "didn't win",
        "isLeader=false",
        "now leader is S0",
        "can't be leader",
        "is waiting for a new leader",
    ];
    assert_eq!(yes.into_iter().find(|it| !leads(it)), None);
    assert_eq!(no.into_iter().find(leads), None);
}

#[test]
fn heartbeats_that_followers_do_not_log_are_not_lost() {
    let mut log = "001000 LEAD S0 becomes leader\n".to_owned();
    for beat in 1..20 {
        writeln!(log, "{beat:03}001 LOG1 S0 -> S1 AppendEntries").expect("it is a string");
        if beat % 3 == 0 {
            writeln!(log, "{beat:03}005 LOG2 S1 got entries from S0").expect("it is a string");
        }
    }
    let run = read(Form::Lines, &log);
    assert_eq!((run.messages.len(), lost(&run)), (19, vec![]));
}

#[test]
fn time_goes_on_when_a_clock_begins_anew() {
    let run = read(
        Form::Lines,
        "020000 INFO S0 idle\n000000 INFO S1 up\n003000 LEAD S1 becomes leader at T4",
    );
    assert_eq!(leaders(&run), [("S1", 4, 2300)]);
}

#[test]
fn a_test_in_which_nothing_happens_fails_when_the_tester_gives_up() {
    let run = read(
        Form::Lines,
        "000003 INFO S0 up\nFatal: no leader\n--- FAIL: TestOne (4.50s)\nFAIL\t6.5840/raft\t4.501s",
    );
    assert_eq!(
        (run.nodes.len(), run.end_us, failure(&run)),
        (1, 4_500_000, "The tester says: no leader")
    );
}

#[test]
fn files_of_single_servers_are_one_run() {
    let files = [
        file("server1.log", "10:00:02.100 became leader in term 2"),
        file("server2.log", "10:00:01.100 became leader in term 1"),
    ];
    assert_eq!(
        leaders(&read_all(Form::Lines, &files)),
        [("S2", 1, 0), ("S1", 2, 1000)]
    );
}

#[test]
fn of_a_long_log_all_leaders_and_the_last_lines_are_kept() {
    let log = format!(
        "000001 LEAD S0 becomes leader\n{}panic: the end",
        "000002 S1\n".repeat(50_100)
    );
    let run = read(Form::Lines, &log);
    assert_eq!((leaders(&run).len(), run.lines.len()), (1, 50_000));
    assert_eq!(run.lines[49_999].text, "panic: the end");
}

#[test]
fn a_leader_wins_the_term_in_the_head_of_its_line() {
    let log = "000100 LEAD S0 T4 has the votes for term(5), converting to Leader";
    assert_eq!(leaders(&read(Form::Lines, log)), [("S0", 4, 10)]);
}

#[test]
fn a_leader_does_not_get_the_term_that_deposes_it() {
    let log = "000100 INFO S1 has term 3
000110 LOG2 S2 received AppendEntries from S1 in term 3
000120 INFO S1 has term 4";
    assert_eq!(leaders(&read(Form::Lines, log)), [("S1", 3, 11)]);
}

#[test]
fn two_leaders_that_call_each_other_do_not_answer_each_other() {
    let log = "001000 LEAD S0 becomes leader T1
002000 TEST disconnect(0)
005000 LEAD S1 becomes leader T2
005010 LOG1 S1 -> S0 AppendEntries T2
005020 LOG1 S0 -> S1 AppendEntries T1
007000 TEST connect(0)
007010 TERM S0 steps down at T2";
    assert_eq!(
        lost(&read(Form::Lines, log)),
        [("S1", "S0", Lost::Cut), ("S0", "S1", Lost::Cut)]
    );
}

#[test]
fn a_server_may_speak_in_the_first_person() {
    for (said, count) in [
        ("hooray, I'm the leader", 1),
        ("tick: I am leader", 1),
        ("I am not the leader", 0),
        ("am I the leader?", 0),
    ] {
        let run = read(Form::Lines, &format!("000100 INFO S1 {said}"));
        assert_eq!(leaders(&run).len(), count, "{said}");
        assert!(
            run.notes
                .iter()
                .any(|it| it.contains("nothing tells which were lost"))
        );
    }
}

#[test]
fn a_leader_that_lists_itself_among_the_followers_still_leads() {
    let log = "000100 VOTE Candidate 0 starts an election in term 1
000110 LEAD 0 becomes leader
000120 INFO Follower 0 needs index 1
000120 INFO Follower 1 needs index 1";
    let run = read(Form::Lines, log);
    assert_eq!(leaders(&run), [("S0", 1, 11)]);
    assert_eq!(run.states.last().map(|it| it.role), Some(Role::Leader));
}

#[test]
fn a_complaint_of_several_lines_is_told_whole() {
    let log = "--- FAIL: TestBasic4A (2.00s)
    test_test.go:10: wrong value, wanted:
        ab
        , got
        a
    test_test.go:20: failure
    test_test.go:30: history is not linearizable";
    assert_eq!(
        failure(&read(Form::Lines, log)),
        "The tester says: wrong value, wanted: ab, got a"
    );
}

#[test]
fn a_disconnection_whose_end_is_not_logged_ends_when_a_request_gets_through() {
    let log = "000100 LEAD S0 becomes leader at T1
001000 TEST connect(0)
002000 TEST disconnect(1)
003000 LOG1 S0 -> S1 AppendEntries
005000 LOG1 S0 -> S1 AppendEntries
005010 LOG2 S1 <- S0 AppendEntries
009000 INFO S1 is idle";
    let run = read(Form::Lines, log);
    assert_eq!(run.faults[0].until_us, 501_000);
    assert_eq!(lost(&run), [("S0", "S1", Lost::Cut)]);
}

#[test]
fn a_clock_that_one_server_starts_anew_for_all_stays_one_clock() {
    let log = "020000 INFO S0 idle
020000 INFO S2 idle
000000 INFO S1 up
003000 LEAD S2 becomes leader at T4
003100 INFO S1 idle";
    assert_eq!(leaders(&read(Form::Lines, log)), [("S2", 4, 2300)]);
}

#[test]
fn the_pace_of_the_servers_tells_milliseconds_from_their_tenths() {
    for (ticks, unit) in [(1, "for milliseconds"), (10, "for tenths")] {
        let mut log = format!("{:06} LEAD S0 becomes leader at T1\n", 400 * ticks);
        for round in 4..12 {
            _ = writeln!(log, "{:06} LOG1 S0 -> S1 heartbeat", round * 100 * ticks);
        }
        let run = read(Form::Lines, &log);
        assert_eq!(leaders(&run), [("S0", 1, 400)]);
        assert!(run.notes.iter().any(|it| it.contains(unit)), "{unit}");
    }
}
