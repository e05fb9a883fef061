//! Tests exercises: each task of the lessons is an exercise, its solution is graded as solved, and nothing
//! else is.

use raftarium_grading::Sheet;
use raftarium_raft::ReplicaId;
use raftarium_runs::document::Document;
use raftarium_runs::lesson::{Lesson, Task, grade, hand_in, is_exercise};
use raftarium_runs::link::{self, Shared, SharedView};
use raftarium_sim::action::Action;
use raftarium_sim::{Recording, SeekRequest, SeekTo, Timeline};

use super::{MAJORITY, course};

fn task(exercise: &Lesson) -> &Task {
    let mut tasks = exercise.steps.iter().filter_map(|it| it.task.as_ref());
    tasks.next().expect("it has one")
}

/// Returns the recording of a student who performs these actions at these times.
fn run(exercise: &Lesson, done: &[(u64, Action)]) -> Recording {
    let mut timeline = Timeline::follow(exercise.recording()).expect("it can be followed");
    for (at_us, action) in done {
        let there = SeekRequest::to(SeekTo::TimeUs(*at_us));
        timeline.seek(there).expect("it is a moment").finish();
        timeline.apply(action.clone()).expect("it can be done");
    }
    timeline.tree()
}

fn solution(exercise: &Lesson) -> Vec<(u64, Action)> {
    let solution = task(exercise).solution.iter();
    solution.map(|it| (it.at_us, it.action.clone())).collect()
}

fn code(exercise: &Lesson, done: &[(u64, Action)]) -> String {
    hand_in(exercise, &run(exercise, done)).expect("it is short")
}

/// Returns the grader's reason why a code does not solve the exercise.
fn fault(exercise: &Lesson, code: &str) -> String {
    let graded = grade(exercise, code).expect("it is an exercise");
    graded.solved.expect_err("it does not solve it")
}

/// Returns a code whose recording has been tampered with by `change`.
fn changed(code: &str, change: impl FnOnce(&mut Recording)) -> String {
    let mut recording = link::open(code).expect("it is one").recording;
    change(&mut recording);
    let shared = Shared {
        recording,
        view: SharedView::default(),
        shipped: None,
    };
    let address = shared.link().expect("it can be told");
    address.fragment.expect("it is short")
}

#[test]
fn each_task_of_the_course_is_graded() {
    let mut graded = 0;
    let mut longest = 0;
    for chapter in course() {
        for (place, exercise) in &chapter.lessons {
            let name = format!("{}, {place}", chapter.name);
            // A "Be a replica" part asks several questions, and `decide.rs` tests it.
            if task(exercise).decide.is_some() {
                continue;
            }
            if task(exercise).guess.is_some() {
                let error = grade(exercise, "run.1.").expect_err("it is a question");
                assert!(error.path.ends_with(".task.guess"), "{error}");
                continue;
            }
            let link = exercise
                .link()
                .unwrap_or_else(|error| panic!("{name}: {error}"));
            longest = longest.max(link.len());
            let solution = solution(exercise);
            let solved = code(exercise, &solution);
            let told = grade(exercise, &solved).expect("it is an exercise");
            let told = told.solved.unwrap_or_else(|why| panic!("{name}: {why}"));
            assert!(told.at_us <= task(exercise).until_us, "{name}: {told:?}");
            let idle = fault(exercise, &code(exercise, &[]));
            assert!(
                idle.starts_with("the goal was not reached"),
                "{name}: {idle}"
            );
            graded += 1;
        }
    }
    assert!(graded >= 30, "{graded}");
    assert!(longest < 4_000, "{longest}");
}

