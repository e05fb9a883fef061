//! Lists that have codes, but no names.

use raftarium_grading::Sheet;
use serde_json::json;

use super::{exercise, failure, grade, grade_answered, points, questions, solution};

const CLASS: (&str, &str) = (
    "list.csv",
    "Name,Student number\nAnn Lee,7100000\nBob Kim,7100001\nCem Ay,7100002\n",
);

/// Returns two attempts of Ann, and between them Bob's solution.
fn codes() -> String {
    [failure(7_100_000), solution(7_100_001), solution(7_100_000)].join("\n")
}

fn asked(sheet: &Sheet) -> Vec<String> {
    let line = |question: &serde_json::Value| {
        format!("{} {}", question["submission"]["label"], question["likely"])
    };
    questions(sheet).iter().map(line).collect()
}

#[test]
fn each_number_is_a_question_that_suggests_its_student() {
    for (path, text) in [
        ("codes.txt", codes()),
        ("codes.csv", format!("Code\n{}", codes())),
        ("homework/codes.txt", format!("Homework codes\n{}", codes())),
        ("Pasted text", codes().replace('\n', " ")),
    ] {
        let files = [CLASS, (path, &text)];
        let sheet = grade(&files);
        let expected = [
            r#""7100000" ["Ann Lee, 7100000"]"#,
            r#""7100001" ["Bob Kim, 7100001"]"#,
        ];
        assert_eq!(asked(&sheet), expected, "{path}");
        assert_eq!(points(&sheet), ["Ann Lee -!", "Bob Kim -!", "Cem Ay -"]);

        let first = &questions(&sheet)[0]["submission"]["key"];
        let answers = json!({"submissions": {first.as_str().expect("it is a text"): ["Ann Lee"]}});
        let answered = grade_answered(&exercise(), &files, &answers);
        assert_eq!(points(&answered), ["Ann Lee 10", "Bob Kim -!", "Cem Ay -"]);
    }
}

#[test]
fn without_a_class_list_each_number_gets_a_row() {
    for path in ["codes.txt", "homework/codes.txt"] {
        let sheet = grade(&[(path, &codes())]);
        assert_eq!(points(&sheet), ["7100000 10", "7100001 10"], "{path}");
        assert!(sheet.gradebook().contains("7100001,10"), "{path}");
    }
}

#[test]
fn a_students_own_file_stays_one_submission() {
    let corrected = [solution(7_100_009), solution(7_100_000)].join("\n");
    for path in ["Ann Lee.txt", "class/Ann Lee/code.txt", "class/7100000.txt"] {
        let sheet = grade(&[CLASS, (path, &corrected)]);
        assert_eq!(points(&sheet)[0], "Ann Lee 10!", "{path}");
        assert!(questions(&sheet).is_empty(), "{path}");
    }
    let bobs = solution(7_100_001);
    let unlisted = grade(&[("class/Ann.txt", &corrected), ("class/Bob.txt", &bobs)]);
    assert_eq!(points(&unlisted), ["Ann 10!", "Bob 10"]);
}

#[test]
fn an_answer_about_the_whole_file_still_applies() {
    for key in ["late/codes.txt", "late/"] {
        let answers = json!({"submissions": {key: ["Ann Lee", "Bob Kim"]}});
        let files = [CLASS, ("class/late/codes.txt", &codes())];
        let sheet = grade_answered(&exercise(), &files, &answers);
        assert_eq!(sheet.solved(), (2, 3), "{key}");
    }
}
