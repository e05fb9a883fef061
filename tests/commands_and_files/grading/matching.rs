//! The rule that matches submissions with the class list, and the teacher's answers.

use serde_json::{Value, json};

use super::{
    EXERCISE, exercise, failure, grade, grade_answered, points, questions, same_for_all, solution,
    students,
};
use crate::program::{raftarium_in, stderr, stdout};

const LIST: &str = "Name,Student number,Email,Username\n\
    Ann Lee,7100000,ann@example.edu,alee\nZoë Müller,7100001,zoe@example.edu,zm1\n\
    Wei Li,7100002,wei@example.edu,wli\nLi Wei,7100003,li@example.edu,lwei\n\
    Jan May,7100004,jan@example.edu,jan\nJan May,7100005,jan2@example.edu,jm2\n";

/// Returns the position in `LIST` of the only student who gets points for a file, or `None` if it is an open question.
fn owner(path: &str, text: &str) -> Option<usize> {
    let sheet = grade_answered(
        &same_for_all(),
        &[("list.csv", LIST), (path, text)],
        &json!({}),
    );
    let students = students(&sheet);
    let owners: Vec<usize> = (0..students.len())
        .filter(|at| students[*at]["points"] == 10)
        .collect();
    assert_eq!(
        (students.len(), owners.len() + questions(&sheet).len()),
        (6, 1),
        "{path} {text}"
    );
    owners.first().copied()
}

#[test]
fn every_part_of_a_path_may_name_the_student() {
    let code = solution(1);
    for (path, expected) in [
        ("Ann Lee.txt", Some(0)),
        ("c/late/Ann Lee/v2/code.txt", Some(0)),
        ("c/Lee/Ann/code.txt", Some(0)),
        ("c/hw1_lee_ann (2).txt", Some(0)),
        ("c/my code - Ann Lee.txt", Some(0)),
        (
            "c/41234-88123 - Ann Lee - Dec 7, 2026 105 PM/code.txt",
            Some(0),
        ),
        (
            "c/Lee, Ann(alee)/Submission attachment(s)/code.txt",
            Some(0),
        ),
        (
            "c/Homework 1_alee_attempt_2026-12-07-13-05-11_code.txt",
            Some(0),
        ),
        ("c/leeann_900_text.html", Some(0)),
        ("c/Zoe\u{308} Mu\u{308}ller.txt", Some(1)),
        ("c/hw_zoe@example.edu.txt", Some(1)),
        ("c/Wei Li.txt", Some(2)),
        ("c/Li, Wei.txt", Some(2)),
        ("c/Li Wei.txt", Some(3)),
        ("c/Jan May/s7100005.txt", Some(5)),
        ("c/Jan May.txt", None),
        ("c/Jan.txt", None),
        ("c/Mary Ann Lee.txt", None),
        ("c/mary_ann_lee.txt", None),
        ("c/Ann Lee-Park.txt", None),
        ("c/Zoe Muller.txt", None),
        ("c/Ann Lee 7100001.txt", None),
        ("c/Ann Lee 7100500.txt", None),
        ("c/Ann Lee/Wei Li.txt", None),
        ("c/Ann Lee & Zoë.txt", None),
        ("c/Ann Lee (ann2@example.edu).txt", None),
        ("c/Ann Lee (joann@example.edu).txt", None),
        ("c/Ann Lee (jo_ann@example.edu).txt", None),
        ("c/Ann Lee jo-ann@example.edu.txt", None),
        ("c/Ann Lee ann@example.edu.cn.txt", None),
        ("c/hw1-ann@example.edu-v2.txt", Some(0)),
        ("c/late/code.txt", None),
    ] {
        assert_eq!(owner(path, &code), expected, "{path}");
    }
    assert_eq!(
        owner("c/Ann Lee/a.csv", &format!("Task,Code\n1,{code}\n2,{code}")),
        Some(0)
    );
    assert_eq!(
        owner("Ann Lee.txt", &format!("Task 1: {code}\nTask 2: {code}")),
        Some(0)
    );
}

