//! `raftarium linearizable`: checks a history of operations of any service.

use std::io::{self, Write};
use std::path::PathBuf;

use clap::Args;
use indicatif::ProgressBar;
use raftarium_history::{
    Answer, Completion, FailingPart, Fitting, Guess, History, HistoryError, Initial, Operation,
    Record, Value, Verdict,
};
use raftarium_input::plain::counted;
use raftarium_runs::entrance::InputKind;
use serde_json::{Value as Json, json};

use super::input::Input;
use super::{COUNT_MAX, CliError, Exit, files, number_in, signals, work, write_json};

/// The default time limit of the search, in seconds.
const SECONDS_MAX: u64 = 45;
/// The interval between progress messages, in seconds.
const PROGRESS_INTERVAL_S: u64 = 5;

#[derive(Args)]
pub(super) struct Options {
    /// The file of the history, in JSON, EDN or CSV; `-` for the standard input.
    file: PathBuf,
    /// The greatest number of search steps for each key.
    #[arg(
        long,
        value_name = "STEPS",
        default_value_t = History::STEPS_MAX,
        value_parser = number_in(0..=COUNT_MAX)
    )]
    steps_max: u64,
    /// The time limit of the whole search, in seconds.
    #[arg(
        long,
        value_name = "SECONDS",
        default_value_t = SECONDS_MAX,
        value_parser = number_in(0..=COUNT_MAX)
    )]
    seconds_max: u64,
    /// The initial value of every key, such as 0 or '""'. A JSON object gives one for each key [default: the
    /// value that the history states, or else null].
    #[arg(long, value_name = "VALUE", allow_negative_numbers = true)]
    initial: Option<Initial>,
    /// Print the verdict as one JSON value.
    #[arg(long)]
    json: bool,
}

pub(super) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    signals::fail_without_memory()?;
    let mut history = read(options)?;
    if let Some(initial) = &options.initial {
        history.set_initial(initial);
    }
    let Checked {
        verdict,
        guess,
        has_errors_as_answers,
        is_late,
    } = check(&mut history, options);
    let is_wrong = matches!(verdict, Verdict::NotLinearizable(_));
    let fitting = is_wrong
        .then(|| fitting_initial(&history, options))
        .flatten();
    if options.json {
        let mut json = in_json(&history, &verdict);
        if history.assumes_initial() {
            json["assumed_initial"] = json!(history.initial());
        }
        if let Some(fitting) = &fitting {
            json["linearizable_if"] = fitting.condition().into();
        }
        if let Some(guess) = &guess {
            json["why_undecided"] = guess.to_string().into();
        }
        write_json(&json, out)?;
    } else if let Some(guess) = &guess {
        writeln!(out, "undecided: {guess}")?;
        print_assumption(&history, None, out)?;
    } else {
        print_verdict(&history, &verdict, out)?;
        if has_errors_as_answers {
            writeln!(
                out,
                "note: the errors “no such key” and “another value” count as answers. Maelstrom skips both, so it may call this history valid"
            )?;
        }
        if matches!(verdict, Verdict::Linearizable) && history.successful_writes() == 0 {
            writeln!(
                out,
                "note: no write succeeded, as far as the clients know, so the verdict says little about the service"
            )?;
        }
        if !matches!(verdict, Verdict::Undecided { .. }) {
            print_assumption(&history, fitting.as_ref(), out)?;
        }
    }
    match verdict {
        Verdict::Linearizable => Ok(Exit::Clean),
        Verdict::NotLinearizable(_) => Ok(Exit::Violated),
        Verdict::Undecided { .. } if guess.is_some() => Ok(Exit::Cut),
        Verdict::Undecided { key } => {
            out.flush()?;
            let after = if is_late {
                counted(options.seconds_max, "second") + "; --seconds-max allows more"
            } else {
                counted(options.steps_max, "step") + "; --steps-max allows more"
            };
            Err(CliError::Undecided { key, after })
        }
    }
}

/// The result of a check with a time limit.
struct Checked {
    verdict: Verdict,
    /// The guess that a pass would rest on. The verdict is then undecided.
    guess: Option<Guess>,
    has_errors_as_answers: bool,
    /// True if the time limit was reached.
    is_late: bool,
}

