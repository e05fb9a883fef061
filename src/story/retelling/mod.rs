//! Retells a story's settings and event lines as sentences in the reader's language.
//!
//! The usual narration of `A sends to B` says whether B accepts the entries. Before a question, that would give the
//! answer away. So the reader gets a retelling instead, which is made from the line alone and says only that A sends.
//! Lines with different effects must get different sentences, or the reader could not work out the answer.
//!
//! `sentence!(key, …)` fills in a sentence of `src/text/en/narration.json`. The keys `given_…` state the facts that a
//! question gives the reader. The usual narration also calls `change`, `parts_of_change`, `links` and `loss`.
//!
//! A `Group` is a list of replicas. The empty one, `ALL`, stands for the author's word `all`.

use raftarium_sentence::{Join, Text, sentence};

use super::director::command_label;
use super::grammar::{ALL, Change, Claim, Group, Loss, Statement};
use super::script::{Line, Script};
use super::{MessageFate, Seat};
use crate::kv::Operation;
use crate::raft::ReplicaId;

/// Describes the switches that are on, and the table. Every picture names the changed rules and the spares anyway.
pub(super) fn settings(script: &Script) -> Text {
    let mut sentences = Vec::new();
    if script.has_no_ops {
        sentences.push(sentence!(given_no_op));
    }
    if script.has_pre_vote {
        sentences.push(sentence!(given_pre_vote));
    }
    if script.checks_quorum {
        sentences.push(sentence!(given_check_quorum));
    }
    if script.has(asks_for_current_members) {
        sentences.push(sentence!(given_whose_members));
    }
    if let Some(table) = &script.table {
        let rows = Text::list(Join::Clauses, table.to_string().lines());
        sentences.push(sentence!(given_table, rows));
    } else if script.first_index > 1 {
        sentences.push(sentence!(given_first_index, index = script.first_index));
    }
    Text::list(Join::Sentences, sentences)
}

/// Describes an event line, with its ending.
pub(super) fn line(script: &Script, line: &Line) -> Text {
    event(script, &line.statement).then(ending(line))
}

/// Says which change a leader begins.
pub(super) fn change(script: &Script, change: &Change) -> Text {
    let parts = Text::list(Join::And, parts_of_change(script, change));
    sentence!(given_change, name = script.name(change.leader), parts)
}

/// Returns phrases such as “adds D” and “removes C”.
pub(super) fn parts_of_change(script: &Script, change: &Change) -> Vec<Text> {
    // The grammar stores `A changes the members to B C` as “removes all, and adds B C”.
    if let [(removed, Seat::Outside), (members, Seat::Voter)] = &change.seats[..]
        && *removed == ALL
    {
        return vec![sentence!(given_members, names = listed(script, members))];
    }
    let mut parts = Vec::new();
    for (group, seat) in &change.seats {
        let names = listed(script, group);
        parts.push(match seat {
            // `expected` is the seat that the author's verb assumes before the change.
            Seat::Voter if change.expected == Some(Seat::Learner) => {
                sentence!(given_promotes, names)
            }
            Seat::Voter => sentence!(given_adds, names),
            Seat::Learner => sentence!(given_adds_learner, names),
            Seat::Outside => sentence!(given_removes, names),
        });
    }
    parts
}

/// Says that the links from some replicas to others are cut or healed.
pub(super) fn links(names: &Text, others: &Text, both_ways: bool, cuts: bool) -> Text {
    match (cuts, both_ways) {
        (true, true) => sentence!(cuts_both_ways, names, others),
        (true, false) => sentence!(cuts_one_way, names, others),
        (false, true) => sentence!(heals_both_ways, names, others),
        (false, false) => sentence!(heals_one_way, names, others),
    }
}

/// Says what a replica's disk loses.
pub(super) fn loss(name: &Text, loss: Loss) -> Text {
    match loss {
        Loss::Everything => sentence!(loses_disk, name),
        Loss::Vote => sentence!(loses_vote, name),
        Loss::Entries(count) => sentence!(loses_entries, name, count),
    }
}

