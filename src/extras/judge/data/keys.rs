//! Keys that the checks of Raft's rules share. Their numbers are `i64` in MIT's lab, because Go's `int` is signed.

/// A replica in one term, such as a voter, a candidate or a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct NodeInTerm<N = u64> {
    pub(crate) term: N,
    pub(crate) node: usize,
}

/// The term and index that identify a log entry.
///
/// The derived order is that of §5.4.1: the later term wins, then the higher index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct EntryId<N = u64> {
    pub(crate) term: N,
    pub(crate) index: N,
}
