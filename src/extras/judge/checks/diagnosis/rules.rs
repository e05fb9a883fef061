//! Decides whether a named test has failed for its own reason.
//!
//! Every check runs in every test, so a test often fails on a mistake that it was not written for. Its rule would then
//! send the reader to correct code. The test's purpose may therefore order the causes that the evidence leaves, but
//! only the evidence shows that a rule broke.

#![allow(clippy::enum_glob_use, reason = "the tables consist of causes")]

use raftarium_history::Operation as Request;

use crate::data::failure::Cause::{self, *};
use crate::data::failure::{Breach, CAUSES_MAX, Failure, Kind, Symptom};
use crate::data::rule::Rule;
use crate::data::run::{Operation, Role, Run};
use crate::data::test::Test;

/// The mistakes that give wrong answers while all logs are correct. No report shows them.
#[rustfmt::skip]
const IN_STORE: &[Cause] = &[
    Store, ZeroValue, Apply, ApplyAfterRestart, AnswersByIndex, AnswersBeforeApply, FollowerServes, RefusesLoggedWrite,
    WaitingClientLost, Sessions, ErrorNotInSession, SessionLost, RetryDropped, ReadWithoutMajority, ReadBeforeApply,
    SnapshotContents, SnapshotShared, SessionsNotInSnapshot, OldSnapshotInstalled,
];

/// True if the failure shows that the test's rule broke. `then_us` is the time at which the test's situation was
/// complete, if that was before the failure. Call this before [`favour`].
pub(crate) fn is_broken(test: &Test, run: &Run, failure: &Failure, then_us: Option<u64>) -> bool {
    if let Some(Symptom::BrokenRule { breach, .. }) = failure.symptom.as_deref()
        && forbids(test.rule, *breach)
    {
        return true;
    }
    let is_in_setup = then_us.is_none();
    if !singles_out(test.rule, run, failure) {
        return false;
    }
    let is_against = |cause| mistakes_against(test.rule).contains(cause);
    let mut causes = failure.causes.iter();
    match failure.kind {
        // The earlier tests got correct answers, so the situation of this one decides among the causes.
        Kind::Linearizability => !is_in_setup && causes.any(is_against),
        // The leader has committed without a majority, though its early answer was noticed first.
        _ if test.rule == Rule::MajorityOfCopies && failure.may_be(MinorityCommits) => true,
        // Followers that ignore heartbeats unseat a leader too.
        _ if test.rule == Rule::Heartbeats && failure.causes == [UnstableLeader] => {
            then_us.and_then(|us| has_given_up(run, us, failure.at_us)) == Some(true)
        }
        // The rules of the store share their causes.
        _ if is_in_setup && failure.may_be(Store) => false,
        _ => !failure.causes.is_empty() && causes.all(is_against),
    }
}

/// False for a rule of the store, if the code for another type of request could have caused the failure.
fn singles_out(rule: Rule, run: &Run, failure: &Failure) -> bool {
    if !matches!(
        rule,
        Rule::Write | Rule::Read | Rule::Cas | Rule::MissingKey
    ) {
        return true;
    }
    let end = failure
        .contradicting
        .last()
        .map_or(run.operations.len(), |place| place + 1);
    let Some((last, earlier)) = run.operations[..end].split_last() else {
        return false;
    };
    let mut earlier = earlier.iter().filter(|other| other.key == last.key);
    let is_write = |operation: &Operation| matches!(operation.request, Some(Request::Write(_)));
    let is_cas = matches!(last.request, Some(Request::Cas { .. }));
    match (rule, failure.kind) {
        (Rule::MissingKey, _) => !earlier.any(is_write),
        // Earlier answers must have shown that the last write took effect, and that reads work.
        (Rule::Cas, Kind::Linearizability) => {
            !earlier.clone().next_back().is_some_and(is_write)
                && (is_cas || earlier.any(Operation::is_read))
        }
        // A wrong value may have been stored wrongly or fetched wrongly.
        (_, Kind::Linearizability) => false,
        (Rule::Write, _) => is_write(last),
        (Rule::Read, _) => last.is_read(),
        _ => is_cas,
    }
}

