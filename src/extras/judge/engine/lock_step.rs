//! Runs replicas in virtual time. One replica at a time gets one input, and time stands still until that
//! replica writes `done`. So a run is exactly reproducible, and takes only as long as the replicas compute.

use crate::data::run::Clock;
use crate::{Judge, Order, Run, Said, Settings};

/// The interval at which [`Nodes::keeps`] is polled.
const LOOK_US: u64 = 100_000;

/// The interface through which a run controls its replicas, however they are executed.
pub trait Nodes {
    /// Starts a replica with empty memory.
    fn start(&mut self, node: usize);
    /// Kills a replica.
    fn kill(&mut self, node: usize);
    /// Sends a line of input to a replica.
    fn send(&mut self, node: usize, line: &str);
    /// Returns a replica's next output, or `None` if there is none or the replica has taken too long since
    /// its input.
    fn hear(&mut self, node: usize) -> Option<Said>;
    /// True if a replica has stored data that survives a kill, other than on the judge's disk.
    fn keeps(&self, _node: usize) -> bool {
        false
    }
    /// Returns false if the run is to be cancelled.
    fn go_on(&mut self) -> bool {
        true
    }
}

/// Performs a run and judges it. Returns `None` if the run was cancelled.
pub fn run(settings: &Settings, nodes: &mut impl Nodes) -> Option<Run> {
    let mut driver = Driver::new(settings);
    while !driver.judge.is_over() && nodes.go_on() {
        let orders = driver.judge.proceed(driver.next_us);
        driver.execute(orders, nodes);
    }
    let run = driver.judge.finish(|| nodes.go_on());
    nodes.go_on().then_some(run)
}

/// A judge with its virtual clock.
pub(crate) struct Driver {
    pub(crate) judge: Judge,
    /// The time at which the judge proceeds next.
    pub(crate) next_us: u64,
    looked_us: u64,
}

impl Driver {
    pub(crate) fn new(settings: &Settings) -> Self {
        Self {
            judge: Judge::new(settings.clone(), Clock::Virtual),
            next_us: 0,
            looked_us: 0,
        }
    }

    /// Executes the commands that the judge has given at `next_us`, passes it the output, and advances the clock.
    pub(crate) fn execute(&mut self, orders: Vec<Order>, nodes: &mut impl Nodes) {
        let (judge, now_us) = (&mut self.judge, self.next_us);
        for order in orders {
            match order {
                Order::Start(node) => nodes.start(node),
                Order::Kill(node) => nodes.kill(node),
                Order::Send(node, line) => nodes.send(node, &line),
                // A paused replica gets no input, so it needs no signal to stop.
                Order::Pause(_) | Order::Resume(_) => {}
            }
        }
        while let Some(node) = judge.busy() {
            match nodes.hear(node) {
                Some(said) => judge.hear(now_us, node, &said),
                None => judge.give_up(),
            }
        }
        if now_us >= self.looked_us + LOOK_US {
            self.looked_us = now_us;
            judge.look(|node| nodes.keeps(node));
        }
        // Each input gets its own microsecond, so that the times show the order of cause and effect.
        self.next_us = judge.wakes_at_us().max(now_us + 1);
    }
}
