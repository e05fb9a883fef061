//! Withholds advice about a mechanism that the run does not show.

use crate::data::failure::{Cause, Failure, LabAct, Symptom};
use crate::mit::Watch;
use crate::mit::replies::Meaning;
use crate::mit::rpc::Request;

/// A peer that miscounts a vote shows that it leads within this time.
const ELECTED_US_MAX: u64 = 1_000_000;

/// An observation without which a piece of advice would mislead.
#[derive(Clone, Copy)]
enum Premise {
    /// The peer has lately rejected an `AppendEntries`.
    Rejection,
    /// The peer is not the latest leader.
    Follower,
    /// The peer has just got a reply to a request for votes.
    VoteReply,
    /// An `InstallSnapshot` has reached the peer.
    Snapshot,
    /// Any peer was restarted.
    Restart,
    /// The RPC that did the damage was found.
    Culprit,
}

/// Returns the premise of a cause. The other causes are named only by checks that have seen their premise.
fn premise(cause: Cause) -> Option<Premise> {
    Some(match cause {
        Cause::LogNotRepaired => Premise::Rejection,
        Cause::SnapshotNotSent | Cause::CommitNotLearned => Premise::Follower,
        Cause::VotesMiscounted => Premise::VoteReply,
        Cause::SnapshotOrder => Premise::Snapshot,
        Cause::LogUnsaved => Premise::Restart,
        Cause::LogCut | Cause::FollowerCommit | Cause::LogUnchecked => Premise::Culprit,
        _ => return None,
    })
}

impl Watch {
    pub(super) fn drop_unsupported_causes(&self, failure: &mut Failure) {
        let Some(Symptom::Lab { node, did, .. }) = failure.symptom.as_deref() else {
            return;
        };
        // The judge's scripts stop clocks and hold messages, so most of these premises do not fit its runs.
        if self.given.is_none() && !matches!(did, LabAct::Lagged { .. }) {
            return;
        }
        let is_blamed = |peer: usize| self.names[peer] == *node;
        let is_within =
            |us: Option<u64>, span_us| us.is_some_and(|us| us + span_us >= failure.at_us);
        let calls = || self.calls.history.iter();
        let holds = |premise| match premise {
            Premise::Rejection => calls().any(|call| {
                is_blamed(call.receiver)
                    && call.append().is_some()
                    && call.says(Meaning::No)
                    && is_within(call.handled_us(), self.wait_us)
            }),
            Premise::Follower => !self
                .votes
                .last_led_term()
                .and_then(|term| self.votes.leader_of(term))
                .is_some_and(is_blamed),
            Premise::VoteReply => calls().any(|call| {
                is_blamed(call.caller)
                    && call.vote().is_some()
                    && is_within(call.returned_us(), ELECTED_US_MAX)
            }),
            Premise::Snapshot => calls().any(|call| {
                is_blamed(call.receiver)
                    && matches!(call.request, Request::Snapshot(_))
                    && call.handled_us().is_some()
            }),
            Premise::Restart => self.boots_us.iter().any(|boots| boots.len() > 1),
            Premise::Culprit => failure.steps.iter().any(|step| step.is_culprit),
        };
        failure
            .causes
            .retain(|&cause| premise(cause).is_none_or(holds));
    }
}
