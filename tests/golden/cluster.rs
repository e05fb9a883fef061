//! A cluster of bare replicas with disks, and a network that delivers messages only when the script says so.
//! All writes are durable at once.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::fmt::Write as _;

use raftarium_raft::rng::Pcg32;
use raftarium_raft::{
    Config, Durable, Effects, Entry, Input, LogIndex, Membership, Message, NUMBER_MAX, Replica,
    ReplicaId, Settings,
};

use crate::render;
use crate::server::Server;

/// The output of a command.
pub(crate) type Printed = Result<String, Box<dyn Error>>;

#[derive(Default)]
pub(crate) struct Cluster {
    nodes: BTreeMap<ReplicaId, Node>,
    /// The messages in flight, by their numbers.
    flight: BTreeMap<u64, Message>,
    sent: u64,
    cuts: BTreeSet<(ReplicaId, ReplicaId)>,
    /// The first entry committed at each index. No replica may commit a different entry there.
    history: BTreeMap<LogIndex, Entry>,
    /// True if messages are printed with their heartbeat rounds.
    rounds: bool,
}

pub(crate) struct Node {
    pub(crate) server: Server,
    committed: LogIndex,
}

impl Node {
    /// Starts the replica with what the disk holds.
    fn start(&mut self) {
        let server = &mut self.server;
        server.start(Pcg32::new(u64::from(server.config.id.0), server.starts));
        // The state machine starts from the snapshot.
        let snapshot = server.disk.snapshot.as_ref();
        self.committed = snapshot.map_or(LogIndex(0), |snapshot| snapshot.last.index);
    }
}

impl Cluster {
    /// Replicas 1 to `replicas`, and `spares` more outside the cluster, all with these
    /// `settings`.
    pub(crate) fn new(replicas: u16, spares: u16, settings: &Settings, rounds: bool) -> Self {
        let peers: Vec<ReplicaId> = (1..=replicas + spares).map(ReplicaId).collect();
        let membership = Membership::of_voters((1..=replicas).map(ReplicaId));
        let nodes = peers.iter().map(|&id| {
            let mut node = Node {
                server: Server::new(Config {
                    id,
                    peers: peers.clone(),
                    membership: membership.clone(),
                    settings: settings.clone(),
                }),
                committed: LogIndex(0),
            };
            node.start();
            (id, node)
        });
        Self {
            nodes: nodes.collect(),
            rounds,
            ..Self::default()
        }
    }

    pub(crate) fn nodes(&self) -> impl Iterator<Item = (ReplicaId, &Node)> {
        self.nodes.iter().map(|(&id, node)| (id, node))
    }

    pub(crate) fn flight(&self) -> impl Iterator<Item = (u64, &Message)> {
        self.flight
            .iter()
            .map(|(&number, message)| (number, message))
    }

    /// Replaces a replica's disk, and restarts the replica.
    pub(crate) fn set_disk(&mut self, id: ReplicaId, disk: Durable) -> Result<(), String> {
        let node = self.node(id)?;
        node.server.disk = disk;
        node.start();
        Ok(())
    }

    /// The settings of a replica, at this moment.
    pub(crate) fn settings(&mut self, id: ReplicaId) -> Result<Settings, String> {
        Ok(self.node(id)?.server.config.settings.clone())
    }

    /// Changes a replica's settings, both now and after restarts.
    pub(crate) fn configure(&mut self, id: ReplicaId, settings: Settings) -> Result<(), String> {
        self.node(id)?.server.config.settings = settings.clone();
        let effects = self.running(id)?.step(Input::Configure(settings));
        assert_eq!(effects, Effects::default(), "settings alone do nothing");
        Ok(())
    }

    /// Formats a message as text.
    pub(crate) fn said(&self, message: &Message) -> String {
        render::message(message, self.rounds)
    }

    pub(crate) fn crash(&mut self, id: ReplicaId) -> Result<(), String> {
        self.running(id)?;
        self.node(id)?.server.replica = None;
        Ok(())
    }

