//! The state that a replica has in every role (durable state, timers, commit index), and the few operations
//! that change it.

use std::collections::VecDeque;
use std::ops::Range;
use std::sync::Arc;

use super::decisions::CompactDecision;
use super::effects::Effects;
use super::flaws::{self, assert_unless_flawed};
use super::forwarded::Forwarded;
use super::incoming::IncomingSnapshot;
use super::rules;
use super::types::config::{Config, Settings};
use super::types::durable::{Durable, SNAPSHOT_BYTES_MAX, Snapshot, VoteWrite};
use super::types::entries::Entries;
use super::types::entry::{Entry, Payload};
use super::types::ids::{LogIndex, Position, ReplicaId, Term};
use super::types::membership::{IndexedMembership, Membership};
use super::types::message::{Body, Message};
use super::types::news::ProposalNews;
use crate::flaw::{Flaw, Flaws};
use crate::rng::Pcg32;
use crate::variant::Variant;

/// The state of a replica that is common to all roles.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Core {
    pub(super) config: Config,
    /// The replica's active flaws, from its settings or set at run time, and the flaws that it once had.
    pub(super) flaws: Flaws,
    /// The match indexes of an earlier leadership. Only [`Variant::KeepsMatchIndex`] keeps any.
    pub(super) stale_matches: Vec<(ReplicaId, LogIndex)>,
    /// The last index that the replica may send as a leader, while a story directs it. Otherwise `None`.
    pub(super) sends_up_to: Option<LogIndex>,
    /// The contents of the disk, once all requested writes have finished.
    pub(super) durable: Durable,
    /// The base configuration, and then those in the log after it. The base is the snapshot's configuration,
    /// or else the initial one. So the list is never empty.
    memberships: Vec<IndexedMembership>,
    /// The highest index that is known to be committed (`commitIndex`). It is not persisted, as in Figure 2.
    pub(super) commit_index: LogIndex,
    /// Ticks since the timer was set: the election timer, or a leader's heartbeat timer.
    pub(super) elapsed: u32,
    /// The number of ticks at which the timer runs out.
    pub(super) timeout: u32,
    /// The number of ticks that remain of the replica's lease promise not to vote or start an election. It
    /// has made that promise to a leader, or may have done so before a restart.
    pub(super) promised: u32,
    /// A partly received snapshot, if any.
    pub(super) incoming: Option<IncomingSnapshot>,
    /// The index up to which the log will be compacted once no follower needs those entries. Only a leader
    /// keeps entries for others.
    pub(super) compact_later: Option<LogIndex>,
    /// The reads that were forwarded to the leader of this term, and await its answer.
    pub(super) forwarded: Forwarded,
    /// The positions of commands that this replica appended as a leader, and that were uncommitted when it
    /// stepped down. They are sorted by index, and each is removed once its index is committed.
    pub(super) undecided: VecDeque<Position>,
    /// The random number generator, which is used only for election timeouts.
    pub(super) rng: Pcg32,
}

impl Core {
    pub(super) fn new(config: Config, durable: Durable, rng: Pcg32) -> Self {
        let base = match &durable.snapshot {
            Some(snapshot) => IndexedMembership::new(snapshot.last.index, &snapshot.membership),
            None => IndexedMembership::new(LogIndex(0), &Arc::new(config.membership.clone())),
        };
        let mut core = Self {
            // The commit index is not persisted. A snapshot covers only committed entries, and a leader
            // reports the rest.
            commit_index: base.index,
            memberships: vec![base],
            promised: durable.promised_ticks,
            flaws: Variant::fixes().fold(config.settings.flaw.into(), Flaws::with_variant),
            stale_matches: Vec::new(),
            sends_up_to: None,
            config,
            durable,
            elapsed: 0,
            timeout: 0,
            incoming: None,
            compact_later: None,
            forwarded: Forwarded::default(),
            undecided: VecDeque::new(),
            rng,
        };
        core.find_memberships(core.commit_index);
        core.reset_election_timer();
        core
    }

    pub(super) fn id(&self) -> ReplicaId {
        self.config.id
    }

    pub(super) fn settings(&self) -> &Settings {
        &self.config.settings
    }

    /// True if this replica has `flaw`, that is, breaks that rule on purpose.
    pub(super) fn breaks(&self, flaw: Flaw) -> bool {
        self.flaws.has(flaw)
    }

    /// True if this replica follows `variant`.
    pub(super) fn uses(&self, variant: Variant) -> bool {
        self.flaws.has_variant(variant)
    }

