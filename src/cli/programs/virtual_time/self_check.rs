//! Tests the overlay with a small program, and remembers that it has passed.
//!
//! The record of a pass is an empty file in the user's cache, named after a digest of the check's inputs. So concurrent
//! commands can't damage it, and a record that is lost or can't be written only causes another check.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{env, fs, io};

use super::{Machine, Overlay, Program, Report, Unavailable, go};

/// The real time after which the program counts as blocked. It needs a few milliseconds.
const TIMEOUT: Duration = Duration::from_mins(2);

/// The file with the version of the operating system. Several machines may share a home folder.
const SYSTEM_VERSION: &str = if cfg!(target_os = "macos") {
    "/System/Library/CoreServices/SystemVersion.plist"
} else {
    "/proc/version"
};

/// Runs the check, unless it has passed with the same inputs.
pub(super) fn ensure_passed(overlay: &Overlay) -> Result<(), Unavailable> {
    let Some(record) = record_path(overlay) else {
        return run(overlay);
    };
    if !record.is_file() {
        run(overlay)?;
        // The command works without the record, so the user need not hear of an error.
        let _ = write_record(&record);
    }
    Ok(())
}

/// Returns `None` if there is no cache, or if a change of an input could go unnoticed.
fn record_path(overlay: &Overlay) -> Option<PathBuf> {
    // The race detector also depends on the C compiler, its libraries, and the kernel's settings.
    if overlay.race_environment.is_some() {
        return None;
    }
    let mut digest = DefaultHasher::new();
    overlay.toolchain.hash(&mut digest);
    overlay.files.hash(&mut digest);
    env::var_os("GODEBUG").hash(&mut digest);
    fs::read(SYSTEM_VERSION).ok()?.hash(&mut digest);
    // A rebuilt Go may keep its version. Our own program holds the check and the flags of the build.
    let mut programs = overlay.toolchain.programs()?;
    programs.push(env::current_exe().ok()?);
    for program in programs {
        size_and_date(&program).ok()?.hash(&mut digest);
    }
    Some(cache_folder()?.join(format!("raftarium/go-checks/{:016x}", digest.finish())))
}

fn size_and_date(file: &Path) -> io::Result<impl Hash + use<>> {
    let metadata = fs::metadata(file)?;
    Ok((metadata.len(), metadata.modified()?))
}

fn cache_folder() -> Option<PathBuf> {
    let folder = match env::var_os("XDG_CACHE_HOME").filter(|folder| !folder.is_empty()) {
        Some(folder) => folder.into(),
        None if cfg!(target_os = "macos") => env::home_dir()?.join("Library/Caches"),
        None => env::home_dir()?.join(".cache"),
    };
    // A relative path would lead into the user's project.
    folder.is_absolute().then_some(folder)
}

fn write_record(record: &Path) -> io::Result<()> {
    if let Some(folder) = record.parent() {
        fs::create_dir_all(folder)?;
    }
    fs::write(record, "")
}

fn run(overlay: &Overlay) -> Result<(), Unavailable> {
    let folder = overlay.folder().join("check");
    fs::create_dir(&folder)?;
    fs::write(folder.join("go.mod"), include_str!("check/go.mod"))?;
    fs::write(folder.join("main.go"), include_str!("check/main.go"))?;
    let mut command = go(&folder);
    let copies = overlay.prepare(command.arg("build"))?;
    copies.compile(&mut command, ".").map_err(|errors| {
        if overlay.toolchain.is_downloaded() {
            Unavailable::Downloaded
        } else {
            Unavailable::build(&errors)
        }
    })?;
    let program = Program {
        path: folder.join("check"),
        libraries: Vec::new(),
    };
    let first = results(&program, 1, &[])?;
    if first != results(&program, 1, &[])? {
        return Err(Unavailable::Check("does not repeat"));
    }
    if first != results(&program, 1, &["print"])? {
        return Err(Unavailable::Check("behaves differently when it prints"));
    }
    let second = results(&program, 2, &[])?;
    if first.iter().zip(&second).any(|(one, other)| one == other) {
        return Err(Unavailable::Check("ignores its seed"));
    }
    Ok(())
}

/// Runs the self-check's program, and returns its results and its fingerprint.
fn results(program: &Program, seed: u64, arguments: &[&str]) -> Result<Vec<Vec<u8>>, Unavailable> {
    let mut command = program.command(seed, Machine::with_timeout(3_600));
    command.args(arguments);
    let mut results = Vec::new();
    let (report, status) = Report::of(
        command,
        TIMEOUT,
        || false,
        |line, _| {
            results.extend(line.strip_prefix(b"result").map(<[u8]>::to_vec));
            Ok(())
        },
    )?;
    let fingerprint = report.fingerprint.filter(|_| status.success());
    let fingerprint = fingerprint.ok_or(Unavailable::Check("does not run to its end"))?;
    results.push(fingerprint.to_le_bytes().into());
    Ok(results)
}
