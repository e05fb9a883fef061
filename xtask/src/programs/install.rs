//! Installs missing programs where that takes no password, and otherwise says how to install them.

use std::env;
use std::path::Path;
use std::process::Command;

use super::list::{CHROMIUM, HEADLESS, WINE, WINE_PRELOADER};
use super::{Program, listed};
use crate::chromium;
use crate::process::{Failure, Outcome, command, output_of, run};
use crate::setup::announce;

/// Installs the wanted programs that are missing, if the user is root on Debian or Ubuntu. Returns those that are
/// still missing.
pub(crate) fn provide(wanted: &[&'static Program]) -> Vec<&'static Program> {
    let mut absent = missing(wanted);
    if wanted.contains(&&CHROMIUM) {
        absent.extend(missing(&[&HEADLESS]));
    }
    if wanted.contains(&&WINE) {
        absent.extend(missing(&[&WINE_PRELOADER]));
    }
    if !absent.is_empty()
        && may_install()
        && let Err(failure) = install(&absent)
    {
        eprintln!("error: {failure}");
    }
    missing(wanted)
}

/// Provides the wanted programs, or fails with the names of all that are missing.
pub(crate) fn require(wanted: &[&'static Program]) -> Outcome {
    let missing = provide(wanted);
    if missing.is_empty() {
        return Ok(());
    }
    Err(not_found(&missing))
}

/// Returns the error that names missing programs, and the command that installs them.
pub(crate) fn not_found(missing: &[&Program]) -> Failure {
    let mut steps = Vec::new();
    let mut absent = Vec::new();
    for program in missing.iter().filter(|it| !chromium::is_in_pair(it)) {
        // A package would not help if another version comes first on the PATH.
        if program.version_min.is_some()
            && let Some(version) = program.probe_output()
        {
            steps.push(format!(
                "replace your {version} with a version from {}",
                program.source
            ));
        } else if let Some(variable) = program.variable.filter(|it| env::var_os(it).is_some()) {
            steps.push(format!("correct {variable}, which names no file"));
        } else {
            absent.push(*program);
        }
    }
    steps.extend(if cfg!(target_os = "macos") {
        how_to_install(&absent, "brew install", |program| program.brew)
    } else if has_apt() {
        let package = |program: &Program| program.apt_package(apt_candidate);
        how_to_install(
            &absent,
            "sudo apt-get update && sudo apt-get install",
            package,
        )
    } else {
        how_to_install(&absent, "", |_| None)
    });
    if missing.iter().any(|program| chromium::is_in_pair(program)) {
        steps.push(chromium::hint());
    }
    Failure::new(
        format!("not found: {}", listed(missing)),
        steps.join(", and "),
    )
}

impl Program {
    /// Returns the package that gives a recent enough version. `candidate` returns the version that apt offers
    /// under a name.
    fn apt_package(&self, candidate: impl Fn(&str) -> Option<String>) -> Option<&'static str> {
        let offer = |name: &&'static str| Some((*name, candidate(name)?));
        let Some((name, version)) = self.apt.iter().find_map(offer) else {
            // apt knows no packages before its first update.
            return self.apt.first().copied();
        };
        let without_epoch = version.rsplit(':').next().unwrap_or_default();
        self.accepts(without_epoch).then_some(name)
    }
}

/// Returns one command for all programs that have a package, and the address of each other program.
fn how_to_install(
    missing: &[&Program],
    installer: &str,
    package: impl Fn(&Program) -> Option<&'static str>,
) -> Vec<String> {
    let (mut packages, mut steps) = (Vec::new(), Vec::new());
    for program in missing {
        match package(program) {
            Some(name) if packages.contains(&name) => {}
            Some(name) => packages.push(name),
            None => steps.push(format!("get {program} from {}", program.source)),
        }
    }
    if !packages.is_empty() {
        steps.insert(0, format!("run `{installer} {}`", packages.join(" ")));
    }
    steps
}

fn missing(wanted: &[&'static Program]) -> Vec<&'static Program> {
    let mut missing = Vec::new();
    for program in wanted {
        if !missing.contains(program) && program.find().is_none() {
            missing.push(*program);
        }
    }
    missing
}

fn has_apt() -> bool {
    Path::new("/etc/debian_version").exists()
}

/// True if packages can be installed without a password or a prompt.
fn may_install() -> bool {
    has_apt() && output_of(command("id").arg("-u")).as_deref() == Some("0")
}

fn install(programs: &[&Program]) -> Outcome {
    run(apt_get().arg("update"))?;
    let packages = programs
        .iter()
        .filter_map(|it| it.apt_package(apt_candidate));
    // One package that this system lacks would keep apt from installing the others.
    let packages: Vec<&str> = packages.filter(|it| apt_candidate(it).is_some()).collect();
    if packages.is_empty() {
        return Ok(());
    }
    announce(&format!("installing {}", packages.join(", ")));
    run(apt_get()
        .args(["install", "--yes", "--no-install-recommends"])
        .args(packages))
}

/// Returns the version that apt would install of a package.
fn apt_candidate(package: &str) -> Option<String> {
    let mut apt_cache = command("apt-cache");
    let policy = output_of(apt_cache.env("LC_ALL", "C").args(["policy", package]))?;
    let mut lines = policy.lines().map(str::trim);
    let version = lines.find_map(|line| line.strip_prefix("Candidate: "))?;
    (version != "(none)").then(|| version.to_owned())
}

fn apt_get() -> Command {
    let mut apt_get = command("apt-get");
    apt_get
        .env("DEBIAN_FRONTEND", "noninteractive")
        // Without a pseudo-terminal, no progress bar clutters CI's log.
        .args(["--quiet=2", "--option", "Dpkg::Use-Pty=0"]);
    apt_get
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::programs::{FIREFOX, GO, NODE, NPM, WEBKIT};

    /// Returns the versions that Debian 12 offers.
    fn debian(package: &str) -> Option<String> {
        let version = match package {
            "nodejs" => "18.19.0+dfsg-6~deb12u2",
            "golang-go" => "2:1.19~1",
            "firefox-esr" => "140.5.0esr-1~deb12u1",
            _ => return None,
        };
        Some(version.to_owned())
    }

    #[test]
    fn one_command_installs_everything_that_has_a_recent_package() {
        let package = |program: &Program| program.apt_package(debian);
        assert_eq!(
            how_to_install(&[&NODE, &GO, &FIREFOX], "apt-get install", package),
            [
                "run `apt-get install golang-go firefox-esr`",
                "get Node.js 26.0 or later from https://nodejs.org"
            ]
        );
        assert_eq!(
            how_to_install(&[&NODE, &NPM], "brew install", |program| program.brew),
            ["run `brew install node`"]
        );
    }

    #[test]
    fn the_driver_of_webkit_is_installed_under_either_name() {
        for offered in ["webkit2gtk-driver", "webkitgtk-webdriver"] {
            let candidate = |name: &str| (name == offered).then(|| "2.50.1-1".to_owned());
            assert_eq!(WEBKIT.apt_package(candidate), Some(offered));
        }
    }
}
