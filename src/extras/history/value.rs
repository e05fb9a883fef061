//! The values in a history: scalars of JSON and EDN, compared exactly.

use std::borrow::Cow;
use std::fmt::{self, Write as _};
use std::sync::Arc;

use raftarium_input::plain;
use serde::ser::Error as _;
use serde::{Serialize, Serializer};
use serde_json::value::RawValue;

use super::list;

/// A register's value or key: a scalar of JSON or EDN.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    /// No value. In the key-value store, this represents an absent key.
    #[default]
    Null,
    /// `true` or `false`.
    Boolean(bool),
    /// A number.
    Number(Number),
    /// A text.
    Text(Arc<str>),
    /// Any other EDN scalar, as it is written: a keyword (`:a`), a symbol (`a`), a character (`\a`), or a
    /// ratio without a short decimal form (`1/3`). This variant also holds a map or list that is treated as
    /// one value. Such a map or list is stored as canonical JSON, so two are equal if their contents are.
    Word(Arc<str>),
}

/// An exact decimal number. Numbers are compared as quantities: `1`, `1.0` and `10e-1` are equal, while
/// 9007199254740992 and 9007199254740993 differ.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Number(Repr);

/// The canonical form of a number: an integer that fits in an `i64` is always `Whole`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Repr {
    Whole(i64),
    Decimal(Arc<Decimal>),
}

/// `digits` × 10^`exponent`. The digits neither begin nor end with a zero.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Decimal {
    negative: bool,
    digits: Box<str>,
    exponent: i64,
}

/// An entry of a map: a key with its value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Entry {
    /// The key.
    pub key: Value,
    /// The value.
    pub value: Value,
}

impl Value {
    /// Encodes a list as a single value.
    pub(super) fn list(items: &[Self]) -> Self {
        let items: Vec<String> = items.iter().map(Self::to_string).collect();
        Self::Word(format!("[{}]", items.join(", ")).into())
    }

    /// Encodes a map as a single value, which does not depend on the order of the entries.
    pub(super) fn map(mut entries: Vec<Entry>) -> Self {
        entries.sort();
        let entries = entries.iter().map(|Entry { key, value }| match key {
            Self::Text(_) | Self::Word(_) if !key.is_whole() => format!("{key}: {value}"),
            // Put any other key in quotes, because JSON allows only texts as names.
            _ => format!("{}: {value}", Self::from(&*key.to_string())),
        });
        let entries: Vec<String> = entries.collect();
        Self::Word(format!("{{{}}}", entries.join(", ")).into())
    }

    /// True if the value is a map or a list.
    fn is_whole(&self) -> bool {
        matches!(self, Self::Word(text) if text.starts_with(['{', '[']))
    }

    /// Reads one JSON scalar.
    ///
    /// # Errors
    /// A description of why the text is not a valid scalar.
    pub(crate) fn from_json(text: &str) -> Result<Self, String> {
        match text.as_bytes().first() {
            Some(b'n') => Ok(Self::Null),
            Some(b't') => Ok(Self::Boolean(true)),
            Some(b'f') => Ok(Self::Boolean(false)),
            Some(b'"') => serde_json::from_str(text)
                .map(Self::Text)
                .map_err(|error| plain::said(&error)),
            Some(b'[') => Err("must be a JSON scalar, not an array".into()),
            Some(b'{') => Err("must be a JSON scalar, not an object".into()),
            _ => Number::from_json(text)
                .map(Self::Number)
                .ok_or_else(|| "the exponent is out of range".into()),
        }
    }
}

