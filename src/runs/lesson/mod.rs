//! Lessons: a run, a step-by-step explanation of it, and tasks for the learner.
//!
//! A lesson is a hand-written file. Every shipped scenario is a lesson too, whose steps come from its narration.
//!
//! ```
//! use raftarium_runs::lesson::Lesson;
//!
//! let lesson = Lesson::from_json(
//!     r#"{
//!       "title": "A leader",
//!       "recording": { "scenario": { "replicas": 3 }, "seed": 1, "behaviour": 5 },
//!       "steps": [
//!         { "say": "Nobody leads.", "so": { "not": { "leader": "any" } } },
//!         { "on": "leader_elected", "say": "Now somebody does. Get rid of it.", "may": ["crash"],
//!           "task": { "goal": { "running": 2 }, "until_us": 2000000,
//!             "solution": [{ "at_us": 1000000, "do": { "crash": { "replica": "leader" } } }] } }
//!       ]
//!     }"#,
//! )?;
//! assert_eq!(lesson.steps.len(), 2);
//! # Ok::<(), raftarium_sim::scenario::ScenarioError>(())
//! ```
//!
//! Reading a lesson as a [document](crate::document::Document) gives the recording in it.

mod check;
mod decide;
mod editions;
mod exercise;
mod file;
pub mod foresight;
mod grade;
mod joined;
mod presses;
mod replay;
mod shipped;
mod subject;

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::ClientId;
use raftarium_sim::goal::is_called;
use raftarium_sim::scenario::action::Action;
use raftarium_sim::scenario::{Scenario, Story, StoryEvent, StoryStep, TimedAction};
use raftarium_sim::{Goal, Recording};
use serde::{Deserialize, Serialize};

pub(crate) use self::decide::Incoming;
pub use self::decide::{RuleCase, Ruling};
pub use self::exercise::{hand_in, is_exercise, seed_of_number};
pub use self::grade::{BY_ITSELF, Graded, Solved, grade};
pub use self::joined::{join_codes, run_of_task};
pub use self::replay::{Replayed, Replayer, TaskResult};
pub use self::subject::Subject;

/// A run, with the steps that explain it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "file::LessonFile")]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Lesson {
    /// A short name for menus.
    pub title: String,
    /// The run. In a file, this may also be a link to a run.
    pub recording: Recording,
    /// The steps: 1 to 64, with at most 16,384 bytes of `say` in total.
    pub steps: Vec<Step>,
    /// A summary of what the lesson taught, shown at its end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub learned: Option<String>,
    /// If true, each learner gets their own run, whose seed is a number that they enter, such as their
    /// student number.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub own_seed: bool,
}

/// A step of a lesson. It is triggered in the same way as a step of a [narration](StoryStep).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Step {
    /// A short heading for the step.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The text shown to the learner at this step.
    #[serde(default)]
    pub say: String,
    /// The earliest virtual time of the step, in microseconds. It must not be before that of an earlier step.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at_us: Option<u64>,
    /// The kind of event that triggers the step, at its first occurrence after the previous step.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on: Option<StoryEvent>,
    /// If set, only an event of this replica triggers the step.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replica: Option<ReplicaId>,
    /// If set, only an event of this client triggers the step.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub client: Option<ClientId>,
    /// The virtual time in microseconds at which playback towards this step starts. If it is later than the
    /// previous step, the page skips the time in between.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from_us: Option<u64>,
    /// A condition that must hold at this step for the step's text to be true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub so: Option<Goal>,
    /// The things that the step's text is about. They are outlined.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(target_family = "wasm", tsify(type = "StepSubject[]"))]
    pub about: Vec<Subject>,
    /// The panes that the page shows at this step, besides the ring of replicas.
    #[serde(default)]
    pub show: Vec<Pane>,
    /// The arrangement of the stage at this step. The default is the ring.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub layout: Option<StepLayout>,
    /// The names of the regions for [`StepLayout::Regions`], in the order of their lowest replicas.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub regions: Vec<String>,
    /// The actions that the learner may take at this step: names of actions, or the groups `links`, `timers`,
    /// `clocks` and `members`.
    #[serde(default)]
    pub may: Vec<String>,
    /// The task that the learner must solve at this step.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub task: Option<Task>,
}

/// An arrangement of the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum StepLayout {
    /// The replicas on a ring, for crashes and elections.
    Ring,
    /// A full-width row for each replica's log, for log repair and commits.
    Rows,
    /// Each replica's memory above its disk.
    Disk,
    /// The replicas in regions. Replicas with a fast link between them share a region.
    Regions,
}

