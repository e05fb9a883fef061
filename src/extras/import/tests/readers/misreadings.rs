//! Logs that invite a false statement about their replicas, times or verdict.

use std::fmt::Write as _;

use raftarium_import::Form;
use raftarium_judge::run::Role;

use super::{failure, file, leaders, lost, read, read_all};

const ELECTION: &str = "Test (2A): one election ...
2024/03/01 10:00:00 S0 starts an election for T1
2024/03/01 10:00:00 S1 votes for S0
2024/03/01 10:00:00 S2 votes for S0
2024/03/01 10:00:00 S0 becomes leader in T1
2024/03/01 10:00:01 S1 is content
";

#[test]
fn a_counter_after_a_letter_is_no_server() {
    let mut log = String::from("Test (2A): one election ...\n");
    for count in (7..400).step_by(10) {
        let server = count % 3;
        writeln!(
            log,
            "node {server} starts an election\nS{count} {server} has sent"
        )
        .unwrap();
    }
    assert_eq!(read(Form::Lines, &log).nodes, ["S0", "S1", "S2"]);
}

#[test]
fn the_servers_of_a_next_test_without_a_title_are_left_out() {
    let log =
        format!("{ELECTION}  ... Passed --   1.5  3   20    0\n2024/03/01 10:00:01 S3 starts\n");
    assert_eq!(read(Form::Lines, &log).nodes, ["S0", "S1", "S2"]);
}

#[test]
fn a_failed_package_counts_with_spaces_for_tabs() {
    let fails = |end: &str| {
        read(Form::Lines, &format!("{ELECTION}{end}\n"))
            .failure
            .is_some()
    };
    assert!(fails("FAIL    course/raft     1.515s"));
    assert!(!fails("FAIL to connect"));
}

#[test]
fn a_failure_is_quoted_and_only_go_names_its_test() {
    const UNNAMED: &str = "The log reports an error";
    for (end, title, what) in [
        (
            "panic: no entry\nFAIL\traft\t160.0s",
            UNNAMED,
            "The log says: panic: no entry",
        ),
        (
            "Test (2B): two ...\npanic: no entry",
            UNNAMED,
            "The log says: panic: no entry",
        ),
        (
            "^Csignal: interrupt\nFAIL raft 1.2s",
            UNNAMED,
            "The log says “FAIL raft 1.2s” after “^Csignal: interrupt”",
        ),
        (
            "--- FAIL: TestOne (12.50s)",
            "TestOne failed",
            "The log says: --- FAIL: TestOne (12.50s)",
        ),
        (
            "--- FAIL: TestOne (2.00s)\n  a.go:1: one\n--- FAIL: TestTwo (2.00s)\n  a.go:2: two",
            "TestOne failed",
            "The log says: one",
        ),
        (
            "--- FAIL: TestOne (2.00s)\n  a.go:1: one\npanic: two",
            "TestOne failed",
            "The log says: one",
        ),
    ] {
        let run = read(Form::Lines, &format!("{ELECTION}{end}\n"));
        let failure = run.failure.expect(end);
        assert_eq!((&*failure.title, &*failure.what), (title, what));
        assert!(failure.at_us < 2_000_000, "{end}");
    }
}

#[test]
fn the_leader_of_a_part_is_no_leader() {
    for words in ["of partition 3", "for region 7", "of shard a"] {
        let log = format!("10ms S0 becomes leader {words}\n20ms S1 is idle\n");
        assert!(read(Form::Lines, &log).reigns().is_empty(), "{words}");
    }
}

#[test]
fn files_without_one_clock_give_no_leader() {
    let files = [
        file(
            "node1.log",
            "10:00:09.1 is up\n10:00:01.1 became leader in term 1",
        ),
        file(
            "node2.log",
            "10:00:02.1 is up\n10:00:03.1 became leader in term 2",
        ),
    ];
    let run = read_all(Form::Lines, &files);
    assert_eq!((run.reigns().len(), run.end_us), (0, 4000));
}

