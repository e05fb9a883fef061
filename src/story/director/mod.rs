//! Performs a script on a world, with ordinary actions only.
//!
//! Virtual time stands still during a story. So no timer expires, and a message arrives only if the director delivers
//! it. Disks take no time, and a leader sends whenever the director ticks its clock. Messages that no line asks for
//! are dropped unseen.
//!
//! The opening table is reached at time 0, by its own history and by a correct Raft. The story takes place at
//! [`Rules::STORY_US`]. At [`Rules::LIVE_US`], the scenario's timed actions make the cluster an ordinary one.

mod claims;
mod clients;
mod doubts;
mod elections;
mod faults;
mod harm;
mod labels;
mod leadership;
mod membership;
mod messages;
mod picture;
mod questions;
mod replication;
mod setup;
mod votes;

use std::mem::take;

use raftarium_sentence::{Join, Text, sentence};

use super::grammar::{Group, Statement};
use super::performance::{
    MessageFate, PerformedEvent, PerformedStep, StoryError, StoryPerformance,
};
use super::script::{Line, Script};
use crate::raft::{Position, Refusal, Replica, ReplicaId};
use crate::sim::Recorder;
use crate::sim::action::{Action, MessageId};
#[cfg(doc)]
use crate::sim::scenario::Rules;
use crate::sim::view::MessageView;

/// A bound on the work. A story of 200 lines takes a few thousand events.
const EVENTS_MAX: u64 = 500_000;

/// The error is the reason why a line cannot happen.
type Outcome<T = ()> = Result<T, Text>;

