//! Converts the world's state into the plain data of [`view`](crate::view).

use raftarium_raft::kv::{OpenSession, Store};
use raftarium_raft::{
    Entries, Leader, Log, LogIndex, Membership, ProgressState, Replica, ReplicaId, Role,
};

use super::World;
use super::refused::Refused;
use crate::client::Client;
use crate::network::links::LinkEnds;
use crate::network::packet::{self, Fate, Packet};
use crate::scenario::RuleName;
use crate::scenario::action::MessageId;
use crate::server::{Server, role_kind};
use crate::view::{
    BodyView, ClientBodyView, ClientView, CommandView, Counters, DiskView, EntryView,
    FollowerState, FollowerView, LogView, MemberKind, MembershipView, MessageDetail, MessageView,
    PairView, ReceivingView, ReplicaDetail, ReplicaView, RequestView, RoleKind, RuleView,
    SessionView, StoryMessage, StoryMoment, TimerTicks, TimerView, UserRequestView, View, short,
};

/// The maximum number of entries from the end of a log that a view includes.
const LOG_VIEW_MAX: u64 = 48;

impl World {
    /// Returns a view of the world's current state, without the messages.
    pub fn view(&self) -> View {
        View {
            now_us: self.now_us,
            events: self.events,
            by_hand: self.scenario.by_hand,
            offers: self.scenario.offers(),
            leader: self.leader(),
            replicas: (self.servers.iter())
                .map(|server| replica_view(self, server))
                .collect(),
            clients: client_views(self),
            cuts: self.network.links.cuts().map(LinkEnds::view).collect(),
            clogs: self.network.links.clogs().map(LinkEnds::view).collect(),
            workload: self.clients.workload(),
            protocol: self.protocol,
            timing: self.timers,
            snapshots: self.snapshots,
            network: self.network.links.quality(),
            disk: self.disk,
            counters: self.counters(),
            violation: self.violation().cloned(),
            broken: self.broken().to_vec(),
            flaws: self.flaws().broken().collect(),
            mended_flaws: self.flaws().mended().collect(),
            rules: (self.rules().shown())
                .filter(|rule| matches!(rule.name, RuleName::Variant(_)) || rule.replica.is_some())
                .map(RuleView::from)
                .collect(),
        }
    }

    /// Returns the messages in flight, ordered by ID.
    pub fn messages(&self) -> impl Iterator<Item = MessageView> {
        let is_old = self.is_old(self.now_us);
        (self.network.packets()).map(move |packet| message_view(packet, is_old(packet)))
    }

    /// Returns the details of one message, or `None` if it is not in flight.
    pub fn message_detail(&self, id: MessageId) -> Option<MessageDetail> {
        Some(message_detail(self, self.network.get(id)?))
    }

    /// Returns the details of one replica, with at most `entries` entries from the end of its log, and at
    /// most that many open sessions.
    ///
    /// # Errors
    /// Returns [`Refused::NoSuchReplica`] if the replica does not exist.
    pub fn replica_detail(&self, id: ReplicaId, entries: usize) -> Result<ReplicaDetail, Refused> {
        let server = known(self, id)?;
        let log = server.log();
        let tail = log.entries_from(first_of_last(log, entries as u64));
        let volatile = server.volatile();
        let replica = volatile.map(|volatile| &volatile.replica);
        Ok(ReplicaDetail {
            view: replica_view(self, server),
            entries: tail.map(EntryView::of).collect(),
            followers: replica.map_or_else(Vec::new, follower_views),
            timer_ticks: replica.map(|replica| {
                let (elapsed, timeout) = replica.timer();
                TimerTicks { elapsed, timeout }
            }),
            decisions: volatile.map_or_else(Vec::new, |volatile| {
                volatile.decisions.iter().cloned().collect()
            }),
            pending_requests: count(volatile.map_or(0, |volatile| volatile.owed.len())),
            disk: disk_view(server),
            sessions: volatile.map_or_else(Vec::new, |volatile| {
                let open = volatile.store.open_sessions().take(entries);
                open.map(session_view).collect()
            }),
            sessions_open: volatile.map_or(0, |volatile| volatile.store.sessions()),
        })
    }

