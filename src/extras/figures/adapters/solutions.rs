//! Recognises a lesson that gives its solutions away, and decides whether it may be published.

use raftarium_runs::lesson::Lesson;

use super::cluster_figure::TagFinding;
use crate::blocks::Severity;

const HAS_SOLUTION: &str = "holds a task's `solution` or `example`, which any reader could download. \
    Use the exercise's link instead, and keep its file out of the site.";

/// The response to a solution in a tag, or in the file that a tag names.
#[derive(Clone, Copy, Default)]
pub(crate) enum SolutionRule {
    /// The notes are only checked, or the author has named the file.
    #[default]
    Warn,
    /// The solution would be published. The message names the setting that permits it.
    Refuse {
        setting: &'static str,
    },
    Permit,
}

impl SolutionRule {
    /// Returns the rule for a build, in which the author may have chosen the option `answers`.
    pub(super) fn for_build(has_answers: bool, setting: &'static str) -> Self {
        if has_answers {
            Self::Permit
        } else {
            Self::Refuse { setting }
        }
    }

    /// Returns the finding for a solution. `holder` names the tag or the file.
    pub(super) fn finding(self, holder: &str) -> Option<TagFinding> {
        match self {
            Self::Warn => Some(TagFinding::warning(format!("{holder} {HAS_SOLUTION}"))),
            Self::Refuse { setting } => Some(TagFinding {
                severity: Severity::Failure,
                message: format!(
                    "{holder} {HAS_SOLUTION} For self-study, permit it with {setting}."
                ),
            }),
            Self::Permit => None,
        }
    }
}

/// True if a text is a lesson whose tasks have a `solution` or an `example`.
pub(super) fn holds_solution(text: &str) -> bool {
    if let Ok(lesson) = Lesson::read(text) {
        return lesson != lesson.without_solutions();
    }
    // A generator may still have to fill in a part of the JSON, and an object in JavaScript needs no quotes.
    let mut printed: String = text.split_whitespace().collect();
    printed.retain(|letter| letter != '"');
    let lists = ["solution:[{", "example:[{"];
    lists.iter().any(|list| printed.contains(list))
}

/// True if a text is a lesson with a solution, or a faulty draft of a lesson with a task.
pub(super) fn may_hold_solution(text: &str) -> bool {
    if Lesson::read(text).is_ok() {
        return holds_solution(text);
    }
    // No reader accepts a draft with a mistake, but a student can still read it. Any field may be missing or misspelled.
    let fields = ["recording", "steps", "task", "goal", "solution"];
    let is_present = |field: &&str| text.contains(&format!("\"{field}\""));
    fields.into_iter().filter(is_present).count() > fields.len() / 2
}
