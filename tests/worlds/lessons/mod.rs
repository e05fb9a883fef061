//! Tests the lessons: each step's text is true at its moment, and each task can be solved, but not by
//! waiting.
//!
//! The files are read from disk, so editing one needs no recompilation:
//!
//! ```sh
//! cargo test --test worlds lessons::
//! ```
//!
//! # Rules for a part of a lesson
//!
//! - Each step has `about`, and a `so` that checks its text. A text has at most 40 words, and never says “click”.
//! - The cluster has `"candidates_catch_up": false`, no workload, only the keys `x` and `y`, and logs of at most eight
//!   entries.
//! - The file's `watch` and `watch_task` say where to look while a step or its task plays.
//! - The file's `topics` lists the parts whose stage shows sessions, or says that the client never retries.
//! - The learner must act or answer on one of any four screens in a row.
//! - To shorten a part, list steps in `skipped` instead of deleting them, so that their addresses keep working.
//! - `endings` pairs a part without a rule and a part with it. Each of its `causes` has a goal, `so`, which a test
//!   checks against the run.
//!
//! # Rules for a task
//!
//! - It has `happened`, and a `solution` that reaches the goal with the actions in `may`. Doing nothing must not reach
//!   the goal.
//! - At every pause, one of its `not_yet` cases must hold and say what is missing. If it asks for a request, the file's
//!   `while_waiting` has its text for the time in which that request is on its way.
//! - The file's `dead_ends` lists the states from which no moves can win. `DeadEnd` in `www/src/features/guide/chapters/course.ts`
//!   describes them. `www/tests/lessons/lesson-verdicts.spec.ts` makes first moves (all of them in `wide`), and
//!   tries to win after each dead end.

mod decide;
mod exercises;
mod fairness;
mod outline;
mod pictures;
#[path = "../../commands_and_files/export/schema.rs"]
mod schema;
mod sheets;
mod with_rules;

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

use raftarium_runs::document::Document;
use raftarium_runs::lesson::{Lesson, Step, Task};
use raftarium_sim::action::Action;
use raftarium_sim::scenario::{Shipped, demonstrations};
use raftarium_sim::view::MessageKind;
use raftarium_sim::{Goal, GoalView, Moment, SeekRequest, SeekTo, Timeline, World, scenario};
use serde_json::Value;

/// Returns the path and the text of each JSON file in a folder of `src/runs/lesson`.
fn files(folder: &str) -> Vec<(PathBuf, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/runs/lesson");
    let entries = fs::read_dir(root.join(folder)).expect("the folder is there");
    let mut files: Vec<PathBuf> = entries
        .map(|it| it.expect("it can be listed").path())
        .collect();
    files.retain(|path| path.extension().is_some_and(|it| it == "json"));
    files.sort();
    assert!(!files.is_empty(), "{folder} has no files");
    let read = |path: PathBuf| {
        let text = fs::read_to_string(&path).expect("it is a text");
        (path, text)
    };
    files.into_iter().map(read).collect()
}

/// One of the lessons, or the exam.
pub(crate) struct Chapter {
    pub(crate) name: String,
    /// The parts that end with a task, each with its position. The other parts are scenarios.
    pub(crate) lessons: Vec<(usize, Lesson)>,
}

