//! The wasm module with which Node.js checks and draws course notes. No browser loads it.
//!
//! It runs [`raftarium_figures::adapters`], as the native program does. `www/src/app/notes/node/` has the JavaScript side.

#![cfg(target_family = "wasm")]

mod host;
// The help is the native program's own.
#[path = "../../cli/help/layout.rs"]
mod layout;
#[path = "../../cli/help/topics.rs"]
mod topics;

use std::ffi::OsString;
use std::io::{BufWriter, ErrorKind, Write};

use clap::{CommandFactory as _, FromArgMatches as _, Parser};
use host::NodeHost;
use raftarium_figures::adapters::{AdapterError, Host, Verdict, command, markdown_it, pandoc};
use wasm_bindgen::prelude::*;

/// The exit status for a bad file or argument.
const BAD_INPUT: u8 = 2;
/// The exit status of a process whose output pipe was closed, as a shell reports it for SIGPIPE.
const CLOSED_PIPE: u8 = 141;

#[derive(Parser)]
#[command(name = "raftarium", max_term_width = layout::WIDTH_MAX)]
enum CommandLine {
    Notes(command::Options),
}

#[wasm_bindgen(start)]
fn start() {
    console_error_panic_hook::set_once();
}

/// Runs `raftarium notes` or the filter for pandoc, and returns the exit status. `words` follow the program's name.
#[wasm_bindgen(js_name = runCommand)]
pub fn run_command(host: &NodeHost, words: Vec<String>) -> u8 {
    let mut words: Vec<OsString> = words.into_iter().map(OsString::from).collect();
    let mut out = BufWriter::new(host.standard_output());
    let result = if let Some(format) = pandoc::format(host, &words) {
        pandoc::run(host, &format, &mut out)
    } else {
        words.insert(0, "raftarium".into());
        match parse(words) {
            Ok(CommandLine::Notes(options)) => command::run(host, &options, &mut out),
            Err(mistake) if mistake.use_stderr() => {
                let _ = write!(host.standard_error(), "{mistake}");
                return BAD_INPUT;
            }
            // Clap returns the help as an error too.
            Err(help) => print_help(&help, &mut out),
        }
    };
    match out.flush() {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            exit_status(host, result.and(Err(error.into())))
        }
        // The verdict holds even if the reader of a pipe did not wait for it.
        _ => exit_status(host, result),
    }
}

/// Answers a request of the plugin for markdown-it. Both are JSON.
///
/// # Errors
/// If the request is malformed, as with a wrong option of the plugin.
#[wasm_bindgen(js_name = answerPlugin)]
pub fn answer_plugin(host: &NodeHost, request: &str) -> Result<String, JsError> {
    let answer = markdown_it::answer(host, &serde_json::from_str(request)?)?;
    Ok(serde_json::to_string(&answer)?)
}

fn parse(words: Vec<OsString>) -> Result<CommandLine, clap::Error> {
    let program = CommandLine::command().mut_subcommands(layout::with_topic);
    CommandLine::from_arg_matches(&program.try_get_matches_from(words)?)
}

fn print_help(help: &clap::Error, out: &mut impl Write) -> Result<Verdict, AdapterError> {
    write!(out, "{help}")?;
    Ok(Verdict::Passed)
}

/// Returns the same status as `src/cli/main.rs`, and prints the error if there is one.
fn exit_status(host: &NodeHost, result: Result<Verdict, AdapterError>) -> u8 {
    match result {
        Ok(Verdict::Passed) => 0,
        Ok(Verdict::Failed) => 1,
        Err(AdapterError::Output(error)) if error.kind() == ErrorKind::BrokenPipe => CLOSED_PIPE,
        Err(error) => {
            let _ = writeln!(host.standard_error(), "raftarium: {error}");
            BAD_INPUT
        }
    }
}
