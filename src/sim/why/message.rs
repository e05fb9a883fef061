//! Explains what will happen to a message in flight, and why.

use raftarium_raft::{
    Body as RaftBody, CommitDecision, Decision, Effects, Input, LogIndex, MatchDecision, Message,
    OlderTermDecision, Replica, ReplicaId, Role, VoteDecision, VotePurpose, rules,
};
use raftarium_sentence::{Text, sentence};

use super::words::{Hindrance, caveat, entry, role_name};
use super::{Explanation, vote};
use crate::causality::Trail;
use crate::client::Client;
use crate::network::packet::{Body, Fate, Packet, Whereabouts};
use crate::scenario::action::MessageId;
use crate::server::{Server, Volatile};
use crate::text::seconds;
use crate::view::trace::LossCause;
use crate::view::{Endpoint, RoleKind, Status};
use crate::world::World;

pub(super) fn why(world: &World, id: MessageId) -> Explanation {
    let trail = Trail::Message(id);
    let Some(packet) = world.network.get(id) else {
        return Explanation::new(sentence!(no_longer_on_way)).from(trail);
    };
    let why = match (doomed(packet), packet.to) {
        (Some((cause, Some(at))), _) => Explanation::new(sentence!(will_be_lost_at, at, cause)),
        (Some((cause, None)), _) => Explanation::new(sentence!(will_be_lost, cause)),
        (None, Endpoint::Client(client)) => {
            let away = world.clients.get(client).is_some_and(Client::is_away);
            Explanation::new(if away {
                sentence!(lost_unless, client = client.0)
            } else {
                arrival(&sentence!(on_way_to_client, client = client.0), packet)
            })
        }
        (None, Endpoint::Replica(to)) => to_replica(world, packet, world.server(to)),
    };
    why.from(trail)
}

/// If the network is going to lose the message, returns the cause and the time. A held message has no such time.
fn doomed(packet: &Packet) -> Option<(Text, Option<String>)> {
    let Fate::Lost { at_us, cause } = packet.fate else {
        return None;
    };
    let because = match cause {
        LossCause::Chance => sentence!(loses_at_random),
        cause => super::ended::lost(cause),
    };
    Some((because, packet.held_us().is_none().then(|| seconds(at_us))))
}

/// Returns a sentence that says when a message is due, or why it will not arrive on time. The clause `on_way` says
/// which message is in flight.
pub(super) fn arrival(on_way: &Text, packet: &Packet) -> Text {
    if packet.whereabouts == Whereabouts::Waiting {
        return sentence!(on_way_waits, on_way);
    }
    match (doomed(packet), packet.held_us()) {
        (Some((cause, Some(at))), _) => sentence!(on_way_lost_at, on_way, at, cause),
        (Some((cause, None)), _) => sentence!(on_way_lost, on_way, cause),
        (None, Some(since_us)) => sentence!(on_way_held, on_way, at = seconds(since_us)),
        (None, None) => sentence!(on_way_due, on_way, at = seconds(packet.arrive_us)),
    }
}

