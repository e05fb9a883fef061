//! Tests that harms, answers and reasons come from the facts that decide them.

use raftarium_figures::story::StoryPerformance;

use super::questions::before_answering;
use super::{Bugs, events, picture, played, refused, sentences};

const REMOVAL: &str = "no-op: yes; A wins; A -> all; A removes C; A -> B; C loses";

fn of_three(lines: &str) -> StoryPerformance {
    played(&format!("replicas: A B C; {lines}"))
}

fn harms(lines: &str) -> Vec<String> {
    events(&of_three(lines))
        .filter_map(|event| Some(event.harm.as_ref()?.text.english()))
        .collect()
}

#[track_caller]
fn assert_answer(lines: &str, expected: &str) {
    let story = of_three(lines);
    let answer = story.steps.last().unwrap().questions[0]
        .explanation()
        .english();
    assert!(answer.starts_with(expected), "{answer}");
}

#[track_caller]
fn assert_narrates(story: &StoryPerformance, expected: &str) {
    let said = sentences(story).join(" ");
    assert!(said.contains(expected), "{said}");
}

#[test]
fn ignoring_a_candidate_is_no_harm_but_heeding_a_removed_one_is() {
    assert!(harms(&format!("{REMOVAL}; A leads")).is_empty());
    assert!(harms("check-quorum: yes; A wins; A -> all; C loses; A leads").is_empty());
    assert_eq!(
        harms(&format!("bug: heeds-removed; {REMOVAL}; nobody leads")),
        ["A steps down for term 2 of C, which is no longer a voter and should be ignored."]
    );
}

#[test]
fn a_pre_candidate_learns_a_later_term_from_a_refusal() {
    let story = of_three(
        "pre-vote: yes; A wins with B; A crashes; C wins; C leads term 2; C has not voted in term 1",
    );
    assert_narrates(
        &story,
        "B refuses, because it is already in term 1. C becomes a follower in term 1. C times out, and starts a pre-vote",
    );
    assert!(story.doubts.is_empty());
}

#[test]
fn a_term_that_pre_vote_cannot_reach_is_drawn_as_a_jump() {
    let drawn = picture::file(
        &of_three("pre-vote: yes; A wins term 5; A leads term 5"),
        760,
    );
    assert!(drawn.contains(">story jumps to term 4<") && !drawn.contains("timeouts"));
}

#[test]
fn the_leader_that_sets_a_table_up_is_never_mentioned() {
    let story = of_three("pre-vote: yes; A: 1 1; B: 1; put x=1 at B; A wins");
    let said = sentences(&story).concat();
    assert!(
        !said.contains("trust") && !said.contains("A leads"),
        "{said}"
    );
}

#[test]
fn a_put_of_a_second_history_is_committed() {
    assert_answer(
        "A wins; put x=1 at A; A -> B; A crashes; B loses its disk; B restarts; C wins; put y=2 at C; C -> all; ? y=2 is committed",
        "Yes. y=2 became entry 1. C committed entry 1 as the leader of term 2.",
    );
}

#[test]
fn the_doomed_configuration_of_a_deposed_leader_does_not_count() {
    assert_answer(
        "no-op: yes; A wins; A -> all; isolate A; A removes C; B wins; B -> C; B crashes; ? C is a member",
        "Yes. No log is more up to date than that of B.",
    );
}

#[test]
fn a_crashed_replica_knows_of_no_commit() {
    let start = "A wins; put x=1 at A; A crashes";
    assert_answer(
        &format!("{start}; ? entry 1 is committed at A"),
        "No. A has crashed",
    );
    assert_answer(
        &format!("{start}; ? entry 1 is not committed at A"),
        "Yes. A has crashed",
    );
}

#[test]
fn an_open_question_names_the_change_and_the_count() {
    for (lines, expected) in [
        (
            "A adds D and removes C; A -> all; ? C is a voter",
            "adds D and removes C",
        ),
        (
            "C times out 5 times; ? C is in term 6",
            "C times out 5 times.",
        ),
        ("? A B do not lead", "at least one of these"),
    ] {
        let text = format!("replicas: A B C; spares: D; no-op: yes; A wins; A -> all; >; {lines}");
        assert!(
            before_answering(&text, Bugs::On).contains(expected),
            "{lines}"
        );
    }
}

#[test]
fn a_lost_vote_that_is_cast_again_has_no_doubt() {
    let story = of_three("A wins with B; B loses its vote; B restarts; C wins term 1 with B");
    assert!(story.doubts.is_empty() && story.broken.contains(&"election-safety".into()));
}

#[test]
fn a_candidate_that_reaches_only_a_learner_says_so() {
    let story = played(
        "replicas: A B; spares: C; no-op: yes; A wins; A -> all; A adds C; A -> B C; A -> C; A crashes; B loses",
    );
    assert_narrates(
        &story,
        "B reaches only C, which is no voter in the configuration of B.",
    );
}

