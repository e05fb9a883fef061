//! Validates a message, compares its term with the replica's, and dispatches it to its handler.

use std::sync::Arc;

use super::catch_up::{self, Fetched};
use super::decisions::{Decision, OlderTermDecision};
use super::effects::{Effects, ReadReady};
use super::flaws;
use super::follower::{self, Append};
use super::incoming::Chunk;
use super::leader::answer::{Answer, Rejection};
use super::refusal::Receiver;
use super::replica::Replica;
use super::role::Role;
use super::rules;
use super::types::ids::ReplicaId;
use super::types::message::{Body, Message};
use crate::variant::Variant;

impl Replica {
    pub(super) fn receive(&mut self, message: &Message, effects: &mut Effects) {
        let receiver = Receiver {
            flawed: self.core.flaws.any_ever(),
            config: &self.core.config,
            durable: &self.core.durable,
            leader: self.leader(),
            commit_index: self.core.commit_index,
        };
        if let Err(refusal) = receiver.check(message) {
            effects.refused = Some(refusal);
            return;
        }
        let (from, term, body) = (message.from, message.term, &message.body);
        // A vote request may be ignored entirely, including its term.
        if let &Body::RequestVote { last_log, purpose } = body
            && self.keeps_to_leader(from, term, last_log, purpose, effects)
        {
            return;
        }
        let current = self.core.durable.term;
        if term > current && matches!(body, Body::FetchLog { .. }) {
            // Ignore a `FetchLog` from a higher term, without adopting that term. A candidate's term is
            // adopted only from its vote request, which the replica may choose to ignore.
            return;
        }
        // Terms are compared before the content (§5.1). A later term means that another leader may have been
        // elected, so this replica's role in its old term is over.
        if term > current {
            if self.core.uses(Variant::IgnoresHigherTerm) && self.leadership().is_some() {
                return; // variant
            }
            self.role.enter_term(&mut self.core, term, effects);
        }
        if term < current {
            self.receive_from_older_term(message, effects);
        } else {
            self.receive_in_term(from, body, effects);
        }
    }

    fn receive_from_older_term(&mut self, message: &Message, effects: &mut Effects) {
        let (from, term, body) = (message.from, message.term, &message.body);
        if let &Body::RequestVote { last_log, purpose } = body {
            return self.on_request_vote(from, term, last_log, purpose, effects);
        }
        let decision = rules::decide_older_term(body);
        let decision = flaws::older_term(self, body, decision);
        effects.decisions.push(Decision::OlderTerm {
            from,
            term,
            current: self.term(),
            decision,
        });
        match decision {
            OlderTermDecision::Rejected => self.core.send(from, Body::AppendStale, effects),
            OlderTermDecision::Ignored => {}
            OlderTermDecision::Taken => flaws::take_older_term(self, from, body, effects),
        }
    }

