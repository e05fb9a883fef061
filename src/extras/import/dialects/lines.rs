//! Splits files into lines, and removes the prefixes that Docker, Kubernetes and journald put before a line.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value};

use super::clock::{self, Stamp};
use super::statement::Statement;
use crate::ImportError;
use crate::text::{Parsed, Text, differing_level, number};
use crate::time;

/// The lines of all files, and the writers of those lines.
#[derive(Default)]
pub(super) struct Log<'a> {
    pub(super) writers: Vec<Writer<'a>>,
    pub(super) lines: Vec<Line<'a>>,
    /// The offset east of UTC in the first file that has times.
    pub(super) zone_us: Option<i64>,
}

/// A source of lines: a file, or one container or process within a file. It may host several members.
#[derive(Clone)]
pub(super) struct Writer<'a> {
    pub(super) file: &'a Text<'a>,
    /// The container, pod or host that the prefix of its lines names.
    pub(super) source: Option<String>,
    /// True if the file is the output of `go test`, and therefore has a run of its own.
    pub(super) has_tests: bool,
}

pub(super) struct Line<'a> {
    /// The index in [`Log::writers`].
    pub(super) writer: usize,
    /// The number of the line in its file.
    pub(super) number: usize,
    pub(super) at_us: u64,
    /// False if the line has no time of its own, and got that of the line before.
    pub(super) is_timed: bool,
    /// True if the line's own time has no fraction of a second.
    pub(super) has_whole_second: bool,
    /// True if a server of an earlier test may have written the line.
    pub(super) may_be_late: bool,
    /// The line without its prefix. A line in JSON has become its message, followed by `name=value` for each field.
    pub(super) text: Cow<'a, str>,
    pub(super) statement: Option<Box<Statement>>,
}

/// A line that has a statement.
#[derive(Clone, Copy)]
pub(super) struct StatedLine<'a> {
    pub(super) line: &'a Line<'a>,
    pub(super) statement: &'a Statement,
}

impl<'a> Log<'a> {
    /// Adds the lines of a file. `parse` returns the Raft statement of a line, if the line has one.
    ///
    /// Skips the sections (`==> name <==`) that have no Raft statement, because those come from other
    /// programs, with other clocks. Returns true if a section was skipped.
    pub(super) fn add(&mut self, file: &'a Text<'a>, parse: fn(&str) -> Option<Statement>) -> bool {
        let first = self.lines.len();
        let mut writers = BTreeMap::new();
        let mut stamps = Vec::new();
        let of_raft: BTreeSet<&str> = sections(&file.body)
            .filter_map(|line| line.section.filter(|_| parse(&plain(line.raw)).is_some()))
            .collect();
        let mut has_left_out = false;
        for RawLine {
            number,
            raw,
            section,
        } in sections(&file.body)
        {
            if section.is_some_and(|name| !of_raft.contains(name)) {
                has_left_out = true;
                continue;
            }
            let Unwrapped { prefix, text } = unwrap(raw);
            let Flattened { stamp, text } = flatten(text);
            if text.trim().is_empty() {
                continue;
            }
            let key = (prefix.source, prefix.process, section);
            let writer = *writers.entry(key).or_insert_with_key(|(source, ..)| {
                let source = source.as_deref().map(String::from);
                self.writers.push(Writer {
                    file,
                    source,
                    has_tests: false,
                });
                self.writers.len() - 1
            });
            stamps.push([stamp, prefix.stamp]);
            self.lines.push(Line {
                writer,
                number,
                at_us: 0,
                is_timed: false,
                has_whole_second: false,
                may_be_late: false,
                statement: parse(&text).map(Box::new),
                text,
            });
        }
        let zone_us = clock::set_times(&mut self.lines[first..], &stamps);
        self.zone_us = self.zone_us.or(zone_us);
        self.split_concatenated(first);
        has_left_out
    }

