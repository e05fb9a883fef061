//! Performs crashes, restarts, losses on disks, and faults of the network.

use raftarium_raft::directed::WHOLE_DISK;
use raftarium_sentence::sentence;

use super::messages::replica_at;
use super::{Director, Outcome};
use crate::raft::ReplicaId;
use crate::sim::action::Action;
use crate::story::grammar::{Group, Loss};

impl Director<'_> {
    pub(super) fn crash(&mut self, replicas: &[ReplicaId]) -> Outcome {
        for id in self.or_running(replicas) {
            self.running(id)?;
            self.narrate(sentence!(crashes, name = self.name(id)));
            self.act(Action::crash(id))?;
            self.waiting
                .vote_requests
                .retain(|request| replica_at(request.from) != id);
            self.abandon_requests(id);
        }
        Ok(())
    }

    pub(super) fn restart(&mut self, replicas: &[ReplicaId]) -> Outcome {
        for id in self.or_those(replicas, &|id| self.running(id).is_err()) {
            let name = self.name(id);
            if self.running(id).is_ok() {
                return Err(sentence!(is_running, name));
            }
            self.narrate(sentence!(restarts, name));
            self.act(Action::Restart { replica: id.into() })?;
        }
        Ok(())
    }

    /// Replaces any earlier split. Without sides, the network heals.
    pub(super) fn split(&mut self, sides: &[Group]) -> Outcome {
        self.sides = sides.to_vec();
        if sides.is_empty() {
            self.cuts.clear();
            self.narrate(sentence!(heals));
            return self.act(Action::HealAll {}).map(drop);
        }
        let unnamed = self.or_those(&[], &|id| !sides.iter().any(|side| side.contains(&id)));
        if sides.len() > 1 && !unnamed.is_empty() {
            self.doubt(&sentence!(doubt_split, names = self.names(&unnamed)));
        }
        let members = |side| self.names(&self.or_those(&[], &|id| self.side(id) == side));
        let names = self
            .all()
            .filter(|&id| self.side(id) == id)
            .map(members)
            .reduce(|first, second| sentence!(sides, first, second));
        self.narrate(sentence!(splits, sides = names.unwrap_or_default()));
        let groups = sides
            .iter()
            .map(|side| side.iter().map(|&id| id.into()).collect())
            .collect();
        self.act(Action::Partition { groups })?;
        // A partition heals all links within a side.
        self.cuts
            .clone()
            .into_iter()
            .try_for_each(|(from, to)| self.set_link(from, to, true))
    }

    /// Cuts or heals the links from one group to another.
    pub(super) fn change_links(
        &mut self,
        from: &[ReplicaId],
        to: &[ReplicaId],
        both_ways: bool,
        cuts: bool,
    ) -> Outcome {
        let senders = self.or_those(from, &|id| !to.contains(&id));
        let receivers = self.or_those(to, &|id| !from.contains(&id));
        if let Some(&id) = from.iter().find(|id| to.contains(id)) {
            return Err(sentence!(sends_to_itself, name = self.name(id)));
        }
        let is_named = |from, to| senders.contains(&from) && receivers.contains(&to);
        let before = self.cuts.len();
        for from in self.all() {
            for to in self
                .all()
                .filter(|&to| to != from && (is_named(from, to) || both_ways && is_named(to, from)))
            {
                if !cuts && self.side(from) != self.side(to) {
                    return Err(sentence!(heals_no_split));
                }
                self.set_link(from, to, cuts)?;
            }
        }
        if self.cuts.len() == before {
            self.doubt(&sentence!(doubt_same_links));
        }
        let (names, others) = (self.names(&senders), self.names(&receivers));
        self.narrate(match (cuts, both_ways) {
            (true, true) => sentence!(cuts_both_ways, names, others),
            (true, false) => sentence!(cuts_one_way, names, others),
            (false, true) => sentence!(heals_both_ways, names, others),
            (false, false) => sentence!(heals_one_way, names, others),
        });
        Ok(())
    }

    fn set_link(&mut self, from: ReplicaId, to: ReplicaId, is_cut: bool) -> Outcome {
        self.cuts.retain(|&link| link != (from, to));
        self.cuts.extend(is_cut.then_some((from, to)));
        let (from, to, both) = (from.into(), to.into(), false);
        self.act(if is_cut {
            Action::Cut { from, to, both }
        } else {
            Action::Heal { from, to, both }
        })
        .map(drop)
    }

    /// Lets disks lose data. A replica that is running crashes first.
    pub(super) fn lose(&mut self, replicas: &[ReplicaId], loss: Loss, restarts: bool) -> Outcome {
        let replicas = self.or_those(replicas, &|_| true);
        for &id in &replicas {
            let (name, disk, replica) = (self.name(id), self.world.disk_of(id), id.into());
            let (sentence, label, action) = match loss {
                Loss::Everything => (
                    sentence!(loses_disk, name),
                    sentence!(label_wiped),
                    Action::LoseEntries {
                        replica,
                        count: WHOLE_DISK,
                    },
                ),
                Loss::Vote if disk.voted_for.is_some() => (
                    sentence!(loses_vote, name),
                    sentence!(label_vote_lost),
                    Action::ForgetVote { replica },
                ),
                Loss::Entries(count) if (1..=disk.log.len() as u64).contains(&count) => {
                    let count = u32::try_from(count).expect("numbers are limited");
                    (
                        sentence!(loses_entries, name, count),
                        sentence!(label_entries_lost),
                        Action::LoseEntries { replica, count },
                    )
                }
                _ => return Err(sentence!(nothing_to_lose, name)),
            };
            if self.running(id).is_ok() {
                self.crash(&[id])?;
                self.end_event();
            }
            self.narrate(sentence);
            self.remark(id, label);
            self.act(action)?;
            self.end_event();
        }
        if restarts {
            self.restart(&replicas)?;
        }
        Ok(())
    }

    /// Returns the lowest replica on the same side of the network.
    pub(super) fn side(&self, id: ReplicaId) -> ReplicaId {
        let place = |id| self.sides.iter().position(|side| side.contains(&id));
        self.all()
            .find(|&other| place(other) == place(id))
            .unwrap_or(id)
    }
}
