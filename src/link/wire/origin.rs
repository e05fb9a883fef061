//! What a link's scenario is told by: a shipped one that it differs from, or the usual one.

use std::sync::LazyLock;

use super::usual::Usual;
use crate::sim::scenario::{self, Scenario, demonstrations, shipped};

/// The name of each shipped scenario, and what stands for it. Telling that from the scenario takes
/// whatever writes one into a link, which the core that only opens links does without.
/// `UPDATE_LINKS=1 cargo test --lib link` writes this anew.
pub(in crate::link) const DIGESTS: &str = include_str!("../digests.txt");

/// What the scenario of a link differs from, as little as it may.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::link) struct Origin {
    /// The shipped scenario; `None` for the default scenario.
    pub(in crate::link) shipped: Option<Shipped>,
    scenario: Scenario,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::link) struct Shipped {
    pub(in crate::link) name: String,
    /// What stands for it as it is in the version that writes the link.
    pub(in crate::link) digest: u32,
}

impl Origin {
    pub(in crate::link) fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The scenario that the format knows.
    pub(in crate::link) fn usual() -> Self {
        Self {
            shipped: None,
            scenario: Scenario::usual(),
        }
    }

    /// The shipped scenario of that name, as it is now.
    pub(in crate::link) fn shipped(name: &str) -> Option<Self> {
        let scenario = scenario::Shipped::by_name(name)?.scenario();
        Some(Self {
            shipped: Some(Shipped {
                name: name.to_owned(),
                digest: digest(name)?,
            }),
            scenario,
        })
    }

    /// The shipped scenario of that name as it was before, when this digest stood for it.
    pub(in crate::link) fn edition(name: &str, digest: u32) -> Option<Self> {
        let mut editions = Self::editions(name);
        editions.find(|it| it.shipped.as_ref().is_some_and(|it| it.digest == digest))
    }

    fn editions(name: &str) -> impl Iterator<Item = Self> {
        scenario::Shipped::editions(name).map(move |(digest, file)| Self {
            shipped: Some(Shipped {
                name: name.to_owned(),
                digest,
            }),
            scenario: file.scenario(),
        })
    }

    /// Whether only the words differ, if anything does.
    fn is_world_of(&self, scenario: &Scenario) -> bool {
        let told = Scenario {
            story: scenario.story.clone(),
            ..self.scenario.clone()
        };
        told == *scenario
    }

    /// The shipped scenario that has the title of this one, in the edition that is the same world. If
    /// none is, the link is a little longer than it had to be.
    pub(in crate::link) fn of(scenario: &Scenario) -> Self {
        /// Names and titles, so that not every file is read for every link.
        static TITLES: LazyLock<Vec<(&str, String)>> = LazyLock::new(|| {
            let all = shipped().iter().chain(demonstrations());
            all.map(|it| (it.name, it.scenario().title)).collect()
        });
        let found = TITLES.iter().find(|(_, title)| *title == scenario.title);
        found
            .and_then(|(name, _)| {
                let older = Self::editions(name).find(|it| it.is_world_of(scenario));
                older.or_else(|| Self::shipped(name))
            })
            .unwrap_or_else(Self::usual)
    }
}

/// What stands for the shipped scenario of that name.
fn digest(name: &str) -> Option<u32> {
    let mut lines = DIGESTS.lines().filter_map(|line| line.split_once(' '));
    let (_, digits) = lines.find(|(known, _)| *known == name)?;
    u32::from_str_radix(digits, 16).ok()
}
