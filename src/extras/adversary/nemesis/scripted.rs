//! Scripted attacks. The failures known from papers and from production take several steps in the right
//! order, which independent random choices seldom produce.

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::{ClientId, Operation};
use raftarium_sim::World;
use raftarium_sim::action::{Action, Target};
use raftarium_sim::scenario::{DiskSettings, Latency, LinkQuality, ReadMode, Timers};

use super::super::draw::{FASTEST_PPM, SLOWEST_PPM, Trust};
use super::kinds::FaultKind;
use super::targeted::{request, workload};
use super::{Awaited, Move, Nemesis};

/// Returns a move that waits until the next leader is elected, but for at most a second.
fn await_election() -> Move {
    Move::Await {
        what: Awaited::Election,
        us_max: 1_000_000,
    }
}

/// Returns a move that waits until another entry is committed, but for at most 300 ms.
fn await_commit() -> Move {
    Move::Await {
        what: Awaited::Commit,
        us_max: 300_000,
    }
}

/// Returns a move that makes the client believe that `replica` is the leader.
fn believe(client: ClientId, replica: Target) -> Move {
    Move::Do(Action::Mislead { client, replica })
}

/// The replicas that a script attacks.
struct Roles {
    leader: ReplicaId,
    /// The other voters, in random order.
    others: Vec<ReplicaId>,
}

impl Nemesis {
    /// Draws an attack in which leaders follow one another in quick succession.
    pub(super) fn draw_short_reigns(&mut self, world: &World) -> Vec<Move> {
        let plot = match self.rng.below(3) {
            0 => self.draw_comeback(world),
            1 => self.draw_hasty_changes(world),
            _ => None,
        };
        plot.unwrap_or_else(|| self.draw_successions(world))
    }

    /// Draws the paper's Figure 8. A leader appends an entry that no other replica receives. A second leader
    /// does the same. The first leader returns and replicates its old entry, but is cut off before it
    /// replicates any entry of its new term. Then the second leader returns.
    fn draw_comeback(&mut self, world: &World) -> Option<Vec<Move>> {
        let Roles {
            leader: first,
            mut others,
        } = self.draw_leader_and_others(world)?;
        let majority = others.len().div_ceil(2) + 1;
        if majority > others.len() {
            return None;
        }
        let isolate = |replica: Target| Move::Do(Action::Isolate { replica });
        // Keep only as many other replicas as the first leader needs for a majority. The second leader is
        // meant to be among those left out.
        others.truncate(majority - 1);
        let with_first = others.iter().copied().chain([first]);
        let put = self.draw_put(world);
        Some(vec![
            isolate(first.into()),
            believe(ClientId(1), first.into()),
            request(ClientId(1), put, None),
            Move::Wait { us: 50_000 },
            await_election(),
            isolate(Target::Leader),
            Move::Do(Action::Partition {
                groups: vec![with_first.map(Target::from).collect()],
            }),
            await_election(),
            await_commit(),
            Move::Do(Action::HealAll {}),
            isolate(first.into()),
            await_election(),
        ])
    }

    /// Draws an attack that reproduces the bug in single-server membership changes that was found in 2015. A
    /// leader removes a voter, and no other replica learns of it. A second leader removes the first before
    /// committing any entry. Each leader now has half of the original voters, which is a majority of its own
    /// configuration.
    fn draw_hasty_changes(&mut self, world: &World) -> Option<Vec<Move>> {
        let Roles {
            leader: first,
            mut others,
        } = self.draw_leader_and_others(world)?;
        let mut moves = Vec::new();
        let without = |voters: &[ReplicaId], gone| {
            let voters = voters.iter().copied().filter(|&id| id != gone).collect();
            Move::Do(Action::ChangeMembership {
                voters,
                learners: Vec::new(),
            })
        };
        let mut voters = others.clone();
        voters.push(first);
        voters.sort_unstable();
        if voters.len() % 2 == 1 {
            let gone = others.pop()?;
            moves.push(without(&voters, gone));
            moves.push(Move::Wait { us: 300_000 });
            voters.retain(|&id| id != gone);
        }
        if voters.len() < 4 {
            return None;
        }
        let (theirs, mut its) = {
            let (theirs, its) = others.split_at(voters.len() / 2);
            (theirs.to_vec(), its.to_vec())
        };
        its.push(first);
        let gone = theirs[self.draw_place(theirs.len())];
        let group = |ids: Vec<ReplicaId>| ids.into_iter().map(Target::from).collect();
        moves.extend([
            Move::Do(Action::Isolate {
                replica: first.into(),
            }),
            without(&voters, gone),
            await_election(),
            without(&voters, first),
            Move::Do(Action::Partition {
                groups: vec![group(theirs), group(its)],
            }),
            await_commit(),
            await_election(),
        ]);
        Some(moves)
    }

