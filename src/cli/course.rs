//! `raftarium course`: runs the simulated Raft on the test files of the networks course, and grades the
//! results.

use std::io::Write;
use std::ops::Range;
use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};
use raftarium_course::{FileRuns, SEEDS_MAX, Table, formats};
use raftarium_runs::entrance::InputKind;
use raftarium_runs::test_file::{Choice, Reads as ReadsChosen, TestFile, shipped};
use raftarium_sim::scenario::ReplicationMode;

use super::input::{self, Input};
use super::{CliError, Exit, number_in, seeds, write_json};

#[derive(Args)]
pub(super) struct Options {
    /// The test files to run.
    #[arg(required_unless_present = "shipped")]
    files: Vec<PathBuf>,
    /// Run the shipped test files too.
    #[arg(long)]
    shipped: bool,
    /// Run each file with the seeds 1 to N, or from A up to but not including B, and print the medians
    /// [default: the file's own seed, or 1].
    #[arg(long, value_name = seeds::VALUE_NAME, value_parser = seeds::at_most(SEEDS_MAX))]
    seeds: Option<Range<u64>>,
    /// If settings are chosen, run each file with the default settings too.
    #[arg(long)]
    compare: bool,
    #[command(flatten)]
    format: Format,
    #[command(flatten)]
    settings: SettingsOptions,
}

#[derive(Args)]
#[group(multiple = false)]
struct Format {
    /// Print the results as JSON, one value per row of the table.
    #[arg(long)]
    json: bool,
    /// Print the table as comma-separated values.
    #[arg(long)]
    csv: bool,
    /// Print the table as Markdown.
    #[arg(long)]
    markdown: bool,
}

/// The settings of the replicas. The defaults suit the networks course.
#[derive(Args)]
struct SettingsOptions {
    /// The followers that a leader sends new entries to at once.
    #[arg(long, default_value = "quorum-first")]
    replication: Replication,
    /// The way in which reads are served.
    #[arg(long, default_value = "lease")]
    reads: Reads,
    /// The time between heartbeats, in milliseconds.
    #[arg(long, value_name = "MS", value_parser = number_in(Choice::HEARTBEAT_MS))]
    #[arg(default_value_t = Choice::default().heartbeat_ms)]
    heartbeat_ms: u32,
    /// The time after which a leader repeats an unanswered message, in milliseconds. With 0 it waits
    /// for the next heartbeat.
    #[arg(long, value_name = "MS", value_parser = number_in(Choice::RETRY_MS))]
    #[arg(default_value_t = Choice::default().retry_ms)]
    retry_ms: u32,
    /// The shortest election timeout, in milliseconds; the longest is twice as long.
    #[arg(long, value_name = "MS", value_parser = number_in(Choice::ELECTION_MS))]
    #[arg(default_value_t = Choice::default().election_ms)]
    election_ms: u32,
    /// The greatest number of entries in one message.
    #[arg(long, value_name = "N", value_parser = number_in(Choice::BATCH))]
    #[arg(default_value_t = Choice::default().batch)]
    batch: u32,
    /// The greatest number of unanswered messages with entries for one follower.
    #[arg(long, value_name = "N", value_parser = number_in(Choice::WINDOW))]
    #[arg(default_value_t = Choice::default().window)]
    window: u32,
    /// The latency of a message, in microseconds.
    #[arg(long, value_name = "US", value_parser = number_in(Choice::HOP_US))]
    #[arg(default_value_t = Choice::default().hop_us)]
    hop_us: u64,
}

#[derive(Clone, Copy, ValueEnum)]
enum Replication {
    Eager,
    QuorumFirst,
}

#[derive(Clone, Copy, ValueEnum)]
enum Reads {
    Log,
    ReadIndex,
    Lease,
}

