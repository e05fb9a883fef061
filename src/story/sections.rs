//! Sorts a story's lines into names, rows of the opening table, and the rest, before any name is known.
//!
//! ```text
//! replicas: A B C    names
//! A: 1 1             the table, which ends at the first event
//! no-op: yes         the rest
//! A wins             the rest
//! ```

use super::grammar::{has_basic_verb, has_verb};
use super::lines::{lines, without_marker};
use super::question;
use super::tokens::{caption, tokens};

const COLONS: [char; 2] = [':', '：'];

/// The lines of a story by their kind, each with its number.
#[derive(Default)]
pub(super) struct Sections<'a> {
    /// The text after each `replicas:`.
    pub(super) replicas: Vec<(usize, &'a str)>,
    /// The text after each `spares:`.
    pub(super) spares: Vec<(usize, &'a str)>,
    pub(super) table: Vec<(usize, &'a str)>,
    /// The other settings, and all statements.
    pub(super) others: Vec<(usize, &'a str)>,
}

impl<'a> Sections<'a> {
    pub(super) fn of(text: &'a str, manner: Manner) -> Self {
        let mut sections = Self::default();
        let mut events_have_begun = false;
        let mut rows_have_colons = false;
        for (number, line) in lines(text) {
            let line = manner.line(line);
            match manner.setting(line) {
                Some((Setting::Replicas, names)) => sections.replicas.push((number, names)),
                Some((Setting::Spares, names)) => sections.spares.push((number, names)),
                Some(_) => sections.others.push((number, line)),
                None if caption(line).is_some() => sections.others.push((number, line)),
                None => {
                    // After names with colons, a line that is unlike a row is a mistyped event.
                    let expects_colon = rows_have_colons || !sections.replicas.is_empty();
                    events_have_begun = events_have_begun
                        || is_event(line, manner)
                        || (expects_colon && !looks_like_row(line));
                    if events_have_begun {
                        sections.others.push((number, line));
                    } else {
                        rows_have_colons |= line.contains(COLONS);
                        sections.table.push((number, line));
                    }
                }
            }
        }
        sections
    }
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

/// A way to read a text. Links carry stories, so one that has a literal reading keeps it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Manner {
    /// `spares: 1 1` is a log, and `C.` is a name.
    Literal,
    /// Lines may be items of a list, and no log has the name of a setting or a verb.
    Liberal,
}

impl Manner {
    /// Returns the part of a line that is read.
    fn line(self, line: &str) -> &str {
        match self {
            Self::Literal => line,
            Self::Liberal => without_marker(line),
        }
    }

    /// Returns the kind and the value of a setting, if the line is one in this manner.
    pub(super) fn setting(self, line: &str) -> Option<(Setting, &str)> {
        let (setting, value) = setting(line)?;
        match (self, setting) {
            (Self::Literal, Setting::Spares | Setting::PreVote | Setting::CheckQuorum) => None,
            (Self::Liberal, _) if !value.contains(". ") => {
                Some((setting, value.trim_end_matches(['.', '。'])))
            }
            _ => Some((setting, value)),
        }
    }
}

/// True if the text has a setting, an event, or a caption beside other lines.
pub(super) fn has_story_lines(text: &str, manner: Manner) -> bool {
    // All lines of a table that is quoted in Markdown look like captions.
    let has_captions = lines(text).any(|(_, line)| caption(line).is_some());
    let mut others = lines(text).filter(|(_, line)| caption(line).is_none());
    others.any(|(_, line)| has_captions || manner.setting(line).is_some() || is_event(line, manner))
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

/// True if the line has a verb, and that verb is neither in the name of a log nor in one of its commands.
fn is_event(line: &str, manner: Manner) -> bool {
    let line = question::parts(line).map_or(line, |(claim, _)| claim);
    let line = line.split_once(" # ").map_or(line, |(before, _)| before);

    let has_verb = |text: &str| {
        tokens(text.trim_end_matches(['.', '。'])).is_ok_and(|words| match manner {
            Manner::Literal => has_basic_verb(&words),
            Manner::Liberal => has_verb(&words),
        })
    };
    // A colon without a space after it is part of a name, such as `host:80`.
    if let Some((name, after)) = line.split_once(COLONS)
        && after.starts_with(' ')
        && tokens(name).is_ok()
    {
        let after = after.trim();
        let is_log = after.starts_with(|next: char| next.is_ascii_digit() || next == '?')
            || after.starts_with("empty");
        return !is_log && has_verb(name);
    }
    !line.starts_with('|') && has_verb(line)
}

/// True if the line has a table's separator, or no word after its first.
fn looks_like_row(line: &str) -> bool {
    let mut after_name = line.split_whitespace().skip(1);
    line.contains([':', '：', '|']) || !after_name.any(|word| word.starts_with(char::is_alphabetic))
}
