//! Resolves an action against the current state: determines which replica a target such as "the leader"
//! means, and whether the action is possible. This module changes nothing, so a refused action leaves no
//! trace.

use raftarium_raft::kv::ClientId;
use raftarium_raft::rng::Pcg32;
use raftarium_raft::{
    ChangeDecision, CompactDecision, Membership, Replica, ReplicaId, TransferDecision,
};

use super::refused::Refused;
use super::{World, wipe};
use crate::client::{Client, QUEUE_MAX};
use crate::network::packet::Whereabouts;
use crate::scenario::action::{Action, MessageId, Target};
use crate::scenario::concern::Named;
use crate::scenario::{WORKING_CLIENTS_MAX, clocks_together};
use crate::server::{Server, TermLeader, target_membership};
use crate::view::{Endpoint, RoleKind, Status};

/// Returns the action with every [`Target`] replaced by a replica ID, or the reason why it is not possible
/// now. The action must already have been validated, so that every replica that it names exists.
pub(super) fn resolve(
    world: &World,
    mut action: Action,
    rng: &mut Pcg32,
) -> Result<Action, Refused> {
    if let Some(feature) = world.scenario.rules.refusal(&action) {
        return Err(Refused::NeedsNoOp(feature));
    }
    if let Some(feature) = world.scenario.offers().refusal(&action) {
        return Err(Refused::NotByHand(feature));
    }
    match &mut action {
        Action::Request {
            client,
            new_client: true,
            ..
        } => {
            if client.insert(world.clients.further()).0 > 1 + WORKING_CLIENTS_MAX {
                return Err(Refused::NoFurtherClient);
            }
        }
        Action::Request { client, .. } => {
            must_have_room(world, *client.get_or_insert(ClientId(1)))?;
        }
        Action::Leave { client } => must_be_away(world, *client, false)?,
        Action::Return { client } => must_be_away(world, *client, true)?,
        Action::Mislead { client, .. } => known_client(world, *client).map(drop)?,
        Action::Partition { groups } => {
            pick_apart(world, groups.iter_mut().flatten().collect(), rng)?;
        }
        Action::ChangeMembership { voters, learners } => {
            must_change(world, &target_membership(voters, learners))?;
        }
        Action::TransferLeadership { to: None } => must_transfer(world, None)?,
        Action::Wake { client } if world.scenario.by_hand => must_wait(world, *client)?,
        Action::DeliverAll {} if !world.scenario.by_hand => return Err(Refused::NoRounds),
        Action::DeliverAll {} | Action::DropAll {} if world.network.in_flight() == 0 => {
            return Err(Refused::NoMessages);
        }
        Action::DeliverAll {} if world.round(world.now_us).is_empty() => {
            return Err(Refused::EmptyRound);
        }
        Action::Persist { .. } | Action::Wake { .. } | Action::Offer {} => {
            return Err(Refused::NotDue);
        }
        &mut (Action::Deliver { message }
        | Action::Drop { message }
        | Action::Duplicate { message }
        | Action::Hold { message }
        | Action::Release { message }) => must_suit(world, message, &action)?,
        _ => {}
    }
    match &mut action.named_replicas()[..] {
        [Named::Target(one)] => pick_apart(world, vec![one], rng)?,
        [Named::Target(from), Named::Target(to)] => pick_apart(world, vec![from, to], rng)?,
        _ => {}
    }
    if let [Target::Replica(id)] = action.targets()[..] {
        must_fit(world, id, &action)?;
    }
    Ok(action)
}

