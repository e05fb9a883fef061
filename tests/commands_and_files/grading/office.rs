//! Workbooks and documents. The samples `libreoffice.*` were saved by `soffice` 7.4.

use raftarium_grading::Sheet;

use super::files::zip;
use super::{exercise, points, solution, students, ten_points, try_grade};

const LIST: &str = "Name,ID number\nAnn Lee,7100000\nBob Kim,7100001\n";

fn grade(files: &[(&str, &[u8])]) -> Sheet {
    try_grade(&exercise(), files, ten_points()).expect("they have a code")
}

fn relationship(id: usize, kind: &str, target: &str) -> String {
    format!(
        r#"<Relationship Id="r{id}" Type="http://purl.oclc.org/ooxml/officeDocument/relationships/{kind}" Target="{target}"/>"#
    )
}

/// Returns a workbook with a chart, and then a sheet for each table. No part has its usual name.
pub(super) fn workbook(tables: &[&str]) -> Vec<u8> {
    let mut tabs = vec![r#"<sheet name="Chart" r:id="r0"/>"#.to_owned()];
    let mut related = relationship(0, "chartsheet", "chart.xml");
    let mut parts = vec![("book/chart.xml".to_owned(), "<chartsheet/>".to_owned())];
    for (id, table) in (1..).zip(tables) {
        tabs.push(format!(r#"<sheet name="S{id}" r:id="r{id}"/>"#));
        related.push_str(&relationship(id, "worksheet", &format!("../{id}.xml")));
        let [start, end] = [r#"<c t="inlineStr"><is><t>"#, "</t></is></c>"];
        let row = |line: &str| {
            format!(
                "<row>{start}{}{end}</row>",
                line.replace(',', &[end, start].concat())
            )
        };
        let rows: String = table.lines().map(row).collect();
        parts.push((
            format!("{id}.xml"),
            format!("<worksheet><sheetData>{rows}</sheetData></worksheet>"),
        ));
    }
    parts.push((
        "book/main.xml".into(),
        format!("<workbook><sheets>{}</sheets></workbook>", tabs.concat()),
    ));
    for (name, related) in [
        ("book/_rels/main.xml.rels", related),
        (
            "_rels/.rels",
            relationship(0, "officeDocument", "/book/main.xml"),
        ),
    ] {
        parts.push((
            name.into(),
            format!("<Relationships>{related}</Relationships>"),
        ));
    }
    zip(&parts
        .iter()
        .map(|(name, xml)| (&**name, xml.as_bytes()))
        .collect::<Vec<_>>())
}

#[test]
fn each_sheet_of_a_saved_workbook_is_used_or_named_whatever_its_extension() {
    let code = solution(7_100_000);
    for name in ["list.xlsx", "list.xls", "list.csv", "list.zip", "list"] {
        let sheet = grade(&[
            (name, include_bytes!("cases/libreoffice.xlsx")),
            ("c/Ann Lee.txt", code.as_bytes()),
        ]);
        assert_eq!(
            sheet.gradebook(),
            "\u{feff}Name,Student number,Born,Remark,Points\r\n\
             Ann Lee,007100000,1999-03-01 00:00:00,a_x000D_b,10\r\n\
             Zoë Müller,S-07100001,2004-02-29 00:00:00,\"two\nlines\",\r\n"
        );
        let review = sheet.review();
        let unused: Vec<_> = review
            .lines()
            .filter_map(|line| line.split_once("”) was not used"))
            .filter_map(|(title, _)| title.rsplit('“').next())
            .collect();
        assert_eq!(unused, ["Last year", "Q&A", "Tutors"]);
    }
}

#[test]
fn a_saved_document_is_read_whatever_its_extension() {
    for bytes in [
        &include_bytes!("cases/libreoffice.docx")[..],
        include_bytes!("cases/libreoffice.odt"),
    ] {
        for extension in ["docx", "odt", "doc", "xlsx"] {
            let sheet = grade(&[
                ("list.csv", LIST.as_bytes()),
                (&format!("c/Ann Lee.{extension}"), bytes),
            ]);
            assert_eq!(points(&sheet), ["Ann Lee 10", "Bob Kim -"]);
            let text = students(&sheet)[0]["handed_in"][0]["text"].to_string();
            assert!(text.starts_with("\"Q&A My code: run.1."), "{text}");
        }
    }
}

#[test]
fn the_parts_of_a_document_are_found_through_their_relationships() {
    let code = format!("<w:p><w:t>{}</w:t></w:p>", solution(7_100_000));
    for [body, footer] in [[&*code, ""], ["", &code]] {
        let document = zip(&[
            (
                "_rels/.rels",
                relationship(1, "officeDocument", "/word/document2.xml").as_bytes(),
            ),
            (
                "word/document2.xml",
                format!("<w:document>{body}</w:document>").as_bytes(),
            ),
            (
                "word/_rels/document2.xml.rels",
                relationship(1, "footer", "./end.xml").as_bytes(),
            ),
            (
                "word/end.xml",
                format!("<w:ftr>{footer}</w:ftr>").as_bytes(),
            ),
        ]);
        assert_eq!(points(&grade(&[("c/Ann.docx", &document)])), ["Ann 10"]);
    }
}

#[test]
fn codes_on_every_sheet_count_and_a_note_about_one_sender_is_no_class_list() {
    let first = format!(
        "Name,ID number,Code\nAnn Lee,7100000,{}",
        solution(7_100_000)
    );
    let bobs = solution(7_100_001);
    for second in [
        format!("Name,ID number,Code\nBob Kim,7100001,{bobs}"),
        format!("Antwort,Name\n{bobs},Bob Kim"),
        format!("Bob Kim,7100001,{bobs}"),
    ] {
        let book = workbook(&[&first, &second, "Name,Extension\nAnn Lee,two days"]);
        let files = [("codes.xlsx", &*book), ("list.csv", LIST.as_bytes())];
        for sheet in [
            grade(&files),
            grade(&files[..1]),
            grade(&[("all.xlsx", &workbook(&[&first, &second, LIST]))]),
        ] {
            assert_eq!(sheet.solved(), (2, 2), "{}", sheet.text());
            assert!(
                sheet
                    .text()
                    .contains("(sheet “Chart”) was not used: it is a chart")
            );
        }
    }
}

#[test]
fn the_escapes_of_a_workbook_are_decoded_once() {
    let table = format!(
        "Name,Note,Code\nZo_x00EB_ _xD842__xDFB7_,a_x000A_b_x0009__x005F_x000D__x12,{}",
        solution(7_100_000)
    );
    let written = grade(&[("a.xlsx", &workbook(&[&table]))]).gradebook();
    assert!(
        written.contains("\nZoë 𠮷,\"a\nb\t_x000D__x12\","),
        "{written}"
    );
}

#[test]
fn a_text_is_read_under_a_spreadsheets_name_and_other_spreadsheets_are_refused_under_any() {
    let code = solution(7_100_000);
    let text: Vec<u8> = format!("\u{feff}{}", LIST.replace(',', "\t"))
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let submission = ("c/Ann Lee.docx", code.as_bytes());
    assert_eq!(
        points(&grade(&[("gc.xls", &text), submission])),
        ["Ann Lee 10", "Bob Kim -"]
    );
    for list in [
        ("list.zip", &include_bytes!("cases/libreoffice.ods")[..]),
        ("list.xlsx", include_bytes!("cases/libreoffice.xls")),
        ("list.xls", b"<table><tr><td>Ann Lee</td></tr></table>"),
    ] {
        let error =
            try_grade(&exercise(), &[list, submission], ten_points()).expect_err("it is not read");
        assert!(error.ends_with("save it as xlsx or CSV"), "{error}");
    }
}

#[test]
fn a_sheet_that_joins_the_class_only_by_its_headings_is_named() {
    let (code, dropped) = (solution(7_100_000), "Name,ID number\nCem Ay,7100002");
    for (tables, named, other) in [([LIST, dropped], "S2", "S1"), ([dropped, LIST], "S1", "S2")] {
        let sheet = grade(&[
            ("list.xlsx", &workbook(&tables)),
            ("c/Ann Lee.txt", code.as_bytes()),
        ]);
        let review = sheet.review();
        assert_eq!(sheet.solved(), (1, 3));
        assert!(
            review.contains(&format!("“{named}”) was added to the class"))
                && !review.contains(other),
            "{review}"
        );
    }
}

/// Returns a workbook with the answers of Ann and Bob in C4 and C5, which `rest` follows. The link `r1` has `target`.
fn answers([anns, bobs]: [&str; 2], rest: &str, target: &str) -> Vec<u8> {
    let row = |number: usize, name: &str, id: &str, answer: &str| {
        format!(
            r#"<row r="{number}"><c><v>{name}</v></c><c><v>{id}</v></c><c t="str">{answer}</c></row>"#
        )
    };
    let rows = [
        row(1, "Name", "ID number", "<v>Code</v>"),
        row(4, "Ann Lee", "7100000", anns),
        row(5, "Bob Kim", "7100001", bobs),
        row(
            6,
            "Cem Ay",
            "7100002",
            &format!("<v>{}</v>", solution(7_100_002)),
        ),
        row(7, "Di Wu", "7100003", ""),
    ];
    let sheet = format!(
        "<worksheet><sheetData>{}</sheetData>{rest}</worksheet>",
        rows.concat()
    );
    zip(&[
        (
            "xl/workbook.xml",
            br#"<workbook><sheet name="S" r:id="r1"/></workbook>"#,
        ),
        (
            "xl/_rels/workbook.xml.rels",
            relationship(1, "worksheet", "s.xml").as_bytes(),
        ),
        ("xl/s.xml", sheet.as_bytes()),
        (
            "xl/_rels/s.xml.rels",
            relationship(1, "hyperlink", target).as_bytes(),
        ),
    ])
}

#[test]
fn a_code_behind_a_hyperlink_counts_unless_the_cell_shows_another() {
    let (site, code) = ("https://example.org/", solution(7_100_000));
    let address = format!("{site}#{code}");
    let link = r#"<hyperlink ref="C4" r:id="r1"/>"#;
    let split = link.replace("/>", &format!(r#" location="{code}"/>"#));
    let formula = format!(r#"<f>HYPERLINK("{address}","My run")</f><v>My run</v>"#);
    let typed_over = format!("<v>{}</v>", super::failure(7_100_000));
    for (cell, rest, target, expected) in [
        ("<v>My run</v>", link, &*address, "Ann Lee 10"),
        ("<v>My run</v>", &split, site, "Ann Lee 10"),
        (&formula, "", site, "Ann Lee 10"),
        (&typed_over, link, &address, "Ann Lee 0"),
    ] {
        let sheet = grade(&[("a.xlsx", &answers([cell, ""], rest, target))]);
        assert_eq!(points(&sheet)[0], expected, "{cell} {rest}");
    }
}

#[test]
fn a_merged_code_counts_as_if_it_were_typed_into_each_of_its_rows() {
    let code = solution(7_100_000);
    let cell = format!("<v>{code}</v>");
    let marks = |cells, rest: &str| points(&grade(&[("a.xlsx", &answers(cells, rest, &code))]));
    let (typed, merge) = (marks([&cell, &cell], ""), r#"<mergeCell ref="C4:D5"/>"#);
    assert_ne!(marks([&cell, ""], ""), typed);
    assert_eq!(marks([&cell, ""], merge), typed);
    let linked = format!(r#"{merge}<hyperlink ref="C4" r:id="r1"/>"#);
    assert_eq!(marks(["<v>Our run</v>", ""], &linked), typed);
    let odd = ["", "4:5", "C5:C4", "ZZZZ4:é"]
        .map(|range| format!(r#"<mergeCell ref="{range}"/><hyperlink ref="{range}" r:id="r1"/>"#));
    assert_eq!(marks([&cell, ""], &odd.concat()), marks([&cell, ""], ""));
}
