//! The judge's exports to JavaScript. `www/src/features/own/judge/worker.ts` calls them.

use raftarium_import as import;
use raftarium_judge::evidence::{Absences, Evidence};
use raftarium_judge::stages::Stage;
use raftarium_judge::wording::Setup;
use raftarium_judge::{Allowed, Settings, lock_step, shrink};
use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::*;

use crate::replay::Shrunk;
use crate::replicas::Replicas;

/// The result of one run.
#[wasm_bindgen(getter_with_clone)]
pub struct Judged {
    /// The run as JSON. It is absent if the run passed and the caller asked only for the verdict.
    pub run: Option<String>,
    /// The run's `Passed` as JSON, if it passed. `summary` adds these up over many runs.
    pub evidence: Option<String>,
    /// The reduced settings of a shrunk run as JSON, with which `replay` repeats it.
    pub shrunk: Option<String>,
}

/// The facts about a passing run that `summary` needs.
#[derive(Default, Serialize, Deserialize)]
struct Passed {
    counts: Evidence,
    absences: Absences,
}

/// Runs the judge once on the JavaScript replicas. `faults` is a comma-separated list of fault names. If
/// `stage` names a stage, that stage replaces `nodes` and `faults`.
///
/// `wanted` selects the result. With `verdict`, a passing run returns only its evidence, not the whole run.
/// With `shrunk`, a failing run is shrunk first.
#[wasm_bindgen]
pub fn judge(
    replicas: &Replicas,
    seed: u32,
    nodes: usize,
    faults: &str,
    stage: &str,
    wanted: &str,
) -> Option<Judged> {
    let has = |name: &str| faults.split(',').any(|it| it == name);
    let settings = if let Some(stage) = Stage::from_name(stage) {
        stage.settings(seed.into())
    } else {
        let mut settings = Settings::new(seed.into());
        settings.nodes = nodes;
        settings.allowed = Allowed::by_name(has);
        settings
    };
    let settings = Settings {
        setup: Setup::Page,
        ..settings
    };
    let once = |settings: &Settings| lock_step::run(settings, &mut replicas.fresh(settings.nodes));
    let mut run = once(&settings)?;
    let mut shrunk = None;
    if wanted == "shrunk" && run.failure.is_some() {
        let all = |all: &[Settings]| all.iter().filter_map(once).collect();
        let smallest = shrink::shrink(&settings, run, 1, all);
        run = smallest.run;
        shrunk = serde_json::to_string(&Shrunk::of(smallest.settings)).ok();
    }
    let is_wanted = wanted != "verdict" || run.failure.is_some() || run.undecided;
    let evidence = run.evidence.clone().map(|counts| Passed {
        counts,
        absences: run.absences.clone(),
    });
    Some(Judged {
        run: is_wanted
            .then(|| serde_json::to_string(&run).ok())
            .flatten(),
        evidence: evidence.and_then(|evidence| serde_json::to_string(&evidence).ok()),
        shrunk,
    })
}

/// Returns the `findings` and the `costs` of passing runs as JSON, and the `doubt` whether they show replication.
/// `evidence` is a JSON list with an item for each run.
///
/// # Errors
/// If an item is not the evidence of a run.
#[wasm_bindgen]
pub fn summary(evidence: &str) -> Result<String, JsError> {
    let Passed {
        mut counts,
        mut absences,
    } = Passed::default();
    for one in serde_json::from_str::<Vec<Passed>>(evidence)? {
        counts.add(&one.counts);
        absences.add(&one.absences);
    }
    let (findings, costs) = (counts.findings(), counts.costs());
    Ok(
        serde_json::json!({ "findings": findings, "costs": costs, "doubt": absences.doubt() })
            .to_string(),
    )
}

/// The log files of a run of another system, collected for import.
#[wasm_bindgen]
#[derive(Default)]
pub struct Logs {
    files: Vec<import::File>,
    options: import::Options,
}

#[wasm_bindgen]
impl Logs {
    /// Creates an empty set of files.
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    /// Given the names and sizes of files, returns 1 for each file that the importer needs and 0 for the
    /// others. This avoids reading every run in a `store` folder, which may hold many.
    ///
    /// # Errors
    /// Returns an error if the needed files exceed the size limit together.
    #[allow(
        clippy::needless_pass_by_value,
        reason = "JavaScript can't lend texts in a list"
    )]
    pub fn wanted(names: Vec<String>, sizes: &[u64]) -> Result<Vec<u8>, JsError> {
        let wanted = import::wanted(&names.iter().map(String::as_str).collect::<Vec<_>>());
        let sizes = sizes.iter().zip(&wanted).filter(|(_, is)| **is);
        if sizes.map(|(size, _)| size).sum::<u64>() > import::BYTES_MAX as u64 {
            return Err(import::ImportError::TooLong.into());
        }
        Ok(wanted.into_iter().map(u8::from).collect())
    }

    /// Adds a file.
    pub fn add(&mut self, name: String, bytes: Vec<u8>) {
        self.files.push(import::File { name, bytes });
    }

    /// Sets the initial value of all keys, as `raftarium import --initial` does. The value is JSON, or else
    /// plain text.
    ///
    /// # Errors
    /// Returns an error if the value begins like JSON but is not valid JSON.
    pub fn initial(&mut self, value: &str) -> Result<(), JsError> {
        let initial = value
            .parse()
            .map_err(|cause| JsError::new(&format!("the initial value: {cause}")))?;
        self.options.initial = Some(initial);
        Ok(())
    }

    /// Imports the files, and returns the run that they describe as JSON.
    ///
    /// # Errors
    /// Returns an error if no run can be read from the files.
    pub fn read(self) -> Result<String, JsError> {
        let run = import::recognise_with(&self.files, &self.options)?.run;
        Ok(serde_json::to_string(&run)?)
    }
}
