//! Describes the answers about a table of logs.

pub use raftarium_sentence::Text;
use raftarium_sentence::{Join, sentence};
use serde::Serialize;

use super::labels::{self, entries};
use super::{Answers, Ballot, Doubt, DoubtKind, Fate, Obstacle, RunError, Table};

include!(concat!(env!("OUT_DIR"), "/figure.rs"));

/// The answers that the page translates. It draws the entries' fates, and so needs no list of them.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "FigureSentences")
)]
pub struct Texts {
    occurs: Text,
    winners: Text,
    ballots: Vec<Text>,
    assumptions: Vec<Text>,
}

/// The answers about a table, in English.
#[derive(Clone, Debug, Serialize)]
pub struct Sentences {
    /// Says whether the logs can occur, and why not.
    pub occurs: String,
    /// Names the possible winners of the next election.
    pub winners: String,
    /// Describes the election of each row.
    pub ballots: Vec<String>,
    /// Lists the entries of each fate.
    pub fates: Vec<String>,
    /// States the assumptions behind the answers.
    pub assumptions: Vec<String>,
}

/// Names a doubt's line before its reading.
pub fn doubt(doubt: &Doubt) -> Text {
    sentence!(doubt, line = doubt.line, reading = doubted_reading(doubt))
}

/// Says which reading was taken, and how to write the other.
pub(crate) fn doubted_reading(doubt: &Doubt) -> Text {
    let text = &doubt.text;
    match doubt.kind {
        DoubtKind::NoRuler => sentence!(doubt_no_ruler, text),
        DoubtKind::Ruler => sentence!(doubt_ruler),
        DoubtKind::FromZero => sentence!(doubt_from_zero),
        DoubtKind::NotTransposed => sentence!(doubt_not_transposed),
        DoubtKind::NoIndexes => sentence!(doubt_no_indexes),
        DoubtKind::OneTerm => sentence!(doubt_one_term, text),
        DoubtKind::TermAndCommand => sentence!(doubt_term_and_command, text),
        DoubtKind::NoPair => sentence!(doubt_no_pair, text),
        DoubtKind::IndexFirst => sentence!(doubt_index_first, text),
        DoubtKind::TermFirst => sentence!(doubt_term_first, text),
        DoubtKind::OneLog => sentence!(doubt_one_log, text),
        DoubtKind::OnlyName => sentence!(doubt_only_name, text),
        DoubtKind::Command => sentence!(doubt_command, text),
        DoubtKind::Remark => sentence!(doubt_remark, text),
        DoubtKind::OwnTerm => sentence!(doubt_own_term, text),
        DoubtKind::FormerLeader => sentence!(doubt_former_leader, text),
        DoubtKind::Comment => sentence!(doubt_comment),
        DoubtKind::CommentedRuler => sentence!(doubt_commented_ruler),
        DoubtKind::NoOption => sentence!(
            doubt_no_option,
            text,
            options = super::first_line::synopsis()
        ),
        DoubtKind::LateOptions => sentence!(doubt_late_options),
    }
}

/// Says why there is no run.
pub fn no_run(error: &RunError) -> Text {
    match error {
        RunError::Impossible => sentence!(run_impossible),
        RunError::Undecided => sentence!(run_undecided),
        RunError::NotInTable => sentence!(run_not_in_table),
        RunError::Crashed => sentence!(run_crashed),
        RunError::CannotWin => sentence!(run_cannot_win),
        RunError::NotLost => sentence!(run_not_lost),
        RunError::TooLong => sentence!(run_too_long),
        RunError::Derailed(reason) => sentence!(run_derailed, reason),
    }
}

/// Puts the answers into English.
pub fn sentences(table: &Table, answers: &Answers) -> Sentences {
    let texts = texts(table, answers);
    Sentences {
        occurs: texts.occurs.english(),
        winners: texts.winners.english(),
        ballots: texts.ballots.iter().map(Text::english).collect(),
        fates: fates(table, answers).iter().map(Text::english).collect(),
        assumptions: texts.assumptions.iter().map(Text::english).collect(),
    }
}

