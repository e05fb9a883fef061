//! Tests which files of an earlier copy `notes --out` deletes.

use std::fs;

use serde_json::Value;

use super::{Notes, TABLE, table};
use crate::program::{files_in, stdout};

const MANIFEST: &str = "out/.raftarium-notes";

/// Returns notes with these pages beside `a.md`, and their copy.
fn published(pages: &[&str]) -> Notes {
    let notes = Notes::with("course/a.md", table(TABLE));
    for page in pages {
        notes.write(&format!("course/{page}"), table(TABLE));
    }
    notes.run("course --out out", 0);
    notes
}

#[test]
fn a_page_that_is_gone_or_private_leaves_the_copy_with_its_pictures_and_its_folder() {
    let notes = published(&[]);
    let only_a = files_in(&notes.0.path().join("out"));
    for page in ["gone/b.md", "ignored.md", "solutions/c.md"] {
        notes.write(&format!("course/{page}"), table(TABLE));
    }
    notes.write("course/a.md", table(TABLE).repeat(2));
    notes.run("course --out out", 0);

    notes.remove("course/gone/b.md");
    notes.write("course/.gitignore", "ignored.md\nsolutions/");
    notes.write("course/a.md", table(TABLE));
    let output = notes.run("course/a.md --out out", 0);
    assert_eq!(files_in(&notes.0.path().join("out")), only_a);
    assert!(stdout(&output).contains("gone/b.md"), "{output:?}");
}

#[test]
fn no_file_is_deleted_because_a_run_does_not_name_it() {
    let notes = published(&["week/b.md"]);
    notes.write("course/.nojekyll", "");
    notes.write("other/c.md", table(TABLE));
    notes.run("course course/.nojekyll --out out", 0);
    notes.run("other --out out", 0);
    notes.run("course/a.md --out out", 0);
    let output = notes.run("course --out out", 0);
    let all = [".nojekyll", "a.md", "c.md", "week/b.md"];
    assert_eq!(notes.published(), all);
    assert!(!notes.bytes("out/week/raft-b.md-1.svg").is_empty());
    // The author must not think that this file is unpublished.
    assert!(stdout(&output).contains("named them: .nojekyll"));

    notes.remove("course/.nojekyll");
    notes.run("course --out out", 0);
    assert_eq!(notes.published(), all[1..]);
}

#[test]
fn the_copy_does_not_name_the_folders_around_the_notes_and_still_finds_them() {
    let notes = published(&[]);
    notes.write("home/alice/drafts/b.md", table(TABLE));
    notes.write("home/alice/drafts/week/c.md", table(TABLE));
    notes.run("home/alice/drafts --out out", 0);
    let manifest = notes.read(MANIFEST);
    for name in ["home", "alice", "drafts", "course"] {
        assert!(!manifest.contains(name), "{manifest}");
    }
    notes.remove("home/alice/drafts/b.md");
    notes.run("course --out out", 0);
    assert_eq!(notes.published(), ["a.md", "week/c.md"]);
}

#[test]
fn renaming_the_folder_of_the_notes_withdraws_no_page() {
    let notes = published(&["b.md"]);
    let path = |name| notes.0.path().join(name);
    fs::rename(path("course"), path("spring")).unwrap();
    notes.run("spring/a.md --out out", 0);
    assert_eq!(notes.published(), ["a.md", "b.md"]);
}

#[test]
fn an_edited_file_and_one_without_a_recorded_source_are_kept_and_listed() {
    let notes = published(&["edited.md", "old.md"]);
    let mut manifest: Value = notes.read(MANIFEST).parse().unwrap();
    manifest["old.md"] = manifest["old.md"]["checksum"].take();
    notes.write(MANIFEST, manifest.to_string());
    notes.write("out/edited.md", "My edit");
    notes.remove("course/edited.md");
    notes.remove("course/old.md");
    for arguments in ["course --out out", "course --out out --force"] {
        let output = notes.run(arguments, 0);
        assert_eq!(notes.published(), ["a.md", "edited.md", "old.md"]);
        for part in ["edited them: edited.md", "unknown: old.md"] {
            assert!(stdout(&output).contains(part), "{output:?}");
        }
    }
    notes.remove("out/edited.md");
    notes.remove("out/old.md");
    assert_eq!(stdout(&notes.run("course --out out", 0)).lines().count(), 1);
}

#[cfg(unix)]
#[test]
fn no_file_outside_the_copy_is_deleted() {
    let notes = published(&["week/b.md"]);
    let path = |name| notes.0.path().join(name);
    fs::rename(path("out/week"), path("archive")).unwrap();
    notes.link("out/week", "../archive");
    let mut manifest: Value = notes.read(MANIFEST).parse().unwrap();
    manifest["../archive/b.md"] = manifest["week/b.md"].clone();
    notes.write(MANIFEST, manifest.to_string());
    notes.remove("course/week/b.md");
    let before = files_in(&path("archive"));
    notes.run("course --out out", 0);
    assert_eq!(files_in(&path("archive")), before);
}

#[test]
fn the_last_page_with_a_block_can_be_withdrawn() {
    let notes = published(&[]);
    notes.write("course/plain.md", "No figure.");
    notes.remove("course/a.md");
    notes.run("course --out out", 0);
    assert_eq!(notes.published(), ["plain.md"]);
}

#[test]
fn notes_that_are_out_of_reach_are_not_withdrawn() {
    let notes = published(&[]);
    notes.write("drive/other/b.md", table(TABLE));
    notes.run("drive/other --out out", 0);
    let path = |name| notes.0.path().join(name);
    fs::rename(path("drive"), path("unmounted")).unwrap();
    let output = notes.run("course --out out", 0);
    assert_eq!(notes.published(), ["a.md", "b.md"]);
    assert!(stdout(&output).contains("unknown: b.md"), "{output:?}");
}
