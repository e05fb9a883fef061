//! The replica and its single entry point, `step`, which dispatches each input according to the replica's
//! role.

use std::sync::Arc;

use super::catch_up::AheadPeers;
use super::core::Core;
use super::decisions::{
    ChangeDecision, CommitDecision, CompactDecision, Decision, ElectionDecision, ProposalDecision,
    ReadDecision, TransferDecision,
};
use super::effects::{Compact, Effects, Input};
use super::follower::Follower;
use super::leader::{Leader, Leads};
use super::role::Role;
use super::types::config::{Config, ConfigError, Settings};
use super::types::durable::{Durable, Snapshot};
use super::types::ids::{LogIndex, ReplicaId, Term};
use super::types::log::Log;
use super::types::membership::Membership;
use super::types::message::Body;
use super::types::news::ChangeStage;
use super::types::start::{self, StartError};
use crate::flaw::Flaws;
use crate::rng::Pcg32;
use crate::variant::Variant;

/// One replica of a Raft cluster: a deterministic state machine that takes inputs and returns the effects to
/// perform. See the overview of the [package](crate).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replica {
    pub(super) core: Core,
    pub(super) role: Role,
    /// The peers that have reported a newer log since this replica last heard from a leader.
    pub(super) ahead: AheadPeers,
}

impl Replica {
    /// Starts a replica as a follower (§5.2): a new one with an empty [`Durable`], or a restarted one with
    /// the contents of its disk. The state machine starts from the disk's snapshot, if there is one.
    ///
    /// # Errors
    /// If the configuration is invalid, or no replica can have written the disk's contents. The disk is not
    /// repaired: that is left to an operator who knows where it came from.
    pub fn new(config: Config, durable: Durable, rng: Pcg32) -> Result<Self, StartError> {
        start::check(&config, &durable)?;
        Ok(Self::unchecked(config, durable, rng))
    }

    /// Like `new`, but accepts any disk contents. The checkers' tests need states that no correct replica can
    /// reach, and a flaw may have left such a disk behind.
    #[doc(hidden)]
    pub fn unchecked(config: Config, durable: Durable, rng: Pcg32) -> Self {
        Self {
            ahead: AheadPeers::new(durable.term),
            core: Core::new(config, durable, rng),
            role: Role::Follower(Follower::default()),
        }
    }

    /// Processes one input, and returns its effects.
    ///
    /// A step is atomic, takes no time and can't fail. The driver must perform the [`Effects`] in the order
    /// that their documentation gives.
    #[must_use = "what a step asks for must be done"]
    pub fn step(&mut self, input: Input) -> Effects {
        let mut effects = Effects::default();
        self.step_into(input, &mut effects);
        effects
    }

    /// Like `step`, but writes into `effects`, so that a driver can reuse the memory of effects that it has
    /// performed and [cleared](Effects::clear).
    pub fn step_into(&mut self, input: Input, effects: &mut Effects) {
        match input {
            Input::Tick => self.tick(effects),
            // This input has no effects: any timer that has become due fires in a later step.
            Input::Missed(ticks) => return self.miss(ticks),
            // Pass the message by reference, because it is large and this is the most common input.
            Input::Receive(ref message) => self.receive(message, effects),
            Input::Propose(command) => self.propose([command], effects),
            Input::ProposeAll(commands) => self.propose(commands, effects),
            Input::Read(read) => self.read(read, effects),
            Input::Campaign => {
                self.core.elapsed = self.core.elapsed.max(self.core.timeout);
                self.campaign_if_due(0, effects);
            }
            Input::SetElectionTimeout(ticks) => self.set_election_timeout(ticks, effects),
            Input::ChangeMembership(target) => self.change_membership(target, effects),
            Input::TakeBackChange => self.take_back_change(effects),
            Input::TransferLeadership(to) => self.transfer_leadership(to, effects),
            Input::Compact(compact) => self.compact(compact, effects),
            Input::Configure(settings) => return self.configure(settings, effects),
        }
        self.release_log(effects);
    }

