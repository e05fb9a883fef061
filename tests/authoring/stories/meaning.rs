//! No line passes while it means something else, and a story that has played keeps its meaning.

use raftarium_figures::story::StoryDoubt;

use super::{played, refused, sentences};

#[test]
fn a_line_that_may_mean_something_else_has_a_doubt() {
    for (rest, expected) in [
        (
            "; A wins; put x=1 at A; B wins with A C",
            "Line 4: B wins, but without A.",
        ),
        (
            "; A wins; put x=1 at A; X=1 is not committed",
            "Line 4: No earlier line puts X=1",
        ),
        ("; entry 2 is not committed", "No log has had an entry 2"),
        (
            "; A wins; A appends; A -> B; A snapshots; A reboots; A wins; A -> C",
            "snapshot for C is not sent yet",
        ),
        (
            "; A wins with B; B loses its vote; B restarts; C wins with B",
            "write “C wins term 1 with B”",
        ),
        ("; pre-vote: yes; A wins term 5; A leads term 5", "jumps"),
        (
            "; pre-vote: yes; A times out in term 1",
            "only starts a pre-vote",
        ),
        (
            "; pre-vote: yes; A times out; A asks B for a vote",
            "not for votes",
        ),
        (
            "; A times out; A asks B for a pre-vote",
            "not for pre-votes",
        ),
        (
            "; A times out; B wins term 2; A asks C",
            "no longer a candidate",
        ),
        (
            "; check-quorum: yes; A wins; C times out; C asks A, reply lost",
            "No replica replies",
        ),
        ("; heal", "changes no link"),
        ("; all restart", "changes no replica"),
        ("; all crash; all reboot", "only restarts"),
        ("; A loses its disk", "already empty"),
        (
            "; A wins; A appends; A -> B; A sends entry 1 to B",
            "Only a heartbeat",
        ),
        (
            "; A wins; cut A - B; A hands over to B",
            "does not make B start",
        ),
        (
            "; spares: D; A wins; A appends; A -> B; A demotes D",
            "adds it",
        ),
        (
            "; A wins; A appends; A -> B; A adds C as a learner",
            "demotes it",
        ),
        ("; term: 4; B has voted for A", "set-up"),
        ("; A wins; ? A B do not lead", "ambiguous"),
        ("; split A from B", "also cuts off C"),
        (" (leader)", "Line 1: “(leader)” is read as one of 4 names"),
        (
            "; first index: 10; A wins; put x=1 at A",
            "Line 2: Without a table",
        ),
        (
            "; bug: heeds-removed; A wins",
            "Line 2: The story is the same without",
        ),
        ("; A wins; pre-vote: yes", "from the start"),
        (
            "; A wins; A appends; A sends a heartbeat to B",
            "more than a heartbeat",
        ),
        ("; A wins; A sends its snapshot to B", "No snapshot"),
        (
            "; bug: longest-log-wins; A wins; A appends 2; A crashes; B wins; put x=1 at B; B -> all; A restarts; A wins; A -> C",
            "entry 1, which is committed. This guard is Raftarium's own",
        ),
    ] {
        let story = played(&format!("replicas: A B C{rest}"));
        let doubts: Vec<_> = story.doubts.iter().map(StoryDoubt::english).collect();
        assert!(
            doubts.len() == 1 && doubts[0].contains(expected),
            "{rest}: {doubts:?}"
        );
    }
}

#[test]
fn lists_and_tags_are_understood() {
    for text in [
        "replicas: A B C; 1. A wins; 2) A crashes; (c) nobody leads",
        "- replicas: A B C; - A wins; * A sends a heartbeat to B",
        "replicas: A B C.; no-op: yes.; A wins.; C crashes.",
        "replicas: A B C; term: 4; all are followers in term 4; A wins; A leads term 5",
        "<raft-story title=\"a > b\"><pre>A: 1 1; B: 1 1; C: 1; C loses</pre></raft-story>",
    ] {
        let story = played(text);
        assert_eq!(story.names, ["A", "B", "C"], "{text}");
        assert_eq!(story.doubts, [], "{text}");
    }
}

#[test]
fn replicas_may_have_the_names_of_later_words() {
    for text in [
        "spares: 1; pre-vote: 1; cut: [1]; cut wins; cut -> spares",
        "adds 1; cut 1; steps 1; steps wins",
        "replicas: cut - down.; cut wins; cut appends; cut -> - down.",
    ] {
        assert_eq!(played(text).logs(), [[1]; 3], "{text}");
    }
}

#[test]
fn votes_and_commit_indexes_are_narrated_as_in_figure_2() {
    for (rest, expected) in [
        ("A times out; A asks B, reply lost", "B votes for A."),
        (
            "A wins; A appends; A reboots; A wins; A appends; A -> B; A sends entry 1 to C",
            "with commit index 2",
        ),
    ] {
        let said = sentences(&played(&format!("replicas: A B C; {rest}"))).concat();
        assert!(said.contains(expected), "{said}");
    }
}

#[test]
fn a_false_claim_about_a_commit_explains_the_word() {
    for claim in ["entry 1", "x=1"] {
        let message = refused(&format!(
            "replicas: A B C; A wins; put x=1 at A; A -> B C, reply lost; {claim} is committed"
        ));
        assert!(
            message.contains("A, B and C have entry 1. A knows of only 1"),
            "{message}"
        );
    }
}

#[test]
fn the_manuals_ways_to_a_term_and_a_commit_index_work() {
    for rest in [
        "A wins; A appends 7 entries; A sends to all; entry 7 is committed at all",
        "B times out in term 4; B is in term 4; A is in term 0",
        "A wins; A appends; A -> B; C loses with B; A reboots; A wins with B; A leads term 3",
    ] {
        played(&format!("replicas: A B C; {rest}"));
    }
}

#[test]
fn the_limit_of_the_first_index_is_named() {
    let story = super::perform("first index: 501\nA: 2\nA wins", super::Bugs::On);
    assert!(story.error.unwrap().message.contains("500"));
}
