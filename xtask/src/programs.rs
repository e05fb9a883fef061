//! Finds the programs that the commands need besides Rust.

mod install;
mod list;

use std::path::{Path, PathBuf};
use std::{env, fmt};

pub(crate) use self::install::{not_found, provide, require};
pub(crate) use self::list::*;
use crate::process::{Failure, command, output_of};

/// A program that comes from the system's packages.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Program {
    /// The program's name in messages.
    title: &'static str,
    /// The environment variable that gives the program's path.
    variable: Option<&'static str>,
    /// The program's names on the PATH, in order of preference.
    names: &'static [&'static str],
    /// The paths outside the PATH where installers put the program.
    places: &'static [&'static str],
    /// The arguments of a call that must succeed. It prints the version if there is a `version_min`.
    probe: &'static [&'static str],
    version_min: Option<Version>,
    /// The names that its package has in Debian or Ubuntu, in order of preference.
    apt: &'static [&'static str],
    /// The name of its package in Homebrew.
    brew: Option<&'static str>,
    /// The address where users of other systems get the program.
    source: &'static str,
    is_only_for_linux: bool,
}

impl Program {
    /// Returns the program's path, or an error that says how to install it.
    pub(crate) fn path(&'static self) -> Result<PathBuf, Failure> {
        self.find().ok_or_else(|| not_found(&[self]))
    }

    /// False if this operating system can't run the program for a check.
    pub(crate) fn is_for_this_system(&self) -> bool {
        !self.is_only_for_linux || cfg!(target_os = "linux")
    }

    /// Returns the program's path, if it is installed in a version that works.
    pub(crate) fn find(&self) -> Option<PathBuf> {
        let path = self.locate()?;
        let works = || {
            self.probe_output()
                .is_some_and(|output| self.accepts(&output))
        };
        (self.probe.is_empty() || works()).then_some(path)
    }

    fn locate(&self) -> Option<PathBuf> {
        // A path that the user has named is never replaced by another program.
        if let Some(named) = self.variable.and_then(env::var_os) {
            return Path::new(&named).is_file().then(|| named.into());
        }
        let on_path = self.names.iter().filter_map(|name| which::which(name).ok());
        let mut candidates = on_path.chain(self.places.iter().map(PathBuf::from));
        candidates.find(|candidate| candidate.is_file())
    }

    fn probe_output(&self) -> Option<String> {
        output_of(command(self.locate()?).args(self.probe))
    }

    /// True if the version in this text works.
    fn accepts(&self, text: &str) -> bool {
        Version::first_in(text) >= self.version_min
    }
}

impl fmt::Display for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.title)?;
        match self.version_min {
            Some(min) => write!(f, " {min} or later"),
            None => Ok(()),
        }
    }
}

/// The first two numbers of a program's version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Version {
    major: u32,
    minor: u32,
}

impl Version {
    const fn new(major: u32, minor: u32) -> Self {
        Self { major, minor }
    }

    /// Reads the version in a text such as `v20.19.2` or `go1.24rc1`.
    fn first_in(text: &str) -> Option<Self> {
        let parts = text.split(|character: char| !character.is_ascii_digit());
        let mut numbers = parts.filter_map(|digits| digits.parse().ok());
        Some(Self::new(numbers.next()?, numbers.next()?))
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.major, self.minor)
    }
}

/// Returns the browser for page tests: Chromium without windows if it is installed, or else the ordinary one.
pub(crate) fn headless_chromium() -> Result<PathBuf, Failure> {
    HEADLESS.find().map_or_else(|| CHROMIUM.path(), Ok)
}

/// Returns the names of programs, with commas between them.
pub(crate) fn listed(programs: &[&Program]) -> String {
    let names: Vec<String> = programs.iter().map(ToString::to_string).collect();
    names.join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_versions_of_node_are_those_of_the_page() {
        let package = include_str!("../../www/package.json");
        let package: serde_json::Value = serde_json::from_str(package).unwrap();
        assert_eq!(package["engines"]["node"], ">=26");
        for version in ["v26.0.0", "v26.15.1", "v27.1.0"] {
            assert!(NODE.accepts(version), "{version}");
        }
        for version in ["v20.20.2", "v24.1.0", "v25.9.0"] {
            assert!(!NODE.accepts(version), "{version}");
        }
    }

    #[test]
    fn versions_compare_as_numbers() {
        assert_eq!(Version::first_in("go1.24rc1"), Some(Version::new(1, 24)));
        assert_eq!(Version::first_in("v20.19.2"), Some(Version::new(20, 19)));
        assert!(Version::first_in("go1.9.2") < GO.version_min);
        assert!(Version::first_in("v20.9.0") < NODE.version_min);
        assert_eq!(Version::first_in("unknown"), None);
    }

    #[test]
    fn a_program_is_found_only_if_it_exists_and_is_recent_enough() {
        let cargo = |major| Program {
            places: &[env!("CARGO")],
            probe: &["--version"],
            version_min: Some(Version::new(major, 0)),
            ..USUAL
        };
        assert_eq!(cargo(1).find(), Some(env!("CARGO").into()));
        assert_eq!(cargo(2).find(), None);
        let nothing = Program {
            names: &["no-such-browser"],
            places: &["/no/such/place"],
            ..USUAL
        };
        assert_eq!(nothing.find(), None);
    }
}
