//! The log statements of etcd's Raft (`raft.go`, `node.go`) and of its port raft-rs (`src/raft.rs`).
//!
//! In etcd's Raft, and in raft-rs before 0.6, a statement begins with the id of its author. Since 0.6, raft-rs has
//! the id in the field `raft_id`.

use std::collections::BTreeMap;

use raftarium_judge::run::Role;

use super::lines::{self, Log};
use super::statement::{Ballot, Event, Statement, group_of};
use crate::fields::{Fields, items};
use crate::text::{number, start};

#[derive(Clone, Copy)]
enum Meaning {
    Is(Event),
    Requests,
    Grants,
    Rejects,
    Counts,
    /// The statement logs the arrival of a message with a higher term. The message's type may show that its
    /// sender leads.
    Hears,
}

use Meaning::{Counts, Grants, Hears, Is, Rejects, Requests};

/// The known log statements, as patterns for the text after the author's id, each with its meaning. `{peer}`,
/// `{term}` and `{type}` are captured, `{}` matches any one word, and `[]` any text in square brackets.
const FORMATS: [(&str, Meaning); 34] = [
    (
        "became follower at term {term}",
        Is(Event::Becomes(Role::Follower)),
    ),
    (
        "became pre-candidate at term {term}",
        Is(Event::Becomes(Role::PreCandidate)),
    ),
    (
        "became candidate at term {term}",
        Is(Event::Becomes(Role::Candidate)),
    ),
    (
        "became leader at term {term}",
        Is(Event::Becomes(Role::Leader)),
    ),
    (
        "elected leader {peer} at term {term}",
        Is(Event::NamesLeader),
    ),
    (
        "changed leader from {} to {peer} at term {term}",
        Is(Event::NamesLeader),
    ),
    ("lost leader {peer} at term {term}", Is(Event::LosesLeader)),
    ("[] sent vote request to {peer} at term {term}", Requests),
    ("[] sent {type} request to {peer} at term {term}", Requests),
    ("[] voted for {peer} [] at term {term}", Grants),
    ("[] cast vote for {peer} [] at term {term}", Grants),
    ("[] cast {type} for {peer} [] at term {term}", Grants),
    ("[] rejected vote from {peer} [] at term {term}", Rejects),
    ("[] rejected {type} from {peer} [] at term {term}", Rejects),
    ("received vote from {peer} at term {term}", Counts),
    ("received vote rejection from {peer} at term {term}", Counts),
    ("received {type} from {peer} at term {term}", Counts),
    (
        "received {type} rejection from {peer} at term {term}",
        Counts,
    ),
    (
        "[] received a {type} message with higher term from {peer} [term: {term}]",
        Hears,
    ),
    (
        "[] ignored a {} message with lower term from {peer}",
        Is(Event::Other),
    ),
    ("[] ignored {} from {peer}", Is(Event::Other)),
    ("is starting a new election", Is(Event::Other)),
    ("has received {} {} votes", Is(Event::Other)),
    ("[] has received {}", Is(Event::Other)),
    ("stepped down to follower", Is(Event::Other)),
    ("switched to configuration", Is(Event::Other)),
    ("no leader at term", Is(Event::Other)),
    // The `newRaft` line of raft-rs before 0.6. In etcd's Raft, the member's id comes after the word
    // `newRaft` instead.
    ("newRaft [peers: ", Is(Event::Starts)),
    // Since 0.6, raft-rs writes the details of the following statements in fields.
    ("newRaft", Is(Event::Starts)),
    ("broadcasting vote request", Requests),
    ("received votes response", Counts),
    ("received a message with higher term from {peer}", Hears),
    (
        "ignored a message with lower term from {peer}",
        Is(Event::Other),
    ),
    ("starting a new election", Is(Event::Other)),
];

/// The number of bytes at the start of a line that are searched for the beginning of a log statement.
const HEAD_BYTES: usize = 400;

/// True if a file has log statements of etcd's Raft or raft-rs. Students also write “2 became leader at term
/// 3”, so if the member ids are short, the file must also contain a word typical of these libraries, such as
/// `MsgVote`.
pub(super) fn is_in(text: &str) -> bool {
    let signs = [
        "MsgVote",
        "MsgPreVote",
        "MsgRequest",
        "raft.node: ",
        "newRaft",
        "raft_id",
        "[region ",
    ];
    let mut candidates = text
        .lines()
        .filter(|line| line.contains(" at term "))
        .peekable();
    let has_sign = candidates.peek().is_some() && signs.iter().any(|sign| text.contains(sign));
    candidates
        .filter_map(|line| parse(&lines::plain(line))?.author)
        .any(|id| has_sign || is_unique(&id))
}

/// True if a member id is longer than 8 characters. Such an id is a hash or an address, so it does not occur
/// in two Raft groups.
pub(super) fn is_unique(id: &str) -> bool {
    id.len() > 8
}