    /// Replaces the random number generator from which later election timeouts are drawn. The running timer
    /// keeps its timeout.
    pub fn reseed(&mut self, rng: Pcg32) {
        self.core.rng = rng;
    }

    /// Replaces the set of rules that the replica breaks on purpose. This overrides the flaw in its settings,
    /// but leaves the settings unchanged. The set also holds variants, so a set without
    /// [the fixes](crate#how-this-code-is-used) turns them off.
    pub fn set_flaws(&mut self, flaws: Flaws) {
        self.core.flaws = flaws;
    }

    /// Lets a story direct the replica: as a leader, it then only probes, and sends no entry after `last_index`.
    /// With `None`, the replica is an ordinary one again.
    #[doc(hidden)]
    pub fn send_up_to(&mut self, last_index: Option<LogIndex>) {
        self.core.sends_up_to = last_index;
    }

    // Accessors and queries.

    /// Returns the replica's active flaws, and those that it once had.
    pub fn flaws(&self) -> Flaws {
        self.core.flaws
    }

    /// Returns the replica's id.
    pub fn id(&self) -> ReplicaId {
        self.core.config.id
    }

    /// Returns the replica's configuration, with the settings that are in force now.
    pub fn config(&self) -> &Config {
        &self.core.config
    }

    /// Returns the current term (`currentTerm`).
    pub fn term(&self) -> Term {
        self.core.durable.term
    }

    /// Returns the candidate that got this replica's vote in the current term (`votedFor`), if any.
    pub fn voted_for(&self) -> Option<ReplicaId> {
        self.core.durable.voted_for
    }

    /// Returns the replica's role, with the data of that role.
    pub fn role(&self) -> &Role {
        &self.role
    }

    /// Returns the leader of the current term, as far as this replica knows.
    pub fn leader(&self) -> Option<ReplicaId> {
        self.role.leader(self.core.config.id)
    }

    /// Returns the replica's log.
    pub fn log(&self) -> &Log {
        &self.core.durable.log
    }

    /// Returns the contents of the replica's disk, as they will be once all its requested writes have
    /// finished.
    pub fn durable(&self) -> &Durable {
        &self.core.durable
    }

    /// Returns the highest index that the replica knows to be committed (`commitIndex`).
    pub fn commit_index(&self) -> LogIndex {
        self.core.commit_index
    }

    /// Returns the configuration in force: the latest in the log, committed or not (§6).
    pub fn membership(&self) -> &Arc<Membership> {
        self.core.membership()
    }

    /// Returns the index of the entry that holds the configuration in force. If the snapshot covers that
    /// entry, returns the snapshot's last index. Without a snapshot, the initial configuration has index
    /// zero.
    pub fn membership_index(&self) -> LogIndex {
        self.core.membership_index()
    }

    /// Iterates over the configurations, oldest first, each with an index. The first is the snapshot's
    /// configuration, with the snapshot's last index, or else the initial one, with index zero. The others
    /// are the later ones in the log, with the indices of their entries.
    pub fn memberships(&self) -> impl DoubleEndedIterator<Item = (LogIndex, &Arc<Membership>)> {
        let all = self.core.memberships();
        all.map(|it| (it.index, &it.membership))
    }

    /// Returns the latest configuration that is known to be committed, with its index as in `memberships`. A
    /// later one may already be [in force](Self::membership).
    pub fn committed_membership(&self) -> (LogIndex, &Arc<Membership>) {
        let committed = self.core.committed_membership();
        (committed.index, &committed.membership)
    }

    /// Returns the number of bytes received and the total size of the incoming snapshot, if there is one.
    pub fn snapshot_received(&self) -> Option<(u64, u64)> {
        let incoming = self.core.incoming.as_ref();
        incoming.map(|it| (it.received(), it.total()))
    }

    /// Returns the elapsed ticks and the timeout of the election timer or, on a leader, of the heartbeat
    /// timer.
    pub fn timer(&self) -> (u32, u32) {
        (self.core.elapsed, self.core.timeout)
    }

    /// Returns whether the replica would start an election now, and the reason.
    pub fn election_decision(&self) -> ElectionDecision {
        self.decide_election(self.core.promised)
    }

