//! Tests of a former leader that catches up without a leader, and must discard an entry to do so.

use raftarium_raft::Term;
use raftarium_raft::rng::Pcg32;

use crate::cluster::{Cluster, id, put};
use crate::seeds::seeds;

/// A cluster whose first leader is cut off with an uncommitted entry, and whose `leader` was elected just now.
struct Succession {
    cluster: Cluster,
    old: usize,
    leader: usize,
}

impl Succession {
    fn new(size: usize, seed: u64) -> Self {
        let (mut cluster, old) = Cluster::of_size(size, seed, |_| {});
        cluster.latency_ticks = 1;
        cluster.split(&[old]);
        cluster.nodes[old].request(&put(1, "lost", "1")).unwrap();
        let leader = cluster.await_successor(old);
        Self {
            cluster,
            old,
            leader,
        }
    }

    /// Replaces the leader again. The followers' logs then end before their term, which `old` overhears. Once
    /// `old` has restarted, it can take their entries only in a new term.
    fn elect_another(&mut self) {
        self.cluster.run(50);
        let Self { old, leader, .. } = *self;
        self.cluster
            .link(|from, to| from != old && from != leader && to != leader);
        self.leader = self.cluster.await_successor(self.leader);
    }

    /// Returns the nodes other than `old` and `leader`, those of the latest term first.
    fn others(&self) -> Vec<usize> {
        let mut others: Vec<usize> = (0..self.cluster.nodes.len()).collect();
        others.retain(|&node| node != self.old && node != self.leader);
        others.sort_by_key(|&node| std::cmp::Reverse(self.term(node)));
        others
    }

    fn term(&self, node: usize) -> Term {
        self.cluster.nodes[node].status().term
    }

    /// Cuts off `old` together with some followers, and checks that the leader survives their return.
    fn assert_minority_is_harmless(&mut self, followers: usize, ticks: u32, seed: u64) {
        let term = self.term(self.leader);
        self.cluster
            .split(&[&[self.old], &self.others()[..followers]].concat());
        self.cluster.run(ticks);
        assert_eq!(self.term(self.old), term, "seed {seed}");
        self.cluster.split(&[]);
        self.cluster.run(100);
        let commit = self.cluster.nodes[self.leader].status().commit;
        for node in &self.cluster.nodes {
            let status = node.status();
            let expected = (term, Some(id(self.leader)), commit);
            assert_eq!(
                (status.term, status.leader, status.commit),
                expected,
                "seed {seed}"
            );
        }
    }

    /// Leaves only the links between `old` and the `spokes`, and checks that `old` is elected and commits a put.
    fn assert_star_commits(&mut self, spokes: &[usize], seed: u64) {
        let hub = self.old;
        self.cluster.link(|from, to| {
            (from == hub && spokes.contains(&to)) || (to == hub && spokes.contains(&from))
        });
        self.cluster.run(400);
        self.cluster.nodes[hub]
            .request(&put(2, "star", "2"))
            .unwrap();
        self.cluster.run(30);
        let pairs: Vec<_> = self.cluster.nodes[hub].store().pairs().collect();
        assert_eq!(pairs, [("star", "2")], "seed {seed}");
    }
}

#[test]
fn a_former_leader_that_returns_with_a_follower_does_not_depose_its_successor() {
    for seed in seeds(1..21) {
        let mut succession = Succession::new(5, seed);
        succession.cluster.run(100);
        succession.assert_minority_is_harmless(1, 200, seed);
    }
}

#[test]
fn a_minority_keeps_its_term_whenever_it_is_cut_off() {
    for seed in seeds(0..60) {
        let mut rng = Pcg32::new(seed, 1);
        let followers = 1 + rng.below(3) as usize;
        let mut succession = Succession::new(2 * followers + 3, seed);
        succession.elect_another();
        succession.cluster.restart(succession.old);
        // After one tick, the followers have the new leader's first entry.
        succession.cluster.run(rng.below(2));
        succession.assert_minority_is_harmless(followers, 100 + rng.below(200), seed);
    }
}

#[test]
fn voters_that_hear_from_a_leader_are_no_quorum_for_a_new_term() {
    for seed in seeds(0..20) {
        let mut succession = Succession::new(5, seed);
        succession.elect_another();
        succession.cluster.restart(succession.old);
        let Succession { old, leader, .. } = succession;
        let term = succession.term(leader);
        let away = [old, succession.others()[0]];
        succession.cluster.split(&away);
        succession.cluster.run(100);
        succession.cluster.link(|from, to| {
            !(from == leader && away.contains(&to) || to == leader && away.contains(&from))
        });
        succession.cluster.run(200);
        assert_eq!(succession.term(old), term, "seed {seed}");
    }
}

#[test]
fn a_minority_keeps_an_entry_that_it_may_have_confirmed_to_the_leader_of_its_term() {
    for restarts in [false, true] {
        let mut succession = Succession::new(5, 1);
        succession.elect_another();
        let Succession { old, leader, .. } = succession;
        if restarts {
            succession.cluster.restart(old);
        } else {
            succession
                .cluster
                .link(|from, to| from == leader && to == old);
            succession.cluster.run(6);
        }
        let last = succession.cluster.nodes[old].replica().log().last();
        succession.cluster.split(&[old, succession.others()[0]]);
        succession.cluster.run(200);
        assert_eq!(succession.cluster.nodes[old].replica().log().last(), last);
    }
}

#[test]
fn a_star_commits_though_its_hub_must_discard_an_entry() {
    for seed in seeds(0..60) {
        let mut rng = Pcg32::new(seed, 1);
        let mut succession = Succession::new(5 + rng.below(3) as usize, seed);
        succession.elect_another();
        succession.cluster.restart(succession.old);
        succession.cluster.run(rng.below(2));
        let spokes = succession.others();
        for &spoke in &spokes {
            succession.cluster.delay_ticks.insert(spoke, rng.below(6));
        }
        succession.assert_star_commits(&spokes, seed);
    }
}

#[test]
fn a_star_commits_though_the_entries_always_arrive_before_the_last_pre_vote() {
    for seed in seeds(0..20) {
        let mut succession = Succession::new(7, seed);
        // This node misses the later leaders' entries, so it has only a vote to give.
        let far = succession.others()[0];
        succession.cluster.split(&[succession.old]);
        succession.cluster.isolated = Some(far);
        succession.elect_another();
        succession.cluster.restart(succession.old);
        succession.cluster.isolated = None;
        succession.cluster.delay_ticks.insert(far, 2);
        let near = succession.others();
        succession.assert_star_commits(&[near[0], near[1], far], seed);
    }
}

#[test]
fn a_star_commits_though_its_hub_has_missed_the_removal_of_the_nodes_that_are_down() {
    for elects_another in [false, true] {
        let mut succession = Succession::new(11, 1);
        succession.cluster.run(50);
        let Succession { old, leader, .. } = succession;
        let mut spokes = succession.others()[..4].to_vec();
        let voters = [&[old, leader], &spokes[..]].concat().into_iter().map(id);
        succession.cluster.nodes[leader]
            .change_members(voters)
            .unwrap();
        succession.cluster.run(50);
        if elects_another {
            succession.elect_another();
            spokes.retain(|&spoke| spoke != succession.leader);
        } else {
            // The hub learns the term from the spokes' pre-votes, and then restarts.
            succession
                .cluster
                .link(|from, to| spokes.contains(&from) && to == old);
            succession.cluster.run(50);
            succession.cluster.restart(old);
        }
        succession.assert_star_commits(&spokes, 1);
    }
}
