//! Scripted runs, without the judge, for the bugs that need a rare order of events. Each script does harm if its bug
//! is switched on, and none to the correct node. So a bug that the judge misses is not masked by the node.

#![cfg(not(target_family = "wasm"))]

#[path = "harm/retries_and_snapshots.rs"]
mod retries_and_snapshots;
#[path = "harm/terms_and_restarts.rs"]
mod terms_and_restarts;

use std::collections::{BTreeMap, BTreeSet};
use std::mem;

use bugs::{Bug, Node, Variant};
use raftarium_judge::Said;
use raftarium_judge::stages::Stage;
use serde_json::{Value as Json, json};

/// The number of applied entries at which a replica takes a snapshot, in the scripts about snapshots.
const LOG_MAX: usize = 4;

/// A cluster whose messages move only when the script says so. Replicas count from 1.
#[derive(Default)]
struct Cluster {
    variant: Variant,
    log_max: Option<usize>,
    nodes: Vec<Node>,
    disks: Vec<Disk>,
    crashed: BTreeSet<usize>,
    now_us: u64,
    under_way: Vec<Json>,
    requests: u64,
    answers: BTreeMap<u64, Json>,
    leaders_by_term: BTreeMap<u64, BTreeSet<usize>>,
}

#[derive(Default)]
struct Disk {
    synced: Vec<Json>,
    unsynced: Vec<Json>,
    /// True if the unsynced records replace the synced ones.
    replaces: bool,
}

impl Cluster {
    fn new(size: usize, variant: Variant, log_max: Option<usize>) -> Self {
        let mut cluster = Self {
            variant,
            log_max,
            nodes: (0..size).map(|_| Node::new(variant)).collect(),
            disks: (0..size).map(|_| Disk::default()).collect(),
            ..Self::default()
        };
        for node in 1..=size {
            cluster.restart(node);
        }
        cluster
    }

    /// Starts the replica afresh with the records that it has synced.
    fn restart(&mut self, node: usize) {
        self.nodes[node - 1] = Node::new(self.variant);
        self.crashed.remove(&node);
        let names: Vec<String> = (1..=self.nodes.len()).map(name).collect();
        let disk = &mut self.disks[node - 1];
        (disk.unsynced, disk.replaces) = (Vec::new(), false);
        let init = json!({
            "type": "init", "node_id": name(node), "node_ids": names, "seed": node, "disk": disk.synced,
            "log_max": self.log_max,
        });
        self.request(node, init);
    }

    fn deliver(&mut self, mut message: Json) {
        let node = number(&message["dest"]);
        message["now_us"] = self.now_us.into();
        for said in self.nodes[node - 1].step(&message.to_string()).unwrap() {
            let (Said::Out(line) | Said::Log(line)) = said else {
                self.crashed.insert(node);
                return;
            };
            let line: Json = serde_json::from_str(&line).unwrap();
            let disk = &mut self.disks[node - 1];
            if line["disk"] == "sync" {
                if mem::take(&mut disk.replaces) {
                    disk.synced.clear();
                }
                disk.synced.append(&mut disk.unsynced);
            } else if let Some(record) = line["disk"].get("replace") {
                (disk.unsynced, disk.replaces) = (vec![record.clone()], true);
            } else if let Some(record) = line["disk"].get("append") {
                disk.unsynced.push(record.clone());
            } else if line["raft"]["role"] == "leader" {
                let term = line["raft"]["term"].as_u64().unwrap();
                self.leaders_by_term.entry(term).or_default().insert(node);
            } else if line["dest"] == "c0" || line["dest"] == "c1" {
                let request = line["body"]["in_reply_to"].as_u64().unwrap();
                self.answers.insert(request, line["body"].clone());
            } else if line["dest"].is_string() {
                self.under_way.push(line);
            }
        }
    }

    fn request(&mut self, node: usize, mut body: Json) -> u64 {
        self.requests += 1;
        body["msg_id"] = self.requests.into();
        self.deliver(json!({ "src": "c0", "dest": name(node), "body": body }));
        self.requests
    }

