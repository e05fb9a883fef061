//! The built-in scenarios. Each demonstrates one behaviour, and says what to watch for.
//! `src/sim/tests/simulator/scenarios` checks that the behaviour really occurs with the seed in the file.
//!
//! The scenarios in `shipped/flaws` are the shortest known demonstrations of the
//! [flaws](raftarium_raft::flaw), one for each flaw. `tests/worlds/flaws` checks that they show nothing wrong
//! without the flaw.
//!
//! A link refers to a scenario by name, and must always replay the same run. So when a scenario's world
//! changes, the older edition is kept in `shipped/editions`, as `NAME.DIGEST.json`. An edition that differs only
//! in `candidates_catch_up` is a line of `src/runs/link/digests_with_catch_up.txt` instead.

use std::sync::LazyLock;

use raftarium_raft::flaw::Flaw;

use super::Scenario;

/// A built-in scenario.
#[derive(Clone, Copy, Debug)]
pub struct Shipped {
    /// The scenario's stable name: its file name without the number.
    pub name: &'static str,
    /// The scenario's title.
    pub title: &'static str,
    json: &'static str,
}

/// The files of the folder `shipped`, sorted by the number at the start of each name. This is the suggested
/// order for a newcomer.
static SCENARIOS: &[Shipped] = include!(concat!(env!("OUT_DIR"), "/scenarios.rs"));

/// The files of the folder `shipped/flaws`.
static DEMONSTRATIONS: &[Shipped] = include!(concat!(env!("OUT_DIR"), "/demonstrations.rs"));

/// The files of the folder `shipped/editions`: older versions of scenarios whose worlds have since changed.
static EDITIONS: &[Shipped] = include!(concat!(env!("OUT_DIR"), "/editions.rs"));

const fn file(name: &'static str, title: &'static str, json: &'static str) -> Shipped {
    Shipped { name, title, json }
}

/// Returns the built-in scenarios that have no flaw, in the suggested order for a newcomer.
pub fn shipped() -> &'static [Shipped] {
    SCENARIOS
}

/// Returns one demonstration of each flaw, in the order of the flaws. Each demonstration has the name of its
/// flaw.
///
/// # Panics
/// If a flaw has no demonstration.
pub fn demonstrations() -> &'static [Shipped] {
    static IN_ORDER: LazyLock<Vec<Shipped>> = LazyLock::new(|| {
        let of = |flaw: Flaw| DEMONSTRATIONS.iter().find(|it| it.name == flaw.name());
        let found = Flaw::all().map(|flaw| of(flaw).copied().ok_or(flaw));
        let found: Result<Vec<Shipped>, Flaw> = found.collect();
        found.unwrap_or_else(|flaw| panic!("{} has no demonstration", flaw.name()))
    });
    &IN_ORDER
}

impl Shipped {
    /// Returns the built-in scenario or demonstration with this name, if any.
    pub fn by_name(name: &str) -> Option<Self> {
        let mut all = shipped().iter().chain(demonstrations());
        all.find(|file| file.name == name).copied()
    }

    /// Returns the older editions of the named scenario, each with the digest that identifies it in links.
    #[doc(hidden)]
    pub fn editions(name: &str) -> impl Iterator<Item = (u32, Self)> {
        EDITIONS.iter().filter_map(move |file| {
            let (of, digest) = file.name.split_once('.')?;
            let digest = u32::from_str_radix(digest, 16).ok()?;
            (of == name).then_some((digest, *file))
        })
    }

    /// Returns the JSON text of the scenario's file.
    pub fn json(&self) -> &'static str {
        self.json
    }

    /// Parses and returns the scenario.
    ///
    /// # Panics
    /// Never: a test parses every file.
    pub fn scenario(&self) -> Scenario {
        Scenario::from_json(self.json())
            .unwrap_or_else(|error| panic!("the shipped scenario {}: {error}", self.name))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn all() -> impl Iterator<Item = &'static Shipped> {
        shipped().iter().chain(demonstrations())
    }

    #[test]
    fn every_shipped_scenario_is_valid_and_has_a_narration() {
        for file in all() {
            let scenario = file.scenario();
            assert!(!scenario.title.is_empty(), "{}", file.name);
            assert_eq!(scenario.title, file.title);
            assert!(!scenario.story.is_empty(), "{}", file.name);
            assert!(scenario.seed.is_some(), "{}", file.name);
        }
    }

    #[test]
    fn every_older_edition_is_valid_and_of_something_that_ships() {
        let editions = all().flat_map(|file| {
            let older = Shipped::editions(file.name);
            older.inspect(|(_, edition)| assert_eq!(edition.scenario().title, file.title))
        });
        assert_eq!(editions.count(), EDITIONS.len());
    }

    /// `fast-clock` has other events without the extension, and pages embed it by name.
    #[test]
    fn candidates_catch_up_only_in_one_older_scenario() {
        let extended = all().filter(|file| file.scenario().candidates_catch_up);
        let names: Vec<&str> = extended.map(|file| file.name).collect();
        assert_eq!(names, ["fast-clock"]);
    }

    #[test]
    fn names_and_titles_are_unique() {
        let names: BTreeSet<&str> = all().map(|file| file.name).collect();
        let titles: BTreeSet<&str> = all().map(|file| file.title).collect();
        assert_eq!((names.len(), titles.len()), (all().count(), all().count()));
    }

    #[test]
    fn every_flaw_has_its_demonstration_and_nothing_else_is_flawed() {
        let flaws = demonstrations().iter().map(|file| file.scenario().flaw);
        assert!(flaws.eq(Flaw::all().map(Some)));
        assert_eq!(DEMONSTRATIONS.len(), demonstrations().len());
        for file in shipped() {
            assert_eq!(file.scenario().flaw, None, "{}", file.name);
        }
    }
}
