//! Chooses the files and the test that make one run.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{Clock, Lost};

use super::go_test::{self, Test};
use super::log::{Log, Progress};
use super::thresholds::TESTER_LINES_MAX;
use super::{roles_and_messages, server_in};
use crate::draft::Draft;
use crate::finish::NODES_MAX;
use crate::text::{Text, differing_level, short};
use crate::time::{self, SECOND_US, Span};
use crate::{Form, Reading};

#[expect(clippy::unnecessary_wraps, reason = "all readers have one type")]
pub(crate) fn read(texts: &[Text]) -> Reading {
    let logs = texts
        .iter()
        .map(|file| Log::new(vec![file], shown_test(file)));
    let mut logs: Vec<Log> = logs.filter(Log::is_log).collect();
    let mut is_one_run = true;
    if let Some(owners) = owners(&logs) {
        is_one_run = owners.is_one_run;
        for (log, name) in logs.iter_mut().zip(owners.names) {
            log.set_owner(name);
        }
    } else {
        logs = Vec::from_iter(one_test(logs));
    }
    let Some(Log { test, .. }) = logs.first() else {
        return Ok(None);
    };
    let mut draft = Draft::new(Form::Lines, logs.iter().flat_map(|log| log.files.clone()));
    if let Some(first) = test.lines.first().filter(|_| test.is_part) {
        let first = short(first.trim());
        draft.note(format!(
            "Only the part of the file that was taken for one test is shown. It begins with \
             “{first}”."
        ));
    }
    if let Some(page) = test.page.map(short) {
        draft.note(format!(
            "The log names the page {page}. Give that page too, to see its faults and the \
             clients' answers."
        ));
    }
    let mut times: Vec<Vec<u64>> = logs.iter().map(|log| log.times(&mut draft)).collect();
    let has_one_clock = logs.len() == 1 || draft.run.clock == Clock::Real;
    if !has_one_clock {
        for (us, step) in times.iter_mut().flatten().zip(1..) {
            *us = step * time::STEP_US;
        }
        draft.note("The files are shown one after another, and nothing is guessed from them.");
    } else if logs.len() > 1 && logs.iter().all(Log::has_only_seconds) {
        merge_by_term(&logs, &mut times);
        draft.note("Within a second, the lines of different files are merged by term.");
    }
    let mut said = Vec::new();
    for (log, times) in logs.iter().zip(&times) {
        said.extend(log.add_at(&mut draft, times));
    }
    said.retain(|_| has_one_clock && is_one_run);
    if !is_one_run {
        draft.note(
            "The files were not seen to overlap in their times of day, so they may be of several \
             runs. Each has a lane, but nothing is guessed from its wording.",
        );
    } else if logs.len() > 1 {
        draft.note("Each file is taken for the log of one server, and all for one run.");
    } else if !draft.lanes.is_empty() {
        draft.note(
            "Lanes are guesses: a line is put on a lane if it seems to begin with that server's \
             name or number. Another server or the test may have written it, and the cluster may \
             have other servers.",
        );
    }
    roles_and_messages(&mut draft, said);
    if test.is_later {
        // Drop the requests that never arrived, unless a fault explains the loss. They may come from servers
        // of the previous test.
        draft.run.messages.retain(|message| {
            message.arrived_us.is_some() || message.lost.is_some_and(|lost| lost != Lost::Unknown)
        });
    }
    Ok(Some(draft))
}

/// Merges log files whose timestamps have only whole seconds. Within each second, orders the lines by Raft
/// term and gives them distinct times, so that no term is won before a lower one.
fn merge_by_term(logs: &[Log], times: &mut [Vec<u64>]) {
    let mut order = Vec::new();
    for (file, log) in logs.iter().enumerate() {
        let terms: Vec<Progress> = log.terms().collect();
        // Within a term, the lines up to the leader's win come before the lines of the other servers.
        let mut wins = BTreeMap::new();
        for (place, &Progress { term, leads }) in terms.iter().enumerate() {
            if leads {
                wins.entry(term).or_insert(place);
            }
        }
        for (place, Progress { term, .. }) in terms.into_iter().enumerate() {
            let is_after_win = wins.get(&term).is_none_or(|&win| place > win);
            let second_us = times[file][place] / SECOND_US * SECOND_US;
            order.push((second_us, term, is_after_win, place, file));
        }
    }
    order.sort_unstable();
    let mut merged: Vec<u64> = order.iter().map(|&(second_us, ..)| second_us).collect();
    time::spread(&mut merged);
    for ((.., place, file), at_us) in order.into_iter().zip(merged) {
        times[file][place] = at_us;
    }
}

