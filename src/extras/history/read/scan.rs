//! Finds where the forms (values) of a JSON or EDN text begin and end, by tracking brackets, strings and
//! comments. Other modules parse the contents.
//!
//! The scanner does not recurse, so no nesting is too deep.

use raftarium_input::comment;

use super::ReadError;

/// The language of a text: JSON or EDN.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Syntax {
    Json,
    Edn,
}

/// A lexical token of JSON or EDN.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Token {
    /// An opening bracket. Holds the bracket that closes it.
    Open(u8),
    /// A closing bracket.
    Close(u8),
    /// A token that is a complete form, such as a number or a string.
    Atom,
    /// An annotation on the next form, such as `#inst`. The reader ignores the annotation and keeps the form.
    Tag,
    /// A marker that discards the next form.
    Discard,
}

/// A token with its length in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Lexeme {
    pub(super) token: Token,
    pub(super) length: usize,
}

/// The result of scanning for the first form of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Found {
    /// The byte range of a form, without its tags or any discarded forms before it.
    Form { start: usize, end: usize },
    /// The text up to this offset holds only white space, comments and discarded forms.
    Passed(usize),
    /// A closing bracket at this offset.
    Close(usize),
    /// The text holds only white space and comments.
    Nothing,
    /// The form is incomplete, and more input is available.
    Unfinished,
}

impl Syntax {
    /// Detects the language of a text from its first map. Returns `None` if more input is needed.
    ///
    /// A JSON object begins with a string and a colon; an EDN map does not.
    pub(super) fn of(bytes: &[u8], whole: bool) -> Option<Self> {
        let mut at = 0;
        loop {
            at += Self::Edn.blanks(&bytes[at..], whole);
            match Self::Edn.token(&bytes[at..], whole) {
                Ok(Some(Lexeme {
                    token: Token::Open(b'}'),
                    length: 1,
                })) => at += 1,
                Ok(Some(Lexeme {
                    token: Token::Open(_),
                    length,
                })) => {
                    at += length;
                    continue;
                }
                Ok(Some(Lexeme {
                    token: Token::Tag | Token::Discard,
                    ..
                })) => return Some(Self::Edn),
                // There is nothing but comments.
                Ok(None) => return whole.then_some(Self::Edn),
                Err(_) if bytes[at] == b'#' => return Some(Self::Edn),
                _ => return Some(Self::Json),
            }
            at += Self::Edn.blanks(&bytes[at..], whole);
            let rest = &bytes[at..];
            // A slash begins a JSON comment; EDN has no such comments.
            if rest.first() == Some(&b'/') {
                return Some(Self::Json);
            }
            let name = match Self::Edn.token(rest, whole) {
                Ok(Some(Lexeme {
                    token: Token::Close(_),
                    ..
                }))
                | Err(_) => return Some(Self::Json),
                Ok(Some(lexeme)) => lexeme.length,
                Ok(None) if whole => return Some(Self::Json),
                Ok(None) => return None,
            };
            if rest[0] != b'"' {
                return Some(Self::Edn);
            }
            at += name + Self::Edn.blanks(&rest[name..], whole);
            return match bytes.get(at) {
                Some(b':') => Some(Self::Json),
                Some(_) => Some(Self::Edn),
                None => whole.then_some(Self::Json),
            };
        }
    }

    /// Returns the number of leading bytes that are white space, commas or comments. An unfinished line
    /// comment counts only if `whole` says that no input follows `bytes`.
    pub(super) fn blanks(self, bytes: &[u8], whole: bool) -> usize {
        let mut at = 0;
        while let Some(&byte) = bytes.get(at) {
            match byte {
                b' ' | b'\t' | b'\r' | b'\n' | b'\x0b' | b'\x0c' | b',' => at += 1,
                b';' if self == Self::Edn => {
                    match bytes[at..].iter().position(|&byte| byte == b'\n') {
                        Some(length) => at += length,
                        None if whole => at = bytes.len(),
                        None => break,
                    }
                }
                b'/' if self == Self::Json => match comment(&bytes[at..], whole) {
                    Some(length) => at += length,
                    None => break,
                },
                _ => break,
            }
        }
        at
    }

