//! Finds the programs that the commands need besides Rust, and installs them where that takes no password.

use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fmt};

use crate::chromium;
use crate::process::{Failure, Outcome, command, output_of, run};
use crate::setup::announce;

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
    /// The later versions that do not work.
    versions_refused: Option<Range<Version>>,
    /// The names that its package has in Debian or Ubuntu, in order of preference.
    apt: &'static [&'static str],
    /// The name of its package in Homebrew.
    brew: Option<&'static str>,
    /// The address where users of other systems get the program.
    source: &'static str,
    is_only_for_linux: bool,
}

/// The values of the fields that most programs leave alone.
const USUAL: Program = Program {
    title: "",
    variable: None,
    names: &[],
    places: &[],
    probe: &[],
    version_min: None,
    versions_refused: None,
    apt: &[],
    brew: None,
    source: "",
    is_only_for_linux: false,
};

pub(crate) const NODE: Program = Program {
    title: "Node.js",
    names: &["node"],
    probe: &["--version"],
    // These are the versions of Vite and Rolldown.
    version_min: Some(Version::new(20, 19)),
    versions_refused: Some(Version::new(21, 0)..Version::new(22, 12)),
    apt: &["nodejs"],
    brew: Some("node"),
    source: "https://nodejs.org",
    ..USUAL
};

pub(crate) const NPM: Program = Program {
    title: "npm",
    names: &["npm"],
    apt: &["npm"],
    brew: Some("node"),
    source: "https://nodejs.org",
    ..USUAL
};

pub(crate) const GO: Program = Program {
    title: "Go",
    names: &["go"],
    probe: &["env", "GOVERSION"],
    // Our Go code must build with the version that Debian 12 has.
    version_min: Some(Version::new(1, 19)),
    apt: &["golang-go"],
    brew: Some("go"),
    source: "https://go.dev/dl",
    ..USUAL
};

pub(crate) const PYTHON: Program = Program {
    title: "Python",
    names: &["python3"],
    probe: &["--version"],
    apt: &["python3"],
    brew: Some("python"),
    source: "https://www.python.org",
    ..USUAL
};

/// Debian packs the module that installs pip into a virtual environment separately.
pub(crate) const VENV: Program = Program {
    title: "Python's venv",
    probe: &["-c", "import ensurepip, venv"],
    apt: &["python3-venv"],
    ..PYTHON
};

pub(crate) const UNZIP: Program = Program {
    title: "unzip",
    names: &["unzip"],
    apt: &["unzip"],
    brew: Some("unzip"),
    source: "https://infozip.sourceforge.net",
    ..USUAL
};

pub(crate) const RSVG: Program = Program {
    title: "rsvg-convert",
    names: &["rsvg-convert"],
    apt: &["librsvg2-bin"],
    brew: Some("librsvg"),
    source: "https://gitlab.gnome.org/GNOME/librsvg",
    ..USUAL
};

pub(crate) const PDFTOTEXT: Program = Program {
    title: "pdftotext",
    names: &["pdftotext"],
    apt: &["poppler-utils"],
    brew: Some("poppler"),
    source: "https://poppler.freedesktop.org",
    ..USUAL
};

/// `kpsewhich` comes with LaTeX, and fails if it cannot find a file.
pub(crate) const LATEX: Program = Program {
    title: "LaTeX with Beamer",
    names: &["kpsewhich"],
    probe: &["beamer.cls"],
    apt: &["texlive-latex-recommended"],
    brew: Some("texlive"),
    source: "https://tug.org/texlive",
    ..USUAL
};

/// The package for drawings, which Beamer needs and Debian packs separately.
pub(crate) const PGF: Program = Program {
    title: "LaTeX's package PGF",
    probe: &["pgfmath.sty"],
    apt: &["texlive-pictures"],
    ..LATEX
};

/// The font of pandoc's templates, which Debian packs separately.
pub(crate) const LATIN_MODERN: Program = Program {
    title: "LaTeX's font Latin Modern",
    probe: &["lmodern.sty"],
    apt: &["lmodern"],
    ..LATEX
};

pub(crate) const CHROMIUM: Program = Program {
    title: "Chromium or Chrome",
    variable: Some(chromium::BROWSER_VARIABLE),
    names: &[
        "chromium",
        "chromium-browser",
        "google-chrome",
        "google-chrome-stable",
    ],
    places: &[
        "/Applications/Chromium.app/Contents/MacOS/Chromium",
        "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
        r"C:\Program Files\Google\Chrome\Application\chrome.exe",
    ],
    apt: &["chromium"],
    ..USUAL
};

/// Debian's build of Chromium without windows. No check needs it, but page tests take less time in it.
const HEADLESS: Program = Program {
    names: &["chromium-headless-shell"],
    places: &[],
    apt: &["chromium-headless-shell"],
    ..CHROMIUM
};

