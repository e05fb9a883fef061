//! Finds the step of an election that failed.

use std::collections::BTreeSet;

use raftarium_sentence::sentence;

use super::Diagnosis;
use super::timeline::{Arrival, Moment, Timeline};
use crate::checks::inferred::{RpcKind, classify};
use crate::data::failure::{Cause, Clue, ClueStep, LogEnd, Names, Seconds};
use crate::data::run::{Message, Role};
use crate::short;

/// A shorter time without a leader may be an ordinary election.
const LEADERLESS_US_MIN: u64 = 3_000_000;
/// A replica has handled a message within this time.
const REACTION_US: u64 = 50_000;
/// The number of elections of each candidate that are examined.
const ELECTIONS_MAX: usize = 50;
/// A former leader may send a last heartbeat late, but not this many.
const HEARTBEATS_MIN: usize = 20;

/// Explains why a replica leads without a majority, or beside another leader.
pub(super) fn false_leader(timeline: &Timeline, node: usize) -> Option<Diagnosis> {
    let (before, won) = timeline.steps(node).next_back()?;
    let (term, name) = (won.term, timeline.name(node));
    if before.role == Role::Leader {
        return Diagnosis::among([(Cause::KeepsLeading, true)], None);
    }
    let in_term = timeline.all().filter(|moment| moment.term == term);
    let mut candidates = in_term
        .clone()
        .filter(|moment| moment.role == Role::Candidate);
    if let Some(candidate) = candidates.find(|it| it.vote.is_some_and(|vote| vote != it.node)) {
        // The vote belongs in the step that starts the election.
        let step = in_term.clone().find(|it| it.node == candidate.node)?.step();
        let node = timeline.name(candidate.node);
        let clue = Clue::Fact(sentence!(lacked_own_vote, node, term));
        return Some(Diagnosis::certain(Cause::OwnVoteUnrecorded, clue).at(step));
    }
    let granted = in_term.clone().filter(|it| it.vote == Some(node));
    let voters: BTreeSet<usize> = granted.map(|it| it.node).collect();
    let has_voted = |voter| voters.contains(&voter);
    let begun_us = in_term.clone().find(|moment| moment.node == node)?.at_us;
    let replies = timeline
        .arrivals(node, begun_us, won.at_us)
        .iter()
        .map(|arrival| arrival.message);
    let replies = replies.filter(|message| message.from < timeline.moments.len());
    let is_repeated = |from| {
        replies
            .clone()
            .filter(|it| it.from == from && timeline.older_term(it, term).is_none())
            .count()
            > 1
    };
    if let Some(last) = timeline.trigger(won) {
        let from = timeline.name(last.from);
        if let Some(old_term) = timeline.older_term(last, term) {
            return Some(Diagnosis::certain(
                Cause::OldVoteCounted,
                Clue::LastMessage(sentence!(
                    counted_old_answer,
                    node = name,
                    from,
                    old_term,
                    term
                )),
            ));
        } else if !has_voted(last.from) {
            // A voter that reports its vote for a rival does record its votes.
            let is_reported = in_term
                .clone()
                .any(|it| it.node == last.from && it.vote.is_some_and(|vote| vote != it.node));
            let causes = [
                (Cause::RefusalCounted, true),
                (Cause::VoteUnreported, !is_reported),
            ];
            // A candidate is right to count a reply that grants the vote.
            let is_granted = classify(&last.kind, &last.text).accepted == Some(true);
            let step = is_granted.then(|| ClueStep::new(last.from, last.sent_us));
            return Diagnosis::among(
                causes,
                Some(Clue::LastMessage(sentence!(
                    counted_non_voter,
                    node = name,
                    from
                ))),
            )
            .map(|diagnosis| Diagnosis { step, ..diagnosis });
        } else if is_repeated(last.from) {
            return Some(Diagnosis::certain(
                Cause::VoteCountedTwice,
                Clue::LastMessage(sentence!(counted_again, node = name, from)),
            ));
        }
    }
    let had_other_voters = timeline.all().any(|it| {
        it.term < term && it.vote == Some(node) && it.node != node && !has_voted(it.node)
    });
    let diagnosis = Diagnosis::among(
        [
            (
                Cause::OldVoteCounted,
                replies
                    .clone()
                    .any(|it| timeline.older_term(it, term).is_some()),
            ),
            (
                Cause::VoteCountedTwice,
                (0..timeline.moments.len()).any(|from| has_voted(from) && is_repeated(from)),
            ),
            (
                Cause::RefusalCounted,
                replies
                    .clone()
                    .any(|it| !has_voted(it.from) && timeline.older_term(it, term).is_none()),
            ),
            (Cause::VotersKept, had_other_voters),
            (Cause::MinorityElects, true),
        ],
        None,
    );
    // All of these are ways to miscount, which is the cause that the failure already has.
    diagnosis.filter(|diagnosis| timeline.is_exact() && diagnosis.causes.len() <= 3)
}

