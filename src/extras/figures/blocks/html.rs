//! Writes HTML. In this folder a `String` is raw text and an [`Html`] is markup, so the compiler refuses text that has
//! not been escaped.
//!
//! For example, `Element::new("p").class("note").containing(Html::text("a < b"))` gives
//! `<p class="note">a &#60; b</p>`. Markup has no line breaks, so that it can be a part of a list in Markdown.

use std::fmt::Write as _;
use std::ops::{Add, AddAssign};

use raftarium_text::printable::one_line;

/// Markup in which all text is escaped. `+` joins two pieces.
#[derive(Clone, Debug, Default)]
pub struct Html(String);

impl Html {
    /// Returns the markup, to be written into a page.
    pub fn into_markup(self) -> String {
        self.0
    }

    /// Escapes raw text, and makes it one line.
    pub(super) fn text(text: &str) -> Self {
        Self(escaped(&one_line(text)))
    }

    /// Accepts a picture or a caption from a painter, which has escaped the author's text itself.
    pub(super) fn from_painter(markup: &str) -> Self {
        Self(markup.into())
    }

    /// Escapes every `{` and `$`, also in a painter's markup. A site generator may process the page later, and would
    /// take them for the start of a template or a formula.
    pub(super) fn safe_from_templates(self) -> Self {
        Self(self.0.replace('{', "&#123;").replace('$', "&#36;"))
    }
}

impl AddAssign for Html {
    fn add_assign(&mut self, next: Self) {
        self.0.push_str(&next.0);
    }
}

impl Add for Html {
    type Output = Self;

    fn add(mut self, next: Self) -> Self {
        self += next;
        self
    }
}

/// An element that can still get attributes.
pub(super) struct Element {
    name: &'static str,
    /// The attributes so far, each after a space.
    attributes: Html,
}

impl Element {
    pub(super) fn new(name: &'static str) -> Self {
        Self {
            name,
            attributes: Html::default(),
        }
    }

    /// Adds an attribute, whose value is raw text.
    pub(super) fn set(mut self, name: &'static str, value: &str) -> Self {
        self.attributes += Html(format!(" {name}=\"{}\"", escaped(value)));
        self
    }

    pub(super) fn class(self, class: &str) -> Self {
        self.set("class", class)
    }

    /// Completes the element with its content and its end tag.
    pub(super) fn containing(self, content: Html) -> Html {
        let start = Html(format!("<{}{}>", self.name, self.attributes.0));
        let end = Html(format!("</{}>", self.name));
        start + content + end
    }

    /// Completes an element that has no end tag, such as `img`.
    pub(super) fn self_closing(self) -> Html {
        Html(format!("<{}{} />", self.name, self.attributes.0))
    }
}

/// Wraps content in a `div`. Empty content gets none, because its margins would take room.
pub(super) fn div(class: &str, content: Html) -> Html {
    if content.0.is_empty() {
        return content;
    }
    Element::new("div").class(class).containing(content)
}

/// Hides content until the reader clicks on its summary. This needs no script.
pub(super) fn details(summary: Html, content: Html) -> Html {
    let summary = Element::new("summary").containing(summary);
    Element::new("details").containing(summary + content)
}

/// Escapes a text for an element or a double-quoted attribute.
fn escaped(text: &str) -> String {
    let mut markup = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' | '<' | '>' | '"' | '{' | '\n' | '\t' => {
                write!(markup, "&#{};", u32::from(character)).expect("it is a string");
            }
            _ if character.is_control() => {}
            _ => markup.push(character),
        }
    }
    markup
}
