//! Builds the event graph of a section of a branch: its happenings and their causes.
//!
//! The section is replayed in slices on a separate world, so the displayed moment does not change. Tracing
//! stops at the furthest moment that the branch has reached, and can continue once the branch has run
//! further.

use serde::Serialize;

use super::present::Timeline;
use crate::causality::{CausalGraph, HAPPENINGS_MAX};
use crate::replay::error::TimelineError;
use crate::replay::playhead::Playhead;
use crate::replay::tree::BranchId;

/// The progress of a [`Tracing`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct TraceProgress {
    /// True if tracing cannot continue for now: it has reached the end of the section or the furthest moment
    /// that the branch has reached, or the graph is full.
    pub done: bool,
    /// The number of events replayed so far.
    pub replayed: u64,
    /// The time up to which the section has been traced, in microseconds. Once `done` is true and the graph
    /// is not full, this is the end of the section, even if the branch has not run that far.
    pub upto_us: u64,
    /// The number of happenings in the graph.
    pub happenings: u32,
    /// True if the graph has reached its limit, so later happenings are missing.
    pub full: bool,
}

/// An event graph under construction; see [`Timeline::trace`].
#[derive(Clone, Debug)]
pub struct Tracing {
    playhead: Playhead,
    from_us: u64,
    to_us: u64,
    room: usize,
    replayed: u64,
    empty: CausalGraph,
}

impl Timeline {
    /// Starts building the event graph of a branch's history from `from_us` to `to_us` inclusive, in
    /// microseconds.
    ///
    /// # Errors
    /// [`TimelineError::NoSuchBranch`].
    pub fn trace(
        &self,
        branch: BranchId,
        from_us: u64,
        to_us: u64,
    ) -> Result<Tracing, TimelineError> {
        self.tree.known(branch)?;
        Ok(Tracing {
            playhead: self.playhead(branch, |it| it.at_us < from_us),
            from_us,
            to_us,
            room: HAPPENINGS_MAX,
            replayed: 0,
            empty: CausalGraph::default(),
        })
    }
}

impl Tracing {
    /// Advances the tracing by at most this many events. `timeline` must be the timeline that started the
    /// tracing.
    pub fn advance(&mut self, timeline: &Timeline, events: u64) -> TraceProgress {
        let mut budget = events;
        while budget > 0 && self.go_on(timeline) {
            budget -= 1;
        }
        self.replayed += events - budget;
        self.progress(timeline)
    }

    /// Limits the graph to this many happenings instead of [`HAPPENINGS_MAX`]. Call this before the first
    /// `advance`.
    #[must_use]
    pub fn with_room(mut self, happenings: u32) -> Self {
        self.room = happenings.try_into().unwrap_or(usize::MAX);
        self
    }

    /// Extends the traced section to `to_us`, if that is later than its current end.
    pub fn extend(&mut self, to_us: u64) {
        self.to_us = self.to_us.max(to_us);
    }

    /// Returns the traced branch.
    pub fn branch(&self) -> BranchId {
        self.playhead.line.branch()
    }

    /// Returns the start of the traced section, in microseconds.
    pub fn from_us(&self) -> u64 {
        self.from_us
    }

    /// Returns the end of the traced section, in microseconds.
    pub fn to_us(&self) -> u64 {
        self.to_us
    }

    /// Returns the event graph as built so far.
    pub fn graph(&self) -> &CausalGraph {
        self.playhead.world.traced().unwrap_or(&self.empty)
    }

    /// Returns the progress of the tracing.
    pub fn progress(&self, timeline: &Timeline) -> TraceProgress {
        let next_us = self.next_us(timeline);
        let happenings = u32::try_from(self.graph().len()).unwrap_or(u32::MAX);
        TraceProgress {
            done: next_us.is_none(),
            replayed: self.replayed,
            upto_us: match next_us {
                None if !self.graph().is_full() => self.to_us,
                _ => self.playhead.world.now_us(),
            },
            happenings,
            full: self.graph().is_full(),
        }
    }

    /// Replays the next event of the section. Returns false if there is none.
    fn go_on(&mut self, timeline: &Timeline) -> bool {
        let Some(next_us) = self.next_us(timeline) else {
            return false;
        };
        if next_us >= self.from_us && self.playhead.world.traced().is_none() {
            self.playhead.world.begin_trace(self.room);
        }
        let stepped = self.playhead.step(&timeline.tree);
        self.playhead.world.drop_notices();
        matches!(stepped, Ok(Some(_)))
    }

    /// Returns the time of the section's next event. Returns `None` if the section is over, the branch has
    /// not run that far, or the graph is full.
    fn next_us(&self, timeline: &Timeline) -> Option<u64> {
        let branch = timeline.tree.known(self.branch()).ok()?;
        let events = self.playhead.world.events();
        if events >= branch.seen.events.max(branch.end.events) || self.graph().is_full() {
            return None;
        }
        let next_us = self.playhead.next_due_us(&timeline.tree);
        next_us.filter(|&at_us| at_us <= self.to_us)
    }
}
