//! Records the periods in which each replica named itself in the field `leader`.

use std::collections::BTreeMap;
use std::ops::Range;

#[derive(Default)]
pub(super) struct Claims {
    /// The beginning of each claim that still lasts, by replica.
    since_us: BTreeMap<usize, u64>,
    /// The ends of each replica's earlier claims.
    ends_us: BTreeMap<usize, Vec<u64>>,
}

impl Claims {
    /// Records whether a replica's latest message names that replica as the leader.
    pub(super) fn record(&mut self, node: usize, leads: bool, now_us: u64) {
        if leads {
            self.since_us.entry(node).or_insert(now_us);
        } else if self.since_us.remove(&node).is_some() {
            self.ends_us.entry(node).or_default().push(now_us);
        }
    }

    /// Returns the time since which the replica has claimed to lead, if it still does.
    pub(super) fn leads_since_us(&self, node: usize) -> Option<u64> {
        self.since_us.get(&node).copied()
    }

    /// True if the replica gave up a claim during this time.
    pub(super) fn stepped_down(&self, node: usize, span_us: &Range<u64>) -> bool {
        let mut ends_us = self.ends_us.get(&node).into_iter().flatten();
        ends_us.any(|end_us| span_us.contains(end_us))
    }
}
