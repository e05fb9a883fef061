//! Explains failing runs: each kind of failure once, by its shortest run.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::failure::{Cause, Clue, CourseClue, Failure, Kind};
use raftarium_judge::run::Clock;
use raftarium_judge::stages::named::Test;
use raftarium_judge::wording::{Setup, possibilities};
use raftarium_judge::{Run, seconds, short, traceback};
use serde::Serialize;

use super::excerpt::Excerpt;
use crate::terminal::{BAD, LABEL, Text};

/// The number of different lines of a replica's standard error that are kept for a failure.
const LOG_LINES: usize = 8;
/// The number of lines that are searched for them, from the end.
const SEARCHED_LINES: usize = 500;
/// The words with which runtimes announce a crash.
const REASONS: [&str; 4] = ["panic", "fatal error:", "Exception", "Error:"];
/// The most further seeds that are named beside an explained one.
const SEEDS_MAX: usize = 4;

/// A run that failed, or that passed with a warning.
#[derive(Serialize)]
pub(super) struct Failing {
    pub(super) seed: u64,
    #[serde(flatten)]
    pub(super) failure: Failure,
    /// The last lines on standard error before the failure, by node: for the node to blame, or else for every
    /// node. Equal lines in a row are folded into one.
    stderr: BTreeMap<String, Vec<String>>,
    /// One traceback for each replica that printed one, omitting those that repeat another replica's error.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    tracebacks: BTreeMap<String, Vec<String>>,
    /// The command that repeats the run.
    again: String,
    /// The name of the test, if the run is that of a named test.
    #[serde(skip_serializing_if = "Option::is_none")]
    test: Option<&'static str>,
    #[serde(skip)]
    rule_broke: bool,
    #[serde(skip)]
    clock: Clock,
    /// The messages that the clues cite, by the index of the clue.
    #[serde(skip)]
    excerpts: BTreeMap<usize, Excerpt>,
    /// The notes of a failed run of the networks course, which its table omits.
    #[serde(skip)]
    notes: Vec<String>,
}

/// Returns the key by which failures are explained: those nearest to their cause first, and then the shortest.
pub(super) fn rank(failure: &Failure) -> impl Ord + use<> {
    (
        !failure.may_be(Cause::NothingSaved),
        failure.kind,
        !failure.steps.iter().any(|step| step.is_culprit),
        failure.at_us,
    )
}

/// Explains each kind of failure once. Details are left to the report if two kinds would exceed `lines` lines.
pub(super) fn print_all(failures: &[Failing], subject: &str, lines: usize, text: &mut Text) {
    // Later tests rely on the rules of earlier ones, so the first failure is the one to fix.
    if let Some(first) = failures.first()
        && let Some(test) = first.test
    {
        return first.print_test(test, lines, text);
    }
    let mut ranked: Vec<&Failing> = failures.iter().collect();
    ranked.sort_by_key(|failing| (rank(&failing.failure), failing.seed));
    let mut kinds: Vec<(&Failing, BTreeSet<u64>)> = Vec::new();
    for failing in ranked {
        match kinds
            .iter_mut()
            .find(|(first, _)| first.failure.shares_cause(&failing.failure))
        {
            Some((first, others)) => {
                others.extend((failing.seed != first.seed).then_some(failing.seed));
            }
            None => kinds.push((failing, BTreeSet::new())),
        }
    }
    for (failing, others) in &kinds {
        let last_line = text.height() + lines / kinds.len().min(2);
        text.wrap(2, &failing.heading(subject, others, text));
        failing.print(last_line, text);
    }
}

impl Failing {
    pub(super) fn of(run: &Run) -> Option<Self> {
        Some(Self::new(run, run.failure.clone()?))
    }

    pub(super) fn of_warning(run: &Run) -> Option<Self> {
        Some(Self::new(run, run.warning.clone()?))
    }

    /// True if the clue cites a message that its own sentence does not contain.
    pub(super) fn is_quoted(clue: &Clue) -> bool {
        clue.citation().is_some()
            && !matches!(clue, Clue::Course(CourseClue::LastMessage { .. }, _))
    }

