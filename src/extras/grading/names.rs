//! Compares names, and finds the parts of a text that may be one.

use std::collections::BTreeSet;
use std::ops::Range;

use super::lines;

/// The maximum number of words in a name.
const NAME_WORDS_MAX: usize = 8;
/// The number of words of a path or a line in which a name is looked for.
const TEXT_WORDS_MAX: usize = 64;

/// Returns a text in Unicode's normal form KC, or in KD if `is_composed` is false.
#[cfg(not(target_family = "wasm"))]
fn normalized(text: &str, is_composed: bool) -> String {
    use unicode_normalization::UnicodeNormalization as _;
    if is_composed {
        text.nfkc().collect()
    } else {
        text.nfkd().collect()
    }
}

/// Returns a text in Unicode's normal form KC, or in KD if `is_composed` is false. JavaScript has the tables already.
#[cfg(target_family = "wasm")]
fn normalized(text: &str, is_composed: bool) -> String {
    let form = if is_composed { "NFKC" } else { "NFKD" };
    js_sys::JsString::from(text).normalize(form).into()
}

/// Returns a text in Unicode's normal form KC. The Turkish “İ” becomes “i”, because Unicode's lower case of it has a
/// separate dot, which would split its word.
fn composed(text: &str) -> String {
    normalized(text, true).replace('İ', "i")
}

/// True if a cell has the form of a full name. A Chinese or Korean name has no space.
pub(super) fn is_name(cell: &str) -> bool {
    let is_one_word = cell.chars().count() > 1 && cell.chars().all(is_uncased);
    is_one_word
        || (2..=5).contains(&cell.split_whitespace().count())
            && !cell.contains(char::is_numeric)
            && cell
                .rsplit(' ')
                .next()
                .is_some_and(|last| !last.starts_with(char::is_lowercase))
}

/// True for a letter of a script that has no capitals.
pub(super) fn is_uncased(letter: char) -> bool {
    letter.is_alphabetic() && !letter.is_lowercase() && !letter.is_uppercase()
}

/// Returns the words of a text, normalised and in lower case.
pub(super) fn words(text: &str) -> Vec<String> {
    lines::words(&composed(text))
}

/// Returns a form that is equal for “Lee, Ann” and “ann lee”, but not for “Lee Ann”.
pub(super) fn as_written(name: &str) -> String {
    let (last, first) = name.split_once(',').unwrap_or((name, ""));
    words(&format!("{first} {last}")).join(" ")
}

/// Returns a form that is equal for every order of a name's words.
pub(super) fn in_any_order(name: &str) -> String {
    let mut words = words(name);
    words.sort();
    words.join(" ")
}

/// Returns a form without accents and spaces, which is equal for “Zoë Müller” and “zoemueller”. Different names can
/// have the same form, so it never decides a match alone.
pub(super) fn simplified(name: &str) -> String {
    let mut simple = String::new();
    for character in normalized(name, false).to_lowercase().chars() {
        match character {
            'e' if simple.ends_with(['a', 'o', 'u']) => {}
            // Unicode does not decompose these letters.
            'ß' => simple.push_str("ss"),
            'æ' => simple.push('a'),
            'þ' => simple.push_str("th"),
            'đ' | 'ð' => simple.push('d'),
            'ı' => simple.push('i'),
            'ł' => simple.push('l'),
            'ø' | 'œ' => simple.push('o'),
            _ if lines::is_in_word(character) => simple.push(character),
            _ => {}
        }
    }
    simple
}

pub(super) fn simplified_words(text: &str) -> Vec<String> {
    let words = words(text).into_iter().take(TEXT_WORDS_MAX);
    words.map(|word| simplified(&word)).collect()
}

/// True if two names differ only in their spelling, or if one has all words of the other.
pub(super) fn are_alike(one: &str, other: &str) -> bool {
    is_within(one, other)
        || is_within(other, one)
        || simplified(&as_written(one)) == simplified(&as_written(other))
}

/// True if each word of `part` is in `name`.
pub(super) fn is_within(part: &str, name: &str) -> bool {
    let name = simplified_words(name);
    simplified_words(part)
        .iter()
        .all(|word| name.contains(word))
}

pub(super) fn share_a_word(one: &str, other: &str) -> bool {
    let other = simplified_words(other);
    simplified_words(one)
        .iter()
        .any(|word| other.contains(word))
}

/// Consecutive words of a text.
pub(super) struct Phrase {
    pub(super) text: String,
    /// The positions of the words in the text.
    pub(super) words: Range<usize>,
    /// True if the neighbouring words can't belong to the same name. “Ann Lee” is set apart in “code - Ann Lee (2)”,
    /// but not in “Mary Ann Lee”, nor in a pair's “Ann Lee & Bob”.
    pub(super) is_set_apart: bool,
}

/// Returns the phrases of a text that may be a name, the longest first. `template` has words that are in no name.
pub(super) fn phrases(text: &str, template: &BTreeSet<String>) -> Vec<Phrase> {
    let text = composed(text).to_lowercase();
    let mut words: Vec<Range<usize>> = Vec::new();
    for (at, letter) in text.match_indices(lines::is_in_word) {
        let is_full = words.len() == TEXT_WORDS_MAX;
        match words.last_mut() {
            Some(word) if word.end == at => word.end += letter.len(),
            _ if is_full => break,
            _ => words.push(at..at + letter.len()),
        }
    }
    let gap_before = |word: usize| &text[words[word - 1].end..words[word].start];
    let mut phrases = Vec::new();
    for length in (1..=NAME_WORDS_MAX.min(words.len())).rev() {
        for start in 0..=words.len() - length {
            let end = start + length;
            let inner: Vec<&str> = (start + 1..end).map(gap_before).collect();
            let separates = |gap: &str, neighbour: usize| {
                let neighbour = &text[words[neighbour].clone()];
                let joins = [" ", "-", "'", "’", ",", ", ", ".", ". ", "@"].contains(&gap)
                    || ["&", "+"].contains(&gap.trim_matches([' ', '_']))
                    || gap == "_" && !inner.iter().any(|inner| inner.contains(' '));
                !joins || neighbour.contains(char::is_numeric) || template.contains(neighbour)
            };
            let is_set_apart = (start == 0 || separates(gap_before(start), start - 1))
                && (end == words.len() || separates(gap_before(end), end));
            if is_set_apart || !inner.iter().any(|gap| gap.contains('/')) {
                phrases.push(Phrase {
                    text: text[words[start].start..words[end - 1].end].to_owned(),
                    words: start..end,
                    is_set_apart,
                });
            }
        }
    }
    phrases
}
