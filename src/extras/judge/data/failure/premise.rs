//! The facts that a run must show before a cause is named.
//!
//! `checks::diagnosis` looks for them in the reported states, and `mit::report` in the RPCs of MIT's lab.

use super::Cause;

/// A fact about a run up to its failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Premise {
    /// The cause only restates an observation, such as an exit, and only the check that made it names the cause.
    Observed,
    /// A state report broke a rule.
    BrokenRule,
    /// A replica or the cluster stopped making progress.
    Stall,
    /// No running replica has stopped reacting to its messages.
    Responsive,
    /// The cluster has a single replica.
    Alone,
    /// A message from one replica reached another.
    Exchange,
    /// A replica started an election.
    Election,
    /// Elections were started in two terms.
    SecondElection,
    /// A replica led.
    Leader,
    /// A connected replica led during the stall.
    SittingLeader,
    /// No connected replica led at the end.
    Leaderless,
    /// A leader stepped down.
    StepDown,
    /// A follower rejected entries.
    Rejection,
    /// A fault was injected, or a message was lost or held back.
    Fault,
    /// A replica was killed and started again.
    Restart,
    /// A replica reported a snapshot.
    Snapshot,
    /// A client sent a request.
    Request,
    /// A client sent a read.
    Read,
    /// A client sent a compare-and-set.
    Cas,
    /// A replica answered a client.
    Answer,
    /// More than half of the replicas were connected at the end.
    Majority,
    /// A log stayed long although it should have been compacted.
    LongLog,
    /// A call into a replica did not return.
    Hang,
    /// The blamed peer is not the latest leader.
    Follower,
    /// The blamed peer has just got a reply to a request for votes, for the term that it leads or an earlier one.
    VoteReply,
    /// An `InstallSnapshot` has reached the blamed peer.
    SnapshotReceived,
    /// The damage to a log was seen.
    Damage,
}

