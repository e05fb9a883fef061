//! Chooses the indexes that a step shows, if the logs are too long for the picture.
//!
//! The important indexes come first, and their neighbours fill the remaining slots. With seven slots, 90 entries and
//! a change at index 40, the logs show:
//!
//! ```text
//! …  39  40  41  …  89  90
//! ```
//!
//! A *slot* is the place for one cell, and shows an index or a *gap*, `…`. Indexes count from 1, and slots from 0.
//! The author may hide the entries before `story.first_index`. They get no slot at all.

use std::ops::Range;

use raftarium_sim::property::harm::HarmReport;

use super::logs::TrackedLogs;
use super::{PictureSource, row_of};
use crate::story::PerformedStep;

/// The place of one cell in every log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Slot {
    Index(usize),
    /// Two or more omitted indexes, from this one on.
    Gap {
        first: usize,
    },
}

impl Slot {
    pub(super) fn heading(self) -> String {
        match self {
            Self::Index(index) => index.to_string(),
            Self::Gap { .. } => "…".into(),
        }
    }
}

/// The number of slots that a story's logs need for the author's marks.
#[derive(Clone, Copy, Default)]
pub(crate) struct MarkedSlots {
    /// This many show every marked entry.
    all: usize,
    /// This many show the first and the last entry of each mark.
    ends: usize,
}

impl MarkedSlots {
    /// Counts for logs that reach `last_index`.
    pub(super) fn of(source: &PictureSource, last_index: usize) -> Self {
        let indexes = source.story.first_index..last_index + 1;
        let mut most = Self::default();
        for step in &source.story.steps {
            let ranges: Vec<_> = step.marks.iter().filter_map(|mark| mark.entries).collect();
            if ranges.is_empty() {
                continue;
            }
            let mut marked = Vec::new();
            let mut ends = Vec::new();
            for index in indexes.clone() {
                if ranges
                    .iter()
                    .any(|&(first, last)| first <= index && index <= last)
                {
                    marked.push(index);
                }
                if ranges
                    .iter()
                    .any(|&(first, last)| first == index || index == last)
                {
                    ends.push(index);
                }
            }
            most.all = most.all.max(with_gaps(&indexes, &marked).len());
            most.ends = most.ends.max(with_gaps(&indexes, &ends).len());
        }
        most
    }

    /// Returns the number of slots for which the other parts of a picture give way, if it can have at most `capacity`.
    /// A range such as `entries 1-90` fits in no case, and so needs only its ends.
    pub(crate) fn within(self, capacity: usize) -> usize {
        if self.all <= capacity {
            self.all
        } else {
            self.ends
        }
    }
}

/// Returns the position of the slot that shows an index, or of the gap that stands for it.
/// In `… 39 40 41 …`, index 7 has position 0, and index 40 has position 2.
pub(super) fn slot_of(index: usize, slots: &[Slot]) -> usize {
    let begins_by_index = |slot: &Slot| match *slot {
        Slot::Index(first) | Slot::Gap { first } => first <= index,
    };
    slots.iter().rposition(begins_by_index).unwrap_or(0)
}

/// Counts the leading slots whose entries every replica had committed before a step. The last slot never counts.
pub(super) fn count_settled(source: &PictureSource, step: usize, slots: &[Slot]) -> usize {
    let before = source.timeline.before(source.timeline.steps[step].start);
    let commits = before.replicas.iter().map(|replica| replica.commit);
    let settled = usize::try_from(commits.min().unwrap_or(0)).unwrap_or(0);
    slot_of(settled + 1, slots)
}

/// The changes to one log during a step.
struct LogSummary {
    /// The index at which the step first deletes or appends an entry.
    first_change: Option<usize>,
    greatest_length: usize,
    final_length: usize,
}

