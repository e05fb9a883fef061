//! Tests that a due timer fires, whatever the traffic.

use std::collections::VecDeque;

use raftarium_judge::engine::lock_step::{self, Nodes};
use raftarium_judge::{Said, Settings};
use raftarium_raft::rng::Pcg32;
use serde_json::{Value as Json, json};

use super::reply;

/// The longest delay that the manual allows.
const DELAY_US_MAX: u64 = 1_010;

/// A cluster in which n1 has a repeating timer, and one node keeps sending messages to itself.
#[derive(Debug, Default)]
struct Pinging {
    timer_us: u64,
    /// The node that sends, and the number of its messages in flight. Each takes 500 µs.
    sender: usize,
    in_flight: u64,
    /// The time from which no message is sent.
    quiet_us: u64,
    now_us: u64,
    due_us: u64,
    delays_us: Vec<u64>,
    output: VecDeque<Json>,
}

impl Pinging {
    /// Returns the delays of the first three ticks.
    fn delays_us(mut self) -> Vec<u64> {
        lock_step::run(&Settings::new(1), &mut self);
        assert_eq!(self.delays_us.len(), 3, "{self:?}");
        self.delays_us
    }
}

impl Nodes for Pinging {
    fn start(&mut self, _: usize) {}

    fn kill(&mut self, _: usize) {}

    fn send(&mut self, node: usize, line: &str) {
        let message: Json = serde_json::from_str(line).unwrap();
        self.now_us = message["now_us"].as_u64().unwrap();
        let ping = json!({ "dest": message["dest"], "body": { "type": "ping" } });
        match message["body"]["type"].as_str().unwrap() {
            // The last node never starts, so no client sends anything.
            "init" if node < 2 => {
                self.output
                    .push_back(reply(&message, json!({ "type": "init_ok" })));
                if node == 0 {
                    self.due_us = self.now_us + self.timer_us;
                }
                if node == self.sender {
                    self.output
                        .extend((0..self.in_flight).map(|_| ping.clone()));
                }
            }
            "ping" if self.now_us < self.quiet_us => self.output.push_back(ping),
            "tick" => {
                let delay_us = self.now_us.checked_sub(self.due_us);
                self.delays_us.push(delay_us.expect("no tick is early"));
                self.due_us = self.now_us + self.timer_us;
            }
            _ => {}
        }
        let wake_us = (node == 0).then_some(self.due_us);
        self.output
            .push_back(json!({ "done": true, "wake_us": wake_us }));
    }

    fn hear(&mut self, _: usize) -> Option<Said> {
        Some(Said::Out(self.output.pop_front()?.to_string()))
    }

    fn go_on(&mut self) -> bool {
        self.delays_us.len() < 3
    }
}

#[test]
fn no_traffic_delays_a_tick_by_more_than_the_stated_limit() {
    for seed in 0..40 {
        let mut rng = Pcg32::fork(seed, "timers", 0);
        let cluster = Pinging {
            // Such a timer is due just as a message arrives.
            timer_us: 500 * rng.between(0, 3) + rng.between(0, 15),
            sender: usize::from(seed % 3 == 0),
            // From 500 on, the messages leave no microsecond free.
            in_flight: 1 << (seed % 11),
            quiet_us: 20_000,
            ..Pinging::default()
        };
        let delays_us = cluster.delays_us();
        assert!(
            delays_us.iter().all(|&us| us <= DELAY_US_MAX),
            "seed {seed}: {delays_us:?}"
        );
    }
}

#[test]
fn a_tick_that_meets_at_most_one_message_comes_when_saved_runs_expect_it() {
    for (timer_us, in_flight, expected_us) in [(200, 1, 0), (500, 1, 1_000), (0, 0, 1_000)] {
        let cluster = Pinging {
            timer_us,
            in_flight,
            ..Pinging::default()
        };
        assert_eq!(cluster.delays_us()[0], expected_us, "{timer_us}");
    }
}

#[test]
fn traffic_gives_no_extra_ticks_to_a_node_that_always_asks_for_one() {
    let cluster = Pinging {
        in_flight: 30,
        quiet_us: 20_000,
        ..Pinging::default()
    };
    assert!(cluster.delays_us().iter().all(|&us| us >= 1_000));
}
