//! Tables as platforms, forms and spreadsheets write them.

use std::fs;

use raftarium_grading::GradingOptions;

use super::{
    EXERCISE, exercise, failure, grade, grade_case, points, solution, ten_points, try_grade,
};
use crate::program::{raftarium_in, stderr};

#[test]
fn a_table_comes_back_with_nothing_but_the_points_changed() {
    let (anns, bobs) = (solution(7_100_000), failure(7_100_001));
    for separator in [",", ";", "\t"] {
        for line_end in ["\n", "\r\n", "\r"] {
            let table = |points: [&str; 3]| {
                let rows = [
                    "Homework 1".to_owned(),
                    "Name|Student number|Points|\"1. Your code\"|Seen".to_owned(),
                    format!("Dan| 7100003 |{}||-", points[0]),
                    format!(
                        "\"Lee, \"\"Ann\"\"; B\"|07100000|{}|\"Here:\n{anns}.\nBye\"|-1.5",
                        points[1]
                    ),
                    format!("Bob|7100001|{}|{bobs}|", points[2]),
                    "Total||||".to_owned(),
                ];
                rows.map(|row| row.replace('|', separator) + line_end)
                    .concat()
            };
            let sheet = grade(&[("a.csv", &table(["EX", "", "3"]))]);
            assert_eq!(sheet.gradebook(), table(["EX", "10", "0"]));
            assert_eq!(sheet.solved(), (1, 3));
            assert!(
                sheet
                    .review()
                    .contains("Earlier values in “Points” are replaced: 1 (Bob: 3).")
            );
        }
    }
}

#[test]
fn cells_that_the_grader_writes_are_no_formulas() {
    let code = solution(7_100_000);
    let options = || GradingOptions {
        points: Some("2.5".into()),
        into: Some("=SUM(A1)".into()),
        ..ten_points()
    };
    let gradebook = |text: String| {
        let sheet = try_grade(&exercise(), &[("a.csv", text.as_bytes())], options());
        sheet.expect("it has a code").gradebook()
    };
    let table = gradebook(format!("Name;Earlier;Code\nAnn;1,50;{code}\n"));
    assert_eq!(
        table,
        format!("Name;Earlier;Code;'=SUM(A1)\nAnn;1,50;{code};2,5\n")
    );
    let list = gradebook(format!("@Ann {code}"));
    assert!(
        list.starts_with("\u{feff}Name,'=SUM(A1),Result,Notes,Code\r\n'@Ann,2.5,solved at "),
        "{list}"
    );
}

#[test]
fn a_student_has_one_row_with_their_best_code() {
    let (good, bad) = (solution(7_100_000), failure(7_100_000));
    let (bobs, namesakes) = (solution(7_100_001), failure(7_100_002));
    let rows = [
        "Timestamp,Email Address,Name,Student number,Your code".to_owned(),
        format!("12/7/2026 13:05,ann@example.edu,Ann,7100000,{bad}"),
        format!(
            "12/7/2026 13:06,bob@example.edu,Bob,7100001,{} or {bobs}",
            &bobs[..40]
        ),
        format!("12/7/2026 13:07,ann@example.edu,ann,7100000,{good} {bad}"),
        format!("12/7/2026 13:08,ann2@example.edu,Ann,7100002,{namesakes}"),
    ];
    let sheet = grade(&[("a.csv", &rows.join("\n"))]);
    assert_eq!(points(&sheet), ["ann 10", "Bob 10", "Ann 0"]);
    assert_eq!(
        sheet.gradebook(),
        format!(
            "{},Points\n{},10\n{},10\n{},0\n",
            rows[0], rows[2], rows[3], rows[4]
        )
    );
}

#[test]
fn a_code_in_the_teachers_feedback_or_in_the_question_is_not_a_students() {
    let (model, link) = (solution(7_100_001), exercise().link().expect("it is short"));
    let table = format!(
        "Name,ID number,Solve https://example.org/#{link} and paste run.1.… here,Feedback comments\n\
         Ann,7100000,{},\nBob,7100001,,Look: {model}\nCem,7100002,#{link},\nDia,7100003,No time,\n",
        solution(7_100_000)
    );
    assert_eq!(
        points(&grade(&[("a.csv", &table)])),
        ["Ann 10", "Bob -!", "Cem -!", "Dia -!"]
    );
}

