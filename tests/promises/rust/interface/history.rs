//! The items of `raftarium::history`.

use std::collections::BTreeSet;
use std::error::Error;
use std::fmt::{Debug, Display};
use std::io;
use std::io::{BufRead, Read};
use std::sync::Arc;

use raftarium::history;
use raftarium::history::{
    Completion, EventError, FailingPart, History, HistoryError, Number, Outcome, Progress, Record,
    Value, Verdict,
};
use serde::Serialize;

fn failing_part(_: FailingPart)
where
    FailingPart: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    let _ = |key: Value, operations: Vec<Record>, breaks_at: usize, minimal: bool| FailingPart {
        key,
        operations,
        breaks_at,
        minimal,
    };
    let _: for<'h> fn(&FailingPart, &'h History) -> Option<&'h Record> = FailingPart::source;
}

fn history(_: History)
where
    History: Clone + Debug + Default + PartialEq + Eq + Send + Sync,
{
    fn call_check_telling(this: &History, steps_max: u64, tell: impl FnMut()) -> Verdict {
        History::check_telling(this, steps_max, tell)
    }
    fn call_check_watched(
        this: &History,
        steps_max: u64,
        watch: impl FnMut(Progress) -> bool,
    ) -> Verdict {
        History::check_watched(this, steps_max, watch)
    }
    fn call_from_json_lines(text: impl BufRead) -> Result<History, HistoryError> {
        History::from_json_lines(text)
    }
    fn call_from_text(text: impl Read) -> Result<History, HistoryError> {
        History::from_text(text)
    }
    let _: u64 = History::STEPS_MAX;
    let _: fn(&History) -> BTreeSet<&Value> = History::keys;
    let _: fn(&History, u64) -> Verdict = History::check;
    let _: fn(Value) -> History = History::new;
    let _: fn(&mut History, u64, Value, raftarium::history::Operation) -> Result<(), EventError> =
        History::invoke;
    let _: fn(&mut History, u64, Completion) -> Result<(), EventError> = History::end;
    let _: fn(&mut History, u64, raftarium::history::Answer) -> Result<(), EventError> =
        History::ok;
    let _: fn(&History) -> &Value = History::initial;
    let _: for<'s> fn(&'s History, &Value) -> &'s Value = History::initial_of;
    let _: fn(&History) -> &[Record] = History::records;
    let _: fn(&History, u64) -> Option<&Record> = History::open;
    let _: fn(&History, usize) -> (usize, Option<usize>) = History::line;
    let _: fn(&History, u64) -> Value = History::process;
    let _: usize = History::LINE_BYTES_MAX;
    let _: usize = History::LINES_MAX;
    let _: fn(&History, u64) -> Verdict = History::judge;
    let _: usize = History::EVENT_BYTES_MAX;
    let _: usize = History::EVENTS_MAX;
    let _: usize = History::HELD_BYTES_MAX;
}

fn number(_: Number)
where
    Number: Clone + Debug + Display + From<i64> + Ord + PartialEq + PartialOrd + Eq + Send + Sync,
{
}

fn progress(value: Progress)
where
    Progress: Clone + Debug + Default + PartialEq + Copy + Eq + Send + Sync,
{
    let _: &usize = &value.keys;
    let _: &usize = &value.ordered;
    let _: &usize = &value.operations;
}

fn record(_: Record)
where
    Record: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    let _ = |process: u64,
             key: Value,
             operation: raftarium::history::Operation,
             called_at: usize,
             ended: Option<(usize, Completion)>| Record {
        process,
        key,
        operation,
        called_at,
        ended,
    };
}

fn answer(value: raftarium::history::Answer)
where
    raftarium::history::Answer:
        Clone + Debug + Display + Ord + PartialEq + PartialOrd + Eq + Send + Sync,
{
    match value {
        raftarium::history::Answer::Done => {}
        raftarium::history::Answer::Value(field) => drop::<Value>(field),
        raftarium::history::Answer::Swapped => {}
        raftarium::history::Answer::NotSwapped { found } => drop::<Option<Value>>(found),
        raftarium::history::Answer::Deleted { existed } => drop::<bool>(existed),
    }
}

fn completion(value: Completion)
where
    Completion: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    match value {
        Completion::Ok(field) => drop::<raftarium::history::Answer>(field),
        Completion::Fail => {}
        Completion::Info => {}
    }
    let _: fn(&Completion) -> &'static str = Completion::name;
}

fn event_error(value: EventError)
where
    EventError: Clone + Debug + Display + Error + PartialEq + Copy + Eq + Send + Sync,
{
    match value {
        EventError::StillOpen { process, called_at } => drop::<(u64, usize)>((process, called_at)),
        EventError::NothingOpen { process } => drop::<u64>(process),
        EventError::WrongAnswer => {}
    }
}

fn history_error(value: HistoryError)
where
    HistoryError: Debug + Display + Error + From<io::Error> + Send + Sync,
{
    match value {
        HistoryError::Malformed {
            line,
            column,
            field,
            fault,
        } => drop::<(usize, Option<usize>, &'static str, String)>((line, column, field, fault)),
        HistoryError::Unreadable(field) => drop::<io::Error>(field),
    }
}

fn operation(value: raftarium::history::Operation)
where
    raftarium::history::Operation:
        Clone + Debug + Display + Ord + PartialEq + PartialOrd + Eq + Send + Sync,
{
    match value {
        raftarium::history::Operation::Read => {}
        raftarium::history::Operation::Write(field) => drop::<Value>(field),
        raftarium::history::Operation::Cas { expected, new } => {
            drop::<(Value, Value)>((expected, new))
        }
        raftarium::history::Operation::Append(field) => drop::<Arc<str>>(field),
        raftarium::history::Operation::Delete => {}
    }
    let _: fn(&raftarium::history::Operation) -> &'static str = raftarium::history::Operation::name;
}

fn value(value: Value)
where
    Value: Clone
        + Debug
        + Default
        + Display
        + From<&'static str>
        + From<bool>
        + From<i64>
        + Ord
        + PartialEq
        + PartialOrd
        + Serialize
        + Eq
        + Send
        + Sync,
{
    match value {
        Value::Null => {}
        Value::Boolean(field) => drop::<bool>(field),
        Value::Number(field) => drop::<Number>(field),
        Value::Text(field) => drop::<Arc<str>>(field),
        Value::Word(field) => drop::<Arc<str>>(field),
    }
}

fn verdict(value: Verdict)
where
    Verdict: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    match value {
        Verdict::Linearizable => {}
        Verdict::NotLinearizable(field) => drop::<FailingPart>(field),
        Verdict::Undecided { key } => drop::<Value>(key),
    }
}

fn alias_outcome(value: Outcome) -> Completion {
    value
}

fn functions_and_constants_of_history() {
    let _: fn(&raftarium::kv::Answer) -> Completion = history::answered;
    let _: fn(&raftarium::kv::Operation) -> (Value, raftarium::history::Operation) = history::asked;
}
