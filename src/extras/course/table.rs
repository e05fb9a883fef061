//! Runs test files one after another with each choice of settings, and collects the results in a table. The
//! page and the command line show the same table.

use std::ops::Range;
use std::sync::Arc;

use raftarium_input::plain::counted;
use raftarium_runs::test_file::{Choice, TestFile};
use raftarium_sim::scenario::{Scenario, ScenarioError};
use serde::Serialize;

use super::outcome::{Fault, Grade, Outcome, median_of};
use super::row::{Cell, Row, Standing};
use super::run::Run;

/// The most files that a table may have.
pub const FILES_MAX: usize = 1_000;
/// The most seeds that a file is run with.
pub const SEEDS_MAX: u64 = 10_000;

/// The maximum number of runs of each kind that a row's remarks describe: failed runs, unlucky runs, and runs
/// that reached `max_packets`.
const REMARKED_RUNS_MAX: usize = 3;

/// The longest title of a run's world, in bytes.
const TITLE_BYTES_MAX: usize = 256;

/// A set of test files and their results so far.
#[derive(Clone, Debug)]
pub struct Table {
    choices: Vec<Choice>,
    seeds: Option<u64>,
    /// The first seed, if `seeds` is set.
    first_seed: u64,
    files: usize,
    lines: Vec<FileRuns>,
    /// The index in `lines` of the file and settings that are run next.
    at: usize,
    running: Option<Run>,
}

/// A test file with one choice of settings, and its results so far.
#[derive(Clone, Debug)]
pub struct FileRuns {
    /// The file's name.
    pub name: String,
    /// The settings with which the file is run.
    pub choice: Choice,
    /// The parsed file, or its error message.
    pub file: Result<TestFile, String>,
    /// The outcome of each run, in the order of the seeds.
    pub outcomes: Vec<Outcome>,
    /// The number of runs planned.
    pub runs: u64,
    /// The file's text, or `None` if it could not be had, for example because the file is missing.
    text: Option<Arc<str>>,
}

/// The progress of a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Progress {
    /// How many runs are over.
    pub runs_done: u64,
    /// The total number of runs.
    pub runs: u64,
    /// The file that is being run; `None` if there is nothing to do any more.
    pub file: Option<String>,
    /// The elapsed virtual time of the current run, in microseconds.
    pub now_us: u64,
    /// The length of the current run, in microseconds of virtual time.
    pub length_us: u64,
}

impl Table {
    /// Creates an empty table. Each file will be run with each choice `seeds` times, with the seeds 1, 2, 3 …
    /// By default it is run once, with its own seed or 1.
    ///
    /// # Errors
    /// If a choice or the number of seeds is out of range.
    pub fn new(choices: &[Choice], seeds: Option<u64>) -> Result<Self, ScenarioError> {
        if seeds.is_some_and(|seeds| !(1..=SEEDS_MAX).contains(&seeds)) {
            let reason = format!("must be 1 to {SEEDS_MAX}");
            return Err(ScenarioError::new("seeds", reason));
        }
        for choice in choices {
            choice.settings()?;
        }
        Ok(Self {
            choices: choices.to_vec(),
            seeds,
            first_seed: 1,
            files: 0,
            lines: Vec::new(),
            at: 0,
            running: None,
        })
    }

    /// Returns a table without files. Each file is to be run with each choice and each of these seeds.
    ///
    /// # Errors
    /// If a choice or the number of seeds is beyond its limits.
    pub fn with_seeds(choices: &[Choice], seeds: Range<u64>) -> Result<Self, ScenarioError> {
        Ok(Self {
            first_seed: seeds.start,
            ..Self::new(choices, Some(seeds.end.saturating_sub(seeds.start)))?
        })
    }

    /// Parses and adds a test file. A malformed file gets a row that says so.
    ///
    /// # Errors
    /// If there are too many files.
    pub fn add(&mut self, name: &str, text: &str) -> Result<(), ScenarioError> {
        let file = TestFile::from_json(text).map_err(|error| error.to_string());
        self.push(name, &file, Some(&text.into()))
    }

    /// Adds a file that can't be read: its row says why.
    ///
    /// # Errors
    /// If there are too many files.
    pub fn refuse(&mut self, name: &str, reason: &str) -> Result<(), ScenarioError> {
        self.push(name, &Err(reason.to_owned()), None)
    }

