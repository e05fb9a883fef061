//! Three nodes with a perfect network and perfect disks.

use std::collections::VecDeque;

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
    pub(crate) latency_ticks: u32,
    pub(crate) longest_message: usize,
    ticks: u32,
    /// The messages in flight, each with the tick of its arrival.
    network: VecDeque<(u32, Outgoing)>,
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
    /// Returns a cluster that has elected a leader, and the leader.
    pub(crate) fn start(configure: impl Fn(&mut NodeConfig)) -> (Self, usize) {
        let start = |id| {
            let mut config = config(id);
            configure(&mut config);
            Node::start(&config, 1, &[]).unwrap()
        };
        let mut cluster = Self {
            nodes: (0..3).map(start).collect(),
            disks: vec![Vec::new(); 3],
            replies: Vec::new(),
            isolated: None,
            latency_ticks: 0,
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
                if to < self.nodes.len() && self.isolated != Some(from) && self.isolated != Some(to)
                {
                    self.network
                        .push_back((self.ticks + self.latency_ticks, message));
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
