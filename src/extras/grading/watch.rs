//! Makes the link with which a teacher watches a solution.

use raftarium_runs::lesson::{Lesson, TaskResult, run_of_task};
use raftarium_runs::link::{self, Shared, SharedView};
use raftarium_sim::scenario::Story;
use raftarium_sim::{SeekRequest, SeekTo, ShownMoment, Timeline};

/// Returns a link to a code's run for the task with this position. The link opens paused at the beginning of the
/// task, and its narration has the student's name and the task's text.
pub(super) fn link(
    exercise: &Lesson,
    code: &str,
    task: usize,
    result: &TaskResult,
    student: &str,
) -> Option<String> {
    let shared = link::open(code).ok()?;
    let mut run = run_of_task(&shared.recording, task)?;
    let at_us = result.begins_us?;
    let mut timeline = Timeline::follow(run.clone()).ok()?;
    let events = timeline
        .seek(SeekRequest::to(SeekTo::TimeUs(at_us)))
        .ok()?
        .finish()
        .now
        .events;
    // An action at the very beginning of the task is still to be shown.
    let first = result.done.first().filter(|action| action.at_us == at_us);
    run.shown = Some(ShownMoment {
        branch: 0,
        events: first.map_or(events, |action| action.after_events),
        at_us,
        digest: None,
    });
    let say = &exercise.steps[result.step].say;
    run.scenario.title.clone_from(&exercise.title);
    run.scenario.story = Story::Text(format!("Handed in by {student}. The task: {say}"));
    run.scenario.seed = Some(run.seed);
    let view = SharedView {
        paused: true,
        ..SharedView::default()
    };
    let address = Shared {
        recording: run,
        view,
        shipped: None,
    }
    .link()
    .ok()?;
    address.fragment.filter(|_| address.whole)
}