/// Checks the history, and prints progress during a long search.
#[expect(
    clippy::disallowed_types,
    reason = "a person waits in real time, not in a world's"
)]
fn check(history: &mut History, options: &Options) -> Checked {
    let start = std::time::Instant::now();
    let has_time = || start.elapsed().as_secs() < options.seconds_max;
    let has_errors_as_answers = history.take_errors_as_answers(options.steps_max, has_time);
    let keys = history.keys().len();
    let bar = progress(keys as u64, "{wide_bar} {pos}/{len} keys checked");
    let (mut printed_s, mut is_late) = (0, false);
    let mut verdict = history.check_watched(options.steps_max, |progress| {
        bar.set_position(progress.keys as u64);
        let seconds = start.elapsed().as_secs();
        if seconds >= printed_s + PROGRESS_INTERVAL_S {
            printed_s = seconds;
            let (done, ordered, operations) =
                (progress.keys, progress.ordered, progress.operations);
            bar.suspend(|| {
                eprintln!(
                    "after {seconds} s: checked {done} of {}; for the next key, ordered {ordered} of {}",
                    counted(keys, "key"),
                    counted(operations, "operation")
                );
            });
        }
        is_late = seconds >= options.seconds_max;
        !is_late
    });
    bar.finish_and_clear();
    let mut guess = None;
    if verdict == Verdict::Linearizable {
        guess = history.needed_guess(options.steps_max, has_time);
    }
    if let Some(Guess { key, .. }) = &guess {
        verdict = Verdict::Undecided { key: key.clone() };
    }
    Checked {
        verdict,
        guess,
        has_errors_as_answers,
        is_late,
    }
}

/// Returns other initial values that explain a failing history, if a short search finds some.
#[expect(clippy::disallowed_types, reason = "a person waits in real time")]
fn fitting_initial(history: &History, options: &Options) -> Option<Fitting> {
    let start = std::time::Instant::now();
    history.fitting_initial(options.steps_max, || {
        start.elapsed().as_secs() < PROGRESS_INTERVAL_S
    })
}

fn print_assumption(
    history: &History,
    fitting: Option<&Fitting>,
    out: &mut impl Write,
) -> io::Result<()> {
    if !history.assumes_initial() {
        return Ok(());
    }
    let assumed = format!(
        "the history states no initial value, so {:#} is assumed",
        history.initial()
    );
    match fitting.map(Fitting::condition) {
        Some(condition) => writeln!(
            out,
            "note: {assumed}, and the history fails only because of that. It is linearizable if {condition}; use --initial VALUE to set that"
        ),
        None => writeln!(out, "note: {assumed}; use --initial VALUE to set another"),
    }
}

fn read(options: &Options) -> Result<History, CliError> {
    let mut input = Input::open(&options.file, &[InputKind::History])?;
    let bytes = options.file.metadata().map_or(0, |data| data.len());
    let progress = progress(bytes, "{wide_bar} {bytes}/{total_bytes} read, {eta} left");
    let history = History::from_text(progress.wrap_read(input.reader()));
    progress.finish_and_clear();
    match history {
        Ok(history) if history.records().is_empty() => {
            Err(input.error("the history has no operations, so there is nothing to check"))
        }
        Ok(history) => Ok(history),
        Err(HistoryError::Unreadable(error)) => Err(input.error(files::unread(&error))),
        Err(error @ HistoryError::Malformed { .. }) => Err(input.error(error)),
    }
}

/// Returns a progress bar on the standard error, if that is a terminal. The bar is hidden for very short
/// work.
fn progress(length: u64, template: &str) -> ProgressBar {
    const LENGTH_MIN: u64 = 100;
    if length < LENGTH_MIN {
        return ProgressBar::hidden();
    }
    work::bar(template, length)
}

fn print_verdict(
    history: &History,
    verdict: &Verdict,
    out: &mut impl Write,
) -> Result<(), CliError> {
    match verdict {
        Verdict::Linearizable => writeln!(
            out,
            "linearizable: {} on {}",
            counted(history.records().len(), "operation"),
            counted(history.keys().len(), "key")
        )?,
        Verdict::NotLinearizable(part) => print_part(part, history, out)?,
        Verdict::Undecided { .. } => writeln!(out, "undecided")?,
    }
    Ok(())
}

