//! Inputs with two readings: dates, nicknames, folders, and tables without codes.

use serde_json::json;

use super::matching::outcome;
use super::{exercise, grade, grade_answered, points, questions, same_for_all, solution};

const LIST: &str = "Name,Student number\nAnn Lee,7100000\nBob Kim,7100001\n";

#[test]
fn digits_in_a_path_may_be_a_date_or_a_student_number() {
    let code = solution(1);
    for (number, path, expected, open) in [
        (71_000_000, "c/Ann Lee 20261207.txt", "Ann Lee 10!", 0),
        (71_000_000, "c/17122026_Ann Lee.txt", "Ann Lee 10!", 0),
        (710_000, "c/Ann Lee 261207.txt", "Ann Lee 10!", 0),
        (7_100_000, "c/Ann Lee 20261207.txt", "Ann Lee 10", 0),
        (71_000_000, "c/Ann Lee 20261347.txt", "Ann Lee -!", 1),
        (1001, "c/Ann Lee 1500.txt", "Ann Lee -!", 1),
        (1001, "c/Ann Lee 2026.txt", "Ann Lee 10", 0),
        (2026, "hw2026/code.txt", "Ann Lee -!", 1),
        (2026, "c/hw2026/Bob Kim.txt", "Ann Lee -", 0),
        (2026, "c/hw2026.txt", "Ann Lee 10!", 0),
        (2026, "c/2026/code.txt", "Ann Lee 10!", 0),
        (2026, "c/2026.txt", "Ann Lee 10", 0),
    ] {
        let list = format!(
            "Name,Student number\nAnn Lee,{number}\nBob Kim,{}\n",
            number + 1
        );
        let (points, questions) = outcome(&[("list.csv", &list), (path, &code)]);
        assert_eq!((&*points[0], questions), (expected, open), "{path}");
    }
}

#[test]
fn the_right_number_with_a_name_that_fits_no_other_student_counts_marked() {
    for name in ["Bobby", "김민준"] {
        let form = format!(
            "Name,Student number,Code\n{name},7100001,{}\n",
            solution(7_100_001)
        );
        let sheet = grade(&[("list.csv", LIST), ("form.csv", &form)]);
        assert_eq!(points(&sheet), ["Ann Lee -", "Bob Kim 10!"], "{name}");
    }
}

#[test]
fn a_file_that_may_be_a_strangers_in_a_students_folder_is_marked() {
    let code = solution(1);
    for (paths, expected) in [
        (&["c/Ann Lee/Gus Ortiz.txt"][..], "Ann Lee 10!"),
        (&["c/7100000/Gus Ortiz/code.txt"], "Ann Lee 10!"),
        (&["c/Ann Lee/Gus.txt", "c/Ann Lee/Eva.txt"], "Ann Lee 10!"),
        (&["c/Ann Lee/v1.txt", "c/Ann Lee/v2.txt"], "Ann Lee 10"),
        (&["c/on time/Ann Lee/code.txt"], "Ann Lee 10"),
    ] {
        let mut files = vec![("list.csv", LIST)];
        files.extend(paths.iter().map(|path| (*path, &*code)));
        assert_eq!(outcome(&files).0[0], expected, "{paths:?}");
    }
    let own = ("c/Ann Lee/my answer.txt", &*solution(7_100_000));
    assert_eq!(points(&grade(&[("list.csv", LIST), own]))[0], "Ann Lee 10");
}

#[test]
fn a_form_without_codes_is_recognised_or_named_in_a_warning() {
    let form = format!(
        "Name,Student number,Code\nAnn Lee,7100000,{}\n",
        solution(7_100_000)
    );
    let late = "Student number,Name,Code\n7100001,Bob Kim,no time\n";
    let renamed = late.replace("Code", "Reply");
    for count in [2, 3] {
        let graded = |late: &str| {
            grade(&[("late.csv", late), ("form.csv", &form), ("list.csv", LIST)][..count])
        };
        assert_eq!(points(&graded(late)), ["Ann Lee 10", "Bob Kim -!"]);
        assert!(!graded(late).review().contains("class list"));
        assert!(
            graded(&renamed)
                .review()
                .contains("“late.csv” has no codes")
        );
    }
}

#[test]
fn without_a_list_a_name_alone_joins_no_file_to_a_row() {
    let code = solution(1);
    let form = format!("Name,Student number,Code\nAnn Lee,7100000,\nBob Kim,7100001,{code}\n");
    let graded = |path| outcome(&[("form.csv", &form), (path, &code)]).0;
    assert_eq!(
        graded("c/Ann Lee.txt"),
        ["Ann Lee -", "Bob Kim 10", "Ann Lee 10!"]
    );
    assert_eq!(graded("c/7100000.txt"), ["Ann Lee 10", "Bob Kim 10"]);
}

