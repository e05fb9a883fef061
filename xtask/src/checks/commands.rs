//! The set-up and the commands of each check.

use std::net::TcpListener;
use std::path::Path;
use std::process::Command;
use std::{env, fs};

use serde_json::{Value, json};

use super::filter::FILTER;
use crate::process::{
    Failure, Outcome, SOLUTIONS_VARIABLE, cargo, command, files_below, node_tool, output_of, root,
    target, www,
};
use crate::programs::{self, CHROMEDRIVER, CHROMIUM, FIREFOX, Program, WEBKIT};
use crate::{build, package, setup, tools};

pub(super) type Commands = Result<Vec<Command>, Failure>;

/// The modules that hold the tests that need another language.
pub(super) const LANGUAGES: [&str; 3] = ["with_go::", "with_python::", "with_node::"];
/// The modules that hold the tests that depend on real time.
const REAL_TIME: &str = "real_time::";
/// The modules that hold the tests that need a Go with which virtual time works.
const VIRTUAL_TIME: [&str; 2] = ["go_test::with_go::", "with_go::virtual_time::"];

/// The version of `pypandoc_binary` that has pandoc 3.9.
pub(super) const WITH_PANDOC_3: &str = "1.17";
/// The version that has pandoc 2.19.
pub(super) const WITH_PANDOC_2: &str = "1.11";

/// Skips the tests of memory, which mean nothing unless they run for long.
pub(super) const WITHOUT_LONG_RUNS: [&str; 3] = ["--", "--skip", "_keeps_its_budget"];

// --- formatters, linters and types ---

pub(super) fn format() -> Commands {
    setup::component("rustfmt", "fmt")?;
    super::long_lines::check(&root().join("src"))?;
    Ok(vec![cargo_with("fmt --all --check")])
}

pub(super) fn lint_page() -> Commands {
    setup::node_packages()?;
    let mut biome = node_tool("biome");
    biome.args(["check", "--error-on-warnings"]);
    Ok(vec![biome])
}

pub(super) fn lint_go() -> Commands {
    /// The folders whose Go code builds by itself.
    const MODULES: [&str; 4] = [
        "src/cli/new/go",
        "src/cli/programs/judge/mit/go",
        "src/cli/programs/virtual_time/check",
        "tests/commands_and_files/go_test/cases",
    ];
    // The status of `gofmt -l` is 0 even if it lists files.
    let mut gofmt = command("gofmt");
    gofmt.args(["-l", "src", "tests"]);
    if let Some(files) = output_of(&mut gofmt).filter(|files| !files.is_empty()) {
        let files = files.replace('\n', " ");
        return Err(Failure::new(
            "some Go files are not formatted",
            format!("run `gofmt -w {files}`"),
        ));
    }
    let vet = |module| {
        let mut vet = command("go");
        vet.args(["vet", "./..."]).current_dir(root().join(module));
        vet
    };
    // `gofmt` runs again to print a syntax error, if there is one.
    Ok([gofmt].into_iter().chain(MODULES.map(vet)).collect())
}

pub(super) fn lint_python() -> Commands {
    let (mut check, mut format) = (tools::ruff()?, tools::ruff()?);
    check.args(["check", "--no-cache"]);
    format.args(["format", "--no-cache", "--check"]);
    Ok(vec![check, format])
}

pub(super) fn lint_rust() -> Commands {
    setup::component("clippy", "clippy")?;
    let clippy = cargo_with("clippy --workspace --all-targets --locked -- -D warnings");
    Ok(vec![clippy])
}

pub(super) fn lint_wasm() -> Commands {
    setup::component("clippy", "clippy")?;
    setup::wasm_target()?;
    // These targets include all that `wasm-pack test` builds at the root.
    let mut cargo = cargo_with("clippy --workspace --lib --bins --tests --examples --locked");
    cargo.args(["--no-deps", "--target", setup::WASM]);
    cargo.args(build::shipped_options()?);
    cargo.args(["--", "-D", "warnings"]);
    Ok(vec![cargo])
}

pub(super) fn types() -> Vec<Command> {
    [".", "tests", "packaging/split"].map(tsc).into()
}

pub(super) fn types_dev() -> Commands {
    setup::node_packages()?;
    build::development_wasm()?;
    Ok(types())
}

fn tsc(project: &str) -> Command {
    let mut tsc = node_tool("tsc");
    tsc.args(["--project", project]);
    tsc
}

// --- native tests ---

