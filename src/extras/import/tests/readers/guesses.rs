//! A guess neither passes a run nor fails it: it leaves the run undecided.

use raftarium_import::{self as import, File, Form, Options};
use raftarium_judge::Run;
use serde_json::json;

use super::dialects::{election, has_note};
use super::{failure, file, read, read_all};

/// Returns the reason why a run is undecided.
#[track_caller]
pub(super) fn doubt(run: &Run) -> &str {
    assert_eq!((failure(run), run.undecided), ("", true));
    run.why_undecided.as_deref().expect("it has a reason")
}

#[track_caller]
fn assert_passes(run: &Run) {
    assert_eq!((failure(run), run.undecided), ("", false));
}

/// Returns state reports. Each is written as `id term role`, optionally followed by the vote and the group.
fn reports(states: &str) -> String {
    let line = |state: &str| {
        let words: Vec<&str> = state.split_whitespace().collect();
        let term: u64 = words[1].parse().expect("it is a term");
        let raft = json!({
            "id": words[0], "term": term, "role": words[2], "vote": words.get(3), "group": words.get(4),
        });
        json!({ "raft": raft }).to_string() + "\n"
    };
    states.split(',').map(line).collect()
}

fn go_test(name: &str, states: &str) -> String {
    let reports = reports(states);
    format!("=== RUN   {name}\n{reports}--- PASS: {name} (1.00s)\n")
}

const SOUND: &str = "a 1 leader a, b 1 follower a, b 2 leader b, a 2 follower b";
const VOTES_TWICE: &str = "c 1 follower a, c 1 follower b";

#[test]
fn two_leaders_whom_no_vote_connects_are_undecided_and_both_shown() {
    let run = read(Form::StateReports, &reports("a 1 leader, b 1 leader"));
    assert!(doubt(&run).contains("\"group\""));
    assert_eq!(run.nodes, ["a", "b"]);

    let tagged = reports("a 1 leader a x, b 1 leader b y");
    assert_passes(&read(Form::StateReports, &tagged));
    let tagged = reports("a 1 leader a x, b 1 leader b x");
    assert!(failure(&read(Form::StateReports, &tagged)).contains("term 1"));
}

#[test]
fn a_file_that_is_left_out_and_may_fail_leaves_the_run_undecided() {
    let write = "{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}\n";
    let two = |one, other| read_all(Form::History, &[file(one, write), file(other, write)]);
    assert!(doubt(&two("a.edn", "b.edn")).contains("b.edn"));
    assert_passes(&two("history.edn", "history.txt"));
    assert!(doubt(&two("a/history.txt", "b/history.txt")).contains("b/history.txt"));
    let files = [
        file("a.edn", write),
        file("b.edn", write),
        file("n1.log", "starting"),
    ];
    assert!(doubt(&read_all(Form::Maelstrom, &files)).contains("b.edn"));

    let log = file("raft.log", "702ms S0 becomes leader in T1\n");
    let table = file("h.csv", "client,op,key,value,start,end\na,put,v,1\n");
    assert!(doubt(&read_all(Form::Lines, &[log, table.clone()])).contains("h.csv"));
    let files = [file("a.edn", write), file("n1.log", "starting"), table];
    assert!(doubt(&read_all(Form::Maelstrom, &files)).contains("h.csv"));

    // The history's times have no unit, so no log can be joined with it.
    let with_log = |result: &str| {
        let log = format!(
            "=== RUN   TestAgree\n702ms S0 becomes leader in T1\n--- {result}: TestAgree (1.00s)\n"
        );
        read_all(Form::History, &[file("a.edn", write), file("out.txt", log)])
    };
    assert!(doubt(&with_log("FAIL")).contains("out.txt"));
    assert_passes(&with_log("PASS"));
}

#[test]
fn a_broken_rule_fails_the_run_in_a_group_with_fewer_elections() {
    let tagged = "a 1 leader a x, a 2 leader a x, c 1 follower a y, c 1 follower b y";
    let guessed =
        format!("p 1 leader p, q 1 follower p, p 2 leader p, a 1 leader a, {VOTES_TWICE}");
    for states in [tagged, &guessed] {
        let run = read(Form::StateReports, &reports(states));
        assert!(failure(&run).starts_with("c voted for b"), "{states}");
    }
}

