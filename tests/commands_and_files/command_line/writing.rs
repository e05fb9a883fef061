//! Tests that an output file is either written completely or left unchanged.

use std::fs::{self, Permissions};
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _, chown, symlink};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread::sleep;
use std::time::Duration;

use super::{raftarium, stderr, stdout, text};
use crate::program;

/// Creates an empty temporary folder, and returns its path.
fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder can be made");
    folder
}

fn names(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).expect("it is there");
    let names = entries.map(|it| it.expect("it can be listed").file_name());
    let mut names: Vec<String> = names.map(|it| it.into_string().expect("UTF-8")).collect();
    names.sort();
    names
}

/// A file size limit of one or two kilobytes simulates a full disk.
#[test]
fn a_file_is_replaced_whole_or_stays() {
    let folder = folder("replaced");
    let (file, link) = (folder.join("mine.json"), folder.join("link.json"));
    fs::write(&file, "{}").expect("it can be written");
    fs::set_permissions(&file, Permissions::from_mode(0o640)).expect("it is ours");
    symlink("mine.json", &link).expect("a link can be made");
    let save = "trap '' XFSZ; ulimit -f 2; exec \"$0\" replay --seed 20 --force --out \"$1\"";
    let full = Command::new("sh")
        .args(["-c", save, program::PATH, text(&link)])
        .output()
        .expect("there is a shell");
    assert_eq!(full.status.code(), Some(2), "{}", stderr(&full));
    assert_eq!(fs::read_to_string(&file).expect("it is there"), "{}");
    assert_eq!(names(&folder), ["link.json", "mine.json"]);

    let saved = raftarium(&["replay", "--seed", "20", "--force", "--out", text(&link)]);
    assert_eq!(saved.status.code(), Some(0), "{}", stderr(&saved));
    assert!(link.is_symlink());
    let mode = fs::metadata(&file)
        .expect("it is there")
        .permissions()
        .mode();
    assert_eq!(mode & 0o777, 0o640);
    assert!(fs::metadata(&file).expect("it is there").len() > 2048);
    assert_eq!(names(&folder), ["link.json", "mine.json"]);
    let printed = raftarium(&["replay", "--seed", "20", "--out", "/dev/stdout"]);
    assert!(
        stdout(&printed).starts_with("{\"failure\":null,"),
        "{}",
        stderr(&printed)
    );
    assert!(stdout(&printed).ends_with("nothing is wrong\n"));
}

/// Only root can set up two users, so this test checks nothing for others.
#[test]
fn a_file_of_a_colleague_keeps_its_owner_and_group() {
    const COLLEAGUE: u32 = 61_001;
    const USER: u32 = 61_002;
    const GROUP: u32 = 61_003;
    let folder = tempfile::tempdir().expect("a folder can be made");
    let file = folder.path().join("shared.json");
    fs::write(&file, "").expect("it can be written");
    if chown(&file, Some(COLLEAGUE), Some(GROUP)).is_err() {
        return;
    }
    fs::set_permissions(&file, Permissions::from_mode(0o660)).expect("we are root");
    fs::set_permissions(&folder, Permissions::from_mode(0o777)).expect("we are root");
    // The user may not reach the checkout. If this process made the copy, other tests' children could hold it open.
    let program = folder.path().join("raftarium");
    let copied = Command::new("install")
        .args([program::PATH, text(&program)])
        .status();
    assert!(copied.expect("it starts").success());
    for user in [USER, 0] {
        let mut replay = Command::new(&program);
        replay.args(["replay", "--seed", "20", "--out", text(&file)]);
        let saved = replay.uid(user).gid(GROUP).output().expect("it starts");
        assert!(saved.status.success(), "{saved:?}");
        let new = fs::metadata(&file).expect("it is there");
        assert_eq!((new.uid(), new.gid()), (COLLEAGUE, GROUP));
        assert!(new.len() > 2048);
    }
}

#[test]
fn a_campaign_tells_its_result_though_a_file_can_not_be_saved() {
    let folder = folder("unsaved");
    fs::create_dir(folder.join("seed-1.json")).expect("a folder can be made");
    let hunt = [
        "swarm",
        "--seeds",
        "1..301",
        "--flaw",
        "votes-twice",
        "--out",
        text(&folder),
    ];
    let hunt = raftarium(&hunt);
    assert_eq!(hunt.status.code(), Some(2), "{}", stdout(&hunt));
    assert!(
        stdout(&hunt).contains("seed 1 breaks "),
        "{}",
        stdout(&hunt)
    );
    assert!(
        stderr(&hunt).contains("seed-1.json: this is a folder"),
        "{}",
        stderr(&hunt)
    );
}

mod real_time {
    use super::*;

    #[test]
    #[ignore = "depends on real time"]
    fn a_campaign_that_is_interrupted_tells_its_result_and_how_to_go_on() {
        let folder = folder("interrupted").join("saved");
        let mut campaign = program::command()
            .args(["swarm", "--seeds", "1..1000001", "--threads", "1", "--out"])
            .arg(&folder)
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("it can be started");
        // The program creates the folder once it handles the signal.
        while !folder.exists() {
            assert_eq!(campaign.try_wait().expect("it is our child"), None);
            sleep(Duration::from_millis(20));
        }
        // The machine's speed decides how many seeds run meanwhile. Any number must do, even none.
        sleep(Duration::from_millis(300));
        let sent = Command::new("kill")
            .args(["-INT", &campaign.id().to_string()])
            .status()
            .expect("there is such a command");
        assert!(sent.success());
        let told = campaign.wait_with_output().expect("it ends");
        let said = stdout(&told);
        let misses_goal = said.contains("NEVER HAPPENED");
        assert_eq!(told.status.code(), Some(misses_goal.into()), "{said}");
        let next = said
            .lines()
            .last()
            .and_then(|line| line.split("--seeds ").nth(1));
        let next = next.expect("it says how to go on");
        let (next, end) = next.split_once("..").expect("a range");
        assert_eq!(end, "1000001");
        let done = match next {
            "1" => "\n0 runs ".into(),
            _ => format!("(seeds 1..{next})"),
        };
        assert!(said.contains(&done), "{said}");
    }
}
