//! Describes the replicas' decisions and their reasons.

use raftarium_raft::flaw::Flaw;
use raftarium_raft::{
    ChangeDecision, CommitDecision, CorrectDecision, Decision, ElectionDecision, KeepDecision,
    MatchDecision, NoLease, OlderTermDecision, QuorumDecision, ReadDecision, ReplicaId, Term,
    TransferDecision, VoteDecision, VotePurpose,
};
use raftarium_sentence::{Text, sentence};

include!(concat!(env!("OUT_DIR"), "/decisions.rs"));

/// Returns a sentence that describes a decision of replica `id` and its reason.
pub fn decision(id: ReplicaId, decision: &Decision) -> String {
    let text = match *decision {
        Decision::Vote {
            candidate,
            term,
            purpose,
            decision,
        } => vote(id, candidate, term, purpose, decision),
        Decision::OlderTerm {
            from,
            term,
            current,
            decision,
        } => match decision {
            OlderTermDecision::Rejected => sentence!(old_rejected, from, term, current),
            OlderTermDecision::Ignored => sentence!(old_ignored, from, term, current),
            OlderTermDecision::Taken => sentence!(old_taken, from, term, current),
        },
        Decision::Match { leader, decision } => log_match(leader, decision),
        Decision::Commit { decision } => commit(decision),
        Decision::Election { decision } => election(decision),
        Decision::Quorum { decision } => match decision {
            QuorumDecision::Kept => sentence!(quorum_kept),
            QuorumDecision::Lost => sentence!(quorum_lost),
        },
        Decision::Read { decision } => read(decision),
        Decision::Change { decision } => change(decision),
        Decision::Transfer { decision } => transfer(decision),
        Decision::Keep { follower, decision } => keep(follower, decision),
        Decision::Broken { flaw, rightly } => broken(id, flaw, rightly),
    };
    text.english()
}

/// Returns a sentence that names the broken rule and, if known, the correct decision.
fn broken(id: ReplicaId, flaw: Flaw, correct: CorrectDecision) -> Text {
    let broken = sentence!(rule_broken, flaw = flaw.name(), source = flaw.source());
    let right = match correct {
        // These sentences do not name the candidate that asked for the vote, because an earlier sentence has
        // named it. The field `candidate` is the replica that got the vote instead.
        CorrectDecision::Vote(VoteDecision::AlreadyVoted { candidate }) => {
            sentence!(rightly_already_voted, candidate)
        }
        CorrectDecision::Vote(VoteDecision::LogOutOfDate { ours, theirs }) => {
            sentence!(rightly_log_behind, theirs, voter = id, ours)
        }
        CorrectDecision::Match(MatchDecision::Matched) => sentence!(rightly_log_matches),
        CorrectDecision::Match(MatchDecision::Missing { last_index, .. }) => {
            sentence!(rightly_log_missing, last_index)
        }
        CorrectDecision::Match(MatchDecision::Conflict { prev_log, term, .. }) => {
            sentence!(rightly_log_conflict, prev_log, term)
        }
        CorrectDecision::Commit(decision) => commit(decision),
        CorrectDecision::Read(decision) => read(decision),
        CorrectDecision::Change(decision) => change(decision),
        CorrectDecision::Vote(_) | CorrectDecision::Otherwise {} => return broken,
    };
    sentence!(by_the_rule, broken, right)
}

pub(super) fn keep(follower: ReplicaId, decision: KeepDecision) -> Text {
    match decision {
        KeepDecision::Kept { after } => {
            sentence!(keep, after, follower)
        }
        KeepDecision::CaughtUp { to } => {
            sentence!(keep_caught_up, follower, to)
        }
        KeepDecision::Silent { ticks } => {
            sentence!(keep_silent, follower, count = ticks)
        }
        KeepDecision::TooLarge { bytes, bytes_max } => {
            sentence!(keep_too_large, follower, bytes, bytes_max)
        }
    }
}

fn vote(
    id: ReplicaId,
    candidate: ReplicaId,
    term: Term,
    purpose: VotePurpose,
    decision: VoteDecision,
) -> Text {
    match decision {
        VoteDecision::Granted if purpose == VotePurpose::PreVote => {
            sentence!(pre_vote_granted, candidate, term)
        }
        VoteDecision::Granted => sentence!(vote_granted, candidate, term),
        VoteDecision::OlderTerm { current } => {
            sentence!(vote_older_term, candidate, term, current)
        }
        VoteDecision::AlreadyVoted { candidate: other } => {
            sentence!(vote_already_voted, candidate, term, other)
        }
        VoteDecision::LogOutOfDate { ours, theirs } if theirs > ours => {
            sentence!(vote_log_shorter, candidate)
        }
        VoteDecision::LogOutOfDate { ours, theirs } => {
            sentence!(vote_log_behind, candidate, theirs, voter = id, ours)
        }
        VoteDecision::LeaderAlive {
            leader: Some(leader),
            elapsed,
            keeps_for,
            unchecked,
        } => {
            if unchecked {
                sentence!(
                    vote_leader_alive_unchecked,
                    candidate,
                    voter = id,
                    leader,
                    count = elapsed,
                    keeps_for
                )
            } else {
                sentence!(
                    vote_leader_alive,
                    candidate,
                    voter = id,
                    leader,
                    count = elapsed,
                    keeps_for
                )
            }
        }
        VoteDecision::LeaderAlive {
            leader: None,
            elapsed,
            ..
        } => sentence!(
            vote_some_leader_alive,
            candidate,
            voter = id,
            count = elapsed
        ),
        VoteDecision::Promised { ticks_left } => {
            sentence!(vote_promised, candidate, voter = id, count = ticks_left)
        }
    }
}

