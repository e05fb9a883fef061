//! Reads the RPCs of the paper's Figure 2. Verdicts depend on them, so an RPC with any unusual form is
//! classified as unclear instead of guessed at.

use serde_json::Value as Json;

use super::fields::{BYTES, COMMAND_WORDS, Field, Fields, OMITTED, only};
use crate::data::command::is_command;
use crate::data::keys::EntryId;

/// A field with one of these words in its name may turn a request for a vote into a pre-vote.
const PRE_VOTE_WORDS: [&str; 6] = ["pre", "type", "kind", "phase", "mode", "stage"];

/// The meaning of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Request {
    Vote(Vote),
    Append(Append),
    Snapshot(Snapshot),
    /// The RPC seems to be a vote request, but has no term.
    UnclearVote,
    /// The RPC seems to carry log entries, but lacks this field of Figure 2, or may be a reply.
    UnclearAppend(Option<&'static str>),
    Other,
}

/// A `RequestVote`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Vote {
    pub(super) term: i64,
    /// The term and the index of the candidate's last entry.
    pub(super) log_end: Option<EntryId<i64>>,
    /// False if the request may be a pre-vote.
    pub(super) is_binding: bool,
}

/// An `AppendEntries`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Append {
    pub(super) sent_us: u64,
    pub(super) term: i64,
    pub(super) previous: i64,
    pub(super) previous_term: Option<i64>,
    /// The index of the last entry, or `previous` if there is none.
    pub(super) end: i64,
    pub(super) commit: Option<i64>,
    /// The entries. The middle of a long list is omitted.
    pub(super) entries: Vec<Entry>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Entry {
    pub(super) index: i64,
    pub(super) term: i64,
    pub(super) command: Option<i64>,
}

/// An `InstallSnapshot`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Snapshot {
    pub(super) term: Option<i64>,
    /// The last index that the snapshot covers.
    pub(super) end: Option<i64>,
    pub(super) end_term: Option<i64>,
    /// True if its data has no bytes.
    pub(super) is_empty: bool,
}

impl Append {
    /// Returns the entries of the leader's log that the RPC shows, beginning with the previous one.
    pub(super) fn ids(&self) -> impl Iterator<Item = EntryId<i64>> {
        let previous = self.previous_term.map(|term| EntryId {
            term,
            index: self.previous,
        });
        previous.into_iter().chain(
            self.entries
                .iter()
                .map(|&Entry { term, index, .. }| EntryId { term, index }),
        )
    }
}

impl Request {
    pub(super) fn read(method: &str, args: &Json, sent_us: u64) -> Self {
        let (method, fields) = (method.to_ascii_lowercase(), Fields::of(args));
        if method.contains("vote") || method.contains("elect") {
            return vote(&fields, &method).map_or(Self::UnclearVote, Self::Vote);
        }
        if method.contains("snap") {
            return Self::Snapshot(Snapshot {
                term: fields.term(),
                end: fields.index_named("last").or(fields.index_named("snap")),
                end_term: fields.term_named("last").or(fields.term_named("snap")),
                is_empty: fields.iter().any(|field| field.value[BYTES] == 0),
            });
        }
        match append(&fields, sent_us) {
            Ok(append) if !may_be_reply(&fields, &method) => Self::Append(append),
            unclear if has_items(args) => Self::UnclearAppend(unclear.err()),
            _ => Self::Other,
        }
    }
}

/// True if a request may really be a reply. Some solutions send each message one way, all in the same struct.
fn may_be_reply(fields: &Fields, method: &str) -> bool {
    ["resp", "reply", "result", "ack"]
        .iter()
        .any(|word| method.contains(word))
        || fields
            .iter()
            .any(|field| field.mentions(&["succ", "reject", "type", "kind"]))
}

fn vote(fields: &Fields, method: &str) -> Option<Vote> {
    let entry = |word| fields.term_named(word).zip(fields.index_named(word));
    let last = entry("last").or_else(|| {
        entry("prev").filter(|_| !fields.iter().any(|field| field.mentions(&["prevote"])))
    });
    // `PrevLogIndex` and `PreLogTerm` describe the candidate's log, whereas `PreVoteTerm` does not.
    let is_position = |field: &Field| {
        ["index", "idx", "term"]
            .iter()
            .any(|end| field.name.ends_with(end))
            && field.mentions(&["log", "prev"])
            && !field.mentions(&["prevote"])
    };
    let is_flag = |field: &Field| {
        field.value.is_boolean() || field.mentions(&PRE_VOTE_WORDS) && !is_position(field)
    };
    Some(Vote {
        term: fields.term()?,
        log_end: last.map(|(term, index)| EntryId { term, index }),
        is_binding: method.contains("requestvote")
            && !method.contains("pre")
            && !fields.iter().any(is_flag),
    })
}

