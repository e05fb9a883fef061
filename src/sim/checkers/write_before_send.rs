//! No message is sent before the state that it depends on is durable (§5, Figure 2: "updated on stable
//! storage before responding").
//!
//! Each message implies some state that must survive a crash of its sender. The checker compares the message
//! with the sender's disk at the moment it is sent. A paused replica may have written more since it created
//! the message, so the checker tests only conditions that stay true once they are true.

use std::cmp::Ordering;

use raftarium_raft::{Body, Durable, Message, VotePurpose};

use crate::property::violation::{Lacking, Violation};

/// Checks that the sender's `disk` holds all state that the outgoing message depends on.
pub(super) fn on_send(message: &Message, disk: &Durable) -> Result<(), Violation> {
    let Some(lacks) = lacking(message, disk) else {
        return Ok(());
    };
    let is_vote = lacks == Lacking::Vote && matches!(message.body, Body::Vote { .. });
    Err(Violation::WriteBeforeSend {
        replica: message.from,
        to: message.to,
        term: message.term,
        lacks,
        first_vote: if is_vote { disk.voted_for } else { None },
    })
}

fn lacking(message: &Message, disk: &Durable) -> Option<Lacking> {
    let Message { from, to, term, .. } = *message;
    match disk.term.cmp(&term) {
        Ordering::Less => return Some(Lacking::Term),
        Ordering::Equal => {}
        // The sender's disk is already in a later term, so nothing can be checked: the sender may have voted
        // again, and another leader may have replaced its entries.
        Ordering::Greater => return None,
    }
    let last = disk.log.last_index();
    let (holds, what) = match &message.body {
        Body::RequestVote {
            purpose: VotePurpose::Election | VotePurpose::Transfer,
            ..
        } => (disk.voted_for == Some(from), Lacking::Vote),
        Body::Vote {
            granted: true,
            pre_vote: false,
            ..
        } => (disk.voted_for == Some(to), Lacking::Vote),
        Body::AppendEntries { entries, .. } => {
            let carried = entries.last().map(|entry| entry.index);
            (carried <= Some(last), Lacking::Entries)
        }
        Body::AppendAccepted { match_index, .. } => (*match_index <= last, Lacking::Entries),
        Body::InstallSnapshot { last, .. } => {
            let snapshot = disk.snapshot.as_ref().map(|snapshot| snapshot.last.index);
            (snapshot >= Some(last.index), Lacking::Snapshot)
        }
        _ => return None,
    };
    (!holds).then_some(what)
}

#[cfg(test)]
mod tests {
    use raftarium_raft::{LogIndex, Position, Term};

    use super::super::evidence::{R1, R2, R3, entry, log, snapshot};
    use super::*;

    /// Returns a disk in term 2, with a vote for R3, a snapshot up to index 1 and a log up to index 2.
    fn disk() -> Durable {
        Durable {
            term: Term(2),
            voted_for: Some(R3),
            promised_ticks: 0,
            snapshot: Some(snapshot(1, 1)),
            log: log(&[1, 2]),
        }
    }

    /// Returns a message with this body from R1 to R2 in term 2.
    fn say(body: Body) -> Message {
        Message {
            from: R1,
            to: R2,
            term: Term(2),
            body,
        }
    }

    fn convicted(lacks: Lacking) -> Result<(), Violation> {
        Err(Violation::WriteBeforeSend {
            replica: R1,
            to: R2,
            term: Term(2),
            lacks,
            first_vote: None,
        })
    }

    fn granted() -> Body {
        Body::Vote {
            granted: true,
            pre_vote: false,
            behind: false,
        }
    }

    fn request(purpose: VotePurpose) -> Body {
        Body::RequestVote {
            last_log: Position::default(),
            purpose,
        }
    }

    fn append(index: u64) -> Body {
        Body::AppendEntries {
            prev_log: Position::default(),
            entries: [entry(index, 2, "x")].into(),
            leader_commit: LogIndex(0),
            round: 0,
        }
    }

    fn accepted(match_index: u64) -> Body {
        Body::AppendAccepted {
            match_index: LogIndex(match_index),
            round: 0,
            promised_ticks: 0,
        }
    }

    fn install(index: u64) -> Body {
        Body::InstallSnapshot {
            last: snapshot(index, 1).last,
            membership: snapshot(index, 1).membership,
            offset: 0,
            chunk: [].into(),
            total: 0,
            round: 0,
        }
    }

    #[test]
    fn what_is_on_the_disk_may_be_said() {
        let denied = Body::Vote {
            granted: false,
            pre_vote: false,
            behind: false,
        };
        let pre_vote = Body::Vote {
            granted: true,
            pre_vote: true,
            behind: false,
        };
        let heartbeat = Body::AppendEntries {
            prev_log: Position::default(),
            entries: [].into(),
            leader_commit: LogIndex(0),
            round: 0,
        };
        let innocent = [
            denied,
            pre_vote,
            heartbeat,
            request(VotePurpose::PreVote),
            append(2),
            accepted(2),
            install(1),
            Body::TimeoutNow,
        ];
        for body in innocent {
            assert_eq!(on_send(&say(body.clone()), &disk()), Ok(()), "{body:?}");
        }
        for (body, vote) in [
            (granted(), R2),
            (request(VotePurpose::Election), R1),
            (request(VotePurpose::Transfer), R1),
        ] {
            let disk = Durable {
                voted_for: Some(vote),
                ..disk()
            };
            assert_eq!(on_send(&say(body.clone()), &disk), Ok(()), "{body:?}");
        }
    }

    #[test]
    fn what_is_not_on_the_disk_may_not() {
        for (body, lacks) in [
            (request(VotePurpose::Election), Lacking::Vote),
            (request(VotePurpose::Transfer), Lacking::Vote),
            (append(3), Lacking::Entries),
            (accepted(3), Lacking::Entries),
            (install(2), Lacking::Snapshot),
        ] {
            assert_eq!(on_send(&say(body), &disk()), convicted(lacks));
        }
        let bare = Durable {
            snapshot: None,
            ..disk()
        };
        assert_eq!(
            on_send(&say(install(1)), &bare),
            convicted(Lacking::Snapshot)
        );
    }

    #[test]
    fn a_vote_that_is_not_on_the_disk_names_the_one_that_is() {
        for first_vote in [None, Some(R3)] {
            let disk = Durable {
                voted_for: first_vote,
                ..disk()
            };
            let expected = Violation::WriteBeforeSend {
                replica: R1,
                to: R2,
                term: Term(2),
                lacks: Lacking::Vote,
                first_vote,
            };
            assert_eq!(on_send(&say(granted()), &disk), Err(expected));
        }
    }

    #[test]
    fn a_term_binds_until_the_next() {
        let of = |term| Durable {
            term: Term(term),
            ..disk()
        };
        for body in [Body::AppendStale, accepted(2)] {
            assert_eq!(on_send(&say(body), &of(1)), convicted(Lacking::Term));
        }
        // The sender was paused before the message could be sent, and has voted for R3 since.
        for body in [granted(), accepted(3)] {
            assert_eq!(on_send(&say(body), &of(3)), Ok(()));
        }
    }
}
