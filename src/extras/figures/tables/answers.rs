//! The answers to the three questions about a table, as data.

use serde::Serialize;

use super::future::way_to_lead;
use super::moves::{Log, rank};
use super::obstacle::{FigureCell, Obstacle};
use super::parse::REPLICAS_MAX;
use super::past;
use super::table::{Row, Table};

/// The usual bound on the search for a history. A step tries one leader for one term.
pub const STEPS_MAX: usize = 100_000;

/// The answers about a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "FigureAnswers")
)]
pub struct Answers {
    /// True if a correct Raft can produce the logs. It is missing if the search did not decide.
    pub occurs: Option<bool>,
    /// The reason why the logs cannot occur.
    #[cfg_attr(target_family = "wasm", tsify(type = "FigureObstacle | undefined"))]
    pub obstacle: Option<Obstacle>,
    /// The cells that the obstacle concerns.
    pub marked: Vec<FigureCell>,
    /// A term by which the logs can occur, if they cannot by the highest term that the table gives or shows.
    pub later_term: Option<u32>,
    /// Names for further replicas with unknown logs, if the logs cannot occur without them but can with them.
    pub further_replicas: Vec<String>,
    /// The names of the replicas that certainly can win the next election.
    pub winners: Vec<String>,
    /// For each row, the next election with that replica as the candidate.
    #[cfg_attr(target_family = "wasm", tsify(type = "FigureBallot[]"))]
    pub ballots: Vec<Ballot>,
    /// The index of the last entry that is known to be safe, or 0. It is missing if the logs cannot occur.
    pub safe_through: Option<usize>,
    /// For each row, the fates of its entries. The rows are empty if the logs cannot occur.
    #[cfg_attr(target_family = "wasm", tsify(type = "FigureFate[][]"))]
    pub fates: Vec<Vec<Fate>>,
}

/// The votes for one candidate in a fresh term. Crashed replicas are in none of the lists.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "FigureBallot")
)]
pub struct Ballot {
    /// True if the candidate can win. It is missing if that depends on unknown logs.
    pub wins: Option<bool>,
    /// The rows that grant their vote, including the candidate.
    pub voters: Vec<usize>,
    /// The rows whose logs are more up to date.
    pub refusers: Vec<usize>,
    /// The rows whose vote depends on an unknown log.
    pub unknown: Vec<usize>,
}

/// The possible futures of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "FigureFate")
)]
pub enum Fate {
    /// Every future leader holds the entry.
    Safe,
    /// The entry may be committed or lost, depending on the elections.
    MayBeLost,
    /// No future leader holds the entry.
    NeverCommitted,
    /// The known logs do not settle the question.
    Undecided,
}

impl Table {
    /// Answers the three questions. The search for a history is bounded by `steps_max`; see [`STEPS_MAX`].
    pub fn answers(&self, steps_max: usize) -> Answers {
        let past = past::find(self, steps_max);
        let logs = self.logs();
        let ballots: Vec<Ballot> = (0..logs.len()).map(|row| self.ballot(&logs, row)).collect();
        let winners = self
            .rows
            .iter()
            .zip(&ballots)
            .filter(|(_, ballot)| ballot.wins == Some(true));
        let is_impossible = past.obstacle.is_some();
        let fates = if is_impossible {
            vec![Vec::new(); logs.len()]
        } else {
            self.fates(&logs)
        };
        let safe = fates
            .iter()
            .map(|row| row.partition_point(|&fate| fate == Fate::Safe));
        Answers {
            occurs: (is_impossible || past.history.is_some()).then_some(!is_impossible),
            marked: past.obstacle.iter().flat_map(Obstacle::cells).collect(),
            further_replicas: match past.obstacle {
                Some(Obstacle::NoMajority { .. } | Obstacle::LeaderOutdated { .. }) => {
                    self.further_replicas(steps_max)
                }
                _ => Vec::new(),
            },
            obstacle: past.obstacle,
            later_term: past.later_term,
            winners: winners.map(|(row, _)| row.name.clone()).collect(),
            ballots,
            safe_through: safe
                .max()
                .filter(|_| !is_impossible)
                .map(|count| self.first_index + count - 1),
            fates,
        }
    }

