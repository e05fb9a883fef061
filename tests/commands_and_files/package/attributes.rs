//! Checks `.gitattributes`, which keeps the solutions out of the copy for GitHub. That copy lacks some of the files,
//! and does not run this test program.

use std::fs;
use std::path::Path;
use std::process::Command;

/// After a move, a stale line would let a solution into the copy.
#[test]
fn each_line_matches_a_file() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    if !root.join(".git").exists() {
        return eprintln!("The lines are not checked, because this source came without Git.");
    }
    let text = fs::read_to_string(root.join(".gitattributes")).expect("it is there");
    let patterns = text
        .lines()
        .filter_map(|line| line.split_whitespace().next());
    let patterns: Vec<&str> = patterns.filter(|word| !word.starts_with('#')).collect();
    assert!(patterns.contains(&"tests/mit/**"));
    let scratch = Path::new(env!("CARGO_TARGET_TMPDIR")).join("one-line.gitattributes");
    // Git lists the files that have an attribute which only this pattern sets.
    let matches_no_file = |pattern: &&str| {
        fs::write(&scratch, format!("{pattern} matched\n")).expect("it can be written");
        let output = Command::new("git")
            .arg("-c")
            .arg(format!("core.attributesFile={}", scratch.display()))
            .args(["ls-files", ":(attr:matched)"])
            .current_dir(root)
            .output()
            .expect("a checkout has Git");
        assert!(output.status.success(), "{output:?}");
        output.stdout.is_empty()
    };
    let stale: Vec<&str> = patterns.into_iter().filter(matches_no_file).collect();
    assert_eq!(stale, [""; 0]);
}
