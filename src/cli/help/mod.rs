//! The help, the shell completions and the man page. All three are made from the same description of the arguments.

mod groups;
mod layout;
mod man;
mod topics;

use std::io::Write;

use clap::{Args, Command, CommandFactory as _};
use clap_complete::Shell;

use super::{CliError, CommandLine, Exit};
use layout::{OPENING, WIDTH_MAX, with_topic};

#[derive(Args)]
pub(super) struct CompletionsOptions {
    /// The shell to print the script for.
    shell: Shell,
}

/// Returns the description of all arguments, with the examples and explanations.
pub(super) fn command() -> Command {
    let program = with_topic(CommandLine::command().max_term_width(WIDTH_MAX));
    let template = groups::template(&program);
    program.help_template(template).mut_subcommands(with_topic)
}

pub(super) fn completions(
    options: &CompletionsOptions,
    out: &mut impl Write,
) -> Result<Exit, CliError> {
    // The generator panics if a write fails, so it writes into memory.
    let mut script = Vec::new();
    clap_complete::generate(options.shell, &mut command(), "raftarium", &mut script);
    out.write_all(&script)?;
    Ok(Exit::Clean)
}

pub(super) fn man(out: &mut impl Write) -> Result<Exit, CliError> {
    out.write_all(man::page(command())?.as_bytes())?;
    Ok(Exit::Clean)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_command_has_examples_that_are_accepted_and_fit_a_terminal() {
        let program = command();
        for shown in program.get_subcommands().chain([&program]) {
            let name = shown.get_name();
            let topic = topics::of(name).unwrap_or_else(|| panic!("{name} has no examples"));
            for example in topic.examples {
                let line = example.command;
                assert!(example.purpose.len() <= 76 && line.len() <= 78, "{line}");
                let parts = line.split(['|', '>', '(', ')']).map(str::trim);
                let mut calls = parts
                    .filter(|part| part.starts_with("raftarium "))
                    .peekable();
                assert!(calls.peek().is_some(), "{line}");
                for call in calls {
                    let parsed = command().try_get_matches_from(call.split(' '));
                    assert!(parsed.is_ok(), "{call}: {parsed:?}");
                }
            }
        }
    }
}
