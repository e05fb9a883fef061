//! Tests fair grading: student numbers, identical codes, and clusters that need no action.

use raftarium_grading::{GradingOptions, Sheet};
use raftarium_runs::lesson::{Lesson, hand_in, join_codes};
use raftarium_runs::link;

use super::{
    CRASH, CUT_OFF, code, exercise, grade, grade_case, points, same_for_all, solution, ten_points,
    try_grade,
};

#[test]
fn a_number_in_a_date_or_in_the_answer_is_not_the_students() {
    let arguments = ["other-number.csv", "--exercise", "own-number.json"];
    for more in [&[][..], &["--number", "ID number"], &["--number", "2"]] {
        let text = grade_case(&[&arguments, more].concat());
        let solved: Vec<&str> = text
            .lines()
            .filter(|line| line.contains("  solved at"))
            .collect();
        assert!(
            solved.len() == 1 && solved[0].starts_with("Ann, "),
            "{text}"
        );
    }
    let (year, one) = (solution(2026), solution(1));
    let list = format!(
        "Cem 7100002, 7 December 2026 1:05 PM {year}\nDia 7100003 2026-12-01 attempt 1 {one}\n3. Jan May 7100004 {}",
        solution(7_100_004)
    );
    let marks: Vec<String> = points(&grade(&[("codes.txt", &list)]));
    let ends: Vec<_> = marks
        .iter()
        .filter_map(|mark| mark.rsplit(' ').next())
        .collect();
    assert_eq!(ends, ["0!", "0!", "10"]);
}

#[test]
fn a_column_is_guessed_only_from_an_unambiguous_heading() {
    let other = solution(5);
    for (headings, is_checked) in [
        ("Name,Student number,Room", true),
        ("Name,2. What is your student ID?,Room", true),
        ("Name,Matrikelnummer,Raum", true),
        ("Name,ID,Room", false),
        ("Name,Phone number,section_sis_id", false),
        ("Name,sis_id,Student number", false),
    ] {
        let sheet = grade(&[(
            "a.csv",
            &format!("{headings},Code\nAnn,7100000,12,{other}\n"),
        )]);
        assert_eq!(
            points(&sheet),
            [if is_checked { "Ann 0!" } else { "Ann 10" }],
            "{headings}"
        );
        for output in [sheet.text(), sheet.csv()] {
            assert_eq!(
                output.contains("number not checked"),
                !is_checked,
                "{output}"
            );
        }
        assert_eq!(
            sheet
                .review()
                .contains("could not be checked for 1 student"),
            !is_checked
        );
    }
}

#[test]
fn the_owner_of_a_number_is_not_suspected_when_another_student_uses_it() {
    let anns = solution(7_100_000);
    let table = format!(
        "Name,ID number,Code\nBob,7100001,{anns}\nCem,,{anns}\nAnn,s-7100000,{anns}\nDia,7.1E+06,{}\nEva,7100004.00,{}\n",
        solution(7_100_003),
        solution(7_100_004)
    );
    let sheet = grade(&[("a.csv", &table)]);
    assert_eq!(
        points(&sheet),
        ["Bob 0!", "Cem -!", "Ann 10", "Dia 10!", "Eva 10"]
    );
    let text = sheet.text();
    assert_eq!(text.matches("(the same number as Ann").count(), 2, "{text}");
    assert_eq!(text.matches("the same number as").count(), 2, "{text}");
}

#[test]
fn a_copy_gets_no_points_although_the_column_of_numbers_is_not_known() {
    let anns = solution(7_100_000);
    let sheet = grade(&[(
        "a.csv",
        &format!("Name,ID,Code\nBob,7100001,{anns}\nAnn,7100000,{anns}\n"),
    )]);
    assert_eq!(points(&sheet), ["Bob -!", "Ann 10"]);
    assert!(
        sheet.text().contains("(number not checked)\n"),
        "{}",
        sheet.text()
    );
}

#[test]
fn a_class_is_not_failed_for_a_column_with_other_numbers() {
    let row = |index: u64| format!("S{index},{},{}\n", 900 + index, solution(7_100_000 + index));
    let table = format!("Name,sis_id,Code\n{}", (0..3).map(row).collect::<String>());
    let sheet = grade(&[("a.csv", &table)]);
    assert_eq!(points(&sheet), ["S0 -!", "S1 -!", "S2 -!"]);
    assert!(
        sheet.review().contains("Hardly any code"),
        "{}",
        sheet.review()
    );
}

