//! Tests where the painter puts shapes and panels. `picture.rs` tests its texts.

use raftarium_figures::story::{Painter, PictureOptions, StoryView};
use raftarium_sentence::Text;
use roxmltree::{Document, Node};

use super::{example, picture, played};

fn logs_only(text: &str, width: i32) -> Vec<String> {
    let options = PictureOptions {
        width,
        view: StoryView::Logs,
        ..PictureOptions::default()
    };
    Painter::new(&played(text), &options, &Text::english)
        .panels()
        .unwrap()
}

fn on_screen(text: &str) -> String {
    let screen = Painter::new(&played(text), &PictureOptions::default(), &Text::english).screen();
    let steps: String = screen.steps.into_iter().map(|step| step.picture).collect();
    format!("<all>{steps}</all>")
}

/// Returns the numbers in an attribute, without units or the letters of a path.
fn numbers(node: Node, attribute: &str) -> Vec<f64> {
    let is_separator = |character: char| character == ' ' || character.is_alphabetic();
    let parts = node.attribute(attribute).unwrap().split(is_separator);
    parts.filter_map(|part| part.parse().ok()).collect()
}

/// Returns the numbers of the first path that consists of these commands.
fn path(document: &Document, commands: &str) -> Vec<f64> {
    let found = document.descendants().find(|node| {
        let data = node.attribute("d").unwrap_or_default();
        data.chars()
            .filter(char::is_ascii_alphabetic)
            .eq(commands.chars())
    });
    numbers(found.unwrap(), "d")
}

#[test]
fn a_short_log_goes_below_the_lifelines_before_it_loses_entries() {
    let story = played("replicas: A B; A wins; A appends 10 entries; > End");
    for width in (500..800).step_by(50) {
        assert!(!picture::file(&story, width).contains('…'), "{width}");
    }
}

#[test]
fn panels_share_a_line_only_if_each_keeps_its_least_width() {
    // Two panels of 200 pixels and their gap need 408.
    for (width, expected) in [(407, "407"), (408, "200")] {
        let panels = logs_only("replicas: A B; A wins; > One; B wins; > Two", width);
        let first = Document::parse(&panels[0]).unwrap();
        assert_eq!(first.root_element().attribute("width"), Some(expected));
    }
}

#[test]
fn a_picture_on_screen_has_its_own_size_at_sixteen_pixels_per_em() {
    let markup = on_screen(&example("figure-8"));
    let document = Document::parse(&markup).unwrap();
    let pictures: Vec<_> = document
        .descendants()
        .filter(|node| node.has_tag_name("svg"))
        .collect();
    assert!(!pictures.is_empty());
    for picture in pictures {
        let pixels = ["width", "height"].map(|name| 16.0 * numbers(picture, name)[0]);
        assert_eq!(pixels.to_vec(), numbers(picture, "viewBox").split_off(2));
    }
}

#[test]
fn a_long_step_on_screen_wraps_within_the_width_and_shows_no_earlier_step() {
    let story = played(
        "replicas: A B C D; A wins; > One; B times out; D times out; B asks C; D asks A; \
         B asks A D; D asks B C; > Two",
    );
    for width in [280, 328, 360, 500] {
        let options = PictureOptions {
            width,
            ..PictureOptions::default()
        };
        let step = &Painter::new(&story, &options, &Text::english)
            .screen()
            .steps[1];
        let document = Document::parse(&step.picture).unwrap();
        let with_class = |class| {
            let nodes = document.descendants();
            nodes.filter(move |node| node.attribute("class") == Some(class))
        };
        for (names, columns) in with_class("names").zip(with_class("columns")) {
            let right = numbers(names, "viewBox")[2] + numbers(columns, "viewBox")[2];
            assert!(right <= f64::from(width), "{right} of {width}");
        }
        assert_eq!(with_class("exchange").count(), step.columns);
        assert_eq!(with_class("earlier").count(), 0);
    }
}

#[test]
fn a_column_with_signs_of_harm_stays_narrow() {
    let markup = on_screen(&example("figure-8-with-the-bug"));
    let document = Document::parse(&markup).unwrap();
    let widths = document
        .descendants()
        .filter(|node| node.attribute("class") == Some("exchange"))
        .filter_map(|column| column.descendants().find(|node| node.has_tag_name("rect")))
        .map(|area| numbers(area, "width")[0]);
    assert!(widths.reduce(f64::max).unwrap() < 300.0);
}

#[test]
fn the_wall_of_a_split_runs_between_the_texts_of_two_rows() {
    let panels = logs_only("replicas: A B C; A wins; split A; > End", 400);
    let document = Document::parse(&panels[0]).unwrap();
    let baseline = |words| {
        let text = document
            .descendants()
            .find(|node| node.text() == Some(words));
        numbers(text.unwrap(), "y")[0]
    };
    let [_, top, _, _, thickness, _] = path(&document, "MHmH")[..] else {
        panic!("a wall is a double line");
    };
    let letter_height = 10.0;
    assert!(baseline("term 1") < top);
    assert!(top + thickness < baseline("follower") - letter_height);
}

#[test]
fn the_arrow_of_a_cut_link_has_the_same_length_upwards_and_downwards() {
    let [down, up] = ["A -> B", "B -> A"].map(|link| {
        let svg = picture::file(&played(&format!("replicas: A B; cut {link}")), 760);
        let shaft = path(&Document::parse(&svg).unwrap(), "MV");
        shaft[2] - shaft[1]
    });
    assert!(down > 0.0 && (down + up).abs() < 0.5, "{down} and {up}");
}
