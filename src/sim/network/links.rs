//! The links of the network. Each link is one direction between two endpoints, and has its own random number
//! generator.

use std::sync::Arc;

use litemap::LiteMap;
use raftarium_raft::ReplicaId;
use raftarium_raft::kv::ClientId;
use raftarium_raft::rng::Pcg32;

use super::STANDING_MAX;
use crate::scenario::action::MessageId;
use crate::scenario::{ClientLink, LinkQuality};
use crate::view::{Endpoint, LinkView};

#[derive(Clone, Debug)]
pub(crate) struct Links {
    seed: u64,
    replicas: u16,
    quality: LinkQuality,
    client_quality: LinkQuality,
    /// The links between replicas that override the default quality.
    own_qualities: LiteMap<LinkEnds, LinkQuality>,
    /// The links between clients and replicas that override the default quality, in both directions.
    own_client_qualities: Arc<[ClientLink]>,
    /// The links on which the next message gets an extra delay, each with that delay in microseconds.
    holds: LiteMap<LinkEnds, u64>,
    /// The links between replicas, as a matrix with one row per sender.
    between_replicas: Vec<Link>,
    /// For each clogged link between replicas, the messages that wait at its end, in order.
    clogs: LiteMap<LinkEnds, Vec<MessageId>>,
    /// For each client, its links to all replicas, followed by the links from all replicas.
    of_clients: Vec<Vec<Link>>,
}

/// Identifies the link from one replica to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LinkEnds {
    pub(crate) from: ReplicaId,
    pub(crate) to: ReplicaId,
}

impl LinkEnds {
    pub(crate) fn view(self) -> LinkView {
        let Self { from, to } = self;
        LinkView { from, to }
    }
}

/// The state of one link. It holds only plain numbers, because a large cluster has thousands of links, which
/// are cloned with every copy of the world.
#[derive(Clone, Debug)]
pub(crate) struct Link {
    /// The random number generator for the messages on this link only.
    pub(crate) rng: Pcg32,
    pub(crate) cut: bool,
    /// The latest planned arrival time of the messages sent so far, not counting lost messages, duplicates
    /// and messages with an extra delay. A message that may not overtake others arrives no earlier than this.
    pub(crate) last_arrival_us: u64,
}

impl Link {
    fn new(seed: u64, label: &str, from: u16, to: u16) -> Self {
        Self {
            rng: Pcg32::fork(seed, label, u64::from(from) << 16 | u64::from(to)),
            cut: false,
            last_arrival_us: 0,
        }
    }

    /// Resets the link's delivery order, so that new messages need not wait for those already in flight.
    /// Otherwise a link that has become fast would still be as slow as its slowest message in flight.
    fn reconnect(&mut self) {
        self.last_arrival_us = 0;
    }
}

impl Links {
    pub(crate) fn new(
        seed: u64,
        replicas: u16,
        quality: LinkQuality,
        client_quality: LinkQuality,
        client_links: &[ClientLink],
    ) -> Self {
        let between_replicas = (1..=replicas)
            .flat_map(|from| (1..=replicas).map(move |to| Link::new(seed, "link", from, to)))
            .collect();
        Self {
            seed,
            replicas,
            quality,
            client_quality,
            own_qualities: LiteMap::new(),
            own_client_qualities: client_links.into(),
            holds: LiteMap::new(),
            between_replicas,
            clogs: LiteMap::new(),
            of_clients: Vec::new(),
        }
    }

    /// Adds links between the next client and all replicas.
    pub(crate) fn add_client(&mut self, ClientId(client): ClientId) {
        let (seed, replicas) = (self.seed, 1..=self.replicas);
        let to = replicas.clone();
        let links = to
            .map(|replica| Link::new(seed, "request", client, replica))
            .chain(replicas.map(|replica| Link::new(seed, "answer", replica, client)));
        self.of_clients.push(links.collect());
    }

    /// Gives each link the random number generator that it would have in a new world with this seed.
    pub(crate) fn reseed(&mut self, seed: u64) {
        let mut fresh = Self::new(seed, self.replicas, self.quality, self.client_quality, &[]);
        for client in (1..).take(self.of_clients.len()) {
            fresh.add_client(ClientId(client));
        }
        for (link, fresh) in self.all_mut().zip(fresh.all_mut()) {
            link.rng = fresh.rng.clone();
        }
        self.seed = seed;
    }

    fn all_mut(&mut self) -> impl Iterator<Item = &mut Link> {
        let of_clients = self.of_clients.iter_mut().flatten();
        self.between_replicas.iter_mut().chain(of_clients)
    }

    pub(crate) fn is_cut(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.between_replicas[self.place(from, to)].cut
    }

    /// Cuts or heals a link. Messages already in flight are checked against the cut when they arrive.
    pub(crate) fn set_cut(&mut self, from: ReplicaId, to: ReplicaId, cut: bool) {
        let place = self.place(from, to);
        let link = &mut self.between_replicas[place];
        if link.cut != cut {
            link.cut = cut;
            link.reconnect();
        }
    }

    pub(crate) fn is_clogged(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.clogs.contains_key(&LinkEnds { from, to })
    }

    /// Returns the qualities of the links between clients and replicas: all overrides, then the default.
    pub(crate) fn client_qualities(&self) -> impl Iterator<Item = LinkQuality> {
        let own = self.own_client_qualities.iter().map(|link| link.quality);
        own.chain([self.client_quality])
    }

