//! Performs `adds` and `removes`, and finds configurations and their majorities.

use std::collections::BTreeSet;
use std::sync::Arc;

use raftarium_sentence::{Join, Text, ToText, sentence};

use super::{Director, Outcome};
use crate::raft::{ChangeDecision, LogIndex, Membership, Position, ReplicaId};
use crate::sim::action::Action;
use crate::story::Seat;
use crate::story::grammar::{Change, Group};

/// The state of a count among voters. In a joint configuration, it is that of the half which lacks more.
#[derive(Default)]
pub(super) struct Tally {
    pub(super) count: usize,
    pub(super) majority: usize,
    /// A sentence that names the voters, unless all replicas are counted.
    among: Option<Text>,
}

impl Tally {
    pub(super) fn is_enough(&self) -> bool {
        self.count >= self.majority
    }

    /// Adds the names of the counted voters to a sentence about the count.
    pub(super) fn explained(self, sentence: Text) -> Text {
        self.among.into_iter().fold(sentence, Text::then)
    }
}

impl Director<'_> {
    pub(super) fn change_membership(&mut self, change: &Change) -> Outcome {
        let (leader, target) = (change.leader, self.target_of(change)?);
        let abandoned = self.or_those(&[], &|id| {
            self.awaits(leader, id) && target.learners.contains(&id)
        });
        if !abandoned.is_empty() {
            self.doubt(&sentence!(
                doubt_replaced_change,
                names = self.names(&abandoned)
            ));
        }
        let (voters, learners) = (self.group(&target.voters), self.group(&target.learners));
        self.event.cause = Some(sentence!(cause_change, name = self.name(leader)));
        self.act_at_leader(leader, Action::ChangeMembership { voters, learners })?;
        let awaited = self.or_those(&[], &|id| self.awaits(leader, id));
        if !awaited.is_empty() {
            self.narrate(sentence!(
                awaits_learners,
                name = self.name(leader),
                names = self.names(&awaited)
            ));
        }
        Ok(())
    }

    /// Returns the configuration that a change asks for, or the reason why it cannot begin.
    pub(super) fn target_of(&self, change: &Change) -> Outcome<Membership> {
        let (leader, name) = (self.leading(change.leader)?, self.name(change.leader));
        let (mut target, mut needless) = (leader.membership().left(), None);
        for (group, seat) in &change.seats {
            needless = needless.or(group.iter().find(|&&id| Seat::of(id, &target) == *seat));
            for id in self.or_those(group, &|_| true) {
                target.voters.remove(&id);
                target.learners.remove(&id);
                target.voters.extend((*seat == Seat::Voter).then_some(id));
                target
                    .learners
                    .extend((*seat == Seat::Learner).then_some(id));
            }
        }
        Err(match (leader.change_decision(&target), needless) {
            (ChangeDecision::Started, None) => return Ok(target),
            (ChangeDecision::Started | ChangeDecision::Unchanged, Some(&id)) => {
                sentence!(change_needless, name = self.name(id))
                    .then(self.configuration_fact(change.leader))
            }
            (ChangeDecision::NoOwnCommit { .. }, _) => sentence!(change_too_early, name),
            (ChangeDecision::UnderWay { index }, _) => sentence!(change_under_way, name, index),
            (ChangeDecision::HandingOver { to }, _) => {
                sentence!(is_handing_over, name, other = self.name(to))
            }
            (other, _) => sentence!(change_refused, name, reason = other.text()),
        })
    }

    /// Describes a configuration that a leader has just appended, and labels its entry by the difference.
    pub(super) fn describe_configuration(&mut self, leader: ReplicaId, index: LogIndex) {
        let Ok(replica) = self.running(leader) else {
            return;
        };
        let known = |back| {
            replica
                .memberships()
                .rev()
                .filter(|(at, _)| *at <= index)
                .nth(back)
        };
        let (Some((_, new)), Some((_, old))) = (known(0), known(1)) else {
            return;
        };
        let label = if new.is_joint() {
            sentence!(label_joint)
        } else if old.is_joint() {
            sentence!(label_after_joint)
        } else {
            let moved = self
                .all()
                .filter(|&id| Seat::of(id, old) != Seat::of(id, new));
            let signed = moved.map(|id| match Seat::of(id, new) {
                Seat::Voter => format!("+{}", self.name(id)),
                Seat::Learner => format!("({})", self.name(id)),
                Seat::Outside => format!("−{}", self.name(id)),
            });
            signed
                .collect::<Vec<_>>()
                .join(" ")
                .replace(") (", ",")
                .to_text()
        };
        let position = Position {
            term: replica.term(),
            index,
        };
        self.narrate(sentence!(
            appends_configuration,
            name = self.name(leader),
            index,
            members = self.members(new)
        ));
        self.remark(leader, sentence!(label_appends, entries = label));
        self.configuration_labels.push((position, label));
    }

    /// Returns the configuration that a replica uses, or would use after a restart.
    pub(super) fn configuration(&self, id: ReplicaId) -> Arc<Membership> {
        if let Some(replica) = self.world.running_replica(id) {
            return Arc::clone(replica.membership());
        }
        let disk = self.world.disk_of(id);
        let mut latest = disk.snapshot.as_ref().map(|snapshot| &snapshot.membership);
        for entry in disk.log.entries_from(disk.log.first_index()) {
            latest = entry.membership().or(latest);
        }
        let founders = (1..=self.world.scenario().replicas).map(ReplicaId);
        latest
            .cloned()
            .unwrap_or_else(|| Arc::new(Membership::of_voters(founders)))
    }

    /// Returns the latest leader or, if none leads, the replica with the most up-to-date log.
    pub(super) fn best_informed(&self) -> ReplicaId {
        let rank = |id| {
            (
                self.leads(id).then(|| self.term(id)),
                self.world.disk_of(id).log.last(),
            )
        };
        self.all().fold(
            ReplicaId(1),
            |best, id| if rank(id) > rank(best) { id } else { best },
        )
    }

    pub(super) fn configuration_fact(&self, id: ReplicaId) -> Text {
        sentence!(
            uses_configuration,
            name = self.name(id),
            members = self.members(&self.configuration(id))
        )
    }

    /// Counts the voters of a replica's configuration that agree.
    pub(super) fn tally(&self, id: ReplicaId, agrees: &dyn Fn(ReplicaId) -> bool) -> Tally {
        let configuration = self.configuration(id);
        let tallies = configuration.halves().map(|half| {
            let names = self.names(&self.group(half));
            Tally {
                count: half.iter().filter(|&&id| agrees(id)).count(),
                majority: half.len() / 2 + 1,
                among: if configuration.is_joint() {
                    Some(sentence!(among_half, names))
                } else {
                    (half.len() < self.script.names.len()).then(|| sentence!(among_voters, names))
                },
            }
        });
        tallies
            .max_by_key(|tally| tally.majority.saturating_sub(tally.count))
            .unwrap_or_default()
    }

    /// True if a leader will make this replica a voter once it has caught up.
    fn awaits(&self, leader: ReplicaId, id: ReplicaId) -> bool {
        let target = self
            .world
            .running_replica(leader)
            .and_then(|it| it.leadership()?.change.as_ref());
        target.is_some_and(|target| target.votes(id)) && !self.configuration(leader).votes(id)
    }

    fn group(&self, ids: &BTreeSet<ReplicaId>) -> Group {
        self.or_those(&[], &|id| ids.contains(&id))
    }

    fn members(&self, configuration: &Membership) -> Text {
        let [old, names, learners] = [
            &configuration.outgoing,
            &configuration.voters,
            &configuration.learners,
        ]
        .map(|ids| self.names(&self.group(ids)));
        let mut parts = vec![if configuration.is_joint() {
            sentence!(members_joint, old, names)
        } else {
            sentence!(members_voters, names, count = configuration.voters.len())
        }];
        let count = configuration.learners.len();
        parts.extend((count > 0).then(|| sentence!(members_learners, names = learners, count)));
        Text::list(Join::Clauses, parts)
    }
}
