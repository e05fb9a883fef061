//! Episodes that turn a lost vote, a lost session or a miscounted change into harm. The checkers notice the mistake
//! itself, so only a future that goes on past a violation needs these episodes.

use raftarium_raft::ReplicaId;
use raftarium_sim::World;
use raftarium_sim::action::{Action, MessageId};
use raftarium_sim::scenario::StoryEvent;
use raftarium_sim::view::{Endpoint, MessageKind};

use super::Draw;

impl Draw<'_, '_> {
    pub(super) fn go_beyond_a_violation(&mut self) {
        self.mend();
        match self.rng.below(5) {
            0 => self.retry_after_restart(),
            1 => self.change_without_old_voters(),
            _ => self.elect_two(),
        }
    }

    /// Lets two candidates of one term ask the voters that their majorities share, one after the other.
    fn elect_two(&mut self) {
        let view = self.future.world.view();
        let voters = view
            .replicas
            .iter()
            .filter(|it| it.membership.voters.contains(&it.id));
        let voters = self.shuffled(voters.map(|it| it.id).collect());
        // Sometimes the two groups are mere halves, which share no voter.
        let shared_min = usize::from(!self.one_in(4));
        let group_size = voters.len().saturating_sub(shared_min) / 2;
        if group_size == 0 {
            return;
        }
        let (others, shared) = voters.split_at(2 * group_size);
        let (first, second) = others.split_at(group_size);
        // A voter that is behind rejects the first winner's entry, so the second candidate's log is still new enough.
        if self.one_in(3) {
            self.split(others);
            self.write_and_wait();
        }
        if let Some(leader) = self
            .leader()
            .filter(|it| [first[0], second[0]].contains(it))
        {
            self.reboot(leader);
        }
        self.split(&[first, shared].concat());
        self.future.act(Action::TimeOut {
            replica: first[0].into(),
        });
        if self.one_in(2) {
            for &voter in shared {
                self.await_message(voter, MessageKind::VoteGranted);
                self.reboot(voter);
            }
        }
        self.await_event(StoryEvent::LeaderElected);
        if self.one_in(2) {
            self.future
                .wait(self.rng.between(1, 2 * self.future.present.hop_us));
        }
        self.split(&[second, shared].concat());
        self.await_leader(Some(second[0]));
    }

    /// Loses the answer to a write, and lets a leader that has restarted from a snapshot take the retry.
    fn retry_after_restart(&mut self) {
        let Some(leader) = self.await_any_leader() else {
            return;
        };
        self.write(Some(leader));
        let Some(message) = self.await_message(leader, MessageKind::ClientAnswer) else {
            return;
        };
        self.future.act(Action::Drop { message });
        // Another client overwrites the value, so that applying the retry makes a difference.
        self.write_and_wait();
        self.future.act(Action::TakeSnapshot {
            replica: leader.into(),
        });
        self.future.wait(self.future.present.hop_us);
        self.reboot(leader);
        self.await_leader(Some(leader));
    }

    /// Replaces two of three voters while they are cut off, and then lets one of them start an election.
    fn change_without_old_voters(&mut self) {
        let leader = self.await_any_leader();
        let mut others = self.everybody();
        others.retain(|&id| Some(id) != leader);
        let (Some(leader), Some((old, new))) = (leader, others.get(..4).map(|it| it.split_at(2)))
        else {
            return;
        };
        let with_leader = |ids: &[ReplicaId]| [&[leader], ids].concat();
        self.change_and_wait(with_leader(old), new.into());
        self.split(&with_leader(new));
        self.change_and_wait(with_leader(new), Vec::new());
        self.await_leader(Some(old[0]));
    }

    fn change_and_wait(&mut self, voters: Vec<ReplicaId>, learners: Vec<ReplicaId>) {
        self.future
            .act(Action::ChangeMembership { voters, learners });
        self.future.wait(self.future.present.settle_us);
    }

    fn write_and_wait(&mut self) {
        let leader = self.await_any_leader();
        self.write(leader);
        self.await_event(StoryEvent::Answered);
    }

    fn await_any_leader(&mut self) -> Option<ReplicaId> {
        if self.leader().is_none() {
            let candidate = self.replica();
            self.await_leader(Some(candidate));
            // A leader changes no members until it has committed its no-op.
            self.future.wait(self.future.present.settle_us);
        }
        self.leader()
    }

    /// Waits until a message of this kind from the sender is in flight, and returns it.
    fn await_message(&mut self, sender: ReplicaId, kind: MessageKind) -> Option<MessageId> {
        // A move cannot wait for a message, so a copy of the world finds the time.
        let mut ahead = World::clone(&self.future.world);
        let start_us = ahead.now_us();
        loop {
            let from = Endpoint::Replica(sender);
            if let Some(message) = ahead
                .messages()
                .find(|it| it.from == from && it.kind == kind)
            {
                self.future.wait(ahead.now_us() - start_us);
                return Some(message.id);
            }
            if !ahead.step_until(start_us + self.future.present.settle_us) {
                return None;
            }
        }
    }

    fn reboot(&mut self, id: ReplicaId) {
        if self.future.act(Action::crash(id)) {
            self.future.act(Action::Restart { replica: id.into() });
        }
    }
}
