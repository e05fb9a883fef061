//! Cuts and heals single links of the network. A link has a direction: it leads from a sender to a receiver.
//!
//! | line | links |
//! |---|---|
//! | `cut A -> B` | from A to B |
//! | `cut A - B` | from A to B, and from B to A |
//! | `heal A -> all` | from A to each other replica |
//!
//! Each cut is applied to the simulator, and is also kept in `cluster.cuts` for the picture.

use raftarium_raft::ReplicaId;
use raftarium_sentence::sentence;
use raftarium_sim::action::Action;

use crate::story::director::state::Cluster;
use crate::story::director::{Director, Named, Outcome};
use crate::story::grammar::Links;
use crate::story::retelling;

/// Cuts or heals the links from one group to another.
pub(crate) fn change_links(director: &mut Director, links: &Links) -> Outcome {
    let cluster = &director.cluster;
    let named_from = Named::of(&links.from);
    let named_to = Named::of(&links.to);
    // On either side, `all` means the replicas that the other side does not name.
    let senders = cluster.named_or(named_from, &|id| !named_to.lists(id));
    let receivers = cluster.named_or(named_to, &|id| !named_from.lists(id));
    if let Some(&id) = senders.iter().find(|&&id| named_to.lists(id)) {
        return Err(sentence!(sends_to_itself, name = cluster.name(id)));
    }
    let names = cluster.names(&senders);
    let others = cluster.names(&receivers);
    let change_link = if links.cuts { cut_link } else { heal_link };
    for (from, to) in all_links(cluster) {
        let is_forward = senders.contains(&from) && receivers.contains(&to);
        let is_backward = senders.contains(&to) && receivers.contains(&from);
        if is_forward || (links.both_ways && is_backward) {
            change_link(director, from, to)?;
        }
    }
    let sentence = retelling::links(&names, &others, links);
    director.transcript.show_during_question();
    director.transcript.narrate(sentence);
    Ok(())
}

/// Returns each pair of a sender and a different receiver.
fn all_links(cluster: &Cluster) -> Vec<(ReplicaId, ReplicaId)> {
    cluster
        .all()
        .flat_map(|from| cluster.all().map(move |to| (from, to)))
        .filter(|(from, to)| from != to)
        .collect()
}

pub(super) fn cut_link(director: &mut Director, from: ReplicaId, to: ReplicaId) -> Outcome {
    director.cluster.cuts.retain(|&link| link != (from, to));
    director.cluster.cuts.push((from, to));
    director.act(Action::Cut {
        from: from.into(),
        to: to.into(),
        both: false,
    })?;
    Ok(())
}

/// Ends a cut. A single link across a split cannot be healed.
fn heal_link(director: &mut Director, from: ReplicaId, to: ReplicaId) -> Outcome {
    if director.cluster.side(from) != director.cluster.side(to) {
        return Err(sentence!(heals_no_split));
    }
    director.cluster.cuts.retain(|&link| link != (from, to));
    director.act(Action::Heal {
        from: from.into(),
        to: to.into(),
        both: false,
    })?;
    Ok(())
}
