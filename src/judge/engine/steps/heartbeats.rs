//! The conditions about a leader's heartbeats. Each author designs their own, so the run has to show what they look like.

use std::collections::BTreeMap;

use crate::checks::inferred::classify;
use crate::data::run::{Message, Role, Run};

/// Messages keep arriving if each of the last two spans of this length had one.
const RECENT_US: u64 = 100_000;

/// Returns the first heartbeat that a replica sent with a term that it never led. One that leaves late, with a term that it did
/// lead, is legal.
///
/// A heartbeat is the kind of message that the replica sent most often while it led. If replicas that had never led sent
/// that kind too, or its term can't be read, there is none.
pub(crate) fn sent_unelected(run: &Run, node: usize) -> Option<&Message> {
    let states = |node| run.states.iter().filter(move |state| state.node == node);
    let reigns = |node| states(node).filter(|state| state.role == Role::Leader);
    let state_at =
        |message: &Message| states(message.from).rfind(|state| state.at_us <= message.sent_us);
    let mut kinds: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for message in &run.messages {
        if message.from.max(message.to) < run.nodes.len() && message.from != message.to {
            let rpc = classify(&message.kind, &message.text);
            kinds
                .entry((&message.kind, rpc.kind))
                .or_default()
                .push((message, rpc.term));
        }
    }
    let is_as_leader = |message: &Message| {
        message.from == node && state_at(message).is_some_and(|state| state.role == Role::Leader)
    };
    let heartbeats = kinds.into_values().max_by_key(|sent| {
        sent.iter()
            .filter(|(message, _)| is_as_leader(message))
            .count()
    });
    let heartbeats = heartbeats.unwrap_or_default();
    let has_led =
        |message: &Message| reigns(message.from).any(|state| state.at_us <= message.sent_us);
    if !heartbeats.iter().all(|(message, _)| has_led(message)) {
        return None;
    }
    let unelected = heartbeats.into_iter().find(|&(message, term)| {
        message.from == node
            && term == state_at(message).map(|state| state.term)
            && reigns(node).all(|state| Some(state.term) != term)
    });
    unelected.map(|(message, _)| message)
}

/// True if a follower has started an election while the messages of its term's leader kept arriving.
pub(super) fn has_timed_out_early(run: &Run, node: usize, leader: usize) -> bool {
    let Some(reign) = run
        .states
        .iter()
        .find(|state| state.node == leader && state.role == Role::Leader)
    else {
        return false;
    };
    let mut later = run
        .states
        .iter()
        .filter(|state| state.node == node && state.at_us > reign.at_us);
    let Some(timeout) = later.find(|state| state.role != Role::Follower) else {
        return false;
    };
    let sent = run
        .messages
        .iter()
        .filter(|message| (message.from, message.to) == (leader, node));
    let ages: Vec<u64> = sent
        .filter_map(|message| timeout.at_us.checked_sub(message.arrived_us? + 1))
        .collect();
    let mut others = run.states.iter().filter(|state| {
        state.node == leader && (reign.at_us..timeout.at_us).contains(&state.at_us)
    });
    others.all(|state| state.role == Role::Leader)
        && (0..2).all(|span| ages.iter().any(|age| age / RECENT_US == span))
}
