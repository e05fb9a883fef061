//! Tests bare replicas on a hostile network. Each seed switches Raft's optional features on or off at random.
//! Messages are dropped, duplicated and reordered, amid crashes, restarts, membership changes, snapshots,
//! leadership transfers and reads. Writes are durable at once, there are no simulated clients, and time is
//! only ticks, so any failure here is a bug in `src/raft`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::support::{Machine, Server, has_few_seeds, seeds, tally};
use raftarium_raft::flaw::Flaws;
use raftarium_raft::rng::Pcg32;
use raftarium_raft::variant::Variant;
use raftarium_raft::{
    Body, Compact, Config, Effects, Input, Lease, Log, LogIndex, Membership, Message, Payload,
    Position, ReplicaId, Replication, Settings, Term,
};

struct Node {
    server: Server,
    machine: Machine,
}

struct World {
    seed: u64,
    rng: Pcg32,
    nodes: BTreeMap<ReplicaId, Node>,
    peers: Vec<ReplicaId>,
    settings: Settings,
    initial: Membership,
    network: Vec<Message>,
    cuts: BTreeSet<(ReplicaId, ReplicaId)>,
    leaders: BTreeMap<Term, ReplicaId>,
    /// For each index, the position of the entry that was first applied there, and the state machine's hash
    /// after that entry.
    committed: BTreeMap<u64, (Position, u64)>,
    /// For each pending read's id, the log index that the read must see.
    reads: BTreeMap<u64, u64>,
    next_read: u64,
    next_value: u64,
    seen: BTreeMap<&'static str, u64>,
    last: Option<Message>,
}

impl World {
    fn new(seed: u64) -> Self {
        let mut rng = Pcg32::fork(seed, "bare", 0);
        let size = u16::try_from(rng.between(1, 5)).unwrap();
        let spare = u16::try_from(rng.between(0, 3)).unwrap();
        let peers: Vec<ReplicaId> = (1..=size + spare).map(ReplicaId).collect();
        let check_quorum = rng.below(2) == 0;
        let settings = Settings {
            heartbeat_ticks: 3,
            retry_ticks: rng.below(3),
            election_timeout_ticks_min: 10,
            election_timeout_ticks_max: 20,
            entries_max: 1 + rng.below(8) as usize,
            bytes_max: 64,
            window_messages: 1 + rng.below(4) as usize,
            window_bytes: 128,
            replication: if rng.below(2) == 0 {
                Replication::Eager
            } else {
                Replication::QuorumFirst
            },
            pre_vote: rng.below(2) == 0,
            check_quorum,
            lease: (check_quorum && rng.below(2) == 0).then_some(Lease { drift_ppm: 0 }),
            chunk_bytes: 1 + rng.below(16) as usize,
            catch_up_bytes: 400,
            uncommitted_bytes_max: 200,
            flaw: None,
        };
        let mut world = Self {
            seed,
            rng,
            nodes: BTreeMap::new(),
            initial: Membership::of_voters(peers[..usize::from(size)].iter().copied()),
            peers: peers.clone(),
            settings,
            network: Vec::new(),
            cuts: BTreeSet::new(),
            leaders: BTreeMap::new(),
            committed: BTreeMap::new(),
            reads: BTreeMap::new(),
            next_read: 0,
            next_value: 0,
            seen: BTreeMap::new(),
            last: None,
        };
        for id in peers {
            let mut settings = world.settings.clone();
            // In some worlds only every second replica uses pre-votes. Such mixed settings must not livelock.
            if seed.is_multiple_of(7) {
                settings.pre_vote = id.0.is_multiple_of(2);
            }
            let server = Server::new(Config {
                id,
                peers: world.peers.clone(),
                membership: world.initial.clone(),
                settings,
            });
            let machine = Machine::default();
            world.nodes.insert(id, Node { server, machine });
            world.restart(id);
        }
        world
    }

    fn see(&mut self, what: &'static str) {
        *self.seen.entry(what).or_default() += 1;
    }

    fn node(&mut self, id: ReplicaId) -> &mut Node {
        self.nodes.get_mut(&id).unwrap()
    }

    fn has_fixes(&self) -> bool {
        self.seed.is_multiple_of(2)
    }

