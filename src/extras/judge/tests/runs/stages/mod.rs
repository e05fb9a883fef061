//! The stages, over solutions that run in this process.

mod advice;
mod manual;
mod named;
mod planted;
mod replica;

use replica::{Cluster, Design};

use raftarium_judge::engine::lock_step;
use raftarium_judge::engine::shrink::shrink;
use raftarium_judge::evidence::Evidence;
use raftarium_judge::stages::Stage;
use raftarium_judge::stages::Stage::{
    Clients, Disk, Elections, Repair, Replication, Snapshots, Store,
};
use raftarium_judge::{Run, Settings};

/// Returns the design of a solution that is complete up to `stage` and has short timeouts, with these
/// variations and bugs.
fn solution(stage: Stage, traits: &'static str) -> Design {
    Design {
        stage,
        timeout_ms: 300,
        heartbeat_ms: 80,
        traits,
    }
}

/// A correct solution with long timeouts, which batches requests until the next heartbeat, and steps back
/// through a divergent log one entry at a time.
const SLOW: Design = Design {
    stage: Snapshots,
    timeout_ms: 1_000,
    heartbeat_ms: 300,
    traits: "batches one-step",
};
/// A correct solution with the extensions of the thesis.
const CLEVER: Design = Design {
    stage: Snapshots,
    timeout_ms: 150,
    heartbeat_ms: 50,
    traits: "no-op pre-vote forwards read-index",
};

fn judge(settings: &Settings, design: Design) -> Run {
    let mut settings = settings.clone();
    if design.traits.contains("sampled") {
        raftarium_judge::mit::adjust(&mut settings);
    }
    lock_step::run(&settings, &mut Cluster::new(design)).expect("nothing stops it")
}

/// Runs the seeds from 1 to `seeds`, asserts that they all pass, and returns their combined evidence.
#[track_caller]
fn passes(stage: Stage, design: Design, seeds: u64) -> Evidence {
    let mut sum = Evidence::default();
    for seed in 1..=seeds {
        let run = judge(&stage.settings(seed), design);
        assert_eq!(run.failure, None, "{stage:?}, seed {seed}, {design:?}");
        assert_eq!(run.stage, Some(stage));
        sum.add(&run.evidence.expect("it is decided"));
    }
    sum
}

/// True if a text names a subject that only a later stage introduces.
fn is_early(text: &str, stage: Stage) -> bool {
    let subjects = [
        (Replication, " log"),
        (Disk, "kill"),
        (Clients, "a read"),
        (Clients, "session"),
        (Snapshots, "snapshot"),
    ];
    subjects
        .iter()
        .any(|&(first, word)| first > stage && text.contains(word))
}

/// Asserts that a run fails with these words, and that its advice fits the stage.
#[track_caller]
fn fails(stage: Stage, design: Design, seed: u64, words: &str) {
    let failure = judge(&stage.settings(seed), design).failure;
    let failure = failure.unwrap_or_else(|| panic!("{design:?} passes {stage:?}"));
    let advice = format!(
        "{} {}",
        failure.hints().join(" "),
        failure.check().unwrap_or_default()
    );
    assert!(stage == Store || !is_early(&advice, stage), "{advice}");
    let text = format!("{}: {}. {advice}", failure.title, failure.what);
    assert!(text.contains(words), "{design:?}: {text}");
}

#[test]
fn a_solution_passes_its_stage_and_the_one_before_in_short_runs() {
    for (place, own) in Stage::ALL.into_iter().enumerate() {
        passes(
            Stage::ALL[place.saturating_sub(1)],
            solution(own, "no-op"),
            1,
        );
        // This seed has five replicas.
        let mut cluster = Cluster::new(solution(own, "no-op"));
        let run = lock_step::run(&own.settings(3), &mut cluster).expect("nothing stops it");
        assert_eq!((run.failure, run.undecided), (None, false));
        assert!(cluster.inputs <= 2_000, "{own:?}: {}", cluster.inputs);
    }
}

#[test]
fn other_correct_designs_pass_every_stage() {
    for design in [SLOW, CLEVER] {
        for stage in Stage::ALL {
            passes(stage, design, 1);
        }
    }
}

#[test]
fn a_solution_fails_the_next_stage_for_what_that_stage_introduces() {
    fails(Elections, solution(Store, ""), 1, "reports no state");
    fails(
        Replication,
        solution(Elections, ""),
        1,
        "has not reported `commit` and `log`",
    );
    fails(
        Repair,
        solution(Replication, "no-op"),
        1,
        "voted for an older log",
    );
    fails(Disk, solution(Repair, ""), 1, "has saved nothing");
    fails(Clients, solution(Disk, ""), 1, "session");
    fails(Snapshots, solution(Clients, ""), 1, "keeps too long a log");
}

