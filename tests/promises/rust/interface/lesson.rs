//! The items of `raftarium::lesson`.

use std::fmt::Debug;

use raftarium::lesson;
use raftarium::lesson::{
    Graded, Lesson, NotYet, Offer, Pane, Quiz, QuizAnswer, Sheet, Solved, Step, Task,
};
use raftarium::raft::ReplicaId;
use raftarium::sim::goal::Goal;
use raftarium::sim::scenario::action::Action;
use raftarium::sim::scenario::{ScenarioError, Shipped, StoryEvent, TimedAction};
use raftarium::sim::{Intervention, Recording};
use serde::Serialize;
use serde::de::DeserializeOwned;

fn graded(value: Graded)
where
    Graded: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    let _: &Option<u64> = &value.seed;
    let _: &Result<Solved, String> = &value.solved;
    let _: &Vec<Intervention> = &value.done;
}

fn lesson(value: Lesson)
where
    Lesson: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _: &String = &value.title;
    let _: &Recording = &value.recording;
    let _: &Vec<Step> = &value.steps;
    let _: &Option<String> = &value.learned;
    let _: &bool = &value.own_seed;
    let _: fn(&Lesson) -> Result<(), ScenarioError> = Lesson::validate;
    let _: fn(&Lesson, u64) -> Lesson = Lesson::with_seed;
    let _: fn(&Lesson) -> Result<String, ScenarioError> = Lesson::link;
    let _: fn(&str) -> Result<Lesson, ScenarioError> = Lesson::read;
    let _: fn(&Shipped) -> Lesson = Lesson::of_story;
    let _: fn(&Shipped, &str) -> Result<Lesson, ScenarioError> = Lesson::of_story_with;
    let _: usize = Lesson::JSON_BYTES_MAX;
    let _: fn(&str) -> Result<Lesson, ScenarioError> = Lesson::from_json;
    let _: fn(&Lesson) -> Recording = Lesson::recording;
}

fn not_yet(value: NotYet)
where
    NotYet: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _: &Goal = &value.when;
    let _: &String = &value.say;
    let _: &Vec<TimedAction> = &value.example;
}

fn offer(value: Offer)
where
    Offer: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _: &String = &value.say;
    let _: &Action = &value.action;
}

fn quiz(value: Quiz)
where
    Quiz: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _: &bool = &value.several;
    let _: &Vec<QuizAnswer> = &value.answers;
}

fn quiz_answer(value: QuizAnswer)
where
    QuizAnswer: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _: &String = &value.say;
    let _: &bool = &value.right;
    let _: &Option<String> = &value.why;
}

fn sheet(_: Sheet)
where
    Sheet: Clone + Debug + Send + Sync,
{
    let _: fn(&Lesson, &str) -> Result<Sheet, ScenarioError> = Sheet::new;
    let _: fn(&Sheet) -> (usize, usize) = Sheet::solved;
    let _: fn(&Sheet) -> String = Sheet::text;
    let _: fn(&Sheet) -> String = Sheet::csv;
}

fn solved(value: Solved)
where
    Solved: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    let _: &u64 = &value.at_us;
    let _: &u64 = &value.actions;
}

fn step(value: Step)
where
    Step: Clone + Debug + Default + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _: &Option<String> = &value.title;
    let _: &String = &value.say;
    let _: &Option<u64> = &value.at_us;
    let _: &Option<StoryEvent> = &value.on;
    let _: &Option<ReplicaId> = &value.replica;
    let _: &Option<u64> = &value.from_us;
    let _: &Option<Goal> = &value.so;
    let _: &Vec<Pane> = &value.show;
    let _: &Vec<String> = &value.may;
    let _: &Option<Task> = &value.task;
    let _: fn(&Step, &Action) -> bool = Step::allows;
}

fn task(value: Task)
where
    Task: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _: &Goal = &value.goal;
    let _: &u64 = &value.until_us;
    let _: &Option<u64> = &value.actions;
    let _: &Option<Quiz> = &value.guess;
    let _: &Option<Quiz> = &value.rule;
    let _: &Vec<Offer> = &value.offers;
    let _: &Vec<String> = &value.hints;
    let _: &Vec<NotYet> = &value.not_yet;
    let _: &Vec<TimedAction> = &value.solution;
    let _: &Option<String> = &value.learned;
}

fn pane(value: Pane)
where
    Pane: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        Pane::Ring => {}
        Pane::Logs => {}
        Pane::Terms => {}
        Pane::Timers => {}
        _ => {}
    }
}

fn functions_and_constants_of_lesson() {
    let _: usize = lesson::CODES_BYTES_MAX;
    let _: fn(&Lesson, &str) -> Result<Graded, ScenarioError> = lesson::grade;
    let _: fn(&Lesson, &Recording) -> Result<String, ScenarioError> = lesson::hand_in;
    let _: fn(&str) -> bool = lesson::is_exercise;
}
