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
//! - The *table* is the logs with which the author lets the story begin. The *set-up* is a hidden run that produces
//!   them.
//! - A *remark* is a few words in the picture, beside a replica's lifeline.
//! - A *doubt* is a warning to the author about a line that plays, but may be a mistake.
//! - A *harm* is damage that the picture marks in red, such as two leaders in one term.
//!
//! An empty list of replicas in a statement stands for `all`. `sentence!(key, …)` fills in a sentence of
//! `src/text/en/narration.json`.

mod changes;
mod claims;
mod clients;
mod commits;
mod doubts;
mod elections;
mod faults;
mod handovers;
mod harm;
mod labels;
mod leadership;
mod membership;
mod messages;
mod questions;
mod reactions;
mod replication;
mod setup;
mod state;
mod timeouts;
mod votes;

use std::mem::take;

use raftarium_sentence::{Text, sentence};

use crate::raft::{Position, Refusal};
use crate::sim::action::{Action, MessageId};
use crate::sim::scenario::Protocol;
use crate::sim::view::MessageView;
use crate::story::grammar::Statement;
use crate::story::script::{Line, Script};
use crate::story::{MessageFate, PerformedStep, StoryError, StoryPerformance};
use claims::Finding;
use messages::PendingMessages;
use state::{Ballots, Cluster, Ledger, Requests, ShownState, Transcript};

pub(super) use setup::{prepare, release};
pub(super) use state::{LostVote, command_label};

/// A bound on the work. A story of 200 lines takes a few thousand events.
const EVENTS_MAX: u64 = 500_000;

/// The error is the reason why a line cannot happen.
type Outcome<T = ()> = Result<T, Text>;

/// A story that is being performed. The functions of the other modules act on it, one module for each kind of line.
pub(super) struct Director<'a> {
    script: &'a Script,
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
    /// The reason why the latest action's message was dropped as impossible.
    refusal: Option<Refusal>,
    /// True if each granted vote gets a sentence. `wins` and `loses` narrate only the refusals.
    narrates_votes: bool,
    shown: ShownState,
    /// True during the set-up, whose events are not recorded.
    is_setting_up: bool,
    transcript: Transcript,
}

