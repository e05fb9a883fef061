//! Performs runs with real processes, in real time or in lock-step, and several runs in parallel.

use std::collections::BTreeMap;
use std::io;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, RwLock};
use std::time::{Duration, Instant};

use raftarium_judge::failure::{Doubt, Failure};
use raftarium_judge::mit::Watch;
use raftarium_judge::run::Clock;
use raftarium_judge::{Judge, Order, Run, Said, Settings, lock_step};

use super::options::Options;
use super::processes::cluster::{Cluster, Output};
use super::processes::deadline::Expiry;
use super::processes::load::Meter;
use super::processes::mirror::Files;
use super::processes::nodes::Processes;
use super::processes::system;
use super::program::{quoted, unstartable};
use crate::CliError;
use crate::work::side_by_side;

/// The interval at which to check whether a node has persisted anything.
const POLL_INTERVAL_US: u64 = 100_000;

pub(super) struct Runner<'a> {
    pub(super) options: &'a Options,
    /// The number of runs that are made in parallel.
    pub(super) threads: usize,
    /// The flag that Ctrl-C sets.
    pub(super) stop: Arc<AtomicBool>,
    /// If this is set, each run has a working directory of its own, without these files.
    pub(super) left_out: Option<Files>,
    /// Each run of [`Runner::each`] holds this lock for reading, so that [`Runner::alone`] can exclude them all.
    running: RwLock<()>,
}

/// A run with the measurements of how busy the machine was.
pub(super) struct Measured {
    pub(super) run: Run,
    pub(super) meter: Meter,
}

impl<'a> Runner<'a> {
    pub(super) fn new(options: &'a Options, stop: &Arc<AtomicBool>) -> Self {
        Self {
            options,
            threads: options.threads(0.0),
            stop: stop.clone(),
            left_out: None,
            running: RwLock::default(),
        }
    }

    /// Waits for the runs that are under way, and holds further runs back until `work` returns. `work` must make its
    /// own runs with the runner that it gets.
    pub(super) fn alone(&self, work: impl FnOnce(&Self)) {
        let _alone = self.running.write();
        work(&Self {
            stop: self.stop.clone(),
            left_out: self.left_out.clone(),
            running: RwLock::default(),
            ..*self
        });
    }

    /// Makes a run for each of the settings, and passes each finished run to `take`. No more runs start once
    /// `take` returns true. In lock-step, `take` gets the runs in order and none after that, so that the result does not
    /// depend on which thread is faster.
    pub(super) fn each(
        &self,
        all: impl Iterator<Item = Settings> + Send,
        mut take: impl FnMut(Settings, Run) -> bool,
    ) -> Result<(), CliError> {
        let enough = AtomicBool::new(false);
        let all = all.take_while(|_| !enough.load(Ordering::Relaxed) && self.goes_on());
        let play = |(place, settings)| {
            let _running = self.running.read();
            (place, self.one(&settings, &mut Meter::default()), settings)
        };
        let is_ordered = self.options.lock_step;
        let made = side_by_side(self.threads, all.enumerate(), play, |results| {
            let (mut waiting, mut next) = (BTreeMap::new(), 0);
            for (place, run, settings) in results {
                waiting.insert(if is_ordered { place } else { next }, (run?, settings));
                while let Some((run, settings)) = waiting.remove(&next) {
                    next += 1;
                    let is_wanted = !(is_ordered && enough.load(Ordering::Relaxed));
                    if is_wanted && run.is_some_and(|run| take(settings, run)) {
                        enough.store(true, Ordering::Relaxed);
                    }
                }
            }
            Ok(())
        });
        made.map_err(|error| unstartable(&self.options.program, &error))
    }

    /// Returns the runs for these settings, in any order. After Ctrl-C some runs are missing.
    pub(super) fn all(&self, all: &[Settings]) -> Result<Vec<Run>, CliError> {
        let mut runs = Vec::new();
        self.each(all.iter().cloned(), |_, run| {
            runs.push(run);
            false
        })?;
        Ok(runs)
    }

    /// Makes one run, and measures how busy the machine is. Returns `None` after Ctrl-C.
    pub(super) fn measured(&self, settings: &Settings) -> Result<Option<Measured>, CliError> {
        let mut meter = Meter::default();
        let run = self.one(settings, &mut meter);
        let run = run.map_err(|error| unstartable(&self.options.program, &error))?;
        Ok(run.map(|run| Measured { run, meter }))
    }

    /// True until the user presses Ctrl-C.
    pub(super) fn goes_on(&self) -> bool {
        !self.stop.load(Ordering::Relaxed)
    }

