//! Prints the results for `--json`: one line for each test file.
//!
//! The values are documented where they are defined: in `FileResults`, and in `FileRuns` and `Row` of
//! `raftarium_course`.

use std::io::Write;

use raftarium_judge::failure::{Cause, Criterion, Failure, Mismatch, Symptom};
use serde_json::{Value, json};

use super::results::FileResults;
use crate::programs::judge::failing::Failing;
use crate::programs::judge::options::Options;
use crate::{CliError, write_json};

pub(super) fn print(
    files: &[FileResults],
    options: &Options,
    out: &mut impl Write,
) -> Result<(), CliError> {
    for file in files {
        write_json(&file_as_json(file, options), out)?;
    }
    Ok(())
}

fn file_as_json(file: &FileResults, options: &Options) -> Value {
    let row = file.row();
    let has_report = file.report.shown.is_some();
    let report = has_report.then(|| file.report.path.to_string_lossy());
    json!({
        "file": row.file,
        "malformed": file.graded.file.as_ref().err(),
        "lock_step": options.lock_step,
        "passed": file.passed(),
        "runs": file.finished_runs,
        "undecided_because": file.undecided,
        "undecided_failures": file.uncertain_failures,
        "medians": file.graded.medians(),
        "outcomes": file.graded.outcomes,
        "unlucky": row.unlucky,
        "remarks": row.remarks,
        "failures": file.failures.iter().map(with_general_cause).collect::<Vec<_>>(),
        "warnings": file.warnings,
        "twice": file.repetitions.shown,
        "report": report,
    })
}

/// Returns a failure as JSON. Scripts recognise some failures by a general id, which follows the specific causes.
/// For example, a stale read has the causes `["ValuesNotSent", "OldValue"]` if the judge has found that reason for it,
/// and `["OldValue"]` if the judge has found none.
fn with_general_cause(failing: &Failing) -> Value {
    let mut failure = json!(failing);
    if let Some(general) = general_cause(&failing.failure) {
        let specific = failing
            .failure
            .named_causes()
            .iter()
            .filter_map(|cause| cause.id());
        failure["causes"] = specific.chain([general]).collect();
    }
    failure
}

/// Returns the general id of a stale read or of missing answers, unless the causes already include it.
/// An id is the name of a variant of `Cause`, except for `OldValue`, which exists only in this output.
fn general_cause(failure: &Failure) -> Option<&'static str> {
    match failure.symptom.as_deref()? {
        Symptom::WrongGet {
            mismatch: Mismatch::Old,
            ..
        } => Some("OldValue"),
        Symptom::MissedCriterion {
            criterion: Criterion::Stored | Criterion::Answers,
            ..
        } if !failure.may_be(Cause::RequestsUnanswered) => Cause::RequestsUnanswered.id(),
        _ => None,
    }
}
