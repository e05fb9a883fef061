//! Finds and names the faults of the network: the sides of a split, and the links that are cut.
//!
//! Each replica has a *row* of the picture. A *wall* is a line between neighbouring rows on different sides, so `split
//! A B | C` has one wall, above row 2.
//!
//! A replica's `side` is the lowest ID on its side, and IDs count from 1. So `A B | C` has the sides 1, 1, 3, and `A C | B`
//! has 1, 2, 1. A *cut* is a separate fault with a direction: a sender's `cut_to` lists the IDs that it cannot reach.

use raftarium_sentence::{Join, Text, sentence};

use super::row_of;
use super::timeline::ClusterState;

/// A link that is cut, between two rows.
pub(crate) struct CutLink {
    pub from: usize,
    pub to: usize,
    pub is_both_ways: bool,
}

pub(super) fn is_split(state: &ClusterState) -> bool {
    !walls(state).is_empty()
}

/// Returns the rows that have a wall above them, because their upper neighbour is on another side.
pub(super) fn walls(state: &ClusterState) -> Vec<usize> {
    let replicas = &state.replicas;
    (1..replicas.len())
        .filter(|&row| replicas[row - 1].side != replicas[row].side)
        .collect()
}

/// True if the rows of a side are apart, as in `A, C | B`. The walls around B would then suggest three sides.
pub(super) fn has_scattered_sides(state: &ClusterState) -> bool {
    !state.replicas.is_sorted_by_key(|replica| replica.side)
}

/// Lists the sides, as in `A, C | B`, if the network is split.
pub(super) fn list_sides(state: &ClusterState, names: &[String]) -> Option<Text> {
    if !is_split(state) {
        return None;
    }
    state
        .replicas
        .iter()
        .filter(|replica| replica.side == replica.id)
        .map(|lowest| list_members(state, lowest.side, names))
        .reduce(|first, second| sentence!(sides, first, second))
}

fn list_members(state: &ClusterState, side: u16, names: &[String]) -> Text {
    let members = state.replicas.iter().filter(|replica| replica.side == side);
    Text::list(Join::Items, members.map(|member| &names[row_of(member.id)]))
}

/// Returns all links that are cut.
pub(super) fn cut_links(state: &ClusterState) -> Vec<CutLink> {
    as_links(&cut_directions(state))
}

pub(super) fn newly_cut_links(before: &ClusterState, after: &ClusterState) -> Vec<CutLink> {
    let mut directions = cut_directions(after);
    directions.retain(|&(from, to)| !is_cut(before, from, to));
    as_links(&directions)
}

pub(super) fn healed_links(before: &ClusterState, after: &ClusterState) -> Vec<CutLink> {
    let mut directions = cut_directions(before);
    directions.retain(|&(from, to)| !is_cut(after, from, to));
    as_links(&directions)
}

/// Returns the IDs of each sender and receiver between which a cut stops messages.
fn cut_directions(state: &ClusterState) -> Vec<(u16, u16)> {
    let mut directions = Vec::new();
    for sender in &state.replicas {
        directions.extend(sender.cut_to.iter().map(|&to| (sender.id, to)));
    }
    directions
}

/// Merges opposite directions into one link, which starts at the lower ID.
fn as_links(directions: &[(u16, u16)]) -> Vec<CutLink> {
    let mut links = Vec::new();
    for &(from, to) in directions {
        let is_both_ways = directions.contains(&(to, from));
        let is_way_back = is_both_ways && to <= from;
        if !is_way_back {
            links.push(CutLink {
                from: row_of(from),
                to: row_of(to),
                is_both_ways,
            });
        }
    }
    links
}

/// Lists links, as in `A – B, A → C`, if there are any.
pub(super) fn list_links(links: &[CutLink], names: &[String]) -> Option<Text> {
    if links.is_empty() {
        return None;
    }
    let written = links.iter().map(|link| {
        let sign = if link.is_both_ways { '–' } else { '→' };
        format!("{} {sign} {}", names[link.from], names[link.to])
    });
    Some(Text::list(Join::Items, written))
}

fn is_cut(state: &ClusterState, from: u16, to: u16) -> bool {
    state.replica(from).cut_to.contains(&to)
}
