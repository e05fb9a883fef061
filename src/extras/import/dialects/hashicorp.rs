//! The log statements of hashicorp/raft (`raft.go`, `api.go`, `replication.go`), which Consul, Nomad, Vault and
//! rqlite embed.
//!
//! Only a change of role names its author, as `Node at ADDRESS [Leader]`, and in JSON even that may be missing. Only
//! a candidate logs its term. Versions before 1.1.2 write sentences with capitals, later ones a message with fields.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::Role;

use super::lines::{self, Log, StatedLine};
use super::statement::{Event, Statement, group_of};
use crate::ImportError;
use crate::text::{between, number, short, start};
use crate::time::SECOND_US;

const FAILED_VOTE_REQUEST: &str = "failed to make requestvote rpc";

/// The beginnings of the messages, in lower case.
const MESSAGES: [(&str, Event); 14] = [
    ("entering follower state", Event::Becomes(Role::Follower)),
    ("entering candidate state", Event::Becomes(Role::Candidate)),
    ("entering leader state", Event::Becomes(Role::Leader)),
    ("election won", Event::Becomes(Role::Leader)),
    (
        "removed ourself, shutting down",
        Event::Becomes(Role::Follower),
    ),
    ("initial configuration", Event::Starts),
    ("updating configuration", Event::Other),
    ("heartbeat timeout", Event::Other),
    ("added peer", Event::Other),
    ("pipelining replication", Event::Other),
    (FAILED_VOTE_REQUEST, Event::Other),
    ("failed to appendentries to", Event::Other),
    ("failed to heartbeat to", Event::Other),
    ("rejecting vote", Event::Other),
];

/// True if a file has a change of role in the library's own form.
pub(super) fn is_in(text: &str) -> bool {
    let is_librarys = |line: &str| {
        let has_source = line.contains("Node at ")
            || line.contains("raft: entering ")
            || line.contains("@module=");
        has_source && parse(line).is_some_and(|found| matches!(found.event, Event::Becomes(_)))
    };
    let candidates = text.lines().filter(|line| line.contains("entering "));
    candidates.map(lines::plain).any(|line| is_librarys(&line))
}

pub(super) fn parse(line: &str) -> Option<Statement> {
    let head = start(line, 300).to_ascii_lowercase();
    let (at, event) = MESSAGES.iter().find_map(|&(message, event)| {
        let at = head.find(message)?;
        let before = head[..at].trim_end();
        // A message follows the logger's name, the level, or the member's `[Follower]`. In JSON it comes first.
        let follows_logger = before.ends_with("raft:") || before.ends_with([']', '"']);
        let is_json = before.is_empty() && line.contains("@module=");
        (follows_logger || is_json || line.contains("Node at ")).then_some((at, event))
    })?;
    let author = between(line, "Node at ", " [");
    // The text of an error has the addresses of sockets, which are no members.
    let details = line[at..].split(" error=").next().unwrap_or_default();
    let words = details.split([' ', '"', '=', '{', '}', '(', ')', ',', '\\']);
    let peers = words
        .map(|word| word.trim_start_matches("Address:").trim_end_matches(':'))
        .filter(|word| is_address(word) && Some(*word) != author);
    let term = [" term=", " in term "].iter().find_map(|name| {
        let (_, after) = line[at..].split_once(name)?;
        Some(number(after)?.value)
    });
    Some(Statement {
        author: author.map(short),
        group: group_of(line),
        event,
        term: term.filter(|_| event != Event::Other),
        peers: peers.map(short).collect(),
    })
}

/// True if a statement says that a request for a vote failed. Its first peer is the receiver.
pub(super) fn is_failed_vote_request(line: &str) -> bool {
    start(line, 300)
        .to_ascii_lowercase()
        .contains(FAILED_VOTE_REQUEST)
}

fn is_address(word: &str) -> bool {
    word.rsplit_once(':').is_some_and(|(host, port)| {
        !host.is_empty() && host != "ID" && port.parse::<u16>().is_ok_and(|port| port > 0)
    })
}

/// True if an address belongs to one member, which `0.0.0.0:4002` does not.
fn is_specific(address: &str) -> bool {
    !["0.0.0.0:", "[::]:", ":"]
        .iter()
        .any(|any| address.starts_with(any))
}

/// The time span in which one log source (a file or container) wrote statements under one member address. For
/// a source that logs no address, this is the span of its changes of role.
struct Part {
    writer: usize,
    address: Option<String>,
    from_us: u64,
    until_us: u64,
}

/// Fills in what hashicorp/raft does not log: the member that wrote each statement, the starts of members,
/// and the terms of leaders. The lines must be sorted.
pub(super) fn complete(log: &mut Log) -> Result<(), ImportError> {
    let parts = parts(log);
    let names = member_names(log, &parts)?;
    let mut by_writer: BTreeMap<usize, BTreeSet<&String>> = BTreeMap::new();
    let mut by_address = BTreeMap::new();
    for (part, name) in parts.iter().zip(&names) {
        by_writer.entry(part.writer).or_default().insert(name);
        if let Some(address) = part.address.as_ref().filter(|address| is_specific(address)) {
            by_address.insert(address, name);
        }
    }
    for line in &mut log.lines {
        let Some(statement) = &mut line.statement else {
            continue;
        };
        let hosted = by_writer.get(&line.writer).filter(|names| names.len() == 1);
        let by_own_address = |address: String| {
            by_address
                .get(&address)
                .map_or(address, |&name| name.clone())
        };
        statement.author = match hosted.and_then(BTreeSet::first) {
            Some(&only) => Some(only.clone()),
            None => statement.author.take().map(by_own_address),
        };
        statement.peers = statement.peers.drain(..).map(by_own_address).collect();
    }
    find_starts(log)?;
    find_terms(log);
    Ok(())
}

