//! The check `windows`: builds the native tests for Windows, and runs them on Linux under Wine.

use std::ffi::OsString;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use super::commands::{Commands, LANGUAGES, WITHOUT_LONG_RUNS, cargo_with};
use crate::process::{Failure, Outcome, command, run};
use crate::programs::{MINGW, WINE};
use crate::{setup, tools};

/// The target of the releases, `x86_64-pc-windows-msvc`, needs Microsoft's libraries.
const TARGET: &str = "x86_64-pc-windows-gnu";
const RUNNER: &str = "CARGO_TARGET_X86_64_PC_WINDOWS_GNU_RUNNER";

/// The tests that Wine cannot run, although Windows should.
const SKIPPED: &[&str] = &[
    // These need the output or the status of Cargo or Git, which here are programs for Linux.
    "package::attributes::",
    "package::contents::",
    "package::each_folder_of_the_sources",
    "package::each_package_builds_only_the_packages_below_it",
    "package::the_cluster_depends_on_no_extra",
    "package::the_figures_alone_bring_no_command_line",
    "process::tests::a_failed_command_says_how_it_was_run",
    "programs::tests::a_program_is_found_only_if_it_exists_and_is_recent_enough",
    // The server of Wine 8.0 may keep the UDP port of a busy process that was killed, so the node cannot restart.
    "concurrent_clients_see_a_linearizable_store_while_nodes_are_killed",
];

/// Returns the commands for the native tests with few seeds, and for the tests in real time that need only Rust.
pub(super) fn tests() -> Commands {
    setup::compiler_target(TARGET)?;
    set_up()?;
    let wine = WINE.path()?;
    let cargo = |options: &[&str], skipped: &[&str]| -> Command {
        // `tests/differential` has no pinned seed, and would compile another Raft.
        let mut cargo =
            cargo_with("test --locked --no-fail-fast --workspace --exclude differential");
        cargo.args(["--target", TARGET]).args(options);
        cargo.args(WITHOUT_LONG_RUNS).env("SEEDS", "few");
        cargo.envs(variables()).env(RUNNER, &wine);
        let skipped = skipped.iter().chain(SKIPPED);
        cargo.args(skipped.flat_map(|name| ["--skip", name]));
        cargo
    };
    let mut real_time = cargo(&["--tests"], &LANGUAGES);
    real_time.args(["--ignored", "--test-threads=1"]);
    Ok(vec![cargo(&[], &[]), real_time])
}

/// Returns the folder with Wine's drive C. It is outside the checkout, because it has a link to `/`.
fn prefix() -> PathBuf {
    tools::folder().join("wine")
}

fn variables() -> [(&'static str, OsString); 4] {
    [
        ("WINEPREFIX", prefix().into()),
        // Wine's own messages would mix with the standard error that the tests read.
        ("WINEDEBUG", "-all".into()),
        // Otherwise Wine offers to download .NET and a browser, and adds entries to the user's menus.
        (
            "WINEDLLOVERRIDES",
            "mscoree,mshtml,winemenubuilder.exe=".into(),
        ),
        // The locale decides which characters a file's name may have, and the language of the system's errors.
        ("LC_ALL", "C.UTF-8".into()),
    ]
}

/// Creates Wine's folder, unless it is complete.
fn set_up() -> Outcome {
    let prefix = prefix();
    let library = prefix.join("drive_c/windows/system32/bcryptprimitives.dll");
    if library.exists() {
        return Ok(());
    }
    setup::announce(&format!(
        "preparing Wine in {} (once, for all checkouts)",
        prefix.display()
    ));
    fs::create_dir_all(&prefix).map_err(|error| Failure::file(&prefix, &error))?;
    run(command(WINE.path()?)
        .envs(variables())
        .args(["winecfg", "-v", "win10"]))?;
    // Every Rust program loads this library, which Wine 8.0 lacks.
    if !library.exists() {
        run(command(MINGW.path()?)
            .args(["-shared", "xtask/src/checks/bcryptprimitives.c", "-o"])
            .arg(library))?;
    }
    Ok(())
}
