//! Decides who gets the messages of `asks` and `sends`.
//!
//! If C has crashed, `A sends to all` goes only to B, while `A sends to C` is an error. If B has crashed too, `A sends
//! to all` still plays, and the reader is told that A reaches nobody.

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, sentence};

use super::state::{Cluster, Explanation};
use super::{Director, Named, Outcome};
use crate::story::MessageFate;
use crate::story::grammar::Group;

/// The replicas to which a kind of message can be sent.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Audience {
    /// Vote requests go only to voters.
    Voters,
    /// Entries go to learners too.
    Members,
}

/// Returns the receivers of a line, or fails if a named one is unknown to the sender or cannot get the message.
///
/// The sender is never among them. A named receiver may be out of reach if the message is to be lost or delayed.
pub(super) fn receivers(
    cluster: &Cluster,
    from: ReplicaId,
    named: Named,
    fate: MessageFate,
    audience: Audience,
) -> Outcome<Group> {
    let mut receivers = cluster.named_or(named, &|to| {
        // A delayed message needs no working link until it arrives.
        let can_send = fate == MessageFate::Delayed || cluster.can_reach(from, to);
        can_send && check_audience(cluster, from, to, audience).is_ok()
    });
    receivers.retain(|&to| to != from);
    for &to in &receivers {
        check_audience(cluster, from, to, audience)?;
    }
    if fate == MessageFate::Arrives {
        for &to in &receivers {
            cluster.check_reach(from, to)?;
        }
    }
    Ok(receivers)
}

/// Fails unless the sender's own configuration has the receiver in this audience.
fn check_audience(
    cluster: &Cluster,
    from: ReplicaId,
    to: ReplicaId,
    audience: Audience,
) -> Outcome {
    let configuration = cluster.configuration(from);
    let name = cluster.name(from);
    let other = cluster.name(to);
    match audience {
        Audience::Voters if !configuration.votes(to) => Err(sentence!(no_voter_there, name, other)),
        Audience::Members if !configuration.contains(to) => {
            Err(sentence!(no_member_there, name, other))
        }
        _ => Ok(()),
    }
}

/// Tells the reader why a line has no receivers, and returns that sentence.
///
/// The sender has no open election, or `all` reaches none of the audience, or the line names only the sender.
pub(super) fn describe_no_receivers(
    director: &mut Director,
    from: ReplicaId,
    named: Named,
    audience: Audience,
) -> Text {
    let cluster = &director.cluster;
    let name = cluster.name(from);
    let has_no_election = audience == Audience::Voters && cluster.candidacy(from).is_none();
    let reason = if has_no_election {
        Explanation {
            label: sentence!(label_asks_nobody),
            sentence: sentence!(asks_nobody, name),
        }
    } else if named == Named::All {
        explain_out_of_reach(cluster, from, audience)
    } else {
        Explanation {
            label: sentence!(label_asks_nobody),
            sentence: sentence!(sends_to_itself, name),
        }
    };
    director.transcript.narrate(reason.sentence.clone());
    director.transcript.write_beside(from, reason.label);
    reason.sentence
}

/// Explains that a sender reaches none of its audience.
fn explain_out_of_reach(cluster: &Cluster, from: ReplicaId, audience: Audience) -> Explanation {
    let name = cluster.name(from);
    // The line has no receivers, so any replica within reach is outside the audience.
    let outsiders = cluster.replicas_where(&|to| to != from && cluster.can_reach(from, to));
    if outsiders.is_empty() {
        return Explanation {
            label: sentence!(label_reaches_nobody),
            sentence: sentence!(reaches_nobody, name),
        };
    }
    let names = cluster.names(&outsiders);
    let count = outsiders.len();
    match audience {
        Audience::Voters => Explanation {
            label: sentence!(label_reaches_no_voter),
            sentence: sentence!(reaches_no_voter, name, names, count),
        },
        Audience::Members => Explanation {
            label: sentence!(label_reaches_no_member),
            sentence: sentence!(reaches_no_member, name, names, count),
        },
    }
}
