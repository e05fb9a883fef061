//! The test files of the course that ship, run with real processes of `examples/course_replica.rs`,
//! and then in a world. Counts and times differ from run to run; a busy machine answers late.
//!
//! ```text
//! cargo bench --bench processes
//! ```

#[path = "../tests/course_processes/example.rs"]
mod example;

use std::fs;
use std::path::Path;
use std::process::Command;

use raftarium::course::shipped;

/// It ends with the first election.
const SHORT: &str = r#"{ "lifetime": 5, "replicas": 3, "requests": 0, "max_packets": 8 }"#;

fn main() {
    // Anything but a bench only wants to know whether it runs.
    let is_bench = std::env::args().any(|argument| argument == "--bench");
    let files = if is_bench {
        shipped()
    } else {
        &[("short", SHORT)]
    };
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("processes");
    fs::create_dir_all(&folder).expect("a folder can be made");
    for (name, json) in files {
        fs::write(folder.join(name), json).expect("a file can be written");
    }
    let [mut processes, mut world] = ["judge", "course"].map(|subcommand| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_raftarium"));
        command
            .current_dir(&folder)
            .arg(subcommand)
            .args(files.iter().map(|it| it.0));
        command
    });
    // So many runs at once leave the processors idle most of the time.
    processes
        .args(["--protocol", "course", "--threads", "4", "--"])
        .arg(example::example("course_replica"));
    for (title, command) in [("In a world", &mut world), ("As processes", &mut processes)] {
        println!("\n{title}:");
        let status = command.status().expect("it can be started");
        // The table tells of a file that failed.
        assert!(is_bench || status.success());
    }
}
