//! Reads entries from a text that is no table: a line for each student, a name next to each code, or mails.

use raftarium_text::printable::printed;

use super::codes;
use super::entry::{Entry, excerpt};
use super::lines::{Line, SEPARATORS, has_word, is_among, words};
use super::number::Number;

/// Words that mark a line above the first code as a title.
const TITLE_WORDS: &str = "homework exercise assignment lab sheet codes solutions submissions answers group class \
                           course week raft raftarium name names code hausaufgabe übung blatt";
/// The words by which students call their code.
const CODE_WORDS: &str = "code answer solution link";
/// The other words in a phrase such as “Here is my code”.
const FILLER_WORDS: &str = "my is here the this";
/// The names of the header that starts a mail.
const SENDER_HEADERS: [&str; 3] = ["From:", "Von:", "De :"];

/// The contents of a list of students and their codes.
pub(super) struct List {
    pub(super) entries: Vec<Entry>,
    /// The lines that were taken for headings.
    pub(super) headings: Vec<String>,
}

/// Reads a list. If any line is a mail's sender header, the whole text is read as mails instead.
pub(super) fn read(lines: &[Line]) -> List {
    if lines.iter().any(|line| sender(line).is_some()) {
        return List {
            entries: mails(lines),
            headings: Vec::new(),
        };
    }
    let (mut students, mut headings) = (Vec::new(), Vec::new());
    let lines: Vec<&Line> = lines
        .iter()
        .filter(|line| !line.codes.is_empty() || !has_no_name(line))
        .collect();
    let first_code = lines.iter().position(|line| !line.codes.is_empty());
    let first_code = first_code.unwrap_or(lines.len());
    for (index, line) in lines.iter().enumerate() {
        let is_name_above = lines.get(index + 1).is_some_and(|next| is_bare_code(next));
        let is_title = index < first_code && !is_name_above && is_title(line, index == 0);
        if line.codes.is_empty() && (is_title || line.raw.starts_with("# ")) {
            headings.push(line.label());
        } else {
            students.push(*line);
        }
    }
    let mut entries = pair(&students);
    for entry in &mut entries {
        entry.excerpt = excerpt(&format!("{} {}", entry.label, entry.codes.join(" ")));
    }
    List { entries, headings }
}

/// Returns an entry for each code, unless the text has a name. A title such as “Homework codes” is none.
pub(super) fn of_bare_codes(lines: &[Line]) -> Option<List> {
    let (mut entries, mut headings) = (Vec::new(), Vec::new());
    for line in lines {
        if has_no_name(line) {
            let entry =
                |code: &String| line_entry(String::new(), line.words.clone(), vec![code.clone()]);
            entries.extend(line.codes.iter().map(entry));
        } else if line.codes.is_empty()
            && words(&line.words)
                .iter()
                .all(|word| is_among(word, TITLE_WORDS))
        {
            headings.push(line.label());
        } else {
            return None;
        }
    }
    Some(List { entries, headings })
}

fn is_title(line: &Line, is_first: bool) -> bool {
    let mut cells = line
        .words
        .split(SEPARATORS)
        .map(|cell| cell.trim_matches(['"', ' ']));
    let is_word = |cell: &str| cell.starts_with(char::is_alphabetic) && !cell.contains('@');
    let is_name_field = line.words.to_lowercase().starts_with("name:");
    has_word(&line.words, TITLE_WORDS) && !is_name_field
        || is_first && line.words.contains(SEPARATORS) && cells.all(is_word)
}

/// True if a line has a code and no name.
fn is_bare_code(line: &Line) -> bool {
    !line.codes.is_empty() && has_no_name(line)
}

/// True if a line has no words, or only a phrase such as “Here is my code”.
fn has_no_name(line: &Line) -> bool {
    let label = line.label();
    let words = words(&label);
    let is_phrase = words
        .iter()
        .all(|word| is_among(word, CODE_WORDS) || is_among(word, FILLER_WORDS));
    words.is_empty() || is_phrase && has_word(&label, CODE_WORDS)
}