impl Number {
    /// Parses a text that is known to be a JSON number. Returns `None` if the exponent is out of range.
    pub(super) fn from_json(text: &str) -> Option<Self> {
        if let Ok(whole) = text.parse() {
            return Some(Self(Repr::Whole(whole)));
        }
        let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
        let (negative, mantissa) = match mantissa.strip_prefix('-') {
            Some(rest) => (true, rest),
            None => (false, mantissa),
        };
        let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
        let digits = format!("{whole}{fraction}");
        let digits = digits.trim_start_matches('0');
        let significant = digits.trim_end_matches('0');
        if significant.is_empty() {
            return Some(Self::from(0));
        }
        let zeros = i64::try_from(digits.len() - significant.len()).ok()?;
        let decimals = i64::try_from(fraction.len()).ok()?;
        let exponent: i64 = exponent.parse().ok()?;
        let exponent = exponent.checked_sub(decimals)?.checked_add(zeros)?;
        // 2^63 has 19 digits.
        if let Some(zeros) = usize::try_from(exponent).ok().filter(|&zeros| zeros < 19) {
            let sign = if negative { "-" } else { "" };
            if let Ok(whole) = format!("{sign}{significant}{:0<zeros$}", "").parse() {
                return Some(Self(Repr::Whole(whole)));
            }
        }
        Some(Self(Repr::Decimal(Arc::new(Decimal {
            negative,
            digits: significant.into(),
            exponent,
        }))))
    }

    /// Converts an unsigned integer.
    pub(super) fn of(number: u64) -> Self {
        Self::from_json(&number.to_string()).expect("it has no exponent")
    }

    /// Returns the number if it is a non-negative integer below 2^63.
    pub(super) fn as_u64(&self) -> Option<u64> {
        match self.0 {
            Repr::Whole(whole) => u64::try_from(whole).ok(),
            Repr::Decimal(_) => None,
        }
    }
}

impl From<i64> for Number {
    fn from(number: i64) -> Self {
        Self(Repr::Whole(number))
    }
}

impl From<i64> for Value {
    fn from(number: i64) -> Self {
        Self::Number(number.into())
    }
}

impl From<bool> for Value {
    fn from(boolean: bool) -> Self {
        Self::Boolean(boolean)
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::Text(text.into())
    }
}

impl<T: Into<Value>> From<Option<T>> for Value {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::Null, Into::into)
    }
}

/// The maximum number of characters of a value that the short format `{:#}` prints.
const SHORT_CHARS_MAX: usize = 60;

/// Formats the value as JSON. `{:#}` formats it for people: it truncates long values and escapes control
/// characters.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Null => f.write_str("null"),
            Self::Boolean(boolean) => boolean.fmt(f),
            Self::Number(number) if f.alternate() => f.write_str(&short(&number.to_string())),
            Self::Number(number) => number.fmt(f),
            Self::Text(text) if let Some(json) = list::to_json(text) => {
                Self::Word(json.into()).fmt(f)
            }
            Self::Text(text) | Self::Word(text) => {
                let is_short = f.alternate();
                let text = if is_short {
                    short(text)
                } else {
                    Cow::from(&**text)
                };
                let json = if self.is_whole() {
                    text.into_owned()
                } else {
                    serde_json::to_string(&*text).map_err(|_| fmt::Error)?
                };
                if !is_short {
                    return f.write_str(&json);
                }
                // JSON leaves some control characters unescaped.
                for character in json.chars() {
                    if character.is_control() {
                        write!(f, "\\u{:04x}", u32::from(character))?;
                    } else {
                        f.write_char(character)?;
                    }
                }
                Ok(())
            }
        }
    }
}

/// Truncates a long text, and appends an ellipsis.
fn short(text: &str) -> Cow<'_, str> {
    match text.char_indices().nth(SHORT_CHARS_MAX) {
        Some((end, _)) => Cow::from(format!("{}…", &text[..end])),
        None => Cow::from(text),
    }
}

/// Formats the number as JSON, without an exponent unless that would be long.
impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const WRITTEN_OUT_MAX: usize = 24;
        let decimal = match &self.0 {
            Repr::Whole(whole) => return whole.fmt(f),
            Repr::Decimal(decimal) => decimal,
        };
        let Decimal {
            negative,
            ref digits,
            exponent,
        } = **decimal;
        if negative {
            f.write_str("-")?;
        }
        match usize::try_from(exponent.unsigned_abs()) {
            Ok(zeros) if exponent >= 0 && digits.len() + zeros <= WRITTEN_OUT_MAX => {
                write!(f, "{digits}{:0<zeros$}", "")
            }
            Ok(decimals) if exponent < 0 && decimals < digits.len() => {
                let (whole, fraction) = digits.split_at(digits.len() - decimals);
                write!(f, "{whole}.{fraction}")
            }
            Ok(decimals) if exponent < 0 && decimals <= WRITTEN_OUT_MAX => {
                write!(f, "0.{digits:0>decimals$}")
            }
            _ => write!(f, "{digits}e{exponent}"),
        }
    }
}

