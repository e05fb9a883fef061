//! The base scenario of a link, called its origin. A link stores only how its scenario differs from that
//! base, which is a shipped scenario or the default one.

use std::sync::LazyLock;

use raftarium_sim::scenario::{self, Scenario, demonstrations, shipped};

use super::usual::Usual;

/// The name and the digest of each shipped scenario. They are precomputed, so that a build that only opens
/// links does not need the code that writes them. `UPDATE_PINS=1 cargo test --lib link` regenerates the
/// file.
pub(in crate::link) const DIGESTS: &str = include_str!("../digests.txt");

/// The names and digests of the older editions that differ from the current ones only in that candidates
/// [catch up](Scenario::candidates_catch_up).
const DIGESTS_WITH_CATCH_UP: &str = include_str!("../digests_with_catch_up.txt");

/// The base scenario of a link. The link stores only the differences from it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::link) struct Origin {
    /// The shipped scenario; `None` for the default scenario.
    pub(in crate::link) shipped: Option<Shipped>,
    scenario: Scenario,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::link) struct Shipped {
    pub(in crate::link) name: String,
    /// The digest of the scenario's contents, which identifies the edition that the link was made from.
    pub(in crate::link) digest: u32,
}

impl Origin {
    pub(in crate::link) fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Returns the origin for a link that is not based on a shipped scenario: the default scenario.
    pub(in crate::link) fn usual() -> Self {
        Self {
            shipped: None,
            scenario: Scenario::usual(),
        }
    }

    /// Returns the current edition of the shipped scenario with this name.
    pub(in crate::link) fn shipped(name: &str) -> Option<Self> {
        let scenario = scenario::Shipped::by_name(name)?.scenario();
        Some(Self {
            shipped: Some(Shipped {
                name: name.to_owned(),
                digest: digest(DIGESTS, name)?,
            }),
            scenario,
        })
    }

    /// Returns the older edition of a shipped scenario that has this digest.
    pub(in crate::link) fn edition(name: &str, digest: u32) -> Option<Self> {
        let mut editions = Self::editions(name);
        editions.find(|it| it.shipped.as_ref().is_some_and(|it| it.digest == digest))
    }

    /// Returns all older editions of the shipped scenario with this name.
    pub(in crate::link) fn editions(name: &str) -> impl Iterator<Item = Self> {
        let files = scenario::Shipped::editions(name).map(move |(digest, file)| Self {
            shipped: Some(Shipped {
                name: name.to_owned(),
                digest,
            }),
            scenario: file.scenario(),
        });
        files.chain(Self::with_catch_up(name))
    }

    /// Returns the older edition that differs from the current one only in that candidates catch up.
    fn with_catch_up(name: &str) -> Option<Self> {
        let mut origin = Self::shipped(name)?;
        origin.shipped.as_mut()?.digest = digest(DIGESTS_WITH_CATCH_UP, name)?;
        origin.scenario.candidates_catch_up = true;
        Some(origin)
    }

    /// True if the scenario differs from this origin at most in its narration, and in its rules, which a link holds
    /// in a field of their own.
    fn is_world_of(&self, scenario: &Scenario) -> bool {
        let with_narration = Scenario {
            rules: scenario.rules.clone(),
            story: scenario.story.clone(),
            ..self.scenario.clone()
        };
        with_narration == *scenario
    }

    /// Chooses the base scenario for a link: the shipped scenario with the same title, or else the default
    /// scenario. An older edition is used if `scenario` differs from it at most in its narration, and otherwise
    /// the newest edition that agrees with `scenario` on whether candidates catch up.
    pub(in crate::link) fn of(scenario: &Scenario) -> Self {
        /// The names and titles of the shipped scenarios, cached so that not every file is parsed for every
        /// link.
        static TITLES: LazyLock<Vec<(&str, String)>> = LazyLock::new(|| {
            let all = shipped().iter().chain(demonstrations());
            all.map(|it| (it.name, it.scenario().title)).collect()
        });
        let found = TITLES.iter().find(|(_, title)| *title == scenario.title);
        found
            .and_then(|(name, _)| {
                let older = Self::editions(name).find(|it| it.is_world_of(scenario));
                older
                    .or_else(|| Self::with_catch_up(name).filter(|_| scenario.candidates_catch_up))
                    .or_else(|| Self::shipped(name))
            })
            .unwrap_or_else(Self::usual)
    }
}

/// Returns the digest that a table lists for this name.
fn digest(table: &str, name: &str) -> Option<u32> {
    let mut lines = table.lines().filter_map(|line| line.split_once(' '));
    let (_, digits) = lines.find(|(known, _)| *known == name)?;
    u32::from_str_radix(digits, 16).ok()
}