/// Tells whether the leader at `at_us` started an election itself, or was silent for the second half of its reign.
fn has_given_up(run: &Run, at_us: u64, failed_us: u64) -> Option<bool> {
    let mut leaders = run
        .states
        .iter()
        .filter(|state| state.role == Role::Leader && state.at_us <= at_us);
    let term = leaders.clone().map(|state| state.term).max()?;
    let won = leaders.find(|state| state.term == term)?;
    let end = run.states.iter().find(|state| {
        state.node == won.node && state.at_us > won.at_us && state.role != Role::Leader
    });
    let end_us = end.map_or(failed_us, |state| state.at_us);
    let half = won.at_us.midpoint(end_us)..end_us;
    let has_sent = run
        .messages
        .iter()
        .any(|message| message.from == won.node && half.contains(&message.sent_us));
    Some(!has_sent || end.is_some_and(|state| state.role == Role::Candidate))
}

/// Puts the causes first that the test was written to provoke, as far as they fit the evidence.
pub(crate) fn favour(test: &Test, failure: &mut Failure) {
    // The lab's watch puts this cause first only if it has seen the wrong fields, which outweighs a test's aim.
    if failure.causes.first() == Some(&VoteFields) {
        return;
    }
    let is_possible = match failure.kind {
        Kind::Linearizability => test.is_of_lab() || IN_STORE.contains(&test.cause),
        // A crash has its own line to go by. Only a wrong index commonly ends in one.
        Kind::Ended => {
            matches!(test.cause, EntriesInSnapshot | LateRefusal | SnapshotOffset)
                || failure.may_be(IndexOutOfRange)
        }
        _ => failure
            .causes
            .iter()
            .any(|&cause| is_case_of(test.cause, cause)),
    };
    if is_possible && !failure.may_be(test.cause) && failure.causes.len() < CAUSES_MAX {
        failure
            .causes
            .retain(|&cause| (test.cause, cause) != (SnapshotShared, SnapshotContents));
        failure.causes.push(test.cause);
    }
    // The tests of conflicts name the repair as a whole, but aim at this part of it.
    let is_aim =
        |cause| cause == test.cause || (test.rule, cause) == (Rule::Conflict, ConflictKept);
    failure.causes.sort_by_key(|&cause| !is_aim(cause));
}

/// True if the evidence can't distinguish the `special` mistake from the `general` one.
fn is_case_of(special: Cause, general: Cause) -> bool {
    matches!(
        (special, general),
        (PartlySaved, Unsaved | SnapshotUnsaved)
            | (
                SnapshotMatch,
                MatchIndex | SnapshotNotSent | SnapshotUnanswered
            )
            | (
                LateRefusal,
                NextIndex | AppendRejected | LogNotRepaired | Flood
            )
            | (SnapshotOffset, ConflictKept | LogCut | SnapshotUnanswered)
            | (
                RetryDropped,
                NotAppended | CommittedUnanswered | RepeatUnanswered
            )
            | (WaitingClientLost, NotAppended | CommittedUnanswered)
            | (OldMessageAccepted, NoLeader | NoElection)
            | (Sessions, AnswersEarly)
            | (ZeroValue, Store)
    )
}

/// True if a rule states the very thing that a checker has seen violated, whatever the mistake behind it.
fn forbids(rule: Rule, breach: Breach) -> bool {
    matches!(
        (rule, breach),
        (Rule::SaveVote, Breach::ForgetsTerm | Breach::ForgetsVote)
            | (Rule::SaveLog, Breach::ForgetsEntry)
            | (
                Rule::SaveSnapshot,
                Breach::ForgetsSnapshot
                    | Breach::ForgetsEntry
                    | Breach::ForgetsTerm
                    | Breach::ForgetsVote
            )
            | (Rule::MajorityOfCopies, Breach::TooFewCopies)
            | (Rule::OldSnapshot, Breach::SnapshotFalls)
    )
}

