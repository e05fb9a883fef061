//! Reads the lines of `go test` and of MIT 6.824's tester, which show where a test begins and how it ended.
//!
//! Testers are changed, and their lines are garbled by those of servers, so the bounds of a test are uncertain.
//! They only choose the lines to show. A failure is quoted, and only Go's own `--- FAIL` line names a test.

use super::thresholds::TESTER_LINES_MAX;
use crate::advice;
use crate::text::{Parsed, between, number, start};
use crate::time;
use raftarium_judge::failure::Cause;

/// The titles of the second and third part of `TestOnePartition`, which don't begin a new test. That test
/// prints a title and “Passed” for each part, but keeps its servers.
const LATER_PARTS: [&str; 2] = ["no progress in minority", "completion after heal"];

/// The lines and the outcome of one test in a log. A log without any lines of the tester counts as a single
/// test.
#[derive(Default)]
pub(super) struct Test<'a> {
    pub(super) lines: Vec<&'a str>,
    /// The test's title, or its name in Go.
    pub(super) name: Option<&'a str>,
    /// True if the file has other lines too.
    pub(super) is_part: bool,
    pub(super) took_us: Option<u64>,
    /// The number of servers in the test, which the tester prints after a pass.
    pub(super) servers: Option<u64>,
    /// The name of the first Porcupine page that the test wrote. Later pages lack all earlier events.
    pub(super) page: Option<&'a str>,
    pub(super) has_passed: bool,
    /// True if another test ran before this one. The earlier test's servers may still write lines.
    pub(super) is_later: bool,
    /// The index of the first line that reports the test's failure.
    pub(super) failed_at: Option<usize>,
    /// The name in the line `--- FAIL: Name (1.00s)`.
    pub(super) failed_name: Option<&'a str>,
    /// The first panic or other fatal error.
    fatal: Option<&'a str>,
    /// The last message that the test printed through Go's `testing`.
    complaint: Option<String>,
}

/// A failure that a log reports.
pub(crate) struct TestFailure {
    /// The number of the line that reports the failure.
    pub(crate) number: usize,
    pub(crate) title: String,
    pub(crate) what: String,
    /// The advice for the check that failed, if it is one of MIT's tester.
    pub(crate) cause: Option<Cause>,
}

impl<'a> Test<'a> {
    /// True if the log shows that `go test` ran: it names a test or a failed package. A panic is not enough,
    /// since any Go program may panic.
    pub(super) fn has_tester(&self) -> bool {
        self.name.is_some() || self.lines.iter().any(|line| is_failed_package(line))
    }