/// The ten lessons and the exam.
pub(crate) fn course() -> Vec<Chapter> {
    let chapter = |(path, text): (PathBuf, String)| {
        let name = path.file_stem().expect("it has one").to_string_lossy();
        let read: Value =
            serde_json::from_str(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        for field in ["title", "about"] {
            assert!(read[field].is_string(), "{name}: {field}");
        }
        let mut lessons = Vec::new();
        for (number, part) in (0..).zip(read["parts"].as_array().expect("it has parts")) {
            if let Some(scenario) = part.as_str() {
                assert!(Shipped::by_name(scenario).is_some(), "{name}: {scenario}");
                continue;
            }
            let lesson = Lesson::from_json(&part.to_string());
            let lesson = lesson.unwrap_or_else(|error| panic!("{name}, {number}: {error}"));
            if lesson.steps.last().is_some_and(|step| step.task.is_some()) {
                lessons.push((number, lesson));
            }
        }
        Chapter {
            name: name.into_owned(),
            lessons,
        }
    };
    files("chapters").into_iter().map(chapter).collect()
}

/// Collects all problems in the lessons, so that they are reported together.
#[derive(Default)]
struct Faults(String);

impl Faults {
    fn add(&mut self, place: &str, fault: &str) {
        write!(self.0, "\n{place}: {fault}\n").expect("it is a string");
    }

    fn tell(self) {
        assert!(self.0.is_empty(), "{}", self.0);
    }
}

#[test]
fn what_a_lesson_says_is_so() {
    let mut faults = Faults::default();
    let lesson = Lesson::from_json(MAJORITY).expect("it is valid");
    check("majority.json", &lesson, &mut faults);
    faults.tell();
}

/// There are ten lessons with at least three tasks each, and an exam of 25 questions on 13 themes.
#[test]
fn the_course_is_whole() {
    let chapters = course();
    let (exam, lessons) = chapters.split_last().expect("there are some");
    assert_eq!(exam.name, "exam");
    let themes: BTreeSet<&str> = exam.lessons.iter().map(|(_, it)| &*it.title).collect();
    assert_eq!((exam.lessons.len(), themes.len()), (25, 13));
    assert_eq!(lessons.len(), 10);
    for lesson in lessons {
        assert!(lesson.lessons.len() >= 3, "{}", lesson.name);
    }
    for (name, lesson) in chapters
        .iter()
        .flat_map(|it| it.lessons.iter().map(move |(_, lesson)| (&it.name, lesson)))
    {
        let flaw = lesson.recording.scenario.flaw.is_some();
        let asked = lesson
            .steps
            .iter()
            .any(|it| it.task.as_ref().is_some_and(|it| it.rule.is_some()));
        // A flaw that no task asks about would only confuse, so one task must mention it.
        assert!(!asked || flaw, "{name}: {}", lesson.title);
    }
}

#[test]
fn what_the_narrations_say_is_so() {
    let mut faults = Faults::default();
    for (path, text) in files("scenarios") {
        let stem = path.file_stem().expect("it has one").to_string_lossy();
        let name = format!("stories/{stem}.json");
        let Some(file) = Shipped::by_name(&stem) else {
            faults.add(&name, "no scenario of this name ships");
            continue;
        };
        match Lesson::of_story_with(&file, &text) {
            Ok(lesson) => check(&name, &lesson, &mut faults),
            Err(error) => faults.add(&name, &error.to_string()),
        }
    }
    faults.tell();
}

fn check(name: &str, lesson: &Lesson, faults: &mut Faults) {
    let mut timeline = Timeline::follow(lesson.recording()).expect("it can be followed");
    // A step without a condition gets one that always holds.
    let always = || goal(r#"{"not": {"leaders": 52}}"#);
    let so = |step: &Step| step.so.clone().unwrap_or_else(always);
    let conditions: Vec<Goal> = lesson.steps.iter().map(so).collect();
    timeline.pursue(conditions, 0).expect("they are valid");
    for (number, step) in lesson.steps.iter().enumerate() {
        let place = format!("{name}, steps[{number}], “{}”", step.say);
        let there = SeekTo::StoryStep(u32::try_from(number).expect("they are few"));
        let seek = timeline
            .seek(SeekRequest::to(there))
            .expect("it is a moment");
        if !seek.finish().found {
            faults.add(
                &place,
                &format!("it never comes\n{}", told(timeline.world())),
            );
            return;
        }
        let timeline = at_step(&timeline, number);
        if !timeline.world().goals()[number].holds {
            let so = serde_json::to_string(&step.so).expect("it is plain data");
            faults.add(
                &place,
                &format!("it is not so: {so}\n{}", told(timeline.world())),
            );
        }
        if let Some(task) = step.task.as_ref().filter(|task| !task.is_question()) {
            check_task(&place, (step, task), &timeline, faults);
        }
    }
}

/// Returns the run at the exact time of a step that has come. Seeking a step stops only at the next event.
fn at_step(timeline: &Timeline, number: usize) -> Timeline {
    let mut timeline = timeline.clone();
    let there = SeekRequest::to(SeekTo::TimeUs(timeline.world().story()[number].at_us));
    timeline.seek(there).expect("it is a moment").finish();
    timeline
}

/// Summarises a world for a failure message. For more detail, use
/// `raftarium run FILE --until SECONDS --json`.
fn told(world: &World) -> String {
    let view = world.view();
    let mut told = format!("at {} us, after {} events, ", view.now_us, view.events);
    match view.leader {
        Some(leader) => writeln!(told, "{leader} leads:"),
        None => writeln!(told, "nobody leads:"),
    }
    .expect("it is a string");
    for replica in &view.replicas {
        let terms: Vec<u64> = replica.log.terms.iter().map(|it| it.0).collect();
        let first = replica.log.first_index.0;
        writeln!(
            told,
            "  {}: {}, {}, term {}, commit {}, terms of the log from {first} on {terms:?}",
            replica.id, replica.status, replica.role, replica.term.0, replica.commit_index.0
        )
        .expect("it is a string");
    }
    if let Some(violation) = &view.violation {
        writeln!(told, "  broken: {}", violation.property().name).expect("it is a string");
    }
    told
}

/// Plays a task from its step, with or without its solution. Returns the final timeline and the goal's state.
fn play(task: &Task, timeline: &Timeline, solve: bool) -> Result<(Timeline, GoalView), String> {
    let mut timeline = timeline.clone();
    let now_us = timeline.world().now_us();
    let goals = [&task.goal]
        .into_iter()
        .chain(task.not_yet.iter().map(|it| &it.when));
    let goals = goals.cloned().collect();
    timeline.pursue(goals, now_us).expect("they are valid");
    let to = |timeline: &mut Timeline, at_us: u64| {
        let there = SeekRequest::to(SeekTo::TimeUs(at_us));
        timeline.seek(there).expect("it is a moment").finish();
    };
    for timed in task.solution.iter().filter(|_| solve) {
        if timed.at_us < timeline.world().now_us() {
            return Err(format!("{} us is over when it begins", timed.at_us));
        }
        to(&mut timeline, timed.at_us);
        let done = timeline.apply(timed.action.clone());
        done.map_err(|error| format!("at {} us: {error}", timed.at_us))?;
    }
    to(&mut timeline, task.until_us);
    let view = timeline.world().goals()[0];
    Ok((timeline, view))
}

fn check_task(place: &str, (step, task): (&Step, &Task), timeline: &Timeline, faults: &mut Faults) {
    let place = format!("{place}, task");
    let goal = serde_json::to_string(&task.goal).expect("it is plain data");
    match play(task, timeline, false) {
        Ok((_, GoalView { since: None, .. })) => {}
        Ok((timeline, view)) => {
            let fault = format!("its goal is reached by doing nothing: {goal}, {view:?}\n");
            faults.add(&place, &(fault + &told(timeline.world())));
        }
        Err(fault) => faults.add(&place, &fault),
    }
    match play(task, timeline, true) {
        Ok((_, GoalView { since: Some(_), .. })) => {}
        Ok((timeline, _)) => {
            let fault = format!("its solution does not reach its goal: {goal}\n");
            faults.add(&place, &(fault + &told(timeline.world())));
        }
        Err(fault) => faults.add(&place, &format!("its solution can't be done: {fault}")),
    }
    let counted = |action: &&Action| !matches!(action, Action::Request { .. });
    let actions = || task.solution.iter().map(|it| &it.action);
    if let Some(action) = actions().find(|it| !step.allows(it)) {
        faults.add(
            &place,
            &format!("`may` does not allow what solves it: {action:?}"),
        );
    }
    if task
        .actions
        .is_some_and(|most| actions().filter(counted).count() as u64 > most)
    {
        faults.add(&place, "its solution takes more actions than are allowed");
    }
}

fn goal(json: &str) -> Goal {
    Goal::from_json(json).unwrap_or_else(|error| panic!("{json}: {error}"))
}

#[test]
fn every_scenario_that_ships_is_a_lesson() {
    for file in scenario::shipped().iter().chain(demonstrations()) {
        let lesson = Lesson::read(file.name).expect("it ships");
        assert_eq!(lesson, Lesson::of_story(file));
        assert_eq!(
            lesson.recording().scenario,
            file.scenario(),
            "{}",
            file.name
        );
    }
}

/// A sample lesson, as a teacher would write it.
const MAJORITY: &str = include_str!("majority.json");

#[test]
fn a_lesson_is_opened_as_its_run_with_its_steps_as_the_narration() {
    let read = Document::read(MAJORITY).expect("it holds a recording");
    assert!(matches!(read, Document::Recording(_)));
    let lesson = Lesson::from_json(MAJORITY).expect("it is valid");
    assert_eq!(read.into_recording(), Ok(lesson.recording()));
    let written = serde_json::to_string(&lesson).expect("it is plain data");
    assert_eq!(Lesson::from_json(&written), Ok(lesson));
}

#[test]
fn a_lesson_is_followed_as_a_narration() {
    let lesson = Lesson::read(MAJORITY).expect("it is valid");
    let mut timeline = Timeline::follow(lesson.recording()).expect("it can be followed");
    let step = SeekRequest::to(SeekTo::StoryStep(0));
    assert!(timeline.seek(step).expect("it is a moment").finish().found);
    assert!(Moment::of(timeline.world()).at_us >= 300_000);
    assert_eq!(timeline.world().story().len(), lesson.steps.len());
}

#[test]
fn a_fault_is_told_with_its_place() {
    let whole = |steps: &str| {
        let head =
            r#"{"title": "A", "recording": {"scenario": {"replicas": 3}, "seed": 1}, "steps": "#;
        Lesson::from_json(&format!("{head}{steps}}}")).map_err(|it| it.to_string())
    };
    let task = |json: &str| format!(r#"[{{"say": "a", "task": {json}}}]"#);
    for (steps, fault) in [
        ("[]".to_owned(), "steps: must be 1 to 64 steps, not 0"),
        (r#"[{"title": "a"}]"#.into(), "steps[0].say: needs a text"),
        (
            r#"[{"say": "a", "at_us": 9}, {"say": "b", "at_us": 8}]"#.into(),
            "steps[1].at_us: must be 9 to",
        ),
        (
            r#"[{"say": "a", "show": ["maps"]}]"#.into(),
            "steps[0].show[0]: unknown name `maps`, expected one of `ring`, `logs`, `terms`, `timers`",
        ),
        (
            r#"[{"say": "a", "may": ["crash", "pray"]}]"#.into(),
            "steps[0].may[1]: no action is called `pray`; the names are `links`",
        ),
        (
            r#"[{"say": "a", "about": ["client", {"message": {"from": "client", "to": 4}}]}]"#
                .into(),
            "steps[0].about[1]: there is no replica 4, only 1 to 3",
        ),
        (
            r#"[{"say": "a", "so": {"leader": 4}}]"#.into(),
            "steps[0].so.leader: there is no replica 4, only 1 to 3",
        ),
        (
            task(r#"{"goal": {"not": {"leader": 4}}, "until_us": 5, "solution": []}"#),
            "steps[0].task.goal.not.leader: there is no replica 4",
        ),
        (
            task(
                r#"{"goal": {"leader": 1}, "until_us": 5, "solution": [], "not_yet": [{"if": {}, "say": "b"}]}"#,
            ),
            "steps[0].task.not_yet[0].if: is empty",
        ),
        (
            task(
                r#"{"goal": {"leader": 1}, "until_us": 5, "solution": [{"at_us": 1, "do": {"crash": {"replica": 7}}}]}"#,
            ),
            "steps[0].task.solution[0].do.crash.replica: there is no replica 7",
        ),
        (
            task(r#"{"until_us": 5}"#),
            "steps[0].task: missing field `goal`",
        ),
    ] {
        let said = whole(&steps).expect_err(&steps);
        assert!(said.starts_with(fault), "{steps}: {said}");
    }
    let faulty = r#"{"title": "A", "recording": {"scenario": {"replicas": 0}, "seed": 1}, "steps": [{"say": "a"}]}"#;
    let said = Lesson::from_json(faulty).expect_err("nobody is there");
    assert_eq!(said.path, "recording.scenario.replicas");

    let file = Shipped::by_name("first-election").expect("it ships");
    for (more, fault) in [
        ("[{}]", "the story has 5 steps, but this list has 1"),
        (
            r#"[{}, {"say": "a"}, {}, {}, {}]"#,
            "[1]: a step's text and timing belong in the scenario's story",
        ),
        (
            r#"[{}, {}, {}, {"so": {"leader": 9}}, {}]"#,
            "steps[3].so.leader: there is no replica 9",
        ),
    ] {
        let said = Lesson::of_story_with(&file, more)
            .expect_err(more)
            .to_string();
        assert!(said.starts_with(fault), "{more}: {said}");
    }
}

/// Each action is known by the name that files have for it, which the schema lists.
#[test]
fn a_step_allows_what_it_names() {
    let schema: Value = serde_json::from_str(include_str!("../../../docs/src/goal.schema.json"))
        .expect("it is JSON");
    let names = schema["$defs"]["action"]["enum"]
        .as_array()
        .expect("it is a list");
    let names: Vec<&str> = names.iter().filter_map(Value::as_str).collect();
    let (groups, names) = names.split_at(4);
    let step = |name: &str| {
        let lesson = format!(
            r#"{{"title": "A", "recording": {{"scenario": {{}}, "seed": 1}}, "steps": [{{"say": "a", "may": ["{name}"]}}]}}"#
        );
        Lesson::from_json(&lesson)
            .expect("it is valid")
            .steps
            .remove(0)
    };
    let steps: Vec<Step> = names.iter().map(|name| step(name)).collect();
    let groups: Vec<Step> = groups.iter().map(|name| step(name)).collect();
    let mut grouped = 0;
    for name in names {
        // Each action has some of these fields.
        let mut fields = serde_json::json!({
            "replica": 1, "message": 1, "client": 1, "from": 1, "to": 2, "groups": [], "voters": [1], "ticks": 1, "count": 1,
            "for_us": 1, "rate_ppm": 1000, "quality": {}, "disk": {}, "protocol": {}, "timing": {}, "snapshots": {},
            "seed": 1, "flaw": "votes-twice", "workload": {}, "operation": {"get": {"key": "x"}}
        });
        let action = loop {
            match Action::from_json(&serde_json::json!({ *name: fields }).to_string()) {
                Ok(action) => break action,
                Err(error) => {
                    let unknown = error.path.rsplit('.').next().unwrap_or_default();
                    let fields = fields.as_object_mut().expect("it is an object");
                    assert!(fields.remove(unknown).is_some(), "{name}: {error}");
                }
            }
        };
        let allowed: Vec<&str> = (names.iter().zip(&steps))
            .filter(|(_, step)| step.allows(&action))
            .map(|(name, _)| *name)
            .collect();
        assert_eq!(allowed, [*name]);
        grouped += groups.iter().filter(|it| it.allows(&action)).count();
    }
    assert_eq!(grouped, 13);
}

/// Checks files against the schemas for editors. The lesson schema refers to the goal schema.
#[test]
fn files_are_as_the_schemas_say() {
    let read = |text: &str| -> Value { serde_json::from_str(text).expect("it is JSON") };
    let goal = read(include_str!("../../../docs/src/goal.schema.json"));
    let lesson = include_str!("../../../docs/src/lesson.schema.json");
    let mut lesson = read(&lesson.replace("goal.schema.json#", "#"));
    let names = goal["$defs"].as_object().expect("it has some").clone();
    let all = lesson["$defs"].as_object_mut().expect("it has some");
    all.extend(names);
    schema::check(&lesson, &lesson, &read(MAJORITY));
    for kind in MessageKind::ALL {
        let mut waiting = read(MAJORITY);
        waiting["steps"][0]["on"] = serde_json::json!({"arrived": {"kind": kind, "from": 1}});
        schema::check(&lesson, &lesson, &waiting);
    }
    for (_, text) in files("chapters") {
        let parts = read(&text)["parts"].take();
        let lessons = parts.as_array().expect("it is a list").iter();
        for part in lessons.filter(|it| it.is_object()) {
            schema::check(&lesson, &lesson, part);
        }
    }
    for wrong in [
        "{}",
        r#"{"leader": 1, "running": 2}"#,
        r#"{"replica": 1, "on": 2}"#,
        r#"{"did": "pray"}"#,
        r#"{"event": {"arrived": {"kind": "heartbeat"}}}"#,
        r#"{"hold": {"leader": 1}}"#,
    ] {
        assert!(schema::fits(&goal, &goal, &read(wrong)).is_err(), "{wrong}");
    }
}
