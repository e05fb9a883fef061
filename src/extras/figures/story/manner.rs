//! The three ways to read a story's text, for lines that could mean two things.
//!
//! A story may begin with a *table* of logs. Each *row* has a replica's name and the terms of its entries, as in
//! `A: 1 1 2`. Almost any word can be a name, so a row can look like a setting or a statement.
//!
//! | line | `Manner::Literal` | `Manner::Liberal` |
//! |---|---|---|
//! | `spares: 4` | the log of a replica called `spares` | a setting |
//! | `cut 1 - 2` | a row of a table, since `cut` is no reserved verb | a statement |
//! | `replicas: A B C.` | the last name is `C.` | the last name is `C` |
//! | `1. A crashes` | `1.` is a name | an item of a numbered list |
//!
//! `Manner::Extended` is like `Liberal`, with a few more verbs. Only in that manner is `mark 1` never a row.
//!
//! The author does not choose. `Script::read` tries the manners in this order, until one fits the whole text. Saved
//! links may rely on an earlier manner, so this order lets the language gain words without changing their meaning.

use super::grammar::{has_extended_verb, has_reserved_verb, has_verb};
use super::lines::without_marker;
use super::tokens::{Token, without_full_stop};

/// The ASCII colon, and the full-width one of Chinese and Japanese.
pub(super) const COLONS: [char; 2] = [':', '：'];

/// A way to read a text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Manner {
    Literal,
    Liberal,
    Extended,
}

/// The kind of a line such as `no-op: yes`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Setting {
    Replicas,
    Rule,
    NoOp,
    Spares,
    PreVote,
    CheckQuorum,
}

impl Manner {
    /// Returns the part of a line that is read. The liberal reading skips a list's bullet or number.
    pub(super) fn line(self, line: &str) -> &str {
        match self {
            Self::Literal => line,
            Self::Liberal | Self::Extended => without_marker(line),
        }
    }

    /// True if any of the words is a verb in this manner.
    pub(super) fn finds_verb(self, words: &[Token]) -> bool {
        match self {
            Self::Literal => has_reserved_verb(words),
            Self::Liberal => has_verb(words),
            Self::Extended => has_verb(words) || has_extended_verb(words),
        }
    }

    /// Returns the kind and the value of a setting, if the line is one in this manner.
    pub(super) fn setting(self, line: &str) -> Option<(Setting, &str)> {
        let (setting, value) = setting(line)?;
        match self {
            Self::Literal => {
                // The name of any other setting may also be that of a row.
                let is_reserved =
                    matches!(setting, Setting::Replicas | Setting::Rule | Setting::NoOp);
                is_reserved.then_some((setting, value))
            }
            Self::Liberal | Self::Extended => {
                // In `replicas: A. B. C.`, the last full stop belongs to its name, as the others do.
                let names_have_stops = value.contains(". ");
                if names_have_stops {
                    Some((setting, value))
                } else {
                    Some((setting, without_full_stop(value)))
                }
            }
        }
    }
}

/// Splits a line such as `bug: votes-twice`.
pub(super) fn setting(line: &str) -> Option<(Setting, &str)> {
    let (name, value) = line.split_once(COLONS)?;
    let setting = match &*name.trim().to_ascii_lowercase() {
        "replicas" | "servers" => Setting::Replicas,
        "bug" | "bugs" | "rule" | "rules" => Setting::Rule,
        "no-op" | "no-ops" | "noop" => Setting::NoOp,
        "spares" | "spare" => Setting::Spares,
        "pre-vote" | "prevote" | "pre_vote" | "pre vote" => Setting::PreVote,
        "check-quorum" | "checkquorum" | "check_quorum" | "check quorum" => Setting::CheckQuorum,
        _ => return None,
    };
    Some((setting, value))
}
