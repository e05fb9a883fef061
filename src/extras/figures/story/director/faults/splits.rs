//! Performs `split`, which divides the network into sides that cannot reach each other, and `heal`.
//!
//! ```text
//! cut A -> B        # One link is cut.
//! split A B | C     # C is alone. The link from A to B stays cut.
//! split A | B C     # This replaces the first split.
//! heal              # The split and the cut both end.
//! ```
//!
//! Each fault is applied to the simulator, and is also kept in `cluster.sides` or `cluster.cuts` for the picture.

use raftarium_sentence::{Text, sentence};
use raftarium_sim::action::Action;

use super::links::cut_link;
use crate::story::director::state::Cluster;
use crate::story::director::{Director, Outcome};
use crate::story::grammar::Group;

/// Replaces any earlier split.
pub(crate) fn split(director: &mut Director, sides: &[Group]) -> Outcome {
    director.transcript.show_during_question();
    director.cluster.sides = sides.to_vec();
    warn_of_unnamed_side(director, sides);
    let sentence = sentence!(splits, sides = list_sides(&director.cluster));
    director.transcript.narrate(sentence);
    // The order means nothing to the network, but saved runs have the last side first.
    let groups = sides
        .iter()
        .rev()
        .map(|side| side.iter().map(|&id| id.into()).collect())
        .collect();
    director.act(Action::Partition { groups })?;
    // The simulator's partition heals all links within a side, so the cuts are made again.
    for (from, to) in director.cluster.cuts.clone() {
        cut_link(director, from, to)?;
    }
    Ok(())
}

/// Ends the split and all cuts.
pub(crate) fn heal(director: &mut Director) -> Outcome {
    director.cluster.sides.clear();
    director.cluster.cuts.clear();
    director.transcript.show_during_question();
    director.transcript.narrate(sentence!(heals));
    director.act(Action::HealAll {}).map(drop)
}

/// Warns the author that `split A from B` cuts more than one link: all other replicas form a third side.
fn warn_of_unnamed_side(director: &mut Director, sides: &[Group]) {
    let unnamed = director
        .cluster
        .replicas_where(&|id| !sides.iter().any(|side| side.contains(&id)));
    if sides.len() > 1 && !unnamed.is_empty() {
        director.transcript.warn_author(&sentence!(
            doubt_split,
            names = director.cluster.names(&unnamed)
        ));
    }
}

/// Names the replicas on each side of the split, as in “A and B | C”.
fn list_sides(cluster: &Cluster) -> Text {
    // A side has the ID of its lowest replica.
    let sides = cluster.all().filter(|&id| cluster.side(id) == id);
    sides
        .map(|side| cluster.names(&cluster.replicas_where(&|id| cluster.side(id) == side)))
        .reduce(|first, second| sentence!(sides, first, second))
        .unwrap_or_default()
}
