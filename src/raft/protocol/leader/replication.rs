//! Log replication (§5.3) and the commit rule (§5.4.2).

use std::collections::BTreeSet;
use std::sync::Arc;

use super::answer::{Answer, Rejection};
use super::keep::end_catch_up_round;
use super::progress::{InFlight, Progress, ProgressState};
use super::snapshots::{send_chunk, start_snapshot};
use super::{Leader, Leads, directed};
use crate::protocol::core::Core;
use crate::protocol::decisions::{CommitDecision, Decision, ProposalDecision};
use crate::protocol::effects::Effects;
use crate::protocol::types::config::Replication;
use crate::protocol::types::entries::Entries;
use crate::protocol::types::entry::Payload;
use crate::protocol::types::ids::{LogIndex, NUMBER_MAX, Position, ReplicaId};
use crate::protocol::types::message::Body;
use crate::protocol::{flaws, rules};
use crate::variant::Variant;

/// The replicas whose value, such as a match index, exceeds a floor.
pub(super) struct Beyond<T> {
    pub(super) count: usize,
    /// The lowest value among these replicas and the leader.
    pub(super) lowest: T,
}

impl Leader {
    /// Decides whether `count` commands, of `bytes` bytes in total, would be appended to the log now.
    pub(in crate::protocol) fn proposal_decision(
        &self,
        core: &Core,
        count: u64,
        bytes: usize,
    ) -> ProposalDecision {
        if let Some(transfer) = self.transfer {
            return ProposalDecision::HandingOver { to: transfer.to };
        }
        let room = NUMBER_MAX.saturating_sub(core.durable.log.last_index().0);
        if count > room {
            return ProposalDecision::LogFull;
        }
        let uncommitted = self.uncommitted_bytes.saturating_add(bytes);
        let uncommitted_max = core.settings().uncommitted_bytes_max;
        // Accept an oversized command if nothing else is uncommitted, because it could otherwise never be
        // accepted.
        // Without a no-op, the same holds for a term's first command, which alone can commit the older ones.
        let opens_term =
            || core.uses(Variant::NoOpeningEntry) && core.durable.log.last().term < self.term; // variant
        if uncommitted > uncommitted_max && self.uncommitted_bytes > 0 && !opens_term() {
            return ProposalDecision::TooMuchUncommitted {
                bytes: uncommitted as u64,
                bytes_max: uncommitted_max as u64,
            };
        }
        ProposalDecision::Appended(Position {
            term: core.durable.term,
            index: core.durable.log.last_index().next(),
        })
    }

    /// Appends client commands, of `bytes` bytes in total, and sends them to the followers.
    pub(in crate::protocol) fn append_commands(
        &mut self,
        core: &mut Core,
        commands: impl IntoIterator<Item = Arc<[u8]>>,
        bytes: usize,
        effects: &mut Effects,
    ) -> Leads {
        self.uncommitted_bytes += bytes;
        for command in commands {
            core.append_own(Payload::Command(command), effects);
        }
        self.send_new_entries(core, effects);
        // A cluster of one commits by itself.
        if core.may_be_a_quorum_of_one() && core.is_quorum(|id| id == core.id()) {
            self.advance_commit(core, effects)?;
        }
        Leads::Continue(())
    }

    /// Returns whether the commit index can advance now, and the reason.
    pub(in crate::protocol) fn commit_decision(&self, core: &Core) -> CommitDecision {
        decide_commit(core.agreed(|id| self.counted_match(core, id)), core)
    }

    /// Returns the index up to which the leader counts a replica's log as a copy of its own.
    pub(in crate::protocol) fn counted_match(&self, core: &Core, id: ReplicaId) -> LogIndex {
        let index = match self.followers.get(id) {
            Some(progress) => progress.match_index,
            // The leader counts its own log before that is on the disk. This is safe because no effect of a step
            // leaves the replica before the writes up to that step are durable.
            None => core.durable.log.last_index(),
        };
        flaws::match_index(core, id, index)
    }

    /// True if every majority of the leader and its followers is a quorum: the leader is a voter, there are
    /// no learners, the configuration is not joint, and the replica never had a flaw.
    pub(super) fn is_simple_majority(&self, core: &Core) -> bool {
        let membership = core.membership();
        !core.flaws.any_ever()
            && !membership.is_joint()
            && membership.learners.is_empty()
            && membership.voters.len() == self.followers.len() + 1
    }

    /// Counts the replicas whose value exceeds `floor`. The leader's value is `own`, and `reached` gives each
    /// follower's.
    pub(super) fn beyond<T: Copy + Ord>(
        &self,
        floor: T,
        own: T,
        reached: impl Fn(&Progress) -> T,
    ) -> Beyond<T> {
        let (mut count, mut lowest) = (usize::from(own > floor), own);
        for (_, progress) in self.followers.iter() {
            let reached = reached(progress);
            if reached > floor {
                count += 1;
                lowest = lowest.min(reached);
            }
        }
        Beyond { count, lowest }
    }

