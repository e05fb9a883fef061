//! The situation of a comparison: the actions that every run gets, whatever its seed and settings.

use std::ops::Range;

use raftarium_raft::ReplicaId;
use raftarium_raft::rng::Pcg32;
use raftarium_sim::action::{Action, Target};
use raftarium_sim::ratio::Ratio;
use raftarium_sim::scenario::{
    Latency, Rule, Scenario, ScenarioError, Story, TimedAction, Timing, Workload,
};
use raftarium_sim::{Intervention, Moment, Recording, ShownMoment, World};
use serde::Deserialize;

use super::cast::Cast;
use super::gauge::{Gauge, Measured};
use super::{CompareOrder, Tuning};

/// The longest stretch that is measured: one minute.
const MEASURED_US_MAX: u64 = 60_000_000;

/// The first leader of a standard situation.
const FIRST: ReplicaId = ReplicaId(1);

/// The workload of a standard situation. A recorded scenario without a workload gets this rate of operations,
/// and at least this many clients.
const CLIENTS: Workload = Workload {
    clients: 3,
    operations_per_second: 20,
    reads: Ratio::new(1, 2),
    keys: 8,
};

/// The situation in which two settings are compared.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Situation {
    /// A plain cluster with clients, measured once its first leader has settled.
    Standard {
        /// The fault that occurs.
        mishap: Mishap,
        /// The number of replicas.
        replicas: u16,
        /// The longest delay between replicas, in microseconds. The shortest is half of it.
        latency_us_max: u64,
    },
    /// A recorded run with its actions, measured from its start.
    Recorded {
        /// The recording whose shown branch is repeated.
        recording: Box<Recording>,
        /// The time to measure in microseconds, at most one minute.
        for_us: u64,
    },
}

/// The fault in a standard situation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Mishap {
    /// The leader crashes, and stays down.
    LeaderCrashes,
    /// A follower is isolated for the first half of the measured time, and is then reconnected.
    FollowerCutOff,
    /// The leader is isolated for the first half of the measured time, and is then reconnected.
    LeaderCutOff,
    /// The leader's messages arrive, but for the first half of the measured time the leader receives none
    /// from other replicas.
    LeaderDeaf,
    /// One message in five between replicas is lost.
    Lossy,
    /// Nothing goes wrong.
    Calm,
}

/// An action to apply in every run, and the replica that was leader when the action was recorded.
#[derive(Debug)]
struct Cue {
    timed: TimedAction,
    leader: Option<ReplicaId>,
    /// True if the action waits until there is a leader. Otherwise, settings that often have no leader would
    /// escape the fault.
    waits: bool,
}

/// The scenario and the timed actions that every run of a comparison goes through, with the two settings to
/// compare.
#[derive(Debug)]
pub(super) struct Script {
    scenario: Scenario,
    sides: [Tuning; 2],
    cues: Vec<Cue>,
    /// The upper limit of a random delay that is drawn once per seed and added to all actions. It makes the
    /// fault fall at a different point between two heartbeats for each seed.
    jitter_us: u64,
    /// The interval of each run that is measured.
    pub(super) window_us: Range<u64>,
    pub(super) left_out: usize,
}

/// The run of one seed with the settings of one side.
pub(super) struct Played {
    pub(super) measured: Measured,
    pub(super) recording: Recording,
}

impl Script {
    pub(super) fn new(
        CompareOrder { situation, sides }: CompareOrder,
    ) -> Result<Self, ScenarioError> {
        let mut plain = Scenario::default();
        if let Situation::Recorded { recording, .. } = &situation {
            // A rule for all replicas fits any scenario, and may refuse a side's settings.
            let rules = recording.scenario.rules.iter();
            plain.rules = rules.map(|rule| Rule::new(rule.name, None)).collect();
        }
        for (number, side) in sides.into_iter().enumerate() {
            let valid = tuned(plain.clone(), side).validate();
            valid.map_err(|it| it.within(format_args!("sides[{number}]")))?;
        }
        match situation {
            Situation::Standard {
                mishap,
                replicas,
                latency_us_max,
            } => Self::standard(mishap, replicas, latency_us_max, sides),
            Situation::Recorded { recording, .. } if recording.scenario.by_hand => {
                Err(ScenarioError::new("recording", crate::past::NO_FUTURES))
            }
            Situation::Recorded { recording, for_us } => {
                Self::recorded(recording.shown_line(), for_us, sides)
            }
        }
        .map_err(|it| it.within("situation"))
    }

