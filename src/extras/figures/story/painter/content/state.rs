//! Describes the *state block* of a step: the table that has a row for each replica, with its role, log and store.
//!
//! Paper shows the block [`at_rest`], at the end of the step. A screen shows it [`playing`]: the step's exchanges of
//! messages appear one by one, and the rows change with them. So that block holds each version of a row, with the period
//! in which it is visible. If the second of three exchanges gives B an entry, the rows are:
//!
//! | row | from | until |
//! |---|---|---|
//! | B without the entry | 0 | 2 |
//! | A | 0 | |
//! | B with the entry | 2 | |
//!
//! A *slot* is a cell's position in a drawn log, from 0. `indexes.rs` chooses the index that each slot shows.

use raftarium_sentence::sentence;

use super::indexes::{self, Slot};
use super::logs::TrackedLogs;
use super::marks::{self, ShownMark};
use super::row::StateRow;
use super::timeline::ClusterState;
use super::{PictureSource, network, row_of, voters};

pub(crate) struct StateBlock {
    /// The heading of each slot: an index, or `…`.
    pub indexes: Vec<String>,
    /// The number of leading slots whose entries every replica had committed before the step.
    pub settled_slots: usize,
    /// The slots in which the step has overwritten an entry.
    pub overwritten: Vec<OverwrittenSlot>,
    /// The parts, from back to front.
    pub parts: Vec<TimedPart>,
    /// The author's rings, which appear at the end.
    pub marks: Vec<ShownMark>,
    /// The time at which the step ends: the number of its exchanges, or 0 for a block at rest.
    pub end: usize,
}

pub(crate) struct OverwrittenSlot {
    pub slot: usize,
    /// The heading for its old entries, such as `old 2`.
    pub heading: String,
}

pub(crate) struct TimedPart {
    pub part: StatePart,
    pub period: Period,
}

pub(crate) enum StatePart {
    Replica(StateRow),
    /// The facts that belong to no single row.
    Surroundings {
        /// A few words about the client's waiting requests.
        waiting: Option<String>,
        /// The rows that a split of the network separates from the row above.
        walls: Vec<usize>,
        /// A sentence for each different configuration.
        voters: Vec<String>,
    },
    /// The rows that break a safety property, and the slot of the entry at fault, if there is one.
    Harm {
        rows: Vec<usize>,
        slot: Option<usize>,
    },
}

/// The time during which something is visible. A *time* is the number of the step's exchanges that have appeared.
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

/// Returns the block at the end of a step. It moves `logs` from the start of the step to its end.
pub(crate) fn at_rest(
    source: &PictureSource,
    step: usize,
    logs: &mut TrackedLogs,
    slot_count: usize,
) -> StateBlock {
    logs.begin_step();
    let slots = indexes::of_step(source, step, logs, slot_count);
    logs.apply(&source.story.steps[step].events);
    final_block(source, step, logs, &slots)
}

/// Returns the block with all its versions during a step. It moves `logs` from the start of the step to its end.
pub(crate) fn playing(
    source: &PictureSource,
    step: usize,
    logs: &mut TrackedLogs,
    slot_count: usize,
) -> StateBlock {
    logs.begin_step();
    let slots = indexes::of_step(source, step, logs, slot_count);
    let mut parts = Vec::new();
    let mut now = 0;
    let mut row_changed_at = vec![0; logs.rows.len()];
    let mut harmed_at = 0;

    // Before an exchange is applied, the versions that it ends are saved.
    for column in source.timeline.steps[step].clone() {
        let exchange = &source.timeline.exchanges[column];
        now += 1;
        parts.push(TimedPart {
            part: surroundings(source, source.timeline.before(column)),
            period: Period::between(now - 1, now),
        });
        for (row, log) in logs.rows.iter().enumerate() {
            if exchange.changes().any(|change| row_of(change.id) == row) {
                parts.push(TimedPart {
                    part: StatePart::Replica(StateRow::of(source, step, log, &slots)),
                    period: Period::between(row_changed_at[row], now),
                });
                row_changed_at[row] = now;
            }
        }
        if exchange.has_harm() {
            harmed_at = now;
        }
        logs.apply(exchange.events);
    }

    // Each final version appears with its last change, and remains.
    let block = final_block(source, step, logs, &slots);
    for mut timed in block.parts {
        timed.period.from = match &timed.part {
            StatePart::Replica(replica) => row_changed_at[replica.row],
            StatePart::Surroundings { .. } => now,
            StatePart::Harm { .. } => harmed_at,
        };
        parts.push(timed);
    }
    StateBlock {
        parts,
        end: now,
        ..block
    }
}

/// Describes the end of a step, given the logs at that moment. All parts are visible from the start.
fn final_block(
    source: &PictureSource,
    step: usize,
    logs: &TrackedLogs,
    slots: &[Slot],
) -> StateBlock {
    let mut parts = Vec::new();
    let period = Period::since(0);
    let mut add = |part| parts.push(TimedPart { part, period });
    add(surroundings(source, source.timeline.after_step(step)));
    for log in &logs.rows {
        add(StatePart::Replica(StateRow::of(source, step, log, slots)));
    }
    for harm in source.story.steps[step].harms() {
        let harmed = indexes::harmed_index(harm).map(Slot::Index);
        add(StatePart::Harm {
            rows: harm.replicas.iter().copied().map(row_of).collect(),
            slot: slots.iter().position(|&slot| Some(slot) == harmed),
        });
    }
    StateBlock {
        indexes: slots.iter().map(|slot| slot.heading()).collect(),
        settled_slots: indexes::count_settled(source, step, slots),
        overwritten: overwritten_slots(source, logs, slots),
        parts,
        marks: marks::of_step(source, step, slots),
        end: 0,
    }
}

fn surroundings(source: &PictureSource, cluster: &ClusterState) -> StatePart {
    StatePart::Surroundings {
        waiting: cluster.waiting.map(|text| source.words(text)),
        walls: network::walls(cluster),
        voters: voters::of_cluster(source, cluster),
    }
}

fn overwritten_slots(
    source: &PictureSource,
    logs: &TrackedLogs,
    slots: &[Slot],
) -> Vec<OverwrittenSlot> {
    let indexes = logs.overwritten_indexes();
    let mut overwritten = Vec::new();
    for (slot, &shown) in slots.iter().enumerate() {
        if let Slot::Index(index) = shown
            && indexes.contains(&index)
        {
            let heading = source.words(&sentence!(label_old_entry, index));
            overwritten.push(OverwrittenSlot { slot, heading });
        }
    }
    overwritten
}
