//! Writes the results of the stages as Gradescope's `results.json`: one test and one point for each stage.

use serde_json::{Value, json};

use super::ladder::{Ladder, Rung, Status};
use crate::output::{Format, Output};
use crate::programs::judge::options::Options;
use crate::terminal::Text;
use crate::{CliError, signals};

const STOPPED: &str = "The judge was stopped before it had finished, perhaps by a limit on time or memory. \
                       The stages that had passed keep their points.";

/// Writes the final results to the file that `--gradescope` names, if any.
pub(super) fn write(ladder: &Ladder, options: &Options) -> Result<(), CliError> {
    let output = match &ladder.error {
        Some(error) => format!("The judge could not run the program: {error}"),
        None if signals::was_interrupted() => format!("{STOPPED}\n{}", ladder.verdict()),
        None => ladder.verdict(),
    };
    save(ladder, options, &output)
}

/// Writes the results so far, which Gradescope shows if the judge is killed.
pub(super) fn write_unfinished(ladder: &Ladder, options: &Options) -> Result<(), CliError> {
    save(ladder, options, STOPPED)
}

fn save(ladder: &Ladder, options: &Options, output: &str) -> Result<(), CliError> {
    let Some(file) = &options.gradescope else {
        return Ok(());
    };
    Output::new(file, Format::Gradescope, &[], options.force)?
        .write(format!("{:#}\n", results(ladder, output)))
}

fn results(ladder: &Ladder, output: &str) -> Value {
    let tests = ladder.stages.iter().map(|rung| test(rung, output));
    // The output quotes text from the replicas, so Gradescope must not interpret it as HTML or Markdown.
    json!({
        "score": ladder.passed(),
        "output": output,
        "output_format": "text",
        "test_output_format": "text",
        "test_name_format": "text",
        "tests": tests.collect::<Vec<_>>(),
    })
}

/// Returns the test for a stage. `overall` explains why a stage was not tried.
fn test(rung: &Rung, overall: &str) -> Value {
    let mut output = Text::plain();
    rung.print(&mut output);
    let name = rung.stage.name();
    let mut test = json!({
        "name": name,
        "max_score": 1,
        "output": output.to_string(),
    });
    match rung.status {
        Status::Passed => (test["score"], test["status"]) = (1.into(), "passed".into()),
        Status::Failed => (test["score"], test["status"]) = (0.into(), "failed".into()),
        Status::NotTried => {
            test["name"] = format!("{name} (not tried)").into();
            test["score"] = 0.into();
            test["output"] = format!("This stage was not tried.\n{overall}\n").into();
        }
        // Gradescope marks a test as failed if its score is below the maximum, so a stage that neither passed
        // nor failed gets no score.
        Status::Undecided | Status::Interrupted | Status::Changed => {
            test["name"] = format!("{name} ({})", rung.status.label()).into();
        }
    }
    test
}

#[cfg(test)]
mod tests {
    use raftarium_judge::stages::Stage;

    use super::*;
    use crate::Exit;
    use crate::programs::judge::summary::Summary;

    #[test]
    fn an_undecided_or_interrupted_stage_is_neither_passed_nor_failed() {
        let mut ladder = Ladder::new(&Stage::ALL[..4]);
        let [mut passed, undecided, mut interrupted] = [1; 3].map(Summary::of);
        passed.clean = true;
        interrupted.interrupt();
        for (place, summary) in [passed, undecided, interrupted].into_iter().enumerate() {
            ladder.record(place, summary, false);
        }
        let results = results(&ladder, "");
        let tests = results["tests"].as_array().expect("it is a list");
        let rows = tests
            .iter()
            .map(|test| json!([test["name"], test["score"], test["status"]]));
        let expected = json!([
            ["store", 1, "passed"],
            ["elections (undecided)", null, null],
            ["replication (interrupted)", null, null],
            ["repair (not tried)", 0, null],
        ]);
        assert_eq!(rows.collect::<Value>(), expected);
        assert_eq!((&results["score"], ladder.exit()), (&json!(1), Exit::Cut));
    }
}
