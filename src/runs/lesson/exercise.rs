//! Exercises: lessons that a teacher hands out, as a file or a link, and what students hand in.

use raftarium_raft::NUMBER_MAX;
use raftarium_sim::Recording;
use raftarium_sim::scenario::{Rules, Scenario, ScenarioError, Story};

use super::Lesson;
use super::editions::is_world_of;
use crate::link::{self, LeftOut, Shared, SharedView};

/// True if the text looks like a link to an exercise, either a whole address or only its fragment.
pub fn is_exercise(text: &str) -> bool {
    link::is_link_of(link::EXERCISE, text)
}

/// Returns the seed of a student's own cluster, or `None` if the student number has no digit.
///
/// The seed is the number's digits without any other characters: “s-0012 34” gives 1234. If that is too large for a
/// seed, the last 15 digits are used.
pub fn seed_of_number(number: &str) -> Option<u64> {
    let digits: String = number.chars().filter(char::is_ascii_digit).collect();
    let whole = digits.parse().ok().filter(|seed| *seed <= NUMBER_MAX);
    whole.or_else(|| digits[digits.len().saturating_sub(15)..].parse().ok())
}

impl Lesson {
    /// Returns the lesson with another seed. The recorded actions are then applied at their times, where
    /// possible.
    #[must_use]
    pub fn with_seed(&self, seed: u64) -> Self {
        let mut lesson = self.clone();
        if seed != self.recording.seed {
            let other = Recording {
                seed,
                // Pretend that another version made the recording, so that its actions are carried over by
                // time.
                behaviour: 0,
                digests: Vec::new(),
                ..line(&self.recording)
            };
            lesson.recording = match other.in_this_version() {
                Ok(Some(carried)) => Recording {
                    digests: Vec::new(),
                    ..carried.recording
                },
                // Keep the new seed, and leave the actions unconverted. Replaying this recording will report
                // the error.
                _ => other,
            };
        }
        lesson
    }

    /// Returns the lesson without the solutions of its tasks, and without the example attempts of their `not_yet`.
    #[must_use]
    pub fn without_solutions(&self) -> Self {
        let mut lesson = self.clone();
        for task in lesson.steps.iter_mut().flat_map(|step| &mut step.task) {
            task.solution.clear();
            for case in &mut task.not_yet {
                case.example.clear();
            }
        }
        lesson
    }

    /// Returns a URL fragment that encodes the lesson [without its solutions](Self::without_solutions).
    ///
    /// # Errors
    /// If the fragment would be too long for a link, or the lesson's recording can't be put into a link.
    pub fn link(&self) -> Result<String, ScenarioError> {
        self.without_solutions().link_by(|lesson, recording| {
            let mut json = serde_json::to_value(lesson).unwrap_or_default();
            json["recording"] = recording.into();
            json.to_string()
        })
    }

    /// Returns a link to the lesson, including any solutions. The caller supplies the serializer: `json` gets
    /// the lesson and a link to its run, and must write that link in place of the recording. This lets the page
    /// use the browser's serializer, because serde's code is large.
    ///
    /// # Errors
    /// If the lesson or its run does not fit into a link.
    pub fn link_by(
        &self,
        json: impl FnOnce(&Self, &str) -> String,
    ) -> Result<String, ScenarioError> {
        let mut recording = line(&self.recording);
        // The lesson's steps replace the scenario's narration.
        recording.scenario = link::without_words(&recording.scenario);
        let run = run_link(recording)?.ok_or_else(|| {
            let reason = "the exercise's recording has too many actions for a link: hand out its file instead";
            ScenarioError::new("", reason)
        })?;
        let fragment = link::pack_as(link::EXERCISE, json(self, &run).as_bytes());
        if fragment.len() <= link::WHOLE_MAX {
            return Ok(fragment);
        }
        let reason = format!(
            "the link to this exercise would have {} characters, and some programs cut off links after {}: \
             hand out its file instead",
            fragment.len(),
            link::WHOLE_MAX
        );
        Err(ScenarioError::new("", reason))
    }

    /// Opens the [link](Self::link) to an exercise.
    pub(super) fn from_link(text: &str) -> Result<Self, ScenarioError> {
        let bytes = link::unpack_as(link::EXERCISE, text)
            .map_err(|error| ScenarioError::caused_by("link", error.text()))?;
        Self::from_json(&String::from_utf8_lossy(&bytes))
    }
}

/// Returns the code that a student hands in: a link to the student's actions in the exercise, on the branch
/// that is shown.
///
/// # Errors
/// If the recording is not a run of the exercise, or has more actions than fit in a link.
pub fn hand_in(exercise: &Lesson, recording: &Recording) -> Result<String, ScenarioError> {
    if !is_world_of(exercise, &recording.scenario) {
        let reason = "this is not a run of the exercise: it has a different cluster";
        return Err(ScenarioError::new("", reason));
    }
    let rules = &exercise.recording.scenario.rules;
    if !recording.scenario.rules.is_same(rules) {
        let reason = "this is not a run of the exercise: its replicas follow different rules";
        return Err(ScenarioError::new("", reason));
    }
    let run = Recording {
        scenario: link::without_words(&Scenario {
            candidates_catch_up: recording.scenario.candidates_catch_up,
            ..exercise.recording.scenario.clone()
        }),
        ..line(recording)
    };
    if let Some(code) = run_link(run.clone())? {
        return Ok(code);
    }
    // A long story brings thousands of actions, whose digests don't compress. The exercise's link has none either.
    let shorter = Recording {
        digests: Vec::new(),
        ..run
    };
    run_link(shorter)?.ok_or_else(|| {
        let reason = "there are too many actions to fit into a code: start the exercise again, and use fewer";
        ScenarioError::new("", reason)
    })
}

/// True if the scenarios differ at most in title, narration, seed and rules.
pub(super) fn is_same_world(one: &Scenario, other: &Scenario) -> bool {
    let world = |scenario: &Scenario| Scenario {
        title: String::new(),
        story: Story::default(),
        seed: None,
        rules: Rules::default(),
        ..scenario.clone()
    };
    world(one) == world(other)
}

/// Returns the shown branch of a recording, without its name, its end and the shown moment.
pub(super) fn line(recording: &Recording) -> Recording {
    Recording {
        name: String::new(),
        end: None,
        shown: None,
        ..recording.clone().shown_line()
    }
}

/// Returns a link to the run with the default view, or `None` if the link would be too long.
pub(super) fn run_link(recording: Recording) -> Result<Option<String>, ScenarioError> {
    let shared = Shared {
        recording,
        view: SharedView::default(),
        shipped: None,
    };
    let address = shared.link();
    let address = address.map_err(|it| ScenarioError::new("recording", it.to_string()))?;
    let whole = address.left_out == LeftOut::Nothing;
    Ok(address.fragment.filter(|_| whole))
}