fn to_replica(world: &World, packet: &Packet, server: &Server) -> Explanation {
    let to = server.id();
    if world.scenario.by_hand && !server.is_running() {
        let needs = match server.status() {
            Status::Paused => sentence!(must_resume, id = to),
            _ => sentence!(must_restart, id = to),
        };
        return Explanation::new(sentence!(waits_for_receiver, to)).needs([needs]);
    }
    let lost = |cause: Text, repair: Text| {
        let needs = match packet.held_us() {
            Some(_) => sentence!(only_if_first, repair),
            None => sentence!(only_if_before, repair, at = seconds(packet.arrive_us)),
        };
        Explanation::new(sentence!(lost_on_arrival, cause)).needs([needs])
    };
    if let Endpoint::Replica(from) = packet.from
        && world.network.links.is_cut(from, to)
    {
        return lost(Hindrance::Cut.of(from, &[to]), sentence!(link_healed));
    }
    let held = packet.held_us().map(|since| {
        let why = match packet.from {
            Endpoint::Replica(from) if world.network.links.is_clogged(from, to) => {
                Hindrance::Clogged.of(from, &[to])
            }
            _ => sentence!(held_by_hand),
        };
        sentence!(held, at = seconds(since), why)
    });
    let Some(Volatile { replica, .. }) = server.volatile() else {
        return lost(
            sentence!(crashed, replicas = to, count = 1),
            sentence!(restarted, to),
        );
    };
    if server.status() == Status::Paused {
        let answer = sentence!(queued, to);
        return Explanation::new(answer).needs([sentence!(must_resume, id = to)]);
    }
    let why = match &packet.body {
        Body::Raft(message) => {
            let mut why = if_it_came_now(replica, message);
            // Replace the usual advice if the follower has lost entries that it had acknowledged, because its
            // leader will not try earlier entries after a rejection.
            if let Some(Decision::Match { leader, .. }) = why.decision
                && let Some(stranded) = world.stranded(leader, to)
            {
                why.needs = stranded.texts().into();
            }
            why
        }
        Body::Request { .. } => request(replica),
        _ => Explanation::default(),
    };
    match held {
        Some(held) => why.after(held),
        None => why,
    }
}

/// Explains what the receiver would do if the message arrived now.
fn if_it_came_now(replica: &Replica, message: &Message) -> Explanation {
    // If a flaw (a deliberately broken rule) has ever been enabled, stepping a copy of the replica could
    // panic. So evaluate the rules directly instead.
    if replica.flaws().any_ever() {
        let effects = by_rules(replica, message);
        return outcome(replica, message, &effects, None).needs(caveat(replica.flaws()));
    }
    let mut copy = replica.clone();
    let effects = copy.step(Input::Receive(message.clone()));
    outcome(replica, message, &effects, Some(&copy))
}

/// Describes the effects of a message. `after` is the receiver's state after handling the message, if it
/// could be simulated.
fn outcome(
    replica: &Replica,
    message: &Message,
    effects: &Effects,
    after: Option<&Replica>,
) -> Explanation {
    let to = replica.id();
    if let Some(refusal) = effects.refused {
        return Explanation::new(sentence!(would_refuse, to, refusal = refusal.text()));
    }
    let mut decisions = effects.decisions.iter();
    if let Some(why) = decisions.find_map(|&it| decided(replica, message.from, it)) {
        return why;
    }
    of_its_kind(replica, message, effects, after)
}

