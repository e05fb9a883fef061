//! Files and names in encodings other than UTF-8.

use raftarium_grading::{GradingOptions, Sheet};
use serde_json::{Value, json};

use super::files::zip;
use super::{exercise, failure, points, questions, same_for_all, solution, ten_points, try_grade};

const LIST: &str = "Name,ID number\nJiří Dvořák,7100000\nRen Li,7100001\n王芳,7100002\n";

fn encoded(label: &str, text: &str) -> Vec<u8> {
    let encoding = encoding_rs::Encoding::for_label(label.as_bytes()).expect("it is known");
    let (bytes, ..) = encoding.encode(text);
    bytes.into_owned()
}

/// Returns an archive whose names are in this encoding.
fn archive(label: &str, files: &[(&str, &str)]) -> Vec<u8> {
    let names: Vec<Vec<u8>> = files.iter().map(|(name, _)| encoded(label, name)).collect();
    let blanks: Vec<String> = ('A'..)
        .zip(&names)
        .map(|(letter, name)| format!("{letter}{}", "?".repeat(name.len() - 1)))
        .collect();
    let members = blanks.iter().zip(files);
    let members: Vec<_> = members
        .map(|(blank, (_, text))| (&**blank, text.as_bytes()))
        .collect();
    let mut archive = zip(&members);
    for (blank, name) in blanks.iter().zip(&names) {
        while let Some(at) = archive
            .windows(name.len())
            .position(|bytes| bytes == blank.as_bytes())
        {
            archive[at..at + name.len()].copy_from_slice(name);
        }
    }
    archive
}

fn answered(archive: &[u8], answers: &Value) -> Sheet {
    let options = GradingOptions {
        answers: Some(answers.to_string()),
        ..ten_points()
    };
    let files = [("c.zip", archive), ("list.csv", LIST.as_bytes())];
    try_grade(&same_for_all(), &files, options).expect("it has a code")
}

#[test]
fn a_class_list_in_an_older_encoding_is_refused_wherever_it_is() {
    let code = solution(7_100_000);
    for list in [
        encoded(
            "Windows-1250",
            "Name,ID number\nJiří Dvořák,7100000\nAnn Lee,7100001\n",
        ),
        encoded("GBK", "姓名,学号\n王芳娜,7100000\n李子涵,7100001\n"),
    ] {
        for path in ["list.csv", "c/list.csv"] {
            let files = [(path, &list[..]), ("c/7100000.txt", code.as_bytes())];
            let error = try_grade(&exercise(), &files, ten_points()).expect_err("it is refused");
            assert!(error.ends_with("as “CSV UTF-8” or xlsx"), "{error}");
            // Whoever adds a file knows its name.
            assert!(path == "list.csv" || error.contains(path), "{error}");
        }
    }
}

#[test]
fn a_students_own_file_is_read_in_any_encoding() {
    let code = solution(7_100_000);
    for (path, text) in [
        ("c/7100000.txt", format!("Jiří: {code}")),
        ("7100000.txt", format!("Jiří: {code}")),
        ("c/7100000.csv", format!("Úkol;Kód\n1;{code}\n")),
    ] {
        let own = encoded("Windows-1250", &text);
        let files = [("list.csv", LIST.as_bytes()), (path, &own)];
        let sheet = try_grade(&exercise(), &files, ten_points()).expect(path);
        assert_eq!(points(&sheet)[0], "Jiří Dvořák 10", "{path}");
    }
}

#[test]
fn a_name_with_a_lost_letter_is_no_other_students_name() {
    let sheet = answered(
        &archive("Windows-1252", &[("René Li.txt", &solution(1))]),
        &json!({}),
    );
    assert_eq!(
        questions(&sheet)[0]["submission"]["key"],
        "c/Ren\u{fffd} Li.txt"
    );
    assert!(!points(&sheet)[1].contains("10"));
}

#[test]
fn folders_whose_names_become_equal_stay_separate() {
    let (good, bad) = (solution(1), failure(1));
    let mut files = vec![("Müller/a.txt", &*good), ("Möller/b.txt", &bad)];
    let sheet = answered(&archive("Windows-1252", &files), &json!({}));
    let keys: Vec<Value> = questions(&sheet)
        .iter()
        .map(|it| it["submission"]["key"].clone())
        .collect();
    let is_good = |key: &&str| key.ends_with("a.txt");
    let key = keys
        .iter()
        .filter_map(Value::as_str)
        .find(is_good)
        .expect("it is asked about");
    assert_eq!(keys.len(), 2);
    let advice = "unpack the archive first";
    assert!(sheet.review().contains(advice));
    let intact = answered(&archive("UTF-8", &files), &json!({}));
    assert!(!intact.review().contains(advice));

    // The answer still means the same file in a later archive.
    files.insert(0, ("Mäller/a.txt", &bad));
    let answers = json!({"submissions": {key: ["7100001"]}});
    let sheet = answered(&archive("Windows-1252", &files), &answers);
    assert!(points(&sheet)[1].starts_with("Ren Li 10"));
}

/// Version 0.9.4 read “Jiří” as “Jiøí”, and saved its answers under such names.
#[test]
fn a_saved_answer_applies_if_one_name_fits_it_in_its_ascii_letters() {
    let (good, bad) = (solution(1), failure(1));
    let files = [
        ("řešení.txt", &*good),
        ("pozdě/a.txt", &bad),
        ("pozdě/b.txt", "Hi"),
    ];
    let answers = json!({
        "submissions": {"c/øešení.txt": ["Ren Li, 7100001"], "c/pozdì/": ["王芳, 7100002"]},
        "points": {"Jiøí Dvoøák, 7100000": 7},
    });
    let sheet = answered(&archive("Windows-1250", &files), &answers);
    // The folder has a file without a code, which the teacher should see.
    assert_eq!(points(&sheet), ["Jiří Dvořák 7", "Ren Li 10", "王芳 0!"]);
    assert_eq!(sheet.questions(), "");
}

#[test]
fn a_saved_answer_that_may_mean_another_file_is_listed_for_review() {
    let code = solution(1);
    let one = json!({"submissions": {"c/Müller.txt": ["7100001"]}});
    let two = json!({"submissions": {"c/Müller.txt": ["7100001"], "c/Möller.txt": []}});
    let chinese = json!({"submissions": {"c/作业.txt": ["7100001"]}});
    for (label, names, answers, unused) in [
        (
            "Windows-1252",
            &["Müller.txt", "Möller.txt"][..],
            &one,
            "c/Müller.txt",
        ),
        ("Windows-1252", &["Möller.txt"], &two, "c/Müller.txt"),
        ("UTF-8", &["答案.txt"], &chinese, "c/作业.txt"),
    ] {
        let files: Vec<_> = names.iter().map(|name| (*name, &*code)).collect();
        let sheet = answered(&archive(label, &files), answers);
        assert!(!points(&sheet)[1].contains("10"), "{names:?}");
        assert!(sheet.review().contains(unused), "{}", sheet.review());
    }
}
