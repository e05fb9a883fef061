//! Measures what a correct solution costs. A cost never fails a stage.

use serde::{Deserialize, Serialize};

/// One cost of a solution, beside the target that a plain good solution reaches.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Cost {
    /// `messages_per_commit`, `entries_per_read`, `time_without_leader` or `repair_round_trips`.
    pub name: &'static str,
    /// The name in words.
    pub label: &'static str,
    /// The mean of all measurements, rounded to a tenth.
    pub value: f64,
    /// The highest value that meets the target.
    pub target: f64,
    /// The unit of the value and the target.
    pub unit: &'static str,
    /// True if the value is at most the target.
    pub is_met: bool,
}

/// A sum of measurements, and the number by which it is divided.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mean {
    /// The sum.
    pub sum: u64,
    /// The divisor. It is 0 if nothing was measured.
    pub count: u64,
}

/// The measurements of one or more runs of a stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Measures {
    /// The number of messages between replicas per acknowledged write and per follower, in a busy time
    /// without faults.
    pub messages: Mean,
    /// The number of entries that the leader appended per read, in a time without writes.
    pub read_entries: Mean,
    /// The milliseconds from the loss of a leader until the majority had another.
    pub leaderless_ms: Mean,
    /// The round trips that a new leader needed to repair a long divergent log, counted as the messages that
    /// the follower sent meanwhile.
    pub repair_trips: Mean,
    /// The number of requests that a client sent again.
    pub resent: u64,
    /// The number of times that a replica caught up after it had missed more entries than a log may keep.
    pub catch_ups: u64,
    /// The number of times that all replicas were killed at once, and an earlier write was found afterwards.
    pub blackouts: u64,
}

impl Mean {
    /// Returns the mean in tenths, rounded, if anything was measured.
    fn tenths(self) -> Option<u64> {
        (10 * self.sum + self.count / 2).checked_div(self.count)
    }

    pub(crate) fn add(&mut self, sum: u64, count: u64) {
        self.sum += sum;
        self.count += count;
    }
}

impl Measures {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    pub(crate) fn add(&mut self, other: &Self) {
        for (own, other) in [
            (&mut self.messages, other.messages),
            (&mut self.read_entries, other.read_entries),
            (&mut self.leaderless_ms, other.leaderless_ms),
            (&mut self.repair_trips, other.repair_trips),
        ] {
            own.add(other.sum, other.count);
        }
        self.resent += other.resent;
        self.catch_ups += other.catch_ups;
        self.blackouts += other.blackouts;
    }

    /// Returns the costs that were measured.
    pub(crate) fn costs(&self) -> Vec<Cost> {
        let cost = |mean: Mean, name, label, target, unit| {
            let tenths = mean.tenths()?;
            let value = f64::from(u32::try_from(tenths).unwrap_or(u32::MAX)) / 10.0;
            Some(Cost {
                name,
                label,
                value,
                target,
                unit,
                is_met: value <= target,
            })
        };
        let rows = [
            cost(
                self.leaderless_ms,
                "time_without_leader",
                "time without a leader",
                1000.0,
                "ms",
            ),
            cost(
                self.messages,
                "messages_per_commit",
                "messages per commit",
                4.0,
                "per follower",
            ),
            cost(
                self.repair_trips,
                "repair_round_trips",
                "repair of a long log",
                5.0,
                if self.repair_trips.tenths() == Some(10) {
                    "round trip"
                } else {
                    "round trips"
                },
            ),
            cost(
                self.read_entries,
                "entries_per_read",
                "log entries per read",
                0.0,
                "on average",
            ),
        ];
        rows.into_iter().flatten().collect()
    }
}
