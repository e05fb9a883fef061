//! Tests the HTML of built figures for phones, decks and printed pages.

use raftarium_figures::blocks::{Block, BlockKind, Locale};
use raftarium_sentence::Text;
use roxmltree::{Document, Node};

const THREE_STEPS: &str =
    "replicas: A B C\nA wins\n> One.\nA crashes\n> Two.\n? B leads\nA restarts\n> Three.\n";
const ENGLISH: Locale = Locale {
    code: "en",
    translate: &Text::english,
};

fn built(kind: BlockKind, text: &str) -> String {
    let html = Block::check(kind, text, &[]).html(ENGLISH, None);
    html.unwrap().into_markup()
}

fn story_with(options: &str) -> String {
    built(BlockKind::Story, &format!("# {options}\n{THREE_STEPS}"))
}

fn with_class<'a>(document: &'a Document, class: &str) -> Vec<Node<'a, 'a>> {
    let has_class = |node: &Node| {
        let classes = node.attribute("class").unwrap_or_default();
        classes.split(' ').any(|name| name == class)
    };
    document.descendants().filter(has_class).collect()
}

fn texts<'a>(node: Node<'a, 'a>) -> Vec<&'a str> {
    let texts = node.descendants().filter(Node::is_text);
    texts.filter_map(|text| text.text()).collect()
}

#[test]
fn the_steps_after_a_set_up_count_from_one_but_a_range_keeps_its_numbers() {
    let with_set_up = built(
        BlockKind::Story,
        &THREE_STEPS.replace("> One.", "begin here"),
    );
    for (html, expected) in [
        (with_set_up, "Step 1 of 2"),
        (story_with("range=2-3"), "Step 2 of 3"),
    ] {
        let document = Document::parse(&html).unwrap();
        assert_eq!(texts(with_class(&document, "raft-count")[0]), [expected]);
    }
}

#[test]
fn a_slide_has_the_frames_of_a_page_but_no_buttons() {
    let frames = |html: &str| -> Vec<String> {
        let document = Document::parse(html).unwrap();
        let describe = |frame: &Node| {
            format!(
                "{:?}",
                ["class", "data-step"].map(|name| frame.attribute(name))
            )
        };
        with_class(&document, "raft-frame")
            .iter()
            .map(describe)
            .collect()
    };
    for options in ["", "answers", "step=2", "step=9", "range=2-3", "view=logs"] {
        let slide = story_with(&format!("layout=slide {options}"));
        assert_eq!(frames(&slide), frames(&story_with(options)), "{options}");
        assert!(slide.contains("raft-slide") && !slide.contains("<button"));
    }
}

#[test]
fn a_step_that_is_too_long_for_its_slide_gets_a_warning_at_its_caption() {
    let elections = "A wins\nB wins\n".repeat(10);
    let text = format!("# layout=slide\nreplicas: A B C D E\n{elections}> Long.\n");
    let mut block = Block::check(BlockKind::Story, &text, &[]);
    block.html(ENGLISH, None).unwrap();
    let lines: Vec<_> = block.findings.iter().map(|finding| finding.line).collect();
    assert_eq!(lines, [Some(23)]);
}

#[test]
fn the_view_for_print_leaves_the_messages_on_screen() {
    let html = story_with("print=logs");
    let document = Document::parse(&html).unwrap();
    let has_messages = |class| texts(with_class(&document, class)[0]).contains(&"RequestVote");
    assert!(has_messages("raft-screen") && !has_messages("raft-paper"));
}

#[test]
fn only_a_story_with_a_bug_has_its_switch() {
    let switch = r#"data-do="mend""#;
    let broken = built(
        BlockKind::Story,
        &format!("bug: commits-older-term\n{THREE_STEPS}"),
    );
    assert_eq!(broken.matches(switch).count(), 1);
    assert!(!story_with("").contains(switch));
}

#[test]
fn a_phone_shows_every_entry_of_a_long_table() {
    for length in [3, 12, 13, 30] {
        let text = format!("a: {}\nb: 50\nc:\n", "50 ".repeat(length));
        let html = built(BlockKind::Table, &text);
        let document = Document::parse(&html).unwrap();
        let picture = with_class(&document, "raft-narrow")[0]
            .first_child()
            .unwrap();
        let width = picture
            .attribute("viewBox")
            .unwrap()
            .split(' ')
            .nth(2)
            .unwrap();
        assert!(width.parse::<i32>().unwrap() <= 328, "{length}: {width}");
        let terms = texts(picture).into_iter().filter(|text| *text == "50");
        assert_eq!(terms.count(), length + 1);
    }
}
