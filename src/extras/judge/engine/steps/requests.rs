//! The steps of a script that make requests.

use raftarium_history::Operation;

use super::Steps;
use crate::checks::raft::View;
use crate::data::failure::{Cause, Goal, Kind, Problem, Seconds, Sign};
use crate::data::run::Role;
use crate::data::script::Request;
use crate::engine::Judge;
use crate::engine::resends::Attempts;

// These times are multiplied by the stretch.
/// The minimum time from sending a request that is refused to sending the request that replaces it.
const RETRY_US: u64 = 50_000;
/// A step that can't fail the run gives up after this long without progress.
const STALL_US: u64 = 1_500_000;

/// The time between two writes of a burst.
const BURST_US: u64 = 4_000;
/// The number of reads that the step `MeasureReads` makes, to measure how many log entries a read adds.
const READS: u64 = 4;
/// A value that no client writes, so that a `cas` from it must fail.
const FOREIGN: i64 = 500;

/// The state of the steps that make requests.
#[derive(Debug, Default)]
pub(super) struct Progress {
    pub(super) key: u32,
    /// True if the last [`Step::CommitEntries`](super::Step::CommitEntries) got all its entries.
    pub(super) has_filled: bool,
    /// The client of the last request.
    pub(super) client: usize,
    /// True while the step waits for the answer to its last request.
    is_open: bool,
    /// The client that waits with a write whose answers are dropped.
    pub(super) unanswered: Option<usize>,
    /// The number of requests that the step has made. In the step `CommitEntries`, it is the number of entries
    /// committed so far.
    count: u64,
    /// The time of the step's last request or progress.
    last_us: u64,
    before: Baseline,
}

/// The state of the run when a step began.
#[derive(Clone, Copy, Debug, Default)]
struct Baseline {
    leader: View,
    /// The number of messages between replicas.
    messages: u64,
    /// The number of acknowledged writes.
    writes: u64,
}

impl Progress {
    pub(super) fn last(&self, judge: &Judge) -> Attempts {
        let client = judge.clients.get(self.client);
        client.map_or_default(|client| client.attempts.clone())
    }
}

impl Judge {
    /// Returns a client that has no open request, `preferred` if possible.
    fn free_client(&self, preferred: usize) -> Option<usize> {
        let count = self.clients.len();
        let mut places = (0..count).map(|more| (preferred + more) % count);
        places.find(|&place| self.clients[place].open.is_none())
    }

    /// Makes the client at index `place`, which must be idle, send a request to `node`. Returns the unique
    /// value that the request writes if it is a write or a `cas`.
    pub(super) fn request(&mut self, place: usize, node: usize, key: u32, request: Request) -> i64 {
        self.clients[place].requests += 1;
        let value = self.clients[place].value();
        let cas = |expected: i64| Operation::Cas {
            expected: expected.into(),
            new: value.into(),
        };
        let operation = match request {
            Request::Read => Operation::Read,
            Request::Write => Operation::Write(value.into()),
            Request::Cas => cas(self.ledger.known[key as usize].unwrap_or(FOREIGN)),
            Request::WrongCas => cas(FOREIGN),
            Request::Put(value) => Operation::Write(value.into()),
            Request::Swap(from, to) => Operation::Cas {
                expected: from.into(),
                new: to.into(),
            },
        };
        self.call(place, node, key, operation);
        value
    }
}

impl Steps {
    fn begin_requests(&mut self, judge: &mut Judge) {
        if self.is_new {
            let view = judge.recorder.checker.view(self.target(judge));
            let progress = &mut self.requests;
            (progress.is_open, progress.count, progress.last_us) = (false, 0, judge.now_us);
            progress.before = Baseline {
                leader: view,
                messages: judge.staged.messages,
                writes: judge.staged.writes,
            };
            judge.phases.progress.late = 0;
            judge.phases.progress.refused = None;
        }
    }

    fn is_stalled(&self, judge: &Judge) -> bool {
        judge.now_us >= self.requests.last_us + STALL_US * judge.settings.stretch
    }

    /// Returns the replica to send the next request to: the connected leader, or else each connected replica
    /// in turn.
    fn target(&self, judge: &Judge) -> usize {
        let out: Vec<usize> = (0..judge.nodes.len())
            .filter(|&node| !judge.is_connected(node))
            .collect();
        judge
            .connected_leader()
            .unwrap_or_else(|| judge.other_than(&out, self.requests.count))
    }

