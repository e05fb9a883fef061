//! Makes the statements that change a cluster's members, or claim who they are. A replica's *seat* is its place in
//! the configuration: voter, learner or outside.
//!
//! Each function gets the names and numbers that the parser has `found` in a line such as the one in its comment.
//! In `A adds D E and removes B`, `groups` has three lists: A, then D and E, and then B.

use crate::story::Seat;
use crate::story::grammar::matches::Matches;
use crate::story::grammar::{Change, Claim, ConfigurationTest, Selection, Statement};

/// `A adds D`, or `A adds D and removes B`
pub(in crate::story) fn add_and_remove(found: &Matches) -> Statement {
    Statement::Change(change(found, &[Seat::Voter, Seat::Outside]))
}

/// `A removes B`, or `A replaces B with D`
pub(in crate::story) fn remove_and_add(found: &Matches) -> Statement {
    Statement::Change(change(found, &[Seat::Outside, Seat::Voter]))
}

/// `A promotes D`, or `A promotes D and removes B`
pub(in crate::story) fn promote_and_remove(found: &Matches) -> Statement {
    Statement::Change(Change {
        expected: Some(Seat::Learner),
        ..change(found, &[Seat::Voter, Seat::Outside])
    })
}

/// `A adds D as a learner`
pub(in crate::story) fn add_learners(found: &Matches) -> Statement {
    Statement::Change(Change {
        expected: Some(Seat::Outside),
        ..change(found, &[Seat::Learner])
    })
}

/// `A demotes B`
pub(in crate::story) fn demote(found: &Matches) -> Statement {
    Statement::Change(Change {
        expected: Some(Seat::Voter),
        ..change(found, &[Seat::Learner])
    })
}

/// `A removes itself`
pub(in crate::story) fn remove_itself(found: &Matches) -> Statement {
    Statement::Change(Change {
        leader: found.replica(),
        seats: vec![(found.first_group(), Seat::Outside)],
        expected: None,
    })
}

/// `A changes the members to B C`, which removes all and then adds B and C.
pub(in crate::story) fn replace_all(found: &Matches) -> Statement {
    Statement::Change(Change {
        leader: found.replica(),
        seats: vec![
            (Selection::All, Seat::Outside),
            (found.second_group(), Seat::Voter),
        ],
        expected: None,
    })
}

/// `A cannot add D`
pub(in crate::story) fn cannot_add(found: &Matches) -> Statement {
    Statement::Claim(Claim::ChangeRefused(change(found, &[Seat::Voter])))
}

/// `A cannot remove B`
pub(in crate::story) fn cannot_remove(found: &Matches) -> Statement {
    Statement::Claim(Claim::ChangeRefused(change(found, &[Seat::Outside])))
}

/// `the members are B C`, or `the members at A are B C`
pub(in crate::story) fn members_are(found: &Matches) -> Statement {
    listing(found, ConfigurationTest::Members)
}

/// `the voters are B C`, or `the voters at A are B C`
pub(in crate::story) fn voters_are(found: &Matches) -> Statement {
    listing(found, ConfigurationTest::Voters)
}

/// `the configuration at A is joint`
pub(in crate::story) fn is_joint(found: &Matches) -> Statement {
    claim(found, ConfigurationTest::Joint, found.groups.first())
}

/// `B is a voter at A`
pub(in crate::story) fn is_voter(found: &Matches) -> Statement {
    let test = ConfigurationTest::Seats(found.first_group(), Seat::Voter);
    claim(found, test, found.groups.get(1))
}

/// `B is a learner at A`
pub(in crate::story) fn is_learner(found: &Matches) -> Statement {
    let test = ConfigurationTest::Seats(found.first_group(), Seat::Learner);
    claim(found, test, found.groups.get(1))
}

/// `B is a member at A`
pub(in crate::story) fn is_member(found: &Matches) -> Statement {
    let test = ConfigurationTest::Contains(found.first_group());
    claim(found, test, found.groups.get(1))
}

/// `B is no longer a member at A`
pub(in crate::story) fn is_no_member(found: &Matches) -> Statement {
    Statement::Claim(Claim::Configuration {
        at: found.groups.get(1).cloned(),
        test: ConfigurationTest::Contains(found.first_group()),
        holds: false,
    })
}

/// Pairs the lists after the leader's name with their new seats, in order.
fn change(found: &Matches, new_seats: &[Seat]) -> Change {
    let groups = found.groups[1..].iter().cloned();
    Change {
        leader: found.replica(),
        seats: groups.zip(new_seats.iter().copied()).collect(),
        expected: None,
    }
}

/// Makes a claim whose list of replicas comes last, after an optional `at A`.
fn listing(found: &Matches, test: fn(Selection) -> ConfigurationTest) -> Statement {
    match &found.groups[..] {
        [at, listed] => claim(found, test(listed.clone()), Some(at)),
        _ => claim(found, test(found.first_group()), None),
    }
}

/// Makes a claim about the configuration at some replicas, or else about that of the cluster.
fn claim(found: &Matches, test: ConfigurationTest, at: Option<&Selection>) -> Statement {
    Statement::Claim(Claim::Configuration {
        at: at.cloned(),
        test,
        holds: !found.is_negated,
    })
}
