//! Explains what a client is waiting for.

use raftarium_raft::kv::{ClientId, Operation};
use raftarium_raft::{LogIndex, Position, ReplicaId};
use raftarium_sentence::sentence;

use super::{Explanation, entry, message, read, replica};
use crate::causality::Trail;
use crate::client::{Client, Request};
use crate::network::packet::Body;
use crate::server::{Server, Volatile};
use crate::text::as_sentence;
use crate::view::{CommandView, Endpoint, Status};
use crate::world::World;

pub(super) fn why(world: &World, id: ClientId) -> Option<Explanation> {
    let mut why = of_client(world, world.clients.get(id)?);
    why.trail.get_or_insert(Trail::Request(id));
    Some(why)
}

fn of_client(world: &World, client: &Client) -> Explanation {
    let id = client.id();
    if client.is_away() {
        return Explanation::new(sentence!(client_away, client = id.0))
            .by("thesis §6.3")
            .needs([sentence!(must_reconnect)]);
    }
    let Some(request) = client.current() else {
        let answer = if client.has_been_asked() {
            sentence!(client_done, client = id.0)
        } else {
            sentence!(client_idle, client = id.0)
        };
        return Explanation::new(answer);
    };
    let sequence = request.sequence;
    let Some(asked) = request.asked() else {
        let hint = match client.believed_leader() {
            Some(leader) => sentence!(client_believes, leader),
            None => sentence!(client_no_leader),
        };
        let waits = if world.scenario.by_hand {
            sentence!(client_waits_by_hand, client = id.0, sequence)
        } else {
            sentence!(client_waits, client = id.0, sequence)
        };
        return Explanation::new(waits)
            .then(hint)
            .by("§8")
            .needs([match world.leader() {
                Some(leader) => sentence!(must_ask, leader),
                None => as_sentence(replica::no_leader(world)),
            }]);
    };
    // Check whether the request or its reply is still in flight.
    let under_way = world.network.packets().find(|packet| match &packet.body {
        Body::Request { command, .. } => {
            packet.from == Endpoint::Client(id) && command.sequence == sequence
        }
        Body::Answer { sequence: it, .. }
        | Body::Busy { sequence: it }
        | Body::Redirect { sequence: it, .. } => {
            packet.to == Endpoint::Client(id) && *it == sequence
        }
        Body::Raft(_) => false,
    });
    if let Some(packet) = under_way {
        let what = match (&packet.body, packet.to) {
            (Body::Request { .. }, Endpoint::Replica(to)) => {
                sentence!(request_on_way, to)
            }
            (Body::Answer { .. }, _) => sentence!(answer_on_way),
            (Body::Busy { .. }, _) => sentence!(busy_on_way),
            _ => sentence!(redirect_on_way),
        };
        let answer = message::arrival(&what, packet);
        return Explanation::new(answer).from(Trail::Message(packet.id));
    }
    let server = world.server(asked);
    at_server(world, server, id, request)
}

/// Explains what is delaying a request at the server that it was sent to, when neither the request nor a
/// reply is in flight.
fn at_server(world: &World, server: &Server, client: ClientId, request: &Request) -> Explanation {
    let id = server.id();
    let sequence = request.sequence;
    let is_read = matches!(request.operation, Operation::Get { .. });
    let unless_once = |retry| {
        if request.is_sent_once {
            sentence!(never_retries)
        } else if world.scenario.by_hand {
            sentence!(retries_by_hand)
        } else {
            retry
        }
    };
    let Some(volatile) = server.volatile() else {
        return Explanation::new(sentence!(asked_crashed, client = client.0, id))
            .needs([unless_once(sentence!(retries))])
            .from(Trail::Role(id));
    };
    if server.status() == Status::Paused {
        return Explanation::new(sentence!(asked_paused, client = client.0, id))
            .needs([unless_once(sentence!(resume_or_retry, id))])
            .from(Trail::Role(id));
    }
    // Compare the sequence number, because the replica may still owe the answer to an earlier request that
    // the client has given up.
    let owed = volatile
        .owed
        .get(&client)
        .filter(|owed| owed.sequence == sequence);
    if let Some(Position { index, term }) = owed.map(|owed| owed.position)
        && server.log().term_at(index) == Some(term)
    {
        let taken = sentence!(request_accepted, id, index);
        return entry::why(world, server, index).after(taken);
    }
    if is_read && let Some(why) = read::waits(world, id, volatile, client) {
        return why;
    }
    if volatile.waits_here(client) {
        return waits(world, server, volatile);
    }
    let why = match done_as(world, id, client, sequence) {
        Some(index) => {
            // A leader answers when it applies an entry that it has added in its current term.
            let replica = &volatile.replica;
            let has_answered = replica.leadership().is_some()
                && server.log().term_at(index) == Some(replica.term())
                && index <= volatile.last_applied;
            entry::why(world, server, index).after(if has_answered {
                sentence!(sent_answer_lost, client = client.0, sequence, id, index)
            } else {
                sentence!(sent_no_answer, client = client.0, sequence, id, index)
            })
        }
        None if server.disk().is_writing() => {
            Explanation::new(sentence!(sent_disk, client = client.0, sequence, id))
        }
        None => Explanation::new(sentence!(sent_lost, client = client.0, sequence, id)),
    };
    why.by("§8").needs([unless_once(
        sentence!(retries).then(sentence!(session_protects)),
    )])
}

/// Explains why a replica is holding a request instead of serving or redirecting it.
fn waits(world: &World, server: &Server, volatile: &Volatile) -> Explanation {
    let id = server.id();
    let replica = &volatile.replica;
    if replica.leadership().is_some_and(|it| it.transfer.is_some()) {
        let leads = replica::why(world, server);
        return Explanation {
            answer: sentence!(waits_handover, id),
            ..leads
        }
        .by("thesis §3.10");
    }
    let (answer, needs) = match replica.leader() {
        Some(leader) if leader == id => (sentence!(waits_room, id), sentence!(must_commit, id)),
        Some(leader) => (
            sentence!(waits_silence, id, leader),
            sentence!(must_hear_from, id),
        ),
        None => (sentence!(waits_leader, id), sentence!(must_hear_of, id)),
    };
    Explanation::new(answer)
        .by("§8")
        .needs([needs])
        .from(Trail::Role(id))
}

/// Returns the index of the first entry that holds a client's request, among the last `SEARCHED_MAX` entries
/// of the replica's log.
fn done_as(world: &World, id: ReplicaId, client: ClientId, sequence: u64) -> Option<LogIndex> {
    const SEARCHED_MAX: usize = 200;
    let detail = world.replica_detail(id, SEARCHED_MAX).ok()?;
    let asks = |it: &CommandView| it.client == client && it.sequence == sequence;
    let entry = detail
        .entries
        .iter()
        .find(|it| it.command.as_ref().is_some_and(asks));
    entry.map(|it| it.index)
}
