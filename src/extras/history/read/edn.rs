//! Parses an event in EDN, Clojure's notation, in which Jepsen keeps its histories.
//!
//! `clojure_reader` parses the fields that the checker needs. All other fields are skipped, so nothing in an
//! `:error` can make a history unreadable. Tags are ignored: `#tag 1` is 1.

use std::borrow::Cow;

use clojure_reader::edn::{self, Edn};
use clojure_reader::error::Code;

use super::scan::{Found, Lexeme, Syntax, Token};
use super::{DEPTH_MAX, Datum, ReadError, Value, Written};
use crate::value::{Entry, Number};

/// The longest number that is read, in characters.
const NUMBER_LENGTH_MAX: usize = 4096;
/// The maximum total number of opening brackets, tags and discard markers in one field, whether they are
/// nested or not.
const NESTED_MAX: usize = 64;

/// Splits an event into fields.
pub(super) fn written(text: &str) -> Result<Written<'_>, ReadError> {
    let mut written = Written::new(text, read);
    let inside = 1..text.len() - 1;
    let mut at = inside.start;
    while let Some(key) = form(text, at, inside.end)? {
        let Some(value) = form(text, key.end, inside.end)? else {
            let cause = "a key in the map has no value";
            return Err(ReadError::at(key.end, cause));
        };
        at = value.end;
        let name = key
            .text
            .strip_prefix(':')
            .unwrap_or(key.text.trim_matches('"'));
        if let Some(name) = written.repeated(name) {
            return Err(ReadError::new(name, "appears twice"));
        }
        written.set(name, value.text);
    }
    Ok(written)
}

/// The source text of one EDN form.
#[derive(Clone, Copy)]
pub(super) struct FormText<'a> {
    pub(super) text: &'a str,
    /// The offset in the surrounding text at which the form ends.
    pub(super) end: usize,
}

/// Returns the first EDN form in `text[from..to]`, or `None` if there is no form.
pub(super) fn form(
    text: &str,
    mut from: usize,
    to: usize,
) -> Result<Option<FormText<'_>>, ReadError> {
    loop {
        let rest = &text[from..to];
        match Syntax::Edn.form(rest.as_bytes(), true) {
            Ok(Found::Form { start, end }) => {
                return Ok(Some(FormText {
                    text: &rest[start..end],
                    end: from + end,
                }));
            }
            Ok(Found::Passed(length)) => from += length,
            Ok(_) => return Ok(None),
            Err(error) => return Err(ReadError::at(from + error.at.unwrap_or(0), error.what)),
        }
    }
}

pub(super) fn read(text: &str) -> Result<Datum, String> {
    let text = prepared(text)?;
    let edn = edn::read_string(&text).map_err(|error| describe(&error.code))?;
    datum(&edn, DEPTH_MAX)
}

fn datum(edn: &Edn, depth: usize) -> Result<Datum, String> {
    Ok(Datum::Scalar(match edn {
        // `check_bounds` has limited the number of tags, so this recursion is shallow.
        Edn::Tagged(_, inner) => return datum(inner, depth),
        Edn::Vector(_) | Edn::List(_) if depth == 0 => {
            return Ok(Datum::Other("lists nested three deep"));
        }
        Edn::Vector(items) | Edn::List(items) => {
            let items = items.iter().map(|item| datum(item, depth - 1));
            return Ok(Datum::List(items.collect::<Result<_, _>>()?));
        }
        Edn::Set(_) => return Ok(Datum::Other("a set")),
        Edn::Map(map) => {
            let entries = map.iter().map(|(key, value)| {
                Ok(Entry {
                    key: whole(key)?,
                    value: whole(value)?,
                })
            });
            return Ok(Datum::Map(entries.collect::<Result<_, String>>()?));
        }
        Edn::Nil => Value::Null,
        Edn::Bool(truth) => Value::Boolean(*truth),
        Edn::Str(text) => Value::from(&**text),
        Edn::Key(name) => Value::Word(format!(":{name}").into()),
        Edn::Symbol(name) => Value::Word((**name).into()),
        Edn::Char(character) => Value::Word(format!("\\{character}").into()),
        Edn::Int(number) => Value::from(*number),
        Edn::BigInt(number) => decimal(&number.to_string())?,
        Edn::BigDec(number) => {
            let (digits, decimals) = number.as_bigint_and_exponent();
            decimal(&format!("{digits}e{}", -i128::from(decimals)))?
        }
        Edn::Rational((above, below)) => ratio(*above, *below),
        _ => return Err("has an unsupported type".into()),
    }))
}

/// Converts any EDN form, including a collection, into a single `Value`. The recursion is shallow, because a
/// field has few brackets.
fn whole(edn: &Edn) -> Result<Value, String> {
    let items: Result<Vec<Value>, String> = match edn {
        Edn::Tagged(_, inner) => return whole(inner),
        Edn::Vector(items) | Edn::List(items) => items.iter().map(whole).collect(),
        Edn::Set(items) => items.iter().map(whole).collect(),
        other => match datum(other, 0)? {
            Datum::Scalar(value) => return Ok(value),
            Datum::Map(entries) => return Ok(Value::map(entries)),
            _ => return Err("has an unsupported type".into()),
        },
    };
    Ok(Value::list(&items?))
}

fn decimal(text: &str) -> Result<Value, String> {
    let number = Number::from_json(text).map(Value::Number);
    number.ok_or_else(|| "the exponent is out of range".into())
}

