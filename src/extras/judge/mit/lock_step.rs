//! Runs a solution in virtual time, with a [`Watch`] between its peers and the judge.

use super::{Lab, Tally, Watch};
use crate::data::test::Test;
use crate::engine::lock_step::{Driver, Nodes};
use crate::stages::named::{Status, TestResult, lab};
use crate::{Order, Run, Said, Settings};

/// The start of the line with which the Go program around a solution ends a step.
pub const DONE: &str = r#"{"done":"#;

/// Peers whose output passes through a watch.
struct Watched<'a, N> {
    peers: &'a mut N,
    watch: &'a mut Watch,
    now_us: u64,
}

/// Performs a run and judges it. Returns `None` if the run was cancelled.
pub fn run(settings: &Settings, lab: Lab, peers: &mut impl Nodes) -> Option<(Run, Tally)> {
    let mut driver = Driver::new(settings);
    let mut watch = Watch::new(settings, lab);
    while !driver.judge.is_over() && !watch.is_over() && peers.go_on() {
        let now_us = driver.next_us;
        let orders = driver.judge.proceed(now_us);
        driver.execute(
            orders,
            &mut Watched {
                peers,
                watch: &mut watch,
                now_us,
            },
        );
        let judge = &mut driver.judge;
        for order in watch.proceed(now_us, judge.run()) {
            if let Order::Send(node, line) = order {
                judge.notify(node, line);
            }
        }
        // A named test makes a long log, so no run has to go on for that.
        judge.linger(watch.catch_up.is_waiting());
        if settings.test.is_some() {
            judge.imply((0..settings.nodes).map(|node| watch.view(node)).collect());
        }
        if judge.stops_clocks() {
            watch.stopped_until_us = now_us;
        }
        // The notices may have brought the next event forward.
        driver.next_us = judge.wakes_at_us().max(now_us + 1);
    }
    let mut tally = Tally::default();
    let mut run = driver
        .judge
        .finish_reviewed(|| peers.go_on(), |run| tally = watch.finish(run));
    if let Some((test, row)) = settings
        .test
        .zip(run.test.as_mut())
        .filter(|_| !run.undecided)
    {
        name_obstacle(test, row, &tally);
    }
    peers.go_on().then_some((run, tally))
}

/// Marks a test as not reached if the RPCs could not have shown its bug.
fn name_obstacle(test: &Test, row: &mut TestResult, tally: &Tally) {
    let obstacle = match row.status {
        Status::Passed => lab::facts_for(test)
            .iter()
            .find_map(|&fact| tally.obstacle_to(fact)),
        // Without the implied logs, a test may have overlooked its situation.
        Status::NotReached if test.awaits_log() => {
            tally.obstacles.commits.as_ref().map(ToString::to_string)
        }
        _ => None,
    };
    if obstacle.is_some() {
        (row.status, row.reason) = (Status::NotReached, obstacle);
    }
}

impl<N: Nodes> Nodes for Watched<'_, N> {
    fn start(&mut self, node: usize) {
        self.peers.start(node);
    }

    fn kill(&mut self, node: usize) {
        self.peers.kill(node);
    }

    fn send(&mut self, node: usize, line: &str) {
        self.peers.send(node, line);
    }

    fn hear(&mut self, node: usize) -> Option<Said> {
        loop {
            let said = match self.peers.hear(node)? {
                Said::Out(line) if line.starts_with(DONE) => Some(Said::Out(line)),
                said => self.watch.hear(self.now_us, node, said),
            };
            if said.is_some() {
                return said;
            }
        }
    }
}
