//! Scores the judge on the list of bugs, and prints the results as tables. `cargo xtask score` runs it.

#![cfg_attr(target_family = "wasm", no_main, cfg(false))]

mod stages;
mod strict;

use std::ops::Range;
use std::path::{self, PathBuf};
use std::process::{Command, ExitCode};
use std::{env, fs};

use bugs::Bug;
use clap::{Parser, ValueEnum};
use serde::de::DeserializeOwned;

/// Scores the judge on the bugs of real Rafts, and counts its alarms about correct ones.
#[derive(Parser)]
struct Arguments {
    /// The program `raftarium`
    #[arg(long, value_name = "FILE")]
    program: PathBuf,
    /// The parts to run
    #[arg(long, value_delimiter = ',', default_value = "stages,alarms,strict")]
    only: Vec<Part>,
    /// The random runs [default: 1000 of each stage for a correct design, 15 for a bug with `--strict`]
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..))]
    runs: Option<u32>,
    /// The bugs to score [default: all]
    #[arg(value_parser = Bug::named)]
    bugs: Vec<&'static Bug>,
    /// The judge's options that choose the faults, in place of `--strict`
    #[arg(last = true, default_value = "--strict")]
    options: Vec<String>,
}

#[derive(Clone, Copy, ValueEnum)]
enum Part {
    /// Judge each bug in its stage
    Stages,
    /// Judge two correct designs in every stage
    Alarms,
    /// Find the first failure of `--strict` for each bug
    Strict,
}

fn main() -> ExitCode {
    let mut arguments = Arguments::parse();
    if arguments.bugs.is_empty() {
        arguments.bugs = Bug::all().collect();
    }
    for part in &arguments.only {
        let result = match part {
            Part::Stages => {
                stages::print_finds(&arguments.bugs);
                Ok(())
            }
            Part::Alarms => stages::print_alarms(&arguments),
            Part::Strict => strict::print(&arguments),
        };
        if let Err(error) = result {
            eprintln!("error: {error}");
            return ExitCode::FAILURE;
        }
        println!();
    }
    ExitCode::SUCCESS
}

impl Arguments {
    /// Returns the start of a command that judges these seeds in lock-step.
    fn judge(&self, seeds: Range<u64>) -> Result<Command, String> {
        // The judge writes the report of a failing run into its working directory.
        let folder = built("bugs-score")?.with_file_name("score");
        fs::create_dir_all(&folder).map_err(|error| format!("{}: {error}", folder.display()))?;
        let program = path::absolute(&self.program).map_err(|error| self.cannot_run(&error))?;
        let mut command = Command::new(program);
        command
            .current_dir(folder)
            .args(["judge", "--lock-step", "--json", "--seeds"])
            .arg(format!("{}..{}", seeds.start, seeds.end));
        Ok(command)
    }

    /// Runs the judge, and returns its JSON summary.
    fn summary<T: DeserializeOwned>(&self, command: &mut Command) -> Result<T, String> {
        let output = command.output().map_err(|error| self.cannot_run(&error))?;
        serde_json::from_slice(&output.stdout).map_err(|error| {
            let (program, stderr) = (
                self.program.display(),
                String::from_utf8_lossy(&output.stderr),
            );
            format!("{program} printed no summary ({error}):\n{}", stderr.trim())
        })
    }

    fn cannot_run(&self, error: &std::io::Error) -> String {
        format!("cannot run {}: {error}", self.program.display())
    }
}

/// Returns the path of a program that was built together with this one.
fn built(name: &str) -> Result<PathBuf, String> {
    let own_path = env::current_exe().map_err(|error| format!("cannot find {name}: {error}"))?;
    Ok(own_path.with_file_name(format!("{name}{}", env::consts::EXE_SUFFIX)))
}
