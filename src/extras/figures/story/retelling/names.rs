//! Puts the replicas of a story's line into words: `B C` becomes “B and C”, and `all` becomes “every replica”.

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Join, Text, sentence};

use crate::story::grammar::{Group, Selection};
use crate::story::script::Script;

pub(super) fn listed(script: &Script, ids: &[ReplicaId]) -> Text {
    Text::list(Join::And, ids.iter().map(|&id| script.name(id)))
}

pub(super) fn selected(script: &Script, replicas: &Selection) -> Text {
    match replicas {
        Selection::All => sentence!(given_every),
        Selection::These(ids) => listed(script, ids),
    }
}

/// Repeats a sentence for each replica, as in “B crashes. C crashes.” `all` gets one sentence.
pub(super) fn each(
    script: &Script,
    replicas: &Selection,
    sentence_for: &dyn Fn(&Text) -> Text,
) -> Text {
    let Selection::These(ids) = replicas else {
        return sentence_for(&sentence!(given_every)).capital();
    };
    let sentences = ids.iter().map(|&id| sentence_for(&listed(script, &[id])));
    Text::list(Join::Sentences, sentences)
}

/// Names the receivers of a message, which never include its sender. Here `all` means those that it can reach.
pub(super) fn receivers(script: &Script, sender: ReplicaId, replicas: &Selection) -> Text {
    let Selection::These(ids) = replicas else {
        return sentence!(given_reachable);
    };
    let others: Group = ids.iter().copied().filter(|&id| id != sender).collect();
    if others.is_empty() {
        sentence!(given_no_other)
    } else {
        listed(script, &others)
    }
}
