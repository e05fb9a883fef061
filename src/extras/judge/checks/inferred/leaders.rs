//! Explains an outage during which replicas led: they were deposed at once, or they committed nothing.

use std::collections::BTreeMap;

use raftarium_sentence::{Text, sentence};

use super::outage::{Classified, Diagnosis, Outage, Reign};
use super::rpc::{RpcKind, classify};
use crate::data::failure::{Cause, Citation, Clue, Length};
use crate::data::run::{FaultKind, Message, Role, Step};

/// The tolerance for comparing times: a state report may be seen this much earlier than a message that the
/// replica sent at the same moment.
const SLACK_US: u64 = 20_000;
/// An election that follows a shorter silence is the fault of the rival's timer, and not of the leader's heartbeats.
const SILENCE_US_MIN: u64 = 20_000;
/// The factor by which two random election timeouts of one program may differ. The paper's differ by at most 2 (§5.2).
const TIMEOUT_RATIO_MAX: u64 = 4;

/// Describes a replica that remained the leader but acknowledged no write.
pub(super) fn stalled(outage: &Outage, reign: &Reign) -> Diagnosis {
    let (run, name) = (outage.run, outage.run.name(reign.node));
    let during = reign.from_us.max(outage.from_us)..reign.until_us;
    let messages = outage.messages.iter();
    let messages = messages.filter(|it| during.contains(&it.message.sent_us));
    let sent = messages.clone().filter(|it| it.message.from == reign.node);
    let replies =
        messages.filter(|it| it.message.to == reign.node && it.message.from != reign.node);
    let answers = |answer| {
        let appends = replies
            .clone()
            .filter(|it| it.rpc.kind != RpcKind::VoteReply);
        appends.filter(|it| it.rpc.accepted == Some(answer)).count()
    };
    let (accepted, rejected) = (answers(true), answers(false));
    // Count each follower's accepted minus rejected appends. The followers that mostly accept may suffice for
    // a commit, in which case the others' rejections don't explain the outage.
    let mut balances = BTreeMap::<usize, i64>::new();
    for Classified { message, rpc, .. } in replies
        .clone()
        .filter(|it| it.rpc.kind != RpcKind::VoteReply)
    {
        *balances.entry(message.from).or_default() +=
            rpc.accepted.map_or(0, |is_yes| if is_yes { 1 } else { -1 });
    }
    let accepting: Vec<i64> = balances
        .into_values()
        .filter(|&balance| balance > 0)
        .collect();
    let (evidence, cause) = if let Some(last_us) = outage.fell_silent(reign) {
        let text = sentence!(leader_silent, node = name, since = run.at(last_us));
        (
            about_sender(text, sent.clone().next_back()),
            Cause::RareHeartbeats,
        )
    } else if replies.clone().count() == 0 {
        let text = sentence!(no_append_replies, node = name, count = sent.clone().count());
        // The longest message is the likeliest to have entries, which need a reply even if heartbeats get none.
        let arrived = sent.filter(|it| it.message.arrived_us.is_some());
        let clue = match arrived.rev().max_by_key(|it| it.message.text.len()) {
            Some(append) => append.clue(text, append.message.to),
            None => Clue::Fact(text),
        };
        (clue, Cause::AppendUnanswered)
    } else if rejected > accepted
        && 2 * (accepting.len() + 1) <= run.nodes.len()
        && rejected * 2 > replies.clone().count()
    {
        let all = replies.clone().count();
        let first = replies
            .clone()
            .find(|it| it.rpc.kind != RpcKind::VoteReply && it.rpc.accepted == Some(false));
        (
            about_sender(sentence!(appends_rejected, rejected, all), first),
            Cause::AppendRejected,
        )
    } else {
        let answered = match accepted {
            0 => sentence!(appends_answered, count = replies.count()),
            _ => sentence!(appends_accepted, accepted),
        };
        (Clue::AppendsAnswered(answered), Cause::NotCommitted)
    };
    let (led, caveat) = (led(outage, reign), outage.caveat());
    let [from, until, since] = [reign.from_us, reign.until_us, outage.from_us].map(|us| run.at(us));
    let headline = if reign.from_us < outage.from_us {
        sentence!(no_write_since, led, from, until, since, caveat)
    } else {
        sentence!(no_write, led, from, until, caveat)
    };
    Diagnosis {
        hints: vec![Clue::NoWrite(headline), evidence],
        steps: vec![elected(outage, reign)],
        causes: vec![cause],
    }
}