#[test]
fn each_row_of_a_stage_is_checked() {
    let bug = |traits| solution(Snapshots, traits);
    let sleepy = Design {
        heartbeat_ms: 900,
        ..bug("")
    };
    fails(Store, bug("ignores-from"), 1, "error 22");
    fails(Elections, sleepy, 1, "leader");
    fails(Elections, bug("keeps-vote"), 4, "with its old vote");
    fails(
        Replication,
        bug("answers-early"),
        1,
        "answered a write too early",
    );
    fails(Replication, bug("commits-early"), 3, "only 2 of 5 replicas");
    fails(Disk, bug("forgets-vote"), 1, "forgot its vote");
    fails(Clients, bug("local-reads"), 1, "gave an old answer");
    fails(Clients, bug("no-sessions"), 1, "applied twice");
    fails(
        Clients,
        bug("ignores-repeats"),
        1,
        "does not answer a repeated request",
    );
    fails(Snapshots, bug("never-installs"), 1, "send it the snapshot");
    // Only some runs repeat a request that a snapshot already covers.
    let design = bug("snapshot-lacks-sessions");
    let seed = (1..=20).find(|&seed| judge(&Snapshots.settings(seed), design).failure.is_some());
    let seed = seed.expect("one of these runs fails");
    fails(
        Snapshots,
        design,
        seed,
        "Put the sessions into the snapshot",
    );
}

#[test]
fn sampled_reports_are_enough() {
    for stage in [Elections, Repair, Disk, Snapshots] {
        let evidence = passes(stage, solution(Disk, "sampled"), 1);
        assert_eq!(evidence.measures.resent, 0);
    }
    fails(Disk, solution(Repair, "sampled"), 1, "has saved nothing");
}

#[test]
fn costs_distinguish_designs_and_only_measured_ones_are_shown() {
    let costs = |stage, design, seeds| {
        let costs = passes(stage, design, seeds).costs().into_iter();
        costs
            .map(|cost| (cost.name, cost.is_met))
            .collect::<Vec<_>>()
    };
    // Runs one script alone, with the first seed for which it measures the named cost. Returns true if that cost
    // meets or misses its target as `is_met` expects.
    let has = |stage: Stage, design, script, (name, is_met)| {
        let mut costs = (1..=9).flat_map(|seed| {
            let settings = Settings {
                only: Some(vec![script]),
                ..stage.settings(seed)
            };
            judge(&settings, design)
                .evidence
                .expect("it passes")
                .costs()
        });
        costs.find(|cost| cost.name == name).map(|cost| cost.is_met) == Some(is_met)
    };
    assert_eq!(costs(Store, CLEVER, 1), []);
    assert_eq!(costs(Elections, CLEVER, 1), [("time_without_leader", true)]);
    assert_eq!(costs(Elections, SLOW, 1), [("time_without_leader", false)]);
    assert_eq!(
        costs(Replication, CLEVER, 1),
        [("messages_per_commit", true)]
    );
    assert!(has(
        Repair,
        solution(Repair, ""),
        3,
        ("repair_round_trips", true)
    ));
    assert!(has(
        Repair,
        solution(Repair, "one-step"),
        3,
        ("repair_round_trips", false)
    ));
    assert!(has(Clients, CLEVER, 1, ("entries_per_read", true)));
    assert!(has(
        Clients,
        solution(Clients, ""),
        1,
        ("entries_per_read", false)
    ));
}

#[test]
fn a_failing_run_shrinks_to_one_script() {
    let (settings, design) = (Disk.settings(1), solution(Disk, "forgets-vote"));
    let make = |all: &[Settings]| all.iter().map(|settings| judge(settings, design)).collect();
    let small = shrink(&settings, judge(&settings, design), 1, make);
    assert_eq!(small.settings.only.as_ref().map(Vec::len), Some(1));
    assert_eq!(small.run, judge(&small.settings, design));
    assert!(
        small
            .run
            .failure
            .is_some_and(|failure| failure.title.ends_with("forgot its vote"))
    );
}

#[test]
fn group_commit_passes_unless_a_message_leaves_before_the_save() {
    passes(Disk, solution(Disk, "group-commit"), 12);
    passes(Snapshots, solution(Snapshots, "group-commit no-op"), 4);
    fails(
        Disk,
        solution(Disk, "group-commit sends-unsaved"),
        1,
        "came back from a crash",
    );
}

#[test]
fn a_slow_repair_is_waited_for_and_then_undecided_in_every_mode() {
    // Each step back takes a heartbeat, so that a long log takes several times `wait_us`.
    let design = Design {
        timeout_ms: 700,
        heartbeat_ms: 600,
        ..solution(Clients, "no-op one-step beats-only")
    };
    let modes: [fn(u64) -> Settings; 3] = [Settings::new, Settings::strict, |seed| {
        Repair.settings(seed)
    }];
    let mut doubts = Vec::new();
    for (mode, seed) in modes
        .into_iter()
        .flat_map(|mode| [1, 5, 7].map(|seed| (mode, seed)))
    {
        let run = judge(
            &Settings {
                think_us: 20_000,
                ..mode(seed)
            },
            design,
        );
        assert_eq!(run.failure, None, "seed {seed}");
        doubts.extend(run.doubt);
    }
    assert!(doubts.contains(&raftarium_judge::failure::Doubt::SlowRepair));
}

#[test]
fn a_replica_without_a_disk_hears_that_first() {
    let failure = judge(&Settings::strict(1), solution(Clients, "no-op never-saves"))
        .failure
        .unwrap();
    assert_eq!(
        failure.causes[0],
        raftarium_judge::failure::Cause::NothingSaved
    );
}
