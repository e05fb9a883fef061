//! Prepares one run of a test file for watching. The result is plain data, so the page that plays the run
//! computes no total by itself.

use raftarium_runs::link::TestLink;
use raftarium_runs::test_file::{Decimal, TestFile};
use raftarium_sim::scenario::{Scenario, ScenarioError};
use raftarium_sim::{Moment, Recording};
use serde::Serialize;

use super::outcome::{Figure, Tally, Tier};
use super::row::{Row, figure_text};
use super::run::Run;
use super::table::FileRuns;
use super::transcript::{ClientMessage, Transcript};

/// The most redirects of a graded run. Clients resend at once, and each attempt stays in memory, so a fast network
/// and a crashed leader could otherwise exhaust it.
const REDIRECTS_MAX: u32 = 50_000;

/// A run of a test file, with its score at each moment.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct GradedRun {
    /// The run, whose scenario has the test, and whose actions are marked as the test's.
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
    /// The name of the built-in test, if this is its run with the default settings, so that a `TestLink` opens it.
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
    /// Starts to run a scenario's test. The seed defaults to the scenario's, or else to 1.
    ///
    /// # Errors
    /// If the scenario has no valid test, or has a field that the test cannot run with.
    pub fn new(mut scenario: Scenario, seed: Option<u64>) -> Result<Self, ScenarioError> {
        let seed = seed.or(scenario.seed).unwrap_or(1);
        scenario.seed = Some(seed);
        let file = TestFile::of_scenario(&scenario)?;
        let limits = limits_of(&file);
        let transcript = Transcript::new(file.replicas);
        let built_in = is_built_in(&scenario).then(|| scenario.title.clone());
        let line = FileRuns::once(&scenario.title, file.clone());
        let mut run = Run::in_scenario(file, scenario, seed);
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
            built_in,
        })
    }

    /// Runs at most `events_max` events. Returns the graded run once it is over.
    ///
    /// # Errors
    /// If the clients are redirected so often that the run can't be kept.
    pub fn advance(&mut self, events_max: u32) -> Result<Option<GradedRun>, ScenarioError> {
        for _ in 0..events_max {
            // A redirect is followed by the actions that resend its request, which change no total.
            let events = self.run.now().events + 1;
            if !self.run.advance(1) {
                return Ok(Some(self.result()));
            }
            let totals = self.run.totals();
            if totals.redirects > REDIRECTS_MAX {
                let reason = format!(
                    "its clients are redirected more than {REDIRECTS_MAX} times, which is too often to keep \
                     the run; send fewer requests, or give the clients a higher latency"
                );
                return Err(ScenarioError::new("test", reason));
            }
            if self.totals.last().is_none_or(|last| last.totals != totals) {
                let events = events.min(self.run.now().events);
                self.totals.push(TotalsFrom { events, totals });
            }
        }
        Ok(None)
    }

    /// Returns the part of the test's virtual time that has passed, from 0 to 100.
    pub fn percent(&self) -> u64 {
        let (now_us, length_us) = self.run.progress_us();
        100 * now_us / length_us
    }

    /// Runs to the end.
    ///
    /// # Errors
    /// As [`advance`](Self::advance).
    pub fn finish(mut self) -> Result<GradedRun, ScenarioError> {
        loop {
            if let Some(graded) = self.advance(u32::MAX)? {
                return Ok(graded);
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
        let mut recording = self.run.recording();
        recording.end = Some(end);
        for intervention in &mut recording.interventions {
            intervention.by_test = true;
        }
        GradedRun {
            recording,
            end,
            totals: self.totals.clone(),
            final_totals,
            limits: self.limits.clone(),
            // The scenario has the settings, which need not be a choice of the table.
            row: Row {
                settings: String::new(),
                ..line.row()
            },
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

fn is_built_in(scenario: &Scenario) -> bool {
    let link = TestLink {
        name: scenario.title.clone(),
        seed: scenario.seed,
        shown: None,
    };
    link.scenario().is_ok_and(|linked| linked == *scenario)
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
