//! Performs the runs of tables, and compares the clusters with the answers.

use raftarium_figures::story::{Bugs, StoryPerformance, of_table, perform, take_over};
use raftarium_figures::tables::{Fate, RunError, RunRequest, STEPS_MAX, Table};
use raftarium_raft::rng::Pcg32;
use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_runs::table_run::omits_no_ops;
use raftarium_sim::scenario::{Timers, demonstrations};
use raftarium_sim::view::{MessageKind, RoleKind, Status};
use raftarium_sim::{Recording, World};

use super::examples::{FIGURE_6, FIGURE_7, FIGURE_8C, TRAP};
use super::model::{Log, below, pick, plausible_logs, random_logs, table_of};
use super::table;
use crate::logs_of;
use crate::seeds::seeds;

/// Checks that a request's story passes through the table, and plays to its end without a violation.
pub(crate) fn performed(table: &Table, request: RunRequest) -> StoryPerformance {
    let text =
        of_table(table, request).unwrap_or_else(|error| panic!("{request:?}: {error}\n{table}"));
    let story = perform(&text, Bugs::On);
    assert_eq!((&story.error, &story.broken), (&None, &vec![]), "{text}");
    let steps = if request == (RunRequest::History {}) {
        story.steps.len()
    } else {
        1
    };
    check_given(
        table,
        &crate::stories::replayed(&take_over(&text, Bugs::On, steps).unwrap()),
    );
    story
}

/// Checks that the saved recording of a live cluster ends as the table says, and returns that world.
fn live(table: &Table) -> World {
    let recording =
        Recording::from_json(&serde_json::to_string(&table.live().unwrap()).unwrap()).unwrap();
    let world = recording.replay(recording.end.unwrap().events).unwrap();
    check_given(table, &world);
    world
}

fn check_given(table: &Table, given: &World) {
    assert!(!given.scenario().candidates_catch_up);
    assert!(
        given.violation().is_none() && given.broken().is_empty(),
        "{table}"
    );
    let replicas = given.view().replicas;
    for ((row, log), replica) in table.rows.iter().zip(logs_of(given)).zip(&replicas) {
        let terms: Log = row.entries().map(|(_, entry)| entry.term).collect();
        assert!(
            row.log.is_none() || log[table.first_index - 1..] == terms,
            "{table}"
        );
        assert_eq!(replica.status == Status::Crashed, row.crashed, "{table}");
        assert_eq!(
            replica.role == RoleKind::Leader,
            row.leader && !row.crashed,
            "{table}"
        );
        assert!(
            table
                .term
                .is_none_or(|term| replica.term.0 == u64::from(term)),
            "{table}"
        );
    }
}

/// Checks the runs that concern one row.
fn check_futures(table: &Table, row: usize) {
    let answers = table.answers(STEPS_MAX);
    let ballot = &answers.ballots[row];
    if !table.rows[row].crashed {
        let events = &performed(table, RunRequest::Election { row }).steps[1].events;
        let mut changes = events.iter().flat_map(|event| &event.changes);
        assert_eq!(
            Some(changes.any(|change| change.role == Some(RoleKind::Leader))),
            ballot.wins,
            "{table}"
        );
        let granted = events
            .iter()
            .flat_map(|event| &event.messages)
            .filter(|message| message.kind == MessageKind::VoteGranted);
        let mut voters: Vec<usize> = granted
            .map(|vote| usize::from(vote.from) - 1)
            .chain([row])
            .collect();
        voters.sort_unstable();
        assert_eq!(voters, ballot.voters, "{table}");
    }
    if ballot.wins == Some(true) {
        let logs = performed(table, RunRequest::Repair { row }).logs();
        assert!(logs.iter().all(|log| *log == logs[row]), "{table}");
    }
    let mut entries = table.rows[row].entries();
    if let Some((column, entry)) =
        entries.find(|(column, _)| answers.fates[row][*column] != Fate::Safe)
    {
        let index = table.first_index + column;
        let logs = performed(table, RunRequest::Loss { row, index }).logs();
        assert!(
            logs.iter()
                .all(|log| log.get(column) != Some(&entry.term.into())),
            "{table}"
        );
    }
}

#[test]
fn random_tables_that_can_occur_have_runs_for_all_answers() {
    for seed in seeds(0..40) {
        let rng = &mut Pcg32::new(seed, 0);
        let (replicas, terms, length) = if seed % 20 == 0 {
            (9, 99, 40)
        } else {
            (1 + below(rng, 9), 1 + rng.below(12), 12)
        };
        let (logs, leader) = random_logs(rng, replicas, terms, length);
        let mut table = table_of(&logs, pick(rng, &[None, Some(terms)]));
        table.first_index = pick(rng, &[1, 1, 10]);
        table.rows[leader].leader = rng.below(3) == 0;
        table.rows[below(rng, replicas)].crashed = rng.below(3) == 0;
        live(&table);
        check_futures(&table, below(rng, replicas));
        table.rows[below(rng, replicas)].log = None;
        performed(&table, RunRequest::History {});
    }
}

