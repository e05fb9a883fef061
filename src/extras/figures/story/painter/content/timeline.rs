//! Groups a story's events into exchanges, and keeps the state of the cluster between them.
//!
//! An *exchange* is messages that travel together, with their replies, or an event such as a crash. Each becomes one
//! *column* of the picture, and each replica one *row*. For `A wins`, with two replicas:
//!
//! ```text
//! state 0      A and B are followers
//! exchange 0   A times out
//! state 1      A is a candidate
//! exchange 1   A's request reaches B, and B's vote reaches A
//! state 2      A is the leader
//! ```

use std::ops::Range;

use raftarium_sentence::Text;
use raftarium_sim::view::RoleKind;

use super::exchange::Exchange;
use super::row_of;
use crate::story::{MessageFate, PerformedEvent, ReplicaChange, StoryMessage, StoryPerformance};

/// The exchanges of a whole story.
pub(crate) struct StoryTimeline<'a> {
    /// The exchange of each column.
    pub exchanges: Vec<Exchange<'a>>,
    /// The state before each column, and the one after the last.
    pub states: Vec<ClusterState<'a>>,
    /// The columns of each step.
    pub steps: Vec<Range<usize>>,
}

/// The cluster between two exchanges.
#[derive(Clone)]
pub(crate) struct ClusterState<'a> {
    /// The latest change of each replica, by row. It holds the replica's whole state, but only a difference for the log.
    pub replicas: Vec<&'a ReplicaChange>,
    /// The number of delayed messages on each [track](track_of), which is a line between two rows.
    pub delayed: Vec<usize>,
    /// A few words about the requests that wait, if any do.
    pub waiting: Option<&'a Text>,
}

impl<'a> StoryTimeline<'a> {
    pub(super) fn of(story: &'a StoryPerformance) -> Self {
        let mut state = ClusterState {
            replicas: story.opening.iter().collect(),
            delayed: vec![0; story.names.len()],
            waiting: None,
        };
        // The story's set-up may have left messages delayed, or a client waiting.
        state.apply(&story.under_way);
        let mut timeline = Self {
            exchanges: Vec::new(),
            states: vec![state.clone()],
            steps: Vec::new(),
        };
        for step in &story.steps {
            let first_column = timeline.exchanges.len();
            let mut rest = &step.events[..];
            while !rest.is_empty() {
                let exchange = Exchange::first_of(rest, &state);
                rest = &rest[exchange.events.len()..];
                for event in exchange.events {
                    state.apply(event);
                }
                timeline.exchanges.push(exchange);
                timeline.states.push(state.clone());
            }
            timeline.steps.push(first_column..timeline.exchanges.len());
        }
        timeline
    }

    pub(crate) fn before(&self, column: usize) -> &ClusterState<'a> {
        &self.states[column]
    }

    pub(super) fn after(&self, column: usize) -> &ClusterState<'a> {
        &self.states[column + 1]
    }

    pub(crate) fn after_step(&self, step: usize) -> &ClusterState<'a> {
        &self.states[self.steps[step].end]
    }
}

impl<'a> ClusterState<'a> {
    pub(super) fn replica(&self, id: u16) -> &'a ReplicaChange {
        self.replicas[row_of(id)]
    }

    /// Returns the replica that speaks for the cluster: the latest leader, or else the replica with the longest log.
    pub(super) fn foremost(&self) -> &'a ReplicaChange {
        let replicas = self.replicas.iter().copied();
        let leaders = replicas
            .clone()
            .filter(|replica| replica.role == Some(RoleKind::Leader));
        leaders
            .max_by_key(|leader| leader.term)
            .or_else(|| replicas.max_by_key(|replica| replica.length()))
            .expect("a story with steps has replicas")
    }

    /// True if the first track that differs has gained a message. Vectors compare lexicographically.
    pub(super) fn has_more_delayed_than(&self, earlier: &ClusterState) -> bool {
        self.delayed > earlier.delayed
    }

    fn apply(&mut self, event: &'a PerformedEvent) {
        for change in &event.changes {
            self.replicas[row_of(change.id)] = change;
        }
        for message in &event.messages {
            if message.fate == MessageFate::Delayed {
                self.delayed[track_of(message)] += 1;
            } else if message.is_late {
                // A message that was delayed earlier leaves its track.
                // The count may be 0, if a question hides the event that delayed the message.
                let count = &mut self.delayed[track_of(message)];
                *count = count.saturating_sub(1);
            }
        }
        self.waiting = (!event.waiting.is_empty()).then_some(&event.waiting);
    }
}

/// Returns the track on which a message between replicas waits if it is delayed. Track `n` is a line along the top of
/// row `n`. A message waits next to its receiver, on the sender's side: one for row 1 waits on track 1 if it comes from
/// row 0, and on track 2 if it comes from row 2.
pub(super) fn track_of(message: &StoryMessage) -> usize {
    let receiver = row_of(message.to);
    let comes_from_above = message.from < message.to;
    if comes_from_above {
        receiver
    } else {
        receiver + 1
    }
}