fn print_part(part: &FailingPart, history: &History, out: &mut impl Write) -> Result<(), CliError> {
    let key = &part.key;
    let initial = history.initial_of(key);
    write!(out, "NOT LINEARIZABLE: ")?;
    if *key != Value::Null {
        write!(out, "key {key}, ")?;
    }
    writeln!(
        out,
        "initially {initial}: no order of these operations explains the answer in line {}",
        at(history, part.breaks_at)
    )?;
    for record in &part.operations {
        print_record(record, history, out)?;
    }
    if let Some(source) = part.source(history) {
        if source.called_at < part.breaks_at && matches!(source.ended, Some((_, Completion::Fail)))
        {
            writeln!(
                out,
                "the value was written by an operation that the history marks as failed; if its \
                 outcome is unknown, its type should be \"info\""
            )?;
        } else {
            writeln!(out, "the value was written only later")?;
        }
        print_record(source, history, out)?;
    }
    if !part.minimal {
        writeln!(
            out,
            "fewer operations might show the failure too; the search for them reached its limit"
        )?;
    }
    Ok(())
}

fn print_record(record: &Record, history: &History, out: &mut impl Write) -> Result<(), CliError> {
    let (until, outcome) = match &record.ended {
        None => ("on      ".into(), "not answered yet".into()),
        Some((end, completion)) => {
            let outcome = match completion {
                Completion::Ok(answer) => answer.to_string(),
                Completion::Fail => "failed".into(),
                Completion::Info => "unknown".into(),
            };
            // In a history of rows, one row holds both the call and the completion, so print its line only
            // once.
            if history.line(*end) == history.line(record.called_at) {
                (" ".repeat(8), outcome)
            } else {
                (format!("to {:>5}", at(history, *end)), outcome)
            }
        }
    };
    let lines = format!("line {:>5} {until}", at(history, record.called_at));
    let (process, operation) = (history.process(record.process), &record.operation);
    writeln!(out, "  {lines}  process {process}: {operation}: {outcome}")?;
    Ok(())
}

/// Formats the position of an event: its line, and also its column unless it is the first event on that line.
fn at(history: &History, place: usize) -> String {
    match history.line(place) {
        (line, None) => line.to_string(),
        (line, Some(column)) => format!("{line}:{column}"),
    }
}

fn in_json(history: &History, verdict: &Verdict) -> Json {
    let mut said = match verdict {
        Verdict::Linearizable => json!({ "verdict": "linearizable" }),
        Verdict::NotLinearizable(part) => json!({
            "verdict": "not linearizable",
            "key": part.key,
            "line": history.line(part.breaks_at).0,
            "minimal": part.minimal,
            "failing": part.operations.iter().map(|op| record(op, history)).collect::<Vec<_>>(),
            "source": part.source(history).map(|op| record(op, history)),
        }),
        Verdict::Undecided { key } => json!({ "verdict": "undecided", "key": key }),
    };
    said["operations"] = history.records().len().into();
    said["successful_writes"] = history.successful_writes().into();
    said["keys"] = history.keys().len().into();
    said
}

/// Returns an operation as JSON, in the form of its last event. Adds the lines of its call and completion,
/// and their columns if other events precede them on the line.
fn record(record: &Record, history: &History) -> Json {
    let ended = record.ended.as_ref();
    let (called_line, called_column) = history.line(record.called_at);
    let end = ended.map(|(end, _)| history.line(*end));
    let mut said = json!({
        "process": history.process(record.process),
        "type": ended.map_or("invoke", |(_, ended)| ended.name()),
        "f": record.operation.name(),
        "key": record.key,
        "value": match &record.operation {
            Operation::Read | Operation::Delete => Json::Null,
            Operation::Write(value) => json!(value),
            Operation::Cas { expected, new } => json!([expected, new]),
            Operation::Append(text) => json!(Value::Text(text.clone())),
        },
        "called": called_line,
        "ended": end.map(|(line, _)| line),
    });
    if let Some(column) = called_column {
        said["called_column"] = column.into();
    }
    if let Some((_, Some(column))) = end {
        said["ended_column"] = column.into();
    }
    match ended {
        Some((_, Completion::Ok(Answer::Value(value)))) => said["value"] = json!(value),
        Some((_, Completion::Ok(Answer::NotSwapped { found }))) => {
            said["swapped"] = false.into();
            if let Some(found) = found {
                said["found"] = json!(found);
            }
        }
        Some((_, Completion::Ok(Answer::Deleted { existed }))) => said["existed"] = json!(existed),
        _ => {}
    }
    said
}
