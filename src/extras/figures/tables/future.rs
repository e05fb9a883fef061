//! Decides whether a replica can ever become leader with the log that it has now.
//!
//! The winners of the next election are not the only ones. A leader can replace a follower's newer entries by older
//! ones of its own, and the follower then votes for a candidate that it refused before. With the logs 125, 14, 14, 3
//! and an empty one, the first replica can cut two logs to 12. The fourth then wins, and erases entry 1.
//!
//! Call a log *high* if it is more up to date than the candidate's, and its longest prefix that is not high its
//! *stem*. While the candidate cannot win, only high logs can.
//!
//! - If all high logs that can lead have the same stem, they conflict only after it. They stay high whatever they
//!   send each other, and they are too many for the candidate to win.
//! - If two of them have different stems, one lacks the stem of the other. It overwrites that stem in all other high
//!   logs. The other replica then leads, and sends them only its stem. Now just one log is high.
//!
//! So the answer is exact, and needs no search.

use super::moves::{Log, Move, Rank, rank, wins};

/// Returns moves after `term` that let the candidate win the following election, or `None` if there are none.
pub(super) fn way_to_lead(logs: &[Log], term: u32, candidate: usize) -> Option<Vec<Move>> {
    let mut future = Future {
        logs: logs.to_vec(),
        term,
        moves: Vec::new(),
    };
    future.prepare(candidate)?;
    Some(future.moves)
}

struct Future {
    logs: Vec<Log>,
    term: u32,
    moves: Vec<Move>,
}

impl Future {
    /// Makes the candidate able to win. Only high logs change.
    fn prepare(&mut self, candidate: usize) -> Option<()> {
        if wins(&self.logs, candidate) {
            return Some(());
        }
        let bar = rank(&self.logs[candidate]);
        let newest = self.stem(self.high(bar).pop()?, bar);
        let rival = self
            .high(bar)
            .into_iter()
            .rfind(|&row| self.stem(row, bar) != newest)?;
        self.prepare(rival)?;
        if wins(&self.logs, candidate) {
            return Some(());
        }
        // Preparing the rival may have changed which log is the newest, but not that log's stem.
        let top = self.high(bar).pop()?;
        let (cutter, eraser) = if self.logs[rival].starts_with(&newest) {
            (rival, top)
        } else {
            (top, rival)
        };
        let stem = self.stem(cutter, bar);
        let mut holders = self.high(bar);
        holders.retain(|&row| self.logs[row].starts_with(&stem));
        if self.logs.len() - holders.len() <= self.logs.len() / 2 {
            // The cutter needs an entry of a new term, or the eraser's copies would outrank it.
            if cutter == rival {
                self.lead(cutter, &[], 0);
            }
            holders.retain(|&row| row != cutter);
            self.lead(eraser, &holders, self.logs[eraser].len());
        }
        self.lead(cutter, &self.high(bar), stem.len());
        assert!(wins(&self.logs, candidate), "a majority is no longer high");
        Some(())
    }

    /// Returns the replicas with high logs, the most up to date last.
    fn high(&self, bar: Rank) -> Vec<usize> {
        let mut rows: Vec<usize> = (0..self.logs.len())
            .filter(|&row| rank(&self.logs[row]) > bar)
            .collect();
        rows.sort_unstable_by_key(|&row| (rank(&self.logs[row]), row));
        rows
    }

    fn stem(&self, row: usize, bar: Rank) -> Log {
        let mut stem = self.logs[row].clone();
        while rank(&stem) > bar {
            stem.pop();
        }
        stem
    }

    /// Adds a term whose leader appends one entry, and sends its first `length` entries to the receivers.
    fn lead(&mut self, leader: usize, receivers: &[usize], length: usize) {
        assert!(wins(&self.logs, leader), "the leader has a majority");
        self.term += 1;
        let mut sent = vec![0; self.logs.len()];
        for &row in receivers {
            sent[row] = length;
        }
        let step = Move {
            term: self.term,
            leader,
            appends: 1,
            sent,
        };
        step.apply(&mut self.logs);
        self.moves.push(step);
    }
}
