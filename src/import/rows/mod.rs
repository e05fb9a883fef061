//! A history as people's own harnesses write it: one JSON object for each operation, with its start and its end.

mod row;
pub(super) mod wrapper;

use std::collections::{BTreeMap, BTreeSet};

use raftarium_history::{Answer, Completion, History, Operation, Value};
use raftarium_judge::run::Clock;
use row::{Call, Row};
use serde::de::IgnoredAny;

use super::draft::{Answers, Draft};
use super::text::{Text, short};
use super::{Form, ImportError, Reading, fields, time};

pub(super) const SAMPLE: &str = r#"{"client": "c1", "op": "put", "key": "x", "value": 1, "start_ms": 0.5, "end_ms": 7, "status": "ok"}"#;

pub(super) fn read(texts: &[Text]) -> Reading {
    let is_history = |it: &&Text| first_row(it).is_some_and(|it| it.missing().len() <= 1);
    let files: Vec<&Text> = texts.iter().filter(is_history).collect();
    if files.is_empty() {
        return Ok(None);
    }
    let mut table = Table::default();
    for file in &files {
        table.read(file)?;
    }
    let mut draft = Draft::new(Form::History, files);
    table.tell(&mut draft);
    Ok(Some(draft))
}

/// What a file lacks that no reader took, if it looks like an attempt at a history.
pub(super) fn refusal(file: &Text) -> Option<ImportError> {
    let Some(row) = first_row(file) else {
        return broken_json(file);
    };
    let missing = row.missing();
    (missing.len() < row::NEEDED.len()).then(|| {
        let missing = missing.join("`, `");
        with_sample(file, &format!("as a history, it lacks `{missing}`"))
    })
}

/// A harness that dies leaves its object open.
fn broken_json(file: &Text) -> Option<ImportError> {
    let inside = file.body.trim_start().strip_prefix('{')?;
    inside.trim_start().strip_prefix('"')?;
    let values = serde_json::Deserializer::from_str(&file.body);
    let error = values.into_iter::<IgnoredAny>().next()?.err()?;
    let fault = if error.is_eof() {
        "is cut off"
    } else {
        "is not valid"
    };
    Some(file.fault(format!("line {}: the JSON {fault} here", error.line())))
}

fn with_sample(file: &Text, fault: &str) -> ImportError {
    file.fault(format!("{fault}. An operation looks like this: {SAMPLE}"))
}

fn first_row<'a>(file: &'a Text) -> Option<Row<'a>> {
    file.body.trim_start().strip_prefix(['{', '['])?;
    let mut rows = fields::maps(&file.body).take(2).flat_map(Row::of);
    rows.find(|it| it.initial().is_none())
}

#[derive(Default)]
struct Table<'a> {
    calls: Vec<Call>,
    initial: Option<Value>,
    /// The names of the fields, by what they were taken for.
    meanings: BTreeMap<Option<&'static str>, BTreeSet<String>>,
    file_of_client: BTreeMap<String, &'a str>,
}

impl<'a> Table<'a> {
    /// No line is passed over: without one write, a right read would look wrong.
    fn read(&mut self, file: &'a Text) -> Result<(), ImportError> {
        let mut rest = &*file.body;
        loop {
            rest = rest.trim_start_matches(|it: char| it.is_whitespace() || "[,]".contains(it));
            if rest.is_empty() {
                return Ok(());
            }
            let object = fields::forms(rest).next().unwrap_or(rest);
            self.add(object, &file.name).map_err(|fault| {
                let line = file.body[..file.body.len() - rest.len()]
                    .split('\n')
                    .count();
                with_sample(file, &format!("line {line}: {}", short(&fault)))
            })?;
            rest = &rest[object.len()..];
        }
    }

    fn add(&mut self, object: &str, file: &'a str) -> Result<(), String> {
        let mut row = Row::of(object)?;
        if let Some(initial) = row.initial() {
            self.initial = Some(initial.value()?);
            return Ok(());
        }
        let call = row.call()?;
        if self
            .calls
            .first()
            .is_some_and(|it| it.unit_ns != call.unit_ns)
        {
            return Err("its times have another unit than those of the first operation".into());
        }
        let other = self.file_of_client.insert(call.client.clone(), file);
        if let Some(other) = other.filter(|other| *other != file) {
            return Err(format!(
                "its client is in {other} too; give the files of one run"
            ));
        }
        self.calls.push(call);
        for (meaning, name) in row.meanings() {
            self.meanings.entry(meaning).or_default().insert(name);
        }
        Ok(())
    }

    /// What a key reads as that has no value. Stores in Go tell of that with the empty text.
    fn nothing(&self) -> Value {
        let was_read = |value: &Value| {
            let answer = Completion::Ok(Answer::Value(value.clone()));
            self.calls.iter().any(|it| it.outcome == answer)
        };
        [Value::Null, "".into()]
            .into_iter()
            .find(was_read)
            .unwrap_or_default()
    }

    fn tell(&self, draft: &mut Draft) {
        let nothing = self.nothing();
        let initial = self.initial.as_ref().unwrap_or(&nothing);
        self.explain(initial, draft);
        let mut events = Vec::new();
        for (process, call) in (0..).zip(&self.calls) {
            events.push((call.start, false, process, call));
            events.extend(call.end.map(|end| (end, true, process, call)));
        }
        // Equal times don't tell what came first, so calls go before ends, and the operations overlap.
        events.sort_by_key(|&(at, is_end, ..)| (at, is_end));
        let mut answers = Answers {
            history: History::new(initial.clone()),
            ..Answers::default()
        };
        for (step, (at, is_end, process, call)) in (1..).zip(events) {
            let added = if is_end {
                answers.history.end(process, call.outcome.clone())
            } else {
                answers.clients.insert(process, draft.client(&call.client));
                let operation = match &call.operation {
                    Operation::Delete if nothing != Value::Null => {
                        Operation::Write(nothing.clone())
                    }
                    other => other.clone(),
                };
                answers.history.invoke(process, call.key.clone(), operation)
            };
            added.expect("each operation is a process of its own, and ends after its start");
            let us = call.unit_ns.map_or(step * time::STEP_US, |ns| {
                u64::try_from(at.as_nanos() * u128::from(ns) / 1_000_000_000_000)
                    .unwrap_or(u64::MAX)
            });
            answers.happened(us.min(time::LAST_US), None);
        }
        draft.answers = Some(answers);
    }

    fn explain(&self, initial: &Value, draft: &mut Draft) {
        let meanings = self.meanings.iter().rev().map(|(meaning, names)| {
            let names: Vec<&str> = names.iter().map(String::as_str).collect();
            format!(
                "“{}” as {}",
                short(&names.join("”, “")),
                meaning.unwrap_or("nothing that matters")
            )
        });
        let meanings = meanings.collect::<Vec<_>>().join("; ");
        draft.note(format!("Each row was read as one operation: {meanings}."));
        draft.note(format!("All times are taken to be from one clock, and every key to begin as {initial:#}. A first line such as {{\"initial\": 0}} gives another value."));
        if self.calls.iter().any(|it| it.outcome == Completion::Info) {
            draft.note("An operation that timed out, failed or has no end may still have been carried out. The status “refused” says that it never was.");
        }
        if self.calls.iter().any(|it| it.unit_ns.is_none()) {
            draft.run.clock = Clock::Order;
            draft.note("The times have no unit, so only their order is shown. Names such as “start_ms” and “end_ms” give one.");
        }
    }
}
