//! The commands of `cargo xtask test wide`, which run the cases of which the other checks take a sample, and
//! other people's pinned programs.

use std::hash::{BuildHasher, RandomState};
use std::process::Command;
use std::sync::OnceLock;

use super::commands::{self, Commands, cargo_with};

/// The first seed is below this number, so that all seeds fit into JavaScript's 32-bit integers.
pub(super) const SEEDS_END: u64 = 1_000_000_000;
/// The length of the runs that must keep their budget of memory.
const EVENTS: &str = "10000000";

/// The seed at which each random test begins. `--seed` sets it.
pub(super) static FIRST_SEED: OnceLock<u64> = OnceLock::new();

/// Returns the seed that the user has named, or else a random one, which is the same for all checks.
pub(super) fn first_seed() -> u64 {
    *FIRST_SEED.get_or_init(|| RandomState::new().hash_one(()) % SEEDS_END)
}

/// Returns the command that runs native tests with ten times as many seeds. It uses the build of `cargo test`, whose
/// checks for overflow a release build lacks.
pub(super) fn native(tests: &str) -> Command {
    let mut cargo = cargo_with(&format!("test --locked --no-fail-fast {tests}"));
    cargo.env("SEEDS", format!("{}..", first_seed()));
    cargo.env("RAFTARIUM_EVERY_CASE", "1");
    cargo
}

pub(super) fn authoring() -> Command {
    let mut cargo = native("--test authoring");
    cargo.env("ALL_TABLES", "1");
    cargo
}

pub(super) fn memory() -> Commands {
    let mut tests = commands::wasm_chromium()?;
    for wasm_pack in &mut tests {
        wasm_pack.args(["--", "memory::"]);
    }
    tests.push(cargo_with("test --locked --test memory"));
    for command in &mut tests {
        command.env("EVENTS", EVENTS);
    }
    Ok(tests)
}

pub(super) fn page() -> Commands {
    let mut tests = commands::playwright(&["--grep", "@wide"])?;
    tests
        .env("RAFTARIUM_EVERY_SIZE", "1")
        .env("RAFTARIUM_EVERY_CASE", "1")
        .env("RAFTARIUM_HOST_SEEDS", "20")
        .env("RAFTARIUM_FIRST_SEED", first_seed().to_string());
    Ok(vec![tests])
}

pub(super) fn documents() -> Commands {
    Ok(vec![
        commands::documents(commands::WITH_PANDOC_3, &["latex"])?,
        commands::documents(commands::WITH_PANDOC_2, &["office", "latex"])?,
    ])
}

pub(super) fn rustdoc() -> Command {
    let mut cargo = cargo_with("doc --workspace --no-deps --document-private-items --locked");
    cargo.env("RUSTDOCFLAGS", "-D warnings");
    cargo
}

pub(super) fn embeds() -> Commands {
    let mut groups = vec![commands::embeds("node")?, commands::embeds("python")?];
    groups.extend(commands::embeds_in_firefox()?);
    for group in &mut groups {
        group.env("RAFTARIUM_EVERY_CASE", "1");
    }
    Ok(groups)
}
