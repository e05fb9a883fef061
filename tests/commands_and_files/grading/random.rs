//! Generated classes with namesakes, resubmissions, late folders, groups, strangers, and several lists and sheets.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use raftarium_grading::{Grading, GradingOptions, Sheet};
use serde_json::{Value, json};

use super::office::workbook;
use super::{exercise, failure, questions, same_for_all, solution, students, ten_points};
use crate::seeds::seeds;

/// The number of students on the list. The other people are strangers.
const LISTED: usize = 12;
const PEOPLE: usize = 15;
const GROUP: usize = 3;

struct Random(u64);

impl Random {
    fn below(&mut self, end: usize) -> usize {
        self.0 = xxhash_rust::xxh64::xxh64(&self.0.to_le_bytes(), 0);
        (self.0 >> 32) as usize % end
    }
}

struct Submission {
    path: String,
    text: String,
    /// The listed students who have handed it in.
    owners: Vec<usize>,
    solves: bool,
    /// True if it has enough details for the rule to match it.
    is_clear: bool,
}

fn number(person: usize) -> u64 {
    7_100_000 + person as u64
}

/// Returns a worksheet and the submissions. `codes` has each person's failure and solution.
fn class(random: &mut Random, codes: &[[String; 2]]) -> (String, Vec<Submission>) {
    let mut name = |_| {
        let first = ["Ann", "Ann Marie", "Zoë", "Wei", "Li"][random.below(5)];
        format!(
            "{first} {}",
            ["Lee", "Li", "Wei", "O'Neil"][random.below(4)]
        )
    };
    let names: Vec<String> = (0..PEOPLE).map(&mut name).collect();
    let mut list = String::from(
        "Identifier,Full name,ID number,Email address,Status,Group,Grade,Maximum grade\n",
    );
    let mut submissions = Vec::new();
    for (person, name) in names.iter().enumerate() {
        let (number, group, is_listed) = (number(person), person / GROUP, person < LISTED);
        if is_listed {
            let _ = writeln!(
                list,
                "Participant {person},{name},{number},p{person}@example.edu,Submitted,Team {group},,10.00"
            );
        }
        let namesakes = names[..LISTED]
            .iter()
            .filter(|other| *other == name)
            .count();
        // Nothing could distinguish a stranger who gives only a student's full name, so such strangers have another.
        let bare = if is_listed {
            name.replace('ë', "e\u{308}")
        } else {
            format!("Mary {name}")
        };
        for _ in 0..random.below(4) {
            let (serial, solves, kind) = (submissions.len(), random.below(2), random.below(8));
            let folder = ["c", "c/late", "c/on time/section 2"][random.below(3)];
            let code = &codes[person][solves];
            let path = match kind {
                0 => format!("{folder}/{bare} ({serial}).txt"),
                1 => format!("{folder}/{bare}/{serial}.txt"),
                2 => format!("{folder}/code {serial}.txt"),
                3 => format!("{folder}/{serial}_{name}_{number}.txt"),
                4 => format!("{folder}/{name}_{person}_assignsubmission_file/{serial}.txt"),
                5 => format!("{folder}/Team {group}_{group}_assignsubmission_file/{serial}.txt"),
                _ => format!("form {serial}.csv"),
            };
            let text = match kind {
                6 => format!("Name,Student number,Code\n{name},{number},{code}\n"),
                7 => format!("Name,Email,Code\n{name},p{person}@example.edu,{code}\n"),
                _ => code.clone(),
            };
            let is_owner = |other: &usize| *other == person || kind == 5 && other / GROUP == group;
            submissions.push(Submission {
                path,
                text,
                owners: (0..LISTED).filter(is_owner).collect(),
                solves: solves == 1,
                is_clear: is_listed && (kind > 2 || kind < 2 && namesakes == 1),
            });
        }
    }
    (list, submissions)
}

