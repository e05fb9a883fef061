//! Follows the replicas through the steps, and chooses the places that long logs show. A place is an index minus 1.

use std::ops::Range;

use super::Painter;
use crate::story::{PerformedEvent, PerformedStep, ReplicaChange, StoryEntry};

/// A replica, with what the present step has done to its log.
pub(super) struct Row {
    /// The state, whose `appended` is the whole log.
    pub(super) state: ReplicaChange,
    /// The place of the first entry that the step has added.
    pub(super) first_new: usize,
    /// The entries that the step has deleted, with their places.
    deleted: Vec<(usize, StoryEntry)>,
}

impl Row {
    /// Returns the first entry that the step has deleted at a place, unless that entry is back.
    pub(super) fn deleted_at(&self, place: usize) -> Option<&StoryEntry> {
        let (_, entry) = self.deleted.iter().find(|(at, _)| *at == place)?;
        Some(entry).filter(|&entry| self.state.appended.get(place) != Some(entry))
    }

    fn apply(&mut self, change: &ReplicaChange) {
        self.deleted
            .extend((change.kept..).zip(self.state.appended.drain(change.kept..)));
        self.first_new = self.first_new.min(change.kept);
        change.apply_to(&mut self.state);
    }
}

pub(super) fn apply(rows: &mut [Row], events: &[PerformedEvent]) {
    for change in events.iter().flat_map(|event| &event.changes) {
        rows[usize::from(change.id) - 1].apply(change);
    }
}

impl Painter<'_> {
    /// Calls `draw` for each chosen step, with the replicas before it. `draw` must [apply] all events of the step.
    pub(super) fn each_step(&self, draw: &mut dyn FnMut(usize, &mut [Row])) {
        let row = |state: &ReplicaChange| Row {
            state: state.clone(),
            first_new: 0,
            deleted: Vec::new(),
        };
        let mut rows: Vec<Row> = self.story.opening.iter().map(row).collect();
        let chosen = self.chosen_steps();
        for (position, step) in self.story.steps[..chosen.end].iter().enumerate() {
            for row in &mut rows {
                row.first_new = row.state.length();
                row.deleted.clear();
            }
            if chosen.contains(&position) {
                draw(position, &mut rows);
            } else {
                apply(&mut rows, &step.events);
            }
        }
    }

    /// Returns the place that each column of the logs shows during a step. `None` stands for omitted places.
    pub(super) fn shown_places(&self, step: &PerformedStep, rows: &[Row]) -> Vec<Option<usize>> {
        let first = self.story.first_index.saturating_sub(1);
        let mut lengths: Vec<usize> = rows.iter().map(|row| row.state.length()).collect();
        let mut end = lengths
            .iter()
            .copied()
            .fold(first + self.state.cells, usize::max);
        let mut first_changes = vec![None; rows.len()];
        for change in step.events.iter().flat_map(|event| &event.changes) {
            let row = usize::from(change.id) - 1;
            if change.kept < lengths[row].max(change.length()) {
                first_changes[row].get_or_insert(change.kept);
            }
            lengths[row] = change.length();
            end = end.max(change.length());
        }
        let harmed = step
            .harm()
            .and_then(|harm| usize::try_from(harm.index?).ok());
        let ends = lengths.iter().map(|length| length.saturating_sub(1));
        let wanted = harmed
            .into_iter()
            .chain([end])
            .map(|index| index.saturating_sub(1));
        let wanted: Vec<usize> = wanted
            .chain(first_changes.into_iter().flatten())
            .chain(ends)
            .collect();
        choose(first..end, &wanted, self.state.cells)
    }
}

/// Fills the columns with the wanted places, in their order of importance, and then with their neighbours.
fn choose(all: Range<usize>, wanted: &[usize], columns: usize) -> Vec<Option<usize>> {
    if all.len() <= columns {
        return all.map(Some).collect();
    }
    let with_gaps = |places: &[usize]| {
        let (mut shown, mut next) = (Vec::new(), all.start);
        for &place in places.iter().chain([&all.end]) {
            // An omission takes a column, so a single place is never omitted.
            shown.extend((place > next).then_some((place == next + 1).then_some(next)));
            shown.push(Some(place));
            next = place + 1;
        }
        shown.pop();
        shown
    };
    let around = |distance| {
        wanted
            .iter()
            .flat_map(move |place| [place.saturating_sub(distance), place + distance])
    };
    let mut places = Vec::new();
    for place in (0..columns)
        .flat_map(around)
        .filter(|place| all.contains(place))
    {
        if let Err(at) = places.binary_search(&place) {
            places.insert(at, place);
            match with_gaps(&places) {
                shown if shown.len() == columns => return shown,
                shown if shown.len() > columns => drop(places.remove(at)),
                _ => {}
            }
        }
    }
    with_gaps(&places)
}
