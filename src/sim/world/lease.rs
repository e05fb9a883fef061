//! Checks whether the assumptions of a leader's lease held when the leader served a read.
//!
//! A lease depends on the followers' promises, which are counted in ticks (thesis §6.4.1). So a lease read
//! may be stale through no fault of the protocol if the world broke the lease's assumptions: clock rates
//! differed by more than the lease allows, a clock jumped or stalled, or an election timeout was forced. Such
//! a fault excuses a stale read only under two conditions. It must have affected the leader or a promising
//! follower after the leader sent the heartbeat that this follower answered, and the unaffected promises must
//! be too few for a quorum. The protocol must cope with everything else, especially changes of settings, and
//! a stale read is then a [violation](crate::property::violation::Violation::NoStaleRead).

use std::collections::VecDeque;

use raftarium_raft::{Replica, ReplicaId, Role};

use super::servers::{Servers, place_of};
use crate::view::lease::BrokenLease;

/// The maximum number of heartbeat rounds whose start times are remembered per leader. It matches `BEGUN_MAX`
/// in the Raft core.
const ROUNDS_MAX: usize = 256;

/// Tracks the heartbeat rounds on which the leaders' leases depend.
#[derive(Clone, Debug, Default)]
pub(super) struct Leases {
    /// For each leader that uses leases, its heartbeat rounds and their start times, oldest first. The list
    /// is indexed by replica ID minus one.
    began: Vec<VecDeque<RoundStart>>,
}

/// The start of a leader's heartbeat round.
#[derive(Clone, Copy, Debug)]
struct RoundStart {
    round: u64,
    at_us: u64,
}

impl Leases {
    /// Records the start time of a leader's current heartbeat round, or clears the record if the replica is
    /// not a leader that uses leases. Called whenever a replica starts or has taken a step.
    pub(super) fn note(&mut self, replica: &Replica, now_us: u64) {
        let place = place_of(replica.id());
        let round = match replica.role() {
            Role::Leader(leader) if replica.config().settings.lease.is_some() => leader.round,
            _ => {
                if let Some(began) = self.began.get_mut(place) {
                    began.clear();
                }
                return;
            }
        };
        if self.began.len() <= place {
            self.began.resize_with(place + 1, VecDeque::new);
        }
        let began = &mut self.began[place];
        let latest = began.back().map_or(0, |start| start.round);
        if latest == round {
            return;
        }
        if latest > round {
            // The round number went back, so the replica now leads a different term.
            began.clear();
        }
        began.push_back(RoundStart {
            round,
            at_us: now_us,
        });
        if began.len() > ROUNDS_MAX {
            began.pop_front();
        }
    }

    /// Returns the start time of a leader's heartbeat round. If that round is not recorded, returns the start
    /// of the latest recorded round before it, or zero if there is none.
    fn began_us(&self, leader: ReplicaId, round: u64) -> u64 {
        let began = self.began.get(place_of(leader));
        let mut known = began.into_iter().flatten().rev();
        known
            .find(|start| start.round <= round)
            .map_or(0, |start| start.at_us)
    }

    /// Returns the injected clock or timer fault that makes a leader's lease unsafe. Returns `None` if there
    /// is none, or if the followers' unaffected promises still form a quorum with the leader.
    pub(super) fn voided(&self, servers: Servers<'_>, leader: ReplicaId) -> Option<BrokenLease> {
        let replica = &servers.get(leader).volatile()?.replica;
        let drift_ppm = u64::from(replica.config().settings.lease?.drift_ppm);
        let (mut first, mut sound) = (None, vec![leader]);
        for (follower, round) in replica.promises() {
            let since_us = self.began_us(leader, round);
            match voided_promise(servers, leader, follower, since_us, drift_ppm) {
                None => sound.push(follower),
                voided => first = first.or(voided),
            }
        }
        first.filter(|_| !replica.membership().is_quorum(|id| sound.contains(&id)))
    }
}

/// Returns the clock or timer fault, if any, that invalidates the promise of `follower` not to elect another
/// leader. The follower gave that promise for a heartbeat round that began at `since_us`.
fn voided_promise(
    servers: Servers<'_>,
    leader: ReplicaId,
    follower: ReplicaId,
    since_us: u64,
    drift_ppm: u64,
) -> Option<BrokenLease> {
    let (leads, follows) = (servers.get(leader).clock(), servers.get(follower).clock());
    let lately = |at_us: Option<u64>| at_us.is_some_and(|at_us| at_us >= since_us);
    if leads.stalled_until_us > since_us {
        return Some(BrokenLease::ClockStalled { replica: leader });
    }
    if lately(follows.timed_out_us) {
        return Some(BrokenLease::TimedOutByHand { replica: follower });
    }
    if lately(follows.jumped_us) {
        return Some(BrokenLease::ClockJumped { replica: follower });
    }
    let longest_us = leads.periods_since_us(since_us).longest_us;
    let shortest_us = follows.periods_since_us(since_us).shortest_us;
    // The lease allows the leader's ticks to be up to `drift_ppm` parts per million longer than the
    // follower's.
    let apart = u128::from(longest_us) * 1_000_000
        > u128::from(shortest_us) * u128::from(1_000_000 + drift_ppm);
    apart.then_some(BrokenLease::RatesApart { leader, follower })
}

