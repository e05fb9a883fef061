//! Groups a story's events into exchanges, and keeps the state of the cluster between them.
//!
//! Each exchange becomes one column of the picture. For `A wins`, with two replicas:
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

use super::row_of;
use crate::sim::view::RoleKind;
use crate::story::performance::CLIENT;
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

/// Messages that travel together, with the replies that arrive at once. Events without messages, such as crashes, form
/// exchanges too.
pub(crate) struct Exchange<'a> {
    pub events: &'a [PerformedEvent],
    /// The messages that get arrows.
    pub messages: &'a [StoryMessage],
    /// The replies that arrive at once. They get only a tick or a cross.
    pub replies: &'a [StoryMessage],
}

/// The cluster between two exchanges.
#[derive(Clone)]
pub(crate) struct ClusterState<'a> {
    /// The latest change of each replica, by row. It holds the replica's whole state, but only a difference for the log.
    pub replicas: Vec<&'a ReplicaChange>,
    /// The number of delayed messages on each [track](track_of).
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

impl<'a> Exchange<'a> {
    /// Returns the exchange with which these events begin. There must be at least one event.
    ///
    /// | the first event | example | the exchange |
    /// |---|---|---|
    /// | has no messages, and changes the network | a split | that event |
    /// | has no messages otherwise | a crash | the events that `count_concurrent` counts |
    /// | has messages, and the next event `completes` it | a request whose reply arrives | both events |
    /// | has messages otherwise | a request whose reply is lost | that event |
    fn first_of(events: &'a [PerformedEvent], before: &ClusterState) -> Self {
        let first = &events[0];
        let alone = Self {
            events: &events[..1],
            messages: &first.messages,
            replies: &[],
        };
        if first.messages.is_empty() {
            let count = count_concurrent(events, before).max(1);
            return Self {
                events: &events[..count],
                ..alone
            };
        }
        match events.get(1) {
            Some(next) if completes(next, first) => Self {
                events: &events[..2],
                replies: &next.messages,
                ..alone
            },
            _ => alone,
        }
    }

    /// Returns the client's request or the answer to it. Such a message has an exchange to itself.
    pub(super) fn client_message(&self) -> Option<&'a StoryMessage> {
        let first = self.messages.first();
        first.filter(|message| message.from == CLIENT || message.to == CLIENT)
    }

    /// True if one label above the column can stand for all messages.
    pub(super) fn has_one_label(&self) -> bool {
        self.messages
            .iter()
            .all(|message| message.label == self.messages[0].label)
    }

    pub(super) fn changes(&self) -> impl Iterator<Item = &'a ReplicaChange> {
        self.events.iter().flat_map(|event| &event.changes)
    }

    pub(super) fn has_harm(&self) -> bool {
        self.events.iter().any(|event| event.harm.is_some())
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

/// True if `next` comes from the same line of the story as `first`, and all its messages are replies to `first` that
/// arrive. An event without messages qualifies too.
fn completes(next: &PerformedEvent, first: &PerformedEvent) -> bool {
    next.line == first.line
        && next
            .messages
            .iter()
            .all(|message| is_prompt_reply(message, &first.messages))
}

fn is_prompt_reply(message: &StoryMessage, requests: &[StoryMessage]) -> bool {
    let is_reply = requests
        .iter()
        .any(|request| request.reply == Some(message.id));
    is_reply && message.fate == MessageFate::Arrives
}

/// Counts the leading events that can share a column, as `A crashes` and `B restarts` do. They occur at different
/// replicas, with no message between them, so their order does not matter.
fn count_concurrent(events: &[PerformedEvent], before: &ClusterState) -> usize {
    let mut busy = Vec::new();
    for (count, event) in events.iter().enumerate() {
        let mut involved: Vec<u16> = event.changes.iter().map(|change| change.id).collect();
        involved.extend(event.remarks.iter().map(|&(id, _)| id));
        let repeats_replica = involved.iter().any(|id| busy.contains(id));
        // Messages and changes to the network need the column's heading for themselves.
        let needs_heading = !event.messages.is_empty() || changes_network(event, before);
        if repeats_replica || needs_heading {
            return count;
        }
        busy.extend(involved);
    }
    events.len()
}

fn changes_network(event: &PerformedEvent, before: &ClusterState) -> bool {
    event.changes.iter().any(|new| {
        let old = before.replica(new.id);
        new.side != old.side || new.cut_to != old.cut_to
    })
}
