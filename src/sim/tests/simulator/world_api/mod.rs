//! Tests of the guarantees of `World::apply`: a refused action changes nothing, scheduled events happen on
//! time, and crashes, pauses and cuts have exactly their documented effects.

mod broken;
mod by_hand;
mod catching_up;
mod clients;
mod commands;
mod deaf;
mod disks;
mod door;
mod further_clients;
mod leases;
mod network;
mod notices;
mod paper;
mod reseeding;
mod stranded;
mod stuck;

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::{Answer, Operation};
use raftarium_sim::World;
use raftarium_sim::action::{Action, MessageId};
use raftarium_sim::notice::{LossCause, TraceEvent};
use raftarium_sim::scenario::{Latency, LinkQuality, Scenario};
use raftarium_sim::view::{MessageKind, MessageView, ReplicaView};

pub(crate) const R1: ReplicaId = ReplicaId(1);
pub(crate) const R2: ReplicaId = ReplicaId(2);
pub(crate) const R3: ReplicaId = ReplicaId(3);

/// Returns a scenario of three replicas whose messages and writes take exactly one millisecond.
pub(crate) fn scenario() -> Scenario {
    let quality = LinkQuality {
        latency: Latency::Fixed { us: 1_000 },
        ..LinkQuality::default()
    };
    Scenario {
        replicas: 3,
        network: quality,
        client_network: quality,
        ..Scenario::default()
    }
}

/// Returns a world in which R1 is leader of term 1 and all replicas know it.
pub(crate) fn led_by_r1() -> World {
    let mut world = World::new(scenario(), 1);
    time_out(&mut world, R1);
    world.run_until(60_000);
    assert_eq!(world.view().leader, Some(R1));
    world
}

pub(crate) fn time_out(world: &mut World, replica: ReplicaId) {
    let replica = replica.into();
    world.apply(Action::TimeOut { replica }).expect("it runs");
}

pub(crate) fn seen(world: &World, id: ReplicaId) -> ReplicaView {
    world.view().replicas[usize::from(id.0) - 1].clone()
}

pub(crate) fn put(key: &str, value: &str) -> Action {
    Action::request(
        None,
        Operation::Put {
            key: key.into(),
            value: value.into(),
        },
        None,
    )
}

/// Returns the in-flight messages of one kind, in the order in which they were sent.
pub(crate) fn in_flight(world: &World, kind: MessageKind) -> Vec<MessageView> {
    let messages = world.messages();
    messages.filter(|message| message.kind == kind).collect()
}

/// Runs until a message of this kind is in flight, and returns that message.
pub(crate) fn run_to(world: &mut World, kind: MessageKind) -> MessageView {
    loop {
        if let Some(&message) = in_flight(world, kind).first() {
            return message;
        }
        world.step().expect("nothing breaks").expect("it goes on");
    }
}

pub(crate) fn answers(world: &mut World) -> Vec<Answer> {
    let notices = world.take_notices().into_iter();
    notices
        .filter_map(|notice| match notice.what {
            TraceEvent::Answered { answer, .. } => Some(answer),
            _ => None,
        })
        .collect()
}

pub(crate) fn losses(world: &mut World) -> Vec<(MessageId, LossCause)> {
    let notices = world.take_notices().into_iter();
    notices
        .filter_map(|notice| match notice.what {
            TraceEvent::MessageLost { message, cause, .. } => Some((message, cause)),
            _ => None,
        })
        .collect()
}

pub(crate) fn get(key: &str) -> Operation {
    Operation::Get { key: key.into() }
}