/// Checks that each submission is open or counts for exactly its owners, and that the points come from nothing else.
/// Returns the correct answers to the open questions.
fn check(sheet: &Sheet, submissions: &[Submission], seed: u64) -> BTreeMap<String, Vec<Value>> {
    let (students, questions) = (students(sheet), questions(sheet));
    let (mut answers, mut expected) = (BTreeMap::new(), [None; LISTED]);
    for Submission {
        path,
        owners,
        solves,
        is_clear,
        ..
    } in submissions
    {
        let has_it = |row: &Value| {
            row["handed_in"]
                .as_array()
                .into_iter()
                .flatten()
                .any(|file| file["path"] == **path)
        };
        let counted: Vec<usize> = (0..students.len())
            .filter(|at| has_it(&students[*at]))
            .collect();
        let question = questions
            .iter()
            .find(|question| has_it(&question["submission"]));
        assert!(
            question.is_some() || !counted.is_empty(),
            "seed {seed}: {path} has disappeared"
        );
        if let Some(open) = question.filter(|question| question["answer"].is_null()) {
            assert!(counted.is_empty() && !is_clear, "seed {seed}: {open}");
            let key = open["submission"]["key"].as_str().expect("it is a text");
            answers.insert(
                key.to_owned(),
                owners
                    .iter()
                    .map(|owner| students[*owner]["key"].clone())
                    .collect(),
            );
        } else {
            assert_eq!(&counted, owners, "seed {seed}: {path}");
            for owner in counted {
                expected[owner] = expected[owner].max(Some(10 * u64::from(*solves)));
            }
        }
    }
    let table = sheet.gradebook();
    let written: Vec<Option<u64>> = table
        .lines()
        .skip(1)
        .map(|row| row.split(',').nth(6)?.parse().ok())
        .collect();
    assert_eq!(written, expected, "seed {seed}");
    let suspect = students
        .iter()
        .find(|student| !student["same_as"].is_null());
    assert_eq!(suspect, None, "seed {seed}");
    answers
}

#[test]
fn no_submission_disappears_and_no_student_gets_anothers_points() {
    for exercise in [exercise(), same_for_all()] {
        let numbers = (0..PEOPLE).map(|person| if exercise.own_seed { number(person) } else { 1 });
        let codes: Vec<_> = numbers
            .map(|seed| [failure(seed), solution(seed)])
            .collect();
        let mut grading = Grading::new(&exercise).expect("it can be graded");
        for seed in seeds(0..50) {
            let (list, submissions) = class(&mut Random(seed), &codes);
            grading.clear();
            let files = submissions.iter().map(|file| (&*file.path, &file.text));
            for (path, text) in files.chain([("list.csv", &list)]) {
                grading
                    .add(path, text.as_bytes(), path.contains('/'))
                    .expect("it is small");
            }
            let mut answers = BTreeMap::new();
            for _ in ["before the answers", "with the answers"] {
                let text = json!({ "submissions": answers }).to_string();
                grading
                    .prepare(GradingOptions {
                        answers: Some(text),
                        ..ten_points()
                    })
                    .expect("it has codes");
                answers = check(
                    &grading.finish().expect("it is prepared"),
                    &submissions,
                    seed,
                );
            }
            assert!(answers.is_empty(), "seed {seed}: {answers:?}");
        }
    }
}

