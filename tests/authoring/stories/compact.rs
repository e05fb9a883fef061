//! Tests the compact figure for paper, and the division of figures into pages.

use raftarium_figures::story::{Bugs, FigurePart, Painter, PictureOptions, perform};
use raftarium_sentence::Text;
use roxmltree::Document;

use super::picture::{assert_legible, options, panel_texts};
use super::{example, played};

// The size of the text on a page of LaTeX's `article`.
const PAGE_WIDTH_PT: i32 = 345;
const PAGE_HEIGHT_PT: i32 = 550;

/// Draws a story, and checks that each part is legible on a page.
fn figure(text: &str) -> Vec<FigurePart> {
    let parts = Painter::new(
        &played(text),
        &options(Painter::COMPACT_WIDTH),
        &Text::english,
    )
    .compact_figure()
    .unwrap();
    for part in &parts {
        assert_legible(&part.svg, text);
        assert!(height_pt(part) < PAGE_HEIGHT_PT, "{text}");
        let document = Document::parse(&part.svg).unwrap();
        for size in document
            .descendants()
            .filter_map(|node| node.attribute("font-size"))
        {
            assert!(size.parse::<i32>().unwrap() * PAGE_WIDTH_PT / part.width >= 7);
        }
    }
    parts
}

fn height_pt(part: &FigurePart) -> i32 {
    (part.height * PAGE_WIDTH_PT + part.width - 1) / part.width
}

fn texts(part: &FigurePart) -> String {
    panel_texts(&part.svg).concat()
}

#[test]
fn figure_8_takes_a_third_of_a_page_with_its_captions_marks_and_legend() {
    let parts = figure(&example("figure-8"));
    assert_eq!(parts.len(), 1);
    let height = height_pt(&parts[0]);
    assert!(height <= PAGE_HEIGHT_PT / 3, "{height} pt");
    let texts = texts(&parts[0]);
    for words in [
        "|5. term 5|",
        "|x=b|",
        "|overwritten|",
        "Everybody has",
        "|leader|crashed|committed|",
    ] {
        assert!(texts.contains(words), "{words} is not in {texts}");
    }
    assert!(parts[0].alt.english().contains("3 of 5"));
}

#[test]
fn joint_consensus_takes_two_lines_of_steps_and_names_the_voters_once_a_step() {
    let parts = figure(&example("figure-11"));
    assert_eq!(parts.len(), 1);
    assert_eq!(panel_texts(&parts[0].svg).len(), 2);
    assert_eq!(texts(&parts[0]).matches("|voters").count(), 6);
    assert!(texts(&parts[0]).contains("|voters for S1:"));
}

#[test]
fn twelve_steps_with_long_logs_fit_on_one_page() {
    let steps = "; A appends 3 entries; A -> all; > More entries.".repeat(12);
    assert_eq!(
        figure(&format!("replicas: A B C D E; A wins{steps}")).len(),
        1
    );
}

#[test]
fn a_long_story_is_divided_into_pages_that_keep_every_step() {
    for caption in [
        "A long caption about C~old~. ".repeat(6),
        "领导者复制日志。".repeat(9),
    ] {
        let step = format!("; A appends 3 entries; A -> B C D; > {caption}");
        let parts = figure(&format!(
            "replicas: A B C D E F G; A wins{}",
            step.repeat(12)
        ));
        assert!(parts.len() > 1);
        for number in 1..=12 {
            let part = parts
                .iter()
                .find(|part| texts(part).contains(&format!("|{number}. term 1|")));
            assert!(part.unwrap().alt.english().contains(&format!("({number})")));
        }
    }
}

#[test]
fn the_authors_labels_replace_the_numbers_and_a_deposed_leader_shows_its_term() {
    let parts = figure("A: 1; B: 1; C: 1; A wins term 2; > (a) One; split A; B wins; > (b2) Two");
    let texts = texts(&parts[0]);
    for words in [
        "|(a) term 2|",
        "|(b2) term 3|",
        "|term 2|",
        "|(a)\u{a0}One  (b2)\u{a0}Two|",
    ] {
        assert!(texts.contains(words), "{words} is not in {texts}");
    }
}

#[test]
fn an_open_question_hides_its_answer_and_an_error_is_shown() {
    let options = PictureOptions {
        answers: false,
        ..options(Painter::COMPACT_WIDTH)
    };
    let draw = |story| {
        Painter::new(&story, &options, &Text::english)
            .compact_file()
            .unwrap()
    };
    let asking = draw(played(
        "replicas: A B; A wins; put x=1 at A; A -> B; ? x=1 is committed; B wins; > Later",
    ));
    assert!(asking.contains("Is this true?"));
    assert!(
        !["Yes", "Later", ">committed<"]
            .iter()
            .any(|spoiler| asking.contains(spoiler))
    );
    for text in ["replicas: A B\nA leads", "replicas: A B\nnonsense"] {
        assert!(draw(perform(text, Bugs::On)).contains("Line 2"));
    }
}

#[test]
fn the_legend_stays_with_the_last_step_at_any_height_of_the_page() {
    let story = played("replicas: A B; A wins; > One; B wins; > Two; A wins; > Three");
    for height in (200..600).step_by(20) {
        let parts = Painter::new(&story, &options(760), &Text::english)
            .parts(height)
            .unwrap();
        let last = texts(parts.last().unwrap());
        assert!(last.contains("Three") && last.contains("accepts"));
        assert!(parts.iter().all(|part| part.height <= height), "{height}");
    }
}

#[test]
fn wide_steps_fold_the_entries_that_were_settled_before_unless_they_are_marked() {
    let start =
        "replicas: A B; A wins; A appends 8 entries; A -> B; A -> B; > One; A appends 1 entry";
    for (mark, indexes) in [("9", "|2. term 1||9|"), ("7", "|2. term 1||7|8|9|")] {
        let texts = texts(&figure(&format!("{start}; mark entry {mark} at A; > Two"))[0]);
        assert!(
            texts.contains("|1. term 1|1|2|3|") && texts.contains(indexes),
            "{texts}"
        );
    }
}
