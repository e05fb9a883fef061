//! The solutions of the exercises that are ready to set. The site must not contain them.
//!
//! A solution uses only what a student sees, and waits between its moves for a time that depends on the student number.

use raftarium_runs::lesson::{Lesson, grade, hand_in};
use raftarium_sim::Timeline;
use raftarium_sim::action::Action;
use raftarium_sim::view::{ReplicaView, RoleKind, Status};
use serde_json::{Value, json};

use crate::seeds::seeds;

/// The time for which an attempt runs on after its last move.
const AFTER_US: u64 = 3_000_000;

#[derive(Clone)]
struct Student {
    timeline: Timeline,
    pause_us: u64,
}

impl Student {
    /// Returns a student at the beginning of the task.
    fn new(exercise: &Lesson, number: u64) -> Self {
        let step = &exercise.steps[0];
        let (task, begins_us) = step.task.as_ref().zip(step.at_us).expect("it has a task");
        let mut timeline =
            Timeline::follow(exercise.with_seed(number).recording()).expect("it runs");
        timeline
            .pursue(vec![task.goal.clone()], begins_us)
            .expect("the goal is valid");
        let mut student = Self {
            timeline,
            pause_us: 10_000 + number % 40 * 10_000,
        };
        student.wait(begins_us);
        student
    }

    fn has_solved(&self) -> bool {
        self.timeline.world().goals()[0].since.is_some()
    }

    fn wait(&mut self, us: u64) {
        let until_us = self.timeline.world().now_us() + us;
        let timeline = &mut self.timeline;
        while timeline.due_at().is_some_and(|at_us| at_us <= until_us) && timeline.step().is_ok() {}
        timeline.advance(until_us);
    }

    /// Lets time run until the cluster shows something.
    #[track_caller]
    fn until(&mut self, is_shown: impl Fn(&Self) -> bool) {
        while !is_shown(self) {
            let now_us = self.timeline.world().now_us();
            self.wait(100_000);
            let goes_on = (now_us + 1..30_000_000).contains(&self.timeline.world().now_us());
            assert!(
                goes_on,
                "student {} waits in vain after {:?}",
                self.timeline.recording().seed,
                self.timeline.recording().interventions
            );
        }
    }

    #[track_caller]
    fn act(&mut self, action: &Value) {
        self.timeline
            .apply(parsed(action))
            .expect("the move is possible");
        self.wait(self.pause_us);
    }

    #[track_caller]
    fn each(&mut self, verb: &str, replicas: &[u16]) {
        for replica in replicas {
            self.act(&json!({ verb: { "replica": replica } }));
        }
    }

    /// Puts x = 1, and waits for the answer.
    #[track_caller]
    fn save(&mut self, client: u16) {
        self.act(&put(client));
        self.until(|student| {
            student
                .timeline
                .world()
                .view()
                .clients
                .iter()
                .all(|client| client.current.is_none())
        });
    }

    fn replicas(&self, is_wanted: impl Fn(&ReplicaView) -> bool) -> Vec<u16> {
        let replicas = self.timeline.world().view().replicas;
        replicas
            .iter()
            .filter(|replica| is_wanted(replica))
            .map(|replica| replica.id.0)
            .collect()
    }

    fn leaders(&self) -> Vec<u16> {
        self.replicas(|replica| {
            replica.status == Status::Running && replica.role == RoleKind::Leader
        })
    }

    fn followers(&self) -> Vec<u16> {
        self.replicas(|replica| {
            replica.status == Status::Running && replica.role != RoleKind::Leader
        })
    }

    /// True if there is a leader, and all running replicas have committed the longest of their logs.
    fn is_settled(&self) -> bool {
        let mut replicas = self.timeline.world().view().replicas;
        replicas.retain(|replica| replica.status == Status::Running);
        let last = replicas.iter().map(|replica| replica.durable_index).max();
        self.leaders().len() == 1
            && replicas
                .iter()
                .all(|replica| Some(replica.commit_index) == last)
    }
}

fn parsed(action: &Value) -> Action {
    Action::from_json(&action.to_string()).expect("it is an action")
}

fn put(client: u16) -> Value {
    json!({ "request": { "client": client, "operation": { "put": { "key": "x", "value": "1" } } } })
}

/// Returns each single move that the page offers in an exercise.
fn single_moves(exercise: &Lesson) -> Vec<Action> {
    let (step, replicas) = (&exercise.steps[0], exercise.recording.scenario.total());
    let mut moves = Vec::new();
    for replica in 1..=replicas {
        for verb in [
            "crash",
            "restart",
            "isolate",
            "rejoin",
            "time_out",
            "take_snapshot",
        ] {
            moves.push(parsed(&json!({ verb: { "replica": replica } })));
        }
        for other in 1..replica {
            moves.extend(["cut", "heal"].map(|verb| {
                parsed(&json!({ verb: { "from": replica, "to": other, "both": true } }))
            }));
        }
    }
    moves.retain(|action| step.allows(action));
    let offers = step.task.iter().flat_map(|task| &task.offers);
    moves.extend(offers.map(|offer| offer.action.clone()));
    moves.push(parsed(&put(1)));
    moves
}

