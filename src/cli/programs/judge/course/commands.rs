//! Builds and inspects command lines that contain the user's program.
//!
//! A `program` is the words after `--`, such as `python3 replica.py`.

use std::ffi::OsString;
use std::path::Path;

use crate::programs::judge::options::Options;
use crate::programs::judge::program::{quoted, script_beginning};

/// Returns the command that starts the replica `id`: the program, the judge's port, its own ID, and the other IDs.
///
/// For example, the second of three replicas is started by `python3 replica.py 5000 0001 0000 0002`.
pub(super) fn of_replica(
    program: &[OsString],
    port: u16,
    id: &str,
    ids: &[String],
) -> Vec<OsString> {
    let mut command = program.to_vec();
    command.extend([port.to_string().into(), id.into()]);
    command.extend(ids.iter().filter(|&other| other != id).map(OsString::from));
    command
}

/// Returns the command with which the user can repeat one run.
pub(super) fn to_repeat(test_file: &Path, seed: u64, options: &Options) -> String {
    let clock = if options.lock_step {
        " --lock-step"
    } else {
        ""
    };
    let file = quoted(&[test_file.into()]);
    let program = quoted(&options.program);
    format!("raftarium judge --protocol course{clock} --seed {seed} {file} -- {program}")
}

/// True if the command names Python, or a script that does.
pub(super) fn seems_python(program: &[OsString]) -> bool {
    program.iter().map(Path::new).any(|path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        name.starts_with("python")
            || path.extension().is_some_and(|extension| extension == "py")
            || script_beginning(path).is_some_and(|text| text.contains("python"))
    })
}
