//! Reads events for a report: the history, and also the times, errors and faults that the checker ignores.

use std::collections::BTreeMap;

use raftarium_input::time;
use serde::de::IgnoredAny;

use super::{Form, HistoryError, Place, Reader, Text, Written, offset};
use crate::History;

/// The options by which reading a transcript may differ from [`History::from_text`]. All are off by default.
#[derive(Clone, Copy, Debug, Default)]
pub struct ReadOptions {
    /// True if the text was [converted](super::to_json) from a table.
    pub is_table: bool,
    /// If true, a malformed last line is ignored if it begins like an event, and does not end with a bracket. An
    /// interrupted run leaves such a line.
    pub may_be_cut_off: bool,
}

/// An event as it is written. A missing field is empty.
#[derive(Clone, Copy, Debug)]
pub struct Event<'a> {
    /// The time in microseconds. It is synthetic unless the transcript [has times](Transcript::has_times).
    pub at_us: u64,
    /// The process, without quotes or colon.
    pub process: &'a str,
    /// The type, without quotes or colon.
    pub kind: &'a str,
    /// The name of the operation, without quotes or colon.
    pub f: &'a str,
    /// The value, in JSON or EDN.
    pub value: &'a str,
    /// The error, in JSON or EDN, or as a sentence.
    pub error: &'a str,
}

/// A call and its completion, as they are written.
#[derive(Clone, Copy, Debug)]
pub struct Exchange<'a> {
    /// The call.
    pub called: Event<'a>,
    /// The completion; `None` if the call never completed.
    pub ended: Option<Event<'a>>,
}

/// An event that is not yet paired with its call or completion.
struct Unpaired<'a> {
    event: Event<'a>,
    is_call: bool,
}

/// An event with the text of its `time` field.
struct Stamped<'a> {
    event: Event<'a>,
    stamp: &'a str,
}

/// The events of a text. They need not be the operations of a key-value store.
#[derive(Debug)]
pub struct Transcript<'a> {
    /// The history, or the first reason why the events don't form one. Its records correspond, in order, to
    /// the leading elements of `calls`.
    pub history: Result<History, HistoryError>,
    /// Each call, with its end if it has one.
    pub calls: Vec<Exchange<'a>>,
    /// The events of Jepsen's nemesis.
    pub nemesis: Vec<Event<'a>>,
    /// True if the text has times in a known unit.
    pub has_times: bool,
    /// True if the last line of the text was [cut off](ReadOptions::may_be_cut_off), and was therefore left
    /// out of the history.
    pub is_cut_off: bool,
    /// The number of bytes before the event that is cut off, or the length of the text if none is.
    pub complete_bytes: usize,
    /// The syntax error after which the rest of the text was not read.
    pub unread: Option<String>,
}

impl<'a> Transcript<'a> {
    /// The line of Jepsen's log at which the times of its history begin.
    pub const BEGINNING: &'static str = "Relative time begins now";
    /// The maximum length of an event. The last read of a set or of a log holds every element.
    const EVENT_BYTES_MAX: usize = 16 * History::EVENT_BYTES_MAX;

    /// Builds the history and the list of events from one parse of the text.
    pub fn read(text: &'a str, options: ReadOptions) -> Self {
        let (mut reader, mut first_error) = (Reader::new(options.is_table), None);
        let (mut events, mut stamps) = (Vec::new(), Vec::new());
        let beginning = text.lines().find(|line| line.contains(Self::BEGINNING));
        let zero_us = beginning.and_then(time::wall).map_or(0, |it| it.value);
        let mut source = Text::new(text.as_bytes(), Self::EVENT_BYTES_MAX);
        let mut take = |place: Place, written: &Written| {
            let records = reader.records();
            if first_error.is_none() {
                let taken = reader.take(place, written);
                first_error = taken.err().map(|error| place.error(error));
            }
            if let Some(Stamped { event, stamp }) = event(&text[place.offset..], written) {
                // After an error the history no longer grows, but the events are still listed, so recognise a
                // call by its type.
                let is_call = match first_error {
                    None => reader.records() > records,
                    Some(_) => event.kind == "invoke" && event.process != "nemesis",
                };
                events.push(Unpaired { event, is_call });
                stamps.push(match place.form {
                    Form::Line => time::wall(stamp).map(|it| it.value.saturating_sub(zero_us)),
                    _ => bare(stamp).parse().ok().map(|ns: u64| ns / 1000),
                });
            }
            Ok(())
        };
        let read = source.begin().and_then(|()| source.events(&mut take));
        let may_be_cut_off = options.may_be_cut_off
            && begins_like_event(&text[source.taken_bytes..], source.place.form);
        let is_cut = |error: &HistoryError| may_be_cut_off && is_in_cut_line(error, text);
        let unread = read
            .as_ref()
            .err()
            .filter(|error| !is_cut(error))
            .map(ToString::to_string);
        let error = first_error.or(read.err());
        let is_cut_off = error.as_ref().is_some_and(is_cut);
        let mut transcript = Self {
            is_cut_off,
            complete_bytes: if is_cut_off {
                source.taken_bytes
            } else {
                text.len()
            },
            history: error
                .filter(|error| !is_cut(error))
                .map_or_else(|| reader.history(), Err),
            calls: Vec::new(),
            nemesis: Vec::new(),
            has_times: false,
            unread,
        };
        transcript.pair(events, &stamps);
        transcript
    }