    /// Returns the first `limit` key-value pairs of a replica's store, ordered by key. A crashed replica has
    /// none.
    ///
    /// # Errors
    /// Returns [`Refused::NoSuchReplica`] if the replica does not exist.
    pub fn store(&self, id: ReplicaId, limit: usize) -> Result<Vec<PairView>, Refused> {
        let volatile = known(self, id)?.volatile();
        let stores = volatile.iter().map(|volatile| &volatile.store);
        let pairs = stores.flat_map(Store::pairs).take(limit);
        Ok(pairs
            .map(|(key, value)| PairView {
                key: key.to_owned(),
                value: value.to_owned(),
            })
            .collect())
    }

    /// Returns the statistics collected since the start of the run.
    pub fn counters(&self) -> Counters {
        let sent = self.network.sent();
        let observers = &self.observers;
        Counters {
            replica_messages: sent.replica_messages,
            client_messages: sent.client_messages,
            committed_entries: observers.checkers.last_applied().0,
            ..observers.counters
        }
    }

    /// Returns the moment at which each step of the scenario's narration was reached, for the steps reached so
    /// far.
    pub fn story(&self) -> Vec<StoryMoment> {
        self.observers.narration.moments(self.events, self.now_us)
    }

    /// Returns the messages whose arrival has triggered a step of the narration in this microsecond, and then the
    /// messages in flight whose arrival would trigger the next step.
    pub fn story_messages(&self) -> Vec<StoryMessage> {
        let narration = &self.observers.narration;
        let next = self.story().len();
        let view = |step: usize, packet: &Packet| StoryMessage {
            step: count(step),
            has_arrived: step < next,
            message: message_detail(self, packet),
        };
        let arrived = narration.arrived_at(self.now_us);
        let mut messages: Vec<_> = arrived.map(|(step, packet)| view(step, packet)).collect();
        let awaited = narration.awaited_by(next, self.network.packets());
        messages.extend(awaited.into_iter().map(|packet| view(next, packet)));
        messages
    }

    /// Returns the entries that any replica has applied, in order. This includes compacted entries, as far
    /// back as the checkers remember them. From the older part of the log, only the configuration entries are
    /// included.
    pub fn applied(&self) -> impl Iterator<Item = EntryView> {
        self.observers.checkers.applied().map(EntryView::of)
    }
}

/// Returns a very short summary of a message's payload.
fn carried(body: &packet::Body) -> String {
    if let packet::Body::Request { command, .. } = body {
        return short::operation(&command.operation);
    }
    let mut entries = body.entries().into_iter().flatten();
    match (entries.next(), entries.count()) {
        (None, _) => String::new(),
        (Some(only), 0) => short::short(only),
        (Some(_), more) => format!("{} entries", more + 1),
    }
}

fn disk_view(server: &Server) -> DiskView {
    let disk = server.disk();
    DiskView {
        term: disk.durable.term,
        voted_for: disk.durable.voted_for,
        last_index: disk.durable.log.last_index(),
        waiting: count(disk.steps()),
        write_us_max: disk.latency_us_max(),
        lost_write: disk.lost_write && server.volatile().is_none(),
    }
}

fn session_view(open: OpenSession<'_>) -> SessionView {
    SessionView {
        client: open.client,
        number: open.number,
        sequence: open.sequence,
        answer: open.answer.clone(),
        used_us: open.used_us,
    }
}

pub(super) fn known(world: &World, id: ReplicaId) -> Result<&Server, Refused> {
    let place = usize::from(id.0).checked_sub(1);
    place
        .and_then(|place| world.servers.get(place))
        .ok_or(Refused::NoSuchReplica(id))
}

/// Returns views of the clients. Omits a client if the workload does not use it, it is idle and connected, and its
/// latest request is not the user's. Client 1, the user's client, is always included.
fn client_views(world: &World) -> Vec<ClientView> {
    let last_working = world.clients.last_working();
    let requests = &world.observers.user_requests;
    (world.clients.iter())
        .filter(|it| it.id() <= last_working || !it.is_free() || requests.contains_key(&it.id()))
        .map(|client| client_view(client, requests.get(&client.id())))
        .collect()
}