    fn write(&mut self, node: usize, value: u64) -> u64 {
        self.request(node, json!({ "type": "write", "key": 0, "value": value }))
    }

    fn read(&mut self, node: usize) -> u64 {
        self.request(node, json!({ "type": "read", "key": 0 }))
    }

    /// Lets the replica's timer fire.
    fn tick(&mut self, node: usize) {
        self.now_us += 1_000_000;
        self.request(node, json!({ "type": "tick" }));
    }

    /// Lets time pass, and lets the timers of the `running` replicas fire when they are due. Only the `connected`
    /// replicas reach each other.
    fn wait(&mut self, milliseconds: u64, running: &[usize], connected: &[usize]) {
        for _ in 0..milliseconds / 10 {
            self.now_us += 10_000;
            for &node in running {
                self.request(node, json!({ "type": "tick" }));
                self.settle(connected);
            }
        }
    }

    /// Takes the messages on one link out of the network.
    fn hold(&mut self, from: usize, to: usize) -> Vec<Json> {
        let is_on_link = |it: &mut Json| (number(&it["src"]), number(&it["dest"])) == (from, to);
        self.under_way.extract_if(.., is_on_link).collect()
    }

    fn release(&mut self, messages: Vec<Json>) {
        for message in messages {
            self.deliver(message);
        }
    }

    fn pass(&mut self, from: usize, to: usize) {
        let messages = self.hold(from, to);
        self.release(messages);
    }

    fn round_trip(&mut self, from: usize, to: usize) {
        self.pass(from, to);
        self.pass(to, from);
    }

    /// Delivers all messages within the group, and loses all others.
    fn settle(&mut self, group: &[usize]) {
        while !self.under_way.is_empty() {
            let message = self.under_way.remove(0);
            if group.contains(&number(&message["src"])) && group.contains(&number(&message["dest"]))
            {
                self.deliver(message);
            }
        }
    }

    fn lose_all(&mut self) {
        self.under_way.clear();
    }

    fn elect(&mut self, node: usize, group: &[usize]) {
        self.tick(node);
        self.settle(group);
    }

    fn has_two_leaders_in_a_term(&self) -> bool {
        self.leaders_by_term.values().any(|nodes| nodes.len() > 1)
    }

    fn is_answered(&self, request: u64, answer: &str) -> bool {
        (self.answers.get(&request)).is_some_and(|body| body["type"] == answer)
    }

    /// True if the write was acknowledged, and the read was answered without its value.
    fn misses(&self, read: u64, write: u64, value: u64) -> bool {
        let is_written = self.is_answered(write, "write_ok");
        is_written && (self.answers.get(&read)).is_some_and(|body| body["value"] != value)
    }
}

fn name(node: usize) -> String {
    format!("n{node}")
}

fn number(name: &Json) -> usize {
    name.as_str().unwrap()[1..].parse().unwrap()
}

/// Checks that the script, which returns true for harm, does harm only with the bug.
#[track_caller]
fn harms(bug: &str, size: usize, script: impl Fn(&mut Cluster) -> bool) {
    let bug = Bug::named(bug).unwrap();
    let log_max = (bug.stage == Stage::Snapshots).then_some(LOG_MAX);
    let mut variant = Variant {
        has_sessions: bug.needs_stage(),
        ..Variant::default()
    };
    assert!(
        !script(&mut Cluster::new(size, variant, log_max)),
        "harm without the bug"
    );
    variant.bug = Some(bug);
    assert!(
        script(&mut Cluster::new(size, variant, log_max)),
        "no harm with the bug"
    );
}

#[test]
fn a_cleared_vote_elects_a_second_leader() {
    harms("vote-cleared-in-term", 5, |cluster| {
        cluster.elect(5, &[1, 3, 5]);
        cluster.tick(1);
        cluster.tick(3);
        cluster.round_trip(1, 2);
        cluster.round_trip(1, 4);
        cluster.pass(1, 2);
        cluster.round_trip(3, 2);
        cluster.round_trip(3, 5);
        cluster.has_two_leaders_in_a_term()
    });
}

