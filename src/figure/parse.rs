//! Reads a table as people type it, or paste it from Markdown or a spreadsheet.

use std::str::FromStr;

use serde::Serialize;

use super::table::{Entry, Row, Table};

/// The greatest length of a table's text.
pub const TEXT_BYTES_MAX: usize = 256 * 1024;
const REPLICAS_MAX: usize = 15;
const ENTRIES_MAX: usize = 60;
const TERM_MAX: u32 = 999;
const FIRST_INDEX_MAX: usize = 1_000_000;
/// The greatest length of a name or a command. Any command then fits into a key of the store.
const CHARACTERS_MAX: usize = 64;

const TERM_NAMES: [&str; 4] = ["term", "current term", "currentterm", "highest term"];
const INDEX_NAMES: [&str; 9] = [
    "first index",
    "first",
    "from",
    "from index",
    "start",
    "index",
    "log index",
    "entry",
    "",
];
/// Names of a value that lecturers write beside logs, and that would pass for a log or an entry.
const COMMIT_NAMES: [&str; 4] = ["commit", "committed", "commit index", "commitindex"];
/// Titles of the column of names.
const HEADINGS: [&str; 4] = ["replica", "server", "node", "name"];
const TITLE_ADVICE: &str = "if an earlier line is a title, begin it with `#`";
const OPENING: [char; 3] = ['(', '[', '{'];
const CLOSING: [char; 3] = [')', ']', '}'];
const DELIMITERS: [char; 4] = [',', ';', '|', '\t'];

/// A mistake in the text of a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, thiserror::Error)]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "FigureError")
)]
#[error("line {line}: {reason}")]
pub struct TableError {
    /// The number of the line, from 1.
    pub line: usize,
    /// A description of the mistake.
    pub reason: String,
}

impl FromStr for Table {
    type Err = TableError;

    fn from_str(text: &str) -> Result<Self, TableError> {
        let error = |line, reason| TableError { line, reason };
        if text.len() > TEXT_BYTES_MAX {
            return Err(error(
                1,
                format!("a table has at most {TEXT_BYTES_MAX} bytes"),
            ));
        }
        let text = text
            .replace("\r\n", "\n")
            .replace(['\u{feff}', '\u{200b}'], "");
        let lines = (1..).zip(text.split(['\n', '\r']).map(trimmed));
        let mut lines = lines.filter(|(_, line)| !is_ignored(line)).peekable();
        let mut reader = Reader::default();
        while let Some((number, line)) = lines.next() {
            let is_above_rule = lines.peek().is_some_and(|(_, next)| is_rule(next));
            if !is_rule(line) {
                reader
                    .line(line, is_above_rule)
                    .map_err(|reason| error(number, reason))?;
            }
        }
        if reader.rows.is_empty() {
            return Err(error(
                1,
                "there is no log; write a line such as `a: 1 1 4` for each replica".into(),
            ));
        }
        Ok(Self {
            rows: reader.rows,
            first_index: reader.first_index.unwrap_or(1),
            term: reader.term,
        })
    }
}

/// True if a name might be read as something else without quotation marks.
pub(super) fn needs_quotes(name: &str) -> bool {
    let key = keyword(name);
    TERM_NAMES.contains(&&*key)
        || INDEX_NAMES.contains(&&*key)
        || COMMIT_NAMES.contains(&&*key)
        || !name
            .chars()
            .all(|c| c.is_alphanumeric() || " _.".contains(c))
}

#[derive(Default)]
struct Reader {
    rows: Vec<Row>,
    first_index: Option<usize>,
    term: Option<u32>,
    /// True after a line that numbers the columns. Tabs then delimit cells, rather than align them.
    has_columns: bool,
    /// Says whether the first log has a colon after its name.
    has_colons: Option<bool>,
}