    /// Returns the size of a majority of the leader and all its followers. It is a quorum only for a [simple
    /// majority](Self::is_simple_majority).
    pub(super) fn majority(&self) -> usize {
        self.followers.len().div_ceil(2) + 1
    }

    /// Advances the commit index as far as the rule allows.
    pub(super) fn advance_commit(&mut self, core: &mut Core, effects: &mut Effects) -> Leads {
        // Fast path: count the replicas that hold entries beyond the commit index. With fewer than a
        // majority, nothing advances. With exactly a majority, the lowest of their indices is the candidate.
        // Both cases avoid sorting the match indices.
        let mut counted = None;
        if self.is_simple_majority(core) {
            let own = core.durable.log.last_index();
            let holders = self.beyond(core.commit_index, own, |it| it.match_index);
            if holders.count < self.majority() {
                return Leads::Continue(());
            }
            counted = (holders.count == self.majority()).then_some(holders.lowest);
        }
        let decision = match counted {
            Some(to) => decide_commit(to, core),
            None => self.commit_decision(core),
        };
        match decision {
            CommitDecision::Advanced { to } => {
                effects.decisions.push(Decision::Commit { decision });
                flaws::blame_commit(core, self, effects);
                let new = core.commit_to(to, effects);
                let log = &core.durable.log;
                let bytes = log.size_between(new.start.previous(), new.end.previous());
                let bytes = usize::try_from(bytes).unwrap_or(usize::MAX);
                self.uncommitted_bytes = self.uncommitted_bytes.saturating_sub(bytes);
                self.after_commit(core, effects)
            }
            CommitDecision::OlderTerm { .. } => {
                effects.decisions.push(Decision::Commit { decision });
                Leads::Continue(())
            }
            CommitDecision::NoQuorum { .. } => Leads::Continue(()),
        }
    }

    /// Sends every follower its next entries or snapshot chunk, or at least a heartbeat.
    pub(super) fn send_to_all(&mut self, core: &Core, effects: &mut Effects) {
        let mut sending = Sending::new(core, self.round, effects);
        for (follower, progress) in self.followers.iter_mut() {
            sending.next(follower, progress, true);
        }
    }

    /// Sends new entries to all followers or, in quorum-first mode, to just enough voters for a quorum.
    fn send_new_entries(&mut self, core: &Core, effects: &mut Effects) {
        if core.settings().replication == Replication::QuorumFirst {
            for follower in self.recipients(core) {
                self.replicate(core, follower, false, effects);
            }
            return;
        }
        let mut sending = Sending::new(core, self.round, effects);
        for (follower, progress) in self.followers.iter_mut() {
            sending.next(follower, progress, false);
        }
    }

    /// Returns the followers that get new entries at once: all of them, or in quorum-first mode just enough
    /// voters for a quorum. Responsive voters are preferred, in order of id, so that the choice is stable
    /// while they keep answering.
    pub(super) fn recipients(&self, core: &Core) -> Vec<ReplicaId> {
        let mut voters: Vec<ReplicaId> = self.followers.iter().map(|(id, _)| id).collect();
        if core.settings().replication == Replication::Eager {
            return voters;
        }
        voters.retain(|&id| core.membership().votes(id));
        let silent = |id: &ReplicaId| self.followers[*id].silent;
        let awake = voters.iter().filter(|it| !silent(it));
        let mut chosen = BTreeSet::new();
        chosen.insert(core.id());
        for &id in awake.chain(voters.iter().filter(|it| silent(it))) {
            if core.is_quorum(|id| chosen.contains(&id)) {
                break;
            }
            chosen.insert(id);
        }
        chosen.remove(&core.id());
        chosen.into_iter().collect()
    }

    /// Sends one follower its next entries or snapshot chunk. With `heartbeat`, sends a message even if there
    /// is nothing new.
    pub(super) fn replicate(
        &mut self,
        core: &Core,
        to: ReplicaId,
        heartbeat: bool,
        effects: &mut Effects,
    ) {
        if let Some(progress) = self.followers.get_mut(to) {
            Sending::new(core, self.round, effects).next(to, progress, heartbeat);
        }
    }