pub(super) fn native() -> Command {
    let mut cargo = cargo_with("test --locked --no-fail-fast");
    // In PowerShell, the variable remains set after the user has repeated the first tier's command.
    if env::var_os("SEEDS").is_some_and(|seeds| seeds == "few") {
        cargo.env_remove("SEEDS");
    }
    cargo
}

/// Chooses whole test programs, because most take longer to compile than to run.
pub(super) fn native_short() -> Vec<Command> {
    // With the default features, Cargo would also build the command line, which none of these tests starts. The other
    // packages keep theirs, so that `cargo test` reuses them.
    const LIBRARY: &str =
        "--no-default-features --features raftarium-history/default,raftarium-import/default";
    let selections = [
        format!(
            "{LIBRARY} --test golden --test replicas --test node --test costs --test simulator"
        ),
        format!("{LIBRARY} --test worlds -- campaign:: digests:: node:: timeline::"),
        // xtask has no library, but gives the dependencies the features with which they are already compiled.
        "--lib --package raftarium-raft --package xtask".to_owned(),
    ];
    let tests = selections.map(|selection| {
        let mut cargo = cargo_with(&format!("test --locked --no-fail-fast {selection}"));
        cargo.env("SEEDS", "few");
        cargo
    });
    tests.into()
}

/// Returns the command for the tests in the modules of one language, except those that depend on real time or
/// need a recent Go.
pub(super) fn with_language(modules: &str) -> Command {
    let mut cargo = ignored_tests();
    cargo.args([modules, "--skip", REAL_TIME]);
    cargo.args(VIRTUAL_TIME.iter().flat_map(|module| ["--skip", module]));
    cargo
}

pub(super) fn virtual_time() -> Commands {
    let go = tools::recent_go()?;
    // The harness of the golden tests takes only one filter.
    let tests = VIRTUAL_TIME.map(|module| {
        let mut cargo = ignored_tests();
        cargo.arg(module).env(tools::RECENT_GO_VARIABLE, &go);
        cargo
    });
    Ok(tests.into())
}

/// Returns the command for the tests in real time that need one language.
pub(super) fn in_real_time(modules: &str) -> Command {
    let mut cargo = ignored_tests();
    cargo.arg(format!("{modules}{REAL_TIME}"));
    cargo.arg("--test-threads=1");
    cargo
}

/// Returns the command for all ignored tests that need no other language, so that no test is left out of every
/// check.
pub(super) fn real_time() -> Command {
    let mut cargo = ignored_tests();
    for modules in LANGUAGES {
        cargo.args(["--skip", modules]);
    }
    cargo.arg("--test-threads=1");
    cargo
}

fn ignored_tests() -> Command {
    let mut cargo = cargo_with("test --locked --no-fail-fast --tests -- --ignored");
    // These tests start thousands of short processes. Node.js would parse all certificates at each start, although
    // no test uses TLS, and Go's compiler and linker would spend a fifth of their time collecting garbage.
    cargo.env_remove("NODE_EXTRA_CA_CERTS").env("GOGC", "400");
    cargo
}

/// Returns the command for the tests that need Python, with settings that shorten the start of each replica.
pub(super) fn with_python() -> Command {
    let mut cargo = with_language("with_python::");
    cargo
        .env_remove("PYTHONDONTWRITEBYTECODE")
        .env("PYTHONPYCACHEPREFIX", target().join("tmp/python-bytecode"));
    // The `python3` of a version manager is a script, which takes longer to start than Python itself.
    let python = output_of(command("python3").args(["-c", "import sys; print(sys.executable)"]));
    let folder = python.and_then(|python| Some(Path::new(&python).parent()?.to_owned()));
    let path = env::var_os("PATH").unwrap_or_default();
    let mut folders: Vec<_> = env::split_paths(&path).collect();
    if let Some(folder) = folder.filter(|folder| !folders.contains(folder)) {
        folders.insert(0, folder);
        cargo.env("PATH", env::join_paths(folders).unwrap_or(path));
    }
    cargo
}

pub(super) fn packages() -> Commands {
    let packages = package::program::of_the_tests()?;
    let mut install = command("node");
    install
        .arg("tests/commands_and_files/package/install.mjs")
        .arg(&packages);
    let mut search = page_script("tests/solutions.mjs");
    search.arg(packages);
    Ok(vec![install, search])
}

/// Completes the default site, and returns the command that searches it, the packaged files and the copy for GitHub.
pub(super) fn published() -> Commands {
    let site = www().join("dist");
    package::put_downloads(&site)?;
    let mut search = page_script("tests/solutions.mjs");
    search.args([site, package::folder()]);
    search.args(["--copy-for-github", "--control", "dist-solutions"]);
    Ok(vec![search])
}

