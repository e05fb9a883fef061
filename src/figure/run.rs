//! Chooses the moves that demonstrate an answer, and records them as a run of the real core.

use serde::{Deserialize, Serialize};

use super::answers::STEPS_MAX;
use super::future::way_to_lead;
use super::moves::{Log, Move, WHOLE_LOG, lead_to, rank, shared_length};
use super::past::{self, History};
use super::stage::{Stage, omits_no_ops};
use super::table::Table;
use crate::sim::{Moment, Recording};

/// The greatest first index for a run, which has to write all earlier entries too.
const FIRST_INDEX_MAX: usize = 500;

/// The subject of a run. Every run begins with the history of the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "FigureRunRequest")
)]
pub enum RunRequest {
    /// The history alone.
    History {},
    /// The history, after which the links work and the timers are ordinary.
    Laboratory {},
    /// This replica starts the next election, and wins or loses it.
    Election { row: usize },
    /// The entry at this index of this replica's log disappears from all logs.
    Loss { row: usize, index: usize },
    /// This replica makes the logs of all running replicas equal to its own. It is elected first, unless it leads.
    Repair { row: usize },
}

/// A recording that demonstrates an answer.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "FigureRun")
)]
pub struct Run {
    /// The whole run, from empty logs. It opens at `end`.
    pub recording: Recording,
    /// The author's names. The first belongs to replica 1.
    pub names: Vec<String>,
    /// True if the leaders write no opening no-op, as in the paper's Figure 2.
    pub omits_no_ops: bool,
    /// The moment at which the cluster is as the table says.
    pub given: Moment,
    /// The last moment.
    pub end: Moment,
    /// The terms before `given`.
    #[cfg_attr(target_family = "wasm", tsify(type = "FigureChapter[]"))]
    pub past: Vec<Chapter>,
    /// The terms after `given`.
    #[cfg_attr(target_family = "wasm", tsify(type = "FigureChapter[]"))]
    pub future: Vec<Chapter>,
}

/// One term of a run. Replicas are given by their rows.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "FigureChapter")
)]
pub struct Chapter {
    /// The term.
    pub term: u32,
    /// The number of terms just before this one in which no candidate won.
    pub skipped_terms: u32,
    /// The first moment.
    pub from: Moment,
    /// The last moment.
    pub to: Moment,
    /// The candidate or leader.
    pub row: usize,
    /// True if that replica leads the term.
    pub leads: bool,
    /// The replicas that grant their vote, including the candidate. The list is empty if it was already the leader.
    pub voters: Vec<usize>,
    /// The crashed replicas that restart first.
    pub restarted: Vec<usize>,
    /// The indexes of the entries that the leader appends.
    pub appended: Vec<usize>,
    /// The followers that take entries.
    pub receivers: Vec<usize>,
    /// The receivers that delete conflicting entries.
    pub overwritten: Vec<usize>,
    /// The terms in each log at the last moment, from index 1.
    pub logs: Vec<Vec<u32>>,
}

/// The reason why there is no run.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RunError {
    #[error("these logs cannot occur, so no run leads to them")]
    Impossible,
    #[error("the search found no run that leads to these logs")]
    Undecided,
    #[error("the table has no such replica or entry")]
    NotInTable,
    #[error("this replica has crashed")]
    Crashed,
    #[error("this replica cannot win the next election")]
    CannotWin,
    #[error("no run is known that loses this entry")]
    NotLost,
    #[error("a run that writes all these entries would be too long")]
    TooLong,
    #[error("the simulator did not follow the plan, which is a bug in Raftarium: {0}")]
    Derailed(String),
}

impl Table {
    /// Acts out a request with the real core. The run chooses possible contents for unknown logs.
    ///
    /// # Errors
    /// Fails if the logs have no known history, or if the requested future is impossible.
    pub fn run(&self, request: RunRequest) -> Result<Run, RunError> {
        let History { moves, term } = self.history()?;
        let mut logs = vec![Log::new(); self.rows.len()];
        for step in &moves {
            step.apply(&mut logs);
        }
        let later = self.later_moves(request, &logs, term)?;
        let mut stage = Stage::new(self, moves.iter().chain(&later))?;
        let mut past = moves
            .iter()
            .map(|step| stage.play(step, false))
            .collect::<Result<Vec<_>, _>>()?;
        past.extend(stage.finish_history(term)?);
        if request == (RunRequest::Laboratory {}) {
            stage.release()?;
        }
        let given = stage.now();
        let restarts = matches!(request, RunRequest::Loss { .. });
        let future = later
            .iter()
            .map(|step| stage.play(step, restarts))
            .collect::<Result<_, _>>()?;
        let recording = stage.recording();
        Ok(Run {
            omits_no_ops: omits_no_ops(&recording.scenario),
            recording,
            names: self.rows.iter().map(|row| row.name.clone()).collect(),
            given,
            end: stage.now(),
            past,
            future,
        })
    }

    /// Returns a history that includes the entries before the first index.
    fn history(&self) -> Result<History, RunError> {
        let past = past::find(self, STEPS_MAX);
        let error = past
            .obstacle
            .map_or(RunError::Undecided, |_| RunError::Impossible);
        let History { mut moves, term } = past.history.ok_or(error)?;
        if self.first_index > FIRST_INDEX_MAX {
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

    fn later_moves(
        &self,
        request: RunRequest,
        logs: &[Log],
        term: u32,
    ) -> Result<Vec<Move>, RunError> {
        let known: Vec<_> = logs.iter().cloned().map(Some).collect();
        let wins = |row| self.ballot(&known, row).wins == Some(true);
        let next = |leader, length| Move {
            term: term + 1,
            leader,
            appends: 1,
            sent: vec![length; logs.len()],
        };
        match request {
            RunRequest::History {} | RunRequest::Laboratory {} => Ok(Vec::new()),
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
