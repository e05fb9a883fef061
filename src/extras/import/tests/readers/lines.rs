//! Log lines in their authors' words.

use raftarium_import::Form;
use raftarium_judge::run::{Clock, Lost};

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
            ("S1", "S0", Lost::Cut)
        ]
    );
    assert_eq!(run.messages.len(), 9);
    assert!(run.messages.iter().all(|message| message.guessed));
    assert!(run.states.iter().all(|state| state.guessed));
    assert!(run.faults.iter().all(|fault| fault.guessed));
    assert_eq!(
        failure(&run),
        "The log says: one(104) failed to reach agreement"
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
        ("INFO 000000 Server 2:", "LEAD 015000 Server 2:"),
        ("000000 RAFT [2]", "015000 LOG2 [2]"),
        ("000000 election: S2", "015000 Leader S2"),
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
            &format!("{first} up\n{second} became leader in term 3\n--- FAIL: TestOne (1.50s)"),
        );
        assert_eq!(leaders(&run), [("S2", 3, 1500)], "{second}");
    }
}

#[test]
fn a_fault_without_a_stamp_needs_stamps_near_it() {
    let clock = |next_ms: u64| {
        let log = format!("10ms S0 is up\ndisconnect(0)\n{next_ms}ms S0 is idle");
        read(Form::Lines, &log).clock
    };
    assert_eq!((clock(200), clock(9000)), (Clock::Real, Clock::Order));
}

#[test]
fn a_clock_that_begins_anew_gives_only_an_order() {
    let log = "2000ms S0 idle\n0ms S1 up\n300ms S1 becomes leader at T4";
    assert_eq!(read(Form::Lines, log).clock, Clock::Order);
}

#[test]
fn a_failure_without_a_time_is_shown_at_its_line() {
    let run = read(
        Form::Lines,
        "0.3ms INFO S0 up\nFatal: no leader\n--- FAIL: TestOne (4.50s)\nFAIL\t6.5840/raft\t4.501s",
    );
    assert_eq!(
        (run.nodes.len(), run.end_us, failure(&run)),
        (1, 300, "The log says: no leader")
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
        "0.1ms LEAD S0 becomes leader\n{}panic: the end",
        "000002 S1\n".repeat(50_100)
    );
    let run = read(Form::Lines, &log);
    assert_eq!((leaders(&run).len(), run.lines.len()), (1, 50_000));
    assert_eq!(run.lines[49_999].text, "panic: the end");
}

#[test]
fn two_leaders_that_call_each_other_do_not_answer_each_other() {
    let log = "100ms LEAD S0 becomes leader T1
200ms TEST disconnect(0)
500ms LEAD S1 becomes leader T2
501ms LOG1 S1 -> S0 AppendEntries T2
502ms LOG1 S0 -> S1 AppendEntries T1
700ms TEST connect(0)
701ms TERM S0 steps down at T2";
    assert_eq!(
        lost(&read(Form::Lines, log)),
        [("S1", "S0", Lost::Cut), ("S0", "S1", Lost::Cut)]
    );
}

#[test]
fn a_complaint_of_several_lines_is_quoted_in_full() {
    let log = "--- FAIL: TestBasic4A (2.00s)
    test_test.go:10: wrong value, wanted:
        ab
        , got
        a
    test_test.go:20: failure
    test_test.go:30: history is not linearizable";
    assert_eq!(
        failure(&read(Form::Lines, log)),
        "The log says: wrong value, wanted: ab, got a"
    );
}

#[test]
fn stamps_without_a_unit_need_the_length_of_the_test() {
    for (first, last) in [("000100", "030000"), ("0.010", "3.000")] {
        let clock = |end: &str| {
            let log = format!("{first} INFO S0 is up\n{last} LEAD S0 becomes leader at T1\n{end}");
            read(Form::Lines, &log).clock
        };
        assert_eq!(clock(""), Clock::Order);
        assert_eq!(clock("--- FAIL: TestOne (3.10s)"), Clock::Real);
        assert_eq!(clock("--- FAIL: TestOne (9.00s)"), Clock::Order);
    }
}

#[test]
fn the_clock_never_contradicts_the_length_of_the_test() {
    let run = |last: &str, seconds: &str| {
        let log = format!(
            "0055480 LEAD S1 becomes leader in T1\n{last} TIMR S1 resets its timer\n--- FAIL: TestOne ({seconds}s)"
        );
        read(Form::Lines, &log)
    };
    // These stamps are hundredths of a millisecond.
    let fitting = run("0332000", "3.35");
    assert_eq!(
        (leaders(&fitting), fitting.end_us),
        (vec![("S1", 1, 554)], 3_320_000)
    );
    assert_eq!(run("0155480", "3.35").clock, Clock::Order);
    assert_eq!(run("999999999", "3.35").clock, Clock::Order);
    let crowded = "10:00:01 S1 is busy\n".repeat(900) + "--- FAIL: TestOne (0.48s)";
    assert_eq!(read(Form::Lines, &crowded).end_us, 480_000);
}

