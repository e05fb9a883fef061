//! Prints a diagnosis below the tester's own message, with the same labels as the judge.

use std::io::{self, Write};

use raftarium::judge::failure::{Clue, Failure, LabWarning};
use raftarium::judge::seconds;
use raftarium::judge::wording::possibilities;

use super::Diagnosis;
use crate::cli::terminal::{LABEL, Text};

/// Prints a diagnosis. It refers to the test in `earlier` that has the same advice, if there is one.
pub(in crate::cli::go_test) fn print(
    diagnosis: &Diagnosis,
    earlier: &[(&str, &Diagnosis)],
    out: &mut impl Write,
) -> io::Result<()> {
    let text = &mut Text::for_stdout();
    match diagnosis {
        Diagnosis::Broken { failure, notes } => {
            labelled(
                text,
                &format!("the first broken rule, at {}:", seconds(failure.at_us)),
                &failure.what,
            );
            add_evidence(text, Some(failure), notes);
        }
        Diagnosis::Unbroken { failure, notes } => {
            text.line("  The recorded RPCs show no broken safety rule.");
            add_evidence(text, failure.as_deref(), notes);
        }
        Diagnosis::Contradiction { operations } => {
            labelled(
                text,
                "the contradiction:",
                "no order of the operations on this key explains the last answer.",
            );
            for line in operations {
                text.line(&format!("    {line}"));
            }
        }
        Diagnosis::Unexplained { reason } => labelled(text, "no explanation:", reason),
    }
    if let Some(failure) = diagnosis.failure() {
        add_advice(text, failure, earlier);
    }
    text.print(out)
}

impl Diagnosis {
    fn failure(&self) -> Option<&Failure> {
        match self {
            Self::Broken { failure, .. } => Some(failure),
            Self::Unbroken { failure, .. } => failure.as_deref(),
            _ => None,
        }
    }
}

fn add_evidence(text: &mut Text, failure: Option<&Failure>, notes: &[String]) {
    if let Some(step) =
        failure.and_then(|failure| failure.steps.iter().find(|step| step.is_culprit))
    {
        labelled(
            text,
            &format!("the RPC to look at, at {}:", seconds(step.at_us)),
            &step.text,
        );
    }
    for note in failure.map(Failure::hints).iter().flatten().chain(notes) {
        labelled(text, "note:", note);
    }
}

fn add_advice(text: &mut Text, failure: &Failure, earlier: &[(&str, &Diagnosis)]) {
    let same = earlier.iter().find(|(_, other)| {
        other
            .failure()
            .is_some_and(|other| other.causes == failure.causes)
    });
    let is_no_op = |clue: &Clue| matches!(clue, Clue::Warning(LabWarning::OwnCommand(_)));
    match (&failure.advice()[..], same) {
        // That note has already named a possible cause.
        ([], _) if failure.clues.iter().any(is_no_op) => {}
        ([], _) => text.line("  The recording does not show the cause."),
        (_, Some((title, _))) => {
            labelled(text, "what to check:", &format!("the same as for {title}."));
        }
        ([one], _) => labelled(text, "what to check:", one),
        (several, _) => {
            labelled(text, "what to check:", &possibilities(several.len()));
            for (number, advice) in (1..).zip(several) {
                text.wrap(7, &format!("    {number}. {advice}"));
            }
        }
    }
}

fn labelled(text: &mut Text, label: &str, words: &str) {
    text.wrap(4, &format!("  {} {words}", text.paint(LABEL, label)));
}
