//! Finds the replica that a word names. After `replicas: A B C`, both `B` and `b` are the replica with the id 2.

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Join, Text, sentence};

use super::pattern::{PatternItem, form_patterns};
use crate::story::tokens::Token;

/// The keywords that are in no form.
const OTHER_KEYWORDS: [&str; 6] = ["all", "and", "everybody", "lost", "once", "split"];

/// Returns the replica that a word names.
pub(in crate::story) fn replica(word: &Token, names: &[String]) -> Result<ReplicaId, Text> {
    find_name(word, names).ok_or_else(|| no_such_replica(&word.text, names))
}

/// Looks for the exact name first, and then ignores letter case.
pub(super) fn find_name(word: &Token, names: &[String]) -> Option<ReplicaId> {
    let exact = names.iter().position(|name| *name == word.text);
    let place = exact.or_else(|| {
        names
            .iter()
            .position(|name| name.eq_ignore_ascii_case(&word.text))
    })?;
    u16::try_from(place + 1).ok().map(ReplicaId)
}

/// True for a word such as `all`, unless a replica has that name.
pub(super) fn means_all(word: &Token, names: &[String]) -> bool {
    word.is_any_of(&["all", "everybody", "everyone"]) && find_name(word, names).is_none()
}

/// Returns the error for an unknown name, which lists the known ones.
pub(super) fn no_such_replica(name: &str, names: &[String]) -> Text {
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

/// True if a name would be mistaken for a word of the language.
pub(in crate::story) fn is_keyword(name: &str) -> bool {
    // `A` is a safe name, because no pattern has the article `a` where a name could be.
    if name.len() <= 1 {
        return false;
    }
    form_patterns()
        .flatten()
        .flat_map(PatternItem::keywords)
        .chain(&OTHER_KEYWORDS)
        .any(|keyword| keyword.eq_ignore_ascii_case(name))
}