impl Reader {
    fn line(&mut self, line: &str, is_above_rule: bool) -> Result<(), String> {
        let Line {
            name,
            rest,
            has_colon,
            is_quoted,
        } = Line::split(line);
        let key = keyword(&name);
        let is_first = self.rows.is_empty();
        let may_be_setting = !(is_quoted && has_colon);
        let is_heading = !has_colon && (is_first && is_above_rule || HEADINGS.contains(&&*key));
        if is_heading && !is_first {
            return Err(format!("write a colon after every name; {TITLE_ADVICE}"));
        }
        if is_heading {
            check_heading(rest)?;
        } else if may_be_setting && COMMIT_NAMES.contains(&&*key) {
            return Err(
                "leave out the commit index; the answers say which entries are safe".into(),
            );
        }
        if may_be_setting && TERM_NAMES.contains(&&*key) && !is_heading {
            return match words(rest).collect::<Vec<_>>()[..] {
                [word] => set_once(&mut self.term, term(word)?, "the highest term"),
                _ => Err("write one number for the highest term, as in `term: 8`".into()),
            };
        }
        let numbers: Vec<usize> = words(rest).filter_map(|word| word.parse().ok()).collect();
        if is_heading && numbers.is_empty() {
            return Ok(());
        }
        if may_be_setting && INDEX_NAMES.contains(&&*key) || is_heading && counts_up(&numbers) {
            if name.is_empty() && (has_colon || !is_first) {
                return Err("the replica has no name; write a line such as `a: 1 1 4`".into());
            }
            if !has_colon && !is_first && numbers.len() > 1 {
                return Err(format!("indexes follow a log; {TITLE_ADVICE}"));
            }
            // The first index would be wrong if the first column had no number.
            let first_cell = rest.trim_start_matches('\t').split(DELIMITERS).next();
            if numbers.first() != Some(&1)
                && !first_cell.is_some_and(|cell| cell.contains(|c: char| c.is_ascii_digit()))
            {
                return Err(
                    "the first column has no index; write it as in `first index: 10`".into(),
                );
            }
            return self.columns(&numbers);
        }
        // A line of numbers alone is either a ruler above the logs, or a log whose name is missing.
        if !has_colon
            && !line.starts_with('|')
            && let Ok(first) = name.trim_matches(OPENING).parse()
        {
            let numbers = [vec![first], numbers].concat();
            if is_first && numbers.len() > 1 && counts_up(&numbers) {
                return self.columns(&numbers);
            }
            return Err("begin with the replica's name and a colon, as in `a: 1 1 4`".into());
        }
        if !has_colon
            && !self.has_columns
            && words(rest).next().is_none()
            && !line.contains(DELIMITERS)
            && !rest.contains(OPENING)
        {
            return Err("this is not a log; write a name and a colon, as in `a: 1 1 4`".into());
        }
        // A title such as `Figure 7` would otherwise pass for a log.
        if *self.has_colons.get_or_insert(has_colon) != has_colon {
            return Err(format!("write a colon after every name; {TITLE_ADVICE}"));
        }
        self.row(name, rest, is_quoted)
    }

    /// Reads a replica. Its marks may follow its name, as in `a (leader)`.
    fn row(&mut self, name: String, rest: &str, is_quoted: bool) -> Result<(), String> {
        let mut row = Row {
            name,
            log: None,
            crashed: false,
            leader: false,
        };
        if !is_quoted
            && let Some((name, note)) = row.name.clone().split_once(['(', ','])
            && !name.is_empty()
            && words(note).next().is_some()
            && words(note).all(is_mark)
        {
            row.name = name.trim().into();
            self.cells(note, &mut row)?;
        }
        self.cells(rest, &mut row)?;
        self.add(row)
    }

    fn columns(&mut self, numbers: &[usize]) -> Result<(), String> {
        match numbers {
            [first @ 1..=FIRST_INDEX_MAX, more @ ..] if counts_up(numbers) => {
                self.has_columns |= !more.is_empty();
                set_once(&mut self.first_index, *first, "the first index")
            }
            _ => Err(format!(
                "indexes must count up from a number from 1 to {FIRST_INDEX_MAX}, as in `first index: 10`"
            )),
        }
    }

    /// Reads the text after a name into the row's log and marks.
    fn cells(&mut self, mut rest: &str, row: &mut Row) -> Result<(), String> {
        let mut log = Vec::new();
        let (mut is_unknown, mut is_marked, mut is_cell_empty) = (false, false, true);
        while let Some(next) = rest.chars().next() {
            if !log.is_empty() && begins_pair(rest) {
                return Err("write only the term of each entry, without its index".into());
            }
            if is_separator(next) {
                // An empty cell is a gap. Gaps at the end only pad the row, and are removed below.
                if DELIMITERS.contains(&next) && (next != '\t' || self.has_columns && !is_marked) {
                    log.extend(is_cell_empty.then_some(None));
                    is_cell_empty = true;
                }
                rest = &rest[next.len_utf8()..];
                continue;
            }
            is_cell_empty = false;
            if next.is_ascii_digit() {
                // `leader 8` could mean a term as well as an entry.
                if is_marked && !log.is_empty() {
                    return Err("a number follows `leader` or `crashed`; give the highest term in a line such as `term: 8`".into());
                }
                log.push(Some(entry(&mut rest)?));
                continue;
            }
            let word = take_word(&mut rest);
            is_marked |= is_mark(word);
            match &*word.to_lowercase() {
                "leader" => row.leader = true,
                _ if is_mark(word) => row.crashed = true,
                "?" | "unknown" => is_unknown = true,
                "_" | "\\_" | "-" | "–" | "—" | "." | "gap" => log.push(None),
                "empty" | "∅" | "follower" => {}
                "of" | "in" | "for" if row.leader => {}
                "term" if row.leader => {
                    rest = rest.trim_start();
                    set_once(
                        &mut self.term,
                        term(take_word(&mut rest))?,
                        "the highest term",
                    )?;
                }
                "#" | "//" => break,
                _ => {
                    return Err(format!(
                        "{} is not a term, `_`, `?`, `crashed` or `leader`; write a command as in `4(x=1)`",
                        quoted(word)
                    ));
                }
            }
        }
        while log.last() == Some(&None) {
            log.pop();
        }
        if is_unknown && !log.is_empty() {
            return Err("`?` stands for a whole log, so the line cannot have entries too".into());
        }
        row.log = (!is_unknown).then_some(log);
        Ok(())
    }