#[test]
fn files_with_whole_seconds_are_merged_by_term() {
    let log = |server: u64, idle_lines: usize, term: u64| {
        let line = |text: &str| format!("2024/03/01 10:00:00 [node{server}] {text}\n");
        let win = line(&format!("becomes leader in term {term}"));
        file(
            &format!("node{server}.log"),
            line("is idle").repeat(idle_lines) + &win,
        )
    };
    let run = read_all(Form::Lines, &[log(1, 1, 5), log(2, 4, 4)]);
    let order: Vec<_> = leaders(&run)
        .into_iter()
        .map(|(name, term, _)| (name, term))
        .collect();
    assert_eq!(order, [("S2", 4), ("S1", 5)]);
}

#[test]
fn sections_of_other_programs_are_not_a_members_lines() {
    let log = "==> installer <==
2024-03-01T19:00:00.5Z pulls an image

==> etcd <==
2024-03-01T10:00:00.5Z INFO: 8e9e05c52164694d became follower at term 1
2024-03-01T10:00:01.5Z INFO: 8e9e05c52164694d became candidate at term 2
2024-03-01T10:00:02.5Z INFO: 8e9e05c52164694d became leader at term 2

==> proxy <==
2024-03-01T10:00:03.5Z listens
";
    let run = read(Form::EtcdLog, log);
    assert_eq!(leaders(&run), [("8e9e05c52164694d", 2, 2000)]);
    assert_eq!((run.end_us, run.lines.len()), (2_000_000, 4));
}

#[test]
fn the_length_of_a_package_gives_the_unit_of_its_only_test() {
    let log = "Test (3C): one entry ...
000020 VOTE S0 starts an election for T1
029000 CMIT S0 applies an entry
exit status 1
FAIL\tcourse/raft\t3.000s
";
    assert_eq!(read(Form::Lines, log).end_us, 2_900_000);
}

#[test]
fn a_length_that_is_not_understood_is_not_called_missing() {
    let log =
        "Test: one ...\n000020 VOTE S0 wins T1\n029000 CMIT S0 applies\n  ... Passed --ok 3.0\n";
    let notes = read(Form::Lines, log).notes.concat();
    assert!(notes.contains("No single clock was recognised"));
}

const EARLIER_TEST: &str =
    "Test (2A): earlier ...\n  ... Passed --   8.0  5   20    0\nTest (2B): later ...\n";

/// Returns the millisecond at which the first reign of S0 is last shown, and its role from then on.
fn end_of_first_reign(log: &str) -> (u64, Role) {
    let run = read(Form::Lines, log);
    let states = run
        .states
        .iter()
        .filter(|state| run.name(state.node) == "S0");
    let mut since_win = states.skip_while(|state| state.role != Role::Leader);
    let end = since_win.find(|state| state.role != Role::Leader);
    let end = end.expect("a reign from wording has an end");
    (end.at_us / 1000, end.role)
}

#[test]
fn a_pass_without_figures_ends_a_test() {
    let log = "Test: one ...\nS0 becomes leader in T1\n  ... Passed
Test: two ...\nS1 becomes leader in T1\n  ... Passed\nPASS\n";
    let run = read(Form::Lines, log);
    assert_eq!(run.nodes, ["S1"]);
    assert!(
        run.notes
            .iter()
            .any(|note| note.contains("It begins with “Test: two ...”"))
    );
}

#[test]
fn a_server_that_no_winner_asks_is_of_the_test_before() {
    let lines = "10ms S4 is lonely
20ms S0 starts an election for T1
21ms S0 -> S1 RequestVote T1
22ms S0 -> S2 RequestVote T1
23ms S0 becomes leader in T1
90ms S3 -> S4 RequestVote T9
";
    let nodes = |before: &str| read(Form::Lines, &format!("{before}{lines}")).nodes;
    assert_eq!(nodes(EARLIER_TEST), ["S0", "S1", "S2"]);
    assert_eq!(nodes("").len(), 5);
}