    /// Returns the test with these lines before its own.
    pub(super) fn preceded_by(mut self, lines: &[&'a str]) -> Self {
        self.lines.splice(..0, lines.iter().copied());
        self.failed_at = self.failed_at.map(|place| place + lines.len());
        self
    }

    /// Returns the failure, in the log's own words. Its `number` is an index into `lines`.
    pub(super) fn failure(&self) -> Option<TestFailure> {
        let place = self.failed_at?;
        let line = self.lines[place].trim();
        let complaint = self.failed_name.and(self.complaint.as_deref());
        let (quote, what) = match (self.fatal.or(complaint), &self.lines[..place]) {
            (Some(quote), _) => (quote, format!("The log says: {quote}")),
            // Any program may print the exit status of another.
            (None, _) if !self.has_tester() => return None,
            // The reason for a `log.Fatal` is in the line before.
            (None, [.., last]) if self.failed_name.is_none() => (
                *last,
                format!("The log says “{line}” after “{}”", last.trim()),
            ),
            (None, _) => (line, format!("The log says: {line}")),
        };
        let title = self.failed_name.map(|name| format!("{name} failed"));
        Some(TestFailure {
            number: place,
            title: title.unwrap_or_else(|| "The log reports an error".into()),
            what,
            cause: advice::on(quote),
        })
    }
}

/// Splits a log into its tests. There is at least one.
pub(super) fn tests(log: &str) -> Vec<Test<'_>> {
    let (mut tests, mut test) = (Vec::new(), Test::default());
    // Servers start before the title of their test is printed, so a test begins where the one before ended.
    let mut end = None;
    let mut goes_on_at = None;
    let mut has_courses_title = false;
    for line in log.lines().filter(|it| !it.trim().is_empty()) {
        let plain = past_unended(line.trim());
        let title = title(plain);
        if title.is_some_and(|it| LATER_PARTS.iter().any(|part| it.contains(part))) {
            (end, test.has_passed, test.took_us) = (None, false, None);
        } else if title.is_some() && plain.starts_with("Test") && has_courses_title {
            // A changed tester may print nothing when a test passes.
            end.get_or_insert(test.lines.len());
        }
        let is_next_failure = test.failed_name.is_some() && line.starts_with("--- FAIL: ");
        if let Some(end) = end.take_if(|_| title.is_some() || is_next_failure) {
            let lines = test.lines.split_off(end);
            tests.push(std::mem::replace(
                &mut test,
                Test {
                    lines,
                    is_later: true,
                    ..Test::default()
                },
            ));
            (goes_on_at, has_courses_title) = (None, false);
        }
        let place = test.lines.len();
        test.lines.push(line);
        test.name = test.name.or(title);
        has_courses_title |= title.is_some() && plain.starts_with("Test");

        if let Some(took) = plain.strip_prefix("... Passed --") {
            test.has_passed = true;
            test.took_us = time::epoch(took.trim_start().trim_start_matches("time").trim_start())
                .map(|it| it.value);
            let mut figures = took.split_whitespace().filter_map(number);
            test.servers = figures.nth(1).map(|it| it.value).filter(|&count| count > 0);
        } else if let Some(rest) = plain.strip_prefix("--- FAIL: ") {
            let name = rest.split_once(" (").map(|(name, _)| name);
            test.failed_name = (test.failed_name).or(name.filter(|name| !name.contains(' ')));
            test.name = test.failed_name.or(test.name);
            test.took_us = between(rest, "(", "s)")
                .and_then(time::epoch)
                .map(|it| it.value);
            test.failed_at.get_or_insert(place);
        } else if let Some(page) = page_named(plain) {
            test.page.get_or_insert(page);
        } else if let Some(reason) = fatal(plain) {
            // An error after a complete report of a failure may come from the next test.
            if test.failed_name.is_none() || test.complaint.is_none() {
                test.fatal.get_or_insert(reason);
            }
            test.failed_at.get_or_insert(place);
        } else if let Some(reason) = complaint(line) {
            // Keep the last message as the reason, since earlier ones may come from `t.Log`. But these two
            // generic messages must not replace a client's message, which says more.
            let is_echo = matches!(reason, "failure" | "history is not linearizable");
            if !is_echo || test.complaint.is_none() {
                test.complaint = Some(reason.into());
                goes_on_at = Some(place + 1);
            }
        } else if let Some(reason) = &mut test.complaint
            && goes_on_at == Some(place)
            && line.starts_with("        ")
        {
            // `go test` indents the further lines of a message, such as the value that a client expected and
            // the value that it got.
            reason.extend([if plain.starts_with(',') { "" } else { " " }, plain]);
            goes_on_at = Some(place + 1);
        } else if plain.starts_with("exit status ") && !test.has_passed || is_failed_package(plain)
        {
            // The test may have ended in `log.Fatal`, without a line of its own. The only test of a package
            // took as long as the package.
            if !test.is_later && !test.fatal.is_some_and(|line| line.contains("timed out")) {
                let took = plain.split_whitespace().nth(2);
                test.took_us = test.took_us.or(took.and_then(duration));
            }
            test.failed_at.get_or_insert(place);
        } else if plain.starts_with("--- PASS: ") || matches!(plain, "PASS" | "... Passed") {
            test.has_passed = true;
        } else {
            continue;
        }
        if test.has_passed || test.failed_at.is_some() {
            end = Some(place + 1);
        }
    }
    // If the log is cut off after a test has passed, drop the lines after “Passed”. They may come from the
    // servers of the next test, whose title is missing.
    if let Some(end) = end.filter(|&end| end > TESTER_LINES_MAX && test.failed_at.is_none())
        && test.lines[end - 1].contains("... Passed")
    {
        test.is_part = end < test.lines.len();
        test.lines.truncate(end);
    }
    tests.push(test);
    let has_several = tests.len() > 1;
    for test in &mut tests {
        test.is_part |= has_several;
    }
    tests
}

/// True for `FAIL 6.824/raft 4.185s`. A terminal or a script may have turned its tabs into spaces.
fn is_failed_package(line: &str) -> bool {
    let words: Vec<&str> = start(line, 200).split_whitespace().take(4).collect();
    line.starts_with("FAIL\t") || matches!(words[..], ["FAIL", _, took] if duration(took).is_some())
}

/// Returns the microseconds of a duration as Go prints it, such as `10m0s` or `4.185s`.
fn duration(text: &str) -> Option<u64> {
    let (mut rest, mut sum_us) = (text, 0_u64);
    for (unit, seconds) in [('h', 3600), ('m', 60), ('s', 1)] {
        let Parsed {
            value: whole,
            rest: after,
        } = number(rest)?;
        let Parsed {
            value: decimals_us,
            rest: after,
        } = time::fraction(after);
        if let Some(after) = after.strip_prefix(unit) {
            let whole_us = whole.saturating_mul(seconds * time::SECOND_US);
            sum_us += whole_us.min(time::LAST_US) + decimals_us;
            rest = after;
        }
    }
    rest.is_empty().then_some(sum_us.min(time::LAST_US))
}

