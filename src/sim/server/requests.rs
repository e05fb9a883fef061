//! A server's handling of client requests: it accepts them, holds them until a leader is known, or redirects
//! them.

use std::collections::VecDeque;
use std::sync::Arc;

use raftarium_raft::kv::{ClientId, Command, Logged, Operation};
use raftarium_raft::{Input, Position, ProposalDecision, ReplicaId, Role, Term};

use super::Server;
use super::output::{Fact, Output, Reply, ReplyKind};
use crate::network::packet::Body;
use crate::scenario::ReadMode;
use crate::view::Endpoint;

/// A client's request, as received by a server.
#[derive(Clone, Debug)]
pub(crate) struct Request {
    pub(crate) command: Arc<Command>,
    /// The read mode that the client requests for a read, or `None` to use the server's own setting.
    pub(crate) reads: Option<ReadMode>,
}

/// A request that waits for a leader.
#[derive(Clone, Debug)]
pub(crate) struct Waiting {
    request: Request,
    /// The time at which the server stops holding the request.
    until_us: u64,
}

impl Waiting {
    /// Returns the client that sent the request.
    pub(crate) fn client(&self) -> ClientId {
        self.request.command.client
    }
}

/// A request that the server must answer once the entry at `position` is applied.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Owed {
    pub(crate) sequence: u64,
    pub(crate) position: Position,
}

impl Server {
    /// Handles a client's request. A server that is not running ignores it.
    pub(super) fn serve(&mut self, request: Request, now_us: u64, out: &mut impl Output) {
        let Some(volatile) = self.running() else {
            return;
        };
        if let Some(answer) = volatile.store.too_large(&request.command.operation) {
            let reply = Reply::to(&request.command, ReplyKind::Answer(answer));
            self.reply(vec![reply], now_us, out);
            return;
        }
        let reads = request.reads.unwrap_or(self.protocol.reads);
        let by_log = !matches!(request.command.operation, Operation::Get { .. })
            || matches!(reads, ReadMode::Log {});
        let by_followers = matches!(reads, ReadMode::ReadIndex { followers: true });
        let sends_on = self.protocol.leader_silence_ticks_max > 0
            && (by_log || !by_followers)
            && !matches!(volatile.replica.role(), Role::Leader(_));
        if sends_on {
            let reply = match self.leader_heard_of() {
                Some(leader) => {
                    let leader = Some(leader);
                    Some(Reply::to(&request.command, ReplyKind::Redirect { leader }))
                }
                None => self.let_wait(request, now_us),
            };
            self.reply(reply.into_iter().collect(), now_us, out);
        } else if by_log {
            self.serve_command(request, now_us, out);
        } else {
            self.serve_read(request, now_us, out);
        }
    }

    /// Returns the leader that the replica knows of, unless that leader has been silent for too long.
    fn leader_heard_of(&self) -> Option<ReplicaId> {
        let replica = &self.running()?.replica;
        let silence_ticks_max = self.protocol.leader_silence_ticks_max;
        let (silence_ticks, _) = replica.timer();
        let trusted = silence_ticks_max == 0 || silence_ticks <= silence_ticks_max;
        replica
            .leader()
            .filter(|&leader| leader == self.id || trusted)
    }

    /// Proposes a request as a log entry.
    fn serve_command(&mut self, request: Request, now_us: u64, out: &mut impl Output) {
        let (client, sequence) = (request.command.client, request.command.sequence);
        let Some(volatile) = self.running() else {
            return;
        };
        // Ignore a duplicate or delayed request: this leader has already appended it, or a later request of
        // the same client. The client is waiting only for the answer to that entry.
        if let Some(owed) = volatile.owed.get(&client)
            && owed.position.term == volatile.replica.term()
            && owed.sequence >= sequence
        {
            return;
        }
        // ANCHOR: propose
        let entry = Logged::encode_parts(now_us, &request.command);
        let Some(mut pending) = self.compute_effects(Input::Propose(entry), None, now_us, out)
        else {
            return;
        };
        // ANCHOR_END: propose
        let reply = match pending.effects.proposal {
            Some(ProposalDecision::Appended(position)) => {
                if let Some(volatile) = self.running_mut() {
                    volatile.owed.insert(client, Owed { sequence, position });
                }
                None
            }
            Some(ProposalDecision::TooMuchUncommitted { .. } | ProposalDecision::LogFull) => {
                Some(Reply::to(&request.command, ReplyKind::Busy))
            }
            Some(ProposalDecision::NotLeader {
                leader: Some(leader),
            }) => {
                let leader = Some(leader);
                Some(Reply::to(&request.command, ReplyKind::Redirect { leader }))
            }
            // Hold the request if no leader is known. Also hold it if this leader is transferring leadership,
            // because it will soon know its successor.
            Some(
                ProposalDecision::NotLeader { leader: None } | ProposalDecision::HandingOver { .. },
            )
            | None => self.let_wait(request, now_us),
        };
        pending.replies.extend(reply);
        self.submit(pending, now_us, out);
    }

