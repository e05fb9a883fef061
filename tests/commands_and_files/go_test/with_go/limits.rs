//! A run that virtual time can't decide ends, and says why.

use serde_json::{Value, json};

use super::{go_test, line_of, printed, row, summary};

fn assert_mentions(run: &Value, part: &str) {
    assert!(run.to_string().contains(part), "{part}: {run}");
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn a_failure_that_virtual_time_may_have_caused_is_undecided_with_every_seed() {
    let summary = summary(&mut go_test("cases", "--run Doubt|Timers --seeds 2"), 3);
    for (test, reason) in [
        ("ProcessorTime", "had read its processor time"),
        ("File", "looked for ../both/go.mod"),
    ] {
        let row = row(&summary, &format!("TestDoubt{test}"));
        assert_eq!(row["undecided"], 2);
        assert_mentions(row, reason);
    }
    // A check after the benchmark might have failed.
    printed(&mut go_test("cases", "--run Benchmark|Timers --seeds 1"), 3);
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn a_blocked_system_call_ends_at_the_limit_in_real_time() {
    let summary = summary(&mut go_test("cases", "--run Blocked --real-limit 3"), 3);
    for test in ["TestBlocked", "TestBlockedWithoutOutput"] {
        let row = row(&summary, test);
        assert_eq!(row["runs"], 1);
        assert_eq!(row["first_undecided"]["stop"], "real_time");
    }
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn the_processor_limit_shows_the_goroutines_that_wait() {
    let options = "--run CostlyHang --processor-limit 1 --threads 1";
    let summary = summary(&mut go_test("cases", options), 3);
    let row = &summary["tests"][0];
    assert_eq!([&row["runs"], &row["slowed"]], [1, 0]);
    assert_eq!(row["first_undecided"]["stop"], "processor");
    assert_mentions(
        &row["first_undecided"]["explanation"][1],
        &line_of("waits forever"),
    );
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn busy_clients_get_a_slower_machine_on_which_a_missed_deadline_is_undecided() {
    let options = "--run CostlyClient --processor-limit 1 --seeds 3 --threads 1";
    let found = summary(&mut go_test("cases", options), 3);
    for (test, undecided) in [
        ("TestCostlyClient", 0),
        ("TestCostlyClientWithADeadline", 3),
    ] {
        let row = row(&found, test);
        assert_eq!(
            json!([row["runs"], row["slowed"], row["undecided"]]),
            json!([3, 3, undecided])
        );
    }
    let run = &found["tests"][1]["first_undecided"];
    assert_mentions(run, "10 times slower");
    let command = run["command"].as_str().expect("it is a string");
    let options = command
        .replace("raftarium go-test cases", "")
        .replace('\'', "");
    assert!(options.ends_with("--slowdown 10"), "{options}");
    let repeated = summary(&mut go_test("cases", &options), 3);
    assert_eq!(&repeated["tests"][0]["first_undecided"], run);

    let options = "--run CostlyClient$ --processor-limit 1 --slowdown 1 --threads 1";
    let text = printed(&mut go_test("cases", options), 3);
    assert!(
        text.contains("(1 undecided) (`go test` is probably faster)"),
        "{text}"
    );
}
