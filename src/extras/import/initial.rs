//! The value that keys hold at first. Few histories state it, so a verdict may rest on an assumption.

use raftarium_history::{History, Initial};
use raftarium_judge::failure;

use super::draft::Draft;

/// The search for another initial value takes at most this many steps for each key and value.
const STEPS_MAX: u64 = 1_000_000;

impl Draft {
    /// Applies the initial value that the user has given.
    pub(super) fn set_initial(&mut self, initial: &Initial) {
        match &mut self.answers {
            Some(answers) => answers.history.set_initial(initial),
            None => self.caveat("The initial value is not used, because no answers are judged."),
        }
    }

    /// If the history states no initial value, adds a note that says which value was assumed. The history
    /// must already have been judged.
    ///
    /// If another initial value would make a failing history linearizable, the note names that value. If
    /// Jepsen also calls the run valid, the failure is removed and the run becomes undecided.
    pub(super) fn state_assumption(&mut self, history: &History) {
        if !history.assumes_initial() {
            return;
        }
        let assumed = format!("every key begins as {:#}", history.initial());
        let failure = self.run.failure.as_ref();
        let is_wrong =
            failure.is_some_and(|failure| failure.kind == failure::Kind::Linearizability);
        let fitting = is_wrong
            .then(|| history.fitting_initial(STEPS_MAX, || true))
            .flatten();
        let Some(fitting) = fitting else {
            self.caveat(format!(
                "The history states no initial value, so it is assumed that {assumed}."
            ));
            return;
        };
        let sentence = format!(
            "only the assumption that {assumed} fails this run. The history is linearizable if {}",
            fitting.condition()
        );
        if self.is_called_valid {
            let why = format!("Jepsen's own checks call the run valid, and {sentence}");
            (self.run.failure, self.run.undecided) = (None, true);
            self.run.why_undecided = Some(why);
        } else {
            let note = format!("The history states no initial value, and {sentence}.");
            self.caveat(note);
        }
    }
}
