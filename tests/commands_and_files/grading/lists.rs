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

#[test]
fn numbers_with_the_same_digits_and_other_letters_are_two_students() {
    let code = solution(1);
    for [first, second] in [
        ["Name,Student number", "Full name,ID number"],
        ["Name,Tunnus", "Full name,Numero X"],
        ["Name,Student number", "Full name,Tunnus"],
    ] {
        for [one, other] in [
            ["21.CS.007", "21.EE.007"],
            ["CS 21007", "ECE 21007"],
            ["CS21007", "EE21007"],
            ["CS21007", "EE 21007"],
        ] {
            let (points, _) = outcome(&[
                ("a.csv", &format!("{first}\nAmit Kumar,{one}\n")),
                ("b.csv", &format!("{second}\nRavi Kumar,{other}\n")),
                ("c/Amit Kumar.txt", &code),
            ]);
            assert_eq!(
                points,
                ["Amit Kumar 10", "Ravi Kumar -!"],
                "{second}: {other}"
            );
        }
    }
}

#[test]
fn punctuation_and_a_students_remark_do_not_change_a_number() {
    let code = solution(1);
    for typed in ["cs.21007", "Roll no. CS 21007", "No. 21007"] {
        let (points, open) = outcome(&[
            ("a.csv", "Name,Student number\nAmit Kumar,CS 21007\n"),
            ("b.csv", "Full name,ID number\nAmit Kumar,cs-21007\n"),
            (
                "form.csv",
                &format!("Name,ID number,Code\nAmit Kumar,{typed},{code}\n"),
            ),
        ]);
        assert_eq!((&*points.join("; "), open), ("Amit Kumar 10", 0), "{typed}");
    }
}

#[test]
fn an_added_row_has_its_whole_number_and_the_end_mark() {
    for (heading, cell) in [("", ""), ("Points,", ",")] {
        let list =
            format!("Name,ID number,{heading}End-of-Line Indicator\nAnn Lee,7100000,{cell}#\n");
        let sheet = grade(&[
            ("a.csv", &list),
            ("b.csv", "Full name,Tunnus\nBob Kim,EE21007\n"),
            ("c/Ann Lee.txt", &solution(7_100_000)),
        ]);
        assert_eq!(
            sheet.gradebook(),
            "Name,ID number,Points,End-of-Line Indicator\nAnn Lee,7100000,10,#\nBob Kim,EE21007,,#\n"
        );
    }
}

#[test]
fn a_common_postcode_does_not_make_two_students_one() {
    let code = solution(1);
    let first = "Nimi,Tunnus,Postinumero\nAino Laine,7100000,33100\nEino Salo,7100001,33720\n";
    for (second, added) in [
        (
            "Tunnus,Nimi,Posti\n7100002,Iida Niemi,33720",
            Some("Iida Niemi, 7100002, 33720"),
        ),
        (
            "Tunnus,Nimi,Posti\n7100002,Eino Salo,33720",
            Some("Eino Salo, 7100002, 33720"),
        ),
        ("Nimi,Posti\nIida Salo,33720", Some("Iida Salo, 33720")),
        ("Tunnus,Nimi,Posti\n7100001,Salo Eino,33720", None),
    ] {
        let sheet = grade(&[
            ("a.csv", first),
            ("b.csv", second),
            ("c/Aino Laine.txt", &code),
        ]);
        assert_eq!(
            sheet.gradebook().lines().nth(3),
            added.map(|name| format!("\"{name}\",,,")).as_deref(),
            "{second}"
        );
    }
}

#[test]
fn a_student_who_is_listed_in_two_groups_has_one_row() {
    let code = solution(1);
    let first = "Nimi,Tunnus,Ryhmä\nAino Laine,7100000,55101\nEino Salo,7100001,55102\n\
                 Onni Lehto,7100002,55103\n";
    for second in [
        "Nimi,Tunnus,Ryhmä\nAino Laine,7100000,55104",
        "Tunnus,Nimi,Sali\n7100000,Aino Laine,55104",
    ] {
        let (points, open) = outcome(&[
            ("a.csv", first),
            ("b.csv", second),
            ("c/Aino Laine.txt", &code),
        ]);
        assert_eq!(
            (&*points.join("; "), open),
            ("Aino Laine 10; Eino Salo -; Onni Lehto -", 0),
            "{second}"
        );
    }
}

#[test]
fn lists_side_by_side_get_a_warning() {
    let code = solution(1);
    for (headings, is_warned) in [("Name,ID number", true), ("Tutor,Phone", false)] {
        let list = format!(
            "Name,ID number,{headings}\nAnn Lee,7100000,Bob Kim,7100001\nCem Ay,7100002,Dan Oz,7100003\n"
        );
        let review = grade(&[("list.csv", &list), ("c/7100001.txt", &code)]).review();
        assert_eq!(
            review.contains("“list.csv” has several columns “Name”"),
            is_warned,
            "{review}"
        );
    }
}

#[test]
fn an_empty_class_list_is_named_and_is_no_student() {
    let form = format!("Name,Code\nAnn Lee,{}\n", solution(1));
    for list in ["", "Name,ID number\n", "学号,姓名\n"] {
        let sheet = grade(&[("list.csv", list), ("form.csv", &form)]);
        let review = sheet.review();
        assert_eq!(sheet.solved(), (1, 1), "{review}");
        assert!(
            review.contains(
                "“list.csv” was not used: it has no codes, and too few rows for a class list"
            ),
            "{review}"
        );
    }
}

#[test]
fn a_platforms_id_may_have_empty_decimals() {
    let quiz = format!(
        "name,id,section,section_id,48151: Code\nAnn Lee,900,DS,77,{}\n",
        solution(1)
    );
    let gradebook = "Student,ID,Section\nPoints Possible,,\n\"Lee, Ann\",900.0,DS\n";
    let (points, open) = outcome(&[("gradebook.csv", gradebook), ("quiz.csv", &quiz)]);
    assert_eq!((&*points.join("; "), open), ("Lee, Ann 10", 0));
}

#[test]
fn a_plain_list_with_ids_and_sections_is_not_a_gradebook_of_canvas() {
    let list = "Student,ID,Section\nAnn Lee,1001,A\nTom Copy,1004,B\n";
    let anns = solution(1001);
    let form = format!("Name,Code\nAnn Lee,{anns}\nTom Copy,{anns}\n");
    let sheet = grade(&[("class.csv", list), ("codes.csv", &form)]);
    assert!(!sheet.review().contains("Canvas"), "{}", sheet.review());
    assert_eq!(
        sheet.gradebook(),
        "Student,ID,Section,Points\nAnn Lee,1001,A,10\nTom Copy,1004,B,0\n"
    );
}
