//! Collects a story's sentences, arrows and warnings while it is played. The result is its *performance*.
//!
//! An *event* is one movement of the picture, and a *step* is the events up to a caption or a question. The director
//! writes into the present event. It moves finished events into the present step, and finished steps into the
//! performance.
//!
//! | method | adds | example |
//! |---|---|---|
//! | `narrate` | a sentence of the narration | “A crashes.” |
//! | `write_beside` | a few words in the picture | “ignored” |
//! | `label_cause` | a few words that an open question does not hide | “timeout” |
//! | `draw_arrow` | an arrow | a vote request |
//! | `warn_author` | a *doubt*, which is a warning to the author | the line has no effect |
//!
//! An event is a *cause* if the author's line dictates it, and a *result* if Raft decides it. While the reader has not
//! answered a question, the picture shows the causes, and hides results that would give the answer away.

mod harms;

use raftarium_raft::ReplicaId;
use raftarium_sentence::Text;
use raftarium_sim::view::{Endpoint, MessageView};

use crate::story::performance::CLIENT;
use crate::story::{
    MessageFate, Origin, PerformedEvent, PerformedStep, StoryDoubt, StoryMessage, StoryPerformance,
};

/// The limit on doubts, since a mistake may repeat in every line.
const DOUBTS_MAX: usize = 20;

/// When the picture shows the label of a cause.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Visible {
    Always,
    /// Only while an open question hides the effects, which otherwise speak for themselves.
    DuringQuestion,
}

/// One fact in two lengths.
pub(crate) struct Explanation {
    /// A few words for the picture, such as “voted for C”.
    pub(crate) label: Text,
    /// A sentence for the narration, such as “B refuses, because it has voted for C in term 2.”
    pub(crate) sentence: Text,
}

/// The performance so far.
#[derive(Default)]
pub(crate) struct Transcript {
    /// The event that is being written.
    pub(crate) event: PerformedEvent,
    /// The step that is being written, with its finished events.
    pub(crate) step: PerformedStep,
    /// The finished steps.
    pub(crate) performance: StoryPerformance,
}

impl Transcript {
    /// Attributes the following events and doubts to this line.
    pub(crate) fn begin_line(&mut self, number: usize) {
        self.event.line = number;
        self.step.last_line = number;
    }

    pub(crate) fn narrate(&mut self, sentence: Text) {
        self.event.sentences.push(sentence);
    }

    pub(crate) fn narrate_all(&mut self, sentences: Vec<Text>) {
        self.event.sentences.extend(sentences);
    }

    /// Writes a few words beside a replica's lifeline.
    pub(crate) fn write_beside(&mut self, id: ReplicaId, words: Text) {
        self.event.remarks.push((id.0, words));
    }

    /// Marks the present event as a cause, which stays visible while a question hides the results.
    pub(crate) fn show_during_question(&mut self) {
        if !matches!(self.event.origin, Origin::Cause { .. }) {
            self.event.origin = Origin::Cause {
                remarks: Vec::new(),
            };
        }
    }

    /// Marks the present event as a cause, and names it beside a replica's lifeline.
    pub(crate) fn label_cause(&mut self, id: ReplicaId, words: Text, visible: Visible) {
        // The picture shows `event.remarks` normally, and the origin's own `remarks` during a question.
        if visible == Visible::Always {
            self.write_beside(id, words.clone());
        }
        self.show_during_question();
        if let Origin::Cause { remarks } = &mut self.event.origin {
            remarks.push((id.0, words));
        }
    }

    /// True if messages of the present line have travelled. Whatever the line does after them depends on the replies.
    pub(crate) fn line_has_sent(&self) -> bool {
        self.events_of_line()
            .any(|event| !event.messages.is_empty())
    }

    /// True if the present step has events, or is the first: even a story without events has one step.
    pub(crate) fn has_unfinished_step(&self) -> bool {
        !self.step.events.is_empty() || self.performance.steps.is_empty()
    }

    /// True if the last step has ended with a question, and no event or caption has come since.
    pub(crate) fn directly_follows_question(&self) -> bool {
        let Some(last) = self.performance.steps.last() else {
            return false;
        };
        let ends_with_question = !last.questions.is_empty() && last.caption.is_none();
        ends_with_question && self.step.events.is_empty()
    }

    /// Lets the last finished step reach to the present line, and returns it.
    pub(crate) fn extend_last_step(&mut self) -> &mut PerformedStep {
        let step = self.performance.steps.last_mut().expect("a step has ended");
        step.last_line = self.step.last_line;
        step
    }

    /// Iterates backwards over the finished events of the present line.
    pub(crate) fn events_of_line(&self) -> impl Iterator<Item = &PerformedEvent> {
        self.step
            .events
            .iter()
            .rev()
            .take_while(|event| event.line == self.event.line)
    }

    /// Adds a message's arrow to the present event, with a title such as `AppendEntries` and a label such as `entry 1`.
    pub(crate) fn draw_arrow(
        &mut self,
        message: &MessageView,
        title: Text,
        label: Text,
        fate: MessageFate,
    ) {
        self.event.messages.push(StoryMessage {
            id: message.id.0,
            from: lifeline_of(message.from),
            to: lifeline_of(message.to),
            kind: message.kind,
            term: message.term.0,
            title,
            label,
            fields: Vec::new(),
            reply: None,
            refusal: None,
            is_late: false,
            fate,
        });
    }

    /// Returns the present event's latest message, so that its reply or refusal can be filled in.
    pub(crate) fn last_arrow(&mut self) -> &mut StoryMessage {
        self.event
            .messages
            .last_mut()
            .expect("a message is shown before it is delivered")
    }

    /// Notes a doubt about the present line.
    pub(crate) fn warn_author(&mut self, message: &Text) {
        let doubt = StoryDoubt::at(self.event.line, message.clone());
        let doubts = &mut self.performance.doubts;
        if doubts.len() < DOUBTS_MAX && !doubts.contains(&doubt) {
            doubts.push(doubt);
        }
    }
}

/// Returns the number of an arrow's sender or receiver: a replica's id, or `CLIENT` for any client.
fn lifeline_of(end: Endpoint) -> u16 {
    match end {
        Endpoint::Replica(id) => id.0,
        Endpoint::Client(_) => CLIENT,
    }
}
