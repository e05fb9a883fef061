//! Adds a history of events to a report: the clients' lanes, the times of operations, and their errors.

use std::collections::BTreeMap;

use raftarium_history::{Event, Exchange, History, HistoryError, ReadOptions, Transcript};
use raftarium_judge::answers::Moment;
use raftarium_judge::run::{Operation, Outcome};

use super::ImportError;
use super::draft::{Answers, Draft};
use super::fields::{self, Fields};
use super::text::{Text, short};

/// An operation, with the replicas that received and answered it, once those are known.
pub(super) struct Call<'a> {
    pub(super) called: Event<'a>,
    pub(super) ended: Option<Event<'a>>,
    /// The name of the worker that made the call. Jepsen gives a worker a new process whenever an outcome is
    /// unknown.
    pub(super) worker: String,
    pub(super) node: Option<usize>,
    pub(super) answered_by: Option<usize>,
}

pub(super) struct Calls<'a> {
    pub(super) file: &'a Text<'a>,
    pub(super) all: Vec<Call<'a>>,
    pub(super) nemesis: Vec<Event<'a>>,
    pub(super) has_times: bool,
    /// True if an invalid byte may have changed an operation.
    may_be_garbled: bool,
    is_cut_off: bool,
    history: Result<History, HistoryError>,
    notes: Vec<String>,
}

impl<'a> Calls<'a> {
    /// Reads the operations of a file. Returns `None` if the file is not a history.
    pub(super) fn of(file: &'a Text<'a>) -> Option<Self> {
        if !file.body.contains("invoke") {
            return None;
        }
        let options = ReadOptions {
            is_table: file.is_table,
            may_be_cut_off: true,
        };
        let read = Transcript::read(&file.body, options);
        if read.calls.is_empty() && !(read.history.is_err() && has_call(&file.body)) {
            return None;
        }
        let may_be_garbled = may_be_garbled(&file.body, &read);
        let mut notes = Vec::from_iter(
            read.unread
                .map(|error| format!("The rest of the history is left out: {error}.")),
        );
        if read.is_cut_off {
            notes.push("The last line of the history is cut off, and left out.".into());
        }
        let all = read
            .calls
            .into_iter()
            .map(|Exchange { called, ended }| Call {
                called,
                ended,
                worker: worker(called.process),
                node: None,
                answered_by: None,
            });
        let mut calls = Self {
            file,
            all: all.collect(),
            nemesis: read.nemesis,
            has_times: read.has_times,
            may_be_garbled,
            is_cut_off: read.is_cut_off,
            history: read.history,
            notes,
        };
        calls.join_workers();
        Some(calls)
    }

    /// Groups Jepsen's process numbers into workers, and renames each call's worker accordingly. With n
    /// workers, process p + n replaces process p after an unknown outcome; the smallest n that fits the
    /// history is used.
    fn join_workers(&mut self) -> Option<()> {
        const WORKERS_MAX: u64 = 1000;
        let mut lives: BTreeMap<u64, (u64, Option<u64>)> = BTreeMap::new();
        for call in &self.all {
            let (_, ended_us) = lives
                .entry(call.called.process.parse().ok()?)
                .or_insert((call.called.at_us, None));
            *ended_us = call.ended.filter(|it| it.kind == "info").map(|it| it.at_us);
        }
        let fits = |&count: &u64| {
            let follows = |process: u64, born: u64| {
                lives
                    .get(&(process - count))
                    .and_then(|&(_, ended_us)| ended_us)
                    .is_some_and(|end| end <= born)
            };
            lives
                .range(count..)
                .all(|(&process, &(born_us, _))| follows(process, born_us))
        };
        let count = (1..=WORKERS_MAX).find(fits)?;
        for call in &mut self.all {
            call.worker = format!("p{}", call.called.process.parse::<u64>().ok()? % count);
        }
        Some(())
    }

