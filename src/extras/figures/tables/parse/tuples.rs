//! Rewrites entries such as `T2`, `(2,x)`, `3.2` and `{index: 3, term: 2}` as plain terms.
//!
//! One entry does not show which of its numbers is the index, so the whole table decides: indexes count up in every
//! log. The choice never depends on whether the logs can occur.

use raftarium_sentence::sentence;

use super::doubts::DoubtKind;
use super::tokens::{
    CLOSING, OPENING, has_digit, is_mark, is_number, is_separator, keyword, outside, quoted,
    take_bracketed, take_while, words,
};
use super::{Reader, TableError, error};

/// The ways to divide a log into entries.
#[derive(Clone, Copy, PartialEq)]
enum Division {
    Brackets(char),
    Words,
    At(char),
}

#[derive(Clone, Copy, PartialEq)]
enum Label {
    None,
    Term,
    Index,
}

#[derive(Default)]
struct Tuple {
    /// The position of the text in its log.
    start: usize,
    text: String,
    numbers: Vec<usize>,
    labels: Vec<Label>,
    command: String,
}

impl Reader {
    /// Rewrites the logs if all entries are tuples of one shape. `is_plain` says that they can also be read unchanged.
    pub(super) fn rewrite_tuples(&mut self, is_plain: bool) -> Result<(), TableError> {
        use Division::{At, Brackets, Words};
        for division in [
            Brackets('('),
            Brackets('{'),
            Brackets('['),
            Words,
            At('|'),
            At(' '),
            At(','),
        ] {
            let logs: Option<Vec<_>> = self
                .drafts
                .iter()
                .map(|draft| tuples(&draft.log, division))
                .collect();
            let logs = logs.unwrap_or_default();
            let Some(row) = (0..logs.len()).rev().max_by_key(|&row| logs[row].len()) else {
                continue;
            };
            let Some(sample) = logs[row].last() else {
                continue;
            };
            // Without brackets of its own, a stray word must not pass for a command.
            let is_loose = matches!(division, At(_));
            let is_alike = |tuple: &Tuple| {
                tuple.labels == sample.labels
                    && (!is_loose || tuple.command.is_empty() == sample.command.is_empty())
            };
            // `[4:7]` is read like `4:7`.
            let is_word = division != Words
                && is_plain
                && !sample.text.contains(' ')
                && sample.text.contains([':', '/']);
            if is_word
                || !logs.iter().flatten().all(is_alike)
                || logs[row].len() == 1 && (is_loose || division == Brackets('['))
            {
                continue;
            }
            let place = match sample.labels[..] {
                [Label::Term] if !is_plain => 0,
                [Label::None]
                    if !is_plain
                        && logs.iter().flatten().any(|tuple| !tuple.command.is_empty()) =>
                {
                    0
                }
                [one, other] if one != other || one == Label::None => {
                    match self.place_of_term(&logs, row, is_plain, division)? {
                        Some(place) => place,
                        None => break,
                    }
                }
                _ => continue,
            };
            for (draft, log) in self.drafts.iter_mut().zip(&logs) {
                for Tuple {
                    start,
                    text,
                    numbers,
                    command,
                    ..
                } in log.iter().rev()
                {
                    let (before, term, after) = (
                        &draft.log[..*start],
                        numbers[place],
                        &draft.log[start + text.len()..],
                    );
                    draft.log = if command.is_empty() {
                        format!("{before}[{term}]{after}")
                    } else {
                        format!("{before}[{term}({command})]{after}")
                    };
                }
            }
            break;
        }
        Ok(())
    }

    /// Decides which number of each pair is the term, or that the logs stay as they are. `row` has the longest log.
    fn place_of_term(
        &mut self,
        logs: &[Vec<Tuple>],
        row: usize,
        is_plain: bool,
        division: Division,
    ) -> Result<Option<usize>, TableError> {
        let (longest, line) = (&logs[row], self.drafts[row].line);
        let (first, last) = (&longest[0], &longest[longest.len() - 1]);
        let steps = || logs.iter().flat_map(|log| log.windows(2));
        let counts = |place: usize| {
            first.labels[place] != Label::Term
                && first.labels[1 - place] != Label::Index
                && logs.iter().all(|log| {
                    (first.numbers[place]..)
                        .zip(log)
                        .all(|(index, tuple)| tuple.numbers[place] == index)
                })
        };
        let usual_start = self.first_index.unwrap_or(1);
        let index = usize::from(counts(1) && (!counts(0) || first.numbers[0] != usual_start));
        let (start, term) = (first.numbers[index], 1 - index);
        let repeats = steps().any(|step| step[0].numbers[term] == step[1].numbers[term]);
        let is_labelled = first.labels != [Label::None; 2];
        let is_evident = counts(index) && repeats && start == usual_start;
        let is_either = counts(term) && first.numbers[term] == start;

        // `4:7` and `4(7)` are also a term with a command, and the second is how a table is written out.
        if is_plain && division == Division::Words {
            let is_canonical = last.text.ends_with(')') && !self.drafts[row].log.starts_with('[');
            let has_usual_terms = is_labelled || longest.len() > 2 && first.numbers[1] == 1;
            if is_canonical || index == 1 || !is_evident || !has_usual_terms {
                let rises = steps().all(|step| step[0].numbers[0] < step[1].numbers[0]);
                let may_be_pairs = if is_canonical {
                    counts(0) && longest.len() > 1
                } else {
                    rises || counts(1)
                };
                if may_be_pairs
                    && !(counts(1) && first.numbers[1] == usual_start && (is_either || !counts(0)))
                {
                    self.doubt(line, DoubtKind::TermAndCommand, &last.text);
                }
                return Ok(None);
            }
        } else if is_plain && !is_evident {
            self.doubt(line, DoubtKind::NoPair, &last.text);
            return Ok(None);
        }
        if !counts(index) {
            let reason = sentence!(no_index_in_pairs, text = quoted(&last.text));
            return Err(error(line, reason));
        }
        if !is_labelled && (is_plain || !(is_evident || is_either)) {
            self.doubt(
                line,
                [DoubtKind::IndexFirst, DoubtKind::TermFirst][index],
                &last.text,
            );
        }
        self.ruler(line, &[start, start + 1])
            .map_err(|reason| error(line, reason))?;
        Ok(Some(term))
    }
}

