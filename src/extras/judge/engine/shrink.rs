//! Makes a failing run smaller: fewer faults, clients and operations, as long as it still fails in the same
//! way.
//!
//! Nothing is cut out of a recording, since a replica would respond differently to the remainder. Instead the
//! settings are reduced, and the replicas run again. So the result can be repeated with an ordinary command.

use super::faults::plan;
use crate::{Allowed, Run, Settings};

/// The maximum number of smaller settings that are tried.
const ATTEMPTS_MAX: usize = 60;
const SECOND_US: u64 = 1_000_000;

/// The smallest run that was found to fail.
#[derive(Debug)]
pub struct Shrunk {
    /// The settings of the run.
    pub settings: Settings,
    /// A run that failed with these settings.
    pub run: Run,
}

/// Shrinks a failing run. Smaller settings are run `tries` times, and are kept if at least half of these runs
/// fail in the same way as the original.
///
/// `make` performs one run for each of the given settings. It ends the search by returning fewer runs.
pub fn shrink(
    settings: &Settings,
    run: Run,
    tries: usize,
    mut make: impl FnMut(&[Settings]) -> Vec<Run>,
) -> Shrunk {
    let mut best = Shrunk {
        settings: settings.clone(),
        run,
    };
    let mut seen = vec![settings.clone()];
    loop {
        let before = best.settings.clone();
        for smaller in [
            less_time,
            fewer_faults,
            calmer_network,
            fewer_keys,
            fewer_clients,
            fewer_requests,
        ] {
            while let Some(settings) = smaller(&best).into_iter().find(|it| !seen.contains(it)) {
                let runs = make(&vec![settings.clone(); tries]);
                if runs.len() < tries || seen.len() > ATTEMPTS_MAX {
                    return best;
                }
                seen.push(settings.clone());
                let mut failing: Vec<Run> = runs
                    .into_iter()
                    .filter(|it| fails_alike(it, &best.run))
                    .collect();
                if failing.len() * 2 >= tries
                    && let Some(run) = failing.pop()
                {
                    best = Shrunk { settings, run };
                }
            }
        }
        // Make only one pass if each candidate needs several tries. That is the case in real time, where a
        // second pass would take minutes.
        if best.settings == before || tries > 1 {
            return best;
        }
    }
}

/// True if both runs have failed, and [alike](crate::failure::Failure::is_like).
pub fn fails_alike(one: &Run, other: &Run) -> bool {
    let failures = one.failure.as_ref().zip(other.failure.as_ref());
    failures.is_some_and(|(one, other)| one.is_like(other))
}

impl Shrunk {
    /// Returns a copy of the settings with a change applied.
    fn with(&self, change: impl FnOnce(&mut Settings)) -> Settings {
        let mut settings = self.settings.clone();
        change(&mut settings);
        settings
    }
}

/// Proposes settings whose faults end at the failure. The time is rounded up to whole seconds, because the
/// command line accepts no fractions.
fn less_time(best: &Shrunk) -> Vec<Settings> {
    // The length of a stage's run follows from its scripts, so there is no time setting to reduce.
    if best.settings.stage.is_some() {
        return Vec::new();
    }
    let at_us = best.run.failure.as_ref().map_or(0, |it| it.at_us);
    let time_us = at_us.max(1).next_multiple_of(SECOND_US);
    vec![best.with(|it| it.time_us = it.time_us.min(time_us))]
}

/// Proposes settings with fewer faults. The first allows none, apart from delayed and duplicated messages.
/// Then comes each fault alone, starting with the last, which is nearest to the failure. Finally, each fault
/// in turn is left out.
fn fewer_faults(best: &Shrunk) -> Vec<Settings> {
    let numbers: Vec<usize> = plan(&best.settings).iter().map(|it| it.number).collect();
    let allowed = Allowed {
        delay: best.settings.allowed.delay,
        duplicate: best.settings.allowed.duplicate,
        ..Allowed::default()
    };
    let mut smaller = vec![best.with(|it| (it.allowed, it.only) = (allowed, None))];
    if numbers.len() > 1 {
        let without = |one| numbers.iter().filter(|&it| it != one).copied().collect();
        let alone = numbers.iter().rev().map(|&one| vec![one]);
        let choices = alone.chain(numbers.iter().map(without));
        smaller.extend(choices.map(|only| best.with(|it| it.only = Some(only))));
    }
    smaller
}

fn calmer_network(best: &Shrunk) -> Vec<Settings> {
    vec![
        best.with(|it| it.allowed.duplicate = false),
        best.with(|it| it.allowed.delay = false),
    ]
}

fn fewer_keys(best: &Shrunk) -> Vec<Settings> {
    vec![best.with(|it| it.keys = 1)]
}

/// Proposes settings with fewer clients. A count that is no smaller leaves the settings unchanged, and those
/// are not tried again.
fn fewer_clients(best: &Shrunk) -> Vec<Settings> {
    let at_most = |count| best.with(|it| it.clients = it.clients.min(count));
    [1, 2, 3, 5].map(at_most).into()
}

fn fewer_requests(best: &Shrunk) -> Vec<Settings> {
    let resting = |us| best.with(|it| it.think_us = it.think_us.max(us));
    [1_000_000, 600_000, 300_000].map(resting).into()
}
