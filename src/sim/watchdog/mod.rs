//! The watchdog: reports when progress is long overdue.
//!
//! The checkers verify *safety*: that nothing bad happens. The watchdog observes *liveness*: that something
//! good eventually happens. No single moment can prove that a cluster is stuck, because it may always make
//! progress in the next one. So a report is a notice and not a verdict, and it never stops a world.
//!
//! The watchdog allows ten of the longest timeouts, during which a quorum could communicate, for each of
//! these:
//!
//! - an **election**, when no leader can communicate with a quorum of its configuration, though another
//!   replica could;
//! - a **commit**, when the leader has uncommitted entries;
//! - the end of a membership **change** whose new members can communicate with the leader;
//! - an **answer** to a client that has sent its request to the leader, or to a replica that can communicate
//!   with the leader.
//!
//! A candidate that is still fetching a newer log from others (`src/raft/protocol/catch_up.rs`), and a new
//! member that is still catching up, count as making progress.
//!
//! The wait for an election is measured in election timeouts. The other waits are measured in election
//! timeouts, request timeouts, or round trips with their disk writes, whichever is longest. If messages are
//! lost at random, each wait is multiplied by the number of attempts that a round trip needs.
//!
//! Two replicas can communicate if both are running, neither clock is stalled, and neither link between them
//! is cut, is clogged, or loses more than half of its messages. A group of such replicas is a quorum if it
//! has a majority in each half of every configuration that may be in force.
//!
//! The reasons in a report are the decisions that the [rules](raftarium_raft::rules) returned. The watchdog
//! inspects the world four times per election timeout of virtual time, and changes nothing: a world has the
//! same digest with and without the watchdog's reports.

mod progress;
mod reach;
mod sight;
mod timeouts;
mod words;

use litemap::LiteMap;
use progress::{ChangeProgress, CommitProgress, ElectionProgress, FirstSnapshot, Newcomer};
use raftarium_raft::kv::ClientId;
use raftarium_raft::variant::Variant;
use raftarium_raft::{Leader, LogIndex, ProgressState, Replica, ReplicaId};
use raftarium_sentence::Text;
use reach::Reach;
pub(super) use sight::WorldSight;
use timeouts::Timeouts;

use super::checkers::Configuration;
use super::scenario::action::Action;
use super::server::{Server, TermLeader};
use super::view::trace::Stuck;

/// The factor by which the wait grows between repeated reports of the same stall.
const AGAIN: u64 = 10;
/// The number of inspections per election timeout.
const LOOKS: u64 = 4;
/// The minimum time between two inspections, in microseconds.
const LOOK_US_MIN: u64 = 1_000;

/// Progress that is overdue, and the reason. It becomes a `TraceEvent::Stuck`.
pub(super) struct Report {
    pub(super) what: Stuck,
    pub(super) since_us: u64,
    pub(super) why: Text,
}

/// The state that the watchdog keeps between inspections.
#[derive(Clone, Debug, Default)]
pub(super) struct Watchdog {
    /// The time of the next inspection.
    next_us: u64,
    /// The time of the last inspection.
    last_us: u64,
    /// The newest configuration that is known to be committed.
    committed: Option<Configuration>,
    /// The wait for a leader that can commit. It restarts when a new entry is applied, or when a lagging
    /// candidate fetches more of the log.
    election: Wait<ElectionProgress>,
    /// The numbers of pre-votes started and elections won when the wait for a leader began.
    before: Past,
    /// The leader that can communicate with a quorum, and the time at which the watchdog first saw it lead.
    led: Option<Since<TermLeader>>,
    /// The wait for the leader's commit index to advance, while its log has uncommitted entries.
    commit: Wait<CommitProgress>,
    /// The wait for the new members of a membership change to catch up further.
    change: Wait<ChangeProgress>,
    /// For each new member, the one snapshot transfer that counts as progress.
    snapshots: LiteMap<ReplicaId, FirstSnapshot>,
    /// The pending request of each client.
    requests: LiteMap<ClientId, PendingRequest>,
    /// The earliest time at which overdue requests may be reported again.
    requests_again_us: u64,
    request_reports: u32,
}

/// A client's pending request.
#[derive(Clone, Copy, Debug)]
struct PendingRequest {
    sequence: u64,
    /// The time at which the watchdog first saw the request.
    since_us: u64,
    /// The time, in microseconds, that the request has waited while an answer was possible. This counts time
    /// spent waiting for a replica that could communicate with the leader, and time without a leader while a
    /// quorum could communicate.
    well_us: u64,
}