    /// Returns whether the commit index can advance now, and the reason. Returns `None` if this replica is
    /// not the leader.
    pub fn commit_decision(&self) -> Option<CommitDecision> {
        let leader = self.leadership()?;
        Some(leader.commit_decision(&self.core))
    }

    /// Returns whether a command of this many bytes would be appended to the log now.
    pub fn proposal_decision(&self, bytes: usize) -> ProposalDecision {
        match &self.role {
            Role::Leader(leader) => leader.proposal_decision(&self.core, 1, bytes),
            _ => ProposalDecision::NotLeader {
                leader: self.leader(),
            },
        }
    }

    /// Returns whether a change to the membership `target` can start now.
    pub fn change_decision(&self, target: &Membership) -> ChangeDecision {
        match &self.role {
            Role::Leader(leader) => leader.change_decision(&self.core, target),
            _ => self.no_change(),
        }
    }

    /// Returns whether the membership change in progress can be cancelled now.
    pub fn take_back_decision(&self) -> ChangeDecision {
        match &self.role {
            Role::Leader(leader) => leader.take_back_decision(&self.core),
            _ => self.no_change(),
        }
    }

    /// Returns what the membership change in progress waits for, as far as this replica knows, or `None` if
    /// there is no such change. Only a leader knows which replicas must catch up.
    pub fn change_stage(&self) -> Option<ChangeStage> {
        let index = self.membership_index();
        if index > self.core.commit_index {
            return Some(ChangeStage::Committing { index });
        }
        if self.membership().is_joint() {
            return Some(ChangeStage::Leaving { index });
        }
        let newcomers = self.leadership()?.newcomers(&self.core)?;
        Some(ChangeStage::CatchingUp { newcomers })
    }

    /// Returns whether the leadership can be transferred to `to`. With `None`, the leader chooses the most
    /// up-to-date other voter, preferring those that answer its heartbeats.
    pub fn transfer_decision(&self, to: Option<ReplicaId>) -> TransferDecision {
        match &self.role {
            Role::Leader(leader) => leader.transfer_decision(&self.core, to),
            _ => TransferDecision::NotLeader {
                leader: self.leader(),
            },
        }
    }

    /// Returns whether a snapshot of `bytes` bytes, up to index `through`, may replace the beginning of the
    /// log.
    pub fn compact_decision(&self, through: LogIndex, bytes: u64) -> CompactDecision {
        self.core.compact_decision(through, bytes)
    }

    /// Returns the number of ticks until this leader's lease expires, or `None` if there is no valid lease.
    pub fn lease_ticks_left(&self) -> Option<u32> {
        self.leadership()?.lease(&self.core).ok().flatten()
    }

    /// Returns the followers whose lease promises to this leader are still valid, each with the heartbeat
    /// round in which it promised.
    pub fn promises(&self) -> impl Iterator<Item = (ReplicaId, u64)> {
        self.leadership().into_iter().flat_map(Leader::promises)
    }

    /// Returns the replica's leader state, or `None` if it is not the leader.
    pub fn leadership(&self) -> Option<&Leader> {
        match &self.role {
            Role::Leader(leader) => Some(leader),
            _ => None,
        }
    }

    fn no_change(&self) -> ChangeDecision {
        ChangeDecision::NotLeader {
            leader: self.leader(),
        }
    }

    // The handlers of each input, by role.

    /// Runs `act` if this replica is the leader, and makes the replica a follower if `act` resigns.
    pub(super) fn as_leader(
        &mut self,
        effects: &mut Effects,
        act: impl FnOnce(&mut Leader, &mut Core, &mut Effects) -> Leads,
    ) {
        if let Role::Leader(leader) = &mut self.role
            && act(leader, &mut self.core, effects).is_break()
        {
            self.follow(None, effects);
        }
    }

    /// Becomes a follower of `leader`. `None` means that no leader is known yet.
    pub(super) fn follow(&mut self, leader: Option<ReplicaId>, effects: &mut Effects) {
        self.role.follow(&mut self.core, leader, effects);
    }

