//! Shrinks a successful future to as few actions as possible.
//!
//! Removing moves gets stuck when each remaining move is needed, even though a shorter solution exists: with
//! another seed a timer may expire by itself, and a new solution may work quite differently. So shrinking
//! also tries random variations.

use raftarium_adversary::renumbered;
use raftarium_raft::ReplicaId;
use raftarium_raft::rng::Pcg32;
use raftarium_sim::Moment;
use raftarium_sim::action::Action;

use super::SearchReport;
use super::draw::{self, draw_reseed, place};
use super::future::{Future, Move};

/// Shrinking ends when this many events, times `budget_factor`, have been simulated without finding a
/// solution with fewer actions.
const BUDGET_EVENTS: u64 = 150_000;

pub(super) fn shrink(
    found: Future<'_>,
    rng: &mut Pcg32,
    report: &mut SearchReport,
    mut should_continue: impl FnMut(&SearchReport) -> bool,
) {
    report.announce(&found);
    if should_continue(report) {
        let shortened = report.events;
        Shrinker {
            best: found,
            shortened,
            rng,
            report,
            should_continue: &mut should_continue,
        }
        .run();
    }
    report.shrinking = false;
}

/// The cost to minimize: first the number of actions, then the number of events.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Cost {
    actions: usize,
    events: u64,
}

fn cost(future: &Future<'_>) -> Cost {
    Cost {
        actions: future.world.interventions().len(),
        events: future.events(),
    }
}

/// The state of shrinking. The methods return `None` once `should_continue` has returned false.
struct Shrinker<'a, 'b> {
    best: Future<'a>,
    /// The total number of events that the search had simulated when it last found a solution with fewer
    /// actions.
    shortened: u64,
    rng: &'b mut Pcg32,
    report: &'b mut SearchReport,
    should_continue: &'b mut dyn FnMut(&SearchReport) -> bool,
}

impl<'a> Shrinker<'a, '_> {
    fn run(&mut self) -> Option<()> {
        let mut current = self.pruned(self.best.clone())?;
        while self.report.events - self.shortened < BUDGET_EVENTS * self.budget_factor() {
            let is_new = self.rng.below(4) == 0;
            let next = if is_new {
                let drawn = draw::future(self.best.present, self.rng);
                self.weigh(drawn)?
            } else {
                let moves = self.varied(current.moves.clone());
                self.play(&moves)?
            };
            if !next.is_found() {
                continue;
            }
            let is_promising = is_new || cost(&next).actions < cost(&current).actions;
            let next = if is_promising {
                self.pruned(next)?
            } else {
                next
            };
            // Accept an equally long solution too, because varying it leads to different candidates.
            if cost(&next).actions <= cost(&current).actions {
                current = next;
            }
        }
        self.pruned(self.best.clone()).map(drop)
    }

    /// Returns the multiplier for the event budget: the number of actions in the best solution, limited to 5
    /// to 12. Returns 0 if that solution has no actions, so that shrinking ends.
    fn budget_factor(&self) -> u64 {
        match cost(&self.best).actions {
            0 => 0,
            actions => actions.clamp(5, 12) as u64,
        }
    }

    /// Removes chunks of moves, the largest first (delta debugging: Zeller and Hildebrandt, 2002).
    fn pruned(&mut self, mut future: Future<'a>) -> Option<Future<'a>> {
        let mut piece = (future.moves.len() / 2).max(3);
        while piece > 0 {
            let (before, mut start) = (future.moves.len(), 0);
            while start + piece <= future.moves.len() {
                let mut fewer = future.moves.clone();
                fewer.drain(start..start + piece);
                let next = self.play(&fewer)?;
                if next.is_found()
                    && cost(&next) <= cost(&future)
                    && next.moves.len() < future.moves.len()
                {
                    future = next;
                } else {
                    start += (piece / 2).max(1);
                }
            }
            if piece > 1 || future.moves.len() == before {
                piece = piece * 2 / 3;
            }
        }
        Some(future)
    }

    fn varied(&mut self, mut moves: Vec<Move>) -> Vec<Move> {
        let present = self.best.present;
        let rng = &mut *self.rng;
        for _ in 0..rng.between(1, 3) {
            if moves.is_empty() {
                break;
            }
            let at = place(rng, moves.len());
            let us_max =
                [present.hop_us * 3, present.settle_us, present.election_us][place(rng, 3)];
            let wait = Move::Wait {
                us: rng.between(1, us_max),
                until: None,
            };
            match rng.below(6) {
                0 | 1 => drop(moves.remove(at)),
                2 => moves[at] = wait,
                3 => moves.swap(at, at.saturating_sub(1)),
                4 => {
                    moves.retain(|it| !matches!(it, Move::Do(Action::Reseed { .. })));
                    moves.insert(0, Move::Do(draw_reseed(rng)));
                }
                _ => {
                    let all: Vec<_> = present.world.scenario().all_replicas().collect();
                    swap_replicas(&mut moves, [(); 2].map(|()| all[place(rng, all.len())]));
                }
            }
        }
        moves
    }

    fn play(&mut self, moves: &[Move]) -> Option<Future<'a>> {
        let mut future = Future::new(self.best.present);
        future.play(moves);
        self.weigh(future)
    }

    /// Adds a future to the report's counts, and keeps it if it is the shortest success so far. Returns
    /// `None` if the caller wants to stop.
    fn weigh(&mut self, future: Future<'a>) -> Option<Future<'a>> {
        self.report.count(&future);
        if future.is_found() && cost(&future) < cost(&self.best) {
            if cost(&future).actions < cost(&self.best).actions {
                self.shortened = self.report.events;
            }
            let find = self.report.find.as_mut()?;
            find.interventions = future.world.interventions().into();
            find.at = Moment::of(&future.world);
            find.property = future.property();
            self.best = future.clone();
        }
        (self.should_continue)(self.report).then_some(future)
    }
}

/// Swaps two replicas in all moves. This can make a forced timeout unnecessary, if the replica that has to
/// lead is then the one whose timer expires first anyway.
fn swap_replicas(moves: &mut [Move], [one, other]: [ReplicaId; 2]) {
    let swapped = |id| {
        Some(if id == one {
            other
        } else if id == other {
            one
        } else {
            id
        })
    };
    for step in moves {
        if let Move::Do(action) = step
            && let Some(new) = renumbered(action.clone(), swapped)
        {
            *action = new;
        }
    }
}
