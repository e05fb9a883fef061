//! Tests that a mark's words have a line to their own rings, and that those rings show each marked entry.

use raftarium_figures::story::{
    Mark, Painter, PerformedStep, PictureOptions, SlideArea, SlidePaging, StoryView,
};
use raftarium_sentence::Text;
use roxmltree::{Document, Node};

use super::emphasis::{every_picture, ringed};
use super::picture::{
    are_apart, assert_document_legible, bounds, content, encloses, file, in_picture, rings,
    visible_texts,
};
use super::played;
use super::slides::{AREAS, deck, texts};

/// The left, top, right and bottom of a shape.
type Edges = [f64; 4];

fn grown([left, top, right, bottom]: Edges, by: f64) -> Edges {
    [left - by, top - by, right + by, bottom + by]
}

fn between(one: [f64; 2], other: [f64; 2]) -> Edges {
    [
        one[0].min(other[0]),
        one[1].min(other[1]),
        one[0].max(other[0]),
        one[1].max(other[1]),
    ]
}

fn is_on(ring: Edges, point: [f64; 2]) -> bool {
    encloses(ring, between(point, point)) && !encloses(grown(ring, -1.0), between(point, point))
}

fn with_class<'a>(picture: Node<'a, 'a>, class: &'a str) -> impl Iterator<Item = Node<'a, 'a>> {
    (picture.descendants()).filter(move |node| node.attribute("class") == Some(class))
}

/// Returns the corners of a line, from its ring to its words.
fn corners(line: Node) -> [[f64; 2]; 5] {
    let parts = line.attribute("d").unwrap().split(['M', ' ', 'V', 'H']);
    let numbers: Vec<f64> = parts.filter_map(|part| part.parse().ok()).collect();
    [(0, 1), (0, 2), (3, 2), (3, 4), (5, 4)]
        .map(|(x, y)| in_picture(line, [numbers[x], numbers[y]]))
}

/// Returns the start of each line that ends at these words.
fn starts_of_lines(words: Node) -> Vec<[f64; 2]> {
    let lines: Vec<Edges> = words
        .children()
        .filter(Node::is_element)
        .map(bounds)
        .collect();
    let [left, top, ..] = lines[0];
    let right = lines.iter().map(|line| line[2]).fold(left, f64::max);
    // The painter allows for a bold font that is much wider than that of `bounds`.
    let near = [
        left - 3.0,
        top,
        right + 0.6 * (right - left) + 6.0,
        lines.last().unwrap()[3],
    ];
    with_class(words.parent().unwrap(), "ring-line")
        .map(corners)
        .filter(|&[.., end]| encloses(near, between(end, end)))
        .map(|[start, ..]| start)
        .collect()
}

/// True if two lines meet, although they have different words and lanes. Words that share a lane name their rings.
fn cross(one: &[[f64; 2]; 5], other: &[[f64; 2]; 5]) -> bool {
    let is_level = |corner: usize| (one[corner][1] - other[corner][1]).abs() < 0.5;
    let area = |piece: &[[f64; 2]]| grown(between(piece[0], piece[1]), 0.4);
    let meets = |piece| {
        other
            .windows(2)
            .any(|theirs| !are_apart(area(piece), area(theirs)))
    };
    !is_level(1) && !is_level(4) && one.windows(2).any(meets)
}

/// Checks that all words of marks have a line, which begins on a ring and crosses none of the picture's `texts`.
pub(super) fn assert_connected(picture: Node, texts: &[(Edges, String)], context: &str) {
    for words in with_class(picture, "ring-words") {
        assert!(
            !starts_of_lines(words).is_empty(),
            "“{}” has no line in {context}",
            content(words)
        );
    }
    let lines: Vec<_> = with_class(picture, "ring-line").map(corners).collect();
    for line in &lines {
        assert!(
            !lines.iter().any(|other| cross(line, other)),
            "two lines cross in {context}"
        );
        assert!(
            rings(picture).iter().any(|&ring| is_on(ring, line[0])),
            "{context}"
        );
        for piece in line.windows(2) {
            for (text, words) in texts {
                assert!(
                    are_apart(between(piece[0], piece[1]), grown(*text, -0.5)),
                    "a line crosses “{words}” in {context}"
                );
            }
        }
    }
}

