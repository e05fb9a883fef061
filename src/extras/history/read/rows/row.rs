//! Reads the fields of one operation, under the various names that people give them. Anything ambiguous is an
//! error.

use std::collections::BTreeMap;
use std::time::Duration;

use raftarium_input::time;
use serde_json::value::RawValue;

use crate::{Answer, Completion, Operation, Value, list};

/// A field that a row may have.
#[derive(Clone, Copy)]
pub(super) struct Column {
    /// A description of the field for the user.
    meaning: &'static str,
    /// The [`plain`] names that the field may have, separated by spaces, the likeliest first.
    names: &'static str,
}

impl Column {
    const fn new(meaning: &'static str, names: &'static str) -> Self {
        Self { meaning, names }
    }
}

const CLIENT: Column = Column::new("the client", "client clientid process worker thread");
const OP: Column = Column::new("the operation", "op operation f method action kind type");
const NUMBERED_OP: Column = Column::new("the operation (0 get, 1 put, 2 append)", "op");
const KEY: Column = Column::new("the key", "key k");
const WRITTEN: Column = Column::new("the value written", "to new value val v input");
const EXPECTED: Column = Column::new("the value expected", "from expected old");
const READ: Column = Column::new(
    "the value read",
    "result outputvalue output response value val v",
);
const FOUND: Column = Column::new("whether the key exists", "found exists");
const SWAPPED: Column = Column::new("whether it swapped", "swapped result output");
const START: Column = Column::new("the start", "start started call invoke invoked begin");
const END: Column = Column::new(
    "the end",
    "end ended return complete completed finish finished",
);
const STATUS: Column = Column::new("the outcome", "status outcome ok success error err");
const UNSURE: Column = Column::new("the outcome", "unknown timeout timedout");
const RECEIPT: Column = Column::new("the outcome", "result outputvalue output response");
pub(super) const NEEDED: [Column; 5] = [CLIENT, OP, KEY, START, END];
const UNITS_NS: [(&str, u32); 4] = [
    ("ns", 1),
    ("us", 1000),
    ("ms", 1_000_000),
    ("s", 1_000_000_000),
];

pub(super) struct Call {
    pub(super) client: String,
    pub(super) key: Value,
    pub(super) operation: Operation,
    pub(super) outcome: Completion,
    /// The start time. One second of the `Duration` represents one time unit of the file. A float would round
    /// nanoseconds since 1970.
    pub(super) start: Duration,
    pub(super) end: Option<Duration>,
    pub(super) unit_ns: Option<u32>,
}

/// The JSON of the value that a row writes, and of the value that it reads or expects.
pub(super) struct Spelling {
    pub(super) written: Option<Box<str>>,
    pub(super) seen: Option<Box<str>>,
}

#[derive(Clone)]
pub(super) struct Field<'a> {
    pub(super) name: String,
    plain: String,
    pub(super) json: &'a str,
    unit_ns: Option<u32>,
    pub(super) meaning: Option<&'static str>,
}

/// The time in a field.
#[derive(Clone, Copy)]
struct Time {
    /// One second of the `Duration` represents one time unit of the file.
    at: Duration,
    /// The length of that unit in nanoseconds, if it is known.
    unit_ns: Option<u32>,
}

pub(super) struct Row<'a>(Vec<Field<'a>>);

impl<'a> Row<'a> {
    pub(super) fn of(json: &'a str) -> Result<Self, String> {
        let object = |json| serde_json::from_str::<BTreeMap<String, &'a RawValue>>(json).ok();
        let mut fields = Vec::new();
        for (name, value) in object(json).ok_or("this is not a complete JSON object")? {
            let outer = plain(&name);
            let is_nest = matches!(&*outer, "input" | "output");
            let Some(nest) = is_nest.then(|| object(value.get())).flatten() else {
                fields.push(Field::new(name, &outer, value));
                continue;
            };
            for (inner, value) in nest {
                let known_as = match plain(&inner) {
                    it if outer == "output" && is_among(&it, READ) => "outputvalue".into(),
                    it => it,
                };
                fields.push(Field::new(format!("{name}.{inner}"), &known_as, value));
            }
        }
        Ok(Self(fields))
    }