/// Fills at most `slot_count` slots for a step. `logs` are the logs before the step.
pub(super) fn of_step(
    source: &PictureSource,
    step: usize,
    logs: &TrackedLogs,
    slot_count: usize,
) -> Vec<Slot> {
    let step = &source.story.steps[step];
    let summaries = summarise(step, logs);
    let longest = summaries
        .iter()
        .map(|log| log.greatest_length)
        .max()
        .unwrap_or(0);
    // While the logs are short, the empty slots have their indexes too.
    let last = longest.max(source.hidden_entries() + slot_count);

    // In order of importance: the ends of the marks, the other marked entries, any entry that breaks a safety
    // property, the last index, each log's first change, and each log's end.
    let mut important = Vec::new();
    for (first_marked, last_marked) in step.marks.iter().filter_map(|mark| mark.entries) {
        important.push(first_marked);
        important.push(last_marked);
    }
    for (first_marked, last_marked) in step.marks.iter().filter_map(|mark| mark.entries) {
        if last_marked - first_marked < slot_count {
            important.extend(first_marked..last_marked);
        }
    }
    important.extend(step.harms().filter_map(harmed_index));
    important.push(last);
    important.extend(summaries.iter().filter_map(|log| log.first_change));
    important.extend(summaries.iter().map(|log| log.final_length));
    choose(source.story.first_index..last + 1, &important, slot_count)
}

/// Returns a summary for each replica. A change truncates the log to `kept` entries, and then adds `appended`.
fn summarise(step: &PerformedStep, logs_before: &TrackedLogs) -> Vec<LogSummary> {
    let mut summaries = Vec::new();
    for row in &logs_before.rows {
        let length = row.replica.log.len();
        summaries.push(LogSummary {
            first_change: None,
            greatest_length: length,
            final_length: length,
        });
    }
    for change in step.events.iter().flat_map(|event| &event.changes) {
        let log = &mut summaries[row_of(change.id)];
        let deletes = change.kept < log.final_length;
        let appends = !change.appended.is_empty();
        if deletes || appends {
            log.first_change.get_or_insert(change.kept + 1);
        }
        log.final_length = change.length();
        log.greatest_length = log.greatest_length.max(change.length());
    }
    summaries
}

/// Takes the important indexes, then those at a distance of 1 from them, and so on, until the slots are full.
fn choose(all: Range<usize>, important: &[usize], slot_count: usize) -> Vec<Slot> {
    if all.len() <= slot_count {
        return all.map(Slot::Index).collect();
    }
    let mut chosen = Vec::new();
    for index in by_distance(important, slot_count) {
        if !all.contains(&index) || chosen.contains(&index) {
            continue;
        }
        let place = chosen.partition_point(|&other| other < index);
        chosen.insert(place, index);
        let needed = with_gaps(&all, &chosen).len();
        if needed == slot_count {
            break;
        }
        // An index that divides a gap costs two slots. A later one may cost only one, and still fit.
        if needed > slot_count {
            chosen.remove(place);
        }
    }
    with_gaps(&all, &chosen)
}

/// Lists the indexes that are nearer than `reach` to an important one, the nearest first. The list has duplicates,
/// and may go beyond the logs.
/// For `[40]` and a reach of 3, it is 40, 40, 39, 41, 38, 42.
fn by_distance(important: &[usize], reach: usize) -> Vec<usize> {
    let mut indexes = Vec::new();
    for distance in 0..reach {
        for &index in important {
            // An empty log ends at index 0, and is best seen at index 1.
            let centre = index.max(1);
            indexes.push(centre.saturating_sub(distance));
            indexes.push(centre + distance);
        }
    }
    indexes
}

/// Returns the slots for some sorted indexes, and for the gaps around them.
fn with_gaps(all: &Range<usize>, chosen: &[usize]) -> Vec<Slot> {
    let mut slots = Vec::new();
    let mut next = all.start;
    for &index in chosen {
        slots.extend(slot_for_omitted(next..index));
        slots.push(Slot::Index(index));
        next = index + 1;
    }
    slots.extend(slot_for_omitted(next..all.end));
    slots
}

fn slot_for_omitted(omitted: Range<usize>) -> Option<Slot> {
    match omitted.len() {
        0 => None,
        // A gap would take as much room as the index itself.
        1 => Some(Slot::Index(omitted.start)),
        _ => Some(Slot::Gap {
            first: omitted.start,
        }),
    }
}

/// Returns the index of the entry that a *harm*, a broken safety property, concerns.
pub(super) fn harmed_index(harm: &HarmReport) -> Option<usize> {
    usize::try_from(harm.index?).ok()
}

#[cfg(test)]
mod tests {
    use super::Slot::{Gap, Index};

    #[test]
    fn neighbours_fill_the_slots_around_the_important_indexes() {
        let slots = super::choose(1..91, &[90, 40], 7);
        assert_eq!(
            slots[..4],
            [Gap { first: 1 }, Index(39), Index(40), Index(41)]
        );
        assert_eq!(slots[4..], [Gap { first: 42 }, Index(89), Index(90)]);
    }
}
