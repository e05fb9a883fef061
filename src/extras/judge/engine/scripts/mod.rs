//! Scripts: parts of a run that make one situation on purpose.
//! Those of the stages are lists of [steps](super::steps).
//! The others follow the leader from one election to the next.
//!
//! The classic bugs of Raft need a particular order of events, which faults at random moments almost never produce. A
//! script watches the [roles](super::roles), cuts links at the right moment, and directs the clients. It uses only
//! what an asynchronous network may do, so a correct Raft survives it.
//!
//! | kind | script | finds |
//! |---|---|---|
//! | `stale-leader` | [`stale_leader`] | a leader that answers reads without a majority |
//! | `figure-8` | [`figure_8`] | wrong rules for commits, votes and log repair |
//! | `hold` | either, with replies held back | a reply from an earlier term or round that still counts |
//!
//! A script takes the place of a fault in the plan. It has its own random stream, so the other faults stay the same.

mod figure_8;
mod rounds;
mod stale_leader;

use figure_8::Figure8;
use raftarium_raft::rng::Pcg32;
use stale_leader::StaleLeader;

use super::clients::Directed;
use super::faults::index;
use super::steps::Steps;
use super::{Judge, Settings};
use crate::data::script::StageScript;

/// The kind of a script.
#[derive(Clone, Copy, Debug)]
pub(super) enum Script {
    StaleLeader { holds: bool },
    Figure8 { holds: bool },
    Steps(StageScript),
}

impl Script {
    /// Decides at random whether a script replaces the planned fault with this number, and returns the kind
    /// of script if so.
    pub(super) fn draw(settings: &Settings, number: usize, is_only_choice: bool) -> Option<Self> {
        let allowed = settings.allowed;
        let offers = [
            (allowed.stale_leader, Self::StaleLeader { holds: false }),
            (allowed.stale_leader, Self::StaleLeader { holds: false }),
            (allowed.figure_8, Self::Figure8 { holds: false }),
            (allowed.figure_8, Self::Figure8 { holds: false }),
            (allowed.hold, Self::StaleLeader { holds: true }),
            (allowed.hold, Self::Figure8 { holds: true }),
            (allowed.hold, Self::Figure8 { holds: true }),
        ];
        let scripts: Vec<Self> = offers
            .into_iter()
            .filter_map(|(is_allowed, script)| is_allowed.then_some(script))
            .collect();
        let mut rng = Pcg32::fork(settings.seed, "judge: choice of episode", number as u64);
        let is_due = is_only_choice || rng.below(3) == 0;
        (is_due && settings.nodes > 2 && !scripts.is_empty())
            .then(|| scripts[index(&mut rng, scripts.len())])
    }
}

/// A script that is running.
#[derive(Debug)]
pub(super) enum Running {
    StaleLeader(StaleLeader),
    Figure8(Figure8),
    Steps(Box<Steps>),
}

impl Running {
    /// Returns the time at which the script next acts, unless an event makes it act earlier.
    pub(super) fn wakes_at_us(&self) -> u64 {
        match self {
            Self::StaleLeader(script) => script.wakes_at_us,
            Self::Figure8(script) => script.wakes_at_us,
            Self::Steps(script) => script.wakes_at_us,
        }
    }
}

impl Judge {
    pub(super) fn begin_script(&mut self, script: Script, number: usize) {
        self.faults.heal(self.now_us);
        let rng = Pcg32::fork(self.settings.seed, "judge: episode", number as u64);
        self.script = Some(match script {
            Script::StaleLeader { holds } => {
                Running::StaleLeader(StaleLeader::new(self, rng, holds))
            }
            Script::Figure8 { holds } => Running::Figure8(Figure8::new(self, rng, holds)),
            Script::Steps(kind) => Running::Steps(Box::new(Steps::new(self, rng, kind))),
        });
    }

    /// Lets the script act if its time has come; a list of steps acts on every call. After the script's last step,
    /// ends all faults and delivers the held messages.
    pub(super) fn run_script(&mut self) {
        let (now_us, has_steps) = (self.now_us, self.has_steps());
        let Some(mut script) = self
            .script
            .take_if(|script| has_steps || script.wakes_at_us() <= now_us)
        else {
            return;
        };
        let continues = match &mut script {
            Running::StaleLeader(script) => script.wake(self),
            Running::Figure8(script) => script.wake(self),
            Running::Steps(script) => script.wake(self),
        };
        if continues {
            self.script = Some(script);
        } else {
            self.faults.heal(self.now_us);
            (0..self.nodes.len()).for_each(|node| self.release_held(node, 0));
        }
    }

    /// Notifies the script of a message between replicas, before the network decides whether to deliver it.
    pub(super) fn watch_script(&mut self, from: usize, to: usize) {
        let mut script = self.script.take();
        if let Some(Running::Figure8(figure_8)) = &mut script {
            figure_8.watch(self, from, to);
        }
        self.script = script;
    }

    /// Notifies the script that a replica has acknowledged a write.
    pub(super) fn note_write_in_script(&mut self, node: usize, key: u32, called_us: u64) {
        let mut script = self.script.take();
        match &mut script {
            Some(Running::StaleLeader(script)) => script.note_write(self, node, key, called_us),
            Some(Running::Figure8(script)) => script.note_write(self, key),
            Some(Running::Steps(_)) | None => {}
        }
        self.script = script;
    }

    /// Returns the request that the running script prescribes instead of a client's random request, or
    /// `None` to keep the random one.
    pub(super) fn direct_in_script(
        &self,
        node: usize,
        writes: bool,
        turn: u64,
    ) -> Option<Directed> {
        match self.script.as_ref()? {
            Running::StaleLeader(script) => script.direct(self, node, writes, turn),
            Running::Figure8(script) => script.direct(self, turn),
            Running::Steps(_) => None,
        }
    }

    /// True if the script keeps the cluster from serving on purpose.
    pub(super) fn is_service_prevented(&self) -> bool {
        matches!(&self.script, Some(Running::Figure8(figure_8)) if !figure_8.is_in_aftermath())
    }

    /// Lets the first free client make a request at once.
    fn request_now(&mut self, request: Directed) {
        let now_us = self.now_us;
        let _ = self
            .clients
            .iter_mut()
            .any(|client| client.direct(request, now_us));
    }

    /// Returns a replica that is not in `out`. Successive values of `turn` cycle through those replicas.
    pub(super) fn other_than(&self, out: &[usize], turn: u64) -> usize {
        let others = (0..self.nodes.len()).filter(|node| !out.contains(node));
        let place = usize::try_from(turn).unwrap_or(0) % others.clone().count().max(1);
        others.into_iter().nth(place).unwrap_or(0)
    }
}