    pub(super) fn initial(&self) -> Option<&Field<'a>> {
        self.0
            .first()
            .filter(|it| self.0.len() == 1 && it.plain == "initial")
    }

    /// True if the object looks like the first event of a Jepsen history: its type is `invoke`, or its
    /// process is `nemesis`.
    pub(super) fn is_event(&self) -> bool {
        self.0.iter().any(|field| {
            let word = field.json.trim_matches(['"', ':']);
            matches!(
                (&*field.name, word),
                ("type", "invoke") | ("process", "nemesis")
            )
        })
    }

    pub(super) fn missing(&self) -> Vec<&'static str> {
        let missing = NEEDED.into_iter().filter(|it| self.place(*it).is_none());
        missing
            .filter_map(|column| column.names.split(' ').next())
            .collect()
    }

    /// Returns the fields that were interpreted, and the ignored fields that are not empty.
    pub(super) fn relevant_fields(self) -> impl Iterator<Item = Field<'a>> {
        let fields = self.0.into_iter();
        fields.filter(|it| it.meaning.is_some() || !it.is_empty())
    }

    /// Returns the spelling of the values that [`Row::call`] has read.
    pub(super) fn spelling(&self) -> Spelling {
        let json = |column: Column| {
            let field = self
                .0
                .iter()
                .find(|field| field.meaning == Some(column.meaning));
            field.map(|field| field.json.into())
        };
        Spelling {
            written: json(WRITTEN),
            seen: json(READ).or_else(|| json(EXPECTED)),
        }
    }

    fn place(&self, column: Column) -> Option<usize> {
        column.names.split(' ').find_map(|name| {
            self.0
                .iter()
                .position(|it| it.meaning.is_none() && it.plain == name)
        })
    }

    fn take(&mut self, column: Column) -> Option<Field<'a>> {
        let place = self.place(column)?;
        self.0[place].meaning = Some(column.meaning);
        Some(self.0[place].clone())
    }

    fn need(&mut self, column: Column) -> Result<Field<'a>, String> {
        let Column { meaning, names } = column;
        self.take(column).ok_or_else(|| {
            format!(
                "no field gives {meaning} (`{}`)",
                names.replace(" outputvalue", "").replace(' ', "`, `")
            )
        })
    }

    pub(super) fn call(&mut self) -> Result<Call, String> {
        let client = self.need(CLIENT)?.json.trim_matches('"').into();
        let key = self.need(KEY)?.value()?;
        let operation = self.operation()?;
        let Time { at: start, unit_ns } = self.need(START)?.time()?;
        let reported = self.status(&operation)?;
        let is_unsure = reported == Some(Status::Unsure);
        // Require an end field, unless the row reports an unknown outcome. Otherwise an end under an unknown
        // name would leave every operation pending, and any history would pass.
        let field = if is_unsure {
            self.take(END)
        } else {
            Some(self.need(END)?)
        };
        let mut end = None;
        if let Some(field) = field {
            // An empty end, -1 or `i64::MAX` means that the operation never ended. Users of Porcupine write
            // the largest number.
            let is_never = field.is_empty() || matches!(field.json.parse(), Ok(-1 | i64::MAX));
            match field.time() {
                _ if is_never && reported.is_none() => {}
                Ok(time) if !is_never && time.at >= start && time.unit_ns == unit_ns => {
                    end = Some(time.at);
                }
                _ if is_unsure => {}
                _ => {
                    return Err(
                        field.must_be("a time that is not before the start, in the same unit")
                    );
                }
            }
        }
        let outcome = match end.map_or(Status::Unsure, |_| reported.unwrap_or(Status::Done)) {
            Status::Done => Completion::Ok(self.answer(&operation)?),
            Status::Absent => Completion::Ok(Answer::Value(Value::Null)),
            Status::Unsure => Completion::Info,
            Status::Refused => Completion::Fail,
        };
        Ok(Call {
            client,
            key,
            operation,
            outcome,
            start,
            end,
            unit_ns,
        })
    }

    fn operation(&mut self) -> Result<Operation, String> {
        // Accept numeric operation codes only in the exact shape of Porcupine's key-value model.
        let json = |name| {
            self.0
                .iter()
                .find(|it| it.name.eq_ignore_ascii_case(name))
                .map(|it| it.json)
        };
        let numbered = match ["input.op", "input.value", "output.value"].map(json) {
            [Some("0"), Some("\"\""), Some(_)] => Some("get"),
            [Some("1"), Some(_), Some("\"\"")] => Some("put"),
            [Some("2"), Some(_), Some("\"\"")] => Some("append"),
            _ => None,
        };
        let op = self.need(numbered.map_or(OP, |_| NUMBERED_OP))?;
        Ok(match numbered.unwrap_or(&plain(op.json)) {
            "get" | "read" => Operation::Read,
            "put" | "write" | "set" => Operation::Write(self.need(WRITTEN)?.value()?),
            "delete" | "del" | "remove" => Operation::Delete,
            "cas" => Operation::Cas {
                expected: self.need(EXPECTED)?.value()?,
                new: self.need(WRITTEN)?.value()?,
            },
            "append" => {
                let field = self.need(WRITTEN)?;
                Operation::Append(match field.value()? {
                    Value::Text(text) => text,
                    Value::Null => return Err(field.must_be("a string or an item")),
                    item => list::text(&[item]),
                })
            }
            _ => return Err(op.must_be("get, put, append, delete or cas")),
        })
    }

    fn status(&mut self, operation: &Operation) -> Result<Option<Status>, String> {
        let mut reported = None;
        while let Some(field) = self.take(UNSURE) {
            reported = reported.max((field.json == "true").then_some(Status::Unsure));
        }
        while let Some(field) = self.take(STATUS) {
            let is_error = field.plain.starts_with("err");
            reported = reported.max(match field.status(operation) {
                _ if is_error && (field.is_empty() || field.json == "false") => None,
                _ if is_error && field.json == "true" => Some(Status::Unsure),
                // If the status already reports a failure, the error field may hold any text.
                Err(_) if is_error && reported > Some(Status::Done) => None,
                status => Some(status?),
            });
        }
        // Reject a row in which only a field with an unknown name reports a failure, as in
        // `"state": "timeout"`.
        let is_trouble = |it: &&Field| {
            it.meaning.is_none()
                && !is_among(&it.plain, READ)
                && it.json != "false"
                && it.status(operation).is_ok_and(|it| it > Status::Done)
        };
        match self.0.iter().find(is_trouble) {
            Some(it) if reported.is_none() => {
                Err(format!("{}: rename this field to `status`", it.name))
            }
            _ if reported.is_none()
                && !matches!(operation, Operation::Read | Operation::Cas { .. }) =>
            {
                let receipt = self.take(RECEIPT).filter(|it| !it.is_empty());
                receipt.map(|it| it.status(operation)).transpose()
            }
            _ => Ok(reported),
        }
    }

    fn answer(&mut self, operation: &Operation) -> Result<Answer, String> {
        Ok(match operation {
            Operation::Read if self.take(FOUND).is_some_and(|it| it.json == "false") => {
                Answer::Value(Value::Null)
            }
            Operation::Read => {
                let read = self.need(READ)?;
                // Reject a row in which two different fields could be the value read. In
                // `"result": "ok", "value": 4`, the preferred name `result` would be the wrong one.
                let other = self.place(READ).map(|place| &self.0[place]);
                if let Some(other) =
                    other.filter(|it| it.json != read.json && !it.is_empty() && it.json != "0")
                {
                    return Err(format!(
                        "either `{}` or `{}` could be the value read",
                        read.name, other.name
                    ));
                }
                Answer::Value(read.list_or_value()?)
            }
            Operation::Cas { .. } => match self.need(SWAPPED)? {
                it if it.json == "true" => Answer::Swapped,
                it if it.json == "false" => Answer::NotSwapped { found: None },
                it => return Err(it.must_be("true or false")),
            },
            _ => Answer::Done,
        })
    }
}