    /// Treats the lines after a backward jump in time of more than two seconds as a new log source. Such
    /// jumps occur between files that were joined with `cat`.
    fn split_concatenated(&mut self, first: usize) {
        const DISORDER_US: u64 = 2 * time::SECOND_US;
        // For each original log source in the file: the source that its lines are now assigned to, and the
        // index of its latest line with a time.
        let mut parts: BTreeMap<usize, (usize, usize)> = BTreeMap::new();
        for index in first..self.lines.len() {
            let Line { writer, at_us, .. } = self.lines[index];
            let (part, latest) = parts.entry(writer).or_insert((writer, index));
            if self.lines[index].is_timed {
                if at_us + DISORDER_US < self.lines[*latest].at_us {
                    self.writers.push(self.writers[writer].clone());
                    let new_part = self.writers.len() - 1;
                    // Lines without a time just before the jump, such as a startup banner, belong to the next
                    // of the joined files.
                    let before = self.lines[*latest + 1..index].iter_mut().rev();
                    for line in before.take_while(|line| line.writer == *part) {
                        (line.writer, line.at_us) = (new_part, at_us);
                    }
                    *part = new_part;
                }
                *latest = index;
            }
            self.lines[index].writer = *part;
        }
    }

    /// Returns a log of its own for lines that were taken out of this one.
    pub(super) fn part(&self, mut lines: Vec<Line<'a>>) -> Self {
        let (mut writers, mut places) = (Vec::new(), BTreeMap::new());
        for line in &mut lines {
            line.writer = *places.entry(line.writer).or_insert_with_key(|&writer| {
                writers.push(self.writers[writer].clone());
                writers.len() - 1
            });
        }
        Self {
            writers,
            lines,
            zone_us: self.zone_us,
        }
    }

    /// Returns each statement with its line.
    pub(super) fn statements(&self) -> impl Iterator<Item = StatedLine<'_>> {
        let lines = self.lines.iter();
        lines.filter_map(|line| {
            Some(StatedLine {
                line,
                statement: line.statement.as_deref()?,
            })
        })
    }

    /// Returns an error that names the file and the number of a line.
    pub(super) fn error(&self, line: &Line, cause: &str) -> ImportError {
        let file = self.writers[line.writer].file;
        file.error(format!("line {}: {cause}", line.number))
    }

    /// Returns the name of each writer: its container or host, or else its file name without the extension.
    /// If several files share that name, the nearest folder that differs is used instead.
    pub(super) fn writer_names(&self) -> Vec<String> {
        let mut paths: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for Writer { file, .. } in &self.writers {
            let same_stem = paths.entry(file.stem()).or_default();
            if same_stem.last() != Some(&&*file.name) {
                same_stem.push(&file.name);
            }
        }
        let shared = paths.into_iter().filter(|(_, paths)| paths.len() > 1);
        let levels: BTreeMap<&str, usize> = shared
            .map(|(stem, paths)| (stem, differing_level(&paths).unwrap_or(1)))
            .collect();
        let name = |Writer { file, source, .. }: &Writer| {
            let level = levels.get(file.stem());
            let folder = level.and_then(|&level| file.name.rsplit('/').nth(level));
            lane_name(source.as_deref().or(folder).unwrap_or(file.stem()))
        };
        self.writers.iter().map(name).collect()
    }
}

/// A line as it is in its file.
struct RawLine<'a> {
    number: usize,
    raw: &'a str,
    section: Option<&'a str>,
}

/// Returns each line with its number and the name of its section. `tail` and `minikube logs` begin a section
/// with `==> name <==`.
fn sections(text: &str) -> impl Iterator<Item = RawLine<'_>> {
    (1..)
        .zip(text.lines())
        .scan(None, |section, (number, raw)| {
            let title = raw.trim_start_matches("* ").strip_prefix("==> ");
            *section = title
                .and_then(|rest| rest.trim_end().strip_suffix(" <=="))
                .or(*section);
            Some(RawLine {
                number,
                raw,
                section: *section,
            })
        })
}

