//! Forces a replica into a later term that Raft's own timeouts cannot reach.
//!
//! From term 0, `A wins term 5` usually takes five timeouts. That does not work in two cases:
//!
//! - With pre-vote, a timeout raises no term.
//! - If A is the only voter, it wins term 1 at once, and never times out again.
//!
//! A then jumps to term 4. A jump is no behaviour of Raft, so the picture labels it, and the author gets a warning.

use raftarium_raft::ReplicaId;
use raftarium_sentence::sentence;
use raftarium_sim::action::Action;
use raftarium_sim::scenario::Protocol;

use super::expire_timer;
use crate::story::director::state::Visible;
use crate::story::director::{Director, Outcome, votes};

/// Performs a jump in a story with pre-vote, which is switched off meanwhile so that timeouts raise the term.
pub(crate) fn jump_under_pre_vote(director: &mut Director, id: ReplicaId, term: u64) -> Outcome {
    let usual = director.protocol();
    director.set_protocol(
        id,
        Protocol {
            pre_vote: false,
            ..usual
        },
    )?;
    jump(director, id, term)?;
    director.set_protocol(id, usual)
}

/// Lets the only voter jump over this many terms. It counts as having voted for itself in each.
pub(super) fn skip_elections(director: &mut Director, id: ReplicaId, count: u64) -> Outcome {
    let first = director.cluster.term(id) + 1;
    let last = director.cluster.term(id) + count;
    jump(director, id, last)?;
    director.without_narration(|director| {
        for term in first..=last {
            votes::note_own_vote(director, id, term);
        }
        Ok(())
    })
}

/// Forces a replica into a later term, by timeouts that the reader does not see.
fn jump(director: &mut Director, id: ReplicaId, term: u64) -> Outcome {
    director.without_narration(|director| {
        end_leadership(director, id)?;
        for _ in director.cluster.term(id)..term {
            expire_timer(director, id)?;
            end_leadership(director, id)?;
        }
        Ok(())
    })?;
    let name = director.cluster.name(id);
    let transcript = &mut director.transcript;
    transcript.narrate(sentence!(jumps, name, term));
    transcript.label_cause(id, sentence!(label_jump, term), Visible::Always);
    transcript.warn_author(&sentence!(doubt_jump, name, term));
    Ok(())
}

/// Makes a leader a follower that can time out again, by a reboot that is not shown. Does nothing to other replicas.
fn end_leadership(director: &mut Director, id: ReplicaId) -> Outcome {
    if director.cluster.leads(id) {
        director.act(Action::crash(id))?;
        director.act(Action::Restart { replica: id.into() })?;
    }
    Ok(())
}