#[test]
fn terms_that_fall_together_are_undecided_unless_a_run_breaks_a_rule() {
    let restart = "a 0 follower, b 0 follower";
    let run = read(Form::StateReports, &reports(&format!("{SOUND}, {restart}")));
    assert!(doubt(&run).contains("one file for each run"));
    for states in [
        format!("{SOUND}, {VOTES_TWICE}, {restart}"),
        format!("{SOUND}, {restart}, {VOTES_TWICE}"),
    ] {
        let run = read(Form::StateReports, &reports(&states));
        assert!(failure(&run).starts_with("c voted for b"), "{states}");
    }
}

#[test]
fn a_broken_rule_fails_the_run_in_any_test() {
    for broken in 0..3 {
        let test = |place| {
            let states = if place == broken { VOTES_TWICE } else { SOUND };
            go_test(&format!("Test{place}"), states)
        };
        let run = read(Form::StateReports, &(0..3).map(test).collect::<String>());
        assert!(failure(&run).starts_with("c voted for b"), "{broken}");
        assert!(has_note(&run, &format!("Test{broken}")), "{:?}", run.notes);
    }
    assert_passes(&read(Form::StateReports, &go_test("Test", SOUND).repeat(3)));
}

#[test]
fn lines_that_another_test_may_have_written_fail_no_run() {
    let late = go_test("TestTwo", "a 0 follower, a 2 follower b, a 1 leader a");
    let run = read(Form::StateReports, &(go_test("TestOne", SOUND) + &late));
    assert!(doubt(&run).contains("earlier test"));

    let files = [
        file("one.txt", go_test("Test", "a 1 leader a, c 1 follower a")),
        file("two.txt", go_test("Test", "b 1 leader b, c 1 follower b")),
    ];
    assert!(doubt(&read_all(Form::StateReports, &files)).contains("several tests"));
}

#[test]
fn a_log_that_cannot_be_shown_beside_a_history_is_still_judged() {
    let with = |states| {
        let files = [
            file("history.edn", LOST.replace("nil", "1")),
            file("raft.log", reports(states)),
        ];
        import::read(&files).expect("they can be read")
    };
    assert!(failure(&with(VOTES_TWICE)).starts_with("c voted for b"));
    assert!(doubt(&with("a 1 leader, b 1 leader")).contains("\"group\""));
    assert_passes(&with(SOUND));
}

#[test]
fn two_winners_of_a_term_in_a_librarys_log_are_no_pass() {
    let [a, b, c, d] = [
        "8e9e05c52164694d",
        "91bc3c398fb3c146",
        "fd422379fda50e48",
        "b2c1d4e5f6a70819",
    ];
    let apart = election(0, [a, b], 2, "") + &election(1, [c, d], 2, "");
    assert!(doubt(&read(Form::EtcdLog, &apart)).contains("both led in term 2"));

    let together = |tag| election(5, [a, b], 2, tag) + &election(6, [c, b], 2, tag);
    let busier = (2..5).map(|term| election(term, [a, b], term, " channel=one"));
    for log in [
        together(""),
        busier.collect::<String>() + &together(" channel=two"),
    ] {
        let what = format!("{a} and {c} both led in term 2");
        assert_eq!(failure(&read(Form::EtcdLog, &log)), what);
    }
}

const LOST: &str = "{:process 0 :type :invoke :f :write :value 1}
{:process 0 :type :ok :f :write :value 1}
{:process 1 :type :invoke :f :read :value nil}
{:process 1 :type :ok :f :read :value nil}";

fn with_initial(files: &[File], value: &str) -> Run {
    let options = Options {
        initial: value.parse().ok(),
    };
    let recognised = import::recognise_with(files, &options);
    recognised.expect("it can be read").run
}

#[test]
fn a_read_of_nil_after_a_write_is_undecided_until_the_initial_value_is_set() {
    let files = [file("history.edn", LOST)];
    assert!(doubt(&read_all(Form::History, &files)).contains("initial value"));
    assert!(with_initial(&files, "nil").failure.is_some());
    assert_passes(&with_initial(&files, "0"));
}

#[test]
fn writes_that_differ_only_in_their_spelling_leave_tables_undecided() {
    let table = |name, rows| file(name, format!("client,op,key,value,start,end\n{rows}"));
    let files = [
        table("a.csv", "a,put,v,1.1,0,1\na,get,v,1.1,4,5"),
        table("b.csv", "b,put,v,1.10,2,3"),
    ];
    assert!(doubt(&read_all(Form::History, &files)).contains("JSON"));

    let events = "process,type,f,value\n0,invoke,write,1.1\n0,ok,write,\n0,invoke,write,1.10\n0,ok,write,\n0,invoke,read,\n0,ok,read,1.1";
    assert!(doubt(&read(Form::History, events)).contains("JSON"));
}
