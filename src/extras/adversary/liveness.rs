//! The liveness phase. Faults stop for a connected quorum while the other replicas stay down or cut off.
//! Within a time limit, the surviving replicas must complete all requests.
//!
//! # The survivors
//!
//! Each run draws one of three choices: all replicas survive; or a quorum of each configuration that may be
//! in force survives, with some more replicas, while the others stay crashed, paused or isolated; or all
//! survive, but in a star, where one replica reaches all the others and they reach only that one.
//!
//! A world whose candidates do not catch up gets only the paper's promise: a majority that is fully connected recovers. So it
//! forms no star, and keeps its protocol, except that it gets check-quorum if a replica stays isolated.
//!
//! A configuration may be in force if a leader is changing to it, or if it is the last one in the log of any
//! replica that is up when the survivors are drawn, whether that replica survives or not. If the faults leave
//! a cluster without a quorum (a membership that can't work may have been requested), only safety is checked.

use std::collections::BTreeSet;

use raftarium_raft::kv::Operation;
use raftarium_raft::rng::Pcg32;
use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_runs::case::LivenessCore;
use raftarium_sim::World;
use raftarium_sim::action::{Action, MessageId};
use raftarium_sim::property::Property;
use raftarium_sim::scenario::{DiskSettings, LinkQuality, Protocol, Scenario, Workload, true_rate};
use raftarium_sim::view::{EntryView, ReplicaView, Status, View};

use super::broken::{self, Broken, in_json};
use super::coverage::Goal;
use super::monitor::{Monitor, leads};
use super::nemesis::star;
use super::run::Run;

/// A connected quorum must agree on a leader within this many maximum election timeouts. Votes may split
/// repeatedly if the timeouts are nearly equal.
pub(crate) const LEADER_TIMEOUTS_MAX: u64 = 50;
/// A client must find the leader within this many request timeouts. It may waste each of them on a dead
/// replica.
const REQUEST_TIMEOUTS_MAX: u64 = 40;
/// The time allowed for a message, its response, and the disk writes at both ends. In this time a lagging
/// replica catches up by one batch, which in some worlds is a single entry.
const ROUND_TRIP_US: u64 = 40_000;
/// The interval between checks for convergence.
const LOOK_US: u64 = 50_000;

/// The properties that are checked when the cluster has converged, or should have.
pub(super) const CHECKED_AT_REST: [&Property; 6] = [
    broken::LEADER_EMERGES,
    broken::REQUESTS_ANSWERED,
    broken::JOINT_LEFT,
    broken::LOGS_EQUAL,
    broken::ANSWERS_FIT_THE_LOG,
    broken::LINEARIZABLE,
];

/// The replicas drawn to survive, and how the others were disabled.
struct Survivors {
    rest: LivenessCore,
    goal: Goal,
    isolated: bool,
}

impl Run {
    /// Runs the liveness phase until the cluster converges. Sets `rest` to the replicas that converged or
    /// should have, and leaves it `None` if liveness can't be required of this cluster.
    pub(super) fn run_liveness_phase(
        &mut self,
        seed: u64,
        rest: &mut Option<LivenessCore>,
    ) -> Result<(), Broken> {
        let mut rng = Pcg32::fork(seed, "adversary's calm", 0);
        let faults = self.interventions();
        let mut protocol = self.world.view().protocol;
        if self.world.scenario().candidates_catch_up {
            protocol = with_stable_leader(protocol);
        }
        self.heal(true, protocol)?;
        let Some(mut survivors) = self.choose_living(&mut rng)? else {
            return Ok(());
        };
        survivors.rest.faults = Some(faults);
        *rest = Some(survivors.rest.clone());
        let committed = highest_commit(&self.world.view());
        self.await_rest(&survivors.rest)?;
        // A cluster that was already at rest does not show that a star can commit.
        let is_idle_star =
            survivors.goal == Goal::RestOfAStar && highest_commit(&self.world.view()) <= committed;
        self.monitor.seen.see_if(survivors.goal, !is_idle_star);
        self.monitor
            .seen
            .see_if(Goal::RestWithIsolated, survivors.isolated);
        Ok(())
    }

