//! Compares the answers with an enumeration of all states of small clusters.

use std::collections::BTreeSet;

use raftarium_figures::tables::{Fate, STEPS_MAX};

use super::model::{Log, outcomes, table_of, winners};

/// Clusters with their logs sorted, since the order of the replicas does not matter.
type States = BTreeSet<Vec<Log>>;

/// Returns the numbers of replicas, terms and entries to enumerate.
fn sizes() -> Vec<(usize, u32, usize)> {
    if std::env::var_os("ALL_TABLES").is_some() {
        return vec![
            (2, 5, 3),
            (3, 5, 3),
            (3, 7, 2),
            (4, 5, 2),
            (5, 4, 2),
            (5, 6, 1),
            (7, 4, 1),
        ];
    }
    vec![(1, 3, 2), (2, 3, 2), (3, 4, 2), (4, 3, 2), (5, 4, 1)]
}

fn combinations(choices: impl Iterator<Item = Vec<Log>>) -> States {
    choices.fold(States::from([Vec::new()]), |states, logs| {
        let extended = states.iter().flat_map(|state| {
            logs.iter().map(|log| {
                let mut state = state.clone();
                state.insert(state.partition_point(|other| other < log), log.clone());
                state
            })
        });
        extended.collect()
    })
}

/// Returns every state after a term that has a leader, each with the leader's log.
fn after_term(
    states: &States,
    term: u32,
    room: impl Fn(&Log) -> usize,
) -> BTreeSet<(Vec<Log>, Log)> {
    let mut next = BTreeSet::new();
    for logs in states {
        for leader in winners(logs)
            .into_iter()
            .filter(|&row| !logs[..row].contains(&logs[row]))
        {
            for appends in 0..=room(&logs[leader]) {
                let own = [logs[leader].clone(), vec![term; appends]].concat();
                let choices = (0..logs.len())
                    .map(|row| outcomes(if row == leader { &own } else { &logs[row] }, &own));
                next.extend(
                    combinations(choices)
                        .into_iter()
                        .map(|state| (state, own.clone())),
                );
            }
        }
    }
    next
}

fn all_tables(replicas: usize, terms: u32, length: usize) -> States {
    let mut logs = vec![Log::new()];
    for term in 1..=terms {
        let longer = logs.iter().flat_map(|log| {
            (0..=length - log.len()).map(|count| [log.clone(), vec![term; count]].concat())
        });
        logs = longer.collect();
    }
    combinations(std::iter::repeat_n(logs, replicas))
}

#[test]
fn exactly_the_reachable_tables_occur() {
    for (replicas, terms, length) in sizes() {
        let mut reached = States::from([vec![Log::new(); replicas]]);
        for term in 1..=terms {
            // Logs may grow beyond those of the tables, because overwritten entries can matter.
            let led = after_term(&reached, term, |log| length + 1 - log.len());
            reached.extend(led.iter().map(|(logs, _)| logs.clone()));
            let without = |logs: &[Log], row: usize| [&logs[..row], &logs[row + 1..]].concat();
            let partial: States = reached
                .iter()
                .flat_map(|logs| (0..replicas).map(|row| without(logs, row)))
                .collect();
            let followers: States = led
                .iter()
                .map(|(logs, own)| without(logs, logs.binary_search(own).unwrap()))
                .collect();
            let tables = all_tables(replicas, term, length);
            for logs in &tables {
                let mut table = table_of(logs, Some(term));
                let occurs = reached.contains(logs);
                assert_eq!(table.answers(STEPS_MAX).occurs, Some(occurs), "{table}");
                for row in (0..replicas).filter(|_| occurs) {
                    table.rows[row].leader = true;
                    let leads = led.contains(&(logs.clone(), logs[row].clone()));
                    assert_eq!(table.answers(STEPS_MAX).occurs, Some(leads), "{table}");
                    table.rows[row].leader = false;
                }
                table.term = None;
                let ever = table.answers(STEPS_MAX).occurs;
                assert!(ever >= Some(occurs), "{table}");
            }
            for known in all_tables(replicas - 1, term, length) {
                let mut table = table_of(&[vec![Log::new()], known.clone()].concat(), Some(term));
                table.rows[0].log = None;
                assert_eq!(
                    table.answers(STEPS_MAX).occurs,
                    Some(partial.contains(&known)),
                    "{table}"
                );
                table.rows[0].leader = true;
                assert_eq!(
                    table.answers(STEPS_MAX).occurs,
                    Some(followers.contains(&known)),
                    "{table}"
                );
            }
            println!(
                "{replicas} replicas, term {term}, {length} entries: {} tables",
                tables.len()
            );
        }
    }
}

#[test]
fn fates_agree_with_all_futures_of_four_elections() {
    for (replicas, terms, length) in sizes() {
        let tables = all_tables(replicas, terms, length).into_iter();
        let possible: Vec<_> = tables
            .filter(|logs| table_of(logs, None).answers(STEPS_MAX).occurs == Some(true))
            .collect();
        // Each table has thousands of futures, so this takes an even sample.
        let sample = if std::env::var_os("ALL_TABLES").is_some() {
            20
        } else {
            8
        };
        for logs in possible.iter().step_by(possible.len().div_ceil(sample)) {
            let mut future = States::from([logs.clone()]);
            for term in terms + 1..=terms + 3 {
                future = after_term(&future, term, |_| 1)
                    .into_iter()
                    .map(|(logs, _)| logs)
                    .collect();
            }
            let leaders: BTreeSet<&Log> = future
                .iter()
                .flat_map(|logs| winners(logs).into_iter().map(|row| &logs[row]))
                .collect();
            let fate =
                |entry: &[u32]| match leaders.iter().filter(|log| log.starts_with(entry)).count() {
                    0 => Fate::NeverCommitted,
                    holders if holders == leaders.len() => Fate::Safe,
                    _ => Fate::MayBeLost,
                };
            let expected: Vec<Vec<Fate>> = logs
                .iter()
                .map(|log| (1..=log.len()).map(|length| fate(&log[..length])).collect())
                .collect();
            assert_eq!(
                table_of(logs, None).answers(STEPS_MAX).fates,
                expected,
                "{logs:?}"
            );
        }
    }
}