/// The numbers of pre-votes started and elections won at some earlier moment, from which a report computes how many
/// have occurred since.
#[derive(Clone, Debug, Default)]
pub(super) struct Past {
    /// The number of pre-votes that each replica had started.
    pre_votes_started: LiteMap<ReplicaId, u64>,
    elections_won: u64,
    /// The number of elections that each replica has started since that moment.
    elections_since: LiteMap<ReplicaId, u64>,
}

/// A state, with the time at which the watchdog first saw it.
#[derive(Clone, Copy, Debug)]
struct Since<K> {
    state: K,
    since_us: u64,
}

/// Tracks how long a state that should be temporary has lasted.
#[derive(Clone, Debug)]
struct Wait<K> {
    /// The cluster's progress that should soon change, and when it was first seen. `None` if nothing is
    /// pending.
    now: Option<Since<K>>,
    reports: u32,
}

impl<K> Default for Wait<K> {
    fn default() -> Self {
        Self {
            now: None,
            reports: 0,
        }
    }
}

impl<K: PartialEq> Wait<K> {
    /// Records the state that the watchdog is waiting to see change (`like`), or `None` if nothing is
    /// pending. If the same state has lasted long enough for a report, returns the time at which it began.
    /// Each further report of that state takes ten times as long.
    fn watch(&mut self, now_us: u64, like: Option<K>, timeout_us: u64) -> Option<u64> {
        if self.now.as_ref().map(|it| &it.state) != like.as_ref() {
            self.now = like.map(|state| Since {
                state,
                since_us: now_us,
            });
            self.reports = 0;
        }
        let since_us = self.now.as_ref()?.since_us;
        let is_due = now_us - since_us >= longer(timeout_us, self.reports);
        self.reports += u32::from(is_due);
        is_due.then_some(since_us)
    }

    /// True if the wait has just begun, or if nothing is being waited for.
    fn begins(&self, now_us: u64) -> bool {
        self.now.as_ref().is_none_or(|it| it.since_us == now_us)
    }
}

/// Returns the timeout for the next report of a stall, given the number of earlier reports.
fn longer(timeout_us: u64, reports: u32) -> u64 {
    timeout_us.saturating_mul(AGAIN.saturating_pow(reports))
}

impl Watchdog {
    /// Handles an action from outside. A change of connectivity triggers an inspection right away. A forced
    /// timeout, a manual tick or a leadership transfer restarts the wait for a leader, and a change of the
    /// client network restarts the waits for answers. Actions that are not listed here, such as changes to
    /// the protocol, the timeouts or a clock, restart all waits.
    pub(super) fn on_action(&mut self, action: &Action) {
        match action {
            Action::Crash { .. }
            | Action::Restart { .. }
            | Action::Pause { .. }
            | Action::Resume { .. }
            | Action::Cut { .. }
            | Action::Heal { .. }
            | Action::Isolate { .. }
            | Action::Rejoin { .. }
            | Action::Partition { .. }
            | Action::HealAll {}
            | Action::Clog { .. }
            | Action::Unclog { .. }
            | Action::SetNetwork { .. }
            | Action::SetLink { .. } => self.next_us = 0,
            Action::TimeOut { .. } | Action::Heartbeat { .. } | Action::Tick { .. } | Action::TransferLeadership { .. } => {
                self.election = Wait::default();
            }
            Action::SetClientNetwork { .. } => self.requests.clear(),
            Action::Deliver { .. }
            | Action::Drop { .. }
            | Action::DeliverAll {}
            | Action::DropAll {}
            | Action::Duplicate { .. }
            | Action::Hold { .. }
            | Action::HoldNext { .. }
            | Action::Release { .. }
            | Action::Request { .. }
            | Action::Leave { .. }
            | Action::Return { .. }
            | Action::Mislead { .. }
            | Action::SetWorkload { .. }
            | Action::SetStoppedBy { .. }
            | Action::Reseed { .. }
            | Action::ChangeMembership { .. }
            | Action::TakeSnapshot { .. }
            | Action::SetSnapshots { .. }
            // A change of disk latency needs no handling, because the watchdog's timeouts are recomputed at
            // each inspection.
            | Action::SetDisk { .. } => {}
            _ => self.begin_anew(),
        }
    }

    fn begin_anew(&mut self) {
        *self = Self {
            committed: self.committed.take(),
            last_us: self.last_us,
            ..Self::default()
        };
    }

    /// Counts an election, which unlike a pre-vote begins a term.
    pub(super) fn on_election_started(&mut self, replica: ReplicaId) {
        *self.before.elections_since.entry(replica).or_insert(0) += 1;
    }