/// Returns the mistakes that the text of a rule warns against.
#[rustfmt::skip]
fn mistakes_against(rule: Rule) -> &'static [Cause] {
    match rule {
        Rule::Write | Rule::Read | Rule::Cas | Rule::MissingKey => &[Store, ZeroValue],
        Rule::HigherTerm => &[KeepsLeading, DoesNotFollow, VoteKept],
        Rule::LowerTerm => &[OldMessageAccepted, TermLowered],
        Rule::Candidacy => &[NoElection, NoSecondElection, OwnVoteUnrecorded, VotesNotRequested, TermNotRaised],
        Rule::ElectionTimeout => &[TimeoutRange, TimerNotRestarted, TimerNotCancelled, NoElection],
        Rule::OneVote => &[VotesTwice, VoteCleared],
        Rule::MajorityOfVotes => &[MinorityElects, VotesNotCounted, OwnVoteNotCounted],
        Rule::VoteCount => &[OldVoteCounted, VoteCountedTwice, RefusalCounted, VotersKept],
        Rule::Heartbeats => &[RareHeartbeats],
        Rule::CandidateYields => &[DoesNotFollow],
        Rule::StepDown => &[NoTimerAfterStepDown, HeartbeatsAfterStepDown],
        Rule::OnlyLeaderServes => &[FollowerServes],
        Rule::LeaderAppends => &[NotAppended, EntriesNotSent, SentEntryNotKept],
        Rule::PeerIndices => &[MatchIndex, NextIndex, EntriesNotSent],
        Rule::FollowerAppends => &[EntryMisplaced],
        Rule::MajorityOfCopies => &[MinorityCommits, TooFewCopies, WaitsForAll, CopiesNotCounted, OwnCopyNotCounted],
        Rule::FollowerCommit => &[FollowerCommit, CommitNotLearned],
        Rule::Apply => &[Apply, AnswersEarly, CommittedUnanswered, WaitingClientLost],
        Rule::LogCheck => &[LogUnchecked, AppendRejected, EntriesNotSent, LateRefusal, TimerNotRestarted],
        Rule::Conflict => &[ConflictKept, LogCut, CommitLowered, LogChangedByElection],
        Rule::CommitWithinMessage => &[FollowerCommit],
        Rule::UpToDate => &[VotesForOlderLog, LogComparison, NoTimerAfterStepDown],
        Rule::OwnTermCommit => &[OlderTermCommitted, CommitsOnElection],
        Rule::NewTerm => &[OldMessageAccepted, OldReplyCounted],
        Rule::Confirmation => &[MatchIndex],
        Rule::NewLeaderServes => &[Apply],
        Rule::AnswerByEntry => &[AnswersByIndex, RefusesLoggedWrite, AnswersBeforeApply],
        Rule::SaveVote | Rule::SaveLog => &[NothingSaved],
        Rule::RestartAsFollower => &[RestartsAsLeader],
        Rule::ApplyAfterRestart => &[ApplyAfterRestart, Apply],
        Rule::Session => &[Sessions, SessionMixedUp, SessionLost, ErrorNotInSession],
        Rule::SessionOnApply => &[Sessions, RetryDropped],
        Rule::Repeat => &[Sessions, RepeatUnanswered, ErrorNotInSession],
        Rule::NoLocalRead => &[ReadWithoutMajority],
        Rule::ReadWithoutLog => &[ReadWithoutMajority, ReadBeforeApply],
        Rule::TakeSnapshot => &[LogNotCompacted, SnapshotUncommitted, SnapshotTerm],
        // A wrong answer does not show whether a snapshot was shared, or lacked the data from the start.
        Rule::SnapshotIsCopy => &[SnapshotShared],
        Rule::SaveSnapshot => &[SnapshotUnsaved, SnapshotContents, SessionsNotInSnapshot, CommitBehindSnapshot],
        Rule::SnapshotInLog => &[SnapshotLastTerm, EntriesInSnapshot],
        Rule::SendSnapshot => &[SnapshotNotSent, SnapshotMatch, OldMessageAccepted, DoesNotFollow],
        Rule::OldSnapshot => &[OldSnapshotInstalled, SnapshotUnanswered],
        Rule::InstallSnapshot => &[SnapshotContents, SessionsNotInSnapshot, CommitBehindSnapshot, RefusesLoggedWrite],
        Rule::LogAfterSnapshot => &[SuffixDropped, SuffixKept],
        Rule::OfLab => &[],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data::stage::Stage;
    use crate::stages::named::lab;

    #[test]
    fn the_aim_of_a_test_does_not_overtake_wrong_fields_that_were_seen() {
        let tests = lab::tests(Stage::Repair);
        let test = tests.iter().find(|test| test.cause == LogCut).unwrap();
        for (first, expected) in [(VoteFields, VoteFields), (LogUnsaved, LogCut)] {
            let mut failure = Failure {
                causes: vec![first, LogCut],
                ..Failure::default()
            };
            favour(test, &mut failure);
            assert_eq!(failure.causes[0], expected);
        }
    }
}
