//! Tests the lines about members, cut links, pre-votes, handovers and disks.

use raftarium_figures::story::{Bugs, take_over};

use super::{picture, played, refused, replayed, sentences};

/// Returns a story that begins with a leader which may change the membership.
fn led(rest: &str) -> String {
    format!("replicas: A B C; spares: D E; no-op: yes; A wins; A -> all; {rest}")
}

#[test]
fn majorities_come_from_the_configuration() {
    for rest in [
        "all have 1; D is not a member; D has nothing; B has voted for A; D has not voted",
        "D crashes; A adds D; put x=1 at A; A -> B; x=1 is committed; D is a learner; D restarts; A -> all; D is a voter; D stores x=1",
        "A adds D; A -> all; put x=1 at A; A -> B; x=1 is not committed; A -> D; x=1 is committed",
        "A adds D as a learner; A -> all; put x=1 at A; A -> D; x=1 is not committed; A promotes D; D is a voter",
        "A adds D E; A -> D; A -> E; A -> B; the configuration is joint; A -> D E; entry 3 is not committed",
        "A replaces C with D; A -> all; the members are A B D; the configuration is not joint",
        "A changes the members to D E; A -> all; nobody leads; D wins; A is not a member",
        "A removes itself; A -> B; A leads; A -> C; all are followers in term 1",
        "A removes C; A cannot remove B; A -> B; the members at C are A B C; C loses; A leads term 1",
        "A removes C; A crashes; the members at A are A B; B wins; A restarts; B -> all; C is a voter at A",
        "split A; B wins; A removes C; the members at A are A B; the members are A B C",
        "A takes a snapshot; A adds D; A -> all; D takes a snapshot; D crashes; D is a voter at D",
    ] {
        played(&led(rest));
    }
}

#[test]
fn links_and_leaders_do_what_the_lines_say() {
    for rest in [
        "cut A - B; put x=1 at A; A -> all; B has 1; C has 1 1; heal A-B; A -> B; B has 1 1",
        "cut B C -> A; put x=1 at A; A -> all; all have 1 1; x=1 is not committed",
        "cut A <-> B; split C; A appends; A -> all; B C have 1; heal; A -> all; all have 1 1",
        "pre-vote: yes; cut A B -> C; C times out 5 times; C asks all; C is a pre-candidate in term 1; A leads",
        "cut A B -> C; C times out 5 times; C asks all; A is a follower in term 6",
        "pre-vote: yes; A crashes; B times out; B asks C; B is a candidate in term 2; B asks C; B leads",
        "pre-vote: yes; isolate A; B wins term 7; B leads term 7; C has voted for A in term 1",
        "check-quorum: yes; cut A - B; B loses; cut A -> C; B wins",
        "check-quorum: yes; split A; get x at A; A steps down; A is a follower in term 1; the read is refused",
        "check-quorum: yes; put x=1 at A; A hands over to C; C has 1 1; C wins; C leads term 2",
        "bug: transfers-too-early; put x=1 at A; A -> B; A hands over to C; C loses; nobody leads",
        "A hands over to B, delayed; put x=1 at A; A has 1; the delayed message arrives; B is a candidate",
        "A appends; B crashes; A hands over to B; B restarts; A -> B; B is a candidate",
        "B takes a snapshot; B loses its disk; B restarts; B has nothing; B is in term 0; C wins; C -> all; B has 1 2",
    ] {
        played(&led(rest));
    }
    played("replicas: A; spares: B; no-op: yes; A wins; A adds B; A -> all; B is a voter");
    played(
        "pre-vote: yes; spares: C; A: 1 2 4, leader; B: 1 2; A -> all; A adds C; C is a learner",
    );
    played("replicas: 1 2 3; spares: 4; cut 1 - 2; 1 wins; 2 is in term 0");
}

#[test]
fn no_timer_fires_however_long_the_story() {
    let silence = "A -> B, lost; ".repeat(70);
    played(&led(&format!(
        "check-quorum: yes; A hands over to B, lost; {silence}A leads; A cannot add D"
    )));
}

#[test]
fn a_refusal_gives_rafts_reason() {
    for (rest, cause) in [
        ("B wins; B adds D", "an entry of its own term"),
        ("A removes C; A adds D", "one change at a time"),
        ("A adds B", "belongs in `spares:`"),
        ("A adds F", "belongs in `spares:`"),
        ("A removes all", "no replica would have a vote"),
        ("D times out", "not a voter"),
        ("A -> D", "not in its configuration"),
        ("A hands over to D", "D is not a voter"),
        ("A steps down", "`check-quorum: yes`"),
        ("cut A -> B; A -> B", "link is cut"),
        ("pre-vote: yes; B wins", "still trusts its leader A"),
        ("A adds D; D is a voter", "D is a learner"),
        ("B has voted for C", "voted for A in term 1"),
        ("get x at A; the read is refused", "waits"),
        ("the lease expires", "scenarios do"),
    ] {
        let message = refused(&led(rest));
        assert!(message.contains(cause), "{rest}: {message}");
    }
}

#[test]
fn a_wiped_disk_can_lose_a_committed_entry() {
    let story = played(&led(
        "put x=1 at A; A -> B; B restarts with an empty disk; C wins with B",
    ));
    assert!(story.broken.contains(&"leader-completeness".into()));
}

#[test]
fn a_removed_leader_commits_before_it_steps_down() {
    let said = sentences(&played(&led("A removes A; A -> all"))).join(" ");
    assert!(
        said.ends_with("A commits up to entry 2. A becomes a follower in term 1."),
        "{said}"
    );
}

#[test]
fn the_picture_shows_each_new_line() {
    let story = played(&led(
        "pre-vote: yes; A adds D; A -> D; cut A -> B C; >; B wins; B hands over to C; A is wiped",
    ));
    let drawn = picture::file(&story, 360);
    for text in [
        ": A B C (D)",
        "learner",
        "not a member",
        "A → B, A → C",
        "trusting",
        "PreVote",
        "TimeoutNow",
        "disk wiped",
    ] {
        assert!(drawn.contains(text), "{text}");
    }
}

#[test]
fn a_reader_takes_over_the_settings_and_the_cuts() {
    let text = led("check-quorum: yes; cut A - B C; split E").replace("; ", "\n");
    let mut world = replayed(&take_over(&text, Bugs::On, usize::MAX).unwrap());
    world.run_until(1_000_000);
    let first = world.running_replica(raftarium_raft::ReplicaId(1));
    assert!(first.unwrap().leadership().is_none());
}

#[test]
fn a_story_with_a_bug_is_told_how_to_let_newcomers_vote() {
    let text = "replicas: A B C; spares: D E; C wins; C appends; C -> all; C adds D E; C -> D E; A wins term 2 with B; E wins term 2 with C D";
    assert!(
        refused(&format!("bug: skips-joint-consensus; {text}")).contains("`bug: newcomers-vote`")
    );
    assert!(!refused(text).contains("bug"));
}
