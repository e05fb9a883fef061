//! Takes tables from random runs of the real simulator, which knows nothing of the search's model.

use raftarium_figures::tables::{Fate, STEPS_MAX};
use raftarium_raft::ReplicaId;
use raftarium_raft::flaw::Flaw;
use raftarium_raft::rng::Pcg32;
use raftarium_sim::World;
use raftarium_sim::action::{Action, Target};
use raftarium_sim::scenario::Scenario;
use raftarium_sim::view::{Endpoint, RoleKind};

use super::model::{Log, below, pick, table_of};
use crate::logs_of;
use crate::seeds::{has_few_seeds, seeds};

fn random_world(rng: &mut Pcg32, seed: u64) -> World {
    let mut scenario = Scenario {
        replicas: pick(rng, &[3, 4, 5, 5, 7]),
        flaw: pick(rng, &[None, Some(Flaw::NoEntryAtStart)]),
        ..Scenario::default()
    };
    scenario.batch.entries_max = pick(rng, &[1, 1, 64]);
    scenario.protocol.window_messages = 1;
    scenario.workload.operations_per_second = 8;
    World::new(scenario, seed)
}

fn random_action(rng: &mut Pcg32, world: &World) -> Action {
    let all: Vec<ReplicaId> = world.scenario().all_replicas().collect();
    match below(rng, 9) {
        0 => Action::crash(Target::Leader),
        1 => Action::Isolate {
            replica: Target::Leader,
        },
        2 | 3 => Action::Restart {
            replica: Target::Crashed,
        },
        4 => Action::Partition {
            groups: vec![
                all.iter()
                    .filter(|_| rng.below(2) == 0)
                    .map(|&id| id.into())
                    .collect(),
            ],
        },
        5 => Action::HealAll {},
        _ => Action::TimeOut {
            replica: pick(rng, &all).into(),
        },
    }
}

/// True if the assumptions about the future hold.
fn is_quiet(world: &World, term: u64) -> bool {
    let is_replica = |end| matches!(end, Endpoint::Replica(_));
    !world
        .messages()
        .any(|message| is_replica(message.from) && is_replica(message.to))
        && world
            .view()
            .replicas
            .iter()
            .all(|it| !it.writing && (it.role != RoleKind::Leader || it.term.0 == term))
}

#[test]
fn real_tables_occur_and_their_fates_come_true() {
    let (mut safe_count, mut doomed_count) = (0, 0);
    for seed in seeds(0..20) {
        let rng = &mut Pcg32::new(seed, 2);
        let mut world = random_world(rng, seed);
        let (mut safe, mut doomed) = (Log::new(), std::collections::BTreeSet::new());
        for _ in 0..200 {
            // An action that does not suit the moment is refused, and changes nothing.
            world.apply(random_action(rng, &world)).ok();
            world.run_until(world.now_us() + rng.between(1_000, 60_000));
            assert_eq!(world.violation(), None);
            let (logs, view) = (logs_of(&world), world.view());
            let term = view.replicas.iter().map(|it| it.term.0).max().unwrap();
            let mut table = table_of(&logs, Some(term.try_into().unwrap()));
            for (row, replica) in view.replicas.iter().enumerate() {
                if replica.role == RoleKind::Leader && replica.term.0 == term {
                    table.rows[row].leader = true;
                    assert!(logs[row].starts_with(&safe), "seed {seed}");
                    assert!(
                        !doomed
                            .iter()
                            .any(|entry: &Log| logs[row].starts_with(entry)),
                        "seed {seed}"
                    );
                }
            }
            let answers = table.answers(STEPS_MAX);
            assert_eq!(answers.occurs, Some(true), "seed {seed}\n{table}");
            assert!(logs.iter().any(|log| log.starts_with(&safe)), "seed {seed}");
            let committed = view.replicas.iter().map(|it| it.commit_index.0).max();
            assert!(
                answers.safe_through.map(|index| index as u64) >= committed,
                "seed {seed}"
            );
            if is_quiet(&world, term) {
                for (log, fates) in logs.iter().zip(&answers.fates) {
                    let length = fates.partition_point(|&fate| fate == Fate::Safe);
                    if length > safe.len() {
                        assert!(log.starts_with(&safe), "seed {seed}");
                        safe = log[..length].to_vec();
                    }
                    let first = fates.iter().position(|&fate| fate == Fate::NeverCommitted);
                    doomed.extend(first.map(|column| log[..=column].to_vec()));
                }
            }
        }
        safe_count += safe.len();
        doomed_count += doomed.len();
    }
    assert!(
        has_few_seeds() || (safe_count > 0 && doomed_count > 0),
        "the runs are too tame"
    );
}
