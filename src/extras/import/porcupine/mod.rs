//! Reads the HTML page that Porcupine writes, which contains its data as JSON. The tester of MIT 6.5840 adds
//! annotations: its checks, its faults, and the student's own texts.

mod annotations;
mod call;
mod faults;
mod leaders;
mod operations;
mod together;
mod versions;

use std::collections::BTreeSet;

use raftarium_judge::run::{Clock, FaultKind};
use serde::Deserialize;

use self::call::Labels;
use super::draft::Draft;
use super::prose::{self, Output, SERVERS_MAX};
use super::text::{Text, start};
use super::time::{Anchor, LAST_US, SECOND_US, STEP_US, Scale, Span};
use super::{Form, Reading};

/// A list in Go's JSON, where an empty list is written as `null`.
type List<T> = Option<Vec<T>>;

/// The data of a page. The aliases are the field names that Porcupine's port to Rust writes.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Page {
    #[serde(alias = "partitions")]
    partitions: List<Partition>,
    #[serde(alias = "annotations")]
    annotations: List<Item>,
}

/// The operations of one key.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Partition {
    #[serde(alias = "history")]
    history: List<Item>,
    #[serde(alias = "partialLinearizations")]
    partial_linearizations: List<List<Linearized>>,
}

impl Partition {
    fn history(&self) -> &[Item] {
        self.history.as_deref().unwrap_or_default()
    }

    /// Returns the longest partial linearization that Porcupine found.
    fn longest(&self) -> &[Linearized] {
        let orders = self.partial_linearizations.iter().flatten().flatten();
        orders.max_by_key(|it| it.len()).map_or(&[], |it| it)
    }
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Linearized {
    #[serde(alias = "index")]
    index: usize,
    #[serde(default, alias = "stateDescription")]
    state_description: String,
}

/// An operation or an annotation.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Item {
    #[serde(alias = "clientId")]
    client_id: Option<i64>,
    #[serde(alias = "tag")]
    tag: Option<String>,
    #[serde(alias = "start")]
    start: i64,
    #[serde(alias = "end")]
    end: i64,
    #[serde(alias = "originalStart")]
    original_start: String,
    #[serde(alias = "originalEnd")]
    original_end: String,
    #[serde(alias = "description")]
    description: String,
    #[serde(alias = "details")]
    details: String,
    #[serde(alias = "backgroundColor")]
    background_color: String,
    #[serde(alias = "metadata")]
    metadata: serde_json::Value,
    /// The description and the details of an annotation, joined into one text.
    #[serde(skip)]
    text: String,
}

impl Item {
    fn client(&self) -> String {
        match self.client_id.unwrap_or(0) {
            // The MIT tester gives the id -1 to the test's own client. The name “C-1” would be mistaken for
            // C1.
            -1 => "Tester".into(),
            number => format!("C{number}"),
        }
    }

    /// Splits the description of an operation at its arrow.
    fn labels(&self) -> Labels {
        let parts = [" -> ", " → "]
            .iter()
            .find_map(|it| self.description.split_once(it));
        let (asked, answer) = parts.unwrap_or((&self.description, "done"));
        Labels {
            asked: asked.into(),
            answer: answer.into(),
        }
    }

    /// True if the tester of MIT 6.5840 wrote this annotation: its tag begins with `$`.
    fn is_testers(&self) -> bool {
        self.tag().starts_with('$')
    }

    fn tag(&self) -> &str {
        self.tag.as_deref().unwrap_or_default()
    }
}

pub(super) fn read(texts: &[Text]) -> Reading {
    let pages: Vec<_> = texts
        .iter()
        .filter_map(|it| Some((it, data(&it.body)?)))
        .collect();
    let Some(first) = pages.first() else {
        return Ok(None);
    };
    let lines = texts.iter().flat_map(|it| it.body.lines());
    // Use the page that the test's output names first, or else the first page. A test that continues after an
    // apply error writes further pages, which lack all earlier events.
    let &(text, data) = lines
        .filter_map(prose::page_named)
        .find_map(|name| pages.iter().find(|(page, _)| page.file_name() == name))
        .unwrap_or(first);
    let mut json = serde_json::Deserializer::from_str(data);
    // Before there were annotations, the data was the list of partitions.
    let page = if data.starts_with('[') {
        List::deserialize(&mut json).map(|partitions| Page {
            partitions,
            annotations: None,
        })
    } else {
        Page::deserialize(&mut json)
    };
    let page = page.map_err(|error| {
        text.error(if error.is_eof() {
            "Porcupine's data in it is cut off".into()
        } else {
            format!("Porcupine's data in it is damaged: {error}")
        })
    })?;
    let partitions = page.partitions.unwrap_or_default();
    let mut annotations = page.annotations.unwrap_or_default();
    // When the tester ends a fault although none is active, it leaves an empty annotation that began in 1970.
    annotations.retain(|it| !it.description.is_empty() || !it.details.is_empty());
    annotations.sort_by_key(|it| it.start);
    for item in &mut annotations {
        item.text = annotations::text(item);
    }
    let items: Vec<&Item> = partitions
        .iter()
        .flat_map(Partition::history)
        .chain(&annotations)
        .collect();
    if items.is_empty() {
        return Err(text.error("this page of Porcupine has no operations and no annotations"));
    }
    let mut draft = Draft::new(Form::Porcupine, [text]);
    let mut times = Times::of(&items);
    times.add_pauses(&annotations);
    let title = annotations::title(&annotations);
    let servers = title.map(|title| title.servers);
    // The tests of the sharded store report one server, however many their groups have.
    for server in 0..servers.filter(|&it| it > 1).unwrap_or(0).min(SERVERS_MAX) {
        prose::lane(&mut draft, server);
    }
    let output = Output::read(&mut draft, texts, text, title.map(|title| title.name));
    let has_output = output.is_some();
    let mut content = Content {
        partitions,
        annotations,
        times,
    };
    match output {
        Some(output) => together::read(&mut draft, &mut content, output),
        None => content.read(&mut draft),
    }
    content.note_gaps(&mut draft, has_output);
    Ok(Some(draft))
}

