//! Removes from a performance whatever would give away the answers to a step's questions.
//!
//! The result depends only on the kinds of the questions, and never on their answers.

use raftarium_sentence::{Text, ToText, sentence};

use super::columns::Timeline;
use super::{Painter, PictureOptions};
use crate::sim::view::MessageKind;
use crate::story::{MessageFate, PerformedEvent, ReplicaChange, StoryPerformance};

impl Painter<'_> {
    /// Calls `draw` with a painter of one step, as a reader sees it before answering. The measures stay the same.
    pub(super) fn unanswered<T>(&self, position: usize, draw: impl FnOnce(&Painter) -> T) -> T {
        let questions = &self.story.steps[position].questions;
        let hides_commits = questions.iter().any(|question| question.is_about_commits);
        let mut story = self.story.clone();
        story.steps.truncate(position + 1);
        story.error = None;
        if hides_commits {
            hide_commits(&mut story);
        }
        if !questions.iter().all(|question| question.is_about_commits) {
            let before = &self.timeline.moments[self.timeline.steps[position].start];
            let mut replicas: Vec<_> = before.replicas.iter().copied().cloned().collect();
            replicas
                .iter_mut()
                .filter(|_| hides_commits)
                .for_each(forget_commits);
            hide_outcome(&mut story.steps[position].events, replicas);
        }
        let options = PictureOptions {
            range: Some((position + 1, position + 1)),
            answers: false,
            ..self.options.clone()
        };
        draw(&Painter {
            story: &story,
            options: &options,
            timeline: Timeline::of(&story),
            hides_commits,
            ..*self
        })
    }
}

/// Keeps the messages and the logs, from which the reader can work out the commits, the stores and the clients' results.
fn hide_commits(story: &mut StoryPerformance) {
    story.opening.iter_mut().for_each(forget_commits);
    let mut latest = story.opening.clone();
    for step in &mut story.steps {
        // After its first exchange, a line sends accepted heartbeats only to announce a commit or to confirm a read.
        let (mut line, mut hidden_replies) = (0, Vec::new());
        step.events.retain(|event| {
            let is_first = std::mem::replace(&mut line, event.line) != event.line;
            let (messages, Some(first)) = (&event.messages, event.messages.first()) else {
                return true;
            };
            let announces = !is_first
                && messages.iter().all(|it| {
                    it.kind == MessageKind::Heartbeat && it.refusal.is_none() && !it.is_late
                });
            if announces {
                hidden_replies = messages.iter().map(|message| message.reply).collect();
            }
            // The log of a leader may grow on a commit, and all later changes build on that.
            let has_entries = event
                .changes
                .iter()
                .any(|change| !change.appended.is_empty());
            has_entries || !(announces || first.to == 0 || hidden_replies.contains(&Some(first.id)))
        });
        line = 0;
        for event in &mut step.events {
            let is_first = std::mem::replace(&mut line, event.line) != event.line;
            let is_cause = is_first || event.messages.iter().any(|message| message.reply.is_some());
            keep_only_the_cause(event, is_cause);
            event.changes.retain_mut(|change| {
                forget_commits(change);
                let mut before =
                    std::mem::replace(&mut latest[usize::from(change.id) - 1], change.clone());
                keep_log(&mut before);
                before != *change
            });
        }
    }
}

fn forget_commits(replica: &mut ReplicaChange) {
    (replica.commit, replica.keys) = (0, 0);
    replica.store.clear();
}

/// Stops the step at its last line with messages between replicas, or else at its last line, so that the reader predicts
/// the result. From there on, each line shows only what it sets in motion.
fn hide_outcome(events: &mut Vec<PerformedEvent>, mut shown: Vec<ReplicaChange>) {
    let has_exchange =
        |event: &&PerformedEvent| event.messages.iter().any(|it| it.from != 0 && it.to != 0);
    let Some(last) = events.iter().rfind(has_exchange).or(events.last()) else {
        return;
    };
    let line = last.line;
    let in_line = || (0..events.len()).filter(|&at| events[at].line == line);
    let stop = in_line()
        .find(|&at| !events[at].messages.is_empty())
        .or(in_line().next())
        .unwrap_or(0);
    let rest = events.split_off(stop);
    for change in events.iter().flat_map(|event| &event.changes) {
        shown[usize::from(change.id) - 1] = change.clone();
    }
    let mut line = 0;
    for mut event in rest {
        let is_first = std::mem::replace(&mut line, event.line) != event.line;
        if !is_first && !event.messages.is_empty() {
            continue;
        }
        keep_only_the_cause(&mut event, is_first);
        event.waiting = sentence!(label_before_question);
        let mut unknown = Vec::new();
        for message in &mut event.messages {
            (message.reply, message.refusal) = (None, None);
            unknown.extend((message.fate == MessageFate::Arrives).then_some(message.to));
        }
        for change in &mut event.changes {
            unknown.push(change.id);
            let replica = &mut shown[usize::from(change.id) - 1];
            apply_faults(replica, change);
            *change = replica.clone();
        }
        // A mark at each replica that changes would show whether a message has an effect.
        unknown
            .retain(|&id| event.messages.is_empty() || event.messages.iter().any(|it| it.to == id));
        event.remarks = unknown.into_iter().map(|id| (id, "?".to_text())).collect();
        if !(event.messages.is_empty() && event.changes.is_empty()) {
            events.push(event);
        }
    }
}

/// Turns a change into the one that follows it if nothing happens.
fn keep_log(replica: &mut ReplicaChange) {
    replica.kept = replica.length();
    replica.appended.clear();
}

/// Takes from a change only the crash, the restart and the network.
fn apply_faults(replica: &mut ReplicaChange, change: &ReplicaChange) {
    keep_log(replica);
    replica.side = change.side;
    replica.cut_to.clone_from(&change.cut_to);
    if replica.role.is_some() != change.role.is_some() {
        replica.role = change.role;
    }
}

/// Removes the texts about an event's results. If the event is a cause, its first sentence says what is done.
fn keep_only_the_cause(event: &mut PerformedEvent, is_cause: bool) {
    event.sentences.truncate(is_cause.into());
    event.remarks.clear();
    (event.harm, event.waiting) = (None, Text::default());
    for message in &mut event.messages {
        message.fields.clear();
    }
}
