//! The copies that `notes . --out published` of commits 52f66c84 and 363d0bf4 made, and the options that their
//! blocks could have.

use std::fs;
use std::path::Path;

use crate::program::{files_in, raftarium_in, stderr};

const SAVED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/saved/files");
const STORY: &str = include_str!("files/stories/questions.txt");

fn publish(folder: &Path) {
    let output = raftarium_in(folder, &["notes", ".", "--out", "published"]);
    assert!(output.status.success(), "{}", stderr(&output));
}

/// Returns the picture of a block with these options.
fn picture(options: &str) -> String {
    let folder = tempfile::tempdir().expect("a folder can be made");
    let page = format!("```raft-story\n# {options}\n{STORY}```\n");
    fs::write(folder.path().join("page.md"), page).unwrap();
    publish(folder.path());
    fs::read_to_string(folder.path().join("published/raft-page.md-1.svg")).unwrap()
}

#[test]
fn an_earlier_copy_is_recognised_and_each_of_its_files_is_updated() {
    assert_is_updated(&format!("{SAVED}/0.6.0/lecture"));
    assert_is_updated(&format!("{SAVED}/0.7.0/lecture"));
}

#[test]
fn a_copy_of_0_10_0_loses_only_the_page_whose_source_is_gone() {
    let folder = tempfile::tempdir().expect("a folder can be made");
    let path = |name| folder.path().join(name);
    for name in ["published", "spring", "autumn"] {
        fs::create_dir(path(name)).unwrap();
    }
    // `notes spring --out published` made it.
    for name in [".raftarium-notes", "kept.md", "withdrawn.md"] {
        let saved = format!("{SAVED}/0.10.0/published/{name}");
        fs::copy(saved, path("published").join(name)).unwrap();
    }
    fs::copy(path("published/kept.md"), path("spring/kept.md")).unwrap();
    fs::write(
        path("autumn/new.md"),
        format!("```raft-story\n{STORY}```\n"),
    )
    .unwrap();
    let output = raftarium_in(folder.path(), &["notes", "autumn", "--out", "published"]);
    assert!(output.status.success(), "{}", stderr(&output));
    assert!(path("published/kept.md").exists());
    assert!(!path("published/withdrawn.md").exists());
}

fn assert_is_updated(saved: &str) {
    let folder = tempfile::tempdir().expect("a folder can be made");
    let copy = folder.path().join("published");
    fs::create_dir(&copy).unwrap();
    for file in fs::read_dir(format!("{saved}/published")).unwrap() {
        let file = file.unwrap();
        fs::copy(file.path(), copy.join(file.file_name())).unwrap();
    }
    let before = files_in(&copy);

    // The replica's name is in each picture, and in the page's alternative text.
    let lecture = fs::read_to_string(format!("{saved}/lecture.md")).unwrap();
    fs::write(folder.path().join("lecture.md"), lecture.replace('B', "Z")).unwrap();
    publish(folder.path());

    for (path, bytes) in before.iter().filter(|(path, _)| **path != copy) {
        assert!(fs::read(path).unwrap() != *bytes, "{}", path.display());
    }
    assert!(!copy.join("published").exists(), "the copy is no source");
}

#[test]
fn each_option_of_a_block_changes_its_picture() {
    for (one, other) in [
        ("answers", ""),
        ("answers range=2", "answers"),
        ("answers, range=2-3", "answers, range=2"),
        ("view=logs", "view=lifelines"),
        ("theme=dark", "theme=light"),
        ("lang=zh-Hans", "lang=en"),
        ("width=384", ""),
    ] {
        assert!(picture(one) != picture(other), "{one}");
    }
}

#[test]
fn a_width_may_have_any_of_its_units() {
    let in_pixels = picture("width=384");
    for width in ["384px", "288pt", "101.6mm", "10.16cm", "4in", "\"384\""] {
        assert!(picture(&format!("width={width}")) == in_pixels, "{width}");
    }
}

#[test]
fn a_block_can_hide_its_commits_or_ask_for_those_of_its_table() {
    let folder = tempfile::tempdir().expect("a folder can be made");
    fs::copy(
        format!("{SAVED}/0.8.0/hidden-commits.md"),
        folder.path().join("page.md"),
    )
    .unwrap();
    publish(folder.path());
    let has_commits = [1, 2].map(|number| {
        let file = folder
            .path()
            .join(format!("published/raft-page.md-{number}.svg"));
        fs::read_to_string(file).unwrap().contains(">committed<")
    });
    assert_eq!(has_commits, [false, true]);
}