/// Returns three tables with the rows of some people. Each has its own headings and order of columns, and a person may
/// be in two of them. `answer` returns a person's last cell.
fn spread(
    random: &mut Random,
    people: &[(usize, &str)],
    last: &str,
    answer: &dyn Fn(usize) -> String,
) -> Vec<String> {
    const HEADINGS: [[&str; 3]; 3] = [
        ["Name", "Student number", "Email"],
        ["Full name", "ID number", "Mail"],
        ["Nimi", "Tunnus", "Posti"],
    ];
    let mut tables = [(); 3].map(|()| {
        vec![
            HEADINGS[random.below(3)]
                .map(str::to_owned)
                .into_iter()
                .chain([last.to_owned()])
                .collect::<Vec<_>>(),
        ]
    });
    for (person, name) in people {
        // Each address is the end of the next one.
        let row = vec![
            (*name).to_owned(),
            number(*person).to_string(),
            format!("{}@example.edu", "a".repeat(person + 1)),
            answer(*person),
        ];
        for _ in 0..=random.below(4) / 3 {
            tables[random.below(3)].push(row.clone());
        }
    }
    let text = |mut rows: Vec<Vec<String>>| {
        // Below an unknown heading, a few names that recur may be the tutors'. The grader then asks the teacher.
        let names: BTreeSet<_> = rows[1..].iter().map(|row| &row[0]).collect();
        if names.len() < rows[1..].len().isqrt() {
            rows[0][0] = "Name".into();
        }
        let turn = random.below(3);
        let line = |mut row: Vec<String>| {
            row[..3].rotate_left(turn);
            row.join(",") + "\n"
        };
        rows.into_iter().map(line).collect()
    };
    tables
        .into_iter()
        .filter(|rows| rows.len() > 1)
        .map(text)
        .collect()
}

#[test]
fn each_student_of_several_lists_and_sheets_has_one_row_with_their_own_points() {
    for exercise in [exercise(), same_for_all()] {
        let numbers = (0..LISTED).map(|person| if exercise.own_seed { number(person) } else { 1 });
        let codes: Vec<_> = numbers
            .map(|seed| [failure(seed), solution(seed)])
            .collect();
        let mut grading = Grading::new(&exercise).expect("it can be graded");
        for seed in seeds(0..30) {
            let random = &mut Random(seed);
            let people: Vec<_> = (0..LISTED)
                .map(|person| {
                    (
                        person,
                        ["Wei Wang", "Ann Lee", "Ann Marie Lee", "Li Wei", "Bob Kim"]
                            [random.below(5)],
                    )
                })
                .collect();
            // A student fails, solves it, or hands in nothing.
            let outcomes: Vec<usize> = people.iter().map(|_| random.below(3)).collect();
            let senders: Vec<_> = people
                .iter()
                .copied()
                .filter(|(person, _)| outcomes[*person] < 2)
                .collect();
            let lists = spread(random, &people, "Kurssi", &|_| "60824".into());
            let forms = spread(random, &senders, "Vastaus", &|person| {
                codes[person][outcomes[person]].clone()
            });
            grading.clear();
            for (name, tables) in [("list", &lists), ("form", &forms)] {
                let tables: Vec<&str> = tables.iter().map(String::as_str).collect();
                let (sheets, files) = tables.split_at(random.below(tables.len() + 1));
                let book = (!sheets.is_empty()).then(|| (format!("{name}.xlsx"), workbook(sheets)));
                let files = (1..)
                    .zip(files)
                    .map(|(id, text)| (format!("{name} {id}.csv"), text.as_bytes().to_vec()));
                for (path, bytes) in files.chain(book) {
                    grading.add(&path, &bytes, false).expect("it is small");
                }
            }
            grading.prepare(ten_points()).expect("it has codes");
            let sheet = grading.finish().expect("it is prepared");
            let (table, review) = (sheet.gradebook(), sheet.review());
            for (person, outcome) in outcomes.into_iter().enumerate() {
                let number = number(person).to_string();
                let rows = table.lines().filter(|row| row.contains(&number));
                let written: Vec<_> = rows.filter_map(|row| row.rsplit(',').next()).collect();
                let is_named = |(id, list): (usize, &String)| {
                    list.contains(&number)
                        && review.contains(&format!("“list.xlsx” (sheet “S{id}”) was not used"))
                };
                // Only a sheet without any sender may be left out.
                let is_left_out =
                    written.is_empty() && outcome == 2 && (1..).zip(&lists).any(is_named);
                assert!(
                    written == [["0", "10", ""][outcome]] || is_left_out,
                    "seed {seed}, {number}:\n{}\n{table}{review}",
                    lists.join("\n")
                );
            }
            assert_eq!(sheet.questions(), "", "seed {seed}");
        }
    }
}
