//! Finds the votes and acknowledgements that members of a trace sent and later contradicted.
//!
//! A trace shows a member's memory, and a correct member may lose the newest part of it in a crash. An answer
//! is sent only after it is persisted, so only the answers that arrived are checked. Logs are compared by
//! their lengths alone, because the terms of their entries are inferred.

use std::collections::BTreeMap;

use raftarium_judge::raft::{
    DROPS_ENTRY, FORGETS_ENTRY, FORGETS_VOTE, LEADER_COMPLETENESS, Rule, VOTES_TWICE,
};
use raftarium_judge::run::{Failure, FaultKind, Message, Role, Run, State, Step};

use crate::fields::Fields;

/// A member's state, with the index of the last entry in its log.
#[derive(Clone, Copy)]
struct LogEnd<'a> {
    state: &'a State,
    last: u64,
}

/// A positive answer, with the term and the index that it names.
struct Agreement<'a> {
    message: &'a Message,
    term: u64,
    index: u64,
}

/// Returns the earliest failure: a vote or acknowledgement that was contradicted, or a leader that lacks
/// committed entries.
pub(crate) fn first_wrong(run: &Run) -> Option<Failure> {
    let mut lasts = vec![None; run.nodes.len()];
    let ends = run.states.iter().filter_map(|it| {
        let last = it
            .log
            .as_ref()
            .map(|it| it.from - 1 + it.entries.len() as u64);
        lasts[it.node] = last.or(lasts[it.node]);
        Some(LogEnd {
            state: it,
            last: lasts[it.node]?,
        })
    });
    let mut ends: Vec<LogEnd> = ends.collect();
    // If any commit index exceeds the log length, skip the checks of log lengths. Other Raft libraries write
    // this format too, and some count only the entries after their snapshot.
    if ends.iter().any(|end| end.state.commit > Some(end.last)) {
        ends.clear();
    }
    let found = [
        second_vote(run),
        dropped_entry(run, &ends),
        leader_that_lacks(run, &ends),
    ];
    found.into_iter().flatten().min_by_key(|it| it.at_us)
}

