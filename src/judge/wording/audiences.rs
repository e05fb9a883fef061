//! The advice that differs for an audience. Each function returns `None` if the general advice fits.

use super::Language::{self, Go, JavaScript, Python};
use crate::data::failure::Cause;
use crate::data::stage::Stage;

/// Returns advice without flags, files or threads, which the page's workbench does not have.
#[rustfmt::skip]
pub(super) fn page(cause: Cause) -> Option<&'static str> {
    Some(match cause {
        Cause::ForeignValue => "Where does the value come from? Look for an answer that mixes up keys or requests, or changes a value’s type.",
        Cause::DuplicatedByJudge => "“Duplicates” also doubles a client’s request that one replica forwards to another. Remember each client’s last msg_id in the store, and apply a request only once. Or answer with error 11 and forward nothing. Raft thesis, §6.3",
        Cause::OtherWorkload => "onMessage must handle the requests read, write and cas. A replica that can’t serve a request at the moment answers with error 11.",
        Cause::Deadlock => "Does onMessage return early, or wait for a promise that never resolves? Was a timer cleared, and never set again?",
        Cause::Traceback => "Start with the error that the replica logged. A handler that catches an error may leave its work half done.",
        Cause::MalformedAnswer => "Answer a client with reply(client, request, body), not with send. request is the whole body that the client sent. The answer's `type` is the request's type followed by `_ok`, or `error`.",
        Cause::NoFailover => "When the leader is gone, a follower must time out and win an election, and a majority must be enough to elect it and to commit. Restart the election timer only for a granted vote or a message from the current leader. A new leader must bring its followers' logs up to date. Raft paper, §5.2 and §5.3",
        Cause::UsesService => "The service would do the work in place of your program. Keep the data in the replicas.",
        Cause::DiskMisused => "Save only the term, the vote, the log and the snapshot.",
        Cause::InitUnanswered => "`onInit` must return.",
        _ => return None,
    })
}

/// Returns advice with the names of a starter's functions.
#[rustfmt::skip]
pub(super) fn starter(cause: Cause, language: Language) -> Option<&'static str> {
    Some(match (cause, language) {
        (Cause::NeverDone, _) => "Look for an endless loop, or a call that waits, in the code that handles this input. A handler must return at once, and set a timer for later work.",
        (Cause::ElectionUnreported, JavaScript) => "Return the state from a function `onShow`: `return { term, role, vote }`. The role is \"follower\", \"candidate\" or \"leader\".",
        (Cause::ElectionUnreported, Python) => "Return the state from `on_show`, as a dict with the keys \"term\", \"role\" and \"vote\". The role is \"follower\", \"candidate\" or \"leader\".",
        (Cause::ElectionUnreported, Go) => "Return the state from `OnShow`: `State{Term: r.term, Role: r.role, Vote: r.vote}`. The role is \"follower\", \"candidate\" or \"leader\".",
        (Cause::LogUnreported, JavaScript) => "Return the state from a function `onShow`: `return { term, role, vote, commit, log }`. Each entry has its `term`, and `commit` counts entries from 1.",
        (Cause::LogUnreported, Python) => "Return the state from `on_show`, as a dict with the keys \"term\", \"role\", \"vote\", \"commit\" and \"log\". Each entry has its \"term\", and \"commit\" counts entries from 1.",
        (Cause::LogUnreported, Go) => "Return the state from `OnShow`, as a `State` with `Term`, `Role`, `Vote`, `Commit` and `Log`. `Commit` counts entries from 1.",
        (Cause::LogNotCompacted, JavaScript) => "When the log has more than `logMax` committed entries, replace the applied ones with a snapshot of the state machine. Followers do that too. Report the snapshot's last index as `snapshot`, and only the entries after it as `log`. Raft paper, §7",
        (Cause::LogNotCompacted, Go) => "When the log has more than `logMax` committed entries, replace the applied ones with a snapshot of the state machine. Followers do that too. Report the snapshot's last index as `Snapshot`, and only the entries after it as `Log`. Raft paper, §7",
        (Cause::NothingSaved, JavaScript) => "Call `disk.save({ term, vote, log })` whenever one of them changes, before sending anything. Restore them from `disk.load()` at the start. Raft paper, Figure 2",
        (Cause::NothingSaved, Python) => "Call `save` whenever the term, the vote or the log changes, before sending anything. Restore them with `load` at the start. Raft paper, Figure 2",
        (Cause::NothingSaved, Go) => "Call `Save` whenever the term, the vote or the log changes, before sending anything. Restore them with `Load` at the start. Raft paper, Figure 2",
        _ => return None,
    })
}

