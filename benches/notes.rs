//! Times `raftarium notes --out` for pages of 100 and of 1,000 blocks: the shipped stories and the paper's Figure 7.
//!
//! ```text
//! cargo bench --bench notes
//! ```

#![expect(clippy::disallowed_types, reason = "a benchmark measures real time")]

use std::process::Command;
use std::time::Instant;
use std::{env, fs};

const FIGURE_7: &str = "\
L: 1 1 1 4 4 5 5 6 6 6, crashed
a: 1 1 1 4 4 5 5 6 6
b: 1 1 1 4
c: 1 1 1 4 4 5 5 6 6 6 6
d: 1 1 1 4 4 5 5 6 6 6 7 7
e: 1 1 1 4 4 4 4
f: 1 1 1 2 2 2 3 3 3 3 3
";

fn main() {
    let examples = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/src/story/examples"));
    let stories = examples
        .expect("it is a checkout")
        .flatten()
        .flat_map(|file| fs::read_to_string(file.path()));
    let mut blocks: Vec<_> = stories
        .map(|story| format!("```raft-story\n{story}```\n\n"))
        .collect();
    blocks.push(format!("```raft-logs\n{FIGURE_7}```\n\n"));
    blocks.sort();
    let is_measured = env::args().any(|argument| argument == "--bench");
    let [few, many] = if is_measured { [100, 1_000] } else { [1, 10] }.map(|count| {
        let seconds = time(
            &blocks
                .iter()
                .cycle()
                .take(count)
                .cloned()
                .collect::<String>(),
        );
        println!("{count} blocks: {seconds:.2} s");
        seconds
    });
    println!("ten times the blocks take {:.1} times as long", many / few);
}

fn time(page: &str) -> f64 {
    let folder = tempfile::tempdir().expect("a folder can be made");
    fs::write(folder.path().join("page.md"), page).expect("it can be written");
    let begin = Instant::now();
    let output = Command::new(env!("CARGO_BIN_EXE_raftarium"))
        .args(["notes", "page.md", "--out", "copy", "--answers"])
        .current_dir(&folder)
        .output()
        .expect("the program starts");
    assert!(output.status.success(), "{output:?}");
    begin.elapsed().as_secs_f64()
}