#[test]
fn invented_tables_are_refused_or_have_runs() {
    for seed in seeds(0..40) {
        let rng = &mut Pcg32::new(seed, 1);
        let replicas = pick(rng, &[3, 5, 7, 9]);
        let table = table_of(&plausible_logs(rng, replicas, 9, 8), None);
        match table.answers(STEPS_MAX).occurs {
            Some(true) => check_futures(&table, below(rng, replicas)),
            Some(false) => assert_eq!(
                of_table(&table, RunRequest::History {}).err(),
                Some(RunError::Impossible)
            ),
            None => assert_eq!(
                of_table(&table, RunRequest::History {}).err(),
                Some(RunError::Undecided)
            ),
        }
    }
}

#[test]
fn the_examples_have_runs_for_every_replica() {
    for table in [FIGURE_6, FIGURE_7, FIGURE_8C, TRAP].map(table) {
        (0..table.rows.len()).for_each(|row| check_futures(&table, row));
    }
    let run = |request| of_table(&table(FIGURE_7), request).err();
    assert_eq!(
        run(RunRequest::Loss { row: 1, index: 9 }),
        Some(RunError::NotLost)
    );
    assert_eq!(
        run(RunRequest::Election { row: 0 }),
        Some(RunError::Crashed)
    );
    assert_eq!(
        run(RunRequest::Election { row: 7 }),
        Some(RunError::NotInTable)
    );
    assert_eq!(
        run(RunRequest::Repair { row: 2 }),
        Some(RunError::CannotWin)
    );
}

#[test]
fn a_history_may_need_entries_that_no_log_shows() {
    let table = table("term: 6 / a: 1 1 1 / b: 2 / c: 4 4 6 / d: 4 4 6 / e: 1 / f: 4 4 4");
    let story = performed(&table, RunRequest::History {});
    let mut changes = crate::stories::events(&story).flat_map(|event| &event.changes);
    assert!(changes.any(|change| change.appended.iter().any(|entry| entry.term == 3)));
}

#[test]
fn a_replica_may_need_several_elections_before_it_can_lead() {
    // Logs can be cut back to `1 2` only after e has overwritten their copies of entry 2.
    let table = table("a: 1 2 6 / b: 1 2 6 / c: 1 2 6 / d: 1 2 6 / e: 1 7 / f: 3 / g:");
    let story = performed(&table, RunRequest::Loss { row: 0, index: 1 });
    assert_eq!(story.steps.len(), 1 + 4);
}

#[test]
fn the_laboratory_gets_a_cluster_that_carries_on() {
    for (text, elects) in [(FIGURE_6, false), (FIGURE_8C, true)] {
        let mut world = live(&table(text));
        let view = world.view();
        assert!(view.cuts.is_empty() && view.flaws.is_empty() && view.timing == Timers::default());
        world.run_until(world.now_us() + 3_000_000);
        let logs = logs_of(&world);
        assert!(logs.iter().all(|log| *log == logs[0]) && world.violation().is_none());
        assert_eq!(
            world.counters().elections_won > view.counters.elections_won,
            elects
        );
    }
}

#[test]
fn commands_take_the_place_of_no_ops_and_the_recording_shows_it() {
    let world = live(&table(FIGURE_6));
    assert!(omits_no_ops(world.scenario()));
    assert_eq!(
        world.log_commands(ReplicaId(4), LogIndex(1), 2).unwrap(),
        ["x=3", "y=1"]
    );
    assert!(!omits_no_ops(live(&table(FIGURE_8C)).scenario()));
    assert!(
        demonstrations()
            .iter()
            .all(|it| !omits_no_ops(&it.scenario()))
    );
}

#[test]
fn a_run_is_a_story_that_an_author_can_copy() {
    let text = of_table(
        &table("a: 1 1, leader / b: 1 / c: , crashed"),
        RunRequest::History {},
    )
    .unwrap();
    let lines: Vec<&str> = text.lines().filter(|line| !line.starts_with('>')).collect();
    assert_eq!(
        lines.join(" / "),
        "replicas: a b c / a wins term 1 / a appends 2 entries / a sends entry 1 to b / c crashes"
    );
}

#[test]
fn any_name_and_command_of_a_table_survives_in_its_stories() {
    for names in [
        ["all", "and", "bug"],
        ["S1 wins", "7", "\\\"->"],
        ["host:80", "A", "a"],
        ["> x", "# y", "服务器 一"],
        ["lost", "term", "heal"],
    ] {
        let [one, two, three] = names;
        let table = table(&format!(
            r#""{one}": 1(put x) 2(a=b=c) / "{two}": 1 / "{three}": empty"#
        ));
        (0..3).for_each(|row| check_futures(&table, row));
    }
}

#[test]
fn a_table_at_the_limits_has_its_runs() {
    for text in [
        "first index: 500 / a: 1 999 / b: 1 2 / c: 1",
        "term: 999 / a: 5",
    ] {
        performed(&table(text), RunRequest::Repair { row: 0 });
    }
}
