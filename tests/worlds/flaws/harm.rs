//! The harm that each flaw's description promises. Its demonstration and the search must both show that harm.

use raftarium_raft::flaw::Flaw;

/// Returns the properties of which one must break. The other descriptions promise only what their first violation shows.
pub(crate) fn promised(flaw: Flaw) -> &'static [&'static str] {
    match flaw {
        Flaw::VotesTwice | Flaw::VoteNotPersisted | Flaw::VoteForgotten | Flaw::HalfIsMajority => {
            &["election-safety"]
        }
        Flaw::SendsBeforeWrite | Flaw::UnionQuorum => &["election-safety", "leader-completeness"],
        Flaw::CommitsOlderTerm | Flaw::IgnoresOlderLog => &["leader-completeness"],
        Flaw::NoMatchCheck => &["log-matching"],
        Flaw::SnapshotWithoutSessions => &["exactly-once"],
        _ => flaw.caught_by(),
    }
}