    /// Draws an attack on several leaders in turn. Soon after each election, the leader is isolated or
    /// crashes, or the cluster is partitioned. After each such fault, links are healed or a crashed replica
    /// restarts. Each leader may also be asked to add or remove one voter.
    fn draw_successions(&mut self, world: &World) -> Vec<Move> {
        let replicas = world.scenario().total();
        let changes = self.has(FaultKind::Members) && self.flip();
        let mut moves = Vec::new();
        for _ in 0..self.rng.between(3, 8) {
            moves.push(await_election());
            moves.push(self.draw_moment());
            if changes {
                moves.push(Move::Do(self.draw_small_change(world)));
                moves.push(self.draw_moment());
            }
            let replica = Target::Leader;
            moves.push(Move::Do(match self.rng.below(3) {
                0 => Action::Isolate { replica },
                1 => Action::Partition {
                    groups: self.draw_groups(replicas),
                },
                _ => Action::Crash {
                    replica,
                    write: self.draw_write(),
                },
            }));
            let replica = self.draw_replica(replicas).into();
            moves.push(Move::Do(match self.rng.below(4) {
                0 => Action::HealAll {},
                1 => Action::Rejoin { replica },
                _ => Action::Restart {
                    replica: Target::Crashed,
                },
            }));
        }
        moves
    }

    /// Draws an attack that tries to cause a stale read. In one form the leader is isolated from all other
    /// replicas, its successor writes a key, and a client reads that key from the old leader. In the other, a
    /// client reads a recently written key from a successor that has only just been elected.
    pub(super) fn draw_old_reader(&mut self, world: &World) -> Vec<Move> {
        let Some(old) = world.view().leader else {
            return Vec::new();
        };
        if self.trust == Trust::Kept && self.flip() {
            return self.draw_old_lease(world, old);
        }
        let clients = world.scenario().workload.clients;
        let put = self.draw_put(world);
        let key = put.key().to_owned();
        let (writer, reader) = (ClientId(1), ClientId(self.draw_small(2..=clients + 1)));
        let read = |reads| request(reader, Operation::Get { key: key.clone() }, reads);
        let write = request(writer, put, None);
        let reads = match self.rng.below(3) {
            0 => None,
            _ => Some(ReadMode::ReadIndex { followers: false }),
        };
        let mut moves = Vec::new();
        if self.rng.below(3) == 0 {
            // Read a fresh write from a new leader that may not know of it yet.
            moves.push(write);
            moves.push(self.draw_moment());
            moves.push(Move::Do(self.draw_end_of(old)));
            moves.push(await_election());
            moves.push(believe(reader, Target::Leader));
            moves.push(read(reads));
            return moves;
        }
        if self.flip() {
            moves.push(Move::Do(Action::TransferLeadership { to: None }));
            moves.push(self.draw_moment());
        }
        moves.push(Move::Do(Action::Isolate {
            replica: old.into(),
        }));
        moves.push(await_election());
        moves.push(believe(writer, Target::Leader));
        moves.push(write);
        moves.push(self.draw_moment());
        for _ in 0..4 {
            moves.push(believe(reader, old.into()));
            moves.push(read(reads));
            moves.push(self.draw_moment());
        }
        moves
    }

