//! Combines a student's solutions to several tasks into one hand-in code.
//!
//! The code for a single task is the link to the student's run. An exercise with several tasks is a *sheet*:
//! its code is the link to a run with one branch for each solved task, named “Task 1”, “Task 2” and so on.

use raftarium_sim::scenario::ScenarioError;
use raftarium_sim::{FORMAT, Moment, RecordedBranch, Recording, ShownMoment};

use super::exercise::{is_same_world, line, run_link};
use crate::link;

/// Joins the codes of single tasks into the one code of a sheet. `codes` has an entry for each
/// [graded task](super::Lesson::graded_tasks): the result of [`hand_in`](super::hand_in), or `None` if it is not solved.
///
/// # Errors
/// If there is no code, the codes belong to different clusters, or the result is too long for a link.
pub fn join_codes(codes: &[Option<&str>]) -> Result<String, ScenarioError> {
    if let [Some(code)] = codes {
        return Ok((*code).to_owned());
    }
    let invalid = |reason: &str| ScenarioError::new("codes", reason);
    let mut sheet: Option<Recording> = None;
    for (number, code) in codes.iter().enumerate() {
        let Some(code) = code else { continue };
        let opened = link::open(code).map_err(|error| invalid(&error.to_string()))?;
        let run = line(&opened.recording);
        let sheet = sheet.get_or_insert_with(|| Recording {
            format: FORMAT,
            behaviour: run.behaviour,
            // The link opens at the beginning of the first solution.
            shown: Some(ShownMoment {
                branch: 1,
                events: 0,
                at_us: 0,
                digest: None,
            }),
            ..Recording::new(run.scenario.clone(), run.seed, Vec::new())
        });
        let is_same = (run.seed, run.behaviour) == (sheet.seed, sheet.behaviour)
            && run.scenario.rules.is_same(&sheet.scenario.rules);
        if !is_same || !is_same_world(&run.scenario, &sheet.scenario) {
            return Err(invalid("they belong to different clusters"));
        }
        sheet.branches.push(RecordedBranch {
            parent: 0,
            left_at: Moment::default(),
            name: branch_name(number),
            interventions: run.interventions,
            digests: run.digests,
            end: None,
        });
    }
    let sheet = sheet.ok_or_else(|| invalid("no task is solved"))?;
    run_link(sheet)?.ok_or_else(|| {
        invalid("the solutions are too long for one code: solve a task again with fewer actions")
    })
}

/// Returns the name of the branch for a task. The first task has the number 0.
fn branch_name(number: usize) -> String {
    format!("Task {}", number + 1)
}

/// Returns the run that a hand-in code offers for task `number`, counted from 0. A code with one branch per
/// task gives that task's branch, or `None` if it is missing. Any other code gives its shown branch.
pub fn run_of_task(code: &Recording, number: usize) -> Option<Recording> {
    // A solution's branch forks at the very start. A branch that a user happened to name “Task …” forks
    // later.
    let is_solution = |branch: &RecordedBranch| {
        (branch.parent, branch.left_at) == (0, Moment::default())
            && branch.name.starts_with("Task ")
    };
    if !code.branches.iter().any(is_solution) {
        return Some(line(code));
    }
    let name = branch_name(number);
    let mut branches = code.branches.iter();
    let index = branches.position(|branch| is_solution(branch) && branch.name == name)?;
    code.line(index + 1).as_ref().map(line)
}