/// Returns `S1` for `server-1` and `node1`, as the lanes of free text are named, and any other name unchanged.
fn lane_name(name: &str) -> String {
    let digits = ["server", "node", "peer"]
        .iter()
        .find_map(|word| name.strip_prefix(word))
        .and_then(|rest| number(rest.trim_start_matches(['-', '_'])));
    match digits {
        Some(Parsed { value, rest: "" }) => format!("S{value}"),
        _ => name.into(),
    }
}

/// The data that a collector of logs has put around a line.
#[derive(Default)]
struct Prefix<'a> {
    source: Option<Cow<'a, str>>,
    /// The process in a prefix of journald, such as `etcd[812]`.
    process: Option<Cow<'a, str>>,
    stamp: Option<Stamp>,
}

/// A line that is split into the collector's prefix and the program's own text.
struct Unwrapped<'a> {
    prefix: Prefix<'a>,
    text: Cow<'a, str>,
}

/// Returns a line as its program wrote it, without prefixes and with JSON flattened.
pub(super) fn plain(raw: &str) -> Cow<'_, str> {
    flatten(unwrap(raw).text).text
}

fn unwrap(raw: &str) -> Unwrapped<'_> {
    if let Some(unwrapped) = collected_json(raw) {
        return unwrapped;
    }
    let (mut prefix, mut rest) = (Prefix::default(), raw);
    // Prefixes nest, as in the output of `docker compose logs --timestamps` within a CI job.
    for _ in 0..3 {
        if let Some(source) = container(rest) {
            (prefix.source, rest) = (Some(source.value.into()), source.rest);
        } else if let Some(Parsed {
            value: stamp,
            rest: after,
        }) = leading_time(rest)
        {
            if let Some(JournalLine {
                host,
                process,
                message,
            }) = journal(after)
            {
                (prefix.source, prefix.process) = (Some(host.into()), Some(process.into()));
                rest = message;
            } else if let Some(after) = past_stream(&rest[..rest.len() - after.len()], after) {
                rest = after;
            } else {
                break;
            }
            prefix.stamp = Some(stamp);
        } else {
            break;
        }
    }
    Unwrapped {
        prefix,
        text: rest.into(),
    }
}

/// Reads Compose's `etcd-1  | ` and kubectl's `[pod/etcd-1/etcd] `.
fn container(line: &str) -> Option<Parsed<'_, &str>> {
    if let Some(rest) = line.strip_prefix("[pod/") {
        let (path, rest) = rest.split_once(']')?;
        return Some(Parsed {
            value: path.split('/').next()?,
            rest: past_space(rest),
        });
    }
    let is_of_name = |letter: char| letter.is_ascii_alphanumeric() || "-_.".contains(letter);
    let line = line.trim_start();
    let (name, rest) = line.split_at(line.find(|letter| !is_of_name(letter))?);
    let rest = rest.strip_prefix(' ')?.trim_start().strip_prefix('|')?;
    // A level such as `INFO` is no container.
    let is_name = name.contains(|letter: char| letter.is_ascii_lowercase());
    is_name.then(|| Parsed {
        value: name,
        rest: past_space(rest),
    })
}

fn past_space(text: &str) -> &str {
    text.strip_prefix(' ').unwrap_or(text)
}

/// Returns the time that a line begins with, and the rest after one space.
fn leading_time(line: &str) -> Option<Parsed<'_, Stamp>> {
    let Parsed { value, rest } = Stamp::find(line)?;
    let written = &line[..line.len() - rest.len()];
    let letters = written.bytes().filter(u8::is_ascii_alphabetic).count();
    let is_leading = letters <= "Mar".len() && !written.starts_with('[');
    let rest = rest.strip_prefix(' ')?;
    is_leading.then_some(Parsed { value, rest })
}

/// The parts of a line of journald or syslog that follow its time.
struct JournalLine<'a> {
    host: &'a str,
    process: &'a str,
    message: &'a str,
}

