//! Finds a generator's blocks in the author's file, because the generator passes no lines, or those after includes.

use std::collections::{BTreeMap, VecDeque};
use std::fs;
use std::path::Path;

use super::markdown;
use super::page::Found;

/// The lines of each block in a file, by the block's words. Generators change white space.
#[derive(Default)]
pub(super) struct Origins(BTreeMap<String, VecDeque<Vec<usize>>>);

impl Origins {
    pub(super) fn of(file: &Path) -> Option<Self> {
        let mut origins = Self::default();
        for found in markdown::read(fs::read_to_string(file).ok()?).blocks {
            origins
                .0
                .entry(found.text.split_whitespace().collect())
                .or_default()
                .push_back(found.lines);
        }
        Some(origins)
    }

    /// Returns the block with its lines in the file, unless it comes from elsewhere.
    pub(super) fn locate(&mut self, found: &Found) -> Option<Found> {
        let words: String = found.text.split_whitespace().collect();
        Some(Found {
            lines: self.0.get_mut(&words)?.pop_front()?,
            ..found.clone()
        })
    }
}