    /// Advances the timers by one tick, and acts on those that are due.
    fn tick(&mut self, effects: &mut Effects) {
        let core = &mut self.core;
        core.elapsed = core.elapsed.saturating_add(1);
        core.promised = core.promised.saturating_sub(1);
        let waits = core.elapsed < core.timeout;
        match &self.role {
            Role::Leader(_) if core.uses(Variant::StopsTimers) => {
                self.as_leader(effects, Leader::tick_with_stopped_timers); // variant
            }
            Role::Leader(_) => self.as_leader(effects, Leader::tick),
            Role::PreCandidate(_) | Role::Candidate(_) if waits => {
                // A request or a vote may have been lost, so repeat the request to the voters that have not
                // answered.
                if core.elapsed.is_multiple_of(core.settings().heartbeat_ticks) {
                    self.role.request_votes(core, effects);
                }
            }
            _ => self.campaign_if_due(self.core.promised, effects),
        }
    }

    /// Advances the timers by ticks that the replica missed while paused, without firing them.
    fn miss(&mut self, ticks: u32) {
        self.core.elapsed = self.core.elapsed.saturating_add(ticks);
        self.core.promised = self.core.promised.saturating_sub(ticks);
        if let Role::Leader(leader) = &mut self.role {
            leader.miss(ticks);
        }
    }

    /// Handles proposed client commands: appends them if this replica is the leader and has room.
    fn propose(
        &mut self,
        commands: impl IntoIterator<Item = Arc<[u8]>> + AsRef<[Arc<[u8]>]>,
        effects: &mut Effects,
    ) {
        let sizes = commands.as_ref().iter().map(|command| command.len());
        let bytes = sizes.fold(0, usize::saturating_add);
        let count = commands.as_ref().len() as u64;
        let decision = match &self.role {
            Role::Leader(leader) => leader.proposal_decision(&self.core, count, bytes),
            _ => self.proposal_decision(bytes),
        };
        effects.proposal = Some(decision);
        if decision.is_appended() && count > 0 {
            self.as_leader(effects, |leader, core, effects| {
                leader.append_commands(core, commands, bytes, effects)
            });
        }
    }

    /// Handles a client's read: a leader serves it, and a follower forwards it to its leader.
    fn read(&mut self, read: u64, effects: &mut Effects) {
        let decision = match (&self.role, self.leader()) {
            (Role::Leader(_), _) => {
                self.as_leader(effects, |leader, core, effects| {
                    leader.on_read(core, read, None, effects)
                });
                return;
            }
            (_, Some(leader)) => {
                self.core.forwarded.insert(read);
                self.core.send(leader, Body::ReadIndex { read }, effects);
                ReadDecision::Forwarded { leader }
            }
            (_, None) => ReadDecision::NoLeader,
        };
        effects.read = Some(decision);
        effects.decisions.push(Decision::Read { decision });
    }

    /// Handles a request to change the membership to exactly these voters and learners.
    fn change_membership(&mut self, target: Membership, effects: &mut Effects) {
        let decision = self.change_decision(&target);
        effects.change = Some(decision);
        effects.decisions.push(Decision::Change { decision });
        if decision == ChangeDecision::Started {
            self.as_leader(effects, |leader, core, effects| {
                leader.begin_change(core, target, effects)
            });
        }
    }

    /// Handles a request to cancel the membership change that waits for new members.
    fn take_back_change(&mut self, effects: &mut Effects) {
        let decision = self.take_back_decision();
        effects.change = Some(decision);
        effects.decisions.push(Decision::Change { decision });
        if decision == ChangeDecision::TakenBack {
            self.as_leader(effects, Leader::take_back_change);
        }
    }

    /// Handles a request to transfer the leadership.
    fn transfer_leadership(&mut self, to: Option<ReplicaId>, effects: &mut Effects) {
        let decision = self.transfer_decision(to);
        effects.transfer = Some(decision);
        effects.decisions.push(Decision::Transfer { decision });
        if let TransferDecision::Started { to } = decision {
            self.as_leader(effects, |leader, core, effects| {
                leader.begin_transfer(core, to, effects);
                leader.drive_transfer(core, effects);
                Leads::Continue(())
            });
        }
    }