    /// Asserts the invariants that hold at every change of role.
    pub(super) fn assert_sound(&self) {
        let (term, log) = (self.durable.term, &self.durable.log);
        assert_unless_flawed!(
            self,
            self.commit_index <= log.last_index(),
            "the log ends at {}, before the commit index {}",
            log.last_index(),
            self.commit_index
        );
        assert_unless_flawed!(
            self,
            self.commit_index >= log.base().index,
            "the log was compacted up to {}, beyond the commit index {}",
            log.base().index,
            self.commit_index
        );
        assert_unless_flawed!(
            self,
            log.last().term <= term,
            "the log's end {} is of a later term than {term}",
            log.last()
        );
    }

    // The election timer, and the lease promise that delays it.

    /// Starts the election timer again, with a timeout drawn from the range, so that split
    /// votes are rare and do not repeat (§5.2).
    pub(super) fn reset_election_timer(&mut self) {
        self.elapsed = 0;
        self.timeout = self.draw_timeout();
    }

    pub(super) fn draw_timeout(&mut self) -> u32 {
        let settings = &self.config.settings;
        u32::try_from(self.rng.between(
            u64::from(settings.election_timeout_ticks_min),
            u64::from(settings.election_timeout_ticks_max),
        ))
        .expect("a timeout between two u32")
    }

    /// Promises the leader not to vote or start an election for a number of ticks from now. Returns that
    /// number for the answer being sent, or zero if leases are off. The length of the longest promise that
    /// still binds is persisted, so that the promise survives a crash.
    pub(super) fn promise(&mut self, effects: &mut Effects) -> u32 {
        let ticks = self.config.settings.promises();
        self.promised = self.promised.max(ticks);
        let on_disk = self.durable.promised_ticks;
        // Persist the promise if it is longer than the stored one. The stored value may also be lowered, once
        // all longer promises have run out.
        let shorter = self.promised == ticks && ticks < on_disk;
        if self.promised > on_disk || shorter {
            self.durable.promised_ticks = self.promised;
            effects.write.promised_ticks = Some(self.promised);
        }
        ticks
    }

    // Sending messages and persisting state.

    /// Sends `body` in the current term.
    pub(super) fn send(&self, to: ReplicaId, body: Body, effects: &mut Effects) {
        effects.messages.push(Message {
            from: self.config.id,
            to,
            term: self.durable.term,
            body,
        });
    }

    /// Changes the durable term and vote.
    pub(super) fn write_vote(
        &mut self,
        term: Term,
        voted_for: Option<ReplicaId>,
        effects: &mut Effects,
    ) {
        let before = &self.durable;
        assert!(
            term >= before.term,
            "the term {term} is older than {}",
            before.term
        );
        assert_unless_flawed!(
            self,
            term > before.term || before.voted_for.is_none() || before.voted_for == voted_for,
            "the vote of term {term} was given already"
        );
        if term != before.term {
            // Answers to reads forwarded in an older term are void (§5.1).
            self.forwarded.clear();
        }
        self.durable.term = term;
        self.durable.voted_for = voted_for;
        effects.write.vote = Some(VoteWrite { term, voted_for });
    }

    /// Appends an entry of the current term to the durable log. A configuration takes effect at
    /// once (§6).
    pub(super) fn append_own(&mut self, payload: Payload, effects: &mut Effects) {
        let index = self.durable.log.last_index().next();
        if let Payload::Membership(membership) = &payload {
            self.memberships
                .push(IndexedMembership::new(index, membership));
        }
        self.durable.log.push(Entry {
            index,
            // Only a flaw lets a replica's term fall behind the last term in its log.
            term: self.durable.term.max(self.durable.log.last().term),
            payload,
        });
        join(&mut effects.write.append, index..index.next());
    }

    /// Adds entries that follow a position at which the logs match, replacing any conflicting entries.
    pub(super) fn append_matching(&mut self, entries: &Entries, effects: &mut Effects) {
        let Some(first) = entries.first() else {
            return;
        };
        if first.index > self.durable.log.last_index() {
            // In the common case, all the entries are new.
            self.append_new(entries, effects);
        } else {
            self.merge(entries, effects);
        }
    }

    /// Adds entries that overlap the log. Skips those that the log already has, and truncates it at the first
    /// conflict.
    fn merge(&mut self, entries: &Entries, effects: &mut Effects) {
        let merge = rules::merge(&self.durable.log, entries);
        let merge = flaws::merge(self, entries, merge, effects);
        if let Some(index) = merge.truncate_after {
            self.write_truncation(index, effects);
        }
        let new = entries.slice(merge.known..entries.len());
        if !new.is_empty() {
            self.append_new(&new, effects);
        }
    }

