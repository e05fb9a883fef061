//! Finds the fields of a map, however a language prints it: JSON, EDN, Python, Ruby or Rust. Logs contain all
//! of these, often truncated, so a parser for one language is not enough.

/// The fields in a text.
pub struct Fields<'a>(Vec<Key<'a>>);

/// The name of a field whose value has not been read yet.
struct Key<'a> {
    depth: usize,
    name: &'a str,
    /// The rest of the text, which begins with the value.
    rest: &'a str,
}

/// A field, with the first token of its value.
pub(crate) struct Field<'a> {
    /// The number of brackets around the field.
    pub(crate) depth: usize,
    pub(crate) name: &'a str,
    /// The value, or only the opening bracket of a map or a list.
    pub(crate) value: &'a str,
}

impl<'a> Fields<'a> {
    /// Finds the fields in a text.
    pub fn of(text: &'a str) -> Self {
        let (mut names, mut depth, mut rest) = (Vec::new(), 0_usize, text);
        let mut is_keyword = false;
        while !rest.is_empty() {
            let (token, after) = rest.split_at(token_length(rest));
            rest = after;
            match token.as_bytes()[0] {
                b'{' | b'[' | b'(' => depth += 1,
                b'}' | b']' | b')' => depth = depth.saturating_sub(1),
                b' ' | b',' | b':' => {}
                first => {
                    let after = if first == b'"' && !is_keyword {
                        past_lone_colon(after)
                    } else {
                        after
                    };
                    let value = after
                        .strip_prefix("=>")
                        .or_else(|| after.strip_prefix([':', '=']));
                    if value.is_some() || is_keyword {
                        rest = value.unwrap_or(after).trim_start();
                        let name = bare(token);
                        names.push(Key { depth, name, rest });
                    }
                }
            }
            is_keyword = token == ":";
        }
        Self(names)
    }

    /// Returns all fields, in the order of the text.
    pub(crate) fn all(self) -> impl Iterator<Item = Field<'a>> {
        self.0.into_iter().map(|Key { depth, name, rest }| {
            let rest = rest.strip_prefix("Some(").unwrap_or(rest);
            let value = rest.strip_prefix(':').unwrap_or(rest);
            let length = if value.is_empty() {
                0
            } else {
                token_length(value)
            };
            let value = &value[..length];
            Field { depth, name, value }
        })
    }

    /// Returns the value of the outermost field with this name, ignoring the name's case. The value keeps its
    /// quotes or brackets.
    pub fn raw(&self, name: &str) -> Option<&'a str> {
        let named = self
            .0
            .iter()
            .filter(|key| key.name.eq_ignore_ascii_case(name));
        let rest = named.min_by_key(|key| key.depth)?.rest;
        Some(form(rest.strip_prefix("Some(").unwrap_or(rest)))
    }

    /// Returns the value of the outermost field with this name, without quotes or the colon of a keyword.
    pub fn word(&self, name: &str) -> Option<&'a str> {
        self.raw(name).map(bare)
    }

    /// Returns the value of the outermost field with one of these names, which must consist of lowercase
    /// letters. A field's case and separators are ignored: `leaderterm` matches `leaderTerm`, `leader_term`
    /// and `leader-term`.
    pub fn any_of(&self, names: &[&str]) -> Option<&'a str> {
        let found = self.0.iter().filter(|key| {
            let letters = key
                .name
                .bytes()
                .filter(u8::is_ascii_alphabetic)
                .map(|it| it.to_ascii_lowercase());
            names.iter().any(|name| letters.clone().eq(name.bytes()))
        });
        self.word(found.min_by_key(|key| key.depth)?.name)
    }

    /// Returns the value of the outermost field of this name, if it is a whole number.
    pub fn number(&self, name: &str) -> Option<u64> {
        self.word(name)?.parse().ok()
    }
}

/// Skips the space before a `:` or `=>` that separates a name from its value. In EDN, a colon after a space
/// begins the next keyword, so the colon must be followed by a space too.
fn past_lone_colon(text: &str) -> &str {
    if text.starts_with(" : ") || text.starts_with(" =>") {
        &text[1..]
    } else {
        text
    }
}

/// Returns a value without its quotes, or without the colon of a keyword.
pub fn bare(value: &str) -> &str {
    // Python 2 writes u'text'.
    value
        .trim_start_matches("u'")
        .trim_matches(['"', '\''])
        .trim_start_matches(':')
}

/// Returns the items of a list, set or map.
pub fn items(list: &str) -> impl Iterator<Item = &str> {
    forms(
        list.trim_start_matches('#')
            .strip_prefix(['[', '{', '('])
            .unwrap_or_default(),
    )
}

/// Returns the names and values of an EDN map.
pub fn pairs(map: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut items = items(map);
    std::iter::from_fn(move || Some((bare(items.next()?), items.next()?)))
}

/// Returns the sequence of values at the start of a text.
pub fn forms(mut rest: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        rest = rest.trim_start_matches(|it: char| it.is_whitespace() || it == ',');
        let item = form(rest);
        rest = &rest[item.len()..];
        (!item.is_empty()).then_some(item)
    })
}

/// Returns the outermost maps in a text.
pub fn maps(mut rest: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        rest = &rest[rest.find('{')?..];
        let map = form(rest);
        rest = &rest[map.len()..];
        Some(map)
    })
}

/// Returns the first value of a text, including any nested brackets.
fn form(text: &str) -> &str {
    let mut depth = 0;
    let mut at = usize::from(text.starts_with([':', '#']));
    while at < text.len() {
        match text.as_bytes()[at] {
            b'{' | b'[' | b'(' => depth += 1,
            b'}' | b']' | b')' if depth == 0 => break,
            b'}' | b']' | b')' => depth -= 1,
            _ => {}
        }
        at += token_length(&text[at..]);
        if depth == 0 {
            break;
        }
    }
    &text[..at]
}

/// Returns the length of the first token: a quoted string, a word, or one punctuation mark. An unclosed
/// string ends with its line.
fn token_length(text: &str) -> usize {
    let bytes = text.as_bytes();
    if let quote @ (b'"' | b'\'') = bytes[0] {
        let mut at = 1;
        while at < bytes.len() && bytes[at] != quote && bytes[at] != b'\n' {
            at += if bytes[at] == b'\\' { 2 } else { 1 };
        }
        return bytes.len().min(at + 1);
    }
    let ends = |it: &u8| {
        matches!(
            it,
            0..=b' ' | b'"' | b',' | b':' | b'=' | b'(' | b')' | b'[' | b']' | b'{' | b'}'
        )
    };
    bytes.iter().position(ends).unwrap_or(bytes.len()).max(1)
}
