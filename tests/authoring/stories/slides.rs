//! Tests stories as slides.

use std::fs;

use raftarium_figures::story::{
    Bugs, Painter, PictureOptions, Slide, SlideArea, SlidePaging, Slides, StoryPerformance,
    StoryView, perform,
};
use raftarium_sentence::Text;
use roxmltree::Document;

use super::picture::{assert_legible, bounds, content, message_ids};
use super::{EXAMPLES, example, omissions, played, pointing};

pub(super) const AREAS: [SlideArea; 6] = [
    SlideArea::FULL,
    SlideArea::POWERPOINT,
    SlideArea::BEAMER,
    SlideArea::BEAMER_WIDE,
    SlideArea::REVEAL,
    SlideArea::MARP,
];

const FIVE: &str = "replicas: A B C D E; A wins";

fn with_options(story: &StoryPerformance, options: &PictureOptions) -> Slides {
    Painter::slides(
        story,
        options,
        &Text::english,
        SlideArea::FULL,
        SlidePaging::Split,
    )
    .unwrap()
}

pub(super) fn deck(story: &StoryPerformance, area: SlideArea, paging: SlidePaging) -> Slides {
    Painter::slides(
        story,
        &PictureOptions::default(),
        &Text::english,
        area,
        paging,
    )
    .unwrap()
}

fn split(text: &str) -> Vec<Slide> {
    with_options(&played(text), &PictureOptions::default()).slides
}

/// Returns the texts of a slide, each between bars.
pub(super) fn texts(slide: &Slide) -> String {
    let document = Document::parse(&slide.svg).unwrap();
    let texts = document
        .descendants()
        .filter(|node| node.has_tag_name("text"));
    format!("|{}|", texts.map(content).collect::<Vec<_>>().join("|"))
}

/// Returns the size of a slide's smallest text, in pixels of its area.
pub(super) fn smallest_text(slide: &Slide, area: SlideArea) -> f64 {
    let document = Document::parse(&slide.svg).unwrap();
    let view_box = document.root_element().attribute("viewBox").unwrap();
    let units: Vec<f64> = view_box
        .split(' ')
        .map(|part| part.parse().unwrap())
        .collect();
    let scale = (f64::from(area.width) / units[2]).min(f64::from(area.height) / units[3]);
    let texts = document
        .descendants()
        .filter(|node| node.has_tag_name("text"));
    let sizes = texts.filter_map(|text| {
        text.ancestors()
            .find_map(|node| node.attribute("font-size"))
    });
    let smallest = sizes.map(|size| size.parse().unwrap()).reduce(f64::min);
    // A size of exactly 20 pixels must not fail by a rounding error.
    smallest.unwrap() * scale + 1e-9
}

/// Checks that no text overlaps another or is clipped. Without a warning, each text has 19 pixels. Each mark is complete,
/// and each message leaves a trace. The random stories are checked by this too, each in one kind of deck.
pub(super) fn check(text: &str, story: &StoryPerformance) {
    let area = AREAS[text.len() % AREAS.len()];
    let paging = [SlidePaging::Split, SlidePaging::OnePerStep][text.len() / AREAS.len() % 2];
    let context = format!("{paging:?} in {area:?} of\n{text}");
    let Slides { slides, warnings } = deck(story, area, paging);
    // A split step has its marks only at its end.
    let has_rings = |slide: &Slide| slide.svg.contains("class=\"ring\"");
    for (position, step) in story.steps.iter().enumerate() {
        let mut own = slides.iter().filter(|slide| slide.step == position);
        assert_eq!(own.any(has_rings), !step.marks.is_empty(), "{context}");
    }
    for slide in &slides {
        if has_rings(slide) {
            pointing::assert_legible_with_marks(
                &slide.svg,
                &story.steps[slide.step..=slide.step],
                &context,
            );
        } else {
            assert_legible(&slide.svg, &context);
        }
        assert!(
            !warnings.is_empty() || smallest_text(slide, area) >= 19.0,
            "{context}"
        );
    }
    omissions::assert_traced(story, &slides, &context);
}