    /// Appends entries that follow the end of the log.
    fn append_new(&mut self, new: &Entries, effects: &mut Effects) {
        let Position { term, index: after } = self.durable.log.last();
        // With a flaw, the replica may accept entries from a term before that of its last entry. Terms in a
        // log must not decrease, so the replica acknowledges these entries without storing them, and the
        // checkers report that.
        if self.flaws.any_ever() && new.first().is_some_and(|first| first.term < term) {
            return; // flaw
        }
        self.durable.log.extend(new);
        // A configuration takes effect at once (§6).
        if new.may_have_memberships() {
            self.find_memberships(after);
        }
        let end = self.durable.log.last_index().next();
        join(&mut effects.write.append, after.next()..end);
    }

    /// Removes the entries after index `after` from the durable log, and rolls back the configurations among
    /// them (§6).
    fn write_truncation(&mut self, after: LogIndex, effects: &mut Effects) {
        assert_unless_flawed!(
            self,
            after >= self.commit_index,
            "a committed entry is never taken away"
        );
        self.durable.log.truncate_after(after);
        let rolled_back = !self.breaks(Flaw::ChangeNotRolledBack); // flaw
        if !rolled_back && self.memberships.iter().any(|it| it.index > after) {
            effects.note_flaw(Flaw::ChangeNotRolledBack); // flaw
        }
        if rolled_back {
            // Always keep the first configuration, which is the snapshot's or the initial one, even if a flaw
            // truncates into the snapshot.
            let kept = after.max(self.memberships[0].index);
            self.memberships.retain(|it| it.index <= kept);
        }
        effects.write.truncate_after = Some(after);
    }

    /// Makes the snapshot durable, drops the log up to `through`, and rebuilds the list of configurations. If
    /// the log lacks the snapshot's last entry, the whole log is dropped.
    pub(super) fn write_snapshot(
        &mut self,
        snapshot: Snapshot,
        through: LogIndex,
        effects: &mut Effects,
    ) {
        let base = IndexedMembership::new(snapshot.last.index, &snapshot.membership);
        self.durable.replace_snapshot(snapshot.clone());
        effects.write.snapshot = Some(snapshot);
        self.compact_log(through, effects);
        flaws::after_snapshot(self, base.index, effects);
        self.memberships = vec![base];
        self.find_memberships(self.memberships[0].index);
    }

    /// Drops the log up to `through`, which the snapshot covers.
    pub(super) fn compact_log(&mut self, through: LogIndex, effects: &mut Effects) {
        // Don't compact beyond the end of the log. A flaw may have truncated the entries whose compaction was
        // postponed for a follower.
        let through = through.min(self.durable.log.last_index());
        if through > self.durable.log.base().index {
            self.durable.log.compact_through(through);
            effects.write.compact_through = Some(through);
        }
    }

    /// Decides whether a snapshot of `bytes` bytes, up to index `through`, may replace the beginning of the
    /// log.
    pub(super) fn compact_decision(&self, through: LogIndex, bytes: u64) -> CompactDecision {
        if bytes > SNAPSHOT_BYTES_MAX {
            // The snapshot is too large to send, so a follower that lacks the dropped entries could never
            // catch up.
            return CompactDecision::TooLarge {
                bytes,
                bytes_max: SNAPSHOT_BYTES_MAX,
            };
        }
        if through > self.commit_index {
            return CompactDecision::NotCommitted {
                commit_index: self.commit_index,
            };
        }
        let before = self.durable.snapshot.as_ref();
        let before = before.map_or(Position::default(), |snapshot| snapshot.last);
        match self.durable.log.term_at(through) {
            Some(term) if through > before.index => CompactDecision::Compacted {
                last: Position {
                    term,
                    index: through,
                },
            },
            _ => CompactDecision::Older { last: before },
        }
    }

    // The commit index.

    /// Advances the commit index to `to`, if that is higher. Adds the range of newly committed indices to the
    /// effects, and also returns that range.
    pub(super) fn commit_to(&mut self, to: LogIndex, effects: &mut Effects) -> Range<LogIndex> {
        // A delayed message or a new leader may carry a lower commit index. Committed entries stay committed.
        if to <= self.commit_index {
            flaws::after_old_commit(self, to, effects);
            return Range::default();
        }
        // With a flaw, the log may lack some of the committed entries.
        let log = &self.durable.log;
        let first = self.commit_index.next().max(log.first_index());
        let end = LogIndex(first.0 + (to.0 - self.commit_index.0)).min(log.last_index().next());
        if first < end {
            join(&mut effects.committed, first..end);
        }
        self.commit_index = to;
        if !self.undecided.is_empty() {
            self.decide_proposals(false, effects);
        }
        self.incoming.take_if(|it| it.covers_no_more_than(to));
        first..end
    }

