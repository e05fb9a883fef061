//! A JSON tree that preserves the order of fields and duplicate fields.

use std::fmt::{self, Write as _};

use raftarium_text::printable::is_printed;
use serde::de::{self, Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};

/// A JSON value.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Tree {
    Null,
    Truth(bool),
    /// A whole number that is not negative.
    Whole(u64),
    /// Any other number, such as a negative or fractional one, or one too large for `u64`.
    Float(f64),
    Text(String),
    List(Vec<Tree>),
    Object(Vec<Field>),
}

/// A field of a JSON object.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Field {
    pub(super) name: String,
    pub(super) tree: Tree,
}

impl<'de> Deserialize<'de> for Tree {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Any;

        impl<'de> Visitor<'de> for Any {
            type Value = Tree;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("any JSON")
            }

            fn visit_unit<E: de::Error>(self) -> Result<Tree, E> {
                Ok(Tree::Null)
            }

            fn visit_bool<E: de::Error>(self, truth: bool) -> Result<Tree, E> {
                Ok(Tree::Truth(truth))
            }

            fn visit_u64<E: de::Error>(self, number: u64) -> Result<Tree, E> {
                Ok(Tree::Whole(number))
            }

            #[expect(clippy::cast_precision_loss, reason = "it is refused in any case")]
            fn visit_i64<E: de::Error>(self, number: i64) -> Result<Tree, E> {
                Ok(Tree::Float(number as f64))
            }

            /// Parses the digits of a number that is not passed as an integer.
            fn visit_bytes<E: de::Error>(self, digits: &[u8]) -> Result<Tree, E> {
                let number = str::from_utf8(digits).ok().and_then(|it| it.parse().ok());
                match number.filter(|it: &f64| it.is_finite()) {
                    Some(number) => Ok(Tree::Float(number)),
                    None => Err(E::custom("this number is too large")),
                }
            }

            fn visit_str<E: de::Error>(self, text: &str) -> Result<Tree, E> {
                Ok(Tree::Text(text.to_owned()))
            }

            fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Tree, A::Error> {
                let mut items = Vec::new();
                while let Some(item) = list.next_element()? {
                    items.push(item);
                }
                Ok(Tree::List(items))
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Tree, A::Error> {
                let mut fields = Vec::new();
                while let Some((name, tree)) = map.next_entry()? {
                    fields.push(Field { name, tree });
                }
                Ok(Tree::Object(fields))
            }
        }

        deserializer.deserialize_any(Any)
    }
}

impl Tree {
    /// Describes the value for an error message of the form "must be …, not …".
    pub(super) fn describe(&self) -> String {
        match self {
            Self::Null => "null".into(),
            Self::Truth(truth) => truth.to_string(),
            Self::Whole(number) => number.to_string(),
            Self::Float(number) => format_float(*number),
            Self::Text(text) => {
                format!("the string \"{}\"", shown(text))
            }
            Self::List(_) => "a list".into(),
            Self::Object(_) => "an object".into(),
        }
    }
}

/// The maximum number of characters of a file's string that a message quotes.
const TEXT_CHARS_MAX: usize = 60;

/// Prepares a string from a file for quoting in a message. Unprintable characters are escaped as in JSON, so
/// that they can't break the line or control a terminal. A long string is truncated.
pub(super) fn shown(text: &str) -> String {
    let mut shown = String::new();
    for character in text.chars().take(TEXT_CHARS_MAX) {
        if is_printed(character) {
            shown.push(character);
        } else {
            let _ = write!(shown, "\\u{:04x}", u32::from(character));
        }
    }
    if text.chars().nth(TEXT_CHARS_MAX).is_some() {
        shown.push('…');
    }
    shown
}

/// Formats a number as JSON does, so that 1e300 is not written with 301 digits.
pub(super) fn format_float(number: f64) -> String {
    let number = serde_json::Number::from_f64(number).map(|it| it.to_string());
    let number = number.unwrap_or_else(|| "no number".into());
    number.strip_suffix(".0").unwrap_or(&number).to_owned()
}
