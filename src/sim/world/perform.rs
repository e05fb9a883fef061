//! Executes external actions, which come from the user of the page, a scenario's timed actions or an
//! adversary. They have already been validated when they reach this module.

use raftarium_raft::ReplicaId;
use raftarium_raft::rng::Pcg32;

use super::{World, wipe};
use crate::client::ClientInput;
use crate::network::links::LinkEnds;
use crate::scenario::action::{Action, Target};
use crate::scenario::concern::Concern;
use crate::server::ServerInput;
use crate::view::Endpoint;
use crate::view::trace::LossCause;

impl World {
    /// Dispatches a [resolved](super::resolve) action to the part of the world that it affects.
    pub(super) fn dispatch(&mut self, action: &Action) {
        match action.concern() {
            Concern::Time => match *action {
                Action::Wake { client } => self.step_clients(ClientInput::Wake(client)),
                _ => self.act_on_servers(action),
            },
            Concern::Servers => self.act_on_servers(action),
            Concern::Leader => {
                if let Some(leader) = self.leader() {
                    self.step_server(leader, ServerInput::Act(action));
                }
            }
            Concern::Message => self.act_on_message(action),
            Concern::Links => self.act_on_links(action),
            Concern::Clients => self.act_on_clients(action),
            Concern::Checkers => {
                if let Action::SetStoppedBy { stopped_by } = action {
                    self.observers.checkers.stop_by(stopped_by.as_deref());
                }
            }
            Concern::Everyone => {
                self.act_on_servers(action);
                // A setting for a single replica affects neither the defaults nor the clients.
                if action.targets().is_empty() {
                    self.keep_setting(action);
                    self.step_clients(ClientInput::Act(action));
                }
            }
        }
    }

    fn act_on_servers(&mut self, action: &Action) {
        match (action, action.targets().first()) {
            (Action::Format { replica }, _) => self.wipe(replica.id()),
            (_, Some(replica)) => self.step_server(replica.id(), ServerInput::Act(action)),
            (_, None) => {
                if let Action::SetDisk { disk, .. } = *action {
                    self.disk = disk;
                }
                for id in self.scenario.all_replicas() {
                    self.step_server(id, ServerInput::Act(action));
                }
            }
        }
    }

    fn act_on_clients(&mut self, action: &Action) {
        self.step_clients(ClientInput::Act(action));
        if let Action::Request {
            client: Some(client),
            new_client: true,
            ..
        } = *action
            && !self.scenario.by_hand
        {
            // Puts that travelled would reach the log in a random order.
            let packets = self.network.packets();
            let sent = packets.filter(|it| it.from == Endpoint::Client(client) && !it.duplicate);
            if let Some(message) = sent.map(|it| it.id).max() {
                self.hand_over(message);
            }
        }
    }

    /// Gives a crashed replica an empty disk, with a term above all others. Drops its messages that are still
    /// in flight, because they came from a machine that no longer exists.
    pub(super) fn wipe(&mut self, id: ReplicaId) {
        let term = wipe::first_term(self);
        self.step_server(id, ServerInput::Wipe(term));
        for message in wipe::said_by(self, id) {
            self.lose(message, LossCause::Replaced);
        }
    }

    fn keep_setting(&mut self, action: &Action) {
        match *action {
            Action::SetProtocol { protocol, .. } => self.protocol = protocol,
            Action::SetTiming { timing, .. } => self.timers = timing,
            Action::SetSnapshots { snapshots } => self.snapshots = snapshots,
            Action::BreakRule { flaw } => self.observers.flaws = self.flaws().with(flaw),
            Action::MendRule { flaw } => self.observers.flaws = self.flaws().without(flaw),
            // Leave `self.seed` unchanged, because a recording needs the world's original seed.
            Action::Reseed { seed } => {
                self.faults = Pcg32::fork(seed, "faults", 0);
                self.network.links.reseed(seed);
            }
            _ => unreachable!("this action is no setting"),
        }
    }

    fn act_on_message(&mut self, action: &Action) {
        match *action {
            Action::Deliver { message } => self.deliver(message),
            Action::DeliverAll {} => self.deliver_round(),
            Action::Drop { message } => self.lose(message, LossCause::Hand),
            Action::DropAll {} => {
                let messages: Vec<_> = self.network.packets().map(|packet| packet.id).collect();
                for message in messages {
                    self.lose(message, LossCause::Hand);
                }
            }
            Action::Duplicate { message } => self.duplicate(message),
            Action::Hold { message } => {
                self.with_network(|network, moment| network.hold(message, moment));
            }
            Action::Release { message } => {
                self.with_network(|network, moment| network.release(message, moment));
            }
            _ => unreachable!("this action concerns no message"),
        }
    }

    fn act_on_links(&mut self, action: &Action) {
        let all = self.scenario.all_replicas();
        let links = &mut self.network.links;
        let cut = matches!(action, Action::Cut { .. } | Action::Isolate { .. });
        match *action {
            Action::Cut { from, to, both } | Action::Heal { from, to, both } => {
                ways(from, to, both).for_each(|link| links.set_cut(link.from, link.to, cut));
            }
            Action::Isolate { replica } | Action::Rejoin { replica } => {
                for other in all.filter(|&other| other != replica.id()) {
                    links.set_cut(replica.id(), other, cut);
                    links.set_cut(other, replica.id(), cut);
                }
            }
            Action::Clog { from, to, both } => {
                ways(from, to, both).for_each(|link| links.clog(link.from, link.to));
            }
            Action::Unclog { from, to, both } => {
                ways(from, to, both).for_each(|link| self.unclog(link));
            }
            Action::Partition { ref groups } => self.partition(groups),
            Action::HealAll {} => {
                for link in links.clogs().collect::<Vec<_>>() {
                    self.unclog(link);
                }
                self.partition(&[]);
            }
            Action::HoldNext { from, to, for_us } => links.hold_next(from.id(), to.id(), for_us),
            Action::SetNetwork { quality } => links.set_quality(quality),
            Action::SetLink { from, to, quality } => links.set_own_quality(from, to, quality),
            Action::SetClientNetwork { quality } => links.set_client_quality(quality),
            _ => unreachable!("this action concerns no link"),
        }
    }

    fn unclog(&mut self, LinkEnds { from, to }: LinkEnds) {
        self.with_network(|network, moment| network.unclog(from, to, moment));
    }

    /// Cuts all links between different groups and heals all others. The replicas that are not listed form
    /// one more group.
    fn partition(&mut self, groups: &[Vec<Target>]) {
        let group_of = |id: ReplicaId| {
            groups
                .iter()
                .position(|group| group.contains(&Target::Replica(id)))
        };
        let ids = self.scenario.all_replicas();
        let of: Vec<_> = ids.map(|id| (id, group_of(id))).collect();
        for &(from, from_group) in &of {
            for &(to, to_group) in &of {
                let cut = from_group != to_group;
                self.network.links.set_cut(from, to, cut);
            }
        }
    }
}

/// Returns the link from `from` to `to` and, if `both` is true, also the reverse link.
fn ways(from: Target, to: Target, both: bool) -> impl Iterator<Item = LinkEnds> {
    let (from, to) = (from.id(), to.id());
    let reverse = LinkEnds { from: to, to: from };
    std::iter::once(LinkEnds { from, to }).chain(both.then_some(reverse))
}