/// The parsed content of a page.
struct Content {
    partitions: Vec<Partition>,
    annotations: Vec<Item>,
    times: Times,
}

impl Content {
    fn read(&self, draft: &mut Draft) {
        draft.run.clock = self
            .times
            .known_span()
            .map_or(Clock::Order, |_| Clock::Real);
        let said = annotations::read(draft, &self.annotations, &self.times);
        prose::roles_and_messages(draft, said);
        operations::read(draft, self);
    }

    fn says(&self, text: &str) -> bool {
        self.annotations.iter().any(|it| it.description == text)
    }

    /// Adds notes about the information that the page does not record.
    fn note_gaps(&self, draft: &mut Draft, has_output: bool) {
        let title = annotations::title(&self.annotations).map_or("", |title| title.name);
        if draft.run.messages.is_empty() {
            let how = if has_output {
                ""
            } else {
                ", and add the test's output to the page"
            };
            draft.note(format!("The page does not record messages. To see which were lost, log lines such as “S0 -> S1 AppendEntries”{how}."));
            if draft
                .run
                .faults
                .iter()
                .any(|it| matches!(it.kind, FaultKind::Cut | FaultKind::Kill))
            {
                draft.note("While a server was cut off or down, all messages between it and the other side were lost.");
            }
        }
        if title.to_lowercase().contains("unreliable") {
            draft.note(
                "This test also drops and delays messages at random. The page does not say which.",
            );
        }
        if title.starts_with("Test (5") {
            draft.note("For the sharded store, the tester records neither groups nor their leaders and crashes.");
        }
        let mut items = self.partitions.iter().flat_map(Partition::history);
        if self.times.is_unit_assumed && items.any(|it| call::Call::of(&it.description).is_none()) {
            draft.note(
                "The page does not name the unit of its times. They are read as nanoseconds.",
            );
        }
    }
}

/// Returns the rest of a file from the start of Porcupine's data. The file may be an HTML page, or the data
/// alone.
fn data(text: &str) -> Option<&str> {
    let assigned = text
        .match_indices("const data")
        .map(|(at, name)| &text[at + name.len()..]);
    let values = assigned.filter_map(|it| it.trim_start().strip_prefix('='));
    values.chain([text]).map(str::trim_start).find(|it| {
        let first = start(it, 100)
            .trim_start_matches(|it: char| it.is_whitespace() || matches!(it, '[' | '{'));
        [
            "\"Partitions\"",
            "\"partitions\":[",
            "\"Annotations\"",
            "\"History\"",
        ]
        .iter()
        .any(|it| first.starts_with(it))
    })
}

/// Converts the timestamps of Porcupine's page to microseconds. Older pages have nanoseconds. Newer pages
/// have only each timestamp's rank in sorted order, and give the nanoseconds only for operations.
struct Times {
    written: Vec<i64>,
    scale: Scale,
    is_estimated: bool,
    is_unit_assumed: bool,
    /// The shift that moves the page's times to the clock of its test's output.
    shift_us: i64,
    /// Maps the page's times to those of the test's log lines, if the two share no clock. It aligns both
    /// ends, and the elections that both the page and the lines show, and interpolates in between.
    onto_lines: Option<Scale>,
}

