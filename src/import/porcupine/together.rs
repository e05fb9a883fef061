//! A page and the output of its test as one run. The page has operations and faults, the output has leaders and
//! messages, and each has a clock of its own. The run keeps the output's clock, if the output has anything to show.

use std::collections::BTreeMap;

use raftarium_judge::run::{Clock, FaultKind};

use super::{Content, annotations, operations, placing};
use crate::draft::{Draft, OPEN};
use crate::finish::elections;
use crate::prose::{self, Output, Said};
use crate::text::short;
use crate::time::{self, DAY_US, SECOND_US};

/// Porcupine may take a second after the last operation. Clocks that are less certain than this are kept apart.
const DOUBT_MAX_US: u64 = 1_500_000;
/// `go test` rounds the length of a test to this.
const ROUNDING_US: u64 = 10_000;

pub(super) fn read(draft: &mut Draft, page: &mut Content, mut output: Output) {
    // Output that may be of another run of the test must not replace the page's own reason.
    let gives_reason = output.names_page || annotations::failed_check(&page.annotations).is_none();
    let mut failure = output.failure.take().filter(|_| gives_reason);
    let has_events = output.tells() != (false, false);
    if has_events {
        draft.note("Roles and messages are read from the wording of the lines, which may mislead.");
    }
    if let Some(fit) = page.times.known_span().and_then(|it| fit(it, &output)) {
        page.times.shift_us = fit.shift_us;
        draft.note(fit.note);
        merge(draft, page, output, fit.doubt_us);
    } else if has_events {
        keep_apart(draft, page, output);
    } else {
        let lines = std::mem::take(&mut draft.run.lines);
        draft.run.faults.clear();
        page.read(draft);
        let end_us = page.times.whole_span().1;
        for line in lines {
            draft.line(line.lane, end_us, &line.text);
        }
        if let Some(failure) = &mut failure {
            failure.at_us = draft.reported.as_ref().map_or(end_us, |it| it.at_us);
        }
        draft.note(
            "The output of the test shares no clock with the page. Its lines stand at the end.",
        );
    }
    // The output has the tester's full reason, but only the page can name a wrong answer.
    if draft
        .reported
        .as_ref()
        .is_none_or(|it| it.contradicting.is_empty())
    {
        if let (Some(failure), Some(own)) = (&mut failure, &draft.reported) {
            failure.check = own.check.or(failure.check);
            // A test that ends in `log.Fatal` has printed only its long title.
            if failure.title.ends_with(" network) failed") && own.title.starts_with("Test") {
                failure.title.clone_from(&own.title);
            }
        }
        draft.reported = failure.or(draft.reported.take());
    }
}

/// How the page's times become the output's.
struct Fit {
    shift_us: i64,
    /// By how much that may be wrong, either way.
    doubt_us: u64,
    note: String,
}

fn fit((from_us, until_us): (u64, u64), output: &Output) -> Option<Fit> {
    let (first_us, last_us) = (output.clock == Clock::Real).then_some(output.span)?;
    let has_day = |us: u64| us >= DAY_US;
    if has_day(from_us) && has_day(first_us) {
        let logged = (first_us, last_us + output.rounding_us);
        return Some(Fit {
            shift_us: time::zone_shift((from_us, until_us), logged)?,
            doubt_us: output.rounding_us,
            note: "The page and the lines are put together by the time of day.".into(),
        });
    }
    // Both lie within the test, so neither can begin later than the time that it leaves uncovered.
    let took_us = output.took_us? + ROUNDING_US;
    let start_us = if last_us <= took_us { 0 } else { first_us };
    let uncovered_us = took_us.checked_sub(until_us - from_us)?;
    let doubt_us = uncovered_us.max(took_us.abs_diff(last_us - start_us)) + output.rounding_us;
    (doubt_us <= DOUBT_MAX_US).then(|| Fit {
        shift_us: start_us.cast_signed() - from_us.cast_signed(),
        doubt_us,
        note: format!(
            "The page and the lines are put together at the start of the test. They may be up to {} ms out of step.",
            doubt_us.div_ceil(1000)
        ),
    })
}

