//! Reads the `{"raft":…}` lines in which replicas report their state. The judge checks them, as it does for
//! the replicas that it runs itself.
//!
//! In its own runs, the judge knows which replica wrote a line, when a replica restarts, and how many
//! replicas there are. A log does not show these for sure. So this module infers the authors and the
//! restarts, and gives no verdict that depends on the number of replicas.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::Recorder;
use raftarium_judge::failure;
use raftarium_judge::run::{Clock, FaultKind, Role, Run, State};
use serde_json::{Deserializer, Value};

use super::lines::{self, Log, StatedLine};
use super::parts;
use super::statement::{Event, Statement, group_of};
use crate::draft::{Draft, Rules};
use crate::finish::NODES_MAX;
use crate::text::{natural, number, short};
use crate::trace::role;
use crate::{Form, ImportError};

/// True if a file has a state report. A file with a Markdown code fence does not count, because it only
/// quotes reports.
pub(super) fn is_in(text: &str) -> bool {
    let candidates = text
        .lines()
        .filter(|line| line.contains("raft\"") || line.contains("raft\\\""));
    !text.contains("\n```")
        && candidates
            .map(lines::plain)
            .any(|line| parse(&line).is_some())
}

/// True if a line is a state report.
pub(crate) fn is_report(line: &str) -> bool {
    split(line).is_some()
}

/// A line with a state report.
struct Report<'a> {
    /// The text before the JSON.
    prefix: &'a str,
    json: Value,
}

/// Returns the parts of a line, if the line has a state report.
fn split(line: &str) -> Option<Report<'_>> {
    let (prefix, json) = line.split_at(line.find('{')?);
    json[1..].trim_start().strip_prefix("\"raft\"")?;
    let json: Value = Deserializer::from_str(json).into_iter().next()?.ok()?;
    let has_state = ["term", "role", "vote", "commit", "log"]
        .iter()
        .any(|name| field(&json, name).is_some());
    has_state.then_some(Report { prefix, json })
}

/// Returns a field inside or beside the `raft` object. The case of the name is ignored, because Go writes
/// names with a capital.
fn field<'a>(json: &'a Value, name: &str) -> Option<&'a Value> {
    let mut fields = json["raft"].as_object()?.iter().chain(json.as_object()?);
    fields.find_map(|(key, value)| key.eq_ignore_ascii_case(name).then_some(value))
}

fn name_in(json: &Value, name: &str) -> Option<String> {
    match field(json, name)? {
        Value::String(text) if !text.is_empty() => Some(short(text)),
        Value::Number(number) => Some(number.to_string()),
        _ => None,
    }
}

pub(super) fn parse(line: &str) -> Option<Statement> {
    let Report { prefix, json } = split(line)?;
    Some(Statement {
        author: author(prefix, &json),
        group: name_in(&json, "group")
            .map(|id| format!("group {id}"))
            .or_else(|| group_of(prefix)),
        event: role_in(&json).map_or(Event::Other, Event::Becomes),
        term: field(&json, "term").and_then(Value::as_u64),
        peers: Vec::from_iter(name_in(&json, "vote")),
    })
}

fn role_in(json: &Value) -> Option<Role> {
    role(field(json, "role")?.as_str()?)
}

fn author(prefix: &str, json: &Value) -> Option<String> {
    let named = ["id", "node"].iter().find_map(|name| name_in(json, name));
    named.or_else(|| name_in_prefix(prefix))
}

/// Returns a word such as `n1`, `S1` or `node-1` from a logger's prefix.
fn name_in_prefix(prefix: &str) -> Option<String> {
    let mut words =
        prefix.split(|letter: char| !letter.is_ascii_alphanumeric() && !"-_".contains(letter));
    let is_name = |word: &&str| {
        let lower = word.to_ascii_lowercase();
        let kinds = ["node", "server", "replica", "peer", "n", "s", "r"];
        let rest = kinds.iter().find_map(|kind| lower.strip_prefix(kind));
        rest.is_some_and(|rest| {
            number(rest.trim_start_matches(['-', '_'])).is_some_and(|it| it.rest.is_empty())
        })
    };
    words.find(is_name).map(String::from)
}