    /// Runs a liveness phase with all replicas that have not crashed. They form a star if `center` is given.
    /// Convergence is not checked if they are no quorum, or if `center` is down or does not vote in every
    /// configuration.
    pub(super) fn rest_of_all(
        &mut self,
        center: Option<ReplicaId>,
        rest: &mut Option<LivenessCore>,
    ) -> Result<(), Broken> {
        let faults = Some(self.interventions());
        self.heal(false, with_stable_leader(self.world.view().protocol))?;
        let view = self.world.view();
        let living = running(&view);
        if !is_enough(&living, &quorums(&view)) {
            return Ok(());
        }
        if let Some(center) = center {
            let may_be = living.contains(&center) && votes_everywhere(center, &quorums(&view));
            if !may_be {
                return Ok(());
            }
            for action in star(center, self.world.scenario().total()) {
                self.apply(&action)?;
            }
        }
        self.await_rest(rest.insert(LivenessCore {
            living,
            center,
            faults,
        }))
    }

    /// Ends all faults, stops the workload, and gives all replicas this protocol. Restarts crashed replicas only if
    /// `restarts` is true.
    fn heal(&mut self, restarts: bool, protocol: Protocol) -> Result<(), Broken> {
        let quality = LinkQuality::default();
        let disk = DiskSettings::default();
        let view = self.world.view();
        let replicas = || view.replicas.iter().map(|replica| replica.id);
        let mut actions = vec![
            Action::HealAll {},
            Action::SetNetwork { quality },
            Action::SetClientNetwork { quality },
            Action::SetDisk {
                replica: None,
                disk,
            },
            Action::SetWorkload {
                workload: Workload::default(),
            },
            Action::SetProtocol {
                replica: None,
                protocol,
            },
        ];
        // The fault phase may have changed the timeouts of some replicas, so reset them.
        if self.timing_changed {
            actions.push(Action::SetTiming {
                replica: None,
                timing: self.world.scenario().timing.timers(),
            });
        }
        for from in replicas() {
            let links = replicas().filter(|&to| to != from);
            let quality = None;
            actions.extend(links.map(|to| Action::SetLink { from, to, quality }));
        }
        actions.extend(replicas().map(|replica| Action::SetClock {
            replica,
            rate_ppm: true_rate(),
        }));
        for replica in &view.replicas {
            let target = replica.id.into();
            match replica.status {
                Status::Crashed if restarts => actions.push(Action::Restart { replica: target }),
                Status::Paused => actions.push(Action::Resume { replica: target }),
                Status::Crashed | Status::Running => {}
            }
        }
        let clients = view.clients.iter().filter(|client| client.away);
        actions.extend(clients.map(|it| Action::Return { client: it.id }));
        for action in actions {
            self.apply(&action)?;
        }
        let held = self.world.messages().filter(|it| it.held_us.is_some());
        let held: Vec<MessageId> = held.map(|message| message.id).collect();
        for message in held {
            self.apply(&Action::Release { message })?;
        }
        Ok(())
    }

    fn choose_living(&mut self, rng: &mut Pcg32) -> Result<Option<Survivors>, Broken> {
        let view = self.world.view();
        let quorums = quorums(&view);
        let mut living = running(&view);
        if !is_enough(&living, &quorums) {
            return Ok(None);
        }
        let mut center = None;
        let goal = match rng.below(4) {
            0 => Goal::RestOfAll,
            1 if self.world.scenario().candidates_catch_up => {
                center = self.make_star(&view, &living, rng)?;
                center.map_or(Goal::RestOfAQuorum, |_| Goal::RestOfAStar)
            }
            _ => Goal::RestOfAQuorum,
        };
        let mut isolated = false;
        if goal == Goal::RestOfAQuorum {
            for id in draw_order(&living, rng) {
                let mut fewer = living.clone();
                fewer.remove(&id);
                let enough = quorums.iter().all(|group| has_majority(group, &fewer));
                if !enough || rng.below(4) == 0 {
                    continue;
                }
                living = fewer;
                let replica = id.into();
                let fate = rng.below(3);
                isolated |= fate == 2;
                self.apply(&match fate {
                    0 => Action::crash(id),
                    1 => Action::Pause { replica },
                    _ => Action::Isolate { replica },
                })?;
            }
        }
        // Without check-quorum, an isolated leader may hold a client for ever (thesis §6.2).
        if isolated && !view.protocol.check_quorum {
            self.apply(&Action::SetProtocol {
                replica: None,
                protocol: Protocol {
                    check_quorum: true,
                    ..view.protocol
                },
            })?;
        }
        let rest = LivenessCore {
            living,
            center,
            faults: None,
        };
        Ok(Some(Survivors {
            rest,
            goal,
            isolated,
        }))
    }

