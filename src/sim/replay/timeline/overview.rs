//! What a timeline tells of itself: its branches, a run at a glance, and what happened.

use serde::Serialize;

use super::present::Timeline;
use crate::replay::chronicle::{Bucket, includes};
use crate::replay::fault::TimelineError;
use crate::replay::moment::MarkKind;
use crate::replay::tree::BranchId;
use crate::view::trace::{Notice, TraceEvent};

/// An overview has at most this many buckets.
pub(super) const BUCKETS_MAX: usize = 2_048;

/// A run at a glance.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Overview {
    /// Where it begins, in microseconds of virtual time.
    pub from_us: u64,
    /// Where it ends.
    pub to_us: u64,
    /// What is kept is this coarse, in microseconds: of buckets that are narrower some are empty.
    pub resolution_us: u64,
    /// Stretches of equal length, in order.
    pub buckets: Vec<Bucket>,
}

impl Timeline {
    /// What happened on the whole way of a branch, its ancestors' part of it included, in
    /// stretches of equal length. What was not run yet is empty.
    ///
    /// # Errors
    /// [`TimelineError::NoSuchBranch`], or [`TimelineError::Buckets`] if there are none or too
    /// many of them, or no time between the two.
    ///
    /// # Panics
    /// Never: a part of a span is no longer than the span.
    pub fn overview(
        &self,
        branch: BranchId,
        from_us: u64,
        to_us: u64,
        buckets: usize,
    ) -> Result<Overview, TimelineError> {
        self.tree.known(branch)?;
        if !(1..=BUCKETS_MAX).contains(&buckets) || to_us <= from_us {
            return Err(TimelineError::Buckets);
        }
        let span = u128::from(to_us - from_us);
        let begin_us = |place: usize| {
            let after = span * place as u128 / buckets as u128;
            from_us + u64::try_from(after).expect("it is less than the span")
        };
        let mut all: Vec<Bucket> = Vec::with_capacity(buckets);
        // A bucket without a slot of its own shows how things stood after the slot before it.
        let mut quiet = Bucket::default();
        let mut resolution_us = 0;
        for part in self.tree.line(branch).parts() {
            let Some(chronicle) = &self.tree.get(part.branch).chronicle else {
                continue;
            };
            resolution_us = resolution_us.max(chronicle.width_us());
            for (at_us, slot) in chronicle.slots() {
                // A branch begins within a slot.
                let at_us = at_us.max(part.from.at_us);
                if at_us > part.until.at_us || at_us >= to_us {
                    break;
                }
                if at_us >= from_us {
                    let place = u128::from(at_us - from_us) * buckets as u128 / span;
                    let place = usize::try_from(place).unwrap_or(0).min(buckets - 1);
                    all.resize(all.len().max(place + 1), quiet);
                    all[place].take_in(slot);
                }
                quiet = slot.without_counts();
            }
        }
        all.resize(buckets, quiet);
        for (place, bucket) in all.iter_mut().enumerate() {
            bucket.at_us = begin_us(place);
        }
        Ok(Overview {
            from_us,
            to_us,
            resolution_us,
            buckets: all,
        })
    }

    /// The notices of a branch's whole way that matter and lie between two moments, in
    /// microseconds, the last not included: at most the `limit` newest.
    ///
    /// # Errors
    /// [`TimelineError::NoSuchBranch`].
    pub fn marks(
        &self,
        branch: BranchId,
        from_us: u64,
        to_us: u64,
        limit: usize,
    ) -> Result<Vec<Notice>, TimelineError> {
        self.tree.known(branch)?;
        let within = |it: &&Notice| (from_us..to_us).contains(&it.at_us) && is_mark(it);
        let all = self.journal_of(branch, u64::MAX).filter(within);
        let mut newest: Vec<Notice> = all.rev().take(limit).cloned().collect();
        newest.reverse();
        Ok(newest)
    }

    /// What happened up to the moment that is shown, in order: all that matters, as far back as it is
    /// kept, and everything of the last stretch; of both at most the `limit` newest. It does not
    /// matter how one came here.
    pub fn journal(&self, limit: usize) -> Vec<Notice> {
        let since = self.recent(0).next().map_or(u64::MAX, |it| it.event);
        let mut told: Vec<&Notice> = Vec::new();
        for notice in self.told().filter(|it| it.event < since) {
            told.pop_if(|last| includes(notice, last));
            told.push(notice);
        }
        told.drain(..told.len().saturating_sub(limit));
        let mut recent: Vec<&Notice> = self.recent(0).rev().take(limit).collect();
        recent.reverse();
        told.into_iter().chain(recent).cloned().collect()
    }

    /// What happened up to the moment that is shown, in order: all that matters, as far back as it is
    /// kept.
    pub(crate) fn told(&self) -> impl DoubleEndedIterator<Item = &Notice> + Clone {
        self.journal_of(self.shown(), self.world().events())
    }

    /// The journal of a branch's whole way, up to an event.
    fn journal_of(
        &self,
        branch: BranchId,
        upto: u64,
    ) -> impl DoubleEndedIterator<Item = &Notice> + Clone {
        let parts = self.tree.line(branch).parts().to_vec();
        parts.into_iter().flat_map(move |part| {
            let chronicle = self.tree.get(part.branch).chronicle.as_ref();
            let journal = chronicle.map_or(&[][..], |it| it.journal());
            let upto = upto.min(part.until.events);
            &journal[..journal.partition_point(|it| it.event <= upto)]
        })
    }
}

/// Whether a notice is one for a pin on a scrubber.
fn is_mark(notice: &Notice) -> bool {
    matches!(
        MarkKind::of(notice),
        Some(MarkKind::Election | MarkKind::Fault | MarkKind::Violation)
    ) || matches!(notice.what, TraceEvent::Stuck { .. })
}
