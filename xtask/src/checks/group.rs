//! The groups of checks, and the help that lists them.

use std::fmt::Write as _;

use super::CHECKS;

/// A set of checks that the user can choose by one name. Each check is in one group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Group {
    /// The first tier, whose checks are cheaper parts of those of `all`.
    First,
    Lint,
    Build,
    Rust,
    Page,
    Browsers,
    Hosts,
    Replicas,
    Wide,
    /// The checks that repeat tests of other checks.
    Apart,
}

/// The groups that have a name, with that name and a description.
const NAMED: [(Group, &str, &str); 8] = [
    (
        Group::Lint,
        "lint",
        "formatters, linters, and the manual's links",
    ),
    (
        Group::Build,
        "build",
        "builds the site, the shipped files and the manual, and checks types and sizes",
    ),
    (
        Group::Rust,
        "rust",
        "the tests in Rust, natively and as wasm",
    ),
    (
        Group::Page,
        "page",
        "the page tests, in Node.js and in Chromium",
    ),
    (
        Group::Browsers,
        "browsers",
        "the page in Firefox and WebKit, and the bindings in Firefox",
    ),
    (
        Group::Hosts,
        "hosts",
        "the shipped files in other people's pages, documents and package managers",
    ),
    (
        Group::Replicas,
        "replicas",
        "the judge, with replicas in Go, Python and JavaScript",
    ),
    (
        Group::Wide,
        "wide",
        "every case, new seeds, more hosts, rustdoc and the benchmarks",
    ),
];

impl Group {
    /// The groups that `cargo xtask test all` runs.
    pub(super) const OF_ALL: [Self; 7] = [
        Self::Lint,
        Self::Build,
        Self::Rust,
        Self::Page,
        Self::Browsers,
        Self::Hosts,
        Self::Replicas,
    ];

    pub(super) fn named(name: &str) -> Option<Self> {
        let found = NAMED.iter().find(|&&(_, its_name, _)| its_name == name);
        found.map(|&(group, ..)| group)
    }
}

const INTRODUCTION: &str = "\
`cargo xtask test` runs the first tier, a quick part of these groups of checks.
`cargo xtask test all` runs every group but `wide`.
`cargo xtask test changed [COMMIT]` runs the checks whose inputs have changed.
";

/// Returns the help that lists only the groups.
pub(crate) fn overview() -> String {
    let mut text = format!("{INTRODUCTION}\n");
    for (_, name, about) in NAMED {
        let _ = writeln!(text, "  {name:<9} {about}");
    }
    text + "\n`cargo xtask test NAME` runs one group or check. `cargo xtask test --help` lists the checks.\n"
}

/// Returns the help that lists each group's checks.
pub(super) fn with_checks() -> String {
    let named = NAMED.map(|(group, name, about)| (group, format!("{name}: {about}")));
    let others = [
        (Group::First, "The first tier:".to_owned()),
        (
            Group::Apart,
            "Parts and variants of those checks:".to_owned(),
        ),
    ];
    let mut text = INTRODUCTION.to_owned();
    for (group, heading) in named.into_iter().chain(others) {
        let _ = writeln!(text, "\n{heading}");
        for check in CHECKS.iter().filter(|check| check.group == group) {
            let _ = writeln!(text, "  {:<16} {}", check.name, check.about);
        }
    }
    text
}
