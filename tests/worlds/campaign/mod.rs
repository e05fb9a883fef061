//! Runs hundreds of random worlds with random faults: see `raftarium_adversary`. These runs lack the fixes that
//! `raftarium replay` has, so repeat the seed of a failure with `SEEDS`. That also runs more worlds:
//!
//! ```text
//! cargo run --release -- swarm --seeds 1..100001
//! ```

use raftarium_adversary::{Campaign, Changes, Goal, simulate};
use raftarium_raft::flaw::Flaw;
use raftarium_sim::notice::TraceEvent;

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

/// `raftarium swarm` does not run these worlds, so repeat a failure with `SEEDS`.
#[test]
fn the_papers_raft_keeps_the_properties_and_comes_to_rest() {
    let mut campaign = Campaign::new();
    for seed in seeds(401..461) {
        let result = simulate(seed, &without_catch_up(None));
        assert!(!result.case.recording.scenario.candidates_catch_up);
        campaign.add(seed, &result);
    }
    assert_eq!(campaign.failures, []);
    if has_few_seeds() {
        return;
    }
    for goal in [Goal::RestOfAll, Goal::RestOfAQuorum, Goal::RestWithIsolated] {
        assert!(campaign.never().all(|it| it != goal.property()), "{goal:?}");
    }
}

/// In this world, an isolated leader without check-quorum would tell a client for ever that it is busy.
#[test]
fn the_papers_raft_need_not_free_a_client_from_an_isolated_leader() {
    assert_eq!(simulate(1_001_161, &without_catch_up(None)).failure, None);
}

#[test]
fn the_campaign_on_the_papers_raft_finds_a_flaw_of_safety_and_one_of_liveness() {
    for (flaw, property) in [
        (Flaw::IgnoresOlderLog, "leader-completeness"),
        (Flaw::NoEntryAtStart, "logs-equal"),
    ] {
        let mut failures =
            (401..461).filter_map(|seed| simulate(seed, &without_catch_up(Some(flaw))).failure);
        assert!(failures.any(|it| it.property == property), "{flaw:?}");
    }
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
        let replayed = raftarium_adversary::replay(&case, |moment| {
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

fn without_catch_up(flaw: Option<Flaw>) -> Changes {
    Changes {
        flaw,
        without_catch_up: true,
        ..Changes::default()
    }
}