    /// Records a configuration that a leader has committed.
    pub(super) fn on_committed(&mut self, configuration: Configuration) {
        let known = self
            .committed
            .as_ref()
            .map_or(LogIndex(0), |it| it.at.index);
        if configuration.at.index > known {
            self.committed = Some(configuration);
        }
    }

    /// True if the next inspection is due.
    pub(super) fn is_due(&self, now_us: u64) -> bool {
        now_us >= self.next_us
    }

    /// Inspects the world, and returns a report for each kind of progress that is overdue.
    pub(super) fn look(&mut self, world: &WorldSight<'_>) -> Vec<Report> {
        let now_us = world.now_us;
        let reach = Reach::of(world);
        let timeouts = Timeouts::of(world, &reach);
        let passed_us = now_us - self.last_us;
        self.last_us = now_us;
        self.next_us = now_us + (timeouts.election_us / LOOKS).max(LOOK_US_MIN);
        let leader = reach.leader();
        self.led = leader.map(TermLeader::of).map(|state| match self.led {
            Some(before) if before.state == state => before,
            _ => Since {
                state,
                since_us: now_us,
            },
        });
        let mut stuck = Vec::from_iter(self.look_for_leader(world, &reach, &timeouts));
        let Some((replica, progress)) = leader.and_then(|it| Some((it, it.leadership()?))) else {
            self.commit = Wait::default();
            self.change = Wait::default();
            // While a quorum can communicate, pending requests keep accumulating waiting time even without a
            // leader.
            if reach.quorum(self.committed.as_ref()).is_some() {
                for pending in self.requests.iter_mut().map(|(_, pending)| pending) {
                    pending.well_us += passed_us;
                }
            }
            return stuck;
        };
        let before = stuck.len();
        stuck.extend(self.look_at_commit(world, replica, &timeouts));
        stuck.extend(self.look_at_change(world, &reach, replica, progress, &timeouts));
        let reported = stuck.len() > before || self.commit.reports > 0;
        stuck.extend(self.look_at_requests(world, &reach, replica, &timeouts, passed_us, reported));
        stuck
    }

    /// Returns a report if the cluster has been without a working leader for too long, although a quorum can
    /// communicate. A leader that lasts less than an election timeout and commits nothing does not count as
    /// working.
    fn look_for_leader(
        &mut self,
        world: &WorldSight<'_>,
        reach: &Reach,
        timeouts: &Timeouts,
    ) -> Option<Report> {
        let now_us = world.now_us;
        let quorum = reach.quorum(self.committed.as_ref());
        let holds_out = self
            .led
            .is_some_and(|led| now_us - led.since_us >= timeouts.election_us);
        let like = quorum.as_ref().filter(|_| !holds_out);
        let running = world.servers.iter().filter_map(Server::volatile);
        let fetched = running.map(|it| it.fetched).sum();
        let like = like.map(|_| ElectionProgress {
            last_applied: world.last_applied,
            fetched,
        });
        let since_us = self.election.watch(now_us, like, timeouts.elect_us);
        if self.election.begins(now_us) {
            self.before = Past::of(world);
        }
        let (since_us, quorum) = (since_us?, quorum?);
        Some(Report {
            why: words::no_leader(world, reach, &quorum, &self.before, since_us),
            what: Stuck::Election { quorum },
            since_us,
        })
    }

    fn look_at_commit(
        &mut self,
        world: &WorldSight<'_>,
        leader: &Replica,
        timeouts: &Timeouts,
    ) -> Option<Report> {
        let (id, term, index) = (leader.id(), leader.term(), leader.commit_index());
        // Without a no-op, the entries of older terms correctly wait for a client's command (§5.4.2).
        let awaits_command =
            leader.log().last().term < term && leader.flaws().has_variant(Variant::NoOpeningEntry);
        let waits = leader.log().last_index() > index && !awaits_command;
        let like = waits.then_some(CommitProgress {
            leader: TermLeader { id, term },
            commit_index: index,
        });
        let since_us = self.commit.watch(world.now_us, like, timeouts.commit_us)?;
        Some(Report {
            why: words::commit(world, leader, since_us),
            what: Stuck::Commit {
                leader: id,
                term,
                index: index.next(),
            },
            since_us,
        })
    }

    fn look_at_change(
        &mut self,
        world: &WorldSight<'_>,
        reach: &Reach,
        replica: &Replica,
        leader: &Leader,
        timeouts: &Timeouts,
    ) -> Option<Report> {
        let like = self.newcomers(reach, replica, leader);
        let newcomers: Vec<_> = like.iter().flatten().map(|it| it.id).collect();
        let like = like.map(|newcomers| ChangeProgress {
            leader: TermLeader::of(replica),
            newcomers,
        });
        let since_us = self.change.watch(world.now_us, like, timeouts.commit_us)?;
        Some(Report {
            why: words::change(world, replica, leader, &newcomers, since_us),
            what: Stuck::Change {
                leader: replica.id(),
                newcomers,
            },
            since_us,
        })
    }

