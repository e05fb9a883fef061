//! The output of `go test` that came with a page of Porcupine.

use raftarium_judge::run::Failure;

use super::go_test::{self, Test};
use super::log::Log;
use super::{Said, files};
use crate::draft::Draft;
use crate::text::Text;
use crate::time::{SECOND_US, Span};

/// The parsed output of a test. Its lines and faults are already in the draft. Its roles and messages are not
/// yet, because Porcupine's page may add to them.
pub(crate) struct Output<'a> {
    pub(crate) said: Vec<Said<'a>>,
    pub(crate) failure: Option<Failure>,
    /// The times of the test's first and last line.
    pub(crate) span: Span,
    pub(crate) took_us: Option<u64>,
    /// The maximum rounding error of the timestamps: a line may have been written this much later than its
    /// timestamp says.
    pub(crate) rounding_us: u64,
    pub(crate) names_page: bool,
    pub(crate) names_failed_test: bool,
}

/// The evidence that a test's output belongs to a given Porcupine page, from weakest to strongest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Tie {
    /// The output names no test, and was merely given together with the page.
    GivenTogether,
    SameTest,
    NamesPage,
}

impl<'a> Output<'a> {
    /// Finds the output of the test that wrote this Porcupine page, and adds its lines and faults to the
    /// draft. `title` is the test's name according to the page.
    pub(crate) fn read(
        draft: &mut Draft,
        texts: &'a [Text<'a>],
        page: &Text,
        title: Option<&str>,
    ) -> Option<Self> {
        let (mut ranks, mut logs) = (Vec::new(), Vec::new());
        for file in texts.iter().filter(|file| file.name != page.name) {
            for test in go_test::tests(&file.body) {
                let Some(tie) = tie(&test, page, title) else {
                    continue;
                };
                let log = Log::new(vec![file], test);
                if log.is_log() {
                    ranks.push((tie, log.named_lines() > 0 || tie > Tie::GivenTogether));
                    logs.push(log);
                }
            }
        }
        // Use the test with the strongest evidence. If several are equal, use the last, because tests that
        // write to the same file name overwrite each other's pages.
        let place = (0..logs.len()).max_by_key(|&place| ranks[place])?;
        let (tie, _) = ranks[place];
        let log = files::with_own_file(logs.remove(place), logs);
        for file in &log.files {
            draft.also_read(file);
        }
        if tie != Tie::NamesPage {
            let name = &log.files[0].name;
            draft.note(format!(
                "{name} was not seen to name this page. Make sure that both are of the same run."
            ));
        }
        let times = log.times(draft);
        let said = log.add_at(draft, &times);
        Some(Self {
            said,
            failure: draft.reported.take(),
            span: Span::of(&times),
            took_us: log.test.took_us,
            rounding_us: if log.has_whole_seconds() {
                SECOND_US
            } else {
                0
            },
            names_page: tie == Tie::NamesPage,
            names_failed_test: log.test.failed_name.is_some(),
        })
    }
}

fn tie(test: &Test, page: &Text, title: Option<&str>) -> Option<Tie> {
    if test.page == Some(page.file_name()) {
        return Some(Tie::NamesPage);
    }
    // The tester names a page by a random number. If this page still has such a name, and the test names
    // another page, the two don't belong together.
    let stem = page.stem().trim_start_matches("porcupine-");
    if test.page.is_some() && stem.len() > 5 && stem.parse::<u32>().is_ok() {
        return None;
    }
    if test.name.is_none() {
        return Some(Tie::GivenTogether);
    }
    let is_same = title.is_none_or(|title| {
        test.name == Some(title) || test.lines.iter().any(|it| it.starts_with(title))
    });
    (is_same && (test.page.is_some() || test.failed_at.is_some())).then_some(Tie::SameTest)
}
