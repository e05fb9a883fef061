//! Prints a diagnosis below the tester's own message, with the same labels as the judge.

use std::io::{self, Write};

use raftarium::judge::failure::Failure;
use raftarium::judge::seconds;
use raftarium::judge::wording::possibilities;

use super::Diagnosis;
use crate::cli::terminal::{LABEL, Text};

pub(in crate::cli::go_test) fn print(
    diagnosis: &Diagnosis,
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
    text.print(out)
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
    match &failure.map(Failure::advice).unwrap_or_default()[..] {
        [] => {}
        [one] => labelled(text, "what to check:", one),
        several => {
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
