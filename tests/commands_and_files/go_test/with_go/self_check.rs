//! A passed self-check is remembered. The mock's variable `MOCK_CODE` breaks the check without changing a file of Go.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;
use std::time::UNIX_EPOCH;

use super::agreement::real_go;
use super::{HERE, folder_with, go, go_test, printed, refusal};

/// Returns a folder with a copy of the mock, and a package that is refused right after the self-check.
fn folder_with_mock(name: &str) -> PathBuf {
    let files = [
        ("a/go.mod", "module a\ngo 1.99"),
        ("a/a_test.go", "package a"),
    ];
    let folder = folder_with(name, &files);
    // If this process wrote the copy, another test's child could inherit the open file, which then can't be run.
    let mock = format!("{HERE}/mock/go");
    printed(Command::new("cp").arg(mock).arg(&folder), 0);
    folder
}

/// Returns a command that uses the folder's mock and cache. Go keeps its own cache, which has the compiled library.
fn command(folder: &Path) -> Command {
    let go_cache = printed(real_go().args(["env", "GOCACHE"]), 0);
    let mut command = go_test(folder.join("a"), "");
    command
        .env("PATH", folder)
        .env("MOCK_GO", go())
        .env("GOCACHE", go_cache.trim())
        .env("XDG_CACHE_HOME", folder.join("cache"));
    command
}

#[track_caller]
fn assert_passes(command: &mut Command) {
    let message = refusal(command);
    assert!(message.contains("needs a newer Go"), "{message}");
}

#[track_caller]
fn assert_is_checked(command: &mut Command) {
    let message = refusal(command.env("MOCK_CODE", "unknown()"));
    assert!(message.contains("not compile with this Go"), "{message}");
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn only_a_pass_is_remembered_and_only_until_go_or_its_settings_change() {
    let folder = folder_with_mock("remembered");
    assert_is_checked(&mut command(&folder));
    assert_is_checked(&mut command(&folder));

    thread::scope(|scope| {
        scope.spawn(|| assert_passes(&mut command(&folder)));
        assert_passes(&mut command(&folder));
    });
    assert_passes(command(&folder).env("MOCK_CODE", "unknown()"));

    assert_is_checked(command(&folder).env("GODEBUG", "randautoseed=0"));
    assert_is_checked(command(&folder).env("GOMODCACHE", folder.join("modules")));
    let mock = File::open(folder.join("go")).unwrap();
    mock.set_modified(UNIX_EPOCH).unwrap();
    assert_is_checked(&mut command(&folder));
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn without_a_writable_cache_each_command_is_checked() {
    let folder = folder_with_mock("unwritable cache");
    // Permissions would not stop root.
    fs::write(folder.join("cache"), "a file").unwrap();
    assert_passes(&mut command(&folder));
    assert_is_checked(&mut command(&folder));
}