    fn push(
        &mut self,
        name: &str,
        file: &Result<TestFile, String>,
        text: Option<&Arc<str>>,
    ) -> Result<(), ScenarioError> {
        if self.files == FILES_MAX {
            let reason = format!("must be at most {FILES_MAX} files");
            return Err(ScenarioError::new("files", reason));
        }
        self.files += 1;
        // An invalid file gets a single row, not one for each choice of settings.
        let (choices, runs) = match file {
            Ok(_) => (self.choices.len(), self.seeds.unwrap_or(1)),
            Err(_) => (1, 0),
        };
        for choice in self.choices.iter().take(choices) {
            self.lines.push(FileRuns {
                name: name.to_owned(),
                choice: *choice,
                runs,
                file: file.clone(),
                outcomes: Vec::new(),
                text: text.cloned(),
            });
        }
        Ok(())
    }

    /// Runs at most `events_max` events of one run. Returns true if there is more to do.
    ///
    /// # Errors
    /// If a setting is incompatible with a file.
    pub fn advance(&mut self, events_max: u32) -> Result<bool, ScenarioError> {
        let Some(line) = self.due() else {
            return Ok(false);
        };
        let first_seed = self.seeds.map(|_| self.first_seed);
        let run = match &mut self.running {
            Some(run) => run,
            None => self.running.insert(self.lines[line].begin(first_seed)?),
        };
        if !run.advance(events_max) {
            self.lines[line].outcomes.push(run.outcome());
            self.running = None;
        }
        Ok(self.due().is_some())
    }

    /// Returns the index in `lines` of the next file and choice of settings that still needs a run.
    fn due(&mut self) -> Option<usize> {
        let rest = &self.lines[self.at..];
        self.at += rest.iter().take_while(|line| line.is_over()).count();
        (self.at < self.lines.len()).then_some(self.at)
    }

    /// Returns the table's progress.
    pub fn progress(&self) -> Progress {
        let (now_us, length_us) = self.running.as_ref().map_or((0, 0), Run::progress_us);
        let due = self.lines[self.at..].iter().find(|line| !line.is_over());
        Progress {
            runs_done: self.lines.iter().map(|it| it.outcomes.len() as u64).sum(),
            runs: self.lines.iter().map(|it| it.runs).sum(),
            file: due.map(|line| line.name.clone()),
            now_us,
            length_us,
        }
    }

    /// Returns the results for each file and choice of settings, ordered by file and then by choice.
    pub fn lines(&self) -> &[FileRuns] {
        &self.lines
    }

    /// Returns one formatted row for each file and choice of settings.
    pub fn rows(&self) -> Vec<Row> {
        self.lines.iter().map(FileRuns::row).collect()
    }
}

impl FileRuns {
    /// Returns a file that is to be run once.
    pub(super) fn once(name: &str, file: TestFile) -> Self {
        Self {
            name: name.to_owned(),
            choice: Choice::default(),
            file: Ok(file),
            outcomes: Vec::new(),
            runs: 1,
            text: None,
        }
    }

    fn is_over(&self) -> bool {
        self.outcomes.len() as u64 >= self.runs
    }

    fn begin(&self, first_seed: Option<u64>) -> Result<Run, ScenarioError> {
        let file = self.file.as_ref().expect("no other is run");
        let seed = match first_seed {
            Some(first) => first + self.outcomes.len() as u64,
            None => file.seed.unwrap_or(1),
        };
        Run::new(file.clone(), &self.choice.settings()?, seed, self.title())
    }

    /// Returns the title of the file's runs. It keeps the end of a long path, which is the most informative part.
    fn title(&self) -> &str {
        let spare = self.name.len().saturating_sub(TITLE_BYTES_MAX);
        &self.name[self.name.ceil_char_boundary(spare)..]
    }

    /// True if the file has been run, and every run so far passed.
    pub fn passed(&self) -> bool {
        Standing::of(self) == Standing::Passed
    }

    /// Returns the graded median of each figure over the runs. The list is empty if there was no run.
    pub fn medians(&self) -> Vec<Grade> {
        match &self.file {
            Ok(file) if !self.outcomes.is_empty() => {
                median_of(file, self.outcomes.iter().map(|it| &it.tally))
            }
            _ => Vec::new(),
        }
    }

    /// Returns the scenario and seed of the first run that failed, or else of the first run, so that it can be
    /// [graded](super::Grading) and watched. Returns `None` if there was no run.
    pub fn watch(&self) -> Option<Scenario> {
        let settings = self.choice.settings().ok()?;
        let scenario = settings.graded_scenario(self.text.as_ref()?, self.title());
        Some(Scenario {
            seed: Some(self.watch_seed()?),
            ..scenario.ok()?
        })
    }

