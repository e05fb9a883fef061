//! Prints a diagnosis below the tester's own message, with the same labels as the judge.

use std::io::{self, Write};

use raftarium_judge::failure::{Clue, Failure, LabWarning};
use raftarium_judge::seconds;
use raftarium_judge::wording::possibilities;

use super::Diagnosis;
use crate::programs::virtual_time::Stop;
use crate::terminal::{LABEL, Text};

/// This clue says how to read the indices. It is no finding, and holds for every test.
const NUMBERING: Clue = Clue::Warning(LabWarning::CountsFromZero);

/// Prints a diagnosis. It refers to the test in `earlier` that has the same advice, if there is one.
pub(in crate::programs::go_test) fn print(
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
            add_evidence(text, Some(failure), notes, earlier);
        }
        Diagnosis::Unbroken { failure, notes } => {
            text.line("  The recorded RPCs show no broken safety rule.");
            add_evidence(text, failure.as_deref(), notes, earlier);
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

/// Names the judge's `command` after a failure that has got no advice, and says so if nothing at all was found.
pub(in crate::programs::go_test) fn print_next(
    diagnosis: &Diagnosis,
    stop: Option<Stop>,
    command: &str,
    out: &mut impl Write,
) -> io::Result<()> {
    let next = format!("  Further tests may show more: {command}");
    let Some(failure) = diagnosis.failure() else {
        return writeln!(out, "{next}");
    };
    let has_advice = |clue: &Clue| {
        matches!(
            clue,
            Clue::Warning(LabWarning::SlowBackup { .. } | LabWarning::PostponedElection { .. })
        )
    };
    if !failure.named_causes().is_empty() || failure.clues.iter().any(has_advice) {
        return Ok(());
    }
    // A run that was stopped has already listed the lines at which its goroutines wait.
    if matches!(diagnosis, Diagnosis::Unbroken { notes, .. } if notes.is_empty())
        && stop.is_none()
        && failure.clues.iter().all(|clue| *clue == NUMBERING)
        && failure.steps.iter().all(|step| !step.is_culprit)
    {
        writeln!(out, "  The recording does not show the cause.")?;
    }
    writeln!(out, "{next}")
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

fn add_evidence(
    text: &mut Text,
    failure: Option<&Failure>,
    notes: &[String],
    earlier: &[(&str, &Diagnosis)],
) {
    if let Some(step) =
        failure.and_then(|failure| failure.steps.iter().find(|step| step.is_culprit))
    {
        labelled(
            text,
            &format!("the RPC to look at, at {}:", seconds(step.at_us)),
            &step.text,
        );
    }
    let mut earlier = earlier.iter().filter_map(|(_, other)| other.failure());
    let knows_numbering = earlier.any(|other| other.clues.contains(&NUMBERING));
    if let Some(failure) = failure {
        for (clue, hint) in failure.clues.iter().zip(failure.hints()) {
            if !(knows_numbering && *clue == NUMBERING) {
                labelled(text, "note:", &hint);
            }
        }
    }
    for note in notes {
        labelled(text, "note:", note);
    }
}

fn add_advice(text: &mut Text, failure: &Failure, earlier: &[(&str, &Diagnosis)]) {
    let same = earlier.iter().find(|(_, other)| {
        other
            .failure()
            .is_some_and(|other| other.causes == failure.causes)
    });
    match (&failure.advice()[..], same) {
        ([], _) => {}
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

#[cfg(test)]
mod tests {
    use raftarium_judge::failure::{Cause, Seconds};

    use super::*;

    fn unbroken(clues: &[Clue], causes: &[Cause]) -> Diagnosis {
        let failure = Failure {
            clues: clues.into(),
            causes: causes.into(),
            ..Failure::default()
        };
        Diagnosis::Unbroken {
            failure: Some(failure.into()),
            notes: Vec::new(),
        }
    }

    fn printed(
        diagnosis: &Diagnosis,
        stop: Option<Stop>,
        earlier: &[(&str, &Diagnosis)],
    ) -> String {
        let mut out = Vec::new();
        print(diagnosis, earlier, &mut out).unwrap();
        print_next(diagnosis, stop, "COMMAND", &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    #[test]
    fn a_cause_is_denied_only_if_nothing_was_found_and_a_command_replaces_missing_advice() {
        let broken = Diagnosis::Broken {
            failure: Box::default(),
            notes: Vec::new(),
        };
        let unexplained = Diagnosis::Unexplained {
            reason: String::new(),
        };
        let warned = |warning| unbroken(&[Clue::Warning(warning)], &[]);
        let slow = LabWarning::SlowBackup {
            leader: "n0".into(),
            follower: "n1".into(),
            rejections: 50,
            from: 51,
            to: 1,
            since: Seconds(0),
            took: Seconds(5_000_000),
        };
        for (diagnosis, stop, is_denied, has_command) in [
            (unbroken(&[], &[]), None, true, true),
            (unbroken(&[NUMBERING], &[]), None, true, true),
            (unbroken(&[], &[]), Some(Stop::Deadlock), false, true),
            (broken, None, false, true),
            (warned(LabWarning::Resumes), None, false, true),
            (warned(slow), None, false, false),
            (warned(LabWarning::OwnCommand(1)), None, false, true),
            (unexplained, None, false, true),
            (unbroken(&[], &[Cause::Panic]), None, false, false),
        ] {
            let text = printed(&diagnosis, stop, &[]);
            assert_eq!(text.contains("not show the cause"), is_denied, "{text}");
            assert_eq!(text.ends_with("COMMAND\n"), has_command, "{text}");
        }
    }

    #[test]
    fn the_numbering_is_explained_once() {
        let diagnosis = unbroken(&[NUMBERING, Clue::Warning(LabWarning::Resumes)], &[]);
        for (earlier, notes) in [(&unbroken(&[], &[]), 2), (&diagnosis, 1)] {
            let text = printed(&diagnosis, None, &[("TestA", earlier)]);
            assert_eq!(text.matches("note:").count(), notes, "{text}");
            assert!(text.contains("restart"), "{text}");
        }
    }
}