    /// Installs a snapshot received from another replica. All entries that it covers are committed.
    pub(super) fn restore(&mut self, snapshot: Snapshot, effects: &mut Effects) {
        let last = snapshot.last.index;
        self.write_snapshot(snapshot.clone(), last, effects);
        self.commit_index = last;
        self.decide_proposals(true, effects);
        effects.restore = Some(snapshot);
    }

    /// Reports the outcome of commands that this replica appended in an earlier leadership, once their
    /// indices are committed. `by_snapshot` is true if the commit index came with a snapshot.
    fn decide_proposals(&mut self, by_snapshot: bool, effects: &mut Effects) {
        while let Some(&position) = self.undecided.front()
            && position.index <= self.commit_index
        {
            self.undecided.pop_front();
            let Position { term, index } = position;
            match self.durable.log.term_at(index) {
                Some(there) if there != term => {
                    let by = Position { term: there, index };
                    let news = ProposalNews::Lost { position, by };
                    effects.proposal_news.push(news);
                }
                // The command was committed after all, which `Effects::committed` already reports.
                Some(_) if !by_snapshot => {}
                _ => effects.proposal_news.push(ProposalNews::Unknown(position)),
            }
        }
    }

    /// True if an entry of the current term is committed. Only then does a leader know which earlier entries
    /// are committed (§8).
    pub(super) fn has_own_commit(&self) -> bool {
        self.durable.log.term_at(self.commit_index) == Some(self.durable.term)
    }

    // Queries about the cluster's configurations.

    /// Returns the configuration in force: the latest in the log, committed or not (§6).
    pub(super) fn membership(&self) -> &Arc<Membership> {
        &self.current_membership().membership
    }

    /// Returns the index from which the latest configuration is in force.
    pub(super) fn membership_index(&self) -> LogIndex {
        self.current_membership().index
    }

    fn current_membership(&self) -> &IndexedMembership {
        self.memberships.last().expect("there is always one")
    }

    /// Iterates over the configurations with their indices, oldest first: the snapshot's or else the initial
    /// one, and then the later ones in the log.
    pub(super) fn memberships(&self) -> impl DoubleEndedIterator<Item = &IndexedMembership> {
        self.memberships.iter()
    }

    /// Returns the configuration that was in force at `index`, with its own index. `index` must not precede
    /// the snapshot's last entry.
    pub(super) fn membership_at(&self, index: LogIndex) -> &IndexedMembership {
        let mut latest_first = self.memberships.iter().rev();
        latest_first
            .find(|it| it.index <= index)
            .expect("the first is in force before the log")
    }

    /// Returns the latest configuration that is known to be committed, with its index.
    pub(super) fn committed_membership(&self) -> &IndexedMembership {
        let mut latest_first = self.memberships.iter().rev();
        latest_first
            .find(|it| it.index <= self.commit_index)
            .unwrap_or_else(|| self.current_membership())
    }

    /// True if the replicas for which `agrees` is true are a quorum of the configuration in force.
    pub(super) fn is_quorum(&self, agrees: impl FnMut(ReplicaId) -> bool) -> bool {
        self.membership().is_quorum_by(self.flaws, agrees)
    }

    /// True if there are fewer than three voters. With three or more, a single replica is never a quorum,
    /// even with a flaw.
    pub(super) fn may_be_a_quorum_of_one(&self) -> bool {
        self.membership().voters.len() < 3
    }

    /// Returns the highest value, such as a match index, that a quorum of the configuration in force has
    /// reached. `reached` gives each replica's value.
    pub(super) fn agreed<T: Copy + Ord + Default>(&self, reached: impl FnMut(ReplicaId) -> T) -> T {
        self.membership().agreed_by(self.flaws, reached)
    }

    /// True if this replica may start an election. It may if it is a voter in the last committed
    /// configuration or in any later one. A replica that is losing its vote may be the only one whose log is
    /// complete enough to commit that change (thesis §4.2.2).
    pub(super) fn may_campaign(&self) -> bool {
        for IndexedMembership { index, membership } in self.memberships.iter().rev() {
            if membership.votes(self.config.id) {
                return true;
            }
            if *index <= self.commit_index {
                break;
            }
        }
        false
    }

    /// Adds the configurations that the log holds after the index `after` to `memberships`.
    fn find_memberships(&mut self, after: LogIndex) {
        for entry in self.durable.log.entries_from(after.next()) {
            if let Payload::Membership(membership) = &entry.payload {
                self.memberships
                    .push(IndexedMembership::new(entry.index, membership));
            }
        }
    }
}

/// Extends the index range `named` by `more`, which must begin where `named` ends.
fn join(named: &mut Range<LogIndex>, more: Range<LogIndex>) {
    if named.is_empty() {
        *named = more;
        return;
    }
    assert_eq!(named.end, more.start, "what a step names has no gap");
    named.end = more.end;
}
