//! Reads the role and the term that are written beside a name or a log, and compares the shapes of names.

use super::markup::is_comment;
use super::tokens::{
    CLOSING, OPENING, begins_entry, has_any, has_digit, has_letter, is_mark, is_number, keyword,
    outside, pieces, take_while, term, words,
};

/// The state of a replica, as a remark such as `(leader, term 3)` gives it.
#[derive(Clone, Copy, Default)]
pub(super) struct Note {
    pub(super) leader: bool,
    pub(super) crashed: bool,
    pub(super) term: Option<u32>,
}

impl Note {
    /// Adds a remark, and returns true, if all its words are known. An unknown word may reverse it: `former leader`.
    pub(super) fn add(&mut self, remark: &str) -> bool {
        let (mut note, mut awaits_term, mut is_state) = (*self, false, false);
        let remark = keyword(remark);
        let mut rest = &*remark;
        while !rest.is_empty() {
            take_while(&mut rest, |c| !c.is_alphanumeric() && c != '?');
            match take_while(&mut rest, char::is_alphabetic) {
                "" if rest.is_empty() => break,
                "" => match term(take_while(&mut rest, char::is_numeric)) {
                    Ok(term) if std::mem::take(&mut awaits_term) => note.term = Some(term),
                    _ => return false,
                },
                "t" | "term" | "currentterm" => awaits_term = true,
                "of" | "in" | "for" | "at" | "the" | "new" | "current" => continue,
                "leader" => note.leader = true,
                "follower" | "candidate" => {}
                word if is_mark(word) => note.crashed = true,
                _ => return false,
            }
            is_state = true;
        }
        if is_state && !awaits_term {
            *self = note;
        }
        is_state && !awaits_term
    }

    /// Takes the remarks out of a name such as `a (leader, term 2)` or `Leader S1`, and returns the rest.
    pub(super) fn take_from_name<'a>(&mut self, mut name: &'a str) -> &'a str {
        for (at, sign) in outside(name).skip(1).take(super::CHARACTERS_MAX) {
            let own = name[..at].trim_end();
            let is_apart = "([,".contains(sign)
                || " /@".contains(sign) && (stem(own).is_some() || keyword(own) == "leader");
            if is_apart && self.add(&name[at..]) {
                name = own;
                break;
            }
        }
        // A row that is only called `leader` may be a former one.
        let key = keyword(name);
        if let Some(after) = key.strip_prefix("leader") {
            self.leader |= after.is_empty() && self.term.is_some()
                || after.starts_with([' ', '(']) && is_label(after.trim());
        }
        name
    }
}

/// Splits the text after a name into a remark before the log, the log, and a remark after it.
pub(super) fn split_remarks(text: &str) -> [&str; 3] {
    let comment = pieces(text).into_iter().find(|(_, word)| is_comment(word));
    let text = comment.map_or(text, |(at, _)| &text[..at]);
    let label = text[..text.find('[').unwrap_or(0)].trim_end_matches([' ', '=', ':']);
    let (before, log) = match label.strip_suffix("log").or(label.strip_suffix("Log")) {
        Some(before) if !begins_entry(before) && !before.contains('(') => (
            before,
            text[label.len()..].trim_start_matches([' ', '=', ':']),
        ),
        _ => ("", text),
    };
    let all = pieces(log);
    let remark = all.windows(2).take(4 * super::ENTRIES_MAX).find(|pair| {
        let (previous, (at, word)) = (pair[0].1, pair[1]);
        let (rest, is_closed) = (&log[at..], previous.trim_end_matches(',').ends_with(']'));
        if word.starts_with('(') {
            let is_state = !log[..at].contains('(') && Note::default().add(word)
                || words(word).any(is_mark) && !(is_number(previous) && log[..at].contains('('));
            return rest.trim_end() == word && !begins_entry(word) && (is_closed || is_state);
        }
        // A colon or a bracket may belong to the next row, on a joined line.
        let is_arrow = word.starts_with('←') || word.starts_with("<-");
        !has_any(rest, ":[|")
            && (is_arrow && (is_closed || has_digit(previous))
                || is_closed && word.starts_with(char::is_alphabetic) && word.contains('='))
    });
    let (log, after) = log.split_at(remark.map_or(log.len(), |pair| pair[1].0));
    [before, log, after]
}

/// True if a name seems to hold more than a name: a role, a remark in any language, a star, or entries.
pub(super) fn has_remark(name: &str) -> bool {
    let all = pieces(name);
    let bracket = outside(name)
        .skip(1)
        .find(|(_, c)| OPENING.contains(c) || *c == ',');
    let is_follower = keyword(name).starts_with("follower");
    keyword(name)
        .split(|c: char| !c.is_ascii_alphabetic())
        .any(|word| is_mark(word) || word == "term")
        || bracket.is_some_and(|(at, _)| !(is_follower && is_label(&name[at..])))
        || name.ends_with('*') != name.starts_with('*')
        || all.iter().filter(|(_, word)| is_number(word)).count() > 1
        || all.windows(2).any(|pair| {
            has_digit(pair[0].1)
                && !pair[0].1.ends_with('.')
                && pair[1].1.contains(char::is_alphanumeric)
                && keyword(pair[1].1) != "log"
        })
}

/// True for a short name such as `a`, `(b)` or `S1`.
pub(super) fn is_label(word: &str) -> bool {
    has_letter(word) && stem(word).is_some_and(|stem| stem.chars().all(char::is_alphabetic))
}

/// Returns a name without the number or letter that counts it, if it has one: `Server ` for `Server 1`.
pub(super) fn stem(name: &str) -> Option<&str> {
    let name = bare(name);
    let stem = name.trim_end_matches(char::is_numeric);
    if stem.len() < name.len() {
        return Some(stem);
    }
    let stem = name.strip_suffix(|c: char| c.is_ascii_alphabetic())?;
    let is_capital = stem.ends_with(char::is_lowercase) && name.ends_with(char::is_uppercase);
    (is_capital || !stem.ends_with(|c: char| c.is_uppercase() || c.is_lowercase())).then_some(stem)
}

/// True if two names belong to one series, as `S1` and `S4` or `a` and `b` do.
pub(super) fn are_kin(one: &str, other: &str) -> bool {
    match (bare(one).as_bytes(), bare(other).as_bytes()) {
        ([one], [other]) => one.abs_diff(*other) <= 1,
        _ => stem(one).is_some() && stem(one) == stem(other),
    }
}

/// Returns a name without the brackets around it or the remark after it.
fn bare(name: &str) -> &str {
    let mut name = name.trim_matches(OPENING);
    take_while(&mut name, |c| {
        !OPENING.contains(&c) && !CLOSING.contains(&c) && c != ','
    })
    .trim()
}
