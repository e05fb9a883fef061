//! Suggests how to continue the line that an author is typing.
//!
//! The line `A hands o` is completed in three steps:
//!
//! 1. It is divided into the finished words `A hands`, and the partial word `o`.
//! 2. Each pattern of the grammar is asked for phrases that can follow. `<name> hands over to <name>` has `over to `.
//! 3. Each phrase replaces the partial word, which gives `A hands over to `.

mod patterns;
mod phrases;

use super::grammar::{ENDINGS, PatternItem, Statement, all_patterns, required_items, statement};
use super::script::Script;
use super::tokens::tokens;
use phrases::Suggestions;

/// A longer line gets no suggestions, which bounds the work for each keystroke.
const WORDS_MAX: usize = 40;

/// Returns the ways to continue the last line of a text. Each is that line with one more name or phrase.
pub fn completions(text: &str) -> Vec<String> {
    let (earlier_lines, line) = text.rsplit_once('\n').unwrap_or(("", text));
    let is_question = line.trim_start().starts_with('?');
    let body = line.trim_start().trim_start_matches('?');
    let is_in_comment = body.contains("# ");
    if is_in_comment {
        return Vec::new();
    }
    let partial = body.rsplit([' ', ',']).next().unwrap_or_default();
    let finished = body.strip_suffix(partial).unwrap_or(body);
    let phrases = next_phrases(finished, partial, &names_in(earlier_lines), is_question);
    continued_lines(line, partial, &phrases)
}

/// Returns the names that a text gives before its first mistake.
fn names_in(text: &str) -> Vec<String> {
    let script = Script::read(text).or_else(|error| {
        let lines: Vec<&str> = text.lines().take(error.line.saturating_sub(1)).collect();
        Script::read(&lines.join("\n"))
    });
    script.map_or_default(|script| script.names)
}

/// Returns the phrases that begin with the partial word, and can follow the finished ones.
fn next_phrases(finished: &str, partial: &str, names: &[String], is_question: bool) -> Vec<String> {
    let words = match tokens(finished) {
        Ok(words) if words.len() < WORDS_MAX => words,
        _ => return Vec::new(),
    };
    let mut suggestions = Suggestions::new(names, partial);
    for pattern in all_patterns() {
        // A question can ask about a claim such as `A leads`, but not about an event.
        if is_question && !is_claim(pattern) {
            continue;
        }
        patterns::follow(pattern, &words, &mut suggestions);
    }
    // Endings such as `lost` are in no pattern, so each is tried out.
    for ending in ENDINGS {
        if ending.starts_with(partial) && has_valid_ending(&format!("{finished}{ending}"), names) {
            suggestions.phrases.push(ending.into());
        }
    }
    suggestions.phrases
}

/// True if the pattern makes a claim. To find out, this writes a shortest line that matches, and reads it.
fn is_claim(pattern: &[PatternItem]) -> bool {
    let mut words = Vec::new();
    for item in required_items(pattern) {
        words.push(match item {
            PatternItem::Replica | PatternItem::Replicas => "A",
            // `1` serves for any other placeholder: a number, a key or a value.
            _ => item.keywords().first().copied().unwrap_or("1"),
        });
    }
    let sample = statement(&words.join(" "), &["A".into()]);
    matches!(sample, Ok((Statement::Claim(_), _)))
}

/// True if the line is a valid statement, and the grammar reads its last words as an ending.
fn has_valid_ending(line: &str, names: &[String]) -> bool {
    // Every ending sets `once`. In `A appends lost`, the last word is a command instead.
    statement(line, names).is_ok_and(|(_, delivery)| delivery.once)
}

/// Puts each phrase in place of the partial word. Drops results that repeat the line or each other.
fn continued_lines(line: &str, partial: &str, phrases: &[String]) -> Vec<String> {
    let line_start = line.strip_suffix(partial).unwrap_or(line);
    let mut lines: Vec<String> = Vec::new();
    for phrase in phrases {
        let longer = format!("{line_start}{phrase}");
        let adds_something = longer.trim_end() != line;
        let is_new = lines
            .iter()
            .all(|other| other.trim_end() != longer.trim_end());
        if adds_something && is_new {
            lines.push(longer);
        }
    }
    lines
}
