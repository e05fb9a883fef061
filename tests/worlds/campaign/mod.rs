//! Runs hundreds of random worlds with random faults: see `raftarium::adversary`. A failure names its seed,
//! and `raftarium replay --seed N` reproduces it. To run more worlds:
//!
//! ```text
//! cargo run --release -- swarm --seeds 1..100001
//! ```

use raftarium::adversary::Campaign;
use raftarium::sim::notice::TraceEvent;

use crate::life;
use crate::seeds::{has_few_seeds, seeds};

#[test]
fn random_worlds_keep_the_properties_and_come_to_rest() {
    let mut campaign = Campaign::new();
    for seed in seeds(1..401) {
        campaign.add(seed, &life(seed));
    }
    assert_eq!(campaign.failures, []);
    if has_few_seeds() {
        return;
    }
    let never: Vec<&str> = campaign.never().map(|it| it.statement).collect();
    assert!(never.is_empty(), "it never happened that {never:?}");
}

#[test]
fn in_the_calm_after_a_storm_nothing_is_stuck() {
    let mut calms = 0;
    for seed in 1..=24 {
        let case = life(seed).case;
        let Some(storm) = case.end.rest.as_ref().and_then(|rest| rest.faults) else {
            continue;
        };
        let (mut done, mut told) = (0, Vec::new());
        let replayed = case.replay(|moment| {
            done += usize::from(moment.by_hand);
            let notices = moment.notices.iter().filter(|_| done > storm);
            told.extend(notices.filter_map(|notice| match &notice.what {
                TraceEvent::Stuck { why, .. } => Some(why.clone()),
                _ => None,
            }));
        });
        assert!(replayed.is_ok());
        assert_eq!(told, Vec::<String>::new(), "seed {seed}");
        calms += usize::from(done > storm);
    }
    assert!(calms >= 12, "{calms}");
}