/// Returns the first test of a file that failed. Without a failure, returns the last test that has more than
/// `TESTER_LINES_MAX` lines, or else the last test.
fn shown_test<'a>(file: &'a Text) -> Test<'a> {
    let mut tests = go_test::tests(&file.body);
    let failed = tests.iter().position(|test| test.failed_at.is_some());
    let logged = || {
        tests
            .iter()
            .rposition(|test| test.lines.len() > TESTER_LINES_MAX)
    };
    tests.swap_remove(failed.or_else(logged).unwrap_or(tests.len() - 1))
}

/// Selects a single test, preferably one that failed.
fn one_test(mut logs: Vec<Log>) -> Option<Log> {
    let rank = |log: &Log| {
        (
            log.test.failed_at.is_some(),
            log.test.name.is_some(),
            log.named_lines() > 0,
        )
    };
    let place = (0..logs.len())
        .rev()
        .max_by_key(|&place| rank(&logs[place]))?;
    let log = logs.remove(place);
    Some(with_own_file(log, logs))
}

/// Adds the servers' lines to the output of a single test, if the servers logged to exactly one of the other
/// files. Otherwise returns the output unchanged.
pub(super) fn with_own_file<'a>(output: Log<'a>, mut others: Vec<Log<'a>>) -> Log<'a> {
    others.retain(|log| {
        log.test.name.is_none() && log.test.failed_at.is_none() && log.named_lines() > 0
    });
    let is_alone = output.test.name.is_some() && !output.test.is_part;
    match &others[..] {
        [own] if is_alone && own.named_lines() > output.named_lines() => {
            let files = [&output.files[..], &own.files[..]].concat();
            Log::new(files, output.test.preceded_by(&own.test.lines))
        }
        _ => output,
    }
}

/// The lanes of logs that each have a single writer.
struct Owners {
    /// The name of each log's lane.
    names: Vec<String>,
    /// True if the logs name different servers, or overlap in time.
    is_one_run: bool,
}

/// Names a lane for each log. Returns `None` unless there are several logs with timestamps, each written by
/// one server.
fn owners(logs: &[Log]) -> Option<Owners> {
    let is_one_server = |log: &Log| {
        log.test.name.is_none() && (!log.names_writers() || log.only_writer().is_some())
    };
    // Without times, nothing shows how the lines of different files interleave.
    let has_times = logs.iter().all(Log::has_stamps);
    if !(2..=NODES_MAX).contains(&logs.len()) || !has_times || !logs.iter().all(is_one_server) {
        return None;
    }
    let distinct = |name: &dyn Fn(&Log) -> Option<String>| {
        let names: Vec<String> = logs.iter().map(name).collect::<Option<_>>()?;
        (BTreeSet::from_iter(&names).len() == logs.len()).then_some(names)
    };
    let numbered = |server| format!("S{server}");
    let by_lines = |log: &Log| {
        log.only_writer()
            .filter(|_| log.names_writers())
            .map(numbered)
    };
    let by_file = |log: &Log| {
        // A file named `3.log` is more often the third run than the third server.
        let stem =
            Some(log.files[0].stem()).filter(|stem| stem.starts_with(char::is_alphabetic))?;
        server_in(stem).map(numbered)
    };
    if let Some(names) = distinct(&by_lines).or_else(|| distinct(&by_file)) {
        return Some(Owners {
            names,
            is_one_run: true,
        });
    }
    let is_one_run = overlap(logs);
    if !is_one_run && logs.iter().any(|log| log.named_lines() > 0) {
        // These may be several runs, each with its own servers.
        return None;
    }
    let paths: Vec<&str> = logs.iter().map(|log| &*log.files[0].name).collect();
    let level = differing_level(&paths).unwrap_or(0);
    let by_stem = |log: &Log| by_file(log).or_else(|| Some(log.files[0].stem().into()));
    let by_folder = |log: &Log| log.files[0].name.rsplit('/').nth(level).map(String::from);
    let names = distinct(&by_stem)
        .or_else(|| distinct(&by_folder))
        .or_else(|| distinct(&|log| Some(log.files[0].name.clone())))?;
    Some(Owners { names, is_one_run })
}

/// True if the logs have times of day, and together cover one period without a gap.
fn overlap(logs: &[Log]) -> bool {
    let spans: Option<Vec<Span>> = logs.iter().map(Log::wall_span).collect();
    spans.is_some_and(|mut spans| {
        spans.sort_by_key(|span| span.from_us);
        let join = |all: Span, &span: &Span| all.overlaps(span).then(|| all.joined(span));
        spans.iter().try_fold(spans[0], join).is_some()
    })
}
