//! Nodes with perfect disks, on a network that has only the faults that a test asks for.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::node::{DiskWrite, NodeConfig, Outcome, Outgoing, Reply};
use raftarium_raft::kv::{ClientId, Command, Node, Operation};

pub(crate) struct Cluster {
    pub(crate) nodes: Vec<Node>,
    /// The records of each node.
    pub(crate) disks: Vec<Vec<Vec<u8>>>,
    pub(crate) replies: Vec<Reply>,
    /// The node whose messages are lost, in both directions.
    pub(crate) isolated: Option<usize>,
    /// The links, as sender and receiver, whose messages are lost.
    cuts: BTreeSet<(usize, usize)>,
    pub(crate) latency_ticks: u32,
    /// The further latency of the messages from some nodes.
    pub(crate) delay_ticks: BTreeMap<usize, u32>,
    /// The size of all messages to each node, including those that were lost.
    pub(crate) bytes_to: BTreeMap<usize, usize>,
    pub(crate) longest_message: usize,
    ticks: u32,
    /// The messages in flight, each with the tick of its arrival.
    network: VecDeque<(u32, Outgoing)>,
}

pub(crate) fn id(node: usize) -> ReplicaId {
    ReplicaId(node.try_into().unwrap())
}

pub(crate) fn config(id: u16) -> NodeConfig {
    NodeConfig::new("test", ReplicaId(id), (0..3).map(ReplicaId))
}

pub(crate) fn command(sequence: u64, operation: Operation) -> Command {
    Command {
        client: ClientId(1),
        session: 1,
        sequence,
        operation,
    }
}

pub(crate) fn put(sequence: u64, key: &str, value: &str) -> Command {
    let (key, value) = (key.into(), value.into());
    command(sequence, Operation::Put { key, value })
}

impl Cluster {
    /// Returns a cluster of three nodes that has elected a leader, and the leader.
    pub(crate) fn start(configure: impl Fn(&mut NodeConfig)) -> (Self, usize) {
        Self::of_size(3, 1, configure)
    }

    pub(crate) fn of_size(
        size: usize,
        seed: u64,
        configure: impl Fn(&mut NodeConfig),
    ) -> (Self, usize) {
        let start = |node| {
            let mut config = NodeConfig::new("test", id(node), (0..size).map(id));
            configure(&mut config);
            Node::start(&config, seed, &[]).unwrap()
        };
        let mut cluster = Self {
            nodes: (0..size).map(start).collect(),
            disks: vec![Vec::new(); size],
            replies: Vec::new(),
            isolated: None,
            cuts: BTreeSet::new(),
            latency_ticks: 0,
            delay_ticks: BTreeMap::new(),
            bytes_to: BTreeMap::new(),
            longest_message: 0,
            ticks: 0,
            network: VecDeque::new(),
        };
        cluster.run(100);
        let leader = cluster.leader();
        (cluster, leader)
    }

    /// Returns the leader that the connected nodes follow.
    pub(crate) fn leader(&self) -> usize {
        let connected = usize::from(self.isolated == Some(0));
        self.nodes[connected].leader().unwrap().0.into()
    }

    /// Restarts a node that has the default configuration, in a cluster to which no node was added.
    pub(crate) fn restart(&mut self, node: usize) {
        let config = NodeConfig::new("test", id(node), (0..self.nodes.len()).map(id));
        self.nodes[node] = Node::start(&config, 1, &self.disks[node].concat()).unwrap();
    }

    /// Cuts every link for which `is_linked` is false, and repairs the others. Messages in flight are lost.
    pub(crate) fn link(&mut self, is_linked: impl Fn(usize, usize) -> bool) {
        let size = self.nodes.len();
        let links = (0..size).flat_map(|from| (0..size).map(move |to| (from, to)));
        self.cuts = links.filter(|&(from, to)| !is_linked(from, to)).collect();
        self.network.clear();
    }

    /// Separates the nodes of `side` from all others.
    pub(crate) fn split(&mut self, side: &[usize]) {
        self.link(|from, to| side.contains(&from) == side.contains(&to));
    }

    /// Runs until the moment at which a node other than `old` leads, and returns that node.
    pub(crate) fn await_successor(&mut self, old: usize) -> usize {
        let successor = (0..1_000).find_map(|_| {
            self.run(1);
            (0..self.nodes.len())
                .find(|&node| node != old && self.nodes[node].leader() == Some(id(node)))
        });
        successor.expect("a leader is elected")
    }

    pub(crate) fn run(&mut self, ticks: u32) {
        for _ in 0..ticks {
            self.nodes.iter_mut().for_each(Node::tick);
            self.ticks += 1;
            self.deliver();
            self.settle();
        }
    }

    /// Sends a request, and returns its outcome.
    pub(crate) fn request(&mut self, node: usize, command: &Command) -> Outcome {
        let request = self.nodes[node].request(command).unwrap();
        self.settle();
        let reply = self.replies.pop().unwrap();
        assert_eq!(reply.request, request);
        reply.outcome
    }

    /// Completes one write of a node, and returns the messages that waited for the write, without delivering
    /// them. Returns `None` if the node has nothing to write, send or reply.
    pub(crate) fn flush(&mut self, node: usize) -> Option<Vec<Outgoing>> {
        let DiskWrite {
            bytes, replaces, ..
        } = self.nodes[node].take_write()?;
        if replaces {
            self.disks[node].clear();
        }
        if !bytes.is_empty() {
            self.disks[node].push(bytes);
        }
        let output = self.nodes[node].confirm_write().unwrap();
        self.replies.extend(output.replies);
        Some(output.messages)
    }

    pub(crate) fn settle(&mut self) {
        while let Some((from, messages)) =
            (0..self.nodes.len()).find_map(|node| Some((node, self.flush(node)?)))
        {
            for message in messages {
                let to = message.to.0.into();
                self.longest_message = self.longest_message.max(message.bytes.len());
                *self.bytes_to.entry(to).or_default() += message.bytes.len();
                let is_isolated = self.isolated == Some(from) || self.isolated == Some(to);
                if to < self.nodes.len() && !is_isolated && !self.cuts.contains(&(from, to)) {
                    let delay = self.delay_ticks.get(&from).unwrap_or(&0);
                    let due = self.ticks + self.latency_ticks + delay;
                    let place = self.network.partition_point(|(other, _)| *other <= due);
                    self.network.insert(place, (due, message));
                }
            }
            self.deliver();
        }
    }

    fn deliver(&mut self) {
        while let Some((_, message)) = self.network.pop_front_if(|(due, _)| *due <= self.ticks) {
            self.nodes[usize::from(message.to.0)]
                .receive(&message.bytes)
                .unwrap();
        }
    }
}
