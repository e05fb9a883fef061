//! The programs, with their names, versions and packages.

use super::{Program, Version};
use crate::chromium;

/// The values of the fields that most programs leave alone.
pub(super) const USUAL: Program = Program {
    title: "",
    variable: None,
    names: &[],
    places: &[],
    probe: &[],
    version_min: None,
    apt: &[],
    brew: None,
    source: "",
    is_only_for_linux: false,
};

pub(crate) const NODE: Program = Program {
    title: "Node.js",
    names: &["node"],
    probe: &["--version"],
    version_min: Some(Version::new(26, 0)),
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
pub(super) const HEADLESS: Program = Program {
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
pub(super) const WINE_PRELOADER: Program = Program {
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
