//! Tables with published answers, from the paper, its authors' quiz and MIT's 6.5840, and tables that mislead.

use raftarium_figures::tables::Fate::{MayBeLost, NeverCommitted, Safe, Undecided};
use raftarium_figures::tables::words::sentences;

use super::{answers, table};

pub(crate) const FIGURE_6: &str = "
    a: 1(x←3) 1(y←1) 1(y←9) 2(x←2) 3(x←0) 3(y←7) 3(x←5) 3(x←4), leader
    b: 1 1 1 2 3
    c: 1 1 1 2 3 3 3 3
    d: 1 1
    e: 1 1 1 2 3 3 3";
pub(crate) const FIGURE_7: &str = "
    term: 8
    L: 1 1 1 4 4 5 5 6 6 6, leader, crashed
    a: 1 1 1 4 4 5 5 6 6
    b: 1 1 1 4
    c: 1 1 1 4 4 5 5 6 6 6 6
    d: 1 1 1 4 4 5 5 6 6 6 7 7
    e: 1 1 1 4 4 4 4
    f: 1 1 1 2 2 2 3 3 3 3 3";
pub(crate) const FIGURE_8C: &str = "S1: 1 2 4 / S2: 1 2 / S3: 1 2 / S4: 1 / S5: 1 3";
pub(crate) const TRAP: &str = "a: 1 2 5 / b: 1 4 / c: 1 4 / d: 3 / e:";

#[test]
fn the_published_entries_are_safe() {
    let figure_8e = "S1: 1 2 4 / S2: 1 2 4 / S3: 1 2 4 / S4: 1 / S5: 1 3";
    let quiz_2 = "a: 1 1 2 2 2 2 4 / b: 1 1 1 3 / c: 1 1 2 2 2 / d: 1 / e: 1 1 2 2 2 2";
    for (text, index) in [(FIGURE_6, 7), (FIGURE_8C, 1), (figure_8e, 3), (quiz_2, 2)] {
        let answers = answers(text);
        assert_eq!(
            (answers.occurs, answers.safe_through),
            (Some(true), Some(index)),
            "{text}"
        );
    }
}

#[test]
fn figure_7_has_three_winners() {
    let answers = answers(FIGURE_7);
    assert_eq!(
        (answers.occurs, answers.safe_through),
        (Some(true), Some(9))
    );
    assert_eq!(answers.winners, ["a", "c", "d"]);
    assert_eq!(answers.ballots[1].voters, [1, 2, 5, 6]);
    assert_eq!(answers.ballots[3].voters, [1, 2, 3, 5, 6]);
    assert_eq!(answers.ballots[4].voters, [1, 2, 3, 4, 5, 6]);
    assert_eq!(
        answers.fates[5][4..],
        [Safe, NeverCommitted, NeverCommitted]
    );
}

#[test]
fn the_quiz_has_its_possible_logs() {
    let alone = ["1 1 3 2 2", "1 1 2 2 2 3", "1 1 3 3 5", "1 1 _ 2 2 2 2"];
    let occurs = alone.map(|log| answers(&format!("a: {log} / b: ? / c: ?")).occurs);
    assert_eq!(occurs, [false, true, true, false].map(Some));
    let followers = [
        "1 1 2 2 3",
        "1 1 2 2 4 5",
        "1 1 6 6 6 6 6",
        "1 1 3 3 2 2",
        "1 1 1 1 1 1",
    ];
    let others = "term: 7 / L: 1 1 3 3 3 5, leader / x: ? / y: ? / z: ?";
    let occurs = followers.map(|log| answers(&format!("{others} / f: {log}")).occurs);
    assert_eq!(occurs, [false, false, true, false, true].map(Some));
}

#[test]
fn mits_longest_log_loses_and_its_leader_replaces_the_4() {
    let longest = answers("S1: 5 6 7 / S2: 5 8 / S3: 5 8");
    assert_eq!(longest.occurs, Some(true));
    assert_eq!(longest.winners, ["S2", "S3"]);
    let repair = table("first index: 10 / S1: 3 / S2: 3 3 4 / S3: 3 3 5, leader");
    let story = super::runs::performed(
        &repair,
        raftarium_figures::tables::RunRequest::Repair { row: 2 },
    );
    assert_eq!(story.logs()[1], [3, 3, 5]);
}

#[test]
fn an_entry_that_every_next_winner_holds_may_still_be_lost() {
    let answers = answers(TRAP);
    assert_eq!(answers.winners, ["a", "b", "c"]);
    assert_eq!(
        (answers.fates[0][0], answers.fates[3][0]),
        (MayBeLost, MayBeLost)
    );
}

#[test]
fn some_logs_need_a_later_term_than_they_show() {
    let logs = "a: 1 2 / b: 1 2 / c: 1 3";
    for (term, occurs, later) in [
        ("", true, Some(4)),
        ("term: 3", false, Some(4)),
        ("term: 4", true, None),
    ] {
        let answers = answers(&format!("{logs} / {term}"));
        assert_eq!((answers.occurs, answers.later_term), (Some(occurs), later));
    }
}

#[test]
fn open_questions_are_not_decided() {
    assert_eq!(table(FIGURE_7).answers(3).occurs, None);
    assert_eq!(answers("a: 1 / b: 1 / c: ?").fates[0], [Undecided]);
    assert_eq!(answers("a: 1 / b: 1 / c: ? / term: 1").fates[0], [Safe]);
    assert_eq!(answers("a: 1 / b: 1 1 / c: ?").ballots[0].wins, None);
}

#[test]
fn each_obstacle_is_explained() {
    for (text, reason) in [
        ("first: 10 / a: 1 _ 2", "a has a gap at entry 11"),
        ("a: 2 1", "falls at entry 2 of a"),
        ("term: 2 / a: 3", "Entry 1 of a has term 3"),
        (
            "a: 4 4 5 / b: 4 5",
            "at entry 3 for a, but at entry 2 for b",
        ),
        ("a: 1 3 / b: 2 3", "entry 1 differs"),
        ("a: 1(x=1) / b: 1(x=2)", "the same command"),
        ("term: 1 / a: 1, leader / b: 1 1", "lacks entry 2 of b"),
        ("a: 1 / b: 2 / c: 3", "c needs 2 votes in term 3"),
        ("a: 1, leader / b: 1 2 / c: 1 2", "a needed 2 votes to lead"),
    ] {
        let said = sentences(&table(text), &answers(text)).occurs;
        assert!(
            said.contains("cannot occur") && said.contains(reason),
            "{said}"
        );
    }
}
