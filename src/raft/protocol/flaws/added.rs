//! Added actions. Each function runs after the correct code, and does nothing in a correct replica.

use super::blame::blame;
use crate::flaw::{Flaw, Flaws};
use crate::protocol::core::Core;
use crate::protocol::follower::{self, Append};
use crate::protocol::rules::{VoteRequest, Voter};
use crate::protocol::{
    Body, CorrectDecision, Effects, Leader, LogIndex, Progress, Replica, ReplicaId, VoteDecision,
    VotePurpose,
};
use crate::variant::Variant;

/// Runs after the replica has answered a vote request. `voter` is its state before the request.
pub(in crate::protocol) fn after_vote(
    core: &mut Core,
    voter: &Voter,
    request: &VoteRequest,
    effects: &mut Effects,
) {
    if !core.flaws.any_ever() {
        return;
    }
    let decide = |flaws: Flaws| flaws.decide_vote(voter, request);
    let correct = CorrectDecision::Vote(decide(Flaws::NONE));
    blame(core.flaws, decide, correct, effects);

    if request.purpose == VotePurpose::PreVote {
        if core.breaks(Flaw::PreVoteResetsTimer) {
            core.reset_election_timer();
            effects.note_flaw(Flaw::PreVoteResetsTimer);
        }
    } else if decide(core.flaws) != VoteDecision::Granted {
        if core.breaks(Flaw::RefusalResetsTimer) {
            core.reset_election_timer();
            effects.note_flaw(Flaw::RefusalResetsTimer);
        }
    } else if core.breaks(Flaw::VoteNotPersisted) && voter.voted_for.is_none() {
        effects.write.vote = None;
        effects.note_flaw(Flaw::VoteNotPersisted);
    }
}

/// Runs after the replica has become a follower.
pub(in crate::protocol) fn after_follow(core: &mut Core, effects: &mut Effects) {
    if core.breaks(Flaw::VoteForgotten) && core.durable.voted_for.is_some() {
        core.write_vote(core.durable.term, None, effects);
        effects.note_flaw(Flaw::VoteForgotten);
    }
}

/// Runs after a follower has found that an `AppendEntries` does not match its log.
pub(in crate::protocol) fn after_mismatch(
    core: &mut Core,
    leader_commit: LogIndex,
    effects: &mut Effects,
) {
    if core.breaks(Flaw::AppliesUnmatched) {
        let to = leader_commit.min(core.durable.log.last_index());
        if to > core.commit_index {
            effects.note_flaw(Flaw::AppliesUnmatched);
        }
        core.commit_to(to, effects);
    }
}

/// Runs after the replica has heard of a commit index `to` that is no higher than its own.
pub(in crate::protocol) fn after_old_commit(core: &mut Core, to: LogIndex, effects: &mut Effects) {
    if core.breaks(Flaw::CommitGoesBack) && to < core.commit_index {
        core.commit_index = to;
        effects.note_flaw(Flaw::CommitGoesBack);
    }
}

/// Runs after a snapshot up to the index `last` has replaced the beginning of the log.
pub(in crate::protocol) fn after_snapshot(core: &mut Core, last: LogIndex, effects: &mut Effects) {
    if core.breaks(Flaw::SnapshotDropsTail) {
        if core.durable.log.last_index() > last {
            effects.note_flaw(Flaw::SnapshotDropsTail);
        }
        core.durable.log.truncate_after(last);
        effects.write.truncate_after = Some(last);
    }
}

/// Runs after the leader has noted that the log of the follower `from` matches up to `index`.
pub(in crate::protocol) fn after_accepted(
    core: &mut Core,
    from: ReplicaId,
    progress: &mut Progress,
    index: LogIndex,
    effects: &mut Effects,
) {
    if core.uses(Variant::KeepsMatchIndex) {
        core.stale_matches.retain(|(follower, _)| *follower != from);
    }
    if core.breaks(Flaw::MatchGoesBack) && index < progress.match_index {
        progress.match_index = index;
        effects.note_flaw(Flaw::MatchGoesBack);
    }
}

/// Runs after the leader has read the `hint` in a follower's rejection.
pub(in crate::protocol) fn after_rejected(
    core: &Core,
    progress: &mut Progress,
    hint: LogIndex,
    effects: &mut Effects,
) {
    if core.breaks(Flaw::MatchFromHint) && hint.previous() > progress.match_index {
        progress.match_index = hint.previous();
        effects.note_flaw(Flaw::MatchFromHint);
    }
}

/// Runs after a leader has stepped down.
pub(in crate::protocol) fn after_leading(core: &mut Core, leader: &Leader) {
    if core.uses(Variant::KeepsMatchIndex) {
        let followers = leader.followers.iter();
        core.stale_matches = followers
            .map(|(id, _)| (id, leader.counted_match(core, id)))
            .collect();
    }
}

/// Handles a message from an older term as if it were from the current one. The correct rule never decides that.
pub(in crate::protocol) fn take_older_term(
    replica: &mut Replica,
    from: ReplicaId,
    body: &Body,
    effects: &mut Effects,
) {
    if let Body::AppendEntries {
        prev_log,
        ref entries,
        leader_commit,
        round,
    } = *body
    {
        // With `Variant::AcceptsOlderTerm`, the sender still does not become this replica's leader.
        let append = Append {
            prev_log,
            entries,
            leader_commit,
            round,
        };
        follower::on_append_entries(&mut replica.core, from, &append, effects);
    } else {
        effects.note_flaw(Flaw::CountsOldAnswers);
        replica.receive_in_term(from, body, effects);
    }
}
