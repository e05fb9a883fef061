//! Logs in a known dialect, read by the log statements in the source of the library that wrote them.
//!
//! | module | job |
//! |---|---|
//! | `lines`, `clock` | remove the prefixes of Docker, Kubernetes and journald, and give each line its writer and time |
//! | `etcd`, `hashicorp` | read a line as a `Statement` |
//! | `state_reports` | reads Raftarium's own `{"raft":…}` line, and has the judge check it |
//! | `parts` | checks Raft's rules, also under the guess that the log mixes several groups or runs |
//! | `groups` | keeps one Raft group of several |
//! | `reigns` | turns statements into states, and ends the reigns of silent leaders |
//! | `unanswered` | finds the members whose requests for votes get no answer |

mod clock;
mod etcd;
mod groups;
mod hashicorp;
mod lines;
mod parts;
mod reigns;
pub(crate) mod state_reports;
mod statement;
mod unanswered;

use std::collections::{BTreeMap, BTreeSet};
use std::iter;

use raftarium_judge::run::{self, Clock, Role};

use self::lines::{Line, Log, StatedLine, Writer};
pub(crate) use self::parts::SEVERAL_RUNS;
use self::reigns::{Reigns, WonTerm};
use self::statement::{Event, Statement};
use crate::draft::Draft;
use crate::finish::NODES_MAX;
use crate::text::{Text, short};
use crate::traffic::{Address, End, Traffic};
use crate::{Form, ImportError, Reading, prose, time};

struct Dialect {
    form: Form,
    /// Returns true if a file is in this dialect.
    is_in: fn(&str) -> bool,
    parse: fn(&str) -> Option<Statement>,
}

const DIALECTS: [Dialect; 3] = [
    Dialect {
        form: Form::StateReports,
        is_in: state_reports::is_in,
        parse: state_reports::parse,
    },
    Dialect {
        form: Form::HashicorpLog,
        is_in: hashicorp::is_in,
        parse: hashicorp::parse,
    },
    Dialect {
        form: Form::EtcdLog,
        is_in: etcd::is_in,
        parse: etcd::parse,
    },
];

/// The failure that `go test` reports in a line of a file.
struct TestFailure<'a> {
    file: &'a str,
    number: usize,
    title: String,
    what: String,
}

impl TestFailure<'_> {
    fn is_at(&self, writers: &[Writer], line: &Line) -> bool {
        line.number == self.number && writers[line.writer].file.name == self.file
    }
}

/// The lines of a test that is shown only if it breaks a rule.
struct OtherTest<'a> {
    log: Log<'a>,
    file: &'a Text<'a>,
    name: Option<&'a str>,
}

/// True if a file is in one of the dialects.
pub(crate) fn is_known(file: &Text) -> bool {
    DIALECTS.iter().any(|dialect| (dialect.is_in)(&file.body))
}

pub(crate) fn read(texts: &[Text]) -> Reading {
    let Some((dialect, files)) = DIALECTS.iter().find_map(|dialect| {
        let files: Vec<&Text> = texts
            .iter()
            .filter(|file| (dialect.is_in)(&file.body))
            .collect();
        (!files.is_empty()).then_some((dialect, files))
    }) else {
        return Ok(None);
    };
    let mut draft = Draft::new(dialect.form, files.iter().copied());
    let mut log = Log::default();
    let mut failure = None;
    let mut other_tests = Vec::new();
    for &file in &files {
        let (first_line, first_writer) = (log.lines.len(), log.writers.len());
        if log.add(file, dialect.parse) {
            draft.note(
                "Sections (“==> name <==”) in which no line of Raft was recognised are left out.",
            );
        }
        let added = Added {
            file,
            first_line,
            first_writer,
        };
        let own_failure = keep_chosen_test(&mut log, added, &mut other_tests, &mut draft);
        failure = failure.or(own_failure);
    }
    examine(&mut log, &mut draft)?;
    // A test that has failed by itself is shown in any case.
    if failure.is_none() {
        for mut test in other_tests {
            let mut other = Draft::new(dialect.form, [test.file]);
            note_test(test.file, test.name, &mut other);
            let is_readable = examine(&mut test.log, &mut other).is_ok();
            if is_readable && other.rules.is_worse_than(&draft.rules) {
                other.files = draft.files;
                (log, draft) = (test.log, other);
            }
        }
    }
    draft.is_exact = true;
    if dialect.form == Form::StateReports {
        state_reports::keep_changes(&mut log);
        add_states(&log, &mut draft);
        // Keep only the estimated states. The judge adds the states that replicas reported when the draft is
        // finished.
        draft.run.states.retain(|state| state.guessed);
    } else {
        drop_copies(&mut log);
        groups::check_is_one(&log, &mut draft)?;
        add_states(&log, &mut draft);
        // A gap in a member's lines may be a gap in the file.
        for fault in &mut draft.run.faults {
            fault.guessed = true;
        }
        unanswered::add(&log, &mut draft);
        add_notes(&log, &mut draft);
    }
    add_lines(log, failure, &mut draft);
    Ok(Some(draft))
}