    /// Adds the operations to the draft for judging. If any operation is not one of a key-value store, all
    /// operations are only listed, and the run is undecided.
    pub(super) fn add_to(self, draft: &mut Draft) -> Result<(), ImportError> {
        if self.may_be_garbled {
            self.file.check_encoding()?;
        }
        self.add_errors(draft);
        draft.is_cut_off = self.is_cut_off;
        for note in &self.notes {
            draft.note(note);
        }
        let is_known = |f: &&str| {
            matches!(
                *f,
                "read" | "get" | "write" | "put" | "cas" | "append" | "delete" | ""
            )
        };
        let other = self
            .all
            .iter()
            .map(|call| call.called.f)
            .find(|f| !is_known(f));
        let other = other.map(|f| format!("“{}” is no operation of a key-value store", short(f)));
        // Also recognise Maelstrom's broadcast workload by its reads of lists or sets, because a run may
        // contain no `broadcast` operation.
        let reads_lists = |call: &Call| {
            call.called.f == "read"
                && call
                    .ended
                    .is_none_or(|end| end.kind != "ok" || end.value.starts_with(['[', '(', '#']))
        };
        let only_lists =
            self.history.is_err() && !self.all.is_empty() && self.all.iter().all(reads_lists);
        if let Some(why) =
            other.or(only_lists.then(|| "the history has only reads of lists or sets".into()))
        {
            draft.note(format!("The answers are not judged here: {why}."));
            for call in &self.all {
                let operation = call.listed(draft.client(&call.worker));
                draft.run.operations.push(operation);
            }
            draft.run.undecided = true;
            return Ok(());
        }
        let mut answers = Answers {
            history: self
                .history
                .map_err(|error| self.file.error(error.to_string()))?,
            ..Answers::default()
        };
        for (record, call) in answers.history.records().iter().zip(&self.all) {
            answers
                .clients
                .insert(record.process, draft.client(&call.worker));
            let mut happened = |place, Event { at_us, .. }, node| {
                answers.moments.insert(place, Moment { at_us, node });
            };
            happened(record.called_at, call.called, call.node);
            if let Some((place, _)) = record.ended {
                happened(place, call.ended.unwrap_or(call.called), call.answered_by);
            }
        }
        draft.answers = Some(answers);
        Ok(())
    }

    /// Adds the error of each operation that did not succeed as a line on its client's lane, except for the
    /// ordinary errors `:key-does-not-exist` and `:precondition-failed`.
    fn add_errors(&self, draft: &mut Draft) {
        let is_trouble = |it: &Event| {
            let name = fields::items(it.error).next().unwrap_or(it.error);
            it.kind != "ok"
                && !matches!(
                    name,
                    "" | "nil" | "null" | ":key-does-not-exist" | ":precondition-failed"
                )
        };
        for call in &self.all {
            if let Some(end) = call.ended.filter(is_trouble) {
                let client = draft.client(&call.worker);
                draft.line(
                    Some(client),
                    end.at_us,
                    &format!("{}: {}", end.f, end.error),
                );
            }
        }
    }
}

impl Call<'_> {
    fn listed(&self, client: usize) -> Operation {
        let (outcome, answer) = match self.ended {
            Some(it) if it.kind == "ok" => (Outcome::Ok, it.value),
            Some(it) if it.kind == "fail" => (Outcome::Fail, "refused"),
            _ => (Outcome::Info, "no answer"),
        };
        Operation {
            client,
            node: self.node,
            answered_by: self.answered_by,
            called_us: self.called.at_us,
            ended_us: self.ended.map(|it| it.at_us),
            key: String::new(),
            request: None,
            asked: match self.called.value {
                "nil" => short(self.called.f),
                value => short(&format!("{} {value}", self.called.f)),
            },
            outcome,
            answer: short(answer),
        }
    }
}

/// Returns the name of a process's worker, such as `p3` for process 3. In Raftarium's own histories, `C1.7`
/// is the seventh request of worker `C1`.
fn worker(process: &str) -> String {
    match process.split_once('.') {
        Some((client, request)) if client.starts_with('C') && request.parse::<u64>().is_ok() => {
            client.into()
        }
        _ if process.parse::<u64>().is_ok() => format!("p{process}"),
        _ => process.into(),
    }
}

/// True if a text has a map with a `process` and the type `invoke`, which shows that it was meant as a
/// history even if it can't be read as one.
fn has_call(text: &str) -> bool {
    let is_call = |map| {
        let fields = Fields::of(map);
        fields.raw("process").is_some() && fields.word("type") == Some("invoke")
    };
    text.trim_start()
        .starts_with(['{', '[', '(', '#', ';', '/'])
        && fields::maps(text).any(is_call)
}

/// True if a history has the signs of invalid text. A last line that is cut off does not count, and neither do the
/// other lines of Jepsen's log.
fn may_be_garbled(text: &str, read: &Transcript) -> bool {
    let has_signs = |text: &str| text.contains([char::REPLACEMENT_CHARACTER, '\0']);
    if text.contains(Transcript::BEGINNING) {
        let calls = read.calls.iter();
        let mut events = calls
            .flat_map(|call| [Some(call.called), call.ended])
            .flatten();
        return events.any(|event| has_signs(event.value));
    }
    has_signs(&text[..read.complete_bytes])
}
