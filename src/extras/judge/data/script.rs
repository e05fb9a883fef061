//! The words in which scripts are written.

#![expect(
    missing_docs,
    reason = "the names of the undocumented variants say all"
)]

use super::events::FaultKind;
use super::stage::LOG_MAX;

/// The number of entries that a script writes to get a long log. It exceeds [`LOG_MAX`], so a log that
/// respects that limit must have discarded the first of them.
pub(crate) const LONG: u64 = LOG_MAX + 4;

/// Waits for at least one heartbeat.
pub(crate) const HEARTBEATS: Step = Step::Wait(400_000);

/// A step of a script. Times are multiplied by the `stretch` setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Lets the clients make random requests for this many microseconds. In nearly all other steps they make
    /// none.
    RandomRequests(u64),
    /// Waits for this many microseconds, without new requests.
    Wait(u64),
    /// Begins a fault of this kind on the selected replicas. The fault lasts until the step `Heal`.
    Fault(Target, FaultKind),
    /// Remembers the first replica that the last fault hit (the "kept" replica) and the last request, for
    /// later steps.
    Remember,
    /// Ends all faults, and waits until all replicas are running and have answered `init`.
    Heal,
    /// Delivers the messages that were held back.
    Release,
    /// Cuts the link between the leader and the kept replica (the one that `Remember` remembered), so that this
    /// replica is likely to be elected.
    PromoteRemembered,
    /// Runs the script that kills voters.
    KillVoters { expects_pre_vote: bool },
    /// Waits for a state of the cluster. If that state does not occur, the script continues anyway.
    Await(Moment),
    /// Requires a leader among the connected replicas.
    AwaitLeader,
    /// Requires that one leader stays for this long.
    KeepLeader(u64),
    /// Requires that all connected replicas get the leader's log and commit index.
    AwaitEqualLogs,
    /// Like `AwaitEqualLogs`, requires equal logs. Also counts the round trips that it takes to repair the log of
    /// the replica that `Remember` remembered.
    MeasureRepair,
    /// Sends one write to the leader if a client is free, and does not wait for the answer.
    SendWrite,
    /// Chooses a key that no request has used.
    NewKey,
    /// Requires a definite answer to a request for the key that `NewKey` chose.
    Ask(Request),
    /// Makes a few reads, and counts the log entries that they add.
    MeasureReads,
    /// Writes until this many more entries are committed. If the commits stall, the script continues anyway.
    CommitEntries(u64),
    /// Sends this many writes to the first replica that the last fault hit, without waiting for answers.
    SendWrites(u64),
    /// Makes a request and drops all answers to it, so that its client keeps waiting until the step `RepeatUnanswered`.
    AskUnanswered(Request),
    /// Lets the client that waits since `AskUnanswered` repeat its write.
    RepeatUnanswered,
    /// Sends a `cas` twice at once, and drops the first answer.
    SendTwice,
    /// Sends a copy of the request that `Remember` remembered, if that request had got a definite answer.
    ResendRemembered,
    /// Counts a success for the table of findings. `FallBehind` counts as a follower that caught up, provided that
    /// the last `CommitEntries` got all its entries. Any other kind counts as a survived kill of all replicas.
    Count(StageScript),

    // The following steps are for named tests. A pair of replicas is a sender and a receiver.
    /// Lets these replicas reach each other, and cuts every other replica off.
    Connect(&'static [usize]),
    /// Holds the messages of a link back, including those under way.
    Hold(usize, usize),
    /// Drops the messages of a link, including those under way.
    Block(usize, usize),
    /// Delivers the messages of a link, and holds a copy of each.
    Duplicate(usize, usize),
    /// Ends `Hold`, `Block` or `Duplicate`. The held messages stay held.
    Open(usize, usize),
    /// Waits until a link has held messages, and delivers them through any cut.
    Deliver(usize, usize),
    /// Delivers the held messages of a link one by one, at shorter intervals than any election timeout.
    DeliverSlowly(usize, usize),
    /// Delivers the held messages of a link after the receiver's next timer has fired, but before the goroutines that
    /// the timer starts. Only a peer of MIT's lab can take this step.
    DeliverAtTimer(usize, usize),
    /// Makes the service of a peer of MIT's lab pause after its next message on `applyCh`.
    PauseReader(usize),
    /// Makes that service pause before its next call of `Snapshot`.
    PauseBeforeSnapshot(usize),
    /// Lets that service go on. It can pause only once.
    EndPause(usize),
    /// Lets only this replica's election timer expire, again and again, until the condition holds.
    TimeOut(usize, Condition),
    /// Lets all timers run. From here on, a step that waits in vain fails the test. Before, the test is not reached.
    RunTimers,
    /// Kills these replicas, loses their held messages and what they have not synced, and starts them again.
    Restart(&'static [usize]),
    /// Sends a request to this replica. Its client waits for the answer, and the script goes on.
    Send(usize, Request),
    /// Like `Send`, but the client takes no answer, not even a refusal, until the step `RepeatUnanswered`.
    Try(usize, Request),
    /// Sends this replica one more copy of the request of `Try` or `AskUnanswered`. Its result is dropped too.
    Retry(usize),
    /// Allows this replica to lose its term in a kill, because it has neither voted nor followed a leader in that term.
    ExcuseTerm(usize),
    /// Sends writes to this leader until its log has grown by this many entries. Three will do if it is slow.
    Append(usize, u64),
    /// Makes one write after another, until this leader takes a snapshot that covers one of these writes. A replica that
    /// was cut off before the step then needs that snapshot, however early the replicas take theirs.
    WriteUntilSnapshot(usize),
    /// Like `WriteUntilSnapshot` for the second replica. The first gets its held messages before each write, and so lacks only the last.
    LagUntilSnapshot(usize, usize),
    /// Lets another client make the following requests.
    NextClient,
    /// Waits for a condition. If it does not come, the test is not reached.
    Until(Condition),
    /// Requires that a condition comes soon.
    Expect(Condition),
    /// Requires that a condition does not hold now.
    Forbid(Condition),
}

/// The replicas that a fault hits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    Leader,
    Follower,
    Remembered,
    /// The largest possible minority that includes the leader. It excludes the replica that `Remember`
    /// remembered, unless that is the leader.
    Minority,
    /// The largest possible minority that excludes both the leader and the replica that `Remember` remembered.
    Followers,
    /// The largest possible minority that excludes the replica that `Remember` remembered. It includes the
    /// leader, unless that is the remembered replica.
    Others,
    All,
}

