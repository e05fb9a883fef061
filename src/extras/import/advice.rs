//! Advice for the checks of MIT 6.5840's tester, shown when one of them has failed.

use raftarium_judge::failure::Cause;

/// For each check of the tester, the phrases that identify its failure, and the advice to show. There are
/// several phrases because Porcupine's page and the test's output use different words. The first matching row
/// is used.
const CHECKS: [(&[&str], &str); 9] = [
    (
        &["multiple leaders", "(>1) leaders"],
        "A server votes once in a term, and a candidate counts only votes of its current term. A \
         leader steps down as soon as it sees a higher term. Raft paper, §5.1 and §5.2",
    ),
    (
        &["unexpected leader", "expected no leader"],
        "A candidate needs votes from a majority of all servers, not of those that answer. An old \
         leader that reconnects steps down when a request or a reply has a higher term. Raft \
         paper, §5.1 and §5.2",
    ),
    (
        &["no leader", "expected one leader"],
        "Are election timeouts random, and chosen again each time? Does a candidate ask all \
         servers at once, without waiting for one that is cut off or holding its lock? Raft \
         paper, §5.2",
    ),
    (
        &["out of order"],
        "Apply entries and snapshots from one thread, in the order of their indexes. After a \
         snapshot or a restart, continue after the snapshot's last index. Raft paper, Figure 2 \
         and §7",
    ),
    (
        &["commit index=", "committed values do not match"],
        "Two different commands were applied at one index. Vote only for a log that is at least \
         as up to date, commit by counting only entries of the current term, and save term, vote \
         and log before answering. A follower removes entries only where they conflict with a \
         current leader's, and commits only entries that it knows to match. Raft paper, §5.4 and \
         Figure 2",
    ),
    (
        &["agreement of ", "failed to reach agreement"],
        "Too few servers applied the command in time. Was there a stable leader? Does a follower \
         that was away catch up, by whole terms or by a snapshot? Is a lock held during a call, \
         or while sending on applyCh? Raft paper, §5.3 and §7",
    ),
    (
        &["duplicate element"],
        "A request was applied twice. Keep the last request of each client, check it when an \
         entry is applied, and put that table into snapshots. Raft paper, §8",
    ),
    (
        &["logs were not trimmed", "Log size too large"],
        "Followers take snapshots too. Drop the entries that a snapshot covers, and save the \
         shorter log together with it. Raft paper, §7",
    ),
    (
        &["completed too slowly"],
        "Send a new entry at once, not with the next heartbeat, and wake the thread that applies \
         entries when the commit index rises",
    ),
];

/// Returns the advice for a complaint in the tester's own words.
pub(super) fn on(complaint: &str) -> Option<Cause> {
    let fits = |words: &[&str]| words.iter().any(|it| complaint.contains(it));
    let (_, advice) = CHECKS.iter().find(|(words, _)| fits(words))?;
    Some(Cause::Imported(advice))
}