    pub(super) fn ballot(&self, logs: &[Option<Log>], candidate: usize) -> Ballot {
        let mut ballot = Ballot::default();
        let take_part = |row: &usize| !self.rows[*row].crashed && !self.rows[candidate].crashed;
        for row in (0..logs.len()).filter(take_part) {
            let list = match (&logs[row], &logs[candidate]) {
                (Some(own), Some(other)) if rank(own) > rank(other) => &mut ballot.refusers,
                (Some(own), other) if own.is_empty() || other.is_some() => &mut ballot.voters,
                _ if row == candidate => &mut ballot.voters,
                _ => &mut ballot.unknown,
            };
            list.push(row);
        }
        // The majority that elected the leader has taken only the leader's entries since then.
        let is_elected_again =
            self.rows[candidate].leader && !self.rows.iter().any(|row| row.crashed);
        if ballot.voters.len() + ballot.unknown.len() < self.majority() {
            ballot.wins = Some(false);
        } else if ballot.voters.len() >= self.majority() || is_elected_again {
            ballot.wins = Some(true);
        }
        ballot
    }

    fn fates(&self, logs: &[Option<Log>]) -> Vec<Vec<Fate>> {
        let known: Vec<Log> = logs.iter().flatten().cloned().collect();
        let is_complete = known.len() == logs.len();
        let can_lead = |row: &usize| {
            if is_complete {
                return way_to_lead(&known, self.highest_shown_term(), *row).is_some();
            }
            known
                .iter()
                .filter(|log| rank(log) <= rank(&known[*row]))
                .count()
                >= self.majority()
        };
        let leaders: Vec<&Log> = (0..known.len())
            .filter(can_lead)
            .map(|row| &known[row])
            .collect();
        let committed = self.certainly_safe(&known);
        let fate = |entry: &[u32]| {
            let holders = leaders.iter().filter(|log| log.starts_with(entry)).count();
            if (1..leaders.len()).contains(&holders) {
                Fate::MayBeLost
            } else if is_complete && holders > 0 || committed.starts_with(entry) {
                Fate::Safe
            } else if is_complete || !entry.starts_with(committed) {
                Fate::NeverCommitted
            } else {
                Fate::Undecided
            }
        };
        let fates = |log: &[u32]| (1..=log.len()).map(|length| fate(&log[..length])).collect();
        logs.iter()
            .map(|log| fates(log.as_deref().unwrap_or_default()))
            .collect()
    }

    /// Returns a prefix that is safe whatever the unknown logs hold. Every majority includes one of its holders, and the
    /// leader of each later term held it, so every log without it is less up to date than theirs (§5.4.2).
    fn certainly_safe<'a>(&self, known: &'a [Log]) -> &'a [u32] {
        let mut safe: &[u32] = &[];
        let Some(highest) = self.term else {
            return safe;
        };
        for log in known {
            for length in safe.len() + 1..=log.len() {
                let prefix = &log[..length];
                let holders = || known.iter().filter(|log| log.starts_with(prefix));
                let is_held_in = |term| holders().any(|log| log.contains(&term));
                if holders().count() > self.rows.len() - self.majority()
                    && (rank(prefix).term..=highest).all(is_held_in)
                {
                    safe = prefix;
                }
            }
        }
        safe
    }

    /// Returns names for further replicas whose votes let the logs occur, if the search finds that any do.
    fn further_replicas(&self, steps_max: usize) -> Vec<String> {
        let mut larger = self.clone();
        let names = ('x'..='z').chain('a'..'x').map(String::from);
        let unused = names.filter(|name| self.rows.iter().all(|row| row.name != *name));
        for name in unused.take(REPLICAS_MAX.saturating_sub(self.rows.len())) {
            larger.rows.push(Row {
                name,
                log: None,
                crashed: false,
                leader: false,
            });
            // An even cluster tolerates no more refusals than the odd one below it. All sizes share one bound.
            if larger.rows.len() % 2 == 1
                && past::find(&larger, steps_max / REPLICAS_MAX)
                    .history
                    .is_some()
            {
                return larger.rows[self.rows.len()..]
                    .iter()
                    .map(|row| row.name.clone())
                    .collect();
            }
        }
        Vec::new()
    }
}
