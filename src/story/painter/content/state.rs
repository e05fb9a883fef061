//! Describes the block of roles, logs and stores in which the *lifelines*, the replicas' lines through time, end.
//!
//! On a screen, the block changes while the step plays, so it holds each version of a row with its period. If the
//! second of three columns changes B, then B's old row is visible from 0 until 2, and its new row from 2 on.
//!
//! A *column* is one exchange of messages. A *slot* is the place of one cell in every log: an index or, if the logs are too
//! long, a gap that stands for several. A *harm* is a broken safety property.

use raftarium_sentence::sentence;

use super::indexes::{self, Slot};
use super::logs::{TrackedLog, TrackedLogs};
use super::replica::{self, RoleLabel, StoreLabel, VotersLabel};
use super::timeline::ClusterState;
use super::{PictureSource, network, row_of};
use crate::sim::property::harm::HarmReport;
use crate::story::StoryEntry;
use crate::svg::log::CellStyle;

/// The roles, logs and stores of one step.
pub(crate) struct StateBlock {
    /// The heading of each slot of the logs: an index, or `…`.
    pub indexes: Vec<String>,
    /// The parts, from back to front.
    pub parts: Vec<TimedPart>,
}

pub(crate) struct TimedPart {
    pub part: StatePart,
    pub period: Period,
}

/// The time during which something is visible, counted in the columns of its step that have played.
#[derive(Clone, Copy)]
pub(crate) struct Period {
    pub from: usize,
    /// The end, or `None` for something that remains.
    pub until: Option<usize>,
}

impl Period {
    pub(crate) fn since(from: usize) -> Self {
        Self { from, until: None }
    }

    fn between(from: usize, until: usize) -> Self {
        Self {
            from,
            until: Some(until),
        }
    }
}

pub(crate) enum StatePart {
    /// The words about waiting requests, and the rows that have the wall of a split above them.
    Surroundings {
        waiting: Option<String>,
        walls: Vec<usize>,
    },
    Replica(StateRow),
    /// A frame in each of these rows: around the harmed entry's slot, or else around the role.
    Harm {
        rows: Vec<usize>,
        slot: Option<usize>,
    },
}

/// One version of a replica.
pub(crate) struct StateRow {
    pub row: usize,
    pub role: RoleLabel,
    /// The label of the term, such as `term 2`.
    pub term: String,
    pub voters: Option<VotersLabel>,
    /// The contents of each slot.
    pub cells: Vec<LogCell>,
    pub store: Option<StoreLabel>,
}

pub(crate) enum LogCell {
    /// The log ends before this slot.
    Empty,
    /// The log has entries here, for which there is no room.
    Omitted,
    Entry(ShownEntry),
}

pub(crate) struct ShownEntry {
    pub term: u64,
    pub command: String,
    pub style: CellStyle,
    /// True if this step has added the entry.
    pub is_new: bool,
    /// The command, or else the term, of the entry that it has replaced in this step.
    pub replaced: Option<String>,
}

/// Returns the block at the end of a step. It moves `logs` from the start of the step to its end.
pub(crate) fn at_rest(
    source: &PictureSource,
    step: usize,
    logs: &mut TrackedLogs,
    slot_count: usize,
) -> StateBlock {
    logs.begin_step();
    let builder = BlockBuilder::new(source, step, logs, slot_count);
    logs.apply(&source.story.steps[step].events);
    builder.finish(logs)
}

/// Returns the block with all its versions during a step. It moves `logs` from the start of the step to its end.
pub(crate) fn playing(
    source: &PictureSource,
    step: usize,
    logs: &mut TrackedLogs,
    slot_count: usize,
) -> StateBlock {
    logs.begin_step();
    let mut builder = BlockBuilder::new(source, step, logs, slot_count);
    for column in source.timeline.steps[step].clone() {
        builder.play_column(column, logs);
        logs.apply(source.timeline.exchanges[column].events);
    }
    builder.finish(logs)
}

/// Collects the versions of a block's parts. A version is added when it ends, because only then is its period known.
struct BlockBuilder<'a> {
    source: &'a PictureSource<'a>,
    step: usize,
    slots: Vec<Slot>,
    parts: Vec<TimedPart>,
    /// The time, which is the number of columns that have played.
    now: usize,
    /// The time at which the present version of each row appeared.
    row_since: Vec<usize>,
    /// The time at which a safety property was last broken. The frames of all the step's harms appear then.
    harm_since: usize,
}

impl<'a> BlockBuilder<'a> {
    fn new(
        source: &'a PictureSource<'a>,
        step: usize,
        logs: &TrackedLogs,
        slot_count: usize,
    ) -> Self {
        Self {
            source,
            step,
            slots: indexes::of_step(source, step, logs, slot_count),
            parts: Vec::new(),
            now: 0,
            row_since: vec![0; logs.rows.len()],
            harm_since: 0,
        }
    }

