//! The disks and messages of `kv::Node`s, which commit 210a56fe wrote into `files/node`.
//!
//! Nodes 1 to 3 began the cluster and took a snapshot. A leader that was cut off lost an entry. Then node 4 took
//! the place of another node. Each `.records` file is the disk of a remaining voter, and the `.txt` file beside it
//! has the state that the disk holds.

mod second;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use raftarium_raft::kv::node::{NodeConfig, Outcome, Reply, describe};
use raftarium_raft::kv::{Answer, ClientId, Command, Logged, Node, Operation, Store};
use raftarium_raft::{Membership, Message, Payload, ReplicaId};
use serde_json::json;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/saved/files/node");
const VOTERS: [u16; 3] = [1, 2, 4];
const PAIRS: [(&str, &str); 3] = [("after", "the change"), ("grüße", "✓"), ("x", "swapped")];

fn text(file: &str) -> String {
    fs::read_to_string(Path::new(FOLDER).join(file)).expect("it is there")
}

fn from_hex(hex: &str) -> Vec<u8> {
    let byte = |at| u8::from_str_radix(&hex[at..at + 2], 16).expect("it is hexadecimal");
    (0..hex.len()).step_by(2).map(byte).collect()
}

fn start(id: u16, disk: &[u8]) -> Node {
    let config = NodeConfig::new("promised", ReplicaId(id), [1, 2, 3].map(ReplicaId));
    Node::start(&config, 1, disk).unwrap_or_else(|error| panic!("node {id}: {error}"))
}

fn start_from_disk(id: u16) -> Node {
    let disk = fs::read(Path::new(FOLDER).join(format!("{id}.records")));
    start(id, &disk.expect("it is there"))
}

/// Describes everything that a node has read from its disk.
fn durable_state(node: &Node) -> String {
    let members = |it: &Membership| json!([it.voters, it.outgoing, it.learners]);
    let durable = node.replica().durable();
    let snapshot = durable.snapshot.as_ref().expect("there is a snapshot");
    let mut lines = vec![
        format!("term {}", json!(durable.term)),
        format!("vote {}", json!(durable.voted_for)),
        format!("promised ticks {}", durable.promised_ticks),
        format!("snapshot {}", json!(snapshot.last)),
        format!("members {}", members(&snapshot.membership)),
    ];
    let store = node.store();
    lines.extend(store.pairs().map(|pair| format!("pair {}", json!(pair))));
    lines.extend(store.open_sessions().map(|it| {
        let session = json!([it.client, it.number, it.sequence, it.answer]);
        format!("session {session}")
    }));
    for entry in durable.log.entries_from(durable.log.first_index()) {
        let payload = match &entry.payload {
            Payload::Noop => json!(null),
            Payload::Command(bytes) => json!(Logged::decode(bytes).expect("it is one").command),
            Payload::Membership(membership) => members(membership),
        };
        lines.push(format!("entry {} {payload}", json!(entry.position())));
    }
    lines.join("\n") + "\n"
}

fn pairs(store: &Store) -> Vec<(&str, &str)> {
    store.pairs().collect()
}

/// Runs the nodes for some ticks on a perfect network, and returns their replies.
fn run(nodes: &mut BTreeMap<ReplicaId, Node>, ticks: u32) -> Vec<Reply> {
    let mut replies = Vec::new();
    for _ in 0..ticks {
        let mut messages = Vec::new();
        for node in nodes.values_mut() {
            node.tick();
            while node.take_write().is_some() {
                let output = node.confirm_write().expect("a write is in progress");
                messages.extend(output.messages);
                replies.extend(output.replies);
            }
        }
        for message in messages {
            if let Some(node) = nodes.get_mut(&message.to) {
                node.receive(&message.bytes).expect("it is valid");
            }
        }
    }
    replies
}

#[test]
fn each_disk_holds_what_it_held() {
    for id in VOTERS {
        let state = durable_state(&start_from_disk(id));
        assert_eq!(
            state,
            text(&format!("{id}.txt")).replace('\r', ""),
            "node {id}"
        );
    }
}

#[test]
fn the_cluster_restarts_from_its_disks_and_remembers_its_clients() {
    let mut nodes = BTreeMap::from(VOTERS.map(|id| (ReplicaId(id), start_from_disk(id))));
    run(&mut nodes, 200);
    let leader = nodes[&ReplicaId(1)].leader().expect("one is elected");

    // Only the snapshot knows this request. If it were applied again, it would not find "1".
    let operation = Operation::CompareAndSet {
        key: "x".into(),
        expected: Some("1".into()),
        value: "swapped".into(),
    };
    let retry = Command {
        client: ClientId(2),
        session: 3,
        sequence: 1,
        operation,
    };
    let leader = nodes.get_mut(&leader).expect("it is a voter");
    leader.request(&retry).expect("it is valid");
    let replies = run(&mut nodes, 20).into_iter();
    let outcomes: Vec<Outcome> = replies.map(|reply| reply.outcome).collect();
    assert_eq!(outcomes, [Outcome::Answered(Answer::Swapped)]);
    for node in nodes.values() {
        assert_eq!(pairs(node.store()), PAIRS);
        let voters = Membership::of_voters(VOTERS.map(ReplicaId));
        assert_eq!(**node.replica().membership(), voters);
    }
}

/// Each line of `messages.txt` has the bytes of a message, and its contents as JSON. There is a line for every kind
/// of message except the two for reads at a follower, which a `Node` never sends.
#[test]
fn each_kind_of_message_means_what_it_meant() {
    let mut kinds = BTreeSet::new();
    for line in text("messages.txt").lines() {
        let (hex, contents) = line.split_once(' ').expect("it has two parts");
        let bytes = from_hex(hex);
        let message: Message = serde_json::from_str(contents).expect("it is a message");
        assert_eq!(describe(&bytes).as_ref(), Ok(&message));
        assert_eq!(
            start(message.to.0, &[]).receive(&bytes),
            Ok(()),
            "{contents}"
        );
        kinds.insert(serde_variant::to_variant_name(&message.body).expect("it is a variant"));
    }
    assert_eq!(kinds.len(), 12, "{kinds:?}");
}

/// `joining.txt` has the messages that node 4 received, which include a snapshot in several chunks.
#[test]
fn a_new_node_catches_up_from_the_messages_of_an_older_leader() {
    let mut node = start(4, &[]);
    for line in text("joining.txt").lines() {
        node.receive(&from_hex(line)).expect("it is valid");
    }
    assert_eq!(pairs(node.store()), PAIRS);
    let voters = Membership::of_voters(VOTERS.map(ReplicaId));
    assert_eq!(**node.replica().membership(), voters);
}
