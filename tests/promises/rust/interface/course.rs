//! The items of `raftarium::course`.

use std::error::Error;
use std::fmt::{Debug, Display};
use std::ops::RangeInclusive;

use raftarium::course;
use raftarium::course::{
    Benchmarks, Cell, Choice, Decimal, Event, EventKind, Fault, Figure, FileRuns, Grade, Line,
    Next, Outcome, Progress, Reads, Row, Run, Settings, Standing, Table, Tally, TestFile, Tests,
    Tier, formats,
};
use raftarium::sim::Recording;
use raftarium::sim::property::violation::Violation;
use raftarium::sim::scenario::ratio::Ratio;
use raftarium::sim::scenario::{Batch, Protocol, ReplicationMode, Scenario, ScenarioError, Timing};
use serde::Serialize;
use serde::de::DeserializeOwned;

fn benchmarks(_: Benchmarks)
where
    Benchmarks: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |total_msgs: Option<[Decimal; 3]>,
             failures: Option<[Decimal; 3]>,
             duplicates: Option<[Decimal; 3]>,
             median_latency: Option<[Decimal; 3]>| Benchmarks {
        total_msgs,
        failures,
        duplicates,
        median_latency,
    };
}

fn cell(_: Cell)
where
    Cell: Clone + Debug + Display + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |figure: Figure,
             value: String,
             unit: &'static str,
             tier: Option<Tier>,
             next: Option<Next>| Cell {
        figure,
        value,
        unit,
        tier,
        next,
    };
}

fn choice(_: Choice)
where
    Choice: Clone + Debug + Default + Display + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |replication: ReplicationMode,
             reads: Reads,
             heartbeat_ms: u32,
             retry_ms: u32,
             election_ms: u32,
             batch: u32,
             window: u32,
             hop_us: u64| Choice {
        replication,
        reads,
        heartbeat_ms,
        retry_ms,
        election_ms,
        batch,
        window,
        hop_us,
    };
    let _: RangeInclusive<u32> = Choice::HEARTBEAT_MS;
    let _: RangeInclusive<u32> = Choice::RETRY_MS;
    let _: RangeInclusive<u32> = Choice::ELECTION_MS;
    let _: RangeInclusive<u32> = Choice::BATCH;
    let _: RangeInclusive<u32> = Choice::WINDOW;
    let _: RangeInclusive<u64> = Choice::HOP_US;
    let _: fn(&Choice) -> Result<Settings, ScenarioError> = Choice::settings;
}

fn decimal(_: Decimal)
where
    Decimal: Clone
        + Debug
        + Default
        + Display
        + Ord
        + PartialEq
        + PartialOrd
        + Serialize
        + Copy
        + Eq
        + Send
        + Sync,
{
    const fn call_whole(number: u32) -> Decimal {
        Decimal::whole(number)
    }
    const fn call_of_millionths(millionths: u64) -> Decimal {
        Decimal::of_millionths(millionths)
    }
    let _ = |millionths: u64| Decimal { millionths };
    let _: fn(Decimal) -> Ratio = Decimal::ratio;
}

fn event(_: Event)
where
    Event: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |kind: EventKind, time: Decimal| Event { kind, time };
}

fn file_runs(value: FileRuns)
where
    FileRuns: Clone + Debug + Send + Sync,
{
    let _: &String = &value.name;
    let _: &Choice = &value.choice;
    let _: &Result<TestFile, String> = &value.file;
    let _: &Vec<Outcome> = &value.outcomes;
    let _: &u64 = &value.runs;
    let _: fn(&FileRuns) -> bool = FileRuns::passed;
    let _: fn(&FileRuns) -> Vec<Grade> = FileRuns::medians;
    let _: fn(&FileRuns) -> Option<&Recording> = FileRuns::recording;
    let _: fn(&FileRuns) -> Row = FileRuns::row;
}

fn grade(_: Grade)
where
    Grade: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |figure: Figure,
             value: Option<Decimal>,
             tier: Option<Tier>,
             next_below: Option<Decimal>| Grade {
        figure,
        value,
        tier,
        next_below,
    };
    let _: fn(Figure, Option<Decimal>, Option<[Decimal; 3]>) -> Grade = Grade::new;
}

fn next(_: Next)
where
    Next: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |tier: Tier, below: String, above: Option<String>| Next { tier, below, above };
}

