//! Folders, archives, lists and mails.

use std::io::Write as _;

use rawzip::{CompressionMethod, ZipArchiveWriter};

use super::{
    EXERCISE, exercise, failure, grade, grade_case, points, solution, ten_points, try_grade,
};

/// The path and the text of a file.
type NamedText<'a> = (&'a str, &'a str);

pub(super) fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut archive = ZipArchiveWriter::new(&mut bytes);
    for (name, content) in files {
        let file = archive
            .new_file(*name)
            .compression_method(CompressionMethod::DEFLATE);
        let (mut entry, config) = file.start().expect("it can be written");
        let mut counter = config.wrap(std::io::sink());
        counter.write_all(content).expect("it can be counted");
        let (_, descriptor) = counter.finish().expect("it can be counted");
        let packed = miniz_oxide::deflate::compress_to_vec(content, 6);
        entry.write_all(&packed).expect("it can be written");
        entry.finish(descriptor).expect("it can be written");
    }
    archive.finish().expect("it can be written");
    bytes
}

#[test]
fn moodles_archive_fills_in_its_worksheet() {
    let page = format!("<html><body><p>{}</p></body></html>", solution(7_100_000));
    let bobs = solution(7_100_001);
    let word = format!(
        "<w:p><w:t>{}</w:t><w:t>{}</w:t></w:p>",
        &bobs[..2],
        &bobs[2..]
    );
    let archive = zip(&[
        (
            "Ann Lee_5000_assignsubmission_onlinetext/onlinetext.html",
            page.as_bytes(),
        ),
        (
            "Ann Lee_5001_assignsubmission_file/code.docx",
            &zip(&[("word/document.xml", word.as_bytes())]),
        ),
        ("Cem_5002_assignsubmission_file/code.pdf", b"%PDF-1.7"),
        ("Dia_5003_assignsubmission_file_copy.txt", bobs.as_bytes()),
        ("__MACOSX/._Cem", b"\0\x05"),
    ]);
    let sheet =
        try_grade(&exercise(), &[("class.zip", &archive)], ten_points()).expect("it has codes");
    assert_eq!(
        points(&sheet),
        ["Ann Lee 10", "Ann Lee 10!", "Cem -!", "Dia 10!"]
    );
    assert!(
        sheet.text().contains("could not be checked for 3 students"),
        "{}",
        sheet.text()
    );

    let worksheet = |grades: [&str; 5]| {
        let names = ["Ann Lee", "Ann Lee", "Cem", "Dia", "Eva"];
        let row = |index: usize| {
            format!(
                "Participant 500{index},{},710000{index},Submitted,{},10.00,-\n",
                names[index], grades[index]
            )
        };
        let rows: String = (0..5).map(row).collect();
        format!(
            "Identifier,Full name,ID number,Status,Grade,Maximum Grade,Last modified (grade)\n{rows}"
        )
    };
    let empty = worksheet([""; 5]);
    let files = [
        ("class.zip", &*archive),
        ("worksheet.csv", empty.as_bytes()),
    ];
    let sheet = try_grade(&exercise(), &files, ten_points()).expect("it has codes");
    assert_eq!(sheet.gradebook(), worksheet(["10", "10", "", "0", ""]));
}

#[test]
fn without_a_class_list_a_file_keeps_its_own_name() {
    let (anns, bobs, bad) = (solution(7_100_000), solution(7_100_001), failure(7_100_001));
    let layouts: [(&[NamedText], &[&str]); 6] = [
        (
            &[
                ("c/Ann.txt", &anns),
                ("c/Bob.txt", &bad),
                ("c/exercise.json", EXERCISE),
            ],
            &["Ann 10", "Bob 0"],
        ),
        (
            &[("Ann.txt", &anns), ("Bob.txt", "No time, sorry")],
            &["Ann 10", "Bob -!"],
        ),
        (
            &[
                ("c/Ann/code.txt", &anns),
                ("c/Bob/1.txt", &bad),
                ("c/Bob/2.txt", &bobs),
            ],
            &["Ann/code 10", "Bob/1 0!", "Bob/2 10!"],
        ),
        (
            &[("c/A/Ann.txt", &anns), ("c/A/Bob.txt", &bad)],
            &["Ann 10", "Bob 0"],
        ),
        (
            &[
                ("c/leeann_900_text.html", &anns),
                ("c/kimbob_LATE_901_48151_a.txt", &bad),
            ],
            &["leeann 10", "kimbob 0!"],
        ),
        (
            &[("hw_1_7100000_a.txt", &anns), ("hw_1_7100001_b.txt", &bad)],
            &["hw_1_7100000_a 10", "hw_1_7100001_b 0"],
        ),
    ];
    for (files, expected) in layouts {
        assert_eq!(points(&grade(files)), expected, "{files:?}");
    }
}

#[test]
fn a_folder_is_read_from_the_disk() {
    let folder = concat!(env!("CARGO_TARGET_TMPDIR"), "/one-file-each");
    for (name, number) in [("Ann_5013", 7_100_000), ("Bob_5005", 7_100_001)] {
        let own = format!("{folder}/{name}_assignsubmission_onlinetext");
        std::fs::create_dir_all(&own).expect("it can be made");
        std::fs::write(format!("{own}/onlinetext.html"), solution(number))
            .expect("it can be written");
    }
    let exercise = format!("{folder}/exercise.json");
    std::fs::write(&exercise, EXERCISE).expect("it can be written");
    let text = grade_case(&[folder, "--exercise", &exercise]);
    assert!(
        text.starts_with("Ann (5013)  with the number 7100000  solved at "),
        "{text}"
    );
    assert!(text.ends_with("\n2 of 2 solved it\n"), "{text}");
}

