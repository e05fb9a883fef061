//! Makes the statements for a story's elections, requests and replication.
//!
//! Each function gets the names and numbers that the parser has `found` in a line such as the one in its comment.
//! In `A wins term 3 with B C`, `replica()` is A, `number()` is 3, and `second_group()` is B and C.

use crate::story::grammar::matches::Matches;
use crate::story::grammar::{
    Election, NewEntries, Payload, Repeat, Round, Sending, Statement, VoteRequest,
};

/// `A times out`, or `A times out in term 3`
pub(in crate::story) fn time_out(found: &Matches) -> Statement {
    let repeat = match found.number() {
        Some(term) => Repeat::UntilTerm(term),
        None => Repeat::Times(1),
    };
    Statement::TimeOut(found.first_group(), repeat)
}

/// `A times out 3 times`
pub(in crate::story) fn time_out_repeatedly(found: &Matches) -> Statement {
    Statement::TimeOut(found.first_group(), Repeat::Times(found.numbers[0]))
}

/// `A asks B C`
pub(in crate::story) fn ask(found: &Matches) -> Statement {
    vote_request(found, None)
}

/// `A asks B C for votes`
pub(in crate::story) fn ask_for_votes(found: &Matches) -> Statement {
    vote_request(found, Some(Round::Vote))
}

/// `A asks B C for pre-votes`
pub(in crate::story) fn ask_for_pre_votes(found: &Matches) -> Statement {
    vote_request(found, Some(Round::PreVote))
}

/// `A wins term 3 with B C`
pub(in crate::story) fn win(found: &Matches) -> Statement {
    Statement::Elect(won_election(found))
}

/// `A loses term 3 with B`
pub(in crate::story) fn lose_election(found: &Matches) -> Statement {
    Statement::Elect(Election {
        must_win: false,
        ..won_election(found)
    })
}

/// `A steps down`
pub(in crate::story) fn step_down(found: &Matches) -> Statement {
    Statement::StepDown(found.replica())
}

/// `A hands over to B`
pub(in crate::story) fn hand_over(found: &Matches) -> Statement {
    Statement::HandOver {
        leader: found.replica(),
        successor: found.second_replica().expect("the pattern has two names"),
    }
}

/// `A gives up the handover`
pub(in crate::story) fn give_up_handover(found: &Matches) -> Statement {
    Statement::GiveUpHandover(found.replica())
}

/// `put x=1 at A`, or `get x at A`
pub(in crate::story) fn request(found: &Matches) -> Statement {
    Statement::Request {
        at: found.replica(),
        operation: found.operation(),
    }
}

/// `the client retries at A`, or `the client retries x=1 at A`
pub(in crate::story) fn retry(found: &Matches) -> Statement {
    let has_command = !found.words.is_empty();
    Statement::Retry {
        at: found.replica(),
        operation: has_command.then(|| found.operation()),
    }
}

/// `A appends 2 entries`, or `A appends x=1`
pub(in crate::story) fn append(found: &Matches) -> Statement {
    let has_command = !found.words.is_empty();
    Statement::Append(NewEntries {
        leader: found.replica(),
        count: found.number().unwrap_or(1),
        command: has_command.then(|| found.words.join("=")),
    })
}

/// `A sends to B C`, or `A sends entry 2 to B C`
pub(in crate::story) fn send(found: &Matches) -> Statement {
    sending(found, Payload::Any)
}

/// `A sends a heartbeat to B`
pub(in crate::story) fn send_heartbeat(found: &Matches) -> Statement {
    sending(found, Payload::Heartbeat)
}

/// `A sends its snapshot to B`
pub(in crate::story) fn send_snapshot(found: &Matches) -> Statement {
    sending(found, Payload::Snapshot)
}

/// `the delayed message arrives at B`
pub(in crate::story) fn delayed_arrives(found: &Matches) -> Statement {
    Statement::DelayedArrives {
        at: found.first_group(),
    }
}

/// `A takes a snapshot`
pub(in crate::story) fn snapshot(found: &Matches) -> Statement {
    Statement::Snapshot(found.first_group())
}

fn vote_request(found: &Matches, round: Option<Round>) -> Statement {
    Statement::Ask(VoteRequest {
        candidate: found.replica(),
        voters: found.second_group(),
        round,
    })
}

fn won_election(found: &Matches) -> Election {
    Election {
        candidate: found.replica(),
        voters: found.second_group(),
        term: found.number(),
        must_win: true,
    }
}

fn sending(found: &Matches, payload: Payload) -> Statement {
    Statement::Send(Sending {
        leader: found.replica(),
        followers: found.second_group(),
        through: found.number(),
        payload,
    })
}
