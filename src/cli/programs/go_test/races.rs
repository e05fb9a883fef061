//! Reads the reports of Go's race detector from a run's output.

use serde::Serialize;

use super::paths::Paths;

/// The line before and after each report.
const RULE: &[u8] = b"==================\n";
const TITLE: &[u8] = b"WARNING: DATA RACE\n";
/// The number of lines that are kept of a stack. An RPC's arguments are read two calls below the user's code.
const FRAMES_MAX: usize = 4;

/// One side of a data race.
#[derive(Clone, Serialize)]
pub(super) struct Access {
    pub(super) is_write: bool,
    /// The user's own lines, the innermost first, or else a library's line. The detector may have lost the stack.
    pub(super) lines: Vec<String>,
}

/// Two accesses to one variable that nothing orders, the earlier one first.
#[derive(Clone, Serialize)]
pub(super) struct Race(pub(super) [Access; 2]);

/// Collects the races of one run.
#[derive(Default)]
pub(super) struct Reader {
    pub(super) races: Vec<Race>,
    /// The address of each reported access.
    pub(super) addresses: Vec<u64>,
    /// The text of the report that has begun.
    report: Option<String>,
}

impl Race {
    /// True if both races are between the same two lines, in either order.
    pub(super) fn is_same_as(&self, other: &Self) -> bool {
        self.places() == other.places()
    }

    /// Returns the other side, if one side is at the line of `access`. A forgotten line equals only itself.
    pub(super) fn opposite(&self, access: &Access) -> Option<&Access> {
        let side = self.0.iter().position(|own| {
            std::ptr::eq(own, access)
                || !own.lines.is_empty() && own.lines.first() == access.lines.first()
        })?;
        Some(&self.0[1 - side])
    }

    fn places(&self) -> [Option<&String>; 2] {
        let mut places = self.0.each_ref().map(|access| access.lines.first());
        places.sort();
        places
    }

    /// Reads the first two paragraphs of a report. The others say where the goroutines were started.
    fn parse(report: &str, paths: &Paths) -> Option<Self> {
        let mut accesses = report.split("\n\n").map(|paragraph| {
            let (heading, stack) = paragraph.split_once('\n')?;
            let own = stack.lines().filter_map(|line| paths.own_frame(line));
            let mut lines: Vec<_> = own.collect();
            // A `go` statement with arguments has a frame of its own.
            lines.dedup();
            lines.truncate(FRAMES_MAX);
            if lines.is_empty() {
                lines.extend(
                    stack
                        .lines()
                        .find_map(|line| Some(line.trim().split_once(" +0x")?.0.to_owned())),
                );
            }
            Some(Access {
                is_write: heading.to_lowercase().contains("write"),
                lines,
            })
        });
        let (later, earlier) = (accesses.next()??, accesses.next()??);
        Some(Self([earlier, later]))
    }
}

impl Reader {
    /// Reads a line of output, and returns true if it is part of a report.
    pub(super) fn take(&mut self, line: &[u8], paths: &Paths) -> bool {
        match &mut self.report {
            None if line == TITLE => self.report = Some(String::new()),
            None => return line == RULE,
            Some(report) if line == RULE => {
                let is_new = |race: &Race| !self.races.iter().any(|known| known.is_same_as(race));
                let race = Race::parse(report, paths).filter(is_new);
                self.races.extend(race);
                self.addresses.extend(address_in(report));
                self.report = None;
            }
            Some(report) => report.push_str(&String::from_utf8_lossy(line)),
        }
        true
    }
}

fn address_in(report: &str) -> Option<u64> {
    let digits = report
        .split_whitespace()
        .find_map(|word| word.strip_prefix("0x"))?;
    u64::from_str_radix(digits, 16).ok()
}