/// A file that was just added to a log, with the indexes of its first line and its first writer.
#[derive(Clone, Copy)]
struct Added<'a> {
    file: &'a Text<'a>,
    first_line: usize,
    first_writer: usize,
}

/// If a file is the output of `go test`, keeps only the test that matters most in the log, and returns its failure.
/// The file's other tests move to `other_tests`.
fn keep_chosen_test<'a>(
    log: &mut Log<'a>,
    Added {
        file,
        first_line,
        first_writer,
    }: Added<'a>,
    other_tests: &mut Vec<OtherTest<'a>>,
    draft: &mut Draft,
) -> Option<TestFailure<'a>> {
    let tests = prose::numbered_tests(&file.body);
    if tests.is_empty() {
        return None;
    }
    for writer in &mut log.writers[first_writer..] {
        writer.has_tests = true;
    }
    let mut lines = log.lines.split_off(first_line).into_iter().peekable();
    let mut earlier_terms = BTreeMap::new();
    let others_before = other_tests.len();
    let mut chosen_name = None;
    let mut failure = None;
    for test in tests {
        let is_own = |line: &Line| line.number <= *test.lines.end();
        let mut own: Vec<Line> = iter::from_fn(|| lines.next_if(is_own)).collect();
        parts::mark_late_lines(&mut own, &mut earlier_terms);
        if !test.is_chosen {
            other_tests.push(OtherTest {
                log: log.part(own),
                file,
                name: test.name,
            });
            continue;
        }
        log.lines.append(&mut own);
        chosen_name = test.name;
        failure = test.failure.map(|failure| TestFailure {
            file: &file.name,
            number: failure.number,
            title: failure.title,
            what: failure.what,
        });
    }
    // These lines may be of a test whose title is cut off.
    let mut rest: Vec<Line> = lines.collect();
    if !rest.is_empty() {
        parts::mark_late_lines(&mut rest, &mut earlier_terms);
        other_tests.push(OtherTest {
            log: log.part(rest),
            file,
            name: None,
        });
    }
    if other_tests.len() > others_before {
        note_test(file, chosen_name, draft);
    }
    failure
}

fn note_test(file: &Text, name: Option<&str>, draft: &mut Draft) {
    let name = name.map_or_else(String::new, |name| format!(": {}", short(name)));
    draft.note(format!(
        "Only the part of {} that was taken for one test is shown{name}.",
        file.file_name()
    ));
}

/// Sorts the lines of a test, checks them against Raft's rules, and keeps the group or the run to show.
fn examine(log: &mut Log, draft: &mut Draft) -> Result<(), ImportError> {
    if draft.form == Form::EtcdLog {
        etcd::find_starts(log);
    }
    clock::sort(log, draft);
    match draft.form {
        Form::StateReports => state_reports::name_authors(log),
        Form::HashicorpLog => hashicorp::complete(log)?,
        _ => {}
    }
    groups::keep_one(log, draft);
    Ok(())
}

/// Removes the statements that a second file repeats, as when a log is given both alone and merged with others.
fn drop_copies(log: &mut Log) {
    let mut latest: BTreeMap<Option<String>, Vec<(u64, usize, Statement)>> = BTreeMap::new();
    log.lines.retain(|line| {
        const COMPARED_MAX: usize = 32;
        let Some(statement) = line.statement.as_deref() else {
            return true;
        };
        let recent = latest.entry(statement.author.clone()).or_default();
        recent.retain(|(at_us, ..)| at_us + 1000 > line.at_us);
        if recent
            .iter()
            .any(|(_, writer, other)| *writer != line.writer && other == statement)
        {
            return false;
        }
        recent.truncate(COMPARED_MAX);
        recent.push((line.at_us, line.writer, statement.clone()));
        true
    });
}

/// Returns, for each log source (a file or container), the lane of the member that wrote it, or `None` unless
/// exactly one member did.
fn owners(log: &Log, draft: &mut Draft) -> Vec<Option<usize>> {
    let mut hosted = vec![BTreeSet::new(); log.writers.len()];
    for StatedLine { line, statement } in log.statements() {
        hosted[line.writer].extend(&statement.author);
    }
    let only =
        |names: BTreeSet<&String>| Some(draft.node(names.first().filter(|_| names.len() == 1)?));
    hosted.into_iter().map(only).collect()
}

