//! `raftarium go-test`, with the Go tests in `cases`.

mod advice;
pub(crate) mod with_go;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::json;

use crate::program::{command, stderr};

const HERE: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/tests/commands_and_files/go_test"
);

fn go_test(folder: impl AsRef<Path>) -> Command {
    let mut command = command();
    command
        .current_dir(HERE)
        .arg("go-test")
        .arg(folder.as_ref());
    command.env("PATH", format!("{HERE}/mock"));
    command
}

/// Returns the message of a command that must refuse to run.
fn refusal(command: &mut Command) -> String {
    let output = command.output().expect("the program can be started");
    assert_eq!(output.status.code(), Some(2), "{output:?}");
    stderr(&output).into()
}

/// Returns a new folder with these files.
fn folder_with(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"))
        .join("go test")
        .join(name);
    let _ = fs::remove_dir_all(&folder);
    for (name, text) in files {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().expect("it is in a folder")).expect("it can be made");
        fs::write(path, text).expect("it can be written");
    }
    folder
}

#[test]
fn without_the_overlay_it_refuses_with_the_reason_in_one_line() {
    let root = folder_with(
        "other go",
        &[("src/runtime/runtime2.go", "package runtime")],
    );
    for (version, system, reason) in [
        (
            "go1.19.8",
            "linux",
            "Go 1.22 or later, but `go` on the PATH is 1.19",
        ),
        ("go1.26.3", "windows", "this Go is for windows/amd64"),
        (
            "go1.31rc1",
            "darwin",
            "the file runtime/runtime2.go of this Go 1.31",
        ),
    ] {
        let values =
            json!({ "GOVERSION": version, "GOROOT": root, "GOOS": system, "GOARCH": "amd64" });
        let message = refusal(go_test("cases").env("MOCK_ENV", values.to_string()));
        assert!(
            message.contains(reason) && message.lines().count() == 1,
            "{message}"
        );
    }
    assert!(refusal(go_test("cases").env("PATH", &root)).contains("no `go` on the PATH"));
}

#[test]
fn a_folder_must_lead_to_one_package() {
    let folder = folder_with(
        "several",
        &[("a/a_test.go", ""), ("b/b_test.go", ""), ("c/c.go", "")],
    );
    for (path, cause) in [
        ("", "several packages have tests"),
        ("c", "no file that ends in _test.go"),
        ("c/c.go", "this is a file"),
    ] {
        let message = refusal(&mut go_test(folder.join(path)));
        assert!(message.contains(cause), "{message}");
    }
}
