//! The list of subcommands in the program's help, grouped by their readers. Clap has headings only for options.

use std::fmt::Write as _;

use clap::Command;

/// Each heading with its subcommands, the most used first.
const GROUPS: &[(&str, &[&str])] = &[
    (
        "To build and test your own Raft",
        &["judge", "new", "go-test", "test", "import", "linearizable"],
    ),
    (
        "To teach Raft",
        &["notes", "story", "figure", "link", "grade"],
    ),
    (
        "To explore our simulated Raft",
        &[
            "run",
            "scenarios",
            "export",
            "course",
            "flaws",
            "swarm",
            "replay",
            "shrink",
        ],
    ),
    ("To get help", &["help", "man", "completions"]),
];

/// The summary of the subcommand `help`, which Clap adds only when it parses the arguments.
const HELP_SUMMARY: &str = "Explain a command and all its options";

/// The advice for a user who typed `cargo run` to see a cluster.
const PAGE: &str = "To open the web page, run `cargo xtask serve` in the source's folder.";

/// Returns the layout of the program's help. Clap does not wrap a layout, so each summary must fit on its line.
pub(super) fn template(program: &Command) -> String {
    let styles = program.get_styles();
    let (heading, literal) = (styles.get_header(), styles.get_literal());
    let mut text = String::from(super::OPENING);
    for &(title, names) in GROUPS {
        writeln!(text, "{heading}{title}:{heading:#}").expect("it is a string");
        for &name in names {
            let about = program.find_subcommand(name).and_then(Command::get_about);
            let summary = about.map_or_else(|| HELP_SUMMARY.to_owned(), ToString::to_string);
            writeln!(text, "  {literal}{name:12}{literal:#}  {summary}").expect("it is a string");
        }
        text.push('\n');
    }
    format!("{text}{heading}Options:{heading:#}\n{{options}}\n\n{PAGE}{{after-help}}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_command_is_in_exactly_one_group() {
        let mut program = crate::help::command();
        program.build();
        let mut commands: Vec<&str> = program.get_subcommands().map(Command::get_name).collect();
        let mut grouped: Vec<&str> = GROUPS
            .iter()
            .flat_map(|&(_, names)| names)
            .copied()
            .collect();
        commands.sort_unstable();
        grouped.sort_unstable();
        assert_eq!(grouped, commands);
    }
}
