//! Tests with torn, damaged and foreign bytes.

use std::collections::BTreeSet;

use raftarium_raft::kv::node::{BytesError, NodeConfig, NodeError, Outcome, describe};
use raftarium_raft::kv::{Answer, Node};
use raftarium_raft::{Lease, LogIndex, ReplicaId};

use crate::cluster::{Cluster, config, put};

/// Returns the records of node 0. The last one holds only entry 4, and spans several sectors.
fn records() -> Vec<Vec<u8>> {
    let (mut cluster, leader) = Cluster::start(|_| {});
    for (sequence, length) in [(1, 1), (2, 600), (3, 1_500)] {
        cluster.request(leader, &put(sequence, "x", &"v".repeat(length)));
    }
    cluster.disks.swap_remove(0)
}

/// Starts a node from the bytes `stored`. Returns the last index of its log, or the reason why a record was
/// refused.
fn start(config: &NodeConfig, stored: &[u8]) -> Result<LogIndex, BytesError> {
    match Node::start(config, 1, stored) {
        Ok(node) => Ok(node.replica().log().last_index()),
        Err(NodeError::Record { cause, .. }) => Err(cause),
        Err(other) => panic!("{other}"),
    }
}

/// A node that forgot its vote could vote twice in one term (§5.2).
#[test]
fn a_vote_is_stored_although_the_log_is_unchanged() {
    let (mut cluster, leader) = Cluster::start(|_| {});
    cluster.isolated = Some(leader);
    // The next leader's first entry then arrives some ticks after the votes.
    cluster.latency_ticks = 1;
    let vote_of = |node: &Node| {
        let durable = node.replica().durable();
        (durable.term, durable.voted_for)
    };
    for _ in 0..100 {
        cluster.run(1);
        for (id, (node, records)) in (0..).zip(cluster.nodes.iter().zip(&cluster.disks)) {
            let restarted = Node::start(&config(id), 1, &records.concat()).unwrap();
            assert_eq!(vote_of(&restarted), vote_of(node));
        }
    }
    assert_ne!(cluster.leader(), leader);
}

/// A node that forgot its promise could help to elect a second leader during the first one's lease.
#[test]
fn a_promise_is_stored_although_the_vote_and_the_log_are_unchanged() {
    let (mut cluster, leader) = Cluster::start(|_| {});
    let follower = (leader + 1) % 3;
    let mut with_lease = config(follower.try_into().unwrap());
    with_lease.settings.lease = Some(Lease { drift_ppm: 0 });
    let restarted =
        |cluster: &Cluster| Node::start(&with_lease, 1, &cluster.disks[follower].concat()).unwrap();
    cluster.nodes[follower] = restarted(&cluster);
    // The write of the start must not include the promise by chance.
    cluster.settle();
    cluster.run(10);
    let promised = cluster.nodes[follower].replica().durable().promised_ticks;
    assert!(promised > 0);
    assert_eq!(
        restarted(&cluster).replica().durable().promised_ticks,
        promised
    );
}

#[test]
fn a_torn_last_record_is_dropped_and_the_next_write_replaces_it() {
    let records = records();
    let stored = records.concat();
    let last = stored.len() - records.last().unwrap().len();
    assert_eq!(start(&config(0), &stored), Ok(LogIndex(4)));
    for end in last..stored.len() {
        assert_eq!(start(&config(0), &stored[..end]), Ok(LogIndex(3)), "{end}");
    }
    for sector in last / 512..stored.len().div_ceil(512) {
        let mut torn = stored.clone();
        torn[last.max(sector * 512)..stored.len().min((sector + 1) * 512)].fill(0);
        assert_eq!(start(&config(0), &torn), Ok(LogIndex(3)), "{sector}");
        let mut node = Node::start(&config(0), 1, &torn).unwrap();
        let write = node.take_write().unwrap();
        assert!(write.replaces);
        assert_eq!(start(&config(0), &write.bytes), Ok(LogIndex(3)));
    }
}

#[test]
fn any_changed_byte_of_a_record_is_refused() {
    let stored = records().concat();
    for place in 0..stored.len() {
        let mut damaged = stored.clone();
        damaged[place] ^= 1 << (place % 8);
        assert!(start(&config(0), &damaged).is_err(), "{place}");
    }
}

#[test]
fn a_flipped_bit_is_no_torn_write_whatever_the_value_and_wherever_the_record_ends() {
    let mut ends = BTreeSet::new();
    for length in 1_100..1_620 {
        let (mut cluster, leader) = Cluster::start(|_| {});
        cluster.request(leader, &put(1, "x", &"\0".repeat(length)));
        let stored = cluster.disks[0].concat();
        assert_eq!(start(&config(0), &stored), Ok(LogIndex(2)));
        ends.insert(stored.len() % 512);
        for place in [stored.len() - 1, stored.len() - length] {
            for bit in 0..8 {
                let mut damaged = stored.clone();
                damaged[place] ^= 1 << bit;
                assert_eq!(
                    start(&config(0), &damaged),
                    Err(BytesError::Checksum),
                    "{length}"
                );
            }
        }
        // If this byte is alone in its sector, one flip must not be able to empty the sector.
        assert!(stored.last().unwrap().count_ones() > 1);
    }
    assert!(ends.contains(&1));
}