    // --- waiting for a leader ---

    /// Holds a request until a leader is known, for at most `request_wait_us`, and returns `None`. If that
    /// setting is zero or the run is by hand, returns a redirect for the client instead.
    pub(super) fn let_wait(&mut self, request: Request, now_us: u64) -> Option<Reply> {
        let (id, wait_us) = (self.id, self.protocol.request_wait_us);
        let redirects_at_once = wait_us == 0 || self.scenario.by_hand;
        let volatile = self.running_mut()?;
        if redirects_at_once {
            let leader = volatile.replica.leader().filter(|&leader| leader != id);
            return Some(Reply::to(&request.command, ReplyKind::Redirect { leader }));
        }
        // A retry replaces the client's waiting request and restarts the wait.
        let client = request.command.client;
        let others = |waiting: &Waiting| waiting.request.command.client != client;
        volatile.waiting.retain(others);
        volatile.waiting.push_back(Waiting {
            request,
            until_us: now_us + wait_us,
        });
        None
    }

    /// Processes the waiting requests. A leader that can accept commands serves them, and a follower that
    /// knows the leader redirects them to it. Otherwise, requests that have waited too long are redirected
    /// without naming a leader.
    pub(super) fn serve_waiting(&mut self, now_us: u64, out: &mut impl Output) {
        let id = self.id;
        if self
            .running()
            .is_none_or(|volatile| volatile.waiting.is_empty())
        {
            return;
        }
        let leader = self.leader_heard_of();
        let Some(volatile) = self.running_mut() else {
            return;
        };
        if leader == Some(id) && volatile.replica.proposal_decision(0).is_appended() {
            let waiting: VecDeque<Waiting> = std::mem::take(&mut volatile.waiting);
            for Waiting { request, .. } in waiting {
                self.serve(request, now_us, out);
            }
            return;
        }
        let elsewhere = leader.filter(|&leader| leader != id);
        let mut replies = Vec::new();
        volatile.waiting.retain(|waiting| {
            let goes = elsewhere.is_some() || waiting.until_us <= now_us;
            if goes {
                let what = ReplyKind::Redirect { leader: elsewhere };
                replies.push(Reply::to(&waiting.request.command, what));
            }
            !goes
        });
        self.reply(replies, now_us, out);
    }

    // --- answers ---

    /// Sends replies to clients once all earlier steps are durable.
    fn reply(&mut self, replies: Vec<Reply>, now_us: u64, out: &mut impl Output) {
        if replies.is_empty() {
            return;
        }
        let mut pending = self.spare.take();
        pending.replies = replies;
        self.submit(pending, now_us, out);
    }

    pub(super) fn send_reply(&self, reply: Reply, out: &mut impl Output) {
        let Reply {
            client,
            sequence,
            what,
        } = reply;
        let body = match what {
            ReplyKind::Redirect { leader } => Body::Redirect { sequence, leader },
            ReplyKind::Busy => Body::Busy { sequence },
            ReplyKind::Answer(answer) => {
                let index = raftarium_raft::LogIndex(0);
                let answered = Fact::Answered {
                    client,
                    sequence,
                    answer,
                    index,
                };
                return out.fact(self, answered);
            }
        };
        out.packet(self, Endpoint::Client(client), body);
    }

    /// Redirects the clients that wait for a deposed leader, which cannot know whether their entries will
    /// commit. The clients retry, and their sessions make the retries harmless.
    ///
    /// Clients without a timeout are redirected only once another entry has been committed in place of theirs. So
    /// a leader that is elected again can still confirm an entry from its earlier term, as in Figure 8.
    pub(super) fn disown(&mut self, term: Term, out: &mut impl Output) {
        let id = self.id;
        let Some(volatile) = &mut self.volatile else {
            return;
        };
        let leads = volatile.replica.leader() == Some(id);
        let leader = volatile.replica.leader().filter(|&leader| leader != id);
        let mut replies = Vec::new();
        volatile.owed.retain(|&client, owed| {
            let disowned = if self.scenario.clients_time_out() {
                owed.position.term < term || !leads
            } else {
                owed.position.index <= volatile.last_applied
            };
            if disowned {
                replies.push(Reply {
                    client,
                    sequence: owed.sequence,
                    what: ReplyKind::Redirect { leader },
                });
            }
            !disowned
        });
        for reply in replies {
            self.send_reply(reply, out);
        }
    }
}
