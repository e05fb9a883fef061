//! Parses the line in which a replica reports its state.

use raftarium_raft::NUMBER_MAX;
use serde_json::{Deserializer, Map, Value as Json};

use super::snapshots::Snapshot;
use crate::data::run::{Entry, LogChange, Role};
use crate::{LINE_BYTES_MAX, cut, whole_number};

const COMMAND_BYTES_MAX: usize = 120;

/// The fields of one state report. An absent `term`, `role`, `vote`, `commit` or `log` is unchanged, except
/// that a new term clears the vote and ends a leader's role.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct StateUpdate {
    pub(super) term: Option<u64>,
    pub(super) role: Option<Role>,
    #[expect(
        clippy::option_option,
        reason = "a reported null vote differs from an unreported vote"
    )]
    pub(super) vote: Option<Option<usize>>,
    pub(super) commit: Option<u64>,
    pub(super) log: Option<LogChange>,
    pub(super) snapshot: Option<Snapshot>,
    /// A leader's `nextIndex` for each follower that it names.
    pub(super) next: Vec<PeerIndex>,
    /// A leader's `matchIndex` for each follower that it names.
    pub(super) matched: Vec<PeerIndex>,
}

/// A leader's `nextIndex` or `matchIndex` for one replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct PeerIndex {
    pub(super) node: usize,
    pub(super) index: u64,
}

/// Parses a line of standard error. Returns `None` if it is an ordinary log line. A logger's prefix may
/// precede the report.
///
/// # Errors
/// Returns a message that says what is malformed.
pub(crate) fn read(line: &str, names: &[String]) -> Result<Option<StateUpdate>, String> {
    let is_ours = |&at: &usize| line[at + 1..].trim_start().starts_with("\"raft\"");
    let Some(at) = line.find('{').filter(is_ours) else {
        return Ok(None);
    };
    let json: Json = match Deserializer::from_str(&line[at..]).into_iter().next() {
        Some(Ok(json)) => json,
        _ if line.len() >= LINE_BYTES_MAX => {
            return Err(
                "the line is longer than 4 MiB; report only the end of the log, with \"from\""
                    .into(),
            );
        }
        _ if at == 0 => return Err("the line is not JSON".into()),
        _ => return Ok(None),
    };
    let Some(fields) = json["raft"].as_object() else {
        return Ok(None);
    };
    let update = StateUpdate {
        term: number(fields, "term")?,
        role: field(fields, "role").map(role).transpose()?,
        vote: field(fields, "vote")
            .map(|it| vote(it, names))
            .transpose()?,
        commit: number(fields, "commit")?,
        log: log(fields)?,
        snapshot: snapshot(fields)?,
        next: indices(fields, "next", names),
        matched: indices(fields, "match", names),
    };
    Ok(Some(update).filter(|update| *update != StateUpdate::default()))
}

/// Returns a field, ignoring the case of its name, because Go capitalises field names.
fn field<'a>(fields: &'a Map<String, Json>, name: &str) -> Option<&'a Json> {
    let found = fields
        .iter()
        .find(|(key, _)| key.eq_ignore_ascii_case(name));
    found.map(|(_, value)| value)
}

fn number(fields: &Map<String, Json>, name: &str) -> Result<Option<u64>, String> {
    let wrong = || format!("\"{name}\" must be a whole number, 0 or more; entries count from 1");
    let number = |json| {
        whole_number(json)
            .filter(|&it| it <= NUMBER_MAX)
            .ok_or_else(wrong)
    };
    field(fields, name)
        .filter(|it| !it.is_null())
        .map(number)
        .transpose()
}

/// Reads an index for each replica, from an object by name or from a list in the order of `node_ids`. Anything else
/// is ignored, because a program may use these two field names for its own purposes.
fn indices(fields: &Map<String, Json>, name: &str, names: &[String]) -> Vec<PeerIndex> {
    let Some(json) = field(fields, name) else {
        return Vec::new();
    };
    let is_full_list = json
        .as_array()
        .is_some_and(|list| list.len() == names.len());
    let index = |(node, name): (usize, &String)| {
        let index = whole_number(if is_full_list {
            &json[node]
        } else {
            &json[name]
        })?;
        (index <= NUMBER_MAX).then_some(PeerIndex { node, index })
    };
    names.iter().enumerate().filter_map(index).collect()
}

fn role(json: &Json) -> Result<Role, String> {
    let name = json
        .as_str()
        .unwrap_or_default()
        .to_ascii_lowercase()
        .replace(['_', '-', ' '], "");
    // etcd says `StateLeader`.
    Ok(match name.trim_start_matches("state") {
        "follower" => Role::Follower,
        "precandidate" => Role::PreCandidate,
        "candidate" => Role::Candidate,
        "leader" => Role::Leader,
        _ => {
            return Err(
                "\"role\" must be \"follower\", \"pre-candidate\", \"candidate\" or \"leader\""
                    .into(),
            );
        }
    })
}

fn vote(json: &Json, names: &[String]) -> Result<Option<usize>, String> {
    if json.is_null() || json == "" {
        return Ok(None);
    }
    let node = names.iter().position(|name| json == name);
    node.map(Some)
        .ok_or_else(|| format!("\"vote\" must be null or one of {}", names.join(", ")))
}

fn log(fields: &Map<String, Json>) -> Result<Option<LogChange>, String> {
    let entries = match field(fields, "log") {
        None => return Ok(None),
        // Go writes an empty list as `null`.
        Some(Json::Null) => &[][..],
        Some(Json::Array(entries)) => entries,
        Some(_) => return Err("\"log\" must be a list of entries".into()),
    };
    let snapshot = number(fields, "snapshot")?;
    let first = entries
        .first()
        .and_then(|it| whole_number(field(it.as_object()?, "index")?));
    let from = number(fields, "from")?.or(snapshot.map(|last| last + 1));
    let from = from.or(first.filter(|&it| it <= NUMBER_MAX)).unwrap_or(1);
    // Many implementations keep a placeholder at index 0.
    let entries = entries.iter().skip(usize::from(from == 0));
    let wrong = "each entry of \"log\" must be its term, or an object with \"term\"";
    Ok(Some(LogChange {
        from: from.max(1),
        entries: entries.map(entry).collect::<Option<_>>().ok_or(wrong)?,
        snapshot: snapshot.is_some_and(|last| last > 0 && last + 1 == from),
    }))
}

fn snapshot(fields: &Map<String, Json>) -> Result<Option<Snapshot>, String> {
    // Ignore a `snapshot` that is not a whole number, because a program may use that field name for something
    // else.
    let index = field(fields, "snapshot")
        .and_then(whole_number)
        .filter(|&index| index <= NUMBER_MAX);
    let Some(index) = index else {
        return Ok(None);
    };
    let term = number(fields, "snapshot_term")?.or(number(fields, "snapshotTerm")?);
    Ok(Some(Snapshot {
        index,
        term: term.filter(|_| index > 0),
    }))
}

fn entry(json: &Json) -> Option<Entry> {
    let Some(fields) = json.as_object() else {
        return whole_number(json).map(|term| Entry {
            term,
            command: None,
        });
    };
    let command = ["command", "cmd", "op"]
        .iter()
        .find_map(|name| field(fields, name));
    Some(Entry {
        term: whole_number(field(fields, "term")?)?,
        command: command.filter(|it| !it.is_null()).map(|it| match it {
            Json::String(text) => cut(text, COMMAND_BYTES_MAX),
            other => cut(&other.to_string(), COMMAND_BYTES_MAX),
        }),
    })
}
