//! Reads the sends and arrivals of messages from the files of a store folder.

use std::borrow::Cow;
use std::collections::BTreeMap;

use raftarium_judge::inferred::classify;
use serde::{Serialize, Serializer};
use serde_json::Value;

use super::fressian;
use crate::fields::{self, Fields};
use crate::text::{Text, between, short, start};
use crate::time::{self, LAST_US, Span};
use crate::traffic::End;

/// The send or the arrival of a message.
#[derive(Clone)]
pub(super) struct Sighting {
    /// The time in microseconds, or the position if only an order is known.
    pub(super) at: u64,
    pub(super) end: End,
    pub(super) from: String,
    pub(super) to: String,
    pub(super) kind: String,
    pub(super) id: Option<u64>,
    pub(super) in_reply_to: Option<u64>,
    pub(super) term: Option<u64>,
    /// The number that Maelstrom gave the message. Only the journal has it.
    pub(super) serial: Option<u64>,
    pub(super) text: String,
}

impl Sighting {
    fn new(at: u64, end: End, from: &str, to: &str, body: &str) -> Self {
        let fields = Fields::of(body);
        let kind = fields.word("type").unwrap_or("message");
        Self {
            at: at.min(LAST_US),
            end,
            from: from.into(),
            to: to.into(),
            kind: kind.into(),
            // Go writes 0 for a field that was not set.
            id: fields.number("msg_id").filter(|&it| it > 0),
            in_reply_to: fields.number("in_reply_to").filter(|&it| it > 0),
            term: classify(kind, body).term,
            serial: None,
            text: short(body),
        }
    }
}

pub(super) fn is_journal(file: &Text) -> bool {
    file.bytes.starts_with(b"\xef\xdcev")
}

/// The contents of the files in `net-journal`. There is one file per thread, and all files share one sequence
/// of event numbers.
#[derive(Default)]
pub(super) struct Journal {
    pub(super) sightings: Vec<Sighting>,
    /// For each node, the time span in which no arrival is missing. One thread writes all arrivals of a
    /// process, so even a truncated file is complete up to its end.
    pub(super) heard: BTreeMap<String, Span>,
    last: Option<u64>,
    is_damaged: bool,
}

impl Journal {
    pub(super) fn read(&mut self, bytes: &[u8]) {
        let mut reader = fressian::Reader::new(bytes);
        let first = self.sightings.len();
        while !reader.rest.is_empty() {
            if reader.value(0).and_then(|it| self.take(&it)).is_none() {
                self.is_damaged = true;
                break;
            }
        }
        let own = &self.sightings[first..];
        if let [first, .., last] = own
            && own
                .iter()
                .all(|it| it.end == End::Arrived && it.to == first.to)
        {
            self.heard
                .insert(first.to.clone(), Span::new(first.at, last.at));
        }
    }

    pub(super) fn is_intact(&self) -> bool {
        !self.is_damaged
            && self
                .last
                .is_none_or(|last| last < self.sightings.len() as u64)
    }

    fn take(&mut self, event: &Value) -> Option<()> {
        // The first versions of Maelstrom gave an event no number.
        let ([_, ns, kind, message] | [kind, ns, message]) = &event.as_array()?[..] else {
            return None;
        };
        self.last = self.last.max(event[0].as_u64());
        let end = if kind == "send" {
            End::Sent
        } else {
            End::Arrived
        };
        let (from, to) = (message[1].as_str()?, message[2].as_str()?);
        // Java's clock may begin anywhere, also below 0.
        let at = (LAST_US / 4).saturating_add_signed(ns.as_i64()? / 1000);
        self.sightings.push(Sighting {
            serial: message[0].as_u64(),
            ..Sighting::new(
                at,
                end,
                from,
                to,
                &serde_json::to_string(&ShortFirst(&message[3])).ok()?,
            )
        });
        Some(())
    }
}

/// Serialises a value with its lists and maps after the other fields, because a run keeps only the start of a
/// message.
struct ShortFirst<'a>(&'a Value);

impl Serialize for ShortFirst<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Value::Object(map) = self.0 else {
            return self.0.serialize(serializer);
        };
        let mut fields: Vec<_> = map.iter().map(|(name, it)| (name, Self(it))).collect();
        fields.sort_by_key(|(_, Self(value))| (value.is_array(), value.is_object()));
        serializer.collect_map(fields)
    }
}

