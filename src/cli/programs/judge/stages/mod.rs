//! `raftarium judge --stage`: one campaign for each stage, until a stage fails.
//!
//! A stage's named tests come first, and its random runs are skipped if one fails, since the test's few steps are the
//! better explanation. `ladder` prints the results of all stages, and `gradescope` turns them into points.

mod checklist;
mod gradescope;
mod ladder;

use std::io::{self, Write};
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use checklist::Tested;
use ladder::{Ladder, Rung};
use raftarium_judge::stages::Stage;
use raftarium_judge::{Run, evidence};

use super::adapter::{Adapter, Timing};
use super::campaign::{Judged, judge};
use super::ending::{conclude, write_report};
use super::options::{Choice, Options};
use crate::terminal::Text;
use crate::{CliError, Exit, write_json};

/// Judges the user's program in the chosen stages.
pub(super) fn run(
    options: &Options,
    stop: &Arc<AtomicBool>,
    out: &mut impl Write,
) -> Result<Exit, CliError> {
    run_with(options, &Stage::ALL, || Ok(None), stop, out)
}

/// Judges the chosen stages among `offered`, or all of them if none is chosen. `prepare` may return an adapter to run
/// in place of the user's program. An error from `prepare` reaches Gradescope's file too.
pub(super) fn run_with(
    options: &Options,
    offered: &[Stage],
    prepare: impl FnOnce() -> Result<Option<Arc<dyn Adapter>>, CliError>,
    stop: &Arc<AtomicBool>,
    out: &mut impl Write,
) -> Result<Exit, CliError> {
    let mut ladder = Ladder::new(&chosen(options, offered)?);
    ladder.only_seed = options.seed;
    // A result of an earlier submission must not survive, however this process ends.
    gradescope::write_unfinished(&ladder, options)?;
    let mut options = options.clone();
    let mut printed = Ok(());
    let climbed = prepare().and_then(|adapter| {
        if let Some(adapter) = &adapter {
            options.program = adapter.program();
            options.lock_step = *adapter.timing() == Timing::Virtual;
            if let Timing::Fallback(reason) = adapter.timing() {
                ladder.real_time_because = Some(reason.clone());
            }
        }
        options.adapter = adapter;
        climb(&mut ladder, &options, stop, |print| {
            if !options.json && printed.is_ok() {
                let mut text = Text::for_stdout();
                print(&mut text);
                printed = text.print(out);
            }
        })
    });
    ladder.error = climbed.as_ref().err().map(ToString::to_string);
    let graded = gradescope::write(&ladder, &options);
    let has_report = climbed?;
    let printed = printed.map_err(CliError::from).and_then(|()| {
        if options.json {
            return write_json(&ladder, out);
        }
        let mut text = Text::for_stdout();
        ladder.print_details(&mut text);
        text.print(out)?;
        print_more_seeds(&ladder, &options, offered, out)?;
        Ok(print_next(&ladder, &options, offered, out)?)
    });
    graded?;
    conclude(
        ladder.exit(),
        printed,
        options.report.is_some() && !has_report,
    )
}

/// Judges the stages until one fails. Passes each result to `show` as soon as it is known. Returns true if a report
/// was written.
fn climb(
    ladder: &mut Ladder,
    options: &Options,
    stop: &Arc<AtomicBool>,
    mut show: impl FnMut(&dyn Fn(&mut Text)),
) -> Result<bool, CliError> {
    if let Some(reason) = &ladder.real_time_because {
        show(&|text| text.wrap(2, &format!("the runs are in real time, because {reason}")));
    }
    // A learner wants the first failure soon, so the quick named tests of all stages come first. An autograder may
    // be stopped at any time, so it finishes and saves each stage before it begins the next.
    let count = ladder.stages.len();
    let at_once = if options.gradescope.is_some() {
        1
    } else {
        count
    };
    let mut last_shown = None;
    for first in (0..count).step_by(at_once) {
        last_shown =
            judge_stages(ladder, first..first + at_once, options, stop, &mut show)?.or(last_shown);
        gradescope::write_unfinished(ladder, options)?;
        if ladder.stages[first].status.ends_judging() {
            break;
        }
    }
    // The report of a named test gives way only to a failure in an earlier stage.
    let mut summaries = ladder.stages.iter().flat_map(|rung| &rung.summary);
    let mut has_report = summaries.any(|summary| summary.report.is_some());
    if let Some(Shown { place, run }) = last_shown
        && (!has_report || run.failure.is_some())
        && let Some(summary) = &mut ladder.stages[place].summary
    {
        summary.report = write_report(&run, options);
        has_report = summary.report.is_some();
    }
    Ok(has_report)
}

/// A random run for the report, with the index of its stage.
struct Shown {
    place: usize,
    run: Run,
}

