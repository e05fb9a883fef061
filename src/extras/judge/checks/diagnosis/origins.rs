//! Finds the step at which progress stopped, so that a debugger can open it.
//!
//! A stall shows at a deadline, long after the step that caused it. The clues here describe that step, and leave the
//! causes unchanged. They need lock-step, where a reply has the time of the message that it answers.

use raftarium_sentence::{Text, sentence};

use super::stalls::shared;
use super::timeline::{Arrival, Moment, Timeline};
use crate::checks::inferred::{RpcKind, classify, numbers};
use crate::checks::stepping_back::SteppingBack;
use crate::data::failure::{Cause, ClueStep, Failure, Focus, Length, Seconds};
use crate::data::run::Role;
use crate::data::stage::Stage;

/// A leader has had time to send an entry, or to commit it, after this long.
const OVERDUE_US: u64 = 500_000;
/// Fewer refusals may be an ordinary repair.
const REFUSALS_MIN: usize = 5;

/// A step, and the sentence that describes it.
pub(super) struct Origin {
    pub(super) step: ClueStep,
    pub(super) text: Text,
}

impl Origin {
    fn new(node: usize, at_us: u64, text: Text) -> Self {
        let step = ClueStep::new(node, at_us);
        Self { step, text }
    }
}

/// Returns the origin of an outage or a flood.
pub(super) fn find(timeline: &Timeline, failure: &Failure) -> Option<Origin> {
    let is_about_timers = [
        Cause::UnstableLeader,
        Cause::TimerNotRestarted,
        Cause::RareHeartbeats,
    ]
    .iter()
    .any(|&cause| failure.may_be(cause));
    if is_about_timers {
        return deposed(timeline);
    } else if failure.causes == [Cause::NoTimerAfterStepDown] {
        return stepped_down(timeline);
    }
    let (mut nodes, _) = timeline.connected();
    let states = nodes.iter().map(|&node| timeline.last(node));
    let leader = states
        .filter(|state| state.role == Role::Leader)
        .max_by_key(|state| state.term)?;
    nodes.retain(|&node| node != leader.node && timeline.last(node).term == leader.term);
    nodes.sort_by_key(|&node| failure.node.as_deref() != Some(timeline.run.name(node)));
    let followers = nodes.iter().map(|&node| timeline.last(node));
    let refusal = followers
        .clone()
        .find_map(|follower| refused(timeline, leader, follower));
    if refusal.is_some() || !failure.is_outage() {
        return refusal;
    }
    uncounted(timeline, leader).or_else(|| {
        followers
            .clone()
            .find_map(|follower| not_stored(timeline, leader, follower))
    })
}

/// Returns the step for the clue about a failed election, whose start is among the failure's steps.
pub(super) fn of_election(timeline: &Timeline, failure: &Failure) -> Option<ClueStep> {
    let start = failure.steps.iter().find_map(|step| {
        let mut own = timeline.moments.get(step.lane?)?.iter();
        own.find(|state| state.at_us == step.at_us && state.role == Role::Candidate)
    })?;
    match failure.causes.first()? {
        Cause::VoteUnanswered | Cause::VoteMisaddressed | Cause::VoteRefused => {
            let sent = timeline.run.messages.iter();
            sent.filter(|message| (message.from, message.sent_us) == (start.node, start.at_us))
                .find_map(|message| Some(ClueStep::new(message.to, message.arrived_us?)))
        }
        Cause::VotesNotRequested => Some(start.step()),
        Cause::TimeoutRange => Some(start.step().with_focus(Focus::Timer)),
        _ => None,
    }
}

/// Explains a former leader that has started no election since.
fn stepped_down(timeline: &Timeline) -> Option<Origin> {
    (0..timeline.moments.len()).find_map(|lane| {
        let (before, after) = timeline
            .steps(lane)
            .rfind(|(before, _)| before.role != Role::Follower)?;
        let (node, at) = (timeline.name(lane), Seconds(after.at_us));
        timeline.trigger(after)?;
        ((before.role, after.role) == (Role::Leader, Role::Follower))
            .then(|| Origin::new(lane, after.at_us, sentence!(idle_since, node, at)))
    })
}