/// Converts a ratio to a number if at most 18 decimals express it exactly, and otherwise to a word such as
/// `1/3`.
fn ratio(above: i64, below: i64) -> Value {
    let (mut divisor, mut rest) = (below.unsigned_abs(), above.unsigned_abs());
    while rest != 0 {
        (divisor, rest) = (rest, divisor % rest);
    }
    let divisor = i128::from(divisor);
    let (above, below) = (i128::from(above) / divisor, i128::from(below) / divisor);
    // 10^18 times 2^63 fits in an `i128`.
    let mut decimals = (0..=18).map(|decimals| (decimals, 10_i128.pow(decimals)));
    if let Some((decimals, power)) = decimals.find(|(_, power)| power % below == 0) {
        let number = Number::from_json(&format!("{}e-{decimals}", above * (power / below)));
        return Value::Number(number.expect("the exponent is small"));
    }
    Value::Word(format!("{above}/{below}").into())
}

fn describe(code: &Code) -> String {
    match code {
        Code::InvalidNumber | Code::InvalidRadix(_) => "is not a valid number".into(),
        Code::InvalidChar => "has an invalid character".into(),
        Code::InvalidEscape => "has a string with an invalid escape".into(),
        Code::InvalidTag => "has an invalid tag".into(),
        Code::HashMapDuplicateKey => "is a map with a duplicate key".into(),
        Code::SetDuplicateKey => "is a set with a duplicate item".into(),
        _ => "can't be read as EDN".into(),
    }
}

/// Rewrites the escapes in a value so that `clojure_reader` can parse it. The library knows only the escapes
/// of the EDN specification, and Clojure writes some more. Rejects `##Inf`, `##NaN`, and values that fail
/// `check_bounds`.
fn prepared(text: &str) -> Result<Cow<'_, str>, String> {
    if text.starts_with("##") {
        return Err("must be a finite number".into());
    }
    if text.len() > NESTED_MAX {
        check_bounds(text.as_bytes())?;
    }
    if !text.contains('\\') {
        return Ok(Cow::Borrowed(text));
    }
    let mut prepared = String::with_capacity(text.len());
    let mut in_text = false;
    let mut rest = text;
    while let Some(at) = rest.find(['"', '\\']) {
        prepared.push_str(&rest[..=at]);
        let is_mark = rest.as_bytes()[at] == b'"';
        rest = &rest[at + 1..];
        if is_mark {
            in_text = !in_text;
            continue;
        }
        if let Some(Escape { character, length }) = escape(rest, in_text) {
            if in_text && !matches!(character, '"' | '\\') {
                prepared.pop();
            }
            prepared.push(character);
            rest = &rest[length..];
        } else if let Some(character) = rest.chars().next() {
            prepared.push(character);
            rest = &rest[character.len_utf8()..];
        }
    }
    prepared.push_str(rest);
    Ok(Cow::Owned(prepared))
}

/// Rejects a field with too many brackets and tags, or with a huge number, which would take the library very
/// long to parse.
fn check_bounds(text: &[u8]) -> Result<(), String> {
    let (mut at, mut nested) = (0, 0);
    loop {
        at += Syntax::Edn.blanks(&text[at..], true);
        let Ok(Some(Lexeme { token, length })) = Syntax::Edn.token(&text[at..], true) else {
            return Ok(());
        };
        match token {
            Token::Open(_) | Token::Tag | Token::Discard => nested += 1,
            Token::Close(_) | Token::Atom => {}
        }
        if nested > NESTED_MAX {
            return Err("is too large or too deeply nested to be a single value".into());
        }
        let is_number = matches!(text[at], b'0'..=b'9' | b'+' | b'-');
        if is_number && length > NUMBER_LENGTH_MAX {
            let cause = format!("has a number of more than {NUMBER_LENGTH_MAX} characters");
            return Err(cause);
        }
        at += length;
    }
}

/// A decoded escape sequence.
#[derive(Clone, Copy)]
struct Escape {
    character: char,
    /// The number of bytes that the sequence has after its first backslash.
    length: usize,
}

/// Decodes an escape that the library does not know. `rest` is the text after the backslash, and `in_text` is
/// true inside a string. Returns `None` for any other escape.
fn escape(rest: &str, in_text: bool) -> Option<Escape> {
    let ends = |character: char| !character.is_ascii_alphanumeric();
    let word = &rest[..rest.find(ends).unwrap_or(rest.len())];
    let decoded = |character, length| Some(Escape { character, length });
    match (in_text, word) {
        (true, _) if word.starts_with('b') => decoded('\u{8}', 1),
        (true, _) if word.starts_with('f') => decoded('\u{c}', 1),
        (false, "backspace") => decoded('\u{8}', word.len()),
        (false, "formfeed") => decoded('\u{c}', word.len()),
        (true, _) => by_number(rest),
        (false, _) if word.len() == 5 => by_number(rest),
        (false, _) => None,
    }
}

/// Decodes a Unicode escape such as `u00e9`, or a surrogate pair of two.
fn by_number(rest: &str) -> Option<Escape> {
    let unit = |rest: &str| {
        let digits = rest.strip_prefix('u')?.get(..4)?;
        u16::from_str_radix(digits, 16).ok()
    };
    let first = unit(rest)?;
    if let Some(Ok(character)) = char::decode_utf16([first]).next() {
        return Some(Escape {
            character,
            length: 5,
        });
    }
    let second = unit(rest[5..].strip_prefix('\\')?)?;
    match char::decode_utf16([first, second]).next() {
        Some(Ok(character)) => Some(Escape {
            character,
            length: 11,
        }),
        _ => None,
    }
}
