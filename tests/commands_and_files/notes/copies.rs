//! Tests `notes --out`.

use pulldown_cmark::{Event, Parser, Tag};

use super::{FALSE_CLAIM, MARKUP, Notes, QUESTIONS, STORY, TABLE, findings, story, table};
use crate::program::{files_in, stderr, stdout};

const IMAGE: &str = concat!(
    r#"<picture><source media="(max-width: 640px)" srcset="./raft-a.md-1-narrow.svg" />"#,
    "![A story about Raft. (1) A leads.](./raft-a.md-1.svg)</picture>"
);

fn copied(bytes: impl AsRef<[u8]>) -> Notes {
    let notes = Notes::with("a.md", bytes);
    notes.run("a.md --out out", 0);
    notes
}

#[test]
fn all_other_bytes_stay_in_every_encoding() {
    let page = |block: &str| {
        format!("\u{feff}---\ntitle: É\n---\n\n{block}\n\nEnd  \t").replace('\n', "\r\n")
    };
    let encodings: [fn(&str) -> Vec<u8>; 4] = [
        |text| text.into(),
        |text| text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        |text| text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        |text| {
            text.chars()
                .flat_map(u8::try_from)
                .chain(0x80..=0xff)
                .collect()
        },
    ];
    for encode in encodings {
        let source = encode(&page(story(STORY).trim_end()));
        let notes = copied(&source);
        assert_eq!(notes.bytes("out/a.md"), encode(&page(IMAGE)));
        assert_eq!(notes.bytes("a.md"), source);
    }
    assert_eq!(
        findings("a.md", b"```raft-story\nreplicas: A\n> \xc9\n```", 2),
        ["1 error"]
    );
}

#[test]
fn an_image_joins_no_neighbour_and_stays_in_its_list_or_quotation() {
    for (prefix, page, expected) in [
        ("", "Text\n@\n---\n", "Text\n\n@\n\n---\n"),
        ("> ", "> Text\n> @\nAfter\n", "> Text\n> \n> @\n>\nAfter\n"),
        (
            "   ",
            "1. One\n2. @\n   More\n",
            "1. One\n2. @\n\n   More\n",
        ),
    ] {
        let block = story(STORY)
            .trim_end()
            .replace('\n', &format!("\n{prefix}"));
        assert_eq!(
            copied(page.replace('@', &block)).read("out/a.md"),
            expected.replace('@', IMAGE)
        );
    }
}

#[test]
fn markup_in_a_caption_stays_text() {
    let notes = Notes::with("a.md", story(MARKUP));
    notes.run("a.md --out out --images plain", 0);
    let (page, mut alt) = (notes.read("out/a.md"), String::new());
    for event in Parser::new(&page) {
        match event {
            Event::Text(text) => alt += &text,
            Event::Start(Tag::Paragraph | Tag::Image { .. }) | Event::End(_) => {}
            other => panic!("{other:?}"),
        }
    }
    assert!(
        alt.ends_with(MARKUP.split_once("\n> ").unwrap().1.trim_end()),
        "{alt}"
    );
    assert!(!page.contains(['{', '$']));
    let svg = notes.read("out/raft-a.md-1.svg");
    assert!(
        !roxmltree::Document::parse(&svg)
            .unwrap()
            .descendants()
            .any(|node| node.has_tag_name("script"))
    );
}

#[test]
fn the_style_turns_the_light_picture_into_the_dark_one() {
    let text = include_str!("../../../src/extras/figures/story/examples/figure-8-with-the-bug.txt");
    let notes = copied(story(text) + &story(&format!("# theme=dark\n{text}")));
    let adaptive = notes.read("out/raft-a.md-1.svg");
    let (light, style) = adaptive.split_once("<style>").unwrap();
    let dark = style
        .split('[')
        .skip(1)
        .fold(light.to_owned(), |svg, rule| {
            let parts: Vec<_> = rule.split(['\'', ':', '}']).collect();
            svg.replace(
                &format!("{}\"{}\"", parts[0], parts[1]),
                &format!("{}\"{}\"", parts[0], parts[3]),
            )
        });
    assert_eq!(dark + "</svg>\n", notes.read("out/raft-a.md-2.svg"));
}

#[test]
fn a_question_in_the_last_step_omits_nothing_and_gets_no_warning() {
    let notes = Notes::with("a.md", story("replicas: A B C\nA wins\n? A leads\n"));
    assert!(stdout(&notes.run("a.md --out exam", 0)).contains(" 0 warnings"));
}

#[test]
fn answers_appear_only_on_request() {
    let notes = Notes::with(
        "a.md",
        story(QUESTIONS) + &table(&format!("# quiz\n{TABLE}")),
    );
    assert!(
        stdout(&notes.run("a.md --out exam", 0))
            .contains("a.md:11: warning: The picture ends at this question.")
    );
    notes.run("a.md --out key --answers", 0);
    for (file, answer) in [
        ("a.md", "No. "),
        ("a.md", "can win"),
        ("raft-a.md-1.svg", "committed now"),
        ("raft-a.md-2.svg", "can win"),
    ] {
        let has_answer =
            ["exam", "key"].map(|folder| notes.read(&format!("{folder}/{file}")).contains(answer));
        assert_eq!(has_answer, [false, true], "{answer} in {file}");
    }
}

