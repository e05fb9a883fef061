//! Tests the meaning of each goal condition, in the tasks of the ten lessons and in the worlds of the exam.
//!
//! Each task has a goal, a solution, and wrong attempts that miss the goal.

use raftarium_runs::lesson::{Lesson, Step, Task};
use raftarium_sim::action::Action;
use raftarium_sim::scenario::{Scenario, TimedAction};
use raftarium_sim::{Goal, GoalView, SeekRequest, SeekTo, Timeline, World};

use crate::lessons::course;

/// A step with a task, and the world that it is in.
struct Tasked {
    id: String,
    lesson: Lesson,
}

impl Tasked {
    fn step(&self) -> &Step {
        let [.., step] = &self.lesson.steps[..] else {
            panic!("{}: there is no step", self.id);
        };
        step
    }

    fn task(&self) -> &Task {
        self.step().task.as_ref().expect("it has a task")
    }

    fn world(&self) -> Scenario {
        self.lesson.recording().scenario
    }

    /// Returns the time at which the task begins.
    fn begins_us(&self) -> u64 {
        self.step().at_us.expect("it has a moment")
    }

    /// True if the task is a question, which needs no action.
    fn is_guess(&self) -> bool {
        self.task().is_question()
    }
}

fn tasks() -> Vec<Tasked> {
    let chapters = course();
    let parts = chapters.into_iter().flat_map(|chapter| {
        let lessons = chapter.lessons.into_iter();
        lessons.map(move |(number, lesson)| Tasked {
            id: format!("{} {number}", chapter.name),
            lesson,
        })
    });
    parts.collect()
}

/// Plays actions in a task. Returns the final world, and the state of the goal and of the wrong attempts'
/// conditions.
fn play(tasked: &Tasked, flaw: bool, actions: &[TimedAction]) -> (World, Vec<GoalView>) {
    let mut scenario = tasked.world();
    if !flaw {
        scenario.flaw = None;
    }
    let task = tasked.task();
    let cases = task.not_yet.iter().map(|it| it.when.clone());
    let goals = [task.goal.clone()].into_iter().chain(cases).collect();
    let mut world = World::new(scenario, tasked.lesson.recording.seed);
    world
        .pursue(goals, tasked.begins_us())
        .unwrap_or_else(|error| panic!("{}: {error}", tasked.id));
    for timed in actions {
        world.run_until(timed.at_us);
        // A refusal is fine, since a learner may try an impossible action.
        let _ = world.apply(timed.action.clone());
    }
    world.run_until(task.until_us);
    let goals = world.goals();
    (world, goals)
}

