//! The mistakes that a failure can point to. [`wording`](crate::wording) has the advice for each.

/// Declares [`Cause`], and a list of its variants for the tests.
macro_rules! causes {
    ($($(#[$doc:meta])* $name:ident,)*) => {
        /// A mistake in a replica's code.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Cause {
            $($(#[$doc])* $name,)*
            /// A mistake that another tester has found, with the importer's advice.
            Imported(&'static str),
        }

        impl Cause {
            /// Returns the name of the variant, unless the cause is an importer's.
            pub fn id(self) -> Option<&'static str> {
                match self {
                    $(Self::$name => Some(stringify!($name)),)*
                    Self::Imported(_) => None,
                }
            }
        }

        #[cfg(test)]
        pub(crate) const ALL: &[Cause] = &[$(Cause::$name),*];
    };
}

causes! {
    // The protocol and the process.
    /// The replica prints something that is not a message.
    NotAMessage,
    /// An answer lacks a field, or has the wrong type.
    MalformedAnswer,
    /// A message names a receiver that does not exist.
    UnknownDestination,
    /// The replica does not complete its start.
    InitUnanswered,
    /// The handling of an input does not end.
    NeverDone,
    /// The judge's disk gets a command that it can't execute.
    DiskMisused,
    /// The replica leaves its work to a built-in service.
    UsesService,
    /// The program does not know the store's requests.
    OtherWorkload,
    /// The replicas send without end.
    Flood,
    /// The process exits.
    Ended,
    /// An exception ends a thread or a handler.
    Traceback,
    /// The process lives, but handles nothing.
    Deadlock,
    /// The term, the role or the vote is not reported.
    ElectionUnreported,
    /// The log or the commit index is not reported.
    LogUnreported,

    // Elections.
    /// A lower term is adopted.
    TermLowered,
    /// A request from an earlier term is obeyed.
    OldMessageAccepted,
    /// A leader adopts a higher term without stepping down.
    KeepsLeading,
    /// A replica does not become the leader's follower.
    DoesNotFollow,
    /// No election succeeds.
    NoLeader,
    /// No replica replaces a lost leader.
    NoFailover,
    /// The election timer does not fire.
    NoElection,
    /// A candidate waits for ever.
    NoSecondElection,
    /// A restarted replica has no election timer.
    NoTimerAfterRestart,
    /// A candidate does not raise its term.
    TermNotRaised,
    /// A deposed leader has no election timer.
    NoTimerAfterStepDown,
    /// A deposed leader still sends heartbeats or entries.
    HeartbeatsAfterStepDown,
    /// A refused request restarts or stops the election timer.
    TimerRestartedByRefusal,
    /// A voter that refuses starts no election itself.
    IdleVoter,
    /// Election timeouts are equal or too short.
    TimeoutRange,
    /// A candidate asks no replica.
    VotesNotRequested,
    /// A request for a vote gets no reply.
    VoteUnanswered,
    /// A vote goes to the wrong replica.
    VoteMisaddressed,
    /// A vote is refused without a reason.
    VoteRefused,
    /// A vote outlasts its term.
    VoteKept,
    /// A vote is cleared within its term.
    VoteCleared,
    /// A second candidate gets the vote.
    VotesTwice,
    /// A granted vote is not reported.
    VoteUnreported,
    /// A candidate does not record its own vote.
    OwnVoteUnrecorded,
    /// A candidate does not notice its majority.
    VotesNotCounted,
    /// The winner of an election sends no heartbeat.
    WinnerSilent,
    /// A candidate counts only when a reply arrives.
    OwnVoteNotCounted,
    /// A candidate counts more votes than it has.
    VotesMiscounted,
    /// A reply from an earlier election is counted.
    OldVoteCounted,
    /// A duplicated vote is counted again.
    VoteCountedTwice,
    /// A refusal is counted as a vote.
    RefusalCounted,
    /// The voters of an earlier election still count.
    VotersKept,
    /// A candidate needs too few votes.
    MinorityElects,
    /// A voter accepts a log that is less up to date.
    VotesForOlderLog,
    /// A voter refuses a log that is up to date.
    LogComparison,
    /// A leader is deposed without a fault.
    UnstableLeader,
    /// A leader sends too few heartbeats.
    RareHeartbeats,
    /// An election timer runs out although there is a leader.
    TimerNotRestarted,
    /// An election timer keeps running after a new one was set.
    TimerNotCancelled,

    // Logs and commits.
    /// A follower never gets some entries.
    EntriesNotSent,
    /// An entry is stored at the wrong index.
    EntryMisplaced,
    /// A leader does not append a request.
    NotAppended,
    /// The term of an entry is changed.
    EntryRestamped,
    /// Entries get no reply.
    AppendUnanswered,
    /// Entries are always rejected.
    AppendRejected,
    /// A follower does not check the previous entry.
    LogUnchecked,
    /// A new term or role changes the log.
    LogChangedByElection,
    /// A follower keeps an entry that conflicts, or those after it.
    ConflictKept,
    /// A leader does not step back after a rejection.
    LogNotRepaired,
    /// A follower removes entries without a conflict.
    LogCut,
    /// A follower loses an entry that it has confirmed.
    ConfirmedEntryLost,
    /// A leader removes its own entries.
    LeaderChangesLog,
    /// A leader sends an entry that its own log lacks.
    SentEntryNotKept,
    /// A leader overestimates a follower's log.
    MatchIndex,
    /// A leader's next index lies beyond its log.
    NextIndex,
    /// A leader takes a late refusal for a current one.
    LateRefusal,
    /// A leader uses a reply from an earlier term.
    OldReplyCounted,
    /// A leader does not commit and answer.
    NotCommitted,
    /// A leader needs more than a majority.
    WaitsForAll,
    /// A new leader commits without any confirmation.
    CommitsOnElection,
    /// A leader does not commit an entry that a majority has.
    CopiesNotCounted,
    /// A leader counts copies only when a reply arrives.
    OwnCopyNotCounted,
    /// A leader commits an entry that a majority lacks.
    TooFewCopies,
    /// A leader needs too few copies.
    MinorityCommits,
    /// A leader counts the copies of an entry from an earlier term.
    OlderTermCommitted,
    /// A replaced leader still commits.
    OldLeaderCommits,
    /// A follower commits entries that may differ from the leader's.
    FollowerCommit,
    /// A follower's commit index does not rise.
    CommitNotLearned,
    /// The commit index falls.
    CommitLowered,
    /// A replica is elected without a committed entry.
    IncompleteLeader,
    /// The replicated log loses a committed entry.
    LogRules,

    // The disk.
    /// The replica never saves anything.
    NothingSaved,
    /// A part of the state does not survive a kill.
    Unsaved,
    /// A save leaves out a part of the state.
    PartlySaved,
    /// The store is rebuilt wrongly after a restart.
    ApplyAfterRestart,
    /// The role survives a kill.
    RestartsAsLeader,

    // The store and its clients.
    /// The state machine executes a request wrongly.
    Store,
    /// The value 0 is taken for a missing one.
    ZeroValue,
    /// Committed entries are not all applied in order.
    Apply,
    /// A write is answered before its commit.
    AnswersEarly,
    /// An answer does not fit the type of its request.
    AnswerOfOtherType,
    /// A committed request is not applied, or not answered.
    CommittedUnanswered,
    /// A write is answered without a message from a majority.
    AnswersWithoutMajority,
    /// A request is answered before its entry is applied.
    AnswersBeforeApply,
    /// A client gets the result of another entry.
    AnswersByIndex,
    /// A leader confuses the requests of two clients.
    WaitingClientLost,
    /// A replica that does not lead executes a request.
    FollowerServes,
    /// A write that may still be committed is refused.
    RefusesLoggedWrite,
    /// A read gets no answer.
    ReadUnanswered,
    /// A compare-and-set gets no answer.
    CasUnanswered,
    /// A repeated request gets no answer.
    RepeatUnanswered,
    /// A replica answers a read without confirming the leader.
    ReadWithoutMajority,
    /// A leader answers a read from a store that lags.
    ReadBeforeApply,
    /// The cluster loses a write.
    LostWrite,
    /// An older write replaces a newer one.
    WriteUndone,
    /// A value comes from outside the run.
    ForeignValue,
    /// A request takes effect twice.
    AppliedTwice,
    /// A replica forwards a request again.
    ForwardedTwice,
    /// The judge's copy of a forwarded request takes effect.
    DuplicatedByJudge,
    /// A request gets the stored result of another.
    SessionMixedUp,
    /// The sessions do not stop a repeated request.
    Sessions,
    /// A request that fails leaves its session unchanged.
    ErrorNotInSession,
    /// A request counts as seen before it is applied.
    RetryDropped,
    /// A session ends while its client still retries.
    SessionLost,

    // Snapshots.
    /// The log is not shortened.
    LogNotCompacted,
    /// A follower does not get the snapshot that it needs.
    SnapshotNotSent,
    /// A snapshot gets no reply.
    SnapshotUnanswered,
    /// A confirmation counts for more than its snapshot.
    SnapshotMatch,
    /// A snapshot does not survive a kill.
    SnapshotUnsaved,
    /// A snapshot has the wrong term.
    SnapshotTerm,
    /// An election ignores the snapshot's last entry.
    SnapshotLastTerm,
    /// A snapshot covers an uncommitted entry.
    SnapshotUncommitted,
    /// The store differs from what its snapshot should hold.
    SnapshotContents,
    /// A snapshot shares its data with the live store.
    SnapshotShared,
    /// A snapshot loses the sessions.
    SessionsNotInSnapshot,
    /// A late snapshot takes the replica back.
    OldSnapshotInstalled,
    /// The commit index does not follow the snapshot.
    CommitBehindSnapshot,
    /// Matching entries after a snapshot are removed.
    SuffixDropped,
    /// Conflicting entries after a snapshot are kept.
    SuffixKept,
    /// An index before the snapshot is looked up in the log.
    EntriesInSnapshot,
    /// An index is used as a position in a shortened log.
    SnapshotOffset,

    // MIT's lab.
    /// The vote is not persisted.
    VoteUnsaved,
    /// The log is not persisted.
    LogUnsaved,
    /// A `RequestVote` does not describe the candidate's last entry.
    VoteFields,
    /// `GetState` mixes two states.
    GetStateUnlocked,
    /// `Start` returns the wrong index.
    StartIndex,
    /// `Start` returns one index for two commands.
    IndexReused,
    /// `Start` appends a command but returns false.
    StartRefuses,
    /// The value on `applyCh` is not the one that `Start` got.
    CommandChanged,
    /// A leader does not commit an entry that a majority has.
    CommitStands,
    /// A leader does not apply what it has committed.
    CommitNotApplied,
    /// A peer's lock is never released.
    LockHeld,
    /// An RPC's handler does not return.
    HandlerWaits,
    /// The first command has the wrong index.
    FirstIndex,
    /// Commands overtake each other on `applyCh`.
    ApplyOrder,
    /// A snapshot and a command overtake each other on `applyCh`.
    SnapshotOrder,
    /// A call of `Snapshot` is obeyed although a newer snapshot has been installed.
    LateSnapshotCall,
    /// An uncommitted command is applied.
    AppliesUncommitted,
    /// The log is not applied again after a restart.
    NotAppliedAgain,
    /// No command is applied.
    NeverApplies,
    /// A snapshot's bytes do not belong to its index.
    SnapshotBytes,
    /// A follower gets a snapshot, and still rejects the entries after it.
    SnapshotIgnored,
    /// A goroutine sends on a channel while it holds the lock.
    SendUnderLock,
    /// A goroutine makes an RPC while it holds the lock.
    CallUnderLock,
    /// A leader sends nothing more until a `Call` has returned.
    WaitsForCall,
    /// The solution panics.
    Panic,
    /// The solution uses an index outside its log.
    IndexOutOfRange,

    // The networks course.
    /// Too many requests get no answer.
    RequestsUnanswered,
    /// No handler runs for puts, or for gets.
    RequestTypeIgnored,
    /// A leader neither replicates nor answers a request.
    LeaderDropsRequests,
    /// A replica that does not lead keeps or drops a request.
    RequestsNotRedirected,
    /// The field `leader` does not name the leader.
    LeaderMisnamed,
    /// Requests are always answered with `fail`.
    RequestsFailed,
    /// An answer goes to a replica instead of the client.
    AnswerMisaddressed,
    /// A forwarded request gets no answer.
    ForwardedRequestLost,
    /// A leader answers only some of the puts that it commits.
    PutSkipped,
    /// A replica answers a request that it has answered before.
    AnswersAgain,
    /// A replica answers a request that another replica has answered.
    AnswersForAnother,
    /// A leader that is deposed or cut off keeps its requests.
    RequestsKeptByOldLeader,
    /// A replica sends to another that may not have started.
    SendsBeforeHello,
    /// The first puts are answered too late.
    FirstPutsLate,
    /// The puts do not seem to be replicated.
    TooFewMessages,
    /// A get sees a put that was not answered.
    GetBeforePutAnswered,
    /// A get is answered with a value that was read earlier.
    GetAnsweredLate,
    /// A value is not returned as it was put.
    ValueChanged,
    /// The messages between replicas lack the values.
    ValuesNotSent,
    /// A leader's store lacks a put that it has acknowledged.
    PutNotApplied,
    /// A follower does not keep or apply the entries that it gets.
    EntriesNotApplied,
    /// A message does not fit into a datagram.
    DatagramTooLong,
    /// The replica is written for the Unix sockets of earlier years.
    UnixSockets,
}