    /// Adds the versions that this column ends: the rows that it changes, and the surroundings even if they stay the same.
    fn play_column(&mut self, column: usize, logs_before: &TrackedLogs) {
        let source = self.source;
        let exchange = &source.timeline.exchanges[column];
        let end = self.now + 1;
        let part = surroundings(source, source.timeline.before(column));
        self.add(part, Period::between(self.now, end));
        for (row, log) in logs_before.rows.iter().enumerate() {
            if exchange.changes().any(|change| row_of(change.id) == row) {
                let part = replica_row(source, self.step, log, &self.slots);
                self.add(part, Period::between(self.row_since[row], end));
                self.row_since[row] = end;
            }
        }
        if exchange.has_harm() {
            self.harm_since = end;
        }
        self.now = end;
    }

    /// Adds the last versions, which remain.
    fn finish(mut self, logs_after: &TrackedLogs) -> StateBlock {
        let source = self.source;
        let part = surroundings(source, source.timeline.after_step(self.step));
        self.add(part, Period::since(self.now));
        for (row, log) in logs_after.rows.iter().enumerate() {
            let part = replica_row(source, self.step, log, &self.slots);
            self.add(part, Period::since(self.row_since[row]));
        }
        for harm in source.story.steps[self.step].harms() {
            let part = harm_frames(harm, &self.slots);
            self.add(part, Period::since(self.harm_since));
        }
        StateBlock {
            indexes: self.slots.into_iter().map(heading).collect(),
            parts: self.parts,
        }
    }

    fn add(&mut self, part: StatePart, period: Period) {
        self.parts.push(TimedPart { part, period });
    }
}

fn heading(slot: Slot) -> String {
    match slot {
        Slot::Index(index) => index.to_string(),
        Slot::Gap { .. } => "…".into(),
    }
}

fn surroundings(source: &PictureSource, state: &ClusterState) -> StatePart {
    StatePart::Surroundings {
        waiting: state.waiting.map(|text| source.words(text)),
        walls: network::walls(state),
    }
}

fn harm_frames(harm: &HarmReport, slots: &[Slot]) -> StatePart {
    let harmed = indexes::harmed_index(harm).map(Slot::Index);
    StatePart::Harm {
        rows: harm.replicas.iter().copied().map(row_of).collect(),
        slot: slots.iter().position(|&slot| Some(slot) == harmed),
    }
}

fn replica_row(source: &PictureSource, step: usize, log: &TrackedLog, slots: &[Slot]) -> StatePart {
    let replica = &log.replica.latest;
    let hides_commits = source.hides_commits(step);
    let cells = slots.iter().map(|&slot| match slot {
        Slot::Index(index) => cell(source, log, index, hides_commits),
        Slot::Gap { first } if first <= replica.length() => LogCell::Omitted,
        Slot::Gap { .. } => LogCell::Empty,
    });
    StatePart::Replica(StateRow {
        row: row_of(replica.id),
        role: RoleLabel::of(source, replica),
        term: source.words(&sentence!(label_term, term = replica.term)),
        voters: VotersLabel::of(source, replica),
        cells: cells.collect(),
        store: if hides_commits {
            None
        } else {
            StoreLabel::of(replica)
        },
    })
}

fn cell(source: &PictureSource, log: &TrackedLog, index: usize, hides_commits: bool) -> LogCell {
    match (log.entry(index), log.deleted_entry(index)) {
        (Some(entry), deleted) => LogCell::Entry(ShownEntry {
            term: entry.term,
            command: replica::command(source, entry),
            style: style(log, index as u64, hides_commits),
            is_new: log.is_new(index),
            replaced: deleted.map(|old| command_or_term(source, old)),
        }),
        // A deleted entry that no other has replaced keeps its slot for this step.
        (None, Some(deleted)) => LogCell::Entry(ShownEntry {
            term: deleted.term,
            command: replica::command(source, deleted),
            style: CellStyle::StruckOut,
            is_new: false,
            replaced: None,
        }),
        (None, None) => LogCell::Empty,
    }
}

/// Returns the look of an entry. While a question hides the commits, committed and uncommitted entries are both pale.
fn style(log: &TrackedLog, index: u64, hides_commits: bool) -> CellStyle {
    if index <= log.replica.latest.snapshot {
        CellStyle::Snapshot
    } else if hides_commits {
        CellStyle::Pale
    } else if index <= log.replica.latest.commit {
        CellStyle::Solid
    } else {
        CellStyle::Dashed
    }
}

/// Names a replaced entry. The name is drawn under the new entry's cell, where only one line fits.
fn command_or_term(source: &PictureSource, entry: &StoryEntry) -> String {
    let command = replica::command(source, entry);
    if command.is_empty() {
        entry.term.to_string()
    } else {
        command
    }
}