impl Cause {
    /// Returns the facts on which the advice for this cause rests. A run must show all of them.
    #[allow(clippy::enum_glob_use, reason = "the table consists of causes and premises")]
    #[allow(clippy::match_same_arms, reason = "the rows are grouped by subject")]
    #[rustfmt::skip]
    pub(crate) fn premises(self) -> &'static [Premise] {
        use Cause::*;
        use Premise::*;
        match self {
            NotAMessage | MalformedAnswer | UnknownDestination | InitUnanswered | NeverDone | DiskMisused | UsesService
            | OtherWorkload | Flood | Ended | Traceback | Deadlock | ElectionUnreported | LogUnreported => &[Observed],

            // A blocked replica looks like one whose timers are wrong.
            NoElection => &[Stall, Responsive],
            NoLeader => &[Leaderless, Responsive],
            NoFailover => &[Stall, Fault, Responsive],
            NoTimerAfterRestart => &[Restart, Responsive],
            NoTimerAfterStepDown => &[StepDown, Responsive],
            NoSecondElection | TimerRestartedByRefusal | IdleVoter | TimeoutRange => &[Election, Responsive],
            UnstableLeader | TimerNotRestarted | TimerNotCancelled => &[Election, Responsive],
            RareHeartbeats => &[Leader, Responsive],
            HeartbeatsAfterStepDown => &[StepDown],

            TermLowered | VoteCleared | VoteUnreported => &[BrokenRule],
            OldMessageAccepted | VoteKept | OldVoteCounted | VotersKept => &[SecondElection, Exchange],
            KeepsLeading => &[Leader],
            DoesNotFollow | WinnerSilent => &[Election],
            TermNotRaised | VotesNotRequested | OwnVoteUnrecorded | VotesTwice | VotesNotCounted => &[Election],
            VoteUnanswered | VoteMisaddressed | VoteRefused | LogComparison => &[Election, Exchange],
            MinorityElects => &[Leader],
            VotesMiscounted => &[Leader, VoteReply],
            VoteCountedTwice | RefusalCounted => &[Leader, Exchange],
            VotesForOlderLog | LogChangedByElection | IncompleteLeader => &[SecondElection],
            OwnVoteNotCounted | OwnCopyNotCounted => &[Alone],

            AppendRejected | LogNotRepaired | LateRefusal => &[Rejection],
            NotAppended | NotCommitted | CopiesNotCounted | CommittedUnanswered => &[Request, SittingLeader],
            AppendUnanswered | EntriesNotSent => &[Stall, Leader],
            CommitNotLearned => &[Stall, Leader, Follower],
            WaitsForAll => &[Stall, Fault],
            EntryMisplaced | SentEntryNotKept | TooFewCopies | ConfirmedEntryLost | LogRules => &[Exchange],
            EntryRestamped | ConflictKept | OldReplyCounted | OldLeaderCommits => &[SecondElection, Exchange],
            LeaderChangesLog | NextIndex | CommitsOnElection | OlderTermCommitted | CommitLowered => &[BrokenRule],
            LogCut => &[BrokenRule, Damage],
            MatchIndex | MinorityCommits => &[Leader],
            LogUnchecked | FollowerCommit => &[Exchange, Damage],

            NothingSaved | Unsaved | PartlySaved | ApplyAfterRestart | RestartsAsLeader => &[Restart],

            Store | ZeroValue | Apply | WaitingClientLost | FollowerServes | SessionMixedUp | Sessions
            | RetryDropped => &[Request],
            AnswersEarly | AnswerOfOtherType | AnswersWithoutMajority | AnswersBeforeApply | RefusesLoggedWrite
            | LostWrite | WriteUndone | ForeignValue | AppliedTwice | ErrorNotInSession | SessionLost => &[Answer],
            AnswersByIndex | ForwardedTwice | DuplicatedByJudge => &[Answer, Exchange],
            ReadUnanswered => &[Stall, Read],
            CasUnanswered => &[Stall, Cas],
            RepeatUnanswered => &[Stall, Request],
            ReadWithoutMajority | ReadBeforeApply => &[Read, Answer],

            LogNotCompacted => &[LongLog],
            SnapshotUnsaved => &[Snapshot, Restart],
            SnapshotTerm | SnapshotUncommitted | CommitBehindSnapshot => &[BrokenRule],
            SnapshotNotSent => &[Snapshot, Follower],
            SnapshotUnanswered | SnapshotMatch | SnapshotLastTerm | SnapshotContents | SnapshotShared
            | SessionsNotInSnapshot | OldSnapshotInstalled | SuffixDropped | SuffixKept | EntriesInSnapshot
            | SnapshotOffset => &[Snapshot],

            VoteUnsaved | LogUnsaved | NotAppliedAgain => &[Restart],
            GetStateUnlocked | IndexReused | CommandChanged => &[BrokenRule, Leader],
            StartIndex | FirstIndex | ApplyOrder | AppliesUncommitted | SnapshotBytes => &[BrokenRule],
            VoteFields => &[Election],
            CommitStands | CommitNotApplied | WaitsForCall => &[Stall, Leader],
            NeverApplies => &[Stall, SittingLeader, Majority],
            SnapshotOrder | LateSnapshotCall => &[SnapshotReceived],
            SnapshotIgnored => &[SnapshotReceived, Rejection],
            SendUnderLock | CallUnderLock | LockHeld | HandlerWaits => &[Hang],
            StartRefuses | Panic | IndexOutOfRange => &[Observed],

            RequestsUnanswered | FirstPutsLate | TooFewMessages | GetBeforePutAnswered | GetAnsweredLate | ValueChanged
            | RequestTypeIgnored | LeaderDropsRequests | RequestsNotRedirected | LeaderMisnamed | RequestsFailed
            | AnswerMisaddressed | ForwardedRequestLost | PutSkipped | RequestsKeptByOldLeader | SendsBeforeHello
            | AnswersAgain | AnswersForAnother
            | ValuesNotSent | PutNotApplied | EntriesNotApplied | DatagramTooLong | UnixSockets | Imported(_) => &[Observed],
        }
    }
}
