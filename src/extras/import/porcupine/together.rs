//! Joins Porcupine's page with the log lines of the same test. The page gives the operations, the faults and
//! some leaders. The lines add guesses about leaders and messages, which never replace what the page states.

use raftarium_judge::run::{Clock, Fault, FaultKind};

use super::{Content, annotations, operations};
use crate::draft::Draft;
use crate::prose::{self, Output, Reign, Said};
use crate::time::{self, Anchor, DAY_US, SECOND_US, Scale, Span};

/// The maximum uncertainty with which the page and the lines are put on one clock. Porcupine may run for a
/// second after the last operation.
const DOUBT_MAX_US: u64 = 1_500_000;
/// The unit to which `go test` rounds the length of a test.
const ROUNDING_US: u64 = 10_000;

pub(super) fn read(draft: &mut Draft, page: &mut Content, mut output: Output) {
    // Use the failure in the test's output only if the output names this page, or the page has no failed
    // check. Otherwise the output may come from another run.
    let gives_reason = output.names_page || annotations::failed_check(&page.annotations).is_none();
    let mut failure = output.failure.take().filter(|_| gives_reason);
    // A test that ends in `log.Fatal` has not printed its name.
    let only_page_names_test =
        !output.names_failed_test && annotations::title(&page.annotations).is_some();
    let has_leaders = output.said.iter().any(Said::claims_to_lead);
    let has_events = has_leaders || output.said.iter().any(Said::has_request);
    let span = page
        .times
        .known_span()
        .filter(|_| draft.run.clock == Clock::Real);
    if let Some(fit) = span.and_then(|span| fit(span, &output)) {
        page.times.shift_us = fit.shift_us;
        draft.note(fit.note);
        on_one_clock(draft, page, output, fit.doubt_us);
    } else if has_leaders && page.partitions.is_empty() {
        between_elections(draft, page, output);
    } else if has_events && !page.partitions.is_empty() {
        draft.zone_us = None;
        after_the_lines(draft, page, output);
    } else {
        draft.zone_us = None;
        let lines = std::mem::take(&mut draft.run.lines);
        draft.take_faults();
        page.read(draft);
        let end_us = page.times.whole_span().until_us;
        for line in lines {
            draft.line(line.lane, end_us, &line.text);
        }
        if let Some(failure) = &mut failure {
            failure.at_us = draft.reported.as_ref().map_or(end_us, |it| it.at_us);
        }
        draft.note(
            "The output of the test shares no clock with the page. Its lines are shown at the end.",
        );
    }
    // The output has the tester's full reason, but only the page can name a wrong answer.
    if draft
        .reported
        .as_ref()
        .is_none_or(|it| it.contradicting.is_empty())
    {
        if let (Some(failure), Some(own)) = (&mut failure, &draft.reported) {
            if failure.causes.is_empty() {
                failure.causes.clone_from(&own.causes);
            }
            if only_page_names_test {
                failure.title.clone_from(&own.title);
            }
        }
        draft.reported = failure.or(draft.reported.take());
    }
}

/// The conversion of the page's times to the clock of the output.
struct Fit {
    shift_us: i64,
    /// The maximum error of the shift, in either direction.
    doubt_us: u64,
    note: String,
}

fn fit(page: Span, output: &Output) -> Option<Fit> {
    let (first_us, last_us) = (output.span.from_us, output.span.until_us);
    let has_day = |us: u64| us >= DAY_US;
    if has_day(page.from_us) && has_day(first_us) {
        let logged = Span::new(first_us, last_us + output.rounding_us);
        return Some(Fit {
            shift_us: time::zone_shift(page, logged)?,
            doubt_us: output.rounding_us,
            note: "The page and the lines are put together by the time of day.".into(),
        });
    }
    // The page and the lines both lie within the test, so each is offset by at most the part of the test that
    // it does not cover.
    let took_us = output.took_us? + ROUNDING_US;
    let start_us = if last_us <= took_us { 0 } else { first_us };
    let uncovered_us = took_us.checked_sub(page.until_us - page.from_us)?;
    let doubt_us = uncovered_us.max(took_us.abs_diff(last_us - start_us)) + output.rounding_us;
    (doubt_us <= DOUBT_MAX_US).then(|| Fit {
        shift_us: start_us.cast_signed() - page.from_us.cast_signed(),
        doubt_us,
        note: format!(
            "The page and the lines are put together at the start of the test. They may be up to \
             {} ms out of step.",
            doubt_us.div_ceil(1000)
        ),
    })
}