#[test]
fn a_row_belongs_to_a_student_unless_a_detail_contradicts_it() {
    let code = solution(1);
    for (row, expected) in [
        ("lee ann,,", Some(0)),
        ("Annie Lee,7100000,", Some(0)),
        ("Ann Lee,7100000,ann@example.com", Some(0)),
        ("Jan May,,JAN2@example.edu", Some(5)),
        ("Li Wei,7100002,", Some(2)),
        ("Ann Lee,7100500,", None),
        ("Ann Lee,,ann2@example.edu", None),
        ("Ann Lee,7100001,", None),
        ("Gus Ortiz,7100000,gus@example.edu", None),
        ("Zoë,7100000,", None),
        (",7100000,zoe@example.edu", None),
    ] {
        let form = format!("Name,Student number,Email,Code\n{row},{code}\n");
        assert_eq!(owner("form.csv", &form), expected, "{row}");
    }
}

#[test]
fn a_class_list_may_have_any_headings_or_none() {
    let code = solution(7_100_000);
    for (path, list) in [
        ("list.csv", "Name\nAnn Lee\nBob Kim\n"),
        ("list.csv", "Ann Lee,7100000\nBob Kim,7100001\n"),
        (
            "list.csv",
            "Opiskelija;Tunnus\nAnn Lee;7100000\nBob Kim;7100001\n",
        ),
        (
            "c/list.csv",
            "Name,ID number\nAnn Lee,7100000\nBob Kim,7100001\n",
        ),
        (
            "Pasted text",
            "Name\tID number\nAnn Lee\t7100000\nBob Kim\t7100001\n",
        ),
    ] {
        let sheet = grade(&[(path, list), ("c/late/Ann Lee.txt", &code)]);
        assert_eq!(points(&sheet), ["Ann Lee 10", "Bob Kim -"], "{list}");
    }
}

#[test]
fn numbers_of_another_kind_than_the_lists_contradict_nothing() {
    let rows = ["Ann Lee,5550001", "Zoë Müller,5550002", "Wei Li,5550003"]
        .map(|row| format!("{row},{}\n", solution(1)));
    let form = format!("Name,Phone,Code\n{}", rows.concat());
    let sheet = grade_answered(
        &same_for_all(),
        &[("list.csv", LIST), ("form.csv", &form)],
        &json!({}),
    );
    assert_eq!(
        points(&sheet)[..3],
        ["Ann Lee 10", "Zoë Müller 10", "Wei Li 10"]
    );
}

/// Returns the points and the number of questions, with one cluster for all.
pub(super) fn outcome(files: &[(&str, &str)]) -> (Vec<String>, usize) {
    let sheet = grade_answered(&same_for_all(), files, &json!({}));
    (points(&sheet), questions(&sheet).len())
}

#[test]
fn a_match_is_marked_if_its_name_or_number_may_be_a_strangers() {
    let code = solution(1);
    let lines = format!("Gus Ortiz 7100000 {code}\nWei Li 7100002 {code}\n");
    let rows = ["Ann Lee,5550001", "Zoë Müller,5550002", "Wei Li,5550003"]
        .map(|row| format!("{row},{code}\n"));
    let form = format!("Name,Student number,Code\n{}", rows.concat());
    for (path, text, expected) in [
        ("c/Gus Ortiz 7100000.txt", &code, "Ann Lee 10!"),
        ("c/jo_ann@example.edu.txt", &code, "Ann Lee 10!"),
        ("c/Ann Lee (ann@cs.example.edu).txt", &code, "Ann Lee 10!"),
        ("c/Ann Lee_ann@example.edu.txt", &code, "Ann Lee 10"),
        ("codes.txt", &lines, "Ann Lee 10!"),
        ("form.csv", &form, "Ann Lee 10!"),
        ("c/on time/Lee hw1 final 7100000.txt", &code, "Ann Lee 10"),
    ] {
        assert_eq!(
            outcome(&[("list.csv", LIST), (path, text)]).0[0],
            expected,
            "{path}"
        );
    }
}

#[test]
fn a_students_file_gives_no_points_to_another_student() {
    let code = solution(1);
    for (path, text) in [
        (
            "c/Ann Lee.txt",
            format!("Ann Lee {code}\nZoë Müller {code}\n"),
        ),
        (
            "c/Ann Lee/team.csv",
            format!("Name,Code\nAnn Lee,{code}\nZoë Müller,{code}\n"),
        ),
    ] {
        let (points, open) = outcome(&[("list.csv", LIST), (path, &text)]);
        assert_eq!(
            (&*points[0], &*points[1], open),
            ("Ann Lee 10", "Zoë Müller -!", 1)
        );
    }
    let mail = format!("From: zoe@example.edu\n\n{code}\n");
    let (points, _) = outcome(&[("list.csv", LIST), ("c/Ann Lee.eml", &mail)]);
    assert_eq!(points[..2], ["Ann Lee -!", "Zoë Müller -!"]);
}