#[test]
fn a_restart_does_not_seem_to_undo_a_commit() {
    let slides = split(&format!(
        "{FIVE}; A appends 1 entry; A sends to all; > One; B reboots; > Two"
    ));
    assert!(!slides[1].svg.contains("fill-opacity"));
}

#[test]
fn a_mark_breaks_no_word() {
    let slides = split(&format!("{FIVE}; mark A > Überschreibungen; > One"));
    assert!(texts(&slides[0]).contains("|Überschreibungen|"));
}

#[test]
fn every_example_has_labels_of_twenty_pixels_in_every_kind_of_deck() {
    for file in fs::read_dir(EXAMPLES).unwrap() {
        let text = fs::read_to_string(file.unwrap().path()).unwrap();
        let story = played(&text);
        for area in AREAS {
            let Slides { slides, warnings } = deck(&story, area, SlidePaging::Split);
            assert!(warnings.is_empty(), "{warnings:?} in {area:?} of\n{text}");
            for slide in &slides {
                assert!(smallest_text(slide, area) >= 20.0, "{area:?} of\n{text}");
            }
        }
    }
}

#[test]
fn the_logs_stay_in_place_from_slide_to_slide() {
    let mut places = Vec::new();
    for slide in split(&example("figure-8")) {
        let document = Document::parse(&slide.svg).unwrap();
        let heading = document
            .descendants()
            .find(|node| node.text() == Some("index"));
        let view_box = document.root_element().attribute("viewBox");
        places.push(format!("{:?} in {view_box:?}", bounds(heading.unwrap())));
    }
    places.dedup();
    assert_eq!(places.len(), 1, "{places:?}");
}

#[test]
fn each_part_of_a_long_step_has_the_caption_and_the_state_so_far() {
    let elections = "B wins; A wins; ".repeat(10);
    let slides = split(&format!("{FIVE}; {elections}mark A > at last; > Rivals"));
    let (last, earlier) = slides.split_last().unwrap();
    assert!(!earlier.is_empty());
    for words in earlier.iter().map(texts) {
        assert!(
            words.contains("|Rivals|") && words.contains("|leader|"),
            "{words}"
        );
        assert!(
            !words.contains("term 21") && !words.contains("at last"),
            "{words}"
        );
    }
    for words in ["|Rivals|", "|RequestVote|", "|leader|term 21|", "|at last|"] {
        assert!(texts(last).contains(words), "{words}");
    }
}

#[test]
fn a_step_that_must_not_be_split_gets_a_warning_that_says_what_to_do() {
    for (rounds, problem) in [(3, "pixels"), (20, "only the logs")] {
        let elections = "B wins; A wins; ".repeat(rounds);
        let story = played(&format!("{FIVE}; > Short; {elections}> Long"));
        let Slides { slides, warnings } = deck(&story, SlideArea::REVEAL, SlidePaging::OnePerStep);
        assert_eq!((slides.len(), warnings.len()), (2, 1));
        assert!(smallest_text(&slides[0], SlideArea::REVEAL) >= 20.0);
        let warning = warnings[0].text.english();
        for words in ["Step 2", problem, "another caption"] {
            assert!(warning.contains(words), "{warning}");
        }
    }
}

#[test]
fn nine_replicas_get_one_warning_for_all_steps() {
    let story = played("replicas: A B C D E F G H I; A wins; > One; B wins; > Two");
    let Slides { slides, warnings } = deck(&story, SlideArea::POWERPOINT, SlidePaging::Split);
    assert_eq!((slides.len(), warnings.len()), (2, 1));
}

