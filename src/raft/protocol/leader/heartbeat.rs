//! The leader's periodic work: heartbeat rounds, the quorum check (thesis §6.2), and its other timers.

use super::answer::Answer;
use super::progress::Progress;
use super::replication::Sending;
use super::{Leader, Leads, Resigns, RoundStart};
use crate::protocol::core::Core;
use crate::protocol::decisions::{Decision, QuorumDecision};
use crate::protocol::effects::Effects;

/// The maximum number of unanswered heartbeat rounds that are remembered. An answer to an older round would
/// be too late to be of use.
const ROUNDS_MAX: usize = 1_024;

/// The maximum number of rounds whose start times are remembered for the lease.
const BEGUN_MAX: usize = 256;

impl Leader {
    /// Advances the leader's timers by one tick, and sends the heartbeats and retries that are due.
    pub(in crate::protocol) fn tick(&mut self, core: &mut Core, effects: &mut Effects) -> Leads {
        self.clock += 1;
        self.quorum_elapsed = self.quorum_elapsed.saturating_add(1);
        for (_, progress) in self.followers.iter_mut() {
            if let Some(round) = &mut progress.catch_up {
                round.ticks = round.ticks.saturating_add(1);
            }
        }
        // Check the quorum first, because the heartbeats of a leader without a quorum would only delay an
        // election.
        self.check_quorum_if_due(core, effects)?;
        self.tick_transfer(core, effects)?;
        self.send_due_messages(core, effects)
    }

    /// Checks the quorum once in each longest election timeout, if the setting `check_quorum` is on.
    pub(super) fn check_quorum_if_due(&mut self, core: &Core, effects: &mut Effects) -> Leads {
        let settings = core.settings();
        if self.quorum_elapsed >= settings.election_timeout_ticks_max {
            self.quorum_elapsed = 0;
            if settings.check_quorum {
                return self.check_quorum(core, effects);
            }
        }
        Leads::Continue(())
    }

    /// Sends the heartbeats and retries that are due at this tick.
    pub(super) fn send_due_messages(&mut self, core: &mut Core, effects: &mut Effects) -> Leads {
        let settings = core.settings();
        let (heartbeat_ticks, retry_ticks) = (settings.heartbeat_ticks, settings.retry_ticks);
        let round_due = core.elapsed >= heartbeat_ticks;
        if round_due {
            core.elapsed = 0;
            self.begin_round();
        }
        // A follower gets a message if it was sent none for a heartbeat interval, or sooner if a retry is
        // due. If reads are waiting, every follower gets one as soon as a new round begins.
        let reads_wait = !self.reads.is_empty();
        let entries_wait = core.commit_index < core.durable.log.last_index();
        let asks_at_once = round_due && reads_wait;
        let mut sending = Sending::new(core, self.round, effects);
        for (id, progress) in self.followers.iter_mut() {
            progress.idle_ticks += 1;
            progress.unheard_ticks = progress.unheard_ticks.saturating_add(1);
            let waits = reads_wait && progress.round < self.round
                || entries_wait && progress.is_unanswered();
            let retries = waits && retry_ticks > 0 && progress.idle_ticks >= retry_ticks;
            if asks_at_once || retries || progress.idle_ticks >= heartbeat_ticks {
                sending.next(id, progress, true);
            }
        }
        if round_due {
            // A leader without other voters confirms its own round.
            self.after_answer(core, effects)?;
        }
        Leads::Continue(())
    }

    /// Records that a follower has answered, with the round and the lease promise in its answer. Returns the
    /// follower's progress, if it is a member.
    pub(super) fn note_answer(&mut self, core: &Core, answer: Answer) -> Option<&mut Progress> {
        let (round, promised_ticks) = (answer.round, answer.promised_ticks);
        let latest = self.round;
        // Count the lease promise from the start of the heartbeat round, not from now, because the answer may
        // have been delayed.
        let promised_until = (promised_ticks > 0)
            .then(|| self.begun_at(round))
            .flatten()
            .map(|begun| begun + core.settings().counts_on(promised_ticks, core.flaws));
        let progress = self.followers.get_mut(answer.from)?;
        // Don't count a round that the leader has not begun.
        progress.round = progress.round.max(round.min(latest));
        progress.active = true;
        progress.silent = false;
        // A later, shorter promise does not cancel an earlier one.
        if let Some(until) = promised_until.filter(|&until| until > progress.promised_until) {
            progress.promised_until = until;
            progress.promised_in = round.min(latest);
        }
        progress.unheard_ticks = 0;
        progress.unanswered_bytes = 0;
        Some(progress)
    }