    /// Connects the replicas in a star whose center votes in every configuration, and returns the center.
    /// Returns `None` if there is no such replica or fewer than three replicas are up.
    fn make_star(
        &mut self,
        view: &View,
        living: &BTreeSet<ReplicaId>,
        rng: &mut Pcg32,
    ) -> Result<Option<ReplicaId>, Broken> {
        let quorums = quorums(view);
        let order = draw_order(living, rng);
        let center = order.into_iter().find(|&id| votes_everywhere(id, &quorums));
        let Some(center) = center.filter(|_| living.len() > 2) else {
            return Ok(None);
        };
        for action in star(center, self.world.scenario().total()) {
            self.apply(&action)?;
        }
        Ok(Some(center))
    }

    fn await_rest(&mut self, rest: &LivenessCore) -> Result<(), Broken> {
        let start_us = self.world.now_us();
        let limits = Limits::of(&self.world, rest);
        let mut led = false;
        loop {
            let view = self.world.view();
            led |= agreed_leader(rest, &view).is_some();
            let passed_us = self.world.now_us() - start_us;
            match is_reached(rest, &view) {
                Ok(()) => break,
                Err(_) if !led && passed_us > limits.leader_us => {
                    let what = format!(
                        "there is no leader among {} after {passed_us} us",
                        names_of(rest)
                    );
                    return Err(Broken::new(broken::LEADER_EMERGES, what));
                }
                Err(mut unrest) if passed_us > limits.rest_us => {
                    unrest.what = format!("{} after {passed_us} us", unrest.what);
                    return Err(unrest);
                }
                Err(_) => {
                    self.replace_no_op(rest, &view)?;
                    self.pass(LOOK_US)?;
                }
            }
        }
        self.is_at_rest = true;
        check_rest(rest, &self.world, &mut self.monitor)
    }

    /// Sends a command if the leader correctly has no entry of its own term, and no client is about to give it one.
    /// Only such an entry commits the older ones (§5.4.2), and replaces a deposed leader's entries in other logs.
    fn replace_no_op(&mut self, rest: &LivenessCore, view: &View) -> Result<(), Broken> {
        let leader = agreed_leader(rest, view).and_then(|it| self.world.memory_of(it.id));
        if self.world.scenario().rules.has_no_opening_entry()
            && leader.is_some_and(|(leader, _)| leader.log().last().term < leader.term())
            && view.clients.iter().all(|client| client.current.is_none())
        {
            self.apply(&Action::request(
                None,
                Operation::Get { key: "x".into() },
                None,
            ))?;
        }
        Ok(())
    }
}

/// The time limits of the liveness phase.
struct Limits {
    leader_us: u64,
    rest_us: u64,
}

impl Limits {
    fn of(world: &World, rest: &LivenessCore) -> Self {
        let Scenario {
            timing, clients, ..
        } = world.scenario();
        let view = world.view();
        let timeout_us = u64::from(timing.election_timeout_ticks_max) * timing.tick_us;
        let ends = view.replicas.iter().map(|it| it.log.last_index.0);
        let queues = view.clients.iter().map(|it| u64::from(it.queued));
        let catching_up_us = ends.max().unwrap_or(0) * ROUND_TRIP_US;
        let attempt_us = clients.request_timeout_us.max(timeout_us);
        let requests_us = (REQUEST_TIMEOUTS_MAX + queues.max().unwrap_or(0)) * attempt_us;
        let fetching_us = lacking_at_center(rest, world) * ROUND_TRIP_US;
        // A clock stall can't be ended early, and stalls add up.
        let stalls = view.replicas.iter().filter_map(|it| it.stalled_until_us);
        let stalled_us = stalls.max().map_or(0, |it| it.saturating_sub(view.now_us));
        let leader_us = LEADER_TIMEOUTS_MAX * timeout_us + fetching_us + stalled_us;
        Self {
            leader_us,
            rest_us: leader_us + catching_up_us + requests_us,
        }
    }
}

