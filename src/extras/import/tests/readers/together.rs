//! A page of MIT 6.5840's tester with the output of its test.

use raftarium_import::{File, Form};
use raftarium_judge::Run;
use raftarium_judge::run::{Lost, Role};
use serde_json::json;

use super::porcupine::{annotated, faults, ns, page};
use super::{failure, file, leaders, lost, read_all};

const PAGE: &str = "porcupine-1234567.html";

/// Returns a page whose last get returns a stale value. S0 is disconnected from the other servers from some
/// time between 0.5 s and 1 s until the end.
fn stale_read() -> String {
    let history = [
        (1, 0, 500, "put('k', 'a', '0') -> ('OK')"),
        (4, 1000, 1600, "put('k', 'b', '1') -> ('OK')"),
        (6, 1900, 2000, "get('k') -> ('a', '1', 'OK')"),
    ];
    let history = history.map(|(rank, start, end, text)| {
        json!({"Start": rank, "End": rank + 1, "OriginalStart": ns(start).to_string(), "OriginalEnd": ns(end).to_string(), "Description": text})
    });
    page(&json!({
        "Partitions": [{"History": history, "PartialLinearizations": [[{"Index": 0}, {"Index": 1}]]}],
        "Annotations": [{"Tag": "$ Failure", "Start": 3, "End": 8, "Description": "partition = [0] [1 2]"}],
    }))
}

fn ending(page: &str, seconds: &str) -> String {
    format!(
        "Fatal: it went wrong\ninfo: wrote visualization to /tmp/{page}\n--- FAIL: TestBackup3B ({seconds}s)\n"
    )
}

fn output(stamp: impl Fn(u64) -> String, seconds: &str) -> String {
    let lines = [
        (300, "S0 becomes leader at T1"),
        (900, "S0 -> S2 sending AppendEntries"),
        (1200, "S0 -> S1 sending AppendEntries"),
        (1500, "S1 becomes leader at T2"),
        (2000, "S2 is idle"),
    ];
    let lines = lines.map(|(ms, text)| format!("{} {text}\n", stamp(ms)));
    format!(
        "=== RUN   TestBackup3B\n{}{}",
        lines.concat(),
        ending(PAGE, seconds)
    )
}

fn counted(ms: u64) -> String {
    format!("{:06} INFO", ms * 10)
}

/// Returns a function that formats milliseconds as a time of day in this minute. The page begins on 19
/// February at 21:20 UTC.
fn of_day(minute: &str) -> impl Fn(u64) -> String {
    move |ms| format!("{minute}:0{}.{:03}", ms / 1000, ms % 1000)
}

pub(super) fn files() -> Vec<File> {
    vec![
        file(PAGE, stale_read()),
        file("out.txt", output(counted, "2.05")),
    ]
}

fn both(page: &str, output: &str) -> Run {
    read_all(
        Form::Porcupine,
        &[file(PAGE, page), file("out.txt", output)],
    )
}

fn notes(run: &Run, text: &str) -> bool {
    run.notes.iter().any(|it| it.contains(text))
}

#[test]
fn one_run_has_the_leaders_the_losses_and_the_wrong_answer() {
    for (output, note) in [
        (output(of_day("2025/02/20 03:05"), "9.00"), "time of day"),
        (output(of_day("16:20"), "9.00"), "time of day"),
        (output(counted, "2.05"), "up to 60 ms"),
    ] {
        let run = both(&stale_read(), &output);
        assert_eq!(leaders(&run), [("S0", 1, 300), ("S1", 2, 1500)]);
        // The request to S2 may have left before the partition.
        assert_eq!(lost(&run), [("S0", "S1", Lost::Cut)]);
        assert_eq!(run.operations[2].called_us, 1_900_000);
        assert!(failure(&run).contains("returned 'a' (version 1)"));
        assert!(
            notes(&run, note) && !notes(&run, "Left out"),
            "{:?}",
            run.notes
        );
    }
}

#[test]
fn an_output_alone_asks_for_its_page() {
    let run = read_all(Form::Lines, &files()[1..]);
    assert!(notes(
        &run,
        "The log names the page porcupine-1234567.html. Give"
    ));
}

#[test]
fn a_fault_proves_no_loss_within_the_doubt_of_the_clocks() {
    let run = both(&stale_read(), &output(counted, "2.40"));
    assert_eq!((run.faults.len(), lost(&run)), (1, vec![]));
}

#[test]
fn clocks_that_do_not_match_are_kept_apart() {
    for output in [
        output(counted, "9.00"),
        output(|_| String::new(), "2.05"),
        output(of_day("2025/02/19 21:21"), "2.05"),
        output(of_day("2025/02/21 21:20"), "2.05"),
    ] {
        let run = both(&stale_read(), &output);
        assert!(notes(&run, "can't be matched"), "{output}");
        assert_eq!((leaders(&run).len(), run.messages.len()), (2, 2));
        // The partition is shown with the operations, and blocks no message.
        assert!(run.faults[0].from_us > run.operations[0].called_us && lost(&run).is_empty());
        assert!(
            run.states
                .iter()
                .all(|it| it.at_us <= run.operations[0].called_us)
        );
        assert!(failure(&run).contains("returned 'a' (version 1)"));
    }
}