#[test]
fn an_old_vote_elects_a_second_leader() {
    harms("old-vote-counts", 3, |cluster| {
        cluster.tick(1);
        cluster.pass(1, 2);
        let late = cluster.hold(2, 1);
        cluster.elect(2, &[2, 3]);
        cluster.tick(1);
        cluster.release(late);
        cluster.has_two_leaders_in_a_term()
    });
}

#[test]
fn a_longer_log_and_a_later_term_refuse_each_other_for_ever() {
    harms("vote-needs-term-and-length", 3, |cluster| {
        cluster.elect(1, &[1, 2, 3]);
        cluster.write(1, 1);
        cluster.write(1, 2);
        cluster.elect(2, &[2, 3]);
        for node in [1, 3].repeat(10) {
            cluster.elect(node, &[1, 3]);
        }
        cluster.leaders_by_term.len() == 2
    });
}

/// Replica 2 confirms entries of term 1, which replica 1 loses before it leads term 3.
fn counts_a_copy_of_another_entry(cluster: &mut Cluster, is_reply_late: bool) -> bool {
    cluster.elect(1, &[1, 2, 3, 4, 5]);
    for value in 1..=3 {
        cluster.write(1, value);
    }
    cluster.pass(1, 2);
    if !is_reply_late {
        cluster.pass(2, 1);
    }
    let late = cluster.hold(2, 1);
    cluster.lose_all();
    cluster.elect(3, &[1, 3, 4, 5]);
    cluster.elect(1, &[1, 3, 4, 5]);

    let write = cluster.write(1, 4);
    cluster.release(late);
    cluster.settle(&[1, 3]);
    cluster.elect(4, &[2, 4, 5]);
    let read = cluster.read(4);
    cluster.settle(&[2, 4, 5]);
    cluster.misses(read, write, 4)
}

#[test]
fn a_reply_from_an_earlier_term_loses_a_write() {
    harms("old-reply-moves-match", 5, |cluster| {
        counts_a_copy_of_another_entry(cluster, true)
    });
}

#[test]
fn a_match_index_from_an_earlier_term_loses_a_write() {
    harms("match-kept-across-terms", 5, |cluster| {
        counts_a_copy_of_another_entry(cluster, false)
    });
}

#[test]
fn figure_8_loses_a_write() {
    harms("commits-older-term", 3, |cluster| {
        cluster.elect(1, &[1, 2, 3]);
        // These entries fill one message, so the no-op of term 3 needs a second one.
        let write = (0..8).map(|_| cluster.write(1, 1)).max().unwrap();
        cluster.lose_all();
        cluster.tick(3);
        cluster.round_trip(3, 2);
        cluster.lose_all();

        // Replica 1 learns of term 2, wins term 3, is refused once, and sends the old entries.
        cluster.elect(1, &[1, 2]);
        cluster.tick(1);
        for _ in 0..3 {
            cluster.round_trip(1, 2);
        }
        cluster.lose_all();
        cluster.elect(3, &[2, 3]);
        cluster.elect(3, &[2, 3]);
        let read = cluster.read(3);
        cluster.settle(&[2, 3]);
        cluster.misses(read, write, 1)
    });
}

#[test]
fn a_read_before_the_no_op_is_stale() {
    harms("read-before-no-op", 3, |cluster| {
        cluster.elect(1, &[1, 2, 3]);
        let write = cluster.write(1, 1);
        cluster.settle(&[1, 2]);
        cluster.tick(2);
        cluster.round_trip(2, 3);
        let read = cluster.read(2);
        cluster.settle(&[2, 3]);
        cluster.misses(read, write, 1)
    });
}

#[test]
fn a_read_that_an_old_heartbeat_confirms_is_stale() {
    harms("old-heartbeat-confirms-read", 3, |cluster| {
        cluster.elect(1, &[1, 2, 3]);
        cluster.tick(1);
        cluster.pass(1, 2);
        let late = cluster.hold(2, 1);
        cluster.elect(2, &[2, 3]);
        let write = cluster.write(2, 1);
        cluster.settle(&[2, 3]);
        let read = cluster.read(1);
        cluster.release(late);
        cluster.misses(read, write, 1)
    });
}