/// Checks that the state of replica `id`, the action's only target, allows the action.
fn must_fit(world: &World, id: ReplicaId, action: &Action) -> Result<(), Refused> {
    let is = |status| must_be(world, id, &[status]);
    match *action {
        Action::Tick { .. }
        | Action::Pause { .. }
        | Action::TimeOut { .. }
        | Action::JumpClock { .. }
        | Action::StallClock { .. } => is(Status::Running),
        Action::Heartbeat { .. } => is(Status::Running).and_then(|()| must_lead(world, id)),
        Action::Crash { .. } => must_be(world, id, &[Status::Running, Status::Paused]),
        Action::Resume { .. } => is(Status::Paused),
        Action::Restart { .. } | Action::Corrupt { .. } => {
            is(Status::Crashed).and_then(|()| must_have_disk(world, id))
        }
        Action::ForgetVote { .. } | Action::LoseEntries { .. } => must_have_disk(world, id),
        Action::Format { .. } => is(Status::Crashed).and_then(|()| wipe::may_wipe(world, id)),
        Action::TakeSnapshot { .. } => is(Status::Running).and_then(|()| must_compact(world, id)),
        Action::TransferLeadership { .. } => must_transfer(world, Some(id)),
        Action::SetClock { rate_ppm, .. } => must_tick(world, id, rate_ppm),
        _ => Ok(()),
    }
}

fn known_client(world: &World, id: ClientId) -> Result<&Client, Refused> {
    world.clients.get(id).ok_or(Refused::NoSuchClient(id))
}

/// Checks that the client exists and can queue one more operation.
fn must_have_room(world: &World, id: ClientId) -> Result<(), Refused> {
    if known_client(world, id)?.queued() >= QUEUE_MAX {
        return Err(Refused::QueueFull(id));
    }
    Ok(())
}

fn must_be_away(world: &World, id: ClientId, away: bool) -> Result<(), Refused> {
    match (known_client(world, id)?.is_away(), away) {
        (true, false) => Err(Refused::Away(id)),
        (false, true) => Err(Refused::NotAway(id)),
        _ => Ok(()),
    }
}

/// Checks that the client is connected, and has a request that could time out.
fn must_wait(world: &World, id: ClientId) -> Result<(), Refused> {
    must_be_away(world, id, false)?;
    match known_client(world, id)?.current() {
        Some(_) => Ok(()),
        None => Err(Refused::NotWaiting(id)),
    }
}

fn must_lead(world: &World, id: ReplicaId) -> Result<(), Refused> {
    match world.server(id).role() {
        RoleKind::Leader => Ok(()),
        _ => Err(Refused::NotLeading(id)),
    }
}

/// Checks that the combined tick rate of all clocks stays within its limit if `replica` gets this rate.
fn must_tick(world: &World, replica: ReplicaId, rate_ppm: u32) -> Result<(), Refused> {
    let rates = world.servers.iter().map(|server| {
        let is_it = server.id() == replica;
        if is_it {
            rate_ppm
        } else {
            server.clock().rate_ppm()
        }
    });
    let tick_us = world.scenario.timing.tick_us;
    Ok(clocks_together("rate_ppm", tick_us, rates)?)
}

impl World {
    /// Returns the running leader with the highest term, if any.
    pub(crate) fn leader(&self) -> Option<ReplicaId> {
        self.leaders()
            .max_by_key(|leader| leader.term)
            .map(|leader| leader.id)
    }

    /// Returns the term and ID of each running replica that considers itself leader.
    pub(crate) fn leaders(&self) -> impl Iterator<Item = TermLeader> {
        self.servers
            .iter()
            .filter(|server| server.role() == RoleKind::Leader)
            .filter_map(|server| Some(TermLeader::of(&server.running()?.replica)))
    }
}

/// Returns the current leader, or an error if there is none.
fn leading(world: &World) -> Result<&Replica, Refused> {
    world
        .leader()
        .and_then(|id| world.server(id).running())
        .map(|volatile| &volatile.replica)
        .ok_or(Refused::NoLeader)
}

fn must_change(world: &World, target: &Membership) -> Result<(), Refused> {
    match leading(world)?.change_decision(target) {
        ChangeDecision::Started => Ok(()),
        reason => Err(Refused::NoChange(reason)),
    }
}

fn must_transfer(world: &World, to: Option<ReplicaId>) -> Result<(), Refused> {
    match leading(world)?.transfer_decision(to) {
        TransferDecision::Started { .. } => Ok(()),
        reason => Err(Refused::NoTransfer(reason)),
    }
}

