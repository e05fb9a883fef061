//! Performs `steps down` and `hands over`, and ends a voter's trust in a silent leader. Only here do clocks jump.

use std::mem::take;

use raftarium_sentence::sentence;

use super::messages::replica_at;
use super::{Director, Outcome};
use crate::raft::{Body, ReplicaId, TransferDecision, VotePurpose};
use crate::sim::action::Action;
use crate::sim::view::MessageView;
use crate::story::MessageFate;
use crate::story::grammar::Delivery;

impl Director<'_> {
    pub(super) fn step_down(&mut self, id: ReplicaId) -> Outcome {
        let name = self.name(id);
        if !self.leads(id) {
            return Err(sentence!(cannot_give_up, fact = self.role_fact(id)));
        }
        if !self.script.checks_quorum {
            return Err(sentence!(needs_check_quorum, name));
        }
        if self.tally(id, &|voter| voter == id).is_enough() {
            return Err(sentence!(own_majority, name));
        }
        self.narrate(sentence!(loses_quorum, name));
        self.remark(id, sentence!(label_no_majority));
        if self.reaches_majority(id) {
            self.doubt(&sentence!(doubt_steps_down, name = self.name(id)));
        }
        // The first check may still count earlier answers.
        let ticks = self.world.scenario().timing.election_timeout_ticks_max;
        for _ in 0..2 {
            if self.leads(id) {
                self.act(Action::JumpClock {
                    replica: id.into(),
                    ticks,
                })?;
                self.act(Action::Tick { replica: id })?;
            }
        }
        if self.leads(id) {
            Err(sentence!(own_majority, name = self.name(id)))
        } else {
            Ok(())
        }
    }

    /// Brings the successor up to date, and tells it to start an election. `fate` is that of this last message.
    pub(super) fn hand_over(
        &mut self,
        leader: ReplicaId,
        successor: ReplicaId,
        fate: MessageFate,
    ) -> Outcome {
        let (name, other) = (self.name(leader), self.name(successor));
        match self.running(leader)?.transfer_decision(Some(successor)) {
            TransferDecision::Started { .. } => {}
            TransferDecision::UnderWay { to } => {
                return Err(sentence!(is_handing_over, name, other = self.name(to)));
            }
            TransferDecision::NotAVoter { .. } => {
                return Err(sentence!(no_voter_there, name, other));
            }
            TransferDecision::AlreadyLeading => return Err(sentence!(sends_to_itself, name)),
            _ => return Err(sentence!(cannot_give_up, fact = self.role_fact(leader))),
        }
        let (label, waits) = (
            sentence!(label_hands_over, other),
            sentence!(handover_waits, name, other),
        );
        self.narrate(sentence!(hands_over, name, other));
        self.remark(leader, label);
        self.waiting.handovers.push((leader, self.term(leader)));
        self.act_at_leader(
            leader,
            Action::TransferLeadership {
                to: Some(successor.into()),
            },
        )?;
        if self.waiting.timeouts_now.is_empty() && self.reaches(leader, successor).is_ok() {
            self.send(leader, &[successor], None, Delivery::default())?;
        }
        if self.waiting.timeouts_now.is_empty() && self.leads(leader) {
            if fate != MessageFate::Arrives {
                let (name, other) = (self.name(leader), self.name(successor));
                return Err(sentence!(handover_has_no_fate, name, other));
            }
            self.narrate(waits);
        }
        self.send_timeout_now(fate)
    }

    /// Lets the last message of a handover travel, if the present line has caused it.
    pub(super) fn send_timeout_now(&mut self, fate: MessageFate) -> Outcome {
        for message in take(&mut self.waiting.timeouts_now) {
            let (from, to) = (replica_at(message.from), replica_at(message.to));
            self.end_event();
            self.narrate(sentence!(
                sends_timeout_now,
                name = self.name(from),
                other = self.name(to)
            ));
            let is_lost = fate == MessageFate::Arrives && self.reaches(from, to).is_err();
            let request = if is_lost { MessageFate::Lost } else { fate };
            self.exchange(
                &[message],
                Delivery {
                    request,
                    ..Delivery::default()
                },
            )?;
        }
        Ok(())
    }

    /// Applies an action that the world gives to the latest running leader. Other leaders pause meanwhile.
    pub(super) fn act_at_leader(&mut self, leader: ReplicaId, action: Action) -> Outcome {
        let rivals = self.or_those(&[], &|id| id != leader && self.leads(id));
        for &id in &rivals {
            self.act(Action::Pause { replica: id.into() })?;
        }
        self.act(action)?;
        for &id in &rivals {
            self.act(Action::Resume { replica: id.into() })?;
        }
        Ok(())
    }

    /// Lets the shortest election timeout pass at each voter that these requests reach, if no heartbeat could have.
    pub(super) fn end_trust(&mut self, requests: &[MessageView]) -> Outcome {
        let (protocol, sentences) = (self.protocol(), self.event.sentences.len());
        for request in requests {
            let (candidate, id) = (replica_at(request.from), replica_at(request.to));
            let (Some(Body::RequestVote { purpose, .. }), Some(leader)) =
                (self.body(request), self.trusted_leader(id))
            else {
                continue;
            };
            let matters = protocol.pre_vote
                || protocol.check_quorum
                || !self.configuration(id).votes(candidate);
            let is_silent = if leader == id {
                // With check-quorum, a leader trusts itself until it steps down.
                protocol.pre_vote
                    && !protocol.check_quorum
                    && self.successor(id).is_none()
                    && !self.reaches_majority(id)
            } else {
                self.next_index(leader, id).is_none() || self.reaches(leader, id).is_err()
            };
            if matters && is_silent && purpose != VotePurpose::Transfer {
                let (name, other) = (self.name(id), self.name(leader));
                let (sentence, label) = if leader == id {
                    (sentence!(loses_quorum, name), sentence!(label_no_majority))
                } else {
                    (
                        sentence!(stops_trusting, name, other),
                        sentence!(label_stops_trusting, other),
                    )
                };
                self.narrate(sentence);
                self.remark(id, label);
                let ticks = self.world.scenario().timing.election_timeout_ticks_min;
                self.act(Action::JumpClock {
                    replica: id.into(),
                    ticks,
                })?;
            }
        }
        if self.event.sentences.len() > sentences {
            self.end_event();
        }
        Ok(())
    }

    pub(super) fn trusted_leader(&self, id: ReplicaId) -> Option<ReplicaId> {
        let replica = self.world.running_replica(id)?;
        let (silence, _) = replica.timer();
        replica
            .leader()
            .filter(|_| silence < self.world.scenario().timing.election_timeout_ticks_min)
    }

    /// Returns the replica to which a leader is handing over.
    pub(super) fn successor(&self, id: ReplicaId) -> Option<ReplicaId> {
        Some(self.world.running_replica(id)?.leadership()?.transfer?.to)
    }

    fn reaches_majority(&self, id: ReplicaId) -> bool {
        self.tally(id, &|other| {
            self.world.can_talk(id, other) && self.term(other) <= self.term(id)
        })
        .is_enough()
    }
}