impl Director<'_> {
    /// Performs the script, but at most `steps_max` steps of it.
    pub(super) fn play(&mut self, steps_max: usize) -> StoryPerformance {
        let Script { lines, table, .. } = self.script;
        let has_captions = lines.iter().any(|line| {
            matches!(
                line.statement,
                Statement::Caption(_) | Statement::Question(_)
            )
        });
        // Without captions, the table is a step of its own, and so is each event.
        if !has_captions && table.is_some() {
            self.transcript.step.last_line = lines
                .first()
                .map_or(self.script.table_line, |line| line.number - 1);
            self.end_step(None);
        }
        for line in lines {
            if self.transcript.performance.steps.len() >= steps_max {
                break;
            }
            self.transcript.step.last_line = line.number;
            if let Err(message) = self.perform(line) {
                self.transcript.performance.error = Some(StoryError::new(line.number, message));
                self.end_step(None);
                break;
            }
            match &line.statement {
                Statement::Caption(text) => questions::caption(self, text),
                _ if !has_captions && !self.transcript.step.events.is_empty() => {
                    self.end_step(None);
                }
                _ => {}
            }
        }
        if self.transcript.has_unfinished_step() {
            self.end_step(None);
        }
        doubts::doubt_hidden_entries(self);
        self.transcript.keep_the_gravest();
        take(&mut self.transcript.performance)
    }

    /// Returns the lost votes that no replica has cast again.
    pub(super) fn unused_lost_votes(&self) -> &[LostVote] {
        &self.ballots.unused_losses
    }

    /// Performs one line of any kind. Captions are left to the caller.
    fn perform(&mut self, line: &Line) -> Outcome {
        self.transcript.event.line = line.number;
        match &line.statement {
            Statement::Caption(_) => Ok(()),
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
        self.narrates_votes = !matches!(line.statement, Statement::Elect { .. });
        // Any line may bring a successor's log up to date, and so complete a handover that was waiting.
        let outcome = self
            .dispatch(line)
            .and_then(|()| handovers::send_timeout_now(self, MessageFate::Arrives));
        self.end_event();
        let tidied = clients::answer_clients(self).and_then(|()| messages::drop_unused(self));
        // A violation may stop the world in the middle of a line, so that the remaining actions fail. That is no
        // mistake of the author's, so those errors are ignored.
        if self.cluster.world.violation().is_none() {
            outcome.and(tidied)?;
        }
        if self.is_setting_up {
            return Ok(());
        }
        doubts::doubt_effect(self, line);
        if self.last_question.is_some_and(|last| line.number < last) {
            questions::retell(self, line);
        }
        Ok(())
    }

    /// Passes an event line to the module that performs it.
    fn dispatch(&mut self, line: &Line) -> Outcome {
        let delivery = line.delivery;
        match &line.statement {
            Statement::Caption(_) | Statement::Question(_) | Statement::Claim(_) => Ok(()),

            // Elections.
            Statement::TimeOut {
                replicas,
                term,
                count,
            } => timeouts::time_out_each(self, replicas, *term, *count),
            Statement::Ask {
                candidate, voters, ..
            } => elections::ask(self, *candidate, voters, delivery).map(drop),
            Statement::Elect {
                candidate,
                voters,
                term,
                wins,
            } => elections::elect(self, *candidate, voters, *term, *wins),

            // Requests and replication.
            Statement::Request { at, operation } => {
                clients::request(self, *at, operation, delivery.reply)
            }
            Statement::Append {
                leader,
                count,
                command,
            } => clients::append(self, *leader, *count, command.as_deref()),
            Statement::Retry { at, operation } => {
                clients::retry(self, *at, operation.as_ref(), delivery.reply)
            }
            Statement::Send {
                leader,
                followers,
                through,
                ..
            } => replication::send(self, *leader, followers, *through, delivery),
            Statement::DelayedArrives { at } => messages::deliver_delayed(self, at),
            Statement::ReplyArrives => messages::deliver_replies(self),

            // Faults, and changes of the members or the leader.
            Statement::Crash(replicas) => faults::crash(self, replicas),
            Statement::Restart(replicas) => faults::restart(self, replicas),
            Statement::Reboot(replicas) => faults::reboot(self, replicas),
            Statement::Snapshot(replicas) => self
                .cluster
                .named_or_running(replicas)
                .into_iter()
                .try_for_each(|id| replication::take_snapshot(self, id)),
            Statement::Split(sides) => faults::split(self, sides),
            Statement::Links {
                from,
                to,
                both_ways,
                cuts,
            } => faults::change_links(self, from, to, *both_ways, *cuts),
            Statement::Change(change) => membership::change_membership(self, change),
            Statement::StepDown(leader) => leadership::step_down(self, *leader),
            Statement::HandOver { leader, successor } => {
                handovers::hand_over(self, *leader, *successor, delivery.request)
            }
            Statement::GiveUpHandover(leader) => handovers::give_up(self, *leader),
            Statement::Lose {
                replicas,
                loss,
                restarts,
            } => faults::lose(self, replicas, *loss, *restarts),
        }
    }

    /// Applies an action, and returns the messages for replicas that it causes.
    fn act(&mut self, action: Action) -> Outcome<Vec<MessageView>> {
        if self.cluster.world.events() >= EVENTS_MAX {
            return Err(sentence!(too_long, count = EVENTS_MAX));
        }
        let repeat = self.cluster.world.newest_repeat();
        self.cluster
            .world
            .apply(action)
            .map_err(|refused| refused.text())?;
        harm::describe_notices(self);
        if self.cluster.world.newest_repeat() > repeat {
            clients::describe_repeat(self);
        }
        Ok(messages::take_new_messages(self))
    }

    /// Closes the present event, with the changes of the replicas since the last one. An empty event is dropped.
    fn end_event(&mut self) {
        let mut event = take(&mut self.transcript.event);
        self.transcript.event.line = event.line;
        if self.is_setting_up {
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
    fn end_step(&mut self, caption: Option<String>) {
        let first_line = self
            .transcript
            .performance
            .steps
            .last()
            .map_or(1, |step| step.last_line + 1);
        let step = PerformedStep {
            caption: caption.filter(|text| !text.is_empty()),
            first_line,
            last_line: self.transcript.step.last_line.max(first_line),
            waiting: clients::waiting_requests(self),
            questions: Vec::new(),
            lines: take(&mut self.transcript.step.lines),
            events: take(&mut self.transcript.step.events),
        };
        self.transcript.performance.steps.push(step);
    }

    /// Returns the present settings of the protocol. The story's switches, such as `pre-vote:`, are off during the
    /// set-up.
    fn protocol(&self) -> Protocol {
        let plain = self.cluster.world.scenario().protocol;
        if self.is_setting_up {
            plain
        } else {
            setup::with_settings(plain, self.script)
        }
    }
}