fn merge<'a>(draft: &mut Draft, page: &'a Content, mut output: Output<'a>, doubt_us: u64) {
    let logged = std::mem::take(&mut draft.run.faults);
    output.add(annotations::read(draft, &page.annotations, &page.times));
    operations::read(draft, page);
    let mut shown = draft.run.faults.clone();
    // A fault proves a loss only for the time in which it surely held.
    draft.run.faults.retain_mut(|it| {
        let (from_us, until_us) = page.times.sure_part((it.from_us, it.until_us));
        (it.from_us, it.until_us) = (from_us + doubt_us, until_us.saturating_sub(doubt_us));
        it.from_us < it.until_us
    });
    let kills = draft
        .run
        .faults
        .iter()
        .filter(|it| it.kind == FaultKind::Kill);
    output
        .said
        .extend(kills.map(|it| Said::stops(it.nodes[0], it.from_us)));
    if shown.is_empty() {
        shown.clone_from(&logged);
        draft.run.faults = logged;
    }
    prose::roles_and_messages(draft, output.said, output.is_later_test);
    draft.run.faults = shown;
}

/// A fault at a guessed time would blame the wrong messages, so the annotations become text.
fn keep_apart(draft: &mut Draft, page: &mut Content, output: Output) {
    let (first_us, last_us) = output.span;
    prose::roles_and_messages(draft, output.said, output.is_later_test);
    if page.partitions.is_empty() {
        let check = annotations::failed_check(&page.annotations);
        let mut passed = BTreeMap::new();
        if draft.run.faults.is_empty() {
            let faults = annotations::faults(draft, &page.annotations, &page.times);
            let written = draft
                .run
                .lines
                .iter()
                .find(|it| prose::page_named(&it.text).is_some());
            let ends = (
                check.map_or(OPEN, |it| page.times.span(it).1),
                written.map_or(last_us, |it| it.at_us),
            );
            passed = placing::place(draft, &faults, ends);
        }
        let elected: BTreeMap<_, _> = elections(&draft.run)
            .map(|it| ((it.node, it.term), it.at_us))
            .collect();
        let mut now = first_us;
        annotations::read_as_text(draft, &page.annotations, |at, leader| {
            let fault = passed.range(..=page.times.at_us(at)).next_back();
            now = now.max(fault.map_or(0, |it| *it.1));
            now = now.max(leader.and_then(|it| elected.get(&it)).map_or(0, |us| *us));
            now
        });
        if let Some(failure) = &mut draft.reported {
            failure.at_us = last_us;
        }
        if let Some(check) = check
            && let Some(state) = page.annotations.iter().rfind(|it| {
                it.tag() == annotations::FAULTS && (it.start..=it.end).contains(&check.end)
            })
        {
            draft.note(format!(
                "When the check failed, the page had: {}.",
                short(&state.description)
            ));
        }
        return draft.note("The page shares no clock with the lines, so its faults are drawn only where messages and elections bear them out: they may have lasted longer, and others may be missing. All its faults and checks stand as text, in their order.");
    }
    let gap_us = if output.clock == Clock::Real {
        SECOND_US
    } else {
        0
    };
    page.times.shift_us =
        (last_us + gap_us).cast_signed() - page.times.whole_span().0.cast_signed();
    // Nothing tells who led, or who was cut off, during any one operation.
    for node in 0..draft.lanes.len() {
        draft.steps_down(node, last_us);
    }
    for fault in &mut draft.run.faults {
        fault.until_us = fault.until_us.min(last_us);
    }
    draft.line(
        None,
        last_us,
        "The lines end here. What follows is the page, from its start.",
    );
    annotations::read_as_text(draft, &page.annotations, |at, _| page.times.at_us(at));
    let faults = annotations::faults(draft, &page.annotations, &page.times);
    draft.run.faults.extend(faults);
    operations::read(draft, page);
    draft.note("The clocks of the page and the lines can't be matched, so the page's operations and faults are shown after the last line. If both are of one run, log.SetFlags(log.Ltime | log.Lmicroseconds) helps.");
}
