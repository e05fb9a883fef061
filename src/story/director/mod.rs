//! Performs a story on a simulated cluster, and records what happens for the painter.
//!
//! The replicas run the real Raft code, and the director controls only their surroundings. Virtual time stands still,
//! so a timer expires and a message arrives only if a line says so. Disks take no time, and a leader sends whenever the
//! director ticks its clock. Messages that no line uses are dropped, and are not shown.
//!
//! For `A sends to B`, `replication` ticks A's clock, and keeps the message for B. `messages` delivers it, and
//! `reactions` describes what B does. That is one event, and B's reply is the next. At the end of each event, `changes`
//! compares the replicas with those that were shown last.
//!
//! # Terms
//!
//! - An *event* is one movement of the picture. A *step* is the events up to a caption or a question.
//! - The *table* is the logs with which the author lets the story begin. Its *history* is a hidden run that produces
//!   them.
//! - The *set-up* is the author's lines before `begin here`, which are hidden too.
//! - An event is a *cause* if its line dictates it, and a *result* if Raft decides it. An open question hides results.
//! - A *remark* is a few words in the picture, beside a replica's lifeline.
//! - A *doubt* is a warning to the author about a line that plays, but may be a mistake.
//! - A *harm* is damage that the picture marks in red, such as two leaders in one term.
//!
//! `sentence!(key, …)` fills in a sentence of `src/text/en/narration.json`.

mod actions;
mod answers;
mod asking;
mod changes;
mod claims;
mod clients;
mod commits;
mod dispatch;
mod doubts;
mod elections;
mod faults;
mod finding;
mod handovers;
mod harm;
mod labels;
mod leadership;
mod marks;
mod membership;
mod messages;
mod named;
mod notices;
mod opening;
mod preparation;
mod questions;
mod reactions;
mod receivers;
mod rehearsal;
mod release;
mod replication;
mod state;
mod subjects;
mod timeouts;
mod votes;

use std::mem::take;

use raftarium_sentence::{Text, sentence};

use crate::raft::{Position, Refusal};
use crate::sim::action::MessageId;
use crate::story::grammar::Statement;
use crate::story::script::{Line, Script};
use crate::story::{Bugs, MessageFate, PerformedStep, StoryError, StoryPerformance};
use finding::Finding;
use messages::PendingMessages;
use named::Named;
use state::{Ballots, Cluster, Ledger, Requests, ShownState, Transcript};

pub(super) use preparation::prepare;
pub(super) use release::release;
pub(super) use state::{LostVote, command_label};

/// The result of performing a line, or a part of one. The error is the reason why the line cannot happen.
type Outcome<T = ()> = Result<T, Text>;

/// A story that is being performed. The functions of the other modules act on it, one module for each kind of line.
pub(super) struct Director<'a> {
    script: &'a Script,
    bugs: Bugs,
    cluster: Cluster<'a>,
    /// The newest message that the director has seen.
    newest_message: MessageId,
    pending: PendingMessages,
    requests: Requests,
    ballots: Ballots,
    ledger: Ledger,
    /// The number of the line with the last question. The lines before it are retold for the reader.
    last_question: Option<usize>,
    /// The label of each entry that holds a configuration.
    configuration_labels: Vec<(Position, Text)>,
    /// The reason why a replica has refused the latest action's message, which needs a bug or lost data. `notices` sets
    /// it, and `reactions` narrates it.
    refusal: Option<Refusal>,
    /// True if each granted vote gets a sentence. `wins` and `loses` narrate only the refusals.
    narrates_votes: bool,
    shown: ShownState,
    /// True during the table's history, whose events are not recorded.
    is_playing_history: bool,
    transcript: Transcript,
}

