//! Seeking: jumps to the nearest checkpoint before the target moment, and replays from there in slices. The
//! display of a moment also depends on the events just before it. If their notices are no longer known, those
//! events are replayed after the target is reached.
//!
//! The displayed world is always at a real moment of the branch, so a seek may be abandoned at any time, and
//! the timeline then stays where the seek had got to. Only a backward search uses separate worlds, and it
//! does not change the display until it finds a match.

use raftarium_raft::NUMBER_MAX;
use serde::Serialize;

use super::aim::{
    Aim, Backward, Forward, Found, Origin, Recall, SeekRequest, SeekState, SeekTo, Sought, Target,
};
use super::present::Timeline;
use crate::replay::error::TimelineError;
use crate::replay::moment::{LOOK_BACK_EVENTS, Moment, is_well_before};
use crate::replay::playhead::Playhead;
use crate::replay::tree::{Branch, BranchId};

/// A forward search gives up this many microseconds after the furthest moment that the branch has reached.
const SEARCH_BEYOND_US: u64 = 600_000_000;

/// A search for a narration step gives up this many microseconds of virtual time after the moment at which the
/// seek began.
const NARRATION_BEYOND_US: u64 = 60_000_000;

/// The progress of a seek.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct SeekProgress {
    /// True if the seek has finished. The target may already be displayed shortly before then, but without
    /// the notices that precede it.
    pub done: bool,
    /// False if a search (for the next or previous match, or for a narration step) has found nothing. The
    /// timeline then returns to the moment at which the seek began.
    pub found: bool,
    /// The displayed moment.
    pub now: Moment,
    /// The number of events that the seek has replayed so far.
    pub replayed: u64,
    /// The approximate number of events left to replay.
    pub left: u64,
}

/// A seek in progress; see [`Timeline::seek`]. If this handle is dropped, the seek can be
/// [resumed](Timeline::seeking) later.
#[derive(Debug)]
pub struct Seek<'a> {
    timeline: &'a mut Timeline,
}

impl Seek<'_> {
    /// Advances the seek by at most this many events.
    pub fn advance(&mut self, events: u64) -> SeekProgress {
        self.timeline.seek_on(events)
    }

    /// Runs the seek to completion.
    pub fn finish(mut self) -> SeekProgress {
        loop {
            let progress = self.advance(u64::MAX);
            if progress.done {
                return progress;
            }
        }
    }

    /// Returns the progress of the seek.
    pub fn progress(&self) -> SeekProgress {
        self.timeline.seek_progress()
    }

    /// Abandons the seek, and stays at the displayed moment.
    pub fn cancel(self) {
        self.timeline.leave_seek();
    }
}

impl Timeline {
    /// Starts a seek, replacing any seek in progress. If the target is a known moment, the display may jump
    /// immediately to the nearest checkpoint before it. Use the returned `Seek` to replay the remaining
    /// events.
    ///
    /// # Errors
    /// [`TimelineError::NoSuchBranch`], [`TimelineError::NoSuchReplica`], or [`TimelineError::Beyond`] for a
    /// moment that no world can reach. The timeline is then unchanged.
    pub fn seek(&mut self, request: SeekRequest) -> Result<Seek<'_>, TimelineError> {
        let shown = self.shown();
        let branch = request.branch.unwrap_or(shown);
        let &Branch { seen, end, .. } = self.tree.known(branch)?;
        if let Some(replica) = request.replica
            && !(1..=self.world().scenario().total()).contains(&replica.0)
        {
            return Err(TimelineError::NoSuchReplica(replica));
        }
        let asked_for = match request.to {
            SeekTo::TimeUs(number) | SeekTo::Events(number) => number,
            SeekTo::Moment(moment) => moment.events.max(moment.at_us),
            SeekTo::Next(_) | SeekTo::Previous(_) | SeekTo::StoryStep(_) | SeekTo::End {} => 0,
        };
        if asked_for > NUMBER_MAX {
            return Err(TimelineError::Beyond(asked_for));
        }

