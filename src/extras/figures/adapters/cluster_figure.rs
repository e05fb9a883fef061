//! Checks the figure that a cluster shows, whether its tag or a file holds it.

use raftarium_runs::findings::{self, Showing};
use raftarium_runs::lesson::Lesson;
use raftarium_sim::scenario::ScenarioError;

use crate::blocks::Severity;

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
        may_seed_differ: false,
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
