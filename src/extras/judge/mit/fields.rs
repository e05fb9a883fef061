//! Finds the fields of Figure 2 in a solution's structs, whatever their exact names and nesting.

use serde_json::Value as Json;

use crate::data::keys::EntryId;

/// The keys under which `render.go` gives the length of a slice of bytes, and of the middle of a long list.
pub(super) const BYTES: &str = "bytes";
pub(super) const OMITTED: &str = "omitted";

/// A field of an entry with one of these words in its name holds the command.
pub(super) const COMMAND_WORDS: [&str; 2] = ["command", "cmd"];
/// A term with one of these words in its name belongs to an entry, not to the peer that sends it.
const ENTRY_WORDS: [&str; 8] = [
    "pre", "last", "conflict", "log", "entry", "snap", "commit", "first",
];
/// The words that may precede `Term` in the name of a peer's own term.
const OWNERS: [&str; 16] = [
    "",
    "current",
    "cur",
    "curr",
    "my",
    "leader",
    "candidate",
    "follower",
    "voter",
    "peer",
    "server",
    "sender",
    "receiver",
    "reply",
    "resp",
    "response",
];

/// The fields of a struct, and those of the structs inside it.
pub(super) struct Fields<'a>(Vec<Field<'a>>);

/// A field that is not itself a struct.
pub(super) struct Field<'a> {
    /// The name as the solution spells it.
    pub(super) spelling: &'a str,
    /// The name, in lowercase and without underscores.
    pub(super) name: String,
    /// The joined names of the structs around the field, in the same form.
    parents: String,
    pub(super) value: &'a Json,
}

impl Field<'_> {
    /// True if the name of the field, or of a struct around it, contains one of these words.
    pub(super) fn mentions(&self, words: &[&str]) -> bool {
        words
            .iter()
            .any(|word| self.name.contains(word) || self.parents.contains(word))
    }

    /// Returns the rest of the field's full name, if its own name contains this word.
    fn without(&self, word: &str) -> Option<String> {
        let (before, after) = self.name.split_once(word)?;
        Some(format!("{}{before}{after}", self.parents))
    }
}

impl<'a> Fields<'a> {
    pub(super) fn of(json: &'a Json) -> Self {
        let mut fields = Self(Vec::new());
        fields.add("", json);
        fields
    }

    fn add(&mut self, parents: &str, json: &'a Json) {
        for (spelling, value) in json.as_object().into_iter().flatten() {
            let name = spelling.replace('_', "").to_ascii_lowercase();
            if value.is_object() && value.get(BYTES).is_none() {
                self.add(&format!("{parents}{name}"), value);
            } else {
                self.0.push(Field {
                    spelling,
                    name,
                    parents: parents.into(),
                    value,
                });
            }
        }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Field<'a>> {
        self.0.iter()
    }

    /// Returns the number in the only field that fits. A field of the outer struct wins over nested ones.
    pub(super) fn number(&self, fits: impl Fn(&Field) -> bool) -> Option<i64> {
        let fitting = || {
            self.iter()
                .filter(|field| field.value.is_number() && fits(field))
        };
        let outer = only(fitting().filter(|field| field.parents.is_empty()));
        let number = outer.or_else(|| only(fitting()))?.value.as_i64();
        // The bound keeps all sums of indices from overflowing.
        number.filter(|number| number.unsigned_abs() < 1 << 60)
    }

    /// Returns the term of the peer that sends the struct.
    pub(super) fn term(&self) -> Option<i64> {
        self.number(|field| {
            let owner = field.name.strip_suffix("term");
            owner.is_some_and(|owner| OWNERS.contains(&owner)) && !field.mentions(&ENTRY_WORDS)
        })
    }

    /// Returns the term whose name has this word, such as `LastLogTerm` for "last".
    pub(super) fn term_named(&self, word: &str) -> Option<i64> {
        self.number(|field| field.mentions(&[word]) && field.name.ends_with("term"))
    }

    /// Returns the index whose name has this word, such as `LastLogIndex` for "last".
    pub(super) fn index_named(&self, word: &str) -> Option<i64> {
        self.number(|field| {
            field.mentions(&[word])
                && (field.name.ends_with("index") || field.name.ends_with("idx"))
        })
    }

    /// Returns the only index that has a term of the same name, such as `BaseIndex` with `BaseTerm`. The pairs that
    /// describe a peer, its commit index or its snapshot do not count.
    pub(super) fn paired_entry(&self) -> Option<EntryId<i64>> {
        let index_stem = |field: &Field| field.without("index").or_else(|| field.without("idx"));
        let stems = self
            .iter()
            .filter(|field| !field.mentions(&["commit", "snap"]))
            .filter_map(index_stem)
            .filter(|stem| !OWNERS.contains(&stem.as_str()));
        only(stems.filter_map(|stem| {
            Some(EntryId {
                term: self.number(|field| field.without("term").as_ref() == Some(&stem))?,
                index: self.number(|field| index_stem(field).as_ref() == Some(&stem))?,
            })
        }))
    }
}

/// Returns the item of an iterator that has exactly one.
pub(super) fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|_| items.next().is_none())
}