/// Checks that the cluster has converged, that logs and stores are equal, and that all answers were
/// correct.
pub(super) fn check_rest(
    rest: &LivenessCore,
    world: &World,
    monitor: &mut Monitor,
) -> Result<(), Broken> {
    let view = world.view();
    is_reached(rest, &view)?;
    is_equal(rest, world, &view)?;
    monitor.check_answers(world, &view)
}

/// Returns the names of the surviving replicas, separated by spaces.
fn names_of(rest: &LivenessCore) -> String {
    let names: Vec<String> = rest.living.iter().map(ToString::to_string).collect();
    names.join(" ")
}

/// Returns the number of entries that other surviving replicas have and the center of the star lacks, or
/// 0 if there is no star. Only the center can be elected, and it gets no votes until it has fetched such
/// entries.
fn lacking_at_center(rest: &LivenessCore, world: &World) -> u64 {
    let Some(center) = rest.center else { return 0 };
    let entries_of = |id| log_of(world, id).into_iter().map(|it| (it.term, it.index));
    // Count the entries of all logs, because the center may fetch conflicting logs one after another.
    let living = rest.living.iter();
    let mut lacking: BTreeSet<_> = living.flat_map(|&id| entries_of(id)).collect();
    for entry in entries_of(center) {
        lacking.remove(&entry);
    }
    u64::try_from(lacking.len()).unwrap_or(u64::MAX)
}

/// Returns the running leader of the highest term, provided that it is a surviving replica and that all
/// surviving members that are connected to it agree on the leader and the term.
fn agreed_leader<'a>(rest: &LivenessCore, view: &'a View) -> Option<&'a ReplicaView> {
    let leader = view.replicas.iter().find(|it| Some(it.id) == view.leader)?;
    let agreed = followers(rest, view, leader)
        .all(|it| (it.term, it.leader) == (leader.term, Some(leader.id)));
    (agreed && rest.living.contains(&leader.id) && leads(leader)).then_some(leader)
}

/// Returns the surviving replicas that are in the leader's configuration and connected to the leader.
/// This includes the leader, unless it is about to leave.
fn followers<'a>(
    rest: &'a LivenessCore,
    view: &'a View,
    leader: &'a ReplicaView,
) -> impl Iterator<Item = &'a ReplicaView> {
    let members = &leader.membership;
    let is_member = |id| members.voters.contains(&id) || members.learners.contains(&id);
    let is_cut = |id| {
        let ends = [(id, leader.id), (leader.id, id)];
        view.cuts
            .iter()
            .any(|cut| ends.contains(&(cut.from, cut.to)))
    };
    view.replicas
        .iter()
        .filter(move |it| rest.living.contains(&it.id) && is_member(it.id) && !is_cut(it.id))
}

/// Checks from the view alone whether the cluster has converged. The error says what is missing.
fn is_reached(rest: &LivenessCore, view: &View) -> Result<(), Broken> {
    let Some(leader) = agreed_leader(rest, view) else {
        let what = format!("{} do not agree on a leader", names_of(rest));
        return Err(Broken::new(broken::LEADER_EMERGES, what));
    };
    if let Some(client) = view
        .clients
        .iter()
        .find(|it| it.current.is_some() || it.queued > 0)
    {
        let what = format!("client {} has no answer", client.id.0);
        return Err(Broken::new(broken::REQUESTS_ANSWERED, what));
    }
    if !leader.membership.outgoing.is_empty() {
        let what = format!("{} still leads a joint configuration", leader.id);
        return Err(Broken::new(broken::JOINT_LEFT, what));
    }
    let end = leader.log.last_index;
    for replica in followers(rest, view, leader) {
        let ends = [
            replica.log.last_index,
            replica.durable_index,
            replica.commit_index,
            replica.last_applied,
        ];
        if ends != [end; 4] {
            let [last, durable, committed, applied] = ends;
            let what = format!(
                "the log of {} ends at {last}, durable up to {durable}, committed up to {committed}, \
                 applied up to {applied}; the log of {} ends at {end}",
                replica.id, leader.id
            );
            return Err(Broken::new(broken::LOGS_EQUAL, what));
        }
        if replica.receiving.is_some() {
            let what = format!("{} is still receiving a snapshot", replica.id);
            return Err(Broken::new(broken::LOGS_EQUAL, what));
        }
    }
    Ok(())
}

