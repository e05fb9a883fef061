//! A class of 200 goes from Moodle's and Canvas's exports to their imports, by the commands in the manual.
//!
//! The exports and the checks follow the platforms' sources: `mod/assign/feedback/offline` in Moodle, and
//! `student_analysis.rb` and `gradebook_importer.rb` in Canvas.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use super::{EXERCISE, failure, solution};
use crate::program::{raftarium_in, stderr};

const NAMES: [&str; 6] = [
    "Zoë Lee",
    "Łukasz Nowak",
    "Ann O'Neil",
    "李 明",
    "Jan May",
    "Robert \"Bob\" Smith, Jr.",
];

struct Student {
    /// The platform's id.
    id: u64,
    name: &'static str,
    number: u64,
    /// The answers of the student's attempts, the latest first.
    attempts: Vec<String>,
    /// The correct content of the student's cell in the gradebook.
    points: &'static str,
}

/// Returns the class. Many students share a name, and some of them fail, copy, or hand in nothing.
fn class() -> Vec<Student> {
    let student = |index: u64| {
        let draw = xxhash_rust::xxh64::xxh64(&index.to_le_bytes(), 51);
        let number = 7_100_000 + 37 * index;
        let own = || solution(number);
        let (attempts, points) = match draw % 16 {
            0 => (vec![], ""),
            1 => (vec![failure(number)], "0"),
            2 => (vec![solution(number + 37)], "0"),
            3 => (vec![format!("My number is 2026: {}", solution(2026))], "0"),
            4 => (vec![own()[..40].to_owned()], ""),
            5 => (vec!["Sorry, I was \"ill\";\n=1+1".to_owned()], ""),
            6 => (vec![failure(number), own()], "10"),
            7 | 8 => (
                vec![format!("Here it is:\nhttps://example.edu/raft/#{}.", own())],
                "10",
            ),
            _ => (vec![own()], "10"),
        };
        Student {
            id: 5_000 + index,
            name: NAMES[(draw >> 32) as usize % NAMES.len()],
            number,
            attempts,
            points,
        }
    };
    (0..200).map(student).collect()
}

fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('"', "\"\""))
}

/// Returns Moodle's grading worksheet, with or without the correct grades.
fn worksheet(class: &[Student], is_graded: bool) -> String {
    let mut text = String::from(
        "\u{feff}Identifier,\"Full name\",\"ID number\",\"Email address\",Status,Grade,\"Maximum Grade\",\
         \"Grade can be changed\",\"Last modified (submission)\",\"Online text\",\"Last modified (grade)\",\
         \"Feedback comments\"\n",
    );
    for Student {
        id,
        name,
        number,
        attempts,
        points,
    } in class
    {
        // The export turns the end of a paragraph into spaces, and deletes a line break.
        let paragraph = |answer: &String| answer.replace('\n', "") + "   ";
        let answer = quoted(&attempts.iter().map(paragraph).collect::<String>());
        let (status, date) = match attempts.len() {
            0 => ("No submission", "-"),
            _ => (
                "Submitted for grading",
                "\"Monday, 7 December 2026, 1:05 PM\"",
            ),
        };
        let (name, grade) = (quoted(name), if is_graded { points } else { "" });
        let _ = writeln!(
            text,
            "\"Participant {id}\",{name},{number},s{id}@example.edu,\"{status}\",{grade},10.00,Yes,{date},{answer},-,"
        );
    }
    text
}

/// Returns the “Student Analysis” report of a Canvas quiz, which has a row for each attempt.
fn quiz_report(class: &[Student]) -> String {
    let mut text = String::from(
        "name,id,sis_id,section,section_id,section_sis_id,submitted,attempt,48151: Paste your code,10.0,\
         n correct,n incorrect,score\n",
    );
    for age in 0..2 {
        for Student {
            id,
            name,
            number,
            attempts,
            ..
        } in class.iter().rev()
        {
            if let Some(answer) = attempts.get(age) {
                let (name, answer, attempt) = (quoted(name), quoted(answer), attempts.len() - age);
                let _ = writeln!(
                    text,
                    "{name},{id},{number},DS,77,DS-1,2026-12-07 13:05:11 UTC,{attempt},{answer},0.0,0,1,0.0"
                );
            }
        }
    }
    text
}