#[test]
fn a_reign_is_shown_until_its_last_sign_or_its_own_change_of_role() {
    for (line, end) in [
        ("500ms S0 is idle", (10, Role::Unknown)),
        ("15ms S0 becomes leader", (10, Role::Unknown)),
        ("500ms S0 steps down", (10, Role::Unknown)),
        ("500ms S1 becomes leader in T2", (10, Role::Unknown)),
        ("500ms S0 Leader -> Follower", (500, Role::Follower)),
        ("500ms S0 -> S1 AppendEntries T1", (500, Role::Unknown)),
        ("500ms S1 <- S0 AppendEntries T1", (10, Role::Unknown)),
        ("500ms S0 [leader] commits in T1", (500, Role::Unknown)),
        ("500ms leader 0 leaves its loop", (10, Role::Unknown)),
        ("499ms S0 T->2\n500ms S0 -> S1 AE", (10, Role::Unknown)),
        ("500ms S0 leader is lost", (10, Role::Unknown)),
        ("500ms S0 -> S1 AppendEntries T3", (10, Role::Unknown)),
        ("5000ms S0 -> S1 AppendEntries", (10, Role::Unknown)),
        ("5000ms S0 -> S1 AppendEntries T1", (5000, Role::Unknown)),
    ] {
        let log = format!("10ms S0 becomes leader in T1\n{line}\n9000ms S1 is idle\n");
        assert_eq!(end_of_first_reign(&log), end, "{line}");
    }
}

#[test]
fn a_reign_is_not_extended_by_a_line_that_a_former_leader_may_write() {
    for (between, sign, end_ms) in [
        ("S0 is busy", "-> S1 AE", 500),
        ("S0 waits for follower 1", "-> S1 AE", 500),
        ("S1 starts an election", "-> S1 AE T1", 500),
        ("S1 starts an election", "-> S1 AE", 10),
        ("S1 is in T2", "-> S1 AE", 10),
        ("S1 is in T2\n400ms S0 gives up", "-> S1 AE T1", 10),
        ("S1 is in T2\n400ms S0 waits in T1", "-> S1 AE T1", 500),
        ("S0 goes on as a mere follower", "-> S1 AE T1", 10),
        ("S0 has lost its lease", "-> S1 AE T1", 10),
        ("S0 steps down", "is the leader", 10),
    ] {
        let log = format!(
            "5ms S0 starts an election\n10ms S0 wins T1\n300ms {between}\n500ms S0 {sign}\n900ms S1 is idle"
        );
        assert_eq!(end_of_first_reign(&log).0, end_ms, "{between}, {sign}");
        assert_eq!(read(Form::Lines, &log).reigns().len(), 1, "{between}");
    }
}

#[test]
fn a_win_that_is_written_with_each_heartbeat_is_one_reign() {
    let mut log = String::new();
    for round in 1..9 {
        for server in [0, 0, 0, 1, 1, 1] {
            writeln!(log, "{round}00ms S{server} state -> Leader").unwrap();
        }
    }
    assert_eq!(read(Form::Lines, &log).reigns().len(), 2);
}

#[test]
fn a_campaign_leaves_the_role_unknown() {
    let role = |words: &str| {
        let log = format!("10ms S0 becomes leader in T1\n500ms S1 {words}\n");
        read(Form::Lines, &log).states.pop().map(|state| state.role)
    };
    assert_eq!(role("becomes candidate"), Some(Role::Unknown));
    assert_eq!(role("starts an election"), Some(Role::Unknown));
}

#[test]
fn bare_numbers_without_a_role_or_request_are_no_servers() {
    let log = "Test (2A): one election ...\n0\n1\n2\n--- FAIL: TestOne (1.00s)\n";
    assert!(read(Form::Lines, log).nodes.is_empty());
}

#[test]
fn a_log_of_another_program_has_no_replica_and_no_test() {
    let lines = "10:00:01 the proxy listens\n".repeat(9);
    let log = format!("{lines}10:00:02 [Server #8] writes a status\npanic: no route\n");
    let run = read(Form::Lines, &log);
    assert!(run.nodes.is_empty());
    assert_eq!(failure(&run), "The log says: panic: no route");
    let quoted = format!("{lines}exit status 2: no such table\n");
    assert_eq!(read(Form::Lines, &quoted).failure, None);
}

