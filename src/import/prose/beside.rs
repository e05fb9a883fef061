//! The output of `go test` that came with a page of Porcupine: which of its tests wrote the page.

use raftarium_judge::run::{Clock, Failure, Role};

use super::go_test::{self, Test};
use super::head::Stamp;
use super::talk::Talk;
use super::{Log, Said};
use crate::draft::Draft;
use crate::text::Text;
use crate::time::SECOND_US;

/// A test whose lines and faults are in the draft. Its roles and messages are not, as the page may add to them.
pub(crate) struct Output<'a> {
    pub(crate) said: Vec<Said<'a>>,
    pub(crate) failure: Option<Failure>,
    pub(crate) clock: Clock,
    /// The times of its first and last line.
    pub(crate) span: (u64, u64),
    pub(crate) took_us: Option<u64>,
    /// How much later than its stamp a line may have been written.
    pub(crate) rounding_us: u64,
    pub(crate) is_later_test: bool,
    pub(crate) names_page: bool,
}

/// Why a test is taken to have written a page, the weakest reason first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Tie {
    /// The lines have none of the tester's between them.
    GivenTogether,
    SameTest,
    NamesPage,
}

impl<'a> Output<'a> {
    /// `title` is the name that the page has for its test.
    pub(crate) fn read(
        draft: &mut Draft,
        texts: &'a [Text<'a>],
        page: &Text,
        title: Option<&str>,
    ) -> Option<Self> {
        let mut tied = Vec::new();
        for file in texts.iter().filter(|it| it.name != page.name) {
            let all = go_test::tests(&file.body);
            let count = all.len();
            tied.extend(
                all.into_iter()
                    .filter_map(|test| Some((tie(&test, page, title)?, file, test, count))),
            );
        }
        // Tests that write to one name overwrite each other's pages, so the last one counts.
        tied.sort_by_key(|it| it.0);
        let (tie, log) = tied
            .into_iter()
            .rev()
            .find_map(|(tie, file, test, count)| {
                Some((tie, Log::of_test(file, test, count, false)?))
            })?;
        draft.also_read(log.file);
        if tie != Tie::NamesPage {
            draft.note(format!(
                "{} does not name this page. Make sure that both are of the same run.",
                log.file.name
            ));
        }
        let mut stamps = log.heads.iter().filter_map(|it| it.1.and(it.0));
        let is_coarse = stamps.all(|it| matches!(it, Stamp::Wall(us) if us % SECOND_US == 0));
        let (took_us, is_later_test) = (log.test.took_us, log.test.is_later);
        let mut said = Vec::new();
        let span = log.tell(draft, &mut said);
        Some(Self {
            said,
            failure: draft.reported.take(),
            clock: draft.run.clock,
            span,
            took_us,
            rounding_us: if is_coarse { SECOND_US } else { 0 },
            is_later_test,
            names_page: tie == Tie::NamesPage,
        })
    }

    /// Whether it tells of leaders, and whether of messages.
    pub(crate) fn tells(&self) -> (bool, bool) {
        let all = || self.said.iter().map(|it| &it.meaning);
        (
            all().any(|it| it.becomes.or(it.is) == Some(Role::Leader)),
            all().any(|it| it.talk.is_some_and(Talk::is_plain)),
        )
    }

    /// Adds what the page says of servers. What the lines tell too would count twice.
    pub(crate) fn add(&mut self, annotated: Vec<Said<'a>>) {
        let (has_leaders, has_messages) = self.tells();
        self.said.extend(annotated.into_iter().filter(|it| {
            match (it.meaning.becomes, it.meaning.talk) {
                (None, Some(_)) => !has_messages,
                _ => !has_leaders,
            }
        }));
    }
}

fn tie(test: &Test, page: &Text, title: Option<&str>) -> Option<Tie> {
    if test.page == Some(page.file_name()) {
        return Some(Tie::NamesPage);
    }
    // The tester names a page by a random number. A page that still has such a name was not renamed.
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