    fn restart(&mut self, id: ReplicaId) {
        let seed = self.seed;
        // In some worlds only every second replica has the fixes, as during an upgrade.
        let has_fixes = self.has_fixes() || (seed.is_multiple_of(5) && id.0.is_multiple_of(2));
        let Node { server, machine } = self.node(id);
        let life = (u64::from(id.0) << 32) | (server.starts + 1);
        server.start(Pcg32::fork(seed, "replica", life));
        if has_fixes {
            let fixes = Variant::fixes().fold(Flaws::NONE, Flaws::with_variant);
            server.replica.as_mut().unwrap().set_flaws(fixes);
        }
        let snapshot = server.disk.snapshot.as_ref();
        *machine = snapshot.map_or(Machine::default(), |it| Machine::restore(&it.data));
    }

    fn step(&mut self, id: ReplicaId, input: Input) {
        if let Input::Receive(message) = &input {
            self.last = Some(message.clone());
        }
        // In some worlds messages are serialised, so that replicas share no memory.
        let input = match input {
            Input::Receive(message) if self.seed.is_multiple_of(3) => {
                let bytes = postcard::to_vec(&message).unwrap();
                Input::Receive(postcard::from_bytes(&bytes).unwrap())
            }
            input => input,
        };
        let server = &mut self.node(id).server;
        let led = server.leads().is_some();
        let Some(effects) = server.step(input) else {
            return;
        };
        if let Some(term) = server.leads() {
            let first = *self.leaders.entry(term).or_insert(id);
            assert_eq!(first, id, "two leaders in term {term}");
            if !led {
                self.see("leader");
            }
        }
        self.perform(id, effects);
    }

    fn perform(&mut self, id: ReplicaId, effects: Effects) {
        assert_eq!(effects.refused, None, "{id} refused {:?}", self.last);
        if effects.write.truncate_after.is_some() {
            self.see("truncation");
        }
        let is_timeout_now = |message: &Message| message.body == Body::TimeoutNow;
        if effects.messages.iter().any(is_timeout_now) {
            self.see("handover");
        }
        let fetched = |message: &Message| matches!(message.body, Body::FetchedEntries { .. });
        if effects.messages.iter().any(fetched) {
            self.see("fetched entries");
        }
        let fetched = |message: &Message| matches!(message.body, Body::FetchedSnapshot { .. });
        if effects.messages.iter().any(fetched) {
            self.see("fetched snapshot");
        }
        let node = self.node(id);
        let committed = node.server.disk.log.entries(&effects.committed);
        if let Some(snapshot) = effects.restore {
            node.machine = Machine::restore(&snapshot.data);
            let (applied, hash) = (node.machine.applied, node.machine.hash);
            assert_eq!(applied, snapshot.last.index.0);
            assert_eq!(self.committed[&applied], (snapshot.last, hash));
            self.see("restore");
        }
        for entry in &committed {
            let machine = &mut self.node(id).machine;
            machine.apply(entry);
            let now = (entry.position(), machine.hash);
            let first = *self.committed.entry(entry.index.0).or_insert(now);
            assert_eq!(first, now, "{id} applied another entry at {}", entry.index);
            if let Payload::Membership(membership) = &entry.payload {
                self.see(if membership.is_joint() {
                    "joint"
                } else {
                    "membership"
                });
            }
        }
        for ready in effects.reads {
            if let Some(must_see) = self.reads.remove(&ready.read) {
                assert!(ready.index.0 >= must_see, "stale read at {id}");
                self.see("read");
            }
        }
        self.network.extend(effects.messages);
    }

    fn tick_all(&mut self) {
        for id in self.peers.clone() {
            self.step(id, Input::Tick);
        }
    }

    fn deliver(&mut self, count: u32) {
        for _ in 0..count {
            if self.network.is_empty() {
                return;
            }
            let near = self.network.len().min(6);
            let at = self.rng.below(u32::try_from(near).unwrap()) as usize;
            let message = self.network.remove(at);
            let lost = self.rng.below(20) == 0;
            if lost || self.cuts.contains(&(message.from, message.to)) {
                continue;
            }
            if self.rng.below(20) == 0 {
                self.network.push(message.clone());
            }
            self.step(message.to, Input::Receive(message));
        }
    }

    /// Delivers the messages in order, and their answers too. Only messages on a cut link are lost.
    fn deliver_all(&mut self) {
        for _ in 0..20 {
            for message in std::mem::take(&mut self.network) {
                if !self.cuts.contains(&(message.from, message.to)) {
                    self.step(message.to, Input::Receive(message));
                }
            }
        }
    }