pub(super) struct Director<'a> {
    script: &'a Script,
    world: Recorder,
    /// The newest message that the director has seen.
    newest_message: MessageId,
    waiting: messages::Waiting,
    requests: Vec<clients::Request>,
    votes: Vec<votes::Votes>,
    /// The sides of a split network. Replicas that are in none of them form one more.
    sides: Vec<Group>,
    /// The cut links, each from a sender to a receiver.
    cuts: Vec<(ReplicaId, ReplicaId)>,
    /// The label of each entry that holds a configuration.
    configuration_labels: Vec<(Position, Text)>,
    /// The reason why the latest action's message was dropped as impossible.
    refusal: Option<Refusal>,
    /// False during a whole election in one line, whose result says enough.
    narrates_votes: bool,
    picture: picture::Picture,
    /// True while the director reaches the opening table.
    is_opening: bool,
    /// The event, the step and the performance that are being written.
    event: PerformedEvent,
    step: PerformedStep,
    performance: StoryPerformance,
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
        if !has_captions && table.is_some() {
            self.step.last_line = lines
                .first()
                .map_or(self.script.table_line, |line| line.number - 1);
            self.end_step(None);
        }
        for line in lines {
            if self.performance.steps.len() >= steps_max {
                break;
            }
            self.step.last_line = line.number;
            if let Err(message) = self.perform(line) {
                self.performance.error = Some(StoryError::new(line.number, message));
                self.end_step(None);
                break;
            }
            match &line.statement {
                Statement::Caption(text) => self.caption(text),
                _ if !has_captions && !self.step.events.is_empty() => self.end_step(None),
                _ => {}
            }
        }
        if !self.step.events.is_empty() || self.performance.steps.is_empty() {
            self.end_step(None);
        }
        self.doubt_hidden_entries();
        harm::keep_the_gravest(&mut self.performance);
        take(&mut self.performance)
    }

    fn perform(&mut self, line: &Line) -> Outcome {
        self.event.line = line.number;
        match &line.statement {
            Statement::Caption(_) => return Ok(()),
            Statement::Question(question) => return self.ask_reader(question),
            Statement::Claim(claim) => {
                self.doubt_claim(claim);
                let (holds, fact) = self.check(claim);
                return if holds {
                    Ok(())
                } else {
                    Err(sentence!(false_claim, fact))
                };
            }
            _ if self.world.violation().is_some() => return Err(sentence!(cluster_stopped)),
            _ => {}
        }
        self.narrates_votes = !matches!(line.statement, Statement::Elect { .. });
        let outcome = self
            .dispatch(line)
            .and_then(|()| self.send_timeout_now(MessageFate::Arrives));
        self.end_event();
        let tidied = self.answer_clients().and_then(|()| self.drop_unused());
        // Some harm stops the world in the middle of a line. That line has happened.
        if self.world.violation().is_some() {
            Ok(())
        } else {
            outcome.and(tidied)
        }
    }

    fn dispatch(&mut self, line: &Line) -> Outcome {
        let delivery = line.delivery;
        match &line.statement {
            Statement::Caption(_) | Statement::Question(_) | Statement::Claim(_) => Ok(()),
            Statement::TimeOut {
                replicas,
                term,
                count,
            } => self
                .or_those(replicas, &|id| {
                    self.running(id).is_ok() && self.configuration(id).votes(id)
                })
                .into_iter()
                .try_for_each(|id| self.time_out(id, *term, *count)),
            Statement::Ask { candidate, voters } => {
                self.ask(*candidate, voters, delivery).map(drop)
            }
            Statement::Elect {
                candidate,
                voters,
                term,
                wins,
            } => self.elect(*candidate, voters, *term, *wins),
            Statement::Request { at, operation } => self.request(*at, operation, delivery.reply),
            Statement::Append {
                leader,
                count,
                command,
            } => self.append(*leader, *count, command.as_deref()),
            Statement::Retry { at, operation } => {
                self.retry(*at, operation.as_ref(), delivery.reply)
            }
            Statement::Send {
                leader,
                followers,
                through,
                payload,
            } => {
                self.send(*leader, followers, *through, delivery)?;
                self.doubt_payload(*payload);
                Ok(())
            }
            Statement::DelayedArrives { at } => self.deliver_delayed(at),
            Statement::ReplyArrives => self.deliver_replies(),
            Statement::Crash(replicas) => self.crash(replicas),
            Statement::Restart(replicas) => self.restart(replicas),
            Statement::Reboot(replicas) => {
                let replicas = self.or_running(replicas);
                self.crash(&replicas)?;
                self.end_event();
                self.restart(&replicas)
            }
            Statement::Snapshot(replicas) => self
                .or_running(replicas)
                .into_iter()
                .try_for_each(|id| self.take_snapshot(id)),
            Statement::Split(sides) => self.split(sides),
            Statement::Links {
                from,
                to,
                both_ways,
                cuts,
            } => self.change_links(from, to, *both_ways, *cuts),
            Statement::Change(change) => self.change_membership(change),
            Statement::StepDown(leader) => self.step_down(*leader),
            Statement::HandOver { leader, successor } => {
                self.hand_over(*leader, *successor, delivery.request)
            }
            Statement::Lose {
                replicas,
                loss,
                restarts,
            } => self.lose(replicas, *loss, *restarts),
        }
    }

    /// Applies an action, and returns the messages for replicas that it causes.
    fn act(&mut self, action: Action) -> Outcome<Vec<MessageView>> {
        if self.world.events() >= EVENTS_MAX {
            return Err(sentence!(too_long, count = EVENTS_MAX));
        }
        let repeat = self.world.newest_repeat();
        self.world.apply(action).map_err(|refused| refused.text())?;
        self.describe_notices();
        if self.world.newest_repeat() > repeat && self.performance.broken.is_empty() {
            self.narrate(sentence!(skips_repeat, index = self.world.newest_repeat()));
            let index = self.world.newest_repeat();
            if let Some(id) = self.all().find(|&id| self.commit_index(id) >= index.0) {
                self.remark(id, sentence!(label_skips_repeat));
            }
        }
        Ok(self.take_new_messages())
    }

    fn remark(&mut self, id: ReplicaId, words: Text) {
        self.event.remarks.push((id.0, words));
    }

    fn narrate(&mut self, sentence: Text) {
        self.event.sentences.push(sentence);
    }

    fn end_event(&mut self) {
        let mut event = take(&mut self.event);
        self.event.line = event.line;
        if self.is_opening {
            return;
        }
        event.changes = self.changes();
        if !(event.sentences.is_empty() && event.messages.is_empty() && event.changes.is_empty()) {
            event.waiting = self.waiting_label();
            self.step.events.push(event);
        }
    }

    fn end_step(&mut self, caption: Option<String>) {
        let first_line = self
            .performance
            .steps
            .last()
            .map_or(1, |step| step.last_line + 1);
        let step = PerformedStep {
            caption: caption.filter(|text| !text.is_empty()),
            first_line,
            last_line: self.step.last_line.max(first_line),
            waiting: self.waiting_requests(),
            questions: Vec::new(),
            events: take(&mut self.step.events),
        };
        self.performance.steps.push(step);
    }

    fn name(&self, id: ReplicaId) -> &str {
        &self.script.names[usize::from(id.0) - 1]
    }

    fn names(&self, ids: &[ReplicaId]) -> Text {
        Text::list(Join::And, ids.iter().map(|&id| self.name(id)))
    }

    fn all(&self) -> impl Iterator<Item = ReplicaId> + use<> {
        self.world.scenario().all_replicas()
    }

    fn running(&self, id: ReplicaId) -> Outcome<&Replica> {
        self.world
            .running_replica(id)
            .ok_or_else(|| sentence!(has_crashed, name = self.name(id)))
    }

    fn leads(&self, id: ReplicaId) -> bool {
        self.world
            .running_replica(id)
            .is_some_and(|replica| replica.leadership().is_some())
    }

    fn term(&self, id: ReplicaId) -> u64 {
        self.world
            .running_replica(id)
            .map_or(self.world.disk_of(id).term, Replica::term)
            .0
    }

    /// Returns the group or, in place of `all`, the replicas that suit.
    fn or_those(&self, group: &[ReplicaId], suits: &dyn Fn(ReplicaId) -> bool) -> Group {
        if group.is_empty() {
            self.all().filter(|&id| suits(id)).collect()
        } else {
            group.to_vec()
        }
    }

    fn or_running(&self, group: &[ReplicaId]) -> Group {
        self.or_those(group, &|id| self.running(id).is_ok())
    }
}
