//! Searches for the next or the previous event of a kind.
//!
//! The chronicle shows which time intervals contain such an event, and the search skips the others. Within an
//! interval, events are replayed until a match is found. Messages are not in the chronicle, because they
//! occur all the time.

use super::aim::{Backward, Forward, Found, Sought, Target};
use super::present::Timeline;
use crate::replay::chronicle::MarkSpan;
use crate::replay::error::TimelineError;
use crate::replay::moment::{LOOK_BACK_EVENTS, MarkKind, is_about};
use crate::replay::playhead::Playhead;
use crate::replay::tree::Tree;
use crate::scenario::action::Action;
use crate::view::Endpoint;
use crate::view::trace::Notice;
use crate::world::World;

impl Timeline {
    pub(super) fn search_forward(&mut self, search: &mut Forward, budget: &mut u64) -> Found {
        loop {
            let events = self.world().events();
            let after = search.after.max(events);
            if events >= search.until {
                let seen = self.tree.get(self.shown()).seen.events;
                match self.next_mark(search.sought.kind, after) {
                    _ if events >= seen || search.sought.kind == MarkKind::Message => {
                        search.until = u64::MAX;
                    }
                    // No match lies before this range of events, so skip ahead to it.
                    Some(MarkSpan { first, last }) => {
                        search.until = last;
                        self.skip_to(first.saturating_sub(1));
                    }
                    None => {
                        search.until = seen;
                        self.skip_to(seen);
                    }
                }
                continue;
            }
            let probe = Probe::before(&self.now, &self.tree, search.sought);
            if let Err(end) = self.search_step(search.until_us, budget) {
                return end;
            }
            let is_it = self.world().events() > search.after
                && probe.is_met(search.sought, self.world(), &self.heard);
            if is_it {
                return Found::At(self.world().events());
            }
        }
    }

    /// Runs forward until the narration reaches the given step.
    pub(super) fn search_narration(
        &mut self,
        step: usize,
        until_us: u64,
        budget: &mut u64,
    ) -> Found {
        loop {
            if let Some(moment) = self.world().story().get(step) {
                return Found::At(moment.events);
            }
            if let Err(end) = self.search_step(until_us, budget) {
                return end;
            }
        }
    }

    /// Executes the next event of a search. Returns `Err(Found::Nothing)` if no event can run by `until_us`,
    /// and `Err(Found::NotYet)` if the budget of events is used up.
    pub(super) fn search_step(&mut self, until_us: u64, budget: &mut u64) -> Result<(), Found> {
        if self.due_at().is_none_or(|due_us| due_us > until_us) {
            return Err(Found::Nothing);
        }
        *budget = budget.checked_sub(1).ok_or(Found::NotYet)?;
        match self.go_on() {
            Err(TimelineError::Refused(_)) => Err(Found::Nothing),
            // If the recording can't be followed, the world continues without it.
            _ => Ok(()),
        }
    }

    /// Jumps to a checkpoint at or before `events` events, if that saves enough replaying.
    fn skip_to(&mut self, events: u64) {
        if events > self.world().events() + LOOK_BACK_EVENTS {
            self.approach(self.shown(), Target::Events(events));
        }
    }