#[test]
fn the_letters_of_a_student_number_count() {
    let (good, bad) = (solution(1), failure(1));
    let list = "Name,Student number\nAnn Lee,al34\nBob Kim,bk12\nRaj Rao,rr12\n";
    let form = format!("Student number,Code\nxy34,{good}\nBK12,{good}\nrr12,{bad}\n");
    let (points, open) = outcome(&[("list.csv", list), ("form.csv", &form)]);
    assert_eq!(points, ["Ann Lee -!", "Bob Kim 10", "Raj Rao 0"]);
    assert_eq!(open, 1);
}

#[test]
fn a_number_of_four_digits_is_found_beside_other_digits() {
    let list = "Name,Student number\nAnn Lee,1001\nBob Kim,1002\n";
    for (path, expected) in [
        ("c/hw1 1001.txt", ["Ann Lee 10", "Bob Kim -"]),
        ("c/hw1 Bob Kim 1001.txt", ["Ann Lee -!", "Bob Kim -!"]),
    ] {
        assert_eq!(
            outcome(&[("list.csv", list), (path, &solution(1))]).0,
            expected
        );
    }
}

#[test]
fn a_resubmission_without_a_code_is_marked_if_points_are_missing() {
    let cut = &solution(1)[8..];
    for (first, expected) in [(failure(1), "Ann Lee 0!"), (solution(1), "Ann Lee 10")] {
        let files = [
            ("list.csv", LIST),
            ("c/Ann Lee.txt", &first),
            ("c/late/Ann Lee.txt", cut),
        ];
        assert_eq!(outcome(&files).0[0], expected);
    }
}

#[test]
fn a_student_who_hands_in_the_exercise_itself_is_marked() {
    let code = solution(7_100_001);
    let sheet = grade(&[
        ("list.csv", LIST),
        ("c/Ann Lee.json", EXERCISE),
        ("c/7100001.txt", &code),
    ]);
    assert_eq!(points(&sheet)[..2], ["Ann Lee -!", "Zoë Müller 10"]);
}

#[test]
fn two_senders_with_one_name_are_asked_about() {
    let form = format!(
        "Name,ID number,Code\nAnn Lee,7100000,{}\nAnn Lee,7100500,{}\n",
        failure(7_100_000),
        solution(7_100_500)
    );
    let sheet = grade(&[("list.csv", "Name\nAnn Lee\n"), ("form.csv", &form)]);
    assert_eq!(
        (points(&sheet), questions(&sheet).len()),
        (vec!["Ann Lee -!".to_owned()], 2)
    );
}

#[test]
fn the_number_of_a_code_confirms_a_name_but_decides_nothing_alone() {
    let sheet = grade(&[
        ("list.csv", LIST),
        ("c/code.txt", &solution(7_100_000)),
        ("c/ZoeMueller.txt", &solution(7_100_001)),
        ("c/Wei Li.txt", &solution(7_100_003)),
    ]);
    assert_eq!(
        points(&sheet)[..4],
        ["Ann Lee -!", "Zoë Müller 10", "Wei Li -!", "Li Wei -!"]
    );
    assert_eq!(questions(&sheet)[0]["likely"], json!(["Ann Lee, 7100000"]));
    assert!(
        students(&sheet)
            .iter()
            .all(|student| student["same_as"].is_null())
    );
}