    fn new(run: &Run, failure: Failure) -> Self {
        let is_course = failure.audience.setup == Setup::NetworksCourse;
        let mut excerpts = BTreeMap::new();
        for (place, clue) in failure.clues.iter().enumerate() {
            if is_course
                && Self::is_quoted(clue)
                && let Some(citation) = clue.citation()
            {
                excerpts.insert(place, Excerpt::of(run, citation));
            }
        }
        // The step belongs to the first clue.
        if let Some(step) = failure.clue_step
            && let Some(excerpt) = Excerpt::of_step(run, step)
        {
            excerpts.entry(0).or_insert(excerpt);
        }
        let notes = if is_course && run.failure.is_some() {
            run.notes.clone()
        } else {
            Vec::new()
        };
        let blamed = run
            .nodes
            .iter()
            .enumerate()
            .filter(|(_, name)| failure.node.as_ref().is_none_or(|it| it == *name));
        let stderr = blamed.map(|(node, name)| (name.clone(), last_lines(run, &failure, node)));
        let found = match failure.kind {
            Kind::Ended => Vec::from_iter(traceback::of_crash(run)),
            _ => traceback::all(run),
        };
        let mut errors = BTreeSet::new();
        let different = found
            .into_iter()
            .filter(|traceback| errors.insert(traceback.error.clone()));
        Self {
            excerpts,
            notes,
            tracebacks: different
                .map(|it| (run.nodes[it.node].clone(), it.lines))
                .collect(),
            seed: run.seed.unwrap_or_default(),
            stderr: stderr.filter(|(_, lines)| !lines.is_empty()).collect(),
            again: run.again.clone().unwrap_or_default(),
            rule_broke: run.test.as_ref().is_some_and(|test| test.rule_broke),
            clock: run.clock,
            test: run.test.as_ref().map(|test| test.name),
            failure,
        }
    }

    /// True if both failures have the same likely cause and, for crashes, the same frames.
    pub(super) fn is_same_bug(&self, other: &Self) -> bool {
        // The last line of Python's traceback may quote a key or an index.
        let [own_frames, other_frames] = [self, other].map(|failing| {
            let lines = failing.tracebacks.values().next()?;
            lines.split_last().map(|(_, frames)| frames)
        });
        self.failure.shares_cause(&other.failure)
            && self.failure.causes.first() == other.failure.causes.first()
            && (self.failure.kind != Kind::Ended || own_frames == other_frames)
    }

    fn heading(&self, subject: &str, others: &BTreeSet<u64>, text: &Text) -> String {
        let fails = text.paint(BAD, &format!("{subject}seed {} fails", self.seed));
        let clock = if self.clock == Clock::Virtual {
            " of simulated time"
        } else {
            ""
        };
        let seeds: Vec<String> = others.iter().take(SEEDS_MAX).map(u64::to_string).collect();
        let alike = match others.len() {
            0 => String::new(),
            1 => format!(" (also seed {})", seeds[0]),
            2..=SEEDS_MAX => format!(" (also seeds {})", seeds.join(", ")),
            count => format!(" (also {count} other seeds)"),
        };
        format!(
            "{fails} after {}{clock}: {}{alike}",
            seconds(self.failure.at_us),
            self.failure.title
        )
    }

    /// Prints the failure of a named test, with its steps, and with its rule if that broke.
    fn print_test(&self, name: &str, lines: usize, text: &mut Text) {
        let last_line = text.height() + lines;
        text.line("");
        text.wrap(
            2,
            &format!(
                "{}: {}",
                text.paint(BAD, &format!("test {name} fails")),
                self.failure.title
            ),
        );
        if let Some(rule) = Test::named(name)
            .and_then(|test| test.rule.statement())
            .filter(|_| self.rule_broke)
        {
            text.wrap(
                4,
                &format!(
                    "  {} {}",
                    text.paint(LABEL, &format!("rule {}:", rule.number)),
                    rule.text
                ),
            );
        }
        for step in self.failure.steps.iter().rev().skip(1).rev() {
            text.wrap(13, &format!("  {:>9}  {}", seconds(step.at_us), step.text));
        }
        self.print(last_line, text);
    }

    /// Prints the facts, the advice and the command, and more of the evidence until the text has `last_line` lines.
    pub(super) fn print(&self, last_line: usize, text: &mut Text) {
        let failure = &self.failure;
        text.wrap(2, &format!("  {}", failure.what));
        // A named test has printed all its steps.
        if let Some(step) = failure
            .steps
            .iter()
            .find(|step| step.is_culprit && self.test.is_none())
        {
            let label = text.paint(
                LABEL,
                &format!("the RPC to look at, at {}:", seconds(step.at_us)),
            );
            text.wrap(4, &format!("  {label} {}", step.text));
        }
        let end = self.advice(text);
        let last_line = last_line.saturating_sub(end.height());
        self.print_evidence(last_line, text);
        // A run of the course goes on after a fault, so its last lines are far from the moment of an excerpt.
        let is_course = failure.audience.setup == Setup::NetworksCourse;
        let is_crash = failure.kind == Kind::Ended;
        if !is_course || is_crash || self.excerpts.is_empty() || !self.tracebacks.is_empty() {
            self.print_logs(last_line, text);
        }
        text.append(end);
    }