/// Describes leaders that are deposed soon after each election.
pub(super) fn deposed(outage: &Outage, reigns: &[Reign]) -> Diagnosis {
    let run = outage.run;
    let mut lengths: Vec<u64> = reigns
        .iter()
        .map(|reign| reign.until_us - reign.from_us)
        .collect();
    lengths.sort_unstable();
    let median_us = lengths[lengths.len() / 2];
    let typical = reigns
        .iter()
        .find(|reign| reign.until_us - reign.from_us == median_us);
    let reign = typical.expect("the median is the length of a reign");
    let mut diagnosis = Diagnosis {
        hints: vec![Clue::Fact(sentence!(
            short_reigns,
            caveat = outage.caveat(),
            count = reigns.len(),
            from = run.at(outage.from_us),
            until = run.at(outage.until_us),
            median = Length(median_us)
        ))],
        steps: vec![elected(outage, reign)],
        causes: vec![Cause::TimerNotRestarted],
    };
    let Some(challenge) = challenge(outage, reign) else {
        // Without the election, nothing shows whether the leader or a follower is at fault.
        diagnosis.causes = vec![Cause::UnstableLeader];
        return diagnosis;
    };
    let request = challenge.message;
    let (rival, at_us) = (run.name(request.from), request.sent_us);
    let event = sentence!(started_election, node = rival);
    let heard_us = last_heard_us(outage, reign, request);
    let (led, after) = (led(outage, reign), Length(at_us - reign.from_us));
    let silence_us = at_us - heard_us.unwrap_or(reign.from_us);
    let silence = Length(silence_us);
    // A timer that the first heartbeat restarts allows no reign that is much shorter than this silence.
    let may_be_ignored = heard_us.is_some()
        && request.from != reign.node
        && reigns.iter().any(|other| {
            other.until_us < outage.until_us
                && (other.until_us - other.from_us) * TIMEOUT_RATIO_MAX < silence_us
        });
    // An inferred reign lasts until the next election, so only reported roles can show that a leader stepped
    // down earlier.
    let hint = if reign.until_us + SLACK_US < at_us {
        if let Some(clue) = overtaken(outage, reign) {
            diagnosis.hints.push(clue);
            diagnosis.causes = vec![Cause::UnstableLeader];
            return diagnosis;
        }
        sentence!(stepped_down, led)
    } else if silence_us * 4 > (at_us - reign.from_us) * 3 && !may_be_ignored {
        if silence_us < SILENCE_US_MIN {
            return diagnosis;
        }
        diagnosis.causes = vec![Cause::RareHeartbeats];
        if request.from == reign.node {
            sentence!(unheard_before_own_election, led, silence)
        } else {
            sentence!(unheard_before_election, led, silence, rival)
        }
    } else if request.from == reign.node {
        // A timer that keeps running would end every reign, also those before the outage.
        let longest_us = outage
            .reigns()
            .iter()
            .map(|it| running_us(outage, it))
            .max();
        if let Some(us) = longest_us.filter(|&us| us > TIMEOUT_RATIO_MAX * after.0) {
            diagnosis.causes.clear();
            sentence!(gave_up, led, after, longest = Length(us))
        } else {
            sentence!(deposed_itself, led, after)
        }
    } else {
        // The rival's timeout is unknown, so it may have passed in full between two heartbeats. Even a very short
        // silence proves nothing, because a late heartbeat may arrive just as the timer runs out.
        diagnosis.causes = vec![Cause::UnstableLeader];
        sentence!(heartbeat_late_or_ignored, led, silence, rival)
    };
    diagnosis.hints.push(challenge.clue(hint, request.from));
    diagnosis
        .steps
        .push(Step::of(at_us, Some(request.from), &event).citing(Some(challenge.index)));
    diagnosis
}

