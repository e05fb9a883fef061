//! Lists the picture's signs, and decides which of them a lifeline gets.

use raftarium_sim::view::RoleKind;

use super::timeline::StoryTimeline;

/// A small shape with a fixed meaning. `markup/signs.rs` draws it, both in the picture and in the legend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sign {
    /// The receiver accepts a request.
    Acceptance,
    /// The receiver refuses a request.
    Refusal,
    /// A message is lost.
    Loss,
    /// A link is cut.
    Cut,
    /// A replica crashes.
    Crash,
    /// A replica restarts.
    Restart,
    /// A safety property is broken at this replica.
    Harm,
    /// A message starts here, or this entry is new.
    Dot,
    /// This log belongs to a leader, in a figure that has no room for the word.
    Leader,
    /// Likewise, for a candidate.
    Candidate,
    /// Likewise, for a crashed replica.
    Down,
}

impl Sign {
    /// Returns the sign that stands for a role, if it has one. A crashed replica has no role.
    pub(crate) fn of_role(role: Option<RoleKind>) -> Option<Self> {
        match role {
            Some(RoleKind::Leader) => Some(Self::Leader),
            Some(RoleKind::Candidate) => Some(Self::Candidate),
            Some(RoleKind::Follower | RoleKind::PreCandidate) => None,
            None => Some(Self::Down),
        }
    }
}

/// Returns the signs that follow the arrows on a replica's lifeline in a column. The layout puts them side by side,
/// and widens the column for them.
///
/// A sign may depend on the column's events, or on the replica in `timeline.before(column)` and
/// `timeline.after(column)`.
pub(super) fn on_lifeline(timeline: &StoryTimeline, column: usize, id: u16) -> Vec<Sign> {
    let mut signs = Vec::new();
    let events = timeline.exchanges[column].events;
    let mut harms = events.iter().filter_map(|event| event.harm.as_ref());
    if harms.any(|harm| harm.replicas.contains(&id)) {
        signs.push(Sign::Harm);
    }
    signs
}