    fn watch_seed(&self) -> Option<u64> {
        let failed = self.outcomes.iter().find(|it| !it.passed());
        Some(failed.or(self.outcomes.first())?.seed)
    }
}

impl Standing {
    fn of(line: &FileRuns) -> Self {
        if line.file.is_err() {
            Self::Malformed
        } else if line.outcomes.is_empty() {
            Self::NotRun
        } else if line.outcomes.iter().all(Outcome::passed) {
            Self::Passed
        } else {
            Self::Failed
        }
    }
}

impl FileRuns {
    /// Formats the results as a row of the table.
    pub fn row(&self) -> Row {
        let standing = Standing::of(self);
        let done = self.outcomes.len() as u64;
        let passed = self.outcomes.iter().filter(|it| it.passed()).count();
        let passed = match standing {
            Standing::Malformed if self.text.is_some() => "malformed".to_owned(),
            Standing::Malformed => "unreadable".to_owned(),
            Standing::NotRun => "not run".to_owned(),
            Standing::Passed if self.runs == 1 => "yes".to_owned(),
            Standing::Failed if self.runs == 1 => "NO".to_owned(),
            _ if done < self.runs => format!("{passed} of {done}, {} not run", self.runs - done),
            _ => format!("{passed} of {done}"),
        };
        let mut remarks = Vec::new();
        let failed = self.outcomes.iter().filter(|it| !it.passed());
        for outcome in failed.take(REMARKED_RUNS_MAX) {
            let faults = outcome.faults.iter();
            remarks.extend(faults.map(|fault| format!("seed {}: {fault}", outcome.seed)));
        }
        let unlucky = |it: &Outcome| it.unlucky.map(|gets| (it.seed, gets));
        for (seed, gets) in self
            .outcomes
            .iter()
            .filter_map(unlucky)
            .take(REMARKED_RUNS_MAX)
        {
            let gets = counted(gets, "get");
            remarks.push(format!(
                "seed {seed}: unlucky: {gets} could not be sent, because their clients had no answered put \
                 yet; that is not a bug, but the course's simulator fails such a run"
            ));
        }
        match &self.file {
            Ok(file) => {
                let ended = |it: &&Outcome| file.is_storm(it.tally.total_msgs);
                let messages_max = file.max_packets;
                let storm = Fault::PacketStorm { messages_max };
                for Outcome { seed, .. } in
                    self.outcomes.iter().filter(ended).take(REMARKED_RUNS_MAX)
                {
                    remarks.push(format!(
                        "seed {seed}: {storm}; the course does not fail a run for that alone"
                    ));
                }
                remarks.extend(file.contradiction());
                remarks.extend_from_slice(&file.remarks);
            }
            Err(reason) => remarks.push(reason.clone()),
        }
        let unlucky = self.outcomes.iter().filter_map(|it| it.unlucky);
        Row {
            file: self.name.clone(),
            settings: match standing {
                Standing::Malformed => String::new(),
                _ => self.choice.to_string(),
            },
            standing,
            passed,
            cells: self.medians().iter().map(Cell::new).collect(),
            remarks,
            unlucky: unlucky.map(u64::from).sum(),
            watch_seed: self.watch_seed(),
        }
    }
}

#[cfg(test)]
mod tests {
    use raftarium_runs::test_file::{Reads, shipped};

    use super::*;

