//! Checks the lines of one Raft group against Raft's rules.
//!
//! A log may mix clusters or runs without saying so, and a rule then only seems broken. So lines that break a rule
//! are split by each guess in turn. If a part still breaks a rule, that is a fact. If none does, the verdict is in
//! doubt, because the same lines may come from one faulty cluster.

use std::collections::BTreeMap;

use raftarium_judge::run::Role;

use super::etcd::is_unique;
use super::lines::{Line, Log, StatedLine};
use super::statement::{Event, Statement};
use super::{groups, state_reports};
use crate::Form;
use crate::draft::Rules;

/// The indexes of some lines that have statements, in ascending order.
pub(super) type Part = Vec<usize>;

/// A guess about what a log mixes.
struct Guess {
    split: fn(&Log, &[usize]) -> Vec<Part>,
    /// The guess in words, and the way to settle it.
    excuse: &'static str,
}

pub(crate) const SEVERAL_RUNS: &str =
    "the lines may be of several runs or groups. If so, import one file for each run or group";

const OUTPUTS: Guess = Guess {
    split: outputs_of_tests,
    excuse: "the files may be of several tests. If so, import each file by itself",
};

const FOR_STATE_REPORTS: [Guess; 4] = [
    OUTPUTS,
    Guess {
        split: without_late_lines,
        excuse: "servers of an earlier test may have written some of these lines. Run this test alone",
    },
    Guess {
        split: disjoint_sets,
        excuse: "no vote connects the replicas, so they may be of several clusters. Add \"group\" to \
                 each state report, or import one file for each run",
    },
    Guess {
        split: runs,
        excuse: "most replicas go back to lower terms together, so the log may have several runs. \
                 If so, import one file for each run. If not, the replicas don't save their term",
    },
];

const FOR_LIBRARIES: [Guess; 3] = [
    OUTPUTS,
    Guess {
        split: disjoint_sets,
        excuse: SEVERAL_RUNS,
    },
    Guess {
        split: with_certain_wins,
        excuse: SEVERAL_RUNS,
    },
];

/// Checks the lines of a group. Also returns the part that breaks a rule, or else the whole group.
pub(super) fn check(log: &Log, group: Part, form: Form) -> (Rules, Part) {
    let broken_rule = |part: &[usize]| match form {
        Form::StateReports => state_reports::broken_rule(log, part),
        _ => term_won_twice(log, part),
    };
    let guesses: &[Guess] = match form {
        Form::StateReports => &FOR_STATE_REPORTS,
        _ => &FOR_LIBRARIES,
    };
    let Some(mut what) = broken_rule(&group) else {
        return (Rules::Kept, group);
    };
    let mut broken = vec![group.clone()];
    for Guess { split, excuse } in guesses {
        let parts = broken.iter().flat_map(|part| split(log, part));
        let still_broken = parts.filter_map(|part| Some((broken_rule(&part)?, part)));
        let (whats, parts): (Vec<String>, Vec<Part>) = still_broken.unzip();
        match whats.into_iter().next() {
            Some(first) => (what, broken) = (first, parts),
            None => return (Rules::in_doubt(&what, excuse), group),
        }
    }
    (Rules::Broken, broken.swap_remove(0))
}

/// Returns the lines of a part, each with its index.
pub(super) fn statements<'a>(
    log: &'a Log<'a>,
    part: &'a [usize],
) -> impl Iterator<Item = (usize, StatedLine<'a>)> + Clone {
    part.iter().filter_map(|&index| {
        let line = &log.lines[index];
        let statement = line.statement.as_deref()?;
        Some((index, StatedLine { line, statement }))
    })
}

/// Marks the lines of a test that a server of an earlier test may have written: their term is at least that
/// server's last, and a lower term follows. `earlier_terms` has each server's last term, and is updated.
pub(super) fn mark_late_lines(
    lines: &mut [Line],
    earlier_terms: &mut BTreeMap<Option<String>, u64>,
) {
    let (mut lowest_terms, mut last_terms) = (BTreeMap::new(), BTreeMap::new());
    for line in lines.iter_mut().rev() {
        let Some(Statement {
            author,
            term: Some(term),
            ..
        }) = line.statement.as_deref()
        else {
            continue;
        };
        let lowest = lowest_terms.entry(author.clone()).or_insert(*term);
        *lowest = (*term).min(*lowest);
        line.may_be_late =
            term > &*lowest && earlier_terms.get(author).is_some_and(|last| term >= last);
        last_terms.entry(author.clone()).or_insert(*term);
    }
    earlier_terms.extend(last_terms);
}

