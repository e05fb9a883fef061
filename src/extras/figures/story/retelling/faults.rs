//! Puts a story's faults of the network and of disks into words. For example, `cut A -> B` becomes “No message from A
//! reaches B any more.”
//!
//! `sentence!(key, …)` fills in a sentence of `src/text/en/narration.json`.

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, sentence};

use super::names::{each, listed};
use crate::story::grammar::{DataLoss, Group, Links, Loss, Selection};
use crate::story::script::Script;

/// Says that the links from some replicas to others are cut or healed.
pub(in crate::story) fn links(names: &Text, others: &Text, line: &Links) -> Text {
    match (line.cuts, line.both_ways) {
        (true, true) => sentence!(cuts_both_ways, names, others),
        (true, false) => sentence!(cuts_one_way, names, others),
        (false, true) => sentence!(heals_both_ways, names, others),
        (false, false) => sentence!(heals_one_way, names, others),
    }
}

/// Says what a replica's disk loses.
pub(in crate::story) fn loss(name: &Text, loss: Loss) -> Text {
    match loss {
        Loss::Everything => sentence!(loses_disk, name),
        Loss::Vote => sentence!(loses_vote, name),
        Loss::Entries(count) => sentence!(loses_entries, name, count),
    }
}

/// Describes a `cut` or a `heal` from its line alone. `all` means the replicas that are not at the other end.
pub(super) fn written_links(script: &Script, line: &Links) -> Text {
    let end = |replicas: &Selection| match replicas {
        Selection::All => sentence!(given_others),
        Selection::These(ids) => listed(script, ids),
    };
    links(&end(&line.from), &end(&line.to), line)
}

/// Says what each disk loses, and whether its replica runs afterwards.
pub(super) fn data_loss(script: &Script, fault: &DataLoss) -> Text {
    each(script, &fault.replicas, &|name| {
        let afterwards = if fault.restarts {
            sentence!(given_restarts_after, name)
        } else {
            sentence!(given_down_after, name)
        };
        loss(name, fault.loss).then(afterwards)
    })
}

/// Lists the sides of a split. The unnamed replicas form one more side, so `split A` becomes “A | B and C”.
pub(super) fn split(script: &Script, named_sides: &[Group]) -> Text {
    let mut unnamed: Group = (1..).map(ReplicaId).take(script.names.len()).collect();
    let mut sides = Vec::new();
    for side in named_sides {
        unnamed.retain(|id| !side.contains(id));
        sides.push(listed(script, side));
    }
    if !unnamed.is_empty() {
        sides.push(listed(script, &unnamed));
    }
    let joined = sides
        .into_iter()
        .reduce(|first, second| sentence!(sides, first, second));
    sentence!(splits, sides = joined.unwrap_or_default())
}
