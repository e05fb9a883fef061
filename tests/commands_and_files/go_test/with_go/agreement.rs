//! The verdicts are those of `go test`, or the output names the reason why not.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use serde_json::{Value, json};

use super::{HERE, folder_with, go, go_test, printed, refusal, row, summary};

const MANIFEST: &str = "module a\ngo 1.22";
const PLAIN: &str = "package a\nimport \"testing\"\nfunc TestPlain(*testing.T) {}";

pub(super) fn real_go() -> Command {
    let mut command = Command::new(go());
    command.env_remove("GOROOT").env("CGO_ENABLED", "0");
    command
}

/// Returns the command that runs the package `both` in real time, as `go test` does on four cores.
fn in_real_time(argument: &str) -> Command {
    static PROGRAM: LazyLock<PathBuf> = LazyLock::new(|| {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("both.test");
        let mut build = real_go();
        build.args(["test", "-c", "-vet=off", "-o"]).arg(&path);
        printed(build.current_dir(format!("{HERE}/both")), 0);
        path
    });
    let mut command = Command::new(&*PROGRAM);
    command.args([
        argument,
        "-test.v",
        "-test.paniconexit0",
        "-test.parallel=4",
    ]);
    command
}

/// Returns for each test whether it has failed.
fn verdicts(summary: &Value) -> BTreeMap<&str, bool> {
    let rows = summary["tests"].as_array().expect("it is a list").iter();
    rows.map(|row| {
        (
            row["name"].as_str().expect("it is a name"),
            row["failures"] != 0,
        )
    })
    .collect()
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn each_test_has_the_verdict_that_it_has_in_real_time() {
    let summary = summary(&mut go_test("both", "--seeds 3"), 1);
    let listed = printed(&mut in_real_time("-test.list=."), 0);
    let (_, names) = listed.split_once("now: ").expect("TestMain prints this");
    assert_eq!(verdicts(&summary).len(), names.lines().count());
    for name in names.lines() {
        let real = in_real_time(&format!("-test.run=^{name}$")).output();
        let fails = !real.expect("it can be started").status.success();
        assert_eq!(fails, name.contains("Fails"), "{name}");
        let row = row(&summary, name);
        let counts = [&row["runs"], &row["failures"], &row["undecided"]];
        assert_eq!(counts, [3, 3 * i32::from(fails), 0], "{row}");
    }
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn a_pattern_selects_the_tests_and_subtests_that_go_selects() {
    for (pattern, status) in [
        ("Tree/good one|SpeedLimit", 1),
        ("Tree|Meet/typo", 1),
        (
            r"Test[/R]ec|(Tree|/)/good|Limit\|x|(?i)mocked|speedlimit",
            0,
        ),
        ("Tree/good|Tree/bad", 1),
    ] {
        let real = printed(&mut in_real_time(&format!("-test.run={pattern}")), status);
        let expected = real.lines().filter_map(|line| {
            let mut words = line.strip_prefix("--- ")?.split(' ');
            let fails = words.next()? == "FAIL:";
            Some((words.next()?, fails))
        });
        let summary = summary(go_test("both", "--seeds 1 --run").arg(pattern), status);
        assert_eq!(verdicts(&summary), expected.collect(), "{pattern}");
    }
    for (pattern, cause) in [
        ("Tree/typo", "no subtest matches `Tree/typo`"),
        ("Tree/(", "invalid regexp"),
    ] {
        let message = refusal(go_test("both", "--run").arg(pattern));
        assert!(message.contains(cause), "{message}");
    }
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn workspaces_and_tags_are_honoured_and_other_settings_are_named() {
    let tagged = "//go:build extra\n\npackage a\nimport (\"testing\"; \"sibling\")\nfunc TestExtra(t *testing.T) { t.Fatal(sibling.One) }";
    let folder = folder_with(
        "workspace",
        &[
            ("go.work", "go 1.22\nuse ./a\nuse ./b"),
            ("a/go.mod", MANIFEST),
            ("a/a_test.go", PLAIN),
            ("a/extra_test.go", tagged),
            ("a/c_test.go", "//go:build cgo\n\npackage a"),
            ("a/a_plan9_test.go", "package a"),
            ("b/go.mod", "module sibling\ngo 1.22"),
            ("b/b.go", "package sibling\nconst One = 1"),
            ("unlisted/go.mod", MANIFEST),
            ("unlisted/a_test.go", PLAIN),
        ],
    );
    let mut command = go_test(folder.join("a"), "--seeds 1");
    let summary = summary(command.env("GOFLAGS", "-trimpath -tags=extra"), 1);
    assert_eq!(
        verdicts(&summary),
        [("TestExtra", true), ("TestPlain", false)].into()
    );
    assert_eq!(
        summary["ignored"],
        json!([{ "flag": "-trimpath" }, { "cgo": "a/c_test.go" }])
    );
    let text = printed(&mut go_test(folder.join("unlisted"), "--seeds 1"), 0);
    assert!(text.contains("go.work was ignored"), "{text}");
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn cgo_and_a_newer_go_are_refused_by_name() {
    for (manifest, cause) in [
        (MANIFEST, "refused/c.go, which needs cgo"),
        ("module a\ngo 1.99", "needs a newer Go"),
    ] {
        let files = [
            ("go.mod", manifest),
            ("c.go", "package a\nimport \"C\"\nconst One = 1"),
            ("a_test.go", "package a\nvar _ = One"),
        ];
        let message = refusal(&mut go_test(folder_with("refused", &files), ""));
        assert!(
            message.contains(cause) && !message.contains("mod download"),
            "{message}"
        );
    }
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn a_go_in_the_module_cache_is_refused_with_the_remedy() {
    let root = printed(real_go().args(["env", "GOROOT"]), 0);
    let mut command = go_test("cases", "");
    // Only recent versions refuse such an overlay, so the mock makes every version fail.
    command
        .env("PATH", format!("{HERE}/mock"))
        .env("MOCK_GO", go())
        .env("MOCK_CODE", "unknown()");
    let message = refusal(command.env("GOMODCACHE", root.trim()));
    assert!(message.contains("lies in the module cache"), "{message}");
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn with_its_caches_gob_passes_its_own_tests_and_costs_the_same_virtual_time() {
    let ours = summary(&mut go_test("cases", "--run Gob --seeds 1"), 0);
    assert_eq!(verdicts(&ours).len(), 3);

    let root = printed(real_go().args(["env", "GOROOT"]), 0);
    let gob = Path::new(root.trim()).join("src/encoding/gob");
    // `TestLargeSlice` takes seconds, and `TestCountDecodeMallocs` fails with an unedited Go 1.26 too.
    let theirs = summary(
        &mut go_test(
            gob,
            "--seeds 1 --run ^Example|^Test([^CL]|C[^o]|Co[^u]|CountEn|L[^a])",
        ),
        0,
    );
    assert!(verdicts(&theirs).len() > 90, "{theirs}");
}
