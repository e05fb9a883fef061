//! Tests the packages and their dependencies, as cargo reports them, and the checkout's line endings.

mod attributes;
mod contents;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

fn cargo(arguments: &[&str]) -> String {
    let output = Command::new(env!("CARGO"))
        .args(arguments)
        .args([
            "--manifest-path",
            concat!(env!("CARGO_MANIFEST_DIR"), "/Cargo.toml"),
        ])
        .args(["--offline", "--locked"])
        .output()
        .expect("cargo runs this very test");
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    String::from_utf8(output.stdout).expect("cargo speaks UTF-8")
}

/// Returns Cargo's description of each package in the workspace.
fn packages() -> Vec<Value> {
    let metadata: Value =
        serde_json::from_str(&cargo(&["metadata", "--no-deps", "--format-version", "1"]))
            .expect("cargo's own JSON");
    metadata["packages"].as_array().expect("a list").clone()
}

/// Returns the files and folders from which the libraries and one example are built.
fn build_inputs() -> Vec<PathBuf> {
    // Cargo documents this list of a program's inputs, unlike the place where it keeps a build script's output.
    let list = crate::example::example("maelstrom_node").with_extension("d");
    let list = std::fs::read_to_string(list).expect("cargo lists the inputs");
    // A space inside a path follows a backslash.
    let list = list.replace("\\ ", "\0");
    let paths = list.split_whitespace().skip(1);
    paths.map(|path| path.replace('\0', " ").into()).collect()
}

/// Returns the crates that cargo builds for a package, with these arguments of `cargo tree`.
fn dependencies(package: &str, arguments: &[&str]) -> Vec<String> {
    let tree = [
        &["tree", "--package", package][..],
        &["--prefix", "none", "--format", "{p}"],
        arguments,
    ];
    cargo(&tree.concat())
        .lines()
        .filter_map(|line| Some(line.split_whitespace().next()?.to_owned()))
        .collect()
}

/// A page opens as soon as the player is built, so an extra would make every newcomer wait for it.
#[test]
fn the_cluster_depends_on_no_extra() {
    let packages = packages();
    let extras_folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/extras");
    // Cargo lists a package's dependencies for all targets and features, with those of its tests and its build script.
    let extras_of = |name: &str| {
        let mut names = vec![Value::from(format!("raftarium-{name}"))];
        let mut extras = BTreeSet::new();
        while let Some(name) = names.pop() {
            let package = packages.iter().find(|package| package["name"] == name);
            for used in package.expect("it is ours")["dependencies"]
                .as_array()
                .expect("a list")
            {
                match used["path"].as_str() {
                    Some(path) if Path::new(path).starts_with(&extras_folder) => {
                        extras.insert(used["name"].as_str().expect("a name"));
                    }
                    Some(_) => names.push(used["name"].clone()),
                    None => {}
                }
            }
        }
        Vec::from_iter(extras)
    };
    for name in [
        "raft",
        "sim",
        "runs",
        "text",
        "wasm-bindings",
        "wasm-player",
        "wasm-node",
    ] {
        assert_eq!(extras_of(name), [""; 0], "{name}");
    }
    assert_eq!(extras_of("wasm-grader"), ["raftarium-grading"]);
}

/// Readers download the modules that draw stories and tables.
#[test]
fn the_figures_alone_bring_no_command_line() {
    let has = |tree: &[String], name: &str| tree.iter().any(|line| line == name);
    let all = dependencies(
        "raftarium-figures",
        &["--edges", "normal", "--all-features"],
    );
    let alone = dependencies("raftarium-figures", &["--edges", "normal"]);
    for name in ["clap", "html5gum", "pulldown-cmark"] {
        assert!(has(&all, name) && !has(&alone, name), "{name}");
    }
    assert!(has(&alone, "serde"));
}

#[test]
fn each_folder_of_the_sources_is_a_package_that_states_its_rust_version() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let packages = packages();
    for package in &packages {
        assert_eq!(
            package["rust_version"],
            env!("CARGO_PKG_RUST_VERSION"),
            "{}",
            package["name"]
        );
    }
    let targets = packages
        .iter()
        .flat_map(|package| package["targets"].as_array().expect("a list"));
    let roots: Vec<&Path> = targets
        .filter_map(|target| Path::new(target["src_path"].as_str()?).parent())
        .collect();
    for parent in ["src", "src/extras"] {
        for entry in std::fs::read_dir(root.join(parent)).expect("it is there") {
            let path = entry.expect("it can be listed").path();
            if path.is_dir() && !path.ends_with("extras") {
                assert!(roots.contains(&path.as_path()), "{path:?}");
            }
        }
    }
}

/// The simulator and the debugger are two products. This includes the dependencies of tests.
#[test]
fn each_package_builds_only_the_packages_below_it() {
    for (package, below) in [
        ("raft", "sentence"),
        ("input", ""),
        ("history", "input raft sentence"),
        ("sim", "input raft sentence"),
        ("judge", "history input raft sentence"),
        // Our own traces name a broken property by the simulator's type.
        ("import", "history input judge raft sentence sim"),
    ] {
        let name = format!("raftarium-{package}");
        let mut ours = dependencies(&name, &[]);
        ours.retain(|other| other.starts_with("raftarium") && *other != name);
        ours.sort();
        ours.dedup();
        assert_eq!(ours.join(" ").replace("raftarium-", ""), below, "{name}");
    }
}

/// Cargo runs a build script again, and then compiles its package, when a path changes that the script has named.
#[test]
fn the_build_scripts_do_not_watch_the_labels_of_the_page() {
    let watched = build_inputs();
    let english = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/text/en");
    let is_watched = |file| watched.iter().any(|it| english.join(file).starts_with(it));
    assert!(is_watched("decisions.json"));
    assert!(english.join("controls.json").is_file() && !is_watched("controls.json"));
}

/// Git for Windows sets `core.autocrlf`.
#[test]
fn a_checkout_on_windows_has_the_same_line_endings() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    for (file, has_crlf) in [
        ("Cargo.toml", false),
        (
            "tests/commands_and_files/grading/cases/canvas-quiz.csv",
            true,
        ),
    ] {
        let mut git = Command::new("git");
        git.args(["-c", "core.autocrlf=true", "cat-file", "--filters"]);
        let bytes = match git.arg(format!("HEAD:./{file}")).current_dir(root).output() {
            Ok(output) if output.status.success() => output.stdout,
            // The source may have come without Git, as an archive.
            _ => std::fs::read(root.join(file)).expect("it is there"),
        };
        assert_eq!(bytes.contains(&b'\r'), has_crlf, "{file}");
    }
}
