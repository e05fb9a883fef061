//! Generates one random continuation of a run (a “future”) for the search. A future is a series of short
//! scripted episodes, such as an election or a write, each chosen from the current state of the world.
//!
//! Purely random faults mostly leave a cluster without a quorum, where nothing can go wrong. Raft's hard
//! cases need a series of leaders with minimal quorums, each interrupted at a critical event. The episodes
//! aim at that. They never look at which rules the replicas break.

mod beyond;

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::{ClientId, Operation};
use raftarium_raft::rng::Pcg32;
use raftarium_sim::Goal;
use raftarium_sim::action::{Action, Target, UnfinishedWrite};
use raftarium_sim::scenario::{ReadMode, StoryEvent};
use raftarium_sim::view::{ReplicaView, Status};

use super::FaultKind;
use super::future::{Future, Move, Present};

pub(super) fn place(rng: &mut Pcg32, count: usize) -> usize {
    rng.below(u32::try_from(count).unwrap_or(u32::MAX)) as usize
}

/// Draws a `Reseed` action. The seed has few digits, because the user reads it.
pub(super) fn draw_reseed(rng: &mut Pcg32) -> Action {
    let seed = rng.between(1, 99_999);
    Action::Reseed { seed }
}

pub(super) fn future<'a>(present: &'a Present<'a>, rng: &mut Pcg32) -> Future<'a> {
    let order = present.order;
    let mut draw = Draw {
        future: Future::new(present),
        wanted: order.goal.iter().flat_map(Goal::writes).collect(),
        written: 0,
        rng,
    };
    let reseed = draw_reseed(draw.rng);
    draw.future.act(reseed);
    if let Some(action) = &present.going_on {
        draw.future.act(action.clone());
        if draw.one_in(2) {
            draw.go_beyond_a_violation();
            draw.future.wait_until_settled();
            return draw.future;
        }
    }
    // Sometimes inject just one fault. The world may already be one fault away from a violation, and the
    // usual episodes would repair it first.
    if draw.one_in(8) {
        draw.pause();
        draw.mishap();
        draw.future.wait_until_settled();
        return draw.future;
    }
    // A goal may require a cluster that does not work, so sometimes let faults accumulate without repair.
    if order.goal.is_some() && draw.one_in(6) {
        for _ in 0..draw.rng.between(0, order.faults_max) {
            draw.pause();
            let victim = draw.replica();
            draw.silence(victim);
        }
        draw.request();
        draw.future.wait(order.for_us);
        return draw.future;
    }
    // Each future has only some kinds of episodes, so those come often enough to build on one another (swarm
    // testing: Groce et al., 2012).
    let mut episodes: Vec<fn(&mut Draw<'a, '_>)> = vec![
        |it| it.request(),
        |it| it.change_members(),
        |it| it.hold_a_message(),
        |it| it.read_from_deposed_leader(),
        |it| it.mishap(),
        |it| it.leave_one_behind(),
    ];
    episodes.retain(|_| draw.one_in(3));
    for _ in 0..draw.rng.between(1, order.faults_max / 2 + 2) {
        if draw.future.is_over() {
            break;
        }
        if episodes.is_empty() || draw.one_in(2) || draw.leader().is_none() && !draw.one_in(4) {
            draw.elect();
        }
        if !episodes.is_empty() {
            if draw.one_in(2) {
                draw.pause();
            }
            draw.pick(&episodes)(&mut draw);
        }
        draw.pause();
    }
    if draw.future.faults().next().is_some() {
        draw.mend();
    }
    if draw.one_in(16) {
        draw.future.wait(order.for_us);
    }
    draw.future.wait_until_settled();
    draw.future
}

struct Draw<'a, 'rng> {
    future: Future<'a>,
    rng: &'rng mut Pcg32,
    /// The writes that the goal mentions, and that no client has requested yet.
    wanted: Vec<String>,
    written: u32,
}

/// The episodes: short scripted sequences of faults and requests from which a future is built.
impl Draw<'_, '_> {
    /// Tries to get a new leader elected. It usually partitions the network so that a candidate has the
    /// smallest quorum that could elect it, and then waits for the election. Occasionally it uses a random
    /// group, or disables the leader instead.
    fn elect(&mut self) {
        let view = self.future.world.view();
        let mut running = self.shuffled(view.replicas);
        running.retain(|it| it.status == Status::Running);
        running.sort_by_key(|it| Some(it.id) == view.leader);
        let is_blind = self.one_in(6);
        let able = running.iter().find_map(|it| quorum_for(it, &running));
        let group = able.filter(|_| !is_blind).unwrap_or_else(|| self.group());
        if !self.future.may(FaultKind::Partitions) || self.one_in(8) {
            self.mend();
            if let Some(leader) = view.leader.filter(|_| !self.one_in(3)) {
                self.silence(leader);
            }
        } else if view.leader.is_some() || !view.cuts.is_empty() || self.one_in(2) {
            self.split(&group);
        }
        let is_hurried = !self.one_in(if view.protocol.check_quorum { 2 } else { 16 });
        self.await_leader(is_hurried.then_some(group[0]));
    }