    /// Returns the progress of the future voters that a membership change waits for. Returns `None` if there
    /// is no change, or if one of them cannot communicate with the leader.
    fn newcomers(
        &mut self,
        reach: &Reach,
        replica: &Replica,
        leader: &Leader,
    ) -> Option<Vec<Newcomer>> {
        let change = leader.change.as_ref()?;
        let mut newcomers = Vec::new();
        for &id in change
            .voters
            .iter()
            .filter(|&&id| !replica.membership().votes(id))
        {
            let progress = leader.followers.get(id)?;
            if !reach.can_talk(replica.id(), id) {
                return None;
            }
            let match_index = progress.match_index;
            let sent = match &progress.state {
                ProgressState::Snapshot {
                    snapshot, offset, ..
                } => {
                    let current = FirstSnapshot {
                        match_index,
                        last_index: snapshot.last.index,
                    };
                    let first = self.snapshots.entry(id).or_insert(current);
                    if first.match_index != match_index {
                        *first = current;
                    }
                    (first.last_index == current.last_index).then_some(*offset)
                }
                _ => None,
            };
            newcomers.push(Newcomer {
                id,
                match_index,
                snapshot_bytes: sent.unwrap_or(u64::MAX),
            });
        }
        Some(newcomers)
    }

    /// Reports a client that has waited too long, although the leader could answer it. Stays silent if
    /// `reported` is true: a commit that was reported as stalled is still stalled, or this inspection has
    /// reported a stalled membership change. That stall is then the cause.
    fn look_at_requests(
        &mut self,
        world: &WorldSight<'_>,
        reach: &Reach,
        leader: &Replica,
        timeouts: &Timeouts,
        passed_us: u64,
        reported: bool,
    ) -> Option<Report> {
        let Some(timeout_us) = timeouts.answer_us else {
            self.requests.clear();
            return None;
        };
        // Count for how long each request has waited while it could have been answered.
        let now_us = world.now_us;
        let mut waiting = LiteMap::new();
        for client in world.clients.iter().filter(|client| !client.is_away()) {
            // A request that is never repeated may stay unanswered in a healthy cluster.
            let Some(request) = client.current().filter(|request| !request.is_sent_once) else {
                continue;
            };
            let sequence = request.sequence;
            let pending = self.requests.get(&client.id());
            let mut pending = match pending.filter(|pending| pending.sequence == sequence) {
                Some(pending) => *pending,
                None => PendingRequest {
                    sequence,
                    since_us: now_us,
                    well_us: 0,
                },
            };
            let hears = |id| id == leader.id() || reach.can_talk(leader.id(), id);
            if pending.since_us < now_us && request.asked().is_some_and(hears) {
                pending.well_us += passed_us;
            }
            waiting.insert(client.id(), pending);
        }
        self.requests = waiting;
        // Report the first request that has waited too long, and count the others.
        let mut late = self.requests.iter().filter(|(_, pending)| {
            now_us - pending.since_us >= timeout_us && pending.well_us >= timeout_us / 2
        });
        let Some((&client, &pending)) = late.next() else {
            if self.requests.is_empty() {
                (self.requests_again_us, self.request_reports) = (0, 0);
            }
            return None;
        };
        if reported || now_us < self.requests_again_us {
            return None;
        }
        let others = late.count();
        self.request_reports += 1;
        self.requests_again_us = now_us + longer(timeout_us, self.request_reports);
        Some(Report {
            why: words::request(world, leader, client, others, pending.since_us),
            what: Stuck::Request {
                client,
                sequence: pending.sequence,
                leader: leader.id(),
            },
            since_us: pending.since_us,
        })
    }
}

impl Past {
    fn pre_votes_started_by(&self, replica: ReplicaId) -> u64 {
        self.pre_votes_started.get(&replica).copied().unwrap_or(0)
    }

    fn of(world: &WorldSight<'_>) -> Self {
        let mut pre_votes_started = LiteMap::with_capacity(world.servers.len());
        for server in world.servers {
            if let Some(memory) = server.volatile() {
                pre_votes_started.insert(server.id(), memory.pre_votes_started);
            }
        }
        Self {
            pre_votes_started,
            elections_won: world.elections_won,
            elections_since: LiteMap::new(),
        }
    }
}
