//! Reads the name of a message type, however it is spelled: `RequestVote`, `append_entries_res`, `rvrpcR`.

use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The Raft RPC that a message type refers to: a vote request or an append.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Call {
    Vote,
    Append,
}

/// The meaning of one word in a name.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Word {
    Call(Call),
    /// A word such as `election`, which implies both that the RPC is a vote and that the message is the
    /// request.
    Campaign,
    Request,
    Reply,
    Yes,
    No,
    Pre,
    Filler,
    Unknown,
}

const WORDS: [(Word, &str); 9] = [
    (Word::Call(Call::Vote), "vote votes voting ballot"),
    (
        Word::Call(Call::Append),
        "append appends heartbeat heartbeats beat hb ae replicate replication install",
    ),
    (Word::Campaign, "rv election candidacy campaign"),
    (Word::Request, "request req ask solicit args me"),
    (
        Word::Reply,
        "reply response respond resp res rsp result answer ret return r ed d cast",
    ),
    (
        Word::Yes,
        "ok yes grant granted accept accepted success ack give true",
    ),
    (
        Word::No,
        "no not deny denied reject rejected refuse refused fail failed failure nack false stale",
    ),
    (Word::Pre, "pre"),
    (
        Word::Filler,
        "entries entry log logs rpc msg message raft heart snapshot for send start empty",
    ),
];

/// The spellings of [`WORDS`] by their first letter. Every name in every message is looked up here.
static SPELLINGS: LazyLock<BTreeMap<u8, Vec<(Word, &str)>>> = LazyLock::new(|| {
    let mut by_letter = BTreeMap::<u8, Vec<_>>::new();
    for (word, spellings) in WORDS {
        for spelling in spellings.split(' ') {
            by_letter
                .entry(spelling.as_bytes()[0])
                .or_default()
                .push((word, spelling));
        }
    }
    by_letter
});

/// The words of a name.
pub(super) struct Name(Vec<Word>);

impl Name {
    pub(super) fn of(name: &str) -> Self {
        let mut spaced = String::new();
        let mut follows_lowercase = false;
        for letter in name.chars().take(64) {
            if !letter.is_ascii_alphabetic() || follows_lowercase && letter.is_ascii_uppercase() {
                spaced.push(' ');
            }
            if letter.is_ascii_alphabetic() {
                spaced.push(letter.to_ascii_lowercase());
            }
            follows_lowercase = letter.is_ascii_lowercase();
        }
        Self(spaced.split_whitespace().flat_map(words).collect())
    }

    pub(super) fn call(&self) -> Option<Call> {
        self.0.iter().find_map(|word| match word {
            Word::Call(call) => Some(*call),
            Word::Campaign => Some(Call::Vote),
            _ => None,
        })
    }

    /// True if a word marks the message as a request, no word marks it as a reply, and every word is known.
    pub(super) fn is_request(&self) -> bool {
        (self.has(Word::Request) || self.has(Word::Campaign)) && self.is_known() && !self.is_reply()
    }

    pub(super) fn is_reply(&self) -> bool {
        self.has(Word::Reply) || self.answer().is_some()
    }

    /// True if every word is known. With an unknown word, the name might denote a reply.
    pub(super) fn is_known(&self) -> bool {
        !self.has(Word::Unknown)
    }

    pub(super) fn is_pre_vote(&self) -> bool {
        self.has(Word::Pre)
    }

    /// Returns the answer that the name itself gives: true for `vote_granted`, false for `vote_denied`, and
    /// `None` if no word says yes or no.
    pub(super) fn answer(&self) -> Option<bool> {
        (self.has(Word::Yes) || self.has(Word::No)).then(|| !self.has(Word::No))
    }

    fn has(&self, word: Word) -> bool {
        self.0.contains(&word)
    }
}

/// Splits lowercase letters into known words, longest first: `requestvote` has two.
fn words(letters: &str) -> Vec<Word> {
    let (mut found, mut rest) = (Vec::new(), letters);
    while !rest.is_empty() {
        let spellings = SPELLINGS.get(&rest.as_bytes()[0]).into_iter().flatten();
        let longest = spellings
            .copied()
            .filter(|(_, spelling)| rest.starts_with(spelling))
            .max_by_key(|(_, spelling)| spelling.len());
        let Some((word, spelling)) = longest else {
            // The letters can't be split into known words. Look only for `vote` and `append` inside them,
            // because shorter words would match by chance.
            let calls = [("vote", Call::Vote), ("append", Call::Append)];
            let inside = calls.iter().filter(|(name, _)| letters.contains(name));
            return inside
                .map(|&(_, call)| Word::Call(call))
                .chain([Word::Unknown])
                .collect();
        };
        found.push(word);
        rest = &rest[spelling.len()..];
    }
    found
}
