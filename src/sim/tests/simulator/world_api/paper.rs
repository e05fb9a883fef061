//! Tests that a scenario with the default settings has the paper's elections.

use std::collections::BTreeMap;

use raftarium_raft::rng::Pcg32;
use raftarium_raft::{LogIndex, Term};
use raftarium_sim::World;
use raftarium_sim::scenario::Scenario;
use raftarium_sim::view::{MessageKind, ReplicaView, RoleKind};
use serde_json::json;

const STEP_US: u64 = 400_000;
const STEPS: u64 = 12;

/// Returns a handwritten scenario in which replicas miss puts, and return when the leader is gone.
fn random_scenario(seed: u64) -> Scenario {
    let mut rng = Pcg32::fork(seed, "paper", 0);
    let replicas = 3 + rng.below(3);
    let mut actions = Vec::new();
    for at_us in (1..=STEPS).map(|step| step * STEP_US) {
        let put = json!({ "put": { "key": "x", "value": at_us.to_string() } });
        let faults = match rng.below(4) {
            0 | 1 => vec![json!({ "isolate": { "replica": 1 + rng.below(replicas) } })],
            2 => vec![
                json!({ "crash": { "replica": "leader" } }),
                json!({ "heal_all": {} }),
            ],
            _ => vec![json!({ "restart": { "replica": "crashed" } })],
        };
        let all = faults
            .into_iter()
            .chain([json!({ "request": { "operation": put } })]);
        actions.extend(all.map(|action| json!({ "at_us": at_us, "do": action })));
    }
    Scenario::from_json(&json!({ "replicas": replicas, "actions": actions }).to_string()).unwrap()
}

/// Returns the end of a log. A greater end belongs to a log that is more up to date (§5.4.1).
fn log_end(replica: &ReplicaView) -> (Option<Term>, LogIndex) {
    (replica.log.terms.last().copied(), replica.log.last_index)
}

#[test]
fn no_candidate_fetches_entries_or_gets_the_vote_of_a_newer_log() {
    let (mut votes, mut outdated) = (0, 0);
    for seed in 1..=40 {
        let mut world = World::new(random_scenario(seed), seed);
        // The log with which each candidate began its election, by candidate and term.
        let mut candidates = BTreeMap::new();
        let mut before = world.view();
        while world.step_until((STEPS + 1) * STEP_US) {
            let view = world.view();
            for (was, replica) in before.replicas.iter().zip(&view.replicas) {
                let Some(candidate) = replica.voted_for else {
                    continue;
                };
                if (was.term, was.voted_for) == (replica.term, replica.voted_for) {
                    continue;
                }
                if replica.role == RoleKind::Candidate {
                    candidates.insert((candidate, replica.term), log_end(replica));
                    let is_ahead = |other| log_end(other) > log_end(replica);
                    outdated += usize::from(view.replicas.iter().any(is_ahead));
                } else if candidate != replica.id {
                    let asked_with = candidates[&(candidate, replica.term)];
                    assert!(asked_with >= log_end(was), "seed {seed}: {replica:?}");
                    votes += 1;
                }
            }
            let fetches = [MessageKind::FetchedEntries, MessageKind::FetchedSnapshot];
            assert!(
                !world.messages().any(|it| fetches.contains(&it.kind)),
                "seed {seed}"
            );
            before = view;
        }
        assert_eq!(world.candidate_fetches().count(), 0, "seed {seed}");
        assert_eq!(world.violation(), None, "seed {seed}");
    }
    assert!(
        votes > 100 && outdated > 100,
        "{votes} votes, {outdated} outdated candidates"
    );
}