        let origin = Origin {
            branch: shown,
            moment: Moment::of(self.world()),
        };
        self.outbox.clear();
        let target = match request.to {
            SeekTo::TimeUs(at_us) => Some(Target::Time(at_us)),
            SeekTo::Events(events) => Some(Target::Events(events)),
            SeekTo::Moment(moment) => Some(Target::Moment(moment)),
            SeekTo::End {} if end.events > seen.events => Some(Target::Events(end.events)),
            // Seek to the exact event count and time. Seeking by time alone could also run events that are
            // due at that time but were never run on this branch.
            SeekTo::End {} => Some(Target::Moment(end)),
            // On another branch, start the search at the event count of the displayed moment, or at that
            // branch's end if it has fewer events.
            SeekTo::Next(_) | SeekTo::Previous(_) | SeekTo::StoryStep(_) if branch != shown => {
                Some(Target::Events(origin.moment.events.min(end.events)))
            }
            SeekTo::Next(_) | SeekTo::Previous(_) | SeekTo::StoryStep(_) => None,
        };
        if let Some(target) = target {
            self.approach(branch, target);
        }
        let after = match target {
            Some(Target::Events(events)) => events,
            _ => origin.moment.events,
        };
        let replica = request.replica;
        let aim = match request.to {
            SeekTo::Next(kind) => Aim::Forward(Forward {
                sought: Sought { kind, replica },
                after,
                until: 0,
                until_us: seen.at_us.max(origin.moment.at_us) + SEARCH_BEYOND_US,
            }),
            SeekTo::Previous(kind) => Aim::Backward(Box::new(Backward {
                sought: Sought { kind, replica },
                world: None,
                from: after,
                until: after,
                last: None,
            })),
            SeekTo::StoryStep(step) => Aim::Narration {
                step: usize::try_from(step).unwrap_or(usize::MAX),
                until_us: origin.moment.at_us + NARRATION_BEYOND_US,
            },
            _ => target.map_or(Aim::Reached, Aim::At),
        };
        self.seek = Some(SeekState {
            aim,
            origin,
            replayed: 0,
            found: true,
        });
        // The target may already be reached.
        self.seek_on(0);
        Ok(Seek { timeline: self })
    }

    /// Returns the seek in progress, if any.
    pub fn seeking(&mut self) -> Option<Seek<'_>> {
        let seek = self.seek.as_ref();
        let under_way = seek.is_some_and(|it| !matches!(it.aim, Aim::Reached));
        under_way.then_some(Seek { timeline: self })
    }

    /// Abandons any seek in progress. Stays at the displayed moment, and recovers the notices that precede
    /// it.
    pub(super) fn leave_seek(&mut self) {
        let recall = match self.seek.take().map(|it| it.aim) {
            None | Some(Aim::Reached) => None,
            Some(Aim::Recall(recall)) => Some(recall),
            Some(_) => self.look_back(),
        };
        if let Some(mut recall) = recall {
            self.recall(&mut recall, &mut { u64::MAX });
        }
    }

    fn seek_progress(&self) -> SeekProgress {
        let now = Moment::of(self.world());
        let seek = self.seek.as_ref();
        let aim = seek.map_or(&Aim::Reached, |it| &it.aim);
        let left = match aim {
            Aim::Reached => 0,
            Aim::At(Target::Time(at_us)) => self.events_until(*at_us),
            Aim::At(Target::Events(events) | Target::Moment(Moment { events, .. })) => {
                events.saturating_sub(now.events).max(1)
            }
            // The time of the next match is unknown, so estimate the events until the search gives up.
            Aim::Forward(it) if it.until == u64::MAX => self.events_until(it.until_us),
            Aim::Forward(it) => it.until.saturating_sub(now.events).max(1),
            Aim::Backward(it) => it.until.saturating_sub(it.from) + 1,
            Aim::Narration { until_us, .. } => self.events_until(*until_us),
            Aim::Recall(it) => it.until.saturating_sub(it.world.world.events()).max(1),
        };
        SeekProgress {
            done: matches!(aim, Aim::Reached),
            found: seek.is_none_or(|it| it.found),
            now,
            replayed: seek.map_or(0, |it| it.replayed),
            left,
        }
    }

    /// Estimates the number of events until `at_us`, from the rate of events so far.
    fn events_until(&self, at_us: u64) -> u64 {
        let now = Moment::of(self.world());
        let seen = self.tree.get(self.shown()).seen;
        let base = seen.max(now);
        let ahead = u128::from(at_us.saturating_sub(now.at_us));
        let events = ahead * u128::from(base.events) / u128::from(base.at_us.max(1));
        // This number is also passed to JavaScript, so it must be a safe integer there.
        u64::try_from(events).map_or(NUMBER_MAX, |events| events.clamp(1, NUMBER_MAX))
    }

    /// Advances the current seek by at most this many events.
    #[doc(hidden)]
    pub fn seek_on(&mut self, events: u64) -> SeekProgress {
        let mut budget = events;
        // One phase may lead to another: a backward search that has found its event turns into a seek to that
        // event, and an arrival may be followed by recovering the recent notices.
        while let Some(mut seek) = self.seek.take() {
            let before = budget;
            let next = self.next_aim(&mut seek, &mut budget);
            seek.replayed += before - budget;
            self.replayed += before - budget;
            let goes_on = matches!(next, Some(Aim::At(_) | Aim::Recall(_)));
            seek.aim = next.unwrap_or(seek.aim);
            self.seek = Some(seek);
            if !goes_on {
                break;
            }
        }
        self.seek_progress()
    }

    /// Continues the current phase (`aim`) of a seek. Returns the next phase, or `None` if the budget of
    /// events runs out first.
    fn next_aim(&mut self, seek: &mut SeekState, budget: &mut u64) -> Option<Aim> {
        let found = match &mut seek.aim {
            Aim::Reached => return Some(Aim::Reached),
            Aim::At(target) => return self.run_to(*target, budget).then(|| self.there()),
            Aim::Recall(recall) => return self.recall(recall, budget).then_some(Aim::Reached),
            Aim::Forward(search) => self.search_forward(search, budget),
            Aim::Backward(search) => self.search_backward(search, budget),
            Aim::Narration { step, until_us } => self.search_narration(*step, *until_us, budget),
        };
        match found {
            // A backward search replays separate worlds, so the displayed world has not moved yet.
            Found::At(events) if matches!(seek.aim, Aim::Backward(_)) => {
                self.approach(self.shown(), Target::Events(events));
                Some(Aim::At(Target::Events(events)))
            }
            Found::At(_) => Some(self.there()),
            Found::NotYet => None,
            Found::Nothing => Some(self.go_back(seek)),
        }
    }

    /// Handles the arrival at the target. Returns `Aim::Recall` if the notices just before it must still be
    /// recovered.
    fn there(&mut self) -> Aim {
        self.compare_shown();
        self.look_back().map_or(Aim::Reached, Aim::Recall)
    }

    /// Prepares a replay of the events just before the displayed moment. Returns `None` if their notices are
    /// already known.
    fn look_back(&self) -> Option<Box<Recall>> {
        if self.knows_recent() {
            return None;
        }
        let now = Moment::of(self.world());
        let world = self.playhead(self.shown(), |it| is_well_before(it, now));
        Some(Box::new(Recall {
            from: Moment::of(&world.world),
            world,
            until: self.recent_from.events,
            heard: Vec::new(),
        }))
    }

    /// Continues replaying the events just before the displayed moment. Returns true if the replay has
    /// finished.
    fn recall(&mut self, recall: &mut Recall, budget: &mut u64) -> bool {
        let Recall { world, heard, .. } = recall;
        while world.world.events() < recall.until {
            if *budget == 0 {
                return false;
            }
            *budget -= 1;
            if !matches!(world.step(&self.tree), Ok(Some(_))) {
                return true;
            }
            heard.append(&mut world.world.take_notices());
        }
        self.know_recent_from(recall.from, std::mem::take(heard));
        true
    }

    /// Goes back to the moment at which the seek began, after a search has found nothing.
    fn go_back(&mut self, seek: &mut SeekState) -> Aim {
        seek.found = false;
        let Origin { branch, moment } = seek.origin;
        if self.shown() == branch && Moment::of(self.world()) == moment {
            return self.there();
        }
        self.approach(branch, Target::Moment(moment));
        Aim::At(Target::Moment(moment))
    }

    /// Moves to the best starting point for reaching `target`: the nearest checkpoint before it, or the
    /// displayed moment.
    pub(super) fn approach(&mut self, branch: BranchId, target: Target) {
        let line = self.tree.line(branch);
        let here = Moment::of(self.world());
        let shared = line.shared_with(&self.now.line);
        let on_the_way = here.events <= shared
            && match target {
                // Compare strictly, because time may have advanced since the last event.
                Target::Events(events) => here.events < events,
                _ => target.is_from(here),
            };
        let start = self.copies.last(&line, |it| target.is_from(it));
        // Continue from the displayed moment unless the checkpoint is far ahead of it. After a jump,
        // recovering the recent notices would mean replaying about as many events anyway.
        if on_the_way && here.events + LOOK_BACK_EVENTS >= start.events() {
            self.now.line = line;
            self.now.done = self.tree.done(&self.now.line, here.events);
            self.find_copies();
        } else {
            self.jump(Playhead::new(start.clone(), line, &self.tree));
        }
    }

    /// Runs forward to `target`. Returns true if the world has arrived or cannot go further, and false if the
    /// budget ran out.
    fn run_to(&mut self, target: Target, budget: &mut u64) -> bool {
        loop {
            let until_us = match target {
                Target::Time(at_us) => at_us,
                Target::Events(events) if self.world().events() >= events => return true,
                Target::Moment(moment) if self.world().events() >= moment.events => {
                    self.pass(moment.at_us);
                    return true;
                }
                _ => u64::MAX,
            };
            if let Err(end) = self.search_step(until_us, budget) {
                if let (Found::Nothing, Target::Time(at_us)) = (&end, target) {
                    self.pass(at_us);
                }
                return !matches!(end, Found::NotYet);
            }
        }
    }
}
