//! Checks the fields of a lesson file that are around its parts: the teaching order and the closing card.

use serde::Deserialize;
use serde::de::IgnoredAny;

use super::files;

/// A file of `src/runs/lesson/chapters`, without the contents of its parts.
#[derive(Deserialize)]
struct Outline {
    parts: Vec<IgnoredAny>,
    order: Option<Vec<usize>>,
    #[serde(default)]
    practice: Vec<usize>,
    rule: Option<Card>,
}

/// The card that closes a lesson.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Card {
    title: String,
    lines: Vec<String>,
    section: String,
    thesis: Option<String>,
}

/// Returns the name and the outline of each lesson file.
fn outlines() -> Vec<(String, Outline)> {
    let mut outlines = Vec::new();
    for (path, text) in files("chapters") {
        let name = path.display().to_string();
        let outline = serde_json::from_str(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        outlines.push((name, outline));
    }
    outlines
}

#[test]
fn the_teaching_order_and_the_practice_list_every_part_once() {
    let mut orders = 0;
    for (name, outline) in outlines() {
        if let Some(mut order) = outline.order {
            orders += 1;
            order.extend(outline.practice);
            order.sort_unstable();
            let parts: Vec<usize> = (1..=outline.parts.len()).collect();
            assert_eq!(order, parts, "{name}");
        }
    }
    assert!(orders > 0);
}

#[test]
fn a_closing_card_has_a_title_a_section_and_two_to_five_lines() {
    let mut cards = 0;
    for (name, outline) in outlines() {
        if let Some(card) = outline.rule {
            cards += 1;
            assert!(!card.title.is_empty(), "{name}");
            assert!(card.section.contains('§'), "{name}: {}", card.section);
            assert!(card.thesis.is_none_or(|it| it.contains('§')), "{name}");
            assert!((2..=5).contains(&card.lines.len()), "{name}");
            assert!(card.lines.iter().all(|line| !line.is_empty()), "{name}");
        }
    }
    assert!(cards > 0);
}