fn on_one_clock<'a>(draft: &mut Draft, page: &'a Content, mut output: Output<'a>, doubt_us: u64) {
    let logged = draft.take_faults();
    let annotated = annotations::read(draft, &page.annotations, &page.times);
    let stated = draft.take_faults();
    operations::read(draft, page);
    // Use the requests in the page's annotations only if the log lines have none. A request that is in both
    // would count twice.
    if !output.said.iter().any(Said::has_request) {
        output
            .said
            .extend(annotated.iter().map(|line| line.without_claim()));
    }
    add_leaders(draft, &mut output.said, annotated, &stated);
    // Narrow each fault to the time in which it certainly held, so that only messages sent then are counted
    // as lost to it.
    let sure = stated.iter().map(|fault| {
        let Span { from_us, until_us } = page
            .times
            .sure_part(Span::new(fault.from_us, fault.until_us));
        Fault {
            from_us: from_us + doubt_us,
            until_us: until_us.saturating_sub(doubt_us),
            ..fault.clone()
        }
    });
    draft.run.faults = if stated.is_empty() {
        logged
    } else {
        sure.collect()
    };
    prose::roles_and_messages(draft, output.said);
    if !stated.is_empty() {
        draft.run.faults = stated;
    }
}

/// Joins a page with log lines that share no clock with it. Aligns both ends and the elections that both
/// show, and interpolates the times of the page's other events.
fn between_elections(draft: &mut Draft, page: &mut Content, mut output: Output) {
    let (logged, line_count) = (draft.take_faults(), draft.run.lines.len());
    // Read the annotations once on the page's own clock, only to find the elections that the log lines show
    // too.
    let mut annotated = annotations::read(draft, &page.annotations, &page.times);
    let (found, guessed) = (
        prose::reigns(draft, &mut annotated),
        prose::reigns(draft, &mut output.said),
    );
    let shared = found.iter().zip(partners(&found, &guessed));
    let shared =
        shared.filter_map(|(found, guess)| Some(Anchor::new(found.from_us, guess?.from_us)));
    let whole = page.times.whole_span();
    let ends = [
        Anchor::new(whole.from_us, output.span.from_us),
        Anchor::new(whole.until_us + 1, output.span.until_us),
    ];
    page.times.onto_lines = Some(Scale::new(shared.chain(ends).collect()));
    draft.run.lines.truncate(line_count);
    draft.take_faults();

    let annotated = annotations::read(draft, &page.annotations, &page.times);
    let mut stated = draft.take_faults();
    add_leaders(draft, &mut output.said, annotated, &stated);
    // Use only the faults from the log lines to explain lost messages. The page's faults have estimated
    // times, and would blame the wrong messages.
    draft.run.faults = logged;
    prose::roles_and_messages(draft, output.said);
    let mut logged = draft.run.faults.iter();
    if !stated
        .iter()
        .all(|fault| logged.any(|other| other.kind == fault.kind && other.nodes == fault.nodes))
    {
        for fault in &mut stated {
            // An empty fault would not be shown.
            fault.until_us = fault.until_us.max(fault.from_us + 1);
            fault.guessed = true;
        }
        draft.run.faults = stated;
    }
    draft.note(
        "The page shares no clock with the lines. Its faults, checks and leaders did occur, in \
         this order, but their times are guesses between the elections in the lines.",
    );
}

