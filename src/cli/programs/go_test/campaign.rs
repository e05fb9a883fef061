//! Runs the selected tests with their seeds, and counts the results.
//!
//! A test whose clients never sleep keeps four virtual cores busy, which one real core must simulate. If such a run
//! reaches the limit on processor time, it is not counted. A second pass repeats it on a slower virtual machine, on
//! which the clients achieve less in the same virtual time.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

use super::runner::{Outcome, Run, Runner, SLOWDOWN};
use super::selection::Selected;
use super::summary::{Example, Summary};
use super::{Options, explanation, text};
use crate::programs::virtual_time::{Event, Stop};
use crate::work;

/// The runs of one command.
pub(super) struct Campaign<'a> {
    options: &'a Options,
    pub(super) runner: Runner<'a>,
    pub(super) tests: Vec<Selected>,
    summary: Summary,
}

/// One run of the test with this index.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Job {
    seed: u64,
    test: usize,
}

/// The runs on one virtual machine.
struct Pass<'a> {
    options: &'a Options,
    runner: &'a Runner<'a>,
    tests: &'a [Selected],
    summary: &'a mut Summary,
    /// The runs that need the slower machine.
    deferred: BTreeSet<Job>,
}

impl<'a> Campaign<'a> {
    pub(super) fn new(
        options: &'a Options,
        runner: Runner<'a>,
        tests: Vec<Selected>,
        summary: Summary,
    ) -> Self {
        Self {
            options,
            runner,
            tests,
            summary,
        }
    }

    /// Runs every test with every seed. With `--seed`, their output goes to `out`.
    pub(super) fn run(&mut self, out: &mut dyn Write) -> io::Result<Summary> {
        let (seeds, tests) = (self.summary.seeds.clone(), self.tests.len());
        let count = (seeds.end - seeds.start) * tests as u64;
        let jobs = seeds.flat_map(|seed| (0..tests).map(move |test| Job { seed, test }));
        let deferred = self.pass(jobs, count, out)?;
        if !deferred.is_empty() {
            self.runner.machine.slowdown = SLOWDOWN;
            self.pass(deferred.iter().copied(), deferred.len() as u64, out)?;
        }
        Ok(std::mem::take(&mut self.summary))
    }

    /// Runs `count` jobs, and returns those that need the slower machine.
    fn pass(
        &mut self,
        jobs: impl Iterator<Item = Job> + Send,
        count: u64,
        out: &mut dyn Write,
    ) -> io::Result<BTreeSet<Job>> {
        let mut pass = Pass {
            options: self.options,
            runner: &self.runner,
            tests: &self.tests,
            summary: &mut self.summary,
            deferred: BTreeSet::new(),
        };
        let jobs = jobs.take_while(|_| !self.runner.is_stopped());
        match self.options.seed {
            Some(_) => pass.show(jobs, out)?,
            None => pass.search(jobs, count)?,
        }
        Ok(pass.deferred)
    }
}

impl Pass<'_> {
    /// Runs the jobs one after another, and prints their output.
    fn show(&mut self, jobs: impl Iterator<Item = Job>, mut out: &mut dyn Write) -> io::Result<()> {
        for job in jobs {
            let run = self.runner.show(&self.tests[job.test], job.seed, out)?;
            self.count(job, &run);
            text::print_end(&run, self.deferred.contains(&job), &mut out)?;
        }
        Ok(())
    }

    /// Runs the jobs on several threads.
    fn search(&mut self, jobs: impl Iterator<Item = Job> + Send, count: u64) -> io::Result<()> {
        let (runner, tests) = (self.runner, self.tests);
        let cores = || thread::available_parallelism().map_or(1, Into::into);
        let threads = work::fit_open_files(self.options.threads.unwrap_or_else(cores), 1);
        let progress = work::bar("{wide_bar} {pos}/{len} runs, {msg}{eta} left", count);
        let closed: Vec<AtomicBool> = (0..tests.len())
            .map(|test| self.is_closed(test).into())
            .collect();
        let run = |(number, job): (usize, Job)| {
            let is_closed = || closed[job.test].load(Ordering::Relaxed);
            let run =
                (!is_closed()).then(|| runner.run_unless(&tests[job.test], job.seed, is_closed));
            (number, job, run)
        };
        work::side_by_side(threads, jobs.enumerate(), run, |results| {
            // Count the runs in the order in which they began, so that the results don't depend on the threads.
            let (mut waiting, mut next) = (BTreeMap::new(), 0);
            for (number, job, run) in results {
                progress.inc(1);
                waiting.insert(number, (job, run.transpose()?));
                while let Some((job, run)) = waiting.remove(&next) {
                    next += 1;
                    if let Some(run) = run {
                        self.count(job, &run);
                    }
                    closed[job.test].store(self.is_closed(job.test), Ordering::Relaxed);
                }
                let failures = self.summary.total(|row| row.failures);
                progress.set_message(format!("{failures} failed, "));
            }
            Ok(())
        })
    }

    /// True if this pass has no use for further runs of a test.
    fn is_closed(&self, test: usize) -> bool {
        let seed = self.summary.seeds.end - 1;
        self.summary.tests[test].is_closed() || self.deferred.contains(&Job { seed, test })
    }

    fn count(&mut self, job: Job, run: &Run) {
        let (options, runner) = (self.options, self.runner);
        if runner.is_stopped() || self.is_closed(job.test) {
            return;
        }
        if options.slowdown.is_none() && needs_slower_machine(run) {
            return self.defer(job);
        }
        let summary = &mut *self.summary;
        let command =
            options.repeating_command(&summary.package, &self.tests[job.test].pattern, run);
        summary.add_races(&self.tests[job.test].name, run, &command);
        let row = &mut summary.tests[job.test];
        row.add(run, options.report.is_some(), || Example {
            seed: run.seed,
            stop: run.report.stop,
            fingerprint: run.report.fingerprint.unwrap_or(0),
            explanation: match run.outcome() {
                Outcome::Passed => Vec::new(),
                _ => explanation::of(run, runner),
            },
            diagnosis: None,
            slowdown: run.slowdown,
            command,
            has_only_races: run.has_only_races(),
        });
        if let Some(shared) = &mut summary.shared_variables {
            shared.extend(run.report.variables.shared.iter().cloned());
        }
        let loops = run.report.busy_loops.iter();
        summary
            .busy_loops
            .extend(loops.map(|line| runner.paths.shortened(line)));
        if options.fail_fast && row.failures + row.undecided > 0 {
            runner.stop.store(true, Ordering::SeqCst);
        }
    }

    /// Leaves a job to the second pass. After a test's first run, its other seeds would probably reach the limit too.
    fn defer(&mut self, Job { seed, test }: Job) {
        let end = match self.summary.tests[test].runs {
            0 => self.summary.seeds.end,
            _ => seed + 1,
        };
        self.deferred
            .extend((seed..end).map(|seed| Job { seed, test }));
    }
}

/// True if a run has only used up its processor time, and its work would fill a core of the slower machine.
fn needs_slower_machine(run: &Run) -> bool {
    let report = &run.report;
    run.slowdown == 1
        && report.stop == Some(Stop::Processor)
        && !report.has(Event::Failed)
        && run.races.is_empty()
        && report.work_us * SLOWDOWN > report.elapsed_us
}
