//! Reads one line: a name, then entries and marks.

use raftarium_sentence::{Text, sentence};

use super::names::stem;
use super::tokens::{
    DELIMITERS, OPENING, begins_entry, has_any, is_mark, is_printable, is_separator, not_a_term,
    outside, quoted, quoted_name, take_bracketed, take_word, term, words,
};
use super::{CHARACTERS_MAX, Entry, Reader, Row, set_once};

/// A line, split after its name.
pub(super) struct Line<'a> {
    pub(super) name: String,
    pub(super) rest: &'a str,
    pub(super) has_colon: bool,
    pub(super) is_quoted: bool,
}

impl<'a> Line<'a> {
    pub(super) fn split(line: &'a str) -> Self {
        if let Some((name, rest)) = quoted_name(line) {
            return Self::new(&name, rest, true);
        }
        if let Some(cells) = line.strip_prefix('|') {
            let (name, rest) = cells.split_at(cells.find('|').unwrap_or(cells.len()));
            let name = name.trim().trim_matches(['*', '`']).trim_end_matches(':');
            return Self::new(name, rest, false);
        }
        // A name such as `host:80` may contain a colon, and so may a command.
        let find = |is_end: &dyn Fn(char, &str) -> bool| {
            outside(line)
                .find(|&(at, c)| is_end(c, &line[at + c.len_utf8()..]))
                .map(|(at, _)| at)
        };
        // Without a colon, the name ends with its cell or before the first entry.
        let cell = find(&|c, _| "|\t".contains(c));
        let entry = find(&|c, after| {
            ",;=".contains(c)
                || c == ' ' && (begins_entry(after) || after.starts_with(['[', '{', '?', '=', '_']))
        });
        let bare_end = cell.or(entry);
        let is_in_entry = |colon: usize| {
            bare_end.is_some_and(|end| {
                end < colon
                    && stem(&line[..end]).is_some()
                    && words(&line[end..colon]).all(begins_entry)
            })
        };
        let end =
            find(&|c, after| c == ':' && after.chars().next().is_none_or(char::is_whitespace))
                .or(find(&|c, _| c == ':').filter(|&colon| !is_in_entry(colon)))
                .or(bare_end)
                .or(line.find(':'));
        let (name, rest) = line.split_at(end.unwrap_or(line.len()));
        Self::new(name, rest, false)
    }

    fn new(name: &str, rest: &'a str, is_quoted: bool) -> Self {
        let after_colon = rest.trim_start().strip_prefix([':', '=']);
        let rest = after_colon.unwrap_or(rest).trim_start_matches(' ');
        Self {
            name: name.trim().into(),
            rest: rest.strip_prefix(DELIMITERS).unwrap_or(rest),
            has_colon: after_colon.is_some(),
            is_quoted,
        }
    }
}

impl Reader {
    /// Reads the text after a name into the row's log and marks.
    pub(super) fn cells(&mut self, mut rest: &str, row: &mut Row) -> Result<(), Text> {
        let mut log = Vec::new();
        let (mut is_unknown, mut is_marked, mut is_cell_empty) = (false, false, true);
        while let Some(next) = rest.chars().next() {
            if !log.is_empty() && begins_pair(rest) {
                return Err(sentence!(pair));
            }
            if is_separator(next) {
                // An empty cell is a gap. Gaps at the end only pad the row, and are removed below.
                if DELIMITERS.contains(&next) && (next != '\t' || self.has_columns && !is_marked) {
                    log.extend(is_cell_empty.then_some(None));
                    is_cell_empty = true;
                }
                rest = &rest[next.len_utf8()..];
                continue;
            }
            is_cell_empty = false;
            if next.is_ascii_digit() {
                // `leader 8` could mean a term as well as an entry.
                if is_marked && !log.is_empty() {
                    return Err(sentence!(number_after_mark));
                }
                log.push(Some(entry(&mut rest)?));
                continue;
            }
            let word = take_word(&mut rest);
            is_marked |= is_mark(word);
            match &*word.to_lowercase() {
                "leader" => row.leader = true,
                _ if is_mark(word) => row.crashed = true,
                "?" | "unknown" => is_unknown = true,
                "_" | "\\_" | "-" | "–" | "—" | "--" | "·" | "." | "gap" => log.push(None),
                "empty" | "∅" | "follower" | "candidate" => {}
                "of" | "in" | "for" if row.leader => {}
                "term" if row.leader => {
                    rest = rest.trim_start();
                    set_once(
                        &mut self.term,
                        term(take_word(&mut rest))?,
                        sentence!(term_twice),
                    )?;
                }
                "#" | "//" => break,
                "..." | "…" => return Err(sentence!(dots)),
                _ => {
                    return Err(sentence!(unknown_word, text = quoted(word)));
                }
            }
        }
        while log.last() == Some(&None) {
            log.pop();
        }
        if is_unknown && !log.is_empty() {
            return Err(sentence!(partly_unknown));
        }
        row.log = (!is_unknown).then_some(log);
        Ok(())
    }
}

/// True if a text holds nothing but entries and marks.
pub(super) fn is_log(text: &str) -> bool {
    let mut row = Row {
        name: String::new(),
        log: None,
        crashed: false,
        leader: false,
    };
    Reader::default().cells(text, &mut row).is_ok()
}

/// Splits a log in square brackets from any text after them that is neither entries nor marks.
pub(super) fn split_tail(log: &str) -> (&str, &str) {
    let (entries, tail) = log.split_at(log.rfind(']').map_or(log.len(), |at| at + 1));
    // A colon or a bar may belong to the next row, and dots stand for entries.
    let is_remark = log.starts_with('[')
        && tail.starts_with([' ', '\t', ','])
        && !has_any(tail, ":|[…")
        && !tail.contains("..")
        && !words(tail).next().is_some_and(begins_entry)
        && !is_log(tail);
    if is_remark {
        (entries, tail)
    } else {
        (log, "")
    }
}

/// True if the text begins like the pair of index and term `(3, 2)`.
fn begins_pair(text: &str) -> bool {
    text.strip_prefix('(')
        .is_some_and(|inside| inside.trim_start_matches(char::is_numeric).starts_with(','))
}

/// Takes a term and its command from the beginning of `rest`.
fn entry(rest: &mut &str) -> Result<Entry, Text> {
    let start = *rest;
    let (digits, after) = start.split_at(
        start
            .find(|c: char| !c.is_ascii_digit())
            .unwrap_or(start.len()),
    );
    let spaced = after.trim_start_matches(' ');
    let next_word = words(spaced).next().unwrap_or_default();
    let is_text = next_word.starts_with(char::is_alphabetic) && !is_mark(next_word);
    *rest = after;
    let command = if after.starts_with('(') && !is_mark(next_word)
        || spaced.starts_with(OPENING) && is_text
    {
        *rest = spaced;
        Some(take_bracketed(rest)?)
    } else if let Some(command) = after.strip_prefix([':', '/']) {
        *rest = command;
        Some(take_word(rest))
    } else if after.starts_with(|c| !is_separator(c)) {
        return Err(not_a_term(words(start).next().unwrap_or_default()));
    } else if is_text && spaced.starts_with(next_word) && has_any(next_word, "=←<") {
        *rest = spaced;
        Some(take_word(rest))
    } else {
        None
    };
    if !command.is_none_or(is_printable) {
        return Err(sentence!(bad_command, most = CHARACTERS_MAX));
    }
    Ok(Entry {
        term: term(digits)?,
        command: command.map(String::from),
    })
}