#[test]
fn stamps_from_another_clock_do_not_stretch_the_run() {
    let log = "2026/03/04 10:00:01.5 S1 is up\n2026-03-04T10:00:02.5-03:00 S1 is idle\n2026/03/04 10:00:03.5 S1 is idle";
    assert_eq!(read(Form::Lines, log).end_us, 2_000_000);
    let two_zones = "11:25:00 S0 is up\n11:33:00 S0 is idle\n06:24:00 S1 is up";
    assert_eq!(read(Form::Lines, two_zones).clock, Clock::Order);
    let two_clocks = "2000ms INFO S0 is idle\n500ms INFO S1 is idle\n".repeat(5);
    assert_eq!(read(Form::Lines, &two_clocks).clock, Clock::Order);
}

#[test]
fn indexes_and_stack_traces_are_no_servers() {
    let log = "Test (3A): some ...
10:00:01.000 Server 0 became leader for term 1
10:00:01.100 next[server]: 6
10:00:01.200 7 entries applied
10:00:01.200 [8] is the next index
10:00:01.300 Server 1 became follower in term 1
10:00:01.400 Server 0 sends entries from 3 to 9
panic: oh
goroutine 5 [running]:
6.5840/raft1.(*Raft).tick(0x1)
\tC:/raft1/raft.go:9 +0x1
Read at 0x0c1 by goroutine 7:";
    assert_eq!(read(Form::Lines, log).nodes, ["S0", "S1"]);
}

#[test]
fn an_unknown_log_is_shown_as_lanes_of_text() {
    let log = "10:00:01.000 ballot 7 has begun\n10:00:02.000 took the crown";
    let run = read_all(
        Form::Lines,
        &[file("store1.log", log), file("store2.log", log)],
    );
    assert_eq!(run.nodes, ["store1", "store2"]);
    assert_eq!((run.lines.len(), run.states.len()), (4, 0));
    assert_eq!(
        run.notes
            .iter()
            .filter(|note| note.contains(r#"{"raft":"#))
            .count(),
        1
    );
    assert_eq!(read(Form::Lines, log).lines.len(), 2);
}

#[test]
fn a_test_is_found_after_a_line_that_was_not_ended() {
    let log = "hereTest (3A): one ...
300ms LEAD S0 becomes leader at T1
here  ... Passed --   1.0  3   20    500    0
hereTest (3A): two ...
1020ms LOG1 S2 sends a heartbeat to S1
1300ms LEAD S1 becomes leader at T1
1310ms LOG1 S2 is the leader
here--- FAIL: TestTwo (9.00s)";
    let run = read(Form::Lines, log);
    // S2 is left over from the first test.
    assert_eq!(
        (leaders(&run), run.messages.len()),
        (vec![("S1", 1, 1300)], 0)
    );
    assert!(run.failure.is_some());
}

#[test]
fn the_parts_of_one_test_keep_their_leader() {
    let log = "Test: progress in majority (4A) ...
300ms LEAD S0 becomes leader at T1
  ... Passed --   0.9  5   90    3
Test: no progress in minority (4A) ...
950ms INFO S1 is idle
    test_test.go:48: Get in minority completed
--- FAIL: TestOnePartition4A (1.00s)";
    let run = read(Form::Lines, log);
    assert_eq!(leaders(&run), [("S0", 1, 300)]);
    assert!(failure(&run).ends_with("Get in minority completed"));
}

#[test]
fn lines_that_were_broken_to_fit_columns_are_joined() {
    let cells = [
        ("S0 votes for", ""),
        ("S1", ""),
        ("", "S1 has won in T3, so"),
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
fn each_file_has_a_lane_whatever_its_name() {
    let log = "2026/01/01 08:00:00.1 [INF] starting up\n2026/01/01 08:00:05.3 [WRN] route closed";
    for (names, lanes) in [
        (["store-a.log", "store-b.log"], ["store-a", "store-b"]),
        (["node1.log", "zürich.txt"], ["S1", "zürich"]),
        (["east/logs/out.log", "west/logs/out.log"], ["east", "west"]),
        (["logs/raft.a", "logs/raft.b"], ["raft.a", "raft.b"]),
    ] {
        let run = read_all(Form::Lines, &names.map(|name| file(name, log)));
        assert_eq!(run.nodes, lanes);
        let owners: Vec<_> = run.lines.iter().filter_map(|line| line.lane).collect();
        assert_eq!(owners, [0, 1, 0, 1]);
    }
    let report = r#"08:00:00.1 {"raft":{"term":1,"role":"follower"}}"#;
    let files = ["east/logs/out.log", "west/logs/out.log"].map(|name| file(name, report));
    assert_eq!(read_all(Form::StateReports, &files).nodes, ["east", "west"]);
}

#[test]
fn files_that_may_be_several_runs_have_lanes_but_no_leaders() {
    let files = [
        file("early.log", "10:00:01.100 became leader in term 1"),
        file("late.log", "11:00:01.100 became leader in term 2"),
    ];
    let run = read_all(Form::Lines, &files);
    assert_eq!(run.nodes, ["early", "late"]);
    assert_eq!(leaders(&run), []);
}
