//! Reads the *info* of a code block: the words after its opening fence. All adapters use this module, so that they warn
//! of the same things.
//!
//! | info | result |
//! |---|---|
//! | `raft-story`, `{raft-story}` or `raft-story [Title]` | a story |
//! | `{.raft-logs #longest width=300}` | a table with an id and a width |
//! | `raft-logs answers` | a table, and a warning that options belong in the first line |
//! | `raft-log` | no block of ours, and a warning about the name |
//!
//! A *fence* is the backticks or tildes around a code block. The words follow pandoc's notation: `.name` is a class,
//! `#name` is an id, and `name=value` is an option. A *generator* is a tool that makes a site of Markdown.

use raftarium_input::plain::echo;

use crate::blocks::BlockKind;
use crate::tables::first_line;

const UNKNOWN_KIND: &str = "This block is not checked. Did you mean `raft-story` or `raft-logs`?";
/// The directives of Sphinx's Markdown whose contents are code. Those of any other, such as `{note}`, are Markdown.
const CODE_DIRECTIVES: [&str; 7] = [
    "code",
    "code-block",
    "code-cell",
    "sourcecode",
    "raw",
    "markdown",
    "md",
];

/// The meaning of the words after a fence.
#[derive(Default)]
pub(crate) struct FenceInfo {
    /// Absent if the block is neither a story nor a table.
    pub(crate) kind: Option<BlockKind>,
    /// The names and values of the options that a fence may have: `id` and `width`.
    pub(crate) attributes: Vec<(String, String)>,
    /// A sentence for each word that is ignored.
    pub(crate) warnings: Vec<String>,
    /// A sentence for each word that only pandoc's filter understands.
    pub(crate) warnings_without_pandoc: Vec<String>,
    /// True if the block's text goes into the page as HTML: `{raw} html` in Sphinx, or `{=html}` in pandoc.
    pub(crate) is_raw_html: bool,
}

impl FenceInfo {
    pub(crate) fn read(info: &str) -> Self {
        let words = words_of(info);
        Self {
            is_raw_html: info.starts_with('{') && (words == ["raw", "html"] || words == ["=html"]),
            ..Self::of_words(&words)
        }
    }

    /// Reads words such as `.raft-logs`, `#longest` and `width=300`.
    pub(crate) fn of_words(words: &[String]) -> Self {
        let mut info = Self::default();
        let mut is_misspelt = false;
        let mut other_words = Vec::new();
        for (position, word) in words.iter().enumerate() {
            // The code's language is the first word, or any class, as in `{#longest .raft-logs}`.
            let may_be_language = position == 0 || word.starts_with('.');
            // Some generators allow a suffix, as in `raft-story:line-numbers`.
            let name = word.split(':').next().unwrap_or_default();
            let name = name.trim_matches(['.', '{', '}']);
            match BlockKind::named(name) {
                Some(kind) if may_be_language => info.kind = Some(kind),
                None if may_be_language && resembles_ours(name) => is_misspelt = true,
                _ => other_words.push(word),
            }
        }
        if info.kind.is_some() {
            for word in other_words {
                info.add(word);
            }
        } else if is_misspelt {
            info.warnings.push(UNKNOWN_KIND.into());
        }
        info
    }

    /// Takes a word other than the language: keeps an id or a width, skips a generator's class, and warns of the rest.
    fn add(&mut self, word: &str) {
        let (name, value) = match word.strip_prefix('#') {
            Some(id) => ("id", id),
            None => word.split_once('=').unwrap_or((word, "")),
        };
        let ignored = |advice| format!("`{}` after the fence is ignored: {advice}.", echo(word));
        let is_share_of_line = name == "width"
            && value
                .strip_suffix('%')
                .is_some_and(|number| number.parse::<f64>().is_ok());
        if name == "caption" || name == "fig-cap" || is_share_of_line {
            let advice = "only pandoc's filter takes it";
            self.warnings_without_pandoc.push(ignored(advice));
        } else if (name == "id" || name == "width") && !value.is_empty() {
            self.attributes.push((name.into(), value.into()));
        } else if !is_class_for_generator(word) {
            let advice = "options belong in the block's first line, as in `# answers range=2-4`";
            self.warnings.push(ignored(advice));
        }
    }
}

/// True if a code block is really a box with Markdown in it: `{note}` in Sphinx, or `admonish` in mdBook.
pub(crate) fn opens_box(info: &str) -> bool {
    let first_word = info.split_whitespace().next().unwrap_or_default();
    let in_braces = first_word.strip_prefix('{');
    let Some(name) = in_braces.and_then(|rest| rest.strip_suffix('}')) else {
        return first_word == "admonish";
    };
    // Braces also occur in `{.python}`, `{code-block}` and `{raft-story}`, which are no boxes.
    name.starts_with(char::is_alphabetic)
        && !CODE_DIRECTIVES.contains(&name)
        && !resembles_ours(name)
}

/// True for a language such as `raft-story`, `Raft_Logs` or `raft`.
fn resembles_ours(language: &str) -> bool {
    language.to_ascii_lowercase().starts_with("raft")
}

/// True for `.fragment`, but not for `.answers`, which is meant as one of our options.
fn is_class_for_generator(word: &str) -> bool {
    let Some(class) = word.strip_prefix('.') else {
        return false;
    };
    // Ask the reader of a block's first line whether it knows the word, as it does in `# answers`.
    first_line::options(&format!("# {class}")).is_empty()
}

/// Splits `{.raft-story caption="An election"}` into `.raft-story` and `caption=An election`.
fn words_of(info: &str) -> Vec<String> {
    let mut words = Vec::new();
    let mut word = String::new();
    let mut open_quote = None;
    for sign in info.chars() {
        match sign {
            // Between quotation marks, every character belongs to the word. The marks themselves are dropped.
            _ if open_quote == Some(sign) => open_quote = None,
            _ if open_quote.is_some() => word.push(sign),
            '"' | '\'' => open_quote = Some(sign),
            // The rest is the title of a tab, which the generator shows.
            '[' => break,
            ' ' | '\t' | ',' | '{' | '}' => words.push(std::mem::take(&mut word)),
            _ => word.push(sign),
        }
    }
    words.push(word);
    // Python-Markdown writes `{: .raft-story}`, whose colon means nothing.
    words.retain(|word| !word.is_empty() && word != ":");
    words
}
