//! `cargo xtask promises`: adds everything that has become public to the pins in `tests/promises`.
//!
//! There are pins for the Rust interface, for the command line and for the npm package. Each pin has a name. This
//! module adds the pins whose names are missing, and never removes or changes a line. So if an item is gone or has
//! changed, its pin stays, and the test that holds the pin fails.

mod blocks;
mod html;
mod pins;
mod rustdoc;
mod syntax;

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

use crate::process::{Failure, Outcome, cargo, command, outcome, root};
use crate::{build, package};
use blocks::Blocks;
use rustdoc::Library;

const RUST: &str = "tests/promises/rust/pins.rs";
const RUST_IN_WASM: &str = "tests/promises/rust/pins_in_wasm.rs";
const COMMAND_LINE: &str = "tests/promises/command-line.txt";
const NPM_PACKAGE: &str = "tests/promises/npm-package.txt";

/// The number of missing pins that a failed check names.
const NAMED_MAX: usize = 20;

/// The contents of a file of pins, after the missing pins were added.
struct Update {
    file: &'static str,
    text: String,
    /// The names of the pins that were added.
    added: Vec<String>,
}

/// Adds the missing pins to their files, and prints their names.
pub(crate) fn add() -> Outcome {
    build::wasm()?;
    package::package()?;
    for Update { file, text, added } in updates()? {
        println!("{file}: {} new", added.len());
        for name in &added {
            println!("    {name}");
        }
        if !added.is_empty() {
            write(&root().join(file), &text)?;
        }
    }
    Ok(())
}

/// Fails if something public has no pin. The npm package and its wasm modules must be up to date.
pub(crate) fn check() -> Outcome {
    let mut missing: Vec<String> = updates()?.into_iter().flat_map(|it| it.added).collect();
    if missing.is_empty() {
        return Ok(());
    }
    if missing.len() > NAMED_MAX {
        let others = missing.split_off(NAMED_MAX).len();
        missing.push(format!("and {others} more"));
    }
    Err(Failure::new(
        format!("public, but not pinned: {}", missing.join(", ")),
        "run `cargo xtask promises` and commit the result, or hide what users must not rely on",
    ))
}

fn updates() -> Result<[Update; 4], Failure> {
    // One command builds the native library, names its file, and prints the command line's spellings.
    let test = ["test", "--locked", "--bin", "raftarium"];
    let native = printed_by(cargo().args(test).args([
        "--message-format=json-render-diagnostics",
        "--",
        "--show-output",
        "promises::",
    ]))?;
    let spellings = native.lines().filter(|line| line.starts_with("raftarium"));
    let command_line = with_lines(COMMAND_LINE, spellings)?;

    let names = printed_by(
        command("node")
            .arg("tests/embeds/npm-interface.mjs")
            .arg(package::folder().join("npm")),
    )?;
    let npm_package = with_lines(NPM_PACKAGE, names.lines())?;

    let rust = with_items(RUST, &Library::native(&native)?, &Blocks::default())?;
    let shared = Blocks::parse(&rust.text);
    let wasm = printed_by(crate::build::shipped_core()?.arg("--message-format=json"))?;
    let rust_in_wasm = with_items(RUST_IN_WASM, &Library::wasm(&wasm)?, &shared)?;
    Ok([rust, rust_in_wasm, command_line, npm_package])
}

/// Adds pins to a Rust file for the items that neither this file nor `elsewhere` pins.
fn with_items(
    file: &'static str,
    library: &Library,
    elsewhere: &Blocks,
) -> Result<Update, Failure> {
    let mut blocks = Blocks::parse(&read(&root().join(file))?);
    let mut added = Vec::new();
    for item in library.items(blocks.modules())? {
        // Each file pins all modules, because the next run begins with those.
        let is_shared = |owner: &str, name: &str| item.kind != "mod" && elsewhere.has(owner, name);
        let is_new = |owner: &str, name: &str| !blocks.has(owner, name) && !is_shared(owner, name);
        for pin in pins::of(&item, &is_new) {
            let names = pin.names.iter();
            added.extend(names.map(|name| format!("{} ({name})", pin.owner)));
            blocks.add(&pin);
        }
    }
    let text = blocks.text();
    Ok(Update { file, text, added })
}

/// Adds pins to a file in which each line is a pin and its own name.
fn with_lines<'a>(
    file: &'static str,
    current: impl Iterator<Item = &'a str>,
) -> Result<Update, Failure> {
    let current: Vec<&str> = current.collect();
    if current.is_empty() {
        return Err(Failure::new(
            format!("found nothing to pin in {file}"),
            "see xtask/src/promises.rs for the command that lists the pins",
        ));
    }
    let (text, added) = append_missing(&read(&root().join(file))?, &current);
    Ok(Update { file, text, added })
}

/// Returns the text with the lines that it lacked at its end, and those lines.
fn append_missing(text: &str, current: &[&str]) -> (String, Vec<String>) {
    let mut known: BTreeSet<&str> = text.lines().collect();
    let added = current.iter().copied().filter(|line| known.insert(line));
    let added: Vec<&str> = added.collect();
    let lines = text.lines().chain(added.iter().copied());
    let text = lines.flat_map(|line| [line, "\n"]).collect();
    (text, added.into_iter().map(str::to_owned).collect())
}

/// Returns a command's standard output. If the command fails, prints that output without Cargo's JSON.
fn printed_by(command: &mut Command) -> Result<String, Failure> {
    let (status, bytes) = match command.stderr(Stdio::inherit()).output() {
        Ok(output) => (Ok(output.status), output.stdout),
        Err(error) => (Err(error), Vec::new()),
    };
    let text = String::from_utf8_lossy(&bytes).into_owned();
    outcome(status, command).inspect_err(|_| {
        for line in text.lines().filter(|line| !line.starts_with('{')) {
            eprintln!("{line}");
        }
    })?;
    Ok(text)
}

fn read(file: &Path) -> Result<String, Failure> {
    fs::read_to_string(file).map_err(|error| Failure::file(file, &error))
}

fn write(file: &Path, text: &str) -> Outcome {
    fs::write(file, text).map_err(|error| Failure::file(file, &error))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_added_once_and_never_removed() {
        let current = ["kept", "new", "new"];
        let (text, added) = append_missing("# comment\ngone\nkept\n", &current);
        assert_eq!(text, "# comment\ngone\nkept\nnew\n");
        assert_eq!(added, ["new"]);
        assert_eq!(append_missing(&text, &current), (text, Vec::new()));
    }
}
