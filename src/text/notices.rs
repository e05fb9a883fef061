//! Describes the events of a world.

use raftarium_raft::kv::ClientId;
use raftarium_raft::{ReplicaId, TransferDecision};
use raftarium_sentence::{Text, ToText, sentence};
use raftarium_sim::lease::BrokenLease;
use raftarium_sim::notice::{AttemptEnd, TraceEvent};
use raftarium_sim::view::MembershipView;
use raftarium_sim::violation::Violation;

use super::requests::{answered, request};
use super::{decisions, interventions};

include!(concat!(env!("OUT_DIR"), "/notices.rs"));

/// Returns a sentence that describes an event, or `None` for routine events (commits, lost messages and redirects).
pub fn event(what: &TraceEvent) -> Option<String> {
    let text = match what {
        TraceEvent::ElectionStarted { replica, term } => sentence!(election_started, replica, term),
        TraceEvent::LeaderElected { replica, term } => sentence!(leader_elected, replica, term),
        TraceEvent::SteppedDown { replica, term } => sentence!(stepped_down, replica, term),
        TraceEvent::PreVoteStarted { replica, term } => sentence!(pre_vote_started, replica, term),
        TraceEvent::QuorumLost { replica, term } => sentence!(quorum_lost, replica, term),
        TraceEvent::MembershipAsked { replica, decision } => {
            sentence!(membership_asked, replica, decision)
        }
        TraceEvent::MembershipAppended {
            replica,
            membership,
        } => {
            let [voters, outgoing, learners] = members(membership);
            sentence!(membership_appended, replica, voters, outgoing, learners)
        }
        TraceEvent::MembershipCommitted {
            replica,
            membership,
        } => {
            let [voters, outgoing, learners] = members(membership);
            sentence!(membership_committed, replica, voters, outgoing, learners)
        }
        TraceEvent::Transfer { replica, decision } => transfer(*replica, *decision),
        TraceEvent::SnapshotTaken {
            replica,
            index,
            bytes,
        } => sentence!(snapshot_taken, replica, index, bytes),
        TraceEvent::SnapshotInstalled { replica, index } => {
            sentence!(snapshot_installed, replica, index)
        }
        TraceEvent::LogKept {
            replica,
            follower,
            decision,
        } => {
            let decision = decisions::keep(*follower, *decision);
            sentence!(log_kept, replica, decision)
        }
        TraceEvent::WriteInterrupted {
            replica,
            whole,
            records: 1,
        } => sentence!(single_write_interrupted, whole, replica),
        TraceEvent::WriteInterrupted {
            replica,
            whole,
            records,
        } => sentence!(write_interrupted, whole, records, replica),
        TraceEvent::StaleRead {
            replica,
            client,
            committed_index,
            read_index,
            voided_by,
        } => sentence!(
            stale_read,
            replica,
            client = name(*client),
            read_index,
            committed_index,
            why = voided(*voided_by)
        ),
        TraceEvent::SessionRenewed { client, session } => {
            sentence!(session_renewed, client = name(*client), session)
        }
        TraceEvent::LogTruncated {
            replica,
            last_index,
            ..
        } => sentence!(log_truncated, replica, last_index),
        TraceEvent::MessageRefused {
            replica, refusal, ..
        } => sentence!(message_refused, replica, refusal),
        TraceEvent::Answered { .. } | TraceEvent::GaveUp { .. } => ended(what)?,
        TraceEvent::Done { action, message } => {
            let summary = message.as_ref().map(|named| &named.summary);
            sentence!(done, action = interventions::action_on(action, summary))
        }
        TraceEvent::Skipped { action } => {
            sentence!(skipped, action = interventions::action(action))
        }
        TraceEvent::Stuck { why, .. } => sentence!(stuck, why),
        TraceEvent::Violated { violation } => violated(violation).to_text(),
        TraceEvent::Committed { .. } | TraceEvent::MessageLost { .. } => return None,
    };
    Some(text.english())
}

