//! Measures the time for all answers about a table of logs, and counts the tables that stay undecided.
//!
//! ```text
//! cargo bench --bench figure
//! ```

#![expect(clippy::disallowed_types, reason = "a benchmark measures real time")]

#[path = "../tests/authoring/tables/model.rs"]
mod model;

use std::time::Instant;

use raftarium_figures::tables::STEPS_MAX;
use raftarium_raft::rng::Pcg32;

fn main() {
    // Without `--bench`, only check that the benchmark runs.
    let is_bench = std::env::args().any(|argument| argument == "--bench");
    let count = if is_bench { 10_000 } else { 4 };
    for (replicas, length, terms) in [(7, 12, 8), (7, 12, 20), (9, 40, 99)] {
        let (mut times, mut impossible, mut undecided) = (Vec::new(), 0, 0);
        for seed in 0..count {
            // Half of the tables ignore the rules of elections, because a refutation is the most work.
            let rng = &mut Pcg32::new(seed, 0);
            let logs = if seed % 2 == 0 {
                model::random_logs(rng, replicas, terms, length).0
            } else {
                model::plausible_logs(rng, replicas, terms, length)
            };
            let table = model::table_of(&logs, model::pick(rng, &[None, Some(terms)]));
            let began = Instant::now();
            let occurs = table.answers(STEPS_MAX).occurs;
            times.push(began.elapsed());
            impossible += u32::from(occurs == Some(false));
            undecided += u32::from(occurs.is_none());
        }
        times.sort();
        let [median, p99, slowest] =
            [50, 99, 100].map(|percent| times[(times.len() - 1) * percent / 100]);
        println!(
            "{replicas} logs of up to {length} entries, {terms} terms: median {median:.2?}, p99 {p99:.2?}, \
             slowest {slowest:.2?}; of {count} tables, {impossible} cannot occur and {undecided} are not decided"
        );
    }
}
