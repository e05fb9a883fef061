//! Searches backwards from a table for the moves that produce it.
//!
//! An empty log votes for every candidate, so it is best if each replica receives its log as late as possible.
//! Undoing a term therefore *frees* every follower whose log is a prefix of the leader's: nothing is required of its
//! earlier log. A term that the table shows can be undone in only one way. A *hidden* term, which has no entry in the
//! table, offers a choice: it may have had a leader that only passed older entries on.
//!
//! Such a leader may have won thanks to *ghosts*: entries of an earlier hidden term that were all overwritten later.
//! Few tables need them, so the first pass leaves them out. The second pass does not choose their terms, but assumes
//! the best for each vote, and also that they can be overwritten. It allows more than Raft does, so its failure
//! proves that the table cannot occur. A success counts only if the moves obey the rules when played forwards.

use std::collections::BTreeMap;

use super::moves::{Log, Move, Rank, WHOLE_LOG, lead_to, rank};
use super::obstacle::{self, FigureCell, Obstacle};
use super::table::Table;

/// The result of the search. If it has neither a history nor an obstacle, the question is not decided.
#[derive(Default)]
pub(super) struct Past {
    pub(super) history: Option<History>,
    pub(super) obstacle: Option<Obstacle>,
    /// A term by which the logs can occur, if they cannot by the highest term that the table gives or shows.
    pub(super) later_term: Option<u32>,
}

/// Moves that produce a table.
pub(crate) struct History {
    pub(crate) moves: Vec<Move>,
    /// The highest term at the end.
    pub(crate) term: u32,
}

/// Searches for a history. Each of the two passes takes at most `steps_max` steps.
pub(super) fn find(table: &Table, steps_max: usize) -> Past {
    if let Err(obstacle) = obstacle::check(table) {
        return Past {
            obstacle: Some(obstacle),
            ..Past::default()
        };
    }
    let had_leader = table.leader().is_some() || table.first_index > 1;
    let first = table
        .term
        .unwrap_or(table.highest_shown_term().max(had_leader.into()));
    // Each useful term after the last shown one frees a replica, except for the marked leader's term.
    let last = table.rows.iter().fold(first + 1, |term, _| term + 1);
    let mut plain = Search::new(table, false, steps_max);
    let mut generous = Search::new(table, true, steps_max);
    let mut refuted = BTreeMap::new();
    let mut history = None;
    for term in first..=last {
        let mut outcome = plain.by_term(term);
        if matches!(outcome, Err(Failure::Refuted)) && !plain.has_too_many_branches() {
            outcome = generous.by_term(term);
        }
        match outcome {
            Ok(moves) => {
                history = Some(History { moves, term });
                break;
            }
            Err(Failure::Refuted) => refuted.extend(plain.obstacle.clone().map(|it| (term, it))),
            Err(Failure::Undecided) => {}
        }
    }
    Past {
        later_term: history
            .as_ref()
            .map(|it| it.term)
            .filter(|_| refuted.contains_key(&first)),
        obstacle: refuted.remove(&table.term.unwrap_or(last)),
        history: history.filter(|it| table.term.is_none_or(|term| term == it.term)),
    }
}

/// The log that a replica must have at the end of a term.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Need {
    Free,
    /// Exactly this prefix of one of the table's logs.
    Exact(Rank),
    /// This prefix, followed by ghosts.
    Ghosts(Rank),
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Failure {
    Refuted,
    Undecided,
}

/// A way to undo a term: its leader, with its log at the election and at the end of the term.
#[derive(Clone, Copy)]
struct Choice {
    leader: usize,
    before: Need,
    after: Need,
}

struct Search<'a> {
    table: &'a Table,
    wanted: Vec<Option<Log>>,
    /// The longest log that ends in each shown term.
    shown: BTreeMap<u32, Log>,
    allows_ghosts: bool,
    steps_left: usize,
    /// The moves that are undone so far, the latest first.
    path: Vec<Move>,
    /// For a shown term and sorted needs, the highest of the hidden terms after it at which the needs are refuted.
    refuted: BTreeMap<(u32, Vec<Need>), u32>,
    obstacle: Option<Obstacle>,
}

impl<'a> Search<'a> {
    fn new(table: &'a Table, allows_ghosts: bool, steps_left: usize) -> Self {
        let wanted = table.logs();
        let mut shown = BTreeMap::<u32, Log>::new();
        for log in wanted.iter().flatten() {
            for (column, &term) in log.iter().enumerate().rev() {
                let longest = shown.entry(term).or_default();
                if longest.len() <= column {
                    *longest = log[..=column].to_vec();
                }
            }
        }
        Self {
            table,
            wanted,
            shown,
            allows_ghosts,
            steps_left,
            path: Vec::new(),
            refuted: BTreeMap::new(),
            obstacle: None,
        }
    }