/// The outcome of a row. If several fields disagree, the variant declared last wins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Status {
    Done,
    Absent,
    Refused,
    Unsure,
}

impl<'a> Field<'a> {
    fn new(name: String, plain: &str, value: &'a RawValue) -> Self {
        let with_unit = UNITS_NS
            .iter()
            .find_map(|&(unit, ns)| Some((time_name(plain.strip_suffix(unit)?)?, Some(ns))));
        let (plain, unit_ns) = with_unit.unwrap_or((time_name(plain).unwrap_or(plain), None));
        Self {
            name,
            plain: plain.into(),
            json: value.get(),
            unit_ns,
            meaning: None,
        }
    }

    fn is_empty(&self) -> bool {
        matches!(self.json, "null" | "\"\"")
    }

    fn must_be(&self, what: &str) -> String {
        format!("{}: must be {what}, not {}", self.name, self.json)
    }

    fn list_or_value(&self) -> Result<Value, String> {
        let Ok(items) = serde_json::from_str::<Vec<&RawValue>>(self.json) else {
            return self.value();
        };
        let items: Result<Vec<Value>, String> = items
            .iter()
            .map(|item| Value::from_json(item.get()))
            .collect();
        Ok(list::value(&items.map_err(|error| {
            format!("{}: each item {error}", self.name)
        })?))
    }