    /// Plays a seed with A and with B.
    pub(super) fn play(&self, seed: u64) -> [Played; 2] {
        self.sides.map(|side| self.play_side(side, seed))
    }

    fn standard(
        mishap: Mishap,
        replicas: u16,
        max_us: u64,
        sides: [Tuning; 2],
    ) -> Result<Self, ScenarioError> {
        // R1 starts an election at once. Otherwise, with long timeouts, the fault would come before there is
        // a leader.
        let action = Action::TimeOut {
            replica: FIRST.into(),
        };
        let mut scenario = Scenario {
            replicas,
            workload: CLIENTS,
            actions: vec![TimedAction { at_us: 0, action }],
            ..Scenario::default()
        };
        scenario.network.latency = Latency::Uniform {
            min_us: max_us / 2,
            max_us,
        };
        if mishap == Mishap::Lossy {
            scenario.network.loss = Ratio::new(1, 5);
        }
        scenario.validate()?;

        // Measure both sides equally long: five of the longer side's maximum election timeouts, within fixed
        // limits.
        let [a, b] = sides.map(|it| it.timing);
        let longer_us = |a: u32, b: u32| u64::from(a.max(b)) * scenario.timing.tick_us;
        let timeout_us = longer_us(a.election_timeout_ticks_max, b.election_timeout_ticks_max);
        let for_us = (5 * timeout_us).clamp(2_000_000, MEASURED_US_MAX);
        let from_us = (6 * max_us).max(300_000);
        Ok(Self {
            cues: mishap.cues(&scenario, from_us..from_us + for_us / 2),
            jitter_us: longer_us(a.heartbeat_ticks, b.heartbeat_ticks).min(for_us / 4),
            window_us: from_us..from_us + for_us,
            left_out: 0,
            scenario,
            sides,
        })
    }

    fn recorded(
        recording: Recording,
        for_us: u64,
        sides: [Tuning; 2],
    ) -> Result<Self, ScenarioError> {
        if !(1..=MEASURED_US_MAX).contains(&for_us) {
            let reason = format!("must be 1 to {MEASURED_US_MAX}, not {for_us}");
            return Err(ScenarioError::new("for_us", reason));
        }
        // Only a replay shows which replica was leader at each intervention.
        let invalid = |reason: String| ScenarioError::new("recording", reason);
        let mut world = recording
            .beginning()
            .map_err(|it| invalid(it.to_string()))?;
        let mut cues = Vec::new();
        for done in recording
            .interventions
            .iter()
            .take_while(|it| it.at_us <= for_us)
        {
            while world.events() < done.after_events && world.step_until(done.at_us) {}
            let leader = world.view().leader;
            cues.push(Cue {
                timed: TimedAction {
                    at_us: done.at_us,
                    action: done.action.clone(),
                },
                leader,
                waits: leader.is_some_and(|id| strikes(&done.action, id)),
            });
            done.repeat(&mut world)
                .map_err(|it| invalid(it.to_string()))?;
        }

        let mut scenario = recording.scenario;
        let (all, replicas) = (
            scenario.actions.len() + recording.interventions.len(),
            scenario.total(),
        );
        let is_kept = |it: &TimedAction| it.at_us <= for_us && is_repeatable(it, replicas);
        scenario.actions.retain(is_kept);
        cues.retain(|cue| is_kept(&cue.timed));
        // Remove the narration, because its text is true only for the original seed.
        scenario.story = Story::default();
        scenario.test = None;
        if scenario.workload.operations_per_second == 0 {
            scenario.workload.operations_per_second = CLIENTS.operations_per_second;
            scenario.workload.clients = scenario.workload.clients.max(CLIENTS.clients);
        }
        Ok(Self {
            left_out: all - scenario.actions.len() - cues.len(),
            jitter_us: 0,
            window_us: 0..for_us,
            scenario,
            sides,
            cues,
        })
    }

