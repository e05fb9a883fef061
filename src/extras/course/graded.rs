//! Prepares one run of a test file for watching. The result is plain data, so the page that plays the run
//! computes no total by itself.

use raftarium_runs::test_file::{Choice, Decimal, TestFile, shipped};
use raftarium_sim::scenario::ScenarioError;
use raftarium_sim::{Moment, Recording};
use serde::Serialize;

use super::outcome::{Figure, Tally, Tier};
use super::row::{Row, figure_text};
use super::run::Run;
use super::table::FileRuns;
use super::transcript::{ClientMessage, Transcript};

/// A run of a test file, with its score at each moment.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct GradedRun {
    /// The run's actions.
    pub recording: Recording,
    /// The moment at which the test ends.
    pub end: Moment,
    /// The totals before the end, with an item for the start and one for each change.
    pub totals: Vec<TotalsFrom>,
    /// The totals that are graded. Here a request that is still waiting counts as a failure.
    pub final_totals: Totals,
    /// The file's tiers that can be reached, best first for each figure.
    pub limits: Vec<Limit>,
    /// The verdict, as the table shows it.
    pub row: Row,
    /// The messages to and from the clients, in the order of their events.
    pub messages: Vec<ClientMessage>,
    /// The name of the built-in test, if this is its run with the default settings and seed.
    pub built_in: Option<String>,
}

/// The graded figures and the redirects of a run, up to some moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Totals {
    /// Messages from replica to replica, lost ones included.
    pub total_msgs: u64,
    /// The number of requests that have failed.
    pub failures: u32,
    /// The number of extra answers to attempts that were already answered.
    pub duplicates: u64,
    /// The median latency of the attempts in microseconds, or `None` if none was answered.
    pub median_latency_us: Option<u64>,
    /// The number of replies that made a client resend its request.
    pub redirects: u32,
}

/// The totals from one event on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct TotalsFrom {
    /// The number of events after which the totals hold.
    pub events: u64,
    /// The totals.
    pub totals: Totals,
}

/// The bound that a figure must be strictly below to reach a tier.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Limit {
    /// The figure.
    pub figure: Figure,
    /// The tier.
    pub tier: Tier,
    /// The bound, in the unit of the figure's [`Cell`](super::Cell).
    pub below: String,
}

/// A run in progress that will become a [`GradedRun`].
#[derive(Clone, Debug)]
pub struct Grading {
    line: FileRuns,
    run: Run,
    totals: Vec<TotalsFrom>,
    limits: Vec<Limit>,
    built_in: Option<String>,
}

impl Grading {
    /// Starts the run that a [`Table`](super::Table) makes of this file. The seed defaults to the file's own,
    /// or else to 1.
    ///
    /// # Errors
    /// If a setting is out of range.
    pub fn new(
        name: &str,
        file: TestFile,
        choice: Choice,
        seed: Option<u64>,
    ) -> Result<Self, ScenarioError> {
        let limits = limits_of(&file);
        let transcript = Transcript::new(file.replicas);
        let has_own_seed = seed.is_none_or(|seed| seed == file.seed.unwrap_or(1));
        let is_built_in = has_own_seed && choice == Choice::default() && is_shipped(name, &file);
        let line = FileRuns::once(name, file, choice);
        let mut run = line.begin(seed)?;
        run.transcript = Some(transcript);
        let start = TotalsFrom {
            events: 0,
            totals: run.totals(),
        };
        Ok(Self {
            line,
            run,
            totals: vec![start],
            limits,
            built_in: is_built_in.then(|| name.to_owned()),
        })
    }

    /// Runs at most `events_max` events. Returns the graded run once it is over.
    pub fn advance(&mut self, events_max: u32) -> Option<GradedRun> {
        for _ in 0..events_max {
            // A redirect is followed by the actions that resend its request, which change no total.
            let events = self.run.now().events + 1;
            if !self.run.advance(1) {
                return Some(self.result());
            }
            let totals = self.run.totals();
            if self.totals.last().is_none_or(|last| last.totals != totals) {
                let events = events.min(self.run.now().events);
                self.totals.push(TotalsFrom { events, totals });
            }
        }
        None
    }

    /// Runs to the end.
    #[must_use]
    pub fn finish(mut self) -> GradedRun {
        loop {
            if let Some(graded) = self.advance(u32::MAX) {
                return graded;
            }
        }
    }

    fn result(&self) -> GradedRun {
        let end = self.run.now();
        let outcome = self.run.outcome();
        let final_totals = Totals::of(&outcome.tally);
        let mut line = self.line.clone();
        line.outcomes.push(outcome);
        let transcript = self.run.transcript.clone();
        GradedRun {
            recording: Recording {
                end: Some(end),
                ..self.run.recording()
            },
            end,
            totals: self.totals.clone(),
            final_totals,
            limits: self.limits.clone(),
            row: line.row(),
            messages: transcript.map_or_default(|it| it.messages),
            built_in: self.built_in.clone(),
        }
    }
}

impl Totals {
    fn of(tally: &Tally) -> Self {
        Self {
            total_msgs: tally.total_msgs,
            failures: tally.failures(),
            duplicates: tally.duplicates,
            median_latency_us: tally.median_latency_us,
            redirects: tally.redirects,
        }
    }
}

fn is_shipped(name: &str, file: &TestFile) -> bool {
    let found = shipped().iter().find(|(known, _)| *known == name);
    found.is_some_and(|(_, json)| TestFile::from_json(json).is_ok_and(|it| it == *file))
}

fn limits_of(file: &TestFile) -> Vec<Limit> {
    let benchmarks = &file.tests.benchmarks;
    let mut limits = Vec::new();
    for (figure, bounds) in [
        (Figure::TotalMsgs, benchmarks.total_msgs),
        (Figure::Failures, benchmarks.failures),
        (Figure::Duplicates, benchmarks.duplicates),
        (Figure::MedianLatency, benchmarks.median_latency),
    ] {
        let tiers = [Tier::Bonus, Tier::Full, Tier::Partial].into_iter();
        for (tier, Decimal { millionths }) in tiers.zip(bounds.into_iter().flatten()) {
            // A bound of zero can't be reached.
            if millionths > 0 {
                let below = figure_text(figure, millionths);
                limits.push(Limit {
                    figure,
                    tier,
                    below,
                });
            }
        }
    }
    limits
}