#[test]
fn a_name_may_be_above_or_below_its_code_or_the_sender_of_a_mail() {
    let sample = grade_case(&["name-above-code.txt", "--exercise", "own-number.json"]);
    assert!(
        sample.starts_with("Zoë StudentAa 7100000 ") && sample.ends_with("\n3 of 3 solved it\n"),
        "{sample}"
    );

    let (anns, bobs) = (solution(7_100_000), failure(7_100_001));
    for text in [
        format!("Homework 1\n\nAnn\nCode: {anns}\n\nBob\nHere is my code:\n{bobs}\n"),
        format!("{anns}\nAnn\n{bobs}\nBob\n"),
        format!(
            "From: Ann <ann@example.edu>\nDate: Mon, 7 Dec 2026\n\nDear teacher,\nhere it is, {anns}\nAnn\n\
             From: \"Bob\" <bob@example.edu>\nSubject: Homework 1\n\n{}=\n{}\n",
            &bobs[..50],
            &bobs[50..]
        ),
    ] {
        assert_eq!(
            points(&grade(&[("codes.txt", &text)])),
            ["Ann 10", "Bob 0"],
            "{text}"
        );
    }
}

#[test]
fn a_file_that_can_not_be_read_is_refused_with_its_cause() {
    let error = |name, bytes: &[u8]| {
        try_grade(&exercise(), &[(name, bytes)], ten_points()).expect_err("it is bad")
    };
    let archive = zip(&[("a.txt", b"Ann")]);
    assert_eq!(
        error("a.ods", include_bytes!("cases/libreoffice.ods")),
        "codes: this kind of spreadsheet can't be read; save it as xlsx or CSV"
    );
    assert_eq!(
        error("a.zip", &archive[..40]),
        "codes: this zip archive is damaged or empty"
    );
    assert!(error("a.zip", &archive).starts_with("codes: there is no code in "));
}

#[test]
fn a_file_is_matched_with_the_table_by_the_number_in_its_name() {
    let roster = "Last name,First name,ID number\nLee,Ann,7100000\nSum,Bob,7100001\n";
    let sheet = grade(&[
        ("c/hw1_7100000.txt", &solution(7_100_000)),
        ("c/7100001.txt", &failure(7_100_001)),
        ("class.csv", roster),
    ]);
    assert_eq!(points(&sheet), ["Ann Lee 10", "Bob Sum 0"]);
}

#[test]
fn a_folder_of_late_files_is_not_one_student() {
    let sheet = grade(&[
        ("c/Ann.txt", &solution(7_100_000)),
        ("c/late/Bob.txt", &failure(7_100_001)),
        ("c/late/Cem.txt", &solution(7_100_002)),
    ]);
    assert_eq!(points(&sheet), ["Ann 10", "late/Bob 0", "late/Cem 10"]);
}

#[test]
fn hidden_files_and_the_exercise_are_named_as_unused() {
    let folder = concat!(env!("CARGO_TARGET_TMPDIR"), "/unused-files");
    std::fs::create_dir_all(format!("{folder}/.late")).expect("it can be made");
    let code = solution(7_100_000);
    for (name, text) in [
        ("Ann.txt", &*code),
        (".Bob.txt", &code),
        (".DS_Store", ""),
        ("exercise.json", EXERCISE),
    ] {
        std::fs::write(format!("{folder}/{name}"), text).expect("it can be written");
    }
    let output = crate::program::raftarium_in(
        folder,
        &["grade", ".", "--exercise", "exercise.json", "--csv"],
    );
    let unused: Vec<_> = crate::program::stderr(&output)
        .lines()
        .filter(|line| line.contains("not used"))
        .collect();
    assert_eq!(
        unused,
        [
            "“.Bob.txt” was not used: it is hidden.",
            "“.late” was not used: it is hidden.",
            "“exercise.json” was not used: it is an exercise."
        ]
    );
}

#[cfg(target_os = "linux")]
#[test]
fn huge_files_cost_only_their_own_rows_within_500_mb() {
    let folder = concat!(env!("CARGO_TARGET_TMPDIR"), "/huge-files");
    std::fs::create_dir_all(folder).expect("it can be made");
    let lines = "a\n".repeat(8_000_000);
    let archive = zip(&[
        (
            "Ann.txt",
            format!("{lines}{}", solution(7_100_000)).as_bytes(),
        ),
        ("Bob.csv", ",".repeat(16_000_000).as_bytes()),
        ("Cem.txt", lines.as_bytes()),
        ("Dia.txt", "run.1.".repeat(2_000_000).as_bytes()),
        ("Eva.txt", &vec![b'a'; 17_000_000]),
    ]);
    std::fs::write(format!("{folder}/class.zip"), archive).expect("it can be written");
    std::fs::write(format!("{folder}/exercise.json"), EXERCISE).expect("it can be written");
    let script = "ulimit -v 488000 && exec \"$0\" grade class.zip --exercise exercise.json";
    let mut shell = std::process::Command::new("sh");
    let output = shell
        .current_dir(folder)
        .args(["-c", script, env!("CARGO_BIN_EXE_raftarium")])
        .output();
    let output = output.expect("it starts");
    let mut lines = crate::program::stdout(&output).lines();
    for cause in [
        "solved at",
        "16000000 bytes",
        "16000000 bytes",
        "more than 100 codes",
        "too long",
    ] {
        assert!(
            lines.next().is_some_and(|line| line.contains(cause)),
            "{output:?}"
        );
    }
}
