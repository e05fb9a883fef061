//! The places where a table has a second reading, and the checks for them that need all rows.

use serde::Serialize;

use super::names::{are_kin, has_remark};
use super::tokens::{counts_up, has_any, has_digit, is_number, keyword, pieces, take_while, words};
use super::{CHARACTERS_MAX, Reader, Row};

/// A part of a table's text that its author may have meant differently.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Doubt {
    /// The number of the line, from 1.
    pub line: usize,
    /// The reading that was taken.
    pub kind: DoubtKind,
    /// The name, entry or remark in question. It is empty if the doubt concerns the whole line.
    pub text: String,
}

/// The reading that was taken in a doubtful place.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum DoubtKind {
    /// A row that counts up is a log, not a ruler.
    NoRuler,
    /// A row that counts up is a ruler, not a log.
    Ruler,
    /// Indexes from 0 are raised by one.
    FromZero,
    /// Numbered rows are replicas, not indexes.
    NotTransposed,
    /// Numbers that count up in every log are terms, not indexes.
    NoIndexes,
    /// Several digits are one term.
    OneTerm,
    /// Two numbers are a term and its command.
    TermAndCommand,
    /// Two numbers are not an index and a term.
    NoPair,
    /// Two numbers are an index and a term.
    IndexFirst,
    /// Two numbers are a term and an index.
    TermFirst,
    /// Several groups of numbers are one log.
    OneLog,
    /// A name gives no role or term.
    OnlyName,
    /// The brackets after a log hold a command, not a remark.
    Command,
    /// A remark is left out.
    Remark,
    /// A replica's own term is left out.
    OwnTerm,
    /// A replica that is called a leader does not lead the highest term.
    FormerLeader,
    /// A comment holds no rows.
    Comment,
    /// A comment is no ruler.
    CommentedRuler,
    /// A word is no option, so the first line is only a comment.
    NoOption,
    /// Options below the first line are only a comment.
    LateOptions,
}

/// True for a comment such as `# 10 11 12`, whose sign may be the name of a ruler.
pub(super) fn is_commented_ruler(line: &str) -> bool {
    let rest = line
        .trim()
        .strip_prefix('#')
        .unwrap_or_default()
        .trim_start_matches(':');
    let numbers: Vec<usize> = words(rest).map_while(|word| word.parse().ok()).collect();
    !rest.starts_with(char::is_numeric)
        && numbers.len() > 1
        && numbers[0] > 1
        && counts_up(&numbers)
}

impl Reader {
    /// Keeps the first doubt of each kind, since a notation repeats in every row.
    pub(super) fn doubt(&mut self, line: usize, kind: DoubtKind, text: &str) {
        if self.doubts.iter().all(|doubt| doubt.kind != kind) {
            let text = text
                .trim()
                .chars()
                .filter(|c| !c.is_control())
                .take(CHARACTERS_MAX)
                .collect();
            self.doubts.push(Doubt { line, kind, text });
        }
    }

    /// Doubts logs that all count up from 1. `is_plain` says that no notation has marked the numbers as terms.
    pub(super) fn doubt_indexes(&mut self, rows: &[Row], is_plain: bool) {
        let longest = longest(rows);
        let counts = |row: &Row| {
            row.entries()
                .all(|(column, entry)| entry.term as usize == column + 1)
        };
        // `1 2 3` is a common log, but `[1][2][3]` and `1:a 2:b 3:c` are common ways to number entries.
        let is_numbered = is_plain
            && self
                .doubts
                .iter()
                .all(|doubt| doubt.kind != DoubtKind::TermAndCommand)
            && self
                .drafts
                .iter()
                .any(|draft| draft.log.matches(['[', ':']).count() > 2);
        let is_settled = self
            .term
            .is_some_and(|term| !is_numbered || term as usize >= longest);
        if (longest > 3 || longest == 3 && is_numbered)
            && !is_settled
            && !self.has_columns
            && rows.iter().all(counts)
        {
            self.doubt(self.drafts[0].line, DoubtKind::NoIndexes, "");
        }
    }

