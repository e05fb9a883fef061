//! The pages of MIT 6.5840's tester.

use raftarium_import::Form;
use raftarium_judge::Run;
use raftarium_judge::run::{Clock, FaultKind, Outcome, Role};
use serde_json::{Value, json};

use super::{failure, leaders, read};

pub(super) fn page(data: &Value) -> String {
    format!("<!doctype html>\n<script>\nconst data = {data}\n\nrender(data)\n</script>")
}

pub(super) fn ns(ms: u64) -> u64 {
    (1_740_000_000_000 + ms) * 1_000_000
}

pub(super) fn annotated(time: fn(u64) -> u64) -> String {
    let all = [
        ("$ Test Info", 0, 0, "TestBackup3B (5 servers)", ""),
        ("$ Checker", 1, 500, "leader in term 1 = 2", "#C8E6C9"),
        ("$ Failure", 600, 700, "partition = [2] [0 1 3 4]", ""),
        (
            "$ Failure",
            700,
            3000,
            "partition = [2] [0 1 3] / crash = [4]",
            "",
        ),
        ("Server 0", 900, 900, "won term 2", ""),
        ("$ Checker", 1000, 2900, "agreement of 7 failed", "#FFCDD2"),
        ("$ Test Info", 3000, 3000, "test failed", ""),
    ];
    let all = all.map(|(tag, start, end, text, colour)| {
        json!({
            "Tag": tag, "Start": time(start), "End": time(end),
            "Description": text, "BackgroundColor": colour,
        })
    });
    let empty = json!({"Tag": "$ Failure", "Start": 0, "End": time(1)});
    page(&json!({"Partitions": [], "Annotations": ([&all[..], &[empty]].concat())}))
}

pub(super) fn failed_test() -> String {
    annotated(ns)
}

/// Returns a page with sequential operations, of which Porcupine has linearized the first `ordered`.
fn operations(descriptions: &[&str], ordered: usize) -> String {
    let history = (0..).zip(descriptions).map(|(at, text)| {
        let (start, end) = (ns(at * 10).to_string(), ns(at * 10 + 5).to_string());
        json!({"ClientId": at, "Start": at * 200, "End": at * 200 + 100, "OriginalStart": start, "OriginalEnd": end, "Description": text})
    });
    let order: Value = (0..ordered).map(|index| json!({"Index": index})).collect();
    page(&json!([{"History": history.collect::<Value>(), "PartialLinearizations": [order]}]))
}

const VERSIONED: [&str; 6] = [
    "get('k') -> ('', '0', 'ErrNoKey')",
    "put('k', 'a', '0') -> ('ErrMaybe')",
    "put('k', 'b', '0') -> ('ErrVersion')",
    "put('k', 'c', '1') -> ('OK')",
    "put('k', 'd', '2') -> ('OK')",
    "get('k') -> ('c', '2', 'OK')",
];

pub(super) fn stale_get() -> String {
    operations(&VERSIONED, 5)
}

#[test]
fn a_failed_test_shows_leaders_faults_and_the_check_that_failed() {
    let run = read(Form::Porcupine, &failed_test());
    assert_eq!(leaders(&run), [("S2", 1, 500), ("S0", 2, 900)]);
    let faults: Vec<_> = run
        .faults
        .iter()
        .map(|it| (it.kind, it.nodes[0], it.from_us / 1000, it.until_us / 1000))
        .collect();
    assert_eq!(
        faults,
        [
            (FaultKind::Cut, 2, 600, 3000),
            (FaultKind::Kill, 4, 700, 3000)
        ]
    );
    assert_eq!(failure(&run), "The tester says: agreement of 7 failed");
    assert_eq!(
        read(Form::Porcupine, &annotated(|rank| rank)).clock,
        Clock::Order
    );
}

#[test]
fn a_contradiction_leaves_out_the_versions_before_it() {
    let failure = read(Form::Porcupine, &stale_get()).failure;
    assert_eq!(failure.map(|it| it.contradicting), Some(vec![4, 5]));
}

#[test]
fn the_wrong_answer_is_named_in_each_model() {
    for (descriptions, said) in [
        (
            &VERSIONED[..],
            "C5's get of key k returned 'c' (version 2), though C4 had written version 3",
        ),
        (
            &[
                "put('k', 'a', '0') -> ('OK')",
                "put('k', 'b', '0') -> ('OK')",
            ],
            "C1's put on key k at version 0 returned OK, though",
        ),
        (
            &[
                "get('0') -> ''",
                "put('0', 'x')",
                "append('0', 'y')",
                "get('0') -> 'x'",
            ],
            "the append of \"y\"",
        ),
        (
            &["append('0', 'x')", "append('0', 'y')", "get('0') -> 'xyy'"],
            "which has \"y\" more than once",
        ),
        (&["push(1)", "pop() -> 2"], "gets past C1's pop() -> 2"),
    ] {
        let last = descriptions.len() - 1;
        let run = read(Form::Porcupine, &operations(descriptions, last));
        assert!(failure(&run).contains(said), "{}", failure(&run));
        assert_eq!(
            run.failure.and_then(|it| it.contradicting.last().copied()),
            Some(last)
        );
        assert_eq!(
            read(Form::Porcupine, &operations(&descriptions[..last], last)).failure,
            None
        );
    }
}

