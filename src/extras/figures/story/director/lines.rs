//! Performs one line of a story.
//!
//! | line | example | effect |
//! |---|---|---|
//! | event line | `A sends to B` | acts on the cluster, and records *events*, which are movements of the picture |
//! | claim | `A leads` | stops the story if it is false |
//! | question | `? A leads` | lets the reader guess |
//! | mark | `mark A` | draws a ring |
//!
//! The lines of the *history* pass through here too. They are generated to produce the logs with which the story opens,
//! and are not recorded. A *doubt* is a warning to the author. A *violation* is a broken safety property, which stops the
//! simulated world.

use std::mem::take;

use raftarium_sentence::sentence;

use super::{
    Director, Finding, Outcome, answers, changes, claims, dispatch, doubts, handovers, marks,
    messages, questions,
};
use crate::story::grammar::{Claim, Statement};
use crate::story::script::Line;
use crate::story::{MessageFate, StoryError};

impl Director<'_> {
    /// Performs one of the author's lines, and gives any error that line's number.
    pub(super) fn play_line(&mut self, line: &Line) -> Result<(), StoryError> {
        self.perform(line)
            .and_then(|()| marks::check_still_there(self))
            .map_err(|message| StoryError::new(line.number, message))
    }

    /// Performs one line of any kind. Captions are left to the caller.
    pub(super) fn perform(&mut self, line: &Line) -> Outcome {
        self.transcript.begin_line(line.number);
        match &line.statement {
            Statement::Caption(_) | Statement::BeginHere => Ok(()),
            Statement::Mark(mark) => marks::add(self, mark),
            Statement::Question(question) => questions::ask_reader(self, question),
            Statement::Claim(claim) => self.check_claim(claim),
            _ if self.cluster.world.violation().is_some() => Err(sentence!(cluster_stopped)),
            _ => self.perform_event(line),
        }
    }

    /// Fails if the claim is false, with the fact that contradicts it.
    fn check_claim(&mut self, claim: &Claim) -> Outcome {
        doubts::doubt_claim(self, claim);
        let finding = Finding::of_all(claims::check(self, claim));
        if finding.holds {
            Ok(())
        } else {
            Err(sentence!(false_claim, fact = finding.reason))
        }
    }

    /// Performs an event line, with the answers to clients that it causes.
    fn perform_event(&mut self, line: &Line) -> Outcome {
        // `A wins` sums up a whole election, so a sentence for each granted vote would be too much.
        self.narrates_votes = !matches!(line.statement, Statement::Elect(_));
        // Any line may bring a successor's log up to date, and so complete a handover that was waiting.
        let outcome = dispatch::perform(self, line)
            .and_then(|()| handovers::send_timeout_now(self, MessageFate::Arrives));
        self.end_event();
        let tidied = answers::answer_clients(self).and_then(|()| messages::drop_unused(self));
        // A violation may stop the world in the middle of a line, so that the remaining actions fail. That is no
        // mistake of the author's, so those errors are ignored.
        if self.cluster.world.violation().is_none() {
            outcome.and(tidied)?;
        }
        if self.is_playing_history {
            return Ok(());
        }
        doubts::doubt_effect(self, line);
        // To answer a later question, the reader needs this line in words.
        if self.last_question.is_some_and(|last| line.number < last) {
            questions::retell(self, line);
        }
        Ok(())
    }

    /// Closes the present event, with the changes of the replicas since the last one. An empty event is dropped.
    pub(super) fn end_event(&mut self) {
        let mut event = take(&mut self.transcript.event);
        self.transcript.event.line = event.line;
        if self.is_playing_history {
            return;
        }
        event.changes = changes::since_last_event(self);
        let is_empty =
            event.sentences.is_empty() && event.messages.is_empty() && event.changes.is_empty();
        if !is_empty {
            event.waiting = self.requests.waiting_label();
            self.transcript.step.events.push(event);
        }
    }
}