/// Returns the tester's part of a line, skipping any student output that has no newline before it.
fn past_unended(line: &str) -> &str {
    let place = match line.as_bytes() {
        [.., b'.', b'.', b'.'] => line.find("Test (").or_else(|| line.find("Test: ")),
        [.., b's', b')'] => line.find("--- FAIL: "),
        [.., b'0'..=b'9'] if start(line, 200).contains('.') => {
            start(line, 200).find("... Passed --")
        }
        _ => None,
    };
    &line[place.unwrap_or(0)..]
}

/// A test in the output of `go test`.
pub(crate) struct NumberedTest<'a> {
    pub(crate) name: Option<&'a str>,
    /// The numbers of the test's lines, counted from 1.
    pub(crate) lines: std::ops::RangeInclusive<usize>,
    /// True for the test that matters most: the first that failed, or else the last.
    pub(crate) is_chosen: bool,
    /// The failure, if the test failed.
    pub(crate) failure: Option<TestFailure>,
}

/// Returns the tests of a log, or none if the log does not name the test that matters most.
pub(crate) fn numbered_tests(log: &str) -> Vec<NumberedTest<'_>> {
    let tests = tests(log);
    let failed = tests.iter().position(|test| test.failed_at.is_some());
    let chosen = failed.unwrap_or(tests.len() - 1);
    if tests[chosen].name.is_none() {
        return Vec::new();
    }
    let starts: Vec<usize> = log.lines().map(|line| line.as_ptr().addr()).collect();
    let number = |line: &&str| starts.partition_point(|&start| start <= line.as_ptr().addr());
    let numbered = tests.iter().enumerate().filter_map(|(place, test)| {
        Some(NumberedTest {
            name: test.name,
            lines: number(test.lines.first()?)..=number(test.lines.last()?),
            is_chosen: place == chosen,
            failure: test.failure().map(|failure| TestFailure {
                number: number(&test.lines[failure.number]),
                ..failure
            }),
        })
    });
    numbered.collect()
}

/// Returns the file's name in a line such as `info: wrote history visualization to /tmp/porcupine-1.html`.
pub(crate) fn page_named(line: &str) -> Option<&str> {
    let (_, path) = line
        .trim()
        .strip_prefix("info: wrote ")?
        .split_once("visualization to ")?;
    path.rsplit(['/', '\\']).next()
}

/// True if the tester, `go test` or Go's runtime wrote this line, whatever server it names.
pub(super) fn is_testers(line: &str) -> bool {
    let plain = line.trim();
    [
        "... ",
        "--- FAIL",
        "--- PASS",
        "FAIL\t",
        "FAIL  ",
        "ok ",
        "goroutine ",
        "Goroutine ",
        "created by ",
        "/",
    ]
    .iter()
    .any(|it| plain.starts_with(it))
        || title(plain).or(fatal(plain)).or(complaint(line)).is_some()
        || is_of_stack(plain)
        || start(plain, 60).contains(": log map[")
}

/// True if a line is part of a stack trace. The numbers in such a line, as in `raft1/test.go:15`, are not
/// servers.
fn is_of_stack(line: &str) -> bool {
    let (first, rest) = line.split_once(' ').unwrap_or((line, ""));
    first.contains(".go:") && (rest.is_empty() || rest.starts_with("+0x"))
        || line.ends_with(')')
            && first.split_once('(').is_some_and(|(name, _)| {
                name.contains('.')
                    && name.contains(char::is_alphabetic)
                    && !name.contains(['[', ':'])
            })
        || start(line, 60).contains(" by goroutine ")
}

fn title(line: &str) -> Option<&str> {
    let is_courses = line.starts_with("Test (")
        || line.starts_with("Test: ")
        || line.starts_with("Test ") && line.ends_with("...");
    let title = line
        .strip_prefix("=== RUN")
        .or(is_courses.then_some(line))?;
    Some(title.trim_end_matches('.').trim())
}

fn fatal(line: &str) -> Option<&str> {
    let is_gos = ["panic: ", "fatal error: ", "WARNING: DATA RACE"]
        .iter()
        .any(|it| line.starts_with(it));
    let applied = || {
        start(line, 50)
            .contains("apply error: ")
            .then(|| line.find("apply error: ").map(|at| &line[at..]))?
    };
    line.strip_prefix("Fatal: ")
        .or(is_gos.then_some(line))
        .or_else(applied)
}

/// Returns the message in a line such as `    config.go:460: expected one leader, got none`.
fn complaint(line: &str) -> Option<&str> {
    let (file, rest) = line.strip_prefix([' ', '\t'])?.trim().split_once(".go:")?;
    number(rest)?
        .rest
        .strip_prefix(": ")
        .filter(|_| !file.contains(' '))
}
