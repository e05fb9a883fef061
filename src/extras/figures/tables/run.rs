//! Chooses the moves that demonstrate an answer.

use serde::Deserialize;

use super::answers::STEPS_MAX;
use super::future::way_to_lead;
use super::moves::{Log, Move, WHOLE_LOG, lead_to, rank, shared_length};
use super::past::{self, History};
use super::table::Table;

/// The greatest first index for a run, which has to write all earlier entries too.
pub(crate) const RUN_FIRST_INDEX_MAX: usize = 500;

/// The subject of a run. Every run begins with the history of the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "FigureRunRequest")
)]
#[expect(missing_docs, reason = "each variant's sentence explains its fields")]
pub enum RunRequest {
    /// The history alone.
    History {},
    /// This replica starts the next election, and wins or loses it.
    Election { row: usize },
    /// The entry at this index of this replica's log disappears from all logs.
    Loss { row: usize, index: usize },
    /// This replica makes the logs of all replicas equal to its own. It is elected first, unless it leads.
    Repair { row: usize },
}

/// The reason why there is no run.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", super::words::no_run(self).english())]
#[expect(missing_docs, reason = "the sentences in `words` explain the variants")]
pub enum RunError {
    Impossible,
    Undecided,
    NotInTable,
    Crashed,
    CannotWin,
    NotLost,
    TooLong,
    Derailed(String),
}

impl Table {
    /// True if a replica wins the next election, given the complete logs.
    pub(crate) fn wins_next(&self, logs: &[Log], row: usize) -> bool {
        let known: Vec<_> = logs.iter().cloned().map(Some).collect();
        self.ballot(&known, row).wins == Some(true)
    }

    /// Returns a history that includes the entries before the first index.
    pub(crate) fn history(&self) -> Result<History, RunError> {
        let past = past::find(self, STEPS_MAX);
        let error = past
            .obstacle
            .map_or(RunError::Undecided, |_| RunError::Impossible);
        let History { mut moves, term } = past.history.ok_or(error)?;
        if self.first_index > RUN_FIRST_INDEX_MAX {
            return Err(RunError::TooLong);
        }
        send_early(&mut moves, &self.logs());
        let earlier = self.first_index - 1;
        if earlier > 0 {
            if moves.is_empty() {
                moves.push(Move {
                    term,
                    leader: 0,
                    appends: 0,
                    sent: vec![0; self.rows.len()],
                });
            }
            moves[0].appends += earlier;
            for length in moves.iter_mut().flat_map(|step| &mut step.sent) {
                *length = length.saturating_add(earlier);
            }
        }
        Ok(History { moves, term })
    }

    /// Returns the moves that follow the history, which has ended with these logs in `term`.
    pub(crate) fn later_moves(
        &self,
        request: RunRequest,
        logs: &[Log],
        term: u32,
    ) -> Result<Vec<Move>, RunError> {
        let wins = |row| self.wins_next(logs, row);
        let next = |leader, length| Move {
            term: term + 1,
            leader,
            appends: 1,
            sent: vec![length; logs.len()],
        };
        match request {
            RunRequest::History {} => Ok(Vec::new()),
            RunRequest::Election { row } | RunRequest::Repair { row }
                if self.rows.get(row).ok_or(RunError::NotInTable)?.crashed =>
            {
                Err(RunError::Crashed)
            }
            RunRequest::Election { row } => Ok(vec![next(row, 0)]),
            RunRequest::Repair { row } if self.rows[row].leader => {
                // Only an entry of the leader's own term displaces entries beyond the end of its log.
                let appends = usize::from(rank(&logs[row]).term < term);
                Ok(vec![Move {
                    term,
                    appends,
                    ..next(row, WHOLE_LOG)
                }])
            }
            RunRequest::Repair { row } if wins(row) => Ok(vec![next(row, WHOLE_LOG)]),
            RunRequest::Repair { .. } => Err(RunError::CannotWin),
            RunRequest::Loss { row, index } => {
                let entry = logs
                    .get(row)
                    .and_then(|log| log.get(..index))
                    .filter(|_| index > 0)
                    .ok_or(RunError::NotInTable)?;
                let lacking = (0..logs.len()).filter(|&row| !logs[row].starts_with(entry));
                let ways = lacking.filter_map(|row| Some((row, way_to_lead(logs, term, row)?)));
                let (leader, mut moves) = ways
                    .min_by_key(|(row, moves)| (moves.len(), !wins(*row)))
                    .ok_or(RunError::NotLost)?;
                let term = moves.last().map_or(term, |step| step.term) + 1;
                moves.push(Move {
                    term,
                    ..next(leader, WHOLE_LOG)
                });
                Ok(moves)
            }
        }
    }
}

/// Lets each leader send the entries that its followers keep, wherever the later elections allow it. The search sends
/// everything as late as possible, which is valid but unlike a real cluster.
fn send_early(moves: &mut [Move], wanted: &[Option<Log>]) {
    let mut logs = vec![Log::new(); wanted.len()];
    for at in 0..moves.len() {
        moves[at].apply(&mut logs);
        for (row, log) in wanted.iter().enumerate() {
            let kept = shared_length(log.as_deref().unwrap_or_default(), &logs[moves[at].leader]);
            let planned = moves[at].sent[row];
            if kept > shared_length(&logs[row], &logs[moves[at].leader]) {
                moves[at].sent[row] = kept;
                if lead_to(&*moves, wanted) {
                    logs[row] = logs[moves[at].leader][..kept].to_vec();
                } else {
                    moves[at].sent[row] = planned;
                }
            }
        }
    }
}
