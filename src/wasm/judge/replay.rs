//! Repeats one run for the workbench, with or without the user's actions.

use raftarium_judge::engine::manual::{self, Play};
use raftarium_judge::stages::Stage;
use raftarium_judge::stages::named::Test;
use raftarium_judge::wording::Setup;
use raftarium_judge::{Allowed, Settings};
use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::*;

use crate::replicas::Replicas;

const NODES_MAX: usize = 7;

/// Everything but the code that determines a run. `www/src/features/own/judge/plan.ts` explains the fields.
#[derive(Deserialize)]
struct Plan {
    stage: Option<Stage>,
    test: Option<String>,
    seed: u64,
    nodes: Option<usize>,
    faults: Option<Vec<String>>,
    shrunk: Option<Shrunk>,
    play: Option<Play>,
}

/// The settings that shrinking may reduce.
#[derive(Deserialize, Serialize)]
pub(crate) struct Shrunk {
    faults: Vec<String>,
    only: Option<Vec<usize>>,
    time_us: u64,
    think_us: u64,
    keys: u32,
    clients: usize,
}

impl Shrunk {
    pub(crate) fn of(settings: Settings) -> Self {
        Self {
            faults: settings
                .allowed
                .names()
                .into_iter()
                .map(Into::into)
                .collect(),
            only: settings.only,
            time_us: settings.time_us,
            think_us: settings.think_us,
            keys: settings.keys,
            clients: settings.clients,
        }
    }
}

/// Performs the run that `plan` describes in JSON, and returns its `Replay` as JSON.
///
/// # Errors
/// If the plan is malformed, or names an unknown test.
#[wasm_bindgen]
pub fn replay(replicas: &Replicas, plan: &str) -> Result<String, JsError> {
    let plan: Plan = serde_json::from_str(plan)?;
    let allowed = |names: &[String]| Allowed::by_name(|name| names.iter().any(|it| it == name));
    let mut settings = match (&plan.test, plan.stage) {
        (Some(name), _) => Test::named(name)
            .ok_or_else(|| JsError::new(&format!("there is no test named {name}")))?
            .settings(),
        (None, Some(stage)) => stage.settings(plan.seed),
        (None, None) => Settings::new(plan.seed),
    };
    settings.setup = Setup::Page;
    settings.nodes = plan.nodes.unwrap_or(settings.nodes).clamp(1, NODES_MAX);
    settings.allowed = plan.faults.as_deref().map_or(settings.allowed, allowed);
    if let Some(shrunk) = plan.shrunk {
        (settings.allowed, settings.only) = (allowed(&shrunk.faults), shrunk.only);
        (settings.time_us, settings.think_us) = (shrunk.time_us, shrunk.think_us);
        (settings.keys, settings.clients) = (shrunk.keys, shrunk.clients);
    }
    let replay = manual::replay(
        &settings,
        plan.play.as_ref(),
        &mut replicas.fresh(settings.nodes),
    );
    Ok(serde_json::to_string(&replay)?)
}