#[test]
fn a_wrong_option_names_the_columns() {
    let table = format!("Name,ID number,Code\nAnn,7100000,{}\n", solution(7_100_000));
    let error = |change: fn(&mut GradingOptions)| {
        let mut options = ten_points();
        change(&mut options);
        try_grade(&exercise(), &[("a.csv", table.as_bytes())], options).expect_err("it is wrong")
    };
    assert_eq!(
        error(|options| options.number = Some("Matrikel".into())),
        "number: no single column is called “Matrikel”; the columns are “Name”, “ID number”, “Code”"
    );
    assert!(error(|options| options.number = Some("Code".into())).contains("proves nothing"));
    assert!(
        error(|options| options.into = Some("name".into())).contains("has the students' names")
    );
    assert!(
        error(|options| options.points = Some("-1".into())).starts_with("points: write a number")
    );
}

#[test]
fn identical_codes_are_remarked_on_only_if_chance_is_no_explanation() {
    let honest = grade_case(&["honest.txt", "--exercise", "two-actions.json"]);
    assert!(
        !honest.contains("same") && honest.ends_with("2 of 2 solved it\n"),
        "{honest}"
    );

    let mut exercise = exercise();
    exercise.own_seed = false;
    let put = r#"{"request": {"operation": {"put": {"key": "x", "value": "1"}}}}"#;
    for (times, is_remarked) in [
        ([1_512_345, 1_534_567, 1_556_789], true),
        ([1_500_000, 1_534_567, 1_556_789], false),
        // The page pauses some whole milliseconds after an action.
        ([1_512_345, 1_532_345, 1_552_345], false),
    ] {
        let mut actions = vec![(times[0], put), (times[1], put), (times[2], CUT_OFF)];
        let original = code(&exercise, &actions);
        // Neither an action after the goal nor the mark of a press disguises a copy.
        actions.push((3_900_001, put));
        let mut copy = link::open(&code(&exercise, &actions))
            .expect("it is a code")
            .recording;
        copy.interventions
            .last_chunk_mut::<3>()
            .expect("it has four")[0]
            .same_press = true;
        let copy = hand_in(&exercise, &copy).expect("it is short");
        let list = format!("Ann {original}\nBob {copy}\n");
        let text = Sheet::new(&exercise, &list)
            .expect("there are codes")
            .text();
        assert!(text.ends_with("2 of 2 solved it\n"), "{text}");
        assert_eq!(text.contains("(the same as Ann)"), is_remarked, "{text}");
    }
}

#[test]
fn a_cluster_that_solves_itself_is_left_to_the_teacher() {
    let json = grade_case(&["by-itself.txt", "--exercise", "by-itself.json", "--json"]);
    let report: serde_json::Value = serde_json::from_str(&json).expect("it is JSON");
    assert_eq!(report["solved"], 0);
    let students = report["students"].as_array().expect("it is a list");
    let undecided: Vec<_> = students
        .iter()
        .filter(|student| student["status"] == "undecided")
        .collect();
    assert_eq!((students.len(), undecided.len()), (12, 2));
    for student in undecided {
        assert_eq!(
            student["why"],
            "this cluster reaches the goal without any action"
        );
        assert!(student["points"].is_null() && student["needs_review"] == true);
    }
}

#[test]
fn grading_stops_when_the_goal_is_reached() {
    let text = grade_case(&["long-limit.txt", "--exercise", "long-limit.json"]);
    assert!(text.starts_with("Ann  solved at 1.64"), "{text}");
}