#[test]
fn the_language_of_a_block_wins_over_that_of_its_page() {
    let notes = copied(format!(
        "---\nlang: \"zh-CN\"\n---\n{}{}",
        story(STORY),
        story(&format!("# lang=en\n{STORY}"))
    ));
    assert!(notes.read("out/a.md").contains("![一个关于 Raft 的故事。"));
    assert!(notes.read("out/raft-a.md-1.svg").contains("任期"));
    assert!(!notes.read("out/raft-a.md-2.svg").contains("任期"));
}

#[test]
fn a_copy_is_complete_and_repeats_exactly_even_inside_the_notes() {
    let notes = Notes::with(
        "one/a b.html",
        format!("<p><raft-logs>{TABLE}</raft-logs></p>"),
    );
    notes.write("two/photo.png", [0xff, 0]);
    notes.run("one two --out out", 0);
    assert_eq!(notes.bytes("out/two/photo.png"), [0xff, 0]);
    let alt = "The replicas' logs, with the term of each entry. a: 1 1 2; b: 1 1; c: 1.";
    assert_eq!(
        notes.read("out/one/a b.html"),
        format!("<p><img src=\"./raft-a%20b.html-1.svg\" alt=\"{alt}\" /></p>")
    );
    let first = files_in(notes.0.path());
    notes.run(". --out out", 0);
    assert_eq!(files_in(notes.0.path()), first);
    // The author's own pages in that folder are still checked.
    notes.write("out/mine.md", story(FALSE_CLAIM));
    notes.run(". --out out", 1);
}

#[test]
fn only_unchanged_files_of_an_earlier_copy_are_replaced() {
    let notes = copied(story(STORY));
    notes.write("a.md", table(TABLE));
    notes.run("a.md --out out", 0);
    assert!(notes.read("out/a.md").contains("a: 1 1 2"));

    notes.write("out/a.md", "My edit");
    notes.write("mine/a.md", "My file");
    notes.write("wrong.md", story(FALSE_CLAIM));
    let before = files_in(notes.0.path());
    for (folder, reason) in [
        ("out", "is not as an earlier copy left it"),
        ("mine", "would be replaced"),
        ("mine/..", "its own source"),
    ] {
        assert!(stderr(&notes.run(&format!("a.md --out {folder}"), 2)).contains(reason));
    }
    assert!(stdout(&notes.run("a.md wrong.md --out new", 1)).ends_with("No copy was written.\n"));
    assert_eq!(files_in(notes.0.path()), before);
}

#[test]
fn a_picture_keeps_the_id_of_its_block_or_tag() {
    let notes = Notes::with("a.md", table(&format!("# id=a<b\n{TABLE}")));
    notes.write(
        "b.html",
        format!("<raft-story id=first>{STORY}</raft-story>"),
    );
    notes.run(". --out out", 0);
    assert!(
        notes
            .read("out/a.md")
            .starts_with(r#"<a id="a&#60;b"></a>!["#)
    );
    assert!(notes.read("out/b.html").contains(r#"<img id="first" "#));
}

#[test]
fn a_dash_names_no_folder() {
    let notes = Notes::with("a.md", table(TABLE));
    notes.run("a.md --out -", 2);
    assert!(!notes.0.path().join("-").exists());
}

#[test]
fn a_copy_is_still_ours_after_git_has_changed_its_line_ends() {
    for (written, checked_out) in [("\n", "\r\n"), ("\r\n", "\n")] {
        let notes = copied(story(STORY).replace('\n', written));
        for file in ["out/a.md", "out/raft-a.md-1.svg", "out/.raftarium-notes"] {
            notes.write(file, notes.read(file).replace(written, checked_out));
        }
        notes.write("a.md", table(TABLE));
        notes.run("a.md --out out", 0);
        assert!(notes.read("out/a.md").contains("a: 1 1 2"));
    }
}

#[test]
fn an_empty_file_is_replaced_and_force_replaces_an_edited_one_but_no_source() {
    let notes = copied(story(STORY));
    for (contents, arguments) in [("", "a.md --out out"), ("Mine", "a.md --out out --force")] {
        notes.write("out/a.md", contents);
        notes.run(arguments, 0);
        assert_eq!(notes.read("out/a.md").trim_end(), IMAGE);
    }
    notes.run("a.md --out . --force", 2);
    assert_eq!(notes.read("a.md"), story(STORY));
}

#[cfg(unix)]
#[test]
fn a_failed_write_keeps_the_old_picture_and_the_next_run_succeeds() {
    let notes = Notes::with("b.md", story(STORY));
    notes.write("a.txt", "first");
    notes.run(". --out out", 0);
    let picture = notes.read("out/raft-b.md-1.svg");

    // The limit allows the small file, and then refuses the picture.
    notes.write("a.txt", "second");
    notes.write("b.md", story(QUESTIONS));
    let limited = std::process::Command::new("sh")
        .args([
            "-c",
            "trap '' XFSZ; ulimit -f 2; exec \"$0\" notes . --out out",
        ])
        .arg(crate::program::command().get_program())
        .current_dir(&notes.0)
        .output()
        .unwrap();
    assert_eq!(limited.status.code(), Some(2));
    assert_eq!(notes.read("out/a.txt"), "second");
    assert_eq!(notes.read("out/raft-b.md-1.svg"), picture);

    notes.write("a.txt", "third");
    notes.run(". --out out", 0);
    assert_ne!(notes.read("out/raft-b.md-1.svg"), picture);
}
