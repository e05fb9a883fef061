//! `raftarium story`: checks a story with a real cluster, or draws it.

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::path::PathBuf;

use clap::Args;
use raftarium::entrance::InputKind;
use raftarium::story::{self, Bugs, Painter, StoryPerformance, TEXT_BYTES_MAX};
use raftarium_sentence::Text;
use serde_json::{Value, json};

use super::input::Input;
use super::output::{Force, Output};
use super::picture::{Appearance, checked};
use super::{CliError, Exit, link, write_json};

#[derive(Args)]
pub(super) struct Options {
    /// A story, with lines such as `A sends to B`, or its link. `-` is the standard input.
    file: PathBuf,
    /// Print the last logs, the broken properties, the harms and any error as JSON.
    #[arg(long, group = "format")]
    json: bool,
    /// Draw the steps as SVG, into this file or to the standard output.
    #[arg(long, group = "format", value_name = "OUT", num_args = 0..=1, default_missing_value = "-")]
    svg: Option<PathBuf>,
    #[command(flatten)]
    force: Force,
    /// Draw only one step, such as 2, or some, such as 2-4.
    #[arg(long, value_name = "STEPS", value_parser = checked("range"), requires = "svg", conflicts_with_all = ["json", "link"])]
    range: Option<String>,
    /// The picture's width in pixels, or with a unit, such as 345pt or 16cm [default: 760].
    #[arg(long, value_parser = checked("width"), requires = "svg", conflicts_with_all = ["json", "link"])]
    width: Option<String>,
    /// Draw the messages too, or only compact panels of logs [default: lifelines].
    #[arg(long, value_parser = ["lifelines", "logs"], requires = "svg", conflicts_with_all = ["json", "link"])]
    view: Option<String>,
    /// End the picture with its first question, and hide the answer.
    #[arg(long, requires = "svg", conflicts_with_all = ["json", "link"])]
    no_answers: bool,
    #[command(flatten)]
    appearance: Appearance,
    /// Print a link that opens the story in the page's editor, or in a frame.
    #[arg(long, group = "format")]
    link: bool,
    /// The address of the page. Without it, only the part of the link from the # on is printed.
    #[arg(long, value_name = "ADDRESS", requires = "link", conflicts_with_all = ["json", "svg"])]
    page: Option<String>,
}

pub(super) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    let mut input = Input::open(&options.file, &[InputKind::Story, InputKind::Table])?;
    let file = &input.name();
    let output = Output::for_svg(options.svg.as_deref(), &options.file, options.force)?;
    let text = input.figure_text(TEXT_BYTES_MAX)?;
    let performance = story::perform(&text, Bugs::On);
    if options.json {
        write_json(&report(&performance), out)?;
    }
    if let Some(error) = performance.error.clone().filter(|error| error.is_syntax) {
        return Err(input.error(error));
    }
    if options.link || options.svg.is_some() {
        for doubt in &performance.doubts {
            writeln!(io::stderr(), "{}", doubt.english())?;
        }
    }
    if options.link {
        let fragment = story::link(&text).map_err(|error| CliError::file(file, error))?;
        link::print(options.page.as_deref(), &fragment, out)?;
    } else if options.svg.is_some() {
        let flags = [
            ("range", &options.range),
            ("width", &options.width),
            ("view", &options.view),
        ];
        let (mut choices, language) = options.appearance.options(&text, &flags)?;
        let steps = performance.steps.len();
        if options.range.is_none()
            && let Some((first, _)) = choices.range.take_if(|(first, _)| *first > steps)
        {
            writeln!(
                io::stderr(),
                "warning: the first line's range is ignored: there is no step {first}"
            )?;
        }
        choices.answers = !options.no_answers;
        let translate = |text: &Text| language.words(text);
        let painter = Painter::new(&performance, &choices, &translate);
        let prints_answers = painter.shows_answers();
        let picture = painter
            .file()
            .map_err(|error| CliError::file(file, error.english()))?;
        match output {
            Some(output) => output.write(&picture)?,
            None => out.write_all(picture.as_bytes())?,
        }
        if prints_answers {
            writeln!(
                io::stderr(),
                "note: the picture shows the answers to its questions; --no-answers hides them"
            )?;
        }
    } else if !options.json {
        print(&performance, out)?;
    }
    if let Some(error) = &performance.error {
        out.flush()?;
        writeln!(io::stderr(), "{}: {error}", file.display())?;
    }
    Ok(Exit::clean_if(performance.error.is_none()))
}