    fn add(&mut self, row: Row) -> Result<(), String> {
        check_text(&row.name, "a name")?;
        if self.rows.len() == REPLICAS_MAX {
            return Err(format!("a table has at most {REPLICAS_MAX} replicas"));
        }
        if row.log.as_ref().is_some_and(|log| log.len() > ENTRIES_MAX) {
            return Err(format!("a log has at most {ENTRIES_MAX} entries"));
        }
        if self.rows.iter().any(|other| other.name == row.name) {
            return Err(format!("there is already a replica {}", quoted(&row.name)));
        }
        if row.leader && self.rows.iter().any(|other| other.leader) {
            return Err(
                "there is already a leader; mark only the leader of the highest term".into(),
            );
        }
        self.rows.push(row);
        Ok(())
    }
}

/// A line, split after its name.
struct Line<'a> {
    name: String,
    rest: &'a str,
    has_colon: bool,
    is_quoted: bool,
}

impl<'a> Line<'a> {
    fn split(line: &'a str) -> Self {
        let mut strings = serde_json::Deserializer::from_str(line).into_iter::<String>();
        if let Some(Ok(name)) = strings.next() {
            return Self::new(&name, &line[strings.byte_offset()..], true);
        }
        if let Some(cells) = line.strip_prefix('|') {
            let (name, rest) = cells.split_at(cells.find('|').unwrap_or(cells.len()));
            let name = name.trim().trim_matches(['*', '`']).trim_end_matches(':');
            return Self::new(name, rest, false);
        }
        // A name such as `host:80` may contain a colon, and so may a command.
        let mut colons = line.match_indices(':').map(|(at, _)| at);
        let end = colons
            .find(|at| {
                line[at + 1..]
                    .chars()
                    .next()
                    .is_none_or(char::is_whitespace)
            })
            .or_else(|| line.find([':', '：']))
            .or_else(|| {
                // Without a colon, the name ends with its cell or before the first entry.
                let begins_log = |c: char| c.is_ascii_digit() || "[{?=_".contains(c);
                let mut spaces = line.match_indices(' ').map(|(at, _)| at);
                let space = spaces.find(|at| line[at + 1..].starts_with(begins_log));
                let comma = line.find([',', ';', '=']);
                line.find(['|', '\t'])
                    .or(space.into_iter().chain(comma).min())
            });
        let (name, rest) = line.split_at(end.unwrap_or(line.len()));
        Self::new(name, rest, false)
    }

    fn new(name: &str, rest: &'a str, is_quoted: bool) -> Self {
        let after_colon = rest.trim_start().strip_prefix([':', '：', '=']);
        let rest = after_colon.unwrap_or(rest).trim_start_matches(' ');
        Self {
            name: name.trim().into(),
            rest: rest.strip_prefix(DELIMITERS).unwrap_or(rest),
            has_colon: after_colon.is_some(),
            is_quoted,
        }
    }
}

/// Refuses a column for each replica's term or commit index, whose numbers would pass for entries.
fn check_heading(titles: &str) -> Result<(), String> {
    let titles = titles
        .split(DELIMITERS)
        .map(keyword)
        .filter(|title| !title.is_empty());
    let (state, logs): (Vec<_>, Vec<_>) = titles
        .partition(|title| TERM_NAMES.contains(&&**title) || COMMIT_NAMES.contains(&&**title));
    match state.first() {
        Some(title) if !logs.is_empty() => Err(format!(
            "leave out the column {title:?}; a row holds only a name and a log"
        )),
        _ => Ok(()),
    }
}

/// True if the text begins like the pair of index and term `(3, 2)`.
fn begins_pair(text: &str) -> bool {
    text.strip_prefix('(')
        .is_some_and(|inside| inside.trim_start_matches(char::is_numeric).starts_with(','))
}