/// Describes a statement without its ending. Only events are retold.
fn event(script: &Script, statement: &Statement) -> Text {
    let name = |id: &ReplicaId| script.name(*id);
    match statement {
        Statement::Caption(_)
        | Statement::Question(_)
        | Statement::Claim(_)
        | Statement::Mark(_)
        | Statement::BeginHere => Text::default(),

        // Elections and leaders.
        Statement::TimeOut {
            replicas,
            term,
            count,
        } => timeouts(script, replicas, *term, *count),
        Statement::Ask {
            candidate, voters, ..
        } => asks(name(candidate), &receivers(script, *candidate, voters)),
        Statement::Elect {
            candidate,
            voters,
            term,
            wins,
        } => election(
            name(candidate),
            &receivers(script, *candidate, voters),
            *term,
            *wins,
        ),
        Statement::StepDown(leader) => sentence!(loses_quorum, name = name(leader)),
        Statement::HandOver { leader, successor } => {
            sentence!(hands_over, name = name(leader), other = name(successor))
        }
        Statement::GiveUpHandover(leader) => sentence!(gives_up, name = name(leader)),
        Statement::Change(wanted) => change(script, wanted),

        // Requests and replication.
        Statement::Request { at, operation } => request(name(at), operation),
        Statement::Retry { at, operation } => retry(name(at), operation.as_ref()),
        Statement::Append {
            leader,
            count,
            command,
        } => appends(name(leader), *count, command.as_deref()),
        Statement::Send {
            leader,
            followers,
            through,
            ..
        } => sends(
            name(leader),
            &receivers(script, *leader, followers),
            *through,
        ),
        Statement::DelayedArrives { at } if *at == ALL => sentence!(given_arrivals),
        Statement::DelayedArrives { at } => {
            sentence!(given_arrivals_at, names = listed(script, at))
        }
        Statement::ReplyArrives => sentence!(given_replies),
        Statement::Snapshot(group) => each(script, group, &|name| sentence!(given_snapshot, name)),

        // Faults.
        Statement::Crash(group) => each(script, group, &|name| sentence!(crashes, name)),
        Statement::Restart(group) => each(script, group, &|name| sentence!(restarts, name)),
        Statement::Reboot(group) => each(script, group, &|name| sentence!(given_reboot, name)),
        Statement::Split(sides) => split(script, sides),
        Statement::Links {
            from,
            to,
            both_ways,
            cuts,
        } => links(
            &link_end(script, from),
            &link_end(script, to),
            *both_ways,
            *cuts,
        ),
        Statement::Lose {
            replicas,
            loss: lost,
            restarts,
        } => disk_faults(script, replicas, *lost, *restarts),
    }
}

/// True for a question about the members that names no replica. The reader must be told whose configuration counts.
fn asks_for_current_members(statement: &Statement) -> bool {
    let Statement::Question(question) = statement else {
        return false;
    };
    matches!(question.claim, Claim::Configuration { at: None, .. })
}

fn timeouts(script: &Script, replicas: &[ReplicaId], term: Option<u64>, count: u64) -> Text {
    each(script, replicas, &|name| match term {
        Some(term) => sentence!(given_timeout_for, name, term),
        None => sentence!(given_timeouts, name, count),
    })
}

fn asks(name: &str, voters: &Text) -> Text {
    sentence!(given_asks, name, names = voters)
}

fn election(name: &str, names: &Text, term: Option<u64>, wins: bool) -> Text {
    match (wins, term) {
        (true, None) => sentence!(given_wins, name, names),
        (true, Some(term)) => sentence!(given_wins_term, name, names, term),
        (false, None) => sentence!(given_loses, name, names),
        (false, Some(term)) => sentence!(given_loses_term, name, names, term),
    }
}