impl Times {
    fn of(items: &[&Item]) -> Self {
        let ends = || {
            items.iter().flat_map(|it| {
                [
                    (it.start, &it.original_start),
                    (it.end.max(it.start), &it.original_end),
                ]
            })
        };
        let written: Vec<i64> = ends()
            .map(|(at, _)| at)
            .collect::<BTreeSet<_>>()
            .into_iter()
            .collect();
        let mut known: Vec<(i64, i64)> = ends()
            .filter_map(|(at, ns)| Some((at, ns.parse().ok()?)))
            .collect();
        let is_estimated = !known.is_empty() && known.len() < 2 * items.len();
        if known.is_empty() {
            known = written.iter().map(|&it| (it, it)).collect();
        }
        // An operation without an answer often has the largest possible time as its end.
        known.retain(|&(_, ns)| ns < i64::MAX / 2);
        let first = known.iter().map(|&(_, ns)| ns).min().unwrap_or(0);
        // The size of a time since 1970 shows its unit.
        let is_date = first >= 10_i64.pow(15);
        let per_us = if is_date && first < 10_i64.pow(16) {
            1
        } else {
            1000
        };
        let span_us = known
            .iter()
            .map(|(_, ns)| ns.abs_diff(first) / per_us)
            .max()
            .unwrap_or(0);
        // If the whole page spans less time than any test takes, its numbers are ranks or in another unit, so
        // don't use them as times.
        let least_us = if is_date { STEP_US } else { 100 * STEP_US };
        if span_us < least_us.max(known.len() as u64) {
            known.clear();
        }
        let rank = |at: i64| written.partition_point(|&it| it < at) as u64;
        let known = known
            .iter()
            .map(|&(at, ns)| Anchor::new(rank(at), ns.abs_diff(first.min(0)) / per_us));
        let scale = Scale::new(known.collect());
        Self {
            written,
            is_estimated: is_estimated && !scale.known().is_empty(),
            is_unit_assumed: !is_date && !scale.known().is_empty(),
            scale,
            shift_us: 0,
            onto_lines: None,
        }
    }

    /// Estimates the times of the faults between two rounds of operations, by counting back from the start of
    /// the next round. Between rounds, the MIT tester heals the network and sleeps for a second, and may then
    /// keep all servers down for another second. No operation is near enough to give these faults a time.
    fn add_pauses(&mut self, annotations: &[Item]) {
        let rank = |at: i64| self.written.partition_point(|&it| it < at) as u64;
        let known = self.scale.known();
        let gap = |at: i64| known.partition_point(|anchor| anchor.place < rank(at));
        let faults = annotations
            .iter()
            .filter(|it| it.tag() == annotations::FAULTS);
        let (mut all, mut next) = (known.to_vec(), None);
        for item in faults.rev().filter(|_| self.is_estimated) {
            let Some([before, after]) = known.get(gap(item.end).max(1) - 1..=gap(item.end)) else {
                continue;
            };
            let woke_us = match next {
                Some((place, us)) if place == gap(item.end) => us,
                _ => after.at_us,
            };
            next = Some((gap(item.start), 0));
            if let Some(slept_us) = woke_us
                .checked_sub(SECOND_US)
                .filter(|&us| us > before.at_us)
            {
                if !item.description.contains("crash") {
                    all.push(Anchor::new(rank(item.end), slept_us));
                } else if gap(item.start) == gap(item.end) {
                    all.extend([
                        Anchor::new(rank(item.start), slept_us),
                        Anchor::new(rank(item.end), woke_us),
                    ]);
                    next = Some((gap(item.start), slept_us));
                }
            }
        }
        self.scale = Scale::new(all);
    }

    fn shifted(&self, us: u64) -> u64 {
        let us = self.onto_lines.as_ref().map_or(us, |scale| scale.at_us(us));
        us.saturating_add_signed(self.shift_us).min(LAST_US)
    }

    fn at_us(&self, written: i64) -> u64 {
        let rank = self.written.partition_point(|&it| it < written);
        self.shifted(self.scale.at_us(rank as u64))
    }

    /// Returns the start and end time of an operation or annotation.
    fn span(&self, item: &Item) -> Span {
        Span::new(self.at_us(item.start), self.at_us(item.end.max(item.start)))
    }

    fn whole_span(&self) -> Span {
        Span::new(
            self.at_us(self.written[0]),
            self.at_us(self.written[self.written.len() - 1]),
        )
    }

    /// Returns the first and the last time that the scale knows without interpolating, or `None` if the page
    /// has only an order.
    fn known_span(&self) -> Option<Span> {
        let known = self.scale.known();
        Some(Span::new(
            self.shifted(known.first()?.at_us),
            self.shifted(known.last()?.at_us),
        ))
    }

    /// Narrows a span to the first and the last time within it that the scale knows without interpolating.
    /// Returns an empty span if there are fewer than two such times.
    fn sure_part(&self, Span { from_us, until_us }: Span) -> Span {
        let known = self.scale.known();
        let known = &known[known.partition_point(|it| self.shifted(it.at_us) < from_us)..];
        match known[..known.partition_point(|it| self.shifted(it.at_us) <= until_us)] {
            [first, .., last] => Span::new(self.shifted(first.at_us), self.shifted(last.at_us)),
            _ => Span::new(from_us, from_us),
        }
    }
}