fn replica_view(world: &World, server: &Server) -> ReplicaView {
    let volatile = server.volatile();
    let replica = volatile.map(|volatile| &volatile.replica);
    let durable = replica.map_or(&server.disk().durable, Replica::durable);
    let leader = match replica.map(Replica::role) {
        Some(Role::Leader(leader)) => Some(leader),
        _ => None,
    };
    let membership = replica.map(|it| (it.membership_index(), &**it.membership()));
    ReplicaView {
        id: server.id(),
        status: server.status(),
        role: replica.map_or(RoleKind::Follower, role_kind),
        term: durable.term,
        voted_for: durable.voted_for,
        leader: replica.and_then(Replica::leader),
        votes: match replica.map(Replica::role) {
            Some(Role::PreCandidate(it) | Role::Candidate(it)) => {
                it.votes.iter().copied().collect()
            }
            _ => Vec::new(),
        },
        standing: membership.map_or(MemberKind::Outsider, |(_, it)| standing(server.id(), it)),
        membership: match membership {
            Some((index, membership)) => MembershipView {
                wish: leader
                    .and_then(|leader| leader.change.as_ref())
                    .map(|wish| wish.voters.iter().copied().collect()),
                ..MembershipView::of(index, membership)
            },
            None => MembershipView::default(),
        },
        snapshot_index: durable
            .snapshot
            .as_ref()
            .map_or(LogIndex(0), |snapshot| snapshot.last.index),
        receiving: replica
            .and_then(Replica::snapshot_received)
            .map(|(received, total)| ReceivingView { received, total }),
        lease_until_us: replica.and_then(|replica| lease_until_us(server, replica)),
        handing_over_to: leader.and_then(|leader| Some(leader.transfer?.to)),
        waiting_reads: count(volatile.map_or(0, |it| it.reads.len() + it.ready.len())),
        waiting_requests: count(volatile.map_or(0, |it| it.waiting.len())),
        timer: timer_view(server),
        clock_rate_ppm: server.clock().rate_ppm(),
        next_tick_us: server.clock().next_us,
        stalled_until_us: Some(server.clock().stalled_until_us)
            .filter(|until_us| *until_us > world.now_us),
        log: log_view(&durable.log),
        durable_index: server.disk().durable_index(),
        commit_index: replica.map_or(LogIndex(0), Replica::commit_index),
        last_applied: volatile.map_or(LogIndex(0), |volatile| volatile.last_applied),
        writing: server.disk().is_writing(),
        corrupt: server.disk().corrupt,
        forgetful: world.forgetful().contains(&server.id()),
        keys: count(volatile.map_or(0, |volatile| volatile.store.len())),
    }
}

/// Returns the start and end of a running replica's election timer, or of a leader's heartbeat timer, in
/// microseconds. The timer counts ticks, so its start is accurate only to within a tick.
fn timer_view(server: &Server) -> Option<TimerView> {
    let next_us = server.clock().next_us?;
    let (elapsed, timeout) = server.running()?.replica.timer();
    let period_us = server.clock().period_us();
    let rest = u64::from(timeout.saturating_sub(elapsed).max(1) - 1);
    Some(TimerView {
        set_us: next_us.saturating_sub((u64::from(elapsed) + 1) * period_us),
        due_us: next_us + rest * period_us,
    })
}

fn log_view(log: &Log) -> LogView {
    let last_index = log.last_index();
    let first_index = first_of_last(log, LOG_VIEW_MAX);
    let is_replaced = first_index > last_index && last_index > LogIndex(0);
    LogView {
        first_index,
        terms: log
            .entries_from(first_index)
            .map(|entry| entry.term)
            .collect(),
        last_index,
        snapshot_term: is_replaced.then(|| log.last().term),
    }
}

/// Returns the index at which the last `count` entries of a log begin, or the log's first index if it has
/// fewer.
fn first_of_last(log: &Log, count: u64) -> LogIndex {
    let wanted = LogIndex(log.last_index().0.saturating_sub(count)).next();
    wanted.max(log.first_index())
}