/// Describes the first term that two members have won.
fn term_won_twice(log: &Log, part: &[usize]) -> Option<String> {
    let mut winners = BTreeMap::new();
    statements(log, part).find_map(|(_, StatedLine { statement, .. })| {
        let (winner, term) = groups::winner(statement).zip(statement.term)?;
        let first = *winners.entry(term).or_insert(winner);
        (first != winner).then(|| format!("{first} and {winner} both led in term {term}"))
    })
}

fn split_by<'a, Key: Ord>(
    log: &'a Log<'a>,
    part: &'a [usize],
    key: impl Fn(StatedLine<'a>) -> Key,
) -> Vec<Part> {
    let mut parts: BTreeMap<Key, Part> = BTreeMap::new();
    for (index, stated) in statements(log, part) {
        parts.entry(key(stated)).or_default().push(index);
    }
    parts.into_values().collect()
}

fn outputs_of_tests(log: &Log, part: &[usize]) -> Vec<Part> {
    split_by(log, part, |StatedLine { line, .. }| {
        let writer = &log.writers[line.writer];
        writer.has_tests.then_some(&writer.file.name)
    })
}

fn without_late_lines(log: &Log, part: &[usize]) -> Vec<Part> {
    let own = part.iter().filter(|&&index| !log.lines[index].may_be_late);
    vec![own.copied().collect()]
}

fn disjoint_sets(log: &Log, part: &[usize]) -> Vec<Part> {
    let sets = groups::disjoint_sets(statements(log, part).map(|(_, stated)| stated.statement));
    split_by(log, part, |StatedLine { statement, .. }| {
        sets.get(statement.author.as_ref()?)
    })
}

/// Splits the lines where most replicas fall back to lower terms together.
fn runs(log: &Log, part: &[usize]) -> Vec<Part> {
    let (mut runs, mut rest) = (Vec::new(), part);
    let (mut terms, mut fallen) = (BTreeMap::new(), BTreeMap::new());
    for (index, StatedLine { statement, .. }) in statements(log, part) {
        let Statement {
            author,
            term: Some(term),
            ..
        } = statement
        else {
            continue;
        };
        match terms.insert(author, *term) {
            Some(before) if *term < before => {
                fallen.entry(author).or_insert(index);
            }
            // If a replica reports again without its term having fallen, this is still the same run, so
            // forget the falls seen so far.
            Some(_) if !fallen.contains_key(author) => fallen.clear(),
            _ => {}
        }
        if fallen.len() > 1 && fallen.len() * 2 > terms.len() {
            let beginning = fallen.values().copied().fold(index, usize::min);
            let (run, later) = rest.split_at(rest.partition_point(|&index| index < beginning));
            runs.push(run.to_vec());
            rest = later;
            terms.clear();
            fallen.clear();
        }
    }
    runs.push(rest.to_vec());
    runs
}

/// Leaves out each win that may belong to another run or group. A win is certain only if the winner states it, has
/// a unique id, and has not started since the term was first won.
fn with_certain_wins(log: &Log, part: &[usize]) -> Vec<Part> {
    let (mut starts, mut first_wins) = (BTreeMap::new(), BTreeMap::new());
    let certain = statements(log, part).filter(|&(index, StatedLine { statement, .. })| {
        let Statement {
            author,
            event,
            term,
            ..
        } = statement;
        match event {
            Event::Starts => {
                starts.insert(author, index);
                true
            }
            Event::Becomes(Role::Leader) => {
                let first_win = *first_wins.entry(term).or_insert(index);
                author.as_deref().is_some_and(is_unique)
                    && starts.get(author).is_none_or(|&start| start < first_win)
            }
            _ => *event != Event::NamesLeader,
        }
    });
    vec![certain.map(|(index, _)| index).collect()]
}