/// Returns advice that names only what the stage has introduced.
#[rustfmt::skip]
pub(super) fn stage(cause: Cause, stage: Stage) -> Option<&'static str> {
    Some(match (cause, stage) {
        (Cause::UsesService, _) => "The service would do the work in place of your program. Keep the data in the replicas.",
        (Cause::NothingSaved, _) => "Save the term, the vote and the log whenever one of them changes, before sending anything, and load them at the start. Use the folder that RAFTARIUM_FOLDER names, or in lock-step the judge's disk. Raft paper, Figure 2",
        (Cause::NoElection, Stage::Elections) => "A follower or candidate that hears from no leader for its election timeout starts an election. Does the election timer fire? Only a granted vote or a message from the current leader may restart it. Raft paper, §5.2",
        (Cause::VoteRefused | Cause::IdleVoter, Stage::Elections | Stage::Replication) => "A voter adopts a higher term and clears its vote before it decides. It grants its vote if it has not voted for another in this term. Its own election timer keeps running after a refusal. Raft paper, §5.2",
        (Cause::OldMessageAccepted, Stage::Elections) => "Refuse every message from a lower term, also a heartbeat, before it changes the role, the vote or the timer. Raft paper, §5.1",
        (Cause::OldMessageAccepted, Stage::Replication | Stage::Repair | Stage::Disk | Stage::Clients) => "Refuse every message from a lower term, also a heartbeat, before it changes the role, the timer or the log. Raft paper, §5.1",
        _ => return None,
    })
}