/// Returns the first request for a vote after the reign began.
///
/// A name such as `vote` or `elect` does not show that a message is such a request. But a new candidate sends one at once,
/// and the first message of a term can only be one.
fn challenge<'a, 'run>(outage: &'a Outage<'run>, reign: &Reign) -> Option<&'a Classified<'run>> {
    let mut states = outage.run.states.iter();
    let candidacy = states.find(|state| {
        state.role == Role::Candidate && state.term > reign.term && state.at_us > reign.from_us
    });
    let is_request = |Classified { message, rpc, .. }: &&Classified| {
        let is_from_new_candidate = candidacy.is_some_and(|state| {
            state.node == message.from
                && (state.at_us..state.at_us + SLACK_US).contains(&message.sent_us)
        });
        let may_begin_term = reign.term > 0
            && rpc.term.is_some()
            && rpc.accepted.is_none()
            && matches!(rpc.kind, RpcKind::VoteReply | RpcKind::Other);
        rpc.kind == RpcKind::VoteRequest || is_from_new_candidate || may_begin_term
    };
    let mut later = outage
        .messages
        .iter()
        .filter(|Classified { message, rpc, .. }| {
            message.sent_us > reign.from_us && rpc.term.is_none_or(|term| term > reign.term)
        });
    later.find(is_request)
}

/// Returns the time at which the sender of a request for votes last heard from the leader during the reign. If the
/// leader sent the request itself, any follower counts.
fn last_heard_us(outage: &Outage, reign: &Reign, request: &Message) -> Option<u64> {
    // The reign may have begun before the outage.
    let run = outage.run;
    let from_leader = run.messages.iter().filter(|message| {
        let is_heard = if request.from == reign.node {
            message.to < run.nodes.len()
        } else {
            message.to == request.from
        };
        message.from == reign.node && is_heard && message.sent_us < request.sent_us
    });
    let arrivals = from_leader.filter_map(|message| message.arrived_us);
    arrivals
        .filter(|us| (reign.from_us..=request.sent_us).contains(us))
        .max()
}

/// Describes the message of a later term that made a leader step down, if there was one. The election of that term
/// may have begun before the reign.
fn overtaken(outage: &Outage, reign: &Reign) -> Option<Clue> {
    if reign.term == 0 {
        return None;
    }
    let run = outage.run;
    let mut received = run.messages.iter().enumerate().filter(|(_, message)| {
        let is_in_time = |us| us <= reign.until_us + SLACK_US;
        message.to == reign.node
            && message.from < run.nodes.len()
            && message.arrived_us.is_some_and(is_in_time)
    });
    received.find_map(|(index, message)| {
        let rpc = classify(&message.kind, &message.text);
        let term = rpc.term.filter(|&term| term > reign.term)?;
        let (led, rival) = (led(outage, reign), run.name(message.from));
        let citation = Citation {
            message: index,
            node: message.from,
        };
        (!rpc.is_pre_vote)
            .then(|| Clue::OfMessage(sentence!(overtaken, led, rival, term), citation))
    })
}

/// Returns a clue that cites the message, if there is one, and points to its sender.
fn about_sender(text: Text, example: Option<&Classified>) -> Clue {
    match example {
        Some(example) => example.clue(text, example.message.from),
        None => Clue::Fact(text),
    }
}

/// Returns the length of a reign until a pause or a kill, which also stops the leader's timers.
fn running_us(outage: &Outage, reign: &Reign) -> u64 {
    let stops = outage.run.faults.iter().filter(|fault| {
        matches!(fault.kind, FaultKind::Pause | FaultKind::Kill)
            && fault.nodes.contains(&reign.node)
            && fault.until_us > reign.from_us
    });
    let end_us = stops
        .map(|fault| fault.from_us)
        .fold(reign.until_us, u64::min);
    end_us.saturating_sub(reign.from_us)
}

fn elected(outage: &Outage, reign: &Reign) -> Step {
    let node = outage.run.name(reign.node);
    let event = match reign.term {
        0 => sentence!(began_to_lead, node),
        term => sentence!(began_to_lead_term, node, term),
    };
    Step::of(reign.from_us, Some(reign.node), &event)
}

/// Names a leader, and its term unless that is unknown.
fn led(outage: &Outage, reign: &Reign) -> Text {
    let node = outage.run.name(reign.node);
    match reign.term {
        0 => sentence!(led, node),
        term => sentence!(led_term, node, term),
    }
}
