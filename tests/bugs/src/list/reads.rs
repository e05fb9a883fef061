//! Bugs that make reads stale.

use super::{Bug, Cause, Stage, Switch};

pub(super) const BUGS: &[Bug] = &[
    Bug {
        switch: Switch::ReadWithoutMajority,
        name: "read-without-majority",
        stage: Stage::Clients,
        mistake: "A leader answers a read without asking whether it still leads.",
        harm: "A leader that is cut off returns a value that its successor has overwritten.",
        project: "akka-raft",
        source: "https://github.com/ktoso/akka-raft/issues/65",
        right: &[Cause::ReadWithoutMajority],
        seed: Some(1),
        stage_seed: Some(1),
    },
    Bug {
        switch: Switch::ReadBeforeNoOp,
        name: "read-before-no-op",
        stage: Stage::Clients,
        mistake: "A new leader answers reads before it has committed an entry from its own term.",
        harm: "A follower that lags confirms the leader without storing the no-op, and the read misses the last committed writes.",
        project: "etcd",
        source: "https://github.com/etcd-io/etcd/issues/7331",
        right: &[Cause::ReadBeforeApply],
        seed: Some(2),
        stage_seed: Some(3),
    },
    // In etcd, a retried read reused the tag of its heartbeats. This node has no retries, so it ignores the tag.
    Bug {
        switch: Switch::OldHeartbeatConfirmsRead,
        name: "old-heartbeat-confirms-read",
        stage: Stage::Clients,
        mistake: "A reply to a heartbeat from before a read confirms that read.",
        harm: "Replies are delayed across an election, and the deposed leader returns an overwritten value.",
        project: "etcd",
        source: "https://github.com/etcd-io/etcd/issues/20418",
        right: &[Cause::ReadWithoutMajority],
        seed: Some(7),
        stage_seed: Some(5),
    },
    // As in the source, the lease is as long as the shortest election timeout, and it is checked once in that time.
    Bug {
        switch: Switch::LeaseCheckedByTimer,
        name: "lease-checked-by-timer",
        stage: Stage::Clients,
        mistake: "A leader answers reads on its own until a periodic check finds that its lease has run out.",
        harm: "A leader is cut off, its successor commits a write before the next check, and a read returns the old value.",
        project: "Consul",
        source: "https://github.com/hashicorp/consul/issues/54",
        right: &[Cause::ReadWithoutMajority],
        seed: Some(1),
        stage_seed: Some(2),
    },
];
