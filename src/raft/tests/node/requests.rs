//! Tests of requests, replies and limits.

use raftarium_raft::kv::node::{NodeConfig, NodeError, Outcome};
use raftarium_raft::kv::{Answer, Node, Operation};
use raftarium_raft::{Membership, ReplicaId};

use crate::cluster::{Cluster, command, config, put};

const WRITTEN: Outcome = Outcome::Answered(Answer::Written);

#[test]
fn nothing_is_released_before_its_write_is_confirmed() {
    let (mut cluster, leader) = Cluster::start(|_| {});
    let node = &mut cluster.nodes[leader];
    assert_eq!(node.confirm_write(), Err(NodeError::NoWrite));
    node.request(&put(1, "x", "1")).unwrap();
    assert!(!node.take_write().unwrap().bytes.is_empty());
    // These heartbeats need no write of their own, but they depend on the one in progress.
    (0..5).for_each(|_| node.tick());
    assert_eq!(node.take_write(), None);
    assert_eq!(node.confirm_write().unwrap().messages.len(), 2);
    assert_eq!(node.confirm_write(), Err(NodeError::NoWrite));
    assert!(node.take_write().unwrap().bytes.is_empty());
}

#[test]
fn a_read_writes_nothing_and_an_isolated_leader_serves_none() {
    let (mut cluster, leader) = Cluster::start(|_| {});
    assert_eq!(cluster.request(leader, &put(1, "x", "1")), WRITTEN);
    let get = command(0, Operation::Get { key: "x".into() });
    let disks = cluster.disks.clone();
    let value = Some("1".into());
    let found = Outcome::Answered(Answer::Value { value });
    assert_eq!(cluster.request(leader, &get), found);
    assert_eq!(cluster.disks, disks);

    cluster.isolated = Some(leader);
    let node = &mut cluster.nodes[leader];
    node.request(&get).unwrap();
    node.change_members((0..3).map(ReplicaId)).unwrap();
    cluster.run(100);
    assert_eq!(cluster.replies.len(), 2);
    for reply in &cluster.replies {
        assert!(matches!(reply.outcome, Outcome::Redirect { .. }));
    }
}

#[test]
fn a_retry_after_an_unknown_outcome_gets_the_first_answer() {
    let (mut cluster, leader) = Cluster::start(|_| {});
    let swap = Operation::CompareAndSet {
        key: "x".into(),
        expected: None,
        value: "1".into(),
    };
    let swap = command(1, swap);
    cluster.nodes[leader].request(&swap).unwrap();
    for message in cluster.flush(leader).unwrap() {
        let follower = &mut cluster.nodes[usize::from(message.to.0)];
        follower.receive(&message.bytes).unwrap();
    }
    cluster.isolated = Some(leader);
    cluster.run(100);
    assert_eq!(cluster.replies.pop().unwrap().outcome, Outcome::Unknown);
    let successor = cluster.leader();
    assert_eq!(cluster.nodes[successor].store().get("x"), Some("1"));
    let swapped = Outcome::Answered(Answer::Swapped);
    assert_eq!(cluster.request(successor, &swap), swapped);
}

#[test]
fn waiting_requests_are_bounded() {
    let (mut cluster, leader) = Cluster::start(|config| config.requests_max = 2);
    let node = &mut cluster.nodes[leader];
    node.request(&put(1, "x", "1")).unwrap();
    node.request(&put(2, "x", "2")).unwrap();
    assert_eq!(node.request(&put(3, "x", "3")), Err(NodeError::Busy));
    cluster.settle();
    assert_eq!(cluster.nodes[leader].store().get("x"), Some("2"));
    assert_eq!(cluster.request(leader, &put(3, "x", "3")), WRITTEN);
}

#[test]
fn a_burst_of_large_values_is_refused_in_part_and_the_rest_is_written() {
    let (mut cluster, leader) = Cluster::start(|_| {});
    let (node, value) = (&mut cluster.nodes[leader], "v".repeat(4_096));
    // The limit on uncommitted bytes applies only while an earlier entry is uncommitted, so append one first.
    node.request(&put(1, "x", "1")).unwrap();
    assert!(node.take_write().is_some());
    let results = (2..300).map(|sequence| node.request(&put(sequence, "x", &value)));
    let accepted = results.flatten().count();
    assert_eq!(accepted, 255);
    node.confirm_write().unwrap();
    cluster.run(20);
    assert_eq!(cluster.replies.len(), accepted + 1);
    assert!(cluster.replies.iter().all(|reply| reply.outcome == WRITTEN));
}

