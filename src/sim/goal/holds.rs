//! Evaluates conditions. This is the only module that defines the meaning of each condition.

use raftarium_raft::{Log, LogIndex, Payload, ReplicaId, Term};

use super::actions::is_called;
use super::writes::{Write, find};
use super::{Goal, InSync, ReplicaIs};
use crate::scenario::action::{Action, Target};
use crate::server::Server;
use crate::view::trace::TraceEvent;
use crate::view::{RoleKind, Status};
use crate::world::{World, is_about, narration_event};

/// The state kept between events for a condition and its nested conditions.
#[derive(Clone, Debug, Default)]
pub(super) struct Memory {
    /// The meaning depends on the condition. `event`: the number of occurrences. `did`: 1 if the action was
    /// performed. `then`: the number of parts that have held. `hold`: one more than the time since which the
    /// part has held, in microseconds, or 0 if it does not hold.
    mark: u64,
    parts: Vec<Memory>,
}

impl Memory {
    fn part(&mut self, number: usize) -> &mut Self {
        while self.parts.len() <= number {
            self.parts.push(Self::default());
        }
        &mut self.parts[number]
    }
}

/// A world right after an event.
pub(super) struct AfterEvent<'a> {
    pub(super) world: &'a World,
    pub(super) now_us: u64,
    /// The number of the last event already examined. Notices from later events are new.
    pub(super) looked: u64,
    /// The action that the user has just performed or attempted, if any.
    pub(super) did: Option<&'a Action>,
    pub(super) writes: &'a [Write],
}

impl AfterEvent<'_> {
    /// True if the condition holds now. Never short-circuits, because each condition must update its memory
    /// after every event.
    pub(super) fn holds(&self, goal: &Goal, memory: &mut Memory) -> bool {
        if let Some(parts) = &goal.all {
            return self.count(parts, memory) == parts.len();
        }
        if let Some(parts) = &goal.any {
            return self.count(parts, memory) > 0;
        }
        if let Some(part) = &goal.not {
            return !self.holds(part, memory.part(0));
        }
        if let Some(parts) = &goal.then {
            let done = usize::try_from(memory.mark).unwrap_or(usize::MAX);
            if let Some(next) = parts.get(done)
                && self.holds(next, memory.part(done))
            {
                memory.mark += 1;
            }
            return memory.mark == parts.len() as u64;
        }
        if let Some(part) = &goal.hold {
            if !self.holds(part, memory.part(0)) {
                memory.mark = 0;
                return false;
            }
            if memory.mark == 0 {
                memory.mark = self.now_us + 1;
            }
            return self.now_us + 1 - memory.mark >= goal.for_us.unwrap_or_default();
        }
        if goal.event.is_some() {
            let new = self.world.observers.notices_after(self.looked);
            memory.mark += new.filter(|it| is_meant(goal, it)).count() as u64;
            return memory.mark >= goal.times.unwrap_or(1);
        }
        if let Some(name) = &goal.did {
            let is_it =
                |action: &Action| is_called(action, name) && about(goal, |id| action.names(id));
            memory.mark |= u64::from(self.did.is_some_and(is_it));
            return memory.mark > 0;
        }
        self.is_so(goal)
    }

    /// Returns the number of conditions in `parts` that hold.
    fn count(&self, parts: &[Goal], memory: &mut Memory) -> usize {
        let parts = parts.iter().enumerate();
        parts
            .filter(|(number, part)| self.holds(part, memory.part(*number)))
            .count()
    }

    /// Evaluates a condition that depends only on the current state of the world.
    fn is_so(&self, goal: &Goal) -> bool {
        let world = self.world;
        if let Some(leaders) = goal.leaders {
            return world.leaders().count() as u64 >= leaders;
        }
        if let Some(target) = goal.leader {
            let leader = world.leader();
            return leader.is_some()
                && (target == Target::Any || leader.map(Target::Replica) == Some(target));
        }
        if let Some(running) = goal.running {
            return world.servers.iter().filter(|it| it.is_running()).count() as u64 == running;
        }
        if let Some(target) = goal.replica {
            let fits = |it: &&Server| target == Target::Any || target == Target::Replica(it.id());
            return world
                .servers
                .iter()
                .filter(fits)
                .any(|server| self.replica_matches(goal, server));
        }
        if let Some(in_sync) = &goal.in_sync {
            return self.is_in_sync(in_sync)
                && goal
                    .client_entry
                    .is_none_or(|wanted| wanted == self.leader_has_client_entry());
        }
        if let Some(write) = &goal.write {
            return find(self.writes, write).is_some_and(|write| self.is_written(goal, write));
        }
        let mut broken = world.violation().into_iter().chain(world.broken());
        match goal.broken.as_deref() {
            Some("any") => broken.next().is_some(),
            Some(name) => (broken.chain(world.second_vote())).any(|it| it.property().name == name),
            None => false,
        }
    }

    /// True if the server's replica satisfies all qualifying fields of a `replica` condition.
    fn replica_matches(&self, goal: &Goal, server: &Server) -> bool {
        let log = self.world.log_of(server.id());
        let replica = server.volatile().map(|it| &it.replica);
        let has = |write: &str| {
            let write = find(self.writes, write);
            write.is_some_and(|it| it.places.iter().any(|place| place.is_in(log)))
        };
        goal.is.is_none_or(|is| is_now(server, is))
            && goal.log.as_ref().is_none_or(|terms| {
                let entries = log.entries_from(LogIndex(0));
                entries.len() == terms.len()
                    && entries
                        .zip(terms)
                        .all(|(entry, term)| entry.term.0 == *term)
            })
            && goal
                .commit
                .is_none_or(|least| replica.map_or(0, |it| it.commit_index().0) >= least)
            && goal.skips_term.is_none_or(|skips| skips_term(log) == skips)
            && goal.has.as_ref().is_none_or(|write| has(write))
            && goal.lacks.as_ref().is_none_or(|write| !has(write))
            && goal.members.as_ref().is_none_or(|members| {
                replica.is_some_and(|it| {
                    let now = it.membership();
                    now.outgoing.is_empty()
                        && now.voters.len() == members.len()
                        && members.iter().all(|id| now.voters.contains(id))
                })
            })
            && goal.longer_than.is_none_or(|other| {
                let other = match other {
                    Target::Replica(id) => Some(id),
                    _ => self.world.leader(),
                };
                other.is_some_and(|id| log.last_index() > self.world.log_of(id).last_index())
            })
    }

    fn is_in_sync(&self, in_sync: &InSync) -> bool {
        let Some(leader) = self.world.leader() else {
            return false;
        };
        let last = self.world.log_of(leader).last_index();
        let is_wanted = |id: ReplicaId| match in_sync {
            InSync::These(ids) => id == leader || ids.contains(&id),
            InSync::All(_) => true,
        };
        self.world
            .servers
            .iter()
            .filter(|it| is_wanted(it.id()))
            .all(|server| {
                server.running().is_some_and(|it| {
                    it.replica.log().last_index() == last && it.replica.commit_index() == last
                })
            })
    }

    /// True if the leader's log, or the snapshot that precedes it, holds an entry from a client.
    fn leader_has_client_entry(&self) -> bool {
        let leader = self.world.leader();
        let server = self.world.servers.iter().find(|it| Some(it.id()) == leader);
        server.and_then(Server::volatile).is_some_and(|leader| {
            // The entries that a snapshot has replaced are known only from the store.
            let has_applied = leader.store.sessions() > 0 || !leader.store.is_empty();
            let mut entries = leader.replica.log().entries_from(LogIndex(0));
            has_applied || entries.any(|entry| matches!(entry.payload, Payload::Command(_)))
        })
    }

    /// True if the write satisfies all qualifying fields of a `write` condition.
    fn is_written(&self, goal: &Goal, write: &Write) -> bool {
        let servers = || self.world.servers.iter();
        let logs = || servers().map(|it| (it, self.world.log_of(it.id())));
        let places = || write.places.iter();
        goal.taken
            .is_none_or(|taken| taken != write.places.is_empty())
            && goal.on.is_none_or(|on| {
                // A client may have sent the write twice. Count the copy that is in the most logs.
                let counts =
                    places().map(|place| logs().filter(|(_, log)| place.is_in(log)).count());
                counts.max().unwrap_or(0) as u64 == on
            })
            && goal.copies.is_none_or(|copies| {
                let running = logs().filter(|(server, _)| server.is_running());
                let mut counts =
                    running.map(|(_, log)| places().filter(|it| it.is_in(log)).count());
                counts.any(|count| count as u64 >= copies)
            })
            && goal
                .committed
                .is_none_or(|committed| committed == places().any(|it| it.committed))
            && goal
                .acknowledged
                .is_none_or(|expected| expected == write.acknowledged)
    }
}