/// Reads an `AppendEntries`, or returns the name of the field that it lacks.
fn append(fields: &Fields, sent_us: u64) -> Result<Append, &'static str> {
    let (previous, previous_term) = if let Some(index) = fields.index_named("pre") {
        (index, fields.term_named("pre"))
    } else {
        // If this is another entry, the first applied command has another index, which switches the checks off.
        let entry = fields.paired_entry().ok_or("PrevLogIndex")?;
        (entry.index, Some(entry.term))
    };
    let list = only(fields.iter().filter_map(|field| field.value.as_array())).ok_or("Entries")?;
    let (mut end, mut entries) = (previous, Vec::new());
    for item in list {
        if let Some(skipped) = item.get(OMITTED) {
            let count = skipped.as_u64().and_then(|count| u32::try_from(count).ok());
            end += i64::from(count.ok_or("Entries")?);
            continue;
        }
        let fields = Fields::of(item);
        let numbers = fields.iter().filter_map(|field| field.value.as_i64());
        end += 1;
        entries.push(Entry {
            index: end,
            term: entry_term(&fields).ok_or("Entries[i].Term")?,
            command: only(numbers.filter(|&number| is_command(number))),
        });
    }
    Ok(Append {
        sent_us,
        term: fields.term().ok_or("Term")?,
        previous,
        previous_term,
        end,
        commit: fields.number(|field| field.name.contains("commit")),
        entries,
    })
}

/// Returns the term of an entry. Every entry has one, so the only number beside its command and its index is the term.
fn entry_term(entry: &Fields) -> Option<i64> {
    // Some solutions use `ApplyMsg` as their entry, which also has a `SnapshotTerm`.
    let named = entry.number(|field| field.name.contains("term") && !field.mentions(&["snap"]));
    named.or_else(|| {
        entry.iter().find(|field| field.mentions(&COMMAND_WORDS))?;
        entry.number(|field| !field.mentions(&COMMAND_WORDS) && !field.mentions(&["index", "idx"]))
    })
}

/// True if a value has a list with items, or a client's command, anywhere inside.
fn has_items(json: &Json) -> bool {
    match json {
        Json::Array(items) => !items.is_empty(),
        Json::Object(fields) if !fields.contains_key(BYTES) => fields.values().any(has_items),
        other => other.as_i64().is_some_and(is_command),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_previous_index_does_not_make_a_pre_vote() {
        let read = |args| vote(&Fields::of(&args), "requestvote").unwrap();
        let plain = read(json!({ "Term": 3, "PrevLogIndex": 7, "PrevLogTerm": 2 }));
        assert!(plain.is_binding);
        assert_eq!(plain.log_end, Some(EntryId { term: 2, index: 7 }));
        for flag in ["PreVote", "PreVoteTerm", "IsPre", "Phase"] {
            assert!(!read(json!({ "Term": 3, flag: 1 })).is_binding, "{flag}");
        }
    }

    #[test]
    fn an_index_with_a_term_of_the_same_name_precedes_the_entries() {
        let read = |mut args: Json| {
            (args["Term"], args["Entries"]) = (json!(3), json!([]));
            append(&Fields::of(&args), 0).map(|read| (read.previous, read.previous_term))
        };
        for args in [
            json!({ "IndexBefore": 7, "TermBefore": 2, "CommitIndex": 5, "CommitTerm": 1 }),
            json!({ "LastLogIdx": 7, "LastLogTerm": 2 }),
            json!({ "Base": { "Index": 7, "Term": 2 } }),
        ] {
            assert_eq!(read(args), Ok((7, Some(2))));
        }
        for args in [
            json!({ "Index": 7 }),
            json!({ "LeaderIndex": 1, "LeaderTerm": 3 }),
            json!({ "BaseIndex": 7, "TopTerm": 2 }),
            json!({ "BaseIndex": 7, "BaseTerm": 2, "TopIndex": 9, "TopTerm": 3 }),
            json!({ "After": 7, "SnapshotIndex": 5, "SnapshotTerm": 1 }),
        ] {
            assert_eq!(read(args), Err("PrevLogIndex"));
        }
    }

    #[test]
    fn the_only_number_beside_a_command_and_its_index_is_the_term() {
        let read = |entry| {
            let args = json!({ "Term": 3, "PrevLogIndex": 7, "Entries": [entry] });
            append(&Fields::of(&args), 0).map(|read| read.entries[0].term)
        };
        assert_eq!(read(json!({ "Epoch": 2, "Index": 8, "Cmd": 1 })), Ok(2));
        for entry in [
            json!({ "Epoch": 2, "Client": 4, "Command": 1 }),
            json!({ "Index": 8, "Command": 1 }),
            json!({ "Op": 1 }),
        ] {
            assert_eq!(read(entry), Err("Entries[i].Term"));
        }
    }

    #[test]
    fn omitted_entries_count_for_the_later_indices() {
        let entries = json!([{ "Term": 1 }, { "omitted": 5 }, { "Term": 2 }]);
        let args = json!({ "Term": 2, "PrevLogIndex": 10, "Entries": entries });
        let read = append(&Fields::of(&args), 0).unwrap();
        assert_eq!((read.end, read.entries[1].index), (17, 17));
    }
}
