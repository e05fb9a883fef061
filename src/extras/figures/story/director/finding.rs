//! The result of checking a claim: yes or no, with the reason.
//!
//! `B C are followers` has one finding for B and one for C, which [`Finding::of_all`] combines.

use raftarium_sentence::{Join, Text};

/// The result of a claim, or of its part about one replica.
pub(super) struct Finding {
    pub(super) holds: bool,
    /// The facts that decide it.
    pub(super) reason: Text,
}

impl Finding {
    pub(super) fn new(holds: bool, reason: Text) -> Self {
        Self { holds, reason }
    }

    pub(super) fn yes(reason: Text) -> Self {
        Self {
            holds: true,
            reason,
        }
    }

    pub(super) fn no(reason: Text) -> Self {
        Self {
            holds: false,
            reason,
        }
    }

    /// Returns the first part that fails, or else a finding with the reasons of all parts.
    pub(super) fn of_all(parts: Vec<Self>) -> Self {
        let mut reasons = Vec::new();
        for part in parts {
            if !part.holds {
                return part;
            }
            reasons.push(part.reason);
        }
        reasons.dedup();
        Self::yes(Text::list(Join::Sentences, reasons))
    }

    /// Returns the first part that holds, or else a finding with the reasons of all parts.
    pub(super) fn of_any(parts: Vec<Self>) -> Self {
        let all_fail = Self::of_all(parts.into_iter().map(Self::inverted).collect());
        all_fail.inverted()
    }

    pub(super) fn inverted(self) -> Self {
        Self::new(!self.holds, self.reason)
    }
}
