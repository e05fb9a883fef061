//! Makes a failing run smaller: fewer faults, clients and operations, as long as it still fails in the same way.
//!
//! Nothing is cut out of a recording, since a replica would answer differently to what is left. The settings are made
//! smaller, and the replicas run again. So what comes out is a command like any other.

use super::maelstrom::plan;
use super::{Allowed, Run, Settings};

/// So many smaller settings are tried at most.
const ATTEMPTS_MAX: usize = 60;
const SECOND_US: u64 = 1_000_000;

/// The smallest run that was found to fail.
#[derive(Debug)]
pub struct Shrunk {
    /// Its settings.
    pub settings: Settings,
    /// A run with them that failed.
    pub run: Run,
}

/// Shrinks a failing run. Smaller settings are run `tries` times, and are kept if half of these runs fail.
///
/// `make` makes a run for each of the settings, or fewer if the search is to end.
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
        // Runs that have to be repeated are those in real time, where a second round takes minutes.
        if best.settings == before || tries > 1 {
            return best;
        }
    }
}

/// Whether two runs have the same kind of failure, and have broken the same rule if it is one of Raft's.
pub fn fails_alike(one: &Run, other: &Run) -> bool {
    let failures = one.failure.as_ref().zip(other.failure.as_ref());
    failures.is_some_and(|(a, b)| {
        a.kind == b.kind && (a.kind == "linearizability" || a.check == b.check)
    })
}

fn less_time(Shrunk { settings, run }: &Shrunk) -> Vec<Settings> {
    let at_us = run.failure.as_ref().map_or(0, |it| it.at_us);
    let time_us = at_us
        .max(1)
        .next_multiple_of(SECOND_US)
        .min(settings.time_us);
    vec![Settings {
        time_us,
        ..settings.clone()
    }]
}

/// None at all; then one alone, the last first since it is nearest to the failure; then all but one.
fn fewer_faults(Shrunk { settings, .. }: &Shrunk) -> Vec<Settings> {
    let numbers: Vec<usize> = plan(settings).iter().map(|it| it.number).collect();
    let Allowed {
        delay, duplicate, ..
    } = settings.allowed;
    let allowed = Allowed {
        delay,
        duplicate,
        ..Allowed::default()
    };
    let mut smaller = vec![Settings {
        allowed,
        only: None,
        ..settings.clone()
    }];
    if numbers.len() > 1 {
        let alone = numbers.iter().rev().map(|&one| vec![one]);
        let without = numbers
            .iter()
            .map(|one| numbers.iter().copied().filter(|it| it != one).collect());
        smaller.extend(alone.chain(without).map(|only| Settings {
            only: Some(only),
            ..settings.clone()
        }));
    }
    smaller
}

fn calmer_network(Shrunk { settings, .. }: &Shrunk) -> Vec<Settings> {
    let calmer = [
        Allowed {
            duplicate: false,
            ..settings.allowed
        },
        Allowed {
            delay: false,
            ..settings.allowed
        },
    ];
    calmer
        .map(|allowed| Settings {
            allowed,
            ..settings.clone()
        })
        .into()
}

fn fewer_keys(Shrunk { settings, .. }: &Shrunk) -> Vec<Settings> {
    vec![Settings {
        keys: 1,
        ..settings.clone()
    }]
}

fn fewer_clients(Shrunk { settings, .. }: &Shrunk) -> Vec<Settings> {
    let counts = [1, 2, 3, 5].into_iter().filter(|&it| it < settings.clients);
    counts
        .map(|clients| Settings {
            clients,
            ..settings.clone()
        })
        .collect()
}

fn fewer_requests(Shrunk { settings, .. }: &Shrunk) -> Vec<Settings> {
    let rests = [1_000_000, 600_000, 300_000]
        .into_iter()
        .filter(|&it| it > settings.think_us);
    rests
        .map(|think_us| Settings {
            think_us,
            ..settings.clone()
        })
        .collect()
}
