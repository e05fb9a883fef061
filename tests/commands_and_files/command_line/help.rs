//! The help, the completions, the man page, and conventions that all subcommands share.

use super::{file, raftarium, stdout, text};
use crate::program;

fn help_in_80_columns(arguments: &[&str]) -> String {
    let mut command = program::command();
    let output = command.args(arguments).env("COLUMNS", "80").output();
    stdout(&output.expect("the program can be started")).to_owned()
}

/// Returns the subcommands in the order of the help.
fn subcommands() -> Vec<String> {
    let help = help_in_80_columns(&["--help"]);
    let lines = help.lines().skip_while(|line| !line.starts_with("Usage: "));
    let lines = lines.take_while(|line| *line != "Options:");
    let names = lines.filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    let names = names.filter(|name| !["", "help"].contains(name));
    names.map(str::to_owned).collect()
}

#[test]
fn the_help_says_how_to_open_the_page() {
    assert!(help_in_80_columns(&["-h"]).contains("cargo xtask serve"));
}

#[test]
fn every_help_wraps_and_begins_with_examples() {
    let names = subcommands();
    assert_eq!(names[0], "judge");
    assert!(names.len() >= 15, "{names:?}");
    let asked = names.iter().map(|name| vec![name.as_str(), "--help"]);
    for arguments in asked.chain([vec!["--help"], vec!["-h"], vec!["judge", "-h"]]) {
        let help = help_in_80_columns(&arguments);
        let (examples, usage) = (help.find("\nExamples:\n"), help.find("\nUsage: "));
        assert!(examples.is_some() && examples < usage, "{help}");
        // Clap never wraps the usage.
        for line in help.lines().filter(|line| !line.starts_with("Usage: ")) {
            assert!(line.chars().count() <= 80, "{arguments:?}: {line}");
        }
    }
}

#[test]
fn the_man_page_has_every_subcommand_with_its_options() {
    let page = raftarium(&["man"]);
    let page = stdout(&page);
    assert!(page.contains("\n.TH raftarium 1 "), "{page}");
    for name in subcommands() {
        let heading = format!("\n.SH \"RAFTARIUM {}\"\n", name.to_uppercase());
        assert!(page.contains(&heading), "{name}");
    }
    assert!(page.contains(r"[\-\- <PROGRAM>"), "the synopsis of judge");
    assert!(page.contains(r"\-\-lock\-step") && page.contains(r"\-\-quiet"));
}

#[cfg(target_os = "linux")]
#[test]
fn bash_completes_an_option() {
    let script = r#"eval "$("$0" completions bash)"
        COMP_WORDS=(raftarium judge --lock); COMP_CWORD=2
        _raftarium raftarium --lock judge; echo "${COMPREPLY[@]}""#;
    let completed = std::process::Command::new("bash")
        .args(["-c", script, program::PATH])
        .output();
    let completed = completed.expect("Linux has bash");
    assert_eq!(stdout(&completed), "--lock-step\n", "{completed:?}");
}

#[test]
fn a_count_of_seeds_begins_at_one_and_a_range_is_accepted_too() {
    let test = r#"{ "lifetime": 5, "replicas": 3, "requests": 10, "mix": 0 }"#;
    let test = file("seeds-test.json", test);
    let json = |arguments: &[&str]| -> serde_json::Value {
        serde_json::from_str(stdout(&raftarium(arguments))).expect("it prints JSON")
    };
    for (seeds, expected) in [("2", [1, 2]), ("1..3", [1, 2]), ("7..9", [7, 8])] {
        let table = json(&["course", text(&test), "--json", "--seeds", seeds]);
        let outcomes = table["outcomes"].as_array().expect("it is a list");
        let ran: Vec<_> = outcomes.iter().map(|it| it["seed"].clone()).collect();
        assert_eq!(ran, expected, "{seeds}");
    }
    let swarm = json(&["swarm", "--json", "--seeds", "2"]);
    let expected = serde_json::json!([{ "start": 1, "end": 3 }]);
    assert_eq!(swarm["campaign"]["seeds"], expected);
}