pub(super) fn parse(line: &str) -> Option<Statement> {
    let fields = line.contains("raft_id").then(|| Fields::of(line));
    let own_id = fields.as_ref().and_then(|fields| fields.word("raft_id"));
    let Match {
        author,
        meaning,
        mut captures,
    } = find_format(line, own_id.filter(|id| is_id(id)))?;
    let mut peers = Vec::from_iter(captures.peer);
    if let Some(fields) = &fields {
        captures.kind = captures.kind.or_else(|| message_type(line));
        let term = || fields.number("message_term").or(fields.number("term"));
        captures.term = captures.term.or_else(term);
        if peers.is_empty() {
            peers.extend(fields.word("from"));
            peers.extend(items(fields.word("to").unwrap_or_default()));
        }
    } else if matches!(meaning, Is(Event::Starts)) {
        captures.term = line
            .split_once(" term: ")
            .and_then(|(_, rest)| Some(number(rest)?.value));
    }
    // If the statement names no message type, assume a real vote. Before pre-votes existed, the statements
    // did not name the type.
    let ballot = Ballot::of(captures.kind.unwrap_or("MsgVote"));
    let answers = |is_granted| ballot.map(|ballot| Event::Answers { ballot, is_granted });
    let event = match meaning {
        Is(event) => Some(event),
        Requests => ballot.map(Event::Requests),
        Grants => answers(true),
        Rejects => answers(false),
        Counts => ballot.map(Event::Counts),
        Hears => matches!(
            captures.kind,
            Some("MsgApp" | "MsgAppend" | "MsgHeartbeat" | "MsgSnap" | "MsgSnapshot")
        )
        .then_some(Event::NamesLeader),
    };
    peers.retain(|id| is_id(id) && *id != "0");
    Some(Statement {
        author: Some(author.into()),
        group: group_of(line),
        event: event.unwrap_or(Event::Other),
        term: captures.term,
        peers: peers.into_iter().map(String::from).collect(),
    })
}

/// A known statement pattern that was found in a line.
struct Match<'a> {
    /// The id of the member that wrote the line.
    author: &'a str,
    meaning: Meaning,
    captures: Captures<'a>,
}

/// Finds the first known statement pattern in a line.
fn find_format<'a>(line: &'a str, own_id: Option<&'a str>) -> Option<Match<'a>> {
    if let Some((_, rest)) = line.split_once("newRaft ")
        && let Some((id, details)) = rest.split_once(' ')
        && is_id(id)
        && details.contains("[peers: ")
    {
        return Some(Match {
            author: id,
            meaning: Is(Event::Starts),
            captures: Captures::default(),
        });
    }
    let separators = start(line, HEAD_BYTES).match_indices([' ', '"', '[']);
    let mut beginnings = [0].into_iter().chain(separators.map(|(at, _)| at + 1));
    beginnings.find_map(|at| {
        let author = own_id.or_else(|| id_at_end(line[..at].strip_suffix(' ')?))?;
        FORMATS.iter().find_map(|&(format, meaning)| {
            Some(Match {
                author,
                meaning,
                captures: captures(format, &line[at..])?,
            })
        })
    })
}

fn id_at_end(text: &str) -> Option<&str> {
    let mut words = text.rsplit([' ', '\t', '"', '[', ']', '=']);
    words.next().filter(|word| is_id(word))
}

/// True if a word can be a member id. etcd writes ids in hexadecimal, and raft-rs in decimal.
fn is_id(word: &str) -> bool {
    (1..=20).contains(&word.len())
        && word
            .bytes()
            .all(|digit| matches!(digit, b'0'..=b'9' | b'a'..=b'f'))
}

/// Returns the first word of a line that begins with `Msg`. In raft-rs, that is the value of the field `type`
/// or `msg type`.
fn message_type(line: &str) -> Option<&str> {
    let mut words = line.split(|letter: char| !letter.is_ascii_alphabetic());
    words.find(|word| word.starts_with("Msg"))
}

#[derive(Default)]
struct Captures<'a> {
    peer: Option<&'a str>,
    term: Option<u64>,
    kind: Option<&'a str>,
}

/// Returns the captures if a text begins with this format.
fn captures<'a>(mut format: &str, mut text: &'a str) -> Option<Captures<'a>> {
    let mut found = Captures::default();
    while let Some(&expected) = format.as_bytes().first() {
        if let Some(rest) = format.strip_prefix("[]") {
            let inside = text.strip_prefix('[')?;
            let length = start(inside, HEAD_BYTES).find(']')?;
            (format, text) = (rest, &inside[length + 1..]);
        } else if expected == b'{' {
            let (name, rest) = format[1..].split_once('}')?;
            let length = text.bytes().take_while(u8::is_ascii_alphanumeric).count();
            let word = Some(&text[..length]).filter(|word| !word.is_empty())?;
            match name {
                "peer" => found.peer = Some(Some(word).filter(|word| is_id(word))?),
                "term" => found.term = Some(word.parse().ok()?),
                "type" => found.kind = Some(word),
                _ => {}
            }
            (format, text) = (rest, &text[length..]);
        } else {
            (format, text) = (&format[1..], text.strip_prefix(char::from(expected))?);
        }
    }
    Some(found)
}

/// Marks the “became follower” statement just before a member's `newRaft` statement as the member's start,
/// instead of `newRaft` itself. Otherwise it would look as if a leader had stepped down.
pub(super) fn find_starts(log: &mut Log) {
    let mut previous: BTreeMap<_, &mut Statement> = BTreeMap::new();
    for line in &mut log.lines {
        let Some(statement) = line.statement.as_deref_mut() else {
            continue;
        };
        let member = (
            line.writer,
            statement.group.clone(),
            statement.author.clone(),
        );
        if statement.event == Event::Starts
            && let Some(before) = previous.get_mut(&member)
            && (before.event, before.term) == (Event::Becomes(Role::Follower), statement.term)
        {
            (before.event, statement.event) = (Event::Starts, Event::Other);
        }
        previous.insert(member, statement);
    }
}