impl Director<'_> {
    /// Performs the script, but at most `steps_max` steps of it.
    pub(super) fn play(&mut self, steps_max: usize) -> StoryPerformance {
        if let Err(error) = self.play_lines(steps_max) {
            self.transcript.performance.error = Some(error);
            // The failed line may have removed marked entries.
            self.transcript.step.marks.clear();
            self.end_step();
        }
        if self.transcript.has_unfinished_step() {
            self.end_step();
        }
        doubts::doubt_hidden_entries(self);
        self.transcript.keep_the_gravest();
        take(&mut self.transcript.performance)
    }

    /// Performs lines until one fails, or there are enough steps.
    fn play_lines(&mut self, steps_max: usize) -> Result<(), StoryError> {
        opening::play_set_up(self)?;
        let script = self.script;
        // Without captions or questions, the table is a step of its own, and so is each line with events.
        let ends_step = |line: &Line| {
            matches!(
                line.statement,
                Statement::Caption(_) | Statement::Question(_)
            )
        };
        let is_step_per_line = !script.shown_lines().iter().any(ends_step);
        if is_step_per_line && script.table.is_some() && script.set_up().is_empty() {
            self.end_table_step();
        }
        for line in script.shown_lines() {
            if self.transcript.performance.steps.len() >= steps_max {
                break;
            }
            self.play_line(line)?;
            let step = &self.transcript.step;
            let has_contents = !step.events.is_empty() || !step.marks.is_empty();
            if let Statement::Caption(text) = &line.statement {
                questions::caption(self, text);
            } else if is_step_per_line && has_contents {
                self.end_step();
            }
        }
        Ok(())
    }

    /// Performs one of the author's lines, and gives any error that line's number.
    fn play_line(&mut self, line: &Line) -> Result<(), StoryError> {
        self.perform(line)
            .and_then(|()| marks::check_still_there(self))
            .map_err(|message| StoryError::new(line.number, message))
    }

    /// Makes a step of everything before the first statement.
    fn end_table_step(&mut self) {
        self.transcript.step.last_line = match self.script.lines.first() {
            Some(first) => first.number - 1,
            None => self.script.table_line,
        };
        self.end_step();
    }

    /// True if some leader has appended a configuration. Each such entry gets a label.
    fn has_changed_members(&self) -> bool {
        !self.configuration_labels.is_empty()
    }

    /// Returns the lost votes that no replica has cast again.
    pub(super) fn unused_lost_votes(&self) -> &[LostVote] {
        &self.ballots.unused_losses
    }

    /// Performs one line of any kind. Captions are left to the caller.
    fn perform(&mut self, line: &Line) -> Outcome {
        self.transcript.begin_line(line.number);
        match &line.statement {
            Statement::Caption(_) | Statement::BeginHere => Ok(()),
            Statement::Mark(mark) => marks::add(self, mark),
            Statement::Question(question) => questions::ask_reader(self, question),
            Statement::Claim(claim) => {
                doubts::doubt_claim(self, claim);
                let finding = Finding::of_all(claims::check(self, claim));
                if finding.holds {
                    Ok(())
                } else {
                    Err(sentence!(false_claim, fact = finding.reason))
                }
            }
            _ if self.cluster.world.violation().is_some() => Err(sentence!(cluster_stopped)),
            _ => self.perform_event(line),
        }
    }

    /// Performs an event line, with the answers to clients that it causes.
    fn perform_event(&mut self, line: &Line) -> Outcome {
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
        if self.last_question.is_some_and(|last| line.number < last) {
            questions::retell(self, line);
        }
        Ok(())
    }

    /// Closes the present event, with the changes of the replicas since the last one. An empty event is dropped.
    fn end_event(&mut self) {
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

    /// Closes the present step, which covers the lines since the previous one.
    fn end_step(&mut self) {
        let first_line = self
            .transcript
            .performance
            .steps
            .last()
            .map_or(self.transcript.step.first_line, |step| step.last_line + 1);
        let step = PerformedStep {
            caption: None,
            first_line,
            last_line: self.transcript.step.last_line.max(first_line),
            waiting: answers::waiting_requests(self),
            marks: take(&mut self.transcript.step.marks),
            questions: Vec::new(),
            lines: take(&mut self.transcript.step.lines),
            events: take(&mut self.transcript.step.events),
        };
        self.transcript.performance.steps.push(step);
    }
}
