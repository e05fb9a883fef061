//! Reads a store folder of Maelstrom or Jepsen, or any part of one, even a history alone.
//!
//! | file | content |
//! |---|---|
//! | `history.edn` | operations and faults, with times |
//! | `net-journal/` | every send and arrival, on a clock of its own |
//! | `messages.svg` | the order of the first messages that arrived |
//! | `node-logs/` | the nodes' lines, and often their messages; mostly without times |
//! | `jepsen.log` | the history again, the nodes, and why a test crashed |
//! | `results.edn` | Maelstrom's own verdict |

mod clients;
mod fressian;
mod nemesis;
mod network;
mod sightings;
mod verdict;

use clients::Clients;
use network::{Account, Network, NodeLog};
use raftarium_history::Transcript;
use raftarium_judge::run::Clock;

use super::draft::Draft;
use super::fields::{self, Fields, bare};
use super::history::Calls;
use super::text::{Text, start};
use super::traffic::End;
use super::{Form, Reading, dialects, time};

pub(super) fn read(texts: &[Text]) -> Reading {
    let log = texts
        .iter()
        .find(|it| start(&it.body, 2000).contains("jepsen.core"));
    let results = texts.iter().find(|it| {
        it.body.trim_start().starts_with("{:") && start(&it.body, 200).contains(":valid?")
    });
    let calls = best_history(texts, results);
    let mut logs: Vec<NodeLog> = texts
        .iter()
        .filter(|it| is_node_log(it))
        .map(NodeLog::of)
        .collect();
    let has_messages = texts
        .iter()
        .any(|it| sightings::is_journal(it) || sightings::is_picture(it))
        || logs.iter().any(|it| !it.sightings.is_empty());
    let is_store = has_messages
        || log.is_some_and(|it| it.body.contains("maelstrom"))
        || texts.iter().any(|it| it.name.contains("node-logs/"));
    // Outside a store, leave files named like `n1.log` unread if one of them is in a dialect that has its own
    // reader.
    if !is_store
        && texts
            .iter()
            .any(|file| is_node_log(file) && dialects::is_known(file))
    {
        logs.clear();
    }
    let mut draft = match &calls {
        Some(calls) if !is_store && logs.is_empty() => history_draft(texts, calls.file, results),
        Some(calls) => run_draft(texts, calls.file, results),
        None if !is_store && results.is_none() => return refuse_link(texts),
        None => Draft::new(Form::Maelstrom, texts),
    };
    let log = log.map_or("", |it| &it.body);
    let account = account(&mut draft, texts, log);
    let mut network = Network {
        zero_us: log
            .lines()
            .find(|it| it.contains(Transcript::BEGINNING))
            .and_then(time::wall)
            .map(|it| it.value),
        ..Network::default()
    };
    let mut cuts = nemesis::Cuts::default();
    let has_times = calls.as_ref().map(|calls| calls.has_times);
    if let Some(mut calls) = calls {
        let sightings = account
            .sightings
            .iter()
            .chain(logs.iter().flat_map(|it| &it.sightings));
        let init = sightings
            .clone()
            .find(|it| it.kind == "init")
            .and_then(|it| Fields::of(&it.text).raw("node_ids"));
        let nodes = log
            .split_once("\n :nodes")
            .map(|(_, rest)| rest.trim_start())
            .or(init);
        let nodes: Vec<&str> = fields::items(nodes.unwrap_or_default()).map(bare).collect();
        // Jepsen's log cuts a long list short with `...`. In that case, treat the nodes as unknown.
        let nodes = if nodes.contains(&"...") {
            &[][..]
        } else {
            &nodes
        };
        for name in nodes {
            draft.node(name);
        }
        network.clients = Clients::new(&mut draft, &mut calls.all, nodes, sightings);
        network.length_us = calls
            .all
            .iter()
            .map(|it| it.ended.unwrap_or(it.called).at_us)
            .max();
        cuts = nemesis::read(&mut draft, &calls.nemesis);
        calls.add_to(&mut draft)?;
    } else {
        draft.note("There is no history, so no answers are judged.");
    }
    let is_stamped = || account.sightings.is_empty() && logs.iter().any(|it| it.stamps().is_some());
    if !has_times.unwrap_or_else(|| account.has_times || is_stamped()) {
        draft.run.clock = Clock::Order;
    }
    network.take_account(&mut draft, &account, &logs);
    for log in &logs {
        network.take_log(&mut draft, log);
    }
    let end_us = network
        .length_us
        .or(draft.run.lines.iter().map(|it| it.at_us).max());
    network.finish(&mut draft, &cuts, verdict::crashed_node(log));
    verdict::report(
        &mut draft,
        end_us.unwrap_or(0),
        results.map_or("", |it| &it.body),
        log,
    );
    Ok(Some(draft))
}

