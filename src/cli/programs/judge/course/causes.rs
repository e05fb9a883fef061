//! Describes a bug of the user's replica in the terminal, either in full or in one sentence.
//!
//! A [`Bug`] is a group of runs with the same likely cause. One of them is described, as an example. Both forms begin
//! with a heading such as:
//!
//! ```text
//! crash-1, 2 of 5 runs: seed 3 fails: Nothing was stored (also in crash-2; a warning in crash-3)
//! ```

use raftarium_judge::failure::{Clue, Failure};
use raftarium_judge::short;

use super::bugs::Bug;
use super::table::{HANGING_INDENT, name_files};
use crate::programs::judge::failing::Failing;
use crate::terminal::{BAD, Text, UNSURE};

/// Adds the bug with its evidence, its advice and the command that repeats its run, in about this many lines.
pub(super) fn explain(bug: &Bug, lines: usize, text: &mut Text) {
    let last_line = text.height() + lines;
    add_heading(bug, text);
    bug.example.print(last_line, text);
}

/// Adds the bug with only its most useful sentence.
pub(super) fn summarise(bug: &Bug, text: &mut Text) {
    add_heading(bug, text);
    let sentence = most_useful_sentence(&bug.example.failure);
    text.wrap(HANGING_INDENT, &format!("  {sentence}"));
}

fn add_heading(bug: &Bug, text: &mut Text) {
    let run = name_example(bug);
    let verdict = if bug.is_only_warning() {
        text.paint(UNSURE, &format!("{run} passes with a warning"))
    } else {
        text.paint(BAD, &format!("{run} fails"))
    };
    let title = &bug.example.failure.title;
    let (alike, warned) = (bug.files_like_example(), bug.files_only_warned());
    let also = match (&alike[..], &warned[..]) {
        ([], []) => String::new(),
        (_, []) => format!(" (also in {})", name_files(&alike)),
        ([], _) => format!(" (a warning in {})", name_files(&warned)),
        _ => format!(
            " (also in {}; a warning in {})",
            name_files(&alike),
            name_files(&warned)
        ),
    };
    text.wrap(HANGING_INDENT, &format!("{verdict}: {title}{also}"));
}

/// Returns “crash-1, seed 3”, or “crash-1, 2 of 5 runs: seed 3” if the file had several runs.
fn name_example(bug: &Bug) -> String {
    let file = short(&bug.file.graded.name);
    let seed = bug.example.seed;
    let count = bug.runs_like_example();
    match bug.file.finished_runs {
        1 => format!("{file}, seed {seed}"),
        runs => format!("{file}, {count} of {runs} runs: seed {seed}"),
    }
}

/// Returns the sentence of the best clue, or else the failure's own description. A clue is one piece of evidence.
fn most_useful_sentence(failure: &Failure) -> String {
    let sentence_of_each_clue = failure.hints();
    match sentence_of_each_clue.get(position_of_best(&failure.clues)) {
        Some(sentence) => sentence.clone(),
        None => failure.what.clone(),
    }
}

fn position_of_best(clues: &[Clue]) -> usize {
    // The first clue of an outage only says whether a replica led, so take the second.
    let is_outage = matches!(clues.first(), Some(Clue::NoLeader(_) | Clue::NoWrite(_)));
    if is_outage && clues.len() > 1 {
        return 1;
    }
    // Otherwise take the first clue that quotes a message, or else the very first.
    clues.iter().position(Failing::is_quoted).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use std::path::{Path, PathBuf};

    use raftarium_course::Table;
    use raftarium_judge::Run;
    use raftarium_runs::test_file::Choice;

    use super::super::bugs::distinct;
    use super::super::results::FileResults;
    use super::*;
    use crate::course::add;

    /// Returns a file whose runs fail or warn this often, all for the same cause.
    fn file(name: &str, failures: usize, warnings: usize) -> FileResults {
        let mut table = Table::new(&[Choice::default()], None).unwrap();
        let path = Path::new("src/runs/test_file/shipped/010-simple-reads.json");
        assert!(add(&mut table, path, name).is_ok());
        let graded = table.lines()[0].clone();
        let mut file = FileResults::new(graded, PathBuf::new(), PathBuf::new());
        let failure = Failure {
            title: "Slow".into(),
            ..Failure::default()
        };
        let run = Run {
            failure: Some(failure.clone()),
            warning: Some(failure),
            ..Run::default()
        };
        file.failures
            .extend((0..failures).filter_map(|_| Failing::of(&run)));
        file.warnings
            .extend((0..warnings).filter_map(|_| Failing::of_warning(&run)));
        file
    }

    #[test]
    fn a_heading_distinguishes_files_that_fail_from_files_with_a_warning() {
        // Each pair counts the failures and the warnings of the files a, b and c.
        for (counts, end) in [
            ([(1, 0), (0, 1), (0, 0)], "fails: Slow (a warning in b)"),
            (
                [(0, 1), (1, 0), (2, 0)],
                "fails: Slow (also in c; a warning in a)",
            ),
            ([(1, 1), (1, 1), (0, 0)], "fails: Slow (also in b)"),
            ([(1, 1), (0, 0), (0, 0)], "fails: Slow"),
            (
                [(0, 1), (0, 2), (0, 1)],
                "passes with a warning: Slow (also in b, c)",
            ),
        ] {
            let files: Vec<FileResults> = (["a", "b", "c"].into_iter().zip(counts))
                .map(|(name, (failures, warnings))| file(name, failures, warnings))
                .collect();
            let mut text = Text::plain();
            add_heading(&distinct(&files)[0], &mut text);
            assert!(text.to_string().trim_end().ends_with(end), "{text}");
        }
    }
}
