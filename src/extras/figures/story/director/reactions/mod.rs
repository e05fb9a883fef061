//! Delivers a single message, and describes how its receiver reacts.
//!
//! The reaction is found by comparing the receiver before and after the delivery, and by reading its reply:
//!
//! | the receiver | narration | module |
//! |---|---|---|
//! | decides on a vote | “B votes for A.” | `votes` |
//! | replies to a leader | “B rejects prevLogIndex 2, because it has no entry there.” | `appends` |
//! | gets such a rejection | “A lowers nextIndex for B to 2.” | `appends` |
//! | does not reply | “B ignores the message from A.” | `ignored` |
//! | obeys a removed replica | “B leaves its leader for term 3 of C, …” | `disruption` |

mod appends;
mod disruption;
mod ignored;

use raftarium_raft::{Body, Position, ReplicaId};
use raftarium_sentence::sentence;
use raftarium_sim::action::Action;
use raftarium_sim::view::{MessageView, RoleKind};

use super::messages::{is_request, is_vote_request, receiver, sender};
use super::state::Cluster;
use super::{Director, Outcome, votes};

/// The contents of a message and the state of its receiver, just before the delivery.
struct BeforeDelivery {
    body: Option<Body>,
    role: Option<RoleKind>,
    term: u64,
    /// The leader that the receiver believes to be alive. It may be the receiver itself.
    trusted_leader: Option<ReplicaId>,
    /// The receiver's `nextIndex` for the sender.
    next_index: Option<u64>,
    /// The last entry of the receiver's snapshot.
    snapshot: Position,
}

impl BeforeDelivery {
    fn of(message: &MessageView, cluster: &Cluster) -> Self {
        let to = receiver(message);
        Self {
            body: cluster.body(message),
            role: cluster.role(to),
            term: cluster.term(to),
            trusted_leader: cluster.trusted_leader(to),
            next_index: cluster.next_index(to, sender(message)),
            snapshot: cluster.world.disk_of(to).log.base(),
        }
    }
}

/// Delivers the message whose arrow was drawn last, and describes the reaction. Returns the reply, undelivered.
pub(super) fn deliver(
    director: &mut Director,
    message: &MessageView,
) -> Outcome<Option<MessageView>> {
    let before = BeforeDelivery::of(message, &director.cluster);
    let sent = director.act(Action::Deliver {
        message: message.id,
    })?;
    describe_candidacy(director, receiver(message), &sent, &before);

    // Any requests that the receiver sends at once travel only if a later line asks for them.
    let reply = sent.into_iter().find(|sent| !is_request(sent));
    director.transcript.last_arrow().reply = reply.map(|reply| reply.id.0);

    describe_decision(director, message, reply.as_ref(), &before);
    disruption::note_if_disrupted(director, message, &before);
    appends::describe_next_index(director, message, &before);
    Ok(reply)
}

/// Narrates the two changes of a role that the simulator does not report by itself.
fn describe_candidacy(
    director: &mut Director,
    id: ReplicaId,
    sent: &[MessageView],
    before: &BeforeDelivery,
) {
    let name = director.cluster.name(id);
    let term = director.cluster.term(id);
    let starts_election = sent.iter().any(is_vote_request);
    let gives_up_pre_vote = before.role == Some(RoleKind::PreCandidate)
        && director.cluster.role(id) == Some(RoleKind::Follower);

    let transcript = &mut director.transcript;
    if starts_election {
        transcript.narrate(sentence!(starts_election, name, term));
        director.pending.vote_requests.keep(id, sent);
        votes::note_own_vote(director, id, term);
    } else if gives_up_pre_vote {
        transcript.narrate(sentence!(steps_down, name, term));
    }
}

/// Says how the receiver has decided, unless it has simply accepted the message.
fn describe_decision(
    director: &mut Director,
    message: &MessageView,
    reply: Option<&MessageView>,
    before: &BeforeDelivery,
) {
    // `act` has set `refusal` if the message is one that no correct cluster sends.
    if let Some(refusal) = director.refusal {
        ignored::describe_impossible_message(director, message, refusal);
    } else if let Some(decision) = votes::vote_decision(director, message) {
        votes::describe_vote(director, message, decision, reply);
    } else if let Some(reply) = reply {
        appends::describe_reply(director, message, reply, before);
    } else {
        ignored::describe_if_ignored(director, message, before);
    }
}
