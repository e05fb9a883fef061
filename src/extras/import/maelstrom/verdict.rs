//! Reads Maelstrom's own verdict on a run, from `results.edn` and from the end of `jepsen.log`.

use crate::draft::Draft;
use crate::fields::{self, Fields};
use crate::text::{between, start};

const CRASHED: &str = "Test crashed!";

/// Adds Maelstrom's verdict to the draft, as a failure or as a note.
pub(super) fn report(draft: &mut Draft, at_us: u64, results: &str, log: &str) {
    const INVALID: &str = "Jepsen's checks failed";
    let is_invalid = |map: &str| Fields::of(map).word("valid?") == Some("false");
    if is_invalid(results) {
        let failed = fields::pairs(results.trim_start()).filter(|(_, result)| is_invalid(result));
        let mut what = "results.edn calls the run invalid".to_owned();
        for (place, (check, _)) in failed.enumerate() {
            what.extend([if place == 0 { ", under :" } else { " and :" }, check]);
        }
        what.extend(finding(results).or_else(|| never_succeeded(results)));
        draft.report(at_us, INVALID, &what);
    } else if let Some((_, after)) = log.split_once(CRASHED) {
        draft.report(at_us, "The test crashed", &crash(after));
    } else if log.contains("Analysis invalid!") {
        draft.report(at_us, INVALID, "jepsen.log calls the run invalid");
    } else if Fields::of(results).word("valid?") == Some("true")
        || log.contains("Everything looks good!")
    {
        (draft.run.undecided, draft.is_called_valid) = (false, true);
    } else if !results.is_empty() || !log.is_empty() {
        draft.note("Jepsen gives no verdict here: its checks could not decide, or the run or its files end early.");
    }
}

/// Returns the node whose process exited by itself. Maelstrom notices that only after the test, and names
/// only one node.
pub(super) fn crashed_node(log: &str) -> Option<&str> {
    let (_, report) = log.split_once(CRASHED)?;
    let (before, _) = report.split_once(" crashed with exit status")?;
    let (_, node) = before.rsplit_once("Node ")?;
    Some(node)
}

/// Returns the reason why a test crashed, from the text that follows “Test crashed!” in its log.
fn crash(after: &str) -> String {
    let lines: Vec<&str> = if let Some((head, rest)) = after.split_once("Before crashing")
        && let Some(written) = between(rest, "And to STDERR:", "Full STDERR logs")
        && !written.trim().is_empty()
    {
        // Most of a node's last lines are messages or a stack trace, so the quotation begins at the last
        // error.
        let lines: Vec<&str> = written.trim().lines().collect();
        let is_error = |line: &&str| {
            let line = line.to_lowercase();
            ["error", "panic:", "panicked", "exception"]
                .iter()
                .any(|it| line.contains(it))
                && !line.starts_with([' ', '\t'])
                && !line.contains("in_reply_to")
        };
        let from = lines.iter().rposition(is_error).unwrap_or(lines.len() - 1);
        [&[head, "It wrote:"], &lines[from..]].concat()
    } else {
        // The reason ends where Java's stack trace begins.
        let lines = start(after, 2000).lines();
        lines
            .take_while(|it| !it.trim_start().starts_with("at "))
            .collect()
    };
    let words = lines.into_iter().flat_map(str::split_whitespace);
    let words: Vec<&str> = words
        .skip_while(|it| *it == "clojure.lang.ExceptionInfo:")
        .collect();
    format!("Its log says: {}", words.join(" "))
}

/// Returns a sentence that names the kinds of operation that never succeeded. The `:stats` checker fails a
/// run for those.
fn never_succeeded(results: &str) -> Option<String> {
    let kinds = fields::pairs(Fields::of(results).raw("by-f")?);
    let failed = kinds.filter(|(_, counts)| Fields::of(counts).number("ok-count") == Some(0));
    let names: Vec<&str> = failed.map(|(name, _)| name).collect();
    (!names.is_empty()).then(|| format!(". No {} ever succeeded", names.join(" or ")))
}

/// Returns a sentence that quotes the findings of the workload's checker, if that checker failed the run.
fn finding(results: &str) -> Option<String> {
    let workload = Fields::of(Fields::of(results).raw("workload")?);
    workload.word("valid?").filter(|it| *it == "false")?;
    let plain = |found| {
        start(found, 5000)
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ")
    };
    // The errors of the counter workload are complete operations, and don't say which value was expected.
    if let Some((reads, ranges)) = workload.raw("final-reads").zip(workload.raw("acceptable")) {
        return Some(format!(
            ". The last reads saw {}, but the additions allow only the ranges {}",
            plain(reads),
            plain(ranges)
        ));
    }
    let names = [
        "anomaly-types",
        "bad-error-types",
        "lost",
        "duplicated",
        "errors",
    ];
    names.iter().find_map(|name| {
        let found = workload
            .raw(name)
            .filter(|it| fields::items(it).next().is_some())?;
        Some(format!(". It has :{name} {}", plain(found)))
    })
}