/// Puts the answers into sentences whose language is still open.
pub fn texts(table: &Table, answers: &Answers) -> Texts {
    let ballots = answers.ballots.iter().enumerate();
    let assumptions = [
        Some(sentence!(assumes_paper)),
        Some(sentence!(assumes_quiet)),
        table.term.is_none().then(|| sentence!(assumes_any_term)),
        table
            .rows
            .iter()
            .any(|row| row.crashed)
            .then(|| sentence!(assumes_restart)),
        (table.first_index > 1).then(|| sentence!(assumes_prefix, index = table.first_index)),
        table
            .rows
            .iter()
            .any(|row| row.log.is_none())
            .then(|| sentence!(assumes_unknown)),
    ];
    Texts {
        occurs: occurs(table, answers),
        winners: winners(table, answers),
        ballots: ballots
            .map(|(row, votes)| ballot(table, row, votes))
            .collect(),
        assumptions: assumptions.into_iter().flatten().collect(),
    }
}

pub(super) fn title(omits_no_ops: bool) -> Text {
    if omits_no_ops {
        sentence!(title_without_no_ops)
    } else {
        sentence!(title)
    }
}

/// Returns the paragraphs below a picture.
pub(crate) fn paragraphs(table: &Table, answers: &Answers) -> [Text; 4] {
    let texts = texts(table, answers);
    let [fates, assumptions] =
        [fates(table, answers), texts.assumptions].map(|it| Text::list(Join::Sentences, it));
    [texts.occurs, texts.winners, fates, assumptions]
}

/// Returns the short note beside a row of a picture.
pub(super) fn row_note(table: &Table, answers: Option<&Answers>, row: usize) -> Text {
    let mut notes = Vec::from_iter(table.rows[row].leader.then(|| Text::from(labels::LEADER)));
    if table.rows[row].crashed {
        notes.push(labels::CRASHED.into());
    } else if let Some(ballot) = answers.map(|it| &it.ballots[row]) {
        let voters = names(table, &ballot.voters);
        notes.push(match ballot.wins {
            Some(true) => sentence!(note_wins, voters),
            Some(false) => sentence!(note_loses, voters),
            None => labels::fate_label(Fate::Undecided),
        });
    }
    Text::list(Join::Phrases, notes)
}

pub(crate) fn occurs(table: &Table, answers: &Answers) -> Text {
    let reason = answers.obstacle.as_ref().map(|it| obstacle(table, it));
    let (size, further) = (table.rows.len(), &answers.further_replicas);
    let verdict = match (reason, answers.later_term, table.term) {
        (Some(reason), Some(term), Some(highest)) => {
            sentence!(impossible_yet, highest, reason, term)
        }
        (Some(reason), ..) if !further.is_empty() => sentence!(impossible_alone, size, reason),
        (Some(reason), ..) => sentence!(impossible, reason),
        _ if answers.occurs.is_none() => sentence!(occurs_undecided),
        (None, Some(term), _) => sentence!(occurs_later, term),
        (None, None, _) => sentence!(occurs),
    };
    if further.is_empty() {
        return verdict;
    }
    let rows = further.iter().map(|name| format!("`{name}: ?`"));
    let offer = sentence!(
        occurs_in_larger,
        size = size + further.len(),
        rows = Text::list(Join::Items, rows)
    );
    verdict.then(offer)
}