    /// Assigns each event its time, pairs each call with its completion, and collects the events of the
    /// nemesis separately.
    fn pair(&mut self, events: Vec<Unpaired<'a>>, stamps: &[Option<u64>]) {
        // Jepsen's times are in nanoseconds. If the events would be less than 10 µs apart on average, the
        // unit must be another one, so the times are not used.
        let is_real =
            |times: &Vec<u64>| times[times.len() - 1] >= times[0] + 10 * times.len() as u64;
        let times = time::filled(stamps).filter(is_real);
        self.has_times = times.is_some();
        let times = times.unwrap_or_else(|| time::in_order(stamps.len()));
        let (mut open, mut now_us) = (BTreeMap::new(), 0);
        for (Unpaired { mut event, is_call }, at_us) in events.into_iter().zip(times) {
            now_us = at_us.clamp(now_us, time::LAST_US);
            event.at_us = now_us;
            if is_call {
                open.insert(event.process, self.calls.len());
                self.calls.push(Exchange {
                    called: event,
                    ended: None,
                });
            } else if event.process == "nemesis" {
                self.nemesis.push(event);
            } else if let Some(index) = open.remove(event.process) {
                self.calls[index].ended = Some(event);
            }
        }
    }
}

/// Extracts an event's fields, and its `time` field, as slices of `text`, which begins with that event.
/// Returns `None` if the process or the type is missing.
fn event<'a>(text: &'a str, written: &Written) -> Option<Stamped<'a>> {
    let field = |name| {
        let part = written.get(name)?;
        text.get(offset(written.text, part)..)?.get(..part.len())
    };
    let [f, value, error, stamp] =
        ["f", "value", "error", "time"].map(|name| field(name).unwrap_or_default());
    let event = Event {
        at_us: 0,
        process: bare(field("process")?),
        kind: bare(field("type")?),
        f: bare(f),
        value,
        error,
    };
    Some(Stamped { event, stamp })
}

fn bare(word: &str) -> &str {
    word.trim_matches('"').trim_start_matches(':')
}

/// True if the text after the last complete event could be the beginning of another. Any other text may hide events,
/// as it does if a program has appended them in another encoding.
fn begins_like_event(rest: &str, form: Form) -> bool {
    // A character that is cut in two was decoded as the replacement character.
    let rest = rest
        .strip_suffix(char::REPLACEMENT_CHARACTER)
        .unwrap_or(rest);
    let rest = rest.trim_start_matches(|it: char| it.is_whitespace() || it == ',');
    let last_line = rest.lines().last().unwrap_or_default().trim_start();
    let is_unfinished =
        || serde_json::from_str::<IgnoredAny>(rest).is_err_and(|error| error.is_eof());
    rest.is_empty()
        || match form {
            Form::Json => rest.starts_with('{') && is_unfinished(),
            Form::Edn => rest.starts_with(['{', '#']),
            // A process comes first, or in a log the event's prefix.
            Form::Line => {
                last_line.starts_with(|it: char| it.is_ascii_digit() || it == ':')
                    || [":invoke", ":ok", ":fail", ":info"]
                        .iter()
                        .any(|kind| last_line.contains(kind))
            }
        }
}

/// True if the error is in the last line, that line is not the only one, and it does not end with a bracket.
fn is_in_cut_line(error: &HistoryError, text: &str) -> bool {
    let text = text.trim_end();
    let last = text.lines().count();
    matches!(error, HistoryError::Malformed { line, .. } if *line == last)
        && last > 1
        && !text.ends_with(['}', ']'])
}