    /// Draws a lease read from an old leader that does not hear of its successor. The successor is elected as
    /// early as possible, either because the old leader's clock is slow or through a leadership transfer.
    /// Network and disks are fast and the workload is off meanwhile, or the lease would expire first.
    fn draw_old_lease(&mut self, world: &World, old: ReplicaId) -> Vec<Move> {
        let scenario = world.scenario();
        let workload = |operations_per_second| workload(scenario, operations_per_second);
        let latency = Latency::Fixed {
            us: self.rng.between(0, 2_000),
        };
        let quick = LinkQuality {
            latency,
            ..LinkQuality::default()
        };
        let network = |quality| Move::Do(Action::SetNetwork { quality });
        let client_network = |quality| Move::Do(Action::SetClientNetwork { quality });
        let disks = |disk| {
            Move::Do(Action::SetDisk {
                replica: None,
                disk,
            })
        };
        let put = self.draw_put(world);
        let key = put.key().to_owned();
        let (writer, reader) = (
            ClientId(1),
            ClientId(self.draw_small(2..=scenario.workload.clients + 1)),
        );
        let mut moves = vec![
            workload(0),
            network(quick),
            client_network(quick),
            disks(DiskSettings {
                write_latency: Latency::Fixed { us: 0 },
            }),
        ];
        let timers = scenario.timing.timers();
        let timing = |timing| {
            Move::Do(Action::SetTiming {
                replica: None,
                timing,
            })
        };
        let hands_over = self.flip();
        if !hands_over {
            // Make all replicas start elections as early as allowed.
            moves.push(timing(Timers {
                election_timeout_ticks_max: timers.election_timeout_ticks_min,
                ..timers
            }));
            // Set the clock rates as far apart as the leases allow, and no further.
            for replica in scenario.all_replicas() {
                let rate_ppm = if replica == old {
                    SLOWEST_PPM
                } else {
                    FASTEST_PPM
                };
                moves.push(Move::Do(Action::SetClock { replica, rate_ppm }));
            }
        }
        let us = self.rng.between(300_000, 600_000);
        moves.push(Move::Wait { us });
        // The old leader receives nothing more. If it is to transfer leadership, it can still send.
        for from in scenario.all_replicas().filter(|&from| from != old) {
            moves.push(Move::Do(Action::Cut {
                from: from.into(),
                to: old.into(),
                both: !hands_over,
            }));
        }
        if hands_over {
            moves.push(Move::Do(Action::TransferLeadership { to: None }));
        }
        moves.extend([
            believe(reader, old.into()),
            await_election(),
            believe(writer, Target::Leader),
            request(writer, put, None),
            Move::Await {
                what: Awaited::Answer,
                us_max: 50_000,
            },
            request(reader, Operation::Get { key }, None),
            Move::Wait { us: 100_000 },
            network(scenario.network),
            client_network(scenario.client_network),
            disks(scenario.disk),
            workload(scenario.workload.operations_per_second),
        ]);
        if !hands_over {
            moves.push(timing(timers));
        }
        moves
    }

    /// Returns the leader and the other voters in random order, or `None` if there is no leader.
    fn draw_leader_and_others(&mut self, world: &World) -> Option<Roles> {
        let view = world.view();
        let leading = view.replicas.iter().find(|it| Some(it.id) == view.leader)?;
        let mut others = leading.membership.voters.clone();
        others.retain(|&id| id != leading.id);
        for place in (1..others.len()).rev() {
            others.swap(place, self.draw_place(place + 1));
        }
        Some(Roles {
            leader: leading.id,
            others,
        })
    }

    fn draw_put(&mut self, world: &World) -> Operation {
        Operation::Put {
            key: format!("k{}", self.rng.below(world.scenario().workload.keys) + 1),
            value: format!("w{}", self.rng.below(3)),
        }
    }

    fn draw_end_of(&mut self, leader: ReplicaId) -> Action {
        let replica = leader.into();
        if self.flip() {
            Action::Isolate { replica }
        } else {
            let write = self.draw_write();
            Action::Crash { replica, write }
        }
    }

    /// Draws a short wait, on the scale of a message delay: at most 100 ms, and usually much less.
    fn draw_moment(&mut self) -> Move {
        let us_max = [2_000, 20_000, 100_000][self.draw_place(3)];
        Move::Wait {
            us: self.rng.between(1, us_max),
        }
    }

    /// Draws a membership change that adds one voter to the leader's configuration or removes one, but never
    /// the only one. The new configuration has no learners.
    fn draw_small_change(&mut self, world: &World) -> Action {
        let view = world.view();
        let leading = view.replicas.iter().find(|it| Some(it.id) == view.leader);
        let mut voters = leading.map_or_else(
            || (1..=world.scenario().replicas).map(ReplicaId).collect(),
            |it| it.membership.voters.clone(),
        );
        let someone = self.draw_replica(world.scenario().total());
        match voters.iter().position(|&id| id == someone) {
            Some(place) if voters.len() > 1 => drop(voters.remove(place)),
            Some(_) => {}
            None => voters.push(someone),
        }
        voters.sort_unstable();
        Action::ChangeMembership {
            voters,
            learners: Vec::new(),
        }
    }
}
