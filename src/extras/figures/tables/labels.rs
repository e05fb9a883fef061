//! The short texts that the page's script draws too. They have their own file, so that a reader downloads the others
//! only once, in the wasm.

use raftarium_sentence::{Template, Text, sentence, template};

use super::Fate;

include!(concat!(env!("OUT_DIR"), "/figure-labels.rs"));

pub(super) const LEADER: Template = template!(note_leader);
pub(super) const CRASHED: Template = template!(note_crashed);
pub(super) const NONE_SAFE: Template = template!(none_safe);

pub(crate) fn entries<T: Copy + PartialEq + std::fmt::Display>(first: T, last: T) -> Text {
    if first == last {
        sentence!(entry, index = first)
    } else {
        sentence!(entries, first, last)
    }
}

pub(super) fn highest_term(term: u32) -> Text {
    sentence!(highest_term, term)
}

pub(super) fn fate_label(fate: Fate) -> Text {
    match fate {
        Fate::Safe => sentence!(label_safe),
        Fate::MayBeLost => sentence!(label_may_be_lost),
        Fate::NeverCommitted => sentence!(label_never_committed),
        Fate::Undecided => sentence!(label_undecided),
    }
}
