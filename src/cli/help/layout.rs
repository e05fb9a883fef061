//! Lays out the help of one subcommand. `src/wasm/notes` includes this file and `topics`, for the npm package's help.

use std::fmt::Write as _;

use clap::Command;

use super::topics;

/// The beginning of each help's layout, which puts the examples before the usage.
pub(super) const OPENING: &str = "{about-with-newline}\n{before-help}{usage-heading} {usage}\n\n";
/// The maximum width of the help, in columns. Longer lines are hard to read, even in a wide terminal.
pub(super) const WIDTH_MAX: usize = 100;

/// Adds a command's examples and its long explanation.
pub(super) fn with_topic(command: Command) -> Command {
    let Some(topic) = topics::of(command.get_name()) else {
        return command;
    };
    let heading = command.get_styles().get_header();
    let mut examples = format!("{heading}Examples:{heading:#}");
    for example in topic.examples {
        let (purpose, line) = (example.purpose, example.command);
        write!(examples, "\n  # {purpose}\n  {line}").expect("it is a string");
    }
    if cfg!(windows) {
        // There, `python3` usually opens the Microsoft Store.
        examples = examples.replace(" python3 ", " py ");
    }
    let template = format!("{OPENING}{{all-args}}{{after-help}}");
    let command = command.help_template(template).before_help(examples);
    match topic.details {
        [] => command,
        details => command.after_long_help(details.join("\n\n")),
    }
}