/// Returns a page without times on which S1 leads term 1 and is disconnected from the other servers. S0 then
/// leads term 2.
fn two_elections() -> String {
    let annotations = [
        ("$ Test Info", 0, 0, "TestBackup3B (3 servers)"),
        ("$ Checker", 1, 2, "leader in term 1 = 1"),
        ("$ Failure", 3, 6, "partition = [1] [0 2]"),
        ("$ Checker", 4, 5, "leader in term 2 = 0"),
        ("$ Test Info", 7, 8, "test failed"),
    ];
    let annotations = annotations.map(|(tag, start, end, text)| json!({"Tag": tag, "Start": start, "End": end, "Description": text}));
    page(&json!({"Annotations": annotations}))
}

fn with_lines(lines: &str) -> String {
    format!("=== RUN   TestBackup3B\n{lines}\n{}", ending(PAGE, "4.00"))
}

#[test]
fn no_output_removes_a_leader_or_fault_that_the_page_states() {
    for lines in [
        "",
        "10:00:01.000 Node 1 takes the crown\n10:00:03.000 Node 0 takes the crown",
        "10:00:01.000 S1 becomes leader\n10:00:03.000 S0 becomes leader",
        "10:00:01.000 S2 becomes leader in term 1\n10:00:03.000 S0 becomes leader in term 2",
        "10:00:01.000 S0 becomes leader in term 2\n10:00:01.001 S1 steps down",
        "S1 becomes leader in term 1\nS1 -> S0 AppendEntries\nS0 <- S1 AppendEntries",
    ] {
        let run = both(&two_elections(), &with_lines(lines));
        let stated = run
            .states
            .iter()
            .filter(|state| state.role == Role::Leader && !state.guessed);
        let stated: Vec<_> = stated
            .map(|state| (run.name(state.node), state.term))
            .collect();
        assert_eq!(stated, [("S1", 1), ("S0", 2)], "{lines}");
        assert_eq!(run.reigns().len(), 2, "{lines}");
        assert!(faults(&run)[0].starts_with("Cut S1"), "{lines}");
    }
}

#[test]
fn a_fault_without_times_lies_between_its_elections_and_proves_no_loss() {
    let lines = "003000 LEAD S1 becomes leader in term 1
019000 LOG1 S1 -> S0 AppendEntries
021000 LEAD S0 becomes leader in term 2
039000 INFO S2 is idle";
    let run = both(&two_elections(), &with_lines(lines));
    assert_eq!(leaders(&run), [("S1", 1, 300), ("S0", 2, 2100)]);
    assert_eq!(
        (faults(&run), lost(&run)),
        (vec!["Cut S1 900-2699".to_owned()], vec![])
    );
    assert!(run.faults[0].guessed);
}

#[test]
fn a_log_in_its_own_file_is_read_as_part_of_the_output() {
    let lines = "10:00:01.000 S1 becomes leader in term 1\n10:00:01.001 S1 -> S0 AppendEntries\n";
    let (log, output) = (file("app.log", lines), file("out.txt", with_lines("")));
    let joined = file("out.txt", lines.to_owned() + &with_lines(""));
    for (form, page) in [
        (Form::Porcupine, vec![file(PAGE, two_elections())]),
        (Form::Lines, vec![]),
    ] {
        let apart = read_all(form, &[&page[..], &[log.clone(), output.clone()]].concat());
        let mut joined = read_all(form, &[page, vec![joined.clone()]].concat());
        joined.source.clone_from(&apart.source);
        assert_eq!(apart, joined);
        assert_eq!(apart.messages.len(), 1);
    }
}

#[test]
fn the_test_that_names_the_page_gives_its_reason() {
    let other = ending("porcupine-7654321.html", "1.00").replace("it went", "another went");
    let page = annotated(|rank| rank);
    let run = both(
        &page,
        &[&*other, &ending(PAGE, "3.00"), &other].join("=== RUN   TestBackup3B\n"),
    );
    assert_eq!(failure(&run), "The log says: it went wrong");
    assert_eq!((leaders(&run).len(), run.faults.len()), (2, 2));
    assert!(notes(&both(&page, &other), "Left out"));
    let renamed = read_all(
        Form::Porcupine,
        &[file("mine.html", page), file("out", other)],
    );
    assert!(notes(&renamed, "was not seen to name this page"));
    assert_eq!(failure(&renamed), "The tester says: agreement of 7 failed");
}

#[test]
fn the_output_chooses_among_several_pages() {
    let mut files = files();
    files.push(file("porcupine-1111111.html", annotated(ns)));
    assert_eq!(read_all(Form::Porcupine, &files).operations.len(), 3);
    let later = ending("porcupine-1111111.html", "3.00");
    files[1] = file(
        "out.txt",
        output(counted, "2.05") + "=== RUN   TestOther\n" + &later,
    );
    files.reverse();
    assert_eq!(read_all(Form::Porcupine, &files).operations.len(), 3);
}

#[test]
fn a_test_that_never_printed_its_name_is_named_by_the_page() {
    let output = format!(
        "Test (3B): backing up (reliable network)...\ninfo: wrote visualization to /tmp/{PAGE}\napply error: 1 != 2\nexit status 1\n"
    );
    let run = both(&annotated(|rank| rank), &output);
    assert_eq!(run.failure.unwrap().title, "TestBackup3B failed");
}