#[test]
fn a_question_is_shown_without_its_answer_first() {
    let text = "replicas: A B C; A wins; put x=1 at A; > One; A sends to B; ? x=1 is committed";
    let [_, open, answered] = &split(text)[..] else {
        panic!("a question adds one slide");
    };
    assert!(open.is_unanswered && !answered.is_unanswered);
    for secret in ["Yes", "commit 1", ">OK<"] {
        assert!(
            !open.svg.contains(secret) && !open.alt.contains(secret),
            "{secret}"
        );
        assert!(answered.svg.contains(secret), "{secret}");
    }
    let options = PictureOptions {
        answers: false,
        ..PictureOptions::default()
    };
    let slides = with_options(&played(text), &options).slides;
    assert!(slides.last().unwrap().is_unanswered);
}

#[test]
fn an_error_gets_the_last_slide() {
    for text in ["replicas: A B\nA wins\n> One\nB leads", "A wnis"] {
        let story = perform(text, Bugs::On);
        let last = with_options(&story, &PictureOptions::default())
            .slides
            .pop()
            .unwrap();
        assert_eq!(last.step, story.steps.len());
        assert!(last.alt.contains(&story.error.unwrap().message));
        assert_legible(&last.svg, text);
    }
}

#[test]
fn the_range_the_view_and_hidden_parts_are_obeyed() {
    let options = PictureOptions {
        range: Some((3, 4)),
        view: StoryView::Logs,
        hide: "store".parse().unwrap(),
        ..PictureOptions::default()
    };
    let slides = with_options(&played(&example("one-command")), &options).slides;
    let words = texts(&slides[0]);
    assert_eq!((slides.len(), slides[0].step), (2, 2));
    assert!(
        words.contains("|3 / 4|") && !words.contains("|store|"),
        "{words}"
    );
    assert!(message_ids(&slides[0].svg).is_empty());
}

#[test]
fn only_a_timeout_that_has_a_line_of_its_own_is_shown() {
    let slides = split("replicas: A B C; A wins; > One; B times out; B asks C; > Two");
    assert!(!texts(&slides[0]).contains("|timeout|"));
    assert!(texts(&slides[1]).contains("|timeout|"));
}

#[test]
fn labels_of_nineteen_pixels_get_no_warning() {
    let story = played(&format!("{FIVE}; > One"));
    for (height, pixels, count) in [(395, 19.0..20.0, 0), (375, 18.0..19.0, 1)] {
        let area = SlideArea {
            width: 1200,
            height,
        };
        let Slides { slides, warnings } = deck(&story, area, SlidePaging::OnePerStep);
        assert!(pixels.contains(&smallest_text(&slides[0], area)));
        assert_eq!(warnings.len(), count);
    }
}

#[test]
fn figure_8_fits_an_html_deck_without_a_warning() {
    for area in [SlideArea::REVEAL, SlideArea::MARP] {
        let warnings = deck(&played(&example("figure-8")), area, SlidePaging::OnePerStep).warnings;
        assert!(warnings.is_empty(), "{area:?}: {warnings:?}");
    }
}

#[test]
fn a_long_step_keeps_the_heartbeat_that_confirms_a_read() {
    let long = "B wins; A wins; ".repeat(5);
    let read = "put x=1 at A; get x at A; A sends to B C; the read returns 1";
    let slides = split(&format!("{FIVE}; {long}{read}; > Read"));
    let words: String = slides.iter().map(texts).collect();
    assert!(words.contains("|heartbeat|"), "{words}");
}

#[test]
fn each_slide_of_a_story_with_a_bug_says_so() {
    for slide in split(&example("figure-8-with-the-bug")) {
        assert!(texts(&slide).contains("|with a bug|"));
    }
}