#[test]
fn two_leaders_that_the_tester_found_both_lead() {
    let check = json!({
        "Tag": "$ Checker", "Start": 100, "End": 9000, "BackgroundColor": "#FFCDD2",
        "Description": "multiple leaders", "Details": "multiple leaders in term 4 = [0 2]",
    });
    let run = read(Form::Porcupine, &page(&json!({"Annotations": [check]})));
    assert_eq!(run.clock, Clock::Order);
    assert_eq!(leaders(&run), [("S0", 4, 1), ("S2", 4, 1)]);
    assert!(run.states.iter().all(|it| it.role == Role::Leader));
}

#[test]
fn the_page_of_the_port_to_rust_is_read() {
    let get = json!({"clientId": 3, "start": 0, "end": 100, "description": "get('k') -> 'x'"});
    let note =
        json!({"clientId": null, "tag": "Server 1", "start": 200, "description": "won term 2"});
    let run = read(
        Form::Porcupine,
        &format!(r#"const data = {{"partitions":[{{"history":[{get}]}}],"annotations":[{note}]}}"#),
    );
    assert!(failure(&run).starts_with("C3 read \"x\""));
    assert_eq!(leaders(&run), [("S1", 2, 2)]);
}

#[test]
fn a_store_that_counts_its_versions_anew_is_wrong_where_it_forgot() {
    let all = [
        "put('k', 'a', '0') -> ('ErrMaybe')",
        "get('k') -> ('a', '1', 'OK')",
        "put('k', 'b', '1') -> ('OK')",
        "get('k') -> ('', '0', 'ErrNoKey')",
        "put('k', 'c', '0') -> ('OK')",
        "get('k') -> ('c', '1', 'OK')",
    ];
    let run = read(Form::Porcupine, &operations(&all, 3));
    assert!(
        failure(&run).starts_with("C3's get of key k returned ErrNoKey, though C2"),
        "{}",
        failure(&run)
    );
    assert!(run.notes.iter().any(|it| it.contains("names no leader")));
}

#[test]
fn two_puts_at_once_cannot_both_replace_a_version() {
    let history = [1, 2].map(|it| json!({"ClientId": it, "End": it, "Description": format!("put('k', '{it}', '0') -> ('OK')")}));
    let data = json!([{"History": history, "PartialLinearizations": [[{"Index": 0}]]}]);
    let run = read(Form::Porcupine, &page(&data));
    assert!(
        failure(&run).contains("C1 had written version 1 as '1'"),
        "{}",
        failure(&run)
    );
}

#[test]
fn all_that_the_tester_says_of_leaders_counts() {
    let changes = |texts: &[&str]| {
        let all: Value = (0..)
            .zip(texts)
            .map(|(at, text)| json!({"Tag": "$ Test Info", "Start": at, "Description": text}))
            .collect();
        let run = read(Form::Porcupine, &page(&json!({"Annotations": all})));
        let changes = run
            .states
            .iter()
            .map(|it| format!("{} {} {:?}", it.at_us / 1000, run.name(it.node), it.role));
        changes.collect::<Vec<_>>()
    };
    let (one, two) = (
        "submitted command 7 to server 1",
        "submitted command 8 to server 2",
    );
    assert_eq!(
        changes(&[one, two, one, two, two]),
        ["0 S1 Leader", "1 S2 Leader", "2 S1 Follower"]
    );
    let (one, two) = ("leader in term 1 = 1", "leader in term 2 = 2");
    assert_eq!(
        changes(&[one, one, two]),
        ["0 S1 Leader", "2 S1 Follower", "2 S2 Leader"]
    );
    assert_eq!(changes(&["leader found = 4"]), ["0 S4 Leader"]);
}

#[test]
fn the_put_is_blamed_and_not_who_saw_what_it_did() {
    let (a, b) = ("'a', '1', 'OK'", "'b', '2', 'OK'");
    for (status, seen, title, places) in [
        ("ErrVersion", b, "A refused put took effect", &[2, 1][..]),
        (
            "ErrVersion",
            a,
            "A put with the right version was refused",
            &[0, 1],
        ),
        ("ErrMaybe", a, "A put was given up or lost", &[0, 2, 1]),
        ("ErrWrongGroup", a, "A clerk gave up", &[1]),
        ("ErrNoKey", a, "A put found no key", &[0, 1]),
        (
            "OK",
            "'c', '2', 'OK'",
            "The store gave an impossible answer",
            &[2],
        ),
    ] {
        let (put, get) = (
            format!("put('k', 'b', '1') -> ('{status}')"),
            format!("get('k') -> ({seen})"),
        );
        let run = read(
            Form::Porcupine,
            &operations(&["put('k', 'a', '0') -> ('OK')", &put, &get], 1),
        );
        let failure = run.failure.expect(title);
        assert_eq!((&*failure.title, &*failure.contradicting), (title, places));
        assert!(
            failure.operations.len() == places.len()
                && failure.steps.is_sorted_by_key(|it| it.at_us)
        );
    }
}

#[test]
fn correct_answers_that_porcupine_had_no_time_for_are_not_blamed() {
    let partition = |texts: &[&str], from: u64| {
        let history = (from..)
            .zip(texts)
            .map(|(at, text)| json!({"ClientId": -1, "Start": at, "End": at, "Description": text}));
        json!({"History": history.collect::<Value>()})
    };
    let (correct, wrong) = (
        partition(&VERSIONED[..5], 0),
        partition(&["get('j') -> ('x', '1', 'OK')"], 9),
    );
    let run = read(Form::Porcupine, &page(&json!([correct, wrong])));
    assert!(failure(&run).starts_with("Tester's get of key j"));
    let passed = json!({"Tag": "$ Test Info", "Description": "test passed"});
    let run = read(
        Form::Porcupine,
        &page(&json!({"Annotations": [passed], "Partitions": [correct]})),
    );
    assert!(run.undecided && run.failure.is_none());
}

/// Imports a page with these annotations. Each has a tag, a start and an end in milliseconds, and
/// `description|details`.
fn marked(all: &[(&str, u64, u64, &str)]) -> Run {
    let all = all.iter().map(|&(tag, start, end, text)| {
        let (text, details) = text.split_once('|').unwrap_or((text, ""));
        json!({"Tag": tag, "Start": ns(start), "End": ns(end), "Description": text, "Details": details})
    });
    read(
        Form::Porcupine,
        &page(&json!({"Annotations": all.collect::<Value>()})),
    )
}

pub(super) fn faults(run: &Run) -> Vec<String> {
    let all = run.faults.iter().map(|it| {
        let names: String = it.nodes.iter().map(|&it| run.name(it)).collect();
        format!(
            "{:?} {names} {}-{}",
            it.kind,
            it.from_us / 1000,
            it.until_us / 1000
        )
    });
    all.collect()
}

#[test]
fn a_leader_ends_when_a_check_shows_that_it_has() {
    for (apart, check, ends) in [
        (1, "no leader", true),
        (0, "no leader", false),
        (1, "term agreed|checking term agreement: term = 3", true),
        (1, "term agreed|checking term agreement: term = 2", false),
        (1, "retry|checking: 0 is no longer a leader", true),
        (0, "agreement of 7 reached", true),
        (0, "agreement of 7 failed", false),
        (1, "agreement of 7 reached", false),
    ] {
        let run = marked(&[
            ("$ Checker", 0, 0, "leader in term 2 = 0"),
            (
                "$ Failure",
                20,
                50,
                &format!("partition = [{apart}] [{} 2]", 1 - apart),
            ),
            ("$ Checker", 30, 40, check),
        ]);
        assert_eq!(
            run.reigns()[0].until_us,
            ends.then_some(40_000),
            "{apart} {check}"
        );
    }
}

#[test]
fn the_testers_own_slips_are_not_repeated() {
    let run = marked(&[
        ("$ Failure", 0, 10, "partition = [0 2] / crash = [1]"),
        ("$ Failure", 10, 20, "partition = [1] [0 2]"),
        (
            "$ Checker",
            5,
            30,
            "apply error|checking something else: nil snapshot",
        ),
        ("Server 2", 35, 35, "killed"),
        ("$ Failure", 40, 50, "partition = [1] [0 2]"),
    ]);
    assert_eq!(faults(&run), ["Kill S1 0-10", "Cut S1 40-50"]);
    assert_eq!(run.lines[0].text, "apply error (nil snapshot)");
    let sharded = marked(&[("$ Test Info", 0, 0, "Test (5A): joins... (1 servers)")]);
    assert!(sharded.nodes.is_empty());
}

#[test]
fn a_restarted_server_is_not_cut_off_until_the_tester_has_looked_again() {
    let run = marked(&[
        ("$ Failure", 0, 10, "partition = [2] / crash = [0 1]"),
        ("$ Failure", 11, 20, "partition = [0] [2] / crash = [1]"),
        ("$ Failure", 21, 30, "partition = [0] [1] [2]"),
        ("$ Failure", 31, 40, "partition = [1] [0 2]"),
    ]);
    assert_eq!(
        faults(&run),
        ["Kill S0 0-10", "Kill S1 0-20", "Cut S1 31-40"]
    );
}

#[test]
fn the_testers_sleeps_give_times_to_faults_between_two_rounds() {
    let faults_before = |next_ms: u64| {
        let history = [(0, 2, 0, 1100), (8, 9, next_ms, next_ms + 10)].map(|(start, end, from, until)| {
            json!({"Start": start, "End": end, "OriginalStart": ns(from).to_string(), "OriginalEnd": ns(until).to_string(), "Description": VERSIONED[0]})
        });
        let annotations = [(1, 3, "partition = [0] [1 2]"), (6, 7, "partition =  / crash = [0 1 2]")]
            .map(|(start, end, text)| json!({"Tag": "$ Failure", "Start": start, "End": end, "Description": text}));
        let partition =
            json!({"History": history, "PartialLinearizations": [[{"Index": 0}, {"Index": 1}]]});
        let data = json!({"Partitions": [partition], "Annotations": annotations});
        faults(&read(Form::Porcupine, &page(&data)))
    };
    assert_eq!(
        faults_before(4200)[..2],
        ["Cut S0 550-2200", "Kill S0 3200-4200"]
    );
    // These times leave no room for the tester's usual one-second sleeps.
    assert_eq!(
        faults_before(1500)[..2],
        ["Cut S0 550-1200", "Kill S0 1300-1400"]
    );
}

#[test]
fn a_put_that_took_effect_twice_is_blamed_and_not_the_one_that_it_thwarted() {
    let descriptions = [
        "put('k', 'a', '0') -> ('OK')",
        "put('k', 'b', '1') -> ('ErrVersion')",
        "get('k') -> ('a', '2', 'OK')",
    ];
    assert_eq!(
        failure(&read(Form::Porcupine, &operations(&descriptions, 1))),
        "C0's put on key k at version 0 returned OK, but was applied again: C2 read its value as \
         version 2"
    );
}

#[test]
fn another_testers_marks_are_leaders_and_faults() {
    let run = marked(&[
        ("events", 0, 0, "n1 leads in term 4"),
        ("events", 10, 10, "partition [n1] [n2, n3]"),
        ("leader", 20, 20, "node 2 (term 5)"),
        ("leader", 25, 25, "3 lost term 5"),
        ("events", 30, 30, "partition [3] [1 2]"),
        ("Node 2", 40, 40, "Crash"),
        ("events", 50, 50, "restart(2)"),
        ("events", 60, 60, "heal"),
        ("events", 70, 80, "pause node 1"),
        ("nemesis", 90, 99, "slow disk"),
    ]);
    assert_eq!(leaders(&run), [("S1", 4, 0), ("S2", 5, 20)]);
    assert_eq!(
        faults(&run),
        [
            "Cut S1 10-30",
            "Cut S3 30-60",
            "Kill S2 40-50",
            "Pause S1 70-80",
            "Other  90-99"
        ]
    );
}

#[test]
fn another_model_is_explained_by_its_own_states() {
    let all = [
        "SET(k, 1)",
        "SET(k, 2)",
        "GET(k) -> 2",
        "GET(k) -> 1",
        "SET(k, 3) -> ?",
    ];
    let history = (0..).zip(all).map(|(at, text)| {
        json!({"ClientId": at, "Start": at * 1_000_000, "End": at * 1_000_000 + 9, "Description": text, "Metadata": "via node 2"})
    });
    let order = [(0, "1"), (1, "2"), (2, "2")]
        .map(|(index, state)| json!({"Index": index, "StateDescription": state}));
    let data = json!([{"History": history.collect::<Value>(), "PartialLinearizations": [order]}]);
    let run = read(Form::Porcupine, &page(&data));
    // The page spans only four million of an unknown unit, which is too little to be read as nanoseconds. So
    // only the order is shown.
    assert_eq!((run.clock, run.order), (Clock::Order, vec![0, 1, 2]));
    let last = &run.operations[4];
    assert_eq!(
        (&*last.key, &*last.asked, last.outcome),
        ("k", "SET 3", Outcome::Info)
    );
    let failure = run.failure.expect("it is stale");
    assert_eq!(
        (
            &*failure.title,
            failure.node.as_deref(),
            failure.contradicting
        ),
        ("C3 got an old answer", Some("S2"), vec![1, 3])
    );
}