#[test]
fn a_torn_record_does_not_excuse_a_flipped_bit_in_the_record_before_it() {
    let confirmed = records().concat();
    let stored = [&confirmed[..], &[0; 1_024]].concat();
    assert_eq!(start(&config(0), &stored), Ok(LogIndex(4)));
    for place in 0..confirmed.len() {
        let mut damaged = stored.clone();
        damaged[place] ^= 1 << (place % 8);
        assert!(start(&config(0), &damaged).is_err(), "{place}");
    }
}

#[test]
fn a_disk_of_another_cluster_is_refused_with_the_field_that_differs() {
    let mut config = config(0);
    config.store_bytes_max = 1_000;
    let error = Node::start(&config, 1, &records().concat())
        .unwrap_err()
        .to_string();
    assert!(
        error.ends_with("(store_bytes_max: 16777216 in the record, but 1000 now)"),
        "{error}"
    );
}

#[test]
fn a_disk_that_two_nodes_have_shared_is_refused_with_that_cause() {
    let (mut cluster, leader) = Cluster::start(|_| {});
    let mut second = Node::start(&config(0), 1, &cluster.disks[0].concat()).unwrap();
    cluster.disks[0] = vec![second.take_write().unwrap().bytes];
    cluster.request(leader, &put(1, "x", "1"));
    let error = Node::start(&config(0), 1, &cluster.disks[0].concat()).unwrap_err();
    assert!(error.to_string().contains("two running nodes"), "{error}");
}

#[test]
fn missing_and_foreign_records_are_refused() {
    let records = records();
    for missing in 0..records.len() - 1 {
        let mut rest = records.clone();
        rest.remove(missing);
        let result = start(&config(0), &rest.concat());
        assert_eq!(result, Err(BytesError::OutOfOrder));
    }
    let stored = records.concat();
    let mut hole = stored.clone();
    hole[512..1_024].fill(0);
    let mut renamed = config(0);
    renamed.cluster.push('2');
    let results = [
        start(&config(0), &hole),
        start(&config(0), &stored[..20]),
        start(&config(0), &[0; 512]),
        start(&config(0), b"{}"),
        start(&config(1), &stored),
        start(&renamed, &stored),
    ];
    let causes = [
        BytesError::Checksum,
        BytesError::Truncated,
        BytesError::Foreign,
        BytesError::Foreign,
        BytesError::OtherNode(ReplicaId(0)),
        BytesError::OtherCluster,
    ];
    assert_eq!(results, causes.map(Err));
}

#[test]
fn damaged_and_foreign_messages_change_nothing() {
    let (mut cluster, leader) = Cluster::start(|_| {});
    cluster.nodes[leader].request(&put(1, "x", "1")).unwrap();
    let [message, other] = cluster.flush(leader).unwrap().try_into().unwrap();
    assert_eq!(describe(&message.bytes).unwrap().body.entries().len(), 1);
    let node = &mut cluster.nodes[usize::from(message.to.0)];
    let before = format!("{node:?}");
    for place in 0..message.bytes.len() {
        let mut damaged = message.bytes.clone();
        damaged[place] ^= 1 << (place % 8);
        assert!(node.receive(&damaged).is_err() && describe(&damaged).is_err());
        let result = node.receive(&message.bytes[..place]);
        assert_eq!(result, Err(NodeError::Message(BytesError::Truncated)));
    }
    let mut smaller = config(message.to.0);
    smaller.store_bytes_max = 100;
    let mut stranger = Node::start(&smaller, 1, &[]).unwrap();
    let results = [
        node.receive(&other.bytes),
        node.receive(&cluster.disks[0][0]),
        node.receive(&message.bytes.repeat(2)),
        stranger.receive(&message.bytes),
    ];
    let causes = [
        BytesError::OtherNode(other.to),
        BytesError::Foreign,
        BytesError::Malformed,
        BytesError::OtherCluster,
    ];
    assert_eq!(results, causes.map(|cause| Err(NodeError::Message(cause))));
    assert_eq!(format!("{node:?}"), before);
}

/// The file holds a snapshot and a later record, as format version 1 wrote them. It must never be edited.
#[test]
fn records_of_the_first_version_still_open() {
    let config = NodeConfig::new("test", ReplicaId(0), [ReplicaId(0)]);
    let mut node = Node::start(&config, 1, include_bytes!("version-1.records")).unwrap();
    (0..30).for_each(|_| node.tick());
    let pairs: Vec<_> = node.store().pairs().collect();
    assert_eq!(pairs, [("a", "1"), ("b", "2"), ("c", "3")]);
}

/// The file holds a snapshot with a client's hash, and a later record with several marks, as format version 2
/// wrote them. It must never be edited.
#[test]
fn records_of_the_second_version_still_open_and_recognise_a_retry() {
    let config = NodeConfig::new("test", ReplicaId(0), [ReplicaId(0)]);
    let mut node = Node::start(&config, 1, include_bytes!("version-2.records")).unwrap();
    assert!(node.store().pairs().eq([("a", "1")]));
    (0..30).for_each(|_| node.tick());
    assert_eq!(node.store().get("b"), Some(&*"\0".repeat(600)));
    for (value, outcome) in [
        ("1", Outcome::Answered(Answer::Written)),
        ("2", Outcome::NumbersReused),
    ] {
        node.request(&put(1, "a", value)).unwrap();
        assert!(node.take_write().is_some());
        assert_eq!(node.confirm_write().unwrap().replies[0].outcome, outcome);
    }
}