#[cfg(test)]
mod tests {
    use raftarium_raft::kv::{ClientId, Operation};

    use super::*;
    use crate::World;
    use crate::property::violation::Violation;
    use crate::scenario::action::Action;
    use crate::scenario::{Protocol, ReadMode, Scenario, Timers};

    const R1: ReplicaId = ReplicaId(1);

    fn voided_lease(world: &World) -> Option<BrokenLease> {
        let servers = Servers::all(&world.servers);
        world.observers.leases.voided(servers, R1)
    }

    fn request(client: u16, operation: Operation) -> Action {
        Action::request(Some(ClientId(client)), operation, None)
    }

    fn put(value: &str) -> Action {
        let (key, value) = ("x".into(), value.into());
        request(1, Operation::Put { key, value })
    }

    /// Builds a world in which R1 is leader with a one-second lease and is isolated. The others crash, get
    /// shorter timeouts and restart. If `forget` is true, their disks also lose their promises. As soon as
    /// one of them is leader, x is written there and read at R1.
    fn outdated(forget: bool) -> World {
        let timing = |ticks| Timers {
            election_timeout_ticks_min: ticks,
            election_timeout_ticks_max: 2 * ticks,
            ..Timers::default()
        };
        let mut scenario = Scenario {
            replicas: 3,
            ..Scenario::default()
        };
        scenario.workload.clients = 1;
        scenario.protocol = Protocol {
            check_quorum: true,
            reads: ReadMode::Lease { drift_ppm: 0 },
            ..Protocol::default()
        };
        let mut world = World::new(scenario, 1);
        let apply = |world: &mut World, action| world.apply(action).expect("it can be done");
        let replica = R1.into();
        let long = timing(100);
        apply(
            &mut world,
            Action::SetTiming {
                replica: None,
                timing: long,
            },
        );
        apply(&mut world, Action::TimeOut { replica });
        apply(&mut world, put("1"));
        world.run_until(1_000_000);
        apply(&mut world, Action::Isolate { replica });
        for id in [2, 3].map(ReplicaId) {
            apply(&mut world, Action::crash(id));
            if forget {
                world.server_mut(id).durable_mut().promised_ticks = 0;
            }
            let short = timing(10);
            apply(
                &mut world,
                Action::SetTiming {
                    replica: Some(id),
                    timing: short,
                },
            );
            apply(&mut world, Action::Restart { replica: id.into() });
        }
        let leads = |world: &World, place: usize| {
            let replica = &world.view().replicas[place];
            replica.leader == Some(replica.id)
        };
        while !leads(&world, 1) && !leads(&world, 2) {
            world.run_until(world.now_us() + 1_000);
        }
        let new = if leads(&world, 1) { 2 } else { 3 };
        for (client, id) in [(1, new), (2, 1)] {
            let (client, replica) = (ClientId(client), ReplicaId(id).into());
            apply(&mut world, Action::Mislead { client, replica });
        }
        apply(&mut world, put("2"));
        world.run_until(world.now_us() + 200_000);
        apply(&mut world, request(2, Operation::Get { key: "x".into() }));
        world.run_until(world.now_us() + 100_000);
        world
    }

    #[test]
    fn a_broken_promise_is_a_violation() {
        let convicted = outdated(true);
        let violation = convicted.violation().expect("the read was stale");
        let Violation::NoStaleRead {
            replica, client, ..
        } = violation
        else {
            panic!("a stale read: {violation:?}");
        };
        assert_eq!((*replica, *client), (R1, ClientId(2)));
        assert_eq!(outdated(false).violation(), None);
    }

    #[test]
    fn what_a_quorum_does_without_voids_nothing() {
        let scenario = Scenario {
            protocol: Protocol {
                check_quorum: true,
                reads: ReadMode::Lease { drift_ppm: 0 },
                ..Protocol::default()
            },
            ..Scenario::default()
        };
        let mut world = World::new(scenario, 1);
        let replica = R1.into();
        world.apply(Action::TimeOut { replica }).expect("it runs");
        world.run_until(600_000);
        assert_eq!(voided_lease(&world), None);
        let jump = |world: &mut World, id| {
            let (replica, ticks) = (ReplicaId(id).into(), 5);
            let jump = Action::JumpClock { replica, ticks };
            world.apply(jump).expect("it runs");
        };
        // Promises from two of the four followers are enough, and a jump of the leader's own clock does not
        // matter.
        for id in [1, 2, 3] {
            jump(&mut world, id);
            if id == 1 {
                world.run_until(world.now_us() + 200_000);
            }
        }
        assert_eq!(voided_lease(&world), None);
        jump(&mut world, 4);
        let replica = ReplicaId(2);
        assert_eq!(
            voided_lease(&world),
            Some(BrokenLease::ClockJumped { replica })
        );
        world.run_until(world.now_us() + 500_000);
        assert_eq!(voided_lease(&world), None, "they have promised anew");
    }
}