#[test]
fn long_logs_captions_and_marks_lose_no_words_in_any_area() {
    let start = format!("{FIVE}; A appends 60 entries; A sends to all");
    for rest in [
        format!("> {}end", "many words ".repeat(30)),
        format!("> {} end", "领导者把条目复制给多数派。".repeat(12)),
        format!("mark B > {}end; >", "many words ".repeat(6)),
        "mark entry 2 at A B > start; mark entry 60 at A B > end; >".into(),
    ] {
        let story = played(&format!("{start}; {rest}"));
        for area in AREAS.into_iter().chain([SlideArea {
            width: 0,
            height: 0,
        }]) {
            for paging in [SlidePaging::Split, SlidePaging::OnePerStep] {
                // A caption that is too long follows the picture, which has the words of the marks.
                let slides = deck(&story, area, paging).slides;
                let worded = slides.iter().rfind(|slide| texts(slide).contains("end|"));
                assert_legible(&worded.expect(&rest).svg, &rest);
            }
        }
    }
}

#[test]
fn a_question_with_long_premises_keeps_its_picture() {
    let set_up = "A appends 1 entry; A sends to all; ".repeat(40);
    let slides = split(&format!(
        "{FIVE}; {set_up}begin here; A crashes; ? entry 1 is committed > Safe?"
    ));
    let question = texts(slides.iter().rfind(|slide| slide.is_unanswered).unwrap());
    assert!(
        question.contains("Safe?") && question.contains("|index|"),
        "{question}"
    );
}

#[test]
fn an_answer_takes_one_slide_however_long_its_step_is() {
    let restarts = "E crashes; E restarts; ".repeat(10);
    for lines in [
        "? B can win",
        "B wins; ? B leads",
        "A appends; A -> all; ? entry 1 is committed",
    ] {
        let story = played(&format!("{FIVE}; begin here; {restarts}{lines}"));
        let Slides {
            mut slides,
            warnings,
        } = with_options(&story, &PictureOptions::default());
        omissions::assert_traced(&story, &slides, lines);
        let answer = texts(&slides.pop().unwrap());
        assert!(
            answer.contains("|Yes. ") && answer.contains("|leader|"),
            "{answer}"
        );
        assert!(slides.len() > 1 && slides.iter().all(|slide| slide.is_unanswered));
        assert!(warnings.is_empty(), "{warnings:?}");

        // Without the asking slides, the answered ones must show the step.
        let slides = with_options(&story, &PictureOptions::default().for_deck()).slides;
        assert!(!slides[0].is_unanswered && texts(&slides[0]).contains("|crash|"));
    }
}

#[test]
fn a_question_shrinks_a_little_to_stay_below_its_messages() {
    let story = played(&format!(
        "{FIVE}; begin here; put x=1 at A; A -> B; > One copy is sent.; ? B has 1"
    ));
    let slides = deck(&story, SlideArea::POWERPOINT, SlidePaging::Split).slides;
    let asking = texts(&slides[0]);
    assert_eq!(slides.len(), 2);
    assert!(
        asking.contains("|AppendEntries|") && asking.contains("B has 1"),
        "{asking}"
    );
}

#[test]
fn a_lecturers_question_takes_two_slides_in_powerpoint() {
    let mut slides = deck(
        &played(super::premises::NEWCOMER),
        SlideArea::POWERPOINT,
        SlidePaging::Split,
    )
    .slides;
    slides.retain(|slide| slide.step == 1);
    assert_eq!(slides.len(), 2);
    assert!(texts(&slides[0]).contains("|AppendEntries|"));
    assert!(
        slides[1]
            .alt
            .ends_with("No. x=1 is entry 3 of A. A knows of only 2 of the 3 copies that it needs.")
    );
}

#[test]
fn the_number_of_a_step_leaves_the_corner_to_the_arrows_of_reveal_js() {
    let story = played(&format!("{FIVE}; > One; A crashes; > Two"));
    let slides = deck(&story, SlideArea::REVEAL, SlidePaging::OnePerStep).slides;
    let document = Document::parse(&slides[0].svg).unwrap();
    let view_box = document.root_element().attribute("viewBox").unwrap();
    let width: f64 = view_box.split(' ').nth(2).unwrap().parse().unwrap();
    let number = document
        .descendants()
        .find(|node| node.text() == Some("1 / 2"));
    let [_, _, right, _] = bounds(number.unwrap());
    assert!(right < 0.94 * width);
}
