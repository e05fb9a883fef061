//! Finds the scripts in their folders.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use goldenscript::Runner;
use libtest_mimic::{Arguments, Trial};

use crate::{pins, script, whole_world};

/// Runs each script as a test, named after its folder and its file.
pub(crate) fn run() -> ExitCode {
    let mut trials = scripts::<script::Script>("raft");
    trials.extend(scripts::<whole_world::Script>("world"));
    libtest_mimic::run(&Arguments::from_args(), trials).exit_code()
}

/// The scripts of a folder, in the order of their names.
fn scripts<R: Runner + Default>(folder: &str) -> Vec<Trial> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/golden")
        .join(folder);
    let entries = path.read_dir().expect("the folder is there");
    let files = entries.map(|entry| entry.expect("it can be listed").path());
    let mut files: Vec<PathBuf> = files.collect();
    files.sort();
    assert!(!files.is_empty(), "{folder} has no scripts");
    let trials = files.into_iter().map(|file| {
        let script = file.file_name().and_then(|it| it.to_str()).expect("UTF-8");
        let name = format!("{folder}::{script}");
        Trial::test(name, move || {
            let runner = &mut R::default();
            if pins::is_update() {
                let now = goldenscript::generate(runner, &fs::read_to_string(&file)?)?;
                pins::assert_pinned(&file, &now);
            } else {
                // This shows all differences, and not only the first.
                goldenscript::run(runner, &file)?;
            }
            Ok(())
        })
    });
    trials.collect()
}