/// Sets the author of each state report to the name by which votes refer to that replica. A candidate or
/// leader votes for itself, which reveals that name.
pub(super) fn name_authors(log: &mut Log) {
    let mut own_votes: BTreeMap<(usize, Option<String>), BTreeSet<String>> = BTreeMap::new();
    for StatedLine { line, statement } in log.statements() {
        if matches!(
            statement.event,
            Event::Becomes(Role::Candidate | Role::Leader)
        ) {
            let names = own_votes
                .entry((line.writer, statement.author.clone()))
                .or_default();
            names.extend(statement.peers.iter().cloned());
        }
    }
    let writer_names = log.writer_names();
    // Identify a replica by its id, or else by the name of its log source. With journald, each restart
    // creates a new source, but the name stays the same.
    let label = |writer: usize, author: &Option<String>| {
        author
            .clone()
            .unwrap_or_else(|| writer_names[writer].clone())
    };
    let mut names: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for ((writer, author), votes) in own_votes {
        names
            .entry(label(writer, &author))
            .or_default()
            .extend(votes);
    }
    for line in &mut log.lines {
        if let Some(statement) = &mut line.statement {
            let label = label(line.writer, &statement.author);
            let voted = names.get(&label).filter(|votes| votes.len() == 1);
            statement.author = Some(voted.and_then(BTreeSet::first).cloned().unwrap_or(label));
        }
    }
}

/// Returns the title of the first rule that some of a log's state reports break.
pub(super) fn broken_rule(log: &Log, part: &[usize]) -> Option<String> {
    let reports = parts::statements(log, part).map(|(_, stated)| stated);
    let names = reports.clone().flat_map(|report| {
        report
            .statement
            .author
            .iter()
            .chain(&report.statement.peers)
    });
    let names: BTreeSet<&String> = names.collect();
    let mut names: Vec<String> = names.into_iter().map(|name| short(name)).collect();
    names.sort_by(|one, other| natural(one).cmp(&natural(other)));
    if names.len() > NODES_MAX {
        return Some(format!("a cluster has more than {NODES_MAX} replicas"));
    }
    let mut commits = vec![0; names.len()];
    let mut recorder = Recorder::new(names.clone(), Vec::new());
    for StatedLine { line, statement } in reports {
        let author = short(statement.author.as_ref()?);
        let node = names.iter().position(|name| *name == author)?;
        if split(&line.text).is_some_and(|report| has_restarted(&report.json, &mut commits[node])) {
            recorder.restarted(node, line.at_us);
        }
        recorder.line(node, line.at_us, &line.text);
        if let Some(failure) = recorder.run.failure.take() {
            return Some(failure.title);
        }
    }
    None
}

/// Marks each state report that changes its replica's role or term as a role change, and all others as
/// `Event::Other`. A missing role or term is inferred from the replica's previous report.
pub(super) fn keep_changes(log: &mut Log) {
    let mut latest = BTreeMap::new();
    for statement in log
        .lines
        .iter_mut()
        .filter_map(|line| line.statement.as_deref_mut())
    {
        let old = latest
            .entry(statement.author.clone())
            .or_insert((Role::Follower, 0));
        let (old_role, old_term) = *old;
        let term = statement.term.unwrap_or(old_term);
        let role = match statement.event {
            Event::Becomes(role) => role,
            _ if term == old_term => old_role,
            _ => Role::Follower,
        };
        let is_change = std::mem::replace(old, (role, term)) != (role, term);
        statement.event = if is_change {
            Event::Becomes(role)
        } else {
            Event::Other
        };
        statement.term = Some(term);
    }
}