/// Runs the named tests of the stages at `places` until one fails, and then the random runs of the stages before it.
/// Returns a run of the last stage that had random runs.
fn judge_stages(
    ladder: &mut Ladder,
    places: Range<usize>,
    options: &Options,
    stop: &Arc<AtomicBool>,
    mut show: impl FnMut(&dyn Fn(&mut Text)),
) -> Result<Option<Shown>, CliError> {
    let for_stage = |rung: &Rung| {
        let mut options = options.clone();
        options.stage = Some(rung.stage);
        options.check().map(|()| options)
    };
    let mut doubtful = Vec::new();
    let mut end = places.end;
    for place in places.clone() {
        let Tested {
            checklist,
            judged: Judged { mut summary, shown },
        } = checklist::run(&for_stage(&ladder.stages[place])?, stop)?;
        ladder.stages[place].tests = checklist;
        doubtful.push(!summary.clean);
        let is_last = !summary.failures.is_empty() || summary.interrupted || options.test.is_some();
        // This stage gets no random runs, so the summary of its tests is its result.
        if is_last {
            if let Some(adapter) = options.adapter.as_ref().filter(|_| summary.clean) {
                adapter.amend(ladder.stages[place].stage, &mut summary.findings);
                summary
                    .findings
                    .retain(|finding| finding.status == evidence::Status::Warning);
            }
            if options.shrink && !summary.failures.is_empty() {
                summary.notes.push(
                    "--shrink works on runs with random faults, and leaves a named test as it is"
                        .into(),
                );
            }
            summary.report = shown.and_then(|run| write_report(&run, options));
            ladder.record(place, summary, options.test.is_some());
        }
        show(&|text| ladder.print_tests(place, text));
        if is_last {
            end = place;
            break;
        }
    }
    let mut last_shown = None;
    for (place, is_doubtful) in (places.start..end).zip(doubtful) {
        let Judged { mut summary, shown } = judge(&for_stage(&ladder.stages[place])?, stop)?;
        if options.wants_tests() && !options.lock_step {
            let clock = if options.adapter.is_some() {
                "virtual time"
            } else {
                "--lock-step"
            };
            summary.notes.push(format!(
                "the named tests were left out, because they need {clock}"
            ));
        }
        // An undecided named test leaves its stage undecided.
        summary.clean &= !is_doubtful;
        ladder.record(place, summary, options.change_to_stage().is_some());
        last_shown = shown.map(|run| Shown { place, run }).or(last_shown);
        show(&|text| ladder.print_row(place, text));
        if ladder.stages[place].status.ends_judging() {
            break;
        }
    }
    if end < places.end {
        show(&|text| ladder.print_row(end, text));
    }
    Ok(last_shown)
}

/// After a pass of MIT's lab, prints the command for ten times as many seeds.
fn print_more_seeds(
    ladder: &Ladder,
    options: &Options,
    offered: &[Stage],
    out: &mut impl Write,
) -> io::Result<()> {
    let Some(adapter) = options
        .adapter
        .as_ref()
        .filter(|_| ladder.clean && options.given_seeds().is_none())
    else {
        return Ok(());
    };
    let names: Vec<String> = ladder
        .stages
        .iter()
        .map(|rung| options.name_of(rung.stage))
        .collect();
    let stages = if names.len() == offered.len() {
        String::new()
    } else {
        format!("--stage {} ", names.join(","))
    };
    let seeds = 10 * adapter.runs();
    writeln!(
        out,
        "to look for rarer bugs: raftarium judge {stages}--seeds {seeds} {}",
        options.subject()
    )
}

/// Prints the command for the next stage, if there is one, all chosen stages have passed, and the user did
/// not select a single run with `--seed`.
fn print_next(
    ladder: &Ladder,
    options: &Options,
    offered: &[Stage],
    out: &mut impl Write,
) -> io::Result<()> {
    let last = ladder.stages.last().map(|rung| rung.stage);
    let next = offered.iter().find(|&&stage| Some(stage) > last);
    let Some(next) = next.filter(|_| ladder.clean && options.seed.is_none()) else {
        return Ok(());
    };
    let clock = if options.names_lock_step() {
        " --lock-step"
    } else {
        ""
    };
    let (noun, name, subject) = (ladder.noun(), options.name_of(*next), options.subject());
    writeln!(
        out,
        "the next {noun}: raftarium judge --stage {name}{clock} {subject}"
    )
}

/// Returns the stages to judge, in their order.
fn chosen(options: &Options, offered: &[Stage]) -> Result<Vec<Stage>, CliError> {
    let is_named = |stage: &Stage| options.stages.contains(&Choice::One(*stage));
    let mut asked = Stage::ALL.into_iter().filter(is_named);
    if let Some(missing) = asked.find(|stage| !offered.contains(stage)) {
        let names: Vec<&str> = offered.iter().map(|stage| stage.name()).collect();
        let (missing, names) = (missing.name(), names.join(", "));
        let cause = format!("this protocol has no stage {missing}; its stages are {names}");
        return Err(CliError::option("--stage", cause));
    }
    let wants_all = options.stages.is_empty() || options.stages.contains(&Choice::All);
    let stages = offered.iter().copied();
    let stages: Vec<Stage> = stages
        .filter(|stage| wants_all || is_named(stage))
        .collect();
    match options.change_to_stage() {
        Some(option) if options.gradescope.is_some() => Err(CliError::option(
            option,
            "it changes what a stage tests, so it cannot be used with --gradescope",
        )),
        Some(option) if stages.len() > 1 => Err(CliError::option(
            option,
            "it changes what a stage tests, so it needs a single stage, such as --stage repair",
        )),
        _ => Ok(stages),
    }
}