#[test]
fn a_printed_value_is_no_writer_and_no_sender() {
    let log = "10ms 0 becomes leader\n11ms 1 receives AppendEntries from 0\n12ms 0 is leader
13ms nextIndex: 1, matchIndex: 0\n14ms 1 1 1\n15ms [1] of the list\n";
    let run = read(Form::Lines, log);
    let lanes: Vec<_> = run.lines.iter().map(|line| line.lane).collect();
    assert_eq!(lanes, [Some(0), Some(1), Some(0), None, None, None]);
    assert!(run.messages.is_empty());
}

#[test]
fn a_term_after_a_list_of_labels_is_no_writer() {
    let log = "10ms node/term: 2/0 starts an election\n20ms node/term: 2/1 becomes leader\n";
    assert!(read(Form::Lines, log).nodes.is_empty());
}

#[test]
fn a_fault_whose_end_is_not_understood_is_left_out() {
    let faults = |end: &str| {
        let log = format!(
            "0ms S1 is up\n5ms connect(1)\n100ms disconnect(1)\n500ms {end}\n900ms S1 is idle\n"
        );
        read(Form::Lines, &log).faults.len()
    };
    assert_eq!((faults("connect(1)"), faults("connect 1 at last")), (1, 0));
}

#[test]
fn a_fault_of_a_few_lines_without_times_loses_its_requests() {
    let log = "S0 becomes leader\ndisconnect(1)\nS0 -> S1 AppendEntries\nconnect(1)\nS1 is idle\n";
    assert_eq!(lost(&read(Form::Lines, log)).len(), 1);
}

#[test]
fn the_tester_states_the_number_of_servers() {
    let log = format!("{ELECTION}S3 starts an election\n  ... Passed --   1.5  3   20    0\n");
    assert_eq!(read(Form::Lines, &log).nodes, ["S0", "S1", "S2"]);
}

#[test]
fn a_package_that_fails_after_passed_tests_is_a_failure() {
    let passed = format!("{ELECTION}  ... Passed --   1.5  3   20    0\n");
    let run = read(
        Form::Lines,
        &format!("{passed}FAIL\nexit status 1\nFAIL\tcourse/raft\t4.1s\n{passed}PASS\n"),
    );
    assert_eq!(
        failure(&run),
        "The log says “FAIL\tcourse/raft\t4.1s” after “exit status 1”"
    );
}

#[test]
fn a_nemesis_may_have_its_own_name_for_a_start() {
    let event = |action: &str, second: u64| {
        format!(
            "{{:type :info, :f :{action}, :value {{\"n1\" \"\"}}, :time {second}000000000, :process :nemesis}}\n"
        )
    };
    let history = "{:type :invoke, :f :read, :value nil, :time 0, :process 0}\n".to_owned()
        + &event("pause", 1)
        + &event("kill", 2)
        + &event("start-node", 3)
        + &event("start", 4);
    let faults = read(Form::History, &history).faults;
    let ends_us: Vec<u64> = faults.iter().map(|fault| fault.until_us).collect();
    assert_eq!(ends_us, [2_000_000, 3_000_000]);
}

#[test]
fn a_fatal_line_with_a_time_is_the_time_of_the_failure() {
    let end =
        "2024/03/01 10:00:02 apply error: two commands\nexit status 1\nFAIL\tcourse/raft\t9.000s\n";
    let run = read(Form::Lines, &format!("{ELECTION}{end}"));
    assert_eq!(run.failure.expect("the test failed").at_us, 2_000_000);
}

#[test]
fn a_number_before_a_colon_and_another_number_may_be_a_term() {
    let log = "Test (2A): one election ...
2024/03/01 10:00:00 0 starts an election
2024/03/01 10:00:00 4: 1 receives a heartbeat from 0
2024/03/01 10:00:01 0 is content
";
    assert!(read(Form::Lines, log).nodes.is_empty());
}
