//! Runs the judge over a cluster of nodes within this process.

use std::collections::{BTreeMap, VecDeque};

use raftarium_judge::lock_step::{self, Nodes};
use raftarium_judge::run::Failure;
use raftarium_judge::stages::Stage;
use raftarium_judge::stages::named::Test;
use raftarium_judge::{Run, Said, Settings};

use crate::{Node, Variant};

/// Makes the run with this seed, of a stage or else of `--strict`, and returns it with its verdict. In a stage, the
/// node has sessions.
pub fn run(variant: Variant, stage: Option<Stage>, seed: u64) -> Run {
    let settings = stage.map_or_else(|| Settings::strict(seed), |stage| stage.settings(seed));
    judge(variant, &settings)
}

/// Makes the run of a named test.
pub fn run_test(variant: Variant, test: &'static Test) -> Run {
    judge(variant, &test.settings())
}

/// Returns the first of a stage's named tests that fails, with its failure.
pub fn first_failed_test(variant: Variant, stage: Stage) -> Option<(&'static Test, Failure)> {
    stage
        .tests()
        .iter()
        .find_map(|test| Some((test, run_test(variant, test).failure?)))
}

fn judge(mut variant: Variant, settings: &Settings) -> Run {
    variant.has_sessions |= settings.stage.is_some();
    let mut cluster = Cluster {
        variant,
        running: BTreeMap::new(),
    };
    lock_step::run(settings, &mut cluster).expect("the run is not cancelled")
}

struct Cluster {
    variant: Variant,
    /// Each running node, with the lines that the judge has not read yet.
    running: BTreeMap<usize, (Node, VecDeque<Said>)>,
}

impl Nodes for Cluster {
    fn start(&mut self, node: usize) {
        let fresh = (Node::new(self.variant), VecDeque::new());
        self.running.insert(node, fresh);
    }

    fn kill(&mut self, node: usize) {
        self.running.remove(&node);
    }

    fn send(&mut self, node: usize, line: &str) {
        if let Some((node, unread)) = self.running.get_mut(&node) {
            let output = node.step(line);
            unread.extend(output.unwrap_or_else(|error| vec![Said::Ended(error.to_string())]));
        }
    }

    fn hear(&mut self, node: usize) -> Option<Said> {
        let (_, unread) = self.running.get_mut(&node)?;
        unread.pop_front()
    }
}
