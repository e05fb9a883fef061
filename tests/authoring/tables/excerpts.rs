//! Tables that show only a part of their cluster.

use raftarium_figures::tables::words::sentences;
use raftarium_figures::tables::{Fate, STEPS_MAX};
use raftarium_raft::rng::Pcg32;

use super::model::{pick, random_logs, table_of};
use super::{answers, table};
use crate::seeds::seeds;

#[test]
fn further_replicas_are_offered_only_if_they_help() {
    let text = "x: 1 2 2 / new: 1 3 3, leader";
    let said = sentences(&table(text), &answers(text)).occurs;
    assert_eq!(answers(text).occurs, Some(false));
    assert!(said.ends_with("a cluster of 3: add `y: ?`."), "{said}");
    assert_eq!(answers("a: 1 3 / b: 2 3").further_replicas, [""; 0]);
}

#[test]
fn an_entry_is_safe_if_no_term_is_left_for_an_unknown_rival() {
    let safe =
        |term| answers(&format!("a: 1 2 / b: 1 3, leader / c: ? / term: {term}")).safe_through;
    assert_eq!([safe(3), safe(5)], [Some(1), Some(0)]);
}

#[test]
fn the_answers_about_an_excerpt_agree_with_its_cluster() {
    for seed in seeds(0..500) {
        let rng = &mut Pcg32::new(seed, 5);
        let (size, term) = (pick(rng, &[3, 4, 5]), pick(rng, &[2, 3, 5]));
        let mut table = table_of(&random_logs(rng, size, term, 6).0, Some(term));
        let whole = table.answers(STEPS_MAX).fates.concat();
        table.rows[size - 1].log = None;
        for (fate, truth) in table
            .answers(STEPS_MAX)
            .fates
            .concat()
            .into_iter()
            .zip(whole)
        {
            assert!(fate == truth || fate == Fate::Undecided, "{table}");
        }
        table.rows.truncate(size.div_ceil(2));
        let part = table.answers(STEPS_MAX);
        assert_eq!(
            part.occurs,
            Some(part.further_replicas.is_empty()),
            "{table}"
        );
        assert!(
            table.rows.len() + part.further_replicas.len() <= size,
            "{table}"
        );
    }
}
