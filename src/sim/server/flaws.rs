//! The flaws and variants that a server follows.

use raftarium_raft::flaw::{Flaw, Flaws};

use super::Server;
use crate::directed;
use crate::scenario::RuleName;

impl Server {
    pub(crate) fn flaws(&self) -> Flaws {
        self.flaws
    }

    pub(super) fn set_flaws(&mut self, flaws: Flaws) {
        self.flaws = flaws;
        self.pass_on_rules();
    }

    /// Passes the flaws and variants to the replica and its store, and a story's limit on sending to the replica.
    pub(super) fn pass_on_rules(&mut self) {
        if let Some(volatile) = &mut self.volatile {
            volatile.store.set_flaws(self.flaws);
            volatile.replica.set_flaws(self.flaws);
            let last_index = directed::last_index(&self.protocol, self.flaws);
            volatile.replica.send_up_to(last_index);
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
