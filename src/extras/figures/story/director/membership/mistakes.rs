//! Helps an author whose change of the members is probably not the intended one.
//!
//! | line | situation | message |
//! |---|---|---|
//! | `A adds D` | D was a voter from the start | “A replica that joins later belongs in `spares:`.” |
//! | `A removes C` | D was about to become a voter | “This change replaces the one that waits for D, …” |
//! | `A promotes D` | D is not a member | “D is not a member, so this line adds it.” |
//!
//! A [`Seat`] is a replica's place in a configuration: voter, learner or outside.

use raftarium_raft::{Membership, ReplicaId};
use raftarium_sentence::{Text, sentence};

use super::awaited_learners;
use crate::story::Seat;
use crate::story::director::Director;
use crate::story::grammar::{Change, Selection};

/// Extends an error if the story's first change adds a voter that the cluster has had from the start. The author has
/// then probably forgotten to list it under `spares:`, the replicas that begin outside the configuration.
pub(super) fn with_hint_about_spares(director: &Director, change: &Change, reason: Text) -> Text {
    let configuration = director.cluster.configuration(change.leader);
    let (group, seat) = first_clause(change);
    let adds_present_voter =
        *seat == Seat::Voter && group.listed().iter().any(|&id| configuration.votes(id));
    if adds_present_voter && !director.has_changed_members() {
        reason.then(sentence!(syntax_spares))
    } else {
        reason
    }
}

/// Warns the author if learners that were about to become voters now stay learners.
pub(super) fn warn_of_cancelled_promotions(
    director: &mut Director,
    leader: ReplicaId,
    target: &Membership,
) {
    let mut cancelled = awaited_learners(&director.cluster, leader);
    cancelled.retain(|id| target.learners.contains(id));
    if !cancelled.is_empty() {
        let names = director.cluster.names(&cancelled);
        director
            .transcript
            .warn_author(&sentence!(doubt_replaced_change, names));
    }
}

/// Warns the author if the verb does not fit: `promotes D` expects a learner, and really adds D if it is outside.
pub(super) fn warn_of_wrong_verb(director: &mut Director, change: &Change) {
    let Some(expected_seat) = change.expected else {
        return;
    };
    let configuration = director.cluster.configuration(change.leader);
    let (group, _) = first_clause(change);
    for &id in group.listed() {
        let name = director.cluster.name(id);
        let warning = match (expected_seat, Seat::of(id, &configuration)) {
            (Seat::Voter | Seat::Learner, Seat::Outside) => sentence!(doubt_adds, name),
            (Seat::Outside, Seat::Voter) => sentence!(doubt_demotes, name),
            _ => continue,
        };
        director.transcript.warn_author(&warning);
    }
}

/// Returns the replicas after the line's first verb, and their new seat: D as a voter in `A adds D and removes C`.
fn first_clause(change: &Change) -> &(Selection, Seat) {
    change.seats.first().expect("a change has a verb")
}
