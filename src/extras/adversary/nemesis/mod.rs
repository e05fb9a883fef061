//! The nemesis injects faults into a run, and undoes them. It chooses which kinds of faults a run has, and
//! when the next fault occurs. The faults themselves are in [`kinds`].

mod kinds;
mod scripted;
mod targeted;

use std::ops::RangeInclusive;

use kinds::FaultKind;
pub(super) use kinds::star;
use raftarium_raft::ReplicaId;
use raftarium_raft::rng::Pcg32;
use raftarium_sim::World;
use raftarium_sim::action::{Action, Target, UnfinishedWrite};
use raftarium_sim::view::Counters;

use super::draw::Trust;

/// One step of a fault.
#[derive(Clone, Debug)]
pub(super) enum Move {
    /// Applies an action, which the world may refuse.
    Do(Action),
    /// Lets this many microseconds pass.
    Wait { us: u64 },
    /// Runs the world until the event `what` occurs, or until `us_max` microseconds have passed.
    Await { what: Awaited, us_max: u64 },
    /// Runs the world until a disk is about to finish a write, but for at most `us_max`. Then crashes that
    /// replica, just before or just after the write finishes.
    CrashAtWrite {
        us_max: u64,
        after: bool,
        write: UnfinishedWrite,
    },
}

/// An event that a scripted attack can wait for.
#[derive(Clone, Copy, Debug)]
pub(super) enum Awaited {
    /// A leader is elected.
    Election,
    /// Another entry is committed.
    Commit,
    /// A client is answered.
    Answer,
}

impl Awaited {
    /// Returns the number of times that the event has occurred.
    pub(super) fn count(self, counters: &Counters) -> u64 {
        match self {
            Self::Election => counters.elections_won,
            Self::Commit => counters.committed_entries,
            Self::Answer => counters.answered_operations,
        }
    }
}

/// The fault schedule of one run. Each run uses only some kinds of faults (swarm testing: Groce et al.,
/// 2012): if replicas never crash, network faults have more time to take effect, and vice versa.
#[derive(Debug)]
pub(super) struct Nemesis {
    kinds: Vec<FaultKind>,
    pub(super) trust: Trust,
    /// How long the fault phase lasts.
    pub(super) length_us: u64,
    /// The longest pause between two faults.
    pause_us_max: u64,
    pub(super) rng: Pcg32,
}

impl Nemesis {
    pub(super) fn new(seed: u64, trust: Trust) -> Self {
        let mut rng = Pcg32::fork(seed, "adversary's storm", 0);
        let mut kinds = FaultKind::ALL.to_vec();
        kinds.retain(|kind| {
            let chosen = rng.below(2) == 0;
            match trust {
                Trust::Needless => chosen,
                Trust::Kept => chosen && !kind.is_tampering(),
                Trust::Broken => chosen || *kind == FaultKind::Clocks,
            }
        });
        // Most runs are short, so that more of them can be run. Some are long enough to accumulate state.
        let seconds = match rng.below(4) {
            0 => rng.between(6, 15),
            _ => rng.between(2, 5),
        };
        let pause_us_max = rng.between(20_000, 600_000);
        if kinds.is_empty() {
            kinds.push(FaultKind::Crashes);
        }
        Self {
            kinds,
            trust,
            length_us: seconds * 1_000_000,
            pause_us_max,
            rng,
        }
    }

    /// True if this run includes faults of this kind.
    fn has(&self, kind: FaultKind) -> bool {
        self.kinds.contains(&kind)
    }

    /// Returns the number of kinds of faults in this run.
    pub(super) fn kinds(&self) -> usize {
        self.kinds.len()
    }

    /// Draws the length of the pause before the next fault.
    pub(super) fn draw_pause_us(&mut self) -> u64 {
        self.rng.between(1, self.pause_us_max)
    }

    /// Draws the steps of the next fault.
    pub(super) fn draw_moves(&mut self, world: &World) -> Vec<Move> {
        let place = self.draw_place(self.kinds.len());
        let kind = self.kinds[place];
        kind.draw(self, world)
    }

    pub(super) fn flip(&mut self) -> bool {
        self.rng.below(2) == 0
    }

    /// Draws how much of an unfinished write survives a crash.
    pub(super) fn draw_write(&mut self) -> UnfinishedWrite {
        match self.rng.below(3) {
            0 => UnfinishedWrite::Lost,
            1 => UnfinishedWrite::Torn,
            _ => UnfinishedWrite::Kept,
        }
    }

    pub(super) fn draw_target(&mut self, replicas: u16) -> Target {
        match self.rng.below(6) {
            0..=1 => Target::Leader,
            2 => Target::Follower,
            3 => Target::Any,
            _ => self.draw_replica(replicas).into(),
        }
    }

    pub(super) fn draw_replica(&mut self, replicas: u16) -> ReplicaId {
        ReplicaId(self.draw_small(1..=replicas))
    }

    /// Draws up to two groups for a partition. Replicas that are in neither form one more group when the
    /// partition is applied.
    pub(super) fn draw_groups(&mut self, replicas: u16) -> Vec<Vec<Target>> {
        let mut groups = vec![Vec::new(), Vec::new()];
        for id in (1..=replicas).map(ReplicaId) {
            let group = usize::from(self.draw_small(0..=2));
            if let Some(group) = groups.get_mut(group) {
                group.push(id.into());
            }
        }
        groups.retain(|group| !group.is_empty());
        groups
    }

    pub(super) fn draw_place(&mut self, count: usize) -> usize {
        let count = u32::try_from(count).expect("such things are few");
        usize::try_from(self.rng.below(count)).expect("it is small")
    }

    pub(super) fn draw_small(&mut self, range: RangeInclusive<u16>) -> u16 {
        let (min, max) = range.into_inner();
        let drawn = self.rng.between(u64::from(min), u64::from(max));
        u16::try_from(drawn).expect("it is small")
    }
}
