//! The flaws and variants that a server follows.

use raftarium_raft::flaw::{Flaw, Flaws};

use super::Server;
use crate::scenario::RuleName;

impl Server {
    pub(crate) fn flaws(&self) -> Flaws {
        self.flaws
    }

    pub(super) fn set_flaws(&mut self, flaws: Flaws) {
        self.flaws = flaws;
        if let Some(volatile) = &mut self.volatile {
            volatile.replica.set_flaws(flaws);
            volatile.store.set_flaws(flaws);
        }
    }

    /// Switches off a flaw of the whole cluster. A flaw that this replica alone was given stays for the whole run.
    pub(super) fn mend(&mut self, flaw: Flaw) {
        if !self.scenario.rules.has(RuleName::Flaw(flaw), Some(self.id)) {
            self.set_flaws(self.flaws.without(flaw));
        }
    }

    /// Applies the changes of the run's further rules that are due.
    #[cold]
    pub(super) fn change_rules(&mut self, now_us: u64) {
        let mut flaws = self.flaws;
        while self.rules_change_us <= now_us {
            self.rules_change_us =
                self.scenario
                    .rules
                    .change(&mut flaws, self.id, self.rules_change_us);
        }
        self.set_flaws(flaws);
    }
}