/// Returns the messages in `jepsen.log`, which has them if Maelstrom ran with `--log-net-send` and
/// `--log-net-recv`.
pub(super) fn in_log(text: &str) -> Vec<Sighting> {
    let sighting = |line: &str| {
        let (_, said) = line.split_once("maelstrom.net")?;
        let end = match said.trim_start_matches([':', ' ']).get(..5)? {
            "send " => End::Sent,
            "recv " => End::Arrived,
            _ => return None,
        };
        let fields = Fields::of(said);
        Some(Sighting::new(
            time::wall(line)?.value,
            end,
            fields.word("src")?,
            fields.word("dest")?,
            &with_colons(fields.raw("body")?),
        ))
    };
    text.lines().filter_map(sighting).collect()
}

pub(super) fn is_picture(file: &Text) -> bool {
    start(&file.body, 1000).contains("<svg") && file.body.contains("\"#ahead\"")
}

/// Returns the sends and arrivals of the messages in `messages.svg`, which has an arrow for each message that
/// arrived. The vertical positions of an arrow's ends give the order of the events.
pub(super) fn in_picture(text: &str) -> Vec<Sighting> {
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "the cast saturates"
    )]
    let step = |y: f64| (y / 20.0) as u64;
    let arrow = |group: &str| {
        let number = |open: &str, close: &str| between(group, open, close)?.parse::<f64>().ok();
        let (y, degrees) = (number(" ", ")")?, number("rotate(", ")")?);
        let length = number(" width=\"", "\"")? + 4.0;
        let (_, title) = between(group, "<title", "</title")?.split_once('>')?;
        let title = unescaped(title);
        let mut words = title.splitn(4, ' ');
        let (from, to) = (words.next()?, words.nth(1)?);
        let sent = Sighting::new(step(y), End::Sent, from, to, &with_colons(words.next()?));
        let at = step(y + length * degrees.to_radians().sin()).min(LAST_US);
        Some([
            Sighting {
                at,
                end: End::Arrived,
                ..sent.clone()
            },
            sent,
        ])
    };
    text.split("translate(")
        .skip(1)
        .filter_map(arrow)
        .flatten()
        .collect()
}

/// Adds a colon after each quoted key of a Clojure map, so that keys can be distinguished from values.
/// Maelstrom makes keywords only of a body's top-level keys, and deeper ones stay strings, as in
/// `{"term" 3}`. A key follows a brace or a comma, because Clojure prints commas only in maps.
fn with_colons(mut body: &str) -> String {
    let mut text = String::new();
    while let Some(at) = body.find('"') {
        let quoted = fields::forms(&body[at..]).next().unwrap_or_default();
        let is_name = body[..at].trim_end().ends_with(['{', ',']);
        text.extend([&body[..at], quoted, if is_name { ":" } else { "" }]);
        body = &body[at + quoted.len()..];
    }
    text + body
}

fn unescaped(text: &str) -> String {
    let entities = [
        ("&quot;", "\""),
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&amp;", "&"),
    ];
    entities.iter().fold(text.into(), |text, (entity, sign)| {
        text.replace(entity, sign)
    })
}

/// Returns the message in a line of a node's log, if the line has one. Most libraries log every message.
pub(super) fn in_line(node: &str, at: u64, line: &str) -> Option<Sighting> {
    let (before, map) = line.split_at(line.find('{')?);
    let map: Cow<str> = if map.starts_with("{\\\"") {
        map.replace("\\\"", "\"").into()
    } else {
        map.into()
    };
    let fields = Fields::of(&map);
    fields.word("type")?;
    let (from, to, body) = if let Some((from, to)) = fields.word("src").zip(fields.word("dest")) {
        (from, to, fields.raw("body")?)
    } else {
        // Go prints a struct without its names: {c1 n0 {…}}.
        let mut parts = map[1..].trim_end().strip_suffix('}')?.splitn(3, ' ');
        (
            parts.next()?,
            parts.next().filter(|it| *it == node)?,
            parts.next()?,
        )
    };
    let says_sent = before.to_lowercase().contains("sen");
    let end = if to != node || from == node && says_sent {
        End::Sent
    } else {
        End::Arrived
    };
    let is_name = |it: &str| it.starts_with(char::is_alphabetic) && it != "null" && it != "None";
    (is_name(from) && is_name(to)).then(|| Sighting::new(at, end, from, to, body))
}
