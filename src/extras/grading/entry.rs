//! The unit of input: a row, a line, a mail or a file.

use raftarium_text::printable::printed;
use xxhash_rust::xxh64::xxh64;

use super::codes;
use super::files::Unread;
use super::lines::without_markup;
use super::number::Number;

/// The number of characters of a submission that the teacher is shown.
const EXCERPT_CHARACTERS: usize = 400;
/// The number of bytes of a submission from which its excerpt is made.
const EXCERPT_SOURCE_BYTES: usize = 1 << 15;
/// The number of characters to which a code is shortened in an excerpt.
const CODE_CHARACTERS: usize = 16;

/// The kind of input that an entry was read from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Origin {
    /// A row of a table, a line of a list, or a mail.
    #[default]
    Row,
    File,
    MoodleFile,
    CanvasFile,
}

/// A submission, or a row of a class list.
#[derive(Clone, Debug, Default)]
pub(super) struct Entry {
    pub(super) origin: Origin,
    /// The name of the entry in a file of answers. It does not depend on the other files or on the chosen columns.
    pub(super) key: String,
    /// The path of the entry's file.
    pub(super) path: String,
    pub(super) name: String,
    /// True if `name` comes from a field for names, and is not just the best label that there is.
    pub(super) has_name: bool,
    /// True if the entry has only codes, and `name` is the student number that they were made with.
    pub(super) is_nameless: bool,
    /// The text that identifies the student in printed results: the name, and details such as the student number.
    pub(super) label: String,
    /// The text in which a student's name, address or login is looked for. A slash separates its parts.
    pub(super) clues: String,
    pub(super) number: Number,
    /// The student's internal id in Moodle or Canvas. This is not the student number.
    pub(super) id: Option<u64>,
    pub(super) email: Option<String>,
    pub(super) login: String,
    /// The values in the further columns that identify students.
    pub(super) aliases: Vec<String>,
    pub(super) group: String,
    /// The submission's status on the platform, if it is unusual, such as that of a draft or of late work.
    pub(super) status: Option<String>,
    pub(super) codes: Vec<String>,
    /// The numbers that the codes were made with, if each student has their own cluster.
    pub(super) seeds: Vec<u64>,
    /// The text of the row or line without its codes.
    pub(super) words: String,
    /// The beginning of the student's answer.
    pub(super) excerpt: String,
    pub(super) unread: Option<Unread>,
    /// True if the entry is a mail, a file, or a row with an answer, even one without a code.
    pub(super) has_answer: bool,
    /// The index of the student's row in the main table, which gets the points.
    pub(super) row: Option<usize>,
    /// The students with whom the entry was matched. It is empty if the entry keeps its own name.
    pub(super) owners: Vec<usize>,
    /// The reason why the teacher should check whose submission this is.
    pub(super) caution: Option<Caution>,
}

/// The reason why the teacher should check whose submission this is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Caution {
    /// A detail differs from the list's, but fits no other student either.
    Differs(Detail),
    /// The match depends on whether some digits are a date or a student number.
    MayBeDate,
    /// A folder names the student, and the rest of the path may name a stranger.
    OnlyFolder,
    /// There is no class list, and only the name agrees with another row.
    SameName,
}

/// A detail by which a student is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Detail {
    Name,
    Number,
    Email,
    Id,
    Login,
}

impl Entry {
    pub(super) fn new(name: String, label: String, codes: Vec<String>) -> Self {
        let or_unknown = |text: String| {
            if text.is_empty() {
                "?".to_owned()
            } else {
                text
            }
        };
        Self {
            clues: name.clone(),
            name: or_unknown(name),
            label: or_unknown(label),
            codes,
            ..Self::default()
        }
    }

    /// Returns an entry of which only a free text is known, such as a path.
    pub(super) fn named(text: &str) -> Self {
        let text = printed(text);
        Self {
            number: Number::Hint(text.clone()),
            ..Self::new(text.clone(), text, Vec::new())
        }
    }

    pub(super) fn is_file(&self) -> bool {
        self.origin != Origin::Row
    }

    pub(super) fn is_submission(&self) -> bool {
        self.has_answer || !self.codes.is_empty()
    }

    /// True if the entry is a file of which nothing but the path is known. Another such file may be the same student's.
    pub(super) fn is_unmatched_file(&self) -> bool {
        self.origin == Origin::File && self.owners.is_empty()
    }

    /// Returns the name with one identifier, which distinguishes namesakes.
    pub(super) fn identity(&self) -> String {
        let number = Some(self.number.cell().to_owned()).filter(|number| !number.is_empty());
        let id = self.id.map(|id| id.to_string());
        match number.or_else(|| self.email.clone()).or(id) {
            Some(detail) if detail != self.name => printed(&format!("{}, {detail}", self.name)),
            _ => self.label.clone(),
        }
    }

    /// Returns the key of a row, a line or a mail. It is a checksum, because a later export may have another order.
    pub(super) fn row_key(&self) -> String {
        let content = format!("{} {}", self.words, self.codes.concat());
        format!("row-{:08x}", xxh64(content.as_bytes(), 0) >> 32)
    }

    /// Returns whether two rows have the same login, or `None` if one has none. Some forms call the address a login.
    pub(super) fn same_login(&self, other: &Self) -> Option<bool> {
        let [own, others] = [&self.login, &other.login].map(|login| {
            let is_login = login.contains(char::is_alphanumeric) && !login.contains('@');
            is_login.then(|| login.trim_start_matches('#').to_lowercase())
        });
        Some(own? == others?)
    }

    /// Takes the missing details from the same student's row in another class list.
    pub(super) fn complete_from(&mut self, other: &Self) {
        self.id = self.id.or(other.id);
        self.email = self.email.take().or_else(|| other.email.clone());
        self.status = self.status.take().or_else(|| other.status.clone());
        self.aliases.extend_from_slice(&other.aliases);
        if self.number.cell().is_empty() && !other.number.cell().is_empty()
            || self.number.likely().is_empty() && !other.number.likely().is_empty()
        {
            self.number = other.number.clone();
        }
        for (own, others) in [
            (&mut self.login, &other.login),
            (&mut self.group, &other.group),
        ] {
            if own.is_empty() {
                own.clone_from(others);
            }
        }
    }
}

/// Returns the beginning of an answer as one line, without markup and with its codes shortened.
pub(super) fn excerpt(answer: &str) -> String {
    let mut text = answer[..answer.floor_char_boundary(EXCERPT_SOURCE_BYTES)].to_owned();
    for found in codes::find(&text).into_iter().rev() {
        if let Some(start) = found.code.get(..CODE_CHARACTERS) {
            text.replace_range(found.range, &format!(" {start}… "));
        }
    }
    let text = printed(&without_markup(&text, " "));
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    match text.char_indices().nth(EXCERPT_CHARACTERS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}
