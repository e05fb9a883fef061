//! Several class lists, and rows that may be one student.

use super::matching::outcome;
use super::{grade, points, solution};

#[test]
fn two_rows_are_one_student_only_if_an_identifier_agrees_and_none_differs() {
    let code = solution(1);
    let first = "Name,Student number,Email,Username\nAnn Lee,21-CS-001,alee@cs.uni.edu,alee\nWei Wang,7100001,,\nWei Wang,7100002,,\n";
    for (second, students) in [
        ("Full name,ID number\nWei Wang,7100003", 4),
        ("Full name,ID number\nWang Wei,07100002", 3),
        ("Full name,ID number\nGus Ortiz,7100002", 4),
        ("Full name,ID number\nAnn Lee,21-EE-001", 4),
        ("Full name,Email\nAnn Lee,lee7@math.uni.edu", 4),
        ("Full name,Email\nAnn M. Lee,ALEE@cs.uni.edu", 3),
        ("Full name,Login\nAnn Lee,alee2", 4),
        (
            "Full name,Email,ID number\nAnn Lee,alee@cs.uni.edu,7100009",
            4,
        ),
        (
            "Name,Student number,Email,Username\nAnn Lee,7100009,alee@cs.uni.edu,",
            4,
        ),
        ("Name,Student number,Email,Username\nWei Wang,7100001,,", 3),
        (
            "Name,Course,Tunnus\nJan May,60824,7100007\nJan May,60824,7100008",
            5,
        ),
        ("Name\nAnn Lee", 4),
    ] {
        let (points, _) = outcome(&[
            ("a.csv", first),
            ("b.csv", second),
            ("c/7100001.txt", &code),
        ]);
        assert_eq!(
            (points.len(), &*points[1]),
            (students, "Wei Wang 10"),
            "{second}"
        );
    }
}

#[test]
fn a_namesake_from_another_list_gets_a_row_with_her_address_and_points() {
    let sheet = grade(&[
        ("a.csv", "Name,Email\nAnn Lee,alee@cs.uni.edu\n"),
        ("b.csv", "Mail,Full name\nlee7@math.uni.edu,Ann Lee\n"),
        ("c/lee7@math.uni.edu.txt", &solution(7_100_000)),
    ]);
    assert_eq!(
        sheet.gradebook(),
        "Name,Email,Points\nAnn Lee,alee@cs.uni.edu,\nAnn Lee,lee7@math.uni.edu,10\n"
    );
}

#[test]
fn lists_without_a_common_identifier_are_joined_only_if_they_have_the_same_names() {
    let graded = |second: &str| {
        grade(&[
            (
                "a.csv",
                "Name,Email\nAnn Lee,ann@example.edu\nBob Kim,bob@example.edu\n",
            ),
            (
                "b.csv",
                &format!("Name,ID number\nAnn Lee,7100000\n{second},7100001\n"),
            ),
            ("c/7100000.txt", &solution(7_100_000)),
        ])
    };
    let names = "Name\nAnn Lee\nBob Kim\n";
    assert_eq!(
        outcome(&[
            ("a.csv", names),
            ("b.csv", names),
            ("c/Ann Lee.txt", &solution(1))
        ])
        .0,
        ["Ann Lee 10", "Bob Kim -"]
    );
    let same = graded("Bob Kim");
    assert_eq!(points(&same), ["Ann Lee 10", "Bob Kim -"]);
    assert!(same.review().contains("“b.csv” shares no identifier"));
    assert_eq!(
        points(&graded("Cem Ay")),
        ["Ann Lee -!", "Bob Kim -", "Ann Lee 10!", "Cem Ay -!"]
    );
}

#[test]
fn a_further_attempt_with_another_identifier_is_marked() {
    let code = solution(1);
    for second in ["7100009,ann@example.edu", "7100000,ann@example.com"] {
        let form = format!(
            "Name,ID number,Email,Code\nAnn,7100000,ann@example.edu,{code}\nAnn,{second},{code}\n"
        );
        assert_eq!(outcome(&[("form.csv", &form)]).0, ["Ann 10!"]);
    }
}
