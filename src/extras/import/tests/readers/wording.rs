//! The conclusions that are drawn from the wording of log lines, and those that are not.

use std::fmt::Write as _;

use raftarium_import::Form;
use raftarium_judge::run::{Lost, Role};

use super::{file, leaders, lost, read, read_all};

/// Asserts that the predicate `test` is true for each line of `yes`, and for no line of `no`.
fn assert_only(yes: &str, no: &str, test: impl Fn(&str) -> bool) {
    let missed: Vec<_> = yes
        .lines()
        .map(str::trim)
        .filter(|line| !test(line))
        .collect();
    let wrong: Vec<_> = no
        .lines()
        .map(str::trim)
        .filter(|line| test(line))
        .collect();
    assert_eq!((missed, wrong), (vec![], vec![]));
}

#[test]
fn a_line_makes_a_leader_only_if_it_says_so_of_its_writer() {
    let yes = "Candidate -> Leader
        CANDIDATE --> LEADER!
        changes state from Candidate to Leader
        becomeLeader
        won the election
        is elected
        is now the leader
        is the new leader
        hooray, I'm the leader
        got a vote from S0, turning into LEADER
        成为leader
        state => leader
        has a majority of votes, converting to Leader
        becomes leader, lastLogTerm=9
        elected as leader
        upgrades to leader
        选举成功";
    let no = "is not the leader
        am I the leader?
        tries to become leader
        starts an election to become leader
        failed to become leader
        become leader failed
        needs 2 more votes before becoming leader
        if it gets a majority, becomes leader
        sees that S0 became leader
        sees 0 become leader
        another server became leader
        got a message from S0: I am the leader
        New leader elected: payload=S0
        sends a reply to leader
        changes commit to leaderCommit
        switches to leader S0
        wins a vote
        Leader -> Follower
        Follower -> Leader: ack
        starts leader election
        didn't win
        isLeader=false
        is leader: false
        now leader is S0
        can't be leader
        未能成为leader
        is waiting for a new leader";
    assert_only(yes, no, |line| {
        !leaders(&read(Form::Lines, &format!("300ms LEAD S1 {line}"))).is_empty()
    });
}

#[test]
fn followers_that_report_an_election_do_not_lead() {
    let follower =
        "10:00:01.060 agent: New leader elected: payload=server-1\n10:00:01.070 S1 became leader";
    let files = [
        file(
            "server-1.log",
            "10:00:01.050 won the election\n10:00:09.000 all is quiet",
        ),
        file(
            "server-2.log",
            format!("{follower}\n10:00:09.000 all is quiet"),
        ),
        file(
            "server-3.log",
            format!("{follower}\n10:00:09.000 all is quiet"),
        ),
    ];
    assert_eq!(leaders(&read_all(Form::Lines, &files)), [("S1", 0, 0)]);
    let echoed = (0..3).map(|server| format!("300ms LEAD S{server} elected a leader in term 1\n"));
    assert_eq!(leaders(&read(Form::Lines, &echoed.collect::<String>())), []);
}

#[test]
fn a_sender_does_not_get_the_term_of_its_receiver() {
    let log = "10:00:01.000 Node 2 was voted in as head of term 1
10:00:02.000 Node 0 was voted in as head of term 2
10:00:03.000 Node 1 (term=2) got AppendEntries from Node 2 (term=1)
10:00:03.010 Node 2 saw term 2, no longer a leader";
    assert_eq!(
        leaders(&read(Form::Lines, log)),
        [("S2", 1, 0), ("S0", 2, 1000)]
    );
}

#[test]
fn the_groups_of_a_sharded_store_are_not_merged() {
    let log = "300ms LEAD S0 [gid 100] becomes leader at T1\n530ms LEAD S1 [gid 101] becomes leader at T1";
    let run = read(Form::Lines, log);
    assert!(run.states.is_empty() && run.notes.concat().contains("several Raft groups"));
}

#[test]
fn a_campaign_gives_its_term_only_if_it_is_logged_after_the_term_is_raised() {
    for (logged, shown) in [(1, 1), (0, 0)] {
        let log = format!("300ms VOTE S0 starts an election, T{logged}\n301ms LEAD S0 wins");
        assert_eq!(leaders(&read(Form::Lines, &log)), [("S0", shown, 301)]);
    }
}