fn must_have_disk(world: &World, id: ReplicaId) -> Result<(), Refused> {
    if world.server(id).disk().corrupt {
        return Err(Refused::Corrupt { replica: id });
    }
    Ok(())
}

fn must_compact(world: &World, id: ReplicaId) -> Result<(), Refused> {
    let volatile = world.server(id).running().ok_or(Refused::NotDue)?;
    // A world's store is bounded and never too large to send, so the snapshot's size can be passed as 0.
    match volatile.replica.compact_decision(volatile.last_applied, 0) {
        CompactDecision::Compacted { .. } => Ok(()),
        reason => Err(Refused::NoSnapshot(reason)),
    }
}

/// Picks a replica that matches `target` and is not in `taken`.
fn pick(
    world: &World,
    target: Target,
    taken: &[ReplicaId],
    rng: &mut Pcg32,
) -> Result<ReplicaId, Refused> {
    let is_role = |id, role| world.server(id).is_running() && world.server(id).role() == role;
    let is = |id, status| world.server(id).status() == status;
    let leader = world.leader();
    let fits = |id: ReplicaId| match target {
        Target::Replica(replica) => id == replica,
        Target::Leader => Some(id) == leader,
        Target::Follower => is_role(id, RoleKind::Follower),
        Target::Candidate => {
            is_role(id, RoleKind::Candidate) || is_role(id, RoleKind::PreCandidate)
        }
        Target::Crashed => is(id, Status::Crashed),
        Target::Paused => is(id, Status::Paused),
        Target::Any => is(id, Status::Running),
    };
    let ids = world.servers.iter().map(Server::id);
    let free: Vec<ReplicaId> = ids.filter(|id| fits(*id) && !taken.contains(id)).collect();
    // Draw a random number only if there is a choice, because an extra draw would change all later ones.
    match u32::try_from(free.len()).expect("replicas are few") {
        0 => Err(Refused::NobodyFits(target)),
        1 => Ok(free[0]),
        count => Ok(free[rng.below(count) as usize]),
    }
}

/// Resolves the targets to distinct replica IDs. Explicit IDs are resolved first, so that none of those
/// replicas is also chosen by its role.
fn pick_apart(world: &World, targets: Vec<&mut Target>, rng: &mut Pcg32) -> Result<(), Refused> {
    let is_number = |target: &&mut Target| matches!(target, Target::Replica(_));
    let (numbers, roles): (Vec<_>, _) = targets.into_iter().partition(is_number);
    let mut taken = Vec::new();
    for target in numbers.into_iter().chain(roles) {
        let id = pick(world, *target, &taken, rng)?;
        taken.push(id);
        *target = id.into();
    }
    Ok(())
}

fn must_be(world: &World, replica: ReplicaId, fitting: &[Status]) -> Result<(), Refused> {
    let status = world.server(replica).status();
    if fitting.contains(&status) {
        return Ok(());
    }
    Err(Refused::Unsuitable { replica, status })
}

/// Checks that the message exists and that its current state allows the action.
fn must_suit(world: &World, message: MessageId, action: &Action) -> Result<(), Refused> {
    let packet = world.network.get(message);
    let packet = packet.ok_or(Refused::NoSuchMessage(message))?;
    match (action, packet.whereabouts, packet.to) {
        // These messages go on waiting until their receiver runs again.
        (
            Action::Deliver { .. },
            Whereabouts::AtTheDoor { .. } | Whereabouts::Waiting,
            Endpoint::Replica(to),
        ) => must_be(world, to, &[Status::Running]),
        (Action::Hold { .. }, Whereabouts::Travelling(_), _)
        | (Action::Release { .. }, Whereabouts::Held { .. }, _) => Ok(()),
        (Action::Hold { .. }, ..) => Err(Refused::AlreadyHeld(message)),
        (Action::Release { .. }, ..) => Err(Refused::NotHeld(message)),
        _ => Ok(()),
    }
}