/// Returns the command for some modules of `tests/documents`. `wheel` is the version of the package that brings pandoc.
pub(super) fn documents(wheel: &str, modules: &[&str]) -> Result<Command, Failure> {
    let mut python = command(tools::from_pypi("pypandoc_binary", wheel)?.join("python"));
    python
        .args(["-B", "-m", "unittest"])
        .args(modules)
        .current_dir(root().join("tests/documents"))
        .env("RAFTARIUM_PROGRAM", package::program::build_for_tests()?);
    Ok(python)
}

// --- browsers ---

/// Starts the runner as wasm-pack would, so that the first tier need not install wasm-pack.
pub(super) fn wasm_short() -> Commands {
    let mut tests = cargo_with("test --locked --target");
    tests
        .arg(setup::WASM)
        .env(
            "CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER",
            "wasm-bindgen-test-runner",
        )
        .env("CHROMEDRIVER", CHROMEDRIVER.path()?)
        // The runner would prefer these drivers.
        .env_remove("GECKODRIVER")
        .env_remove("SAFARIDRIVER");
    prepare_wasm_tests(&mut tests, "goog:chromeOptions", &CHROMIUM)?;
    build::QUICK.configure(&mut tests)?;
    tests.args(WITHOUT_LONG_RUNS);
    Ok(vec![tests])
}

pub(super) fn wasm_chromium() -> Commands {
    let driver = CHROMEDRIVER.path()?;
    let mut tests = wasm_pack(&["--chrome", "--chromedriver", &driver.to_string_lossy()])?;
    prepare_wasm_tests(&mut tests, "goog:chromeOptions", &CHROMIUM)?;
    Ok(vec![tests])
}

pub(super) fn wasm_firefox() -> Commands {
    tools::GECKODRIVER.provide()?;
    let mut tests = wasm_pack(&["--firefox"])?;
    prepare_wasm_tests(&mut tests, "moz:firefoxOptions", &FIREFOX)?;
    Ok(vec![tests])
}

/// Returns the command that tests the shipped build in a browser.
fn wasm_pack(browser: &[&str]) -> Result<Command, Failure> {
    tools::WASM_PACK.provide()?;
    let mut command = command("wasm-pack");
    command
        .args(["test", "--headless", "--mode", "no-install"])
        .args(browser)
        .args(["--", "--locked"]);
    build::SHIPPED.configure(&mut command)?;
    Ok(command)
}

/// Installs the runner of the wasm tests, and gives it `tests/wasm/webdriver.json` with the browser's path added.
/// `capability` is the browser's key in that file.
fn prepare_wasm_tests(tests: &mut Command, capability: &str, browser: &'static Program) -> Outcome {
    setup::wasm_target()?;
    tools::TEST_RUNNER.provide()?;
    let shared = include_str!("../../../tests/wasm/webdriver.json");
    let shared: Value = serde_json::from_str(shared).expect("it is JSON");
    let mut options = shared[capability].clone();
    options["binary"] = json!(browser.path()?.to_string_lossy());
    // Each browser has its own file, because two checks may run at once.
    let file = target().join(format!("{}.json", capability.replace(':', "-")));
    // A test blocks the page while it runs, and a driver would give up after 30 seconds.
    let text = json!({ capability: options, "timeouts": shared["timeouts"] }).to_string();
    fs::write(&file, text).map_err(|error| Failure::file(&file, &error))?;
    tests
        .current_dir(root().join("tests/wasm"))
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", file);
    Ok(())
}

/// Builds the wasm modules, and returns the commands that build the page without the manual: the default one into
/// `www/dist`, which users publish, and the one with solutions beside it, for the page tests.
pub(super) fn site() -> Commands {
    build::wasm()?;
    let mut default = node_tool("vite");
    default.arg("build");
    let mut with_solutions = node_tool("vite");
    with_solutions
        .args(["build", "--outDir", "dist-solutions", "--logLevel", "warn"])
        .env(SOLUTIONS_VARIABLE, "1");
    Ok(vec![default, with_solutions])
}

/// Builds the page with the modules and the solutions of `serve`. It goes into a folder of its own, because users
/// publish `www/dist`.
pub(super) fn site_dev() -> Commands {
    setup::node_packages()?;
    build::development_wasm()?;
    build::pack_core(&build::QUICK)?;
    let mut vite = node_tool("vite");
    vite.args(["build", "--mode", "one-core", "--outDir", "dist-dev"]);
    vite.args(["--logLevel", "warn"]);
    vite.env(SOLUTIONS_VARIABLE, "1");
    Ok(vec![vite])
}

