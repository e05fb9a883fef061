//! The page that Porcupine writes, with its data as JSON inside. The tester of MIT 6.5840 adds annotations:
//! its checks, its faults, and whatever the student wrote.

mod annotations;
mod operations;

use std::collections::BTreeSet;

use serde::Deserialize;

use super::draft::Draft;
use super::text::{Text, start};
use super::time::{STEP_US, Scale};
use super::{Form, Reading};
use crate::judge::run::Clock;

/// Go writes an empty list as `null`.
type List<T> = Option<Vec<T>>;

/// The aliases are the names that Porcupine's port to Rust writes.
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

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Linearized {
    #[serde(alias = "index")]
    index: usize,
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
}

impl Item {
    fn client(&self) -> String {
        format!("C{}", self.client_id.unwrap_or(0))
    }

    fn tag(&self) -> &str {
        self.tag.as_deref().unwrap_or_default()
    }
}

pub(super) fn read(texts: &[Text]) -> Reading {
    let Some((text, data)) = texts.iter().find_map(|it| Some((it, data(&it.body)?))) else {
        return Ok(None);
    };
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
        text.fault(if error.is_eof() {
            "Porcupine's data in it is cut off".into()
        } else {
            format!("Porcupine's data in it is damaged: {error}")
        })
    })?;
    let partitions = page.partitions.unwrap_or_default();
    let mut annotations = page.annotations.unwrap_or_default();
    // When the tester ends a fault and there is none, it leaves an empty one that began in 1970.
    annotations.retain(|it| !it.description.is_empty() || !it.details.is_empty());
    annotations.sort_by_key(|it| it.start);
    let items: Vec<&Item> = partitions
        .iter()
        .flat_map(|it| it.history.iter().flatten())
        .chain(&annotations)
        .collect();
    if items.is_empty() {
        return Err(text.fault("this page of Porcupine has no operations and no annotations"));
    }
    let mut draft = Draft::new(Form::Porcupine, [text]);
    let times = Times::of(&mut draft, &items);
    let has_passed = annotations.iter().any(|it| it.description == "test passed");
    operations::read(&mut draft, &partitions, &times, has_passed);
    annotations::read(&mut draft, &annotations, &times);
    Ok(Some(draft))
}

/// The text from the data on. The file may be the data alone.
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

/// Older pages have nanoseconds. Newer ones have ranks, and the nanoseconds of operations beside them.
struct Times {
    written: Vec<i64>,
    scale: Scale,
}

impl Times {
    fn of(draft: &mut Draft, items: &[&Item]) -> Self {
        let ends = || {
            items.iter().flat_map(|it| {
                [
                    (it.start, &it.original_start),
                    (it.end.max(it.start), &it.original_end),
                ]
            })
        };
        let written: Vec<i64> = ends()
            .map(|it| it.0)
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
        // An operation without an answer is often given the end of all time.
        known.retain(|it| it.1 < i64::MAX / 2);
        let first = known.iter().map(|it| it.1).min().unwrap_or(0);
        let span_us = known
            .iter()
            .map(|it| it.1.abs_diff(first) / 1000)
            .max()
            .unwrap_or(0);
        // No test is that quick: these are ranks.
        if span_us < STEP_US.max(known.len() as u64) {
            known.clear();
            draft.run.clock = Clock::Order;
        } else if is_estimated {
            draft.note("The page has the times of operations, but only the order of annotations. Their times are estimates.");
        }
        let rank = |at: i64| written.partition_point(|&it| it < at) as u64;
        let known = known
            .iter()
            .map(|&(at, ns)| (rank(at), ns.abs_diff(first.min(0)) / 1000));
        let scale = Scale::new(known.collect());
        Self { written, scale }
    }

    /// When an item begins and ends.
    fn span(&self, item: &Item) -> (u64, u64) {
        let at_us = |at: i64| {
            self.scale
                .at_us(self.written.partition_point(|&it| it < at) as u64)
        };
        (at_us(item.start), at_us(item.end.max(item.start)))
    }
}