/// Returns advice in the words of MIT's lab, whose student has written no store.
#[rustfmt::skip]
pub(super) fn mit_lab(cause: Cause) -> Option<&'static str> {
    Some(match cause {
        Cause::VotesTwice => "Record each vote in votedFor, and grant one only if votedFor is empty or already that candidate. Clear votedFor only when the term rises, not whenever the peer becomes a follower or the leader, or hears from a leader. Raft paper, §5.2",
        Cause::VotesMiscounted => "A candidate needs the votes of more than half of all peers, counting each once. When a reply arrives, check that the peer is still a candidate in the term of the request. Raft paper, §5.2",
        Cause::KeepsLeading => "This peer led an earlier term, and never asked for votes in this one. A leader that sees a higher term must become a follower in the same step. Check the role under the lock that is held while the arguments of AppendEntries are filled in. Raft paper, §5.1",
        Cause::VotesForOlderLog => "Refuse a candidate whose log is less up to date: compare the terms of the last entries first, and the indices only if the terms are equal. With snapshots, the last entry may be the one that ends the snapshot. Raft paper, §5.4.1",
        Cause::LogCut => "Truncate the log only from an entry that conflicts with a new one. An old AppendEntries may arrive late, and must not remove the entries after its own. With snapshots, check the index and the term that are used for the entry that ends the snapshot. Raft paper, Figure 2",
        Cause::OlderTermCommitted => "A leader may advance commitIndex to N only if log[N].Term is its current term. Older entries are committed together with such an entry. Raft paper, §5.4.2 and Figure 8",
        Cause::FollowerCommit => "The peer applied an entry from a deposed leader, which no later AppendEntries had matched. Advance a follower's commitIndex only after the check of PrevLogIndex and PrevLogTerm has passed, also for a heartbeat, and only to min(LeaderCommit, PrevLogIndex + len(Entries)). Raft paper, Figure 2",
        Cause::LogUnchecked => "The peer kept an entry from a deposed leader, and applied it. Reject an AppendEntries, also a heartbeat, unless the entry at PrevLogIndex has PrevLogTerm. Delete an entry that conflicts with a new one, and all after it, before commitIndex advances. Raft paper, §5.3",
        Cause::EntryMisplaced => "An entry has moved to another index. Store Entries[i] at PrevLogIndex + 1 + i, also if the request repeats entries that the follower has. With snapshots, check each conversion between an index and a position in the slice. Raft paper, §5.3",
        Cause::CommitBehindSnapshot => "After a restart, set lastApplied and commitIndex to the last index of the snapshot, and save that index together with the snapshot, in one call.",
        Cause::SnapshotUnsaved => "Each save must keep the snapshot: pass the current one to the persister, not nil, also after a restart and after InstallSnapshot.",
        Cause::LogNotCompacted => "Snapshot(index, …) must discard the entries through that index, and persist the shorter log. The snapshot itself does not belong in the Raft state. Raft paper, §7",
        Cause::CommitNotLearned => "The peer has accepted the entries, but does not apply them. Advance commitIndex from LeaderCommit, also on a heartbeat, and wake the goroutine that sends on applyCh. Raft paper, Figure 2",
        Cause::SnapshotNotSent => "The entries that this peer lacks may be in the leader's snapshot. Send InstallSnapshot when nextIndex is not after the snapshot, advance nextIndex on its reply, and deliver the snapshot on applyCh. Raft paper, §7",
        Cause::LogNotRepaired => "After a rejection, the leader must lower nextIndex and try again until the logs match. It must also send again what was lost. Raft paper, §5.3",
        Cause::Deadlock => "Look for a return without Unlock, a function that takes a lock which its caller already holds, two locks that are taken in different orders, or a loop that never releases the lock.",
        Cause::Ended => "A peer runs until it is killed. Look for log.Fatal or os.Exit; the peer's last printed lines may show which one it was.",
        Cause::Unsaved | Cause::NothingSaved => "Call persist() whenever currentTerm, votedFor or the log changes, before replying, and read all three back in readPersist() in the same order. Make must not overwrite them afterwards. Raft paper, Figure 2",
        Cause::TooFewCopies | Cause::AnswersEarly => "Commit an index only when more than half of all peers have it. After a successful reply, set matchIndex to PrevLogIndex + len(Entries) of that request, not from the current log or nextIndex. Ignore replies to requests from an earlier term, and reset matchIndex at each election. Raft paper, §5.3",
        Cause::NotCommitted | Cause::ReadUnanswered | Cause::CasUnanswered => "A connected majority must elect a leader and commit new commands. The leader must not wait for a peer that is cut off, and must send again what was lost. Raft paper, §5.2 and §5.3",
        Cause::NoElection => "A follower or candidate that hears from no leader for its election timeout starts an election. Does the election timer fire? Only a granted vote or a message from the current leader may restart it. Raft paper, §5.2",
        Cause::InitUnanswered => "Make must return quickly. Start goroutines for any work that lasts.",
        _ => return None,
    })
}

/// Returns advice for the protocol of the networks course.
#[rustfmt::skip]
pub(super) fn networks_course(cause: Cause) -> Option<&'static str> {
    Some(match cause {
        Cause::InitUnanswered => "A replica first sends {\"src\": its id, \"dst\": \"FFFF\", \"leader\": \"FFFF\", \"type\": \"hello\"} over UDP to the port in its first argument. If the program needs longer to start, raise --wait.",
        Cause::NotAMessage => "Each datagram is one JSON object with `src`, `dst`, `leader` and `type`, and an unknown leader is \"FFFF\". Answer each request once, with `ok`, `fail` or `redirect`, to the client that sent it and with its `MID`.",
        Cause::Ended => "A replica runs until it is killed. Its last lines may show why it ended.",
        Cause::AnswersEarly => "Answer a put only when more than half of all replicas have stored its entry. Count each follower once, and only for the entries that its reply confirms. Raft paper, §5.3",
        Cause::Flood => "The run ended early, at the file's `max_packets`. Look for a loop that sends without waiting, a message that is answered with two, or a timer in the wrong unit.",
        _ => return None,
    })
}
