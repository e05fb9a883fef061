//! Faults that depend on the state of the world: the current leader, the messages in flight, the intact
//! disks. The other faults are in [`kinds`](super::kinds).

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::{ClientId, Operation};
use raftarium_sim::World;
use raftarium_sim::action::{Action, MessageId, Target};
use raftarium_sim::scenario::{ReadMode, Scenario, Workload};
use raftarium_sim::view::Endpoint;

use super::super::liveness::{has_majority, quorums};
use super::{Move, Nemesis};

impl Nemesis {
    pub(super) fn draw_message_action(&mut self, world: &World) -> Action {
        let ids: Vec<MessageId> = world.messages().map(|message| message.id).collect();
        // Sometimes pick a message that does not exist.
        let place = self.draw_place(ids.len() + 1);
        let message = ids.get(place).copied().unwrap_or(MessageId(0));
        match self.rng.below(5) {
            0 => Action::Drop { message },
            1 => Action::Duplicate { message },
            2 => Action::Hold { message },
            3 => Action::Release { message },
            _ => Action::Deliver { message },
        }
    }

    /// Draws a fault that delivers a very old message. Usually it duplicates a message between replicas and
    /// holds the original. Otherwise it releases the oldest message that has been held for more than a
    /// second.
    pub(super) fn draw_old_message(&mut self, world: &World) -> Vec<Move> {
        let between_replicas =
            |from, to| matches!((from, to), (Endpoint::Replica(_), Endpoint::Replica(_)));
        let messages = || {
            world
                .messages()
                .filter(|it| between_replicas(it.from, it.to))
        };
        if self.rng.below(4) == 0 {
            let oldest = messages()
                .filter(|it| {
                    it.held_us
                        .is_some_and(|since_us| since_us + 1_000_000 < world.now_us())
                })
                .min_by_key(|it| it.held_us);
            let release = oldest.map(|it| Move::Do(Action::Release { message: it.id }));
            return release.into_iter().collect();
        }
        let moving: Vec<MessageId> = messages()
            .filter(|it| it.held_us.is_none() && it.lost_us.is_none())
            .map(|it| it.id)
            .collect();
        if moving.is_empty() {
            return Vec::new();
        }
        let message = moving[self.draw_place(moving.len())];
        vec![
            Move::Do(Action::Duplicate { message }),
            Move::Do(Action::Hold { message }),
        ]
    }

    /// Draws one of two disk faults. The first crashes a replica and corrupts its disk, provided that the
    /// other replicas can continue without it. The second removes a replica from the cluster, and adds it
    /// again as a voter with an empty disk.
    pub(super) fn draw_disk_fault(&mut self, world: &World) -> Vec<Move> {
        let view = world.view();
        let id = self.draw_replica(world.scenario().total());
        let replica = Target::Replica(id);
        if self.rng.below(3) == 0 {
            let mut rotten = view.replicas.iter().filter(|it| it.corrupt);
            let sound = view.replicas.iter().filter(|it| !it.corrupt && it.id != id);
            let sound = sound.map(|it| it.id).collect();
            // Corrupt the disk only if no other disk is corrupt and every configuration keeps a majority. If
            // all replicas are down, the configurations are unknown.
            let groups = quorums(&view);
            let spared = groups.iter().all(|it| has_majority(it, &sound));
            if groups.is_empty() || !spared || rotten.next().is_some() {
                return Vec::new();
            }
            return vec![
                Move::Do(Action::crash(id)),
                Move::Do(Action::Corrupt { replica }),
            ];
        }
        let leading = view.replicas.iter().find(|it| Some(it.id) == view.leader);
        let Some(members) = leading.map(|it| it.membership.clone()) else {
            return Vec::new();
        };
        let without = |ids: &[ReplicaId]| ids.iter().copied().filter(|&it| it != id).collect();
        let remove = Action::ChangeMembership {
            voters: without(&members.voters),
            learners: without(&members.learners),
        };
        let back = Action::ChangeMembership {
            voters: members.voters.iter().copied().chain([id]).collect(),
            learners: without(&members.learners),
        };
        let wait = Move::Wait {
            us: self.rng.between(100_000, 600_000),
        };
        vec![
            Move::Do(remove),
            wait.clone(),
            Move::Do(Action::crash(id)),
            Move::Do(Action::Format { replica }),
            Move::Do(Action::Restart { replica }),
            Move::Do(back),
            wait,
        ]
    }

