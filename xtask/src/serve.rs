//! `cargo xtask serve`: serves the page, and builds the wasm modules again after each change.

use std::collections::BTreeMap;
use std::net::TcpListener;
use std::path::PathBuf;
use std::process::Stdio;
use std::time::{Duration, UNIX_EPOCH};
use std::{env, fs, thread};

use crate::process::{Failure, Outcome, SOLUTIONS_VARIABLE, files_below, node_tool, root, run};
use crate::programs::{self, NODE, NPM};
use crate::{build, setup};

/// Serves the page until interrupted, and reloads it whenever a source file changes, including Rust files.
pub(crate) fn serve(port: Option<u16>) -> Outcome {
    if let Some(port) = port {
        TcpListener::bind(("127.0.0.1", port)).map_err(|error| {
            Failure::new(
                format!("cannot listen on port {port} ({error})"),
                "choose another, or leave out --port",
            )
        })?;
    }
    programs::require(&[&NODE, &NPM])?;
    let packages = thread::spawn(setup::node_packages);
    // A cluster needs only the player, so the other modules are built while the page is already served.
    let player = build::development_player();
    player.and(packages.join().expect("it returns its failure"))?;
    thread::spawn(keep_modules_current);
    let mut vite = node_tool("vite");
    vite.stdin(Stdio::inherit()).env(SOLUTIONS_VARIABLE, "1");
    if let Some(port) = port {
        vite.args(["--strictPort", "--port", &port.to_string()]);
    }
    if has_a_desktop() {
        vite.arg("--open");
    }
    run(&mut vite)
}

/// Builds the modules, and again whenever one of their sources changes. Vite sees a new module, and reloads the page.
fn keep_modules_current() {
    loop {
        let seen = Sources::now();
        // Always call cargo, which skips the build if the changed file is only a text of the page.
        if let Err(failure) = build::development_wasm() {
            // The compiler has printed its errors, and the page keeps the previous modules.
            eprintln!("error: {failure}");
        }
        while Sources::now() == seen {
            thread::sleep(Duration::from_millis(500));
        }
    }
}

/// The version of `Cargo.toml` and of each file below `src`, or None if it cannot be read.
#[derive(PartialEq)]
struct Sources(BTreeMap<PathBuf, Option<FileVersion>>);

#[derive(PartialEq)]
struct FileVersion {
    bytes: u64,
    modified_since_1970: Duration,
}

impl Sources {
    fn now() -> Self {
        let mut files = vec![root().join("Cargo.toml")];
        files.extend(files_below(&root().join("src")));
        let version = |path: &PathBuf| {
            let data = fs::metadata(path).ok()?;
            let modified = data.modified().ok()?.duration_since(UNIX_EPOCH).ok()?;
            Some(FileVersion {
                bytes: data.len(),
                modified_since_1970: modified,
            })
        };
        Self(
            files
                .into_iter()
                .map(|it| (it.clone(), version(&it)))
                .collect(),
        )
    }
}

/// True if there is a desktop that could show a browser window. Always false in CI.
fn has_a_desktop() -> bool {
    let set = |name| env::var_os(name).is_some_and(|value| !value.is_empty());
    !set("CI")
        && (cfg!(any(windows, target_os = "macos")) || set("DISPLAY") || set("WAYLAND_DISPLAY"))
}