    pub(super) fn doubt_rows(&mut self, rows: &[Row]) {
        let longest = longest(rows);
        let known = || rows.iter().filter(|row| row.log.is_some());
        let has_kin = |row: &Row| {
            rows.iter()
                .any(|other| other.name != row.name && are_kin(&row.name, &other.name))
        };
        let has_series = 2 * known().filter(|row| has_kin(row)).count() >= known().count();
        for (place, (row, draft)) in rows
            .iter()
            .zip(std::mem::take(&mut self.drafts))
            .enumerate()
        {
            let (line, name) = (draft.line, &*row.name);
            let terms: Vec<usize> = row
                .entries()
                .map(|(_, entry)| entry.term as usize)
                .collect();
            let commands = row
                .entries()
                .filter(|(_, entry)| entry.command.is_some())
                .count();

            // A name outside the series of the others may be a word for index, term or leader, in any language.
            let is_open = !draft.is_quoted && !row.leader;
            let is_odd =
                is_open && !row.crashed && row.log.is_some() && rows.len() > 1 && !has_kin(row);
            let spans = terms.len() == longest && (longest > 2 || has_series && longest > 1)
                || terms.len() > 3;
            let is_at_edge = place == 0 || place == rows.len() - 1;
            if is_open && has_remark(name) {
                self.doubt(line, DoubtKind::OnlyName, name);
            } else if is_odd
                && is_at_edge
                && spans
                && counts_up(&terms)
                && commands == 0
                && !self.has_columns
            {
                self.doubt(line, DoubtKind::NoRuler, name);
            } else if is_odd && (has_series && name.len() > 2 || keyword(name).contains("index")) {
                self.doubt(line, DoubtKind::OnlyName, name);
            }

            let is_run = |&&term: &&usize| {
                term > 10
                    && term % 10 > 0
                    && (longest == 1 || term > 110 && terms.last() < Some(&100))
            };
            if self.term.is_none()
                && commands == 0
                && let Some(term) = terms.iter().find(is_run)
            {
                self.doubt(line, DoubtKind::OneTerm, &term.to_string());
            }
            let has_pairs = self
                .doubts
                .iter()
                .any(|doubt| doubt.kind == DoubtKind::NoPair);
            if commands == 0 && !has_pairs && has_groups(&draft.log, self.has_titles) {
                self.doubt(line, DoubtKind::OneLog, name);
            }
            // Commands have short words, such as `x` or `put`.
            if commands == 1
                && let Some((_, last)) = pieces(&draft.log).pop()
                && let Some(mut inside) = last.strip_prefix('(')
                && (take_while(&mut inside, char::is_alphabetic).len() > 3
                    || terms.len() > 1 && !has_any(inside, "=←<"))
            {
                self.doubt(line, DoubtKind::Command, last);
            }
        }
    }
}

fn longest(rows: &[Row]) -> usize {
    rows.iter()
        .map(|row| row.entries().count())
        .max()
        .unwrap_or(0)
}

/// True if bars, brackets or wide spaces divide a log, as they divide cases, or a replica's term from its entries.
fn has_groups(log: &str, has_titles: bool) -> bool {
    let log = &log[..log.find(char::is_alphabetic).unwrap_or(log.len())];
    let groups = || {
        log.split(|c| "|;\t[](){}".contains(c))
            .filter(|group| has_digit(group))
    };
    let (mut narrowest, mut widest) = (usize::MAX, 0);
    for pair in pieces(log).windows(2) {
        let ((start, word), (next, next_word)) = (pair[0], pair[1]);
        if is_number(word) && is_number(next_word) {
            narrowest = narrowest.min(next - start - word.len());
            widest = widest.max(next - start - word.len());
        }
    }
    groups().count() > 1
        && (has_titles
            || groups().any(|group| words(group).filter(|word| is_number(word)).count() > 1))
        || widest > narrowest.saturating_mul(2) && !log.contains('\t')
}