    fn value(&self) -> Result<Value, String> {
        Value::from_json(self.json).map_err(|error| format!("{}: {error}", self.name))
    }

    fn status(&self, operation: &Operation) -> Result<Status, String> {
        Ok(match &*plain(self.json) {
            "ok" | "success" | "done" | "true" => Status::Done,
            "notfound" | "errnokey" if *operation == Operation::Read => Status::Absent,
            "refused" | "rejected" => Status::Refused,
            // Treat "failed" as an unknown outcome: many harnesses report it for a write that timed out and
            // was applied later.
            "timeout" | "timedout" | "unknown" | "info" | "pending" | "error" | "fail"
            | "failed" | "false" => Status::Unsure,
            _ => return Err(self.must_be("ok, refused (never applied) or unknown")),
        })
    }

    fn time(&self) -> Result<Time, String> {
        let whole = self.json.parse().ok().map(Duration::from_secs);
        let number = whole.or_else(|| Duration::try_from_secs_f64(self.json.parse().ok()?).ok());
        let date = time::wall(self.json).filter(|date| date.value >= 3 * time::DAY_US);
        match (number, date) {
            (Some(number), _) => Ok(Time {
                at: number,
                unit_ns: self.unit_ns,
            }),
            (_, Some(date)) => Ok(Time {
                at: Duration::from_secs(date.value),
                unit_ns: Some(1000),
            }),
            _ => Err(self.must_be("a non-negative number, or a date with a time")),
        }
    }
}

/// Returns the stem of a time field's name: `start` for `start`, `starttime` and `startts`.
fn time_name(name: &str) -> Option<&str> {
    let mut stems = ["", "time", "at", "ts"]
        .into_iter()
        .filter_map(|it| name.strip_suffix(it));
    stems.find(|it| is_among(it, START) || is_among(it, END))
}

/// True if a field of this name may hold the start or the end.
pub(in crate::read) fn is_time_field(name: &str) -> bool {
    let plain = plain(name);
    let without_unit = UNITS_NS
        .iter()
        .filter_map(|(unit, _)| plain.strip_suffix(unit));
    without_unit
        .chain([&*plain])
        .any(|stem| time_name(stem).is_some())
}

/// True if a field of this name holds the key.
pub(in crate::read) fn is_key_field(name: &str) -> bool {
    is_among(&plain(name), KEY)
}

/// True if a field of this name may hold a value that was written, expected or read.
pub(in crate::read) fn is_value_field(name: &str) -> bool {
    [WRITTEN, EXPECTED, READ]
        .into_iter()
        .any(|column| is_among(&plain(name), column))
}

fn is_among(name: &str, column: Column) -> bool {
    column.names.split(' ').any(|it| it == name)
}

/// Normalises a field name: `clientid` for `ClientId` and `client_id`.
fn plain(name: &str) -> String {
    name.replace(['_', '-', ' ', '"'], "").to_ascii_lowercase()
}
