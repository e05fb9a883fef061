//! Reads the statement in a line, or says what is wrong with the line.

mod forms;
mod matcher;
mod pattern;
mod statements;

use raftarium_sentence::{Join, Text, sentence};

pub(super) use statements::{
    Change, Claim, ConfigurationTest, Delivery, Group, Loss, Payload, Round, Statement,
};

use super::performance::MessageFate;
use super::tokens::{Token, excerpt, tokens};
use crate::raft::ReplicaId;
use forms::FORMS;
use matcher::Matcher;

/// The words of which every statement has one, each with the examples that an error gives.
const VERBS: [(&str, &[&str]); 16] = [
    ("times/time", &["A times out"]),
    ("asks", &["A asks B C"]),
    ("wins/loses", &["A wins", "A wins term 3 with B C"]),
    ("retries", &["the client retries at A"]),
    ("returns/waits", &["the read returns 1"]),
    ("put/get/gets", &["put x=1 at A", "get x at A"]),
    ("appends", &["A appends 2 entries"]),
    (
        "sends",
        &["A sends to B C", "A sends entry 2 to B, reply lost"],
    ),
    ("arrives/arrive", &["the delayed message arrives"]),
    (
        "crashes/crash/restarts/restart/reboots/reboot",
        &["A crashes", "A restarts", "A reboots"],
    ),
    ("takes/take/snapshots", &["A takes a snapshot"]),
    ("split/heal/heals", &["split A B | C D E", "heal"]),
    ("leads/lead", &["A leads term 2"]),
    ("has/have", &["A has 1 1 2"]),
    ("stores/store", &["A stores x=1"]),
    (
        "is/are",
        &["entry 2 is committed", "A is a follower", "A is in term 2"],
    ),
];

/// Further verbs. A table's row may have one as its name, so they count only if it is no row.
const UNRESERVED_VERBS: [(&str, &[&str]); 6] = [
    (
        "adds/removes/replaces/promotes/demotes/changes/cannot",
        &["A adds D", "A removes C", "A adds D E and removes B"],
    ),
    ("cut/isolate", &["cut A - B", "cut A -> B"]),
    (
        "steps/hands/transfers/gives/handover",
        &[
            "A steps down",
            "A hands over to B",
            "A gives up the handover",
        ],
    ),
    ("disk/disks/wipe/wiped/lose", &["A loses its disk"]),
    ("voted", &["B has voted for A"]),
    (
        "members/member/voters/voter/learner",
        &["the members are A B", "B is a learner", "C is not a member"],
    ),
];

/// Iterates over the patterns of all statements, in the notation of [`FORMS`].
pub(super) fn patterns() -> impl Iterator<Item = &'static str> {
    FORMS.iter().map(|(pattern, _)| *pattern)
}

/// True if the words have one of the [`VERBS`].
pub(super) fn has_basic_verb(words: &[Token]) -> bool {
    VERBS.iter().any(|(verbs, _)| has_any(words, verbs))
}

/// True if the words have any verb of the language.
pub(super) fn has_verb(words: &[Token]) -> bool {
    has_basic_verb(words)
        || UNRESERVED_VERBS
            .iter()
            .any(|(verbs, _)| has_any(words, verbs))
}

fn has_any(words: &[Token], keywords: &str) -> bool {
    words.iter().any(|word| word.is(keywords))
}

/// True if a name would be mistaken for a word of the language.
pub(super) fn is_keyword(name: &str) -> bool {
    let patterns = patterns().chain(["all and everybody lost once split"]);
    let mut words = patterns.flat_map(|pattern| pattern.split([' ', '/', '[', ']']));
    // The article is never in a place where a name could be.
    name.len() > 1 && words.any(|word| word.eq_ignore_ascii_case(name))
}

/// Reads a line that is neither a caption nor a setting.
pub(super) fn statement(line: &str, names: &[String]) -> Result<(Statement, Delivery), Text> {
    // A full stop is dropped, unless it belongs to a name.
    let ends_in_name = names.iter().any(|name| line.ends_with(name));
    let words = tokens(if ends_in_name {
        line
    } else {
        line.trim_end_matches(['.', '。'])
    })?;
    let matcher = Matcher {
        names,
        accepts_strangers: false,
    };
    // The whole line is tried first, because a replica may be called `lost`.
    if let Some((found, make)) = matcher.find(&words) {
        return Ok((make(found.checked()?), Delivery::default()));
    }
    if words.len() > 1 && words[0].is("split") {
        return Ok((split(&words[1..], names)?, Delivery::default()));
    }
    let (rest, delivery) = take_delivery(&words);
    if let Some((found, make)) = matcher.find(rest) {
        let statement = make(found.checked()?);
        if !allows(&statement, delivery) {
            return Err(sentence!(syntax_delivery));
        }
        return Ok((statement, delivery));
    }
    if let Some((found, make)) = matcher.find(&with_plain_links(line, names)?) {
        return Ok((make(found.checked()?), Delivery::default()));
    }
    Err(mistake_in(line, rest, names))
}

