//! Chooses the legend's keys for the *lifelines*, which are the replicas' lines through time, and for their messages.
//!
//! A *key* is a small sample with its meaning. Each function looks for one family of signs, and adds a key for each
//! that occurs. If B grants a vote and the request to C is lost, the tick and the loss get keys, but a refusal gets none.
//!
//! A *column* shows one exchange of messages. Column `n` lies between the states `n` and `n + 1` of the timeline.
//! A `ReplicaChange` is a replica at one moment. Its role is `None` after a crash, and its *seat* says whether it is a
//! voter, a learner or no member.

use std::ops::Range;

use raftarium_sentence::sentence;
use raftarium_sim::view::RoleKind::{Candidate, Follower, Leader, PreCandidate};

use super::legend::{KeyList, KeySample, LegendScope, replicas_in};
use super::signs::{self, Sign};
use super::timeline::StoryTimeline;
use crate::story::{MessageFate, ReplicaChange, Seat};

/// Adds the keys for these columns.
pub(super) fn explain(list: &mut KeyList, scope: &LegendScope, columns: Range<usize>) {
    let timeline = &list.source.timeline;
    let replicas = replicas_in(&timeline.states[columns.start..=columns.end]);
    explain_roles(list, &replicas, scope);
    explain_cuts_and_terms(list, &replicas);
    explain_messages(list, timeline, columns.clone());
    explain_signs(list, timeline, columns);
}

/// Explains the lines of roles. A line in which a step ends needs no key, because its role is written after it.
fn explain_roles(list: &mut KeyList, replicas: &[&ReplicaChange], scope: &LegendScope) {
    let timeline = &list.source.timeline;
    let at_step_ends = replicas_in(scope.steps.clone().map(|step| timeline.after_step(step)));
    for role in [Some(Leader), Some(Candidate), Some(PreCandidate), None] {
        let has_role = |replica: &&ReplicaChange| replica.role == role;
        if replicas.iter().any(has_role) && !at_step_ends.iter().any(has_role) {
            list.add_lifeline(role, Seat::Voter);
        }
    }
    for seat in [Seat::Learner, Seat::Outside] {
        let has_seat =
            |replica: &&ReplicaChange| replica.role == Some(Follower) && replica.seat() == seat;
        if replicas.iter().any(has_seat) && !at_step_ends.iter().any(has_seat) {
            list.add_lifeline(Some(Follower), seat);
        }
    }
}

fn explain_cuts_and_terms(list: &mut KeyList, replicas: &[&ReplicaChange]) {
    if replicas.iter().any(|replica| !replica.cut_to.is_empty()) {
        list.add(KeySample::Sign(Sign::Cut), &sentence!(label_cut));
    }
    if replicas.iter().any(|replica| replica.term > 0) {
        list.add(KeySample::Term, &sentence!(legend_term));
    }
}

fn explain_messages(list: &mut KeyList, timeline: &StoryTimeline, columns: Range<usize>) {
    let exchanges = &timeline.exchanges[columns.clone()];
    let messages: Vec<_> = exchanges
        .iter()
        .flat_map(|exchange| exchange.messages)
        .collect();
    if messages
        .iter()
        .any(|message| message.reply.is_some() && message.refusal.is_none())
    {
        list.add(KeySample::Sign(Sign::Acceptance), &sentence!(legend_yes));
    }
    if messages.iter().any(|message| message.refusal.is_some()) {
        list.add(KeySample::Sign(Sign::Refusal), &sentence!(legend_no));
    }
    if messages
        .iter()
        .any(|message| message.fate == MessageFate::Lost)
    {
        list.add(KeySample::Sign(Sign::Loss), &sentence!(label_lost));
    }
    // A message that was delayed before these columns is still drawn in them, as a line between two rows.
    let states = &timeline.states[columns.start..=columns.end];
    if states
        .iter()
        .flat_map(|state| &state.delayed)
        .any(|&count| count > 0)
    {
        list.add(KeySample::Delay, &sentence!(legend_delayed));
    }
}

/// Explains the signs that [`signs::on_lifeline`] puts into these columns.
fn explain_signs(list: &mut KeyList, timeline: &StoryTimeline, columns: Range<usize>) {
    let mut shown = Vec::new();
    for column in columns {
        for replica in &timeline.after(column).replicas {
            shown.extend(signs::on_lifeline(timeline, column, replica.id));
        }
    }
    if shown.contains(&Sign::Harm) {
        list.add(KeySample::Sign(Sign::Harm), &sentence!(legend_harm));
    }
}
