//! Graded runs on the command line: the link to a built-in test, and a scenario that carries a test.

use raftarium_course::Grading;
use raftarium_runs::document::Document;
use raftarium_runs::link::{LinkedMoment, Shared, TestLink};
use raftarium_sim::scenario::ScenarioError;
use raftarium_sim::{Recording, ShownMoment};

/// Opens the link to a built-in test. The document has no actions until [`add_actions`] is called.
pub(super) fn open(link: &str) -> Result<Document, ScenarioError> {
    let link = TestLink::open(link).map_err(|error| ScenarioError::caused_by("", error.text()))?;
    let mut recording = Recording::untouched(link.scenario()?);
    let Some(LinkedMoment { moment, view }) = link.shown else {
        return Ok(Document::Recording(recording.into()));
    };
    recording.shown = Some(ShownMoment {
        branch: 0,
        events: moment.events,
        at_us: moment.at_us,
        digest: None,
    });
    Ok(Document::Link(Box::new(Shared {
        recording,
        view,
        shipped: None,
    })))
}

/// Runs the test of a document that has no actions yet, and gives it the test's actions. Other documents stay unchanged.
pub(super) fn add_actions(document: &mut Document, seed: Option<u64>) -> Result<(), ScenarioError> {
    if let Document::Scenario(scenario) = document
        && scenario.test.is_some()
    {
        *document = Document::Recording(Recording::untouched((**scenario).clone()).into());
    }
    let recording = match document {
        Document::Recording(recording) => &mut **recording,
        Document::Link(shared) => &mut shared.recording,
        _ => return Ok(()),
    };
    if recording.scenario.test.is_some() && recording.is_untouched() {
        let seed = seed.unwrap_or(recording.seed);
        let graded = Grading::new(recording.scenario.clone(), Some(seed))?.finish()?;
        // Another seed has other moments.
        let is_same_seed = seed == recording.seed;
        *recording = Recording {
            shown: if is_same_seed { recording.shown } else { None },
            ..graded.recording
        };
    }
    Ok(())
}

/// Returns the link to a built-in test, if this is its unchanged run.
pub(super) fn link_to(
    Shared {
        recording, view, ..
    }: &Shared,
) -> Option<TestLink> {
    if !recording.branches.is_empty() || !recording.name.is_empty() {
        return None;
    }
    let seed = Some(recording.seed);
    let graded = Grading::new(recording.scenario.clone(), seed)
        .and_then(Grading::finish)
        .ok()?;
    let is_unchanged = graded.recording.interventions == recording.interventions;
    let shown = LinkedMoment {
        moment: recording.shown.map_or_default(|it| it.moment()),
        view: view.clone(),
    };
    is_unchanged.then_some(TestLink {
        name: graded.built_in?,
        seed,
        shown: Some(shown),
    })
}
