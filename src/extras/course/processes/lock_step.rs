//! Drives the [`Simulator`] in virtual time, with replicas that have a shim in place of their socket and clock.
//!
//! As in the judge's own lock-step, one replica at a time gets a line with the time, and time stands still until it
//! writes `done`. After the time comes the seed in the first line, and later a datagram as a JSON string, or nothing.
//! The shim is in `src/cli/programs/judge/course/python`.
//!
//! A datagram takes time only on its way to the simulator, which passes it on at once. So the simulator's record
//! has the times of arrival, as it does in real time.

use std::collections::BTreeMap;

use raftarium_judge::failure::Doubt;
use raftarium_judge::lock_step::Nodes;
use raftarium_judge::run::Clock;
use raftarium_judge::{Said, short};
use raftarium_raft::rng::Pcg32;
use serde::Deserialize;
use serde_json::Value;

use super::{Command, Escape, EscapeKind, Input, Simulator, Verdict};

/// Each line of the shim begins with ASCII's record separator, because the replica's prints use the same pipe.
const SHIM_PREFIX: char = '\x1e';
/// The replicas start at random times up to this one.
const START_US_MAX: u64 = 20_000;
/// The range of a datagram's delay.
const DELAY_US_MIN: u64 = 100;
const DELAY_US_MAX: u64 = 500;
/// By this time, the `hello` of each replica that sends it at once has arrived.
pub(super) const HELLO_US_MAX: u64 = START_US_MAX + DELAY_US_MAX;
/// The least time between two datagrams of one replica.
const GAP_US: u64 = 20;
/// The virtual time between two reports of progress.
const PROGRESS_US: u64 = 1_000_000;

const NOTE_POLLS: &str = "The replica often waits for 1 ms or less, and each wait costs real time. A longer timeout, \
    such as the time until its next timer, would make the runs faster.";

/// The progress of a run.
#[derive(Clone, Copy, Debug)]
pub struct Pace {
    /// The virtual time that the run has reached.
    pub now_us: u64,
    /// True if a replica slows the run down with many short waits.
    pub polls: bool,
}

/// The reason why a run has not reached its end.
enum Stop {
    Escaped(Escape),
    Stuck(Doubt),
}

/// A line from the shim.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a field of the shim's JSON"
)]
struct Written {
    /// True if a process is about to read the first line.
    #[serde(default)]
    loading: bool,
    #[serde(default)]
    started: bool,
    /// A datagram, with one character for each byte.
    datagram: Option<String>,
    #[serde(default)]
    done: bool,
    wake_us: Option<u64>,
    /// True if the replica has made many short waits.
    #[serde(default)]
    polls: bool,
    escape: Option<EscapeKind>,
    /// The last datagram that an exiting replica read, if it leaves later ones unread.
    unread_after: Option<String>,
    /// The place that the program has reached, as `FILE:LINE`.
    line: Option<String>,
}

#[derive(Default)]
struct Replica {
    /// True once the shim has spoken.
    has_shim: bool,
    wake_us: Option<u64>,
    /// The time at which the replica's latest datagram reaches the simulator.
    sent_until_us: u64,
}

struct Driver<'a, N> {
    simulator: Simulator,
    nodes: &'a mut N,
    replicas: Vec<Replica>,
    /// The datagrams on their way, by time of arrival and sender.
    in_flight: BTreeMap<(u64, usize), Vec<u8>>,
    random: Pcg32,
    now_us: u64,
    polls: bool,
}

/// Performs a run, and passes its progress to `watch` now and then. Returns `None` if it was cancelled.
///
/// # Errors
///
/// Fails if a replica does something that virtual time can't follow.
pub fn run(
    mut simulator: Simulator,
    nodes: &mut impl Nodes,
    watch: &dyn Fn(Pace),
) -> Result<Option<Verdict>, Escape> {
    simulator.recorder.run.clock = Clock::Virtual;
    let mut random = Pcg32::fork(simulator.seed, "course lock-step", 0);
    let start = |node| {
        nodes.start(node);
        Replica {
            wake_us: Some(random.between(0, START_US_MAX)),
            ..Replica::default()
        }
    };
    let mut driver = Driver {
        replicas: (0..simulator.replicas().len()).map(start).collect(),
        simulator,
        nodes,
        in_flight: BTreeMap::new(),
        random,
        now_us: 0,
        polls: false,
    };
    let mut result = Ok(());
    while result.is_ok() && !driver.simulator.is_over() && driver.nodes.go_on() {
        let before_us = driver.now_us;
        result = driver.advance();
        if driver.now_us / PROGRESS_US > before_us / PROGRESS_US {
            watch(Pace {
                now_us: driver.now_us,
                polls: driver.polls,
            });
        }
    }
    match result {
        _ if !driver.nodes.go_on() => Ok(None),
        Ok(()) => Ok(Some(driver.simulator.verdict())),
        Err(Stop::Stuck(doubt)) => Ok(Some(driver.simulator.abandon(driver.now_us, doubt))),
        Err(Stop::Escaped(escape)) => Err(escape),
    }
}