    /// Finds moves that produce the table with `term` as the highest term.
    fn by_term(&mut self, term: u32) -> Result<Vec<Move>, Failure> {
        let need = |log: &Option<Log>| log.as_ref().map_or(Need::Free, |it| Need::Exact(rank(it)));
        let needs: Vec<Need> = self.wanted.iter().map(need).collect();
        let Some(leader) = self.table.leader() else {
            return self.undo(term, &needs);
        };
        let own = needs[leader];
        let choices = if self.shown.contains_key(&term) {
            let choice = self.shown_choice(term, &needs);
            if own != Need::Free && own != choice.after {
                let index = self.table.first_index + self.shown[&term].len() - 1;
                let at = FigureCell {
                    row: choice.leader,
                    index,
                };
                self.obstacle = Some(Obstacle::LeaderLacks { at, leader, term });
                return Err(Failure::Refuted);
            }
            vec![Choice { leader, ..choice }]
        } else if own == Need::Free {
            let known = needs.iter().copied().filter(|&need| need != Need::Free);
            let logs = known
                .chain([Need::Exact(Rank::default())])
                .chain(self.ghost_logs(term, &needs));
            logs.map(|log| Choice {
                leader,
                before: log,
                after: log,
            })
            .collect()
        } else {
            let refusers = self.refusers(term, own, &needs);
            if needs.len() - refusers.len() < self.table.majority() {
                self.obstacle = Some(Obstacle::LeaderOutdated { leader, refusers });
                return Err(Failure::Refuted);
            }
            vec![Choice {
                leader,
                before: own,
                after: own,
            }]
        };
        self.try_each(term, &needs, &choices)
    }

    /// Undoes `term` and all terms before it.
    fn undo(&mut self, term: u32, needs: &[Need]) -> Result<Vec<Move>, Failure> {
        let is_too_late = |need: &Need| matches!(need, Need::Ghosts(prefix) if self.hidden_after(prefix.term) > term);
        if needs.iter().any(is_too_late) {
            return Err(Failure::Refuted);
        }
        if term == 0 {
            self.spend(self.path.len())?;
            let moves = self.path.iter().rev();
            return lead_to(moves.clone(), &self.wanted)
                .then(|| moves.cloned().collect())
                .ok_or(Failure::Undecided);
        }
        let shown = self.shown_up_to(term);
        let mut sorted = needs.to_vec();
        sorted.sort_unstable();
        let key = (shown, sorted);
        if self
            .refuted
            .get(&key)
            .is_some_and(|&highest| term <= highest)
        {
            return Err(Failure::Refuted);
        }
        let outcome = if shown == term {
            self.try_each(term, needs, &[self.shown_choice(term, needs)])
        } else {
            // Histories without leaders in hidden terms come first, because they work with opening no-ops.
            self.undo(shown, needs).or_else(|idle| {
                let choices = self.hidden_choices(term, needs);
                self.try_each(term, needs, &choices)
                    .map_err(|failure| failure.max(idle))
            })
        };
        if matches!(outcome, Err(Failure::Refuted)) {
            self.refuted.insert(key, term);
        }
        outcome
    }

    fn try_each(
        &mut self,
        term: u32,
        needs: &[Need],
        choices: &[Choice],
    ) -> Result<Vec<Move>, Failure> {
        let mut worst = Failure::Refuted;
        for &Choice {
            leader,
            before,
            after,
        } in choices
        {
            self.spend(1)?;
            let sent: Vec<usize> = needs
                .iter()
                .map(|&need| self.supplied(after, need))
                .collect();
            let freed = |(&need, &length)| if length > 0 { Need::Free } else { need };
            let mut earlier: Vec<Need> = needs.iter().zip(&sent).map(freed).collect();
            earlier[leader] = before;
            let refusers = self.refusers(term, before, &earlier);
            if needs.len() - refusers.len() < self.table.majority() {
                self.note_lost_election(term, leader, refusers);
                continue;
            }
            let appends = match (before, after) {
                (Need::Exact(from), Need::Exact(to)) => to.length - from.length,
                _ => usize::from(before != after),
            };
            self.path.push(Move {
                term,
                leader,
                appends,
                sent,
            });
            let outcome = self.undo(term - 1, &earlier);
            self.path.pop();
            match outcome {
                Ok(moves) => return Ok(moves),
                Err(failure) => worst = worst.max(failure),
            }
        }
        Err(worst)
    }

    fn shown_choice(&self, term: u32, needs: &[Need]) -> Choice {
        let log = &self.shown[&term];
        let after = Need::Exact(rank(log));
        let leader = needs.iter().position(|&need| need == after);
        Choice {
            leader: leader.expect("a replica is freed only by a leader that keeps its entries"),
            before: Need::Exact(rank_before(log, term)),
            after,
        }
    }

    /// Returns the useful leaders of a hidden term: those that free a replica or write their ghosts.
    fn hidden_choices(&mut self, term: u32, needs: &[Need]) -> Vec<Choice> {
        let mut choices = Vec::new();
        for (leader, &after) in needs.iter().enumerate() {
            if needs[..leader].contains(&after) {
                continue;
            }
            if let Need::Ghosts(prefix) = after {
                choices.push(Choice {
                    leader,
                    before: Need::Exact(prefix),
                    after,
                });
            }
            // A leader with a longer log would get more votes and free more replicas.
            let is_outdone = needs.iter().any(|&other| {
                matches!(other, Need::Exact(_)) && other != after && self.supplied(other, after) > 0
            });
            if !is_outdone
                && needs
                    .iter()
                    .filter(|&&need| self.supplied(after, need) > 0)
                    .count()
                    > 1
            {
                choices.push(Choice {
                    leader,
                    before: after,
                    after,
                });
            }
        }
        for log in self.ghost_logs(term, needs) {
            let free = (0..needs.len()).filter(|&row| needs[row] == Need::Free);
            choices.extend(free.map(|leader| Choice {
                leader,
                before: log,
                after: log,
            }));
        }
        choices
    }

