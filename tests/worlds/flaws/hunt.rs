//! The adversary finds each flaw. The first seed that shows it is pinned: the test runs that one
//! and a few before it, which must show nothing.
//!
//! A change of what the adversary draws moves the seeds.

use std::collections::BTreeMap;

use raftarium_adversary::{Changes, Effort, shrink, simulate};
use raftarium_raft::flaw::Flaw;
use raftarium_runs::case::Failure;

use super::pins;
use crate::pins::is_update;

/// Each flaw must be found within this many worlds.
const BUDGET: u64 = 1_000;

/// The flaws that only slow a cluster down. The adversary allows its worlds enough time, so it never finds
/// these, and the table has no seed for them. Their demonstrations show their effects.
const ONLY_SLOW: [Flaw; 4] = [
    Flaw::HeedsRemoved,
    Flaw::LeavesTooEarly,
    Flaw::NewcomersVote,
    Flaw::RefusalResetsTimer,
];

/// The number of seeds before the pinned seed that are also run.
const BEFORE: u64 = 3;

/// Returns the property that a seed's run breaks, and asserts that a replay breaks it at the same event.
fn broken(seed: u64, flaw: Flaw) -> Option<String> {
    let lived = simulate(seed, &breaking(flaw));
    let name = flaw.name();
    let (again, _) = raftarium_adversary::replay(&lived.case, |_| {}).expect("it can be replayed");
    let found = |it: &Failure| (it.property.clone(), it.event);
    let (again, before) = (again.as_ref().map(found), lived.failure.as_ref().map(found));
    assert_eq!(again, before, "{name}, seed {seed}");
    let failure = lived.failure?;
    assert!(
        flaw.caught_by().contains(&&*failure.property),
        "{name} breaks {} with seed {seed}: {}",
        failure.property,
        failure.what
    );
    Some(failure.property)
}

/// Each flaw, the first seed that shows it, and the property that it breaks.
fn pinned() -> impl Iterator<Item = (Flaw, u64, String)> {
    let pins = pins::read().into_iter();
    let hunted = pins.filter(|(flaw, _)| !ONLY_SLOW.contains(flaw));
    hunted.map(|(flaw, pin)| (flaw, pin.seed, pin.found))
}

#[test]
fn the_adversary_finds_every_flaw() {
    if is_update() {
        return update();
    }
    for (flaw, seed, property) in pinned() {
        let name = flaw.name();
        assert!((1..=BUDGET).contains(&seed), "{name} takes {seed} worlds");
        for earlier in seed.saturating_sub(BEFORE).max(1)..seed {
            assert_eq!(broken(earlier, flaw), None, "{name}, seed {earlier}");
        }
        let found = broken(seed, flaw);
        assert_eq!(found, Some(property), "{name}, seed {seed}");
    }
}

/// Even with little effort, shrinking finds a shorter run that breaks the same property.
#[test]
fn what_the_adversary_finds_is_shrunk() {
    let mut shortened = 0;
    for (number, (flaw, seed, property)) in pinned().enumerate() {
        let whole = simulate(seed, &breaking(flaw)).case;
        let effort = Effort {
            // To save time, only every fifth flaw gets enough worlds to try each simplification.
            worlds_max: if number.is_multiple_of(5) { 150 } else { 30 },
            ..Effort::default()
        };
        let shrunk = shrink(&whole, effort, |_, _| {})
            .unwrap_or_else(|fault| panic!("{}: {fault}", flaw.name()));
        let short = shrunk.case;
        let (failure, _) = raftarium_adversary::replay(&short, |_| {}).expect("it can be replayed");
        let broken = failure.map(|failure| failure.property);
        assert_eq!(broken, Some(property), "{}", flaw.name());
        let actions = if shrunk.is_scenario {
            short.recording.scenario.actions.len()
        } else {
            short.recording.interventions.len()
        };
        let before = whole.recording.interventions.len();
        assert!(actions <= before, "{}: {actions}", flaw.name());
        shortened += usize::from(actions < before);
    }
    assert!(2 * shortened > pinned().count(), "{shortened}");
}

/// Hunts all flaws from the first seed on.
fn update() {
    let first = |flaw: Flaw| {
        let found = (1..=BUDGET).find_map(|seed| Some((seed, broken(seed, flaw)?)));
        found.unwrap_or_else(|| panic!("{} is not found", flaw.name()))
    };
    let hunted = Flaw::all().filter(|flaw| !ONLY_SLOW.contains(flaw));
    let now: BTreeMap<Flaw, (u64, String)> = hunted.map(|it| (it, first(it))).collect();
    pins::update(|flaw, pin| {
        if let Some(found) = now.get(&flaw) {
            (pin.seed, pin.found) = found.clone();
        }
    });
}

fn breaking(flaw: Flaw) -> Changes {
    Changes {
        flaw: Some(flaw),
        ..Changes::default()
    }
}