    fn text(name: &str) -> &'static str {
        shipped()
            .iter()
            .find(|(known, _)| *known == name)
            .expect("it ships")
            .1
    }

    fn finished(mut table: Table) -> Table {
        while table.advance(u32::MAX).expect("the settings are valid") {}
        table
    }

    fn watched(line: &FileRuns) -> crate::GradedRun {
        let scenario = line.watch().expect("it was run");
        let grading = crate::Grading::new(scenario, None);
        grading
            .and_then(crate::Grading::finish)
            .expect("it can run")
    }

    #[test]
    fn each_file_has_a_line_for_each_choice_and_a_malformed_one_says_why() {
        let log = Choice {
            reads: Reads::Log,
            ..Choice::default()
        };
        let mut table = Table::new(&[log, Choice::default()], None).expect("they are valid");
        table
            .add("good", text("crash-leader"))
            .expect("there is room");
        table.add("bad", "{").expect("there is room");
        table.refuse("gone", "no such file").expect("there is room");
        assert_eq!(table.progress().runs, 2);
        let waiting = table.rows();
        assert_eq!(waiting[0].passed, "not run");
        assert_eq!(waiting[0].cells, []);
        let rows = finished(table).rows();
        let summaries: Vec<_> = rows
            .iter()
            .map(|row| {
                (
                    row.file.as_str(),
                    row.settings.as_str(),
                    row.passed.as_str(),
                )
            })
            .collect();
        assert_eq!(
            summaries,
            [
                ("good", "reads log", "yes"),
                ("good", "default", "yes"),
                ("bad", "", "malformed"),
                ("gone", "", "unreadable"),
            ]
        );
        assert_eq!(rows[0].cells.len(), 4);
        assert_ne!(rows[0].cells, rows[1].cells);
        assert!(rows[2].remarks[0].contains("line 1"), "{:?}", rows[2]);
        assert_eq!(rows[3].remarks, ["no such file"]);
    }

    #[test]
    fn a_table_advances_in_small_steps_and_can_be_left_at_any_time() {
        let mut table = Table::new(&[Choice::default()], Some(2)).expect("it is valid");
        table
            .add("one", text("crash-leader"))
            .expect("there is room");
        table
            .add("two", text("partition-easy"))
            .expect("there is room");
        let whole = finished(table.clone());
        let mut far = (0, 0);
        while table.progress().runs_done == 0 {
            assert!(table.advance(100).expect("it is valid"));
            let progress = table.progress();
            assert_eq!(progress.file.as_deref(), Some("one"));
            assert!((progress.runs_done, progress.now_us) >= far);
            far = (progress.runs_done, progress.now_us);
        }
        let left = table.rows();
        assert_eq!(left[0].passed, "1 of 1, 1 not run");
        assert_eq!(
            (left[1].passed.as_str(), left[1].standing),
            ("not run", Standing::NotRun)
        );
        let end = finished(table);
        assert_eq!(end.rows(), whole.rows());
        assert_eq!(end.rows()[0].passed, "2 of 2");
        let progress = end.progress();
        assert_eq!(
            (progress.runs_done, progress.runs, progress.file),
            (4, 4, None)
        );
        let recording = watched(&end.lines()[1]).recording;
        recording.replay(1_000).expect("it can be watched");
    }

    #[test]
    fn the_first_run_that_failed_is_kept_for_watching() {
        // With most messages lost, some runs answer too few requests.
        let text = text("simple-reads").replacen('{', "{ \"drops\": 0.8,", 1);
        let mut table = Table::new(&[Choice::default()], Some(12)).expect("it is valid");
        table.add("hard", &text).expect("there is room");
        let table = finished(table);
        let line = &table.lines()[0];
        let failed = line.outcomes.iter().find(|it| !it.passed());
        let failed = failed.expect("some fail").seed;
        assert!(failed > 1, "the first is to pass");
        let row = line.row();
        assert_eq!(
            (row.standing, row.watch_seed),
            (Standing::Failed, Some(failed))
        );
        assert!(row.remarks[0].starts_with(&format!("seed {failed}: ")));
        let watched = watched(line);
        assert_eq!(watched.recording.seed, failed);
        assert_eq!(watched.row.standing, Standing::Failed);
    }

    #[test]
    fn a_file_may_be_called_anything() {
        let mut table = Table::new(&[Choice::default()], None).expect("it is valid");
        let name = format!("{}end", "é".repeat(300));
        table
            .add(&name, text("crash-leader"))
            .expect("there is room");
        let table = finished(table);
        assert_eq!(table.rows()[0].passed, "yes");
        assert_eq!(table.rows()[0].file, name);
        let watched = watched(&table.lines()[0]);
        let title = watched.recording.scenario.title;
        assert!(title.ends_with("éend") && title.len() <= 256, "{title}");
    }

    #[test]
    fn there_are_limits() {
        let said = |seeds| {
            Table::new(&[], Some(seeds))
                .expect_err("too many")
                .to_string()
        };
        assert_eq!(said(0), "seeds: must be 1 to 10000");
        assert_eq!(said(SEEDS_MAX + 1), "seeds: must be 1 to 10000");
        let mut table = Table::new(&[Choice::default()], None).expect("it is valid");
        for _ in 0..FILES_MAX {
            table.add("", "").expect("there is room");
        }
        let error = table.add("", "").expect_err("there is none").to_string();
        assert_eq!(error, "files: must be at most 1000 files");
    }
}
