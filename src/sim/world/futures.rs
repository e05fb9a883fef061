//! What those need who play other futures of a world (`src/lab`).

use super::World;
use crate::raft::ReplicaId;
use crate::sim::view::Endpoint;

#[doc(hidden)]
impl World {
    /// About the longest that a message between replicas takes now, with the write that it causes.
    pub fn hop_us(&self) -> u64 {
        // No replica has a link to itself, so this is the network's own quality.
        let someone = Endpoint::Replica(ReplicaId(1));
        let quality = self.network.links.quality_of(someone, someone);
        let writes_us = self.servers.iter().map(|it| it.disk().latency_us_max());
        quality.latency.us_max() + writes_us.max().unwrap_or(0)
    }

    /// The scenario does nothing more. No recording can say this, so such a world can't be replayed.
    pub fn cancel_timed_actions(&mut self) {
        self.schedule.cancel_timed();
    }
}