fn lane(line: &Line, owners: &[Option<usize>], draft: &mut Draft) -> Option<usize> {
    let author = line
        .statement
        .as_ref()
        .and_then(|found| found.author.as_ref());
    author.map(|name| draft.node(name)).or(owners[line.writer])
}

fn add_states(log: &Log, draft: &mut Draft) {
    let owners = owners(log, draft);
    let mut reigns = Reigns::default();
    reigns.fully_known.extend(owners.iter().flatten());
    for StatedLine { line, statement } in log.statements() {
        if let (Event::Becomes(Role::Leader), Some(term)) = (statement.event, statement.term)
            && let Some(node) = lane(line, &owners, draft)
        {
            reigns.known_wins.insert(WonTerm { node, term });
        }
    }
    let mut traffic = Traffic::default();
    for line in &log.lines {
        let Some(node) = lane(line, &owners, draft) else {
            continue;
        };
        let mut peer = None;
        if let Some(statement) = &line.statement {
            add_messages(&mut traffic, draft, node, line, statement);
            if matches!(statement.event, Event::NamesLeader | Event::Answers { .. }) {
                peer = statement.peers.first().map(|name| draft.node(name));
            }
        }
        reigns.add(node, line, peer);
    }
    // Skip this if there are too many members, since such a draft is rejected later anyway.
    if draft.lanes.len() <= NODES_MAX {
        reigns.write(draft);
    }
    let messages = traffic.settle(false).into_iter();
    draft.run.messages = messages.map(|it| it.message).collect();
}

fn add_notes(log: &Log, draft: &mut Draft) {
    draft.note(match draft.form {
        Form::HashicorpLog => {
            "No messages are read from these lines, so none counts as lost. A role is shown from \
             the first line that was recognised to state it."
        }
        _ => {
            "Only the messages of elections are read, and none counts as lost. A role is shown \
             from the first line that was recognised to state it."
        }
    });
    if draft.run.clock == Clock::Real && log.statements().all(|it| it.line.has_whole_second) {
        draft.note(
            "The times of Raft's lines were read as whole seconds, so each may be up to a second \
             early.",
        );
    }
}

fn add_messages(
    traffic: &mut Traffic,
    draft: &mut Draft,
    node: usize,
    line: &Line,
    statement: &Statement,
) {
    let (ballot, ends) = match statement.event {
        Event::Requests(ballot) => (ballot, [Some(End::Sent), None]),
        Event::Answers { ballot, .. } => (ballot, [Some(End::Arrived), Some(End::Sent)]),
        Event::Counts(ballot) => (ballot, [None, Some(End::Arrived)]),
        _ => return,
    };
    // Don't match the send and the arrival of a pre-vote by term: sender and receiver each log their own
    // term, and the two may differ.
    let marks = [statement.term.filter(|_| !ballot.is_pre_vote())];
    for name in &statement.peers {
        let peer = draft.node(name);
        for (end, kind) in ends.into_iter().zip([ballot.request, ballot.response]) {
            // Skip a message from a member to itself, which is how a candidate logs its own vote.
            if let Some(end) = end.filter(|_| peer != node) {
                let address = Address::seen_by(node, end, peer, kind, &marks);
                traffic.add(address, end, line.at_us, time::past_wall(&line.text));
            }
        }
    }
}

fn add_lines(log: Log, failure: Option<TestFailure>, draft: &mut Draft) {
    if let Some(failure) = failure {
        // Use the time of the line that reports the failure. If that line was removed together with another
        // group's lines, use the time of the last line.
        let line = log
            .lines
            .iter()
            .find(|line| failure.is_at(&log.writers, line));
        let at_us = line.or(log.lines.last()).map_or(0, |line| line.at_us);
        draft.report(at_us, &failure.title, &failure.what);
    }
    let owners = owners(&log, draft);
    for line in log.lines {
        let lane = lane(&line, &owners, draft);
        let text = line.text.trim();

        if let Some(report) = line.statement.filter(|_| draft.form == Form::StateReports) {
            // Create a lane for each replica that is voted for, even if its own log is missing.
            for name in &report.peers {
                draft.node(name);
            }
            let (at_us, text) = (line.at_us, line.text.into_owned());
            draft.run.lines.push(run::Line::new(lane, at_us, text));
        } else {
            draft.line(lane, line.at_us, time::past_wall(text));
        }
    }
}