/// True if a log has several entries, and each has a label or two numbers. `4(7)` and `4:7` may hold commands.
pub(super) fn has_tuples(log: &str) -> bool {
    let is_tuple = |tuple: &Tuple| {
        tuple.labels == [Label::Term]
            || tuple.labels.len() == 2
                && tuple.text.find('(').is_none_or(|at| at == 0)
                && !tuple.text.contains([':', '/'])
    };
    [
        Division::Brackets('('),
        Division::Brackets('{'),
        Division::Words,
    ]
    .into_iter()
    .filter_map(|division| tuples(log, division))
    .any(|log| log.len() > 1 && log.iter().all(is_tuple))
}

/// Returns the entries of a log, unless it has a number that is not in a tuple.
fn tuples(log: &str, division: Division) -> Option<Vec<Tuple>> {
    let (mut rest, mut tuples) = (log, Vec::new());
    while let Some(sign) = rest.chars().next() {
        let start = log.len() - rest.len();
        let inside = if division == Division::Brackets(sign)
            && !rest[1..].trim_start().starts_with(OPENING)
        {
            take_bracketed(&mut rest).ok()?
        } else if is_separator(sign) {
            rest = &rest[sign.len_utf8()..];
            continue;
        } else {
            let end = outside(rest).find(|&(at, c)| match division {
                Division::At(delimiter) => c == delimiter || CLOSING.contains(&c),
                _ => is_separator(c) && c != '(' && !rest[at..].starts_with(" ("),
            });
            let word;
            (word, rest) = rest.split_at(end.map_or(rest.len(), |(at, _)| at));
            if matches!(division, Division::Brackets(_)) && has_digit(word) {
                return None;
            }
            word
        };
        // The marks after a log may hold a number: `leader of term 8`.
        if !tuples.is_empty() && words(inside).next().is_some_and(is_mark)
            || tuples.len() > super::ENTRIES_MAX
        {
            break;
        }
        // A colon at the end belongs to a name, on a joined line.
        if inside.ends_with(':') || inside.contains('(') != inside.contains(')') {
            return None;
        }
        if has_digit(inside) {
            let text = log[start..log.len() - rest.len()].trim_end().into();
            tuples.push(Tuple {
                start,
                text,
                ..tuple(inside)?
            });
        }
    }
    Some(tuples)
}

fn tuple(mut rest: &str) -> Option<Tuple> {
    let mut tuple = Tuple::default();
    while !rest.is_empty() {
        if let Some((label, number)) = take_number(&mut rest) {
            // A bare number after a word may be an argument: `(put, x, 5)`.
            if label == Label::None && !tuple.command.is_empty() {
                return None;
            }
            tuple.labels.push(label);
            tuple.numbers.push(number);
        } else {
            let ends = if tuple.numbers.is_empty() {
                ",;|)@(:/"
            } else {
                ",;|)"
            };
            let end = outside(rest).find(|(_, c)| ends.contains(*c));
            let command;
            (command, rest) = rest.split_at(end.map_or(rest.len(), |(at, _)| at));
            if !tuple.command.is_empty() || command.is_empty() || words(command).any(is_mark) {
                return None;
            }
            tuple.command = command.replace('"', "").trim().into();
        }
        if take_while(&mut rest, is_joint).contains("..") {
            return None;
        }
    }
    Some(tuple)
}

/// Takes a number with its label, such as `3`, `T3` or `"index": 3`.
fn take_number(rest: &mut &str) -> Option<(Label, usize)> {
    let mut after = *rest;
    take_while(&mut after, |c| "\"'".contains(c));
    let label = match &*keyword(take_while(&mut after, char::is_alphabetic)) {
        "" if rest.starts_with(char::is_numeric) => Label::None,
        "t" | "term" => Label::Term,
        "i" | "idx" | "index" => Label::Index,
        _ => return None,
    };
    take_while(&mut after, |c| "\"' =:".contains(c));
    let digits = take_while(&mut after, char::is_numeric);
    if !is_number(digits) || !after.chars().next().is_none_or(is_joint) {
        return None;
    }
    let number = digits
        .parse()
        .ok()
        .filter(|&number| number <= 2 * super::FIRST_INDEX_MAX)?;
    *rest = after;
    Some((label, number))
}

fn is_joint(c: char) -> bool {
    c.is_whitespace() || ",;:/.@|-_()".contains(c)
}