    /// Returns the first token and its length, or `None` if the token is incomplete or there is none.
    pub(super) fn token(self, bytes: &[u8], whole: bool) -> Result<Option<Lexeme>, &'static str> {
        let Some(&first) = bytes.first() else {
            return Ok(None);
        };
        let edn = self == Self::Edn;
        let (token, length) = match (first, bytes.get(1)) {
            (b'{', _) => (Token::Open(b'}'), 1),
            (b'[', _) => (Token::Open(b']'), 1),
            (b'(', _) => (Token::Open(b')'), 1),
            (b'}' | b']' | b')', _) => (Token::Close(first), 1),
            (b'"', _) => return self.text(bytes, 0, whole),
            (b':', _) if !edn => (Token::Atom, 1),
            // The end of this comment has not been read yet.
            (b'/', _) if !edn && !whole => return Ok(None),
            (b';', _) if edn => return Ok(None),
            (b'\'' | b'`' | b'~' | b'@', _) if edn => (Token::Tag, 1),
            (b'^', _) if edn => (Token::Discard, 1),
            (b'#' | b'\\', None) if edn && !whole => return Ok(None),
            (b'#', Some(b'{')) if edn => (Token::Open(b'}'), 2),
            (b'#', Some(b'(')) if edn => (Token::Open(b')'), 2),
            (b'#', Some(b'_' | b'^')) if edn => (Token::Discard, 2),
            (b'#', Some(b'"')) if edn => return self.text(bytes, 1, whole),
            (b'#', Some(b'#' | b'\'')) if edn => {
                return Ok(self.word(bytes, 2, Token::Atom, whole));
            }
            (b'#', _) if edn => {
                let word = self.word(bytes, 1, Token::Tag, whole);
                if word.is_some_and(|word| word.length == 1) {
                    return Err("a # has no name after it");
                }
                return Ok(word);
            }
            // An EDN character literal may be a bracket, so skip the character after the backslash.
            (b'\\', Some(&lead)) if edn => {
                let length = match lead {
                    0xf0.. => 4,
                    0xe0.. => 3,
                    0xc0.. => 2,
                    _ => 1,
                };
                return Ok(self.word(bytes, 1 + length, Token::Atom, whole));
            }
            _ => return Ok(self.word(bytes, 1, Token::Atom, whole)),
        };
        Ok(Some(Lexeme { token, length }))
    }

    /// Scans a string whose opening quotation mark is at `from`.
    fn text(self, bytes: &[u8], from: usize, whole: bool) -> Result<Option<Lexeme>, &'static str> {
        let mut at = from + 1;
        while let Some(&byte) = bytes.get(at) {
            match byte {
                b'"' => {
                    return Ok(Some(Lexeme {
                        token: Token::Atom,
                        length: at + 1,
                    }));
                }
                b'\\' => at += 2,
                b'\n' if self == Self::Json => return Err("the line ends inside a string"),
                _ => at += 1,
            }
        }
        if whole {
            return Err("a string is not closed: a \" is missing");
        }
        Ok(None)
    }

    /// Scans a token that extends to the next delimiter.
    fn word(self, bytes: &[u8], from: usize, token: Token, whole: bool) -> Option<Lexeme> {
        let ends = |&byte: &u8| match byte {
            b' ' | b'\t' | b'\r' | b'\n' | b'\x0b' | b'\x0c' | b',' | b'{' | b'}' | b'[' | b']'
            | b'(' | b')' | b'"' => true,
            b';' => self == Self::Edn,
            b':' => self == Self::Json,
            _ => false,
        };
        let rest = bytes.get(from..).unwrap_or_default();
        let length = match rest.iter().position(ends) {
            Some(length) => from + length,
            None if whole => bytes.len(),
            None => return None,
        };
        Some(Lexeme { token, length })
    }

    /// Finds the first form in `bytes`, and where it ends.
    pub(super) fn form(self, bytes: &[u8], whole: bool) -> Result<Found, ReadError> {
        let mut open: Vec<(u8, usize)> = Vec::new();
        let (mut at, mut start) = (0, 0);
        // The number of forms still to be discarded, and whether a tag or discard marker requires a form to
        // follow.
        let (mut discards, mut announced) = (0, false);
        loop {
            at += self.blanks(&bytes[at..], whole);
            let token = self.token(&bytes[at..], whole);
            let Some(Lexeme { token, length }) = token.map_err(|error| ReadError::at(at, error))?
            else {
                if !whole {
                    return Ok(Found::Unfinished);
                }
                return match open.first() {
                    Some(&(close, opened_at)) => {
                        let cause = format!("is not closed: a {} is missing", char::from(close));
                        Err(ReadError::at(opened_at, cause))
                    }
                    None if announced => Err(ReadError::at(at, "a tag has no value after it")),
                    None => Ok(Found::Nothing),
                };
            };
            if open.is_empty() {
                start = at;
            }
            match token {
                Token::Open(close) => open.push((close, at)),
                Token::Close(_) if open.is_empty() && !announced => return Ok(Found::Close(at)),
                Token::Close(close) => {
                    if open.pop().is_none_or(|(expected, _)| expected != close) {
                        let cause = format!("a {} has no opening bracket", char::from(close));
                        return Err(ReadError::at(at, cause));
                    }
                }
                Token::Tag => announced |= open.is_empty(),
                Token::Discard if open.is_empty() => {
                    discards += 1;
                    announced = true;
                }
                Token::Atom | Token::Discard => {}
            }
            at += length;
            let ended = matches!(token, Token::Atom | Token::Close(_)) && open.is_empty();
            if ended && discards == 0 {
                return Ok(Found::Form { start, end: at });
            }
            if ended {
                discards -= 1;
                if discards == 0 {
                    return Ok(Found::Passed(at));
                }
            }
        }
    }
}
