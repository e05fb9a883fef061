//! Tests of a leader whose followers don't answer, or have lost their logs.

use raftarium_raft::Membership;
use raftarium_raft::kv::node::{NodeError, Outcome};
use raftarium_raft::kv::{Answer, Node, Operation};
use raftarium_raft::rng::Pcg32;

use crate::cluster::{Cluster, command, config, id, put};
use crate::seeds::seeds;

const WRITTEN: Outcome = Outcome::Answered(Answer::Written);

/// Three nodes, whose first leader has died.
struct Outage {
    cluster: Cluster,
    leader: usize,
    live: usize,
    dead: usize,
}

impl Outage {
    fn new(seed: u64, snapshot_entries: Option<u32>) -> Self {
        let (mut cluster, dead) =
            Cluster::of_size(3, seed, |config| config.snapshot_entries = snapshot_entries);
        cluster.isolated = Some(dead);
        let leader = cluster.await_successor(dead);
        let live = 3 - leader - dead;
        Self {
            cluster,
            leader,
            live,
            dead,
        }
    }

    fn write(&mut self, puts: u32, value_bytes: usize) {
        for sequence in 1..=puts {
            let put = put(sequence.into(), "x", &"v".repeat(value_bytes));
            assert_eq!(self.cluster.request(self.leader, &put), WRITTEN);
            self.cluster.run(3);
        }
    }

    /// Returns how many more bytes the dead node is sent than the live one, during reads with pauses of `ticks`.
    fn wasted_bytes(&mut self, gets: u32, ticks: u32) -> usize {
        self.cluster.bytes_to.clear();
        for _ in 0..gets {
            let get = command(0, Operation::Get { key: "x".into() });
            self.cluster.request(self.leader, &get);
            self.cluster.run(ticks);
        }
        self.cluster.bytes_to[&self.dead].saturating_sub(self.cluster.bytes_to[&self.live])
    }

    fn assert_changes_to(&mut self, voters: &[usize]) {
        let voters = voters.iter().copied().map(id);
        self.cluster.nodes[self.leader]
            .change_members(voters)
            .unwrap();
        self.cluster.run(50);
        assert_eq!(
            self.cluster.replies.pop().unwrap().outcome,
            Outcome::MembersChanged
        );
    }
}

#[test]
fn reads_send_a_dead_follower_no_more_than_a_live_one() {
    let mut outage = Outage::new(1, None);
    outage.write(20, 2_000);
    assert_eq!(outage.wasted_bytes(1_000, 0), 0);
}

#[test]
fn the_copies_for_a_silent_follower_are_limited_and_it_catches_up_when_it_returns() {
    for seed in seeds(0..40) {
        let mut rng = Pcg32::new(seed, 1);
        let mut outage = Outage::new(seed, seed.is_multiple_of(2).then_some(8));
        outage.write(10 + rng.below(70), 128 << rng.below(6));
        let wasted = outage.wasted_bytes(250, rng.below(7));
        assert!(
            wasted < 2 * config(0).settings.bytes_max,
            "seed {seed}: {wasted}"
        );

        let Outage {
            mut cluster,
            leader,
            dead,
            ..
        } = outage;
        cluster.longest_message = 0;
        cluster.run(20);
        assert!(cluster.longest_message < 100, "seed {seed}");
        cluster.isolated = None;
        cluster.run(20);
        let [returned, leader] = [dead, leader].map(|node| cluster.nodes[node].status());
        assert_eq!(returned.commit, leader.commit, "seed {seed}");
    }
}

#[test]
fn the_live_follower_cannot_be_removed_until_the_dead_one_returns() {
    let mut outage = Outage::new(1, None);
    outage.cluster.run(1_000);
    let voters = [outage.leader, outage.dead];
    let node = &mut outage.cluster.nodes[outage.leader];
    assert_eq!(
        node.change_members(voters.map(id)),
        Err(NodeError::ChangeTooEarly)
    );
    assert_eq!(node.take_write(), None);
    outage.write(1, 1);
    outage.cluster.isolated = None;
    outage.cluster.run(10);
    outage.assert_changes_to(&voters);
}

