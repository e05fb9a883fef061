//! Knows enough about writing systems to wrap a caption and to choose its direction.
//!
//! These rules are a small part of Unicode's (UAX #9, #14 and #29), because every reader would download a library's tables.

use raftarium_sim::view::datum::runs_from_the_right;

/// True if a text is written in Hebrew or Arabic script, apart from its names and technical terms.
///
/// The first letter cannot decide, because captions often begin with a name such as `S1`. So the words are counted,
/// except those with capitals, digits or symbols.
pub fn is_right_to_left(text: &str) -> bool {
    let mut right_to_left = 0;
    let mut left_to_right = 0;
    for word in text.split(' ') {
        if word.contains(|letter| matches!(letter, '\u{590}'..='\u{8ff}')) {
            right_to_left += 1;
        } else if is_ordinary_word(word.trim_end_matches(['.', ','])) {
            left_to_right += 1;
        }
    }
    right_to_left > left_to_right
}

/// Isolates the Hebrew or Arabic words beside an equals sign, which would otherwise swap a key with its value, or with
/// that of the next pair.
pub(super) fn with_isolated_data(text: &str) -> String {
    let mut isolated = String::new();
    let mut rest = text;
    while let Some(start) = rest.find(runs_from_the_right) {
        let (before, from) = rest.split_at(start);
        let end = from
            .find(|letter: char| {
                !(runs_from_the_right(letter) || letter.is_ascii_digit() || " _-".contains(letter))
            })
            .unwrap_or(from.len());
        let (words, after) = from.split_at(from[..end].trim_end().len());
        if before.ends_with('=') || after.starts_with('=') {
            isolated.extend([before, "\u{2068}", words, "\u{2069}"]);
        } else {
            isolated.extend([before, words]);
        }
        rest = after;
    }
    isolated + rest
}

fn is_ordinary_word(word: &str) -> bool {
    let is_ordinary = |letter: char| letter.is_alphabetic() && !letter.is_ascii_uppercase();
    !word.is_empty() && word.chars().all(is_ordinary)
}

/// True if a line may end between two characters: before a space, or within a script that has no spaces.
pub fn may_break(before: char, after: char) -> bool {
    const ZERO_WIDTH_SPACE: char = '\u{200b}';
    // Finding Thai words takes a dictionary, but a leading vowel at least begins a syllable.
    let is_boundary = is_chinese_or_japanese(before)
        || is_chinese_or_japanese(after)
        || is_leading_vowel(after)
        || before == ZERO_WIDTH_SPACE;
    let parts_punctuation =
        "（【《「『“‘([".contains(before) || "，。、：；！？）】》」』”’…,.:;!?)]".contains(after);
    let is_allowed = is_boundary && !parts_punctuation && !belong_together(before, after);
    before != ' ' && (after == ' ' || is_allowed)
}

/// True if two characters must share a line, even in a word that is longer than the line.
pub(super) fn belong_together(before: char, after: char) -> bool {
    const NO_BREAK_SPACE: char = '\u{a0}';
    let is_following_vowel = "ะาำๅๆະາຳ".contains(after);
    is_combining(after)
        || is_following_vowel
        || is_leading_vowel(before)
        || before == NO_BREAK_SPACE
}

/// True for an accent or a vowel that is written above or below the previous letter, and so has no width.
pub(super) fn is_combining(character: char) -> bool {
    matches!(character,
        '\u{300}'..='\u{36f}' // Latin, Greek and Cyrillic
        | '\u{591}'..='\u{5bd}' // Hebrew
        | '\u{64b}'..='\u{65f}' // Arabic
        | '\u{e31}' | '\u{e34}'..='\u{e3a}' | '\u{e47}'..='\u{e4e}' // Thai
        | '\u{eb1}' | '\u{eb4}'..='\u{ebc}' | '\u{ec8}'..='\u{ece}' // Lao
        | '\u{3099}'..='\u{309a}' // Japanese
    )
}

/// True for a vowel of Thai or Lao that is written before its consonant.
fn is_leading_vowel(character: char) -> bool {
    matches!(character, 'เ'..='ไ' | 'ເ'..='ໄ')
}

fn is_chinese_or_japanese(character: char) -> bool {
    matches!(character, '\u{2e80}'..='\u{9fff}' | '！'..='～')
}
