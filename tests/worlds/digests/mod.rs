//! Pins the digests of every shipped scenario at a few moments. They must be the same natively, in Chromium
//! and in Firefox (`tests/wasm` reads the same table), and in later versions, because a link must show the
//! world that it was made for.
//!
//! A sample of the adversary's runs, which have every kind of fault, is pinned too. `decisions` pins what no
//! digest covers.
//!
//! A change to the digests changes what seeds mean. If that is intended:
//!
//! ```text
//! UPDATE_PINS=1 cargo test --test worlds -- digests:: flaws::
//! ```

mod decisions;

use std::fmt::Write as _;

use raftarium_sim::scenario::shipped;
use raftarium_sim::{BEHAVIOUR, World};

use crate::life;
use crate::pins::assert_pinned;

/// Lines of a scenario's name, a moment in microseconds, and the digest then.
const TABLE: &str = include_str!("table.txt");

/// Each line has an adversary seed, the number of events in its run, and the final digest.
const LIVES: &str = include_str!("lives.txt");

/// The table that `tests/worlds/flaws` pins for the flaws' demonstrations. The digest is the last column.
const FLAWS: &str = include_str!("../flaws/pins.md");

/// Before anything much happened, in the middle, and after all timed actions.
const MOMENTS_US: [u64; 3] = [100_000, 1_500_000, 5_000_000];

#[test]
fn worlds_are_what_they_were() {
    let mut table = String::new();
    // New scenarios go to the end, after the lines that `COUNTED` covers.
    let mut files = shipped().to_vec();
    files.sort_by_key(|file| {
        let is_own = |line: &str| line.split(' ').next() == Some(file.name);
        TABLE.lines().position(is_own).unwrap_or(usize::MAX)
    });
    for file in files {
        let scenario = file.scenario();
        let seed = scenario.seed.expect("a shipped scenario has a seed");
        let mut world = World::new(scenario, seed);
        for at_us in MOMENTS_US {
            world.run_until(at_us);
            let digest = world.digest();
            writeln!(table, "{} {at_us} {digest:016x}", file.name).expect("it is a string");
        }
    }
    assert_pinned("tests/worlds/digests/table.txt", &table);
}

#[test]
fn lives_are_what_they_were() {
    let mut table = String::new();
    for seed in 1..=24 {
        let lived = life(seed);
        assert_eq!(lived.failure, None);
        let (events, digest) = (lived.case.end.events, lived.digest);
        writeln!(table, "{seed} {events} {digest:016x}").expect("it is a string");
    }
    assert_pinned("tests/worlds/digests/lives.txt", &table);
}

/// The behaviour number that files and links carry, and the hash of the pins that belong to that number.
const COUNTED: (u32, u64) = (5, 6_719_961_003_566_733_284);

/// The number of lines of `TABLE` in that hash. A further scenario is no new behaviour.
const COUNTED_LINES: usize = 102;

#[test]
fn the_behaviour_is_counted_anew_with_the_pins() {
    let flaws: Vec<&str> = FLAWS
        .lines()
        .filter_map(|it| it.split('|').nth(9))
        .collect();
    let table: String = TABLE.split_inclusive('\n').take(COUNTED_LINES).collect();
    let pins = format!("{table}{LIVES}{flaws:?}");
    let pins = xxhash_rust::xxh64::xxh64(pins.as_bytes(), 0);
    assert_eq!(
        (BEHAVIOUR, pins),
        COUNTED,
        "the pinned digests have moved: if only a scenario or the adversary has changed, put the new hash here; otherwise see \
         \"A fix to the protocol\" in docs/src/recipes.md"
    );
}