/// True if the goal names no specific replica, or if `is_about` accepts the replica that it names.
fn about(goal: &Goal, is_about: impl Fn(ReplicaId) -> bool) -> bool {
    match goal.replica {
        Some(Target::Replica(id)) => is_about(id),
        _ => true,
    }
}

/// True if a trace event matches the goal's `event` condition.
fn is_meant(goal: &Goal, what: &TraceEvent) -> bool {
    let (client, took_us) = match what {
        TraceEvent::Answered {
            client, took_us, ..
        }
        | TraceEvent::GaveUp {
            client, took_us, ..
        } => (Some(*client), Some(*took_us)),
        TraceEvent::StaleRead { client, .. } | TraceEvent::SessionRenewed { client, .. } => {
            (Some(*client), None)
        }
        _ => (None, None),
    };
    goal.event == narration_event(what)
        && about(goal, |id| is_about(what, id))
        && goal.client.is_none_or(|it| client == Some(it))
        && goal
            .within_us
            .is_none_or(|most| took_us.is_some_and(|it| it <= most))
}

fn is_now(server: &Server, is: ReplicaIs) -> bool {
    let role = match is {
        ReplicaIs::Running => return server.is_running(),
        ReplicaIs::Paused => return server.status() == Status::Paused,
        ReplicaIs::Crashed => return server.status() == Status::Crashed,
        ReplicaIs::Follower => RoleKind::Follower,
        ReplicaIs::PreCandidate => RoleKind::PreCandidate,
        ReplicaIs::Candidate => RoleKind::Candidate,
        ReplicaIs::Leader => RoleKind::Leader,
    };
    server.is_running() && server.role() == role
}

/// True if the log has two adjacent entries whose terms differ by more than one.
fn skips_term(log: &Log) -> bool {
    let mut index = log.last_index();
    // Walk backwards from the end of the log, one term at a time.
    while let Some(first) = log.first_index_of_term_at(index)
        && first > log.first_index()
    {
        index = first.previous();
        if log.term_at(index).map(|Term(term)| Term(term + 1)) < log.term_at(first) {
            return true;
        }
    }
    false
}
