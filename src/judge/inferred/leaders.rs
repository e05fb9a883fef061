//! Explains an outage during which replicas led: they were deposed at once, or they committed nothing.

use std::collections::BTreeMap;

use super::outage::{Classified, Diagnosis, Outage, Reign, duration};
use super::rpc::RpcKind;
use crate::counted;
use crate::failure::Cause;
use crate::run::Step;

/// The tolerance for comparing times: a state report may be seen this much earlier than a message that the
/// replica sent at the same moment.
const SLACK_US: u64 = 20_000;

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
        let last = run.time(last_us);
        (
            format!(
                "{name} sent nothing to its followers after {last}. Does it keep sending entries and heartbeats?"
            ),
            Cause::RareHeartbeats,
        )
    } else if replies.clone().count() == 0 {
        let sent = counted(sent.count(), "message", "messages");
        (
            format!(
                "{name} sent {sent} to its followers, and got no reply. Do followers reply to AppendEntries?"
            ),
            Cause::AppendUnanswered,
        )
    } else if rejected > accepted
        && 2 * (accepting.len() + 1) <= run.nodes.len()
        && rejected * 2 > replies.clone().count()
    {
        let all = replies.count();
        (
            format!(
                "The followers rejected AppendEntries in {rejected} of their {all} replies. Do the logs ever match?"
            ),
            Cause::AppendRejected,
        )
    } else {
        let did = match accepted {
            0 => format!(
                "sent it {}",
                counted(replies.count(), "message", "messages")
            ),
            _ => format!("accepted {accepted} AppendEntries"),
        };
        (
            format!("Its followers {did}. Does the leader commit entries, apply them and answer?"),
            Cause::NotCommitted,
        )
    };
    let (from, until) = (run.time(reign.from_us), run.time(reign.until_us));
    let led = format!("{name} led{} from {from} to {until}", reign.term_words());
    let since = if reign.from_us < outage.from_us {
        format!(" after {}", run.time(outage.from_us))
    } else {
        String::new()
    };
    Diagnosis {
        hints: vec![
            format!(
                "{led}, but acknowledged no write{since}{}.",
                outage.caveat()
            ),
            evidence,
        ],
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
        hints: vec![format!(
            "Leaders are deposed at once{}: {} were elected between {} and {}, and half of them led for at most {}.",
            outage.caveat(),
            reigns.len(),
            run.time(outage.from_us),
            run.time(outage.until_us),
            duration(median_us),
        )],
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
    let (leader, rival, at_us) = (
        run.name(reign.node),
        run.name(request.from),
        request.sent_us,
    );
    let from_leader = outage.messages.iter().filter(|Classified { message, .. }| {
        let is_to_rival = message.to == request.from || request.from == reign.node;
        message.from == reign.node
            && is_to_rival
            && (reign.from_us..at_us).contains(&message.sent_us)
    });
    let arrivals = from_leader.filter_map(|it| it.message.arrived_us);
    let heard_us = arrivals.filter(|&us| us <= at_us).max();
    let (term, after) = (reign.term_words(), duration(at_us - reign.from_us));
    let silence_us = at_us - heard_us.unwrap_or(reign.from_us);
    let silence = duration(silence_us);
    // An inferred reign lasts until the next election, so only reported roles can show that a leader stepped
    // down earlier.
    let hint = if reign.until_us + SLACK_US < at_us {
        format!(
            "{leader} led{term}, and stepped down before any other election began. Does it step down for a term that is not higher?"
        )
    } else if silence_us * 4 > (at_us - reign.from_us) * 3 {
        diagnosis.causes = vec![Cause::RareHeartbeats];
        format!(
            "{leader} led{term}, but was silent for {silence} before {rival} started an election. Does it send heartbeats often enough, or does it step down without a reason?"
        )
    } else if request.from == reign.node {
        format!(
            "{leader} led{term}, and started another election itself after {after}. Does a leader's election timer keep running?"
        )
    } else {
        format!(
            "{leader} led{term}, but {rival} started an election {silence} after a message from it. Does AppendEntries restart the election timer?"
        )
    };
    diagnosis.hints.push(hint);
    let text = format!("{rival} started an election");
    diagnosis
        .steps
        .push(Step::new(at_us, Some(request.from), text));
    diagnosis
}

fn elected(outage: &Outage, reign: &Reign) -> Step {
    let name = outage.run.name(reign.node);
    let text = format!("{name} began to lead{}", reign.term_words());
    Step::new(reign.from_us, Some(reign.node), text)
}
