//! Raft's rules for whole terms, written forwards and without the search's code. The benchmark shares this file.

use raftarium_figures::tables::{Entry, Row, Table};
use raftarium_raft::rng::Pcg32;

pub(crate) type Log = Vec<u32>;

pub(crate) fn winners(logs: &[Log]) -> Vec<usize> {
    let votes = |own: &Log| {
        logs.iter()
            .filter(|log| (log.last(), log.len()) <= (own.last(), own.len()))
            .count()
    };
    (0..logs.len())
        .filter(|&row| 2 * votes(&logs[row]) > logs.len())
        .collect()
}

/// Returns the logs that a follower can have after a term with this leader.
pub(crate) fn outcomes(follower: &[u32], leader: &[u32]) -> Vec<Log> {
    let prefixes = (1..=leader.len()).map(|length| &leader[..length]);
    let lacking = prefixes.filter(|prefix| !follower.starts_with(prefix));
    lacking.chain([follower]).map(<[u32]>::to_vec).collect()
}

pub(crate) fn below(rng: &mut Pcg32, bound: usize) -> usize {
    rng.below(bound.try_into().unwrap()) as usize
}

pub(crate) fn pick<T: Clone>(rng: &mut Pcg32, items: &[T]) -> T {
    items[below(rng, items.len())].clone()
}

/// Plays random terms, and returns the logs and the last leader.
pub(crate) fn random_logs(
    rng: &mut Pcg32,
    replicas: usize,
    terms: u32,
    length_max: usize,
) -> (Vec<Log>, usize) {
    let (mut logs, mut leader) = (vec![Log::new(); replicas], 0);
    let appends_min = below(rng, 2);
    for term in 1..=terms {
        leader = pick(rng, &winners(&logs));
        let length = logs[leader].len() + appends_min + below(rng, 3);
        logs[leader].resize(length.min(length_max), term);
        let percent = pick(rng, &[0, 10, 30, 70]);
        for row in 0..replicas {
            if rng.below(100) < percent {
                logs[row] = pick(rng, &outcomes(&logs[row], &logs[leader]));
            }
        }
    }
    (logs, leader)
}

/// Returns logs that pass every check of single logs and pairs, but ignore the rules of elections.
pub(crate) fn plausible_logs(
    rng: &mut Pcg32,
    replicas: usize,
    terms: u32,
    length_max: usize,
) -> Vec<Log> {
    let mut logs = vec![Log::new(); replicas];
    for term in 1..=terms {
        let mut log = pick(rng, &logs);
        log.truncate(below(rng, 2 * log.len() + 1));
        log.resize((log.len() + below(rng, 4)).min(length_max), term);
        for _ in 0..=below(rng, 2) {
            logs[below(rng, replicas)].clone_from(&log);
        }
    }
    logs
}

pub(crate) fn table_of(logs: &[Log], term: Option<u32>) -> Table {
    let row = |(name, log): (char, &Log)| Row {
        name: name.into(),
        log: Some(
            log.iter()
                .map(|&term| {
                    Some(Entry {
                        term,
                        command: None,
                    })
                })
                .collect(),
        ),
        crashed: false,
        leader: false,
    };
    Table {
        rows: ('a'..).zip(logs).map(row).collect(),
        first_index: 1,
        term,
    }
}