#[test]
fn a_stray_quote_swallows_no_student() {
    let table = format!(
        "Name,ID number,Code\n\"Ann,7100000,\nBob,7100001,{}\n",
        solution(7_100_001)
    );
    assert_eq!(points(&grade(&[("a.csv", &table)]))[1], "Bob 10");
}

#[test]
fn a_code_that_an_editor_has_broken_is_mended_and_a_cut_one_is_left_to_the_teacher() {
    let code = solution(7_100_000);
    let (start, end) = code.split_at(30);
    for (answer, expected) in [
        (format!("<p>{start}<br>{end}</p>"), "Ann 10"),
        (format!("{start}&shy;\u{200b} {end}"), "Ann 10"),
        (format!("R{}", &code[1..]), "Ann 10"),
        (
            format!("<a href=https://example.org/#{code}>{start}...</a>"),
            "Ann 10",
        ),
        (start.to_owned(), "Ann -!"),
    ] {
        let table = format!("Name,ID number,Code\nAnn,7100000,{answer}\n");
        assert_eq!(points(&grade(&[("a.csv", &table)])), [expected], "{answer}");
    }
}

#[test]
fn the_samples_of_moodle_canvas_and_excel_are_read() {
    let graded = |file, more: &[&str]| {
        grade_case(&[&[file, "--exercise", "own-number.json"], more].concat())
    };
    let worksheet = include_str!("cases/moodle-worksheet.csv");
    let filled = graded(
        "moodle-worksheet.csv",
        &["--points", "10", "--into", "Grade", "--csv"],
    );
    assert_eq!(filled, worksheet.replace(",,10.00,", ",10,10.00,"));
    let text = graded("moodle-worksheet.csv", &[]);
    assert!(
        text.starts_with("Zoë StudentAa, 7100000 ") && !text.contains("https"),
        "{text}"
    );

    assert!(graded("canvas-quiz.csv", &[]).ends_with("\n3 of 3 solved it\n"));
    assert!(graded("canvas-quiz.csv", &["--csv"]).starts_with("\u{feff}name,id,sis_id,"));
    assert!(graded("excel-semicolons.csv", &["--csv"]).contains(",Šárka StudentAh,"));
    assert!(
        graded("excel-semicolons.csv", &["--points", "10", "--csv"])
            .contains(";Šárka StudentAh;7100259;")
    );
}

#[test]
fn several_tables_and_lists_make_one_class() {
    let (anns, namesakes) = (solution(7_100_000), failure(7_100_001));
    let first = format!("Name,ID number,Code\nAnn Lee,7100000,{anns}\n");
    for second in [
        format!("Name,ID number,Code\nAnn Lee,7100001,{namesakes}\n"),
        format!("Matrikelnummer;Name;Antwort\n7100001;Ann Lee;{namesakes}\n"),
    ] {
        let sheet = grade(&[("a.csv", &first), ("b.csv", &second)]);
        assert_eq!(points(&sheet), ["Ann Lee 10", "Ann Lee 0"]);
        assert_eq!(sheet.gradebook().lines().count(), 3);
    }

    // A table without codes is the list of the class.
    let roster = "Name,ID number\n\"Lee, Ann\",7100000\nBob Kim,7100001\nCem,#DIV/0!\n";
    let list = format!(
        "ann lee: {anns}\nCem {}\nDia {}\n",
        solution(7_100_002),
        solution(7_100_003)
    );
    let sheet = grade(&[("codes.txt", &list), ("class.csv", roster)]);
    assert_eq!(points(&sheet), ["Lee, Ann 10", "Bob Kim -", "Cem 10!"]);
    assert!(sheet.questions().contains("(Dia): not found in the table"));
}

#[test]
fn an_address_in_an_earlier_cell_is_not_a_part_of_the_code() {
    let anns = solution(7_100_000);
    let table = |points: [&str; 2]| {
        format!(
            "Name,Repository,Student number,Code,Points\n\
             Ann,https://example.org/ann,7100000,{anns},{}\n\
             Bob,https://example.org/?user=bob,7100001,{anns},{}\n",
            points[0], points[1]
        )
    };
    let sheet = grade(&[("a.csv", &table(["", ""]))]);
    assert_eq!(sheet.gradebook(), table(["10", "0"]));
}