    /// Returns the logs with ghosts that could free a replica in a hidden term.
    ///
    /// Ghosts help only if a shown term lies between their own term and this one. Within a row of hidden terms, the
    /// same leaders can win without ghosts, in the order of their ranks.
    fn ghost_logs(&mut self, term: u32, needs: &[Need]) -> Vec<Need> {
        if !self.allows_ghosts {
            return Vec::new();
        }
        let shown = self.shown_up_to(term);
        let mut logs = Vec::new();
        for (&term, log) in self.shown.range(..shown).rev() {
            if self.hidden_after(term) < shown {
                let lengths = rank_before(log, term).length + 1..=log.len();
                logs.extend(
                    lengths
                        .rev()
                        .map(|length| Need::Ghosts(Rank { term, length })),
                );
            }
        }
        self.steps_left = self.steps_left.saturating_sub(logs.len());
        logs.retain(|&log| {
            !needs.contains(&log) && needs.iter().any(|&need| self.supplied(log, need) > 0)
        });
        logs
    }

    /// Returns the length of the prefix of a leader's log that meets a need, or 0 if none does.
    fn supplied(&self, leader: Need, need: Need) -> usize {
        match (leader, need) {
            (Need::Exact(log) | Need::Ghosts(log), Need::Exact(prefix))
                if self.holds(log, prefix) =>
            {
                prefix.length
            }
            (Need::Ghosts(_), _) if leader == need => WHOLE_LOG,
            _ => 0,
        }
    }

    fn holds(&self, log: Rank, entry: Rank) -> bool {
        (1..=log.length).contains(&entry.length)
            && self.shown[&log.term][entry.length - 1] == entry.term
    }

    /// Returns the replicas that certainly refuse their vote in `term`.
    fn refusers(&self, term: u32, candidate: Need, needs: &[Need]) -> Vec<usize> {
        let refuses = |row: &usize| match (needs[*row], candidate) {
            (Need::Exact(own), Need::Exact(other)) => own > other,
            (Need::Ghosts(own), Need::Exact(other)) => self.hidden_after(own.term) > other.term,
            (Need::Exact(own), Need::Ghosts(_)) => self.hidden_after(own.term) >= term,
            _ => false,
        };
        (0..needs.len()).filter(refuses).collect()
    }

    /// True if some shown term had no majority even if each older branch was on only one replica. Hidden terms cannot
    /// help then, which saves the second pass.
    fn has_too_many_branches(&self) -> bool {
        self.shown.iter().any(|(&term, log)| {
            let candidate = rank_before(log, term);
            let ends = self
                .wanted
                .iter()
                .flatten()
                .map(|log| rank_before(log, term));
            let mut newer = Vec::new();
            for end in ends {
                if end > candidate && !newer.contains(&end) {
                    newer.push(end);
                }
            }
            let is_leaf = |&&end: &&Rank| {
                !newer
                    .iter()
                    .any(|&other| other != end && self.holds(other, end))
            };
            self.wanted.len() - newer.iter().filter(is_leaf).count() < self.table.majority()
        })
    }

    /// Keeps the lost election of a shown term that lies furthest back, and has the fewest refusals.
    fn note_lost_election(&mut self, term: u32, candidate: usize, refusers: Vec<usize>) {
        let is_closer = match &self.obstacle {
            Some(Obstacle::NoMajority {
                term: known,
                refusers: others,
                ..
            }) => (term, refusers.len()) < (*known, others.len()),
            _ => true,
        };
        if is_closer && self.shown.contains_key(&term) {
            self.obstacle = Some(Obstacle::NoMajority {
                term,
                candidate,
                refusers,
            });
        }
    }

    fn shown_up_to(&self, term: u32) -> u32 {
        self.shown
            .range(..=term)
            .next_back()
            .map_or(0, |(&term, _)| term)
    }

    fn hidden_after(&self, term: u32) -> u32 {
        let later = self.shown.range(term + 1..).zip(term + 1..);
        let unbroken = later.take_while(|((shown, _), next)| *shown == next);
        unbroken.last().map_or(term, |(_, last)| last) + 1
    }

    fn spend(&mut self, steps: usize) -> Result<(), Failure> {
        self.steps_left = self.steps_left.saturating_sub(steps);
        if self.steps_left == 0 {
            Err(Failure::Undecided)
        } else {
            Ok(())
        }
    }
}

/// Returns the rank of the part of a log that is older than `term`.
fn rank_before(log: &[u32], term: u32) -> Rank {
    rank(&log[..log.partition_point(|&it| it < term)])
}