/// Untouched, a world shows the answer of a question, and reaches no other goal.
#[test]
fn nothing_is_reached_by_doing_nothing() {
    let mut wrong = Vec::new();
    for tasked in tasks() {
        let reached = play(&tasked, true, &[]).1[0].since;
        if reached.is_some() != tasked.is_guess() {
            wrong.push(format!("{}: {reached:?}", tasked.id));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn each_solution_reaches_its_goal_and_needs_the_flaw() {
    let mut wrong = Vec::new();
    for tasked in tasks() {
        let task = tasked.task();
        let reached = play(&tasked, true, &task.solution).1[0].since;
        if !reached.is_some_and(|it| it.at_us >= tasked.begins_us() && it.at_us <= task.until_us) {
            wrong.push(format!("{}: {reached:?}", tasked.id));
        }
        // The solution uses only the actions that the step allows, and no more of them than allowed.
        let (requests, actions): (Vec<_>, Vec<_>) =
            (task.solution.iter()).partition(|it| matches!(it.action, Action::Request { .. }));
        let forbidden =
            (requests.iter().chain(&actions)).find(|it| !tasked.step().allows(&it.action));
        if forbidden.is_some() || task.actions.is_some_and(|most| actions.len() as u64 > most) {
            wrong.push(format!(
                "{}: {forbidden:?}, {} actions",
                tasked.id,
                actions.len()
            ));
        }
        if task.rule.is_some() {
            let (world, goals) = play(&tasked, false, &task.solution);
            if goals[0].since.is_some() || world.violation().is_some() {
                wrong.push(format!("{} without the flaw: {goals:?}", tasked.id));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn each_other_way_is_known_by_its_condition() {
    let (mut played, mut wrong) = (0, Vec::new());
    for tasked in tasks() {
        for (number, case) in tasked.task().not_yet.iter().enumerate() {
            if case.example.is_empty() {
                continue;
            }
            played += 1;
            let (_, goals) = play(&tasked, true, &case.example);
            let told = goals[1..].iter().position(|it| it.holds);
            if goals[0].since.is_some() || told != Some(number) {
                let (id, say) = (&tasked.id, &case.say);
                wrong.push(format!(
                    "{id}, {say}: {number}, told {told:?}, {:?}",
                    goals[0]
                ));
            }
        }
    }
    assert!(played >= 20, "{played}");
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Tracking goals does not change the run.
#[test]
fn a_world_goes_the_same_way_with_goals() {
    for tasked in tasks().iter().step_by(7) {
        let mut world = World::new(tasked.world(), tasked.lesson.recording.seed);
        for timed in &tasked.task().solution {
            world.run_until(timed.at_us);
            let _ = world.apply(timed.action.clone());
        }
        world.run_until(tasked.task().until_us);
        assert!(world.goals().is_empty());
        let pursued = play(tasked, true, &tasked.task().solution).0;
        assert_eq!(pursued.digest(), world.digest(), "{}", tasked.id);
    }
}

fn to(at_us: u64) -> SeekRequest {
    SeekRequest::to(SeekTo::TimeUs(at_us))
}

fn goal(json: &str) -> Goal {
    Goal::from_json(json).unwrap_or_else(|error| panic!("{json}: {error}"))
}

#[test]
fn what_was_remembered_comes_back_with_its_moment() {
    let scenario = r#"{ "workload": { "clients": 2, "operations_per_second": 50 } }"#;
    let scenario = Scenario::from_json(scenario).expect("it is valid");
    let mut timeline = Timeline::new(scenario, 1);
    timeline.seek(to(1_000_000)).expect("it comes").finish();
    timeline.take_notices();
    let goals = || {
        [
            r#"{"did": "crash"}"#,
            r#"{"event": "answered", "times": 40}"#,
            r#"{"then": [{"running": 4}, {"running": 5}]}"#,
            r#"{"write": "x=1", "acknowledged": true, "on": 5}"#,
            r#"{"hold": {"running": 5}, "for_us": 1500000}"#,
        ]
        .map(goal)
        .to_vec()
    };
    let digest = timeline.world().digest();
    timeline.pursue(goals(), 1_000_000).expect("they are valid");
    assert_eq!(timeline.world().digest(), digest);
    assert!(timeline.take_notices().is_empty());

    let mut seen = Vec::new();
    let x = r#"{"request": {"operation": {"put": {"key": "x", "value": "1"}}}}"#;
    for (at_us, action) in [
        // This action occurs at the exact moment at which the goals begin.
        (1_000_000, r#"{"crash": {"replica": 3}}"#),
        (1_500_000, x),
        (2_000_000, r#"{"restart": {"replica": 3}}"#),
        (4_000_000, r#"{"heal_all": {}}"#),
    ] {
        timeline.seek(to(at_us)).expect("it comes").finish();
        let action = Action::from_json(action).expect("it is an action");
        timeline.apply(action).expect("it can be done");
        let world = timeline.world();
        seen.push((world.events(), world.goals()));
    }
    let held = |number: usize| seen[number].1.iter().map(|it| it.holds).collect::<Vec<_>>();
    assert_eq!(held(0), [true, false, false, false, false]);
    assert_eq!(held(3), [true; 5]);
    let check = |timeline: &mut Timeline| {
        for (events, goals) in seen.iter().rev().chain(&seen) {
            let there = SeekRequest::to(SeekTo::Events(*events));
            timeline.seek(there).expect("it was there").finish();
            assert_eq!(timeline.world().goals(), *goals, "after {events} events");
        }
    };
    check(&mut timeline);
    // Setting the goals again gives the same results.
    timeline.pursue(goals(), 1_000_000).expect("they are valid");
    check(&mut timeline);
    // The goals know about a write from before their start, although actions from that time do not count.
    timeline.pursue(goals(), 3_000_000).expect("they are valid");
    timeline.seek(to(3_900_000)).expect("it comes").finish();
    let goals = timeline.world().goals();
    assert!(!goals[0].holds && goals[3].holds && !goals[2].holds);
    timeline.pursue(Vec::new(), 0).expect("nothing is valid");
    assert!(timeline.world().goals().is_empty());
}

#[test]
fn equal_logs_hold_a_client_entry_after_a_put_and_after_its_snapshot() {
    let mut world = World::new(Scenario::default(), 1);
    let goals = [
        r#"{"in_sync": "all"}"#,
        r#"{"in_sync": "all", "client_entry": true}"#,
        r#"{"in_sync": "all", "client_entry": false}"#,
    ]
    .map(goal);
    world.pursue(goals.to_vec(), 0).expect("they are valid");
    world.run_until(1_000_000);
    let mut held_after = |json: &str| {
        let action = Action::from_json(json).expect("it is an action");
        world.apply(action).expect("it can be done");
        world.run_until(world.now_us() + 1_000_000);
        world.goals().iter().map(|it| it.holds).collect::<Vec<_>>()
    };
    let snapshot = r#"{"take_snapshot": {"replica": "leader"}}"#;
    let put = r#"{"request": {"operation": {"put": {"key": "x", "value": "1"}}}}"#;
    let retain_none = r#"{"set_snapshots": {"snapshots": {"retain_entries": 0}}}"#;
    // So far, the logs hold only the leader's empty entry.
    assert_eq!(held_after(retain_none), [true, false, true]);
    assert_eq!(held_after(snapshot), [true, false, true]);
    assert_eq!(held_after(put), [true, true, false]);
    assert_eq!(held_after(snapshot), [true, true, false]);
    assert_eq!(held_after(r#"{"crash": {"replica": 1}}"#), [false; 3]);
}

#[test]
fn what_was_refused_counts_as_done() {
    let mut world = World::new(Scenario::default(), 1);
    let goals = [
        r#"{"did": "restart"}"#,
        r#"{"did": "restart", "replica": 2}"#,
    ]
    .map(goal);
    world.pursue(goals.to_vec(), 0).expect("they are valid");
    world.run_until(1_000_000);
    let digest = world.digest();
    let restart = Action::from_json(r#"{"restart": {"replica": 3}}"#).expect("it is an action");
    world.apply(restart).expect_err("it runs");
    assert_eq!(world.digest(), digest);
    let held: Vec<bool> = world.goals().iter().map(|it| it.holds).collect();
    assert_eq!(held, [true, false]);
}

#[test]
fn a_fault_is_told_with_its_place() {
    let mut world = World::new(Scenario::default(), 1);
    let mut told = |json: &str| match Goal::from_json(json) {
        Ok(goal) => world.pursue(vec![goal], 0).map_err(|it| it.to_string()),
        Err(error) => Err(error.to_string()),
    };
    for (json, fault) in [
        ("{}", "[0]: is empty: it needs one of `leaders`, `leader`"),
        ("[]", "must be an object, not a list"),
        (
            r#"{"leeder": 1}"#,
            "leeder: unknown field `leeder`, expected one of `leaders`",
        ),
        (
            r#"{"leader": "x"}"#,
            "leader: must be a replica's number or one of",
        ),
        (
            r#"{"leader": 9}"#,
            "[0].leader: there is no replica 9, only 1 to 5",
        ),
        (
            r#"{"leader": "crashed"}"#,
            "[0].leader: must be a replica's number or \"any\"",
        ),
        (
            r#"{"leader": 1, "running": 3}"#,
            "[0]: a condition can't have both `leader` and `running`",
        ),
        (
            r#"{"leader": 1, "commit": 3}"#,
            "[0].commit: belongs with `replica`, but this condition has `leader`",
        ),
        (
            r#"{"replica": 1}"#,
            "[0].replica: needs another field that says what must be true of the replica",
        ),
        (
            r#"{"replica": 1, "is": "dead"}"#,
            "is: unknown name `dead`, expected one of `running`",
        ),
        (
            r#"{"write": "x", "on": 1}"#,
            "[0].write: must be a put such as \"x=1\", not \"x\"",
        ),
        (
            r#"{"did": "crush"}"#,
            "[0].did: no action is called `crush`; the names are `links`",
        ),
        (
            r#"{"broken": "all"}"#,
            "[0].broken: no property is called `all`; the names are `any`, `election-safety`",
        ),
        (
            r#"{"event": "rain"}"#,
            "event: unknown name `rain`, expected one of",
        ),
        (
            r#"{"in_sync": "some"}"#,
            "in_sync: must be a list of replicas, or \"all\"",
        ),
        (
            r#"{"in_sync": [1, 7]}"#,
            "[0].in_sync: there is no replica 7",
        ),
        (
            r#"{"running": 3, "client_entry": true}"#,
            "[0].client_entry: belongs with `in_sync`",
        ),
        (r#"{"hold": {"leader": 1}}"#, "[0]: missing field `for_us`"),
        (r#"{"all": []}"#, "[0].all: needs at least one condition"),
        (
            r#"{"then": [{"leader": 1}, {"not": {"replica": 7, "commit": 1}}]}"#,
            "[0].then[1].not.replica: there is no replica 7",
        ),
    ] {
        let said = told(json).expect_err(json);
        assert!(said.starts_with(fault), "{json}: {said}");
    }
    let names = told(r#"{"did": "crush"}"#).expect_err("it is no action");
    assert!(names.contains("`deliver`, `drop`, `wake`"), "{names}");
    let nested = |depth: usize| {
        let within = format!("{}{}", r#"{"not":"#.repeat(depth - 1), r#"{"leader": 1}"#);
        within + &"}".repeat(depth - 1)
    };
    assert_eq!(told(&nested(16)), Ok(()));
    let deep = told(&nested(17)).expect_err("it is too deep");
    assert!(
        deep.ends_with("conditions are nested more than 16 deep"),
        "{deep}"
    );
    let many = |count: usize| {
        format!(
            r#"{{"all": [{}]}}"#,
            vec![r#"{"leader": 1}"#; count].join(",")
        )
    };
    assert_eq!(told(&many(255)), Ok(()));
    let fault = "[0].all[255]: there are more than 256 conditions";
    assert_eq!(told(&many(256)), Err(fault.to_owned()));
}

#[test]
fn a_goal_survives_being_written() {
    for task in tasks() {
        let written = serde_json::to_string(&task.task().goal).expect("it is plain data");
        assert_eq!(
            Goal::from_json(&written),
            Ok(task.task().goal.clone()),
            "{written}"
        );
    }
}
