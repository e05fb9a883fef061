//! A `RequestVote` that does not describe its candidate's log.

use super::*;

/// Returns a cluster in which all peers have three committed entries from term 1.
fn committed() -> Scene {
    let mut scene = Scene::led();
    for index in 1..=3 {
        scene.start(100 + index, index);
        scene.append(index - 1, &[100 + index], 0, true);
        scene.apply(0, 100 + index, index);
    }
    scene
}

#[test]
fn unset_fields_come_first_and_no_heartbeat_is_blamed() {
    for (index, term, previous) in [(0, 0, 3), (0, 0, 0), (3, 0, 0), (0, 1, 0), (-1, -1, 3)] {
        let mut scene = committed();
        scene.append(previous, &[], 0, true);
        scene.campaign(1, 2, index, term);
        let failure = scene.end(&Ending::Failed("no agreement".into()));
        assert_eq!(failure.causes, [Cause::VoteFields, Cause::LogCut]);
        assert!(failure.steps.iter().all(|step| !step.is_culprit));
    }
}

#[test]
fn fields_that_name_an_earlier_entry_come_second() {
    for previous in [1, 3] {
        let mut scene = committed();
        scene.append(previous, &[], 0, true);
        scene.campaign(1, 2, 1, 1);
        scene.fails("ends at index 1", &[Cause::LogCut, Cause::VoteFields]);
    }
}

#[test]
fn an_empty_log_after_a_restart_is_more_likely_unsaved() {
    let mut scene = committed();
    let fields = json!({ "peers": 3, "state_bytes": 9, "snapshot": 0 });
    scene.add(1, "boot", &fields);
    scene.campaign(1, 2, 0, 0);
    scene.fails("ends at index 0", &[Cause::LogUnsaved, Cause::VoteFields]);
}

#[test]
fn a_term_that_no_entry_had_is_named_without_a_broken_rule() {
    for (term, words, causes) in [
        (1, "no agreement []", &[][..]),
        (2, "LastLogTerm 2", &[Cause::VoteFields]),
        (3, "LastLogTerm 3", &[Cause::VoteFields]),
    ] {
        let mut scene = committed();
        scene.campaign(1, 3, 3, term);
        scene.fails(words, causes);
    }
}

#[test]
fn a_term_that_is_too_high_comes_before_the_advice_on_rejections() {
    let mut scene = committed();
    scene.campaign(1, 2, 3, 2);
    (0..20).for_each(|_| scene.append(5, &[], 0, false));
    scene.fails("LastLogTerm 2", &[Cause::VoteFields, Cause::LogNotRepaired]);
}

#[test]
fn an_empty_log_is_believed_once_the_fields_have_been_correct() {
    let mut scene = committed();
    scene.append(0, &[], 0, true);
    scene.campaign(2, 2, 3, 1);
    scene.campaign(1, 2, 0, 0);
    let failure = scene.end(&Ending::Failed("no agreement".into()));
    assert_eq!(failure.causes, [Cause::LogCut, Cause::VoteFields]);
    assert!(failure.steps.iter().any(|step| step.is_culprit));
}

#[test]
fn a_length_or_an_index_from_zero_is_not_shown_as_a_wrong_index() {
    for empty in [-1, 1] {
        let mut scene = Scene::connected();
        let args = json!({ "Term": 1, "LastLogIndex": empty, "LastLogTerm": 0 });
        scene.broadcast(
            "RequestVote",
            &args,
            &json!({ "Term": 1, "VoteGranted": true }),
        );
        scene.start(100, 1);
        scene.append(0, &[100], 0, true);
        scene.apply(0, 100, 1);
        scene.campaign(1, 2, empty + 1, 2);
        scene.fails("ends at index 1, with LastLogTerm 2", &[Cause::VoteFields]);
    }
}