/// Returns a sentence that describes how a client's operation ended.
fn ended(what: &TraceEvent) -> Option<Text> {
    Some(match what {
        TraceEvent::Answered {
            client,
            replica,
            operation,
            answer,
            by_hand: true,
            ..
        } => sentence!(
            answered_by_hand,
            client = name(*client),
            replica,
            operation = request(operation),
            answer = answered(answer)
        ),
        TraceEvent::Answered {
            client,
            replica,
            operation,
            answer,
            took_us,
            ..
        } => sentence!(
            answered,
            client = name(*client),
            replica,
            operation = request(operation),
            answer = answered(answer),
            time = seconds(*took_us)
        ),
        // The command line prints each redirect when it arrives.
        TraceEvent::GaveUp {
            attempts: 1,
            cause: AttemptEnd::Redirect { .. },
            ..
        } => return None,
        TraceEvent::GaveUp {
            client,
            operation,
            attempts: 1,
            took_us,
            ..
        } => sentence!(
            gave_up_at_once,
            client = name(*client),
            time = seconds(*took_us),
            operation = request(operation)
        ),
        TraceEvent::GaveUp {
            client,
            operation,
            attempts,
            took_us,
            ..
        } => sentence!(
            gave_up,
            client = name(*client),
            attempts,
            time = seconds(*took_us),
            operation = request(operation)
        ),
        _ => return None,
    })
}

pub(super) fn name(client: ClientId) -> String {
    format!("C{}", client.0)
}

fn transfer(replica: ReplicaId, decision: TransferDecision) -> Text {
    match decision {
        TransferDecision::Started { to } => sentence!(transfer_started, replica, to),
        TransferDecision::Aborted { .. } => sentence!(transfer_aborted, replica, why = decision),
        TransferDecision::UnderWay { to } => sentence!(transfer_under_way, replica, to),
        _ => sentence!(transfer_refused, replica, why = decision),
    }
}

/// Returns the texts for the voters, the outgoing voters and the learners. The last two are empty if there
/// are none.
fn members(membership: &MembershipView) -> [Text; 3] {
    let names = |ids: &[ReplicaId]| {
        let names: Vec<String> = ids.iter().map(ToString::to_string).collect();
        names.join(" ")
    };
    let outgoing = match &membership.outgoing[..] {
        [] => Text::default(),
        ids => sentence!(with_outgoing, replicas = names(ids)),
    };
    let learners = match &membership.learners[..] {
        [] => Text::default(),
        ids => sentence!(with_learners, replicas = names(ids)),
    };
    [names(&membership.voters).to_text(), outgoing, learners]
}

/// Formats a virtual time in seconds, to the microsecond.
pub fn seconds(us: u64) -> String {
    decimal_seconds(us) + " s"
}

/// Formats a time like [`seconds`], without the unit.
pub fn decimal_seconds(us: u64) -> String {
    format!("{}.{:06}", us / 1_000_000, us % 1_000_000)
}

/// Returns the announcement of a violation: its description, and then the property that must hold.
fn violated(violation: &Violation) -> String {
    let statement = violation.blamed_property().statement;
    let violated = sentence!(violated, violation).english();
    format!("{violated}\n{:14}{statement}", "")
}

/// Returns the reason why a lease allowed a stale read.
fn voided(by: BrokenLease) -> Text {
    match by {
        BrokenLease::Flaw {} => sentence!(void_flaw),
        BrokenLease::RatesApart { leader, follower } => {
            sentence!(void_rates_apart, leader, follower)
        }
        BrokenLease::ClockJumped { replica } => sentence!(void_clock_jumped, replica),
        BrokenLease::ClockStalled { replica } => sentence!(void_clock_stalled, replica),
        BrokenLease::TimedOutByHand { replica } => sentence!(void_timed_out_by_hand, replica),
    }
}