/// Checks that logs and stores are equal after convergence, entry by entry and key by key.
fn is_equal(rest: &LivenessCore, world: &World, view: &View) -> Result<(), Broken> {
    let Some(leader) = agreed_leader(rest, view) else {
        return Ok(());
    };
    let (tail, store) = (log_of(world, leader.id), world.store(leader.id, usize::MAX));
    for replica in followers(rest, view, leader) {
        let entries = log_of(world, replica.id);
        // Compare as far back as both replicas still have entries.
        let both = entries.iter().rev().zip(tail.iter().rev());
        let different = both.into_iter().find(|(one, other)| one != other);
        if let Some((one, other)) = different {
            let (id, leader) = (replica.id, leader.id);
            let what = format!("{id} has {}, {leader} has {}", in_json(one), in_json(other));
            return Err(Broken::new(broken::LOGS_EQUAL, what));
        }
        if world.store(replica.id, usize::MAX) != store {
            let what = format!("the stores of {} and {} differ", replica.id, leader.id);
            return Err(Broken::new(broken::LOGS_EQUAL, what));
        }
    }
    Ok(())
}

/// Turns on pre-vote and check-quorum, so that removed or distant replicas can't depose the leader (§6).
fn with_stable_leader(protocol: Protocol) -> Protocol {
    Protocol {
        check_quorum: true,
        pre_vote: true,
        ..protocol
    }
}

/// Returns the entries of a replica's log that have not been compacted.
fn log_of(world: &World, id: ReplicaId) -> Vec<EntryView> {
    let detail = world.replica_detail(id, usize::MAX);
    detail.map_or_else(|_| Vec::new(), |detail| detail.entries)
}

/// Returns the voter sets of all configurations that may be in force. A majority of each must be up, or the
/// cluster may be stuck.
///
/// The view has no configurations for crashed replicas. The liveness phase calls this after its restarts, so a
/// replica that is crashed then stays down, and its log no longer matters. There is one gap: a message that is
/// still in flight may carry a configuration that no running replica has yet. If the survivors adopt that
/// configuration and are no quorum of it, a correct cluster is reported as stuck.
pub(super) fn quorums(view: &View) -> Vec<Vec<ReplicaId>> {
    let mut groups = Vec::new();
    for replica in &view.replicas {
        let members = &replica.membership;
        let requested = members.wish.clone().unwrap_or_default();
        groups.extend([members.voters.clone(), members.outgoing.clone(), requested]);
    }
    groups.retain(|group| !group.is_empty());
    groups.sort_unstable();
    groups.dedup();
    groups
}

fn highest_commit(view: &View) -> Option<LogIndex> {
    view.replicas.iter().map(|it| it.commit_index).max()
}

fn running(view: &View) -> BTreeSet<ReplicaId> {
    let replicas = view.replicas.iter();
    let running = replicas.filter(|it| it.status == Status::Running);
    running.map(|it| it.id).collect()
}

/// True if the surviving replicas hold a majority of every voter set, so that liveness can be required.
fn is_enough(living: &BTreeSet<ReplicaId>, quorums: &[Vec<ReplicaId>]) -> bool {
    !living.is_empty() && quorums.iter().all(|group| has_majority(group, living))
}

fn votes_everywhere(id: ReplicaId, quorums: &[Vec<ReplicaId>]) -> bool {
    quorums.iter().all(|group| group.contains(&id))
}

pub(super) fn has_majority(group: &[ReplicaId], living: &BTreeSet<ReplicaId>) -> bool {
    2 * group.iter().filter(|id| living.contains(id)).count() > group.len()
}

/// Returns the surviving replicas in random order.
fn draw_order(living: &BTreeSet<ReplicaId>, rng: &mut Pcg32) -> Vec<ReplicaId> {
    let mut left: Vec<ReplicaId> = living.iter().copied().collect();
    let mut order = Vec::new();
    while !left.is_empty() {
        let count = u32::try_from(left.len()).expect("replicas are few");
        order.push(left.swap_remove(rng.below(count) as usize));
    }
    order
}