    /// Makes one run. Returns `None` if it was interrupted.
    fn one(&self, settings: &Settings, meter: &mut Meter) -> io::Result<Option<Run>> {
        let run = match self
            .options
            .adapter
            .as_ref()
            .filter(|_| self.options.lock_step)
        {
            Some(adapter) => adapter.in_lock_step(settings, &|| self.goes_on())?,
            None => self.with_cluster(settings, meter)?,
        };
        Ok(run.map(|mut run| {
            run.source = match &self.options.adapter {
                Some(adapter) => adapter.arguments(),
                None => quoted(&self.options.program),
            };
            run.again = Some(self.options.again(settings));
            run
        }))
    }

    fn with_cluster(&self, settings: &Settings, meter: &mut Meter) -> io::Result<Option<Run>> {
        let mut cluster = Cluster::new(&settings.names())?;
        if let Some(left_out) = self.left_out.as_ref().filter(|_| system::HAS_LINKS) {
            cluster.separate(left_out)?;
        }
        if self.options.lock_step && settings.stage.is_some() {
            // Without a fixed hash seed, Python iterates over a set of names in a different order each time,
            // and a run does not repeat.
            cluster.variables.insert("PYTHONHASHSEED", "0".into());
        }
        let run = if self.options.lock_step {
            self.in_lock_step(settings, &mut cluster)?
        } else {
            let mut run = self.in_real_time(settings, &mut cluster, meter)?;
            meter.review(&mut run, settings.wait_us);
            Some(run)
        };
        Ok(run.filter(|_| self.goes_on()).map(|mut run| {
            cluster.close(&mut run);
            run
        }))
    }

    fn in_real_time(
        &self,
        settings: &Settings,
        cluster: &mut Cluster,
        meter: &mut Meter,
    ) -> io::Result<Run> {
        let mut settings = settings.clone();
        settings.allowed.pause &= cfg!(unix);
        let mut judge = Judge::new(settings.clone(), Clock::Real);
        let adapter = self.options.adapter.as_ref();
        let mut watch = adapter.map(|adapter| adapter.watch(&settings));
        let begin = Instant::now();
        let now_us = || u64::try_from(begin.elapsed().as_micros()).unwrap_or(u64::MAX);
        let (mut looked_us, mut turn_us) = (0, 0);
        while !judge.is_over() && !watch.as_ref().is_some_and(Watch::is_over) && self.goes_on() {
            let mut orders = judge.proceed(now_us());
            if let Some(watch) = &mut watch {
                orders.extend(watch.proceed(now_us(), judge.run()));
                judge.linger(watch.is_waiting(now_us()));
            }
            for order in orders {
                match order {
                    Order::Start(node) => cluster.start(node, &self.options.program)?,
                    Order::Kill(node) => cluster.kill(node),
                    Order::Pause(node) => cluster.pause(node, true),
                    Order::Resume(node) => cluster.pause(node, false),
                    Order::Send(node, line) => cluster.send(node, &line),
                }
            }
            let due_us = judge.wakes_at_us();
            let wait = Duration::from_micros(due_us.saturating_sub(now_us()));
            for Output { node, said } in cluster.listen(wait) {
                hear(&mut judge, watch.as_mut(), now_us(), node, said);
            }
            let last_turn_us = std::mem::replace(&mut turn_us, now_us());
            meter.woke(due_us.max(last_turn_us), turn_us);
            if meter.is_due(now_us()) {
                meter.sample(now_us(), cluster.thread_times());
            }
            if now_us() >= looked_us + POLL_INTERVAL_US {
                looked_us = now_us();
                judge.look(|node| cluster.keeps(node));
            }
        }
        let end_us = now_us();
        meter.sample(end_us, cluster.thread_times());
        // The last lines of the processes are complete only after the processes have ended.
        cluster.finish();
        for Output { node, said } in cluster.listen(Duration::ZERO) {
            hear(&mut judge, watch.as_mut(), end_us, node, said);
        }
        let mut run = judge.finish(|| self.goes_on());
        if let Some((adapter, watch)) = adapter.zip(watch) {
            adapter.review(&settings, watch, &mut run);
        }
        Ok(run)
    }

    fn in_lock_step(&self, settings: &Settings, cluster: &mut Cluster) -> io::Result<Option<Run>> {
        let commands = vec![self.options.program.clone(); settings.nodes];
        let goes_on = || self.goes_on();
        let mut nodes = Processes::new(cluster, commands, settings.wait_us, &goes_on);
        let mut run = lock_step::run(settings, &mut nodes);
        if let (Some(run), Some(Expiry::Starved(load))) = (&mut run, nodes.expiry)
            && run.failure.as_ref().is_some_and(Failure::is_outage)
        {
            run.leave_undecided(Doubt::Overload(load));
        }
        nodes.error.map_or(Ok(run), Err)
    }
}

/// Passes a replica's output to the judge. If there is a `watch`, it sees the output first and may consume
/// it.
fn hear(judge: &mut Judge, watch: Option<&mut Watch>, now_us: u64, node: usize, said: Said) {
    let said = match watch {
        Some(watch) => watch.hear(now_us, node, said),
        None => Some(said),
    };
    if let Some(said) = said {
        judge.hear(now_us, node, &said);
    }
}