#[test]
fn an_old_leader_is_shown_beside_a_new_one_only_while_it_gives_signs() {
    for (line, end_ms) in [
        ("S0 is idle", 100),
        ("S0 becomes follower", 100),
        ("S0 is leader: false", 100),
        ("S0 is no longer the leader", 100),
        ("S0 Leader(1) => Follower(2)", 1200),
        ("S0 sends a heartbeat to S2 in T1", 1200),
    ] {
        let log = format!(
            "100ms LEAD S0 wins T1\n900ms LEAD S1 wins T2\n1200ms INFO {line}\n2000ms INFO S1 is idle"
        );
        assert_eq!(
            read(Form::Lines, &log).reigns()[0].until_us,
            Some(end_ms * 1000),
            "{line}"
        );
    }
}

#[test]
fn a_fault_proves_the_loss_only_of_a_request_that_was_sent() {
    let yes = "-> S1 send append entries
        -> S1 AppendEntries T1
        sending RequestVote RPC to 1
        sendHeartbeat to server 1, args={Term:1 Success:false}
        sends InstallSnapshot {Term:1 LastIncludedIndex:7} to S1";
    let no = "-> S1 still replicating, so nothing is sent
        -> S1 already replicating
        -> S1 log is up to date
        do not send append entries to S1
        want to send logs(1,2) to S1
        -> S1 append entries succeeded
        sends AppendEntries reply to S1
        failed to write snapshot to 1 file";
    assert_only(yes, no, |line| {
        let log = format!(
            "700ms S0 becomes leader\n750ms TEST disconnect(1)\n800ms LOG1 S0 {line}\n1400ms TEST connect(1)"
        );
        !lost(&read(Form::Lines, &log)).is_empty()
    });
}

#[test]
fn a_reply_is_no_request_in_the_other_direction() {
    let log = "90ms VOTE S0 starts an election
90ms VOTE S1 starts an election
100ms VOTE S1 -> S0 RV
300ms VOTE S0 -> S1 RV
301ms VOTE S1 <- S0 RV
301.1ms VOTE S1 -> S0 RV
302ms VOTE S0 <- S1 RV";
    let run = read(Form::Lines, log);
    let messages: Vec<_> = run
        .messages
        .iter()
        .map(|message| (message.from, message.arrived_us))
        .collect();
    assert_eq!(messages, [(1, None), (0, Some(301_000))]);
}

#[test]
fn silence_is_a_loss_only_if_arrivals_are_always_logged_otherwise() {
    // S2 hears nothing from round 20 on, and starts an election. Followers log every n-th heartbeat.
    let losses = |every: u32| {
        let mut log = "100ms LEAD S0 becomes leader T1\n".to_owned();
        for round in 1..30 {
            for peer in [1, 2] {
                _ = writeln!(log, "{round}00.{peer}ms LOG1 S0 -> S{peer} AppendEntries");
                if (round - 1) % every == 0 && (peer == 1 || round < 20) {
                    _ = writeln!(
                        log,
                        "{round}00.{peer}ms LOG2 S{peer} got a heartbeat from S0"
                    );
                }
            }
            if round == 24 {
                log += "2450ms VOTE S2 starts an election T2\n";
            }
        }
        let run = read(Form::Lines, &log);
        assert!(
            lost(&run)
                .iter()
                .all(|&loss| loss == ("S0", "S2", Lost::Unknown))
        );
        lost(&run).len()
    };
    assert_eq!([1, 2, 5].map(losses), [8, 0, 0]);
}

#[test]
fn terms_that_repeat_or_fall_leave_only_text() {
    for (second, count) in [
        ("900ms S1 wins T4", 2),
        ("900ms S1 wins T2", 2),
        ("900ms S1 wins T3", 0),
        ("5000ms S1 wins T2", 0),
    ] {
        let log = format!("300ms S0 wins T3\n310ms S0 -> S1 AppendEntries\n{second}");
        let run = read(Form::Lines, &log);
        let notes = run.notes.concat();
        assert_eq!(leaders(&run).len(), count, "{second}");
        assert_eq!(run.messages.is_empty(), count == 0);
        assert_eq!(notes.contains("repeat or fall"), count == 0);
        assert!(run.failure.is_none() && !run.undecided);
    }
}