    /// Makes a request, if the step has no open request, the retry pause is over and a client is free.
    /// Returns the value that the request may write, or `None` if no request was made.
    fn try_request(&mut self, judge: &mut Judge, request: Request) -> Option<i64> {
        let node = self.target(judge);
        let progress = &mut self.requests;
        progress.is_open = progress.is_open && judge.clients[progress.client].open.is_some();
        let is_due = progress.count == 0
            || judge.now_us >= progress.last_us + RETRY_US * judge.settings.stretch;
        progress.client = judge
            .free_client(progress.client)
            .filter(|_| is_due && !progress.is_open)?;
        (progress.is_open, progress.last_us) = (true, judge.now_us);
        progress.count += 1;
        Some(judge.request(progress.client, node, progress.key, request))
    }

    /// True if the step's last request has got a definite answer.
    fn is_answered(&self, judge: &Judge) -> bool {
        self.requests.is_open && judge.clients[self.requests.client].attempts.is_answered
    }

    pub(super) fn ask(&mut self, judge: &mut Judge, request: Request) -> bool {
        self.begin_requests(judge);
        if self.is_answered(judge)
            || judge.clients.is_empty()
            || request == Request::Read && !judge.has_reads()
        {
            return true;
        }
        self.try_request(judge, request);
        if self.requests.count > 0 && judge.has_waited(self.since_us) {
            let (kind, cause) = match request {
                Request::Read => ("read", Cause::ReadUnanswered),
                Request::Write | Request::Put(_) => ("write", Cause::NotCommitted),
                Request::Cas | Request::WrongCas | Request::Swap(..) => {
                    ("cas", Cause::CasUnanswered)
                }
            };
            let sign = match &judge.phases.progress.refused {
                Some(last) => Sign::LastRefusal(last.clone()),
                None => Sign::RequestsUnanswered,
            };
            if !judge.excuse_late_writes() {
                self.fail_waiting(judge, Goal::Request(kind), sign, cause);
            }
        }
        false
    }

    pub(super) fn measure_reads(&mut self, judge: &mut Judge) -> bool {
        if !judge.has_sessions() {
            return true;
        }
        // Skip the measurement if a client has an open request, because that request could add a log entry
        // too.
        if self.is_new && judge.clients.iter().any(|client| client.open.is_some()) {
            return true;
        }
        self.begin_requests(judge);
        let (leader, progress) = (self.target(judge), &mut self.requests);
        let client = &judge.clients[progress.client];
        if client.open.is_some() {
            return false;
        }
        let (before, now) = (progress.before.leader, judge.recorder.checker.view(leader));
        let is_spoiled =
            progress.count > 0 && (!client.attempts.is_answered || client.attempts.count > 1);
        if is_spoiled || now.term != before.term || now.role != Role::Leader {
            return true;
        }
        if progress.count == READS {
            judge
                .staged
                .measures
                .read_entries
                .add(now.last.saturating_sub(before.last), READS);
            return true;
        }
        progress.count += 1;
        judge.request(progress.client, leader, progress.key, Request::Read);
        false
    }

    pub(super) fn commit_entries(&mut self, judge: &mut Judge, count: u64) -> bool {
        self.begin_requests(judge);
        let leader = judge.connected_leader();
        let before = self.requests.before;
        let now = judge.recorder.checker.view(leader.unwrap_or(self.leader));
        let writes = judge.staged.writes - before.writes;
        // An entry may hold several writes, so count the newly committed entries, up to the number of writes.
        // Polled states have no log, so only the writes are counted then.
        let entries = if judge.has_logs() {
            now.commit.saturating_sub(before.leader.last).min(writes)
        } else {
            writes
        };
        if entries > self.requests.count {
            (self.requests.count, self.requests.last_us) = (entries, judge.now_us);
        }
        self.requests.has_filled = entries >= count;
        let is_measured =
            judge.faults.active.is_empty() && count >= 10 && now.term == before.leader.term;
        judge.staged.is_calm = is_measured;
        if self.requests.has_filled && is_measured {
            let followers = judge.nodes.len() as u64 - 1;
            let sent = judge.staged.messages - before.messages;
            judge.staged.measures.messages.add(sent, writes * followers);
        }
        if self.requests.has_filled || self.is_stalled(judge) {
            self.leader = leader.unwrap_or(self.leader);
            return true;
        }
        // A client that was refused rests, so that a leader that refuses everything is not flooded.
        for place in 0..judge
            .clients
            .len()
            .min(3 + usize::from(self.requests.unanswered.is_some()))
        {
            let client = &judge.clients[place];
            let has_rested = judge.now_us >= client.called_us + RETRY_US * judge.settings.stretch;
            if let Some(leader) = leader
                .filter(|_| client.open.is_none() && (client.attempts.is_answered || has_rested))
            {
                let key = self.rng.below(judge.settings.keys);
                judge.request(place, leader, key, Request::Write);
            }
        }
        false
    }

