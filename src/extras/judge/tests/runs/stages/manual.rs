//! The manual mode, over solutions that run in this process.

use raftarium_judge::engine::manual::{Action, Field, Offence, Play, Replay, TimedAction, replay};
use raftarium_judge::run::{Lost, Outcome};
use raftarium_judge::stages::Stage;
use raftarium_judge::stages::named::Test;
use raftarium_raft::rng::Pcg32;

use super::{Cluster, judge, solution};

const SECOND_US: u64 = 1_000_000;

/// Plays in a stage with the solution of `solved`.
fn played(stage: Stage, solved: Stage, actions: &[(u64, Action)], until_us: u64) -> Replay {
    let actions = actions
        .iter()
        .cloned()
        .map(|(at_us, action)| TimedAction { at_us, action })
        .collect();
    let play = Play {
        from_us: 0,
        actions,
        until_us,
    };
    replay(
        &stage.settings(1),
        Some(&play),
        &mut Cluster::new(solution(solved, "")),
    )
}

#[test]
fn a_replay_without_actions_is_the_ordinary_run() {
    let design = solution(Stage::Disk, "");
    for settings in [Stage::Disk.settings(2), Stage::Disk.tests()[0].settings()] {
        let replayed = replay(&settings, None, &mut Cluster::new(design));
        assert_eq!(replayed.run, judge(&settings, design));
        assert!(
            replayed
                .inputs_us
                .is_sorted_by(|earlier, later| earlier < later)
        );
    }
}

#[test]
fn nothing_happens_unasked_and_nothing_has_a_deadline() {
    let crashes = [0, 1].map(|node| (1_000, Action::Crash { node }));
    let run = played(Stage::Disk, Stage::Disk, &crashes, 60 * SECOND_US).run;
    assert_eq!(
        (run.faults.len(), run.operations.len(), run.reigns().len()),
        (2, 0, 0)
    );
    assert_eq!(run.faults[0].from_us, 1_000);
    assert_eq!((run.failure, run.end_us), (None, 60 * SECOND_US));
}

#[test]
fn an_action_changes_only_what_follows_it() {
    let play = |actions: &[_]| played(Stage::Clients, Stage::Clients, actions, 4 * SECOND_US);
    let calm = play(&[]).run;
    let node = calm.reigns()[0].state.node;
    let peers: Vec<_> = (0..3).filter(|&peer| peer != node).collect();
    let run = play(&[
        (
            SECOND_US,
            Action::Write {
                node,
                key: 0,
                value: 7,
            },
        ),
        (1_500_000, Action::Read { node, key: 0 }),
        (2 * SECOND_US, Action::Cut { node, peers }),
        (
            2 * SECOND_US,
            Action::Write {
                node,
                key: 0,
                value: 8,
            },
        ),
    ])
    .run;
    assert!(run.states.starts_with(&calm.states));
    assert_eq!(
        (&*run.operations[1].answer, run.operations[2].outcome),
        ("7", Outcome::Info)
    );
    assert_ne!(run.reigns()[1].state.node, node);

    let place = calm
        .messages
        .iter()
        .position(|it| it.from.max(it.to) < 3)
        .unwrap();
    let message = &calm.messages[place];
    let (from, to, sent_us) = (message.from, message.to, message.sent_us);
    let drop = (
        sent_us,
        Action::Drop {
            from,
            to,
            name: message.kind.clone(),
            sent_us,
        },
    );
    let twice = play(&[drop.clone(), drop]);
    assert_eq!(twice.run.messages[place].lost, Some(Lost::Dropped));
    assert_eq!((twice.removed, twice.missed), (vec![(place, sent_us)], 1));
}

#[test]
fn a_follower_that_is_made_to_time_out_leads_the_next_term() {
    let play = |actions: &[_]| played(Stage::Disk, Stage::Disk, actions, 4 * SECOND_US);
    let node = (play(&[]).run.reigns()[0].state.node + 1) % 3;
    let Replay { run, missed, .. } = play(&[(2 * SECOND_US, Action::TimeOut { node })]);
    let reigns = run.reigns();
    assert_eq!((missed, reigns.len(), reigns[1].state.node), (0, 2, node));
    assert!(reigns[1].state.at_us < 2 * SECOND_US + 50_000);

    let paused = [Action::Pause { node }, Action::TimeOut { node }];
    assert_eq!(play(&paused.map(|action| (SECOND_US, action))).missed, 1);
}