fn log_match(leader: ReplicaId, decision: MatchDecision) -> Text {
    match decision {
        MatchDecision::Matched => sentence!(log_matches, leader),
        MatchDecision::Missing {
            prev_log,
            last_index,
        } => sentence!(log_missing, leader, prev_log, last_index),
        MatchDecision::Conflict {
            prev_log,
            term,
            first_index,
        } => sentence!(log_conflict, leader, prev_log, term, first_index),
    }
}

fn commit(decision: CommitDecision) -> Text {
    match decision {
        CommitDecision::Advanced { to } => sentence!(commit_advanced, to),
        CommitDecision::NoQuorum { index } => sentence!(commit_no_quorum, index),
        CommitDecision::OlderTerm {
            index,
            term,
            current,
        } => sentence!(commit_older_term, index, term, current),
    }
}

fn election(decision: ElectionDecision) -> Text {
    match decision {
        ElectionDecision::Start { term } => sentence!(election_start, term),
        ElectionDecision::StartPreVote { term } => sentence!(election_pre_vote, term),
        ElectionDecision::Waiting { elapsed, timeout } => {
            sentence!(election_waiting, elapsed, count = timeout)
        }
        ElectionDecision::Promised { ticks_left } => {
            sentence!(election_promised, count = ticks_left)
        }
        ElectionDecision::Leading => sentence!(election_leading),
        ElectionDecision::NotAVoter => sentence!(election_no_vote),
        ElectionDecision::TermExhausted => sentence!(election_no_term),
        ElectionDecision::LogFull => sentence!(election_log_full),
    }
}

fn read(decision: ReadDecision) -> Text {
    match decision {
        ReadDecision::Lease { index, ticks_left } => {
            sentence!(read_lease, index, count = ticks_left)
        }
        ReadDecision::Round {
            round,
            index,
            no_lease,
        } => {
            let read = sentence!(read_round, index, round);
            let why = match no_lease {
                None => return read,
                Some(NoLease::HandedOver) => text!(no_lease_handed_over),
                Some(NoLease::NotPromised) => text!(no_lease_not_promised),
                Some(NoLease::RanOut) => text!(no_lease_ran_out),
            };
            sentence!(read_without_lease, read, why)
        }
        ReadDecision::NoOwnCommit { term } => {
            sentence!(read_no_commit, term)
        }
        ReadDecision::Forwarded { leader } => sentence!(read_forwarded, leader),
        ReadDecision::NoLeader => sentence!(read_no_leader),
    }
}

fn change(decision: ChangeDecision) -> Text {
    match decision {
        ChangeDecision::Started => sentence!(change_started),
        ChangeDecision::NotLeader {
            leader: Some(leader),
        } => sentence!(change_not_leader, leader),
        ChangeDecision::NotLeader { leader: None } => sentence!(change_no_leader),
        ChangeDecision::UnderWay { index } => {
            sentence!(change_under_way, index)
        }
        ChangeDecision::NoOwnCommit { term } => {
            sentence!(change_no_commit, term)
        }
        ChangeDecision::HandingOver { to } => sentence!(change_handing_over, to),
        ChangeDecision::NoVoter => sentence!(change_no_voter),
        ChangeDecision::Ambiguous => {
            sentence!(change_ambiguous)
        }
        ChangeDecision::UnknownReplica { replica } => {
            sentence!(change_unknown, replica)
        }
        ChangeDecision::Unchanged => sentence!(change_unchanged),
        ChangeDecision::TakenBack => sentence!(change_taken_back),
        ChangeDecision::NothingToTakeBack => sentence!(change_nothing),
        ChangeDecision::LogFull => sentence!(change_log_full),
    }
}

fn transfer(decision: TransferDecision) -> Text {
    match decision {
        TransferDecision::Started { to } => sentence!(transfer_started, to),
        TransferDecision::Aborted { to } => {
            sentence!(transfer_aborted, to)
        }
        TransferDecision::NotLeader {
            leader: Some(leader),
        } => sentence!(transfer_not_leader, leader),
        TransferDecision::NotLeader { leader: None } => {
            sentence!(transfer_no_leader)
        }
        TransferDecision::AlreadyLeading => sentence!(transfer_leading),
        TransferDecision::UnderWay { to } => {
            sentence!(transfer_under_way, to)
        }
        TransferDecision::NotAVoter { replica } => {
            sentence!(transfer_no_vote, replica)
        }
        TransferDecision::Nobody => sentence!(transfer_nobody),
    }
}