    /// Sends a client's request to the leader, sometimes just after cutting the leader off from at least half
    /// of the other replicas.
    fn request(&mut self) {
        if self.one_in(4) {
            self.narrow();
        }
        let leader = self.leader();
        if self.written == 0 || self.one_in(2) {
            self.write(leader);
        } else {
            self.read(leader);
        }
    }

    /// Adds or removes one voter, or chooses a random set of voters with the rest as learners.
    fn change_members(&mut self) {
        let view = self.future.world.view();
        let Some(leader) = view.replicas.iter().find(|it| Some(it.id) == view.leader) else {
            return;
        };
        let (mut voters, mut learners) = (leader.membership.voters.clone(), Vec::new());
        let someone = self.replica();
        if self.one_in(if voters.len() < view.replicas.len() {
            2
        } else {
            6
        }) {
            voters = self.group();
            learners.extend(
                view.replicas
                    .iter()
                    .map(|it| it.id)
                    .filter(|it| !voters.contains(it)),
            );
        } else if voters.contains(&someone) {
            voters.retain(|&it| it != someone);
        } else {
            voters.push(someone);
        }
        voters.sort_unstable();
        if self
            .future
            .act(Action::ChangeMembership { voters, learners })
            && !self.one_in(3)
        {
            self.narrow();
        }
    }

    /// Holds a message to or from the leader, so that the messages of a write overtake it.
    fn hold_a_message(&mut self) {
        let leader = self.leader();
        let ends = vec![leader.unwrap_or_else(|| self.replica()), self.replica()];
        let ends = self.shuffled(ends);
        let (from, to) = (ends[0].into(), ends[1].into());
        let settle_us = self.future.present.settle_us;
        let for_us = self.rng.between(1, 4) * settle_us.next_multiple_of(10_000);
        if self.future.act(Action::HoldNext { from, to, for_us }) {
            self.pause();
            self.write(leader);
            if self.one_in(2) {
                self.future.wait(for_us);
            }
        }
    }

    /// Isolates the leader, and then reads from it a key that its successor has written (thesis §6.4).
    fn read_from_deposed_leader(&mut self) {
        let Some(old) = self.leader() else { return };
        if self.one_in(2) {
            self.slow_down(old);
        }
        self.future.wait(self.future.present.settle_us);
        let next = self.replica();
        let to = Some(next.into());
        let hands_over = self.one_in(2) && self.future.act(Action::TransferLeadership { to });
        if hands_over {
            self.await_event(StoryEvent::ElectionStarted);
        }
        let replica = old.into();
        if self.future.act(Action::Isolate { replica }) {
            // Do not force an election timeout if reads use leases, because a stale read would then not count
            // as the protocol's fault.
            let is_hurried = !hands_over && next != old && self.drift_ppm().is_none();
            self.await_leader(is_hurried.then_some(next));
            self.write(self.leader());
            self.await_event(StoryEvent::Answered);
            self.read(Some(old));
            self.await_event(StoryEvent::Answered);
        }
    }

    /// Disables a replica during a write and then repairs all faults. The leader may take a snapshot before
    /// the lagging replica returns, and may transfer leadership to it afterwards.
    fn leave_one_behind(&mut self) {
        let behind = self.replica();
        self.mend();
        self.silence(behind);
        self.write(self.leader());
        self.await_event(StoryEvent::Answered);
        if let Some(replica) = self.leader().map(Target::from).filter(|_| self.one_in(2)) {
            self.future.act(Action::TakeSnapshot { replica });
        }
        self.mend();
        if self.one_in(3) {
            let to = Some(behind.into());
            self.future.act(Action::TransferLeadership { to });
        }
    }

