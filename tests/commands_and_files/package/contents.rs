//! Checks that `cargo package` would pack every file that a package reads. Cargo itself finds out only by compiling
//! everything again.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use super::{build_inputs, cargo, packages};

/// The sources whose tests read other files of the checkout.
const ONLY_FOR_TESTS: [(&str, &str); 4] = [
    ("src/runs/link/tests.rs", "bytes.txt"),
    ("src/runs/link/tests.rs", "pins.rs"),
    ("src/raft/lib.rs", "library.md"),
    ("src/sim/scenario/concern.rs", "bytes.txt"),
];

#[test]
fn each_package_holds_its_licences_and_the_files_that_it_reads() {
    let mut all = BTreeSet::new();
    for package in packages().iter().filter(|it| it["publish"].is_null()) {
        let name = package["name"].as_str().expect("a name");
        let manifest = Path::new(package["manifest_path"].as_str().expect("a path"));
        let list = cargo(&["package", "--list", "--allow-dirty", "--package", name]);
        for licence in ["LICENSE-APACHE", "LICENSE-MIT"] {
            assert!(list.lines().any(|it| it == licence), "{name}: {licence}");
        }
        // The list also has files that Cargo generates.
        let files: BTreeSet<PathBuf> = list
            .lines()
            .filter_map(|file| manifest.with_file_name(file).canonicalize().ok())
            .collect();
        for source in &files {
            for file in files_named_in(source) {
                let is_exempt = ONLY_FOR_TESTS
                    .iter()
                    .any(|(reader, read)| source.ends_with(reader) && file.ends_with(read));
                assert!(
                    is_exempt || files.contains(&file),
                    "{name} lacks {file:?}, which {source:?} reads"
                );
            }
        }
        all.extend(files);
    }

    // Build scripts compute their paths, so only Cargo knows those.
    for input in build_inputs() {
        let is_rust = input.extension().is_some_and(|it| it == "rs");
        if input.is_file() && !is_rust {
            let input = input.canonicalize().expect("it is there");
            assert!(all.contains(&input), "no package has {input:?}");
        }
    }
}

/// Returns the paths that a Rust source includes by a literal. In a build script, any literal that leads upwards counts.
fn files_named_in(source: &Path) -> Vec<PathBuf> {
    if source.extension().is_none_or(|it| it != "rs") {
        return Vec::new();
    }
    let text = fs::read_to_string(source).expect("it can be read");
    let marks = ["include!(", "include_str!(", "include_bytes!(", "#[path ="];
    let pieces = text.split('"');
    (pieces.clone().zip(pieces.skip(1)))
        .filter(|(before, literal)| {
            marks.iter().any(|mark| before.trim_end().ends_with(mark))
                || source.ends_with("build.rs") && literal.starts_with("..")
        })
        .map(|(_, literal)| source.with_file_name(literal))
        .map(|path| path.canonicalize().unwrap_or(path))
        .collect()
}