    /// Handles a follower's confirmation that its log matches up to `match_index`.
    pub(in crate::protocol) fn on_append_accepted(
        &mut self,
        core: &mut Core,
        answer: Answer,
        match_index: LogIndex,
        effects: &mut Effects,
    ) -> Leads {
        let from = answer.from;
        let Some(progress) = self.note_answer(core, answer) else {
            return Leads::Continue(());
        };
        // The answer may be delayed, but entries that matched once match for the rest of the term.
        let news = progress.matched(match_index);
        flaws::after_accepted(core, from, progress, match_index, effects);
        end_catch_up_round(core, from, progress, effects);
        let (next_index, last_index) = (progress.next_index, core.durable.log.last_index());
        // Advance the commit index first, so that the next message carries it.
        if news && match_index > core.commit_index {
            self.advance_commit(core, effects)?;
        }
        self.after_answer(core, effects)?;
        if next_index <= last_index || last_index != core.durable.log.last_index() {
            self.send_what_is_behind(core, from, effects);
        }
        Leads::Continue(())
    }

    /// Handles a follower's rejection of an `AppendEntries` that did not match its log.
    pub(in crate::protocol) fn on_append_rejected(
        &mut self,
        core: &mut Core,
        answer: Answer,
        rejection: Rejection,
        effects: &mut Effects,
    ) -> Leads {
        let latest = self.round;
        if let Some(progress) = self.note_answer(core, answer)
            && rejection.prev_log_index <= progress.match_index
        {
            progress.note_loss(rejection.conflict_index.previous(), answer.round, latest);
        }
        self.go_back(core, answer.from, rejection, effects);
        self.after_answer(core, effects)
    }

    /// Probes the follower at an earlier index, unless the rejection is out of date.
    fn go_back(
        &mut self,
        core: &Core,
        from: ReplicaId,
        rejection: Rejection,
        effects: &mut Effects,
    ) {
        let Rejection {
            prev_log_index,
            conflict_term,
            conflict_index,
        } = rejection;
        let Some(progress) = self.followers.get_mut(from) else {
            return;
        };
        let current = match &progress.state {
            ProgressState::Probe { .. } => prev_log_index == progress.next_index.previous(),
            // Several messages may be in flight, and the follower may reject any of them because an earlier
            // one was lost.
            ProgressState::Replicate { .. } => prev_log_index < progress.next_index,
            ProgressState::Snapshot { .. } => false,
        };
        // A duplicated or delayed rejection concerns an index that the leader has moved past. Acting on it
        // would undo progress.
        if !current || prev_log_index <= progress.match_index {
            return;
        }
        let next = rules::next_after_rejection(
            &core.durable.log,
            conflict_term,
            conflict_index,
            prev_log_index,
        );
        let next = flaws::next_index(core, prev_log_index, next);
        flaws::after_rejected(core, progress, conflict_index, effects);
        progress.probe(next);
        Sending::new(core, self.round, effects).next(from, progress, false);
    }

    /// After a follower's answer, sends it the entries that it still lacks. In quorum-first mode, a follower
    /// that was not chosen for the quorum waits for its next heartbeat instead. It does not wait if it lacks
    /// more entries than fit into one message, because it would then never catch up. Nor does it wait if a flaw
    /// has left the leader's log shorter than the follower's.
    fn send_what_is_behind(&mut self, core: &Core, to: ReplicaId, effects: &mut Effects) {
        let Some(progress) = self.followers.get(to) else {
            return;
        };
        let last_index = core.durable.log.last_index();
        if progress.next_index > last_index {
            return;
        }
        let settings = core.settings();
        let lacking = last_index.0.saturating_sub(progress.match_index.0);
        let at_once = settings.replication == Replication::Eager
            || lacking > settings.entries_max as u64
            || progress.match_index > last_index // flaw
            || self.recipients(core).contains(&to);
        if at_once {
            self.replicate(core, to, false, effects);
        }
    }
}

/// Decides whether the commit index advances to `agreed`, the highest index that a quorum holds.
fn decide_commit(agreed: LogIndex, core: &Core) -> CommitDecision {
    let (log, term) = (&core.durable.log, core.durable.term);
    let decision = rules::decide_commit(agreed, log, term, core.commit_index);
    flaws::commit(core, agreed, decision)
}

/// Sends followers their next messages, one follower at a time. Most often all need the same entries, so the
/// last batch is cached.
pub(super) struct Sending<'a> {
    core: &'a Core,
    round: u64,
    batch: Option<Batch>,
    effects: &'a mut Effects,
}

/// The contents of one `AppendEntries`.
struct Batch {
    prev_log: Position,
    /// True if the message includes the entries after `prev_log`; false for a plain heartbeat.
    carries: bool,
    entries: Entries,
    sent: InFlight,
}

impl<'a> Sending<'a> {
    pub(super) fn new(core: &'a Core, round: u64, effects: &'a mut Effects) -> Self {
        Self {
            core,
            round,
            batch: None,
            effects,
        }
    }

