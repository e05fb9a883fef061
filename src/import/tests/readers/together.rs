//! A page of MIT 6.5840's tester with the output of its test.

use raftarium_import::{File, Form};
use raftarium_judge::Run;
use raftarium_judge::run::{Clock, Lost};
use serde_json::json;

use super::porcupine::{annotated, faults, ns, page};
use super::{failure, file, leaders, lost, read_all};

const PAGE: &str = "porcupine-1234567.html";

/// S0 is cut off at some time between 0.5 s and 1 s, and goes on answering.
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

/// The page begins on 19 February at 21:20 UTC.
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
fn a_round_of_heartbeats_is_lost_in_a_fault_of_the_page() {
    let rounds = output(counted, "2.05")
        .replace("-> S2 sending AppendEntries", "is idle")
        .replace("-> S1 sending AppendEntries", "broadcasting heartbeats");
    let run = both(&stale_read(), &rounds);
    assert_eq!(
        lost(&run),
        [("S0", "S1", Lost::Cut), ("S0", "S2", Lost::Cut)]
    );
}

#[test]
fn an_output_alone_asks_for_its_page() {
    let run = read_all(Form::Lines, &files()[1..]);
    assert!(notes(&run, "The test wrote porcupine-1234567.html. Give"));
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
        // The partition stands with the operations, and is in the way of no message.
        assert!(run.faults[0].from_us > run.operations[0].called_us && lost(&run).is_empty());
        assert!(
            run.states
                .iter()
                .all(|it| it.at_us <= run.operations[0].called_us)
        );
        assert!(
            run.lines
                .iter()
                .any(|it| it.text.contains("partition = [0] [1 2]"))
        );
        assert!(failure(&run).contains("returned 'a' (version 1)"));
    }
}

#[test]
fn a_page_without_times_is_text_behind_the_elections_that_it_names() {
    let output = output(counted, "2.05").replace("S0 becomes", "S2 becomes");
    let run = both(&annotated(|rank| rank), &output);
    assert_eq!(leaders(&run), [("S2", 1, 300), ("S1", 2, 1500)]);
    assert!(notes(&run, "had: partition = [2] [0 1 3] / crash = [4]"));
    assert_eq!((run.clock, run.nodes.len()), (Clock::Real, 5));
    assert_eq!(failure(&run), "The tester says: it went wrong");
    let run = both(
        &annotated(|rank| rank).replace("term 1 = 2", "term 2 = 1"),
        &output,
    );
    let faults = run.lines.iter().filter(|it| it.text.contains("partition"));
    assert_eq!(
        faults.map(|it| it.at_us).collect::<Vec<_>>(),
        [1_500_000; 4]
    );
}

/// A page without times, and lines in which S0 is cut off from 0.55 s to 1.25 s, and S1 is down from 1.55 s on.
fn cut_and_crash(partition: &str, has_messages: bool) -> Run {
    let annotations = [
        ("$ Test Info", 0, 0, "TestBackup3B (3 servers)", ""),
        ("$ Failure", 1, 2, partition, ""),
        ("$ Failure", 4, 7, "partition = [0 2] / crash = [1]", ""),
        ("$ Checker", 5, 6, "agreement of 7 failed", "#FFCDD2"),
    ];
    let annotations = annotations.map(|(tag, start, end, text, colour)| json!({"Tag": tag, "Start": start, "End": end, "Description": text, "BackgroundColor": colour}));
    let mut lines = vec!["=== RUN   TestBackup3B".to_string()];
    for ms in (100..=2500).step_by(100) {
        let (leader, term) = match ms {
            ..1000 => (0, 1),
            1000..=1500 => (1, 2),
            1600..2000 => continue,
            _ => (2, 3),
        };
        let mut say = |text| lines.push(format!("{} {text}", counted(ms)));
        match ms {
            100 | 1000 | 2000 => say(format!("S{leader} becomes leader at T{term}")),
            1300 => say("S0 steps down at T2".into()),
            _ => {}
        }
        for peer in (0..3).filter(|&it| has_messages && it != leader) {
            say(format!("S{leader} -> S{peer} sending AppendEntries"));
            let is_cut = (550..1250).contains(&ms) && leader * peer == 0;
            if !is_cut && (ms < 1550 || peer != 1) {
                say(format!("S{peer} <- S{leader} received AppendEntries"));
            }
        }
    }
    lines.push(ending(PAGE, "2.60"));
    both(
        &page(&json!({"Annotations": annotations})),
        &lines.join("\n"),
    )
}

#[test]
fn the_faults_of_a_page_without_times_are_drawn_where_the_lines_bear_them_out() {
    let run = cut_and_crash("partition = [0] [1 2]", true);
    assert_eq!(faults(&run), ["Cut S0 600-1100", "Kill S1 2100-2500"]);
    let lost = lost(&run);
    assert!(lost.contains(&("S0", "S2", Lost::Cut)) && lost.contains(&("S2", "S1", Lost::Down)));
    // Only the page tells that S1 no longer leads.
    let run = cut_and_crash("partition = [0] [1 2]", false);
    assert_eq!(run.reigns()[1].1, Some(2_000_000));
    // Nothing shows that S2 was ever cut off.
    let run = cut_and_crash("partition = [2] [0 1]", true);
    assert!(
        !faults(&run).iter().any(|it| it.starts_with("Cut")),
        "{:?}",
        faults(&run)
    );
}

#[test]
fn the_test_that_names_the_page_gives_its_reason() {
    let other = ending("porcupine-7654321.html", "1.00").replace("it went", "another went");
    let page = annotated(|rank| rank);
    let run = both(
        &page,
        &[&*other, &ending(PAGE, "3.00"), &other].join("=== RUN   TestBackup3B\n"),
    );
    assert_eq!(failure(&run), "The tester says: it went wrong");
    assert_eq!((leaders(&run).len(), run.faults.len()), (2, 2));
    assert!(notes(&both(&page, &other), "Left out"));
    let renamed = read_all(
        Form::Porcupine,
        &[file("mine.html", page), file("out", other)],
    );
    assert!(notes(&renamed, "does not name this page"));
    assert_eq!(failure(&renamed), "The tester says: agreement of 7 failed");
}

#[test]
fn of_several_pages_the_one_is_taken_that_the_output_names() {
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
