//! Recognises Raft's messages by their types and fields, which every author names differently.

use serde_json::{Map, Value as Json};

use super::names::{Call, Name};
use crate::checks::fields::{self, Fields, bare};

const TERMS: &str = "term currentterm currterm curterm leaderterm candidateterm termnumber termnum termid myterm senderterm electionterm newterm";
/// The names of fields that may hold the real message type, if the outer type is only `raft` or `rpc`.
const TYPES: &str = "type kind method rpc msgtype messagetype rpctype subtype";
/// The fields that say yes or no, with a boolean or a number.
const ANSWERS: &str = "success successful succeeded granted votegranted grant grantvote accepted";
/// The fields that say yes or no only if they hold a boolean.
const BOOLEAN_ANSWERS: &str =
    "vote voted ok accept result response reply answer value status approved agree ack r";
const REFUSALS: &str = "reject rejected denied";
const ENTRIES: &str = "entries entry logentries suffix";
/// The fields that Maelstrom and the networks course put into messages of every kind.
const ENVELOPE: &str = "src dest dst leader body type id msgid inreplyto mid";

/// The part that a message plays in Raft.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum RpcKind {
    /// A request for a vote or a pre-vote.
    VoteRequest,
    /// The reply to a request for a vote or a pre-vote.
    VoteReply,
    /// Entries, a heartbeat or a snapshot from a leader.
    Append,
    /// The reply to entries, a heartbeat or a snapshot.
    AppendReply,
    /// Any other message, or one that is unclear.
    #[default]
    Other,
}

/// The meaning of one message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rpc {
    /// The part that the message plays.
    pub kind: RpcKind,
    /// The sender's term. A pre-vote has none, because it names a term that has not begun (thesis §9.6).
    pub term: Option<u64>,
    /// The answer of a reply, if it is clear: true for a granted vote, accepted entries, or a bare `ok`.
    pub accepted: Option<bool>,
    /// True for a pre-vote and its reply.
    pub is_pre_vote: bool,
}

/// Classifies a message between replicas by its type and its text, in time that is linear in the text.
///
/// The text is the whole message or only its body, in JSON or EDN, and may be cut short.
pub fn classify(kind: &str, text: &str) -> Rpc {
    Body::of(text).classify(kind)
}

/// Returns the whole numbers of a message with their fields' names, without those of its log entries. A reply has none.
pub(crate) fn numbers(text: &str) -> impl Iterator<Item = (String, u64)> {
    let body = Body::of(text);
    let is_reply = body
        .values("inreplyto")
        .any(|id| whole_number(id) > Some(0));
    let is_nested = |field: &Field| is_position(&field.letters) && matches!(field.value, "{" | "[");
    let mut nested = Vec::new();
    if body.0.iter().any(is_nested) {
        add_positions(&serde_json::from_str(text).unwrap_or_default(), &mut nested);
    }
    let plain = body
        .0
        .into_iter()
        .filter_map(|field| Some((field.letters, whole_number(field.value)?)));
    plain.chain(nested).filter(move |_| !is_reply)
}

/// Adds the numbers of each position in the log that is a map or a list, such as `"prev": [7, 2]`.
fn add_positions(json: &Json, numbers: &mut Vec<(String, u64)>) {
    for (name, value) in json.as_object().into_iter().flatten() {
        if !is_position(&name.to_lowercase()) {
            add_positions(value, numbers);
            continue;
        }
        let named = value.as_object().into_iter().flat_map(Map::values);
        let parts = named.chain(value.as_array().into_iter().flatten());
        for (place, part) in parts.enumerate() {
            numbers.extend(crate::whole_number(part).map(|it| (format!("{name}.{place}"), it)));
        }
    }
}

/// The fields of a message, outermost first, without those of its log entries.
pub(super) struct Body<'a>(Vec<Field<'a>>);

struct Field<'a> {
    depth: usize,
    /// The name as it is written.
    name: &'a str,
    /// The letters of the name, in lowercase.
    letters: String,
    /// The value, or only the opening bracket of a map or a list.
    value: &'a str,
}

impl<'a> Body<'a> {
    pub(super) fn of(text: &'a str) -> Self {
        let (mut fields, mut skipped_below) = (Vec::new(), usize::MAX);
        for fields::Field { depth, name, value } in Fields::of(text).all() {
            if depth > skipped_below {
                continue;
            }
            let letters = name.chars().filter(char::is_ascii_alphabetic);
            let letters: String = letters.map(|letter| letter.to_ascii_lowercase()).collect();
            // An entry or a position in the log has a term too, which is not the sender's.
            let is_log = matches!(value, "[" | "(")
                || is_among(&letters, ENTRIES)
                || is_among(&letters, "log logs op command")
                || is_position(&letters);
            skipped_below = if is_log { depth } else { usize::MAX };
            fields.push(Field {
                depth,
                name,
                letters,
                value: bare(value),
            });
        }
        fields.sort_by_key(|field| field.depth);
        Self(fields)
    }