    pub(crate) fn restart(&mut self, id: ReplicaId) -> Result<(), String> {
        self.node(id)?.start();
        Ok(())
    }

    pub(crate) fn cut(&mut self, from: ReplicaId, to: ReplicaId) {
        self.cuts.insert((from, to));
    }

    pub(crate) fn heal(&mut self) {
        self.cuts.clear();
    }

    /// Drops a message.
    pub(crate) fn lose(&mut self, number: u64) -> Printed {
        let message = self.take(number)?;
        Ok(format!("lost m{number} {}\n", self.said(&message)))
    }

    /// Puts a second copy of a message in flight.
    pub(crate) fn duplicate(&mut self, number: u64) -> Printed {
        let message = self.take(number)?;
        let said = self.said(&message);
        self.flight.insert(number, message.clone());
        self.sent += 1;
        self.flight.insert(self.sent, message);
        Ok(format!("m{} is a copy of m{number} {said}\n", self.sent))
    }

    /// Delivers a message.
    pub(crate) fn deliver(&mut self, number: u64) -> Printed {
        let message = self.take(number)?;
        let header = format!("m{number} {}", self.said(&message));
        let to = message.to;
        if self.node(to)?.server.replica.is_none() {
            return Ok(format!("{header}\n  lost     {to} is down\n"));
        }
        self.step(to, &header, Input::Receive(message))
    }

    /// Ticks a replica `ticks` times. Ticks without an effect are not printed.
    pub(crate) fn tick(&mut self, id: ReplicaId, ticks: u32) -> Printed {
        let mut out = String::new();
        for tick in 1..=ticks {
            let told = self.step(id, &format!("{id} tick {tick}"), Input::Tick)?;
            if told.lines().count() > 1 {
                out += &told;
            }
        }
        Ok(out)
    }

    /// Steps a replica with an input, and prints the effects below `header`.
    pub(crate) fn step(&mut self, id: ReplicaId, header: &str, input: Input) -> Printed {
        let before = self.running(id)?.clone();
        let effects = self.node(id)?.server.step(input).ok_or("it is down")?;
        let after = self.running(id)?.clone();
        if effects.refused.is_some() {
            assert_eq!(before, after, "a refused message changed something");
        }
        if let Some(snapshot) = &effects.restore {
            let node = self.node(id)?;
            assert!(snapshot.last.index > node.committed, "back in time");
            node.committed = snapshot.last.index;
        }
        for entry in &after.log().entries(&effects.committed) {
            let node = self.node(id)?;
            assert_eq!(entry.index, node.committed.next(), "a gap in the commits");
            node.committed = entry.index;
            let first = self.history.entry(entry.index).or_insert(entry.clone());
            assert_eq!(first, entry, "two entries are committed at one index");
        }

        let mut out = format!("{header}\n");
        render::changes(&mut out, &before, &after, &effects)?;
        for message in effects.messages {
            assert!(message.term.0 <= NUMBER_MAX, "a term beyond the last one");
            self.send(message, &mut out)?;
        }
        Ok(out)
    }

    fn send(&mut self, message: Message, out: &mut String) -> Result<(), Box<dyn Error>> {
        self.sent += 1;
        let number = self.sent;
        let said = self.said(&message);
        if self.cuts.contains(&(message.from, message.to)) {
            writeln!(out, "  send     m{number} {said}: lost, the link is cut")?;
        } else {
            writeln!(out, "  send     m{number} {said}")?;
            self.flight.insert(number, message);
        }
        Ok(())
    }

    fn take(&mut self, number: u64) -> Result<Message, String> {
        self.flight
            .remove(&number)
            .ok_or_else(|| format!("m{number} is not on its way"))
    }

    fn node(&mut self, id: ReplicaId) -> Result<&mut Node, String> {
        self.nodes
            .get_mut(&id)
            .ok_or_else(|| format!("there is no {id}"))
    }

    fn running(&mut self, id: ReplicaId) -> Result<&mut Replica, String> {
        let replica = self.node(id)?.server.replica.as_mut();
        replica.ok_or_else(|| format!("{id} is down"))
    }
}