/// Reads `host etcd[812]: `, which follows the time in journald's and syslog's lines.
fn journal(text: &str) -> Option<JournalLine<'_>> {
    let (host, rest) = text.split_once(' ')?;
    let (process, message) = rest.split_once(' ').unwrap_or((rest, ""));
    let (_, id) = process.strip_suffix("]:")?.split_once('[')?;
    let is_host = host.contains(|letter: char| letter.is_ascii_lowercase() || letter == '-');
    (is_host && id.parse::<u32>().is_ok()).then_some(JournalLine {
        host,
        process,
        message,
    })
}

/// Returns the program's own line if `written_time` was put before it by a container runtime or a process
/// manager, and `None` otherwise. Removes a stream marker such as `stdout F`.
fn past_stream<'a>(written_time: &str, text: &'a str) -> Option<&'a str> {
    let streams = ["stdout F ", "stderr F ", "stdout P ", "stderr P "];
    let past_cri = streams.iter().find_map(|name| text.strip_prefix(name));
    // Docker writes nine decimals and GitHub Actions seven. Loggers write at most six.
    let decimals = written_time.rsplit_once('.').map_or("", |(_, end)| end);
    let is_collectors = decimals.bytes().take_while(u8::is_ascii_digit).count() > 6;
    let is_named = container(text).is_some_and(|source| Stamp::find(source.rest).is_some());
    past_cri.or((is_collectors || is_named).then_some(text))
}

/// Reads a line of Docker's `json-file` driver, or of `journalctl -o json`.
fn collected_json(raw: &str) -> Option<Unwrapped<'_>> {
    if !raw.starts_with("{\"log\":") && !raw.contains("\"__REALTIME_TIMESTAMP\"") {
        return None;
    }
    let mut fields: Map<String, Value> = serde_json::from_str(raw).ok()?;
    let text = take(&mut fields, &["log", "MESSAGE"])?;
    let time = take(&mut fields, &["time", "__REALTIME_TIMESTAMP"]);
    let prefix = Prefix {
        source: take(&mut fields, &["_HOSTNAME"]).map(Cow::from),
        process: take(&mut fields, &["_PID"]).map(Cow::from),
        stamp: time.and_then(|time| Some(Stamp::find(&time)?.value)),
    };
    let text = text.trim_end().to_owned().into();
    Some(Unwrapped { prefix, text })
}

/// A program's line as plain text, with the program's own timestamp.
struct Flattened<'a> {
    stamp: Option<Stamp>,
    text: Cow<'a, str>,
}

/// Returns the timestamp of a line, and the line as plain text. A JSON line from zap, hclog, slog or tracing
/// becomes its message, followed by `name=value` for each other field.
fn flatten(line: Cow<'_, str>) -> Flattened<'_> {
    if !line.trim_start().starts_with('{') {
        let stamp = Stamp::find(&line).map(|it| it.value);
        return Flattened { stamp, text: line };
    }
    let Ok(mut fields) = serde_json::from_str::<Map<String, Value>>(&line) else {
        return Flattened {
            stamp: None,
            text: line,
        };
    };
    if let Some(Value::Object(inner)) = fields.remove("fields") {
        fields.extend(inner);
    }
    let time = take(&mut fields, &["ts", "time", "timestamp", "@timestamp"]);
    let stamp = time.and_then(|time| Some(Stamp::find(&time)?.value));
    let Some(mut text) = take(&mut fields, &["msg", "message", "@message"]) else {
        return Flattened { stamp, text: line };
    };
    fields.remove("caller");
    for (name, value) in fields {
        text.extend([" ", &name, "=", &value.to_string()]);
    }
    Flattened {
        stamp,
        text: text.into(),
    }
}

/// Removes the first field that has one of these names, and returns its value as text.
fn take(fields: &mut Map<String, Value>, names: &[&str]) -> Option<String> {
    Some(match names.iter().find_map(|name| fields.remove(*name))? {
        Value::String(text) => text,
        other => other.to_string(),
    })
}