    /// Injects one random fault, or ends all faults. Half of the time, a replica that it crashes is restarted
    /// at once.
    fn mishap(&mut self) {
        let kinds = &self.future.present.order.faults;
        if kinds.is_empty() || self.one_in(6) {
            return self.mend();
        }
        let id = self.replica();
        let (replica, to, flip) = (id.into(), self.replica().into(), self.one_in(2));
        let action = match self.pick(kinds) {
            FaultKind::Crashes => {
                let write = self.pick(&[
                    UnfinishedWrite::Lost,
                    UnfinishedWrite::Torn,
                    UnfinishedWrite::Kept,
                ]);
                Action::Crash { replica, write }
            }
            FaultKind::Pauses => Action::Pause { replica },
            FaultKind::Partitions => Action::Cut {
                from: replica,
                to,
                both: flip,
            },
            FaultKind::Messages => {
                let flying = self.future.world.messages().map(|it| it.id).collect();
                match self.shuffled(flying).pop() {
                    Some(message) if flip => Action::Drop { message },
                    Some(message) => Action::Duplicate { message },
                    None => return,
                }
            }
            FaultKind::Timeouts => {
                // Half of the time, also time out another random replica, so that two candidates may compete.
                if flip {
                    self.future.act(Action::TimeOut { replica: to });
                }
                Action::TimeOut { replica }
            }
            FaultKind::Clocks => {
                let rate_ppm = self.pick(&[100_000, 500_000, 2_000_000]);
                Action::SetClock {
                    replica: id,
                    rate_ppm,
                }
            }
            FaultKind::Membership => return self.change_members(),
            FaultKind::Transfers => Action::TransferLeadership { to: Some(to) },
            FaultKind::Snapshots => Action::TakeSnapshot { replica },
            FaultKind::Disks if flip => Action::ForgetVote { replica },
            FaultKind::Disks => Action::LoseEntries { replica, count: 1 },
        };
        if self.future.act(action) && self.one_in(2) {
            self.future.act(Action::Restart { replica });
        }
    }
}

/// The building blocks of episodes.
impl Draw<'_, '_> {
    fn pause(&mut self) {
        let present = self.future.present;
        match self.rng.below(6) {
            0 | 1 => {}
            2 | 3 => self.await_event(StoryEvent::Committed),
            4 => self.future.wait(self.rng.between(1, 4 * present.hop_us)),
            _ => self.future.wait(present.settle_us),
        }
    }

    fn await_event(&mut self, event: StoryEvent) {
        self.future
            .wait_for(Some(event), self.future.present.settle_us);
    }

    fn await_leader(&mut self, hurried: Option<ReplicaId>) {
        let (present, until) = (self.future.present, Some(StoryEvent::LeaderElected));
        let us = 3 * present.election_us;
        let Some(id) = hurried.filter(|_| self.future.may(FaultKind::Timeouts)) else {
            self.future.wait_for(until, us);
            return;
        };
        // Try twice, because the first election may fail and only tell the candidate the newest term.
        for _ in 0..2 {
            self.future.act(Action::TimeOut { replica: id.into() });
            if self.future.wait_for(until, 6 * present.hop_us) {
                // Record a longer wait, so that the move still works if shrinking removes the forced timeout.
                self.future.moves.pop();
                self.future.moves.push(Move::Wait { us, until });
                return;
            }
        }
    }

    fn write(&mut self, at: Option<ReplicaId>) {
        self.written += 1;
        let wanted = std::mem::take(&mut self.wanted);
        self.wanted = self.shuffled(wanted);
        let write = self.wanted.pop();
        // Use a key that goals usually don't name, so that no write of a goal is made twice.
        let key = if self.future.present.order.goal.is_some() {
            "k"
        } else {
            "x"
        };
        let write = write.unwrap_or_else(|| format!("{key}={}", self.written));
        let (key, value) = write.split_once('=').unwrap_or((&write, ""));
        let (key, value) = (key.into(), value.into());
        self.send_request(at, Operation::Put { key, value }, None);
    }

    /// Sends a get for the key of the last request. If the cluster normally reads through the log, the get
    /// usually asks for a `ReadIndex` read instead.
    fn read(&mut self, at: Option<ReplicaId>) {
        let key = self.future.moves.iter().rev().find_map(|it| match it {
            Move::Do(Action::Request { operation, .. }) => Some(operation.key()),
            _ => None,
        });
        let key = key.unwrap_or("x").into();
        let by_index =
            self.future.world.view().protocol.reads == ReadMode::Log {} && !self.one_in(4);
        let is_allowed = !self.future.world.scenario().rules.has_no_opening_entry();
        let reads = (by_index && is_allowed).then_some(ReadMode::ReadIndex { followers: false });
        self.send_request(at, Operation::Get { key }, reads);
    }

    fn send_request(
        &mut self,
        at: Option<ReplicaId>,
        operation: Operation,
        reads: Option<ReadMode>,
    ) {
        let view = self.future.world.view();
        let last_working = ClientId(1 + view.workload.clients);
        let mut clients = view.clients.iter().filter(|it| it.id <= last_working);
        let idle = clients.find(|it| it.current.is_none() && !it.away);
        let client = idle.map_or(ClientId(1), |it| it.id);
        if let Some(id) = at.filter(|_| idle.is_some_and(|it| it.believed_leader != at)) {
            let replica = id.into();
            self.future.act(Action::Mislead { client, replica });
        }
        let client = Some(client);
        self.future.act(Action::request(client, operation, reads));
    }

