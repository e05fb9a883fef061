//! Sentences as data: a key of the catalogue with its arguments. This package is internal to Raftarium, and
//! promises no stable interface.
//!
//! Each package keeps its English in `text/en/SUBJECT.json`. Its build script turns such a file into the macro
//! `text!`, so a missing key or argument is a compile error. [`sentence!`] makes a [`Text`], which the page puts into
//! the reader's language in `www/src/base/text/say.ts`, and which [`Text::english`] spells out for all other callers.

#[cfg(feature = "generate")]
pub mod generate;
#[cfg(feature = "serde")]
mod json;
#[cfg(test)]
mod tests;

use std::fmt::Display;

/// Makes a [`Text`] from a key and its arguments: `sentence!(vote_granted, candidate, term = 3)`. The argument
/// `count` chooses among plural forms. The calling module must include the `text!` macro of its subject.
#[macro_export]
macro_rules! sentence {
    (@ $name:ident) => { $name };
    (@ $name:ident $value:expr) => { $value };
    ($key:ident $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::Text::sentence(
            {
                // Never called. The compiler compares the arguments with the placeholders.
                let _ = || format!(text!(placeholders $key) $(, $name = "")*);
                concat!($(stringify!($name), " ",)* "\0", text!(entry $key))
            },
            &[$(&$crate::sentence!(@ $name $($value)?)),*],
        )
    };
}

/// Makes the [`Template`] of a sentence without placeholders, for a constant.
#[macro_export]
macro_rules! template {
    ($key:ident) => {
        $crate::Template::new(concat!("\0", text!(entry $key)))
    };
}

/// Implements `Display` for a type whose method `text` returns a [`Text`].
#[macro_export]
macro_rules! display_in_english {
    ($type:ty) => {
        impl std::fmt::Display for $type {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(&self.text().english())
            }
        }
    };
}

/// Text whose language is still open. It has no `Display`, so that `format!` can't turn it into English unnoticed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Text {
    /// A name, a number or a user's own text, which is the same in every language.
    Plain(String),
    /// A sentence or phrase of the catalogue, with a value for each of the template's names.
    Sentence(Template, Vec<Text>),
    /// Items that each language joins in its own way.
    List(Join, Vec<Text>),
    /// A text that begins with a capital letter, in languages that have them.
    Capital(Box<Text>),
}

/// The way in which items are joined.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(
    feature = "serde",
    derive(serde::Serialize),
    serde(rename_all = "snake_case")
)]
pub enum Join {
    /// “a, b and c”
    And,
    /// “a, b or c”
    Or,
    /// “a, b, c”, for names and numbers.
    Items,
    /// “a, b, c”, for phrases. Chinese has another comma for these.
    Phrases,
    /// “a; b; c”
    Clauses,
    /// “A. B. C.”, where each item has its own full stop.
    Sentences,
}

/// The names of a sentence's arguments, its key, its English and its English singular, separated by NULs.
///
/// They share one literal, because every reader downloads each pointer in the wasm, and pointers don't compress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Template(&'static str);

impl From<Template> for Text {
    fn from(template: Template) -> Self {
        Self::Sentence(template, Vec::new())
    }
}

impl Template {
    /// Does the work of [`template!`].
    #[doc(hidden)]
    pub const fn new(parts: &'static str) -> Self {
        Self(parts)
    }

    /// Returns the English of a sentence without placeholders. Unlike `text!`, it adds no second copy to the program.
    pub const fn as_str(self) -> &'static str {
        let mut start = self.0.len();
        while self.0.as_bytes()[start - 1] != 0 {
            start -= 1;
        }
        self.0.split_at(start).1
    }

    fn part(self, index: usize) -> Option<&'static str> {
        self.0.split('\0').nth(index)
    }

    fn names(self) -> impl Iterator<Item = &'static str> {
        self.part(0).unwrap_or_default().split_terminator(' ')
    }

    /// Returns the subject and the key, such as `why.votes`.
    pub fn key(self) -> &'static str {
        self.part(1).unwrap_or_default()
    }

    /// Returns the value for a placeholder.
    pub fn value<'a>(self, values: &'a [Text], name: &str) -> Option<&'a Text> {
        values.get(self.names().position(|other| other == name)?)
    }

    /// Returns the English form for these values, with its placeholders.
    pub fn english(self, values: &[Text]) -> &'static str {
        let is_one =
            matches!(self.value(values, "count"), Some(Text::Plain(count)) if count == "1");
        let singular = self.part(3).filter(|_| is_one);
        singular.or(self.part(2)).unwrap_or_default()
    }
}

/// A value for a placeholder: a [`Text`], or anything that has `Display`.
pub trait ToText {
    /// Returns the value as text. The output of `Display` is never translated.
    fn to_text(&self) -> Text;
}

impl<T: Display> ToText for T {
    fn to_text(&self) -> Text {
        Text::Plain(self.to_string())
    }
}

impl ToText for Text {
    fn to_text(&self) -> Text {
        self.clone()
    }
}

impl ToText for &Text {
    fn to_text(&self) -> Text {
        (*self).clone()
    }
}

impl Default for Text {
    fn default() -> Self {
        Self::Plain(String::new())
    }
}

impl Text {
    /// Does the work of [`sentence!`].
    #[doc(hidden)]
    pub fn sentence(template: &'static str, values: &[&dyn ToText]) -> Self {
        let values = values.iter().map(|value| value.to_text());
        Self::Sentence(Template(template), values.collect())
    }

    /// Joins the items that are not empty.
    pub fn list(join: Join, items: impl IntoIterator<Item = impl ToText>) -> Self {
        let items = items.into_iter().map(|item| item.to_text());
        Self::List(join, items.filter(|item| !item.is_empty()).collect())
    }

    /// Appends a sentence.
    #[must_use]
    pub fn then(self, next: Self) -> Self {
        Self::list(Join::Sentences, [self, next])
    }

    /// Begins the text with a capital letter.
    #[must_use]
    pub fn capital(self) -> Self {
        Self::Capital(Box::new(self))
    }

    /// True if the text says nothing.
    pub fn is_empty(&self) -> bool {
        match self {
            Self::Plain(text) => text.is_empty(),
            Self::Sentence(..) => false,
            Self::List(_, items) => items.is_empty(),
            Self::Capital(text) => text.is_empty(),
        }
    }

    /// Returns the text in English.
    pub fn english(&self) -> String {
        match self {
            Self::Plain(text) => text.clone(),
            Self::Sentence(template, values) => {
                // The compiler has checked the braces, so text and names alternate.
                let mut parts = template.english(values).split(['{', '}']);
                let mut english = String::new();
                while let Some(text) = parts.next() {
                    english.push_str(text);
                    let value = parts.next().and_then(|name| template.value(values, name));
                    english.extend(value.map(Self::english));
                }
                english
            }
            Self::List(join, items) => {
                let mut english = String::new();
                for (index, item) in items.iter().enumerate() {
                    let is_last = index + 1 == items.len();
                    english.push_str(match join {
                        _ if index == 0 => "",
                        Join::And if is_last => " and ",
                        Join::Or if is_last => " or ",
                        Join::And | Join::Or | Join::Items | Join::Phrases => ", ",
                        Join::Clauses => "; ",
                        Join::Sentences => " ",
                    });
                    english.push_str(&item.english());
                }
                english
            }
            Self::Capital(text) => {
                let mut english = text.english();
                if let Some(first) = english.get_mut(..1) {
                    first.make_ascii_uppercase();
                }
                english
            }
        }
    }
}