pub(super) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    let mut choices = vec![options.settings.choice()];
    if options.compare && choices[0] != Choice::default() {
        choices.push(Choice::default());
    }
    let table = match options.seeds.clone() {
        Some(seeds) => Table::with_seeds(&choices, seeds),
        None => Table::new(&choices, None),
    };
    let mut table = table.map_err(CliError::Settings)?;
    let shipped = if options.shipped { shipped() } else { &[] };
    let shipped_names: Vec<&str> = shipped.iter().map(|&(name, _)| name).collect();
    let mut malformed = None;
    for (place, path) in options.files.iter().enumerate() {
        let name = name_of(place, &options.files, &shipped_names);
        let cause = add(&mut table, path, &name)?;
        malformed = malformed.or_else(|| Some((path, cause?)));
    }
    for (name, json) in shipped {
        table.add(name, json).map_err(CliError::Settings)?;
    }
    while table.advance(u32::MAX).map_err(CliError::Settings)? {}
    print(&table, &options.format, out)?;
    // Each file that can't be run shows its error in the table. Also return the first of these errors, so
    // that it is printed on the standard error.
    if let Some((path, cause)) = malformed {
        return Err(CliError::file(&input::named(path), cause));
    }
    Ok(Exit::clean_if(table.lines().iter().all(FileRuns::passed)))
}

/// Adds a file to the table, even if it can't be run. In that case, returns the reason as `Some`.
pub(super) fn add(table: &mut Table, path: &Path, name: &str) -> Result<Option<String>, CliError> {
    match read(path) {
        Ok(text) => table.add(name, &text),
        Err(CliError::Input(_, cause)) => table.refuse(name, &cause.to_string()),
        Err(other) => return Err(other),
    }
    .map_err(CliError::Settings)?;
    let line = table.lines().last();
    Ok(line.and_then(|line| line.file.clone().err()))
}

/// Reads the text of a test file. The table reports its mistakes.
fn read(path: &Path) -> Result<String, CliError> {
    let mut input = Input::open(path, &[InputKind::TestFile])?;
    let text = input.text(TestFile::JSON_BYTES_MAX)?;
    let misplaced = TestFile::from_json(&text)
        .err()
        .and_then(|_| input.misplaced());
    misplaced.map_or(Ok(text), Err)
}

/// Returns the table's name for the file at index `place`: the file name without its extension, or the whole
/// path if another file would get the same name, or if that name is among `taken`.
pub(super) fn name_of(place: usize, files: &[PathBuf], taken: &[&str]) -> String {
    let stem = |path: &Path| {
        let path = input::named(path);
        let stem = path.file_stem().unwrap_or(path.as_os_str());
        stem.to_string_lossy().into_owned()
    };
    let path = &files[place];
    let name = stem(path);
    let mut others = files.iter().enumerate().filter(|(it, _)| *it != place);
    let is_taken = taken.contains(&name.as_str())
        || others.any(|(_, it)| stem(it) == name || it.to_string_lossy() == name);
    if is_taken {
        path.to_string_lossy().into_owned()
    } else {
        name
    }
}

fn print(table: &Table, format: &Format, out: &mut impl Write) -> Result<(), CliError> {
    if format.json {
        for line in table.lines() {
            let row = line.row();
            let result = serde_json::json!({
                "file": line.name,
                "settings": line.choice,
                "malformed": line.file.as_ref().err(),
                "passed": line.passed(),
                "medians": line.medians(),
                "outcomes": line.outcomes,
                "unlucky": row.unlucky,
                "remarks": row.remarks,
            });
            write_json(&result, out)?;
        }
        return Ok(());
    }
    let rows = table.rows();
    let text = if format.csv {
        formats::csv(&rows)
    } else if format.markdown {
        formats::markdown(&rows)
    } else {
        formats::text(&rows)
    };
    Ok(out.write_all(text.as_bytes())?)
}

impl SettingsOptions {
    fn choice(&self) -> Choice {
        Choice {
            replication: match self.replication {
                Replication::Eager => ReplicationMode::Eager,
                Replication::QuorumFirst => ReplicationMode::QuorumFirst,
            },
            reads: match self.reads {
                Reads::Log => ReadsChosen::Log,
                Reads::ReadIndex => ReadsChosen::ReadIndex,
                Reads::Lease => ReadsChosen::Lease,
            },
            heartbeat_ms: self.heartbeat_ms,
            retry_ms: self.retry_ms,
            election_ms: self.election_ms,
            batch: self.batch,
            window: self.window,
            hop_us: self.hop_us,
        }
    }
}