/// A request of a script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    Read,
    Write,
    /// A `cas` from the last known value.
    Cas,
    /// A `cas` from a value that the key never had.
    WrongCas,
    /// A write of this value.
    Put(i64),
    /// A `cas` from the first value to the second.
    Swap(i64, i64),
}

/// A state of the cluster. The first replica is the subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// The replica is a candidate, in a term that began during this step.
    Campaigns(usize),
    /// Any replica is a candidate or a leader.
    AnyCampaigns,
    /// The replica has started an election during this step, or has sent a message other than a heartbeat, which may ask
    /// for a pre-vote.
    SeeksVotes(usize),
    /// The candidate's request has reached the voter, whatever the voter decided.
    HasAsked(usize, usize),
    /// The voter has voted for the candidate, in the candidate's term.
    VotedFor(usize, usize),
    /// The voter reports a vote for the other replica, in any term.
    HasVoteFor(usize, usize),
    SameTerm(usize, usize),
    /// The replica leads, and no connected replica has a higher term.
    Leads(usize),
    /// The replica does not report that it leads.
    SteppedDown(usize),
    /// The replica is a follower in the leader's term.
    Follows(usize, usize),
    /// The replica has the last entry of the other's log.
    HasLogOf(usize, usize),
    /// All connected replicas have the leader's log and commit index.
    InStep,
    /// All connected replicas have committed every entry that any replica had when the step began.
    CaughtUp,
    /// The replica has a snapshot that covers the one that the leader had when the step began. A correct replica may
    /// take its own at any time, so an older snapshot does not show that it has installed the leader's.
    HasSnapshot(usize),
    /// A message from the replica to the other is held back.
    Held(usize, usize),
    /// The request of the last `Send` has an answer.
    Answered,
    /// The last request was answered with error 20.
    KeyIsMissing,
    /// A request has got two different results.
    AnswersDiffer,
    /// The replica has sent a heartbeat in a term that it does not lead.
    SendsHeartbeats(usize),
    /// The follower has started an election while this leader's messages kept arriving.
    TimedOutEarly(usize, usize),
}

/// A state of the cluster that a script waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// A replica has started an election. The script remembers it as `kept` for later steps.
    Candidate,
    /// The kept replica has reached the leader's term, and has sent a message since. That message is probably
    /// a reply, from which the leader learns what the replica lacks.
    Reply,
}

/// The kind of a script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageScript {
    /// The named test of the settings.
    Named,
    /// Waits for the first leader. The stage `elections` needs this, because it has no writes that would
    /// prove that a leader exists.
    FirstLeader,
    /// Makes reads, writes and compare-and-sets so that each possible answer occurs, including the errors.
    Requests,
    /// Clients keep the cluster busy, without faults.
    Load,
    /// The leader must remain the leader while there are no faults.
    StableLeader,
    /// The leader is cut off from the majority, alone or with some followers, and is reconnected after its
    /// successor is elected.
    CutLeader,
    /// A candidate is cut off right after it has asked for votes.
    CutCandidate,
    /// For longer than an election takes, either a minority of followers is cut off from the majority, or
    /// each replica is cut off from all others.
    Split,
    /// Messages are lost, at random or in one direction.
    LoseMessages,
    /// A leader that is cut off appends many uncommitted entries. The leader after its successor must then
    /// repair that log.
    Diverge,
    /// Replicas are killed right after a vote.
    KillVoters,
    /// Single replicas are killed after an election, and while they store entries.
    KillSome,
    /// All replicas are killed at once.
    KillAll,
    /// A request is repeated after another has overwritten its value, perhaps at another leader.
    Repeat,
    /// Two copies of a request are in flight at once, and an old copy arrives after a newer request.
    Copies,
    /// A follower falls so far behind that it needs a snapshot. Then it is made the leader, and gets a
    /// duplicate of a request that it missed.
    FallBehind,
    /// All replicas restart from their snapshots, and get a repeated request.
    RestartFromSnapshots,
    /// All faults are over, and the cluster must recover fully.
    Recovery,
}