/// Returns the diagnosis if a former leader's timer goes on sending heartbeats, which keep the others from timing out.
pub(super) fn false_heartbeats(timeline: &Timeline) -> Option<Diagnosis> {
    let count = timeline.moments.len();
    (0..count).filter(|_| timeline.is_exact()).find_map(|node| {
        let sent = timeline.run.messages.iter().filter(|message| {
            message.from == node && message.to < count && timeline.is_by_timer(message)
        });
        let leads = |message: &&Message| timeline.at(node, message.sent_us).role == Role::Leader;
        let heartbeat = sent.clone().rfind(leads).or_else(|| {
            sent.clone()
                .find(|message| classify(&message.kind, &message.text).kind == RpcKind::Append)
        })?;
        // A replica's first message asks for a vote. If it has the same type, the type does not distinguish the two.
        sent.clone()
            .next()
            .filter(|first| first.kind != heartbeat.kind)?;
        let later = sent.filter(|message| {
            message.sent_us > heartbeat.sent_us && message.kind == heartbeat.kind
        });
        let step = ClueStep::new(node, later.clone().next()?.sent_us);
        let count = later.count();
        let clue = Clue::Fact(sentence!(
            kept_sending,
            node = timeline.name(node),
            kind = short(&heartbeat.kind),
            count
        ));
        (count >= HEARTBEATS_MIN)
            .then(|| Diagnosis::certain(Cause::HeartbeatsAfterStepDown, clue).at(step))
    })
}

/// Explains why the connected replicas have had no leader for a long time.
pub(super) fn leaderless(timeline: &Timeline) -> Option<Diagnosis> {
    let (nodes, mut since_us) = timeline.connected();
    for &node in &nodes {
        if timeline.last(node).role == Role::Leader {
            return None;
        }
        let deposed = timeline
            .steps(node)
            .rfind(|(before, _)| before.role == Role::Leader);
        since_us = since_us.max(deposed.map_or(0, |(_, after)| after.at_us));
    }
    if timeline.end_us < since_us + LEADERLESS_US_MIN {
        return None;
    }
    let starts = |&node: &usize| {
        let starts = timeline.steps(node).filter(move |(before, after)| {
            after.at_us >= since_us && after.role == Role::Candidate && after.term > before.term
        });
        starts.map(|(_, after)| after).take(ELECTIONS_MAX)
    };
    let elections: Vec<Moment> = nodes.iter().flat_map(starts).collect();
    let refusal = |&start| {
        nodes
            .iter()
            .find_map(|&voter| wrong_refusal(timeline, start, voter))
    };
    let refused = elections.iter().find_map(refusal);
    refused
        .or_else(|| {
            elections
                .iter()
                .find_map(|&start| ignored_majority(timeline, start))
        })
        .or_else(|| idle(timeline, &nodes, since_us, &elections))
}

/// Returns the diagnosis if a voter took the term of the election that began with `start`, and had no reason to refuse.
fn wrong_refusal(timeline: &Timeline, start: Moment, voter: usize) -> Option<Diagnosis> {
    let term = start.term;
    let (before, entered) = timeline
        .steps(voter)
        .find(|(_, after)| after.term == term)?;
    let last = timeline.moments[voter]
        .iter()
        .rfind(|moment| moment.term == term)?;
    let is_asked = timeline
        .trigger(entered)
        .is_some_and(|message| message.from == start.node);
    if !is_asked || entered.at_us + REACTION_US > timeline.end_us {
        return None;
    }
    let name = timeline.name(voter);
    if let Some(vote) = last.vote {
        let is_candidate = timeline.moments[vote]
            .iter()
            .any(|it| it.term == term && it.role != Role::Follower);
        let clue = Clue::Fact(sentence!(
            kept_vote,
            voter = name,
            candidate = timeline.name(vote),
            term
        ));
        return (before.vote == last.vote && !is_candidate)
            .then(|| Diagnosis::certain(Cause::VoteKept, clue).at(entered.step()));
    }
    let has_logs = timeline.all().any(|moment| moment.end.index > 0);
    let has_led = timeline.all().any(|moment| moment.role == Role::Leader);
    let is_known = |end: LogEnd| end.term.is_some() || end.index == 0;
    // Without reported logs, a refusal may be correct as soon as any leader could have appended an entry.
    if !is_known(start.end)
        || !is_known(last.end)
        || start.end < last.end
        || !has_logs && has_led && timeline.run.stage.is_none()
    {
        return None;
    }
    let is_newer = has_logs.then_some(start.end > last.end);
    // The voter may have decided before it cleared its vote from the term before.
    let had_voted = before.vote.is_some_and(|vote| vote != start.node);
    let (voter, candidate) = (name, timeline.name(start.node));
    let refusal = match is_newer {
        Some(true) => sentence!(refused_newer_log, voter, candidate, term),
        Some(false) => sentence!(refused_equal_log, voter, candidate, term),
        None => sentence!(refused_vote, voter, candidate, term),
    };
    Diagnosis::among(
        [
            (
                Cause::SnapshotLastTerm,
                start.snapshot.max(last.snapshot) > 0,
            ),
            (Cause::LogComparison, has_logs),
            (Cause::VoteRefused, !has_logs || had_voted),
        ],
        Some(Clue::Fact(refusal)),
    )
    .map(|diagnosis| diagnosis.at(entered.step()))
}

