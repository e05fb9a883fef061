//! The second version of records and snapshots, which commit a2521d80 wrote into `files/node-2`, and commit
//! 363d0bf4 into `files/0.7.0/node`. The JavaScript `Node` of commit ec922bae wrote `files/0.8.0/node`.
//!
//! Nodes 1 to 3 began the cluster, and node 4 took the place of node 3. Each `.records` file is the disk of a remaining
//! voter, and `joining.txt` has the messages that node 4 received, among them a snapshot.

use std::collections::BTreeMap;
use std::fs;

use raftarium_raft::kv::node::{NodeConfig, Outcome};
use raftarium_raft::kv::{Answer, ClientId, Command, Node, Operation};
use raftarium_raft::{Membership, ReplicaId};

use super::{PAIRS, VOTERS, from_hex, pairs, run, start};

const FOLDERS: [&str; 3] = [
    concat!(env!("CARGO_MANIFEST_DIR"), "/tests/saved/files/node-2"),
    concat!(env!("CARGO_MANIFEST_DIR"), "/tests/saved/files/0.7.0/node"),
    concat!(env!("CARGO_MANIFEST_DIR"), "/tests/saved/files/0.8.0/node"),
];

fn disk(folder: &str, id: u16) -> Vec<u8> {
    fs::read(format!("{folder}/{id}.records")).expect("it is there")
}

fn assert_is_complete(node: &Node) {
    assert_eq!(pairs(node.store()), PAIRS);
    let voters = Membership::of_voters(VOTERS.map(ReplicaId));
    assert_eq!(**node.replica().membership(), voters);
}

#[test]
fn the_cluster_restarts_from_its_disks_and_tells_a_retry_from_reused_numbers() {
    for folder in FOLDERS {
        let mut nodes =
            BTreeMap::from(VOTERS.map(|id| (ReplicaId(id), start(id, &disk(folder, id)))));
        run(&mut nodes, 200);
        nodes.values().for_each(assert_is_complete);

        // Only the snapshot knows client 3's `cas`, and the value that it found, which has since been deleted.
        let mut cas = |value: &str| {
            let operation = Operation::CompareAndSet {
                key: "long".into(),
                expected: None,
                value: value.into(),
            };
            let command = Command {
                client: ClientId(3),
                session: 1,
                sequence: 1,
                operation,
            };
            let leader = nodes[&ReplicaId(1)].leader().expect("one is elected");
            let leader = nodes.get_mut(&leader).expect("it is a voter");
            leader.request(&command).expect("it is valid");
            run(&mut nodes, 20).pop().expect("it replies").outcome
        };
        let found = Some("0123456789".repeat(30));
        assert_eq!(
            cas("short"),
            Outcome::Answered(Answer::NotSwapped { found })
        );
        assert_eq!(cas("other"), Outcome::NumbersReused);
    }
}

#[test]
fn a_disk_knows_the_initial_voters_of_its_cluster() {
    for folder in FOLDERS {
        start(1, &disk(folder, 1));
        let config = NodeConfig::new("promised", ReplicaId(1), VOTERS.map(ReplicaId));
        assert!(Node::start(&config, 1, &disk(folder, 1)).is_err());
    }
}

#[test]
fn a_new_node_catches_up_from_a_snapshot_of_an_older_leader() {
    for folder in FOLDERS {
        let mut node = start(4, &[]);
        let messages = fs::read_to_string(format!("{folder}/joining.txt"));
        for line in messages.expect("it is there").lines() {
            node.receive(&from_hex(line)).expect("it is valid");
        }
        assert!(node.replica().durable().snapshot.is_some());
        assert_is_complete(&node);
    }
}
