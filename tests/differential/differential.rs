//! Runs our replicas in one cluster with replicas of another well-known Raft, the `raft` crate, under drops,
//! duplicates, reordering, crashes and cuts. The runs cover elections, replication, conflicts, snapshots,
//! leadership transfers and single-step membership changes, led by either kind. All replicas must apply the
//! same entry at every index. Once the faults end, the cluster must elect a leader and commit, and all
//! replicas must catch up.
//!
//! Any disagreement between the two implementations shows as a refused message, two leaders in a term,
//! different entries at an index, or a cluster that doesn't heal. The intended differences, and how they are
//! bridged, are listed at the top of `theirs`.
//!
//! ```text
//! cargo xtask test wide-protocol
//! ```

#![cfg(not(target_family = "wasm"))]

mod bridge;
mod disk;
mod host;
mod judge;
mod ours;
#[path = "../../src/raft/tests/support/mod.rs"]
mod support;
mod theirs;
mod translate;
mod world;

use std::panic::{AssertUnwindSafe, catch_unwind};

use support::{has_few_seeds, seeds, tally};
use world::World;

/// The events that must occur at least once for each kind of replica, or the test proves nothing.
const SEEN_OF_BOTH: [&str; 16] = [
    "leads",
    "applied under the other kind",
    "truncated for the other kind",
    "restored from the other kind",
    "rolled a membership back",
    "asked for a pre-vote",
    "asked for a vote by transfer",
    "asked for a vote",
    "granted a vote",
    "denied a vote",
    "sent a heartbeat",
    "sent entries",
    "accepted",
    "rejected",
    "told a leader that its term is over",
    "handed over",
];

/// The events that must occur at least once, for either kind of replica.
const SEEN: [&str; 5] = [
    "crash",
    "spoken natively",
    "membership step led by Ours",
    "membership step led by Theirs",
    "Theirs received a chunk",
];

#[test]
fn both_kinds_agree_and_heal() {
    let seen = tally(seeds(0..1_000), |seed| {
        let mut world = World::new(seed);
        let outcome = catch_unwind(AssertUnwindSafe(|| {
            for _ in 0..3 {
                world.hostile(400);
                world.heal();
            }
        }));
        assert!(outcome.is_ok(), "seed {seed}:\n{}", world.describe());
        world.seen
    });
    println!("{seen:#?}");
    if has_few_seeds() {
        return;
    }
    let of_both = SEEN_OF_BOTH
        .iter()
        .flat_map(|what| [format!("Ours {what}"), format!("Theirs {what}")]);
    for what in of_both.chain(SEEN.map(String::from)) {
        assert!(seen.contains_key(&what), "never seen: {what}");
    }
}
