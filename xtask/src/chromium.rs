//! Provides a Chromium and a driver that work together: the system's, or else a pair from Chrome for Testing.

use std::env;
use std::process::Stdio;
use std::sync::OnceLock;

use crate::process::{Failure, command, www};
use crate::programs::{CHROMEDRIVER, CHROMIUM, Program};
use crate::{setup, tools};

pub(crate) const BROWSER_VARIABLE: &str = "RAFTARIUM_CHROMIUM";
pub(crate) const DRIVER_VARIABLE: &str = "CHROMEDRIVER";

/// The variables that name the fetched pair, if the system's does not work.
static FETCHED: OnceLock<[(&str, String); 2]> = OnceLock::new();

/// Returns the variables that pass the fetched pair on to the process of a check.
pub(crate) fn variables() -> impl Iterator<Item = (&'static str, String)> {
    FETCHED.get().into_iter().flatten().cloned()
}

pub(crate) fn is_in_pair(program: &Program) -> bool {
    [&CHROMIUM, &CHROMEDRIVER].contains(&program)
}

/// Starts the system's pair, and fetches another if that fails. True if a pair works.
pub(crate) fn provide() -> Result<bool, Failure> {
    setup::node_packages()?;
    let _alone = setup::lock(&tools::folder(), "chrome")?;
    let mut script = command("node");
    script.arg(www().join("tests/chromium/provide.mjs"));
    for (option, program) in [("--browser", &CHROMIUM), ("--driver", &CHROMEDRIVER)] {
        if let Some(path) = program.find() {
            script.arg(option).arg(path);
        }
    }
    // A path that the user has named is never replaced by another program.
    if !is_named() {
        script.arg("--fetch-into").arg(tools::folder());
    }
    let output = script.stderr(Stdio::inherit()).output();
    let paths = output.map_or_default(|output| output.stdout);
    let paths = String::from_utf8_lossy(&paths);
    let Some((browser, driver)) = paths.trim_end().split_once('\n') else {
        return Ok(false);
    };
    if CHROMIUM.find() != Some(browser.into()) {
        FETCHED.get_or_init(|| {
            [
                (BROWSER_VARIABLE, browser.into()),
                (DRIVER_VARIABLE, driver.into()),
            ]
        });
    }
    Ok(true)
}

/// Returns the advice for a machine on which no pair works.
pub(crate) fn hint() -> String {
    if is_named() {
        return format!(
            "let {BROWSER_VARIABLE} and {DRIVER_VARIABLE} name a matching pair, or unset both, so that one is fetched"
        );
    }
    let release = std::fs::read_to_string("/etc/os-release").unwrap_or_default();
    let distribution = release.lines().find_map(|line| line.strip_prefix("ID="));
    hint_for(distribution.map_or(env::consts::OS, |name| name.trim_matches('"')))
}

fn hint_for(system: &str) -> String {
    let install = match system {
        "debian" => "sudo apt-get update && sudo apt-get install chromium chromium-driver",
        "fedora" => "sudo dnf install chromium chromedriver",
        "arch" => "sudo pacman -S chromium",
        // Ubuntu's packages install a confined snap, and Homebrew's driver is not signed.
        _ => {
            return format!(
                "install Google Chrome, get the ChromeDriver of its version from \
                 https://googlechromelabs.github.io/chrome-for-testing, and give their paths in \
                 {BROWSER_VARIABLE} and {DRIVER_VARIABLE}"
            );
        }
    };
    format!("run `{install}`")
}

fn is_named() -> bool {
    env::var_os(BROWSER_VARIABLE).is_some() || env::var_os(DRIVER_VARIABLE).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hint_names_packages_only_where_they_hold_a_usable_pair() {
        assert!(hint_for("debian").contains("install chromium chromium-driver"));
        for system in ["ubuntu", "macos", "windows"] {
            let hint = hint_for(system);
            assert!(hint.contains("chrome-for-testing") && hint.contains(DRIVER_VARIABLE));
        }
    }
}
