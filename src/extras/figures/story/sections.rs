//! Sorts a story's lines into sections, so that the names and the opening table can be read before the statements.
//!
//! [`classify`] looks at one line alone. The first rule that fits counts:
//!
//! | rule | examples | kind |
//! |---|---|---|
//! | begins with a setting's name | `replicas: A B C`, `no-op: yes` | `Setting` |
//! | begins with `>` | `> A is elected.` | `Caption` |
//! | has a verb | `A wins`, `? A leads` | `Statement` |
//! | has a colon or a bar, or no word after the first | `A: 1 1`, `A 1 1` | `Row` |
//! | anything else | `my node 1 1`, `A wnis` | `Unclear` |
//!
//! [`Sections::of`] then adds the context: the table ends at the first statement.
//!
//! A text is read in up to three [`Manner`]s, until one fits. Each counts more words as keywords than the one before.

use super::grammar::begins_like_mark;
use super::lines::lines;
use super::manner::{COLONS, Manner, Setting};
use super::question;
use super::tokens::{caption, tokens, without_full_stop};

/// The lines of a story by their kind, each with its number.
#[derive(Default)]
pub(super) struct Sections<'a> {
    /// The text after each `replicas:`.
    pub(super) replicas: Vec<(usize, &'a str)>,
    /// The text after each `spares:`.
    pub(super) spares: Vec<(usize, &'a str)>,
    /// The rows of the table of logs with which a story may open.
    pub(super) table: Vec<(usize, &'a str)>,
    table_has_colons: bool,
    /// The other settings, and all statements.
    pub(super) others: Vec<(usize, &'a str)>,
}

impl<'a> Sections<'a> {
    pub(super) fn of(text: &'a str, manner: Manner) -> Self {
        let mut sections = Self::default();
        let mut table_has_ended = false;
        for (number, line) in lines(text) {
            let line = manner.line(line);
            let kind = classify(line, manner);
            if sections.ends_table(kind) {
                table_has_ended = true;
            }
            match kind {
                LineKind::Setting(Setting::Replicas, names) => {
                    sections.replicas.push((number, names));
                }
                LineKind::Setting(Setting::Spares, names) => sections.spares.push((number, names)),
                LineKind::Row | LineKind::Unclear if !table_has_ended => {
                    sections.add_row(number, line);
                }
                _ => sections.others.push((number, line)),
            }
        }
        sections
    }

    fn add_row(&mut self, number: usize, line: &'a str) {
        self.table_has_colons |= line.contains(COLONS);
        self.table.push((number, line));
    }

    /// True if no row can follow a line of this kind.
    fn ends_table(&self, kind: LineKind) -> bool {
        let author_uses_colons = self.table_has_colons || !self.replicas.is_empty();
        match kind {
            LineKind::Statement => true,
            // Such an author would have put a colon into a row, so the line is a mistyped statement.
            LineKind::Unclear => author_uses_colons,
            LineKind::Setting(..) | LineKind::Caption | LineKind::Row => false,
        }
    }
}

/// True if the text has a line that a mere table of logs would not have.
pub(super) fn has_story_lines(text: &str, manner: Manner) -> bool {
    let mut has_captions = false;
    let mut has_rows = false;
    for (_, line) in lines(text) {
        match classify(line, manner) {
            LineKind::Setting(..) | LineKind::Statement => return true,
            LineKind::Caption => has_captions = true,
            LineKind::Row | LineKind::Unclear => has_rows = true,
        }
    }
    // Captions alone prove nothing: if a table is quoted in Markdown, all its lines begin with `>`.
    has_captions && has_rows
}

#[derive(Clone, Copy)]
enum LineKind<'a> {
    /// A setting, with the text after its colon.
    Setting(Setting, &'a str),
    Caption,
    Statement,
    Row,
    /// Either a row whose name has several words, or a statement with a mistyped verb.
    Unclear,
}

fn classify(line: &str, manner: Manner) -> LineKind<'_> {
    if let Some((setting, value)) = manner.setting(line) {
        LineKind::Setting(setting, value)
    } else if caption(line).is_some() {
        LineKind::Caption
    } else if is_statement(line, manner) {
        LineKind::Statement
    } else if looks_like_row(line) {
        LineKind::Row
    } else {
        LineKind::Unclear
    }
}

/// True if the line has a verb, and that verb is not just a part of a row.
fn is_statement(line: &str, manner: Manner) -> bool {
    // An author's own wording of a question, and a comment, may have any words.
    let line = question::statement_in(line);
    let line = line.split_once(" # ").map_or(line, |(before, _)| before);
    // `mark A > x: 1` is also a valid row, of a replica called `mark A > x`. The earlier manners read it as that.
    if manner == Manner::Extended && is_mark_with_words(line) {
        return true;
    }

    match split_at_label(line) {
        // `store: 1 1` is the log of a replica called `store`.
        Some((_, rest)) if begins_like_log(rest) => false,
        // A verb after the colon may be in an entry's command, so only the label counts.
        Some((label, _)) => has_verb(label, manner),
        // This is a row of a table in Markdown.
        None if line.starts_with('|') => false,
        None => has_verb(line, manner),
    }
}

/// True for `mark A > term: 2`, whose words could make it look like a row.
fn is_mark_with_words(line: &str) -> bool {
    let before_colon = line.split(COLONS).next().unwrap_or(line);
    begins_like_mark(line) && (before_colon.contains(" >") || before_colon.contains('＞'))
}

/// Splits `A: 1 1` into the label `A` and the rest. The colons in `host:80` and in `"a: b"` end no label.
fn split_at_label(line: &str) -> Option<(&str, &str)> {
    let (label, rest) = line.split_once(COLONS)?;
    // `tokens` fails if the label leaves a quotation mark open.
    let is_label = rest.starts_with(' ') && tokens(label).is_ok();
    is_label.then_some((label, rest.trim()))
}

/// True if the text begins with a term, with the `?` of an unknown log, or with `empty`.
fn begins_like_log(text: &str) -> bool {
    text.starts_with(|first: char| first.is_ascii_digit() || first == '?')
        || text.starts_with("empty")
}

fn has_verb(text: &str, manner: Manner) -> bool {
    tokens(without_full_stop(text)).is_ok_and(|words| manner.finds_verb(&words))
}

/// True if the line has a table's separator, or no word after its first.
fn looks_like_row(line: &str) -> bool {
    let mut after_name = line.split_whitespace().skip(1);
    let has_more_words = after_name.any(|word| word.starts_with(char::is_alphabetic));
    let has_separator = line.contains(COLONS) || line.contains('|');
    has_separator || !has_more_words
}