/// Returns the diagnosis if the votes of a majority reached the candidate while its election lasted.
fn ignored_majority(timeline: &Timeline, start: Moment) -> Option<Diagnosis> {
    let Moment { node, term, .. } = start;
    let next = timeline.moments[node]
        .iter()
        .find(|moment| moment.term > term);
    let until_us = next
        .map_or(timeline.end_us, |moment| moment.at_us)
        .saturating_sub(REACTION_US);
    let arrivals = timeline.arrivals(node, start.at_us, until_us);
    let count = timeline.moments.len();
    let (mut voters, mut step) = (BTreeSet::new(), start.step());
    for Arrival { at_us, message } in arrivals {
        let voter = message.from;
        if voter < count && voter != node {
            let state = timeline.at(voter, message.sent_us);
            let is_new = (state.term, state.vote) == (term, Some(node)) && voters.insert(voter);
            if is_new && voters.len() == count / 2 {
                step = ClueStep::new(node, *at_us);
            }
        }
    }
    let voters: Vec<String> = voters.iter().map(|&voter| timeline.name(voter)).collect();
    (voters.len() >= count / 2).then(|| {
        let (node, voters) = (timeline.name(node), Names(voters));
        Diagnosis::certain(
            Cause::VotesNotCounted,
            Clue::Fact(sentence!(ignored_majority, node, term, voters)),
        )
        .at(step)
    })
}

/// Returns the diagnosis if a replica's election timer should have fired, and never did.
fn idle(
    timeline: &Timeline,
    nodes: &[usize],
    since_us: u64,
    elections: &[Moment],
) -> Option<Diagnosis> {
    // A timer that never fires matters most at the replica with the newest log, which can win.
    let mut nodes = nodes.to_vec();
    nodes.sort_by_key(|&node| std::cmp::Reverse(timeline.last(node).end));
    nodes.into_iter().find_map(|node| {
        // Starting an election, or granting a vote, restarts the timer.
        let active = timeline.moments[node]
            .iter()
            .rfind(|it| it.role != Role::Follower || it.vote.is_some());
        let from_us = since_us.max(active.map_or(0, |moment| moment.at_us));
        let (for_us, last, name) = (
            timeline.end_us - from_us,
            timeline.last(node),
            timeline.name(node),
        );
        // A replica may ask for pre-votes without reporting that.
        let sent = timeline.run.messages.iter().filter(|it| {
            it.from == node && it.to < timeline.moments.len() && it.sent_us > from_us + REACTION_US
        });
        let is_unprompted = |sent_us| {
            timeline
                .arrivals(node, sent_us - REACTION_US, sent_us)
                .iter()
                .all(|it| it.message.from >= timeline.moments.len())
        };
        let may_pre_vote = last.role == Role::PreCandidate
            || last.role == Role::Follower
                && sent
                    .filter(|it| !crate::checks::inferred::is_client_request(it))
                    .any(|it| is_unprompted(it.sent_us));
        if for_us < LEADERLESS_US_MIN || may_pre_vote {
            return None;
        }
        if last.role == Role::Candidate {
            return Some(
                Diagnosis::certain(
                    Cause::NoSecondElection,
                    Clue::Fact(sentence!(
                        stayed_candidate,
                        node = name,
                        term = last.term,
                        length = Seconds(for_us)
                    )),
                )
                .at(last.step()),
            );
        }
        let role = timeline.moments[node]
            .iter()
            .rfind(|moment| moment.role != Role::Follower);
        let led_term = role
            .filter(|moment| moment.role == Role::Leader)
            .map(|moment| moment.term);
        let has_refused = elections.iter().any(|start| start.at_us > from_us);
        let is_restarted = timeline
            .restarts(node)
            .any(|us| role.is_none_or(|moment| moment.at_us < us));
        let led_term = led_term.filter(|_| !is_restarted);
        // The timer had to be set when the replica stepped down or started, unless refusals kept putting it off.
        let deposed = timeline
            .steps(node)
            .rfind(|(before, _)| before.role == Role::Leader);
        let at_us = match deposed.filter(|_| led_term.is_some()) {
            Some((_, after)) => after.at_us,
            None if is_restarted => timeline.restarts(node).max()?,
            None => last.at_us,
        };
        let idle = sentence!(started_no_election, node = name, length = Seconds(for_us));
        let before = led_term.map(|term| sentence!(had_led, term));
        Diagnosis::among(
            [
                (Cause::NoTimerAfterRestart, is_restarted),
                (Cause::NoTimerAfterStepDown, led_term.is_some()),
                (Cause::TimerRestartedByRefusal, has_refused),
                (Cause::NoElection, led_term.is_none() || !has_refused),
            ],
            Some(Clue::Fact(idle.then(before.unwrap_or_default()))),
        )
        .map(|diagnosis| diagnosis.at(ClueStep::new(node, at_us)))
    })
}
