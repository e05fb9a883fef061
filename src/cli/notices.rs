//! The notices of a simulated run, as `run` and `replay --trace` print them.

use raftarium_raft::variant::Variant;
use raftarium_sim::action::MessageId;
use raftarium_sim::notice::{Notice, TraceEvent};
use raftarium_sim::view::{BodyView, ClientBodyView, Endpoint};
use raftarium_sim::{CandidateFetch, StrandedFollower, World};
use serde::Serialize;

/// A notice (an event of the simulation that is reported to the user), with added texts that describe its
/// action and the reason for a refusal.
#[derive(Serialize)]
pub(super) struct Explained<'a> {
    #[serde(flatten)]
    notice: &'a Notice,
    /// The action in words, if the notice is about one.
    #[serde(skip_serializing_if = "Option::is_none")]
    action: Option<String>,
    /// The reason why the action was refused, if it was.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
}

impl<'a> Explained<'a> {
    /// Explains a notice of the latest event in `world`. A refused action has changed nothing, so the world still
    /// refuses it for the same reason.
    pub(super) fn new(notice: &'a Notice, world: &World) -> Self {
        let (action, refusal) = match &notice.what {
            TraceEvent::Done { action, message } => {
                let summary = message.as_ref().map(|named| &named.summary);
                (Some(raftarium_text::action_on(action, summary)), None)
            }
            TraceEvent::Skipped { action } => {
                (Some(raftarium_text::action(action)), world.refusal(action))
            }
            _ => (None, None),
        };
        Self {
            notice,
            action,
            reason: refusal.as_ref().map(ToString::to_string),
        }
    }

    /// Returns the notice in words, or `None` for routine events such as a lost message.
    pub(super) fn line(&self) -> Option<String> {
        let line = raftarium_text::event(&self.notice.what)?;
        Some(match &self.reason {
            Some(reason) => format!("{line} ({reason})"),
            None => line,
        })
    }
}

/// Returns the line about a message in flight, if it is a redirect.
pub(super) fn redirect(world: &World, message: MessageId) -> Option<String> {
    let detail = world.message_detail(message)?;
    let (
        BodyView::Client(ClientBodyView::Redirect { leader, .. }),
        Endpoint::Replica(replica),
        Endpoint::Client(client),
    ) = (detail.body, detail.view.from, detail.view.to)
    else {
        return None;
    };
    Some(match leader {
        Some(leader) => format!("{replica} redirects C{} to {leader}", client.0),
        None => format!("{replica} redirects C{}, but knows no leader", client.0),
    })
}

/// Returns the warning about a follower that its leader will not repair.
pub(super) fn stranded(follower: &StrandedFollower) -> String {
    format!("STRANDED: {} {}", follower.why, follower.remedy)
}

/// Returns the note about a candidate that has fetched entries from a voter.
pub(super) fn caught_up(fetch: &CandidateFetch, world: &World) -> String {
    let has_fix = world
        .memory_of(fetch.replica)
        .is_some_and(|(replica, _)| replica.flaws().has_variant(Variant::MinorityKeepsTerm));
    let risk = if world.view().protocol.pre_vote && !has_fix {
        " While it is on, a returning minority can depose the leader despite pre-vote: \"rules\": \
         [\"minority-keeps-term\"] prevents that."
    } else {
        ""
    };
    format!(
        "{} catches up from {} as a candidate in term {}. This is not in the paper: \"candidates_catch_up\": false \
         turns it off.{risk}",
        fetch.replica, fetch.from, fetch.term
    )
}
