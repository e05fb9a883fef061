//! Recognises the lines that give titles or indexes to the columns.

use raftarium_sentence::{Text, sentence};

use super::line::Line;
use super::markup::is_rule;
use super::names::{are_kin, is_label, stem};
use super::tokens::{
    DELIMITERS, OPENING, begins_entry, counts_up, has_digit, has_letter, is_mark, is_number,
    keyword, quoted, words,
};
use super::tuples::has_tuples;
use super::{
    COMMIT_NAMES, DoubtKind, FIRST_INDEX_MAX, HEADINGS, INDEX_NAMES, REPLICAS_MAX, Reader,
    TERM_NAMES, set_once,
};

impl Reader {
    /// Reads a line of titles or indexes. Returns false if it is another kind of line.
    pub(super) fn heading(
        &mut self,
        number: usize,
        text: &str,
        line: &Line,
        below: &[(usize, String)],
    ) -> Result<bool, Text> {
        let Line {
            ref name,
            rest,
            has_colon,
            ..
        } = *line;
        let (key, is_first) = (keyword(name), self.drafts.is_empty());
        let is_rule_at = |place: usize| below.get(place).is_some_and(|(_, text)| is_rule(text));
        let next = below
            .iter()
            .find(|(_, text)| !is_rule(text))
            .map(|(_, text)| Line::split(text.trim_start()));
        let is_in_series = next.as_ref().is_some_and(|next| are_kin(name, &next.name));
        let mut numbers: Vec<usize> = words(rest).filter_map(|word| word.parse().ok()).collect();

        // A line of numbers alone is either a ruler above or below the logs, or a log whose name is missing.
        if !has_colon
            && words(name).next().is_some_and(is_number)
            && !has_letter(name)
            && (!text.starts_with('|') || is_first && is_rule_at(0) && !is_in_series)
        {
            numbers = words(text).filter_map(|word| word.parse().ok()).collect();
            if numbers.len() < 2 || !counts_up(&numbers) || !is_first && next.is_some() {
                return Err(sentence!(only_numbers));
            }
            if !is_first
                && (numbers[0] > 1
                    || self.drafts.iter().any(|draft| {
                        words(&draft.log).filter(|word| is_number(word)).count() > numbers.len()
                    }))
            {
                self.doubt(number, DoubtKind::Ruler, "");
            }
            return self.ruler(number, &numbers).map(|()| true);
        }

        // In a drawing of boxes, the first log is above a rule too.
        let is_log = is_in_series
            || words(&key).any(is_mark)
            || rest.contains('?')
            || has_tuples(rest)
            || rest.trim_start().starts_with(OPENING) && has_digit(rest) && is_rule_at(2)
            || numbers.is_empty() && words(rest).next().is_none_or(begins_entry) && is_rule_at(2);
        let is_titled = HEADINGS.contains(&&*key);
        let is_index = INDEX_NAMES.contains(&&*key);
        let is_heading = !has_colon && (is_first && is_rule_at(0) && !is_log || is_titled);
        if is_heading {
            if !is_first {
                return Err(sentence!(no_colon));
            }
            check_heading(rest)?;
            if numbers.is_empty() {
                self.has_titles = !has_digit(rest)
                    && rest
                        .split(DELIMITERS)
                        .filter(|title| !title.trim().is_empty())
                        .count()
                        > 1;
                return Ok(true);
            }
        }
        // No log begins with term 0, and a log has a colon, or entries of two numbers, if the others do.
        let mut logs = self.drafts.iter().map(|draft| &*draft.log).chain(
            below
                .iter()
                .take(REPLICAS_MAX)
                .map(|(_, text)| Line::split(text.trim_start()).rest),
        );
        let has_colons = self.has_colons.or(next.as_ref().map(|next| next.has_colon));
        let stands_out = stem(name).is_none()
            && !is_log
            && numbers.len() > 1
            && words(rest).all(is_number)
            && (is_first || next.is_none())
            && (numbers[0] == 0
                || !has_colon && has_colons == Some(true)
                || !has_tuples(rest) && logs.any(has_tuples));
        if !(is_index || (is_heading || stands_out) && counts_up(&numbers)) {
            return Ok(false);
        }
        if name.is_empty() && (has_colon || !is_first && (next.is_some() || numbers.len() < 2)) {
            return Err(sentence!(no_name));
        }
        if !has_colon && !is_first && next.is_some() && numbers.len() > 1 {
            return Err(sentence!(late_indexes));
        }
        // The first index would be wrong if the first column had no number.
        let first_cell = rest.trim_start_matches('\t').split(DELIMITERS).next();
        if numbers.first() != Some(&1) && !first_cell.is_some_and(has_digit) {
            return Err(sentence!(no_first_index));
        }
        let other = next
            .as_ref()
            .map(|next| &next.name)
            .or(self.drafts.last().map(|draft| &draft.name));
        let is_like_names = is_label(name) || other.is_none_or(|other| stem(other).is_none());
        if !is_index && !is_titled && is_like_names && (stands_out || is_rule_at(2)) {
            self.doubt(number, DoubtKind::Ruler, "");
        }
        self.ruler(number, &numbers).map(|()| true)
    }

    pub(super) fn ruler(&mut self, line: usize, numbers: &[usize]) -> Result<(), Text> {
        let first = match numbers {
            [0, _, ..] if counts_up(numbers) => {
                self.doubt(line, DoubtKind::FromZero, "");
                1
            }
            [first @ 1..=FIRST_INDEX_MAX, ..] if counts_up(numbers) => *first,
            _ => {
                return Err(sentence!(bad_indexes, most = FIRST_INDEX_MAX));
            }
        };
        self.has_columns |= numbers.len() > 1 && self.drafts.is_empty();
        set_once(&mut self.first_index, first, sentence!(first_index_twice))
    }
}

/// Refuses a column for each replica's term or commit index, whose numbers would pass for entries.
fn check_heading(titles: &str) -> Result<(), Text> {
    let titles = titles
        .split(DELIMITERS)
        .map(keyword)
        .filter(|title| !title.is_empty());
    let (state, logs): (Vec<_>, Vec<_>) = titles
        .partition(|title| TERM_NAMES.contains(&&**title) || COMMIT_NAMES.contains(&&**title));
    match state.first() {
        Some(title) if !logs.is_empty() => Err(sentence!(state_column, text = quoted(title))),
        _ => Ok(()),
    }
}
