//! The features that a run with [`Variant::NoOpeningEntry`] refuses.
//!
//! Each of them waits until the leader has committed an entry of its own term. Without the no-op, it would wait for
//! a client's command, which may never come.

use raftarium_raft::variant::Variant;
use raftarium_sentence::{Text, display_in_english, sentence};

use super::action::Action;
use super::{ReadMode, RuleName, Rules, Scenario, ScenarioError};

include!(concat!(env!("OUT_DIR"), "/refused.rs"));

/// A feature that needs the no-op with which a leader begins its term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NeedsNoOp {
    /// A read by read index or by lease.
    Read,
    /// A change of members.
    Change,
}

impl NeedsNoOp {
    pub(crate) fn text(self) -> Text {
        match self {
            Self::Read => sentence!(read_needs_no_op),
            Self::Change => sentence!(change_needs_no_op),
        }
    }

    fn error(self, path: &str) -> ScenarioError {
        ScenarioError::new(path, self.to_string()).in_form(self.text())
    }

    fn of_reads(reads: ReadMode) -> Option<Self> {
        (reads != ReadMode::Log {}).then_some(Self::Read)
    }

    fn of_action(action: &Action) -> Option<Self> {
        match *action {
            Action::SetProtocol { protocol, .. } => Self::of_reads(protocol.reads),
            Action::Request { reads, .. } => Self::of_reads(reads?),
            Action::ChangeMembership { .. } => Some(Self::Change),
            _ => None,
        }
    }
}

display_in_english!(NeedsNoOp);

impl Rules {
    /// True if any replica follows [`Variant::NoOpeningEntry`].
    pub fn has_no_opening_entry(&self) -> bool {
        let variant = RuleName::Variant(Variant::NoOpeningEntry);
        self.iter().any(|rule| rule.name == variant)
    }

    /// Returns the feature for which these rules refuse an action, if they do.
    pub(crate) fn refusal(&self, action: &Action) -> Option<NeedsNoOp> {
        NeedsNoOp::of_action(action).filter(|_| self.has_no_opening_entry())
    }
}

impl Scenario {
    /// Checks that no setting and no timed action needs a no-op that the rules omit.
    pub(super) fn validate_no_op(&self) -> Result<(), ScenarioError> {
        if !self.rules.has_no_opening_entry() {
            return Ok(());
        }
        if let Some(feature) = NeedsNoOp::of_reads(self.protocol.reads) {
            return Err(feature.error("protocol.reads"));
        }
        for (number, timed) in self.actions.iter().enumerate() {
            if let Some(feature) = NeedsNoOp::of_action(&timed.action) {
                let path = format!("actions[{number}].do.{}", timed.action.name());
                return Err(feature.error(&path));
            }
        }
        Ok(())
    }
}
