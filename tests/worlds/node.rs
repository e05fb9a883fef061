//! Clusters of `kv::Node` under a hostile network, with slow disks, crashes and changes of members. Their clients retry each
//! request until it is answered. Their histories must be linearizable, and their stores must end up equal.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_history::{History, Value, Verdict, answered, asked};
use raftarium_raft::kv::node::{
    DiskWrite, NodeConfig, NodeError, Outcome, Outgoing, RequestId, describe,
};
use raftarium_raft::kv::{ClientId, Command, Node, Operation};
use raftarium_raft::rng::Pcg32;
use raftarium_raft::{Body, Durable, ReplicaId, Role, Term};

use crate::seeds::{has_few_seeds, seeds};

/// The number of nodes. Three of them are the initial voters.
const NODES: u16 = 5;
const CLIENTS: u16 = 4;

struct Machine {
    config: NodeConfig,
    node: Node,
    disk: Vec<u8>,
    /// The write in progress, and the state that it stores.
    writing: Option<(DiskWrite, Durable)>,
    /// The state that the disk holds.
    stored: Durable,
    /// The client and the sequence number of each open request, or `None` for a change of members.
    requests: BTreeMap<RequestId, Option<(ClientId, u64)>>,
}

struct Run {
    rng: Pcg32,
    machines: Vec<Machine>,
    network: Vec<(usize, Outgoing)>,
    /// Each node's side of the partition, as one bit.
    sides: u32,
    has_faults: bool,
    commands: BTreeMap<ClientId, Command>,
    last_sequence: u64,
    history: History,
    leaders: BTreeMap<Term, ReplicaId>,
    counts: BTreeMap<&'static str, u32>,
}

#[test]
fn histories_are_linearizable_under_all_faults() {
    let mut counts = BTreeMap::new();
    for seed in seeds(0..300) {
        println!("seed {seed}");
        let run = Run::new(seed, counts, |config| {
            // Without the quorum check, a deposed leader stays in office and is asked for reads.
            config.settings.check_quorum = seed.is_multiple_of(2);
            config.settings.pre_vote = seed.is_multiple_of(2);
        });
        counts = run.complete();
    }
    println!("{counts:?}");
    if has_few_seeds() {
        return;
    }
    for event in [
        "answer",
        "unknown",
        "redirect",
        "change of members",
        "snapshot sent",
        "fetch",
        "torn append",
        "crash between write and send",
    ] {
        assert!(counts.get(event) >= Some(&10), "{event}: {counts:?}");
    }
}

#[test]
fn without_the_extensions_an_outdated_candidate_fetches_nothing_and_gets_no_vote() {
    let mut counts = BTreeMap::new();
    for seed in seeds(0..30) {
        println!("seed {seed}");
        let run = Run::new(seed, counts, |config| {
            config.settings.pre_vote = false;
            config.settings.check_quorum = false;
            config.candidates_catch_up = false;
        });
        counts = run.complete();
        assert_eq!(counts.get("fetch"), None);
    }
    if !has_few_seeds() {
        assert!(counts["outdated candidate"] >= 10, "{counts:?}");
    }
}

impl Run {
    fn new(
        seed: u64,
        counts: BTreeMap<&'static str, u32>,
        configure: impl Fn(&mut NodeConfig),
    ) -> Self {
        let mut rng = Pcg32::new(seed, 0);
        let machine = |id| {
            let mut config = NodeConfig::new("random", ReplicaId(id), (0..3).map(ReplicaId));
            config.snapshot_entries = Some(1 + rng.below(30));
            config.settings.chunk_bytes = 50;
            configure(&mut config);
            Machine {
                node: Node::start(&config, seed, &[]).unwrap(),
                config,
                disk: Vec::new(),
                writing: None,
                stored: Durable::default(),
                requests: BTreeMap::new(),
            }
        };
        Self {
            machines: (0..NODES).map(machine).collect(),
            rng,
            network: Vec::new(),
            sides: 0,
            has_faults: true,
            commands: BTreeMap::new(),
            last_sequence: 0,
            history: History::new(Value::Null),
            leaders: BTreeMap::new(),
            counts,
        }
    }

