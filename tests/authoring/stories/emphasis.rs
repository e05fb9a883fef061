//! Tests that a picture makes its point: it rings what the author marks, and leaves out what distracts.

use raftarium_figures::story::{Painter, PictureOptions, StoryView};
use raftarium_sentence::Text;
use roxmltree::Document;

use super::picture::{assert_legible, encloses, file, options, panel_texts, rings, visible_texts};
use super::{example, played};

const START: &str = "replicas: A B C D E; A wins; put x=1 at A; put y=2 at A; A -> B D";

/// Returns the texts inside each ring.
pub(super) fn ringed(markup: &str) -> Vec<String> {
    let document = Document::parse(markup).unwrap();
    let mut contents = Vec::new();
    for picture in document
        .descendants()
        .filter(|node| node.has_tag_name("svg"))
    {
        for ring in rings(picture) {
            let inside = visible_texts(picture)
                .into_iter()
                .filter(|(text, _)| encloses(ring, *text));
            contents.push(inside.map(|(_, words)| words).collect::<Vec<_>>().join(" "));
        }
    }
    contents
}

/// Draws a story in every view at several widths, and checks that each picture is legible.
pub(super) fn every_picture(text: &str) -> Vec<String> {
    let story = played(text);
    let mut pictures = Vec::new();
    for width in [280, 360, 760, 1200] {
        for view in [StoryView::Lifelines, StoryView::Logs] {
            let options = PictureOptions {
                view,
                ..options(width)
            };
            let painter = Painter::new(&story, &options, &Text::english);
            let steps: String = painter
                .screen()
                .steps
                .into_iter()
                .map(|step| step.picture)
                .collect();
            pictures.push(format!("<all>{steps}</all>"));
            pictures.push(painter.file().unwrap());
        }
        pictures.push(
            Painter::new(&story, &options(width), &Text::english)
                .compact_file()
                .unwrap(),
        );
    }
    for picture in &pictures {
        assert_legible(picture, text);
    }
    pictures
}

#[test]
fn neighbours_share_a_ring_which_lasts_for_one_step() {
    for picture in every_picture(&format!(
        "{START}; mark entry 2 at A B D > <3 of 5>; > One; > Two"
    )) {
        assert_eq!(ringed(&picture), ["1 y=2 1 y=2", "1 y=2"]);
        assert_eq!(picture.matches("&lt;3 of 5&gt;").count(), 1);
    }
}

#[test]
fn a_replica_without_a_log_is_ringed_and_its_words_stay_whole() {
    for picture in every_picture(
        "replicas: A B C; A wins with B; C crashes; mark C > unreachable for now; > End",
    ) {
        assert!(matches!(&ringed(&picture)[..], [only] if only.ends_with("term 0")));
        assert!(picture.contains("unreachable"));
    }
}

#[test]
fn a_long_log_keeps_its_marked_entry() {
    let text = "replicas: A B; A wins; A appends 40 entries; put x=7 at A; A appends 40 entries; mark entry 41 at A; > End";
    for picture in every_picture(text) {
        assert_eq!(ringed(&picture), ["1 x=7"]);
    }
}

#[test]
fn rings_cross_no_overwritten_entry() {
    for rows in ["A", "B", "A C"] {
        every_picture(&format!(
            "A: 1 1 1 1 1; B: 1 2 2 2 2; C: 1 1 1 1 1; D: 1; E: 1; B wins; B -> all; mark entries 2-3 at {rows} > new; > End"
        ));
    }
}

#[test]
fn words_name_their_ring_in_full_only_if_their_lines_run_together() {
    let marked =
        |marks| panel_texts(&file(&played(&format!("{START}; {marks}; > End")), 1200)).remove(0);
    let two = "mark entry 1 at B > old; mark entry 2 at B > new";
    let three = format!("{two}; mark B > slow");
    for words in ["|old|", "|new|"] {
        assert!(marked(two).contains(words));
    }
    for words in ["|entry 1 at B: old|", "|entry 2 at B: new|", "|B: slow|"] {
        assert!(marked(&three).contains(words));
    }
}

#[test]
fn a_screen_reader_hears_the_marks() {
    let story = played(&format!("{START}; mark entry 2 at A B > in C~old~; > End"));
    let options = options(760);
    let painter = Painter::new(&story, &options, &Text::english);
    let on_screen = painter.screen().steps.remove(0).description;
    for text in [on_screen, painter.parts(i32::MAX).unwrap()[0].alt.english()] {
        assert!(
            text.contains("entry 2 at A and B") && text.contains("in C_old"),
            "{text}"
        );
    }
}

#[test]
fn each_hidden_part_is_missing_from_every_view_and_the_others_stay() {
    let story = played(&example("figure-11"));
    let parts = [
        ("legend", ">committed<"),
        ("store", ">store<"),
        ("voters", "&amp; S3"),
    ];
    for (hidden, hidden_text) in parts {
        for width in [360, 1200] {
            let options = PictureOptions {
                hide: hidden.parse().unwrap(),
                ..options(width)
            };
            let painter = || Painter::new(&story, &options, &Text::english);
            let screen = painter().screen();
            for picture in [
                screen.legend + &screen.steps[2].picture,
                painter().file().unwrap(),
            ] {
                for (part, text) in parts {
                    assert_eq!(
                        picture.contains(text),
                        part != hidden,
                        "{part} with hide={hidden}"
                    );
                }
            }
            assert!(!painter().compact_file().unwrap().contains(hidden_text));
        }
    }
}

#[test]
fn figure_8_shows_the_overwritten_entry_in_full_and_has_seven_keys() {
    let panels = panel_texts(&file(&played(&example("figure-8")), 760));
    assert!(panels[4].contains("|old 2|") && !panels[3].contains("|old 2|"));
    assert_eq!(panels[4].matches("|2|x=b|").count(), 3);
    assert_eq!(
        panels[5],
        "|candidate|1|term|accepts|refuses|committed|not known here to be committed|new|"
    );
}

#[test]
fn each_configuration_is_written_once_and_a_newcomer_is_named_so() {
    let story = played(
        "replicas: A B C; spares: D E; bug: newcomers-vote; A wins; A appends 1 entry; A -> all; > One; A adds D; A -> B; > Two",
    );
    let panels = panel_texts(&file(&story, 360));
    let counts = |words| [0, 1].map(|step| panels[step].matches(words).count());
    assert_eq!(counts("|voters: A B C|"), [1, 0]);
    assert_eq!(counts("|voters for "), [0, 2]);
    assert_eq!(counts("|not a member|"), [2, 1]);
    assert_eq!(counts("|new voter|"), [0, 1]);
}
