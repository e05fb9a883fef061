//! Checks the claim `B can win`, which is true if `B wins` could be the story's next line.
//!
//! The answer depends on the logs, the network, the members and any bugs. Only the replicas themselves know all those
//! rules. So the story so far is *rehearsed*: a second cluster performs it, and then holds the election. The first
//! cluster stays as it is.

use raftarium_sentence::{Text, sentence};

use super::finding::Finding;
use super::{Director, Outcome, prepare};
use crate::raft::ReplicaId;
use crate::story::grammar::{Delivery, Election, Selection, Statement};
use crate::story::script::Line;

/// Returns yes with the voters, or no with the reason why the election fails.
pub(super) fn check_can_win(director: &Director, candidate: ReplicaId) -> Finding {
    match try_election(director, candidate) {
        Ok(votes) => Finding::yes(votes),
        Err(reason) => {
            let name = director.cluster.name(candidate);
            Finding::no(sentence!(would_lose, name, reason))
        }
    }
}

fn try_election(director: &Director, candidate: ReplicaId) -> Outcome<Text> {
    let mut rehearsal = rehearse(director)?;
    // A leader starts no election, so it must first become a follower.
    if rehearsal.cluster.leads(candidate) {
        perform(
            &mut rehearsal,
            Statement::Reboot(Selection::These(vec![candidate])),
        )?;
    }
    let election = Election {
        candidate,
        voters: Selection::All,
        term: None,
        must_win: true,
    };
    perform(&mut rehearsal, Statement::Elect(election))?;

    let cluster = &rehearsal.cluster;
    let term = cluster.term(candidate);
    let voters = cluster.replicas_where(&|id| {
        let has_voted = rehearsal.ballots.has_voted_for(id, term, candidate);
        // A link that is cut one way loses the vote.
        id == candidate || (has_voted && cluster.can_reach(id, candidate))
    });
    Ok(sentence!(
        would_win,
        name = cluster.name(candidate),
        term,
        names = cluster.names(&voters)
    ))
}

/// Returns a second director, which has performed the events before the present line.
fn rehearse<'a>(director: &Director<'a>) -> Outcome<Director<'a>> {
    let mut rehearsal = prepare(director.script, director.bugs).map_err(|error| error.text)?;
    for line in &director.script.lines {
        if line.number < director.transcript.event.line && line.statement.is_event() {
            rehearsal.perform(line)?;
        }
    }
    Ok(rehearsal)
}

/// Performs an event as if it were the next line.
fn perform(rehearsal: &mut Director, statement: Statement) -> Outcome {
    rehearsal.perform(&Line {
        number: rehearsal.transcript.event.line + 1,
        statement,
        delivery: Delivery::default(),
    })
}