    /// Returns the `leader` of a message in the networks course's protocol.
    pub(super) fn leader(&self) -> Option<&'a str> {
        let outer = |name| {
            let mut fields = self.0.iter();
            fields.find(|field| field.depth == 1 && field.name == name)
        };
        outer("dst").and(outer("leader")).map(|field| field.value)
    }

    pub(super) fn classify(&self, kind: &str) -> Rpc {
        let name = self.name(kind);
        let answer = self.answer();
        let kind = self.kind(&name, answer);
        let is_pre_vote = name.is_pre_vote()
            || self
                .values("prevote isprevote")
                .any(|value| boolean(value) == Some(true))
            || self
                .values("purpose")
                .any(|value| Name::of(value).is_pre_vote());
        let is_reply = !matches!(kind, RpcKind::VoteRequest | RpcKind::Append);
        let term = self.values(TERMS).next().and_then(whole_number);
        Rpc {
            kind,
            term: term.filter(|_| !is_pre_vote),
            accepted: is_reply
                .then(|| answer.or_else(|| self.unspoken_answer(&name)))
                .flatten(),
            is_pre_vote,
        }
    }

    /// Returns the first name in the message that refers to a vote or an append. Tries the message's type,
    /// then inner type fields, then the keys of nested maps. Falls back to the message's type.
    fn name(&self, kind: &str) -> Name {
        let maps = self.0.iter().filter(|field| field.value == "{");
        let inner = self.values(TYPES).chain(maps.map(|field| field.name));
        let mut names = [kind].into_iter().chain(inner).map(Name::of);
        let found = names.find(|name| name.call().is_some());
        found.unwrap_or_else(|| Name::of(kind))
    }

    fn kind(&self, name: &Name, answer: Option<bool>) -> RpcKind {
        let has_prefix = |prefixes: &[&str]| {
            let mut names = self.0.iter().map(|field| &field.letters);
            names.any(|name| prefixes.iter().any(|prefix| name.starts_with(prefix)))
        };
        let has_entries = self.has(ENTRIES);
        let has_last_log = has_prefix(&["last", "loglen", "logterm"]);
        // The name alone does not identify a reply: some programs reply with the type of the request, and
        // others put every field into every message.
        let is_reply = name.is_reply()
            // Go writes 0 for a field that was not set.
            || self.values("inreplyto").any(|id| whole_number(id).is_some_and(|id| id > 0))
            || answer == Some(true)
            || answer.is_some() && !has_entries && !self.has("prevlogterm lastlogterm");
        let appends = has_entries && has_prefix(&["leadercommit", "commit", "prevlog", "previ"]);
        let campaigns = self.has("candidateid candidate") && has_last_log;
        match name.call() {
            Some(Call::Vote) if is_reply => RpcKind::VoteReply,
            Some(Call::Vote) if name.is_request() || has_last_log => RpcKind::VoteRequest,
            // A bare `vote` is the request in some programs, and the reply in most.
            Some(Call::Vote) if self.names("candidateid candidate", "src") => RpcKind::VoteRequest,
            Some(Call::Vote) if name.is_known() => RpcKind::VoteReply,
            Some(Call::Append) if is_reply => RpcKind::AppendReply,
            Some(Call::Append) if name.is_known() || appends => RpcKind::Append,
            None if is_reply && self.has("votegranted") != self.has("success") => {
                if self.has("success") {
                    RpcKind::AppendReply
                } else {
                    RpcKind::VoteReply
                }
            }
            None if !is_reply && appends && !campaigns => RpcKind::Append,
            None if !is_reply && campaigns && !appends => RpcKind::VoteRequest,
            _ => RpcKind::Other,
        }
    }

    /// Returns true if the message's fields grant or accept, false if they refuse, and `None` if no field
    /// says. With several such fields, one that is true decides, because unused fields default to false.
    fn answer(&self) -> Option<bool> {
        let numbers = self
            .values(ANSWERS)
            .filter_map(whole_number)
            .map(|flag| flag > 0);
        let answers = self.values(ANSWERS).chain(self.values(BOOLEAN_ANSWERS));
        let refusals = self.values(REFUSALS).filter_map(boolean).map(|no| !no);
        let all = answers.filter_map(boolean).chain(numbers);
        all.max().or(refusals.min())
    }

    /// Infers whether a reply accepts when it has no yes-or-no field: from the candidate that it voted for,
    /// or else from the name of its type.
    fn unspoken_answer(&self, name: &Name) -> Option<bool> {
        if self.has("votedfor votefor") && self.has("dest dst") {
            return Some(self.names("votedfor votefor", "dest dst"));
        }
        // Maelstrom's replies end in `_ok` whatever they say, so an unknown field may hold a refusal.
        let is_plain =
            |field: &Field| is_among(&field.letters, ENVELOPE) || is_among(&field.letters, TERMS);
        name.answer()
            .filter(|&is_yes| !is_yes || self.0.iter().all(is_plain))
    }

    /// True if a field with one of the names in `first` has the same value as a field with one of the names
    /// in `second`. The names are separated by spaces.
    fn names(&self, first: &str, second: &str) -> bool {
        let value = self.values(first).next();
        value.is_some() && value == self.values(second).next()
    }

    fn has(&self, names: &str) -> bool {
        self.values(names).next().is_some()
    }

    fn values(&self, names: &str) -> impl Iterator<Item = &'a str> {
        let found = self
            .0
            .iter()
            .filter(|field| is_among(&field.letters, names));
        found.map(|field| field.value)
    }
}

/// True if a list of names, separated by spaces, has this one.
fn is_among(name: &str, names: &str) -> bool {
    names.split(' ').any(|other| other == name)
}

fn is_position(name: &str) -> bool {
    name.starts_with("last") || name.starts_with("prev") && !name.starts_with("prevote")
}

fn boolean(value: &str) -> Option<bool> {
    let is = |words: [&str; 2]| words.iter().any(|word| value.eq_ignore_ascii_case(word));
    (is(["true", "yes"]) || is(["false", "no"])).then(|| is(["true", "yes"]))
}

/// Parses a whole number. Accepts `3.0` too, because some languages have only floating-point numbers.
fn whole_number(value: &str) -> Option<u64> {
    value.strip_suffix(".0").unwrap_or(value).parse().ok()
}