/// Replaces the state reports among the lines of a draft with states, and records the first rule that they break.
///
/// The draft must have its final lanes and times, because a failure quotes both.
pub(crate) fn judge(draft: &mut Draft) -> Result<(), ImportError> {
    let mut recorder = Recorder::new(draft.run.nodes.clone(), Vec::new());
    let mut commits = vec![0; draft.run.nodes.len()];
    let mut reporting = BTreeSet::new();
    let mut is_named = false;
    for line in std::mem::take(&mut draft.run.lines) {
        let node = line.lane.filter(|&lane| lane < commits.len());
        let Some((node, Report { prefix, json })) = node.zip(split(&line.text)) else {
            draft.run.lines.push(line);
            continue;
        };
        reporting.insert(node);
        is_named |= author(prefix, &json).is_some();
        if has_restarted(&json, &mut commits[node]) {
            recorder.restarted(node, line.at_us);
            draft.note("A follower whose commit index falls is taken to have restarted.");
        }
        recorder.line(node, line.at_us, &line.text);
    }
    if reporting.is_empty() {
        return Ok(());
    }
    if draft.form == Form::Maelstrom {
        keep_only_kills(&mut draft.run, &reporting);
    }
    let refuse = |cause| {
        Err(ImportError::Unreadable {
            file: draft.run.source.clone(),
            cause,
        })
    };
    let broken = match recorder.run.failure.take() {
        Some(failure) if failure.kind == failure::Kind::Form && draft.form == Form::Maelstrom => {
            draft.run.note(&format!(
                "The state reports are not judged: {}.",
                failure.what
            ));
            None
        }
        Some(failure) if failure.kind == failure::Kind::Form => return refuse(failure.what),
        Some(failure) if reporting.len() == 1 && !is_named && draft.form == Form::StateReports => {
            return refuse(format!(
                "read as the log of one replica, it breaks a rule: {}. But its lines may come \
                 from several replicas; add \"id\" to each, or give one file for each replica",
                failure.what
            ));
        }
        Some(failure) if matches!(draft.rules, Rules::InDoubt(_)) => {
            draft.caveat(format!("Read as one run of one cluster, {}.", failure.what));
            None
        }
        other => other,
    };
    recorder.settle(u64::MAX);
    if broken.is_none()
        && draft.rules == Rules::Kept
        && let Some(failure) = recorder.run.failure.take()
    {
        draft.rules = Rules::in_doubt(
            &failure.what,
            "some state reports may be missing. Give the logs of all replicas, with a report for \
             each change",
        );
    }
    if broken.is_some() && draft.run.clock == Clock::Order {
        draft.note("The lines have no times. In the text of the failure, 0.007 s means event 7.");
    }
    draft.run.notes.append(&mut recorder.run.notes);
    draft.run.failure = broken.or(draft.run.failure.take());
    add_reported_states(&mut draft.run.states, recorder.run.states);
    Ok(())
}

/// Drops the inferred states of the replicas that report their own. Adds one estimated state for each kill of
/// such a replica, so that a killed leader stops leading.
fn keep_only_kills(run: &mut Run, reporting: &BTreeSet<usize>) {
    run.states.retain(|state| !reporting.contains(&state.node));
    for fault in run
        .faults
        .iter()
        .filter(|fault| fault.kind == FaultKind::Kill)
    {
        for &node in fault.nodes.iter().filter(|node| reporting.contains(node)) {
            let (at_us, guessed) = (fault.from_us, true);
            run.states.push(State {
                node,
                at_us,
                guessed,
                ..State::default()
            });
        }
    }
}

/// True if a state report suggests a restart: the replica is a follower or gives no role, and its commit
/// index has fallen. Also updates `latest_commit`. The commit index is the only reported state that a correct
/// restart loses.
fn has_restarted(json: &Value, latest_commit: &mut u64) -> bool {
    let commit = field(json, "commit").and_then(Value::as_u64);
    let has_fallen = commit.is_some_and(|commit| commit < std::mem::replace(latest_commit, commit));
    has_fallen && role_in(json).is_none_or(|role| role == Role::Follower)
}

/// Merges the states that replicas reported into `states`, which holds the estimated ends of leaderships. An
/// estimated state takes its term, vote and commit index from the replica's previous report.
fn add_reported_states(states: &mut Vec<State>, mut reported: Vec<State>) {
    reported.append(states);
    reported.sort_by_key(|state| state.at_us);
    let mut latest = BTreeMap::new();
    for state in &mut reported {
        if !state.guessed {
            latest.insert(state.node, (state.term, state.vote, state.commit));
        } else if let Some(&reported) = latest.get(&state.node) {
            (state.term, state.vote, state.commit) = reported;
        }
    }
    *states = reported;
}