/// True if the statement can have this ending.
fn allows(statement: &Statement, delivery: Delivery) -> bool {
    match statement {
        Statement::Ask { .. } | Statement::Send { .. } => true,
        Statement::HandOver { .. } => delivery.request != MessageFate::Arrives,
        Statement::Request { .. } | Statement::Retry { .. } => delivery.reply == MessageFate::Lost,
        _ => false,
    }
}

/// Describes the likely mistake in a line that matches no pattern.
fn mistake_in(line: &str, words: &[Token], names: &[String]) -> Text {
    // If the line would be right with other names, a name is wrong.
    let lenient = Matcher {
        names,
        accepts_strangers: true,
    };
    if let Some(stranger) = lenient.find(words).and_then(|(found, _)| found.stranger) {
        let mistake = no_such_replica(&stranger, names);
        if has_any(words, "adds/replaces/changes") {
            return mistake.then(sentence!(syntax_spares));
        }
        return mistake;
    }
    let example = example_for(words).unwrap_or_else(|| sentence!(syntax_examples));
    sentence!(syntax_unknown, line = excerpt(line), example).then(sentence!(syntax_no_timers))
}

/// Returns the words of a line, with `A - B` in place of `A-B`, `A – B` and `A <-> B`.
fn with_plain_links(line: &str, names: &[String]) -> Result<Vec<Token>, Text> {
    let mut line = line.trim_end_matches(['.', '。']).to_owned();
    for sign in ["<->", "↔", "–", "—", "--"] {
        line = line.replace(sign, " - ");
    }
    for name in names {
        line = line.replace(&format!(" {name}-"), &format!(" {name} - "));
    }
    tokens(&line)
}

/// Returns the replica that a word names.
pub(super) fn replica(word: &Token, names: &[String]) -> Result<ReplicaId, Text> {
    find_name(word, names).ok_or_else(|| no_such_replica(&word.text, names))
}

/// Letter case counts only among names that differ in nothing else.
fn find_name(word: &Token, names: &[String]) -> Option<ReplicaId> {
    let exact = names.iter().position(|name| *name == word.text);
    let place = exact.or_else(|| {
        names
            .iter()
            .position(|name| name.eq_ignore_ascii_case(&word.text))
    })?;
    u16::try_from(place + 1).ok().map(ReplicaId)
}

fn no_such_replica(name: &str, names: &[String]) -> Text {
    let mistake = sentence!(
        syntax_stranger,
        name,
        names = Text::list(Join::Items, names)
    );
    if names.iter().any(|name| name.contains(' ')) {
        return mistake.then(sentence!(syntax_spaces));
    }
    mistake
}

/// Returns correct lines with the same verb as these words.
fn example_for(words: &[Token]) -> Option<Text> {
    let (verbs, examples) = UNRESERVED_VERBS
        .iter()
        .chain(&VERBS)
        .find(|(verbs, _)| words.iter().any(|word| word.is(verbs)))?;
    let example = Text::list(Join::Or, examples.iter().map(|line| format!("`{line}`")));
    Some(match *verbs {
        "returns/waits" => sentence!(syntax_after_read, example),
        "has/have" => sentence!(syntax_with_terms, example),
        _ => example,
    })
}

/// Reads the words after `split`, such as `A B | C`. The last side comes first in the result.
fn split(words: &[Token], names: &[String]) -> Result<Statement, Text> {
    let mut groups = vec![Group::new()];
    for word in words {
        if word.is("|/from") || word.text == "/" {
            groups.insert(0, Group::new());
            continue;
        }
        let id = replica(word, names)?;
        if groups.iter().any(|group| group.contains(&id)) {
            return Err(sentence!(syntax_side_twice, name = word.text));
        }
        groups[0].push(id);
    }
    groups.retain(|group| !group.is_empty());
    if groups
        .first()
        .is_none_or(|group| group.len() == names.len())
    {
        return Err(sentence!(syntax_split));
    }
    Ok(Statement::Split(groups))
}

/// Separates an ending such as `once` or `reply lost` from the words before it.
fn take_delivery(mut words: &[Token]) -> (&[Token], Delivery) {
    let mut delivery = Delivery::default();
    if let [rest @ .., last] = words
        && last.is("lost/delayed")
    {
        let fate = if last.is("lost") {
            MessageFate::Lost
        } else {
            MessageFate::Delayed
        };
        delivery.once = true;
        match rest {
            [rest @ .., noun] if noun.is("reply/replies") => {
                words = rest;
                delivery.reply = fate;
            }
            _ => {
                words = rest;
                delivery.request = fate;
            }
        }
    }
    if let [rest @ .., last] = words
        && last.is("once")
    {
        words = rest;
        delivery.once = true;
    }
    (words, delivery)
}