    /// Draws an attack on lease reads: it slows the leader's clock, speeds up the other clocks, isolates the
    /// leader, and then writes and reads a key. The old leader still trusts its lease after the others have
    /// elected a successor.
    pub(super) fn draw_outrun(&mut self, world: &World) -> Vec<Move> {
        let scenario = world.scenario();
        let Some(leader) = world.view().leader else {
            return Vec::new();
        };
        let key = format!("k{}", self.rng.below(scenario.workload.keys) + 1);
        let request = |client, operation| request(ClientId(client), operation, None);
        let workload = |operations_per_second| workload(scenario, operations_per_second);
        let replica = leader.into();
        let us = self.rng.between(50_000, 400_000);
        let value = format!("w{}", self.rng.below(3));
        // Stop the workload, so that the clients keep believing in the old leader.
        let mut moves = vec![workload(0), Move::Wait { us }];
        for replica in scenario.all_replicas() {
            let rate_ppm = if replica == leader { 20_000 } else { 4_000_000 };
            moves.push(Move::Do(Action::SetClock { replica, rate_ppm }));
        }
        moves.extend([
            Move::Do(Action::Isolate { replica }),
            request(
                1,
                Operation::Put {
                    key: key.clone(),
                    value,
                },
            ),
            Move::Wait {
                us: scenario.clients.request_timeout_us + us,
            },
        ]);
        for client in 2..=scenario.workload.clients + 1 {
            moves.push(request(client, Operation::Get { key: key.clone() }));
        }
        moves.push(Move::Wait { us });
        moves.push(workload(scenario.workload.operations_per_second));
        moves
    }

    pub(super) fn draw_client_action(&mut self, world: &World) -> Action {
        let clients = world.scenario().workload.clients + 1;
        let client = ClientId(self.draw_small(1..=clients));
        match self.rng.below(4) {
            0 => Action::Leave { client },
            1 | 2 => Action::Return { client },
            _ => Action::Mislead {
                client,
                replica: self.draw_target(world.scenario().total()),
            },
        }
    }

    pub(super) fn draw_request(&mut self, world: &World) -> Action {
        let clients = world.scenario().workload.clients + 1;
        let keys = world.scenario().workload.keys;
        let key = format!("k{}", self.rng.below(keys) + 1);
        let value = format!("w{}", self.rng.below(3));
        let expected = self.flip().then(|| format!("w{}", self.rng.below(3)));
        let operation = match self.rng.below(6) {
            0 => Operation::Get { key },
            1 => Operation::Delete { key },
            2 => Operation::Put { key, value },
            _ => Operation::CompareAndSet {
                key,
                expected,
                value,
            },
        };
        let reads = match self.rng.below(4) {
            0 => Some(ReadMode::ReadIndex {
                followers: self.flip(),
            }),
            1 => Some(ReadMode::Log {}),
            _ => None,
        };
        let client = ClientId(self.draw_small(1..=clients));
        let reads = reads.filter(|_| matches!(operation, Operation::Get { .. }));
        Action::request(Some(client), operation, reads)
    }
}

/// Returns a move that sets the scenario's workload with this request rate.
pub(super) fn workload(scenario: &Scenario, operations_per_second: u32) -> Move {
    let workload = Workload {
        operations_per_second,
        ..scenario.workload
    };
    Move::Do(Action::SetWorkload { workload })
}

/// Returns a move that makes a client send a request.
pub(super) fn request(client: ClientId, operation: Operation, reads: Option<ReadMode>) -> Move {
    Move::Do(Action::request(Some(client), operation, reads))
}
