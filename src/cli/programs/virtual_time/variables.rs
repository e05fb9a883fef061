//! Reads the reports about package variables, which groups of goroutines share although processes would not.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The watched variables of a run. Each is described by its name and its line.
#[derive(Default)]
pub(crate) struct Variables {
    /// The variables that may have changed the run because they are shared.
    pub(crate) shared: BTreeSet<String>,
    /// A hash of each variable's value after the program's initialisation.
    initial: BTreeMap<String, String>,
    /// The addresses to which the variables lead, if the race detector is on.
    regions: Vec<(Range<u64>, String)>,
}

impl Variables {
    /// Returns the variables that began another run with another value. Each process would have drawn its own.
    pub(crate) fn differing_from(&self, other: &Self) -> BTreeSet<String> {
        let differs = |name: &&String| self.initial.get(*name) != other.initial.get(*name);
        self.initial.keys().filter(differs).cloned().collect()
    }

    /// Returns the variable that leads to an address.
    pub(crate) fn at(&self, address: u64) -> Option<String> {
        let (_, name) = self
            .regions
            .iter()
            .find(|(region, _)| region.contains(&address))?;
        Some(name.clone())
    }

    pub(super) fn record(&mut self, fields: &[&str]) -> Option<()> {
        match *fields {
            ["initial", name, hash] => _ = self.initial.insert(name.into(), hash.into()),
            ["region", name, start, end] => self
                .regions
                .push((start.parse().ok()?..end.parse().ok()?, name.into())),
            _ => return None,
        }
        Some(())
    }
}