/// A part of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Pane {
    /// The ring of replicas and their messages, which is always shown.
    Ring,
    /// The logs side by side.
    Logs,
    /// The leader of each term.
    Terms,
    /// The timers.
    Timers,
    /// The first leader's lease and its followers' promises, as bars on a time axis. They replace the logs.
    Leases,
    /// A mark on the entry that the learner's read waits for, in the rows of logs.
    ReadIndex,
    /// The time that each of the learner's last three reads took, as bars below the rows of logs.
    ReadTimes,
}

/// A goal for the learner to reach. The task begins at its step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Task {
    /// The goal that the learner must reach.
    pub goal: Goal,
    /// The deadline, in microseconds of virtual time since the start of the run. In a run by hand, each move takes
    /// 10 ms, so this limits the moves.
    pub until_us: u64,
    /// The maximum number of actions. Client requests are not counted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub actions: Option<u64>,
    /// The points that the task is worth when it is graded, 0 to 1,000. The default is 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub points: Option<u32>,
    /// A prediction that the learner makes before time continues. The run then shows the answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guess: Option<Quiz>,
    /// Makes the task "Be a replica": the learner decides about this message in its receiver's place, and the
    /// protocol's rule judges the answer. As with `guess`, the goal must be reached without any action.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub decide: Option<Incoming>,
    /// A sentence that describes what the learner has brought about. It is shown when the goal is reached.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub happened: Option<String>,
    /// A question asked once the goal is reached: which rule should have prevented this outcome?
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rule: Option<Quiz>,
    /// Actions that are offered as buttons, because the picture of the cluster has no control for them.
    #[serde(default)]
    pub offers: Vec<Offer>,
    /// A key that the page reads for the learner after each of their actions.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reads: Option<String>,
    /// Hints, each of which says more than the one before it.
    #[serde(default)]
    pub hints: Vec<String>,
    /// Feedback on attempts that miss the goal. The first whose condition holds is shown.
    #[serde(default)]
    pub not_yet: Vec<NotYet>,
    /// A sequence of actions that reaches the goal.
    #[serde(default)]
    pub solution: Vec<TimedAction>,
    /// A summary of what the task taught.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub learned: Option<String>,
}

/// A question with answers to choose from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Quiz {
    /// True if more than one answer may be correct, so that the learner may choose several. Otherwise exactly
    /// one is correct.
    #[serde(default)]
    pub several: bool,
    /// The answers, two at least.
    pub answers: Vec<QuizAnswer>,
}

/// An answer to choose.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct QuizAnswer {
    /// The text of the answer.
    pub say: String,
    /// True if this answer is correct.
    #[serde(default)]
    pub right: bool,
    /// The explanation shown to a learner who chose this answer wrongly, or wrongly left it out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub why: Option<String>,
}

/// An action with a name for its button.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Offer {
    /// The button's label.
    pub say: String,
    /// The action that the button applies.
    #[serde(rename = "do")]
    pub action: Action,
}

/// Feedback on an attempt that does not reach the goal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct NotYet {
    /// The condition that identifies such an attempt.
    #[serde(rename = "if")]
    pub when: Goal,
    /// The text that explains why the attempt does not solve the task.
    pub say: String,
    /// An example of such an attempt, for checking the lesson.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub example: Vec<TimedAction>,
}

impl Lesson {
    /// The maximum size of a lesson's JSON, in bytes.
    pub const JSON_BYTES_MAX: usize = Scenario::JSON_BYTES_MAX;

    /// Returns the run with the steps as its scenario's narration, so that code that follows a narration also follows
    /// the lesson.
    pub fn recording(&self) -> Recording {
        let steps = self.steps.iter().map(|step| StoryStep {
            say: step.say.clone(),
            at_us: step.at_us,
            on: step.on,
            replica: step.replica,
            client: step.client,
        });
        let mut recording = self.recording.clone();
        recording.scenario.story = Story::Steps(steps.collect());
        recording
    }
}

impl Step {
    /// True if the learner may take this action at this step.
    pub fn allows(&self, action: &Action) -> bool {
        self.may.iter().any(|name| is_called(action, name))
    }
}

impl Task {
    /// True if the learner answers a question in place of acting: the task has `guess` or `decide`.
    pub fn is_question(&self) -> bool {
        self.guess.is_some() || self.decide.is_some()
    }
}