/// Groups the statements by log source and member address. Returns the groups in the order of their first
/// statements.
fn parts(log: &Log) -> Vec<Part> {
    let addressed = log.statements().filter(|it| it.statement.author.is_some());
    let addressed: BTreeSet<usize> = addressed.map(|it| it.line.writer).collect();
    let (mut parts, mut places) = (Vec::new(), BTreeMap::new());
    for StatedLine { line, statement } in log.statements() {
        let changes_role = matches!(statement.event, Event::Becomes(_));
        if statement.author.is_some() || changes_role && !addressed.contains(&line.writer) {
            let place = *places
                .entry((line.writer, &statement.author))
                .or_insert_with(|| {
                    parts.push(Part {
                        writer: line.writer,
                        address: statement.author.clone(),
                        from_us: line.at_us,
                        until_us: 0,
                    });
                    parts.len() - 1
                });
            parts[place].until_us = line.at_us;
        }
    }
    parts
}

/// Returns the name of each part's member. That is the name of its file or container if this name identifies
/// the member, and otherwise its address. Fails if neither identifies the member.
///
/// Parts with one address are one member, as in rotated files. So are parts that follow each other under one
/// name, because a pod gets a new address when it restarts.
fn member_names(log: &Log, parts: &[Part]) -> Result<Vec<String>, ImportError> {
    let writer_names = log.writer_names();
    let has_one_file = (log.writers.windows(2)).all(|pair| pair[0].file.name == pair[1].file.name);
    let (mut latest, mut shared) = (BTreeMap::<_, &Part>::new(), BTreeSet::new());
    for part in parts {
        let name = &writer_names[part.writer];
        if let Some(before) = latest.insert(name, part)
            && part.from_us < before.until_us + SECOND_US
            && (part.address != before.address || part.from_us < before.until_us)
        {
            shared.insert(name);
        }
    }
    let mut by_address = BTreeMap::new();
    let mut name = |part: &Part| {
        let (writer, name) = (&log.writers[part.writer], &writer_names[part.writer]);
        let is_own = !shared.contains(name);
        let is_distinctive = writer.source.is_some() || !has_one_file;
        match part.address.clone().filter(|address| is_specific(address)) {
            Some(address) => {
                let name = if is_own && is_distinctive {
                    name
                } else {
                    &address
                }
                .clone();
                Ok(by_address.entry(address).or_insert(name).clone())
            }
            None if is_own => Ok(name.clone()),
            None => Err(writer.file.error(UNNAMED)),
        }
    };
    parts.iter().map(&mut name).collect()
}

const UNNAMED: &str = "the lines of several members are mixed, and don't name their member; give \
                       one file for each member, or keep the prefixes of `docker compose logs` or \
                       `kubectl logs --prefix`";

/// Finds the starts of members: “initial configuration” followed by “entering follower state”. The first line
/// alone is also written when a program only looks up the configuration.
fn find_starts(log: &mut Log) -> Result<(), ImportError> {
    // For each log source: the times of the “initial configuration” lines that no “entering follower state”
    // has followed yet, and the time of the latest start.
    let mut pending = vec![Vec::new(); log.writers.len()];
    let mut started = vec![None; log.writers.len()];
    for line in &mut log.lines {
        let Some(statement) = &mut line.statement else {
            continue;
        };
        let pending = &mut pending[line.writer];
        if statement.event == Event::Starts {
            statement.event = Event::Other;
            pending.push(line.at_us);
        } else if statement.event == Event::Becomes(Role::Follower)
            && pending
                .pop()
                .is_some_and(|at_us| line.at_us <= at_us + 5 * SECOND_US)
        {
            statement.event = Event::Starts;
            let before_us = started[line.writer].replace(line.at_us);
            let is_simultaneous = before_us.is_some_and(|us| line.at_us < us + SECOND_US);
            if is_simultaneous && !line.text.contains("Node at ") {
                return Err(log.writers[line.writer].file.error(UNNAMED));
            }
        } else if statement.author.is_some()
            && statement.event != Event::Other
            && !line.text.contains("Node at ")
        {
            pending.clear();
        }
    }
    Ok(())
}

/// Gives each leader the term of its campaign, and counts “election won” and “entering leader state” as one
/// win.
fn find_terms(log: &mut Log) {
    let mut latest: BTreeMap<_, (Event, Option<u64>)> = BTreeMap::new();
    for statement in log
        .lines
        .iter_mut()
        .filter_map(|line| line.statement.as_deref_mut())
    {
        if statement.author.is_none() {
            statement.event = Event::Other;
        }
        if statement.event == Event::Other {
            continue;
        }
        let member = (statement.group.clone(), statement.author.clone());
        let before = latest.insert(member, (statement.event, statement.term));
        match (before, statement.event) {
            (Some((Event::Becomes(Role::Candidate), term)), Event::Becomes(Role::Leader)) => {
                statement.term = statement.term.or(term);
            }
            (Some((Event::Becomes(Role::Leader), _)), Event::Becomes(Role::Leader))
                if statement.term.is_none() =>
            {
                statement.event = Event::Other;
            }
            _ => {}
        }
    }
}
