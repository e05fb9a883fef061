//! Makes the statements for *claims*: lines that change nothing, and stop the story if they are false.
//!
//! Each function gets the names and numbers that the parser has `found` in a line such as the one in its comment.
//! In `B C have not voted in term 2`, `first_group()` is B and C, `number()` is 2, and `is_negated` is true.

use raftarium_sim::view::RoleKind;

use crate::story::grammar::matches::Matches;
use crate::story::grammar::{Claim, Statement};

/// `A leads term 2`
pub(in crate::story) fn leader(found: &Matches) -> Statement {
    has_role(found, RoleKind::Leader)
}

/// `A is a follower in term 2`
pub(in crate::story) fn follower(found: &Matches) -> Statement {
    has_role(found, RoleKind::Follower)
}

/// `A is a candidate`
pub(in crate::story) fn candidate(found: &Matches) -> Statement {
    has_role(found, RoleKind::Candidate)
}

/// `A is a pre-candidate`
pub(in crate::story) fn pre_candidate(found: &Matches) -> Statement {
    has_role(found, RoleKind::PreCandidate)
}

/// `nobody leads`
pub(in crate::story) fn nobody_leads(_: &Matches) -> Statement {
    Statement::Claim(Claim::NobodyLeads)
}

/// `A does not lead`
pub(in crate::story) fn not_leading(found: &Matches) -> Statement {
    Statement::Claim(Claim::NotLeading(found.first_group()))
}

/// `A is in term 2`
pub(in crate::story) fn term(found: &Matches) -> Statement {
    Statement::Claim(Claim::Term(found.first_group(), found.numbers[0]))
}

/// `B has voted for A in term 2`
pub(in crate::story) fn voted(found: &Matches) -> Statement {
    Statement::Claim(Claim::Voted {
        voters: found.first_group(),
        candidate: found.second_replica(),
        term: found.number(),
        holds: !found.is_negated,
    })
}

/// `A can win`, or `A can not win`
pub(in crate::story) fn can_win(found: &Matches) -> Statement {
    Statement::Claim(Claim::CanWin {
        candidate: found.replica(),
        holds: !found.is_negated,
    })
}

/// `A cannot win`
pub(in crate::story) fn cannot_win(found: &Matches) -> Statement {
    Statement::Claim(Claim::CanWin {
        candidate: found.replica(),
        holds: false,
    })
}

/// `A has 1 1 2`, or `A has nothing`
pub(in crate::story) fn log(found: &Matches) -> Statement {
    Statement::Claim(Claim::Log(found.first_group(), found.numbers.clone()))
}

/// `A stores x=1`
pub(in crate::story) fn stores(found: &Matches) -> Statement {
    let key = found.words[0].clone();
    let value = found.words[1].clone();
    Statement::Claim(Claim::Stores(found.first_group(), key, value))
}

/// `entry 2 is committed`, or `entry 2 is not committed at B`
pub(in crate::story) fn entry_committed(found: &Matches) -> Statement {
    Statement::Claim(Claim::EntryCommitted {
        index: found.numbers[0],
        at: found.groups.first().cloned(),
        holds: !found.is_negated,
    })
}

/// `x=1 is committed`
pub(in crate::story) fn put_committed(found: &Matches) -> Statement {
    Statement::Claim(Claim::PutCommitted {
        operation: found.operation(),
        holds: !found.is_negated,
    })
}

/// `the read returns 1`, or `the read returns nothing`
pub(in crate::story) fn read_returns(found: &Matches) -> Statement {
    Statement::Claim(Claim::ReadReturns(found.words.first().cloned()))
}

/// `the read waits`
pub(in crate::story) fn read_waits(_: &Matches) -> Statement {
    Statement::Claim(Claim::ReadWaits)
}

/// `the read is refused`
pub(in crate::story) fn read_refused(_: &Matches) -> Statement {
    Statement::Claim(Claim::ReadRefused)
}

fn has_role(found: &Matches, role: RoleKind) -> Statement {
    Statement::Claim(Claim::Role {
        replicas: found.first_group(),
        role,
        term: found.number(),
    })
}
