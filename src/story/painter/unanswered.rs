//! Removes from a performance whatever would give away the answers to a step's questions.
//!
//! The result depends only on the kinds of the questions, and never on their answers.

use std::ops::Range;

use raftarium_sentence::{Join, Text, ToText, sentence};

use super::content::Source;
use super::{Painter, PictureOptions};
use crate::sim::view::MessageKind;
use crate::story::{MessageFate, PerformedEvent, QuestionSubject, ReplicaChange, StoryPerformance};

impl Painter<'_> {
    /// Calls `draw` with a painter of some steps, before the questions of the last are answered. The measures stay the same.
    pub(super) fn unanswered<T>(&self, steps: Range<usize>, draw: impl FnOnce(&Painter) -> T) -> T {
        let position = steps.end - 1;
        let asks = |subject| {
            self.source.story.steps[position]
                .questions
                .iter()
                .any(|it| it.subject == subject)
        };
        let hides_commits = asks(QuestionSubject::Commit) || asks(QuestionSubject::Knowledge);
        let mut pending = None;
        let mut story = self.source.story.clone();
        story.steps.truncate(position + 1);
        story.error = None;
        if hides_commits {
            hide_commits(&mut story, asks(QuestionSubject::Knowledge));
        }
        if asks(QuestionSubject::State) {
            let timeline = &self.source.timeline;
            let before = timeline.before(timeline.steps[position].start);
            let mut replicas: Vec<_> = before.replicas.iter().copied().cloned().collect();
            replicas
                .iter_mut()
                .filter(|_| hides_commits)
                .for_each(forget_commits);
            pending = hide_outcome(&mut story.steps[position].events, replicas);
        }
        let options = PictureOptions {
            range: Some((steps.start + 1, steps.end)),
            answers: false,
            ..self.options.clone()
        };
        draw(&Painter {
            source: Source {
                hides_commits,
                pending,
                ..Source::new(&story, self.source.translate)
            },
            options: &options,
            grid: self.grid.clone(),
        })
    }
}

/// Keeps the messages and the logs, from which the reader can work out the commits, the stores and the clients' results.
fn hide_commits(story: &mut StoryPerformance, keeps_heartbeats: bool) {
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
                && !keeps_heartbeats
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

/// Stops the step before its last round of messages, or else before its last line, so that the reader predicts the
/// result. From there on, each line shows only what it sets in motion. Returns a sentence that says so.
fn hide_outcome(events: &mut Vec<PerformedEvent>, mut shown: Vec<ReplicaChange>) -> Option<Text> {
    let last_line = events.last()?.line;
    let stop = match events.iter().rev().find_map(round_of) {
        Some(last) => events
            .iter()
            .position(|event| round_of(event) == Some(last)),
        None => events.iter().position(|event| event.line == last_line),
    };
    let rest = events.split_off(stop?);
    for change in events.iter().flat_map(|event| &event.changes) {
        shown[usize::from(change.id) - 1] = change.clone();
    }
    let (mut line, mut exchanges, mut sentences) = (0, 0, Vec::new());
    for mut event in rest {
        if std::mem::replace(&mut line, event.line) != event.line {
            exchanges = 0;
        }
        // A reply that arrives is a result. One that the author loses or delays is not.
        if exchanges > 0 {
            event
                .messages
                .retain(|it| exchanges == 1 && it.fate != MessageFate::Arrives && it.to != 0);
            event.changes.clear();
            exchanges += 1;
            if event.messages.is_empty() {
                continue;
            }
        }
        exchanges += usize::from(!event.messages.is_empty());
        keep_only_the_cause(&mut event, true);
        for message in &mut event.messages {
            (message.reply, message.refusal) = (None, None);
            if is_reply(message.kind) {
                message.label = "?".to_text();
            }
            event.remarks.extend(
                (message.fate == MessageFate::Arrives).then(|| (message.to, "?".to_text())),
            );
        }
        // Even an empty change would show that a message has an effect.
        event.changes.retain(|_| event.messages.is_empty());
        for change in &mut event.changes {
            let replica = &mut shown[usize::from(change.id) - 1];
            apply_faults(replica, change);
            *change = replica.clone();
        }
        sentences.extend(event.sentences.first().cloned());
        events.push(event);
    }
    Some(sentence!(
        shown_before,
        sentences = Text::list(Join::Sentences, sentences)
    ))
}

/// Returns the term of an event's messages between replicas, and whether they belong to an election.
fn round_of(event: &PerformedEvent) -> Option<(u64, bool)> {
    use MessageKind::{
        PreVoteDenied, PreVoteGranted, RequestPreVote, RequestVote, VoteDenied, VoteGranted,
    };
    let first = event.messages.first()?;
    // A refusal may have a later term than its request.
    let opens = first.from != 0 && first.to != 0 && (first.is_late || !is_reply(first.kind));
    let is_election = matches!(
        first.kind,
        RequestVote | RequestPreVote | VoteGranted | VoteDenied | PreVoteGranted | PreVoteDenied
    );
    opens.then_some((first.term, is_election))
}

fn is_reply(kind: MessageKind) -> bool {
    use MessageKind::{
        AppendAccepted, AppendRejected, PreVoteDenied, PreVoteGranted, SnapshotReceived,
        VoteDenied, VoteGranted,
    };
    matches!(
        kind,
        VoteGranted
            | VoteDenied
            | PreVoteGranted
            | PreVoteDenied
            | AppendAccepted
            | AppendRejected
            | SnapshotReceived
    )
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
    if let Some(cause) = event.cause.take() {
        event.sentences = vec![cause];
    }
    event.sentences.truncate(is_cause.into());
    // Without messages, a remark names what the line does.
    event
        .remarks
        .retain(|_| is_cause && event.messages.is_empty());
    (event.harm, event.waiting) = (None, Text::default());
    for message in &mut event.messages {
        message.fields.clear();
    }
}