    pub(super) fn search_backward(&mut self, search: &mut Backward, budget: &mut u64) -> Found {
        loop {
            let Some(playhead) = &mut search.world else {
                // Choose the next section, which precedes the one just searched.
                let kind = search.sought.kind;
                let from = if kind == MarkKind::Message {
                    search.until.checked_sub(2)
                } else {
                    match self.previous_mark(kind, search.until) {
                        Some(MarkSpan { last, .. })
                            if search.sought.replica.is_none() && last < search.until =>
                        {
                            return Found::At(last);
                        }
                        Some(span) => Some(span.first.saturating_sub(1)),
                        None => None,
                    }
                };
                let Some(from) = from else {
                    return Found::Nothing;
                };
                let playhead = self.playhead(self.shown(), |it| it.events <= from);
                search.from = playhead.world.events();
                search.world = Some(playhead);
                continue;
            };
            let ends = playhead.world.events() + 1 >= search.until;
            let probe = Probe::before(playhead, &self.tree, search.sought);
            if !ends && *budget == 0 {
                return Found::NotYet;
            }
            if ends || !matches!(playhead.step(&self.tree), Ok(Some(_))) {
                if let Some(world) = search.world.take() {
                    self.to_drop.put(world.world);
                }
                if let Some(last) = search.last {
                    return Found::At(last);
                }
                search.until = search.from + 1;
                continue;
            }
            *budget -= 1;
            let heard = playhead.world.take_notices();
            if probe.is_met(search.sought, &playhead.world, &heard) {
                search.last = Some(playhead.world.events());
            }
        }
    }

    /// Finds the first time slot in the displayed branch's history that has an event of this kind after
    /// `after` events. Returns the numbers of the slot's first and last event of that kind.
    fn next_mark(&self, kind: MarkKind, after: u64) -> Option<MarkSpan> {
        self.now.line.parts().iter().find_map(|part| {
            let until = part.until.events;
            let chronicle = self.tree.get(part.branch).chronicle.as_ref()?;
            let span = chronicle.marks(kind).find(|span| span.last > after)?;
            let last = span.last.min(until);
            (span.first <= until && last > after).then_some(MarkSpan { last, ..span })
        })
    }

    /// Finds the last time slot in the displayed branch's history that has an event of this kind before the
    /// event `before`. Returns the numbers of the slot's first and last event of that kind. If that last
    /// event lies after a fork, outside this history, returns `before` in its place.
    fn previous_mark(&self, kind: MarkKind, before: u64) -> Option<MarkSpan> {
        self.now.line.parts().iter().rev().find_map(|part| {
            let until = part.until.events;
            let chronicle = self.tree.get(part.branch).chronicle.as_ref()?;
            let in_time = |span: &MarkSpan| span.first < before && span.first <= until;
            let MarkSpan { first, last } = chronicle.marks(kind).rfind(in_time)?;
            // The slot's last match may lie after the fork, outside the displayed branch's history. In that
            // case, return `before`, so that the caller replays the slot.
            let last = if last > until { before } else { last };
            Some(MarkSpan { first, last })
        })
    }
}

/// State captured before an event, used afterwards to decide whether the event matches a search.
#[derive(Default)]
struct Probe {
    /// The sender and the receiver of the message that the event delivers or drops.
    message: Option<[Endpoint; 2]>,
    /// The number of messages sent before the event.
    sent: u64,
}

impl Probe {
    fn before(playhead: &Playhead, tree: &Tree, sought: Sought) -> Self {
        if sought.kind != MarkKind::Message {
            return Self::default();
        }
        let network = &playhead.world.network;
        let due = playhead.next_due(tree).map(|due| due.action);
        let message = match due {
            Some(Action::Deliver { message } | Action::Drop { message }) => network.get(message),
            _ => None,
        };
        Self {
            message: message.map(|packet| [packet.from, packet.to]),
            sent: network.sent().total(),
        }
    }

    /// True if the event that has happened since this probe was taken matches the search.
    fn is_met(&self, sought: Sought, world: &World, heard: &[Notice]) -> bool {
        let Sought { kind, replica } = sought;
        if kind != MarkKind::Message {
            let mut of_kind = heard.iter().filter(|it| MarkKind::of(it) == Some(kind));
            return of_kind.any(|it| replica.is_none_or(|replica| is_about(it, replica)));
        }
        let fits =
            |ends: [Endpoint; 2]| replica.is_none_or(|id| ends.contains(&Endpoint::Replica(id)));
        let mut sent = world.network.packets().filter(|it| it.id.0 > self.sent);
        self.message.is_some_and(fits) || sent.any(|it| fits([it.from, it.to]))
    }
}
