//! Reads whether a reply says yes.
//!
//! A lone boolean with a name such as `Success` is taken at its word. Any other result (`Ok`, `Rejected`, an enum,
//! several booleans) is learned from the run: the replies on which an election or a commit rests must say yes.

use std::collections::BTreeMap;

use serde_json::Value as Json;

use super::fields::{Field, Fields, only};

const YES_WORDS: [&str; 3] = ["grant", "succ", "accept"];
/// In a reply without a boolean, a field with one of these words holds the result.
const RESULT_WORDS: [&str; 5] = ["err", "stat", "result", "code", "outcome"];
/// A result with more values than this is not an enum.
const VALUES_MAX: usize = 32;

/// The meaning of a reply. A rule must hold however an unknown reply was meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meaning {
    Yes,
    No,
    Unknown,
}

/// The parsed reply to an RPC.
#[derive(Clone, Copy, Debug)]
pub(super) struct Answer {
    pub(super) meaning: Meaning,
    /// True if the reply names a conflicting entry. In some solutions, a yes with a conflict means no.
    pub(super) has_conflict: bool,
    pub(super) term: Option<i64>,
}

/// The facts that a run has shown about the replies to one kind of RPC.
#[derive(Debug, Default)]
pub(super) struct Replies {
    /// The result that means yes, once the run has shown it.
    yes: Option<String>,
    /// The results that replies within their request's term have had, each with the highest `mark` among them.
    results: BTreeMap<String, i64>,
    /// True if the replies have a boolean with a name such as `Success`.
    is_named: bool,
}

impl Replies {
    /// Reads the reply to a request of this term, or returns `None` if no field of it can be a result. `mark` is
    /// what a yes would support: the term of an election, or the last index of an `AppendEntries`.
    pub(super) fn read(&mut self, reply: &Fields, request_term: i64, mark: i64) -> Option<Answer> {
        let mut fields: Vec<&Field> = reply
            .iter()
            .filter(|field| field.value.is_boolean())
            .collect();
        let is_lone_boolean = fields.len() == 1;
        let named = only(fields.iter().filter(|field| says_yes(field)))
            .map(|field| field.value == &Json::Bool(true));
        if named.is_none() {
            let is_result = |field: &&Field| field.mentions(&RESULT_WORDS) || says_yes(field);
            let is_enum = |field: &&Field| {
                !field.value.is_boolean() && !field.mentions(&["term", "index", "idx"])
            };
            fields.extend(reply.iter().filter(is_result).filter(is_enum));
        }
        if fields.is_empty() {
            return None;
        }
        let values: Vec<String> = fields.iter().map(|field| field.value.to_string()).collect();
        let (result, term) = (values.join(" "), reply.term());
        self.is_named |= named.is_some();
        let meaning = match (named, &self.yes) {
            (Some(false), _) => Meaning::No,
            (Some(true), _) if is_lone_boolean => {
                self.yes = Some(result.clone());
                Meaning::Yes
            }
            (None, _) if term > Some(request_term) => Meaning::No,
            (_, Some(yes)) if *yes == result => Meaning::Yes,
            (None, Some(_)) if is_lone_boolean && fields.len() == 1 => Meaning::No,
            _ => Meaning::Unknown,
        };
        if term <= Some(request_term) && named != Some(false) && self.results.len() < VALUES_MAX {
            let highest = self.results.entry(result).or_insert(mark);
            *highest = mark.max(*highest);
        }
        let has_conflict = reply.iter().any(names_conflict);
        Some(Answer {
            meaning,
            has_conflict,
            term,
        })
    }

    /// Records that a term was won, or an index committed. Some reply with at least this `mark` has then said yes,
    /// so if they all had the same result, that is the one.
    pub(super) fn confirm(&mut self, mark: i64) {
        if self.yes.is_none() && self.results.len() < VALUES_MAX {
            let results = self.results.iter().filter(|&(_, &highest)| highest >= mark);
            self.yes = only(results).map(|(result, _)| result.clone());
        }
    }

    /// True if a yes binds the peer that gave it. A field that never varies may only mean “received”.
    pub(super) fn is_binding(&self) -> bool {
        self.yes.is_some() && (self.is_named || self.results.len() > 1)
    }
}

/// True if a field is one of those for backing up quickly, such as `ConflictIndex` or `XLen`, and is set.
pub(super) fn names_conflict(field: &Field) -> bool {
    (field.mentions(&["conflict"]) || field.name.starts_with('x')) && field.value.as_i64() > Some(0)
}

fn says_yes(field: &Field) -> bool {
    let is_negated = field.name.starts_with("un") || field.name.contains("not");
    YES_WORDS.iter().any(|word| field.name.contains(word)) && !is_negated
}
