//! A history with one JSON object for each operation. The history package reads the rows; this module adds the
//! lanes and the notes of the report.

use raftarium_history::{Completion, History, HistoryError, Rows, Value};
use raftarium_judge::answers::Moment;
use raftarium_judge::run::Clock;
use serde::de::IgnoredAny;

use super::draft::{Answers, Draft};
use super::text::{Text, short};
use super::{Form, ImportError, Reading};

pub(super) const SAMPLE: &str = r#"{"client": "c1", "op": "put", "key": "x", "value": 1, "start_ms": 0.5, "end_ms": 7, "status": "ok"}"#;

pub(super) fn read(texts: &[Text]) -> Reading {
    let files: Vec<&Text> = texts
        .iter()
        .filter(|file| Rows::are_in(file.body.as_bytes()))
        .collect();
    if files.is_empty() {
        return Ok(None);
    }
    let mut rows = Rows::default();
    for file in &files {
        file.check_encoding()?;
        rows.read(&file.name, &file.body, file.is_table)
            .map_err(|error| match error {
                HistoryError::Malformed { line, fault, .. } => {
                    with_sample(file, &format!("line {line}: {}", short(&fault)))
                }
                HistoryError::Unreadable(error) => file.error(error.to_string()),
            })?;
    }
    let mut draft = Draft::new(Form::History, files.iter().copied());
    let mut answers = Answers::default();
    let history = rows.history(|place, at_us| {
        answers.moments.insert(place, Moment { at_us, node: None });
    });
    answers.history = history.map_err(|error| ImportError::Unreadable {
        file: draft.run.source.clone(),
        cause: error.to_string(),
    })?;
    for record in answers.history.records() {
        if let Value::Text(client) = answers.history.process(record.process) {
            answers
                .clients
                .insert(record.process, draft.client(&client));
        }
    }
    explain(&rows, &answers.history, &mut draft);
    draft.answers = Some(answers);
    Ok(Some(draft))
}

/// Returns an error for a file that no reader accepted, if the file looks like an attempt at a history. The
/// error names the missing fields, or the line at which the JSON is broken.
pub(super) fn refusal(file: &Text) -> Option<ImportError> {
    let Some(missing) = Rows::missing_fields(file.body.as_bytes()) else {
        return broken_json(file);
    };
    (missing.len() < Rows::FIELDS_NEEDED).then(|| {
        let missing = missing.join("`, `");
        with_sample(file, &format!("as a history, it lacks `{missing}`"))
    })
}

/// Returns an error if a file begins with an invalid or truncated JSON object, as a harness that crashes
/// leaves it.
fn broken_json(file: &Text) -> Option<ImportError> {
    let inside = file.body.trim_start().strip_prefix('{')?;
    inside.trim_start().strip_prefix('"')?;
    let values = serde_json::Deserializer::from_str(&file.body);
    let error = values.into_iter::<IgnoredAny>().next()?.err()?;
    let problem = if error.is_eof() {
        "is cut off"
    } else {
        "is not valid"
    };
    Some(file.error(format!("line {}: the JSON {problem} here", error.line())))
}

fn with_sample(file: &Text, cause: &str) -> ImportError {
    file.error(format!("{cause}. An operation looks like this: {SAMPLE}"))
}

fn explain(rows: &Rows, history: &History, draft: &mut Draft) {
    let meanings = rows.meanings.iter().rev().map(|(meaning, names)| {
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        format!(
            "“{}” as {}",
            short(&names.join("”, “")),
            meaning.unwrap_or("nothing that matters")
        )
    });
    let meanings = meanings.collect::<Vec<_>>().join("; ");
    draft.note(format!("Each row was read as one operation: {meanings}."));
    draft.note("All times are taken to be from one clock.");
    if history
        .records()
        .iter()
        .any(|record| matches!(record.ended, None | Some((_, Completion::Info))))
    {
        draft.note("An operation that timed out, failed or has no end may still have been applied. The status “refused” says that it never was.");
    }
    if !rows.has_times() {
        draft.run.clock = Clock::Order;
        draft.note("The times have no unit, so only their order is shown. Names such as “start_ms” and “end_ms” give one.");
    }
}
