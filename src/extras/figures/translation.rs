//! The translations of stories and tables, which `build.rs` takes from the gettext files. The page has its own copies.

use raftarium_sentence::{Join, Text, sentence};

include!(concat!(env!("OUT_DIR"), "/narration.rs"));

const ENGLISH: Language = Language {
    code: "en",
    entries: &[],
};
const TRANSLATED: &[Language] = include!(concat!(env!("OUT_DIR"), "/translations.rs"));

/// A language in which the program can draw.
#[derive(Clone, Copy, Debug)]
pub struct Language {
    /// The code, such as `zh-Hans`.
    pub code: &'static str,
    /// The entries, sorted by key.
    entries: &'static [Entry],
}

#[derive(Debug)]
struct Entry {
    key: &'static str,
    /// The English that was translated, and its plural. If it has changed since, the reader gets the new English.
    english: [&'static str; 2],
    /// The translation for a count of one, and that for other counts.
    forms: [&'static str; 2],
}

impl Default for Language {
    fn default() -> Self {
        ENGLISH
    }
}

impl Language {
    /// Iterates over all languages, English first.
    pub fn all() -> impl Iterator<Item = Self> {
        [ENGLISH].into_iter().chain(TRANSLATED.iter().copied())
    }

    /// Returns the language with this code, or else one with the same first part, as `zh-Hans` for `zh-CN`.
    pub fn find(code: &str) -> Option<Self> {
        let base = |code: &str| code.split(['-', '_']).next().map(str::to_ascii_lowercase);
        let tag = code.replace('_', "-");
        let exact = Self::all().find(|language| language.code.eq_ignore_ascii_case(&tag));
        exact.or_else(|| Self::all().find(|language| base(language.code) == base(code)))
    }

    /// Like [`find`](Self::find), for the value of a flag.
    ///
    /// # Errors
    /// If there is no such language. The message lists the languages.
    pub fn parse(code: &str) -> Result<Self, String> {
        let codes: Vec<&str> = Self::all().map(|language| language.code).collect();
        Self::find(code).ok_or_else(|| format!("the languages are {}", codes.join(", ")))
    }

    /// Spells out a text. A sentence without a translation stays English.
    pub fn words(self, text: &Text) -> String {
        match text {
            Text::Plain(text) => text.clone(),
            _ if self.entries.is_empty() => text.english(),
            Text::Sentence(template, values) => {
                let english = template.english(values);
                let entry = self
                    .entry(template.key())
                    .filter(|entry| entry.english.contains(&english));
                let is_one = template.value(values, "count") == Some(&Text::Plain("1".into()));
                let form = entry.map_or(english, |entry| entry.forms[usize::from(!is_one)]);
                self.filled(form, &|name| {
                    template
                        .value(values, name)
                        .map_or_default(|value| self.words(value))
                })
            }
            Text::List(join, items) => self.joined(*join, items),
            Text::Capital(text) => {
                let words = self.words(text);
                words
                    .chars()
                    .take(1)
                    .flat_map(char::to_uppercase)
                    .chain(words.chars().skip(1))
                    .collect()
            }
        }
    }

    fn entry(self, key: &str) -> Option<&'static Entry> {
        let place = self.entries.binary_search_by_key(&key, |entry| entry.key);
        Some(&self.entries[place.ok()?])
    }

    fn joined(self, join: Join, items: &[Text]) -> String {
        if let (Join::And | Join::Or, [rest @ .., second]) = (join, items)
            && !rest.is_empty()
        {
            let first = Text::list(Join::Items, rest);
            return self.words(&if join == Join::And {
                sentence!(list_and, first, second)
            } else {
                sentence!(list_or, first, second)
            });
        }
        let key = match join {
            Join::And | Join::Or | Join::Items => "language.items",
            Join::Phrases => "language.phrases",
            Join::Clauses => "language.clauses",
            Join::Sentences => "language.sentences",
        };
        let items = items.iter().map(|item| self.words(item));
        match self.entry(key) {
            Some(entry) => items
                .collect::<Vec<_>>()
                .join(&self.filled(entry.forms[0], &|_| String::new())),
            None => Text::list(join, items).english(),
        }
    }

    fn filled(self, form: &str, value: &dyn Fn(&str) -> String) -> String {
        let mut words = String::new();
        for (at, piece) in form.split(['{', '}']).enumerate() {
            let part = if at % 2 == 0 {
                piece.into()
            } else {
                value(piece)
            };
            if self.code.starts_with("zh") {
                append_chinese(&mut words, &part);
            } else {
                words += &part;
            }
        }
        words
    }
}

/// Chinese has a space between its characters and Latin letters or digits, but none between its own characters or
/// beside its punctuation. A translator can't know which of these a placeholder will hold.
fn append_chinese(words: &mut String, part: &str) {
    let is_han = |sign: char| matches!(sign, '\u{3400}'..='\u{9fff}');
    let is_punctuation =
        |sign: char| matches!(sign, '\u{3001}'..='\u{303f}' | '\u{ff01}'..='\u{ff60}');
    let (before, after) = (words.trim_end_matches(' '), part.trim_start_matches(' '));
    let gap = match before
        .chars()
        .next_back()
        .zip(after.chars().next())
        .map(<[char; 2]>::from)
    {
        Some(pair) if pair.into_iter().all(is_han) || pair.into_iter().any(is_punctuation) => "",
        Some(pair)
            if pair.into_iter().any(is_han) && pair.iter().any(char::is_ascii_alphanumeric) =>
        {
            " "
        }
        _ => return words.push_str(part),
    };
    words.truncate(before.len());
    words.extend([gap, after]);
}