#[test]
fn the_tasks_of_a_sheet_share_the_points() {
    for (stated, expected) in [
        ("", ["Ann 10", "Bob 5", "Cem 5"]),
        (r#", "points": 2"#, ["Ann 10", "Bob 6.67", "Cem 3.33"]),
    ] {
        let sheet = format!(
            r#"{{ "title": "Two tasks", "recording": {{ "scenario": {{ "replicas": 5 }}, "seed": 1, "behaviour": 4 }},
              "steps": [
                {{ "at_us": 600000, "say": "Make two leaders.", "may": ["links"],
                   "task": {{ "goal": {{ "leaders": 2 }}, "until_us": 3000000 {stated} }} }},
                {{ "at_us": 700000, "say": "Crash one.", "may": ["crash"],
                   "task": {{ "goal": {{ "running": 4 }}, "until_us": 3000000 }} }} ] }}"#
        );
        let sheet = Lesson::from_json(&sheet).expect("it is valid");
        let (first, second) = (
            code(&sheet, &[(600_000, CUT_OFF)]),
            code(&sheet, &[(700_000, CRASH)]),
        );
        let join = |codes: [Option<&str>; 2]| join_codes(&codes).expect("they fit");
        let list = format!(
            "Ann {}\nBob {}\nCem {}\n",
            join([Some(&first), Some(&second)]),
            join([Some(&first), None]),
            join([None, Some(&second)])
        );
        let graded =
            try_grade(&sheet, &[("a.txt", list.as_bytes())], ten_points()).expect("it has codes");
        assert_eq!(points(&graded), expected);
        let two_sittings = format!(
            "Dia {} {}",
            join([None, Some(&second)]),
            join([Some(&first), None])
        );
        let both = try_grade(&sheet, &[("a.txt", two_sittings.as_bytes())], ten_points());
        assert_eq!(points(&both.expect("it has codes")), ["Dia 10"]);
        assert!(
            graded
                .text()
                .contains("solved 1 of 2 tasks: task 2: the code has no solution"),
            "{}",
            graded.text()
        );
    }
}

#[test]
fn a_student_who_leaves_out_a_middle_name_is_found_by_their_number() {
    let roster = "Name,ID number\nAnn Lee,7100000\nAnn Marie Lee,7100001\nBob Kim,7100002\n";
    let code = solution(7_100_001);
    let form =
        format!("Name,Student number,Code\nAnn Lee,7100001,{code}\nBob Kim,7100001,{code}\n");
    assert_eq!(
        points(&grade(&[("form.csv", &form), ("class.csv", roster)])),
        ["Ann Lee -", "Ann Marie Lee 10", "Bob Kim -!"]
    );
}

#[test]
fn a_stray_digit_beside_a_name_is_not_the_students_number() {
    let list = format!(
        "Ann {}\nBob (2nd try) {}\n",
        solution(7_100_000),
        solution(7_100_001)
    );
    assert_eq!(
        points(&grade(&[("codes.txt", &list)])),
        ["Ann 10", "Bob (2nd try) 10"]
    );
}

/// Grades a form in which Tom has Ann's code, with a list that has no header. Ann's number is `first`.
fn with_bare_list(first: u64, options: GradingOptions) -> Sheet {
    let list = format!(
        "Ann Lee,{first}\nBob Kim,{}\nTom Copy,{}\n",
        first + 1,
        first + 3
    );
    let anns = solution(first);
    let form = format!("Name,Code\nAnn Lee,{anns}\nTom Copy,{anns}\n");
    let files = [
        ("class.csv", list.as_bytes()),
        ("codes.csv", form.as_bytes()),
    ];
    try_grade(&exercise(), &files, options).expect("they can be graded")
}

#[test]
fn a_list_without_a_header_reveals_a_copy() {
    for first in [1001, 9999, 7_100_000] {
        let sheet = with_bare_list(first, ten_points());
        let expected = ["Ann Lee 10", "Bob Kim -", "Tom Copy 0!"];
        assert_eq!(points(&sheet), expected, "{first}");
    }
}

#[test]
fn short_numbers_need_a_header_or_the_position_of_their_column() {
    let review = with_bare_list(11, ten_points()).review();
    assert!(review.contains("Add a header"), "{review}");
    let options = GradingOptions {
        number: Some("#2".into()),
        ..ten_points()
    };
    assert_eq!(
        points(&with_bare_list(11, options)),
        ["Ann Lee 10", "Bob Kim -", "Tom Copy 0!"]
    );
}

#[test]
fn the_results_say_once_that_a_shared_cluster_hides_copies() {
    let shared = solution(1);
    let list = format!("Ann {shared}\nBob {shared}\nCem {shared}\n");
    for (exercise, count) in [(same_for_all(), 1), (exercise(), 0)] {
        let sheet = Sheet::new(&exercise, &list).expect("there are codes");
        for output in [sheet.text(), sheet.review(), sheet.remarks()] {
            assert_eq!(output.matches("cannot reveal").count(), count, "{output}");
        }
    }
}
