//! Plays one round of replication: a leader sends one message to each chosen follower, and the replies travel back.
//!
//! The leader runs the real Raft code, in a mode for stories that gives us two controls:
//!
//! - It sends one message to every follower whenever its clock ticks.
//! - It sends no entry after an index that we set.
//!
//! So `A sends entry 2 to B` sets that index to 2, ticks A's clock, and delivers only the message for B.

use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_sim::action::Action;
use raftarium_sim::directed;
use raftarium_sim::view::MessageView;

use super::narration;
use crate::story::Origin;
use crate::story::director::messages::receiver;
use crate::story::director::{Director, Outcome, answers, messages};
use crate::story::grammar::Delivery;

/// The settings that all rounds of one line share.
#[derive(Clone, Copy)]
pub(super) struct Sending {
    pub(super) leader: ReplicaId,
    /// The index of the last entry to send.
    pub(super) last_index: u64,
    /// The line's ending, such as `once` or `reply lost`.
    pub(super) delivery: Delivery,
}

/// Stops the leader from sending entries after `last_index`.
pub(super) fn limit_entries(director: &mut Director, sending: Sending) -> Outcome {
    let protocol = directed::sending_up_to(LogIndex(sending.last_index), director.protocol());
    director.set_protocol(sending.leader, protocol)
}

/// Plays one round. `origin` says why it occurs, so that the picture can hide it from a reader who is to predict it.
pub(super) fn play(
    director: &mut Director,
    sending: Sending,
    followers: &[ReplicaId],
    origin: Origin,
) -> Outcome {
    finish_previous_round(director)?;
    let requests = make_requests(director, sending.leader, followers)?;
    director.transcript.event.origin = origin;
    narration::describe_sending(director, sending.leader, &requests);
    messages::exchange(director, &requests, sending.delivery)?;
    Ok(())
}

/// The previous round may have committed an entry. Its client gets the answer before the leader sends again.
fn finish_previous_round(director: &mut Director) -> Outcome {
    director.end_event();
    answers::answer_clients(director)?;
    messages::drop_unused(director)
}

/// Makes the leader send, and returns its messages for these followers.
fn make_requests(
    director: &mut Director,
    leader: ReplicaId,
    followers: &[ReplicaId],
) -> Outcome<Vec<MessageView>> {
    let mut requests = director.act(Action::Tick { replica: leader })?;
    requests.retain(|request| followers.contains(&receiver(request)));
    // The picture shows this commit index with each message, even if that arrives much later.
    let commit = director.cluster.commit_index(leader);
    for request in &requests {
        director.pending.leader_commits.push((request.id, commit));
    }
    Ok(requests)
}