#[test]
fn a_change_that_waits_for_a_missing_node_can_be_replaced() {
    let (mut cluster, leader) = Cluster::start(|_| {});
    let node = &mut cluster.nodes[leader];
    let first = node.change_members((0..4).map(ReplicaId)).unwrap();
    let too_early = node.change_members((0..3).map(ReplicaId));
    assert_eq!(too_early, Err(NodeError::ChangeTooEarly));
    cluster.run(100);
    let node = &mut cluster.nodes[leader];
    let second = node.change_members((0..3).map(ReplicaId)).unwrap();
    cluster.settle();
    let replies = cluster.replies.drain(..);
    let outcomes: Vec<_> = replies
        .map(|reply| (reply.request, reply.outcome))
        .collect();
    let expected = [(first, Outcome::Unknown), (second, Outcome::MembersChanged)];
    assert_eq!(outcomes, expected);
}

#[test]
fn a_new_leader_asks_for_an_interrupted_change_until_it_is_repeated_or_withdrawn() {
    let asking = |cluster: &Cluster| {
        let mut nodes = cluster.nodes.iter();
        nodes.position(|node| node.status().must_repeat_change)
    };
    for (asked, then) in [(0..4, 0..4), (1..4, 1..4), (0..4, 0..3)] {
        let (mut cluster, leader) = Cluster::start(|_| {});
        cluster.nodes[leader]
            .change_members(asked.map(ReplicaId))
            .unwrap();
        cluster.run(100);
        assert_eq!(asking(&cluster), None);

        cluster.isolated = Some(leader);
        cluster.run(100);
        assert_eq!(cluster.replies.pop().unwrap().outcome, Outcome::Unknown);
        cluster.isolated = None;
        cluster.nodes.push(Node::start(&config(3), 1, &[]).unwrap());
        cluster.disks.push(Vec::new());
        cluster.run(100);
        let successor = cluster.leader();
        assert_eq!(asking(&cluster), Some(successor));

        let voters = then.map(ReplicaId);
        cluster.nodes[successor]
            .change_members(voters.clone())
            .unwrap();
        assert_eq!(asking(&cluster), None);
        cluster.run(100);
        assert_eq!(cluster.replies[0].outcome, Outcome::MembersChanged);
        assert_eq!(
            cluster.nodes[1].status().members,
            Membership::of_voters(voters)
        );
        assert_eq!(asking(&cluster), None);
    }
}

#[test]
fn the_stored_bytes_and_the_log_stay_level_while_a_node_is_away() {
    let (mut cluster, leader) = Cluster::start(|_| {});
    let away = (leader + 1) % 3;
    cluster.isolated = Some(away);
    cluster.run(500);
    let mut peaks = [(0, 0); 2];
    for sequence in 1..=4_000 {
        let key = (sequence % 100).to_string();
        cluster.request(leader, &put(sequence, &key, &"v".repeat(500)));
        let (bytes, entries) = &mut peaks[usize::from(sequence > 2_000)];
        *bytes = cluster.disks[leader]
            .iter()
            .map(Vec::len)
            .sum::<usize>()
            .max(*bytes);
        *entries = cluster.nodes[leader].replica().log().len().max(*entries);
    }
    for (bytes, entries) in peaks {
        assert!(bytes < 350_000 && entries < 750, "{peaks:?}");
    }
    cluster.isolated = None;
    cluster.run(100);
    assert_eq!(cluster.nodes[away].store(), cluster.nodes[leader].store());
}

#[test]
fn invalid_arguments_name_their_field() {
    let error = |change: fn(&mut NodeConfig)| {
        let mut config = config(0);
        change(&mut config);
        Node::start(&config, 1, &[]).unwrap_err().to_string()
    };
    let (mut cluster, leader) = Cluster::start(|_| {});
    let node = &mut cluster.nodes[leader];
    let long = "x".repeat(5_000);
    let errors = [
        error(|config| config.id = ReplicaId(1_024)),
        error(|config| config.voters.clear()),
        error(|config| config.snapshot_entries = Some(0)),
        error(|config| config.settings.heartbeat_ticks = 0),
        error(|config| config.value_bytes_max = u32::MAX),
        error(|config| config.key_bytes_max = 1 << 20),
        error(|config| config.answer_bytes_max = u32::MAX),
        node.request(&put(1, &long, "")).unwrap_err().to_string(),
        node.request(&put(1, "", &long)).unwrap_err().to_string(),
        node.change_members([]).unwrap_err().to_string(),
    ];
    let fields = errors
        .each_ref()
        .map(|error| error.split(':').next().unwrap());
    let expected = "id voters snapshot_entries heartbeat_ticks value_bytes_max key_bytes_max \
                    answer_bytes_max key value voters";
    assert_eq!(fields.join(" "), expected);
    assert_eq!(node.take_write(), None);
}
