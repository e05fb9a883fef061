//! Reads a *mark*: a line with which the author draws a ring around some replicas or entries.
//!
//! | line | rings |
//! |---|---|
//! | `mark A B` | the replicas A and B |
//! | `mark entry 2` | entry 2, in each log that has one |
//! | `mark entries 2-4 at A B > 2 of 3` | three entries in two logs, and writes “2 of 3” beside them |

use raftarium_sentence::{Text, sentence};
use raftarium_text::printable::printed;

use super::names::{find_name, means_all, replica};
use super::{Selection, words_of};
use crate::story::tokens::Token;
use crate::story::wording::WordedLine;

/// A mark's words must fit beside its ring.
const CHARACTERS_MAX: usize = 80;

/// A mark as the author has written it. The director checks that its target exists.
pub(in crate::story) struct WrittenMark {
    pub(in crate::story) target: MarkTarget,
    pub(in crate::story) words: String,
}

/// The things that a mark rings.
pub(in crate::story) enum MarkTarget {
    Replicas(Selection),
    /// The entries from one index to another. Without `at`, they are ringed wherever they are.
    Entries {
        first: usize,
        last: usize,
        at: Option<Selection>,
    },
}

/// True if the line's first word is `mark`.
pub(in crate::story) fn begins_like_mark(line: &str) -> bool {
    let first_word = line.split_whitespace().next().unwrap_or_default();
    first_word.eq_ignore_ascii_case("mark")
}

/// Reads a line that begins with `mark`. `names` are those of the story's replicas.
pub(super) fn read(line: &str, names: &[String]) -> Result<WrittenMark, Text> {
    let line = WordedLine::of(line);
    let target = match &words_of(line.statement, names)?[..] {
        [_mark, noun, rest @ ..] if introduces_entries(noun, rest, names) => entries(rest, names)?,
        [_mark, rest @ ..] => MarkTarget::Replicas(replicas(rest, names)?),
        [] => return Err(sentence!(syntax_mark)),
    };
    let words = printed(line.wording.unwrap_or_default());
    if words.chars().count() > CHARACTERS_MAX {
        return Err(sentence!(syntax_mark_words, most = CHARACTERS_MAX));
    }
    Ok(WrittenMark { target, words })
}

/// True for the word `entry`. If a replica has that name, a number must follow.
fn introduces_entries(noun: &Token, rest: &[Token], names: &[String]) -> bool {
    let is_name = find_name(noun, names).is_some();
    let has_number = rest
        .first()
        .is_some_and(|word| word.text.starts_with(char::is_numeric));
    noun.is_any_of(&["entry", "entries"]) && (has_number || !is_name)
}

/// Reads words such as `2-4 at A B`.
fn entries(words: &[Token], names: &[String]) -> Result<MarkTarget, Text> {
    let mut parts = words.splitn(2, |word| word.is_any_of(&["at", "on", "in", "of"]));
    let indexes = parts.next().unwrap_or_default();
    let (first, last) = first_and_last(indexes).ok_or_else(|| sentence!(syntax_mark))?;
    if first == 0 || last < first {
        return Err(sentence!(syntax_mark_indexes));
    }
    let at = match parts.next() {
        Some(holders) => Some(replicas(holders, names)?),
        None => None,
    };
    Ok(MarkTarget::Entries { first, last, at })
}

/// Reads `2`, `2-4`, `2 to 4` or `2 3 4`.
fn first_and_last(words: &[Token]) -> Option<(usize, usize)> {
    let words: Vec<&str> = words.iter().map(|word| word.text.as_str()).collect();
    let text = words.join(" ").to_ascii_lowercase();
    for sign in ["-", "–", "..", "to"] {
        if let Some((first, last)) = text.split_once(sign) {
            return Some((first.trim().parse().ok()?, last.trim().parse().ok()?));
        }
    }
    // One ring has no gaps, so each further index must follow the previous one.
    let first: usize = words.first()?.parse().ok()?;
    let mut last = first;
    for word in &words[1..] {
        last = last.checked_add(1)?;
        if word.parse() != Ok(last) {
            return None;
        }
    }
    Some((first, last))
}

/// Reads `all`, or a list of names.
fn replicas(words: &[Token], names: &[String]) -> Result<Selection, Text> {
    match words {
        [] => return Err(sentence!(syntax_mark)),
        [word] if means_all(word, names) => return Ok(Selection::All),
        _ => {}
    }
    let mut ids = Vec::new();
    for word in words {
        // The word may be no wrong name, but a remark that lacks its `>`. So the error shows examples too.
        ids.push(replica(word, names).map_err(|mistake| mistake.then(sentence!(syntax_mark)))?);
    }
    Ok(Selection::These(ids))
}
