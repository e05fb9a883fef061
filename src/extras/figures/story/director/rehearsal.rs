//! Checks the claim `B can win`, which is true if `B wins` could be the story's next line.
//!
//! The answer depends on the logs, the network, the members and any bugs. Only the replicas themselves know all those
//! rules. So the story so far is *rehearsed*: a second cluster performs it, and then holds the election. The first
//! cluster stays as it is.

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, sentence};

use super::finding::Finding;
use super::{Director, Outcome, prepare};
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
    rehearsal.transcript.step.events.clear();
    if let Err(reason) = perform(&mut rehearsal, Statement::Elect(election)) {
        return Err(summary_of_loss(&rehearsal, candidate).unwrap_or(reason));
    }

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

/// Sums up a lost election, with one sentence for each reason in place of one for each voter.
fn summary_of_loss(rehearsal: &Director, candidate: ReplicaId) -> Option<Text> {
    let cluster = &rehearsal.cluster;
    let mut rounds = rehearsal
        .transcript
        .step
        .events
        .iter()
        .map(|event| &event.messages);
    let requests = rounds.rfind(|round| round.iter().any(|message| message.from == candidate.0))?;
    let reasons: Vec<&Text> = requests
        .iter()
        .filter_map(|request| request.refusal.as_ref())
        .collect();
    // Only the narration says why a voter has not replied.
    if requests.iter().any(|request| request.reply.is_none()) {
        return None;
    }
    let mut summary = cluster.vote_count(candidate)?;
    for (position, &reason) in reasons.iter().enumerate() {
        if !reasons[..position].contains(&reason) {
            let voters = cluster.replicas_where(&|id| {
                requests
                    .iter()
                    .any(|request| request.to == id.0 && request.refusal.as_ref() == Some(reason))
            });
            summary = summary.then(sentence!(
                refused_by,
                count = voters.len(),
                names = cluster.names(&voters),
                reason
            ));
        }
    }
    let absent = cluster.replicas_where(&|id| {
        id != candidate
            && cluster.configuration(candidate).votes(id)
            && !cluster.world.can_talk(candidate, id)
    });
    if !absent.is_empty() {
        summary = summary.then(sentence!(voters_absent, names = cluster.names(&absent)));
    }
    Some(summary)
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
