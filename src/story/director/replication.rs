//! Performs `sends` and `takes a snapshot`.

use raftarium_raft::{LogIndex, directed};
use raftarium_sentence::{Text, sentence};

use super::membership::Tally;
use super::messages::replica_at;
use super::{Director, Outcome};
use crate::figure::labels::entries;
use crate::raft::{Body, CommitDecision, Progress, ProgressState, Replica, ReplicaId};
use crate::sim::action::Action;
use crate::sim::scenario::Protocol;
use crate::sim::view::MessageView;
use crate::story::grammar::{Delivery, Group};

impl Director<'_> {
    /// Exchanges messages until the followers have the leader's log, or its entries up to `through`.
    pub(super) fn send(
        &mut self,
        leader: ReplicaId,
        named: &[ReplicaId],
        through: Option<u64>,
        delivery: Delivery,
    ) -> Outcome {
        let log = self.leading(leader)?.log();
        let (name, last) = (self.name(leader), through.unwrap_or(log.last_index().0));
        match through {
            Some(index) if index == 0 || index > log.last_index().0 => {
                return Err(sentence!(lacks_entry, name, index));
            }
            Some(index) if index < log.base().index.0 => {
                return Err(sentence!(entry_in_snapshot, name, index));
            }
            _ if named == [leader] => return Err(sentence!(sends_to_itself, name)),
            _ => {}
        }
        let followers = self.receivers(leader, named, delivery.request, false)?;
        if followers.is_empty() {
            self.narrate(sentence!(reaches_nobody, name));
            self.remark(leader, sentence!(label_reaches_nobody));
            return Ok(());
        }
        let protocol = Protocol {
            window_bytes: directed::window_bytes(LogIndex(last)),
            ..self.protocol()
        };
        self.act(Action::SetProtocol {
            replica: Some(leader),
            protocol,
        })?;

        let (mut behind, could_read) = (followers.clone(), self.has_own_commit(leader));
        while !behind.is_empty() {
            behind = self.send_round(leader, behind, last, delivery)?;
        }
        self.describe_older_term(leader)?;
        // A read that has waited for the leader's first commit needs a round that begins after it.
        if !delivery.once
            && !could_read
            && self.has_own_commit(leader)
            && self.has_waiting_read(leader)
        {
            self.send_once(leader, &followers, delivery)?;
        }

        // A change of the membership appends its next entry by itself.
        let has_grown = self
            .leading(leader)
            .is_ok_and(|it| it.log().last_index().0 > last);
        if has_grown && named.is_empty() && through.is_none() && !delivery.once {
            return self.send(leader, named, None, delivery);
        }

        // Followers learn of a commit only from a later message. An author expects `to all` to fill their stores.
        if (named.is_empty() || self.is_opening) && !delivery.once && self.leads(leader) {
            let commit = self.commit_index(leader).min(last);
            let has_log = |id| {
                self.progress(leader, id)
                    .is_some_and(|progress| progress.match_index.0 >= last)
            };
            let uninformed: Group = followers
                .into_iter()
                .filter(|&id| has_log(id) && self.commit_index(id) < commit)
                .collect();
            if !uninformed.is_empty() {
                self.send_once(leader, &uninformed, delivery)?;
            }
        }
        Ok(())
    }

    /// Sends one message to each follower, and returns those for which another is of use.
    fn send_round(
        &mut self,
        leader: ReplicaId,
        followers: Group,
        last: u64,
        delivery: Delivery,
    ) -> Outcome<Group> {
        let before: Vec<_> = followers
            .iter()
            .map(|&id| (self.indexes(leader, id), self.needs_snapshot(leader, id)))
            .collect();
        self.send_once(leader, &followers, delivery)?;
        let mut behind = Group::new();
        for (id, (indexes, needed_snapshot)) in followers.into_iter().zip(before) {
            let now = self.indexes(leader, id);
            if delivery.once || now.is_none_or(|(matched, _)| matched >= last) {
                continue;
            }
            let begins_snapshot = !needed_snapshot
                && self.needs_snapshot(leader, id)
                && self.commit_index(id) < self.world.disk_of(leader).log.base().index.0;
            // A snapshot may begin at the same indexes. Linked stories stop there, and must keep their logs.
            let is_later_story =
                self.picture.has_configurations || !self.world.forgetful().is_empty();
            if now != indexes || begins_snapshot && is_later_story {
                behind.push(id);
            } else if begins_snapshot {
                self.doubt(&sentence!(doubt_snapshot_waits, name = self.name(id)));
            }
        }
        Ok(behind)
    }

    fn needs_snapshot(&self, leader: ReplicaId, follower: ReplicaId) -> bool {
        self.progress(leader, follower)
            .is_some_and(|progress| matches!(progress.state, ProgressState::Snapshot { .. }))
    }

    pub(super) fn take_snapshot(&mut self, id: ReplicaId) -> Outcome {
        let (replica, name) = (self.running(id)?, self.name(id));
        let index = replica.commit_index().0;
        if index <= replica.log().base().index.0 {
            return Err(sentence!(nothing_to_snapshot, name));
        }
        self.narrate(sentence!(takes_snapshot, name, index));
        self.act(Action::TakeSnapshot { replica: id.into() })
            .map(drop)
    }

    pub(super) fn describe_rejection(&mut self, request: &Body, reply: &MessageView) {
        let name = self.name(replica_at(reply.from));
        let (reason, sentence) = match (request, self.body(reply)) {
            (_, Some(Body::AppendStale)) => (
                sentence!(reason_later_term, term = reply.term),
                sentence!(rejects_older_term, name, term = reply.term),
            ),
            (
                Body::AppendEntries { prev_log, .. },
                Some(Body::AppendRejected { conflict_term, .. }),
            ) => {
                let (index, other_term) = (prev_log.index, prev_log.term);
                match conflict_term {
                    Some(term) => (
                        sentence!(reason_conflict, index),
                        sentence!(rejects_conflict, name, index, term, other_term),
                    ),
                    None => (
                        sentence!(reason_gap, index),
                        sentence!(rejects_gap, name, index),
                    ),
                }
            }
            _ => return,
        };
        self.last_shown().refusal = Some(reason);
        self.narrate(sentence);
        let (follower, leader) = (replica_at(reply.from), replica_at(reply.to));
        if let Some((index, _)) = self.indexes(leader, follower)
            && index > self.world.disk_of(follower).log.last_index().0
            && reply.term.0 == self.term(leader)
        {
            self.narrate(sentence!(
                stranded,
                name = self.name(leader),
                other = self.name(follower),
                index
            ));
        }
    }

    pub(super) fn leading(&self, id: ReplicaId) -> Outcome<&Replica> {
        let replica = self.running(id)?;
        if self.leads(id) {
            Ok(replica)
        } else {
            Err(sentence!(not_leader, fact = self.role_fact(id)))
        }
    }

    fn progress(&self, leader: ReplicaId, follower: ReplicaId) -> Option<&Progress> {
        self.world
            .running_replica(leader)?
            .leadership()?
            .followers
            .get(follower)
    }

    pub(super) fn next_index(&self, leader: ReplicaId, follower: ReplicaId) -> Option<u64> {
        Some(self.progress(leader, follower)?.next_index.0)
    }

    /// Counts the voters that a leader knows to have an entry.
    pub(super) fn copies(&self, leader: ReplicaId, index: u64) -> Tally {
        self.tally(leader, &|id| {
            id == leader
                || self
                    .indexes(leader, id)
                    .is_some_and(|(matched, _)| matched >= index)
        })
    }

    /// Returns `leaderCommit` as Figure 2 has it. Our leaders already limit it to the message's last entry, as the
    /// follower would.
    pub(super) fn leader_commit(&self, message: &MessageView) -> u64 {
        let commits = &self.waiting.leader_commits;
        commits
            .binary_search_by_key(&message.id, |&(id, _)| id)
            .map_or(0, |place| commits[place].1)
    }

    /// True if the replica leads, and has committed an entry of its term.
    pub(super) fn has_own_commit(&self, id: ReplicaId) -> bool {
        self.leading(id)
            .is_ok_and(|leader| leader.log().term_at(leader.commit_index()) == Some(leader.term()))
    }

    /// Returns `matchIndex` and `nextIndex`.
    fn indexes(&self, leader: ReplicaId, follower: ReplicaId) -> Option<(u64, u64)> {
        let progress = self.progress(leader, follower)?;
        Some((progress.match_index.0, progress.next_index.0))
    }

    /// Explains why an entry that a majority has is not committed.
    fn describe_older_term(&mut self, id: ReplicaId) -> Outcome {
        let (leader, name) = (self.running(id)?, self.name(id));
        let Some(CommitDecision::OlderTerm {
            index,
            term,
            current,
        }) = leader.commit_decision()
        else {
            return Ok(());
        };
        let own = leader
            .log()
            .entries_from(index)
            .find(|entry| entry.term == current);
        let own = own.map(|entry| entry.index.0);
        if let Some(index) = own.filter(|&own| self.copies(id, own).is_enough()) {
            self.note_stall(sentence!(harm_not_committed, name, index), id, Some(index));
        } else {
            self.narrate(sentence!(older_term, name, index, term));
            self.remark(id, sentence!(label_older_term));
        }
        Ok(())
    }

    fn send_once(
        &mut self,
        leader: ReplicaId,
        followers: &[ReplicaId],
        delivery: Delivery,
    ) -> Outcome {
        self.end_event();
        self.answer_clients()?;
        self.drop_unused()?;
        let mut messages = self.act(Action::Tick { replica: leader })?;
        messages.retain(|message| followers.contains(&replica_at(message.to)));
        // Followers that get the same contents share a sentence.
        let mut groups: Vec<(Text, Group)> = Vec::new();
        for message in &messages {
            self.waiting
                .leader_commits
                .push((message.id, self.commit_index(leader)));
            let (contents, to) = (self.contents(message), replica_at(message.to));
            match groups.iter_mut().find(|(known, _)| *known == contents) {
                Some((_, group)) => group.push(to),
                None => groups.push((contents, vec![to])),
            }
        }
        let (name, names) = (self.name(leader), self.names(followers));
        self.event.cause = Some(sentence!(cause_sends, name, names));
        for (contents, group) in groups {
            self.narrate(sentence!(
                sends,
                name = self.name(leader),
                contents,
                names = self.names(&group)
            ));
        }
        self.exchange(&messages, delivery).map(drop)
    }

    fn contents(&self, message: &MessageView) -> Text {
        match self.body(message) {
            Some(Body::AppendEntries { prev_log, .. }) if message.entries > 0 => entries(
                prev_log.index.0 + 1,
                prev_log.index.0 + u64::from(message.entries),
            ),
            Some(Body::AppendEntries { leader_commit, .. })
                if leader_commit.0 > self.commit_index(replica_at(message.to)) =>
            {
                sentence!(heartbeat_with_commit, index = self.leader_commit(message))
            }
            Some(Body::InstallSnapshot { .. }) => sentence!(its_snapshot),
            _ => sentence!(heartbeat),
        }
    }
}