#[test]
fn notes_beside_a_code_are_a_row_until_a_list_or_an_answer_settles_them() {
    let files = [
        ("c/Ann Lee/code.txt", &*solution(7_100_000)),
        ("c/Ann Lee/notes.txt", "It was fun."),
        ("list.csv", "Name,Student number\nAnn Lee,7100000\n"),
    ];
    assert_eq!(points(&grade(&files[..2])), ["code 10", "notes -!"]);
    let ignored = json!({ "submissions": { "Ann Lee/notes.txt": [] } });
    for sheet in [
        grade(&files),
        grade_answered(&exercise(), &files[..2], &ignored),
    ] {
        assert_eq!((sheet.solved(), &*sheet.questions()), ((1, 1), ""));
    }
}

#[test]
fn a_partner_who_is_named_in_a_submission_is_marked() {
    let code = solution(1);
    let form =
        |partner| format!("Name,Student number,Con,Code\nAnn Lee,7100000,{partner},{code}\n");
    for (path, text, expected) in [
        ("form.csv", form("bob kim"), "Bob Kim -!"),
        ("form.csv", form("7100001"), "Bob Kim -!"),
        (
            "c/Ann Lee.txt",
            format!("With Bob Kim.\n\n{code}"),
            "Bob Kim -!",
        ),
        ("form.csv", form("Dr Kim"), "Bob Kim -"),
    ] {
        assert_eq!(
            outcome(&[("list.csv", LIST), (path, &text)]).0,
            ["Ann Lee 10", expected],
            "{text}"
        );
    }
}

#[test]
fn a_shorter_or_longer_name_counts_only_with_the_students_own_code() {
    let list = "Name,Student number\nMaría José García Pérez,7100000\nÞóra Guðmundsdóttir,7100001\nJosé Luis Pérez,7100002\n";
    for (name, number, solved) in [
        ("Maria Garcia", 7_100_000, 1),
        ("Thora Gudmundsdottir", 7_100_001, 1),
        ("Þóra Lind Guðmundsdóttir", 7_100_001, 1),
        ("Maria Garcia", 7_100_001, 0),
        ("Maria", 7_100_000, 0),
        ("Maria Garcia Lopez", 7_100_000, 0),
        ("Jose Perez", 7_100_000, 0),
    ] {
        let sheet = grade(&[
            ("list.csv", list),
            (
                "form.csv",
                &format!("Name,Code\n{name},{}\n", solution(number)),
            ),
        ]);
        assert_eq!(
            (sheet.solved().0, questions(&sheet).len()),
            (solved, 1 - solved),
            "{name}"
        );
    }
}

#[test]
fn a_folder_is_one_question_unless_it_may_have_several_senders() {
    let code = solution(1);
    let files = [
        ("list.csv", LIST),
        ("c/owl/README.md", "Hello"),
        ("c/owl/src/answer.txt", &*code),
        ("c/fox/a.txt", &code),
        ("c/fox/b.txt", &code),
        ("c/elk/a.txt", &code),
        ("c/elk/b.txt", &code),
        ("c/late/Gus.txt", &code),
        ("c/late/Eva.txt", &code),
    ];
    let graded =
        |answers| grade_answered(&same_for_all(), &files, &json!({ "submissions": answers }));
    let open = graded(json!({}));
    let keys: Vec<_> = questions(&open)
        .iter()
        .map(|question| question["submission"]["key"].clone())
        .collect();
    assert_eq!(
        keys,
        [
            "c/owl/",
            "c/fox/",
            "c/elk/",
            "c/late/Gus.txt",
            "c/late/Eva.txt"
        ]
    );
    assert!(
        open.questions()
            .contains("files: src/answer.txt, README.md\n")
    );
    for (answers, expected) in [
        (
            json!({ "owl": ["Bob Kim"] }),
            &["Ann Lee -", "Bob Kim 10"][..],
        ),
        (
            json!({ "c/owl/": ["c/owl/"] }),
            &["Ann Lee -", "Bob Kim -", "owl 10!"],
        ),
        (
            json!({ "c/owl/": ["Bob Kim"], "c/owl/src/answer.txt": ["Ann Lee"] }),
            &["Ann Lee 10", "Bob Kim -!"],
        ),
    ] {
        assert_eq!(points(&graded(answers)), expected);
    }
}

#[test]
fn the_question_about_a_folder_names_its_unreadable_files_too() {
    let sheet = grade(&[
        ("list.csv", LIST),
        ("late/xyz.txt", &solution(1)),
        ("late/scan.pdf", "%PDF-1.7\n\0"),
    ]);
    let text = sheet.questions();
    assert!(text.contains("files: xyz.txt, scan.pdf\n"), "{text}");
    assert_eq!(
        questions(&sheet)[0]["submission"]["handed_in"][1]["path"],
        "late/scan.pdf"
    );
}
