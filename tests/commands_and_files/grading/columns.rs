//! Headings that the grader does not know, and the column for the points.

use raftarium_grading::GradingOptions;

use super::matching::outcome;
use super::{exercise, failure, grade, points, solution, ten_points, try_grade};

#[test]
fn the_column_that_codes_were_made_with_has_the_student_numbers() {
    let code = solution(7_100_000);
    let list = "Phone,OrgDefinedId,Last Name,First Name,End\n5550001,#7100000,Lee,Ann,#\n5550002,#7100001,Kim,Bob,#\n";
    let sheet = grade(&[
        ("list.csv", list),
        ("c/Ann Lee.txt", &code),
        ("c/Bob Kim.txt", &code),
    ]);
    assert_eq!(points(&sheet), ["Ann Lee 10", "Bob Kim 0!"]);
    assert!(
        sheet
            .gradebook()
            .contains("First Name,Points,End\n5550001,#7100000,Lee,Ann,10,#\n")
    );
}

#[test]
fn a_column_of_accounts_identifies_students_in_paths_and_forms() {
    let (good, bad) = (solution(1), failure(1));
    let list = (
        "list.csv",
        "name,topic,github_username,reviews\nAnn Lee,raft,owl-dev,fox77\nBob Kim,logs,fox77,elk\n,votes,elk,owl-dev\n",
    );
    let form =
        format!("Zeit,Konto,Antwort\n13:05,owl-dev,{good}\n13:06,fox77,{bad}\n13:07,elk,{good}\n");
    for files in [
        &[
            list,
            ("raft/hw1-owl-dev/a.txt", &good),
            ("raft/hw1-owl-dev/README.md", "Hi"),
            ("raft/hw1-fox77/a.txt", &bad),
            ("raft/hw1-elk/a.txt", &good),
        ][..],
        &[list, ("form.csv", &form)],
    ] {
        let (points, open) = outcome(files);
        assert_eq!(
            (&*points.join("; "), open),
            ("Ann Lee 10; Bob Kim 0; votes, elk, owl-dev 10", 0)
        );
    }
}

#[test]
fn headings_and_names_are_found_under_a_title_in_any_language() {
    let code = solution(1);
    for (list, [sender, other]) in [
        (
            "学生名单,,,\n课程,60824,教师,周明\n学期,秋季,教室,东楼\n序号,学号,性别,姓名\n1,7100000,女,王芳娜\n2,7100001,男,李子涵\n",
            ["王芳娜", "李子涵"],
        ),
        (
            "Список;;\nКурс;2026;\nФамилия;Имя;Билет\nИванова;Анна;21B0001\nИванова;Мария;21B0002\n",
            ["Иванова Анна", "Иванова Мария"],
        ),
        (
            "Course code\tDS\n学籍番号\t姓\t名\ns7100000\t山田\t太郎\ns7100001\t鈴木\t花子\n",
            ["山田 太郎", "鈴木 花子"],
        ),
        (
            "العائلة,الاسم,الرقم\nالحسن,أحمد,7100000\nحسان,سامي,7100001\n",
            ["الحسن أحمد", "حسان سامي"],
        ),
        (
            "Öğrenci No;Adı Soyadı\n7100000;İbrahim Şahin\n7100001;İrem Arslan\n",
            ["İbrahim Şahin", "İrem Arslan"],
        ),
    ] {
        for path in ["list.csv", "list.txt"] {
            let (points, _) = outcome(&[(path, list), (&format!("c/{sender}.txt"), &code)]);
            assert_eq!(
                points,
                [format!("{sender} 10"), format!("{other} -")],
                "{path}"
            );
        }
    }
}

#[test]
fn a_heading_above_logins_is_distinguished_from_a_student() {
    let rows = "Ann Lee,QX7KPA\nBob Kim,ZZB4RT\nCem Ay,HKLMNO\n";
    for (first, students) in [("Név,Kód", 3), ("Dia Roy,WWERTZ", 4)] {
        let (points, open) = outcome(&[
            ("list.csv", &format!("{first}\n{rows}")),
            ("c/qx7kpa.txt", &solution(1)),
        ]);
        assert_eq!(
            (points.len(), &*points[students - 3], open),
            (students, "Ann Lee 10", 0)
        );
    }
}

#[test]
fn student_numbers_are_found_as_spreadsheets_and_keyboards_write_them() {
    let code = solution(7_100_001);
    let graded = |heading, number| {
        grade(&[
            ("list.csv", &format!("{heading}\nAnn Lee;{number}\n")),
            ("c/7100001.txt", &code),
        ])
    };
    for number in ["7100001.0", "7.100.001", "７１００００１", "7.100001E+06"] {
        assert_eq!(
            points(&graded("Nimi;Tunnus", number)),
            ["Ann Lee 10"],
            "{number}"
        );
    }
    assert!(
        graded("Name;ID number", "7.1E+06")
            .review()
            .contains("has rounded student numbers")
    );
}

#[test]
fn a_list_of_namesakes_below_an_unknown_heading_gives_no_points_to_another_namesake() {
    let rows = [0, 1, 2, 3].map(|id| format!("710000{id},s{id}@example.edu,Wei Wang\n"));
    let namesakes = format!("Tunnus,Posti,Nimi\n{}", rows.concat());
    let others = "Name,Student number,Email\nWei Wang,7100008,w@example.edu\n";
    let form = format!(
        "Name,Student number,Email,Code\nWei Wang,7100001,s1@example.edu,{}\n",
        solution(7_100_001)
    );
    let sheet = grade(&[
        ("a.csv", others),
        ("b.csv", &namesakes),
        ("form.csv", &form),
    ]);
    assert_eq!(super::questions(&sheet).len(), 1, "{}", sheet.review());
    assert!(!sheet.gradebook().contains(",10"), "{}", sheet.gradebook());
}