/// Describes the effects of a message by its kind, for a message that leads to no recorded decision.
fn of_its_kind(
    replica: &Replica,
    message: &Message,
    effects: &Effects,
    after: Option<&Replica>,
) -> Explanation {
    let to = replica.id();
    let (term, current) = (message.term, replica.term());
    let from = message.from;
    // A reply counts only if the receiver still has the role in which it sent the request.
    let unasked = match (&message.body, replica.role()) {
        (RaftBody::Vote { .. }, _) if term != current => None,
        (RaftBody::Vote { pre_vote: true, .. }, role) => {
            (!matches!(role, Role::PreCandidate(_))).then_some(RoleKind::PreCandidate)
        }
        (RaftBody::Vote { .. }, role) => {
            (!matches!(role, Role::Candidate(_))).then_some(RoleKind::Candidate)
        }
        (RaftBody::AppendAccepted { .. } | RaftBody::AppendRejected { .. }, _) => {
            replica.leadership().is_none().then_some(RoleKind::Leader)
        }
        _ => None,
    };
    if let Some(role) = unasked {
        return Explanation::new(sentence!(
            would_ignore_answer,
            to,
            role = role_name(role),
            current
        ))
        .by("§5.2");
    }
    match message.body {
        RaftBody::Vote { granted: true, .. } => {
            Explanation::new(sentence!(would_count, to, from)).by("§5.2")
        }
        RaftBody::Vote { .. } => Explanation::new(sentence!(refuses_vote, from, to)).by("§5.2"),
        RaftBody::AppendEntries { .. } if effects.write.truncate_after.is_some() => {
            Explanation::new(sentence!(would_overwrite, to, from)).by("§5.3")
        }
        RaftBody::AppendEntries { .. } => {
            Explanation::new(sentence!(would_accept, to, from)).by("§5.3")
        }
        RaftBody::AppendAccepted { match_index, .. } => {
            Explanation::new(sentence!(would_learn, to, from, match_index))
                .then(after.map_or_default(|_| sentence!(not_enough)))
                .by("§5.3")
        }
        RaftBody::AppendRejected { prev_log_index, .. }
            if acknowledged(replica, from).is_some_and(|index| prev_log_index <= index) =>
        {
            Explanation::new(sentence!(would_ignore_rejection, to, from, prev_log_index))
                .by("Figure 2")
        }
        RaftBody::AppendRejected { prev_log_index, .. } => {
            Explanation::new(sentence!(did_not_match, from, prev_log_index, to)).by("§5.3")
        }
        RaftBody::AppendStale if term > current => {
            Explanation::new(sentence!(would_follow, to, term)).by("§5.1")
        }
        RaftBody::AppendStale => {
            Explanation::new(sentence!(would_ignore_term, to, current)).by("§5.1")
        }
        RaftBody::TimeoutNow if after.is_some_and(|after| after.term() == term) => {
            Explanation::new(sentence!(would_ignore_handover, to)).by("thesis §3.10")
        }
        RaftBody::TimeoutNow => {
            Explanation::new(sentence!(would_take_over, to, from)).by("thesis §3.10")
        }
        RaftBody::InstallSnapshot { .. } | RaftBody::SnapshotReceived { .. } => {
            Explanation::new(sentence!(part_of_snapshot)).by("§7")
        }
        RaftBody::ReadIndex { .. } | RaftBody::ReadIndexAnswer { .. } => {
            Explanation::new(sentence!(part_of_read)).by("thesis §6.4")
        }
        _ => Explanation::new(sentence!(part_of_fetch)),
    }
}

/// Returns the `matchIndex` that a leader has for a follower.
fn acknowledged(leader: &Replica, follower: ReplicaId) -> Option<LogIndex> {
    Some(leader.leadership()?.followers.get(follower)?.match_index)
}

/// Predicts the receiver's decision by evaluating the rules with its flaws, without stepping the replica.
/// Only a vote request, a message from an older term, or an `AppendEntries` that would be rejected because the
/// logs do not match, yields a decision.
fn by_rules(replica: &Replica, message: &Message) -> Effects {
    let mut effects = Effects::default();
    let flaws = replica.flaws();
    match message.body {
        RaftBody::RequestVote { last_log, purpose } => {
            let later = message.term > replica.term();
            let voter = rules::Voter {
                term: replica.term().max(message.term),
                voted_for: replica.voted_for().filter(|_| !later),
                last_log: replica.log().last(),
            };
            let candidate = message.from;
            let request = rules::VoteRequest {
                candidate,
                term: message.term,
                last_log,
                purpose,
            };
            let decision = flaws.decide_vote(&voter, &request);
            effects.decisions.push(Decision::Vote {
                candidate,
                term: message.term,
                purpose,
                decision,
            });
        }
        ref body if message.term < replica.term() => {
            let leading = replica.leadership().is_some();
            effects.decisions.push(Decision::OlderTerm {
                from: message.from,
                term: message.term,
                current: replica.term(),
                decision: flaws.decide_older_term(body, leading, replica.log()),
            });
        }
        RaftBody::AppendEntries { prev_log, .. } => {
            let decision = flaws.decide_match(replica.log(), prev_log);
            if decision != MatchDecision::Matched {
                effects.decisions.push(Decision::Match {
                    leader: message.from,
                    decision,
                });
            }
        }
        _ => {}
    }
    effects
}