    pub(super) fn send_writes(&mut self, judge: &mut Judge, count: u64) -> bool {
        self.begin_requests(judge);
        if let Some(place) = judge.free_client(self.requests.client)
            && judge.now_us >= self.requests.last_us + BURST_US
        {
            // Many unanswered writes to one key would make the linearizability check slow.
            let key = judge.ledger.new_key();
            judge.request(place, self.hit, key, Request::Write);
            judge.clients[place].attempts.is_single = true;
            judge.clients[place].wakes_at_us = judge.now_us + BURST_US - 1;
            (self.requests.client, self.requests.last_us) = (place, judge.now_us);
            self.requests.count += 1;
        }
        self.requests.count == count || self.is_stalled(judge)
    }

    pub(super) fn ask_unanswered(&mut self, judge: &mut Judge, request: Request) -> bool {
        self.begin_requests(judge);
        if let Some(value) = self.try_request(judge, request) {
            judge.ledger.known[self.requests.key as usize] = Some(value);
            let client = &mut judge.clients[self.requests.client];
            if client.open.is_some() {
                (client.attempts.drops, client.wakes_at_us) = (u32::MAX, u64::MAX);
            }
        }
        let client = &judge.clients[self.requests.client];
        let is_waiting = self.requests.is_open && client.open.is_some();
        self.requests.unanswered = is_waiting.then_some(self.requests.client);
        is_waiting && client.attempts.has_dropped
            || judge.now_us >= self.since_us + STALL_US * judge.settings.stretch
    }

    /// Resends the request whose answers the step `AskUnanswered` dropped, until it is answered. Fails the run if no
    /// answer arrives in time. Returns true once the step is complete.
    pub(super) fn repeat_unanswered(&mut self, judge: &mut Judge) -> bool {
        self.begin_requests(judge);
        let Some(place) = self
            .requests
            .unanswered
            .filter(|&place| judge.clients[place].open.is_some())
        else {
            return true;
        };
        judge.clients[place].attempts.drops = 0;
        if self.is_new
            || judge.now_us >= self.requests.last_us + judge.resend_us().unwrap_or(STALL_US)
        {
            judge.resend(place, self.target(judge));
            self.requests.last_us = judge.now_us;
            self.requests.count += 1;
        }
        judge.clients[place].wakes_at_us = u64::MAX;
        if judge.has_waited(self.since_us) {
            let client = &judge.clients[place];
            let kind = client.attempts.kind;
            let sign = Sign::Repeated {
                client: client.number,
                at: Seconds(client.called_us),
                count: self.requests.count,
            };
            let node = self.target(judge);
            // Blame the handling of repeated requests only if the leader has committed its whole log.
            // Otherwise the cluster may be unable to serve any request.
            if judge.connected_leader().is_some_and(|leader| {
                let view = judge.recorder.checker.view(leader);
                view.commit == view.last
            }) {
                let wait = Seconds(judge.settings.wait_us);
                let problem = Problem::RepeatUnanswered { wait, sign };
                judge.blame(Kind::Silent, node, problem, Cause::RepeatUnanswered);
            } else {
                self.fail_waiting(judge, Goal::Request(kind), sign, Cause::NotCommitted);
            }
        }
        false
    }

    pub(super) fn send_twice(&mut self, judge: &mut Judge) -> bool {
        self.begin_requests(judge);
        if self.requests.count > 0 {
            return judge.clients[self.requests.client].open.is_none();
        }
        if self.try_request(judge, Request::Cas).is_some()
            && judge.clients[self.requests.client].open.is_some()
        {
            judge.clients[self.requests.client].attempts.drops = 1;
            judge.resend(self.requests.client, self.target(judge));
        }
        false
    }

    pub(super) fn send_write(&mut self, judge: &mut Judge) {
        if let Some(place) = judge.free_client(0) {
            judge.request(place, self.leader, 0, Request::Write);
        }
    }

    pub(super) fn resend_remembered(&mut self, judge: &mut Judge) {
        // A copy of a refused request could take effect, which would contradict the history.
        if self.kept_request.is_answered {
            judge.send_again(
                self.kept_request.client,
                self.target(judge),
                &self.kept_request,
                0,
            );
        }
    }
}