impl<N: Nodes> Driver<'_, N> {
    /// Advances to the next arrival or timer, and handles it.
    fn advance(&mut self) -> Result<(), Stop> {
        let arrival_us = self.in_flight.keys().next().map(|&(at_us, _)| at_us);
        let timers_us = self.replicas.iter().filter_map(|replica| replica.wake_us);
        let next_us = timers_us
            .chain(arrival_us)
            .fold(self.simulator.wakes_at_us(), u64::min);
        self.now_us = self.now_us.max(next_us);
        let is_due = |replica: &Replica| replica.wake_us == Some(next_us);
        if let Some(node) = self.replicas.iter().position(is_due) {
            self.turn(node, None)
        } else if arrival_us == Some(next_us)
            && let Some(((_, node), bytes)) = self.in_flight.pop_first()
        {
            self.step(Input::Datagram(node, &bytes))
        } else {
            self.step(Input::Clock)
        }
    }

    fn step(&mut self, input: Input) -> Result<(), Stop> {
        for command in self.simulator.step(self.now_us, input) {
            match command {
                Command::Send(node, text) if !self.simulator.is_over() => {
                    self.turn(node, Some(text))?;
                }
                Command::Kill(node) => {
                    self.nodes.kill(node);
                    self.replicas[node].wake_us = None;
                }
                Command::Send(..) | Command::Connect(_) => {}
            }
        }
        Ok(())
    }

    /// Gives a replica the time and perhaps a datagram, and takes its output until it waits again.
    fn turn(&mut self, node: usize, datagram: Option<String>) -> Result<(), Stop> {
        let content = match datagram {
            Some(text) => Value::String(text).to_string(),
            None if self.replicas[node].has_shim => String::new(),
            None => self.random.next_u32().to_string(),
        };
        self.nodes.send(node, &format!("{} {content}", self.now_us));
        let (mut line, mut last_output) = (None, None);
        while let Some(said) = self.nodes.hear(node) {
            let has_shim = self.replicas[node].has_shim;
            if let Said::Out(text) = &said
                && let Some(json) = text.strip_prefix(SHIM_PREFIX)
                && let Ok(written) = serde_json::from_str::<Written>(json)
            {
                line = written.line.as_deref().map(short);
                if let Some(kind) = written.escape {
                    return Err(Stop::Escaped(Escape::Call { kind, line }));
                } else if written.loading && has_shim {
                    return Err(Stop::Escaped(Escape::SecondProgram));
                } else if self.take(node, written) {
                    return Ok(());
                }
                continue;
            }
            // Prints and exits cause no commands in virtual time.
            self.simulator.step(self.now_us, Input::Said(node, &said));
            match said {
                Said::Ended(_) if has_shim => return Ok(()),
                Said::Ended(how) => return Err(Stop::Escaped(Escape::Ended { how, last_output })),
                Said::Out(text) | Said::Log(text) | Said::Note(text) => last_output = Some(text),
            }
        }
        Err(if self.replicas[node].has_shim {
            let node = self.simulator.replicas()[node].clone();
            Stop::Stuck(Doubt::Stuck { node, line })
        } else {
            Stop::Escaped(Escape::NoShim)
        })
    }

    /// Handles a line of the shim. Returns true if it ends the replica's turn.
    fn take(&mut self, node: usize, written: Written) -> bool {
        let replica = &mut self.replicas[node];
        replica.has_shim |= written.started;
        replica.wake_us = written.wake_us;
        if written.polls {
            self.polls = true;
            self.simulator.recorder.run.note(NOTE_POLLS);
        }
        if written.unread_after.is_some() {
            self.simulator.unread_after = written.unread_after;
        }
        if let Some(text) = written.datagram {
            // The loopback interface keeps each sender's datagrams in order.
            let at_us = self.now_us + self.random.between(DELAY_US_MIN, DELAY_US_MAX);
            replica.sent_until_us = at_us.max(replica.sent_until_us + GAP_US);
            let bytes = if text.is_ascii() {
                text.into_bytes()
            } else {
                text.chars().flat_map(u8::try_from).collect()
            };
            self.in_flight.insert((replica.sent_until_us, node), bytes);
        }
        written.done
    }
}
