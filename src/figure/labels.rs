//! The short texts that the page's script draws too. They have their own file, so that a reader downloads the others
//! only once, in the wasm.

use raftarium_sentence::{Text, sentence};

use super::Fate;
use crate::text::say;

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
    say!(highest_term, term)
}

pub(super) fn fate_label(fate: Fate) -> String {
    match fate {
        Fate::Safe => say!(label_safe),
        Fate::MayBeLost => say!(label_may_be_lost),
        Fate::NeverCommitted => say!(label_never_committed),
        Fate::Undecided => say!(label_undecided),
    }
}
