//! Checks the figure that a cluster shows, whether its tag or a file holds it.

use raftarium_runs::findings::{self, Showing};
use raftarium_runs::lesson::Lesson;
use raftarium_sim::scenario::ScenarioError;

use crate::blocks::Severity;

const HAS_SOLUTION: &str = "holds a task's `solution` or `example`, which any reader could download. \
    Publish a copy without those fields, or the exercise's link.";

/// An error or a warning about a tag.
pub(crate) struct TagFinding {
    pub(crate) severity: Severity,
    pub(crate) message: String,
}

impl TagFinding {
    pub(crate) fn warning(message: String) -> Self {
        Self {
            severity: Severity::Warning,
            message,
        }
    }

    /// Returns the error for a figure that cannot run.
    pub(crate) fn invalid(message: String) -> Self {
        Self {
            severity: Severity::Invalid,
            message,
        }
    }
}

/// The attributes that decide how a tag shows its figure.
#[derive(Clone, Copy)]
pub(crate) struct TagShowing {
    pub(crate) seed: Option<u64>,
    /// True if `parts` names the guide. Without `parts`, only a lesson is shown in the guide.
    pub(crate) names_guide: Option<bool>,
}

/// Plays a document, and returns its findings. Fails with the reason why it cannot run.
pub(super) fn check(text: &str, tag: TagShowing) -> Result<Vec<TagFinding>, ScenarioError> {
    let showing = Showing {
        seed: tag.seed,
        is_guided: tag
            .names_guide
            .unwrap_or_else(|| Lesson::read(text).is_ok()),
    };
    let mut all = Vec::new();
    for finding in findings::check(text, showing)? {
        let severity = if finding.is_mistake {
            Severity::Failure
        } else {
            Severity::Warning
        };
        let message = finding.text.english();
        all.push(TagFinding { severity, message });
    }
    Ok(all)
}

/// Returns a warning if a text is a lesson whose tasks have a `solution` or an `example`. `holder` names the tag or the file.
pub(super) fn solution_warning(text: &str, holder: &str) -> Option<TagFinding> {
    is_lesson_with_solution(text).then(|| TagFinding::warning(format!("{holder} {HAS_SOLUTION}")))
}

pub(super) fn is_lesson_with_solution(text: &str) -> bool {
    Lesson::read(text).is_ok_and(|lesson| lesson != lesson.without_solutions())
}
