//! The words in which scripts are written.

use super::{Condition, Moment, StageScript};
use crate::run::FaultKind;

/// A step of a script. Times are multiplied by the `stretch` setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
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
    /// Runs the script that [kills voters](crate::engine::kill_voters).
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
    /// Lets only this replica's election timer expire, again and again, until the condition holds.
    TimeOut(usize, Condition),
    /// Lets all timers run. From here on, a step that waits in vain fails the test. Before, the test is not reached.
    RunTimers,
    /// Kills these replicas, loses their held messages and what they have not synced, and starts them again.
    Restart(&'static [usize]),
    /// Sends a request to this replica. Its client waits for the answer, and the script goes on.
    Send(usize, Request),
    /// Sends writes to this leader until its log has grown by this many entries. Three will do if it is slow.
    Append(usize, u64),
    /// Makes one write after another, until this leader takes a snapshot that covers all earlier requests.
    WriteUntilSnapshot(usize),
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
pub(crate) enum Target {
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
pub(crate) enum Request {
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