    fn any(&mut self) -> ReplicaId {
        let count = u32::try_from(self.peers.len()).unwrap();
        self.peers[self.rng.below(count) as usize]
    }

    /// Returns the leader with the highest term.
    fn leader(&self) -> Option<ReplicaId> {
        let leading = self
            .nodes
            .iter()
            .filter_map(|(&id, node)| Some((node.server.leads()?, id)));
        leading.max().map(|(_, id)| id)
    }

    fn leader_or_any(&mut self) -> ReplicaId {
        let any = self.any();
        if self.rng.below(3) == 0 {
            any
        } else {
            self.leader().unwrap_or(any)
        }
    }

    fn propose(&mut self, id: ReplicaId) {
        self.next_value += 1;
        let value = format!("value {}", self.next_value);
        self.step(id, Input::Propose(value.into_bytes().into()));
    }

    fn read(&mut self) {
        let id = self.leader_or_any();
        self.next_read += 1;
        // The read must see every entry that a client may have had acknowledged by now.
        let must_see = self.committed.keys().next_back().copied().unwrap_or(0);
        self.reads.insert(self.next_read, must_see);
        self.step(id, Input::Read(self.next_read));
    }

    fn compact(&mut self) {
        let id = self.any();
        let retain = u64::from(self.rng.below(4));
        let node = self.node(id);
        let compact = Compact {
            through: LogIndex(node.machine.applied),
            data: node.machine.snapshot(),
            retain,
        };
        self.step(id, Input::Compact(compact));
        self.see("compact");
    }

    fn change(&mut self) {
        let Some(leader) = self.leader() else {
            return;
        };
        let mut target = Membership::default();
        for id in self.peers.clone() {
            match self.rng.below(4) {
                0 => false,
                1 => target.learners.insert(id),
                _ => target.voters.insert(id),
            };
        }
        self.step(leader, Input::ChangeMembership(target));
    }

    fn transfer(&mut self) {
        let Some(leader) = self.leader() else {
            return;
        };
        let any = self.any();
        let to = (self.rng.below(2) == 0).then_some(any);
        self.step(leader, Input::TransferLeadership(to));
    }

    fn hostile(&mut self, steps: u32) {
        for _ in 0..steps {
            match self.rng.below(60) {
                0..20 => self.tick_all(),
                20..30 => {
                    let id = self.leader_or_any();
                    self.propose(id);
                    let some = self.rng.below(6);
                    self.deliver(some);
                }
                30..34 => self.read(),
                34 => {
                    let id = self.any();
                    self.node(id).server.replica = None;
                    self.see("crash");
                }
                35..37 => {
                    let id = self.any();
                    if self.nodes[&id].server.replica.is_none() {
                        self.restart(id);
                    }
                }
                37 => {
                    let (from, to) = (self.any(), self.any());
                    self.cuts.insert((from, to));
                    if self.rng.below(2) == 0 {
                        self.cuts.insert((to, from));
                    }
                }
                38 => self.cuts.clear(),
                39 => self.compact(),
                40 => self.change(),
                41 => self.transfer(),
                // Forcing a timer to run out would break the promise that a lease relies on.
                42 if self.settings.lease.is_none() => {
                    let id = self.any();
                    self.step(id, Input::Campaign);
                }
                _ => {
                    let some = self.rng.below(10);
                    self.deliver(some);
                }
            }
        }
    }

    /// Returns the replicas that are voters in the initial configuration and in every configuration on any
    /// disk. They stay voters whether or not the uncommitted entries survive.
    fn sure_voters(&self) -> Vec<ReplicaId> {
        let disks = self.nodes.values().map(|node| &node.server.disk);
        let in_logs = disks.flat_map(|disk| {
            let entries = disk.log.entries_from(disk.log.first_index());
            let in_log = entries.filter_map(|entry| match &entry.payload {
                Payload::Membership(membership) => Some(Arc::clone(membership)),
                _ => None,
            });
            let snapshot = disk.snapshot.as_ref();
            in_log.chain(snapshot.map(|snapshot| Arc::clone(&snapshot.membership)))
        });
        let configurations: Vec<Arc<Membership>> =
            in_logs.chain([Arc::new(self.initial.clone())]).collect();
        let votes_always = |id| configurations.iter().all(|it| it.votes(id));
        let peers = self.peers.iter().copied();
        peers.filter(|&id| votes_always(id)).collect()
    }