impl Serialize for Value {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        RawValue::from_string(self.to_string())
            .map_err(S::Error::custom)?
            .serialize(serializer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn value(text: &str) -> Value {
        Value::from_json(text).expect("it is a scalar")
    }

    #[test]
    fn numbers_are_equal_if_they_are_the_same_quantity() {
        for (one, other) in [
            ("1", "1.0"),
            ("1", "10e-1"),
            ("-2.50", "-25E-1"),
            ("0", "-0.00e7"),
            ("1200", "1.2e+3"),
        ] {
            assert_eq!(value(one), value(other));
        }
        for (one, other) in [
            ("9007199254740992", "9007199254740993"),
            ("0.1", "0.10000000000000000001"),
            ("1", "-1"),
            ("1", "\"1\""),
            ("0", "false"),
            ("0", "null"),
            ("10", "1"),
        ] {
            assert_ne!(value(one), value(other));
        }
        assert_eq!(value("-1200"), Value::from(-1200));
        assert_eq!(value("0"), Value::from(0));
        assert_eq!(value("true"), Value::from(true));
        assert_eq!(value("false"), Value::from(false));
    }

    #[test]
    fn a_value_is_written_as_json() {
        for text in [
            "null",
            "true",
            "false",
            "0",
            "7",
            "-1200",
            "2.5",
            "-0.025",
            "0.12",
            "100000000000000000000000",
            "1e24",
            "1234567890123456789012345e0",
            "1234567890123456789012345.5",
            "0.000000000000000000000001",
            "1e-25",
            "1e400",
            "3e-99",
            "\"a\\n\\\"b\"",
            "\"\"",
        ] {
            assert_eq!(value(text).to_string(), text);
            assert_eq!(serde_json::to_string(&value(text)).expect("data"), text);
        }
        assert_eq!(value("1.50e1").to_string(), "15");
    }

    #[test]
    fn a_value_in_short_is_for_a_person() {
        let long = "é".repeat(5_000);
        let said = format!("{:#}", Value::from(&*long));
        assert_eq!(said, format!("\"{}…\"", "é".repeat(60)));
        let digits = format!("{:#}", value(&"7".repeat(99)));
        assert_eq!(digits, format!("{}…", "7".repeat(60)));
        let obeyed = Value::from("\u{1b}[31m\u{9b}\u{7f}");
        assert_eq!(format!("{obeyed:#}"), "\"\\u001b[31m\\u009b\\u007f\"");
        assert_eq!(format!("{:#}", Value::from("a")), "\"a\"");
        // The default format does not truncate.
        assert_eq!(Value::from(&*long).to_string().chars().count(), 5_002);
    }

    #[test]
    fn a_map_is_one_value_whatever_the_order() {
        let map = |names: [&str; 2]| {
            let entries = names.map(|name| Entry {
                key: name.into(),
                value: name.len().to_string().as_str().into(),
            });
            Value::map(entries.into())
        };
        assert_eq!(map(["a", "bc"]), map(["bc", "a"]));
        assert_ne!(map(["a", "bc"]), map(["a", "b"]));
        let list = Value::list(&[1.into(), Value::Null, map(["a", "bc"])]);
        let whole = Value::map(vec![Entry {
            key: 7.into(),
            value: list,
        }]);
        let json = r#"{"7": [1, null, {"a": "1", "bc": "2"}]}"#;
        assert_eq!(whole.to_string(), json);
        assert_eq!(serde_json::to_string(&whole).expect("data"), json);
    }

    #[test]
    fn the_error_for_a_non_scalar_names_its_kind() {
        assert!(Value::from_json("[1]").is_err_and(|error| error.contains("array")));
        assert!(Value::from_json("{}").is_err_and(|error| error.contains("object")));
        assert!(Value::from_json("1e99999999999999999999").is_err());
        assert!(Value::from_json("\"\\ud800\"").is_err());
    }
}
