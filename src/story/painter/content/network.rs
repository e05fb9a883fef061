//! Finds and names the faults of the network: the sides of a split, and the links that are cut.
//!
//! Each replica has a *row* of the picture. A *wall* is a line between neighbouring rows on different sides, so `split
//! A B | C` has one wall, above row 2.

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
    let mut sides = Vec::new();
    // A side has the ID of its lowest replica.
    for lowest in state
        .replicas
        .iter()
        .filter(|replica| replica.side == replica.id)
    {
        let members = state
            .replicas
            .iter()
            .filter(|replica| replica.side == lowest.id);
        let member_names = members.map(|member| &names[row_of(member.id)]);
        sides.push(Text::list(Join::Items, member_names));
    }
    sides
        .into_iter()
        .reduce(|first, second| sentence!(sides, first, second))
}

/// Returns the links that are cut in `state`, without those that are also cut in `except`.
pub(super) fn cut_links(state: &ClusterState, except: Option<&ClusterState>) -> Vec<CutLink> {
    let counts =
        |from, to| is_cut(state, from, to) && !except.is_some_and(|other| is_cut(other, from, to));
    let mut links = Vec::new();
    for replica in &state.replicas {
        let from = replica.id;
        for &to in &replica.cut_to {
            let is_both_ways = counts(to, from);
            let is_listed_already = is_both_ways && to <= from;
            if counts(from, to) && !is_listed_already {
                links.push(CutLink {
                    from: row_of(from),
                    to: row_of(to),
                    is_both_ways,
                });
            }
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