/// The task's sentences must hold for this solution too, and not only for a term without a leader.
#[test]
fn a_log_can_skip_a_term_that_had_a_leader() {
    let mut parts = course().into_iter().flat_map(|chapter| chapter.lessons);
    let part = parts.find(|(_, part)| part.title == "A term that leaves no entry");
    let (_, exercise) = part.expect("it is in lesson 3");
    let time_out = |replica: u16| {
        Action::from_json(&format!(r#"{{"time_out": {{"replica": {replica}}}}}"#))
            .expect("it is one")
    };
    // R3 votes for R2, and starts its own election before R2's no-op arrives.
    let code = code(&exercise, &[(300_000, time_out(2)), (316_000, time_out(3))]);
    assert!(
        grade(&exercise, &code)
            .expect("it is an exercise")
            .solved
            .is_ok()
    );
    let happened = task(&exercise).happened.as_deref().expect("it has one");
    assert!(happened.contains("never arrived or were replaced"));
}

#[test]
fn a_code_that_does_not_solve_it_is_told_why() {
    let exercise = Lesson::from_json(MAJORITY).expect("it is valid");
    let crash = |at_us, replica: u16| {
        let action = format!(r#"{{"crash": {{"replica": {replica}}}}}"#);
        (at_us, Action::from_json(&action).expect("it is one"))
    };
    let write = r#"{"request": {"operation": {"put": {"key": "x", "value": "1"}}}}"#;
    let write = Action::from_json(write).expect("it is one");
    let solution = solution(&exercise);
    let solved = code(&exercise, &solution);
    assert!(solved.len() < 400, "{solved}");
    let told = grade(&exercise, &solved).expect("it is an exercise").solved;
    assert_eq!(told.expect("it is solved").actions, 2);

    let cut = Action::from_json(r#"{"isolate": {"replica": 5}}"#).expect("it is one");
    let forbidden = [&[(400_000, cut)], &*solution].concat();
    let early = [&[(250_000, write.clone())], &*solution].concat();
    let one = [crash(400_000, 4), (500_000, write)];
    let mut strict = exercise.clone();
    let of_two = strict.steps[1].task.as_mut().expect("it has one");
    of_two.actions = Some(1);
    let mut other = exercise.clone();
    other.recording.scenario.replicas = 7;
    for (exercise, code, why) in [
        (
            &exercise,
            code(&exercise, &forbidden),
            "the action at 0.400000 s is not allowed",
        ),
        (
            &exercise,
            code(&exercise, &early),
            "an action was taken before the task began",
        ),
        (
            &exercise,
            code(&exercise, &one),
            "by 4 s: Answered! But you can lose one more.",
        ),
        (
            &strict,
            solved.clone(),
            "it took 2 actions, and at most 1 is allowed",
        ),
        (&other, solved.clone(), "this belongs to another exercise"),
        (
            &exercise,
            changed(&solved, |it| it.seed = 9),
            "its seed is 9, but the exercise has seed 1",
        ),
        (
            &exercise,
            changed(&solved, |it| it.interventions[0].action = crash(0, 3).1),
            "changed by hand: the run differs from 0.400000 s on",
        ),
        (
            &exercise,
            solved[..50].into(),
            "the end of this link is missing",
        ),
        (
            &exercise,
            exercise.link().expect("it is short"),
            "this is the link to the exercise, not to a solution",
        ),
    ] {
        let said = fault(exercise, &code);
        assert!(said.contains(why), "{said}");
    }
    let error = hand_in(&other, &run(&exercise, &solution)).expect_err("it is another cluster");
    assert!(error.fault.starts_with("this is not a run of the exercise"));
}

/// With individual seeds, a student cannot hand in another student's run.
#[test]
fn everybody_may_have_a_run_of_their_own() {
    let mut exercise = Lesson::from_json(MAJORITY).expect("it is valid");
    exercise.own_seed = true;
    // The teacher has performed an action before the task.
    let write = r#"{"request": {"operation": {"put": {"key": "y", "value": "0"}}}}"#;
    let write = Action::from_json(write).expect("it is one");
    exercise.recording = run(&exercise, &[(200_000, write)]);
    let solution = solution(&exercise);
    let mine = exercise.with_seed(4711);
    assert_eq!(mine.recording.interventions.len(), 1);
    assert_eq!(mine.recording.interventions[0].at_us, 200_000);
    let solved = code(&mine, &solution);
    let graded = grade(&exercise, &solved).expect("it is an exercise");
    assert_eq!(graded.seed, Some(4711));
    assert!(graded.solved.is_ok(), "{:?}", graded.solved);
    let stolen = fault(&exercise, &changed(&solved, |it| it.seed = 4712));
    assert!(stolen.contains("another"), "{stolen}");

    let idle = code(&exercise.with_seed(7), &[]);
    let codes = format!("=A+B,{solved}\nBen,{solved}\nCid,{idle}\nDan,\n");
    let sheet = Sheet::new(&exercise, &codes).expect("there are codes");
    assert_eq!(sheet.solved(), (2, 4));
    let text = sheet.text();
    assert!(
        text.contains("\nBen   with the number 4711  solved at 0."),
        "{text}"
    );
    assert!(
        text.contains(" with 2 actions (number not checked) (the same number as =A+B)\n"),
        "{text}"
    );
    assert!(
        text.contains("\nDan   not solved: there is no code in this line\n"),
        "{text}"
    );
    let csv = sheet.csv();
    let line = format!("\n'=A+B,{solved},yes,0.");
    assert!(csv.contains(&line), "{csv}");
}

/// The student number beside a code must match the seed of its run.
#[test]
fn whoever_copies_from_another_number_is_told() {
    let mut exercise = Lesson::from_json(MAJORITY).expect("it is valid");
    let solution = solution(&exercise);
    let old = code(&exercise, &solution);
    exercise.own_seed = true;
    let a = code(&exercise.with_seed(4711), &solution);
    let idle = code(&exercise.with_seed(4711), &[]);
    for (line, solved) in [
        (format!("4711 Ann: {a}"), true),
        (format!("{a} Ann, 3 May, s-0047 11b"), true),
        (format!("Ann {a}"), true),
        (format!("4712 Bob: {a}"), false),
        (format!("4712 Bob: {idle}"), false),
        (format!("47, 11, Bob: {a}"), false),
        (format!("14711 Bob https://example.org/4711#{a}"), false),
    ] {
        let sheet = Sheet::new(&exercise, &line).expect("there is a code");
        let told = sheet.text();
        assert_eq!(sheet.solved().0 == 1, solved, "{told}");
        let said = if solved {
            "  with the number 4711  solved at 0."
        } else {
            "  not solved: made with the number 4711, which is not in this line\n"
        };
        assert!(told.contains(said), "{told}");
    }

    // Two codes on one line belong to the same student.
    let text = format!("4711 Ann: {idle} {a}\n4712 Bob: {a}\n4713 Old: {old}");
    let told = Sheet::new(&exercise, &text).expect("there are codes");
    let csv = told.csv();
    let told = told.text();
    let lines: Vec<&str> = told.lines().collect();
    assert!(
        lines[0].ends_with(" with 2 actions (the best of 2 codes)"),
        "{told}"
    );
    let copied =
        "made with the number 4711, which is not in this line (the same number as 4711 Ann)";
    assert!(lines[1].ends_with(copied), "{told}");
    let before = "made with the number 1, which is not in this line";
    assert!(lines[2].ends_with(before), "{told}");
    assert!(csv.contains(",the same number as,number,notes\n"), "{csv}");
}

#[test]
fn an_exercise_is_a_link_as_well() {
    let exercise = Lesson::from_json(MAJORITY).expect("it is valid");
    let fragment = exercise.link().expect("it is short");
    assert!(
        fragment.starts_with("exercise.1.") && fragment.len() < 1_800,
        "{}",
        fragment.len()
    );
    let address = format!("https://example.org/#{fragment}\n");
    assert!(is_exercise(&address) && !link::is_link(&address));
    let opened = Lesson::read(&address).expect("it is one");
    assert_eq!(opened.steps, exercise.without_solutions().steps);
    assert_eq!(opened.recording(), exercise.recording());
    let read = Document::read(&address).expect("it holds a recording");
    assert_eq!(read.into_recording(), Ok(exercise.recording()));
    let cut = Lesson::read(&address[..200])
        .expect_err("it is cut")
        .to_string();
    assert!(
        cut.starts_with("link: the end of this link is missing"),
        "{cut}"
    );

    // A teacher may write the link to a run into the file.
    let run = code(&exercise, &solution(&exercise));
    let error = Lesson::read(&run).expect_err("it is a run");
    assert!(error.fault.contains("not to an exercise"), "{error}");
    let with = |recording: &str| {
        let text =
            format!(r#"{{"title": "A", "recording": "{recording}", "steps": [{{"say": "a"}}]}}"#);
        Lesson::from_json(&text)
    };
    let lesson = with(&format!("https://example.org/#{run}")).expect("it is a link");
    assert_eq!(lesson.recording.interventions.len(), 3);
    let error = with(&run[..40]).expect_err("it is cut");
    assert_eq!(error.path, "recording");
    assert!(
        error.fault.starts_with("the end of this link is missing"),
        "{error}"
    );

    let mut long = exercise;
    let numbers = (0..90_000_u64).map(|it| (it * it * it % 9_973).to_string());
    long.steps[0].title = Some(numbers.collect());
    let error = long.link().expect_err("it is long");
    assert!(error.fault.contains("hand out its file"), "{error}");
}

/// The output keeps the input's columns, so that it can be matched with the teacher's list.
#[test]
fn a_table_keeps_its_columns() {
    let exercise = Lesson::from_json(MAJORITY).expect("it is valid");
    let code = code(&exercise, &solution(&exercise));
    let csv = |text: &str| {
        let sheet = Sheet::new(&exercise, text).expect("there is a code");
        let csv = sheet.csv();
        let lines = csv.trim_start_matches('\u{feff}').lines();
        lines.map(str::to_owned).collect::<Vec<_>>()
    };
    let results = "solved,seconds,actions,why not,the same as,seed";
    let page = "https://example.org/raft/";
    let missing = "no,,,there is no code in this line,,";

    let lines = csv(&format!(
        "Name;ID;Link;Note\r\n\"Lee; \"\"Ann\"\"\";0012;\"{page}#{code}\";\"a\nb\"\r\n=A;-1\r\n"
    ));
    assert_eq!(lines[0], format!("Name,ID,Link,Note,{results}"));
    let begin = format!("\"Lee; \"\"Ann\"\"\",0012,{page}#{code},a b,yes,0.");
    assert!(lines[1].starts_with(&begin), "{}", lines[1]);
    assert_eq!(lines[2], format!("'=A,'-1,,,{missing}"));

    // With a title, trailing commas, and the line ends of Excel for Mac.
    let lines = csv(&format!("Lab 1,,\rName,Code,\rAnn,{code},\rBen,,\r"));
    assert_eq!(
        (lines.len(), &lines[0]),
        (3, &format!("Name,Code,,{results}"))
    );
    assert_eq!(lines[2], format!("Ben,,,{missing}"));

    // No heading, and a comma inside an address, which must not count as a separator.
    let lines = csv(&format!("Ann\t{page}?parts=ring,logs#{code}\nBen, B\t"));
    assert_eq!(lines[0], format!(",,{results}"));
    let begin = format!("Ann,{code},yes,0.");
    assert!(lines[1].starts_with(&begin), "{}", lines[1]);
    assert_eq!(lines[2], format!("\"Ben, B\",,{missing}"));

    // These texts are not tables.
    let long = " ,".repeat(90);
    for text in [
        format!("Ann, 12: {code}\nBen"),
        format!("Ann, 12 {page}?parts=ring,logs#{code}\nBen"),
        format!("Ann, 12 {code}\nBen,{long}\nCid,\nDan,"),
    ] {
        let lines = csv(&text);
        assert_eq!(lines[0], format!("who,{results}"));
        assert!(lines[1].starts_with("\"Ann, 12\",yes,"), "{}", lines[1]);
        assert_eq!(lines[2], format!("Ben,{missing}"));
    }
}

/// Lists, mails and tables, with codes that a program has broken over lines.
#[test]
fn codes_are_found_in_texts_as_people_have_them() {
    let exercise = Lesson::from_json(MAJORITY).expect("it is valid");
    let solution = solution(&exercise);
    let a = code(&exercise, &solution);
    let later: Vec<_> = solution
        .iter()
        .map(|(at_us, it)| (at_us + 7, it.clone()))
        .collect();
    let b = code(&exercise, &later);
    let page = "https://example.org/raft/?parts=ring,logs";
    let (begin, end) = a.split_at(70);
    for (text, names) in [
        (
            format!("Ann O'Neil: {a}\n\n{page}#{b} - Ben\r\n"),
            ["Ann O'Neil", "Ben"],
        ),
        (
            format!("\u{feff}* Ann <{page}#{a}>\n* {page}%23{b}, Ben"),
            ["Ann", "Ben"],
        ),
        (
            format!("Name;Code\nAnn;#{a}\n\"Ben\";\"#{b}\""),
            ["Ann", "Ben"],
        ),
        (
            format!("Name,Response 1\n\"Ann, B\",\"It is\n\n{page}#{a}\nBye\"\nBen\t{b}\t{b}"),
            ["Ann, B, It is, Bye", "Ben"],
        ),
        (
            format!("# Group 3\nAnn {begin}\n> {end}\nBen {b}"),
            ["Ann", "Ben"],
        ),
        (format!("Ann {begin}=\n{end}\n---\nBen {b}"), ["Ann", "Ben"]),
    ] {
        let sheet = Sheet::new(&exercise, &text).expect("there are codes");
        assert_eq!(sheet.solved(), (2, 2), "{text}\n{}", sheet.text());
        for (line, name) in sheet.text().lines().zip(names) {
            assert!(line.starts_with(&format!("{name}  ")), "{text}\n{line}");
        }
    }
    // The link to the exercise is no code, and no name.
    let link = exercise.link().expect("it is short");
    let text = format!("Ann: {page}#{link}\nBen: {page}#{link} {b}");
    let sheet = Sheet::new(&exercise, &text).expect("there are codes");
    let told = sheet.text();
    let why =
        "Ann  not solved: this is the link to the exercise, not to a solution\nBen  solved at ";
    assert!(told.starts_with(why), "{told}");

    // A truncated code does not absorb text from the next line.
    let text = format!("Ann {begin}\nBen {b} {a}\nCid\n5\" \"{a}");
    let sheet = Sheet::new(&exercise, &text).expect("there are codes");
    let told = sheet.text();
    // A line for each student, the warning about a shared cluster, and the total.
    assert_eq!(
        (sheet.solved(), told.lines().count()),
        ((2, 4), 6),
        "{told}"
    );
    assert!(
        told.contains("Ann  your decision: the end of the code is missing"),
        "{told}"
    );
    assert!(
        told.contains("Cid  not solved: there is no code in this line"),
        "{told}"
    );
    let error = Sheet::new(&exercise, "Ann\nBen").expect_err("there is none");
    assert_eq!(error.path, "codes");
}

/// Grades a student who makes one press with these actions and then crashes R3. Only one crash is allowed.
/// `"deliver"` stands for the delivery of the newest message. Returns the number of actions that count.
fn grade_press(actions: &[&str], is_marked: bool) -> Result<u64, String> {
    let exercise = Lesson::from_json(
        r#"{"title": "One crash", "recording": {"scenario": {}, "seed": 1, "behaviour": 5},
            "steps": [{"at_us": 1000000, "say": "Crash R3.", "may": ["crash"], "task":
                {"goal": {"replica": 3, "is": "crashed"}, "until_us": 2000000, "actions": 1}}]}"#,
    )
    .expect("it is valid");
    let mut timeline = Timeline::follow(exercise.recording()).expect("it can be followed");
    let there = SeekRequest::to(SeekTo::TimeUs(1_000_000));
    timeline.seek(there).expect("it is a moment").finish();
    for (number, &text) in actions.iter().enumerate() {
        let action = if text == "deliver" {
            let messages = timeline.world().messages().map(|message| message.id);
            let message = messages.max().expect("one is in flight");
            Action::Deliver { message }
        } else {
            Action::from_json(text).expect("it is an action")
        };
        timeline.apply(action).expect("it can be done");
        if is_marked && number > 0 {
            timeline.join_press();
        }
    }
    let crash = Action::crash(ReplicaId(3));
    timeline.apply(crash).expect("it can be done");
    let code = hand_in(&exercise, &timeline.tree()).expect("it is short");
    let graded = grade(&exercise, &code).expect("it is an exercise");
    graded.solved.map(|solved| solved.actions)
}

const AIM: &str = r#"{"mislead": {"client": 1, "replica": 2}}"#;
const GET: &str = r#"{"request": {"operation": {"get": {"key": "x"}}}}"#;
const GROW: &str = r#"{"set_workload": {"workload": {"clients": 150}}}"#;
const SHRINK: &str = r#"{"set_workload": {"workload": {}}}"#;

#[test]
fn the_press_of_a_request_is_allowed_and_not_counted() {
    let direct_put = [
        GROW,
        SHRINK,
        r#"{"mislead": {"client": 102, "replica": 2}}"#,
        r#"{"request": {"client": 102, "operation": {"put": {"key": "x", "value": "1"}}}}"#,
        r#"{"leave": {"client": 102}}"#,
        "deliver",
    ];
    for press in [&[AIM, GET][..], &direct_put] {
        assert_eq!(grade_press(press, true), Ok(1), "{press:?}");
        // The codes of earlier versions mark no presses, and keep their scores.
        assert!(grade_press(press, false).is_err(), "{press:?}");
    }
}

#[test]
fn a_forged_press_hides_no_action_behind_a_request() {
    let crash = r#"{"crash": {"replica": 4}}"#;
    let busier = r#"{"set_workload": {"workload": {"operations_per_second": 7}}}"#;
    let put_by_2 =
        r#"{"request": {"client": 2, "operation": {"put": {"key": "x", "value": "1"}}}}"#;
    let get_by_102 = r#"{"request": {"client": 102, "operation": {"get": {"key": "x"}}}}"#;
    let forged: [&[&str]; 11] = [
        &[GET, crash],
        &[GET, "deliver"],
        &[GROW, SHRINK, GET],
        &[GROW, SHRINK, put_by_2, r#"{"leave": {"client": 2}}"#],
        &[GROW, SHRINK, get_by_102, "deliver"],
        &[AIM, AIM],
        &[GET, r#"{"leave": {"client": 1}}"#],
        &[GET, GROW],
        &[busier, GET, SHRINK],
        &[
            GROW,
            r#"{"mislead": {"client": 2, "replica": 2}}"#,
            GET,
            SHRINK,
        ],
        &[crash, r#"{"crash": {"replica": 5}}"#],
    ];
    for press in forged {
        assert!(grade_press(press, true).is_err(), "{press:?}");
    }
}
