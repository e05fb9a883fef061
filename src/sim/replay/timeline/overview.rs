//! Summaries of a timeline: an overview of a run, its notable events, and its journal.

use serde::Serialize;

use super::present::Timeline;
use crate::replay::chronicle::{Bucket, includes};
use crate::replay::error::TimelineError;
use crate::replay::moment::{MarkKind, Moment};
use crate::replay::tree::BranchId;
use crate::view::trace::{Notice, TraceEvent};

/// An overview has at most this many buckets.
pub(super) const BUCKETS_MAX: usize = 2_048;

/// A summary of a run, divided into equal time intervals.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Overview {
    /// The start of the overview, in microseconds of virtual time.
    pub from_us: u64,
    /// The end of the overview, in microseconds of virtual time.
    pub to_us: u64,
    /// The resolution of the underlying data, in microseconds. If the buckets are narrower than this, some of
    /// them have no counts and only repeat the previous state.
    pub resolution_us: u64,
    /// The summaries of equally long intervals, in order.
    pub buckets: Vec<Bucket>,
}

impl Timeline {
    /// Returns the moment up to which the displayed branch has summaries. A loaded recording knows its end
    /// before it has been replayed that far.
    #[doc(hidden)]
    #[must_use]
    pub fn summarised_until(&self) -> Moment {
        let mut parts = self.now.line.parts().iter();
        let unfinished =
            parts.find(|part| self.tree.get(part.branch).seen.events < part.until.events);
        self.tree
            .get(unfinished.map_or(self.shown(), |part| part.branch))
            .seen
    }

    /// Summarises the history of a branch, including the part that it shares with its ancestors, in intervals
    /// of equal length. Intervals that have not been run yet have no counts, and repeat the last known state.
    ///
    /// # Errors
    /// [`TimelineError::NoSuchBranch`], or [`TimelineError::Buckets`] if `buckets` is zero or too large, or
    /// if `to_us` is not after `from_us`.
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
        // A bucket into which no recorded time slot falls shows the state at the end of the previous slot.
        let mut quiet = Bucket::default();
        let mut resolution_us = 0;
        for part in self.tree.line(branch).parts() {
            let Some(chronicle) = &self.tree.get(part.branch).chronicle else {
                continue;
            };
            resolution_us = resolution_us.max(chronicle.width_us());
            for slot in chronicle.slots() {
                // A branch may begin in the middle of a slot.
                let at_us = slot.at_us.max(part.from.at_us);
                if at_us > part.until.at_us || at_us >= to_us {
                    break;
                }
                if at_us >= from_us {
                    let place = u128::from(at_us - from_us) * buckets as u128 / span;
                    let place = usize::try_from(place).unwrap_or(0).min(buckets - 1);
                    all.resize(all.len().max(place + 1), quiet);
                    all[place].take_in(&slot);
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

    /// Returns the notices of elections, faults and their repairs, violations, stale reads and stalls in a
    /// branch's history, as far as its journal still keeps them. The interval is from `from_us` up to but
    /// excluding `to_us`, in microseconds. Returns at most the newest `limit` notices, oldest first.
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

    /// Returns the notices up to the displayed moment, in order: first the important older notices that are
    /// still kept, then all recent notices. Each part is limited to its newest `limit` notices. The result
    /// does not depend on how the moment was reached.
    pub fn journal(&self, limit: usize) -> Vec<Notice> {
        let since = self.recent(0).next().map_or(u64::MAX, |it| it.event);
        let mut older: Vec<&Notice> = Vec::new();
        for notice in self.important_notices().filter(|it| it.event < since) {
            older.pop_if(|last| includes(notice, last));
            older.push(notice);
        }
        older.drain(..older.len().saturating_sub(limit));
        let mut recent: Vec<&Notice> = self.recent(0).rev().take(limit).collect();
        recent.reverse();
        older.into_iter().chain(recent).cloned().collect()
    }

    /// Returns the important notices up to the displayed moment that are still kept, in order.
    pub(crate) fn important_notices(&self) -> impl DoubleEndedIterator<Item = &Notice> + Clone {
        self.journal_of(self.shown(), self.world().events())
    }

    /// Returns the journal of a branch, including its ancestors' parts, up to the event `upto`.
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

/// True if the notice is shown as a marker on the timeline's slider: an election, a fault or its repair, a
/// violation, a stale read or a stall.
fn is_mark(notice: &Notice) -> bool {
    matches!(
        MarkKind::of(notice),
        Some(MarkKind::Election | MarkKind::Fault | MarkKind::Violation)
    ) || matches!(notice.what, TraceEvent::Stuck { .. })
}
