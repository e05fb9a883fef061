//! The node as a process. It speaks only the lock-step protocol.

#![cfg_attr(target_family = "wasm", no_main, cfg(false))]

use std::error::Error;
use std::io::{self, BufRead, Write};
use std::process::ExitCode;

use bugs::{Bug, Node, Variant};
use clap::Parser;
use raftarium_judge::Said;

/// A Raft node for `raftarium judge --lock-step`, with at most one planted bug.
#[derive(Parser)]
struct Arguments {
    /// The bug to switch on [default: none]
    #[arg(value_parser = Bug::named)]
    bug: Option<&'static Bug>,
    /// Report no state
    #[arg(long)]
    quiet: bool,
    /// Keep a session for each client, as the stages from `clients` on require
    #[arg(long)]
    sessions: bool,
}

fn main() -> ExitCode {
    let Arguments {
        bug,
        quiet,
        sessions,
    } = Arguments::parse();
    match serve(Node::new(Variant {
        bug,
        quiet,
        has_sessions: sessions,
    })) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}

fn serve(mut node: Node) -> Result<(), Box<dyn Error>> {
    for line in io::stdin().lock().lines() {
        let output = node.step(&line?).map_err(|error| {
            format!("the input is no message of `raftarium judge --lock-step`: {error}")
        })?;
        // The report must be written before `done`, so standard output is written last.
        let mut out = String::new();
        for said in output {
            match said {
                Said::Out(line) => out.extend([&line, "\n"]),
                Said::Ended(line) => return Err(line.into()),
                Said::Log(line) | Said::Note(line) => {
                    io::stderr().write_all((line + "\n").as_bytes())?;
                }
            }
        }
        io::stdout().write_all(out.as_bytes())?;
    }
    Ok(())
}
