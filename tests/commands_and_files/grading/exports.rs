//! The particulars of the files that Moodle, Canvas and Excel write.

use raftarium_grading::Sheet;
use serde_json::json;

use super::files::zip;
use super::{
    exercise, failure, grade, grade_answered, points, questions, solution, ten_points, try_grade,
};

/// Returns a worksheet. Each row is given as a name, a status, a group and an answer.
fn worksheet(rows: &[[&str; 4]]) -> String {
    let mut lines = vec![
        "Identifier,Full name,ID number,Status,Group,Grade,Maximum grade,Online text".to_owned(),
    ];
    for (index, [name, status, group, answer]) in rows.iter().enumerate() {
        lines.push(format!(
            "Participant {index},{name},710000{index},{status},{group},,10.00,{answer}"
        ));
    }
    lines.join("\n") + "\n"
}

fn sample(name: &str) -> Sheet {
    let bytes = std::fs::read(format!(
        "{}/tests/commands_and_files/grading/cases/{name}",
        env!("CARGO_MANIFEST_DIR")
    ));
    try_grade(
        &exercise(),
        &[(name, &bytes.expect("it exists"))],
        ten_points(),
    )
    .expect("it has codes")
}

#[test]
fn a_code_is_found_although_moodle_has_joined_it_to_its_neighbours() {
    let (good, bad) = (solution(7_100_000), failure(7_100_000));
    for before in ["Ann Lee", "7100000", "see rerun.1.log", &bad, &bad[..30]] {
        let table = worksheet(&[["Ann", "", "", &format!("{before}{good}Bye")]]);
        assert_eq!(points(&grade(&[("a.csv", &table)])), ["Ann 10"], "{before}");
    }
}

#[test]
fn a_group_may_use_the_number_of_any_member() {
    let code = solution(7_100_001);
    let rows = |text| {
        worksheet(&[
            ["Ann", "", "A", text],
            ["Bob", "", "A", text],
            ["Cem", "", "B", text],
        ])
    };
    assert_eq!(
        points(&grade(&[("a.csv", &rows(&code))])),
        ["Ann 10", "Bob 10", "Cem 0!"]
    );
    // The group's id is also Cem's.
    let file = ("c/A_2_assignsubmission_file/code.txt", &*code);
    assert_eq!(
        points(&grade(&[("a.csv", &rows("")), file])),
        ["Ann 10", "Bob 10", "Cem -"]
    );
    let without_groups = grade(&[("a.csv", &rows("").replace("Group", "City")), file]);
    assert_eq!(
        (without_groups.solved().0, questions(&without_groups).len()),
        (0, 1)
    );
}

#[test]
fn drafts_and_late_work_keep_their_points_and_are_marked() {
    let codes = [7_100_000, 7_100_001, 7_100_002].map(solution);
    for [draft, late, usual] in [
        [
            "Draft (not submitted)",
            "Submitted for grading - 3 days 2 hours late",
            "Submitted for grading - Graded",
        ],
        [
            "Luonnos",
            "Lähetetty - 3 päivää myöhässä",
            "Lähetetty -  - ",
        ],
    ] {
        let table = worksheet(&[
            ["Ann", draft, "", &codes[0]],
            ["Bob", late, "", &codes[1]],
            ["Cem", usual, "", &codes[2]],
        ]);
        assert_eq!(
            points(&grade(&[("a.csv", &table)])),
            ["Ann 10!", "Bob 10!", "Cem 10"]
        );
    }
}

#[test]
fn a_worksheet_never_gets_a_new_column() {
    let portuguese = sample("moodle-portuguese.csv").gradebook();
    assert!(
        portuguese.contains("s0@example.edu,Enviado,10,\"10,00\",")
            && !portuguese.contains("Points")
    );
    let scale = worksheet(&[["Ann", "", "", &solution(7_100_000)]]).replace("10.00", "Fail   Pass");
    assert!(
        grade(&[("a.csv", &scale)])
            .review()
            .contains("graded on a scale")
    );
    let unknown = scale.replace("Grade", "Arvosana");
    let sheet = grade(&[("a.csv", &unknown)]);
    assert_eq!(sheet.gradebook(), unknown);
    assert!(sheet.review().contains("no points are written"));
}

#[test]
fn an_excused_student_stays_excused_unless_the_teacher_enters_points() {
    let table = "Student,ID,SIS User ID,Section,Two leaders (907)\n\"Lee, Ann\",900,7100000,A,EX\n";
    let files = [
        ("a.csv", table),
        ("c/leeann_900_text.html", &failure(7_100_000)),
    ];
    let sheet = grade(&files);
    assert_eq!(
        (&*sheet.gradebook(), &*points(&sheet)[0]),
        (table, "Lee, Ann -!")
    );
    let entered = grade_answered(&exercise(), &files, &json!({ "points": { "Ann Lee": 4 } }));
    assert_eq!(entered.gradebook(), table.replace("EX", "4"));
}