#[test]
fn logins_with_the_same_digits_are_different_students() {
    let table = format!(
        "ID,Name,Student number,Group,Year,Tutor,Code\nal123,Ann,7100000,A,2,X,{}\nbk123,Bob,7100001,A,2,X,{}\n",
        solution(7_100_000),
        failure(7_100_001)
    );
    assert_eq!(points(&grade(&[("a.csv", &table)])), ["Ann 10", "Bob 0"]);
}

#[test]
fn the_empty_name_column_of_an_anonymous_form_is_passed_over() {
    let anns = solution(7_100_000);
    for (headings, name) in [
        ("First name,Last name", "Ann,Lee"),
        ("Name2", "Ann Lee"),
        ("Name as on your card", "Ann Lee"),
    ] {
        let table = format!("ID,Email,Name,{headings},Code\n1,anonymous,,{name},{anns}\n");
        assert_eq!(
            points(&grade(&[("a.csv", &table)])),
            ["Ann Lee 10"],
            "{headings}"
        );
    }
}

#[test]
fn a_student_who_answers_again_with_a_longer_name_is_not_suspected() {
    let anns = solution(7_100_000);
    let table = format!(
        "Email Address,Name,Student number,Code\nann@example.edu,Ann,7100000,{}\nann@example.edu,Ann Lee,7100000,{anns}\n",
        failure(7_100_000)
    );
    assert_eq!(points(&grade(&[("a.csv", &table)])), ["Ann Lee 10"]);
}

#[test]
fn a_second_row_of_headings_is_no_student() {
    let anns = solution(7_100_000);
    for cell in ["Open-Ended Response", r#""{""ImportId"":""QID1""}""#] {
        let table = format!("Name,Student number,Code\n{cell},{cell},{cell}\nAnn,7100000,{anns}\n");
        assert_eq!(points(&grade(&[("a.csv", &table)])), ["Ann 10"], "{cell}");
    }
}

#[test]
fn a_table_with_semicolons_gets_a_decimal_comma_unless_it_has_decimal_points() {
    let code = solution(7_100_000);
    for (earlier, expected) in [("3", ";2,5\n"), ("1.5", ";2.5\n")] {
        let table = format!("Name;Earlier;Code\nAnn;{earlier};{code}\n");
        let options = GradingOptions {
            points: Some("2.5".into()),
            ..ten_points()
        };
        let sheet = try_grade(&exercise(), &[("a.csv", table.as_bytes())], options);
        let written = sheet.expect("it has a code").gradebook();
        assert!(written.ends_with(expected), "{written}");
    }
}

#[test]
fn the_manuals_recipe_keeps_typed_points() {
    let manual = include_str!("../../../docs/src/command-line.md");
    let recipe = manual.lines().find(|line| line.contains("To keep points"));
    let quoted = recipe.expect("the manual has it").split('`');
    let folder = tempfile::tempdir().unwrap();
    let write = |name, text: &str| fs::write(folder.path().join(name), text).unwrap();
    let gradebook =
        |ann| format!("Name,Student number,Points\nAnn Lee,7100000,{ann}\nBob Kim,7100001,7\n");
    let (ann, bob) = (solution(7_100_000), solution(7_100_001));
    write("exercise.json", EXERCISE);
    write(
        "codes.csv",
        &format!("Name,Code\nAnn Lee,{ann}\nBob Kim,{bob}\n"),
    );
    write("book.csv", &gradebook(""));
    let command = "grade codes.csv book.csv --exercise exercise.json --points 10 --into Points --out book.csv";
    let mut arguments: Vec<&str> = command.split(' ').collect();
    // The recipe quotes the text of a file, and the options that name the file.
    for code in quoted.skip(1).step_by(2) {
        if code.starts_with('{') {
            write("answers.json", code);
        } else {
            arguments.extend(code.split(' '));
        }
    }
    let output = raftarium_in(&folder, &arguments);
    assert!(output.status.success(), "{}", stderr(&output));
    let graded = fs::read_to_string(folder.path().join("book.csv")).unwrap();
    assert_eq!(graded.trim_start_matches('\u{feff}'), gradebook("10"));
}