pub(crate) const CHROMEDRIVER: Program = Program {
    title: "a matching ChromeDriver",
    variable: Some(chromium::DRIVER_VARIABLE),
    names: &["chromedriver"],
    places: &[
        "/usr/lib/chromium-browser/chromedriver",
        "/usr/lib/chromium/chromedriver",
    ],
    apt: &["chromium-driver"],
    ..USUAL
};

pub(crate) const FIREFOX: Program = Program {
    title: "Firefox",
    variable: Some("RAFTARIUM_FIREFOX"),
    names: &["firefox", "firefox-esr"],
    places: &[
        "/Applications/Firefox.app/Contents/MacOS/firefox",
        r"C:\Program Files\Mozilla Firefox\firefox.exe",
    ],
    apt: &["firefox-esr", "firefox"],
    brew: Some("firefox"),
    source: "https://www.firefox.com",
    ..USUAL
};

/// The driver of `WebKit`, which comes with a small browser. Only on Linux does a driver run without prompting
/// the user.
pub(crate) const WEBKIT: Program = Program {
    title: "WebKit's driver",
    variable: Some("RAFTARIUM_WEBKIT"),
    names: &["WebKitWebDriver"],
    // Ubuntu 24.04 has only the first name, and 26.04 only the second.
    apt: &["webkit2gtk-driver", "webkitgtk-webdriver"],
    source: "https://webkitgtk.org",
    is_only_for_linux: true,
    ..USUAL
};

/// A virtual display, which the small browser of the `WebKit` driver needs.
pub(crate) const DISPLAY: Program = Program {
    title: "Xvfb",
    variable: Some("RAFTARIUM_XVFB"),
    names: &["Xvfb"],
    apt: &["xvfb"],
    source: "https://www.x.org",
    is_only_for_linux: true,
    ..USUAL
};

pub(crate) const WINE: Program = Program {
    title: "Wine",
    names: &["wine"],
    apt: &["wine"],
    source: "https://www.winehq.org",
    is_only_for_linux: true,
    ..USUAL
};

/// A part of Wine that Debian packs separately. It reserves the addresses that Windows programs need. Without it,
/// Linux now and then puts the heap there, and the program does not start.
const WINE_PRELOADER: Program = Program {
    names: &[],
    places: &["/usr/lib/wine/wine64-preloader"],
    apt: &["wine64-preloader"],
    ..WINE
};

/// The compiler with which Rust links programs for Windows.
pub(crate) const MINGW: Program = Program {
    title: "MinGW-w64",
    names: &["x86_64-w64-mingw32-gcc"],
    apt: &["gcc-mingw-w64-x86-64-win32"],
    source: "https://www.mingw-w64.org",
    is_only_for_linux: true,
    ..USUAL
};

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
        let version = Version::first_in(text);
        let refused = self.versions_refused.as_ref().zip(version);
        version >= self.version_min
            && !refused.is_some_and(|(range, version)| range.contains(&version))
    }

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

impl fmt::Display for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.title)?;
        match (self.version_min, &self.versions_refused) {
            (Some(min), Some(Range { start, end })) => {
                write!(f, " {min} to {}.x, or {end} or later", start.major - 1)
            }
            (Some(min), None) => write!(f, " {min} or later"),
            (None, _) => Ok(()),
        }
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.major, self.minor)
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

/// Returns the browser for page tests: Chromium without windows if it is installed, or else the ordinary one.
pub(crate) fn headless_chromium() -> Result<PathBuf, Failure> {
    HEADLESS.find().map_or_else(|| CHROMIUM.path(), Ok)
}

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

/// Returns the names of programs, with commas between them.
pub(crate) fn listed(programs: &[&Program]) -> String {
    let names: Vec<String> = programs.iter().map(ToString::to_string).collect();
    names.join(", ")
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
                "get Node.js 20.19 to 20.x, or 22.12 or later from https://nodejs.org"
            ]
        );
        assert_eq!(
            how_to_install(&[&NODE, &NPM], "brew install", |program| program.brew),
            ["run `brew install node`"]
        );
    }

    #[test]
    fn the_versions_of_node_are_those_of_the_tools() {
        let lock = include_str!("../../www/package-lock.json");
        let lock: serde_json::Value = serde_json::from_str(lock).unwrap();
        for package in ["", "node_modules/vite", "node_modules/rolldown"] {
            let versions = &lock["packages"][package]["engines"]["node"];
            assert_eq!(versions, "^20.19.0 || >=22.12.0", "{package}");
        }
        for version in ["v20.19.0", "v20.20.2", "v22.12.0", "v23.0.0", "v24.1.0"] {
            assert!(NODE.accepts(version), "{version}");
        }
        for version in ["v18.20.4", "v20.18.3", "v21.0.0", "v21.7.3", "v22.11.0"] {
            assert!(!NODE.accepts(version), "{version}");
        }
    }

    #[test]
    fn the_driver_of_webkit_is_installed_under_either_name() {
        for offered in ["webkit2gtk-driver", "webkitgtk-webdriver"] {
            let candidate = |name: &str| (name == offered).then(|| "2.50.1-1".to_owned());
            assert_eq!(WEBKIT.apt_package(candidate), Some(offered));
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
