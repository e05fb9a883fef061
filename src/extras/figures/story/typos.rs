//! Finds the word that an author meant to type, so that the error for `A sneds to B` can suggest `sends`.
//!
//! A *slip* is a missing, extra or wrong letter, or two neighbouring letters that are swapped.

use raftarium_sentence::{Text, sentence};

use super::grammar::{ENDINGS, PatternItem, all_patterns, statement};

/// Only this many words of a line are examined, because the line is read again for each.
const WORDS_MAX: usize = 40;
/// A word may have one slip for this many letters. So short names such as `S1` and `S2` are never confused.
const LETTERS_PER_SLIP: usize = 3;
const SLIPS_MAX: usize = 2;

/// Begins the description of a mistake with the word that may be meant.
pub(super) fn suggesting(word: Option<String>, mistake: Text) -> Text {
    match word {
        Some(word) => sentence!(syntax_nearest, word).then(mistake),
        None => mistake,
    }
}

/// Returns the keyword or name that makes a line a valid statement, if it replaces a similar word.
pub(super) fn nearest_word(line: &str, names: &[String]) -> Option<String> {
    let mut known: Vec<&str> = keywords();
    known.extend(names.iter().map(String::as_str));

    let words: Vec<&str> = line.split([' ', ',']).take(WORDS_MAX).collect();
    for (position, typed) in words.iter().enumerate() {
        if known.contains(typed) {
            continue;
        }
        for candidate in similar_words(typed, &known) {
            let mut corrected = words.clone();
            corrected[position] = candidate;
            if statement(&corrected.join(" "), names).is_ok() {
                return Some(candidate.into());
            }
        }
    }
    None
}

/// Returns the setting with which a line nearly begins: `replicas` for `replcas: A B`.
pub(super) fn nearest_setting(line: &str) -> Option<String> {
    let (typed, _value) = line.split_once(':')?;
    let settings: Vec<&str> = keywords()
        .into_iter()
        .filter_map(|keyword| keyword.strip_suffix(':'))
        .collect();
    nearest(typed.trim(), &settings)
}

/// Returns the most similar of the known words, if any is similar enough.
pub(crate) fn nearest(typed: &str, known: &[&str]) -> Option<String> {
    similar_words(typed, known).first().map(ToString::to_string)
}

/// Returns the known words that the author may have meant, those with the fewest slips first.
fn similar_words<'a>(typed: &str, known: &[&'a str]) -> Vec<&'a str> {
    let typed = typed.to_ascii_lowercase();
    let slips_allowed = (typed.chars().count() / LETTERS_PER_SLIP).min(SLIPS_MAX);
    let mut similar = Vec::new();
    for slips in 1..=slips_allowed {
        for &word in known {
            // Comparing the lengths is cheap, and rules out most words.
            let has_similar_length = word.len().abs_diff(typed.len()) <= slips;
            if has_similar_length
                && strsim::osa_distance(&typed, &word.to_ascii_lowercase()) == slips
            {
                similar.push(word);
            }
        }
    }
    similar
}

/// Returns the words of the language. Those of settings end in a colon.
fn keywords() -> Vec<&'static str> {
    let mut keywords = Vec::new();
    keywords.extend(all_patterns().flatten().flat_map(PatternItem::keywords));
    keywords.extend(ENDINGS.iter().flat_map(|ending| ending.split(' ')));
    keywords.push("all");
    keywords
}
