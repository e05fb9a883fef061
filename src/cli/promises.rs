//! Checks that the command line still accepts everything that `tests/promises/command-line.txt` lists.
//!
//! The test also prints everything that the command line accepts, and `cargo xtask promises` adds the new lines to
//! that file.

use clap::{Arg, Command, CommandFactory};

use super::CommandLine;

const PROMISED: &str = include_str!("../../tests/promises/command-line.txt");

#[test]
fn every_promised_subcommand_flag_and_value_exists() {
    let mut command = CommandLine::command();
    command.build();
    let accepted = spellings("raftarium", &command);
    let promised: Vec<&str> = PROMISED
        .lines()
        .filter(|line| !line.starts_with('#'))
        .collect();
    assert!(!promised.is_empty());
    let missing: Vec<&str> = promised
        .into_iter()
        .filter(|promise| !accepted.iter().any(|line| line == promise))
        .collect();
    assert!(missing.is_empty(), "these are gone: {missing:#?}");
    println!("{}", accepted.join("\n"));
}

/// Returns one line for the command at `path`, and one for each spelling of its arguments and subcommands.
fn spellings(path: &str, command: &Command) -> Vec<String> {
    let mut lines = vec![path.to_owned()];
    for argument in command.get_arguments() {
        for name in names(argument) {
            if !argument.get_action().takes_values() {
                lines.push(format!("{path} {name}"));
                continue;
            }
            lines.push(format!("{path} {name} VALUE"));
            for possible in argument.get_possible_values() {
                let values = possible.get_name_and_aliases();
                lines.extend(values.map(|value| format!("{path} {name} {value}")));
            }
        }
    }
    // Clap repeats every subcommand under `help`.
    if command.get_name() != "help" {
        for subcommand in command.get_subcommands() {
            for name in subcommand.get_all_aliases().chain([subcommand.get_name()]) {
                lines.extend(spellings(&format!("{path} {name}"), subcommand));
            }
        }
    }
    lines
}

/// Returns the long and short flags of an argument with all aliases, or its position, such as `(1)`.
fn names(argument: &Arg) -> Vec<String> {
    let long = argument.get_long().into_iter();
    let long = long.chain(argument.get_all_aliases().unwrap_or_default());
    let short = argument.get_short().into_iter();
    let short = short.chain(argument.get_all_short_aliases().unwrap_or_default());
    long.map(|name| format!("--{name}"))
        .chain(short.map(|character| format!("-{character}")))
        .chain(argument.get_index().map(|index| format!("({index})")))
        .collect()
}
