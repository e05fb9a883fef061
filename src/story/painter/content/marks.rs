//! Describes a step's *marks*: the rings by which an author points at entries or replicas, with their words.
//!
//! `mark entry 2 at S1 S2 S4 > 3 of 5` gives two rings, because only neighbouring rows can share one:
//!
//! ```text
//! S1   1 ╭2╮   3 of 5
//! S2   1 ╰2╯
//! S3   1
//! S4   1 (2)
//! ```
//!
//! A *row* is a replica's position in the picture, and a *slot* is a cell's position in a drawn log. Both count from 0.

use std::ops::Range;

use raftarium_sentence::{Join, Text, sentence};

use super::indexes::{Slot, slot_of};
use super::styled::StyledText;
use super::{PictureSource, markdown, row_of};
use crate::story::Mark;

#[derive(Clone)]
pub(crate) struct ShownMark {
    /// The marked rows, from the top. There is at least one.
    pub rows: Vec<usize>,
    pub target: MarkTarget,
    /// The author's words, which may be empty.
    pub words: StyledText,
    /// The words for a place away from the ring. They name the ring if it could be mistaken: `S5: can still win`.
    pub named_words: StyledText,
}

/// The part of each marked row that is ringed.
#[derive(Clone)]
pub(crate) enum MarkTarget {
    Replicas,
    Slots(Range<usize>),
}

impl ShownMark {
    /// Returns the rows of each ring.
    pub(crate) fn runs(&self) -> Vec<Range<usize>> {
        let mut runs: Vec<Range<usize>> = Vec::new();
        for &row in &self.rows {
            match runs.last_mut() {
                Some(run) if run.end == row => run.end += 1,
                _ => runs.push(row..row + 1),
            }
        }
        runs
    }
}

/// Returns the marks of a step whose logs show these slots.
pub(super) fn of_step(source: &PictureSource, step: usize, slots: &[Slot]) -> Vec<ShownMark> {
    let marks = &source.story.steps[step].marks;
    let mut shown = Vec::new();
    for mark in marks {
        let target = match mark.entries {
            Some((first, last)) => {
                MarkTarget::Slots(slot_of(first, slots)..slot_of(last, slots) + 1)
            }
            None => MarkTarget::Replicas,
        };
        let words = markdown::read(&mark.words);
        let named_words = match distinguishing_name(source, mark, marks) {
            Some(name) => words.with_prefix(&format!("{}: ", source.words(&name))),
            None => words.clone(),
        };
        shown.push(ShownMark {
            rows: mark.replicas.iter().copied().map(row_of).collect(),
            target,
            words,
            named_words,
        });
    }
    shown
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

/// Returns the shortest name that distinguishes a mark among all marks of its step, unless its words need none.
fn distinguishing_name(source: &PictureSource, mark: &Mark, all: &[Mark]) -> Option<Text> {
    if mark.words.is_empty() || all.len() == 1 {
        return None;
    }
    let names = Text::list(Join::Items, mark.replicas.iter().map(|&id| source.name(id)));
    let Some((first, last)) = mark.entries else {
        let begins_with_name = mark.words.split(' ').next() == Some(source.name(mark.replicas[0]));
        return if begins_with_name { None } else { Some(names) };
    };
    let entries = crate::figure::labels::entries(first, last);
    let on_these_entries = all
        .iter()
        .filter(|other| other.entries == mark.entries)
        .count();
    if on_these_entries == 1 {
        Some(entries)
    } else if on_these_entries == all.len() {
        Some(names)
    } else {
        Some(sentence!(label_entries_at, entries, names))
    }
}