#[test]
fn names_and_numbers_are_found_in_other_languages_and_formats() {
    for name in [
        "ms-forms.xlsx",
        "form-french.csv",
        "moodle-quiz-french.csv",
        "excel-german.csv",
    ] {
        let sheet = sample(name);
        assert_eq!(
            points(&sheet)[..3],
            ["Ann Lee 10", "Bob Kim 0", "Zoë Müller 10"],
            "{name}"
        );
        let text = sheet.text();
        assert!(
            !text.contains("not checked") && !text.contains("as a heading"),
            "{text}"
        );
    }
    assert!(
        sample("excel-german.csv")
            .gradebook()
            .contains(";Vollständiger Name;")
    );
    assert!(
        sample("ms-forms.xlsx")
            .gradebook()
            .contains(",2026-12-07 13:05:00,")
    );

    let row = |index: u64| {
        format!(
            "S{index},710000{index},{}\n",
            solution(7_100_000 + index % 3)
        )
    };
    let table = format!(
        "Nimi,Tunnus,Koodi\n{}Total,28400006,\n",
        (0..4).map(row).collect::<String>()
    );
    assert_eq!(
        points(&grade(&[("a.csv", &table)])),
        ["S0 10", "S1 10", "S2 10", "S3 0!"]
    );
}

#[test]
fn a_workbook_is_read_by_its_order_of_sheets_with_shared_texts_and_gaps() {
    let code = solution(7_100_000);
    let strings = format!(
        "<sst><si><t>Name</t></si><si><t>ID number</t></si><si/><si><t>Code</t></si>\
         <si><r><t>Zo&#235;</t></r><r><t> &amp; Co</t></r><rPh><t>x</t></rPh></si><si><t>Hi,_x000D_\n{code}</t></si></sst>"
    );
    let workbook = zip(&[
        ("xl/workbook.xml", br#"<workbook><sheet state="hidden" r:id="a"/><sheet r:id="b"/><sheet r:id="c"/></workbook>"#),
        (
            "xl/_rels/workbook.xml.rels",
            br#"<Relationships><Relationship Id="b" Target="/xl/sheet2.xml"/>
                <Relationship Id="s" Type="x/sharedStrings" Target="texts.xml"/></Relationships>"#,
        ),
        ("xl/texts.xml", strings.as_bytes()),
        (
            "xl/sheet2.xml",
            br#"<x:sheetData><x:row><c t="s"><v>0</v></c><c t="s"><v>1</v></c><c r="D1" t="s"><v>3</v></c></x:row><row/>
                <row><c t="s"><v>4</v></c><c><f>Z9</f><v>7.1E6</v></c><c/><c t="s"><v>5</v></c><c r="XFD3"/></row></x:sheetData>"#,
        ),
    ]);
    let sheet =
        try_grade(&exercise(), &[("a.xlsx", &workbook)], ten_points()).expect("it has a code");
    assert_eq!(
        sheet.gradebook(),
        format!("\u{feff}Name,ID number,,Code,Points\r\nZoë & Co,7100000,,\"Hi,\n{code}\",10\r\n")
    );
}

#[test]
fn a_students_formula_or_escape_is_not_written_back() {
    let table = worksheet(&[
        ["Ann", "", "", &solution(7_100_000)],
        ["Bob\u{1b}[2J", "-", "", "=HYPERLINK(A1)"],
    ]);
    let written = grade(&[("a.csv", &table)]).gradebook();
    assert!(
        written.ends_with(",Bob [2J,7100001,-,,,10.00,'=HYPERLINK(A1)\n"),
        "{written}"
    );
}

#[test]
fn a_students_formula_needs_no_letter_but_a_signed_number_is_none() {
    for (typed, written) in [
        ("=1+1", "'=1+1"),
        ("=5", "'=5"),
        ("-1+1", "'-1+1"),
        ("-", "-"),
        ("-2.5", "-2.5"),
        ("+3", "+3"),
    ] {
        let table = worksheet(&[
            ["Ann", "", "", &solution(7_100_000)],
            ["Bob", "", "", typed],
        ]);
        let gradebook = grade(&[("a.csv", &table)]).gradebook();
        assert!(gradebook.ends_with(&format!(",{written}\n")), "{gradebook}");
    }
}

#[test]
fn the_formulas_of_the_teachers_class_list_stay() {
    let list = "Name,Student number,Bonus,Total\nAnn,7100000,=1+1,=C2*2\n";
    let form = format!(
        "Name,Student number,Code\nAnn,7100000,{}\n",
        solution(7_100_000)
    );
    let written = grade(&[("list.csv", list), ("form.csv", &form)]).gradebook();
    assert!(written.contains("Ann,7100000,=1+1,=C2*2,"), "{written}");
}

#[test]
fn a_huge_answer_costs_only_its_own_row() {
    let padding = "a,\"\"\n".repeat(60_000);
    let [anns, bobs] =
        [&*solution(7_100_000), ""].map(|code| format!("\"{padding}{code}{padding}\""));
    let table = worksheet(&[
        ["Ann", "", "", &anns],
        ["Bob", "", "", &bobs],
        ["Cem", "", "", &solution(7_100_002)],
    ]);
    let sheet = grade(&[("a.csv", &table)]);
    assert_eq!(points(&sheet), ["Ann 10", "Bob -!", "Cem 10"]);
    assert!(sheet.review().contains("was shortened"));
}
