//! A run in virtual time. One replica at a time gets one input, and time stands still until it says `done`. So a run
//! repeats exactly, and takes only as long as the replicas compute.

use super::run::Clock;
use super::{Judge, Order, Run, Said, Settings};

/// How often [`Nodes::keeps`] is asked.
const LOOK_US: u64 = 100_000;

/// The replicas of a run, whatever runs them.
pub trait Nodes {
    /// Starts a replica, with nothing in its memory.
    fn start(&mut self, node: usize);
    /// Ends a replica.
    fn kill(&mut self, node: usize);
    /// Gives a replica a line.
    fn send(&mut self, node: usize, line: &str);
    /// The next that a replica says; `None` if nothing comes, or it has taken too long since its input.
    fn hear(&mut self, node: usize) -> Option<Said>;
    /// Whether a replica keeps something that outlives a kill, apart from the judge's disk.
    fn keeps(&self, _node: usize) -> bool {
        false
    }
    /// Whether the run is still wanted.
    fn go_on(&mut self) -> bool {
        true
    }
}

/// Makes a run and judges it; `None` if it was no longer wanted.
pub fn run(settings: &Settings, nodes: &mut impl Nodes) -> Option<Run> {
    let mut judge = Judge::new(settings.clone(), Clock::Virtual);
    let (mut now_us, mut looked_us) = (0, 0);
    while !judge.is_over() && nodes.go_on() {
        for order in judge.proceed(now_us) {
            match order {
                Order::Start(node) => nodes.start(node),
                Order::Kill(node) => nodes.kill(node),
                Order::Send(node, line) => nodes.send(node, &line),
                // A replica that gets no input stands still by itself.
                Order::Pause(_) | Order::Resume(_) => {}
            }
        }
        while let Some(node) = judge.busy() {
            match nodes.hear(node) {
                Some(said) => judge.hear(now_us, node, &said),
                None => judge.give_up(),
            }
        }
        if now_us >= looked_us + LOOK_US {
            looked_us = now_us;
            judge.look(|node| nodes.keeps(node));
        }
        // Each input has a microsecond of its own, so that times tell what caused what.
        now_us = judge.wakes_at_us().max(now_us + 1);
    }
    let run = judge.finish(|| nodes.go_on());
    nodes.go_on().then_some(run)
}
