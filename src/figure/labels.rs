//! The short texts that the page's script draws too. They have their own file, so that a reader downloads the others
//! only once, in the wasm.

use raftarium_sentence::{Text, sentence};

use super::Fate;

include!(concat!(env!("OUT_DIR"), "/figure-labels.rs"));

pub(super) const LEADER: &str = text!(note_leader);
pub(super) const CRASHED: &str = text!(note_crashed);
pub(super) const NONE_SAFE: &str = text!(none_safe);

pub(crate) fn entries<T: Copy + PartialEq + std::fmt::Display>(first: T, last: T) -> Text {
    if first == last {
        sentence!(entry, index = first)
    } else {
        sentence!(entries, first, last)
    }
}

pub(super) fn highest_term(term: u32) -> String {
    sentence!(highest_term, term).english()
}

pub(super) fn fate_label(fate: Fate) -> String {
    match fate {
        Fate::Safe => text!(label_safe).into(),
        Fate::MayBeLost => text!(label_may_be_lost).into(),
        Fate::NeverCommitted => text!(label_never_committed).into(),
        Fate::Undecided => text!(label_undecided).into(),
    }
}