fn outcome(_: Outcome)
where
    Outcome: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ =
        |seed: u64, faults: Vec<Fault>, unlucky: Option<u32>, grades: Vec<Grade>, tally: Tally| {
            Outcome {
                seed,
                faults,
                unlucky,
                grades,
                tally,
            }
        };
    let _: fn(&Outcome) -> bool = Outcome::passed;
}

fn progress(_: Progress)
where
    Progress: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ =
        |runs_done: u64, runs: u64, file: Option<String>, now_us: u64, length_us: u64| Progress {
            runs_done,
            runs,
            file,
            now_us,
            length_us,
        };
}

fn row(_: Row)
where
    Row: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |file: String,
             settings: String,
             standing: Standing,
             passed: String,
             cells: Vec<Cell>,
             remarks: Vec<String>,
             unlucky: u64,
             watch_seed: Option<u64>| Row {
        file,
        settings,
        standing,
        passed,
        cells,
        remarks,
        unlucky,
        watch_seed,
    };
}

fn run(_: Run)
where
    Run: Clone + Debug + Send + Sync,
{
    let _: fn(TestFile, &Settings, u64, &str) -> Result<Run, ScenarioError> = Run::new;
    let _: fn(&mut Run, u32) -> bool = Run::advance;
    let _: fn(Run) -> Outcome = Run::finish;
    let _: fn(&Run) -> (u64, u64) = Run::progress_us;
    let _: fn(&Run) -> Recording = Run::recording;
    let _: fn(&Run) -> Outcome = Run::outcome;
}

fn settings(_: Settings)
where
    Settings: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |hop_us: u64, timing: Timing, protocol: Protocol, batch: Batch| Settings {
        hop_us,
        timing,
        protocol,
        batch,
    };
    let _: fn(&Settings, &TestFile, &str) -> Result<Scenario, ScenarioError> = Settings::scenario;
}

fn table(_: Table)
where
    Table: Clone + Debug + Send + Sync,
{
    let _: fn(&[Choice], Option<u64>) -> Result<Table, ScenarioError> = Table::new;
    let _: fn(&mut Table, &str, &str) -> Result<(), ScenarioError> = Table::add;
    let _: fn(&mut Table, &str, &str) -> Result<(), ScenarioError> = Table::refuse;
    let _: fn(&mut Table, u32) -> Result<bool, ScenarioError> = Table::advance;
    let _: fn(&Table) -> Progress = Table::progress;
    let _: fn(&Table) -> &[FileRuns] = Table::lines;
    let _: fn(&Table) -> Vec<Row> = Table::rows;
}

fn tally(_: Tally)
where
    Tally: Clone + Debug + Default + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |gets: u32,
             gets_answered: u32,
             gets_not_made: u32,
             gets_before_any_put: u32,
             gets_while_puts_waited: u32,
             puts: u32,
             puts_answered: u32,
             failed: u32,
             redirects: u32,
             wrong: u32,
             stored: u32,
             total_msgs: u64,
             duplicates: u64,
             median_latency_us: Option<u64>,
             latency_us_max: u64,
             elections: u64,
             events_skipped: u32| Tally {
        gets,
        gets_answered,
        gets_not_made,
        gets_before_any_put,
        gets_while_puts_waited,
        puts,
        puts_answered,
        failed,
        redirects,
        wrong,
        stored,
        total_msgs,
        duplicates,
        median_latency_us,
        latency_us_max,
        elections,
        events_skipped,
    };
    let _: fn(&Tally) -> u32 = Tally::failures;
    let _: fn(&Tally, &TestFile) -> Vec<Grade> = Tally::grades;
}