    /// Stores the state machine's snapshot and compacts the log, if the snapshot is acceptable.
    fn compact(&mut self, compact: Compact, effects: &mut Effects) {
        let decision = self.compact_decision(compact.through, compact.data.len() as u64);
        effects.compact = Some(decision);
        let CompactDecision::Compacted { last } = decision else {
            return;
        };
        let membership = &self.core.membership_at(last.index).membership;
        let snapshot = Snapshot {
            last,
            membership: Arc::clone(membership),
            data: compact.data,
        };
        let wanted = LogIndex(last.index.0.saturating_sub(compact.retain));
        let through = self.keep_log(wanted, effects);
        self.core.write_snapshot(snapshot, through, effects);
    }

    /// Returns the index up to which the log may be compacted now. That is `wanted`, which a snapshot covers,
    /// or an earlier index if this replica leads and its followers still need entries. Those entries are
    /// dropped later.
    fn keep_log(&mut self, wanted: LogIndex, effects: &mut Effects) -> LogIndex {
        if let Role::Leader(leader) = &mut self.role {
            return leader.keep_log(&mut self.core, wanted, effects);
        }
        self.core.compact_later = None;
        wanted
    }

    /// Drops the entries that were kept for followers, once no follower needs them, a limit is reached, or
    /// the replica no longer leads.
    fn release_log(&mut self, effects: &mut Effects) {
        let Some(wanted) = self.core.compact_later else {
            return;
        };
        if let Role::Leader(leader) = &self.role
            && leader.waits_for_followers(&self.core)
        {
            return;
        }
        let through = self.keep_log(wanted, effects);
        if through < wanted {
            // Some entries are still kept, but only until followers acknowledge them, which should happen
            // soon. Postpone the compaction unless the log is too large, so that all entries are dropped in
            // one write.
            self.core.compact_later = Some(wanted);
            if self.core.durable.log.bytes() <= self.core.settings().catch_up_bytes {
                return;
            }
        }
        self.core.compact_log(through, effects);
    }

    /// Replaces the settings, unless the new ones are invalid.
    fn configure(&mut self, settings: Settings, effects: &mut Effects) {
        if let Err(error) = settings.validate() {
            effects.settings_refused = Some(error);
            return;
        }
        let core = &mut self.core;
        let before = std::mem::replace(&mut core.config.settings, settings);
        let flaw = core.settings().flaw;
        if flaw != before.flaw {
            let mended = before.flaw.map_or(core.flaws, |it| core.flaws.without(it));
            core.flaws = flaw.map_or(mended, |it| mended.with(it));
        }
        if let Role::Leader(leader) = &mut self.role {
            core.timeout = core.settings().heartbeat_ticks;
            if core.settings().lease != before.lease {
                leader.forget_promises();
            }
            return;
        }
        // If the current timeout is outside the new range, draw a new one. The timer keeps running.
        let settings = core.settings();
        let range = settings.election_timeout_ticks_min..=settings.election_timeout_ticks_max;
        if !range.contains(&core.timeout) {
            core.timeout = core.draw_timeout();
        }
    }

    /// Replaces the timeout of the running election timer. A timeout outside the range in the settings is
    /// refused. A leader refuses any timeout, because it has no election timer; it draws a timeout when it
    /// steps down.
    fn set_election_timeout(&mut self, ticks: u32, effects: &mut Effects) {
        let settings = self.core.settings();
        let (min, max) = (
            settings.election_timeout_ticks_min,
            settings.election_timeout_ticks_max,
        );
        effects.settings_refused = if !(min..=max).contains(&ticks) {
            Some(ConfigError::TimeoutOutOfRange { ticks, min, max })
        } else if matches!(self.role, Role::Leader(_)) {
            Some(ConfigError::NoElectionTimer)
        } else {
            self.core.timeout = ticks;
            None
        };
    }
}