    /// Returns the quality of the links between replicas that do not have their own.
    pub(crate) fn quality(&self) -> LinkQuality {
        self.quality
    }

    /// Returns all links that are cut.
    pub(crate) fn cuts(&self) -> impl Iterator<Item = LinkEnds> {
        let ids = move || (1..=self.replicas).map(ReplicaId);
        ids()
            .flat_map(move |from| ids().map(move |to| LinkEnds { from, to }))
            .zip(&self.between_replicas)
            .filter_map(|(ends, link)| link.cut.then_some(ends))
    }

    /// Returns all links that are clogged.
    pub(crate) fn clogs(&self) -> impl Iterator<Item = LinkEnds> {
        self.clogs.keys().copied()
    }

    /// Delays the next message on a link by an extra `for_us` microseconds. Later messages do not wait for
    /// it.
    pub(crate) fn hold_next(&mut self, from: ReplicaId, to: ReplicaId, for_us: u64) {
        self.holds.insert(LinkEnds { from, to }, for_us);
    }

    /// Removes and returns the extra delay for the next message on a link, if one is set.
    pub(crate) fn take_hold(&mut self, from: Endpoint, to: Endpoint) -> Option<u64> {
        match (from, to) {
            (Endpoint::Replica(from), Endpoint::Replica(to)) => {
                self.holds.remove(&LinkEnds { from, to })
            }
            _ => None,
        }
    }

    /// Clogs a link: from now on, messages wait at its end instead of being delivered.
    pub(crate) fn clog(&mut self, from: ReplicaId, to: ReplicaId) {
        self.clogs.entry(LinkEnds { from, to }).or_default();
    }

    /// Unclogs a link, and returns the messages that were waiting at its end.
    pub(crate) fn unclog(&mut self, from: ReplicaId, to: ReplicaId) -> Vec<MessageId> {
        self.clogs
            .remove(&LinkEnds { from, to })
            .unwrap_or_default()
    }

    /// True if a link is clogged and its queue of waiting messages is full.
    pub(crate) fn is_clogged_full(&self, from: ReplicaId, to: ReplicaId) -> bool {
        let waiting = self.clogs.get(&LinkEnds { from, to });
        waiting.is_some_and(|waiting| waiting.len() >= STANDING_MAX)
    }

    /// Returns the messages that wait at the end of a link, or `None` if the link is not clogged.
    pub(crate) fn clog_mut(
        &mut self,
        from: ReplicaId,
        to: ReplicaId,
    ) -> Option<&mut Vec<MessageId>> {
        self.clogs.get_mut(&LinkEnds { from, to })
    }

    pub(crate) fn set_quality(&mut self, quality: LinkQuality) {
        self.quality = quality;
        self.between_replicas.iter_mut().for_each(Link::reconnect);
    }

    pub(crate) fn set_client_quality(&mut self, quality: LinkQuality) {
        self.client_quality = quality;
        let links = self.of_clients.iter_mut().flatten();
        links.for_each(Link::reconnect);
    }

    /// Overrides the quality of one link. `None` restores the network's default quality.
    pub(crate) fn set_own_quality(
        &mut self,
        from: ReplicaId,
        to: ReplicaId,
        quality: Option<LinkQuality>,
    ) {
        match quality {
            Some(quality) => self.own_qualities.insert(LinkEnds { from, to }, quality),
            None => self.own_qualities.remove(&LinkEnds { from, to }),
        };
        let place = self.place(from, to);
        self.between_replicas[place].reconnect();
    }

    pub(crate) fn quality_of(&self, from: Endpoint, to: Endpoint) -> LinkQuality {
        match (from, to) {
            (Endpoint::Replica(from), Endpoint::Replica(to)) => self
                .own_qualities
                .get(&LinkEnds { from, to })
                .copied()
                .unwrap_or(self.quality),
            (Endpoint::Client(client), Endpoint::Replica(replica))
            | (Endpoint::Replica(replica), Endpoint::Client(client)) => {
                let is_it = |link: &&ClientLink| (link.client, link.replica) == (client, replica);
                let own = self.own_client_qualities.iter().find(is_it);
                own.map_or(self.client_quality, |link| link.quality)
            }
            _ => self.client_quality,
        }
    }

    pub(crate) fn get_mut(&mut self, from: Endpoint, to: Endpoint) -> &mut Link {
        let of_client = |ClientId(client): ClientId| usize::from(client) - 1;
        let of_replica = |ReplicaId(replica): ReplicaId| usize::from(replica) - 1;
        match (from, to) {
            (Endpoint::Replica(from), Endpoint::Replica(to)) => {
                let place = self.place(from, to);
                &mut self.between_replicas[place]
            }
            (Endpoint::Client(client), Endpoint::Replica(replica)) => {
                &mut self.of_clients[of_client(client)][of_replica(replica)]
            }
            (Endpoint::Replica(replica), Endpoint::Client(client)) => {
                let answers = usize::from(self.replicas);
                &mut self.of_clients[of_client(client)][answers + of_replica(replica)]
            }
            (Endpoint::Client(_), Endpoint::Client(_)) => {
                unreachable!("clients do not talk to one another")
            }
        }
    }

    fn place(&self, ReplicaId(from): ReplicaId, ReplicaId(to): ReplicaId) -> usize {
        (usize::from(from) - 1) * usize::from(self.replicas) + usize::from(to) - 1
    }
}
