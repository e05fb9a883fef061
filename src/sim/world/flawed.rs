//! Whether a rule that is broken on purpose can make a difference as things are set.

use raftarium_raft::flaw::{Flaw, Flaws};

use super::World;
use crate::scenario::action::Action;
use crate::scenario::{ReadMode, TimedAction};

impl World {
    /// The rules that are broken on purpose, by the scenario or by an action, and those that were.
    pub fn flaws(&self) -> Flaws {
        self.observers.flaws
    }

    /// Why the broken rule makes no difference as the protocol is set now. `None` if it can make one, or unless
    /// exactly one rule is broken.
    pub fn idle_flaw(&self) -> Option<&'static str> {
        let mut broken = self.flaws().broken();
        self.why_idle(broken.next().filter(|_| broken.next().is_none())?)
    }

    /// Why breaking this rule makes no difference as the protocol is set now. `None` if it can make one.
    pub fn why_idle(&self, flaw: Flaw) -> Option<&'static str> {
        // The scenario sees to it itself.
        let chooses = |it: &TimedAction| match it.action {
            Action::Request { reads, .. } => reads.is_some(),
            Action::SetProtocol { .. } | Action::ChangeMembership { .. } => true,
            _ => false,
        };
        // A single request may ask for another kind of read than the settings name.
        let is_harmed = self.violation().is_some() || self.counters().stale_reads > 0;
        if is_harmed || self.scenario.actions.iter().any(chooses) {
            return None;
        }
        let reads = self.protocol.reads;
        let have_halves = || {
            let running = self.servers.iter().filter_map(|server| server.volatile());
            let mut votes = running.flat_map(|it| it.replica.membership().halves());
            votes.any(|voters| !voters.is_empty() && voters.len().is_multiple_of(2))
        };
        let (idle, why) = match flaw {
            Flaw::PreVoteResetsTimer => (
                !self.protocol.pre_vote,
                "pre-vote is off, so no replica asks for one",
            ),
            Flaw::LeaseIgnoresDrift | Flaw::LeaseAfterTransfer => (
                !matches!(reads, ReadMode::Lease { .. }),
                "no read uses a lease with these settings",
            ),
            Flaw::ReadsTooEarly | Flaw::ReadsWithoutRound => (
                matches!(reads, ReadMode::Log {}),
                "all reads go through the log, and not by the commit index",
            ),
            Flaw::HalfIsMajority => (
                !have_halves(),
                "an odd number of voters has no equal halves",
            ),
            _ => return None,
        };
        idle.then_some(why)
    }
}