    /// Begins a new heartbeat round, without sending anything. From now on, the leader's `AppendEntries` and
    /// snapshot chunks carry the new round's number.
    pub(super) fn begin_round(&mut self) {
        for (_, progress) in self.followers.iter_mut() {
            // A follower is silent if it has not answered the previous round.
            progress.silent = progress.round < self.round;
        }
        self.round += 1;
        if self.rounds.len() == ROUNDS_MAX {
            self.rounds.pop_front();
        }
        let start = RoundStart {
            round: self.round,
            at: self.clock,
        };
        self.rounds.push_back(start);
        self.note_round(start);
    }

    /// Finds the rounds that a quorum has answered, and serves the reads that waited for them. Then advances
    /// any leadership transfer or membership change.
    pub(super) fn after_answer(&mut self, core: &mut Core, effects: &mut Effects) -> Leads {
        if let Some(round) = self.answered_round(core) {
            while let Some(oldest) = self.rounds.front()
                && oldest.round <= round
            {
                self.heard_at = Some(oldest.at);
                self.rounds.pop_front();
            }
            self.serve_reads(core, round, effects);
        }
        self.drive_transfer(core, effects);
        self.settle_change(core, effects)
    }

    /// Returns the latest round that a quorum, including the leader, has answered. Returns `None` if no round
    /// is outstanding.
    fn answered_round(&mut self, core: &Core) -> Option<u64> {
        if self.rounds.is_empty() {
            return None;
        }
        // Fast path: counting the replicas that have answered a newer round usually gives the result without
        // sorting, because most answers complete no round.
        if self.is_simple_majority(core) {
            let newer = self.beyond(self.answered, self.round, |it| it.round);
            if newer.count < self.majority() {
                return Some(self.answered);
            }
            if newer.count == self.majority() {
                self.answered = newer.lowest;
                return Some(newer.lowest);
            }
        }
        self.answered = core.agreed(|id| match self.followers.get(id) {
            Some(progress) => progress.round,
            None => self.round,
        });
        Some(self.answered)
    }

    /// Continues the reads and the membership change that waited for the commit index to advance.
    pub(super) fn after_commit(&mut self, core: &mut Core, effects: &mut Effects) -> Leads {
        self.index_early_reads(core, effects);
        self.settle_change(core, effects)
    }

    fn settle_change(&mut self, core: &mut Core, effects: &mut Effects) -> Leads {
        if self.settled {
            return Leads::Continue(());
        }
        self.drive_change(core, effects)
    }

    /// Makes the leader step down unless a quorum has answered since the previous check, one longest election
    /// timeout ago. A leader without a quorum could commit nothing, and clients should look for another
    /// (thesis §6.2).
    fn check_quorum(&mut self, core: &Core, effects: &mut Effects) -> Leads {
        let followers = &self.followers;
        let active = |id| followers.get(id).is_none_or(|progress| progress.active);
        if !core.is_quorum(active) {
            let decision = QuorumDecision::Lost;
            effects.decisions.push(Decision::Quorum { decision });
            return Leads::Break(Resigns);
        }
        for (_, progress) in self.followers.iter_mut() {
            progress.active = false;
        }
        Leads::Continue(())
    }

    /// True if a quorum has confirmed the leader within the last `ticks` ticks, by electing it or by
    /// answering a heartbeat round that began in that time.
    pub(in crate::protocol) fn heard_quorum_within(&self, ticks: u32) -> bool {
        self.clock - self.heard_at.unwrap_or(0) < u64::from(ticks)
    }

    /// Records the start time of a new round. Older start times are dropped once every follower has answered
    /// a later round, or when there are too many.
    fn note_round(&mut self, start: RoundStart) {
        if self.begun.back().is_none_or(|last| last.at < start.at) {
            self.begun.push_back(start);
        }
        let answered = self.followers.iter().map(|(_, it)| it.round).min();
        let answered = answered.unwrap_or(self.round);
        while self.begun.len() > BEGUN_MAX
            || self.begun.get(1).is_some_and(|next| next.round <= answered)
        {
            self.begun.pop_front();
        }
    }

    /// Returns the time at which `round` began, or a slightly earlier time. Returns `None` if that time is no
    /// longer stored.
    fn begun_at(&self, round: u64) -> Option<u64> {
        let mut begun = self.begun.iter().rev();
        begun.find(|it| it.round <= round).map(|it| it.at)
    }

    /// Discards all lease promises so far. This is needed when the leader can't know how long ago they were
    /// made, or how far the clocks have drifted since.
    pub(in crate::protocol) fn forget_promises(&mut self) {
        self.begun.clear();
        for (_, progress) in self.followers.iter_mut() {
            progress.promised_until = 0;
        }
    }
}
