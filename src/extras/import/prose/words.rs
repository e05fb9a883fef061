//! Splits a line into lower-case words, numbers, arrows and punctuation, and finds servers and terms among them.

use super::thresholds::{BRACED_NAME_BYTES_MAX, LINE_BYTES_MAX, SERVERS_MAX};

/// The nouns that make the following number a server.
const SERVER_NOUNS: &str = "s server node peer raft rf replica instance me kvs kv";
pub(super) const ROLES: &str = "leader follower candidate";
/// The words for a part of a store that has a leader of its own.
pub(super) const PARTS: &str = "partition region shard tablet topic";
/// The names of a current term. `lastLogTerm` and `args.Term` are single words, so they don't match.
pub(super) const TERM_NOUNS: &str = "term t currentterm curterm currterm myterm rfcurrentterm";

/// Other spellings of words that the rules know.
const SPELLINGS: [(&str, &str); 13] = [
    ("n't", " not "),
    ("cannot", " not "),
    ("I'm", " i am "),
    ("→", "->"),
    ("←", "<-"),
    ("=>", "->"),
    ("，", ","),
    ("！", "!"),
    ("成为了", " become "),
    ("成为", " become "),
    ("当选", " elected "),
    ("领导者", " leader "),
    ("选举成功", " won election "),
];

/// True if `word` is in `list`, whose entries are separated by spaces. An entry that ends in `*` matches any
/// word with that prefix.
pub(super) fn is(word: &str, list: &str) -> bool {
    let Some(first) = word.chars().next() else {
        return false;
    };
    // For speed, examine only the entries that begin with the word's first letter. Every word of every line
    // is looked up in many lists.
    let starts = list.match_indices(first).map(|(at, _)| at);
    let mut entries = starts
        .filter(|&at| at == 0 || list.as_bytes()[at - 1] == b' ')
        .filter_map(|at| list[at..].split(' ').next());
    entries.any(|entry| match entry.strip_suffix('*') {
        Some(stem) if !stem.is_empty() => word.starts_with(stem),
        _ => word == entry,
    })
}

/// True if any of the words is in the list.
pub(super) fn has(words: &[&str], list: &str) -> bool {
    words.iter().any(|word| is(word, list))
}

/// True for punctuation other than arrows.
pub(super) fn is_mark(word: &str) -> bool {
    word.len() == 1 && word.as_bytes()[0].is_ascii_punctuation()
}

pub(super) fn number(word: &str) -> Option<u64> {
    word.parse::<u32>().ok().map(u64::from)
}

/// Returns the words of a line with spaces between them: `S1 sendAppend->S2` gives `s 1 send append -> s 2`.
pub(super) fn spaced(line: &str) -> String {
    let mut text = without_data(line);
    for (spelling, word) in SPELLINGS {
        if text.contains(spelling) {
            text = text.replace(spelling, word);
        }
    }
    let (mut spaced, mut rest) = (String::new(), text.as_str());
    let mut follows_word = false;
    while !rest.is_empty() {
        let (word, after) = rest.split_at(word_length(rest, follows_word));
        follows_word = word.ends_with(char::is_alphanumeric);
        match word {
            "_" | "\"" => {}
            _ if word.ends_with("->") => spaced.push_str("-> "),
            _ if word.starts_with("<-") => spaced.push_str("<- "),
            _ => spaced.extend([word, " "]),
        }
        rest = after;
    }
    spaced.make_ascii_lowercase();
    spaced
}

/// Returns the start of a line with printed structures (long text in braces) removed, because their fields
/// describe other servers and terms.
fn without_data(line: &str) -> String {
    let (mut text, mut depth, mut opened) = (String::new(), 0_usize, 0);
    for (at, letter) in line.char_indices() {
        match letter {
            '{' if at > 0 => {
                opened = if depth == 0 { at } else { opened };
                depth += 1;
            }
            '}' if depth > 0 => {
                depth -= 1;
                if depth == 0 && at - opened <= BRACED_NAME_BYTES_MAX {
                    text.push_str(&line[opened..=at]);
                }
            }
            _ if depth == 0 => text.push(letter),
            _ => {}
        }
        if text.len() >= LINE_BYTES_MAX {
            break;
        }
    }
    text
}

