//! Draws a block as one line of HTML, which needs no wasm and can be read without scripts.
//!
//! The elements are `div`s and `span`s with classes that begin with `raft-`, because a host styles paragraphs, figures
//! and common class names. The outermost keeps the block's text, from which the script can make a live tag.

use std::fmt::Write as _;

use raftarium_sentence::{Text, sentence};

use super::block::Content;
use super::{Block, Locale, story_html, table_html};
use crate::svg::Colours;
use crate::text::printable::one_line;

/// The width of a picture in a column of notes. `figure.css.ts` has both widths in `em`.
pub(super) const WIDE: i32 = 688;
/// The width of a picture on a phone.
pub(super) const NARROW: i32 = 328;

impl Block<'_> {
    /// Returns the figure. `script` is the address of the light script, if the author serves it.
    pub fn html(&mut self, locale: Locale, script: Option<&str>) -> Option<String> {
        let content = match &self.content {
            Content::Faulty => return None,
            Content::Story(story) => story_html::draw(self, story, locale),
            Content::Table(table, answers) => {
                Ok(table_html::draw(&self.options, table, answers, locale))
            }
        };
        let content = self.or_noted(content)?;
        let (options, mut html) = (&self.options, String::from("<div"));
        for (name, value) in [
            // MathJax 2 and 3 would take parts of a caption for formulas.
            (
                "class",
                Some("raft-figure tex2jax_ignore mathjax_ignore".into()),
            ),
            ("id", options.id.clone()),
            ("lang", Some(locale.code.into())),
            (
                "style",
                options.width.map(|width| format!("max-width:{width}px")),
            ),
            ("data-raft-theme", options.theme.clone()),
            (
                "data-answers",
                options.shows_answers().then(|| "shown".into()),
            ),
            ("data-tag", Some(self.kind.tag().into())),
            ("data-text", Some(self.text.into())),
            (
                "data-failed",
                Some((locale.translate)(&sentence!(not_loaded))),
            ),
        ] {
            if let Some(value) = value {
                write!(html, " {name}=\"{}\"", escaped(&value)).expect("it is a string");
            }
        }
        // Generators correct a relative link when they move a page, as mdBook does for printing.
        let link = script.map(|address| {
            format!(
                "<a class=\"raft-script\" href=\"{}\" hidden></a>",
                escaped(address)
            )
        });
        html.extend([
            ">",
            &link.unwrap_or_default(),
            &div("raft-box", &content),
            "</div>",
        ]);
        // Templates and formulas may be expanded after us. Only the author's own text has these signs.
        Some(html.replace('{', "&#123;").replace('$', "&#36;"))
    }
}

impl Locale<'_> {
    pub(super) fn html(self, text: &Text) -> String {
        plain(&(self.translate)(text))
    }

    pub(super) fn button(self, action: &str, label: &Text) -> String {
        format!(
            "<button type=\"button\" data-do=\"{action}\">{}</button>",
            self.html(label)
        )
    }
}

/// Returns nothing for empty content.
pub(super) fn div(class: &str, html: &str) -> String {
    if html.is_empty() {
        return String::new();
    }
    format!("<div class=\"{class}\">{html}</div>")
}

/// Returns words as one line of HTML.
pub(super) fn plain(words: &str) -> String {
    escaped(&one_line(words))
}

/// Escapes a text for HTML or a double-quoted attribute. The result is one line, even if the text has several.
pub fn escaped(text: &str) -> String {
    let mut html = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' | '<' | '>' | '"' | '{' | '\n' | '\t' => {
                write!(html, "&#{};", u32::from(character)).expect("it is a string");
            }
            _ if character.is_control() => {}
            _ => html.push(character),
        }
    }
    html
}

/// Returns colours that follow the page's theme, through the variables of `figure.css.ts`.
pub(super) fn page_colours() -> Colours {
    let mut colours = Colours::of(false);
    for (name, colour) in colours.themed() {
        *colour = format!("var(--_{name})");
    }
    colours
}