#[test]
fn a_compare_and_set_changes_a_key_of_the_users_choice() {
    let (node, key) = (0, 42);
    let actions = [
        (
            100_000,
            Action::Write {
                node,
                key,
                value: 7,
            },
        ),
        (
            200_000,
            Action::Cas {
                node,
                key,
                from: 7,
                to: 8,
            },
        ),
        (
            300_000,
            Action::Cas {
                node,
                key,
                from: 7,
                to: 9,
            },
        ),
        (400_000, Action::Read { node, key }),
    ];
    let run = played(Stage::Store, Stage::Store, &actions, SECOND_US).run;
    assert_eq!(&*run.operations[3].answer, "8");
    assert_eq!(run.failure, None);
}

#[test]
fn a_restart_needs_the_disk_only_from_its_stage_on() {
    let actions = [
        (SECOND_US, Action::Crash { node: 0 }),
        (2 * SECOND_US, Action::Restart { node: 0 }),
    ];
    let blame = |stage| played(stage, Stage::Repair, &actions, 3 * SECOND_US).blame;
    assert_eq!(blame(Stage::Repair), None);
    let blame = blame(Stage::Disk).unwrap();
    assert_eq!(
        (blame.offence, blame.node, blame.field),
        (Offence::Forgot, Some(0), Some(Field::Term))
    );
}

#[test]
fn no_actions_fail_a_correct_solution_wherever_the_user_takes_over() {
    let seeds = Stage::ALL
        .into_iter()
        .flat_map(|stage| (1..=6).map(move |seed| stage.settings(seed)));
    for (number, settings) in (0..).zip(Test::all().map(Test::settings).chain(seeds)) {
        let mut rng = Pcg32::fork(number, "test", 0);
        let from_us = rng.between(0, 3 * SECOND_US);
        let mut at_us = from_us;
        let action = |value: i64| {
            // Some of these replicas do not exist.
            let (node, peers) = (rng.below(4) as usize, vec![rng.below(4) as usize]);
            at_us += rng.between(0, 3) * rng.between(0, 100_000);
            let action = match rng.below(12) {
                0 => Action::Crash { node },
                1 | 2 => Action::Restart { node },
                3 => Action::Cut { node, peers },
                4 => Action::Heal { node, peers },
                5 => Action::Read { node, key: 0 },
                6 => Action::Reboot { node },
                7 => Action::Pause { node },
                8 => Action::TimeOut { node },
                9 => Action::Cas {
                    node,
                    key: 0,
                    from: value - 1,
                    to: value,
                },
                _ => Action::Write {
                    node,
                    key: 0,
                    value,
                },
            };
            TimedAction { at_us, action }
        };
        let actions = (0..40).map(action).collect();
        let play = Play {
            from_us,
            actions,
            until_us: at_us + SECOND_US,
        };
        // The solution of `replication` need not survive faults.
        let stage = settings
            .stage
            .filter(|&stage| stage != Stage::Replication)
            .unwrap_or(Stage::Repair);
        let run = replay(
            &settings,
            Some(&play),
            &mut Cluster::new(solution(stage, "")),
        )
        .run;
        assert_eq!(
            (run.failure, run.end_us),
            (None, play.until_us),
            "{settings:?}"
        );
    }
}

#[test]
fn a_wrong_answer_is_located_though_its_quotation_is_cut_short() {
    let settings = Test::named("repeated-error").unwrap().settings();
    let design = solution(Stage::Clients, "repeat-succeeds long-answers");
    let Replay { run, blame, .. } = replay(&settings, None, &mut Cluster::new(design));
    let blame = blame.unwrap();
    let message = &run.messages[blame.message.unwrap()];
    assert_eq!((&*message.kind, message.sent_us), ("cas_ok", blame.at_us));
}