fn test_file(_: TestFile)
where
    TestFile: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |lifetime: Decimal,
             replicas: u16,
             requests: u32,
             mix: Decimal,
             start_wait: Decimal,
             end_wait: Decimal,
             drops: Decimal,
             max_packets: u64,
             seed: Option<u64>,
             events: Vec<Event>,
             tests: Tests,
             maximum_get_generation_fail_fraction: Option<Decimal>,
             remarks: Vec<String>| TestFile {
        lifetime,
        replicas,
        requests,
        mix,
        start_wait,
        end_wait,
        drops,
        max_packets,
        seed,
        events,
        tests,
        maximum_get_generation_fail_fraction,
        remarks,
    };
    let _: usize = TestFile::JSON_BYTES_MAX;
    let _: fn(&str) -> Result<TestFile, ScenarioError> = TestFile::from_json;
    let _: fn(&TestFile) -> Decimal = TestFile::get_generation_fail_max;
    let _: fn(&TestFile, u32) -> u64 = TestFile::request_us;
    let _: fn(&TestFile) -> u64 = TestFile::length_us;
    let _: fn(&TestFile) -> Decimal = TestFile::messages_min;
    let _: fn(&TestFile, &Settings) -> Result<Scenario, ScenarioError> = TestFile::scenario;
}

fn tests(_: Tests)
where
    Tests: Clone + Debug + Default + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |benchmarks: Benchmarks,
             maximum_get_fail_fraction: Decimal,
             maximum_put_fail_fraction: Decimal,
             maximum_get_generation_fail_fraction: Option<Decimal>,
             maximum_appends_batched_fraction: Decimal| Tests {
        benchmarks,
        maximum_get_fail_fraction,
        maximum_put_fail_fraction,
        maximum_get_generation_fail_fraction,
        maximum_appends_batched_fraction,
    };
}

fn event_kind(value: EventKind)
where
    EventKind: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        EventKind::KillLeader => {}
        EventKind::KillNonLeader => {}
        EventKind::PartEasy => {}
        EventKind::PartHard => {}
        EventKind::PartEnd => {}
    }
}

fn fault(value: Fault)
where
    Fault: Clone + Debug + Display + Error + PartialEq + Serialize + Eq + Send + Sync,
{
    match value {
        Fault::WrongValues { gets } => drop::<u32>(gets),
        Fault::NotLinearizable { key } => drop::<String>(key),
        Fault::Broken(field) => drop::<Violation>(field),
        Fault::NothingStored => {}
        Fault::Unanswered {
            kind,
            unanswered,
            asked,
            share_max,
        } => drop::<(&'static str, u32, u32, Decimal)>((kind, unanswered, asked, share_max)),
        Fault::GetsNotMade {
            not_made,
            gets,
            share_max,
        } => drop::<(u32, u32, Decimal)>((not_made, gets, share_max)),
        Fault::TooFewMessages {
            messages,
            messages_min,
        } => drop::<(u64, Decimal)>((messages, messages_min)),
        Fault::PacketStorm { messages_max } => drop::<u64>(messages_max),
    }
}

fn figure(value: Figure)
where
    Figure: Clone + Debug + Display + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        Figure::TotalMsgs => {}
        Figure::Failures => {}
        Figure::Duplicates => {}
        Figure::MedianLatency => {}
    }
}

fn reads(value: Reads)
where
    Reads: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        Reads::Log => {}
        Reads::ReadIndex => {}
        Reads::Lease => {}
    }
}

fn standing(value: Standing)
where
    Standing: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        Standing::Passed => {}
        Standing::Failed => {}
        Standing::NotRun => {}
        Standing::Malformed => {}
    }
}

fn tier(value: Tier)
where
    Tier: Clone
        + Debug
        + Display
        + Ord
        + PartialEq
        + PartialOrd
        + Serialize
        + Copy
        + Eq
        + Send
        + Sync,
{
    match value {
        Tier::Bonus => {}
        Tier::Full => {}
        Tier::Partial => {}
        Tier::None => {}
    }
}

fn call_median_of<'a>(file: &TestFile, runs: impl Iterator<Item = &'a Tally>) -> Vec<Grade> {
    course::median_of(file, runs)
}

fn alias_line(value: Line) -> FileRuns {
    value
}

fn functions_and_constants_of_formats() {
    let _: fn(&[Row]) -> String = formats::csv;
    let _: fn(&[Row]) -> String = formats::markdown;
    let _: fn(&[Row]) -> String = formats::text;
}

fn functions_and_constants_of_course() {
    let _: u16 = course::CLIENTS;
    let _: usize = course::FILES_MAX;
    let _: u64 = course::SEEDS_MAX;
    let _: fn(&str) -> Result<Recording, ScenarioError> = course::read_recording;
    let _: fn(&str) -> Result<Scenario, ScenarioError> = course::read_scenario;
    let _: fn() -> &'static [(&'static str, &'static str)] = course::shipped;
}
