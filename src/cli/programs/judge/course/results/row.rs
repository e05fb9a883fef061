//! Sums up the runs of one test file as a row of the table of grades.
//!
//! A row has a column “passed”, a cell for each measured number, and remarks that are printed below it. If seed 1
//! passes, seed 2 is undecided, and seeds 3 and 4 fail, the column “passed” says “1 of 4”.

use raftarium_course::{Row, Standing};

use super::FileResults;

/// Once a file has this many notes, the notes of its later runs are dropped.
const NOTES_MAX: usize = 3;

impl FileResults {
    /// Returns the complete row.
    pub(crate) fn row(&self) -> Row {
        let mut row = self.graded.row();
        for SeedNote { seed, text } in &self.notes.kept {
            row.remarks.push(format!("seed {seed}: {text}"));
        }
        row.remarks.extend(self.repetitions.sentence());

        // `graded` knows only the runs that got grades, so its verdict may be too good.
        if !self.failures.is_empty() {
            row.standing = Standing::Failed;
            row.passed = self.pass_count();
        } else if !self.undecided.is_empty() {
            row.passed = "undecided".into();
        }
        row
    }

    /// Returns the row for the terminal, which is shorter for a file that has failed.
    pub(crate) fn printed_row(&self) -> Row {
        let mut row = self.row();
        if !self.failures.is_empty()
            && let Ok(test_file) = &self.graded.file
        {
            // The course does not grade a failed file, so its numbers are left out. `unlucky` is the number of gets
            // that had no key to read.
            row.cells.clear();
            row.unlucky = 0;
            // Remarks on its runs would only describe consequences of the failure.
            row.remarks.clone_from(&test_file.remarks);
            row.remarks.extend(self.repetitions.sentence());
        }
        row
    }

    /// Returns the column “passed” of a file that has failed, such as “1 of 4”.
    fn pass_count(&self) -> String {
        if self.planned_runs() == 1 {
            return "NO".into();
        }
        let not_passed = self.failures.len() + self.undecided.len();
        let passed = self.finished_runs - not_passed as u64;
        format!("{passed} of {}", self.finished_runs)
    }
}

/// The judge's notes on a file's runs, without repetitions.
#[derive(Default)]
pub(super) struct SeedNotes {
    kept: Vec<SeedNote>,
}

/// A note, with the first seed that had it.
struct SeedNote {
    seed: u64,
    text: String,
}

impl SeedNotes {
    /// Keeps the notes that no earlier seed had.
    pub(super) fn add(&mut self, seed: u64, notes: &[String]) {
        if self.kept.len() >= NOTES_MAX {
            return;
        }
        for text in notes {
            if self.kept.iter().all(|known| known.text != *text) {
                self.kept.push(SeedNote {
                    seed,
                    text: text.clone(),
                });
            }
        }
    }
}
