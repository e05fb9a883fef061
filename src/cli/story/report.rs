//! Reports a performed story as sentences or as JSON.

use std::collections::BTreeMap;
use std::io::{self, Write};

use raftarium_figures::story::{self, StoryPerformance};
use serde_json::{Value, json};

/// Returns the result for `--json`.
pub(super) fn json(performance: &StoryPerformance) -> Value {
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

/// Prints each step in sentences, and then the logs.
pub(super) fn print(performance: &StoryPerformance, out: &mut impl Write) -> io::Result<()> {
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
