//! Explains an outage during which replicas led: they were deposed at once, or they committed nothing.

use std::collections::BTreeMap;

use super::outage::{Classified, Diagnosis, Outage, Reign};
use super::rpc::RpcKind;
use crate::data::failure::{Cause, Incident, Led, Length, OutageClue};
use crate::data::run::Step;

/// The tolerance for comparing times: a state report may be seen this much earlier than a message that the
/// replica sent at the same moment.
const SLACK_US: u64 = 20_000;
/// An election that follows a shorter silence is the fault of the rival's timer, and not of the leader's heartbeats.
const SILENCE_US_MIN: u64 = 20_000;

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
    for Classified { message, rpc } in replies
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
        (
            OutageClue::LeaderSilent {
                node: name.into(),
                since: run.at(last_us),
            },
            Cause::RareHeartbeats,
        )
    } else if replies.clone().count() == 0 {
        (
            OutageClue::NoAppendReplies {
                node: name.into(),
                sent: sent.count(),
            },
            Cause::AppendUnanswered,
        )
    } else if rejected > accepted
        && 2 * (accepting.len() + 1) <= run.nodes.len()
        && rejected * 2 > replies.clone().count()
    {
        let all = replies.count();
        (
            OutageClue::AppendsRejected { rejected, all },
            Cause::AppendRejected,
        )
    } else {
        let all = replies.count();
        (
            OutageClue::AppendsAnswered { accepted, all },
            Cause::NotCommitted,
        )
    };
    let headline = OutageClue::NoWrite {
        led: led(outage, reign),
        from: run.at(reign.from_us),
        until: run.at(reign.until_us),
        since: (reign.from_us < outage.from_us).then(|| run.at(outage.from_us)),
        is_guess: !outage.is_reported,
    };
    Diagnosis {
        hints: vec![headline, evidence],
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
        hints: vec![OutageClue::ShortReigns {
            is_guess: !outage.is_reported,
            count: reigns.len(),
            from: run.at(outage.from_us),
            until: run.at(outage.until_us),
            median: Length(median_us),
        }],
        steps: vec![elected(outage, reign)],
        causes: vec![Cause::TimerNotRestarted],
    };
    let is_newer = |term: Option<u64>| term.is_none_or(|term| term > reign.term);
    let challenge = outage.messages.iter().find(|Classified { message, rpc }| {
        rpc.kind == RpcKind::VoteRequest && message.sent_us > reign.from_us && is_newer(rpc.term)
    });
    let Some(request) = challenge.map(|it| it.message) else {
        return diagnosis;
    };
    let (rival, at_us) = (run.name(request.from).to_owned(), request.sent_us);
    let event = Incident::StartedElection {
        node: rival.clone(),
    };
    let from_leader = outage.messages.iter().filter(|Classified { message, .. }| {
        let is_to_rival = message.to == request.from || request.from == reign.node;
        message.from == reign.node
            && is_to_rival
            && (reign.from_us..at_us).contains(&message.sent_us)
    });
    let arrivals = from_leader.filter_map(|it| it.message.arrived_us);
    let heard_us = arrivals.filter(|&us| us <= at_us).max();
    let (led, after) = (led(outage, reign), Length(at_us - reign.from_us));
    let silence_us = at_us - heard_us.unwrap_or(reign.from_us);
    let silence = Length(silence_us);
    // An inferred reign lasts until the next election, so only reported roles can show that a leader stepped
    // down earlier.
    let hint = if reign.until_us + SLACK_US < at_us {
        OutageClue::SteppedDown(led)
    } else if silence_us * 4 > (at_us - reign.from_us) * 3 {
        if silence_us < SILENCE_US_MIN {
            return diagnosis;
        }
        diagnosis.causes = vec![Cause::RareHeartbeats];
        OutageClue::SilentBeforeElection {
            led,
            silence,
            rival,
        }
    } else if request.from == reign.node {
        OutageClue::DeposedItself { led, after }
    } else {
        OutageClue::HeartbeatIgnored {
            led,
            silence,
            rival,
        }
    };
    diagnosis.hints.push(hint);
    diagnosis
        .steps
        .push(Step::of(at_us, Some(request.from), &event));
    diagnosis
}

fn elected(outage: &Outage, reign: &Reign) -> Step {
    let Led { node, term } = led(outage, reign);
    Step::of(
        reign.from_us,
        Some(reign.node),
        &Incident::BeganToLead { node, term },
    )
}

fn led(outage: &Outage, reign: &Reign) -> Led {
    Led {
        node: outage.run.name(reign.node).into(),
        term: reign.term,
    }
}
