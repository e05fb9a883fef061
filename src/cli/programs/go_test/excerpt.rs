//! Picks the lines of a run's output that probably explain its failure.

use std::collections::VecDeque;

use super::paths::Paths;
use crate::programs::virtual_time::{Event, Report};

const LINES_MAX: usize = 6;
/// The number of lines of a panic that are searched for the program's own files.
const PANIC_LINES_MAX: usize = 60;
/// The length of each of the three parts that remain of a long line.
const PART_BYTES: usize = 100;

/// The panic, or else the last lines before the test failed or ended.
#[derive(Default)]
pub(super) struct Excerpt {
    last: VecDeque<Vec<u8>>,
    panic: Vec<Vec<u8>>,
}

impl Excerpt {
    pub(super) fn add(&mut self, line: &[u8], report: &Report) {
        if report.has(Event::Panicked) {
            if self.panic.len() < PANIC_LINES_MAX {
                self.panic.push(line.into());
            }
        } else if !report.has(Event::Failed)
            && !line.starts_with(b"=== ")
            && !line.trim_ascii().is_empty()
        {
            if self.last.len() == LINES_MAX {
                self.last.pop_front();
            }
            self.last.push_back(line.into());
        }
    }

    /// Returns the lines, without the name of the `working` folder, which differs in each run.
    pub(super) fn lines(&self, paths: &Paths, working: &str) -> Vec<String> {
        let shorten = |line: &String| paths.shortened(&line.replace(working, "$TMPDIR"));
        let lines: Vec<_> = self.chosen(paths).iter().map(shorten).collect();
        lines.iter().map(|line| abridged(line, &lines)).collect()
    }

    fn chosen(&self, paths: &Paths) -> Vec<String> {
        let text = |line: &Vec<u8>| String::from_utf8_lossy(line).trim().to_owned();
        let Some(first) = self.panic.first().map(text) else {
            return self.last.iter().map(text).collect();
        };
        // Go prints the message of a fatal error before the runtime's report, and that of a panic afterwards.
        let message = if first.is_empty() {
            self.last.back().map(text)
        } else {
            Some(first)
        };
        let frames = self
            .panic
            .iter()
            .filter_map(|line| paths.own_frame(&text(line)));
        let frames = frames.map(|place| format!("  at {place}"));
        message.into_iter().chain(frames).take(LINES_MAX).collect()
    }
}

/// Cuts a long line down to its start, its end, and the place where it departs from the most similar other line. A
/// test often prints the value that it wanted and the one that it got.
fn abridged(line: &str, others: &[String]) -> String {
    if line.len() <= 3 * PART_BYTES {
        return line.into();
    }
    let shared = |other: &String| {
        let pairs = line.bytes().zip(other.bytes());
        pairs.take_while(|(ours, theirs)| ours == theirs).count()
    };
    let difference = others
        .iter()
        .filter(|other| *other != line)
        .map(shared)
        .max();
    let last = line.len() - PART_BYTES;
    let middle = difference.unwrap_or(0).saturating_sub(PART_BYTES / 2);
    let boundary = |place: usize| {
        (0..=place)
            .rfind(|place| line.is_char_boundary(*place))
            .unwrap_or(0)
    };
    let (mut text, mut copied) = (String::new(), 0);
    for start in [0, middle.clamp(PART_BYTES, last), last] {
        let (start, end) = (boundary(start).max(copied), boundary(start + PART_BYTES));
        text.extend((start > copied).then(|| format!("[… {} bytes …]", start - copied)));
        text.push_str(&line[start..end]);
        copied = end;
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_lines_keep_their_difference_and_mark_each_cut() {
        for before in 0..=400 {
            let line = |middle| ["€".repeat(before), "€".repeat(400 - before)].join(middle);
            let lines = [line("A"), ", got".into(), line("B")];
            let [wanted, short, got] = lines.each_ref().map(|line| abridged(line, &lines));
            assert!(wanted.contains('A') && got.contains('B'), "{before}");
            assert!(got.contains(" bytes …]") && got.len() < 350, "{got}");
            assert_eq!(short, ", got");
        }
    }
}