/// Explains the end of the last reign that has ended.
fn deposed(timeline: &Timeline) -> Option<Origin> {
    let (nodes, since_us) = timeline.connected();
    let steps = || nodes.iter().flat_map(|&node| timeline.steps(node));
    let elected =
        steps().filter(|(before, after)| before.role != Role::Leader && after.role == Role::Leader);
    let ends = elected.filter_map(|(_, won)| {
        let ends = steps().map(|(_, after)| after).filter(|state| {
            state.at_us > won.at_us
                && (state.term > won.term || state.node == won.node && state.role != Role::Leader)
        });
        Some((won, ends.min_by_key(|state| state.at_us)?))
    });
    let (won, end) = ends
        .filter(|(_, end)| end.at_us > since_us)
        .max_by_key(|(won, _)| won.at_us)?;
    let (leader, node) = (timeline.name(won.node), timeline.name(end.node));
    if timeline.trigger(end).is_some() || timeline.restarts(end.node).any(|us| us > won.at_us) {
        return None;
    } else if end.node == won.node {
        let (at, length) = (Seconds(won.at_us), Length(end.at_us - won.at_us));
        let text = sentence!(own_timer_ended_reign, leader, at, length);
        return Some(Origin::new(won.node, won.at_us, text));
    }
    let heard = timeline.arrivals(end.node, won.at_us, end.at_us).iter();
    let mut heard = heard.filter(|arrival| arrival.message.from == won.node);
    let last = heard.next_back()?;
    let (at, silence_us) = (Seconds(last.at_us), end.at_us - last.at_us);
    let text = sentence!(last_heard, node, leader, at, length = Length(silence_us));
    // If the next heartbeat was not due yet, the follower's timer is in question, and otherwise the leader's.
    let is_regular = heard
        .next_back()
        .is_some_and(|earlier| silence_us <= 2 * (last.at_us - earlier.at_us));
    Some(if is_regular {
        Origin::new(end.node, last.at_us, text)
    } else {
        Origin::new(won.node, last.message.sent_us, text)
    })
}

/// Returns the messages of `sender`'s current term that it sent to `node` since the follower's log last changed.
fn exchanged<'a>(
    timeline: &Timeline<'a>,
    sender: Moment,
    node: usize,
    follower: Moment,
) -> Vec<Arrival<'a>> {
    let change = timeline
        .steps(follower.node)
        .rfind(|(before, after)| before.end != after.end);
    let since_us = change.map_or(0, |(_, after)| after.at_us);
    let arrivals = timeline.arrivals(node, since_us, timeline.end_us).iter();
    let current = arrivals.filter(|Arrival { message, .. }| {
        let then = timeline.at(sender.node, message.sent_us);
        message.from == sender.node
            && message.sent_us > since_us
            && (then.term, then.role) == (sender.term, sender.role)
    });
    current.copied().collect()
}

/// Explains a follower that keeps refusing its leader.
fn refused(timeline: &Timeline, leader: Moment, follower: Moment) -> Option<Origin> {
    let mut refusals = exchanged(timeline, follower, leader.node, follower);
    refusals.retain(|Arrival { message, .. }| {
        let rpc = classify(&message.kind, &message.text);
        rpc.accepted == Some(false) && rpc.kind != RpcKind::VoteReply
    });
    let (first, count) = (refusals.first()?, refusals.len());
    if count < REFUSALS_MIN || refusals.last()?.at_us + OVERDUE_US < timeline.end_us {
        return None;
    }
    let (node, name) = (timeline.name(follower.node), timeline.name(leader.node));
    let first_us = first.message.sent_us;
    // A leader begins after the log with which it was elected, so a follower with that log has nothing to refuse.
    let mut own = timeline.moments[leader.node].iter();
    let candidate = own.find(|state| state.term == leader.term)?;
    if timeline.run.stage < Some(Stage::Repair)
        || [candidate.end, timeline.at(leader.node, first_us).end].contains(&follower.end)
    {
        let at = Seconds(first_us);
        let text = sentence!(first_refusal, node, leader = name, at, count);
        return Some(Origin::new(follower.node, first_us, text));
    }
    let mut sent = exchanged(timeline, leader, follower.node, follower);
    sent.retain(|arrival| arrival.at_us >= first_us);
    let Some(lowest_us) = last_step_back(sent) else {
        let at = Seconds(first.at_us);
        let text = sentence!(never_stepped_back, node, leader = name, at, count);
        return Some(Origin::new(leader.node, first.at_us, text));
    };
    let mut times = refusals.iter().map(|refusal| refusal.message.sent_us);
    let at_us = times.find(|&us| us >= lowest_us)?;
    let at = Seconds(at_us);
    let text = sentence!(refused_after_steps, node, leader = name, at, count);
    Some(Origin::new(follower.node, at_us, text))
}