#[test]
fn an_answer_about_a_commit_is_about_the_entry_in_question() {
    let older = "A wins; put x=1 at A; A reboots; A wins; A -> B";
    assert_answer(
        "A wins; put x=1 at A; B wins with C; put x=2 at B; B -> C; ? A stores x=1",
        "No. x=1 is entry 1 of A. A different entry 1, from term 2, is committed.",
    );
    assert_answer(
        &format!("{older}; ? entry 1 is committed at A"),
        "No. A does not commit entry 1 by counting its copies, because it is from the older term 1.",
    );
    assert_answer(
        &format!("{older}; A appends; A -> B; ? entry 1 is committed"),
        "Yes. A committed entry 1 as the leader of term 2. A knew that a majority had stored both it and entry 2",
    );
    assert_answer(
        &format!("bug: commits-older-term; {older}; ? entry 1 is committed"),
        "Yes. A committed entry 1 as the leader of term 2. The bug let A count",
    );
}

#[test]
fn an_older_term_is_the_only_reason_even_if_copies_are_missing_too() {
    let story = played(
        "S1: 1 2 4, leader; S2: 1 2; S3: 1; S4: 1; S5: 1 3; S1 sends entry 2 to S3; ? entry 2 is committed",
    );
    assert_eq!(
        story.steps[0].questions[0].explanation().english(),
        "No. S1 does not commit entry 2 by counting its copies, because it is from the older term 2. \
        S1 needs a majority for entry 3, which is from its own term."
    );
}

#[test]
fn an_answer_that_a_table_leaves_open_says_so_to_the_reader_and_the_author() {
    for (lines, answer, is_open) in [
        ("? entry 2 is committed at A", false, true),
        ("? entry 2 is committed at B", true, true),
        ("? entry 2 is committed", true, true),
        ("B reboots; ? entry 2 is committed at B", false, false),
        (
            "B wins; B appends; B -> all; ? entry 2 is committed at A",
            true,
            false,
        ),
    ] {
        let story = played(&format!("A: 1 1; B: 1 1; C: 1 1; {lines}"));
        let question = &story.steps[0].questions[0];
        assert_eq!(question.answer, answer, "{lines}");
        assert_eq!(
            question.reason.english().contains("run that was chosen"),
            is_open,
            "{lines}"
        );
        assert_eq!(story.doubts.len(), usize::from(is_open), "{lines}");
    }
}

#[test]
fn a_count_of_votes_follows_the_bug() {
    let story = played("replicas: A B C D E F; bug: half-is-majority; A loses with B");
    assert_narrates(&story, "A has 2 of the 3 votes");
}

#[test]
fn a_picture_explains_each_harm_of_a_step() {
    let lines = "bug: votes-twice; A C time out; A asks B; C asks B; A appends; A -> B; C reboots; \
        B restarts with an empty disk; C wins with B; > End";
    let drawn = picture::file(&of_three(lines), 760);
    assert!(drawn.contains("both elected in term 1") && drawn.contains("does not have entry 1"));
}

#[test]
fn a_handover_can_be_repeated_or_given_up() {
    for setting in ["", "check-quorum: yes", "pre-vote: yes"] {
        for rest in [
            "A hands over to B; B is a candidate; B wins",
            "A hands over to B, lost; A hands over to B, lost; A hands over to C; C wins",
            "A gives up the handover; put x=1 at A; A -> B; x=1 is committed",
        ] {
            let story = of_three(&format!(
                "{setting}; A wins; A hands over to B, lost; {rest}"
            ));
            assert!(story.doubts.is_empty());
        }
    }
    assert_eq!(
        refused("replicas: A B; A wins; A gives up"),
        "A is not handing over."
    );
}

#[test]
fn a_pre_candidate_says_why_it_ignores_a_handover() {
    let story =
        of_three("pre-vote: yes; no-op: yes; A wins; A -> all; B times out; A hands over to B");
    assert_narrates(
        &story,
        "B ignores TimeoutNow from A, because it has timed out",
    );
    assert_eq!(story.doubts.len(), 1);
}

#[test]
fn advice_is_given_only_where_it_works() {
    for (lines, ending) in [
        (
            "A -> B, delayed; cut A - B; the delayed message arrives",
            "is cut. Write “heal” before this line.",
        ),
        ("cut A - B; A -> B", "write “A sends to B, lost”."),
        ("cut A - B; B wins with A", "that link is cut."),
        (
            "A hands over to B, lost; A appends",
            "“A gives up the handover” before this line.",
        ),
        ("A C crash; B leads", "B is a follower in term 1."),
    ] {
        let message = refused(&format!("replicas: A B C; A wins; {lines}"));
        assert!(message.ends_with(ending), "{message}");
    }
}

#[test]
fn a_leader_is_not_drawn_as_asking_for_votes() {
    let story = of_three("A wins; >; A asks B; ? A leads");
    assert_narrates(&story, "The network still has a copy");
    assert!(picture::file(&story, 760).contains("old request"));
    assert_eq!(story.doubts.len(), 1);
}

