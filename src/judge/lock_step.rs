//! Runs replicas in virtual time. One replica at a time gets one input, and time stands still until that
//! replica writes `done`. So a run is exactly reproducible, and takes only as long as the replicas compute.

use super::run::Clock;
use super::{Judge, Order, Run, Said, Settings};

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
    let mut judge = Judge::new(settings.clone(), Clock::Virtual);
    let (mut now_us, mut looked_us) = (0, 0);
    while !judge.is_over() && nodes.go_on() {
        step(&mut judge, nodes, now_us);
        if now_us >= looked_us + LOOK_US {
            looked_us = now_us;
            judge.look(|node| nodes.keeps(node));
        }
        // Each input gets its own microsecond, so that the times show the order of cause and effect.
        now_us = judge.wakes_at_us().max(now_us + 1);
    }
    let run = judge.finish(|| nodes.go_on());
    nodes.go_on().then_some(run)
}

/// Performs what is due at this time, and waits until the replica that got an input is done.
pub(crate) fn step(judge: &mut Judge, nodes: &mut impl Nodes, now_us: u64) {
    for order in judge.proceed(now_us) {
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
}