fn report(performance: &StoryPerformance) -> Value {
    let logs: BTreeMap<_, _> = performance.names.iter().zip(performance.logs()).collect();
    let error = performance
        .error
        .as_ref()
        .map(|error| json!({ "line": error.line, "message": error.message }));
    let questions = performance.steps.iter().flat_map(|step| &step.questions);
    let questions = questions.map(|question| {
        json!({
            "claim": question.claim,
            "asks_for_any": question.asks_for_any,
            "answer": question.answer,
            "reason": question.reason.english(),
        })
    });
    json!({
        "questions": questions.collect::<Vec<_>>(),
        "logs": logs,
        "first_index": performance.first_index.max(1),
        "broken": performance.broken,
        "marks": marks(performance),
        "harms": harms(performance),
        "error": error,
        "doubts": performance.doubts.iter().map(story::StoryDoubt::english).collect::<Vec<_>>(),
    })
}

/// Lists the marks of all steps.
fn marks(performance: &StoryPerformance) -> Vec<Value> {
    let name = |id: &u16| &performance.names[usize::from(*id) - 1];
    let mut marks = Vec::new();
    for (number, step) in (1..).zip(&performance.steps) {
        for mark in &step.marks {
            marks.push(json!({
                "step": number,
                "replicas": mark.replicas.iter().map(name).collect::<Vec<_>>(),
                "entries": mark.entries.map(|(first, last)| json!({ "first": first, "last": last })),
                "words": mark.words,
            }));
        }
    }
    marks
}

/// Lists each harm that the picture draws.
fn harms(performance: &StoryPerformance) -> Vec<Value> {
    let mut harms = Vec::new();
    for (number, step) in (1..).zip(&performance.steps) {
        for event in &step.events {
            let Some(harm) = &event.harm else { continue };
            let name = |id: &u16| &performance.names[usize::from(*id) - 1];
            harms.push(json!({
                "step": number,
                "line": event.line,
                "kind": harm.kind,
                "replicas": harm.replicas.iter().map(name).collect::<Vec<_>>(),
                "index": harm.index,
                "message": harm.text.english(),
            }));
        }
    }
    harms
}

fn print(performance: &StoryPerformance, out: &mut impl Write) -> io::Result<()> {
    for note in performance.notes() {
        writeln!(out, "{}\n", note.english())?;
    }
    for (number, step) in (1..).zip(&performance.steps) {
        let heading = format!(
            "Step {number}. {}",
            step.caption.as_deref().unwrap_or_default()
        );
        writeln!(out, "{}", heading.trim_end())?;
        for event in &step.events {
            for sentence in &event.sentences {
                writeln!(out, "  {}", sentence.english())?;
            }
            if let Some(harm) = &event.harm {
                writeln!(out, "  HARM: {}", harm.text.english())?;
            }
        }
        for sentence in &step.waiting {
            writeln!(out, "  {}", sentence.english())?;
        }
        for question in &step.questions {
            let scope = if question.asks_for_any {
                " (at least one of them)"
            } else {
                ""
            };
            writeln!(
                out,
                "  ? {}{scope}\n  {}",
                question.claim,
                question.explanation().english()
            )?;
        }
        for mark in &step.marks {
            writeln!(out, "  {}", mark.sentence(&performance.names).english())?;
        }
        writeln!(out)?;
    }
    if performance.first_index > 1 {
        writeln!(out, "first index: {}", performance.first_index)?;
    }
    for (name, log) in performance.names.iter().zip(performance.logs()) {
        let terms: Vec<String> = log.iter().map(u64::to_string).collect();
        writeln!(
            out,
            "{name}: {}",
            if log.is_empty() {
                "empty".into()
            } else {
                terms.join(" ")
            }
        )?;
    }
    Ok(())
}
