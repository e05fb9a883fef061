//! RPCs whose fields are not named as in Figure 2.

use raftarium_judge::evidence::{Status, Topic};
use raftarium_judge::stages::Stage;

use super::*;

/// Returns the forms of a reply, as its fields for yes and for no.
fn forms() -> Vec<[Json; 2]> {
    vec![
        [json!({ "Ok": true }), json!({ "Ok": false })],
        [json!({ "Rejected": false }), json!({ "Rejected": true })],
        [
            json!({ "NotAccepted": false }),
            json!({ "NotAccepted": true }),
        ],
        [json!({ "Err": 1 }), json!({ "Err": 2 })],
        [json!({ "Status": "fine" }), json!({ "Status": "mismatch" })],
        [
            json!({ "Success": true, "IsLogConflict": false }),
            json!({ "Success": true, "IsLogConflict": true }),
        ],
        [
            json!({ "Success": true, "XLen": { "Some": false } }),
            json!({ "Success": false, "XLen": { "Some": true } }),
        ],
    ]
}

fn commit_with(form: [Json; 2]) -> Scene {
    let mut scene = Scene {
        form: Some(form),
        ..Scene::new()
    };
    scene.commit_first();
    scene
}

/// Returns the text of the summary's rows about what was not tested.
fn gaps(mut scene: Scene) -> String {
    let mut rows = Vec::new();
    scene
        .watch
        .finish(&mut scene.run)
        .amend(Stage::Repair, &mut rows);
    assert_eq!(scene.run.failure, None);
    rows.retain(|row| row.status == Status::NotTested && row.topic != Topic::InnerState);
    rows.into_iter().map(|row| row.text + "\n").collect()
}

#[test]
fn figure_8_is_found_in_every_form_of_reply() {
    for form in forms() {
        let mut scene = commit_with(form);
        scene.vote(0, 1, 3, (1, 2));
        scene.append(0, 1, 3, (1, 1), &[(1, Y)], true);
        scene.apply(0, 2, Y);
        scene.fails(
            "n0 committed an entry from an earlier term",
            &[Cause::OlderTermCommitted],
        );
    }
}

#[test]
fn a_second_vote_is_told_from_a_refusal_in_every_form_of_reply() {
    for form in forms() {
        let mut scene = commit_with(form);
        scene.vote(0, 2, 2, (1, 1));
        scene.ask(1, 2, 2, (1, 1), false);
        assert!(!scene.watch.is_over());
        scene.vote(1, 2, 2, (1, 1));
        scene.fails("n2 voted twice in one term", &[Cause::VotesTwice]);
    }
}

#[test]
fn an_enum_may_have_a_second_value_for_yes() {
    let mut scene = commit_with([json!({ "Err": 1 }), json!({ "Err": 2 })]);
    scene.append(0, 1, 1, (1, 1), &[(1, Y)], false);
    scene.apply(0, 2, Y);
    assert_eq!(scene.finish(), None);
}

#[test]
fn a_flag_that_never_varies_binds_nobody_and_is_named() {
    let mut scene = commit_with([json!({ "Seen": true }), json!({ "Seen": true })]);
    scene.vote(0, 2, 2, (1, 1));
    scene.ask(1, 2, 2, (1, 1), false);
    scene.ask(2, 1, 3, (0, 0), false);
    let gaps = gaps(scene);
    assert!(
        gaps.contains("`Seen`") && gaps.contains("`VoteGranted`") && gaps.contains("`Success`"),
        "{gaps}"
    );
}

#[test]
fn nested_and_prefixed_fields_are_read() {
    for args in [
        json!({ "Header": { "Term": 2 }, "LastLog": { "Term": 0, "Index": 0 } }),
        json!({ "CandidateTerm": 2, "CandidateIndex": 2, "CandidateLastLogIndex": 0, "CandidateLastLogTerm": 0 }),
    ] {
        let mut scene = Scene::with_commit();
        scene.call(
            (2, 1),
            "RequestVote",
            &args,
            &json!({ "FollowerTerm": 2, "VoteGranted": true }),
        );
        scene.fails("n1 voted for an older log", &[Cause::VotesForOlderLog]);
    }
}

#[test]
fn the_summary_names_the_field_that_keeps_a_rule_from_being_checked() {
    assert_eq!(gaps(Scene::with_commit()), "");
    let entries = json!([{ "Term": 1 }]);
    let append = json!({ "Term": 1, "PrevLogIndex": 1, "PrevLogTerm": 1, "Entries": entries });
    let no = json!({ "Term": 1, "Success": false });
    for (method, args, reply, words) in [
        (
            "Append",
            json!({ "Term": 1, "Base": 1, "Entries": entries }),
            &no,
            ["`PrevLogIndex`", "`Base`"],
        ),
        (
            "Append",
            append.clone(),
            &json!({ "Term": 1, "Upto": 2 }),
            ["`Success`", "`Upto`"],
        ),
        (
            "Append",
            append,
            &json!({ "Epoch": 1, "Success": false }),
            ["`Term`", "`Epoch`"],
        ),
        (
            "RequestVote",
            json!({ "Term": 2, "Length": 1 }),
            &no,
            ["`LastLogIndex`", "`Length`"],
        ),
        (
            "RequestVote",
            json!({ "Epoch": 2 }),
            &no,
            ["`Term`", "`Epoch`"],
        ),
    ] {
        let mut scene = Scene::with_commit();
        scene.call((0, 2), method, &args, reply);
        let gaps = gaps(scene);
        assert!(words.iter().all(|word| gaps.contains(word)), "{gaps}");
    }
}