pub(super) fn size() -> Commands {
    let mut size = page_script("tests/size.mjs");
    size.arg(package::folder())
        .env("RAFTARIUM_CHROMIUM", programs::headless_chromium()?);
    Ok(vec![size])
}

pub(super) fn page() -> Commands {
    let mut tests = playwright(&[])?;
    tests.args(FILTER.get().into_iter().flatten());
    Ok(vec![tests])
}

pub(super) fn page_dev() -> Commands {
    let mut commands = page()?;
    for tests in &mut commands {
        tests.env("RAFTARIUM_FIRST_TIER", "1");
    }
    Ok(commands)
}

pub(super) fn page_short() -> Commands {
    const TAG: &str = "@journey";
    let mut tests = playwright(&["--grep", TAG])?;
    // Playwright would load every file to find the tag, which takes as long as several journeys.
    for file in files_below(&www().join("tests")) {
        if fs::read_to_string(&file).is_ok_and(|text| text.contains(TAG)) {
            let path = file.strip_prefix(www()).expect("it is below that folder");
            tests.arg(path.to_string_lossy().replace('\\', "/"));
        }
    }
    tests.env("RAFTARIUM_FIRST_TIER", "1");
    Ok(vec![tests])
}

pub(super) fn playwright(filter: &[&str]) -> Result<Command, Failure> {
    let mut playwright = node_tool("playwright");
    playwright
        .arg("test")
        .args(filter)
        .env_remove("RAFTARIUM_FIRST_TIER")
        .env("RAFTARIUM_CHROMIUM", programs::headless_chromium()?)
        .env("RAFTARIUM_PORT", free_port()?.to_string());
    Ok(playwright)
}

pub(super) fn page_firefox() -> Commands {
    let mut smoke = page_script("tests/smoke.firefox.mjs");
    smoke.env("RAFTARIUM_FIREFOX", FIREFOX.path()?);
    Ok(vec![smoke])
}

pub(super) fn page_webkit() -> Commands {
    let mut smoke = page_script("tests/smoke.webkit.mjs");
    smoke.env("RAFTARIUM_WEBKIT", WEBKIT.path()?);
    Ok(vec![smoke])
}

pub(super) fn engines() -> Commands {
    let mut compare = page_script("tests/engines/compare.mjs");
    compare
        .args([package::folder(), target().join("engines")])
        .env("RAFTARIUM_CHROMIUM", programs::headless_chromium()?)
        .env("RAFTARIUM_FIREFOX", FIREFOX.path()?)
        .env("RAFTARIUM_WEBKIT", WEBKIT.path()?);
    Ok(vec![compare])
}

/// Returns the command that tests embedding in a group of documentation systems. The systems are installed in the
/// target folder, and reused by later runs.
pub(super) fn embeds(group: &str) -> Result<Command, Failure> {
    tools::MDBOOK.provide()?;
    let mut systems = command("node");
    systems
        .arg("tests/embeds/run.mjs")
        .arg(package::folder())
        .arg(target().join("embeds"))
        .arg(group)
        .env("RAFTARIUM_PROGRAM", package::program::build_for_tests()?)
        .env("RAFTARIUM_CHROMIUM", programs::headless_chromium()?);
    Ok(systems)
}

pub(super) fn embeds_in_firefox() -> Commands {
    let mut systems = embeds("firefox")?;
    systems.env("RAFTARIUM_FIREFOX", FIREFOX.path()?);
    Ok(vec![systems])
}

pub(super) fn embeds_in_webkit() -> Commands {
    let mut systems = embeds("webkit")?;
    systems.env("RAFTARIUM_WEBKIT", WEBKIT.path()?);
    Ok(vec![systems])
}

fn page_script(path: &str) -> Command {
    let mut node = command("node");
    node.arg(path).current_dir(www());
    node
}

/// Returns a `cargo` command with the words of `arguments`.
pub(super) fn cargo_with(arguments: &str) -> Command {
    let mut command = cargo();
    command.args(arguments.split(' '));
    command
}

fn free_port() -> Result<u16, Failure> {
    TcpListener::bind(("127.0.0.1", 0))
        .and_then(|listener| listener.local_addr())
        .map(|address| address.port())
        .map_err(|error| Failure::new(error.to_string(), "a free port on 127.0.0.1 is needed"))
}
