//! Describes a step's *marks*: the rings by which an author points at entries or replicas, with their words.
//!
//! `mark entry 2 at S1 S2 S4 > 3 of 5` gives two rings, because only neighbouring rows can share one:
//!
//! ```text
//! S1   1 ╭2╮─┬─ 3 of 5
//! S2   1 ╰2╯ │
//! S3   1     │
//! S4   1 (2)─┘
//! ```
//!
//! A *row* is a replica's position in the picture, and a *slot* is a cell's position in a drawn log. Both count from 0.
//! The line from a ring to its words may need a *lane* between two rows. Lane `n` runs above row `n`.

use std::ops::Range;

use raftarium_sentence::{Join, Text, sentence};

use super::indexes::{Slot, slot_of};
use super::styled::StyledText;
use super::{PictureSource, markdown, network, row_of};
use crate::story::Mark;

#[derive(Clone)]
pub(crate) struct ShownMark {
    /// The rings, from the top. There is at least one.
    pub rings: Vec<Ring>,
    pub target: MarkTarget,
    /// The author's words, which may be empty.
    pub words: StyledText,
    /// The words for a place below the last row, where other entries are nearer: `entry 2 at A, B: 2 of 3`.
    pub words_below: StyledText,
}

#[derive(Clone)]
pub(crate) struct Ring {
    pub rows: Range<usize>,
    pub lane: usize,
}

/// The part of each marked row that is ringed.
#[derive(Clone)]
pub(crate) enum MarkTarget {
    Replicas,
    Slots(Range<usize>),
}

/// Returns the marks of a step whose logs show these slots.
pub(super) fn of_step(source: &PictureSource, step: usize, slots: &[Slot]) -> Vec<ShownMark> {
    let marks = without_crossings(&source.story.steps[step].marks);
    let walls = network::walls(source.timeline.after_step(step));
    let mut taken = Vec::new();
    let mut shares_lane = false;
    let mut shown = Vec::new();
    for mark in &marks {
        let target = match mark.entries {
            Some((first, last)) => {
                MarkTarget::Slots(slot_of(first, slots)..slot_of(last, slots) + 1)
            }
            None => MarkTarget::Replicas,
        };
        let words = markdown::read(&mark.words);
        let mut rings = Vec::new();
        for rows in neighbouring_rows(mark) {
            let lane = best_lane(&rows, &taken, &walls);
            if !words.is_empty() {
                shares_lane |= taken.contains(&lane);
                taken.push(lane);
            }
            rings.push(Ring { rows, lane });
        }
        shown.push(ShownMark {
            rings,
            target,
            words_below: words.clone(),
            words,
        });
    }
    for (mark, shown) in marks.iter().zip(&mut shown) {
        if shown.words.is_empty() {
            continue;
        }
        let name = source.words(&full_name(source, mark));
        shown.words_below = shown.words.with_prefix(&format!("{name}: "));
        if shares_lane {
            // Lines that run together don't show which words belong to which ring.
            shown.words = shown.words_below.clone();
        }
    }
    shown
}

/// Gives each ring its own copy of the words, if several marks have words. A line that joins two rings might cross the
/// line of another mark, and the crossing would look like a junction.
fn without_crossings(marks: &[Mark]) -> Vec<Mark> {
    let is_alone = marks.iter().filter(|mark| !mark.words.is_empty()).count() == 1;
    let mut parts = Vec::new();
    for mark in marks {
        for replicas in mark
            .replicas
            .chunk_by(|upper, lower| is_alone || upper + 1 == *lower)
        {
            parts.push(Mark {
                replicas: replicas.to_vec(),
                ..mark.clone()
            });
        }
    }
    parts
}

/// Returns a sentence for each mark of a step, for readers who can't see the rings.
pub(super) fn spoken(source: &PictureSource, step: usize) -> Vec<Text> {
    let mut sentences = Vec::new();
    for mark in &source.story.steps[step].marks {
        let without_markup = Mark {
            words: markdown::read(&mark.words).plain(),
            ..mark.clone()
        };
        sentences.push(without_markup.sentence(&source.story.names));
    }
    sentences
}

/// Returns the rows of each ring.
fn neighbouring_rows(mark: &Mark) -> Vec<Range<usize>> {
    let mut runs: Vec<Range<usize>> = Vec::new();
    for row in mark.replicas.iter().copied().map(row_of) {
        match runs.last_mut() {
            Some(run) if run.end == row => run.end += 1,
            _ => runs.push(row..row + 1),
        }
    }
    runs
}

/// Returns the lane nearest to a ring's middle that has no other line, and if possible no wall of a split network.
/// It prefers the lower of two, because the indexes are above the first row.
fn best_lane(rows: &Range<usize>, taken: &[usize], walls: &[usize]) -> usize {
    let drawbacks = |lane: &usize| {
        let off_centre = (2 * lane).abs_diff(rows.start + rows.end);
        (taken.contains(lane), walls.contains(lane), off_centre)
    };
    let lanes = (rows.start..=rows.end).rev();
    lanes.min_by_key(drawbacks).unwrap_or(rows.end)
}

/// Names everything that a mark rings, such as `entry 2 at A, B`.
fn full_name(source: &PictureSource, mark: &Mark) -> Text {
    let names = Text::list(Join::Items, mark.replicas.iter().map(|&id| source.name(id)));
    let Some((first, last)) = mark.entries else {
        return names;
    };
    let entries = crate::tables::labels::entries(first, last);
    sentence!(label_entries_at, entries, names)
}