#[test]
fn the_premises_name_no_message_that_was_not_sent() {
    for (lines, expected) in [
        ("B asks B, lost", "B is no candidate, and asks no replica."),
        (
            "A wins; isolate A; A -> all, lost",
            "A reaches no other replica.",
        ),
    ] {
        let story = of_three(&format!("{lines}; ? A leads"));
        assert_eq!(
            story.steps[0].lines.last().unwrap().sentence.english(),
            expected
        );
    }
}

#[test]
fn a_reaction_names_the_fact_that_decided_it() {
    for (lines, expected) in [
        ("A appends; C loses with A", "and that of C is empty."),
        (
            "bug: accepts-older-term; C times out; A -> C",
            "although it is already in term 2.",
        ),
        (
            "A appends 2; A -> B; A snapshots; A appends; A reboots; A wins; A -> C",
            "only in its snapshot.",
        ),
    ] {
        assert_narrates(&of_three(&format!("A wins; {lines}")), expected);
    }
}

#[test]
fn an_answer_names_the_missing_copies_the_refusal_or_the_lost_disk() {
    assert_answer(
        "A wins; put x=1 at A; A -> B; A crashes; B restarts with an empty disk; C wins; put y=2 at C; ? y=2 is committed",
        "No. y=2 is entry 1 of C. C knows of only 1",
    );
    assert_answer(
        "A wins; A hands over to B, lost; put x=1 at A; ? x=1 is committed",
        "No. No log has x=1. This happened to the request: A refuses",
    );
    assert_answer(
        "A wins; B loses its disk; ? B has voted for A",
        "No. B has not voted in term 0. B has voted in term 1, but its disk",
    );
}

#[test]
fn a_repeated_timeout_under_pre_vote_has_no_doubt() {
    assert!(
        of_three("pre-vote: yes; C times out; C times out")
            .doubts
            .is_empty()
    );
}

#[test]
fn a_request_after_a_declared_win_is_old_even_during_a_question() {
    let text = "replicas: A B C; A wins with B; >; A asks C, lost; ? C has voted for A";
    assert!(before_answering(text, Bugs::On).contains("old request"));
    assert_eq!(played(text).doubts.len(), 1);
}

#[test]
fn a_sender_is_not_retold_as_its_own_receiver() {
    for (lines, expected) in [
        ("A times out; A asks A B, delayed", "goes to B."),
        ("A wins with A B", "A asks B, and wins"),
        ("A loses with A", "A asks no other replica,"),
        ("A wins; A sends to A B", "to B."),
    ] {
        let story = of_three(&format!("{lines}; ? A leads"));
        let retold = story.steps[0].lines.last().unwrap().sentence.english();
        assert!(retold.contains(expected), "{retold}");
    }
}

#[test]
fn an_equal_entry_is_not_blamed_for_the_one_before_it() {
    assert_eq!(
        harms(
            "bug: no-match-check; A wins; put x=1 at A; B wins with C; put x=2 at B; B -> C; \
             C wins with B; put y=1 at C; C -> A"
        )[0],
        "A now has entry 2 from term 3, but an earlier log with such an entry differs at or before that index."
    );
}

#[test]
fn giving_up_a_handover_denies_no_earlier_reply() {
    let story = of_three(
        "pre-vote: yes; A wins; A hands over to B, lost; A -> all; A gives up the handover",
    );
    assert_narrates(
        &story,
        "one more election timeout. No message arrives during that wait",
    );
}

#[test]
fn the_premise_about_check_quorum_allows_for_a_handover() {
    let story =
        of_three("check-quorum: yes; A wins; A -> all; A hands over to B; B asks C; ? B leads");
    assert!(story.steps[0].questions[0].answer);
    assert!(story.settings.english().contains("except the successor"));
}

#[test]
fn a_change_is_drawn_as_only_beginning() {
    let story = of_three("no-op: yes; A wins; A -> all; A removes C");
    assert!(
        events(&story)
            .flat_map(|event| &event.remarks)
            .any(|(_, words)| words.english() == "begins a change")
    );
}

#[test]
fn an_answer_names_the_lost_reply_the_restart_or_the_split() {
    for (lines, ending) in [
        (
            "A reboots; A wins; A -> B C; A appends; A -> B C, reply lost; ? entry 1 is committed",
            "but too few replies have told A so.",
        ),
        (
            "A -> all; B reboots; ? entry 1 is committed at B",
            "when it restarted.",
        ),
        (
            "A -> B; split A B; ? B can win",
            "keeps C, D and E from replying.",
        ),
        (
            "A -> B; C D E crash; ? B can win",
            "keeps C, D and E from replying.",
        ),
    ] {
        let story = played(&format!("replicas: A B C D E; A wins; A appends; {lines}"));
        let reason = story.steps[0].questions[0].reason.english();
        assert!(reason.ends_with(ending), "{reason}");
    }
}