    /// Cuts all links except those of `hub`, and checks that the cluster still commits a new entry. If no
    /// other replica reaches a quorum, the hub must be elected, even if its log is behind.
    fn commit_in_a_star(&mut self, hub: ReplicaId) {
        for &from in &self.peers {
            let others = self.peers.iter().filter(|&&to| to != from);
            let cut = others.filter(|&&to| from != hub && to != hub);
            self.cuts.extend(cut.map(|&to| (from, to)));
        }
        let logs = self.nodes.values().map(|node| &node.server.disk.log);
        let new_index = logs.map(Log::last_index).max().unwrap().next();
        for _ in 0..600 {
            self.tick_all();
            if let Some(leader) = self.leader() {
                self.propose(leader);
            }
            self.deliver_all();
            if self.committed.contains_key(&new_index.0) {
                self.see(if self.has_fixes() {
                    "commit in a star, with the fixes"
                } else {
                    "commit in a star"
                });
                return;
            }
        }
        // A star may be stuck for two reasons. A pending membership change may have taken the hub's vote. Or
        // the hub may still follow a leader without a quorum: see "Pre-vote alone" in `lib.rs`.
        let has_lost_vote = !self.sure_voters().contains(&hub);
        let has_pre_vote = |node: &Node| node.server.config.settings.pre_vote;
        // Without pre-vote, a replica that misses the leader deposes it, but only if it knows that it is a voter.
        let has_challenger = self.nodes.iter().any(|(&id, node)| {
            let replica = node.server.replica.as_ref();
            let votes = replica.is_some_and(|it| it.membership().votes(id));
            votes && id != hub && Some(id) != self.leader()
        });
        let is_blocked = !self.settings.check_quorum
            && (self.nodes.values().any(has_pre_vote) || !has_challenger)
            && self.leader().is_some_and(|leader| leader != hub);
        assert!(
            has_lost_vote || is_blocked,
            "nothing was committed in the star around {hub}"
        );
    }

    /// Restarts the crashed replicas and runs the cluster without message loss. Checks that it elects a
    /// leader, commits its whole log, and brings all members up to date.
    fn heal(&mut self) {
        self.cuts.clear();
        for id in self.peers.clone() {
            if self.nodes[&id].server.replica.is_none() {
                self.restart(id);
            }
        }
        let hubs = self.sure_voters();
        if self.rng.below(2) == 0 && !hubs.is_empty() {
            let hub = hubs[self.rng.below(u32::try_from(hubs.len()).unwrap()) as usize];
            self.commit_in_a_star(hub);
            self.cuts.clear();
        }
        for round in 0..600 {
            self.tick_all();
            self.deliver_all();
            if round == 400 {
                let leader = self.leader().expect("a leader");
                self.propose(leader);
            }
        }
        let leader = self.leader().expect("a leader");
        let leader = self.nodes[&leader].server.replica.clone().unwrap();
        assert!(!leader.membership().is_joint(), "still joint");
        assert_eq!(leader.log().last_index(), leader.commit_index());
        for member in leader.membership().members() {
            let (node, best) = (&self.nodes[&member], &self.nodes[&leader.id()]);
            assert_eq!(node.machine, best.machine, "{member} has not caught up");
        }
    }

    fn describe(&self) -> String {
        let line = |(id, node): (&ReplicaId, &Node)| match &node.server.replica {
            None => format!("{id}: dead\n"),
            Some(it) => format!(
                "{id}: term {} vote {:?} last {} commit {} {:?} {:?}\n",
                it.term(),
                it.voted_for(),
                it.log().last(),
                it.commit_index(),
                it.membership(),
                it.role(),
            ),
        };
        self.nodes.iter().map(line).collect()
    }
}

#[test]
fn hostile_worlds_stay_safe_and_heal() {
    let seen = tally(seeds(0..1_000), |seed| {
        let mut world = World::new(seed);
        let outcome = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
            for _ in 0..3 {
                world.hostile(400);
                world.heal();
            }
        }));
        assert!(outcome.is_ok(), "seed {seed}:\n{}", world.describe());
        world.seen
    });
    println!("{seen:?}");
    if has_few_seeds() {
        return;
    }
    for what in [
        "leader",
        "truncation",
        "restore",
        "joint",
        "membership",
        "read",
        "crash",
        "compact",
        "handover",
        "commit in a star",
        "commit in a star, with the fixes",
        "fetched entries",
        "fetched snapshot",
    ] {
        assert!(seen.contains_key(what), "never seen: {what}");
    }
}
