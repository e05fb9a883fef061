//! Each named test fails for a bug that breaks its claim, and gets no tick if the judge could not have seen that bug.

use raftarium_judge::stages::Stage;
use raftarium_judge::stages::named::lab;

use super::{Lab, Layout, items, result, run};

type Edit = (&'static str, &'static str);
/// The name of a test, words from its verdict, and the edits that make the solution fail it.
type Bug = (&'static str, &'static str, &'static [Edit]);

const TIMES_OUT: &str = "time.Now().After(rf.deadline)";
const MAJORITY: &str = "len(rf.peers)/2+1";
const MEDIAN: &str = "(len(sorted)-1)/2";
const FOLLOWS: &str = "if term == rf.Term {";
const INSTALLS: &str = "rf.trim(args.LastIndex, args.LastTerm, args.Data)";
const RETRIES: &str = "rf.next[peer] = reply.Retry";
const SENDS_SNAPSHOT: &str = "go rf.replicate(peer, \"Raft.InstallSnapshot\"";

const VOTES_TWICE: Edit = ("(rf.Vote == -1 || rf.Vote == args.Candidate) && ", "");
const IGNORES_LENGTH: Edit = (" && args.LastLogIndex >= rf.last()", "");
const COMMITS_OLD_TERM: Edit = (" && rf.termAt(index) == rf.Term {", " {");
const COMMITS_TWO_COPIES: Edit = (MEDIAN, "len(sorted)-2");
const ALWAYS_TRUNCATES: Edit = ("rf.termAt(index) != entry.Term", "entry.Term > 0");
const FORGETS_VOTE: Edit = (
    "args.Candidate, true\n\t\trf.persist()",
    "args.Candidate, true",
);
const SKIPS_SNAPSHOT: Edit = (", snapshot: persister.ReadSnapshot()}", "}");

#[rustfmt::skip]
const PART_A: &[Bug] = &[
    ("timeout", "starts an election, in vain", &[(TIMES_OUT, "false")]),
    ("minority-of-votes", "and that of n1, among 5", &[(MAJORITY, "2")]),
    ("majority-of-votes", "elected no leader", &[(MAJORITY, "len(rf.peers)")]),
    ("random-timeouts", "elected no leader", &[
        ("int64(4*heartbeat)", "1"),
        ("time.Sleep(heartbeat/2 + time.Duration(rand.Int63n(int64(heartbeat/2))))", "<-ticks"),
        ("const heartbeat", "var ticks = time.Tick(70 * time.Millisecond)\nconst heartbeat"),
    ]),
    ("one-vote", "had voted for n1", &[VOTES_TWICE]),
    ("vote-is-kept", "had voted for n1", &[(FOLLOWS, "if term == rf.Term { rf.Vote = -1")]),
    ("leader-keeps-vote", "had become the leader", &[("lead() {", "lead() { rf.Vote = -1")]),
    ("refused-vote", "only its own vote", &[("reply.VoteGranted && ", "")]),
    ("old-vote", "only its own vote", &[("reply.VoteGranted && rf.Term == args.Term", "reply.VoteGranted")]),
    ("new-count", "only its own vote", &[("args, votes :=", "args, _ :="), ("const heartbeat", "var votes = 1\nconst heartbeat")]),
    ("leader-is-replaced", "elected no leader", &[("return term == rf.Term", "rf.deadline = rf.deadline.Add(time.Hour); return term == rf.Term")]),
    ("voters-time-out", "elected no leader", &[(TIMES_OUT, "time.Now().After(rf.deadline) && (rf.Vote == -1 || rf.Vote == rf.me)")]),
    ("split-vote", "elected no leader", &[(TIMES_OUT, "time.Now().After(rf.deadline) && rf.Vote != rf.me")]),
    ("leader-steps-down", "n1 had done the same", &[("term, -1, false", "term, -1, rf.isLeader")]),
    ("old-heartbeat", "has stepped down", &[(FOLLOWS, "if rf.isLeader = false; term == rf.Term {")]),
    ("old-refusal", "had been in term 3", &[("if rf.Term != term {", "if rf.Term = reply.Term; rf.Term != term {")]),
    ("deposed-leader", "starts an election, in vain", &[("rf.postponeElection()\n\t\t\trf.broadcast()", "rf.deadline = rf.deadline.Add(time.Hour); rf.broadcast()"),
                              ("lead() {", "lead() { rf.deadline = rf.deadline.Add(time.Hour)")]),
    ("heartbeat-race", "AppendEntries", &[
        ("rf.postponeElection()\n\t\t\trf.broadcast()",
         "rf.postponeElection(); go func() { rf.mu.Lock(); defer rf.mu.Unlock(); rf.broadcast() }()"),
    ]),
];

#[rustfmt::skip]
const PART_B: &[Bug] = &[
    ("write-is-served", "applyCh", &[("rf.committed.Signal()", "")]),
    ("answer-waits", "only 1 of 5", &[("rf.broadcast()\n\t}\n\treturn", "rf.commitTo(rf.last())\n\t}\n\treturn")]),
    ("minority-of-copies", "only 2 peers of 5", &[COMMITS_TWO_COPIES]),
    ("commit-reaches-followers", "entries, in vain", &[("rf.termAt(next - 1), rf.commit", "rf.termAt(next - 1), 0")]),
    ("slow-answer", "only 1 peer of 3", &[("if end > rf.match[peer]", "if end = rf.last(); end > rf.match[peer]")]),
    ("uneven-copies", "only 2 peers of 5", &[(MEDIAN, "(len(sorted)+1)/2")]),
    ("lost-entries", "entries, in vain", &[("rf.Term, rf.last())", "rf.Term, rf.last()); rf.next[peer] = rf.last() + 1"), (RETRIES, "")]),
    ("late-append", "ends at index 2", &[ALWAYS_TRUNCATES]),
    ("equal-log-wins", "elected no leader", &[("args.LastLogIndex >= rf.last()", "args.LastLogIndex > rf.last() || rf.last() == 0")]),
    ("shorter-log-loses", "n1 voted for n2", &[IGNORES_LENGTH]),
    ("many-refusals", "n1 voted for n2", &[IGNORES_LENGTH]),
    ("older-term-loses", "n2 voted for n0", &[("args.LastLogTerm == lastTerm && ", "")]),
    ("newer-term-wins", "elected no leader", &[("args.LastLogTerm > lastTerm || args.LastLogTerm ==", "args.LastLogTerm >=")]),
    ("leader-steps-back", "served no `write`", &[(RETRIES, "")]),
    ("conflict-is-replaced", "though n1 had applied", &[("rf.termAt(index) != entry.Term", "entry.Term < 0")]),
    ("previous-term", "though n1 had applied", &[(" || rf.termAt(previous) != args.PrevLogTerm", "")]),
    ("long-conflict", "served no `write`", &[(RETRIES, "")]),
    ("old-append", "index 6 in term 1", &[("return term == rf.Term", "return true")]),
    ("longer-follower", "only 1 peer of 3", &[
        ("reply.Success = true", "reply.Success, reply.Retry = true, rf.last()"),
        ("if end > rf.match[peer]", "if end = reply.Retry; end > rf.last() { end = rf.last() }; if end > rf.match[peer]"),
    ]),
    ("figure-8", "a term before 2", &[COMMITS_OLD_TERM]),
    ("commit-within-message", "though n1 had applied", &[
        ("end := previous + len(args.Entries)", "end := rf.last()"),
        ("go rf.replicate(peer, \"Raft.AppendEntries\", &args, rf.Term, rf.last())",
         "if len(args.Entries) > 20 { args.Entries = args.Entries[:20] }
          go rf.replicate(peer, \"Raft.AppendEntries\", &args, rf.Term, next-1+len(args.Entries))"),
    ]),
    ("match-is-reset", "only 2 peers of 5", &[("make([]int, len(rf.peers))", "append(rf.match, make([]int, len(rf.peers)-len(rf.match))...)")]),
    ("old-answer", "only 2 peers of 5", &[("if rf.Term != term {", "if end > rf.last() { end = rf.last() }; if !rf.isLeader {")]),
];

#[rustfmt::skip]
const PART_C: &[Bug] = &[
    ("candidate-restarts", "had become the leader", &[("rf.Term, rf.Vote = rf.Term+1, rf.me\n\trf.persist()", "rf.observe(rf.Term + 1); rf.Vote = rf.me")]),
    ("voter-restarts", "had voted for n1", &[FORGETS_VOTE]),
    ("later-vote", "had voted for n0", &[FORGETS_VOTE]),
    ("leader-restarts", "ends at index 0", &[("command})\n\t\trf.persist()", "command})")]),
    ("follower-restarts", "ends at index 0", &[("rf.persist()\n\t\t\tbreak", "break")]),
    ("store-is-rebuilt", "served no `write`", &[("go rf.apply(applyCh, rf.First)", "if rf.Term == 0 { go rf.apply(applyCh, 0) }")]),
    ("uncommitted-is-not-applied", "only 1 peer of 3", &[("rf.commit = rf.First", "rf.commit = rf.last()")]),
];

#[rustfmt::skip]
const PART_D: &[Bug] = &[
    ("short-log", "less than 2000", &[("if index > rf.First {", "if false {")]),
    ("snapshot-restarts", "out of range", &[("applyCh, rf.First)", "applyCh, 0)"), ("if applied < rf.First", "if applied > 0 && applied < rf.First")]),
    ("snapshot-is-kept", "had no snapshot", &[SKIPS_SNAPSHOT]),
    ("vote-after-snapshot", "n1 voted for n2", &[("lastTerm := rf.termAt(rf.last())", "lastTerm := 0; if len(rf.Log) > 1 { lastTerm = rf.termAt(rf.last()) }")]),
    ("append-before-snapshot", "out of range", &[("previous < rf.First || ", "")]),
    ("snapshot-is-sent", "entries, in vain", &[(SENDS_SNAPSHOT, "go func(...interface{}) {}(peer")]),
    ("lost-snapshot", "entries, in vain", &[
        ("const heartbeat", "var isSent [3]bool\nconst heartbeat"),
        ("if next <= rf.First {", "if next <= rf.First { if isSent[peer] { go rf.replicate(peer, \"Raft.AppendEntries\", &AppendArgs{Term: rf.Term}, 0, 0); continue }
                                   isSent[peer] = true"),
    ]),
    ("loaded-snapshot-is-sent", "empty or damaged", &[SKIPS_SNAPSHOT]),
    ("installed-store", "index 9 in term 0", &[(INSTALLS, "rf.trim(args.LastIndex, rf.Log[0].Term, args.Data)")]),
    ("installed-restarts", "had no snapshot", &[(INSTALLS, "rf.trim(args.LastIndex, args.LastTerm, nil); rf.snapshot = args.Data")]),
    ("snapshot-is-confirmed", "entries, in vain", &[
        ("const heartbeat", "var isDone bool\nconst heartbeat"),
        ("reply.Success = rf.follows(args.Term, reply)",
         "reply.Success = rf.follows(args.Term, reply) && !isDone; reply.Retry, isDone = 1, true"),
    ]),
    ("late-snapshot", "index 9 in term 1", &[("args.LastIndex > rf.commit {", "args.LastIndex >= rf.First { rf.Log = rf.Log[:1]")]),
    ("conflicting-suffix", "entries, in vain", &[("args.LastIndex > rf.commit {", "args.LastIndex > rf.last() {")]),
    ("slow-reader", "after a snapshot through index 9", &[
        ("const heartbeat", "var out chan raftapi.ApplyMsg\nconst heartbeat"),
        ("go rf.tick()", "out = applyCh; go rf.tick()"),
        ("rf.commitTo(args.LastIndex)",
         "rf.commit = args.LastIndex
          go func() { out <- raftapi.ApplyMsg{SnapshotValid: true, Snapshot: args.Data, SnapshotIndex: args.LastIndex} }()"),
        ("var message raftapi.ApplyMsg",
         "var message raftapi.ApplyMsg
          if applied < rf.First { applied = rf.First }
          batch := append([]Entry{}, rf.Log[applied+1-rf.First:rf.commit+1-rf.First]...)
          rf.mu.Unlock()
          for _, entry := range batch { applied++; out <- raftapi.ApplyMsg{CommandValid: true, Command: entry.Command, CommandIndex: applied} }
          continue"),
    ]),
    ("late-snapshot-call", "called from Snapshot", &[("if index > rf.First {", "if true {")]),
];

fn assert_found(part: Stage, bugs: &[Bug]) {
    let names: Vec<_> = lab::tests(part).iter().map(|test| test.name).collect();
    assert_eq!(
        bugs.iter().map(|&(test, ..)| test).collect::<Vec<_>>(),
        names
    );
    let mut missed = Vec::new();
    for (test, words, edits) in bugs {
        let result = result(
            &Lab::new(part.name(), Layout::New, edits),
            &format!("--test {test}"),
        );
        let failure = &result["failures"][0];
        if failure["what"].to_string().contains(words) {
            assert_eq!(
                failure["again"],
                format!("raftarium judge --test {test} --protocol mit 'my lab'")
            );
        } else {
            missed.push(format!(
                "{test}: {} {}",
                result["tests"][0]["status"], failure["what"]
            ));
        }
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn each_test_of_part_a_finds_its_bug() {
    assert_found(Stage::Elections, PART_A);
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn each_test_of_part_b_finds_its_bug() {
    assert_found(Stage::Repair, PART_B);
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn each_test_of_part_c_finds_its_bug() {
    assert_found(Stage::Disk, PART_C);
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn each_test_of_part_d_finds_its_bug() {
    assert_found(Stage::Snapshots, PART_D);
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_test_whose_rpcs_cannot_be_read_is_not_reached_and_names_the_cure() {
    let may_be_pre_vote: &[Edit] = &[
        ("LastLogTerm int }", "LastLogTerm, Phase int }"),
        ("rf.last())}, 1", "rf.last()), 1}, 1"),
    ];
    let no_last_term: &[Edit] = &[
        ("LastLogTerm int }", "Age int }"),
        (
            "args.LastLogTerm > lastTerm || args.LastLogTerm",
            "args.Age > lastTerm || args.Age",
        ),
    ];
    let no_previous: &[Edit] = &[
        ("Term, PrevLogIndex,", "Term, After,"),
        ("args.PrevLogIndex", "args.After"),
    ];
    let length_in_yes: &[Edit] = &[
        ("Term, Retry int", "Term, Retry, XLen int"),
        (
            "reply.Success = true",
            "reply.Success, reply.XLen = true, len(rf.Log)",
        ),
    ];
    for (test, bug, renamed, cure) in [
        (
            "late-append",
            ALWAYS_TRUNCATES,
            length_in_yes,
            "sets `XLen`",
        ),
        (
            "one-vote",
            VOTES_TWICE,
            may_be_pre_vote,
            "may be a pre-vote",
        ),
        (
            "late-append",
            ALWAYS_TRUNCATES,
            may_be_pre_vote,
            "may be a pre-vote",
        ),
        (
            "shorter-log-loses",
            IGNORES_LENGTH,
            no_last_term,
            "no `LastLogTerm`",
        ),
        (
            "shorter-log-loses",
            IGNORES_LENGTH,
            no_previous,
            "no `PrevLogIndex`",
        ),
        (
            "figure-8",
            COMMITS_OLD_TERM,
            no_previous,
            "no `PrevLogIndex`",
        ),
    ] {
        let lab = Lab::new("unreadable", Layout::New, &[renamed, &[bug]].concat());
        let row = &result(&lab, &format!("--test {test}"))["tests"][0];
        assert_eq!(row["status"], "not_reached", "{row}");
        assert!(row["reason"].to_string().contains(cure), "{row}");
    }
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn the_report_of_a_real_run_has_the_guilty_rpc() {
    let bugs = [PART_A, PART_B, PART_D].concat();
    for (test, label, words) in [
        ("old-vote", "yes for t1", "is now in term 2"),
        ("late-append", "prev 1, +1", "must keep the entries after 2"),
        ("figure-8", "ok to 36", "That entry is from term 1"),
        ("old-answer", "ok to ", "answers an AppendEntries of term 1"),
        ("leader-steps-back", "no at ", "tries the same index"),
        (
            "installed-store",
            "snapshot to 9",
            "LastLogTerm must be at least 1",
        ),
    ] {
        let (.., edits) = bugs
            .iter()
            .find(|(name, ..)| *name == test)
            .expect("it has a bug");
        let run = run(
            &Lab::new("guilty", Layout::New, edits),
            &format!("--test {test}"),
        );
        let step = items(&run["failure"]["steps"])
            .iter()
            .find(|step| step["is_culprit"] == true)
            .expect(test);
        assert!(step["text"].to_string().contains(words), "{step}");
        let message = run
            .pointer(&format!("/messages/{}", step["message"]))
            .expect("the step has a message");
        assert!(message["label"].to_string().contains(label), "{message}");
    }
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn shrink_says_that_it_leaves_a_named_test_as_it_is() {
    let judged = super::judge(
        &Lab::new("unshrunk", Layout::New, &[VOTES_TWICE]),
        "--stage 3A --shrink",
    );
    assert!(
        crate::program::stdout(&judged).contains("--shrink works on runs with random faults"),
        "{judged:?}"
    );
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_leader_that_sends_a_snapshot_only_after_a_rejection_does_not_reach_the_late_snapshot() {
    let optimistic = (
        "rf.Term, rf.last())",
        "rf.Term, rf.last()); rf.next[peer] = rf.last() + 1",
    );
    let result = result(
        &Lab::new("optimistic", Layout::New, &[optimistic]),
        "--test late-snapshot",
    );
    assert_eq!(result["tests"][0]["status"], "not_reached", "{result:#}");
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_leader_that_is_rejected_at_its_snapshot_is_advised_to_send_it() {
    let bug = (
        "range rf.next {",
        "range rf.next { if next <= rf.First { next = rf.First + 1 }",
    );
    let result = result(
        &Lab::new("clamped", Layout::New, &[bug]),
        "--test snapshot-is-sent",
    );
    assert!(
        result["failures"][0]["check"]
            .to_string()
            .contains("InstallSnapshot"),
        "{result:#}"
    );
}