/// Returns the positive answers of these kinds that have arrived.
fn agreements<'a>(run: &'a Run, kinds: [&'a str; 2]) -> impl Iterator<Item = Agreement<'a>> {
    let answers = run
        .messages
        .iter()
        .filter(move |it| kinds.contains(&&*it.kind));
    // Among identical answers, use only the last. An earlier one may never have been sent, and may have been
    // wrongly paired with the arrival of a later one.
    let mut last_us = BTreeMap::new();
    last_us.extend(answers.clone().map(|it| (&it.text, it.sent_us)));
    let arrived =
        answers.filter(move |it| it.arrived_us.is_some() && last_us[&it.text] == it.sent_us);
    arrived.filter_map(|it| {
        let fields = Fields::of(&it.text);
        let (term, index) = (fields.number("term")?, fields.number("index"));
        (fields.word("reject")? == "false").then_some(Agreement {
            message: it,
            term,
            index: index.unwrap_or(0),
        })
    })
}

fn second_vote(run: &Run) -> Option<Failure> {
    let mut firsts = BTreeMap::new();
    agreements(run, ["MsgVoteResp", "MsgRequestVoteResponse"]).find_map(|agreement| {
        let (vote, term) = (agreement.message, agreement.term);
        let first = *firsts.entry((vote.from, term)).or_insert(vote);
        let voted = |it: &Message| {
            let text = format!("voted for {} in term {term}", run.name(it.to));
            Step::new(it.sent_us, Some(it.from), text)
        };
        (first.to != vote.to).then(|| {
            contradiction(
                run,
                [&VOTES_TWICE, &FORGETS_VOTE],
                voted(first),
                &voted(vote),
            )
        })
    })
}

/// Finds a member that lost an entry that it had acknowledged. Only the leader of a later term may remove
/// such an entry.
fn dropped_entry(run: &Run, ends: &[LogEnd]) -> Option<Failure> {
    let mut answers = agreements(run, ["MsgAppResp", "MsgAppendResponse"]).peekable();
    let (mut promises, mut lasts) = (BTreeMap::new(), vec![0; run.nodes.len()]);
    ends.iter().find_map(|&LogEnd { state, last }| {
        while let Some(answer) = answers.next_if(|it| it.message.sent_us < state.at_us) {
            let Message { from, sent_us, .. } = *answer.message;
            let new = (answer.term, answer.index.min(lasts[from]));
            let (promise, promised_us) = promises.entry(from).or_insert((new, sent_us));
            if new > *promise {
                (*promise, *promised_us) = (new, sent_us);
            }
        }
        lasts[state.node] = last;
        let &((term, index), sent_us) = promises.get(&state.node)?;
        (state.term <= term && last < index).then(|| {
            let step = |at_us, text| Step::new(at_us, Some(state.node), text);
            let done = step(
                sent_us,
                format!("acknowledged entry {index} in term {term}"),
            );
            let did = step(state.at_us, format!("had entries only up to index {last}"));
            contradiction(run, [&DROPS_ENTRY, &FORGETS_ENTRY], done, &did)
        })
    })
}

/// Finds a leader that violates Leader Completeness. The check compares terms, so it does not depend on the
/// files' clocks.
fn leader_that_lacks(run: &Run, ends: &[LogEnd]) -> Option<Failure> {
    let leaders = || ends.iter().filter(|end| end.state.role == Role::Leader);
    // A new member may begin with a copied snapshot and no term, so only a leader's state shows the term of a
    // commit.
    let mut by_term: Vec<&State> = leaders().map(|end| end.state).collect();
    by_term.sort_by_key(|it| it.term);
    let mut highest: Vec<&State> = Vec::new();
    for state in by_term {
        if state.commit > highest.last().and_then(|it| it.commit) {
            highest.push(state);
        }
    }
    leaders().find_map(|end| {
        let (leader, last) = (end.state, end.last);
        let earlier = highest[..highest.partition_point(|it| it.term < leader.term)].last()?;
        let commit = earlier.commit.filter(|&it| it > last)?;
        let step = |it: &State, text| Step::new(it.at_us, Some(it.node), text);
        let done = format!("committed entry {commit} in term {}", earlier.term);
        let did = format!(
            "led term {} with entries only up to index {last}",
            leader.term
        );
        let (done, did) = (step(earlier, done), step(leader, did));
        Some(contradiction(run, [&LEADER_COMPLETENESS; 2], done, &did))
    })
}

/// Returns a failure of the form “2 `did` at 1.000 s, though it had `done` at 0.500 s”. It cites the second
/// rule if the member was down between the two steps, and otherwise the first.
fn contradiction(run: &Run, rules: [&Rule; 2], mut done: Step, did: &Step) -> Failure {
    let [other, node] = [&done, did].map(|it| it.lane.unwrap_or_default());
    let down = run.faults.iter().rfind(|it| {
        (it.kind, &it.nodes[..]) == (FaultKind::Kill, &[node])
            && (done.at_us..=did.at_us).contains(&it.until_us)
    });
    let (name, rule) = (run.name(node), rules[usize::from(down.is_some())]);
    let who = if other == node { "it" } else { run.name(other) };
    let (at, then) = (run.time(did.at_us), run.time(done.at_us));
    let what = format!(
        "{name} {} at {at}, though {who} had {} at {then}",
        did.text, done.text
    );
    done.text = format!("{} {}", run.name(other), done.text);
    let back = down.map(|it| Step::new(it.until_us, Some(node), format!("{name} started again")));
    let mut failure = rule.broken_by(name, node, did.at_us, what);
    let before = [done].into_iter().filter(|it| it.at_us <= did.at_us);
    failure.steps.splice(..0, before.chain(back));
    failure
}