/// Returns the operations from the first file that holds a history, preferring `history.edn` and then
/// `jepsen.log`, which have the best times.
fn best_history<'a>(texts: &'a [Text], results: Option<&Text>) -> Option<Calls<'a>> {
    let mut histories: Vec<&Text> = texts
        .iter()
        .filter(|it| may_hold_history(it, results))
        .collect();
    histories.sort_by_key(|it| {
        (
            !it.name.ends_with("history.edn"),
            !it.name.ends_with("jepsen.log"),
        )
    });
    histories.into_iter().find_map(Calls::of)
}

/// Returns an error if the only file is a `latest` or `current` link that has become a text file. Git on
/// Windows, and some archives, store a link as a file that holds its target.
fn refuse_link(texts: &[Text]) -> Reading {
    match texts {
        [file]
            if matches!(file.file_name(), "latest" | "current")
                && file.body.split_whitespace().count() == 1 =>
        {
            Err(file.error("this link has become a text file; give the folder that holds it"))
        }
        _ => Ok(None),
    }
}

/// Begins the draft of a history without messages or logs. Jepsen's copies of the history count as read.
fn history_draft(texts: &[Text], history: &Text, results: Option<&Text>) -> Draft {
    let mut draft = Draft::new(Form::History, [history].into_iter().chain(results));
    let copies = texts.iter().filter(|it| is_same_history(it, history));
    draft.files.extend(copies.map(|it| it.name.clone()));
    draft
}

/// Begins the draft of a run with this history. All files count as read, except for other histories.
fn run_draft(texts: &[Text], history: &Text, results: Option<&Text>) -> Draft {
    let is_other_history = |file: &Text| {
        file.name != history.name
            && !is_same_history(file, history)
            && may_hold_history(file, results)
            && (file.is_table || Calls::of(file).is_some())
    };
    let files = texts.iter().filter(|it| !is_other_history(it));
    Draft::new(Form::Maelstrom, files)
}

fn may_hold_history(file: &Text, results: Option<&Text>) -> bool {
    results.is_none_or(|results| results.name != file.name) && !is_node_log(file)
}

/// True if both files are among those into which Jepsen writes the history of one run.
fn is_same_history(one: &Text, other: &Text) -> bool {
    fn folder<'a>(file: &'a Text) -> Option<&'a str> {
        let name = file.file_name();
        match name {
            "history.edn" | "history.txt" | "jepsen.log" => file.name.strip_suffix(name),
            _ => None,
        }
    }
    folder(one).is_some() && folder(one) == folder(other)
}

fn is_node_log(file: &Text) -> bool {
    file.stem()
        .strip_prefix('n')
        .is_some_and(|it| it.parse::<u16>().is_ok())
}

/// Returns the best record of the messages that Maelstrom itself has left: the journal, `jepsen.log`, or
/// `messages.svg`.
fn account(draft: &mut Draft, texts: &[Text], log: &str) -> Account {
    let mut account = Account {
        has_times: true,
        is_complete: true,
        ..Account::default()
    };
    let mut journal = sightings::Journal::default();
    for file in texts.iter().filter(|it| sightings::is_journal(it)) {
        journal.read(file.bytes);
    }
    if !journal.is_intact() {
        account.is_complete = false;
        draft.note(
            "A part of net-journal is missing or damaged, as after a run that was interrupted. \
             More messages may have been lost than it shows.",
        );
        account.heard = journal.heard;
    }
    account.sightings = journal.sightings;
    if account.sightings.is_empty() {
        account.sightings = sightings::in_log(log);
        account.is_complete = [End::Sent, End::Arrived]
            .iter()
            .all(|end| account.sightings.iter().any(|it| it.end == *end));
    }
    let picture = texts.iter().find(|it| sightings::is_picture(it));
    if let Some(picture) = picture.filter(|_| account.sightings.is_empty()) {
        account = Account {
            sightings: sightings::in_picture(&picture.body),
            ends_early: picture.body.contains("not shown"),
            ..Account::default()
        };
        draft.note(
            "Without net-journal, the times of messages are estimates, and a lost one shows only \
             if its sender logged it: messages.svg has the order of those that arrived.",
        );
        if account.ends_early {
            draft.note("messages.svg ends before the run does.");
        }
    } else if account.sightings.is_empty() {
        account.has_times = false;
        if draft.form == Form::Maelstrom {
            draft.note(
                "Without net-journal and messages.svg, only the messages that the nodes logged \
                 are known.",
            );
        }
    }
    account.sightings.sort_by_key(|it| it.at);
    account
}
