//! Checks that runs repeat exactly, for `--twice`.
//!
//! Each seed is run twice in a row, and the two runs are compared. The user sees one comparison for each test file.
//! If seeds 1 and 3 repeat and seed 2 does not, that is the comparison of seed 2.

use raftarium_judge::Run;
use raftarium_judge::compare::first_difference;

use crate::programs::judge::summary::Twice;

/// The comparisons of one test file.
#[derive(Default)]
pub(crate) struct Repetitions {
    /// The comparison to show: that of the last seed whose runs differed, or else that of the first seed.
    pub(crate) shown: Option<Twice>,
    /// The run that waits for its repetition.
    first_run: Option<Run>,
}

impl Repetitions {
    pub(super) fn remember_first(&mut self, run: &Run) {
        self.first_run = Some(run.clone());
    }

    /// Compares a run with the remembered one. Returns true if they differ.
    pub(super) fn record_second(&mut self, second: &Run) -> bool {
        let Some(first) = self.first_run.take() else {
            return false;
        };
        let first_difference = first_difference(&first, second);
        let differs = first_difference.is_some();
        if differs || self.shown.is_none() {
            self.shown = Some(Twice { first_difference });
        }
        differs
    }

    /// Returns a sentence that says whether the runs have repeated, if any were compared.
    pub(super) fn sentence(&self) -> Option<String> {
        self.shown.as_ref().map(Twice::sentence)
    }
}