fn follower_views(replica: &Replica) -> Vec<FollowerView> {
    let Role::Leader(leader) = replica.role() else {
        return Vec::new();
    };
    let Leader { followers, .. } = leader;
    followers
        .iter()
        .map(|(id, progress)| FollowerView {
            id,
            next_index: progress.next_index,
            match_index: progress.match_index,
            silent: progress.silent,
            log_kept_after: (progress.catch_up.filter(|it| it.kept))
                .map(|_| progress.needs_after()),
            state: match &progress.state {
                ProgressState::Probe { awaiting } => FollowerState::Probe {
                    awaiting: *awaiting,
                },
                ProgressState::Replicate { window } => FollowerState::Replicate {
                    messages: count(window.len()),
                    bytes: progress.bytes_in_flight() as u64,
                },
                ProgressState::Snapshot {
                    snapshot, offset, ..
                } => FollowerState::Snapshot {
                    sent: *offset,
                    total: snapshot.data.len() as u64,
                },
            },
        })
        .collect()
}

/// Returns a replica's kind of membership in a configuration.
fn standing(id: ReplicaId, membership: &Membership) -> MemberKind {
    if membership.voters.contains(&id) {
        MemberKind::Voter
    } else if membership.outgoing.contains(&id) {
        MemberKind::Outgoing
    } else if membership.learners.contains(&id) {
        MemberKind::Learner
    } else {
        MemberKind::Outsider
    }
}

/// Returns the time at which a leader's lease ends unless it is renewed, computed from the remaining ticks.
fn lease_until_us(server: &Server, replica: &Replica) -> Option<u64> {
    let next_us = server.clock().next_us?;
    let left = u64::from(replica.lease_ticks_left()?);
    Some(next_us + (left - 1) * server.clock().period_us())
}

fn client_view(client: &Client, latest: Option<&UserRequestView>) -> ClientView {
    ClientView {
        id: client.id(),
        believed_leader: client.believed_leader(),
        current: client.current().map(|request| RequestView {
            sequence: request.sequence,
            operation: request.operation.clone(),
            since_us: request.since_us,
            attempts: request.attempts,
            asked: request.asked(),
        }),
        queued: count(client.queued()),
        has_queued_put: client.has_queued_put(),
        away: client.is_away(),
        latest: latest.cloned(),
    }
}

fn message_detail(world: &World, packet: &Packet) -> MessageDetail {
    MessageDetail {
        view: message_view(packet, world.is_old(world.now_us)(packet)),
        body: body_view(&packet.body),
        entries: (packet.body.entries().into_iter().flatten())
            .map(EntryView::of)
            .collect(),
        chunk_bytes: packet.body.chunk().len() as u64,
        short: carried(&packet.body),
    }
}

fn message_view(packet: &Packet, old: bool) -> MessageView {
    MessageView {
        id: packet.id,
        from: packet.from,
        to: packet.to,
        kind: packet.body.kind(),
        term: packet.body.term(),
        entries: count(packet.body.entries().map_or(0, Entries::len)),
        sent_us: packet.sent_us,
        arrive_us: packet.arrive_us,
        lost_us: match packet.fate {
            Fate::Arrives => None,
            Fate::Lost { at_us, .. } => Some(at_us),
        },
        held_us: packet.held_us(),
        duplicate: packet.duplicate,
        old,
    }
}

fn body_view(body: &packet::Body) -> BodyView {
    BodyView::Client(match body {
        packet::Body::Raft(message) => {
            // The payload is reported separately: entries with their decoded commands, and only the size of a
            // snapshot chunk.
            return BodyView::Raft(message.body.without_load());
        }
        packet::Body::Request { command, .. } => ClientBodyView::Request {
            command: CommandView::of(command),
        },
        packet::Body::Busy { sequence } => ClientBodyView::Busy {
            sequence: *sequence,
        },
        packet::Body::Answer {
            sequence, answer, ..
        } => ClientBodyView::Answer {
            sequence: *sequence,
            answer: answer.clone(),
        },
        packet::Body::Redirect { sequence, leader } => ClientBodyView::Redirect {
            sequence: *sequence,
            leader: *leader,
        },
    })
}

/// Converts a count that never reaches 2^32 to `u32`.
fn count(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}
