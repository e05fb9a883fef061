//! The promises that `cargo xtask promises` does not write into `pins.rs`. This module only has to compile.

#![allow(
    dead_code,
    deprecated,
    unused_imports,
    reason = "this code is never run"
)]

use std::ops::Range;
use std::sync::Arc;

use raftarium::course::Decimal;
use raftarium::raft::{Entry, Followers, Log, LogIndex, Membership, Progress, Replica, ReplicaId};
use raftarium::sim::causality::{CausalGraph, Happening, HappeningId};
use raftarium::sim::property::Property;
use raftarium::sim::scenario::ratio::Ratio;
// This deprecated name is promised, although it is hidden.
use raftarium::sim::view::lease::Voided as _;
use raftarium::sim::view::trace::Notice;
use raftarium::sim::{self, Timeline};

/// These functions stay `const`.
fn constant_functions() {
    const fn call_whole(number: u32) -> Decimal {
        Decimal::whole(number)
    }

    const fn call_of_millionths(millionths: u64) -> Decimal {
        Decimal::of_millionths(millionths)
    }

    const fn call_always(
        name: &'static str,
        statement: &'static str,
        source: &'static str,
    ) -> Property {
        Property::always(name, statement, source)
    }

    const fn call_sometimes(
        name: &'static str,
        statement: &'static str,
        source: &'static str,
    ) -> Property {
        Property::sometimes(name, statement, source)
    }

    const fn call_new(numerator: u32, denominator: u32) -> Ratio {
        Ratio::new(numerator, denominator)
    }
}

/// The documentation of these iterators leaves out their items.
fn items_of_iterators() {
    fn call_range<'s>(
        this: &'s Log,
        indices: &Range<LogIndex>,
    ) -> impl ExactSizeIterator<Item = &'s Entry> {
        Log::range(this, indices)
    }

    fn call_entries_from(this: &Log, index: LogIndex) -> impl ExactSizeIterator<Item = &Entry> {
        Log::entries_from(this, index)
    }

    fn call_iter(this: &Followers) -> impl ExactSizeIterator<Item = (ReplicaId, &Progress)> {
        Followers::iter(this)
    }

    fn call_memberships(
        this: &Replica,
    ) -> impl DoubleEndedIterator<Item = (LogIndex, &Arc<Membership>)> {
        Replica::memberships(this)
    }

    fn call_recent(this: &Timeline, from_us: u64) -> impl DoubleEndedIterator<Item = &Notice> {
        Timeline::recent(this, from_us)
    }

    fn call_graph_iter(
        this: &CausalGraph,
    ) -> impl DoubleEndedIterator<Item = (HappeningId, &Happening)> {
        CausalGraph::iter(this)
    }
}

/// Callers may name the type that is read.
fn explicit_type_arguments() {
    let _ = sim::scenario::from_json::<u8>;
    let _ = sim::scenario::from_json_of_size::<u8>;
}

/// Both paths name the same item. `pins.rs` describes it under only one of them.
fn second_paths() {
    let _: Option<sim::goal::Goal> = None::<sim::Goal>;
    let _: Option<sim::goal::GoalView> = None::<sim::GoalView>;
    let _: Option<sim::property::violation::Lacking> = None::<sim::violation::Lacking>;
    let _: Option<sim::property::violation::Ratchet> = None::<sim::violation::Ratchet>;
    let _: Option<sim::property::violation::Violation> = None::<sim::violation::Violation>;
    let _ = [
        sim::property::violation::disks_fault,
        sim::violation::disks_fault,
    ];
    let _: Option<sim::scenario::action::Action> = None::<sim::action::Action>;
    let _: Option<sim::scenario::action::MessageId> = None::<sim::action::MessageId>;
    let _: Option<sim::scenario::action::Target> = None::<sim::action::Target>;
    let _: Option<sim::scenario::action::UnfinishedWrite> = None::<sim::action::UnfinishedWrite>;
    let _: Option<sim::scenario::ratio::NotARatio> = None::<sim::ratio::NotARatio>;
    let _: Option<sim::scenario::ratio::Ratio> = None::<sim::ratio::Ratio>;
    let _: Option<sim::view::lease::BrokenLease> = None::<sim::lease::BrokenLease>;
    let _: Option<sim::view::trace::Happening> = None::<sim::notice::Happening>;
    let _: Option<sim::view::trace::LossCause> = None::<sim::notice::LossCause>;
    let _: Option<sim::view::trace::Notice> = None::<sim::notice::Notice>;
    let _: Option<sim::view::trace::Stuck> = None::<sim::notice::Stuck>;
    let _: Option<sim::view::trace::TraceEvent> = None::<sim::notice::TraceEvent>;
}
