//! `--flaw` with the name of a variant.

use serde_json::json;

use super::{json, path, text};
use crate::program::{raftarium, stderr, stdout};

const BUG: &str = "accepts-older-term";

#[test]
fn a_variant_is_found_saved_replayed_and_shrunk_like_a_flaw() {
    let folder = path("variant-runs");
    let hunt = raftarium(&[
        "swarm",
        "--seeds",
        "30..130",
        "--flaw",
        BUG,
        "--out",
        text(&folder),
    ]);
    assert_eq!(hunt.status.code(), Some(1), "{}", stderr(&hunt));
    assert!(stdout(&hunt).contains("the flaw was found in"));
    let command = stdout(&hunt)
        .lines()
        .find_map(|line| line.strip_prefix("    raftarium "));
    let words: Vec<&str> = command.expect("it prints a command").split(' ').collect();
    let ["replay", "--seed", seed, "--flaw", BUG, "--trace"] = words[..] else {
        panic!("{words:?}");
    };
    let source = ["--seed", seed, "--flaw", BUG, "--json"];
    let replayed = raftarium(&[&["replay"], &source[..]].concat());
    assert_eq!(replayed.status.code(), Some(1));
    let saved = folder.join(format!("seed-{seed}.json"));
    assert_eq!(
        json(&raftarium(&["replay", "--json", text(&saved)])),
        json(&replayed)
    );

    let short = folder.join("short.json");
    let shrunk = raftarium(
        &[
            &["shrink", "--worlds", "3", "--save", text(&short)],
            &source[..],
        ]
        .concat(),
    );
    assert_eq!(shrunk.status.code(), Some(1), "{}", stderr(&shrunk));
    assert_eq!(raftarium(&["replay", text(&short)]).status.code(), Some(1));
}

#[test]
fn only_campaigns_with_the_same_variant_are_merged() {
    let shard = |seeds: &str, flaw: &[&str]| {
        let run = raftarium(&[&["swarm", "--json", "--seeds", seeds], flaw].concat());
        let file = path(&format!("variant-{seeds}.json"));
        std::fs::write(&file, &run.stdout).expect("a temporary file can be written");
        file
    };
    let flaw = ["--flaw", "backs-up-by-one"];
    let (first, second, plain) = (
        shard("1..2", &flaw),
        shard("2..3", &flaw),
        shard("3..4", &[]),
    );
    let sum = json(&raftarium(&[
        "swarm",
        "--json",
        "--merge",
        text(&first),
        text(&second),
    ]));
    assert_eq!(
        (&sum["rule"], &sum["clean"]),
        (&json!(flaw[1]), &json!(true))
    );
    for [one, other] in [[&first, &plain], [&plain, &first]] {
        let mixed = raftarium(&["swarm", "--merge", text(one), text(other)]);
        assert!(stderr(&mixed).contains("different flaws"));
    }
}
