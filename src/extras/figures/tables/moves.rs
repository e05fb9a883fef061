//! The rules of Raft, one term at a time.

/// The terms of a log's entries.
pub(crate) type Log = Vec<u32>;

/// The end of a log. A greater rank is more up to date (§5.4.1). Logs of equal rank are equal (§5.3).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rank {
    pub(super) term: u32,
    pub(super) length: usize,
}

/// Everything that happens in one term.
#[derive(Clone, Debug)]
pub(crate) struct Move {
    pub(crate) term: u32,
    pub(crate) leader: usize,
    /// The number of entries that the leader appends.
    pub(crate) appends: usize,
    /// For each replica, the length of the prefix of the leader's log that reaches it.
    pub(crate) sent: Vec<usize>,
}

/// A length in [`Move::sent`] that stands for the leader's whole log.
pub(super) const WHOLE_LOG: usize = usize::MAX;

impl Move {
    /// Changes the logs as the leader does after its election.
    pub(crate) fn apply(&self, logs: &mut [Log]) {
        logs[self.leader].extend(std::iter::repeat_n(self.term, self.appends));
        let source = logs[self.leader].clone();
        for (log, &length) in logs.iter_mut().zip(&self.sent) {
            let prefix = &source[..length.min(source.len())];
            // A follower deletes entries only if they conflict (§5.3).
            if !log.starts_with(prefix) {
                *log = prefix.to_vec();
            }
        }
    }
}

pub(super) fn rank(log: &[u32]) -> Rank {
    Rank {
        term: log.last().copied().unwrap_or(0),
        length: log.len(),
    }
}

/// True if a majority of all replicas would vote for the candidate.
pub(super) fn wins(logs: &[Log], candidate: usize) -> bool {
    let own = rank(&logs[candidate]);
    logs.iter().filter(|log| rank(log) <= own).count() > logs.len() / 2
}

/// Returns the length of the longest common prefix.
pub(super) fn shared_length(one: &[u32], other: &[u32]) -> usize {
    one.iter().zip(other).take_while(|(a, b)| a == b).count()
}

/// True if the moves obey the rules, and lead from empty logs to the wanted ones.
pub(super) fn lead_to<'a>(
    moves: impl IntoIterator<Item = &'a Move>,
    wanted: &[Option<Log>],
) -> bool {
    let mut logs = vec![Log::new(); wanted.len()];
    for step in moves {
        if !wins(&logs, step.leader) {
            return false;
        }
        step.apply(&mut logs);
    }
    logs.iter()
        .zip(wanted)
        .all(|(log, wanted)| wanted.as_ref().is_none_or(|it| it == log))
}