    /// Prints the operations and the notes. Those that say least are left out once the text has `last_line` lines.
    fn print_evidence(&self, last_line: usize, text: &mut Text) {
        let label = text.paint(LABEL, "note:");
        let mut operations = text.part();
        for line in &self.failure.operations {
            operations.wrap(6, &format!("    {line}"));
        }
        if text.height() + operations.height() <= last_line {
            text.append(operations);
        }
        let first_quoted = self.excerpts.keys().next().copied();
        for (place, hint) in self.failure.hints().iter().enumerate() {
            let mut part = text.part();
            part.wrap(4, &format!("  {label} {hint}"));
            let is_first_quoted = first_quoted == Some(place);
            if let Some(excerpt) = self.excerpts.get(&place) {
                excerpt.add_message(&mut part);
                if is_first_quoted {
                    excerpt.add_prints(&mut part);
                }
            }
            // The first hint and the first message are the most telling, and a pair shows a mistake of its own.
            let is_of_pair =
                matches!(&self.failure.clues[place], Clue::Course(clue, _) if clue.is_of_pair());
            if place == 0
                || is_first_quoted
                || is_of_pair
                || text.height() + part.height() <= last_line
            {
                text.append(part);
            }
        }
        for note in &self.notes {
            text.wrap(4, &format!("  {label} {note}"));
        }
    }

    fn advice(&self, text: &Text) -> Text {
        let (mut part, label) = (text.part(), text.paint(LABEL, "what to check:"));
        match &self.failure.advice()[..] {
            [] => {}
            [one] => part.wrap(4, &format!("  {label} {one}")),
            several => {
                part.wrap(4, &format!("  {label} {}", possibilities(several.len())));
                for (number, advice) in (1..).zip(several) {
                    part.wrap(7, &format!("    {number}. {advice}"));
                }
            }
        }
        self.print_command(&mut part);
        part.line("");
        part
    }

    fn print_command(&self, text: &mut Text) {
        let label = text.paint(LABEL, "to run it again:");
        text.line(&format!("  {label} {}", self.again));
    }

    /// Prints each different log once, with the replicas that printed it, until the text has `last_line` lines.
    fn print_logs(&self, last_line: usize, text: &mut Text) {
        // The last lines are mostly heartbeats if the process kept running after a traceback.
        let (heading, logs) = if self.tracebacks.is_empty() {
            ("the last lines", &self.stderr)
        } else {
            ("the traceback", &self.tracebacks)
        };
        // The course's replicas log to standard output too.
        let stream = match self.failure.audience.setup {
            Setup::NetworksCourse => "",
            _ => " on standard error",
        };
        let mut seen = BTreeSet::new();
        for lines in logs.values().filter(|&lines| seen.insert(lines)) {
            let nodes: Vec<&str> = logs
                .iter()
                .filter(|(_, other)| *other == lines)
                .map(|(node, _)| &**node)
                .collect();
            let mut endings = (0..lines.len()).map(|skipped| {
                let mut part = text.part();
                part.wrap(4, &format!("  {heading} of {}{stream}:", nodes.join(", ")));
                // Only Python prints the error and the innermost frames last.
                let keeps_end =
                    self.tracebacks.is_empty() || lines[0].contains("most recent call last");
                for line in if keeps_end {
                    &lines[skipped..]
                } else {
                    &lines[..lines.len() - skipped]
                } {
                    part.wrap(6, &format!("    {line}"));
                }
                part
            });
            let is_crash = self.failure.kind == Kind::Ended;
            if let Some(part) =
                endings.find(|part| is_crash || text.height() + part.height() <= last_line)
            {
                text.append(part);
            }
        }
    }
}

/// Returns the last lines of a replica's standard error, with equal ones folded.
fn last_lines(run: &Run, failure: &Failure, node: usize) -> Vec<String> {
    // A wrong answer is detected only at the end of the run, so skip the lines that were logged after it.
    let until_us = if failure.kind == Kind::Linearizability {
        failure.at_us
    } else {
        u64::MAX
    };
    let own = run
        .lines
        .iter()
        .rev()
        .filter(|line| line.lane == Some(node) && line.at_us <= until_us);
    let texts: Vec<&str> = own.map(|line| &*line.text).collect();
    let mut folded = texts
        .chunk_by(|one, other| one == other)
        .map(|equal| match equal.len() {
            1 => short(equal[0]),
            count => format!("{} [{count} times]", short(equal[0])),
        });
    let mut last: Vec<String> = folded.by_ref().take(LOG_LINES).collect();
    // The reason for a crash may lie above a stack trace of an unknown form.
    let is_reason = |line: &String| REASONS.iter().any(|reason| line.contains(reason));
    if failure.kind == Kind::Ended
        && !last.iter().any(is_reason)
        && let Some(reason) = folded.take(SEARCHED_LINES).find(is_reason)
    {
        last.extend(["…".into(), reason]);
    }
    last.reverse();
    last
}
