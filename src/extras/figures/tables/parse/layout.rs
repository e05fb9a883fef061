//! Gives each replica a line of its own, if lines were joined or the logs run downwards.

use raftarium_sentence::sentence;

use super::line::{Line, is_log};
use super::markup::{is_comment, is_rule};
use super::names::{are_kin, is_label, stem};
use super::tokens::{
    OPENING, begins_entry, counts_up, has_any, has_letter, is_mark, is_number, keyword, outside,
    pieces, quoted_name, words,
};
use super::{HEADINGS, INDEX_NAMES, Lines, TableError, error};

/// A table with a column for each replica, rewritten with a line for each.
pub(super) struct Transposed {
    pub(super) lines: Result<Lines, TableError>,
    /// The number of the heading's line.
    pub(super) line: usize,
    /// False if the rows could also be replicas with the names 1, 2 and so on.
    pub(super) is_certain: bool,
}

/// Recognises a heading of names above rows that begin with their index.
pub(super) fn transposed(lines: &Lines) -> Option<Transposed> {
    let is_setting = |text: &str| words(text).count() == 2 && keyword(text).starts_with("term:");
    let mut body = lines
        .iter()
        .filter(|(_, text)| !is_rule(text) && !is_setting(text));
    let (line, heading) = body.next()?;
    let delimiter = "|\t;,"
        .chars()
        .find(|&sign| outside(heading).any(|(_, c)| c == sign));
    let mut titles = cells(heading, delimiter);
    let rows: Vec<_> = body.map(|(_, text)| cells(text, delimiter)).collect();
    let top = rows.first()?;
    if delimiter.is_none() && top.len() > titles.len() {
        titles.insert(0, (top[0].0, "index"));
    }
    let has_indexes = !are_kin(titles.first()?.1, titles.get(1)?.1);
    let (corner, names) = (keyword(titles[0].1), &titles[usize::from(has_indexes)..]);
    let index = |row: &Vec<(usize, &str)>| {
        words(row.first()?.1)
            .last()?
            .trim_end_matches(':')
            .parse()
            .ok()
    };
    let indexes: Vec<usize> = rows.iter().filter_map(index).collect();
    let family = keyword(stem(names[0].1).unwrap_or("?"));
    if !(2..=super::ENTRIES_MAX).contains(&names.len())
        || HEADINGS.contains(&&*corner)
        || !family.is_empty() && INDEX_NAMES.contains(&&*family)
        || names
            .iter()
            .any(|(_, name)| !has_letter(name) || begins_entry(name) || keyword(name) == "term")
        || has_indexes && (indexes.len() < rows.len() || !counts_up(&indexes))
        || !(begins_entry(top.first()?.1)
            || INDEX_NAMES.contains(&&*keyword(stem(top[0].1).filter(|stem| !stem.is_empty())?)))
        || rows.iter().flatten().any(|(_, cell)| {
            pieces(cell)
                .iter()
                .filter(|(_, word)| is_number(word.trim_end_matches(',')))
                .count()
                > 1
        })
    {
        return None;
    }
    // Cells between spaces are placed by their position, unless the row is full.
    let mut logs: Lines = titles
        .iter()
        .map(|(_, title)| (*line, format!("|{title}|")))
        .collect();
    let mut is_aligned = true;
    for row in &rows {
        let mut cells = row.iter().peekable();
        for ((_, log), (start, title)) in logs.iter_mut().zip(&titles) {
            let cell = cells.next_if(|(at, cell)| {
                delimiter.is_some()
                    || row.len() == titles.len()
                    || *at < start + title.len() && *start < at + cell.len()
            });
            log.extend([cell.map_or("", |(_, cell)| *cell), "|"]);
        }
        is_aligned &= cells.next().is_none();
    }
    if has_indexes {
        logs[0].1 = format!("index: {} {}", indexes[0], indexes[0].saturating_add(1));
    }
    logs.extend(lines.iter().filter(|(_, text)| is_setting(text)).cloned());
    let has_usual_titles = !corner.is_empty() && INDEX_NAMES.contains(&&*corner)
        || HEADINGS.iter().any(|title| title.starts_with(&*family));
    Some(Transposed {
        lines: is_aligned
            .then_some(logs)
            .ok_or_else(|| error(*line, sentence!(not_aligned))),
        line: *line,
        is_certain: has_usual_titles && !is_replica(heading),
    })
}

/// True for a name with a colon and a log, such as `a: empty, leader`, whose words would pass for a heading of names.
fn is_replica(text: &str) -> bool {
    let line = Line::split(text.trim_start());
    // In `index: leader follower`, the roles are names.
    let is_index = !line.is_quoted && INDEX_NAMES.contains(&&*keyword(&line.name));
    line.has_colon && !is_index && is_log(line.rest)
}

/// Returns the cells of a line. Those between spaces have their positions.
fn cells(line: &str, delimiter: Option<char>) -> Vec<(usize, &str)> {
    let Some(delimiter) = delimiter else {
        return pieces(line);
    };
    let line = line.trim_start().strip_prefix('|').unwrap_or(line);
    let cells = line.trim_end().trim_end_matches(delimiter).split(delimiter);
    cells
        .map(|cell| (0, cell.trim().trim_matches(['*', '`'])))
        .collect()
}