    /// Sends one follower its next entries or snapshot chunk, as far as flow control allows. With
    /// `heartbeat`, a message is sent in any case, and an unanswered probe or chunk is repeated.
    pub(super) fn next(&mut self, to: ReplicaId, progress: &mut Progress, mut heartbeat: bool) {
        let settings = self.core.settings();
        let log = &self.core.durable.log;
        directed::keep_probing(self.core, progress); // variant
        loop {
            // Decide whether to send a snapshot chunk, entries, or no payload.
            let carries = match &progress.state {
                ProgressState::Snapshot { .. } => {
                    let (core, round) = (self.core, self.round);
                    return send_chunk(core, round, to, progress, heartbeat, self.effects);
                }
                ProgressState::Probe { awaiting } => {
                    !awaiting || (heartbeat && progress.repeats_contents(self.core))
                }
                ProgressState::Replicate { window } => {
                    let has_room = window.len() < settings.window_messages
                        && progress.bytes_in_flight() < settings.window_bytes;
                    progress.next_index <= log.last_index() && (has_room || window.is_empty())
                }
            };
            let before = progress.next_index.previous();
            let here = log.base().index <= before && before <= log.last_index();
            if here && !carries && !heartbeat {
                return;
            }
            let is_next = |it: &Batch| it.prev_log.index == before && it.carries == carries;
            if !self.batch.as_ref().is_some_and(is_next) {
                self.batch = Batch::after(before, carries, self.core);
            }
            let Some(batch) = &self.batch else {
                // The entries that the follower lacks have been compacted.
                start_snapshot(self.core, progress);
                continue;
            };
            progress.idle_ticks = 0;
            heartbeat = false;
            let body = Body::AppendEntries {
                prev_log: batch.prev_log,
                entries: batch.entries.clone(),
                // Cap the commit index at the last entry that this message vouches for, so that it is valid
                // however late the message arrives.
                leader_commit: self.core.commit_index.min(batch.sent.last),
                round: self.round,
            };
            self.core.send(to, body, self.effects);

            // When replicating, advance `next_index` past the entries in flight. A probe is repeated until it
            // is answered.
            match &mut progress.state {
                ProgressState::Replicate { window } if !batch.entries.is_empty() => {
                    window.push_back(batch.sent);
                    progress.next_index = batch.sent.last.next();
                    if batch.sent.last == log.last_index() {
                        return;
                    }
                }
                ProgressState::Probe { awaiting } => {
                    *awaiting = true;
                    progress.unanswered_bytes =
                        progress.unanswered_bytes.saturating_add(batch.sent.bytes);
                    return;
                }
                ProgressState::Replicate { .. } | ProgressState::Snapshot { .. } => {}
            }
        }
    }
}

impl Batch {
    /// Builds the batch that follows `index`. Returns `None` if that part of the log has been compacted.
    fn after(index: LogIndex, carries: bool, core: &Core) -> Option<Self> {
        let (settings, log) = (core.settings(), &core.durable.log);
        let term = log.term_at(index)?;
        let entries_max = directed::entries_max(core, index).unwrap_or(settings.entries_max); // variant
        let entries = if carries && entries_max > 0 {
            log.batch_from(index.next(), entries_max, settings.bytes_max)
        } else {
            Entries::default()
        };
        let sent = InFlight {
            last: entries.last().map_or(index, |entry| entry.index),
            bytes: entries.size(),
        };
        Some(Self {
            prev_log: Position { term, index },
            carries,
            entries,
            sent,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::{Config, Durable, Input, Membership, Message, Replica, Settings, Term};
    use crate::rng::Pcg32;

    /// Entries sent to several followers are stored in memory only once.
    #[test]
    fn followers_that_need_the_same_entries_share_them() {
        let all: Vec<ReplicaId> = [1, 2, 3].map(ReplicaId).into();
        let config = Config {
            id: all[0],
            membership: Membership::of_voters(all.clone()),
            peers: all,
            settings: Settings::default(),
        };
        let mut leader = Replica::new(config, Durable::default(), Pcg32::new(1, 1)).expect("good");
        let _ = leader.step(Input::Campaign);
        let vote = Body::Vote {
            granted: true,
            pre_vote: false,
            behind: false,
        };
        let effects = leader.step(Input::Receive(Message {
            from: ReplicaId(2),
            to: ReplicaId(1),
            term: Term(1),
            body: vote,
        }));
        let [Some(one), Some(other)] = [0, 1].map(|place| match &effects.messages[place].body {
            Body::AppendEntries { entries, .. } => Some(entries),
            _ => None,
        }) else {
            panic!("a new leader sends its first entry");
        };
        assert_eq!(one.len(), 1);
        assert!(one.shares_with(other));
        assert!(one.shares_with(&leader.log().entries(&effects.write.append)));
    }
}
