//! Finds the server that wrote a line. Its name must come first, after the time and any tags.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use super::thresholds::{SERVERS_MAX, TAGS_MAX};
use super::words::{self, ROLES, TERM_NOUNS, is, is_mark, number};

/// The server at the start of a line.
#[derive(Clone, Copy)]
pub(super) struct Writer {
    pub(super) server: u64,
    /// The number of words up to the end of its name.
    pub(super) length: usize,
    /// True for a number without a noun, such as `[2]`, which may also be an index or a client.
    pub(super) is_bare: bool,
    /// True if a colon and another number follow, as in `4: 0 votes`. Either may be the writer.
    pub(super) has_rival: bool,
    /// A hash of the words and marks before the number, which is equal for names of one form.
    pub(super) style: u64,
}

impl Writer {
    /// True if this supposed writer is really a bare number in some data, as in `nextIndex: 1` or `[0 0 0]`.
    /// `tags` is the text of the line before `words`.
    pub(super) fn is_value(self, tags: &str, words: &[&str]) -> bool {
        let label = tags.trim_end().strip_suffix(':');
        let has_label =
            self.length == 1 && label.is_some_and(|label| label.ends_with(char::is_lowercase));
        let is_in_list = words
            .get(self.length)
            .is_some_and(|word| number(word).is_some());
        self.is_bare && (has_label || is_in_list)
    }

    /// True if the line begins with a number alone, and has no word of Raft's roles or messages. Such a
    /// number is as often the index of a printed entry, as in `3 command:104 term:1`.
    pub(super) fn may_be_index(self, words: &[&str]) -> bool {
        let raft_words = "leader follower candidate vote* elect* heartbeat* append* request* step* timeout -> <-";
        self.is_bare && self.length == 1 && !words::has(words, raft_words)
    }
}

/// True if the text has a name such as `leader2`, which is a variable in the tests of MIT's lab. Its digit
/// need not be the number of a server.
pub(super) fn has_test_variable(text: &str) -> bool {
    let mut rests = text.split("leader").skip(1);
    rests.any(|rest| rest.starts_with(['1', '2', '3']))
}

/// Returns a line without its leading tags: `VOTE`, `[LOG1]`, `[sendHeartbeat]`, `ticker:` or `raft.go:120:`.
/// Tags are never read, because followers write `LEAD` on their lines too.
pub(super) fn past_tags(line: &str) -> &str {
    let mut rest = line.trim_start_matches([']', ')', ':', '|', ' ', '\t']);
    for _ in 0..TAGS_MAX {
        let Some(after) = past_tag(rest) else { break };
        rest = after.trim_start_matches([':', '|', ' ', '\t']);
    }
    rest
}

fn past_tag(text: &str) -> Option<&str> {
    let (tag, rest) = match text.strip_prefix('[') {
        Some(inner) => inner.split_once(']')?,
        None => text.split_once([' ', '\t', '|'])?,
    };
    let name = tag.trim_end_matches([':', ' ']);
    let is_topic = name.len() >= "LOG".len() && name.bytes().all(|byte| byte.is_ascii_uppercase());
    let is_label = (text.starts_with('[') || tag.ends_with(':'))
        && name
            .chars()
            .all(|letter| letter.is_ascii_alphabetic() || " ._-()".contains(letter));
    // Don't strip a word that is part of a server's name, as in `NODE 2`, or of a statement, as in
    // `CANDIDATE -> LEADER`.
    let word = name.to_ascii_lowercase();
    let is_name = !text.starts_with('[')
        && (is(&word, "node peer server raft term")
            && rest.starts_with(|next: char| next.is_ascii_digit())
            || is(&word, ROLES));
    let is_tag = is_topic || is_label || is(name, "LOG1 LOG2 LOG3") || tag.contains(".go:");
    (is_tag && !is_name).then_some(rest)
}

/// Returns the server named at the start of a line, which is taken to have written it. Leading tags such as
/// `VOTE` must already be removed.
pub(super) fn find(words: &[&str]) -> Option<Writer> {
    let mut at = 0;
    while let Some(&word) = words.get(at) {
        let writer = |server, length: usize, is_bare| Writer {
            server,
            length: at + length,
            is_bare,
            has_rival: matches!(words[at + length..], [":", next, ..] if number(next).is_some()),
            style: style(&words[..at + length]),
        };
        if let Some(name) = words::server(&words[at..]) {
            return Some(writer(name.value, name.length, false));
        }
        if let Some(term) = words::term(&words[at..]) {
            at += term.length;
        } else if let Some(server) = number(word) {
            let is_member =
                matches!(words[at + 1..], ["-" | "/", next, ..] if number(next).is_some());
            let is_reported = at >= 2 && is(words[at - 2], ROLES) && is(words[at - 1], "= :");
            // In `id|term: 2|7`, the labels come first and the values after them.
            let has_labels = words[..at].windows(3).any(|three| {
                is(three[0], "id server node peer")
                    && is(three[1], "| / ,")
                    && is(three[2], TERM_NOUNS)
            });
            return (server < SERVERS_MAX && !is_member && !is_reported && !has_labels)
                .then(|| writer(server, 1, true));
        } else if is_mark(word) || is(word, ROLES) || is(word, "raft kv rf server node peer id n") {
            at += 1;
        } else {
            return None;
        }
    }
    None
}

fn style(name: &[&str]) -> u64 {
    let mut hasher = DefaultHasher::new();
    for word in name {
        if is(word, ROLES) {
            "role".hash(&mut hasher);
        } else if number(word).is_none() {
            word.hash(&mut hasher);
        }
    }
    hasher.finish()
}

/// Returns the writer's name with the role and term that follow it.
fn header<'a>(words: &'a [&'a str], name_length: usize) -> &'a [&'a str] {
    let is_header = |word: &str| {
        is_mark(word) || number(word).is_some() || is(word, ROLES) || is(word, TERM_NOUNS)
    };
    let rest = words[name_length..].iter();
    &words[..name_length + rest.take_while(|word| is_header(word)).count()]
}

/// Returns the term that a line has beside its writer's name, as in `S1 T3` or `[term 3][node 1]`.
pub(super) fn term_beside(words: &[&str], name_length: usize) -> Option<u64> {
    words::only_term(header(words, name_length))
}

/// True if a line's prefix labels its writer as the leader, as in `Leader 1 …` and `[S1][leader] …`, but not
/// in `S1 leader is …` or `S1 leader=2`.
pub(super) fn is_headed_leader(words: &[&str], name_length: usize) -> bool {
    let header = header(words, name_length);
    let Some(at) = header.iter().position(|word| *word == "leader") else {
        return false;
    };
    let is_closed = header.get(at + 1).is_some_and(|word| is(word, "] ) , |"));
    // Exclude lines about replies, failures and elections: the result of a request may be logged long after
    // its sender has stepped down.
    (at < name_length || is_closed)
        && !words::has(header, "follower candidate")
        && !words::has(words, "reply replie* resp* timeout fail* vote* elect*")
}

/// Returns the server that a short name such as `Server 1`, `n1` or `1` stands for.
pub(crate) fn server_in(name: &str) -> Option<u64> {
    let spaced = words::spaced(name);
    let words: Vec<&str> = spaced.split_whitespace().collect();
    Some(find(&words)?.server)
}
