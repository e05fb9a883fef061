//! Tests the fixes with which a replica starts.

use raftarium_raft::flaw::Flaws;
use raftarium_raft::rng::Pcg32;
use raftarium_raft::variant::Variant;
use raftarium_raft::{Config, Durable, Replica, ReplicaId};

#[test]
fn a_new_replica_has_every_fix() {
    let config = Config::new(ReplicaId(1), [ReplicaId(1)]);
    let mut replica = Replica::new(config, Durable::default(), Pcg32::new(1, 1)).unwrap();
    let at_first = replica.flaws();
    assert_eq!(
        Variant::fixes()
            .filter(|&fix| at_first.has_variant(fix))
            .count(),
        3
    );
    // The manual of 0.9.4 asks for this call.
    replica.set_flaws(Variant::fixes().fold(replica.flaws(), Flaws::with_variant));
    assert_eq!(replica.flaws(), at_first);
}