#[test]
fn in_a_log_with_wins_only_a_winner_leads() {
    let log = "10ms S0 becomes leader\n900ms S1 is the leader";
    assert_eq!(leaders(&read(Form::Lines, log)), [("S0", 0, 10)]);
}

#[test]
fn a_request_needs_a_sender_with_the_role_for_it() {
    let count = |lines: &str| {
        let log = format!("10ms S0 becomes leader\n20ms S1 is idle\n{lines}");
        read(Form::Lines, &log).messages.len()
    };
    assert_eq!(count("30ms S0 -> S1 AppendEntries"), 1);
    assert_eq!(count("30ms S1 -> S0 AppendEntries"), 0);
    assert_eq!(count("30ms S1 -> S0 RequestVote"), 0);
    assert_eq!(count("30ms S0 steps down\n40ms S0 -> S1 AppendEntries"), 0);
    let mostly_followers = "30ms S1 -> S0 AE\n300ms S1 -> S0 AE\n600ms S0 -> S1 AE";
    assert_eq!(count(mostly_followers), 0);
}

#[test]
fn one_contradicted_fault_removes_all_guessed_faults() {
    let faults = |line: &str| {
        let log = format!(
            "10ms S0 wins T1\n200ms disconnect(1)\n200ms disconnect(2)\n500ms {line}\n900ms connect(1)"
        );
        read(Form::Lines, &log).faults.len()
    };
    let lines = ["S1 is idle", "S1 <- S0 AppendEntries", "S1 wins T2"];
    assert_eq!(lines.map(faults), [2, 0, 0]);
}

#[test]
fn a_closed_connection_is_a_fault_only_in_a_test() {
    let lines = "10ms S0 wins\n200ms peer 1 disconnected\n900ms peer 1 connected";
    let faults = |title: &str| read(Form::Lines, &format!("{title}{lines}")).faults.len();
    assert_eq!((faults(""), faults("Test: one ...\n")), (0, 1));
}

#[test]
fn a_failed_call_is_no_loss() {
    let log = "10ms S0 wins\n20ms S0 -> S1 AppendEntries\n900ms S0 got no reply from S1";
    assert_eq!(lost(&read(Form::Lines, log)), []);
}

#[test]
fn a_server_that_says_that_it_follows_keeps_an_unknown_role() {
    let log = "10ms S1 starts an election\n20ms S0 wins\n30ms S1 becomes follower";
    let states = read(Form::Lines, log).states;
    assert!(states.iter().all(|state| state.role != Role::Follower));
}

#[test]
fn one_request_counts_once_however_it_is_logged() {
    for lines in [
        "20ms S1 <- S0 AppendEntries\n20ms S1 <- S0 AppendEntries",
        "20ms S0 sends a heartbeat to S1\n50ms S0 sends 2 entries to S1",
        "20ms S0 sends a heartbeat to S1\n700ms S0 -> S1 AppendEntries",
        "20ms S1 <- S0 AppendEntries\n700ms S1 handles entries from S0",
        "20ms S1 <- S0 AppendEntries\n21ms S0 -> S1 AppendEntries",
    ] {
        let run = read(Form::Lines, &format!("10ms S0 wins\n{lines}"));
        assert_eq!(run.messages.len(), 1, "{lines}");
    }
}

#[test]
fn a_variable_of_the_test_names_no_server() {
    let run = |cut: &str, healed: &str| {
        let log = format!(
            "10ms S0 wins\n20ms S1 votes\n30ms leader2 is 0\n40ms leader3 [0] is back\n200ms disconnect({cut})\n900ms connect({healed})"
        );
        read(Form::Lines, &log)
    };
    assert_eq!(run("1", "1").faults.len(), 1);
    let run = run("leader2", "leader1");
    assert_eq!(run.faults, []);
    assert_eq!(run.nodes, ["S0", "S1"]);
}

#[test]
fn the_index_of_a_printed_entry_is_no_server() {
    let log = "0 is new leader\n1 receives a heartbeat\n1 command:102 term:1\n2 command:103 term:1\n101 1";
    let run = read(Form::Lines, log);
    assert_eq!(run.nodes, ["S0", "S1"]);
    let lanes: Vec<_> = run.lines.iter().map(|line| line.lane).collect();
    assert_eq!(lanes, [Some(0), Some(1), None, None, None]);
}
