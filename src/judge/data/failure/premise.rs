//! The facts that a run must show before a cause is named.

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
            UnstableLeader | TimerNotRestarted => &[Election, Responsive],
            RareHeartbeats => &[Leader, Responsive],
            HeartbeatsAfterStepDown => &[StepDown],

            TermLowered | VoteCleared | VoteUnreported => &[BrokenRule],
            OldMessageAccepted | VoteKept | OldVoteCounted | VotersKept => &[SecondElection, Exchange],
            KeepsLeading => &[Leader],
            DoesNotFollow => &[Election],
            TermNotRaised | VotesNotRequested | OwnVoteUnrecorded | VotesTwice | VotesNotCounted => &[Election],
            VoteUnanswered | VoteMisaddressed | VoteRefused | LogComparison => &[Election, Exchange],
            VotesMiscounted | MinorityElects => &[Leader],
            VoteCountedTwice | RefusalCounted => &[Leader, Exchange],
            VotesForOlderLog | LogChangedByElection | IncompleteLeader => &[SecondElection],
            OwnVoteNotCounted | OwnCopyNotCounted => &[Alone],

            AppendRejected | LogNotRepaired | LateRefusal => &[Rejection],
            NotAppended | NotCommitted | CopiesNotCounted | CommittedUnanswered => &[Request, SittingLeader],
            AppendUnanswered | EntriesNotSent | CommitNotLearned => &[Stall, Leader],
            WaitsForAll => &[Stall, Fault],
            EntryMisplaced | LogUnchecked | ConfirmedEntryLost | LogRules => &[Exchange],
            EntryRestamped | ConflictKept | OldReplyCounted | OldLeaderCommits => &[SecondElection, Exchange],
            LogCut | LeaderChangesLog | NextIndex | CommitsOnElection | OlderTermCommitted
            | CommitLowered => &[BrokenRule],
            MatchIndex | MinorityCommits => &[Leader],
            TooFewCopies | FollowerCommit => &[Exchange],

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

            LogNotCompacted => &[Stall, Request],
            SnapshotUnsaved => &[Snapshot, Restart],
            SnapshotTerm | SnapshotUncommitted | CommitBehindSnapshot => &[BrokenRule],
            SnapshotNotSent | SnapshotUnanswered | SnapshotMatch | SnapshotLastTerm | SnapshotContents | SnapshotShared
            | SessionsNotInSnapshot | OldSnapshotInstalled | SuffixDropped | SuffixKept | EntriesInSnapshot
            | SnapshotOffset => &[Snapshot],

            // MIT's lab, the networks course and the importers have their own evidence, and choose by that.
            VoteUnsaved | LogUnsaved | GetStateUnlocked | StartIndex | FirstIndex | ApplyOrder | SnapshotOrder
            | AppliesUncommitted | NotAppliedAgain | NeverApplies | SnapshotBytes | SnapshotIgnored | SendUnderLock
            | CallUnderLock | Panic | IndexOutOfRange | RequestsUnanswered | FirstPutsLate | TooFewMessages
            | GetBeforePutAnswered | GetAnsweredLate | ValueChanged | OldValue | IndexReused | StartRefuses
            | CommandChanged | CommitStands | CommitNotApplied | LockHeld | HandlerWaits | LateSnapshotCall
            | Imported(_) => &[],
        }
    }
}