/// Turns the lines into entries, and pairs each code on a line of its own with a name. That is the name above
/// the code, unless the list starts with such a code and ends with a name: then it is the name below.
fn pair(lines: &[&Line]) -> Vec<Entry> {
    let names_follow = lines.first().is_some_and(|line| is_bare_code(line))
        && lines.last().is_some_and(|line| line.codes.is_empty());
    let mut ordered = lines.to_vec();
    if names_follow {
        ordered.reverse();
    }
    let mut entries: Vec<Entry> = Vec::new();
    // True while the last entry started with a name on a line of its own.
    let mut is_open = false;
    for line in ordered {
        let is_detail = line.codes.is_empty() && is_only_number(line);
        match entries.last_mut().filter(|_| is_open) {
            Some(entry) if is_bare_code(line) => entry.codes.extend_from_slice(&line.codes),
            Some(entry)
                if is_detail
                    && entry.codes.is_empty()
                    && !entry.words.contains(char::is_numeric) =>
            {
                let words = format!("{}\t{}", entry.words, line.words);
                *entry = line_entry(
                    format!("{}, {}", entry.label, line.label()),
                    words,
                    Vec::new(),
                );
            }
            _ => {
                entries.push(line_entry(
                    line.label(),
                    line.words.clone(),
                    line.codes.clone(),
                ));
                is_open = line.codes.is_empty();
            }
        }
    }
    if names_follow {
        entries.reverse();
    }
    entries
}

/// True for a line such as “7100000” or “Student number: 7100000”.
fn is_only_number(line: &Line) -> bool {
    let is_part =
        |word: &String| word.contains(char::is_numeric) || is_among(word, "student number id no");
    line.words.contains(char::is_numeric) && words(&line.words).iter().all(is_part)
}

fn line_entry(label: String, words: String, codes: Vec<String>) -> Entry {
    Entry {
        number: Number::Line(words.clone()),
        words,
        ..Entry::new(label.clone(), label, codes)
    }
}

/// Returns the sender if a line is the header that starts a mail. A quoted header does not start one.
fn sender(line: &Line) -> Option<&str> {
    let sender = SENDER_HEADERS
        .iter()
        .find_map(|header| line.raw.strip_prefix(header));
    sender.map(str::trim).filter(|_| line.codes.is_empty())
}

/// Returns one entry for each mail. A student number is looked for only in the sender's header, because the
/// student can write anything in the body.
fn mails(lines: &[Line]) -> Vec<Entry> {
    let mut entries: Vec<Entry> = Vec::new();
    for line in lines {
        if let Some(sender) = sender(line) {
            let sender = printed(sender);
            let is_bracket =
                |character: char| character.is_whitespace() || "<>[]".contains(character);
            let email = sender.split(is_bracket).find(|word| word.contains('@'));
            let name = sender
                .split(['<', '['])
                .next()
                .unwrap_or_default()
                .trim_matches(['"', ' ']);
            let name = if name.is_empty() { &sender } else { name };
            entries.push(Entry {
                number: Number::Hint(sender.clone()),
                email: email.map(str::to_lowercase),
                has_answer: true,
                words: sender.clone(),
                ..Entry::new(name.to_owned(), sender.clone(), Vec::new())
            });
        } else if let Some(entry) = entries.last_mut() {
            if !line.codes.is_empty() {
                entry.excerpt = excerpt(&line.mended);
            }
            entry.codes.extend_from_slice(&line.codes);
        } else if !line.codes.is_empty() {
            entries.push(line_entry(
                line.label(),
                line.words.clone(),
                line.codes.clone(),
            ));
        }
    }
    for entry in &mut entries {
        entry.codes = codes::worth_grading(std::mem::take(&mut entry.codes));
    }
    entries
}
