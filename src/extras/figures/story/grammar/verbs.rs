//! Recognises a statement by its verb alone, even if the rest of the line is wrong.
//!
//! `A sends B` matches no form. But its verb shows that it is no row of a table of logs, such as `A 1 1 2`, and its
//! error can give the example `A sends to B C`. In the lists below, `/` separates verbs that share their examples.

use raftarium_sentence::{Join, Text, sentence};

use crate::story::tokens::Token;

// The examples for these two families need an explanation.
const READ_VERBS: &str = "returns/waits";
const LOG_VERBS: &str = "has/have";

/// The verbs that always mark a statement, each with the examples that an error gives.
const RESERVED_VERBS: [(&str, &[&str]); 16] = [
    ("times/time", &["A times out"]),
    ("asks", &["A asks B C"]),
    ("wins/loses", &["A wins", "A wins term 3 with B C"]),
    ("retries", &["the client retries at A"]),
    (READ_VERBS, &["the read returns 1"]),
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
    (LOG_VERBS, &["A has 1 1 2"]),
    ("stores/store", &["A stores x=1"]),
    (
        "is/are",
        &["entry 2 is committed", "A is a follower", "A is in term 2"],
    ),
];

/// Further words that mark a statement. They may also name a replica, as in the row `learner 1 1`. So a text is first
/// read with only the reserved verbs, and these count only if that reading fails; see `manner.rs`.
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

/// Words that mark a statement only if the second reading fails too.
const EXTENDED_VERBS: [(&str, &[&str]); 3] = [
    ("mark", &["mark A", "mark entry 2 at A B"]),
    ("begin/start/setup/set-up", &["begin here"]),
    ("can", &["A can win"]),
];

/// True if the words have one of the [`EXTENDED_VERBS`].
pub(in crate::story) fn has_extended_verb(words: &[Token]) -> bool {
    EXTENDED_VERBS
        .iter()
        .any(|(verbs, _)| has_any(words, verbs))
}

/// True if the words have one of the [`RESERVED_VERBS`].
pub(in crate::story) fn has_reserved_verb(words: &[Token]) -> bool {
    RESERVED_VERBS
        .iter()
        .any(|(verbs, _)| has_any(words, verbs))
}

/// True if the words have a reserved or an unreserved verb.
pub(in crate::story) fn has_verb(words: &[Token]) -> bool {
    let mut all = RESERVED_VERBS.iter().chain(&UNRESERVED_VERBS);
    all.any(|(verbs, _)| has_any(words, verbs))
}

/// True if any word is one of the keywords, which are separated by `/`.
pub(super) fn has_any(words: &[Token], keywords: &str) -> bool {
    words
        .iter()
        .any(|word| keywords.split('/').any(|keyword| word.is(keyword)))
}

/// Returns correct lines with the same verb as these words.
pub(super) fn example_for(words: &[Token]) -> Option<Text> {
    // The unreserved words are more specific: `A loses disk` is about a disk, and not about an election.
    let mut all = UNRESERVED_VERBS
        .iter()
        .chain(&RESERVED_VERBS)
        .chain(&EXTENDED_VERBS);
    let (verbs, examples) = all.find(|(verbs, _)| has_any(words, verbs))?;
    let example = Text::list(Join::Or, examples.iter().map(|line| format!("`{line}`")));
    Some(match *verbs {
        READ_VERBS => sentence!(syntax_after_read, example),
        LOG_VERBS => sentence!(syntax_with_terms, example),
        _ => example,
    })
}
