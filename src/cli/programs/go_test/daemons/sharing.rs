//! The servers share one process and its variables. This file says so where that may decide a verdict.

use std::collections::BTreeSet;

use crate::programs::go_test::races::{Race, Reader};
use crate::programs::virtual_time::{Distortion, Event, Report};

/// Completes a run's shared variables, and returns the races that separate processes would have too. The `random`
/// variables begin with another value in each process.
pub(in crate::programs::go_test) fn settle(
    report: &mut Report,
    random: &BTreeSet<String>,
    reader: Reader,
) -> Vec<Race> {
    let variables = &mut report.variables;
    variables.shared.extend(random.iter().cloned());
    for address in reader.addresses {
        variables.shared.extend(variables.at(address));
    }
    if variables.shared.is_empty() {
        return reader.races;
    }
    if !random.is_empty() || !reader.races.is_empty() {
        report.distortion = Some(Distortion::SharedVariable);
    }
    // A written variable may lead from one server to any memory of another, so no race is certain.
    Vec::new()
}

/// Returns the sentence that explains a run which a shared variable may have failed.
pub(in crate::programs::go_test) fn excuse(variables: &BTreeSet<String>) -> String {
    format!(
        "Sharing {} between the servers may have caused this.",
        listed(variables)
    )
}

/// Returns the sentences for a run that has failed only because a server ended the shared process.
pub(in crate::programs::go_test) fn exit(report: &Report) -> Option<String> {
    (report.has(Event::GroupExited) && !report.has(Event::Failed)).then(|| {
        "A server exited or panicked, which ends the test here. With `go test`, only that server ends, so the test may still pass.".into()
    })
}

/// Returns the sentences that qualify all results.
pub(in crate::programs::go_test) fn remark(variables: &BTreeSet<String>) -> String {
    format!(
        "These results are not certain, because the servers share package variables that are written, random or too large to watch: {}.\n\
         With `go test`, each server runs `init` on its own copy, and loses that copy in a crash. Make each variable a field of a struct.",
        listed(variables)
    )
}

fn listed(variables: &BTreeSet<String>) -> String {
    Vec::from_iter(variables.clone()).join(", ")
}