/// Checks for 40 student numbers that the grader accepts the solution, and that neither waiting nor a single move
/// reaches the goal. The numbers take turns with the single moves, and the first number tries them all.
/// Each of the 40 has a different pause. `SEEDS=0..200` tries more.
fn check(name: &str, solve: fn(&mut Student)) {
    let path = format!(
        "{}/www/src/features/grading/ready/{name}.json",
        env!("CARGO_MANIFEST_DIR")
    );
    let file =
        Lesson::from_json(&std::fs::read_to_string(path).expect("it exists")).expect("it is valid");
    assert!(!file.recording.scenario.candidates_catch_up);
    assert!(file.own_seed && file == file.without_solutions());
    let exercise = Lesson::read(&file.link().expect("it fits into a link")).expect("it opens");
    let moves = single_moves(&exercise);
    for (index, seed) in seeds(0..40).enumerate() {
        let number = 7_100_000 + 1_237 * seed;
        let mut student = Student::new(&exercise, number);
        let tried = if index == 0 {
            &moves[..]
        } else {
            std::slice::from_ref(&moves[index % moves.len()])
        };
        for single in tried.iter().map(Some).chain([None]) {
            let mut lazy = student.clone();
            if single.is_none_or(|action| lazy.timeline.apply(action.clone()).is_ok()) {
                lazy.wait(AFTER_US);
                assert!(!lazy.has_solved(), "student {number} needs only {single:?}");
            }
        }
        solve(&mut student);
        student.until(Student::has_solved);
        let code = hand_in(&exercise, &student.timeline.tree()).expect("it is short");
        let graded = grade(&file, &code).expect("it can be graded");
        assert_eq!((graded.seed, graded.solved.err()), (Some(number), None));
    }
}

#[test]
fn two_links() {
    check("two-links", |student| {
        let running = student.followers();
        for other in &running[1..3] {
            student.act(&json!({ "heal": { "from": running[0], "to": other, "both": true } }));
        }
    });
}

#[test]
fn three_leaders() {
    check("three-leaders", |student| {
        let mut isolated = Vec::new();
        for leaders in 2..=3 {
            let mut new = student.leaders();
            new.retain(|leader| !isolated.contains(leader));
            student.each("isolate", &new);
            isolated.extend(new);
            student.until(|student| student.leaders().len() == leaders);
        }
        student.each("rejoin", &isolated);
    });
}

#[test]
fn lost_entry() {
    check("lost-entry", |student| {
        let followers = student.followers();
        let holders = [student.leaders()[0], followers[0]];
        student.each("crash", &followers[1..]);
        student.act(&put(1));
        student.wait(100_000);
        student.each("crash", &holders);
        student.each("restart", &followers[1..]);
        student.until(Student::is_settled);
        student.each("restart", &holders);
    });
}

#[test]
fn figure_8() {
    check("figure-8", |student| {
        assert_eq!(student.timeline.world().messages().count(), 0);
        student.each("restart", &[5]);
        student.each("time_out", &[5, 5]);
        for _ in 0..5 {
            student.act(&json!({ "deliver_all": {} }));
        }
    });
}

#[test]
fn three_at_a_time() {
    check("three-at-a-time", |student| {
        let mut replicas = student.timeline.world().view().replicas;
        replicas.sort_by_key(|replica| replica.durable_index);
        let by_length: Vec<u16> = replicas.iter().map(|replica| replica.id.0).collect();
        student.each("restart", &by_length[2..]);
        for next in &by_length[..2] {
            student.until(Student::is_settled);
            student.each("crash", &student.followers()[..1]);
            student.each("restart", &[*next]);
        }
    });
}

#[test]
fn bad_disk() {
    check("bad-disk", |student| {
        student.each("crash", &[3]);
        student.until(Student::is_settled);
        student.save(1);
        student.each("crash", &[2]);
        student.act(&json!({ "lose_entries": { "replica": 1, "count": 1 } }));
        student.each("restart", &[1, 3]);
    });
}

#[test]
fn stale_read() {
    check("stale-read", |student| {
        let leader = student.leaders()[0];
        for follower in student.followers() {
            student.act(&json!({ "cut": { "from": leader, "to": follower, "both": true } }));
        }
        student.save(2);
        student.act(&json!({ "request": { "operation": { "get": { "key": "x" } } } }));
    });
}

#[test]
fn two_of_five() {
    check("two-of-five", |student| {
        let mut running = student.replicas(|replica| replica.status == Status::Running);
        let mut voters = [1, 2, 3];
        if !voters.contains(&running[1]) {
            voters = [3, 4, 5];
            running.reverse();
        }
        student.act(&json!({ "change_membership": { "voters": voters } }));
        student.wait(200_000);
        student.each("crash", &running[2..]);
        student.save(1);
    });
}

#[test]
fn snapshot_relay() {
    fn catch_up(student: &mut Student, replica: u16) {
        student.each("crash", &[replica]);
        student.save(1);
        student.each("take_snapshot", &student.leaders());
        // Entries that are still in flight must not reach the replica.
        student.wait(100_000);
        student.each("restart", &[replica]);
        student.until(Student::is_settled);
    }
    check("snapshot-relay", |student| {
        catch_up(student, 3);
        student.each("time_out", &[3]);
        student.until(|student| student.leaders() == [3]);
        catch_up(student, 1);
    });
}