/// Returns the export of Canvas's gradebook, with or without the correct grades.
fn gradebook(class: &[Student], is_graded: bool) -> String {
    let mut text = String::from(
        "Student,ID,SIS User ID,SIS Login ID,Section,Quiz 0 (906),Homework 1 (907),Current Score\n\
         ,,,,,,Manual Posting,\n    Points Possible,,,,,5.00,10.00,(read only)\n",
    );
    for Student {
        id,
        name,
        number,
        points,
        ..
    } in class
    {
        let grade = if is_graded { points } else { "" };
        let _ = writeln!(
            text,
            "{},{id},{number},s{id},DS,4.50,{grade},90.00",
            quoted(name)
        );
    }
    text + "\"Student, Test\",9999,,0a1b,DS,,,\n"
}

/// Runs the command of the page on grading that starts with these files, and returns the file that it writes.
fn run_from_manual(folder: &Path, files: &str) -> String {
    let manual = fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/docs/src/grading.md"));
    let manual = manual.expect("the manual is there");
    let start = format!("raftarium grade {files} --");
    let command = manual.lines().find(|line| line.starts_with(&start));
    // Every second part is in quotes.
    let parts = command.expect("the manual has it").split('"').enumerate();
    let words: Vec<&str> = parts
        .flat_map(|(index, part)| {
            if index % 2 == 1 {
                vec![part]
            } else {
                part.split_whitespace().collect()
            }
        })
        .collect();
    // The grades of an earlier run must not pass for new ones.
    let grades = folder.join(words.last().expect("the command ends with its output"));
    let _ = fs::remove_file(&grades);
    let output = raftarium_in(folder, &words[1..]);
    assert_eq!(output.status.code(), Some(1), "{}", stderr(&output));
    assert!(
        stderr(&output).starts_with("Look at "),
        "{}",
        stderr(&output)
    );
    fs::read_to_string(grades).expect("it was written")
}

#[test]
fn a_class_of_200_goes_into_moodle_and_into_canvas_without_a_wrong_row() {
    let class = class();
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("class-of-200");
    fs::create_dir_all(&folder).expect("it can be made");
    for (name, text) in [
        ("exercise.json", EXERCISE.to_owned()),
        ("worksheet.csv", worksheet(&class, false)),
        ("quiz.csv", quiz_report(&class)),
        ("gradebook.csv", gradebook(&class, false)),
    ] {
        fs::write(folder.join(name), text).expect("it can be written");
    }
    for (files, expected) in [
        ("worksheet.csv", worksheet(&class, true)),
        ("quiz.csv gradebook.csv", gradebook(&class, true)),
    ] {
        let written = run_from_manual(&folder, files);
        for (line, expected) in written.lines().zip(expected.lines()) {
            assert_eq!(line, expected);
        }
        assert_eq!(written.len(), expected.len());
    }

    let written = run_from_manual(&folder, "quiz.csv");
    let mut expected = vec![
        "Student,ID,SIS User ID,SIS Login ID,Section,Homework 1".to_owned(),
        "Points Possible,,,,,10".to_owned(),
    ];
    for Student {
        id,
        name,
        number,
        points,
        ..
    } in class
        .iter()
        .rev()
        .filter(|student| !student.attempts.is_empty())
    {
        let name = if name.contains('"') {
            quoted(name)
        } else {
            (*name).to_owned()
        };
        expected.push(format!("{name},{id},{number},,DS,{points}"));
    }
    assert_eq!(written.lines().collect::<Vec<_>>(), expected);
}
