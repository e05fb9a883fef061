//! Adds what the watch has seen to a failure: panics, blocked calls, empty persisters and warnings.

use raftarium_sentence::sentence;

use super::{Watch, goroutines};
use crate::data::audience::{Audience, Setup};
use crate::data::failure::{Cause, Clue, Kind, Problem, Seconds, Sign, Stall, Symptom};
use crate::data::run::{Failure, FaultKind};
use crate::{Run, short};

impl Watch {
    /// Adapts the advice of a failure to MIT's lab, and adds hints from the panics, hangs and warnings that
    /// the watch has seen. If the run did not fail, the warnings become notes.
    pub(super) fn advise(&self, run: &mut Run) {
        let Some(mut failure) = run.failure.take() else {
            self.warnings
                .iter()
                .for_each(|warning| run.note(&warning.to_string()));
            return;
        };
        failure.audience = Audience {
            setup: Setup::MitLab,
            stage: run.stage,
        };
        match failure.kind {
            // The store is ours, and applied what it was given. Any rule of Raft may have been broken.
            Kind::Linearizability => (failure.causes, failure.clues) = (Vec::new(), Vec::new()),
            Kind::Ended => self.explain_end(&mut failure, run),
            Kind::Silent | Kind::Failover => self.explain_silence(&mut failure),
            _ => {}
        }
        let is_blank = |&node: &usize| self.boots_us[node].len() > 1 && self.boot_bytes[node] == 0;
        if let Some(node) = (0..self.names.len()).find(is_blank)
            && self.boot_bytes.iter().all(|&bytes| bytes == 0)
            && matches!(failure.kind, Kind::Raft | Kind::Linearizability)
        {
            let kills = run
                .faults
                .iter()
                .filter(|fault| fault.kind == FaultKind::Kill && fault.nodes.contains(&node));
            let at_us = kills.map(|fault| fault.from_us).min().unwrap_or(0);
            failure.clues.insert(
                0,
                Clue::SavedNothing {
                    node: self.names[node].clone(),
                    at_us,
                },
            );
            failure.causes = vec![Cause::Unsaved];
        }
        failure
            .clues
            .extend(self.warnings.iter().cloned().map(Clue::Warning));
        run.failure = Some(failure);
    }

    fn explain_end(&self, failure: &mut Failure, run: &mut Run) {
        let node = self
            .names
            .iter()
            .position(|name| Some(name) == failure.node.as_ref());
        let Some(node) = node else {
            return;
        };
        let since_us = self.boots_us[node].last().copied().unwrap_or(0);
        let lines = run
            .lines
            .iter()
            .filter(|line| line.lane == Some(node) && line.at_us >= since_us);
        let reason = |text: &str| {
            let start = ["panic: ", "fatal error: "]
                .iter()
                .find_map(|word| text.find(word))?;
            Some(short(text[start..].trim_start_matches("panic: ")))
        };
        let mut lines = lines.map(|line| &*line.text);
        let Some(reason) = lines.find_map(reason) else {
            failure.causes = vec![Cause::Ended];
            return;
        };
        let name = &self.names[node];
        let goroutines = goroutines::read(lines, &self.lab.root);
        let problem = Problem::Panicked {
            place: goroutines.first().map(goroutines::Goroutine::place),
            text: reason.clone(),
        };
        failure.set_symptom(Symptom::Replica {
            node: name.clone(),
            problem,
        });
        failure.clues.clear();
        failure.causes = causes_of_panic(&reason);
        if let Some(step) = failure.steps.last_mut() {
            step.text.clone_from(&failure.what);
        }
        goroutines::remove_foreign_frames(&mut run.lines, node, &self.lab.root);
    }

    fn explain_silence(&self, failure: &mut Failure) {
        hide_answers(failure);
        let commands = self.applies.commands_started();
        if let Some(stuck) = &self.stuck {
            let heading = sentence!(
                blocked,
                node = self.names[stuck.when.node],
                at = Seconds(stuck.when.at_us),
                call = stuck.call
            );
            failure.clues.splice(
                ..0,
                [heading]
                    .into_iter()
                    .chain(stuck.places.clone())
                    .map(Clue::Fact),
            );
            failure.causes = stuck.causes.to_vec();
        } else if self.given.is_none() && commands > 0 && self.applies.highest() == 0 {
            failure
                .clues
                .insert(0, Clue::Fact(sentence!(nothing_applied, count = commands)));
            // With several leaders, the elections may be at fault.
            if self.tally.leaders == 1 && !failure.steps.iter().any(|step| step.is_culprit) {
                failure.causes = vec![Cause::NeverApplies];
            }
        }
    }
}

/// Returns the causes that fit Go's message. A run without snapshots later loses the cause that needs one.
pub(super) fn causes_of_panic(message: &str) -> Vec<Cause> {
    if message.contains("out of range") {
        vec![Cause::IndexOutOfRange, Cause::SnapshotOffset]
    } else {
        vec![Cause::Panic]
    }
}

/// Rewords a stall that quotes the answers of the store, which the student has not written.
fn hide_answers(failure: &mut Failure) {
    if let Some(Symptom::Stall(mut stall)) = failure.symptom.as_deref().cloned()
        && let Stall::AfterStart { sign, .. }
        | Stall::AfterFaults { sign, .. }
        | Stall::Majority { sign, .. }
        | Stall::Cluster { sign, .. } = &mut stall
        && matches!(
            sign,
            Sign::LastRefusal(_)
                | Sign::LastAnswer(_)
                | Sign::WritesUnanswered
                | Sign::NothingAnswered
                | Sign::RequestsUnanswered
        )
    {
        *sign = Sign::NotApplied;
        failure.set_symptom(Symptom::Stall(stall));
        if let Some(step) = failure.steps.last_mut() {
            step.text.clone_from(&failure.what);
        }
    }
}
