//! Slows down a loop of redirects, which would otherwise keep the machine busy, or make virtual time crawl.
//!
//! The course's clients retry at once. That matters to a replica whose timer starts again with every datagram, so the
//! requests in a loop take turns at a steady rate, and never all pause together.

use std::collections::VecDeque;

use raftarium_judge::run::Clock;

/// A request that has been sent this often is in a loop.
pub(super) const LOOP_SENDINGS: u32 = 8;
/// The time between two retries of requests that are in a loop.
const INTERVAL_US: u64 = 2_000;
/// In real time, a run has this many such retries without delay. Each redirect counts for the median latency, and this
/// many outweigh all other answers, as they do in the course.
const UNDELAYED_IN_REAL_TIME: u64 = 20_000;

#[derive(Default)]
pub(super) struct Retries {
    /// The indexes of the requests that wait for their turn.
    waiting: VecDeque<usize>,
    count: u64,
    next_us: u64,
    /// True if any retry has waited.
    pub(super) were_delayed: bool,
}

impl Retries {
    /// Queues a refused request if it is in a loop. Returns false if it is to be sent at once.
    pub(super) fn delay(&mut self, request: usize, sendings: u32, clock: Clock) -> bool {
        if sendings < LOOP_SENDINGS {
            return false;
        }
        self.count += 1;
        let is_delayed = clock == Clock::Virtual || self.count > UNDELAYED_IN_REAL_TIME;
        self.waiting.extend(is_delayed.then_some(request));
        self.were_delayed |= is_delayed;
        is_delayed
    }

    /// Returns the time of the next turn, if a request waits.
    pub(super) fn due_us(&self) -> Option<u64> {
        self.waiting.front().map(|_| self.next_us)
    }

    /// Takes the request whose turn has come.
    pub(super) fn take_due(&mut self, now_us: u64) -> Option<usize> {
        let request = self.waiting.pop_front_if(|_| self.next_us <= now_us)?;
        self.next_us = now_us + INTERVAL_US;
        Some(request)
    }
}