/// Checks that the pictures of these steps are legible, that no marked entry is folded away, and that each ring has a
/// line to the words of its own mark.
pub(super) fn assert_legible_with_marks(markup: &str, steps: &[PerformedStep], context: &str) {
    let markup = format!("<all>{markup}</all>");
    let document = Document::parse(&markup).expect(context);
    assert_document_legible(&document, context);
    // The rings are drawn in the order of the marks, and neighbours share one.
    let mut marks = steps.iter().flat_map(|step| &step.marks).flat_map(|mark| {
        let runs = mark.replicas.chunk_by(|upper, lower| upper + 1 == *lower);
        runs.map(move |_| mark)
    });
    for picture in document
        .descendants()
        .filter(|node| node.has_tag_name("svg"))
    {
        let rings = rings(picture);
        if rings.is_empty() {
            continue;
        }
        let mut gaps = visible_texts(picture);
        gaps.retain(|(_, words)| words == "…");
        for ring in rings {
            let mark = marks.next().expect(context);
            let has_gap = gaps.iter().any(|(gap, _)| encloses(ring, *gap));
            assert!(
                mark.entries.is_none() || !has_gap,
                "{mark:?} is folded in {context}"
            );
            assert!(
                mark.words.is_empty() || has_line(picture, ring, mark),
                "{mark:?} has no line in {context}"
            );
        }
    }
    assert_eq!(marks.next(), None, "{context}");
}

fn has_line(picture: Node, ring: Edges, mark: &Mark) -> bool {
    let letters = |text: &str| text.replace(|sign: char| !sign.is_alphanumeric(), "");
    with_class(picture, "ring-words")
        .filter(|words| letters(&content(*words)).ends_with(&letters(&mark.words)))
        .flat_map(starts_of_lines)
        .any(|start| is_on(ring, start))
}

#[test]
fn words_have_a_line_to_their_ring_although_other_entries_are_nearer() {
    let text = "S1: 1 2 4, leader; S2: 1 2; S3: 1 2; S4: 1; S5: 1 3 3; S1 sends to S2 S3; \
        mark entries 2-3 at S1 S2 S3 > both safe; > Entry 3 commits entry 2 with it.";
    let story = played(text);
    let slides = AREAS.map(|area| {
        deck(&story, area, SlidePaging::Split)
            .slides
            .pop()
            .unwrap()
            .svg
    });
    for picture in every_picture(text).into_iter().chain(slides) {
        assert_legible_with_marks(&picture, &story.steps, text);
        assert_eq!(ringed(&picture), ["2 4 2 4 2 4"]);
    }
}

#[test]
fn a_column_of_a_slide_shows_all_five_entries() {
    let story = played(
        "S1: 1 1 2 4, leader; S2: 1 1 2 4; S3: 1 1 2 4; S4: 1 1; S5: 1 1 3 3 3; \
         mark entries 3-4 at S1 S2 S3 > both safe; > Entry 4 commits entry 3.",
    );
    let options = PictureOptions {
        view: StoryView::Logs,
        ..PictureOptions::default()
    };
    let area = SlideArea {
        width: 420,
        ..SlideArea::REVEAL
    };
    let deck = Painter::slides(
        &story,
        &options,
        &Text::english,
        area,
        SlidePaging::OnePerStep,
    )
    .unwrap();
    let slide = &deck.slides[0];
    for words in ["|1|2|3|4|5|", "|entries 3 to 4 at S1, S2,"] {
        assert!(texts(slide).contains(words), "{}", texts(slide));
    }
    assert_legible_with_marks(&slide.svg, &story.steps, "a column");
    assert!(deck.warnings.is_empty(), "{:?}", deck.warnings);
}

#[test]
fn roles_and_then_the_size_of_a_slide_give_way_to_marked_entries() {
    let story = played(
        "replicas: A B; A wins; A appends 14 entries; mark entries 4-11 at A > extra; > End",
    );
    let area = SlideArea {
        width: 420,
        ..SlideArea::REVEAL
    };
    let slide = deck(&story, area, SlidePaging::OnePerStep).slides.remove(0);
    for picture in [file(&story, 328), slide.svg] {
        assert_legible_with_marks(&picture, &story.steps, "a narrow picture");
        assert!(!picture.contains(">index<"));
    }
}

#[test]
fn a_range_that_fits_in_no_case_keeps_its_ends_and_the_roles() {
    let story =
        played("replicas: A B; A wins; A appends 90 entries; mark entries 20-70 at A; > End");
    let slide = deck(&story, SlideArea::FULL, SlidePaging::OnePerStep)
        .slides
        .remove(0);
    for picture in [file(&story, 328), slide.svg] {
        for words in [">20<", ">70<", ">index<"] {
            assert!(picture.contains(words), "{words}");
        }
    }
}

#[test]
fn the_narrowest_pictures_show_four_marked_commands() {
    let puts = "put x=1 at A; ".repeat(7);
    let text = format!(
        "replicas: A B C; A wins; {puts}split A; B wins; mark entries 1-4 > lost; mark B > new; mark C > voter; > End"
    );
    for picture in every_picture(&text) {
        assert_legible_with_marks(&picture, &played(&text).steps, &text);
    }
}

#[test]
fn rings_on_both_sides_of_another_mark_repeat_their_words() {
    let text = "A: 1 1 2; B: 1 1 3; C: 1 1 2; D: 1 1; E: 1 1; mark entry 3 at A C > alike; mark entry 3 at B > differs; > End";
    for picture in every_picture(text) {
        assert_eq!(picture.matches("alike<").count(), 2);
    }
}
