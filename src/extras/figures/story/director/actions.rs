//! Applies the simulator's actions, such as a crash or the delivery of a message, on behalf of a story's line.
//!
//! An action narrates its own effects: if a delivered vote elects A, the transcript says so at once.

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, sentence};
use raftarium_sim::action::Action;
use raftarium_sim::scenario::Protocol;
use raftarium_sim::view::MessageView;

use super::{Director, Outcome, answers, messages, notices, preparation};

/// A bound on the simulator's work. A story of 200 lines takes a few thousand of its events.
const EVENTS_MAX: u64 = 500_000;

impl Director<'_> {
    /// Applies an action, and returns the messages for replicas that it causes.
    ///
    /// Those messages stay in flight for the caller to deliver. Replies to clients go to `pending.answers` instead.
    pub(super) fn act(&mut self, action: Action) -> Outcome<Vec<MessageView>> {
        if self.cluster.world.events() >= EVENTS_MAX {
            return Err(sentence!(too_long, count = EVENTS_MAX));
        }
        let last_repeat_index = self.cluster.world.newest_repeat();
        self.cluster
            .world
            .apply(action)
            .map_err(|refused| refused.text())?;
        notices::describe_notices(self);
        // The index rises when a store skips a request that a client's retry has put into the log twice.
        if self.cluster.world.newest_repeat() > last_repeat_index {
            answers::describe_repeat(self);
        }
        Ok(messages::take_new_messages(self))
    }

    /// Returns the present settings of the protocol. The story's switches, such as `pre-vote:`, are off during the
    /// hidden run that produces its first logs.
    pub(super) fn protocol(&self) -> Protocol {
        let plain = self.cluster.world.scenario().protocol;
        if self.is_playing_history {
            plain
        } else {
            preparation::with_settings(plain, self.script)
        }
    }

    pub(super) fn set_protocol(&mut self, id: ReplicaId, protocol: Protocol) -> Outcome {
        let replica = Some(id);
        self.act(Action::SetProtocol { replica, protocol })?;
        Ok(())
    }

    /// Advances one replica's clock by the longest election timeout, and lets the replica notice it.
    pub(super) fn pass_election_timeout(&mut self, id: ReplicaId) -> Outcome {
        self.act(Action::JumpClock {
            replica: id.into(),
            ticks: self.cluster.longest_timeout(),
        })?;
        self.act(Action::Tick { replica: id })?;
        Ok(())
    }

    /// Applies an action that names no replica, such as a change of the members, at this leader.
    ///
    /// The simulator gives such an action to the running leader with the highest term. A story may mean an older
    /// leader, so all others are paused meanwhile.
    pub(super) fn act_at_leader(&mut self, leader: ReplicaId, action: Action) -> Outcome {
        let rivals = self
            .cluster
            .replicas_where(&|id| id != leader && self.cluster.leads(id));
        for &id in &rivals {
            self.act(Action::Pause { replica: id.into() })?;
        }
        self.act(action)?;
        for &id in &rivals {
            self.act(Action::Resume { replica: id.into() })?;
        }
        Ok(())
    }

    /// Runs `work`, and returns its sentences instead of narrating them. The caller can then tell the cause before
    /// these effects, once it knows that the work has succeeded. `work` must not end the present event.
    pub(super) fn capture_narration(
        &mut self,
        work: impl FnOnce(&mut Self) -> Outcome,
    ) -> Outcome<Vec<Text>> {
        let earlier = self.transcript.event.sentences.len();
        work(self)?;
        Ok(self.transcript.event.sentences.split_off(earlier))
    }

    /// Runs `work`, and discards its sentences.
    pub(super) fn without_narration(&mut self, work: impl FnOnce(&mut Self) -> Outcome) -> Outcome {
        self.capture_narration(work).map(drop)
    }
}