/// Returns the arrival time of the last message with which the leader stepped back.
fn last_step_back(mut sent: Vec<Arrival>) -> Option<u64> {
    // An overtaken message has lower numbers too.
    sent.sort_by_key(|arrival| arrival.message.sent_us);
    let mut stepping_back = SteppingBack::default();
    let mut last_us = None;
    for Arrival { at_us, message } in sent {
        if stepping_back.note(numbers(&message.text)).is_some() {
            last_us = Some(at_us);
        }
    }
    last_us
}

/// Returns the step in which a leader's log came to end beyond `index` with an entry of its term, if that is long ago.
fn appended(timeline: &Timeline, leader: Moment, index: u64) -> Option<Moment> {
    let mut own = timeline.moments[leader.node].iter().copied();
    own.find(|state| state.end.term == Some(leader.term) && state.end.index > index)
        .filter(|state| state.at_us + OVERDUE_US <= timeline.end_us)
}

/// Explains a follower that lacks an entry, although it refuses nothing.
fn not_stored(timeline: &Timeline, leader: Moment, follower: Moment) -> Option<Origin> {
    // The entries in the leader's snapshot cannot be compared.
    let compacted = follower.end.index.min(leader.snapshot);
    let index = shared(timeline, follower, leader).max(compacted) + 1;
    let appended = appended(timeline, leader, index - 1)?;
    let mut sent = exchanged(timeline, leader, follower.node, follower);
    sent.retain(|arrival| arrival.message.sent_us >= appended.at_us);
    // A test may hold the link's messages back.
    sent.last()
        .filter(|last| last.at_us + OVERDUE_US > timeline.end_us)?;
    let (node, name) = (timeline.name(follower.node), timeline.name(leader.node));
    // An entry holds a client's request, which has a key. A snapshot has another type than the first heartbeat.
    let heartbeat = timeline.run.messages.iter().find(|message| {
        message.from == leader.node
            && timeline.at(leader.node, message.sent_us).role == Role::Leader
    })?;
    let with_entry = sent.iter().find(|Arrival { message, .. }| {
        message.text.contains("\"key\"")
            || index <= leader.snapshot && message.kind != heartbeat.kind
    });
    let Arrival { at_us, message } = with_entry.or(sent.first())?;
    Some(if with_entry.is_some() {
        let at = Seconds(*at_us);
        let text = sentence!(stored_nothing, node, leader = name, at, index);
        Origin::new(follower.node, *at_us, text)
    } else {
        let at = Seconds(message.sent_us);
        let text = sentence!(sent_in_vain, node, leader = name, at, index);
        Origin::new(leader.node, message.sent_us, text)
    })
}

/// Explains a leader that did not commit an entry which a majority had stored.
fn uncounted(timeline: &Timeline, leader: Moment) -> Option<Origin> {
    let (count, name) = (timeline.moments.len(), timeline.name(leader.node));
    // A later entry may have committed this one in the end.
    let own = timeline.moments[leader.node].iter();
    let appended = own.copied().find(|state| {
        let later_us = state.at_us + OVERDUE_US;
        state.end.term == Some(leader.term)
            && leader.commit < leader.end.index
            && (timeline.connected().1 + OVERDUE_US..=timeline.end_us).contains(&later_us)
            && timeline.at(leader.node, later_us).commit < state.end.index
    })?;
    let index = appended.end.index;
    let holds = |state: &Moment| state.node != leader.node && state.end >= appended.end;
    let mut confirmed = vec![false; count];
    for Arrival { at_us, message } in
        timeline.arrivals(leader.node, appended.at_us, timeline.end_us)
    {
        if message.from < count && holds(&timeline.at(message.from, message.sent_us)) {
            confirmed[message.from] = true;
            if confirmed.iter().filter(|&&has| has).count() >= count / 2 {
                let (node, at) = (timeline.name(message.from), Seconds(*at_us));
                let text = sentence!(ignored_copies, node, leader = name, at, index);
                return (timeline.at(leader.node, at_us + OVERDUE_US).commit < index)
                    .then(|| Origin::new(leader.node, *at_us, text));
            }
        }
    }
    let has_replied = |state: &Moment| {
        let mut sent = timeline.run.messages.iter();
        sent.any(|it| (it.from, it.to) == (state.node, leader.node) && it.sent_us >= state.at_us)
    };
    let firsts = timeline.moments.iter();
    let stored = firsts
        .filter_map(|own| own.iter().find(|state| holds(state)))
        .find(|state| !has_replied(state))?;
    let (node, at) = (timeline.name(stored.node), Seconds(stored.at_us));
    let text = sentence!(stored_silently, node, leader = name, at, index);
    Some(Origin::new(stored.node, stored.at_us, text))
}
