//! What a comparison of two branches has come to.

use raftarium_raft::kv::{Answer, ClientId, Operation};
use raftarium_raft::{LogIndex, ReplicaId};
use serde::Serialize;

use crate::property::violation::Violation;
use crate::replay::moment::Moment;
use crate::replay::tree::BranchId;
use crate::scenario::action::Action;
use crate::view::{Counters, EntryView, ReplicaView};
use crate::world::World;

/// At most this many entries of a log are told.
const ENTRIES_MAX: usize = 48;
/// So many of them come before the first that differs.
const ENTRIES_BEFORE: u64 = 8;
/// At most this many pairs that differ are told of a replica.
const PAIRS_MAX: usize = 64;
/// Two branches at a moment.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Comparison {
    /// The moment before the first event that differs; `None` if as far as both were run they are
    /// the same.
    pub differ_after: Option<Moment>,
    /// What that event was on each.
    pub first: [Option<Action>; 2],
    /// Each of them.
    pub sides: [Side; 2],
    /// Each replica on both.
    pub replicas: Vec<ComparedReplica>,
    /// What clients were told otherwise since they parted, in order; at most 256.
    pub told: Vec<ComparedRequest>,
    /// How many more there are.
    pub more_told: u64,
    /// How many answers were the same.
    pub same: u64,
}

/// A branch in a comparison.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Side {
    /// Which branch.
    pub branch: BranchId,
    /// The moment that was compared; its end, if that comes before.
    pub now: Moment,
    /// The digest of all that happened on it up to then, in 16 hexadecimal digits.
    pub digest: String,
    /// Who leads.
    pub leader: Option<ReplicaId>,
    /// The broken property at which it stopped.
    pub violation: Option<Violation>,
    /// What was counted.
    pub counters: Counters,
}

/// A replica on both sides.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ComparedReplica {
    /// Which replica.
    pub id: ReplicaId,
    /// It on the one side.
    pub a: ReplicaView,
    /// And on the other.
    pub b: ReplicaView,
    /// The first index at which the logs differ, or one ends.
    pub log_differs_at: Option<LogIndex>,
    /// Entries of the log on the one side, from a little before there; at most 48.
    pub log_a: Vec<EntryView>,
    /// And on the other.
    pub log_b: Vec<EntryView>,
    /// The pairs of the store that differ, by key; at most 64.
    pub store: Vec<ComparedPair>,
    /// How many more there are.
    pub store_more: u64,
}

/// What a key holds on both sides.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ComparedPair {
    /// The key.
    pub key: String,
    /// Its value on the one side; `None` if the key is absent there.
    pub a: Option<String>,
    /// And on the other.
    pub b: Option<String>,
}

/// A request of which a client was not told the same on both sides.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ComparedRequest {
    /// The client.
    pub client: ClientId,
    /// The number of the request in its session.
    pub sequence: u64,
    /// What was asked, on the side where it was told first.
    pub operation: Operation,
    /// What it was told on the one side; `None` if the client still waits.
    pub a: Option<ComparedAnswer>,
    /// And on the other.
    pub b: Option<ComparedAnswer>,
}

/// What a client was told.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ComparedAnswer {
    /// The answer; `None` if the client gave up.
    pub answer: Option<Answer>,
    /// When, in microseconds.
    pub at_us: u64,
}

/// A replica on both sides.
pub(super) fn compared(
    a: &World,
    b: &World,
    of_a: ReplicaView,
    of_b: ReplicaView,
) -> ComparedReplica {
    let id = of_a.id;
    let logs = [a, b].map(|world| world.log_of(id));
    let last = |view: &ReplicaView| view.log.last_index;
    let shorter = last(&of_a).min(last(&of_b));
    let from = logs.iter().map(|log| log.first_index()).max();
    let from = from.unwrap_or_default();
    let pairs = logs[0].entries_from(from).zip(logs[1].entries_from(from));
    let mut unlike = pairs.filter(|(one, other)| one != other);
    let differs = unlike.next().map(|(one, _)| one.index);
    let differs = differs.or_else(|| (last(&of_a) != last(&of_b)).then(|| shorter.next()));
    let begin = differs.map_or(shorter.0.saturating_sub(ENTRIES_MAX as u64), |it| {
        it.0.saturating_sub(ENTRIES_BEFORE)
    });
    let [log_a, log_b] = logs.map(|log| {
        let entries = log.entries_from(LogIndex(begin.max(1)));
        entries.take(ENTRIES_MAX).map(EntryView::of).collect()
    });

    let (store, store_more) = unlike_pairs([a, b], id);
    ComparedReplica {
        id,
        a: of_a,
        b: of_b,
        log_differs_at: differs,
        log_a,
        log_b,
        store,
        store_more,
    }
}

/// The first pairs of a replica's store that differ between two worlds, by key, and how many more differ.
fn unlike_pairs(worlds: [&World; 2], id: ReplicaId) -> (Vec<ComparedPair>, u64) {
    let [mut a, mut b] = worlds.map(|world| {
        let volatile = world.server(id).volatile().into_iter();
        volatile.flat_map(|it| it.store.pairs()).peekable()
    });
    // Both stores are sorted by key, so one pass over them finds every difference.
    let merged = std::iter::from_fn(|| {
        let (key, _) = *a.peek().into_iter().chain(b.peek()).min()?;
        let values = [&mut a, &mut b].map(|pairs| Some(pairs.next_if(|it| it.0 == key)?.1));
        Some((key, values))
    });
    let mut unlike = merged.filter(|(_, [a, b])| a != b);
    let first = unlike.by_ref().take(PAIRS_MAX).map(|(key, values)| {
        let (key, [a, b]) = (key.to_owned(), values.map(|it| it.map(str::to_owned)));
        ComparedPair { key, a, b }
    });
    (first.collect(), unlike.count() as u64)
}