#[test]
fn rows_about_the_assignments_are_named_and_are_no_students() {
    let list = "Last Name,First Name,Email Address,Quiz\nDatum,,,\n,,,\nPunkte,,,10\nCem,,,\nLee,Ann,ann@example.edu,\n";
    let sheet = grade(&[("list.csv", list), ("c/Ann Lee.txt", &solution(7_100_000))]);
    assert_eq!(points(&sheet), ["Cem -", "Ann Lee 10"]);
    assert!(
        sheet
            .review()
            .contains("(treated as a heading: Punkte, 10)")
    );
}

#[test]
fn the_points_go_into_the_one_column_that_the_title_clearly_names() {
    let code = solution(7_100_000);
    let graded = |headings: &str| {
        let table = format!("Name,Code,{headings}\nAnn,{code},,\n");
        let options = GradingOptions {
            into: Some("homework 1".into()),
            ..ten_points()
        };
        try_grade(&exercise(), &[("a.csv", table.as_bytes())], options)
    };
    for (headings, cells) in [
        (
            "Homework 10 [Total Pts: 10] |2,Homework 1 [Total Pts: 10 Score] |1",
            ",,10",
        ),
        (
            "Homework 1 Points Grade <Numeric MaxPoints:10>,Homework 1 Bonus Points Grade <Numeric>",
            ",10,",
        ),
        (
            "Assignment: Homework 1 (Real),Assignment: Homework 1 (Feedback)",
            ",10,",
        ),
        ("Homework 1.2,Homework 1: Raft (907)", ",,10"),
        ("Homework 1 (old),Homework 1", ",,10"),
        ("Homework 1 Bonus,Homework 11", ",,,10"),
        ("Homework 1 Quiz,Homework 1 Lab", ",,,10"),
    ] {
        let sheet = graded(headings).expect("the title is clear");
        assert!(
            sheet.gradebook().ends_with(&format!("{code}{cells}\n")),
            "{headings}"
        );
        assert_eq!(sheet.review().contains("new column"), cells == ",,,10");
    }
    for (headings, choice) in [
        (
            "Homework 1 (907),Homework 1 (908)",
            "“Homework 1 (907)” or “Homework 1 (908)”?",
        ),
        (
            "Homework 1: A,Homework 1: B",
            "“Homework 1: A” or “Homework 1: B”?",
        ),
        ("Homework 1,Homework 1", "“#3” or “#4”?"),
    ] {
        let error = graded(headings).expect_err("it fits both");
        assert!(
            error.starts_with("into: ") && error.ends_with(choice),
            "{error}"
        );
    }
}

#[test]
fn values_are_kept_in_a_column_whose_heading_says_more_than_the_title() {
    let code = solution(7_100_000);
    for (heading, cells) in [
        ("Homework 1 - Bonus", "2,10"),
        ("Homework 1 (late days)", "2,10"),
        ("Homework 1 [attempt 2]", "2,10"),
        ("Homework 1: Bonus (907)", "2,10"),
        ("Assignment: Homework 1 (resit) (Real)", "2,10"),
        ("Assignment: Homework 1 (Real)", "10"),
        ("Homework 1 (10 pts)", "10"),
        ("Homework 1 [Total Pts: 10 Score] |1", "10"),
        ("Homework 1 Points Grade <Numeric MaxPoints:10>", "10"),
    ] {
        let table = format!("Name,Code,{heading}\nAnn,{code},2\n");
        let options = GradingOptions {
            into: Some("Homework 1".into()),
            ..ten_points()
        };
        let sheet =
            try_grade(&exercise(), &[("a.csv", table.as_bytes())], options).expect("it has a code");
        assert!(
            sheet.gradebook().ends_with(&format!("{code},{cells}\n")),
            "{heading}"
        );
        assert_eq!(sheet.review().contains("new column"), cells == "2,10");
    }
}

#[test]
fn a_further_column_does_not_make_students_of_the_dates_and_maximums() {
    let code = solution(7_100_000);
    for [dates, maximums] in [
        ["Date,,,7 Dec 2026", "Points,,,10"],
        ["Date,,,", "Points,,,10"],
        ["Datum,,,07.12.26", "Punkte,,,10"],
    ] {
        let rows = [
            "Last Name,First Name,Email Address,Quiz",
            dates,
            maximums,
            "Cem,,,",
            "Lee,Ann,ann@example.edu,",
        ];
        for position in 0..=4 {
            let with_column = |(row, cell): (&str, &str)| {
                let mut cells: Vec<&str> = row.split(',').collect();
                cells.insert(position, cell);
                cells.join(",") + "\n"
            };
            let list: String = rows
                .into_iter()
                .zip(["Room", "east", "west", "north", "south"])
                .map(with_column)
                .collect();
            let sheet = grade(&[("list.csv", &list), ("c/Ann Lee.txt", &code)]);
            assert_eq!(points(&sheet), ["Cem -", "Ann Lee 10"], "{list}");
            assert_eq!(sheet.review().matches("treated as a heading").count(), 2);
        }
    }
}

#[test]
fn the_row_of_maximums_is_found_in_any_order_of_columns() {
    let code = solution(7_100_000);
    let gradebook =
        "Homework 1 (907),SIS User ID,Student\n25.00,,    Points Possible\n,7100000,\"Lee, Ann\"\n";
    let options = GradingOptions {
        into: Some("Homework 1".into()),
        ..GradingOptions::default()
    };
    let files = [
        ("gradebook.csv", gradebook.as_bytes()),
        ("c/7100000.txt", code.as_bytes()),
    ];
    let sheet = try_grade(&exercise(), &files, options).expect("they can be graded");
    assert_eq!(points(&sheet), ["Lee, Ann 25"]);
}
