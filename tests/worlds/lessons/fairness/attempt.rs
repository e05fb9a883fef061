//! Plays a sequence of moves in a task. The pauses and the verdict come from the page's own look-ahead.

use raftarium_runs::lesson::foresight::{AttemptSoFar, LookAhead};
use raftarium_runs::lesson::{Lesson, Step, Task};
use raftarium_sim::action::Action;
use raftarium_sim::view::ReplicaView;
use raftarium_sim::{SeekRequest, SeekTo, Timeline, World};

use super::moves::{Moves, Sequence, Wait};

/// The virtual time of a frame. The page checks the goal once in each frame.
const FRAME_US: u64 = 10_000;
/// After this time a request has reached the leader, and its reply has not come back.
const IN_FLIGHT_US: u64 = 18_000;

/// The page's verdict on a sequence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Verdict {
    Accepted,
    /// The goal is reached, but it would also be reached without the flaw that the task asks about.
    WithoutFlaw,
    /// Refused with the "not yet" at this position, if one applies.
    Refused(Option<usize>),
}

/// A task, with the cluster at its beginning.
pub(super) struct Arena<'a> {
    pub(super) step: &'a Step,
    pub(super) task: &'a Task,
    pub(super) moves: Moves,
    pub(super) start: LookAhead,
}

impl<'a> Arena<'a> {
    /// Returns the task of this step, unless the step has none or it needs no action.
    pub(super) fn of(lesson: &'a Lesson, number: usize) -> Option<Self> {
        let step = &lesson.steps[number];
        let task = step.task.as_ref()?;
        if task.is_question() || task.solution.is_empty() {
            return None;
        }
        let mut timeline = Timeline::follow(lesson.recording()).expect("it can be followed");
        let there = SeekTo::StoryStep(u32::try_from(number).expect("they are few"));
        let seek = timeline.seek(SeekRequest::to(there));
        seek.expect("it is a moment").finish();
        let start_us = timeline.world().now_us();
        let cases = task.not_yet.iter().map(|case| case.when.clone());
        let start = LookAhead::new(AttemptSoFar {
            recording: lesson.recording(),
            goals: [task.goal.clone()].into_iter().chain(cases).collect(),
            from_us: start_us,
            now_us: start_us,
            until_us: task.until_us,
        });
        Some(Self {
            step,
            task,
            moves: Moves::of(step, task, lesson.recording.scenario.total()),
            start: start.expect("the task is valid"),
        })
    }

    /// Returns the verdict and the moves that were made, which are fewer if the task ended early.
    /// Returns `None` if the page would not let the learner make one of the moves.
    pub(super) fn play(&self, sequence: &Sequence) -> Option<(Verdict, Sequence)> {
        let actions = || sequence.iter().map(|&(_, it)| self.moves.action(it));
        let counted = actions().filter(|action| !matches!(action, Action::Request { .. }));
        if counted.count() as u64 > self.task.actions.unwrap_or(u64::MAX) {
            return None;
        }
        let mut attempt = self.start.clone();
        let mut made = 0;
        for (&(wait, _), action) in sequence.iter().zip(actions()) {
            let at_us = self.moment(&attempt, wait);
            self.run(&mut attempt, at_us);
            let has_stopped = attempt.world().violation().is_some();
            if attempt.is_solved() || has_stopped || at_us >= self.task.until_us {
                break;
            }
            if !is_in_menu(attempt.world(), action) {
                return None;
            }
            attempt.apply(action.clone()).ok()?;
            made += 1;
        }
        self.run(&mut attempt, self.task.until_us);
        let verdict = if !attempt.is_solved() {
            Verdict::Refused(attempt.miss())
        } else if self.task.rule.is_some() && !attempt.needs_flaw() {
            Verdict::WithoutFlaw
        } else {
            Verdict::Accepted
        };
        Some((verdict, sequence[..made].to_vec()))
    }

    /// Lets time pass until `until_us`, or until the task is solved.
    fn run(&self, attempt: &mut LookAhead, until_us: u64) {
        let until_us = until_us.min(self.task.until_us);
        let mut now_us = attempt.world().now_us();
        while now_us < until_us && !attempt.is_solved() {
            now_us = until_us.min(now_us + FRAME_US);
            attempt.run_until(now_us);
        }
    }

    /// Returns the time at which a wait ends.
    fn moment(&self, attempt: &LookAhead, wait: Wait) -> u64 {
        let now_us = attempt.world().now_us();
        match wait {
            Wait::None => now_us,
            Wait::InFlight => now_us + IN_FLIGHT_US,
            Wait::Millis(millis) => now_us + millis * 1000,
            Wait::Pauses(pauses) => {
                let mut ahead = attempt.clone();
                let mut at_us = now_us;
                for pause in 0..pauses {
                    ahead.run_until(at_us);
                    // The learner ends each pause with "Continue", which waits for a change.
                    let settled_us = ahead.clone().settle(pause > 0);
                    at_us = settled_us.unwrap_or(self.task.until_us);
                }
                at_us
            }
        }
    }

    /// Returns the pairs of replicas that look alike at the beginning, and that the text does not name.
    pub(super) fn interchangeable(&self) -> Vec<[u16; 2]> {
        let view = self.start.world().view();
        let looks = |replica: &ReplicaView| {
            let state = (replica.status, replica.role, replica.term, replica.standing);
            (state, replica.voted_for, replica.log.clone())
        };
        let cuts = view.cuts.iter().map(|cut| (cut.from.0, cut.to.0));
        let cuts: Vec<(u16, u16)> = cuts.collect();
        let mut unnamed = view.replicas.clone();
        unnamed.retain(|replica| !self.step.say.contains(&replica.id.to_string()));
        let mut pairs = Vec::new();
        for (position, first) in unnamed.iter().enumerate() {
            for second in &unnamed[position + 1..] {
                let (a, b) = (first.id.0, second.id.0);
                let other = |id| if id == a || id == b { a + b - id } else { id };
                let is_mirrored =
                    |&(from, to): &(u16, u16)| cuts.contains(&(other(from), other(to)));
                if looks(first) == looks(second) && cuts.iter().all(is_mirrored) {
                    pairs.push([a, b]);
                }
            }
        }
        pairs
    }
}

/// False for an action that menus leave out because it would change nothing.
fn is_in_menu(world: &World, action: &Action) -> bool {
    if !matches!(action, Action::Heal { .. } | Action::Rejoin { .. }) {
        return true;
    }
    let mut healed = world.clone();
    healed.apply(action.clone()).is_ok() && healed.view().cuts != world.view().cuts
}