/// Takes a term and its command from the beginning of `rest`.
fn entry(rest: &mut &str) -> Result<Entry, String> {
    let start = *rest;
    let (digits, after) = start.split_at(
        start
            .find(|c: char| !c.is_ascii_digit())
            .unwrap_or(start.len()),
    );
    let spaced = after.trim_start_matches(' ');
    let next_word = words(spaced).next().unwrap_or_default();
    let is_text = next_word.starts_with(char::is_alphabetic) && !is_mark(next_word);
    *rest = after;
    let command = if after.starts_with('(') && !is_mark(next_word)
        || spaced.starts_with(OPENING) && is_text
    {
        *rest = spaced;
        Some(take_bracketed(rest)?)
    } else if let Some(command) = after.strip_prefix([':', '/']) {
        *rest = command;
        Some(take_word(rest))
    } else if after.starts_with(|c| !is_separator(c)) {
        return Err(not_a_term(words(start).next().unwrap_or_default()));
    } else if is_text && spaced.starts_with(next_word) && next_word.contains(['=', '←', '<']) {
        *rest = spaced;
        Some(take_word(rest))
    } else {
        None
    };
    command.map_or(Ok(()), |text| check_text(text, "a command"))?;
    Ok(Entry {
        term: term(digits)?,
        command: command.map(String::from),
    })
}

/// Takes a pair of brackets from the beginning of `rest`, and returns the text between them.
fn take_bracketed<'a>(rest: &mut &'a str) -> Result<&'a str, String> {
    let mut depth = 0;
    let end = rest.find(|c| {
        depth += i32::from(OPENING.contains(&c)) - i32::from(CLOSING.contains(&c));
        depth == 0
    });
    let end = end.ok_or("a command lacks its closing bracket")?;
    let inside = rest[1..end].trim();
    *rest = &rest[end + 1..];
    Ok(inside)
}

fn take_word<'a>(rest: &mut &'a str) -> &'a str {
    let (word, after) = rest.split_at(rest.find(is_separator).unwrap_or(rest.len()));
    *rest = after;
    word
}

fn term(word: &str) -> Result<u32, String> {
    let term = word
        .parse()
        .ok()
        .filter(|term| (1..=TERM_MAX).contains(term));
    term.ok_or_else(|| not_a_term(word))
}

fn not_a_term(word: &str) -> String {
    format!(
        "{} is not a term; write whole numbers from 1 to {TERM_MAX}, with spaces between them",
        quoted(word)
    )
}

fn set_once<T: Copy + PartialEq>(
    setting: &mut Option<T>,
    value: T,
    name: &str,
) -> Result<(), String> {
    if *setting.get_or_insert(value) == value {
        return Ok(());
    }
    Err(format!("an earlier line gives another value for {name}"))
}

fn check_text(text: &str, kind: &str) -> Result<(), String> {
    if (1..=CHARACTERS_MAX).contains(&text.chars().count()) && !text.contains(char::is_control) {
        return Ok(());
    }
    Err(format!(
        "{kind} has 1 to {CHARACTERS_MAX} printable characters"
    ))
}

/// Removes indentation and the bullet of a list. Tabs at the end stay, since they are the cells of an empty log.
fn trimmed(line: &str) -> &str {
    let line = line.trim_start();
    let item = line.strip_prefix("- ").or(line.strip_prefix("* "));
    item.filter(|item| item.contains(':')).unwrap_or(line)
}

fn quoted(text: &str) -> String {
    format!(
        "{:?}",
        text.chars().take(CHARACTERS_MAX).collect::<String>()
    )
}

fn keyword(name: &str) -> String {
    name.to_lowercase()
        .split(|c: char| c.is_whitespace() || "_-".contains(c))
        .filter(|word| !word.is_empty())
        .collect::<Vec<_>>()
        .join(" ")
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(is_separator).filter(|word| !word.is_empty())
}

fn counts_up(numbers: &[usize]) -> bool {
    numbers
        .windows(2)
        .all(|pair| pair[0].checked_add(1) == Some(pair[1]))
}

fn is_separator(c: char) -> bool {
    c.is_whitespace()
        || DELIMITERS.contains(&c)
        || OPENING.contains(&c)
        || CLOSING.contains(&c)
        || "\"*`".contains(c)
}

fn is_mark(word: &str) -> bool {
    ["leader", "crashed", "down", "dead"]
        .iter()
        .any(|mark| word.eq_ignore_ascii_case(mark))
}

/// True for an empty row, a comment, and the fence, tag or `sep=` line around a pasted table. `#1:` is a name.
fn is_ignored(line: &str) -> bool {
    let is_comment = line
        .strip_prefix('#')
        .is_some_and(|rest| !rest.starts_with(|c: char| c.is_ascii_digit()));
    is_comment
        || line.chars().all(is_separator)
        || ["//", "sep=", "```", "<raft-logs", "</raft-logs"]
            .iter()
            .any(|start| line.starts_with(start))
}

/// True for the line under the heading of a Markdown table.
fn is_rule(line: &str) -> bool {
    line.contains('-')
        && line
            .chars()
            .all(|c| c.is_whitespace() || "|-:+".contains(c))
}
