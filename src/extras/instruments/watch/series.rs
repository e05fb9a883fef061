//! Numbers over virtual time, for the plots.
//!
//! The run is divided into intervals of equal length. When there would be too many, neighbours are merged, so a run
//! of any length takes the same memory.

use std::collections::BTreeMap;

use raftarium_judge::Run;
use raftarium_sentence::Text;
use raftarium_sim::notice::{Notice, TraceEvent};
use raftarium_sim::view::{Counters, ReplicaView};
use raftarium_sim::{Moment, World};
use serde::Serialize;

use super::backdrop::Backdrop;
use crate::follow::Observer;

/// A run has at most this many intervals.
pub const INTERVALS_MAX: u64 = 400;
/// The minimum length of an interval. A shorter one would contain either a round of heartbeats or none, and
/// the rates would jump between the two.
const WIDTH_US_MIN: u64 = 50_000;

/// The data for the plots.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Series {
    /// The length of each interval, in microseconds. The last interval may be shorter, because it ends with
    /// the run.
    pub width_us: u64,
    /// The intervals, from the beginning of the run.
    pub samples: Vec<Sample>,
    /// The faults and the leaders.
    pub run: Run,
    /// The text of each of the run's faults, for translation.
    pub fault_texts: Vec<Option<Text>>,
}

/// The measurements of one time interval. The interval includes its end time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Sample {
    /// The end of the interval, in microseconds.
    pub to_us: u64,
    /// The median, 99th percentile and maximum latency of the operations answered in the interval. The first
    /// two are rounded down to two significant digits.
    pub latency_us: Option<[u64; 3]>,
    /// The counters, indexes and terms at the end of the interval.
    pub levels: Levels,
}

/// The cluster's counters, indexes and terms at one moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Levels {
    /// The world's counters, as totals since the start of the run.
    pub counters: Counters,
    /// The lowest and the highest last index of a member's log.
    pub last_index: [u64; 2],
    /// The highest index that a member has in a snapshot.
    pub snapshot_index: u64,
    /// The lowest and the highest term of a member.
    pub term: [u64; 2],
}

/// Gathers [`Series`].
#[derive(Clone)]
pub struct Sampler {
    width_us: u64,
    closed: Vec<Interval>,
    open: Interval,
    backdrop: Backdrop,
}

#[derive(Clone, Default)]
struct Interval {
    /// A histogram of latencies. Unlike percentiles, histograms can be merged.
    took_us: BTreeMap<u64, u64>,
    longest_us: u64,
    levels: Levels,
}

impl Observer for Sampler {
    type Report = Series;

    fn new(world: &World) -> Self {
        Self {
            width_us: WIDTH_US_MIN,
            closed: Vec::new(),
            open: Interval::default(),
            backdrop: Backdrop::new(world),
        }
    }

    fn time_passes(&mut self, world: &World, until_us: u64) {
        while (self.closed.len() as u64 + 1) * self.width_us < until_us {
            self.open.levels = Levels::of(world);
            self.closed.push(std::mem::take(&mut self.open));
            if self.closed.len() as u64 == INTERVALS_MAX {
                self.closed = self
                    .closed
                    .chunks(2)
                    .map(|it| it[0].followed_by(&it[1]))
                    .collect();
                self.width_us *= 2;
            }
        }
    }

    fn after_event(&mut self, world: &World, notices: &[Notice]) {
        self.backdrop.after_event(world, notices);
        for notice in notices {
            if let TraceEvent::Answered { took_us, .. } = notice.what {
                let unit = 10_u64.pow(took_us.max(10).ilog10() - 1);
                *self.open.took_us.entry(took_us / unit * unit).or_default() += 1;
                self.open.longest_us = self.open.longest_us.max(took_us);
            }
        }
    }

    fn looks_beyond(&self, _: Moment) -> bool {
        true
    }

    fn remembers(&self, _: Moment) -> bool {
        true
    }

    fn report(&self, world: &World) -> Series {
        let last = Interval {
            levels: Levels::of(world),
            ..self.open.clone()
        };
        let samples = (1..)
            .zip(self.closed.iter().chain([&last]))
            .map(|(number, it)| Sample {
                to_us: world.now_us().min(number * self.width_us),
                latency_us: it.latency_us(),
                levels: it.levels,
            });
        Series {
            width_us: self.width_us,
            samples: samples.collect(),
            run: self.backdrop.run(world),
            fault_texts: self.backdrop.fault_texts(world),
        }
    }
}

impl Interval {
    fn followed_by(&self, next: &Self) -> Self {
        let mut both = next.clone();
        both.longest_us = both.longest_us.max(self.longest_us);
        for (&us, count) in &self.took_us {
            *both.took_us.entry(us).or_default() += count;
        }
        both
    }

    fn latency_us(&self) -> Option<[u64; 3]> {
        let all: u64 = self.took_us.values().sum();
        let percentile = |percent: u64| {
            let mut counted = 0;
            self.took_us.iter().find_map(|(&us, count)| {
                counted += count;
                (100 * counted >= percent * all).then_some(us)
            })
        };
        Some([percentile(50)?, percentile(99)?, self.longest_us])
    }
}

impl Levels {
    fn of(world: &World) -> Self {
        let view = world.view();
        // Count only the members of the committed configuration. A spare or removed replica would hold the
        // minimums down, and may not know that it is no member.
        let committed = world.newest_committed();
        let members = view.replicas.iter().filter(|it| match committed {
            Some((_, membership)) => membership.contains(it.id),
            None => it.id.0 <= world.scenario().replicas,
        });
        let range = |of: fn(&ReplicaView) -> u64| {
            let all = members.clone().map(of);
            [all.clone().min(), all.max()].map(Option::unwrap_or_default)
        };
        Self {
            counters: view.counters,
            last_index: range(|it| it.log.last_index.0),
            snapshot_index: range(|it| it.snapshot_index.0)[1],
            term: range(|it| it.term.0),
        }
    }
}
