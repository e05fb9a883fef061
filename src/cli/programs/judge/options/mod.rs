//! Parses and checks the options of `judge`, and turns them into the settings of a run.
//!
//! An option that changes a run must also appear in the command that `commands` prints, and commands that earlier
//! versions printed must still give the same run.

mod commands;
mod protocol;
mod stage;

use std::ffi::OsString;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use clap::{Args, ValueEnum};
pub(super) use protocol::Protocol;
use raftarium_judge::stages::Stage;
use raftarium_judge::stages::named::{Test, lab};
use raftarium_judge::{Allowed, Required, Settings};
pub(super) use stage::Choice;

use super::adapter::Adapter;
use super::program::setup;
use crate::output::Force;
use crate::{CliError, SEED_MAX, number_in, seeds, work};

const SECOND_US: u64 = 1_000_000;
const WORLD: &str = "The runs";

#[derive(Args, Clone)]
#[expect(clippy::struct_excessive_bools, reason = "they are switches")]
pub(crate) struct Options {
    /// Judge one stage of building a Raft, or several in turn until one fails.
    #[arg(
        long = "stage",
        value_name = "STAGES",
        value_delimiter = ',',
        ignore_case = true
    )]
    #[arg(value_parser = stage::parser(), conflicts_with_all = ["strict", "require"])]
    pub(super) stages: Vec<Choice>,
    /// Run one named test of a stage, in lock-step, and no random runs.
    #[arg(long, value_name = "NAME", value_parser = stage::test, conflicts_with_all = ["strict", "require", "seed", "seeds", "shrink", "gradescope"])]
    pub(super) test: Option<&'static Test>,
    /// Write the result of each stage to this file, in the format of Gradescope's results.json.
    #[arg(long, value_name = "FILE")]
    pub(super) gradescope: Option<PathBuf>,
    /// The stage that is being judged.
    #[arg(skip)]
    pub(super) stage: Option<Stage>,
    /// The adapter that runs the user's code, if that code is not a program of its own.
    #[arg(skip)]
    pub(super) adapter: Option<Arc<dyn Adapter>>,
    /// Run the seeds 1 to N, or from A up to but not including B [default: 20, in lock-step 200; fewer for a stage].
    #[arg(long, value_name = seeds::VALUE_NAME, value_parser = seeds::any)]
    seeds: Option<Range<u64>>,
    /// Run this seed only.
    #[arg(long, value_name = "N", value_parser = number_in(0..=SEED_MAX), conflicts_with = "seeds")]
    pub(super) seed: Option<u64>,
    /// Give the replicas the time and the seed, and wait for their `done`. Runs then repeat exactly, and are
    /// quick. With --protocol course, a Python replica needs no change for this.
    #[arg(long)]
    pub(super) lock_step: bool,
    /// Run MIT's lab in real time, even if virtual time is possible.
    #[arg(long, conflicts_with_all = ["lock_step", "test"])]
    pub(super) real_time: bool,
    /// Test a finished Raft: every kind of fault, --require all, and 3 and 5 replicas in turn. Client
    /// requests are never duplicated.
    #[arg(long)]
    strict: bool,
    /// Fail the runs that do not show these abilities. This switches the built-in services off.
    #[arg(long, value_name = "ABILITIES", value_delimiter = ',')]
    require: Vec<Ability>,
    /// Make a failing run smaller: fewer faults, clients and requests.
    #[arg(long)]
    pub(super) shrink: bool,
    /// Run the seed twice, and print the first difference between the replicas' messages.
    #[arg(long)]
    pub(super) twice: bool,
    /// Write the report to this file, even if all runs pass [default: raftarium-report.html, if a run fails].
    #[arg(long = "out", value_name = "FILE")]
    pub(super) report: Option<PathBuf>,
    #[command(flatten)]
    pub(super) force: Force,
    /// Number of runs at a time [default: two per core, fewer if the replicas keep the cores busy].
    #[arg(long, value_name = "N", value_parser = number_in(1..=64usize))]
    pub(super) threads: Option<usize>,
    /// Print the summary as one JSON value.
    #[arg(long)]
    pub(super) json: bool,
    #[command(flatten)]
    pub(super) course: protocol::TestFiles,
    /// The program, and its arguments.
    #[arg(last = true, required_unless_present = "files", value_name = "PROGRAM")]
    pub(super) program: Vec<OsString>,

    /// Number of replicas [default: 3].
    #[arg(long, help_heading = WORLD, value_name = "N", value_parser = number_in(1..=9usize))]
    nodes: Option<usize>,
    /// The number in the name of the first replica [default: 1, or 0 if the program needs that].
    #[arg(long, help_heading = WORLD, value_name = "N", value_parser = number_in(0..=1usize))]
    pub(super) first_node: Option<usize>,
    /// Number of clients [default: 8].
    #[arg(long, help_heading = WORLD, value_name = "N", value_parser = number_in(1..=64usize))]
    clients: Option<usize>,
    /// Number of keys [default: 4].
    #[arg(long, help_heading = WORLD, value_name = "N", value_parser = number_in(1..=1_000u32))]
    keys: Option<u32>,
    /// The longest pause of a client between two requests, in milliseconds [default: 150].
    #[arg(long, help_heading = WORLD, value_name = "MS", value_parser = number_in(1..=1_000u64))]
    think: Option<u64>,
    /// The time during which faults are injected in each run, in seconds [default: 6 times the stretch].
    #[arg(long, help_heading = WORLD, value_name = "SECONDS", value_parser = number_in(1..=600u64))]
    time: Option<u64>,
    /// The timeout for `init`, for `done`, and for an answer from a healthy cluster, in seconds [default: 10
    /// times the stretch].
    #[arg(long, help_heading = WORLD, value_name = "SECONDS", value_parser = number_in(1..=600u64))]
    wait: Option<u64>,
    /// Multiply the length of faults and the clients' timeouts by N [default: 1, or more if an election takes
    /// seconds].
    #[arg(long, help_heading = WORLD, value_name = "N", value_parser = number_in(1..=20u64))]
    pub(super) stretch: Option<u64>,
    /// The time that is added to each message between replicas, in milliseconds [default: 0].
    #[arg(long, help_heading = WORLD, value_name = "MS", value_parser = number_in(0..=10_000u64))]
    latency: Option<u64>,
    /// The average length of a fault, and of the gap after it, in seconds [default: about 1, depending on the
    /// kind of fault].
    #[arg(long, help_heading = WORLD, value_name = "SECONDS", value_parser = interval_seconds)]
    interval: Option<f64>,
    /// The kinds of fault [default: all but duplicate; with --seed, also without hold, stale-leader and figure-8].
    #[arg(long, help_heading = WORLD, value_name = "KINDS", value_delimiter = ',')]
    faults: Option<Vec<Kind>>,
    /// Inject only the faults with these numbers, out of those that the seed generates.
    #[arg(long, help_heading = WORLD, value_name = "NUMBERS", value_delimiter = ',', value_parser = number_in(1..=10_000usize))]
    only: Option<Vec<usize>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Kind {
    /// No faults are injected.
    None,
    /// Some messages are delayed, so that others overtake them.
    Delay,
    /// Messages are lost.
    Loss,
    /// Messages between replicas are delivered twice.
    Duplicate,
    /// Replicas are cut off from others, in one direction or both.
    Partition,
    /// Processes are paused.
    Pause,
    /// Processes are killed and restarted, if they persist any state.
    Kill,
    /// All of the above, but none of the following three.
    All,
    /// Messages are held back across one or two elections.
    Hold,
    /// The leader is cut off, and gets only reads.
    StaleLeader,
    /// One leader after another is cut off just after it has sent entries to some followers.
    #[value(name = "figure-8")]
    Figure8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Ability {
    /// A connected majority serves within --wait, whichever replica is cut off, paused or killed.
    Failover,
    /// Writes survive when all replicas are killed, whether they save anything or not.
    Durability,
    /// Both failover and durability.
    All,
}

impl Options {
    /// Returns these options with the stage and the clock that `--test` implies.
    pub(super) fn for_test(&self, test: &Test) -> Result<Self, CliError> {
        let name = test.name;
        let test = match self.course.protocol {
            Protocol::Maelstrom => {
                Test::named(name).ok_or_else(|| format!("{name} needs --protocol mit"))
            }
            Protocol::Mit => lab::all().find(|test| test.name == name).ok_or_else(|| {
                format!(
                    "{name} is not among the tests of MIT's lab; --stage 3A lists those of one \
                     part"
                )
            }),
            Protocol::Course => Err("this protocol has no named tests".into()),
        };
        let test = test.map_err(|cause| CliError::option("--test", cause))?;
        let own = Choice::One(test.stage());
        let cause = if let Some(option) = self.change_to_stage() {
            format!("a named test makes its own situation, so it cannot be used with {option}")
        } else if !self.stages.is_empty()
            && !self.stages.contains(&own)
            && !self.stages.contains(&Choice::All)
        {
            format!("{} belongs to the stage {}", test.name, test.stage().name())
        } else {
            return Ok(Self {
                stages: vec![own],
                test: Some(test),
                lock_step: true,
                ..self.clone()
            });
        };
        Err(CliError::option("--test", cause))
    }

    /// True if the user asks for a whole stage, which begins with its named tests.
    pub(super) fn wants_tests(&self) -> bool {
        self.seed.is_none() && self.change_to_stage().is_none()
    }

    /// True unless a stage or the user has chosen the faults or the requirements.
    pub(super) fn has_default_demands(&self) -> bool {
        self.stage.is_none() && self.faults.is_none() && self.require.is_empty() && !self.strict
    }

    /// Returns the named tests to run for the stage that is being judged.
    pub(super) fn tests(&self) -> Vec<&'static Test> {
        let stage = self.stage.filter(|_| self.lock_step && self.wants_tests());
        let tests = stage.into_iter().flat_map(if self.adapter.is_some() {
            lab::tests
        } else {
            Stage::tests
        });
        tests
            .filter(|test| self.test.is_none_or(|only| only.name == test.name))
            .collect()
    }

    pub(super) fn given_seeds(&self) -> Option<Range<u64>> {
        self.seed.map(|it| it..it + 1).or(self.seeds.clone())
    }

    pub(super) fn seeds(&self) -> Range<u64> {
        let runs = match (self.stage, &self.adapter) {
            (Some(_), Some(adapter)) => adapter.runs(),
            (Some(stage), None) => stage::runs(stage, self.lock_step),
            (None, _) if self.lock_step => 200,
            (None, _) => 20,
        };
        self.given_seeds().unwrap_or(1..runs + 1)
    }

    /// Returns the number of runs to make in parallel: the value of `--threads`, or else as many as fit if
    /// each run keeps `cpu_load` cores busy. Most runs mainly wait for a timer or a pipe, so there may be
    /// more runs than cores. The limit of open files may allow fewer.
    pub(super) fn threads(&self, cpu_load: f64) -> usize {
        let cores = thread::available_parallelism().map_or(1, usize::from);
        let cores = u16::try_from(cores).unwrap_or(u16::MAX);
        let most = 2 * cores.min(if self.lock_step { 8 } else { 4 });
        // An adapter has measured its replicas' load, so use that measurement, and allow all six runs of a
        // stage at once if they fit.
        let (most, cpu_load) = self
            .adapter
            .as_ref()
            .filter(|_| !self.lock_step)
            .map_or((most, cpu_load), |adapter| {
                (most.max(6), adapter.cpu_load())
            });
        let fitting = (1..=most).rfind(|&runs| f64::from(runs) * cpu_load <= f64::from(cores));
        let wanted = self.threads.unwrap_or(fitting.map_or(1, usize::from));
        // Stages, named tests and `--strict` choose up to five replicas themselves.
        work::fit_open_files(wanted, self.nodes.unwrap_or(0).max(5))
    }

    /// Returns the settings of the first seed. `stretch` applies unless the user gave `--stretch`.
    pub(super) fn settings(&self, stretch: u64) -> Settings {
        self.settings_of(self.seeds().start, stretch)
    }

    /// Returns the settings of this seed. `stretch` applies unless the user gave `--stretch`.
    pub(super) fn settings_of(&self, seed: u64, stretch: u64) -> Settings {
        let usual = self.usual(seed, self.stretch.unwrap_or(stretch));
        let requires =
            |ability| self.require.contains(&ability) || self.require.contains(&Ability::All);
        Settings {
            required: Required {
                failover: usual.required.failover || requires(Ability::Failover),
                durability: usual.required.durability || requires(Ability::Durability),
            },
            nodes: self.nodes.unwrap_or(usual.nodes),
            first_node: self.first_node.unwrap_or(usual.first_node),
            clients: self.clients.unwrap_or(usual.clients),
            keys: self.keys.unwrap_or(usual.keys),
            think_us: self.think.map_or(usual.think_us, |it| it * 1_000),
            time_us: self.time.map_or(usual.time_us, |it| it * SECOND_US),
            wait_us: self.wait.map_or(usual.wait_us, |it| it * SECOND_US),
            latency_us: self.latency.map_or(usual.latency_us, |it| it * 1_000),
            interval_us: self.interval.map(microseconds).or(usual.interval_us),
            allowed: self.allowed(usual.allowed),
            only: self.only.clone(),
            ..usual
        }
    }

    /// Returns a copy of `settings` with another seed, and with the cluster size for that seed. With
    /// `--strict`, the size depends on the seed.
    pub(super) fn for_seed(&self, settings: &Settings, seed: u64) -> Settings {
        Settings {
            seed,
            nodes: self.nodes.unwrap_or(self.usual(seed, 1).nodes),
            ..settings.clone()
        }
    }

    /// True if the protocol needs a program, and none is given.
    pub(crate) fn lacks_program(&self) -> bool {
        self.course.protocol != Protocol::Mit && self.program.is_empty()
    }

    /// Rejects arguments that the chosen protocol does not support.
    pub(super) fn check_protocol(&self) -> Result<(), CliError> {
        let (protocol, files) = (self.course.protocol, &self.course.files);
        // A named test and a file of the course have their own seed.
        let has_seed =
            self.given_seeds().is_some() || self.test.is_some() || protocol == Protocol::Course;
        if self.twice && !has_seed {
            return Err(CliError::option(
                "--twice",
                "it needs --seed, such as --seed 1",
            ));
        }
        let (name, refused) = match protocol {
            Protocol::Maelstrom if !files.is_empty() => {
                let cause = "test files need --protocol course, and the program comes after --";
                return Err(CliError::file(&files[0], cause));
            }
            Protocol::Maelstrom if self.gradescope.is_some() && self.stages.is_empty() => {
                return Err(CliError::option(
                    "--gradescope",
                    "it needs --stage, such as --stage all",
                ));
            }
            Protocol::Maelstrom => return Ok(()),
            Protocol::Course if self.twice && !self.lock_step => {
                let cause =
                    "with --protocol course it needs --lock-step, because runs in real time differ";
                return Err(CliError::option("--twice", cause));
            }
            Protocol::Course => {
                let others = first_given(&[
                    Flag::new("--stage", !self.stages.is_empty()),
                    Flag::new("--gradescope", self.gradescope.is_some()),
                    Flag::new("--shrink", self.shrink),
                    Flag::new("--first-node", self.first_node.is_some()),
                    Flag::new("--stretch", self.stretch.is_some()),
                ]);
                ("course", others.or(self.change_to_stage()))
            }
            Protocol::Mit if files.len() > 1 || !self.program.is_empty() => {
                let cause = "give only the folder of the lab; the judge builds the program itself";
                return Err(CliError::option("--protocol mit", cause));
            }
            Protocol::Mit if self.real_time && self.twice => ("mit --real-time", Some("--twice")),
            Protocol::Mit => (
                "mit",
                first_given(&[
                    Flag::new("--strict", self.strict),
                    Flag::new("--require", !self.require.is_empty()),
                    Flag::new("--first-node", self.first_node.is_some()),
                ]),
            ),
        };
        refused.map_or(Ok(()), |option| {
            Err(CliError::option(
                option,
                format!("it cannot be used with --protocol {name}"),
            ))
        })
    }

    /// Refuses settings that a correct program can't be required to pass: settings that contradict the stage,
    /// or failover with fewer than three replicas.
    pub(super) fn check(&self) -> Result<(), CliError> {
        let settings = self.settings(1);
        if let Some(stage) = self.stage {
            return stage::check(stage, &settings, &self.usual(settings.seed, 1));
        }
        if settings.required.failover && settings.nodes < 3 {
            let cause = "failover needs at least 3 replicas; use --require durability for a \
                         smaller cluster";
            return Err(CliError::option("--nodes", cause));
        }
        Ok(())
    }

    /// Returns the first given option that MIT's lab has only in virtual time.
    pub(super) fn needs_virtual_time(&self) -> Option<&'static str> {
        first_given(&[
            Flag::new("--test", self.test.is_some()),
            Flag::new("--twice", self.twice),
            Flag::new("--lock-step", self.lock_step),
        ])
    }

    /// Returns the first given option that changes what a stage tests.
    pub(super) fn change_to_stage(&self) -> Option<&'static str> {
        first_given(&[
            Flag::new("--faults", self.faults.is_some()),
            Flag::new("--only", self.only.is_some()),
            Flag::new("--nodes", self.nodes.is_some()),
            Flag::new("--clients", self.clients.is_some()),
            Flag::new("--keys", self.keys.is_some()),
            Flag::new("--think", self.think.is_some()),
            Flag::new("--time", self.time.is_some()),
            Flag::new("--latency", self.latency.is_some()),
            Flag::new("--interval", self.interval.is_some()),
        ])
    }

    fn usual(&self, seed: u64, stretch: u64) -> Settings {
        let mut usual = match self.stage {
            Some(stage) => stage.settings(seed),
            None if self.strict => Settings::strict(seed),
            None => Settings::new(seed),
        };
        match &self.adapter {
            Some(adapter) => adapter.adjust(&mut usual),
            None => usual.setup = setup(&self.program),
        }
        Settings {
            time_us: usual.time_us * stretch,
            wait_us: usual.wait_us * stretch,
            stretch,
            ..usual
        }
    }

    fn allowed(&self, usual: Allowed) -> Allowed {
        let Some(kinds) = &self.faults else {
            let repeats_a_run = self.seed.is_some() && !self.strict && self.stage.is_none();
            return if repeats_a_run {
                usual.without_scripts()
            } else {
                usual
            };
        };
        let all = Allowed::by_name(|_| kinds.contains(&Kind::All))
            .without_scripts()
            .names();
        let is_listed =
            |name: &str| Kind::from_str(name, false).is_ok_and(|kind| kinds.contains(&kind));
        Allowed::by_name(|name| is_listed(name) || all.contains(&name))
    }
}

/// An option of the command line, and whether the user gave it.
struct Flag {
    name: &'static str,
    is_given: bool,
}

impl Flag {
    fn new(name: &'static str, is_given: bool) -> Self {
        Self { name, is_given }
    }
}

/// Returns the name of the first of these options that was given.
fn first_given(options: &[Flag]) -> Option<&'static str> {
    let mut options = options.iter();
    options.find_map(|flag| flag.is_given.then_some(flag.name))
}

/// Reads the length of an interval between faults.
pub(crate) fn interval_seconds(text: &str) -> Result<f64, &'static str> {
    let seconds = text
        .parse()
        .ok()
        .filter(|seconds| (0.01..=600.0).contains(seconds));
    seconds.ok_or("write a number of seconds from 0.01 to 600")
}

/// Converts seconds to microseconds, rounded to the nearest.
fn microseconds(seconds: f64) -> u64 {
    let nanoseconds = Duration::from_secs_f64(seconds).as_nanos();
    u64::try_from((nanoseconds + 500) / 1_000).unwrap_or(u64::MAX)
}
