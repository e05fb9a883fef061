//! Reads the RPCs of a finished run, to explain it. Nothing here changes a verdict.
//!
//! A failure shows long after its mistake: a lost entry is noticed only when its peer next asks for votes. `culprit`
//! therefore starts from the broken rule and searches the calls for the one that did the damage, with the help of
//! `elections`, `commits` and `stalls`. If it finds none, the failure stays as it is. `picture` labels the messages and
//! adds the implied logs, and `warnings` finds habits that are safe but too slow for the lab's tests.
//! `misreports` doubts the fields of a `RequestVote`, and `premises` removes the advice that the run does not support.

mod commits;
mod culprit;
mod elections;
mod misreports;
mod picture;
mod premises;
mod stalls;
mod warnings;

pub(super) use misreports::Misreport;
pub(super) use warnings::Sighting;

use super::Watch;
use crate::Run;
use crate::data::evidence::Topic;
use crate::data::failure::{Advised, Clue};

impl Watch {
    /// Adds the guilty RPC, the labels of the messages, the implied logs and the warnings.
    pub(super) fn explain(&mut self, run: &mut Run) {
        self.calls.link(run);
        run.part = run.stage.and_then(|stage| self.lab.part(stage));
        if let Some(failure) = &mut run.failure {
            self.add_culprit(failure);
            self.add_misreport(failure);
        }
        self.label_messages(run);
        if self.tally.obstacles.commits.is_none() {
            run.implied_logs = self.implied_logs();
        }
        for (topic, warning) in [
            (Topic::ElectionTimer, self.postponed_election()),
            (Topic::BackingUp, self.slow_backup()),
        ] {
            let Some(warning) = warning else { continue };
            if let Some(failure) = &mut run.failure {
                failure.clues.push(Clue::Warning(warning.clone()));
            }
            // A stage that does not pass has no table. The note has no figures, so that all runs share it.
            if let Some(advice) = warning
                .advice()
                .filter(|_| run.failure.is_some() || run.undecided)
            {
                run.note(&format!("Warning ({topic}): {advice}"));
            }
            self.tally
                .warnings
                .insert(topic, Sighting::of(warning, run, self.test));
        }
    }
}