#[test]
fn without_a_list_attempts_are_joined_only_if_number_and_name_agree() {
    let (bad, good) = (failure(7_100_001), solution(7_100_001));
    for (first, second, expected) in [
        (
            "Zoë Müller,7100001",
            "Zoe Mueller,7100001",
            &["Zoe Mueller 10"][..],
        ),
        ("Zoë Müller,", "Zoë Müller,", &["Zoë Müller 10"]),
        (
            "Zoë Müller,7100001",
            "Bob Müller,7100001",
            &["Zoë Müller 0!", "Bob Müller 10!"],
        ),
    ] {
        let form = format!("Name,ID number,Code\n{first},{bad}\n{second},{good}\n");
        assert_eq!(points(&grade(&[("form.csv", &form)])), expected);
    }
    let sheet = grade(&[("c/Zoë.txt", &bad), ("c/late/Zoë.txt", &good)]);
    assert_eq!(points(&sheet), ["Zoë 0!", "late/Zoë 10!"]);
    assert!(
        students(&sheet)
            .iter()
            .all(|student| student["same_as"].is_null())
    );
}

#[test]
fn a_namesake_who_is_not_on_the_list_gets_a_row_once_the_teacher_says_so() {
    let form = format!("Name,ID number,Code\nAnn Lee,7100500,{}\n", solution(1));
    let files = [
        ("list.csv", "Name,ID number\nAnn Lee,7100000\n"),
        ("form.csv", &form),
    ];
    let graded = |answers: Value| grade_answered(&same_for_all(), &files, &answers);
    let unchanged = "Name,ID number,Points\nAnn Lee,7100000,\n";
    let open = graded(json!({}));
    assert_eq!(open.gradebook(), unchanged);
    assert!(open.details().contains("open question"));
    let key = questions(&open)[0]["submission"]["key"].clone();
    let answered = |owners: Value| {
        graded(json!({ "submissions": { key.as_str().expect("it is a text"): owners } }))
    };
    assert_eq!(
        answered(json!([key])).gradebook(),
        format!("{unchanged}Ann Lee,7100500,10\n")
    );
    let ignored = answered(json!([]));
    assert_eq!(
        (&*ignored.gradebook(), &*ignored.questions()),
        (unchanged, "")
    );
    let mistyped = answered(json!(["Anne"]));
    assert!(
        mistyped.review().contains("“Anne” fits no single") && !mistyped.questions().is_empty()
    );
}

#[test]
fn entered_points_follow_their_submission_when_a_list_is_added() {
    let code = failure(7_100_000);
    let files = [("c/Ann Lee.txt", &*code), ("list.csv", LIST)];
    for files in [&files[..1], &files] {
        let sheet = grade_answered(
            &exercise(),
            files,
            &json!({ "points": { "c/Ann Lee.txt": 2.5 } }),
        );
        assert_eq!(points(&sheet)[0], "Ann Lee 2.5");
        assert!(
            sheet.details().contains(",2.5,c/Ann Lee.txt\n"),
            "{}",
            sheet.details()
        );
    }
}

#[test]
fn the_command_lists_open_questions_and_takes_answers() {
    let folder = concat!(env!("CARGO_TARGET_TMPDIR"), "/open-questions");
    std::fs::create_dir_all(format!("{folder}/all/c")).expect("it can be made");
    let write = |name: &str, text: &str| {
        std::fs::write(format!("{folder}/{name}"), text).expect("it can be written");
    };
    write("exercise.json", EXERCISE);
    write("list.csv", LIST);
    write("all/c/code.txt", &solution(7_100_000));
    let run = |answers: &str| {
        write("answers.json", answers);
        let command = "grade all/c list.csv --exercise exercise.json --points 10 --into P --answers answers.json";
        raftarium_in(folder, &command.split(' ').collect::<Vec<_>>())
    };
    assert!(stderr(&run("{}")).contains("\n  \"all/c/code.txt\" "));
    let answered =
        run(r#"{"submissions": {"c/code.txt": ["Ann Lee", 7100001]}, "points": {"7100005": 3}}"#);
    let cells: Vec<_> = stdout(&answered)
        .lines()
        .filter_map(|line| line.rsplit(',').next())
        .collect();
    assert_eq!(cells, ["P", "10", "10", "", "", "", "3"]);
    for (answers, error) in [
        (r#"{"exercise": "Other"}"#, "are for the exercise “Other”"),
        (r#"{"points": {"Ann Lee": -1}}"#, "must be a number"),
        (r#"{"options": {"pints": 10}}"#, "“pints” is not valid"),
        (r#"{"options": {"number": "No"}}"#, "saved option “number”"),
    ] {
        let refused = run(answers);
        assert!(refused.status.code() == Some(2) && stderr(&refused).contains(error));
    }
}