/// Explains a decision that the receiver would make about the message. Returns `None` if the decision is
/// about something else.
fn decided(replica: &Replica, from: ReplicaId, decision: Decision) -> Option<Explanation> {
    let to = replica.id();
    let (answer, rule, needs) = match decision {
        Decision::Vote {
            decision, purpose, ..
        } => {
            let is_pre_vote = purpose == VotePurpose::PreVote;
            let vote::Rule {
                section: rule,
                needs,
            } = vote::rule(to, from, decision, replica.flaws());
            let reason = vote::reason(to, from, decision, purpose, replica.flaws());
            let answer = match decision {
                VoteDecision::Granted if is_pre_vote => {
                    sentence!(would_give_pre_vote, to, from, reason)
                }
                VoteDecision::Granted => sentence!(would_give_vote, to, from, reason),
                VoteDecision::LeaderAlive { .. } | VoteDecision::Promised { .. } => {
                    sentence!(would_ignore, to, reason)
                }
                _ if is_pre_vote => sentence!(would_refuse_pre_vote, to, from, reason),
                _ => sentence!(would_refuse_vote, to, from, reason),
            };
            (answer, rule, needs)
        }
        Decision::OlderTerm {
            term,
            current,
            decision,
            ..
        } => {
            let answer = match decision {
                OlderTermDecision::Rejected => sentence!(would_reject_old, to, term, current),
                OlderTermDecision::Ignored => sentence!(would_ignore_old, to, term, current),
                OlderTermDecision::Taken => sentence!(would_accept_old, to, term),
            };
            (answer, "§5.1", None)
        }
        Decision::Match { decision, .. } => {
            let needs = sentence!(tries_earlier, from);
            let answer = sentence!(would_reject, to, reason = mismatch(decision));
            (answer, "§5.3", Some(needs))
        }
        Decision::Commit { decision } => (committing(to, decision), "§5.3, §5.4.2", None),
        Decision::Read { .. } => (sentence!(would_read, to), "thesis §6.4", None),
        _ => return None,
    };
    let why = Explanation::new(answer);
    Some(why.by(rule).needs(needs).decided(decision))
}

/// Returns a clause that explains why a message's entries do not match the receiver's log.
pub(super) fn mismatch(decision: MatchDecision) -> Text {
    match decision {
        MatchDecision::Matched => sentence!(logs_match),
        MatchDecision::Missing {
            prev_log,
            last_index,
        } => sentence!(
            previous_missing,
            entry = entry(prev_log.index, prev_log.term),
            last_index
        ),
        MatchDecision::Conflict { prev_log, term, .. } => sentence!(
            previous_conflict,
            entry = entry(prev_log.index, prev_log.term),
            term
        ),
    }
}

/// Describes the commit decision that the receiver `to` would make, and its reason.
fn committing(to: ReplicaId, decision: CommitDecision) -> Text {
    match decision {
        CommitDecision::Advanced { to: index } => {
            sentence!(would_commit, to, index)
        }
        CommitDecision::NoQuorum { index } => {
            sentence!(would_lack_quorum, to, index)
        }
        CommitDecision::OlderTerm {
            index,
            term,
            current,
        } => sentence!(would_not_count, to, index, term, current),
    }
}

/// Explains what a replica would do with a client's request.
fn request(replica: &Replica) -> Explanation {
    let to = replica.id();
    match (replica.role(), replica.leader()) {
        (Role::Leader(_), _) if replica.proposal_decision(0).is_appended() => {
            Explanation::new(sentence!(request_leader, to)).by("§5.3, §8")
        }
        (Role::Leader(_), _) => Explanation::new(sentence!(request_busy, to)).by("§8"),
        (_, Some(leader)) => Explanation::new(sentence!(request_follower, to, leader)).by("§8"),
        (_, None) => Explanation::new(sentence!(request_no_leader, to))
            .by("§8")
            .needs([sentence!(must_hear_of, id = to)]),
    }
}