    /// Dispatches a message of the current term to its handler.
    #[expect(
        clippy::too_many_lines,
        reason = "one arm for each kind of message, and each only hands it on"
    )]
    pub(super) fn receive_in_term(&mut self, from: ReplicaId, body: &Body, effects: &mut Effects) {
        let answer = |round, promised_ticks| Answer {
            from,
            round,
            promised_ticks,
        };
        match *body {
            // Election messages.
            Body::RequestVote { last_log, purpose } => {
                self.on_request_vote(from, self.core.durable.term, last_log, purpose, effects);
            }
            Body::Vote {
                granted,
                pre_vote,
                behind,
            } => {
                if behind && !matches!(self.role, Role::Leader(_)) {
                    self.ahead.remember(from);
                }
                self.on_vote(from, granted, pre_vote, effects);
                // A voter that hears from a leader neither grants a pre-vote nor reports its newer log.
                if pre_vote && (granted || behind) && matches!(self.role, Role::PreCandidate(_)) {
                    self.ahead.note_leaderless(from, &self.core, effects);
                }
            }
            Body::TimeoutNow => self.on_timeout_now(from, effects),

            // Messages from the leader.
            Body::AppendEntries {
                prev_log,
                ref entries,
                leader_commit,
                round,
            } => {
                self.hear_from_leader(from, effects);
                let append = Append {
                    prev_log,
                    entries,
                    leader_commit,
                    round,
                };
                follower::on_append_entries(&mut self.core, from, &append, effects);
            }
            Body::InstallSnapshot {
                last,
                ref membership,
                offset,
                ref chunk,
                total,
                round,
            } => {
                self.hear_from_leader(from, effects);
                let chunk = Chunk {
                    last,
                    membership: Arc::clone(membership),
                    offset,
                    bytes: chunk,
                    total,
                };
                follower::on_install_snapshot(&mut self.core, from, chunk, round, effects);
            }
            Body::ReadIndexAnswer { read, index } => {
                if self.core.forwarded.answer(read) {
                    effects.reads.push(ReadReady { read, index });
                }
            }

            // Messages to the leader.
            Body::AppendAccepted {
                match_index,
                round,
                promised_ticks,
            } => {
                let answer = answer(round, promised_ticks);
                self.as_leader(effects, |leader, core, effects| {
                    leader.on_append_accepted(core, answer, match_index, effects)
                });
            }
            Body::AppendRejected {
                prev_log_index,
                conflict_term,
                conflict_index,
                round,
                promised_ticks,
            } => {
                let answer = answer(round, promised_ticks);
                let rejection = Rejection {
                    prev_log_index,
                    conflict_term,
                    conflict_index,
                };
                self.as_leader(effects, |leader, core, effects| {
                    leader.on_append_rejected(core, answer, rejection, effects)
                });
            }
            Body::SnapshotReceived {
                last,
                received,
                round,
                promised_ticks,
            } => {
                let answer = answer(round, promised_ticks);
                self.as_leader(effects, |leader, core, effects| {
                    leader.on_snapshot_received(core, answer, last, received, effects)
                });
            }
            // A replica that is not the leader ignores the request, and the read must be retried.
            Body::ReadIndex { read } => {
                self.as_leader(effects, |leader, core, effects| {
                    leader.on_read(core, read, Some(from), effects)
                });
            }

            // Catching up without a leader. A leader ignores these requests, because it replicates to its
            // followers anyway.
            Body::FetchLog {
                after,
                last_log,
                received,
            } => {
                if !matches!(self.role, Role::Leader(_)) {
                    catch_up::on_fetch_log(&self.core, from, after, last_log, received, effects);
                }
            }
            Body::FetchedEntries {
                prev_log,
                ref entries,
                last_log,
            } => {
                let fetched = Fetched {
                    prev_log,
                    entries,
                    last_log,
                };
                let (core, role) = (&mut self.core, &mut self.role);
                (self.ahead).on_fetched_entries(core, role, from, &fetched, effects);
            }
            Body::FetchedSnapshot {
                last,
                ref membership,
                offset,
                ref chunk,
                total,
            } => {
                let chunk = Chunk {
                    last,
                    membership: Arc::clone(membership),
                    offset,
                    bytes: chunk,
                    total,
                };
                let (core, role) = (&mut self.core, &mut self.role);
                (self.ahead).on_fetched_snapshot(core, role, from, chunk, effects);
            }

            // This message carries only a term, which has already been adopted if it was higher.
            Body::AppendStale => {}
        }
    }

    /// Follows the leader of this term, from which a message has arrived, and restarts the election timer. A
    /// new random timeout is drawn only when the leader changes. That is enough to avoid split votes (§5.2),
    /// because replicas still have different timeouts, and a failed candidate draws a new one.
    fn hear_from_leader(&mut self, leader: ReplicaId, effects: &mut Effects) {
        if self.leader() == Some(leader) {
            self.core.elapsed = 0;
        } else {
            self.follow(Some(leader), effects);
            self.core.reset_election_timer();
        }
        self.ahead.note_leader(self.core.durable.term);
    }
}