fn request(name: &str, operation: &Operation) -> Text {
    sentence!(client_sends, command = command_label(operation), name)
}

fn retry(name: &str, operation: Option<&Operation>) -> Text {
    match operation.map(command_label) {
        Some(command) => sentence!(client_retries, command, name),
        None => sentence!(given_retry, name),
    }
}

fn appends(name: &str, count: u64, command: Option<&str>) -> Text {
    match command {
        Some(command) => sentence!(appends, name, entries = command),
        None => sentence!(given_appends, name, count),
    }
}

fn sends(name: &str, names: &Text, last_index: Option<u64>) -> Text {
    match last_index {
        Some(index) => sentence!(given_sends_through, name, names, index),
        None => sentence!(cause_sends, name, names),
    }
}

fn disk_faults(script: &Script, replicas: &[ReplicaId], lost: Loss, restarts: bool) -> Text {
    each(script, replicas, &|name| {
        let end = if restarts {
            sentence!(given_restarts_after, name)
        } else {
            sentence!(given_down_after, name)
        };
        loss(name, lost).then(end)
    })
}

/// Describes a split. The grammar lists its sides from the last to the first. The unnamed replicas form one more side.
fn split(script: &Script, named: &[Group]) -> Text {
    if named.is_empty() {
        return sentence!(heals);
    }
    let all = (1..).map(ReplicaId).take(script.names.len());
    let unnamed: Group = all
        .filter(|id| !named.iter().any(|side| side.contains(id)))
        .collect();
    let sides = named
        .iter()
        .rev()
        .chain([&unnamed])
        .filter(|side| !side.is_empty())
        .map(|side| listed(script, side))
        .reduce(|first, second| sentence!(sides, first, second));
    sentence!(splits, sides = sides.unwrap_or_default())
}

/// Describes an ending such as `reply lost`.
fn ending(line: &Line) -> Text {
    let delivery = line.delivery;
    let is_handover = matches!(line.statement, Statement::HandOver { .. });
    match (delivery.request, delivery.reply) {
        (MessageFate::Lost, _) if is_handover => sentence!(given_handover_lost),
        (MessageFate::Delayed, _) if is_handover => sentence!(given_handover_delayed),
        (MessageFate::Lost, _) => sentence!(given_lost),
        (MessageFate::Delayed, _) => sentence!(given_delayed),
        (_, MessageFate::Lost) => sentence!(given_reply_lost),
        (_, MessageFate::Delayed) => sentence!(given_reply_delayed),
        _ if delivery.once => sentence!(given_once),
        _ => Text::default(),
    }
}

/// Returns a sentence for each replica of a group, or one for `all`.
fn each(script: &Script, group: &[ReplicaId], sentence_for: &dyn Fn(&Text) -> Text) -> Text {
    if group == ALL {
        return sentence_for(&sentence!(given_every)).capital();
    }
    let sentences = group.iter().map(|&id| sentence_for(&listed(script, &[id])));
    Text::list(Join::Sentences, sentences)
}

/// Names the receivers of a message, which never include its sender. Here `all` means those that it can reach.
fn receivers(script: &Script, sender: ReplicaId, group: &[ReplicaId]) -> Text {
    if group == ALL {
        return sentence!(given_reachable);
    }
    let others: Group = group.iter().copied().filter(|&id| id != sender).collect();
    if others.is_empty() {
        sentence!(given_no_other)
    } else {
        listed(script, &others)
    }
}

/// Names the replicas at one end of some links. Here `all` means those that are not at the other end.
fn link_end(script: &Script, group: &[ReplicaId]) -> Text {
    if group == ALL {
        sentence!(given_others)
    } else {
        listed(script, group)
    }
}

fn listed(script: &Script, group: &[ReplicaId]) -> Text {
    if group == ALL {
        sentence!(given_every)
    } else {
        Text::list(Join::And, group.iter().map(|&id| script.name(id)))
    }
}