/// Adds the colons to lines such as `Server 1  4 4`, if all begin with the same word and a number.
pub(super) fn with_numbered_names(lines: &Lines) -> Option<Lines> {
    let title = words(&lines.get(1)?.1)
        .next()
        .filter(|title| title.chars().all(char::is_alphabetic) && !is_label(title))?;
    let with_colon = |(line, text): &(usize, String)| match pieces(text)[..] {
        [(_, word), (at, number), ..] if word == title && is_number(number) => Some((
            *line,
            format!("{word} {number}:{}", &text[at + number.len()..]),
        )),
        _ => None,
    };
    lines.iter().map(with_colon).collect()
}

/// Breaks the text before each name, and nowhere else. Returns `None` unless a line has two names, or several names
/// are above their logs.
pub(super) fn rebroken(lines: &Lines) -> Option<Lines> {
    let ends_name = |word: &str| {
        outside(word).any(|(_, c)| c == ':') && (word.ends_with(':') || !begins_entry(word))
    };
    let has_colons = lines
        .iter()
        .any(|(_, text)| pieces(text).iter().any(|(_, word)| ends_name(word)));
    let mut rows = Lines::new();
    let (mut is_in_name, mut is_joined, mut names_above) = (false, false, 0);
    for (line, text) in lines.iter().filter(|(_, text)| !is_rule(text)) {
        let all = pieces(text);
        for (place, &(_, word)) in all
            .iter()
            .take_while(|(_, word)| !is_comment(word))
            .enumerate()
        {
            let row = rows.last().map_or("", |(_, row)| row);
            let begins_name = if has_colons {
                // A role after a comma ends a log, but `Follower 2:` begins one.
                let is_title =
                    !row.ends_with(',') && (word == "Leader" || keyword(word) == "follower");
                let is_before_remark = is_label(word)
                    && !begins_entry(word)
                    && all
                        .get(place + 1)
                        .is_some_and(|(_, next)| next.ends_with("):") && words(next).any(is_mark));
                !is_in_name && (ends_name(word) || is_before_remark || is_title || !is_of_log(word))
            } else {
                is_label(word) && !begins_entry(word) && !text.contains('|')
            };
            if begins_name || row.is_empty() {
                is_joined |= place > 0
                    && (!has_colons || all[place..].iter().any(|(_, word)| ends_name(word)));
                is_in_name = begins_name;
                rows.push((*line, word.into()));
            } else {
                names_above += usize::from(place == 0 && row.ends_with(':'));
                rows.last_mut()?.1.extend([" ", word]);
            }
            is_in_name &= !ends_name(word);
        }
    }
    (is_joined || names_above > 1).then_some(rows)
}

/// True for a line such as `(a) 1 1 (b) 1`, whose second name would pass for a command.
pub(super) fn has_bracketed_names(line: &str) -> bool {
    let all = pieces(line);
    let mut names = all
        .iter()
        .filter(|(_, word)| word.starts_with(OPENING) && is_label(word) && !begins_entry(word));
    let (Some(&(at, first)), Some((_, second))) = (names.next(), names.next()) else {
        return false;
    };
    // In `S1 1 (a) 1 (b)`, each entry has a command.
    let before = words(&line[..at]).filter(|word| is_number(word)).count();
    let numbers = words(line).filter(|word| is_number(word)).count();
    !line[at..].contains(':')
        && are_kin(first, second)
        && (before == 0 && !line.contains(':')
            || !has_any(line, ":|") && numbers > 2 * (names.count() + 2))
}

/// True if the line has a comment that ends like a row, as it does when the next line was joined to it.
pub(super) fn comment_hides_row(line: &str) -> bool {
    let all = pieces(quoted_name(line).map_or(line, |(_, rest)| rest));
    let Some(start) = all.iter().position(|(_, word)| is_comment(word)) else {
        return false;
    };
    // A name directly after the `#` belongs to a row that the author has switched off.
    let comment = all
        .get(start + 1 + usize::from(all[start].1.len() <= 2)..)
        .unwrap_or_default();
    let is_name = |word: &str| word.ends_with(':') || is_label(word) && !begins_entry(word);
    let mut last_words = comment
        .iter()
        .rev()
        .take_while(|(_, word)| is_name(word) || is_of_log(word));
    comment.windows(2).any(|pair| {
        is_name(pair[0].1) && (begins_entry(pair[1].1) || pair[1].1 == "?" || pair[1].1 == "empty")
    }) && last_words.any(|(_, word)| is_name(word))
}

/// True if the word can follow a replica's name.
fn is_of_log(word: &str) -> bool {
    let key = keyword(words(word).next().unwrap_or_default());
    !word.starts_with(|c: char| c.is_alphabetic() || c == '"')
        || begins_entry(word)
        || has_any(word, "=←<")
        || is_mark(&key)
        || [
            "empty", "unknown", "gap", "follower", "of", "in", "for", "term",
        ]
        .contains(&&*key)
}
