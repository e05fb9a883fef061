//! The named tests of a stage, for JavaScript.

use raftarium_judge::failure::{Cause, Kind};
use raftarium_judge::stages::Stage;
use raftarium_judge::stages::named::{Checklist, Status, Test};
use raftarium_judge::wording::Setup;
use raftarium_judge::{Settings, lock_step};
use wasm_bindgen::prelude::*;

use crate::replicas::Replicas;

/// Returns the stage, the name, the claim and the rule of every named test, as JSON.
#[wasm_bindgen(js_name = allTests)]
pub fn all_tests() -> String {
    let describe = |test: &Test| {
        let (stage, rule) = (test.stage(), test.rule_text());
        serde_json::json!({ "stage": stage, "name": test.name, "claim": test.claim, "rule": rule })
    };
    Test::all()
        .map(describe)
        .collect::<serde_json::Value>()
        .to_string()
}

/// A stage's named tests, which run one after another, and their results so far.
#[wasm_bindgen]
pub struct NamedTests {
    tests: Vec<&'static Test>,
    checklist: Checklist,
}

#[wasm_bindgen]
impl NamedTests {
    /// Prepares the tests of the stage with this name.
    ///
    /// # Errors
    /// If there is no such stage.
    #[wasm_bindgen(constructor)]
    pub fn new(stage: &str) -> Result<Self, JsError> {
        let stage = Stage::from_name(stage).ok_or_else(|| JsError::new("no such stage"))?;
        Ok(Self {
            tests: stage.tests().iter().collect(),
            checklist: Checklist::default(),
        })
    }

    /// Returns the number of tests that have no result yet.
    pub fn remaining(&self) -> usize {
        self.tests.len() - self.checklist.rows.len()
    }

    /// Returns the results so far, as JSON.
    ///
    /// # Errors
    /// If they cannot be written as JSON.
    pub fn rows(&self) -> Result<String, JsError> {
        Ok(serde_json::to_string(&self.checklist)?)
    }

    /// Runs the next test. If the test fails, returns its run as JSON.
    ///
    /// # Errors
    /// If no test remains, or its run does not finish.
    #[wasm_bindgen(js_name = runNext)]
    pub fn run_next(&mut self, replicas: &Replicas) -> Result<Option<String>, JsError> {
        let place = self.checklist.rows.len();
        let [test, later @ ..] = &self.tests[place..] else {
            return Err(JsError::new("no test remains"));
        };
        let settings = Settings {
            setup: Setup::Page,
            ..test.settings()
        };
        let mut run = lock_step::run(&settings, &mut replicas.fresh(settings.nodes))
            .filter(|run| run.test.is_some())
            .ok_or_else(|| JsError::new("the test did not finish"))?;
        // The judge has seen only that a replica ended.
        if let Some(failure) = &mut run.failure {
            let node = failure.node.as_deref().unwrap_or("a replica");
            if replicas.hangs() {
                // Each later test would wait for the same loop.
                failure.causes = vec![Cause::NeverDone];
                failure.title = format!("{node} hangs or is out of memory");
            } else if failure.kind == Kind::Ended {
                failure.title = format!("{node} threw an error");
            }
        }
        self.checklist.add(&run, later);
        let has_failed = self.checklist.rows[place].status == Status::Failed;
        Ok(has_failed
            .then(|| serde_json::to_string(&run))
            .transpose()?)
    }
}
