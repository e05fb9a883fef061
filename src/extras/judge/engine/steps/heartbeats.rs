//! The conditions about a leader's heartbeats. Each author designs their own, so the run has to show what they look like.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::fields::Fields;
use crate::checks::inferred::classify;
use crate::data::run::{Message, Role, Run, State};

/// Messages keep arriving if each of the last two spans of this length had one.
const RECENT_US: u64 = 100_000;

/// Returns the heartbeats that a replica has sent with a term that it never led. One that leaves late, with a term that it
/// did lead, is legal.
///
/// Returns `None` if heartbeats can't be recognised, or if their term can't be read.
pub(crate) fn sent_unelected(run: &Run, node: usize) -> Option<Vec<&Message>> {
    let (field, mut unelected) = (term_field(run), Vec::new());
    for (message, state) in heartbeats(run, node, u64::MAX)? {
        let term = classify(&message.kind, &message.text).term;
        let term = term.or_else(|| Fields::of(&message.text).number(field?))?;
        if state.node == node
            && term == state.term
            && reigns(run, node).all(|reign| reign.term != term)
        {
            unelected.push(message);
        }
    }
    Some(unelected)
}

/// True if the latest of the `count` messages that a former leader has sent since this time are all heartbeats.
pub(super) fn only_beats(run: &Run, node: usize, since_us: u64, count: u64) -> bool {
    let known = heartbeats(run, node, since_us).unwrap_or_default();
    let Some((heartbeat, _)) = known.iter().find(|(_, state)| leads(state, node)) else {
        return false;
    };
    let own = run
        .messages
        .iter()
        .rev()
        .filter(|message| message.from == node && message.to < run.nodes.len());
    // The judge asks after each step, so it has seen all but the last two broadcasts.
    (0..count)
        .zip(own.take(2 * run.nodes.len()))
        .all(|(_, message)| kind_of(message) == kind_of(heartbeat))
}

/// Returns all messages up to a time that are of the kind which the replica sent most often while it led. Returns `None`
/// if replicas that had never led sent that kind too.
fn heartbeats(run: &Run, node: usize, until_us: u64) -> Option<Vec<(&Message, &State)>> {
    let mut kinds: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (message, state) in sent(run).take_while(|(message, _)| message.sent_us <= until_us) {
        kinds
            .entry(kind_of(message))
            .or_default()
            .push((message, state));
    }
    let has_led =
        |message: &Message| reigns(run, message.from).any(|reign| reign.at_us <= message.sent_us);
    kinds
        .into_values()
        .max_by_key(|sent| sent.iter().filter(|(_, state)| leads(state, node)).count())
        .filter(|sent| sent.iter().all(|(message, _)| has_led(message)))
}

fn kind_of(message: &Message) -> impl Ord {
    (&message.kind, classify(&message.kind, &message.text).kind)
}

fn leads(state: &State, node: usize) -> bool {
    (state.node, state.role) == (node, Role::Leader)
}

fn reigns(run: &Run, node: usize) -> impl Iterator<Item = &State> {
    run.states.iter().filter(move |state| leads(state, node))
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

/// Returns the messages between replicas, each with the state of its sender.
fn sent(run: &Run) -> impl Iterator<Item = (&Message, &State)> {
    let messages = run
        .messages
        .iter()
        .filter(|message| message.to < run.nodes.len() && message.from != message.to);
    messages.filter_map(|message| {
        let mut own = run.states.iter().filter(|state| state.node == message.from);
        Some((message, own.rfind(|state| state.at_us <= message.sent_us)?))
    })
}

/// Returns the name of the field that has the sender's term in the first message of each candidate and each leader.
fn term_field(run: &Run) -> Option<&str> {
    let samples =
        sent(run).filter(|(_, state)| matches!(state.role, Role::Candidate | Role::Leader));
    let mut seen = BTreeSet::new();
    let samples: Vec<_> = samples
        .filter(|(_, state)| seen.insert((state.node, state.term, state.role == Role::Leader)))
        .map(|(message, state)| (&message.text, state.term))
        .collect();
    let (first, _) = samples.first()?;
    let mut names = Fields::of(first).all().map(|field| field.name);
    names.find(|name| {
        samples
            .iter()
            .all(|(text, term)| Fields::of(text).number(name) == Some(*term))
    })
}