#[test]
fn a_dead_member_can_be_replaced_in_one_step_or_in_two() {
    for adds_first in [false, true] {
        let mut outage = Outage::new(1, None);
        outage.cluster.run(100);
        outage
            .cluster
            .nodes
            .push(Node::start(&config(3), 1, &[]).unwrap());
        outage.cluster.disks.push(Vec::new());
        if adds_first {
            outage.assert_changes_to(&[0, 1, 2, 3]);
        }
        outage.assert_changes_to(&[outage.leader, outage.live, 3]);
        outage.write(1, 1);
    }
}

#[test]
fn a_change_is_refused_exactly_if_its_live_voters_are_no_majority() {
    for seed in seeds(0..100) {
        let mut rng = Pcg32::new(seed, 1);
        let size = 3 + rng.below(5) as usize;
        let (mut cluster, leader) = Cluster::of_size(size, seed, |_| {});
        let dead: Vec<usize> = (1..size.div_ceil(2))
            .map(|step| (leader + step) % size)
            .collect();
        cluster.split(&dead);
        cluster.run(config(0).settings.election_timeout_ticks_min + rng.below(30));

        let subset = 1 + rng.below((1 << size) - 1);
        let voters: Vec<usize> = (0..size).filter(|node| subset & (1 << node) != 0).collect();
        let live = voters.iter().filter(|node| !dead.contains(node)).count();
        let result = cluster.nodes[leader].change_members(voters.iter().copied().map(id));
        assert_eq!(result.is_ok(), 2 * live > voters.len(), "seed {seed}");

        // The cluster goes on in either case.
        cluster.run(100);
        let leader = cluster.await_successor(dead[0]);
        assert_eq!(
            cluster.request(leader, &put(1, "x", "1")),
            WRITTEN,
            "seed {seed}"
        );
        let members = cluster.nodes[leader].status().members;
        let has_changed = members == Membership::of_voters(voters.into_iter().map(id));
        assert_eq!(has_changed, result.is_ok(), "seed {seed}");
    }
}

#[test]
fn a_new_leader_does_not_count_on_a_voter_that_has_never_answered() {
    let mut outage = Outage::new(1, None);
    outage.write(1, 1);
    let result =
        outage.cluster.nodes[outage.leader].change_members([outage.leader, outage.dead].map(id));
    assert_eq!(result, Err(NodeError::ChangeTooEarly));
    outage.assert_changes_to(&[outage.leader, outage.live]);
}

#[test]
fn a_change_may_be_repeated_while_its_new_node_has_not_started() {
    let (mut cluster, leader) = Cluster::of_size(1, 1, |_| {});
    for _ in 0..2 {
        assert!(cluster.nodes[leader].change_members([0, 1].map(id)).is_ok());
        cluster.run(100);
    }
    assert_eq!(cluster.request(leader, &put(1, "x", "1")), WRITTEN);
}

#[test]
fn a_change_cannot_count_on_a_stranded_follower_but_can_remove_it() {
    for seed in seeds(0..10) {
        let (mut cluster, leader) = Cluster::of_size(3, seed, |_| {});
        let [stranded, healthy] = [1, 2].map(|step| (leader + step) % 3);
        cluster.disks[stranded].clear();
        cluster.restart(stranded);
        cluster.run(100);

        let node = &mut cluster.nodes[leader];
        let result = node.change_members([leader, stranded].map(id));
        assert_eq!(result, Err(NodeError::ChangeTooEarly), "seed {seed}");
        node.change_members([leader, healthy].map(id)).unwrap();
        cluster.run(50);
        let reply = cluster.replies.pop().unwrap();
        assert_eq!(reply.outcome, Outcome::MembersChanged, "seed {seed}");
        assert_eq!(cluster.request(leader, &put(1, "x", "1")), WRITTEN);
    }
}
