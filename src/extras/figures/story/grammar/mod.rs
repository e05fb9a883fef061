//! Reads the statement in a line, or says what is wrong with the line.
//!
//! For example, `A sends to B, lost` has the ending `lost`, which becomes a [`Delivery`]. The other words match the
//! pattern `<name> sends [entry <number>] to <names>`, and become a [`Statement::Send`]. A *form* is such a pattern
//! with the function that makes its statement.
//!
//! | module | job |
//! |---|---|
//! | `statements`, `details`, `claims` | the meanings that a line can have |
//! | `forms`, `pattern` | the ways to write each statement, and their notation |
//! | `matcher`, `matches`, `meanings` | find a line's form, and make its statement |
//! | `names`, `endings` | read those parts of a line |
//! | `marks` | reads `mark entry 2 at A > words`, which no pattern can express |
//! | `verbs` | recognises a line that is meant as a statement, even a wrong one |

mod claims;
mod details;
mod endings;
mod forms;
mod marks;
mod matcher;
mod matches;
mod meanings;
mod names;
mod pattern;
mod statements;
mod verbs;

use raftarium_sentence::{Text, sentence};

pub(super) use claims::{Claim, ConfigurationTest};
pub(super) use details::{
    Change, DataLoss, Delivery, Election, Group, Links, Loss, NewEntries, Payload, Repeat, Round,
    Selection, Sending, VoteRequest,
};
pub(super) use endings::ENDINGS;
pub(super) use marks::{MarkTarget, WrittenMark, begins_like_mark};
pub(super) use names::{is_keyword, replica};
pub(super) use pattern::{PatternItem, all_patterns, required_items};
pub(super) use statements::Statement;
pub(super) use verbs::{has_extended_verb, has_reserved_verb, has_verb};

use super::tokens::{Token, excerpt, tokens, without_full_stop};
use matcher::Matcher;
use names::no_such_replica;
use verbs::{example_for, has_any};

/// Reads a line that is neither a caption nor a setting.
///
/// `names` are the names of the story's replicas, in the order of their IDs.
pub(super) fn statement(line: &str, names: &[String]) -> Result<(Statement, Delivery), Text> {
    // A replica may be called `mark`, as in `mark wins`. So a line is a mark only if it is nothing else.
    match event_or_claim(line, names) {
        Err(_) if begins_like_mark(line) => {
            let mark = marks::read(line, names)?;
            Ok((Statement::Mark(mark), Delivery::default()))
        }
        result => result,
    }
}

/// Reads any statement but a mark. The first of four readings that fits counts.
fn event_or_claim(line: &str, names: &[String]) -> Result<(Statement, Delivery), Text> {
    let words = words_of(line, names)?;

    // 1. The whole line matches a form, as `A sends to B` does. This comes before endings, because a replica may be
    // called `lost`.
    if let Some(statement) = match_form(&words, names)? {
        return Ok((statement, Delivery::default()));
    }
    // 2. A split, such as `split A | B | C`, has any number of sides, which no pattern can express.
    if let [verb, sides @ ..] = &words[..]
        && verb.is("split")
        && !sides.is_empty()
    {
        return Ok((split(sides, names)?, Delivery::default()));
    }
    // 3. The line is a form with an ending, such as `reply lost`.
    let (before_ending, delivery) = endings::split_off(&words);
    if let Some(statement) = match_form(before_ending, names)? {
        if !endings::allows(&statement, delivery) {
            return Err(sentence!(syntax_delivery));
        }
        return Ok((statement, delivery));
    }
    // 4. A link is spelled as in `cut A-B`. This comes last, because a name may have a hyphen.
    if let Some(statement) = match_form(&with_plain_links(line, names)?, names)? {
        return Ok((statement, Delivery::default()));
    }
    Err(mistake_in(line, before_ending, names))
}

/// Splits a line into words. A final full stop is dropped, unless it belongs to a name.
fn words_of(line: &str, names: &[String]) -> Result<Vec<Token>, Text> {
    let ends_in_name = names.iter().any(|name| line.ends_with(name));
    if ends_in_name {
        tokens(line)
    } else {
        tokens(without_full_stop(line))
    }
}

/// Returns the statement of the first form that matches. Fails if a number in it is too large.
fn match_form(words: &[Token], names: &[String]) -> Result<Option<Statement>, Text> {
    let matcher = Matcher {
        names,
        accepts_strangers: false,
    };
    match matcher.find(words) {
        Some((found, make)) => Ok(Some(make(&found.checked()?))),
        None => Ok(None),
    }
}

/// Describes the likely mistake in a line that matches no pattern.
fn mistake_in(line: &str, words: &[Token], names: &[String]) -> Text {
    // If the line would be right with other names, a name is wrong. A *stranger* is a name that no replica has.
    let lenient = Matcher {
        names,
        accepts_strangers: true,
    };
    if let Some(stranger) = lenient.find(words).and_then(|(found, _)| found.stranger) {
        let mistake = no_such_replica(&stranger, names);
        // A new member must first be named after `spares:`.
        if has_any(words, "adds/replaces/changes") {
            return mistake.then(sentence!(syntax_spares));
        }
        return mistake;
    }
    // A table of logs says whether an entry is safe, so authors try `entry 2 is safe` in stories too.
    if has_any(words, "safe") {
        return sentence!(syntax_safe);
    }
    let example = example_for(words).unwrap_or_else(|| sentence!(syntax_examples));
    sentence!(syntax_unknown, line = excerpt(line), example).then(sentence!(syntax_no_timers))
}

/// Returns the words of a line, with `A - B` in place of `A-B`, `A – B` and `A <-> B`.
fn with_plain_links(line: &str, names: &[String]) -> Result<Vec<Token>, Text> {
    let mut line = without_full_stop(line).to_owned();
    for sign in ["<->", "↔", "–", "—", "--"] {
        line = line.replace(sign, " - ");
    }
    for name in names {
        line = line.replace(&format!(" {name}-"), &format!(" {name} - "));
    }
    tokens(&line)
}

/// Reads the words after `split`, such as `A B | C`.
fn split(words: &[Token], names: &[String]) -> Result<Statement, Text> {
    let mut sides: Vec<Group> = Vec::new();
    let mut placed = Vec::new();
    for side_words in words.split(separates_sides).filter(|side| !side.is_empty()) {
        let mut side = Group::new();
        for word in side_words {
            let id = replica(word, names)?;
            if placed.contains(&id) {
                return Err(sentence!(syntax_side_twice, name = word.text));
            }
            placed.push(id);
            side.push(id);
        }
        sides.push(side);
    }
    // Replicas that the line omits form a side too. So one side is enough, unless it has all replicas.
    let divides_cluster = sides.iter().any(|side| side.len() < names.len());
    if !divides_cluster {
        return Err(sentence!(syntax_split));
    }
    Ok(Statement::Split(sides))
}

fn separates_sides(word: &Token) -> bool {
    word.is_any_of(&["|", "from"]) || word.text == "/"
}