fn obstacle(table: &Table, obstacle: &Obstacle) -> Text {
    let of = |row: usize| &table.rows[row].name;
    let majority = table.majority();
    match obstacle {
        Obstacle::Gap { at } => sentence!(gap, name = of(at.row), index = at.index),
        Obstacle::TermFalls { at } => sentence!(term_falls, name = of(at.row), index = at.index),
        Obstacle::TermTooHigh { at, term } => {
            sentence!(term_too_high, name = of(at.row), index = at.index, term)
        }
        Obstacle::TwoBeginnings { at, other, term } => sentence!(
            two_beginnings,
            term,
            name = of(at.row),
            index = at.index,
            other = of(other.row),
            other_index = other.index
        ),
        Obstacle::TwoPasts {
            at,
            other,
            differ_at,
        } => sentence!(
            two_pasts,
            name = of(at.row),
            index = at.index,
            other = of(other.row),
            differ_at
        ),
        Obstacle::TwoCommands { at, other } => sentence!(
            two_commands,
            name = of(at.row),
            index = at.index,
            other = of(other.row)
        ),
        Obstacle::LeaderLacks { at, leader, term } => sentence!(
            leader_lacks,
            name = of(at.row),
            index = at.index,
            leader = of(*leader),
            term
        ),
        Obstacle::NoMajority {
            term,
            candidate,
            refusers,
        } => sentence!(
            no_majority,
            name = of(*candidate),
            majority,
            term,
            refusers = names(table, refusers)
        ),
        Obstacle::LeaderOutdated { leader, refusers } => sentence!(
            leader_outdated,
            name = of(*leader),
            majority,
            refusers = names(table, refusers)
        ),
    }
}

fn winners(table: &Table, answers: &Answers) -> Text {
    let with = |wins| {
        let rows: Vec<usize> = (0..table.rows.len())
            .filter(|&row| answers.ballots[row].wins == wins)
            .collect();
        (!rows.is_empty()).then(|| names(table, &rows))
    };
    let certain = with(Some(true)).map(|names| sentence!(winners, names));
    let undecided = with(None).map(|names| sentence!(winners_undecided, names));
    let parts = certain
        .unwrap_or_default()
        .then(undecided.unwrap_or_default());
    if parts.is_empty() {
        sentence!(no_winner)
    } else {
        parts
    }
}

pub(crate) fn ballot(table: &Table, row: usize, ballot: &Ballot) -> Text {
    let (name, majority) = (&table.rows[row].name, table.majority());
    let voters = names(table, &ballot.voters);
    let verdict = match ballot.wins {
        _ if table.rows[row].crashed => sentence!(ballot_crashed, name),
        Some(true) if ballot.voters.len() < majority => sentence!(wins_again, name),
        Some(true) => sentence!(wins, name, voters),
        Some(false) => sentence!(loses, name, majority, voters),
        None => sentence!(ballot_undecided, name, majority, voters),
    };
    let names = names(table, &ballot.refusers);
    match ballot.refusers.len() {
        0 => verdict,
        count => verdict.then(sentence!(refusers, count, names)),
    }
}

fn fates(table: &Table, answers: &Answers) -> Vec<Text> {
    if answers.safe_through.is_none() {
        return Vec::new();
    }
    let list = |fate| entries_with(table, answers, fate);
    let sentences = [
        Some(list(Fate::Safe).map_or_else(
            || labels::NONE_SAFE.into(),
            |entries| sentence!(safe, entries),
        )),
        list(Fate::MayBeLost).map(|entries| sentence!(may_be_lost, entries)),
        list(Fate::NeverCommitted).map(|entries| sentence!(never_committed, entries)),
        list(Fate::Undecided).map(|entries| sentence!(fate_undecided, entries)),
    ];
    sentences.into_iter().flatten().collect()
}

/// Lists the entries that have a fate. Rows with the same range of indexes are named together.
fn entries_with(table: &Table, answers: &Answers, fate: Fate) -> Option<Text> {
    let mut groups: Vec<(Text, Vec<usize>)> = Vec::new();
    for (row, fates) in answers.fates.iter().enumerate() {
        let mut index = table.first_index;
        for run in fates.chunk_by(PartialEq::eq) {
            let range = entries(index, index + run.len() - 1);
            index += run.len();
            match groups.iter_mut().find(|(known, _)| *known == range) {
                _ if run[0] != fate => {}
                Some((_, rows)) => rows.push(row),
                None => groups.push((range, vec![row])),
            }
        }
    }
    let parts: Vec<Text> = groups
        .iter()
        .map(|(entries, rows)| sentence!(entries_of, entries, names = names(table, rows)))
        .collect();
    (!parts.is_empty()).then(|| Text::list(Join::Clauses, parts))
}

fn names(table: &Table, rows: &[usize]) -> Text {
    Text::list(Join::And, rows.iter().map(|&row| &table.rows[row].name))
}