    /// Disables a replica by isolating, crashing or pausing it, chosen at random among the faults that the
    /// search allows.
    fn silence(&mut self, id: ReplicaId) {
        let replica = id.into();
        let means = vec![
            Action::Isolate { replica },
            Action::crash(id),
            Action::Pause { replica },
        ];
        self.shuffled(means)
            .into_iter()
            .any(|it| self.future.act(it));
    }

    /// Partitions the network so that the leader is in a random group of at most half of the replicas,
    /// rounded up.
    fn narrow(&mut self) {
        let Some(leader) = self.leader() else { return };
        let mut group = self.everybody();
        group.sort_by_key(|&it| it != leader);
        group.truncate(1 + place(self.rng, group.len().div_ceil(2)));
        self.split(&group);
    }

    fn split(&mut self, group: &[ReplicaId]) {
        let all = self
            .future
            .world
            .scenario()
            .all_replicas()
            .map(|id| (id, Target::from(id)));
        let mut groups = vec![Vec::new(), Vec::new()];
        for (id, replica) in all {
            groups[usize::from(!group.contains(&id))].push(replica);
        }
        let is_all = groups[1].is_empty();
        self.future.act(if is_all {
            Action::HealAll {}
        } else {
            Action::Partition { groups }
        });
    }

    /// Slows a replica's clock if reads use leases, mostly within the drift that leases allow. Beyond that
    /// drift a stale read is not the protocol's fault, but a goal may ask for one.
    fn slow_down(&mut self, replica: ReplicaId) {
        let Some(drift_ppm) = self.drift_ppm() else {
            return;
        };
        let replicas = self.future.world.view().replicas;
        let fastest_ppm = replicas.iter().map(|it| it.clock_rate_ppm).max();
        let allowed = fastest_ppm.unwrap_or(0).div_ceil(10_000 + drift_ppm / 100) + 1;
        let rate_ppm = 10_000 * if self.one_in(4) { 10 } else { allowed };
        self.future.act(Action::SetClock { replica, rate_ppm });
    }

    fn mend(&mut self) {
        let view = self.future.world.view();
        if !view.cuts.is_empty() || !view.clogs.is_empty() {
            self.future.act(Action::HealAll {});
        }
        for it in view.replicas {
            let replica = it.id.into();
            match it.status {
                Status::Running => false,
                Status::Paused => self.future.act(Action::Resume { replica }),
                Status::Crashed => self.future.act(Action::Restart { replica }),
            };
        }
    }

    fn leader(&self) -> Option<ReplicaId> {
        self.future.world.view().leader
    }

    /// Returns the drift that leases allow, or `None` if reads are not served by lease.
    fn drift_ppm(&self) -> Option<u32> {
        match self.future.world.view().protocol.reads {
            ReadMode::Lease { drift_ppm } => Some(drift_ppm),
            _ => None,
        }
    }

    fn everybody(&mut self) -> Vec<ReplicaId> {
        self.shuffled(self.future.world.scenario().all_replicas().collect())
    }

    fn replica(&mut self) -> ReplicaId {
        self.everybody()[0]
    }

    fn group(&mut self) -> Vec<ReplicaId> {
        let mut group = self.everybody();
        group.truncate(1 + place(self.rng, group.len()));
        group
    }

    fn one_in(&mut self, times: u32) -> bool {
        self.rng.below(times) == 0
    }

    fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[place(self.rng, items.len())]
    }

    fn shuffled<T>(&mut self, mut items: Vec<T>) -> Vec<T> {
        for last in (1..items.len()).rev() {
            items.swap(last, place(self.rng, last + 1));
        }
        items
    }
}

/// Returns a small group that could elect the candidate: the candidate itself, and voters from `running`
/// until they form a quorum of its configuration. Only voters whose logs are not more up to date than the
/// candidate's are taken (§5.4.1). Returns `None` if there are too few, or if the candidate is not a voter.
fn quorum_for(candidate: &ReplicaView, running: &[ReplicaView]) -> Option<Vec<ReplicaId>> {
    let end = |it: &ReplicaView| (it.log.terms.last().copied(), it.log.last_index);
    let halves = [&candidate.membership.voters, &candidate.membership.outgoing];
    let votes = |id| halves.iter().any(|it| it.contains(&id));
    let mut willing = running
        .iter()
        .filter(|it| it.id != candidate.id && votes(it.id) && end(it) <= end(candidate));
    let mut group = vec![votes(candidate.id).then_some(candidate.id)?];
    for half in halves.iter().filter(|it| !it.is_empty()) {
        while 2 * half.iter().filter(|it| group.contains(it)).count() <= half.len() {
            group.push(willing.next()?.id);
        }
    }
    Some(group)
}
