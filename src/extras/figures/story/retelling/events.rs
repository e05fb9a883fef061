//! Puts a story's line into words, without its results, for a reader who is to predict those. For example, `A sends
//! entry 2 to B` becomes “A sends to B, but nothing after entry 2.”
//!
//! `sentence!(key, …)` fills in a sentence of `src/text/en/narration.json`.

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::Operation;
use raftarium_sentence::{Text, sentence};

use super::faults;
use super::names::{each, listed, receivers};
use crate::story::director::command_label;
use crate::story::grammar::{
    Election, NewEntries, Repeat, Selection, Sending, Statement, VoteRequest,
};
use crate::story::script::Script;

/// Describes a statement. One that makes nothing happen gets an empty text.
pub(super) fn describe(script: &Script, statement: &Statement) -> Text {
    let name = |id: &ReplicaId| script.name(*id);
    match statement {
        // Elections and leaders.
        Statement::TimeOut(replicas, repeat) => timeouts(script, replicas, *repeat),
        Statement::Ask(request) => asks(script, request),
        Statement::Elect(election) => wins_or_loses(script, election),
        Statement::StepDown(leader) => sentence!(loses_quorum, name = name(leader)),
        Statement::HandOver { leader, successor } => {
            sentence!(hands_over, name = name(leader), other = name(successor))
        }
        Statement::GiveUpHandover(leader) => sentence!(gives_up, name = name(leader)),
        Statement::Change(change) => super::change(script, change),

        // Requests and replication.
        Statement::Request { at, operation } => request(name(at), operation),
        Statement::Retry { at, operation } => retry(name(at), operation.as_ref()),
        Statement::Append(entries) => appends(script, entries),
        Statement::Send(sending) => sends(script, sending),
        Statement::DelayedArrives { at } => arrivals(script, at),
        Statement::ReplyArrives => sentence!(given_replies),
        Statement::Snapshot(group) => each(script, group, &|name| sentence!(given_snapshot, name)),

        // Faults.
        Statement::Crash(group) => each(script, group, &|name| sentence!(crashes, name)),
        Statement::Restart(group) => each(script, group, &|name| sentence!(restarts, name)),
        Statement::Reboot(group) => each(script, group, &|name| sentence!(given_reboot, name)),
        Statement::Split(sides) => faults::split(script, sides),
        Statement::Heal => sentence!(heals),
        Statement::Links(links) => faults::written_links(script, links),
        Statement::Lose(fault) => faults::data_loss(script, fault),

        Statement::Caption(_)
        | Statement::Question(_)
        | Statement::Claim(_)
        | Statement::Mark(_)
        | Statement::BeginHere => Text::default(),
    }
}

fn timeouts(script: &Script, replicas: &Selection, repeat: Repeat) -> Text {
    each(script, replicas, &|name| match repeat {
        Repeat::UntilTerm(term) => sentence!(given_timeout_for, name, term),
        Repeat::Times(count) => sentence!(given_timeouts, name, count),
    })
}

fn asks(script: &Script, request: &VoteRequest) -> Text {
    let name = script.name(request.candidate);
    let names = receivers(script, request.candidate, &request.voters);
    if script.has_pre_vote {
        sentence!(given_asks, name, names)
    } else {
        sentence!(given_asks_vote, name, names)
    }
}

fn wins_or_loses(script: &Script, election: &Election) -> Text {
    let name = script.name(election.candidate);
    let names = receivers(script, election.candidate, &election.voters);
    match (election.must_win, election.term) {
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

fn appends(script: &Script, entries: &NewEntries) -> Text {
    let name = script.name(entries.leader);
    match &entries.command {
        Some(command) => sentence!(appends, name, entries = command),
        None => sentence!(given_appends, name, count = entries.count),
    }
}

fn sends(script: &Script, sending: &Sending) -> Text {
    let name = script.name(sending.leader);
    let names = receivers(script, sending.leader, &sending.followers);
    match sending.through {
        Some(index) => sentence!(given_sends_through, name, names, index),
        None => sentence!(cause_sends, name, names),
    }
}

fn arrivals(script: &Script, at: &Selection) -> Text {
    match at {
        Selection::All => sentence!(given_arrivals),
        Selection::These(ids) => sentence!(given_arrivals_at, names = listed(script, ids)),
    }
}
