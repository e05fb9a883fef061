//! The value of `--stage`, and the options that contradict a stage.

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use raftarium_judge::Settings;
use raftarium_judge::stages::Stage;
use raftarium_judge::stages::named::{Test, lab};

use crate::CliError;

/// One name in the value of `--stage`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::programs::judge) enum Choice {
    All,
    One(Stage),
}

/// Returns the parser for a name in `--stage`. The option must ignore case.
pub(in crate::programs::judge) fn parser() -> impl TypedValueParser<Value = Choice> {
    let all = PossibleValue::new("all").help("Every stage in turn");
    let values = Stage::ALL.map(possible_value).into_iter().chain([all]);
    PossibleValuesParser::new(values).map(|name| {
        let mut stages = Stage::ALL.into_iter();
        let named = stages.find(|&stage| possible_value(stage).matches(&name, true));
        named.map_or(Choice::All, Choice::One)
    })
}

/// Returns the name and help of a stage. Its aliases are the parts of MIT's lab, which was lab 2 and is now lab 3.
fn possible_value(stage: Stage) -> PossibleValue {
    let (help, parts): (_, &[&str]) = match stage {
        Stage::Store => ("One replica answers read, write and cas", &[]),
        Stage::Elections => (
            "A majority elects one leader (MIT's 2A or 3A)",
            &["2A", "3A"],
        ),
        Stage::Replication => ("A write is answered when a majority has it", &[]),
        Stage::Repair => (
            "Logs are repaired after partitions and loss (2B or 3B)",
            &["2B", "3B"],
        ),
        Stage::Disk => ("Term, vote and log survive kills (2C or 3C)", &["2C", "3C"]),
        Stage::Clients => (
            "A repeated request is applied once, and no read is stale",
            &[],
        ),
        Stage::Snapshots => (
            "Logs stay short, and replicas catch up (2D or 3D)",
            &["2D", "3D"],
        ),
    };
    PossibleValue::new(stage.name()).help(help).aliases(parts)
}

/// Refuses settings under which a correct solution of the stage could fail. `usual` are the stage's own settings.
pub(in crate::programs::judge) fn check(
    stage: Stage,
    settings: &Settings,
    usual: &Settings,
) -> Result<(), CliError> {
    let name = stage.name();
    let kinds = usual.allowed.names();
    let mut asked = settings.allowed.names().into_iter();
    let (option, cause) = if let Some(kind) = asked.find(|kind| !kinds.contains(kind)) {
        let kinds = match &kinds[..] {
            [] => "it has no faults".into(),
            kinds => format!("choose among {}", kinds.join(",")),
        };
        (
            "--faults",
            format!("{kind} is not part of the stage {name}; {kinds}"),
        )
    } else if stage == Stage::Store && settings.nodes != 1 {
        ("--nodes", "the stage store has one replica".into())
    } else if stage != Stage::Store && settings.nodes < 3 {
        (
            "--nodes",
            format!("the stage {name} needs at least 3 replicas"),
        )
    } else if stage == Stage::Elections && settings.clients != usual.clients {
        ("--clients", "the stage elections has no requests".into())
    } else {
        return Ok(());
    };
    Err(CliError::option(option, cause))
}

/// Returns the default number of runs for a stage, chosen so that a replica in Python gets its verdict within
/// a minute.
pub(super) fn runs(stage: Stage, is_lock_step: bool) -> u64 {
    match (stage, is_lock_step) {
        (Stage::Store, _) => 4,
        (Stage::Replication, true) => 12,
        (_, true) => 30,
        (_, false) => 8,
    }
}

/// Reads the name of a test.
pub(super) fn test(name: &str) -> Result<&'static Test, String> {
    let all = || Test::all().chain(lab::all());
    if let Some(test) = all().find(|test| test.name.eq_ignore_ascii_case(name)) {
        return Ok(test);
    }
    let nearest = all()
        .map(|test| test.name)
        .min_by_key(|other| strsim::levenshtein(name, other))
        .unwrap_or_default();
    Err(format!(
        "no test has this name; the nearest is {nearest}. The checklist of --stage NAME --lock-step has all names"
    ))
}