/// Places the complete page after the last line. Operations have exact times, which can't be stretched to fit
/// the lines.
fn after_the_lines(draft: &mut Draft, page: &mut Content, mut output: Output) {
    let last_us = output.span.until_us;
    let gap_us = if draft.run.clock == Clock::Real {
        SECOND_US
    } else {
        1
    };
    page.times.shift_us =
        (last_us + gap_us).cast_signed() - page.times.whole_span().from_us.cast_signed();
    // End the logged faults and leaderships at the last line, since nothing shows which server led, or was
    // cut off, during the page's operations.
    let mut logged = draft.take_faults();
    for fault in &mut logged {
        fault.until_us = fault.until_us.min(last_us);
    }
    let nodes = draft.lanes.iter().filter(|(key, _)| !key.is_client);
    output
        .said
        .extend(nodes.map(|(_, &node)| Said::stops(node, last_us)));
    draft.line(
        None,
        last_us,
        "The lines end here. The page follows, from its start.",
    );
    let annotated = annotations::read(draft, &page.annotations, &page.times);
    let stated = draft.take_faults();
    add_leaders(draft, &mut output.said, annotated, &stated);
    draft.run.faults = logged;
    prose::roles_and_messages(draft, output.said);
    draft.run.faults.extend(stated);
    operations::read(draft, page);
    draft.note(
        "The clocks of the page and the lines can't be matched, so the page's operations and \
         faults are shown after the last line. If both are of one run, log.SetFlags(log.Ltime | \
         log.Lmicroseconds) helps.",
    );
}

/// Adds the leaders and crashes from Porcupine's page to `said`, the events read from the log lines. If the
/// lines show the same leader, the page only confirms it, and the time from the lines is kept.
fn add_leaders(draft: &Draft, said: &mut Vec<Said>, mut annotated: Vec<Said>, faults: &[Fault]) {
    let (found, guessed) = (
        prose::reigns(draft, &mut annotated),
        prose::reigns(draft, said),
    );
    for (reign, guess) in found.iter().zip(partners(&found, &guessed)) {
        let Reign { node, term, .. } = *reign;
        if guess.is_none() && reign.is_worded {
            let signs_us = [reign.from_us].into_iter().chain(reign.until_us);
            said.extend(signs_us.map(|us| Said::acts_as_leader(node, us, term)));
        }
        match (guess, reign.stated_us) {
            (Some(guess), Some(_)) => said.push(Said::leads(node, guess.from_us + 1, term)),
            (None, None) if !reign.is_worded => said.push(Said::wins(node, reign.from_us, term)),
            (None, Some(_)) => said.push(Said::leads(node, reign.from_us, term)),
            (_, None) => {}
        }
        let until_us = reign.until_us.filter(|_| guess.is_none());
        said.extend(until_us.map(|us| Said::seems_gone(node, us, term)));
    }
    let kills = faults.iter().filter(|fault| fault.kind == FaultKind::Kill);
    said.extend(kills.map(|kill| Said::seems_gone(kill.nodes[0], kill.from_us, None)));
}

/// Returns, for each period of leadership on the page, the matching period guessed from the log lines, if
/// any. Two periods match if their servers are equal and their terms don't differ. Both lists must be in time
/// order.
fn partners<'a>(found: &[Reign], mut guessed: &'a [Reign]) -> Vec<Option<&'a Reign>> {
    /// The maximum number of consecutive elections that the tester is assumed to miss.
    const MISSED_MAX: usize = 100;
    let partner = |reign: &Reign| {
        let place = guessed.iter().take(MISSED_MAX).position(|guess| {
            guess.node == reign.node
                && guess
                    .term
                    .zip(reign.term)
                    .is_none_or(|(one, other)| one == other)
        })?;
        let guess = &guessed[place];
        guessed = &guessed[place + 1..];
        Some(guess)
    };
    found.iter().map(partner).collect()
}