/// Returns the length of the word, number, arrow or mark with which a text begins.
fn word_length(text: &str, follows_word: bool) -> usize {
    let bytes = text.as_bytes();
    let run = |from: usize, fits: fn(&u8) -> bool| {
        from + bytes[from..].iter().take_while(|byte| fits(byte)).count()
    };
    match bytes {
        [b'<', b'-', ..] => run(1, |&byte| byte == b'-'),
        [b'-', b'>', ..] | [b'\'', b's', ..] => 2,
        [b'-', b'-', b'>', ..] => 3,
        // The minus of `-1` belongs to its number, unlike that of `node-1`.
        [b'-', b'0'..=b'9', ..] if !follows_word => run(1, u8::is_ascii_digit),
        // Addresses, durations and hashes stay in one piece, so that they are not numbers.
        [b'0'..=b'9', ..] => match &bytes[run(0, u8::is_ascii_digit)..] {
            [b'.', b'0'..=b'9', ..] | [b'a'..=b'z', ..] => {
                run(0, |byte| matches!(byte, b'0'..=b'9' | b'a'..=b'z' | b'.'))
            }
            _ => run(0, u8::is_ascii_digit),
        },
        [first, ..] if first.is_ascii_alphabetic() => letters_length(text),
        [first, ..] if first.is_ascii() => 1,
        _ => run(0, |byte| !byte.is_ascii()),
    }
}

/// Returns the length of the word at the start of a text. Identifiers are split into words, as in
/// `becomeLeader`, but not `leaderCommit`, `lastTerm` or `args.Term`, whose parts alone would mean something
/// else.
fn letters_length(text: &str) -> usize {
    let bytes = text.as_bytes();
    let ends_at = |at: usize| {
        let is_role = || {
            ROLES
                .split(' ')
                .any(|role| text[..at].eq_ignore_ascii_case(role))
        };
        let is_term = |from: usize| {
            let word = bytes.get(from..from + "term".len());
            word.is_some_and(|word| word.eq_ignore_ascii_case(b"term"))
        };
        match bytes[at] {
            b'.' | b'_' if is_term(at + 1) => false,
            b'_' => !is_role(),
            b'A'..=b'Z' => bytes[at - 1].is_ascii_lowercase() && !is_role() && !is_term(at),
            byte => !byte.is_ascii_lowercase(),
        }
    };
    (1..bytes.len())
        .find(|&at| ends_at(at))
        .unwrap_or(bytes.len())
}

/// A number after its noun, as in `term 3` or `node[3]`.
#[derive(Clone, Copy)]
pub(super) struct Labelled {
    pub(super) value: u64,
    /// The number of words from the noun to the number.
    pub(super) length: usize,
}

/// Returns the number after the first word.
fn labelled(words: &[&str]) -> Option<Labelled> {
    let at = 1 + usize::from(is(words.get(1)?, "[ ( { = : - # <"));
    Some(Labelled {
        value: number(words.get(at)?)?,
        length: at + 1,
    })
}

/// Returns the server whose name the words begin with.
pub(super) fn server(words: &[&str]) -> Option<Labelled> {
    let noun = words.first()?;
    // A role followed by a number names a server, except in `leader=2` and `leader: 2`, which report who
    // leads.
    let is_role = is(noun, ROLES) && !is(words.get(1)?, "= :");
    if !is_role && !is(noun, SERVER_NOUNS) {
        return None;
    }
    let name = labelled(words)?;
    // Reject a name such as `Server 1-2`, which denotes a member of one of several Raft groups.
    let is_member = matches!(words[name.length..], ["-", next, ..] if number(next).is_some());
    (name.value < SERVERS_MAX && !is_member).then_some(name)
}

/// Returns all servers that the words name.
pub(super) fn servers<'a>(words: &'a [&str]) -> impl Iterator<Item = u64> + 'a {
    (0..words.len()).filter_map(|at| Some(server(&words[at..])?.value))
}

/// Returns the term that the words begin with.
pub(super) fn term(words: &[&str]) -> Option<Labelled> {
    labelled(words).filter(|_| is(words[0], TERM_NOUNS))
}

/// Returns the term that the words name, unless they name several.
pub(super) fn only_term(words: &[&str]) -> Option<u64> {
    let mut terms = Vec::new();
    for at in 0..words.len() {
        if let Some(Labelled { value, length }) = term(&words[at..]) {
            terms.push(value);
            if let ["->" | "to", next, ..] = words[at + length..]
                && (words[at + length] == "->" || has(&words[..at], "from"))
            {
                terms.extend(number(next));
            }
        }
    }
    terms.dedup();
    (terms.len() == 1).then(|| terms[0])
}

/// Returns the highest term that the words name, also in a change such as `T -> 4` or `term to 4`.
pub(super) fn highest_term(words: &[&str]) -> Option<u64> {
    let after = |at: usize| words[at + 1..].iter().take(2).find_map(|word| number(word));
    let nouns = (0..words.len()).filter(|&at| is(words[at], TERM_NOUNS));
    nouns.filter_map(after).max()
}

/// Returns the number of the Raft group that the words name, as in `gid 100`. The sharded store of MIT 6.824
/// has several groups.
pub(super) fn group(words: &[&str]) -> Option<u64> {
    let at = words
        .iter()
        .position(|word| is(word, "gid group g region shard"))?;
    let has_id = words.get(at + 1) == Some(&"id");
    Some(labelled(&words[at + usize::from(has_id)..])?.value)
}
