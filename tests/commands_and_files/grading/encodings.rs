//! Names in encodings other than UTF-8.

use super::files::zip;
use super::{exercise, points, solution, ten_points, try_grade};

fn encoded(label: &str, text: &str) -> Vec<u8> {
    let encoding = encoding_rs::Encoding::for_label(label.as_bytes()).expect("it is known");
    let (bytes, ..) = encoding.encode(text);
    bytes.into_owned()
}

/// Returns the table with the points, and the review.
fn graded(list: &[u8]) -> [String; 2] {
    let code = solution(7_100_000);
    let sheet = try_grade(
        &exercise(),
        &[("list.csv", list), ("c/7100000.txt", code.as_bytes())],
        ten_points(),
    )
    .expect("it has a code");
    [sheet.gradebook(), sheet.review()]
}

#[test]
fn a_list_in_an_older_encoding_keeps_its_names_and_the_guess_is_named() {
    for (label, headings, one, other) in [
        ("GBK", "姓名,学号", "王芳娜", "李子涵"),
        ("Shift_JIS", "氏名,学籍番号", "山田 太郎", "佐藤 さくら"),
        ("Windows-1251", "ФИО,Номер", "Анна Юрьева", "Пётр Иванов"),
        ("EUC-KR", "이름,학번", "김민준", "이서연"),
        ("Big5", "姓名,學號", "陳怡君", "許志豪"),
        ("Windows-1250", "Imię,Numer", "Łukasz Wąs", "Michał Król"),
        (
            "Windows-1252",
            "Nafn,Númer",
            "Þóra Guðmundsdóttir",
            "João O’Conceição",
        ),
    ] {
        for headings in [headings, "Name,ID number"] {
            let [table, review] = graded(&encoded(
                label,
                &format!("{headings}\n{one},7100000\n{other},7100001\n"),
            ));
            assert_eq!(
                table,
                format!("\u{feff}{headings},Points\n{one},7100000,10\n{other},7100001,\n")
            );
            assert!(
                review.contains(&format!("Its encoding seems to be {label}, ")),
                "{review}"
            );
        }
    }
}

#[test]
fn an_unknown_encoding_and_a_wrong_byte_get_a_warning() {
    let list = "Name,ID number\nΜαρία Παππά,7100000\n";
    let [_, review] = graded(list.as_bytes());
    assert!(!review.contains("encoding"));
    let [_, review] = graded(&encoded("Windows-1253", list));
    assert!(review.contains("“list.csv” is not in UTF-8. Its encoding"));
    let [table, review] = graded(&[list.as_bytes(), b"Zo\xeb Lee,7100001\n"].concat());
    assert!(
        table.contains("Μαρία Παππά") && review.contains("damaged UTF-8, which gives “Zo\u{fffd}”"),
        "{review}"
    );
}

#[test]
fn the_warning_quotes_a_name_that_shows_a_wrong_guess() {
    let list = "Name,ID number\nJiří Novák,7100000\nAleš Beneš,7100001\nJana Žáková,7100002\n";
    let [_, review] = graded(&encoded("Windows-1250", list));
    assert!(review.contains("which gives “Jiøí”"), "{review}");
}

#[test]
fn the_names_in_an_archive_are_decoded_and_the_guess_is_named() {
    // The second byte of 能 is a backslash.
    for (label, name) in [
        ("GBK", "王芳娜"),
        ("Shift_JIS", "能登太郎"),
        ("IBM866", "Анна Юрьева"),
    ] {
        let bytes = encoded(label, name);
        let blank = "?".repeat(bytes.len());
        let mut archive = zip(&[(&format!("{blank}.txt"), solution(7_100_000).as_bytes())]);
        while let Some(at) = archive
            .windows(bytes.len())
            .position(|window| window == blank.as_bytes())
        {
            archive[at..at + bytes.len()].copy_from_slice(&bytes);
        }
        let sheet =
            try_grade(&exercise(), &[("c.zip", &archive)], ten_points()).expect("it has a code");
        assert_eq!(points(&sheet), [format!("{name} 10")]);
        assert!(sheet.text().contains(label));
    }
}