    /// Runs with faults and then without, checks the history, and returns the counts of events.
    fn complete(mut self) -> BTreeMap<&'static str, u32> {
        (0..1_500).for_each(|_| self.round());
        self.heal();
        assert_eq!(self.history.check(10_000_000), Verdict::Linearizable);
        self.counts
    }

    /// Ends the faults, and checks that every request is answered and that the voters agree.
    fn heal(&mut self) {
        (self.has_faults, self.sides) = (false, 0);
        (0..500).for_each(|_| self.round());
        assert!(self.commands.is_empty(), "{:?}", self.commands);
        let node = |id: &ReplicaId| &self.machines[usize::from(id.0)].node;
        let leader = node(self.leaders.values().last().unwrap());
        for voter in &leader.replica().membership().voters {
            assert_eq!(node(voter).store(), leader.store());
        }
    }

    fn round(&mut self) {
        if self.fault(100) {
            self.sides = self.rng.below(2) * self.rng.below(1 << NODES);
        }
        for client in (0..CLIENTS).map(ClientId) {
            self.ask(client);
        }
        for (from, message) in std::mem::take(&mut self.network) {
            let to = usize::from(message.to.0);
            if self.fault(4) {
                self.network.push((from, message));
            } else if (self.sides >> from) & 1 == (self.sides >> to) & 1 && !self.fault(20) {
                self.deliver(from, to, &message.bytes);
                if self.fault(10) {
                    self.network.push((from, message));
                }
            }
        }
        for place in 0..self.machines.len() {
            self.machines[place].node.tick();
            if self.fault(150) {
                self.change_members(place);
            }
            self.write(place);
        }
    }

    /// Delivers a message, and checks that it wins no vote for a log that is less up to date (§5.4.1).
    fn deliver(&mut self, from: usize, to: usize, bytes: &[u8]) {
        let vote_of = |node: &Node| (node.replica().term(), node.replica().voted_for());
        let before = vote_of(&self.machines[to].node);
        self.machines[to].node.receive(bytes).unwrap();
        let message = describe(bytes).unwrap();
        let Body::RequestVote { last_log, .. } = message.body else {
            return;
        };
        let voter = &self.machines[to].node;
        let sender = self.machines[from].node.replica();
        // A late request may come from a node that has given up, and whose log has changed since.
        let is_running =
            sender.term() == message.term && matches!(sender.role(), Role::Candidate(_));
        let theirs = if is_running {
            sender.log().last()
        } else {
            last_log
        };
        let own = voter.replica().log().last();
        if (theirs.term, theirs.index) < (own.term, own.index) {
            let vote = vote_of(voter);
            assert!(
                vote == before || vote.1 != Some(message.from),
                "{message:?}"
            );
            self.count("outdated candidate");
        }
    }

    /// Begins a request, or sends a client's open request to any node once more.
    fn ask(&mut self, client: ClientId) {
        if !self.commands.contains_key(&client) && self.fault(3) {
            self.last_sequence += 1;
            let key = self.rng.below(3).to_string();
            let value = self.last_sequence.to_string();
            let operation = match self.rng.below(6) {
                0 => Operation::Put { key, value },
                1 => Operation::Delete { key },
                2 | 3 => Operation::Get { key },
                _ => {
                    let place = self.any_node();
                    let expected = self.machines[place].node.store().get(&key);
                    Operation::CompareAndSet {
                        expected: expected.map(str::to_owned),
                        key,
                        value,
                    }
                }
            };
            let (key, call) = asked(&operation);
            self.history.invoke(client.0.into(), key, call).unwrap();
            let command = Command {
                client,
                session: 1,
                sequence: self.last_sequence,
                operation,
            };
            self.commands.insert(client, command);
        }
        let place = self.any_node();
        if let Some(command) = self.commands.get(&client) {
            let machine = &mut self.machines[place];
            let request = machine.node.request(command).unwrap();
            let owner = (client, command.sequence);
            machine.requests.insert(request, Some(owner));
        }
    }

    fn change_members(&mut self, place: usize) {
        let ids = (0..4).map(|_| u16::try_from(self.any_node()).unwrap());
        let voters: BTreeSet<_> = ids.map(ReplicaId).collect();
        let machine = &mut self.machines[place];
        match machine.node.change_members(voters) {
            Ok(request) => drop(machine.requests.insert(request, None)),
            Err(error) => assert_eq!(error, NodeError::ChangeTooEarly),
        }
    }

    /// Lets a node's disk make progress, or crashes the node.
    fn write(&mut self, place: usize) {
        let (crashes, is_slow) = (self.fault(250), self.fault(3));
        let machine = &mut self.machines[place];
        let replica = machine.node.replica();
        if replica.leadership().is_some() && replica.durable().term == machine.stored.term {
            let first = self.leaders.entry(replica.term()).or_insert(replica.id());
            assert_eq!(*first, replica.id());
        }
        if machine.writing.is_none() {
            let write = machine.node.take_write();
            machine.writing = write.map(|write| (write, machine.node.replica().durable().clone()));
        }
        if crashes {
            self.crash(place);
        } else if !is_slow && machine.finish_write() {
            self.release(place);
        }
    }

    fn crash(&mut self, place: usize) {
        let machine = &mut self.machines[place];
        let mut event = "crash";
        if self.rng.below(2) == 0 && machine.finish_write() {
            event = "crash between write and send";
        } else if let Some((write, _)) = machine.writing.take()
            && !write.replaces
            && !write.bytes.is_empty()
        {
            let length = self.rng.next_u32() as usize % write.bytes.len();
            machine.disk.extend(&write.bytes[..length]);
            event = "torn append";
        }
        let seed = self.rng.next_u32().into();
        machine.node = Node::start(&machine.config, seed, &machine.disk).unwrap();
        machine.requests.clear();

        let (found, stored) = (machine.node.replica().durable(), &machine.stored);
        assert_eq!(
            (found.term, found.voted_for),
            (stored.term, stored.voted_for)
        );
        assert_eq!(found.snapshot, stored.snapshot);
        assert_eq!(found.log.last(), stored.log.last());
        let first = found.log.first_index();
        assert!(
            found
                .log
                .entries_from(first)
                .eq(stored.log.entries_from(first))
        );
        self.count(event);
    }

    fn release(&mut self, place: usize) {
        let output = self.machines[place].node.confirm_write().unwrap();
        for message in output.messages {
            match describe(&message.bytes).unwrap().body {
                Body::InstallSnapshot { offset: 0, .. } => self.count("snapshot sent"),
                Body::FetchLog { .. } => self.count("fetch"),
                _ => {}
            }
            self.network.push((place, message));
        }
        for reply in output.replies {
            let owner = self.machines[place].requests.remove(&reply.request);
            match (reply.outcome, owner.expect("a request gets one reply")) {
                (Outcome::Answered(answer), Some((client, sequence))) => {
                    let open = self.commands.get(&client);
                    if open.is_some_and(|command| command.sequence == sequence) {
                        self.commands.remove(&client);
                        self.history
                            .end(client.0.into(), answered(&answer))
                            .unwrap();
                        self.count("answer");
                    }
                }
                (Outcome::MembersChanged, None) => self.count("change of members"),
                (Outcome::Redirect { .. }, _) => self.count("redirect"),
                (Outcome::Unknown, _) => self.count("unknown"),
                other => panic!("{other:?}"),
            }
        }
    }

    /// True once in `times` on average, until the faults end.
    fn fault(&mut self, times: u32) -> bool {
        self.has_faults && self.rng.below(times) == 0
    }

    fn any_node(&mut self) -> usize {
        self.rng.below(NODES.into()) as usize
    }

    fn count(&mut self, event: &'static str) {
        *self.counts.entry(event).or_default() += 1;
    }
}

impl Machine {
    /// Makes the write in progress durable. Returns false if there is none.
    fn finish_write(&mut self) -> bool {
        let Some((write, state)) = self.writing.take() else {
            return false;
        };
        if write.replaces {
            self.disk.clear();
        }
        self.disk.extend(write.bytes);
        self.stored = state;
        true
    }
}