    fn play_side(&self, side: Tuning, seed: u64) -> Played {
        let scenario = Scenario {
            seed: Some(seed),
            ..tuned(self.scenario.clone(), side)
        };
        let mut cast = Cast::of(&scenario);
        let mut world = World::new(scenario.clone(), seed);
        let mut recording = Recording::new(scenario, seed, Vec::new());
        if self.window_us.start > 0 {
            world.run_until(self.window_us.start);
        }
        let Moment { events, at_us } = Moment::of(&world);
        recording.shown = Some(ShownMoment {
            branch: 0,
            events,
            at_us,
            digest: None,
        });

        let mut gauge = Gauge::starting_at(&mut world);
        let mut delay_us = Pcg32::fork(seed, "comparison", 0).between(0, self.jitter_us);
        for cue in &self.cues {
            let due_us = |cue: &Cue| (cue.timed.at_us + delay_us).min(self.window_us.end);
            let from_us = due_us(cue).max(world.now_us());
            gauge.run_until(&mut world, from_us);
            if cue.waits {
                // Wait for a leader only until the next action is due, because that action may be the repair
                // that allows an election.
                let next = self
                    .cues
                    .partition_point(|it| it.timed.at_us <= cue.timed.at_us);
                let until_us = self.cues.get(next).map_or(self.window_us.end, due_us);
                if !gauge.await_leader(&mut world, until_us) {
                    // No leader appeared, so the action is dropped. Count it as skipped only if the wait was
                    // shorter than half of the measured time: a run without a leader for that long gained
                    // nothing by missing the fault.
                    if until_us - due_us(cue) < (self.window_us.end - self.window_us.start) / 2 {
                        gauge.count_skipped();
                    }
                    continue;
                }
                delay_us += world.now_us() - from_us;
            }
            let done = Intervention {
                after_events: world.events(),
                at_us: world.now_us(),
                action: cast.translate(cue.timed.action.clone(), cue.leader, &world),
                same_press: false,
                by_test: false,
            };
            match done.repeat(&mut world) {
                Ok(()) => recording.interventions.push(done),
                Err(_) => gauge.count_skipped(),
            }
        }
        gauge.run_until(&mut world, self.window_us.end);
        recording.end = Some(Moment::of(&world));
        Played {
            measured: gauge.finish(&world),
            recording,
        }
    }
}

impl Mishap {
    fn cues(self, scenario: &Scenario, during_us: Range<u64>) -> Vec<Cue> {
        let unheard = |id: ReplicaId| Action::Cut {
            from: id.into(),
            to: Target::Leader,
            both: false,
        };
        let faults = match self {
            Self::LeaderCrashes => vec![Action::crash(Target::Leader)],
            Self::FollowerCutOff => vec![Action::Isolate {
                replica: Target::Follower,
            }],
            Self::LeaderCutOff => vec![Action::Isolate {
                replica: Target::Leader,
            }],
            Self::LeaderDeaf => scenario.all_replicas().skip(1).map(unheard).collect(),
            Self::Lossy | Self::Calm => return Vec::new(),
        };
        let healing = (self != Self::LeaderCrashes).then_some((during_us.end, Action::HealAll {}));
        (faults.into_iter().map(|fault| (during_us.start, fault)))
            .chain(healing)
            .map(|(at_us, action)| Cue {
                timed: TimedAction { at_us, action },
                leader: Some(FIRST),
                waits: at_us == during_us.start,
            })
            .collect()
    }
}

/// True if the action crashes, pauses or isolates the leader. A partition or a single cut link does not
/// count.
fn strikes(action: &Action, leader: ReplicaId) -> bool {
    matches!(
        action,
        Action::Crash { replica, .. } | Action::Pause { replica } | Action::Isolate { replica }
            if [Target::Leader, leader.into()].contains(replica)
    )
}

/// True if the action can be repeated in every run. An action on a single message is meaningless with another
/// seed, and a change of the settings or the seed would defeat the comparison.
fn is_repeatable(timed: &TimedAction, replicas: u16) -> bool {
    let overrides = matches!(
        timed.action,
        Action::SetTiming { .. } | Action::SetProtocol { .. } | Action::Reseed { .. }
    );
    !overrides && timed.validate(replicas).is_ok()
}

fn tuned(scenario: Scenario, Tuning { timing, protocol }: Tuning) -> Scenario {
    let timing = Timing {
        tick_us: scenario.timing.tick_us,
        heartbeat_ticks: timing.heartbeat_ticks,
        retry_ticks: timing.retry_ticks,
        election_timeout_ticks_min: timing.election_timeout_ticks_min,
        election_timeout_ticks_max: timing.election_timeout_ticks_max,
    };
    Scenario {
        timing,
        protocol,
        ..scenario
    }
}
