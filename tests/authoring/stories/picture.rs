//! Tests the painter. `www/tests` measures its texts again, with real fonts.

use raftarium_figures::story::{
    Bugs, Hidden, Painter, PictureOptions, StoryPerformance, StoryView, perform,
};
use raftarium_sentence::Text;
use roxmltree::{Document, Node};

use super::{events, example, played, pointing};

pub(super) fn options(width: i32) -> PictureOptions {
    PictureOptions {
        width,
        ..PictureOptions::default()
    }
}

fn drawn(story: &StoryPerformance, options: &PictureOptions) -> Result<String, String> {
    Painter::new(story, options, &Text::english)
        .file()
        .map_err(|reason| reason.english())
}

pub(super) fn file(story: &StoryPerformance, width: i32) -> String {
    drawn(story, &options(width)).unwrap()
}

pub(super) fn is_in(node: Node, class: &str) -> bool {
    node.ancestors()
        .any(|it| it.attribute("class") == Some(class))
}

pub(super) fn content(node: Node) -> String {
    node.descendants()
        .filter(Node::is_text)
        .filter_map(|it| it.text())
        .collect()
}

/// Returns the texts of each panel, each between bars, without the dimmed ones.
pub(super) fn panel_texts(svg: &str) -> Vec<String> {
    let document = Document::parse(svg).unwrap();
    let texts = |panel: Node| {
        let own = panel
            .descendants()
            .filter(|it| it.has_tag_name("text") && !is_in(*it, "earlier"));
        format!("|{}|", own.map(content).collect::<Vec<_>>().join("|"))
    };
    document
        .root_element()
        .children()
        .filter(|it| is_in(*it, "panel"))
        .map(texts)
        .collect()
}

fn panels(text: &str) -> Vec<String> {
    panel_texts(&file(&played(text), 760))
}

pub(super) fn message_ids(markup: &str) -> Vec<u64> {
    let document = Document::parse(markup).unwrap();
    let own = document.descendants().filter(|it| !is_in(*it, "earlier"));
    let mut ids: Vec<u64> = own
        .filter_map(|it| it.attribute("data-message")?.parse().ok())
        .collect();
    ids.sort_unstable();
    ids
}

/// Returns an attribute of an element, or else of its nearest ancestor that has it.
fn number(node: Node, name: &str) -> f64 {
    let value = node.ancestors().find_map(|outer| outer.attribute(name));
    value.unwrap().parse().unwrap()
}

/// Returns an element's `x` and `y` in the whole picture.
fn position(node: Node) -> [f64; 2] {
    in_picture(node, [number(node, "x"), number(node, "y")])
}

/// Converts a point of an element to one of the whole picture.
pub(super) fn in_picture(node: Node, [mut x, mut y]: [f64; 2]) -> [f64; 2] {
    for transform in node
        .ancestors()
        .filter_map(|outer| outer.attribute("transform"))
    {
        let (dx, dy) = transform["translate(".len()..transform.len() - 1]
            .split_once(' ')
            .unwrap();
        x += dx.parse::<f64>().unwrap();
        y += dy.parse::<f64>().unwrap();
    }
    [x, y]
}

/// Returns the left, top, right and bottom of a text. The widths are our own, for an ordinary font.
pub(super) fn bounds(text: Node) -> [f64; 4] {
    let [x, y] = position(text);
    let size = number(text, "font-size");
    assert!(size * 0.75 >= 7.0, "a text is under 7 pt");
    let em = |character| match character {
        _ if "ijltfrIJ .,:;|/()[]'!-".contains(character) => 0.28,
        '\u{2e80}'.. => 1.0,
        _ => 0.55,
    };
    let width = size * content(text).chars().map(em).sum::<f64>();
    let left = match text.attribute("text-anchor") {
        Some("end") => x - width,
        Some(_) => x - width / 2.0,
        None => x,
    };
    [left, y - 0.85 * size, left + width, y + 0.22 * size]
}

/// Returns the left, top, right and bottom of each ring of a mark.
pub(super) fn rings(picture: Node) -> Vec<[f64; 4]> {
    let edges = |ring| {
        let [x, y] = position(ring);
        [x, y, x + number(ring, "width"), y + number(ring, "height")]
    };
    picture
        .descendants()
        .filter(|node| node.attribute("class") == Some("ring"))
        .map(edges)
        .collect()
}

pub(super) fn encloses(outer: [f64; 4], inner: [f64; 4]) -> bool {
    outer[0] <= inner[0] && outer[1] <= inner[1] && inner[2] <= outer[2] && inner[3] <= outer[3]
}

pub(super) fn are_apart(one: [f64; 4], other: [f64; 4]) -> bool {
    one[2] <= other[0] || other[2] <= one[0] || one[3] <= other[1] || other[3] <= one[1]
}

/// Returns the bounds and the words of each text that is visible at rest.
pub(super) fn visible_texts(picture: Node) -> Vec<([f64; 4], String)> {
    picture
        .descendants()
        .filter(|node| node.has_tag_name("text") && node.has_children())
        .filter(|text| !text.ancestors().any(|group| group.has_attribute("display")))
        .map(|text| (bounds(text), content(text)))
        .collect()
}

/// Checks each `svg` element of some markup: nothing is clipped, no text or ring crosses a text, and the words of each
/// mark have a line to a ring.
pub(super) fn assert_legible(markup: &str, context: &str) {
    assert_document_legible(&Document::parse(markup).expect(context), context);
}

pub(super) fn assert_document_legible(document: &Document, context: &str) {
    for picture in document
        .descendants()
        .filter(|node| node.has_tag_name("svg"))
    {
        let mut view_box = picture.attribute("viewBox").unwrap().split(' ');
        let frame = [(); 4].map(|()| view_box.next().unwrap().parse().unwrap());
        let texts = visible_texts(picture);
        for (at, (text, words)) in texts.iter().enumerate() {
            assert!(encloses(frame, *text), "“{words}” is clipped in {context}");
            for (other, other_words) in &texts[..at] {
                assert!(
                    are_apart(*text, *other),
                    "“{words}” overlaps “{other_words}” in {context}"
                );
            }
        }
        pointing::assert_connected(picture, &texts, context);
        for ring in rings(picture) {
            assert!(encloses(frame, ring), "a ring is clipped in {context}");
            for (text, words) in &texts {
                assert!(
                    encloses(ring, *text) || are_apart(ring, *text),
                    "a ring crosses “{words}” in {context}"
                );
            }
        }
    }
}

/// Checks the views without lifelines, and the narrowest width, with and without the parts that an author can hide.
fn check_other_options(text: &str, story: &StoryPerformance) {
    // Random stories have their marks and their longest logs in the second half.
    let range = Some((story.steps.len() / 2 + 1, story.steps.len()));
    let nothing = Hidden::default();
    let everything = "legend,store,voters".parse().unwrap();
    for (width, view, hide) in [
        (280, StoryView::Logs, nothing),
        (Painter::COMPACT_WIDTH, StoryView::Logs, nothing),
        (1100, StoryView::Lifelines, everything),
    ] {
        let options = PictureOptions {
            range,
            view,
            hide,
            ..options(width)
        };
        let context = format!("{width} px with {hide:?} of\n{text}");
        let painter = || Painter::new(story, &options, &Text::english);
        let steps = &story.steps[story.steps.len() / 2..];
        let parts = painter().compact_figure().unwrap();
        let compact: String = parts.into_iter().map(|part| part.svg).collect();
        for markup in [painter().panels().unwrap().concat(), compact] {
            pointing::assert_legible_with_marks(&markup, steps, &context);
        }
    }
}

/// Checks that each message is drawn once, and that no text overlaps another or is clipped.
pub(super) fn check(text: &str, story: &StoryPerformance) {
    super::slides::check(text, story);
    let mut sent: Vec<u64> = events(story)
        .flat_map(|event| &event.messages)
        .map(|message| message.id)
        .collect();
    sent.sort_unstable();
    check_other_options(text, story);
    for width in [360, 760] {
        let (options, context) = (options(width), format!("{width} px of\n{text}"));
        let painter = Painter::new(story, &options, &Text::english);
        let on_screen: String = painter
            .screen()
            .steps
            .into_iter()
            .map(|step| step.picture)
            .collect();
        let panels = painter.panels().unwrap();
        for markup in [on_screen, panels.concat()] {
            pointing::assert_legible_with_marks(&markup, &story.steps, &context);
            assert_eq!(
                message_ids(&format!("<all>{markup}</all>")),
                sent,
                "{context}"
            );
        }
    }
}

#[test]
fn each_panel_says_what_happened() {
    for (lines, expected) in [
        ("A wins", "RequestVote|term 1; timeout; elected"),
        ("A wins; >; A sends to all", "AppendEntries|heartbeat"),
        ("A wins; >; A sends to B, lost", "lost"),
        (
            "A wins; >; A sends to B, reply lost",
            "reply|accepted; lost",
        ),
        (
            "A wins; A sends to B, delayed; >; the delayed message arrives",
            "from A, term 1",
        ),
        ("A times out; C times out; A asks C", "voted for C"),
        ("A wins; put x=7 at A", "x=7 waits; Client"),
        (
            "A wins; put x=7 at A; put y=8 at A; A -> B",
            "commit 2; OK; store; x=7|y=8",
        ),
        (
            "A wins; A appends 2 entries; A -> B; >; B wins; B -> C, once",
            "no entry 2; steps down",
        ),
        (
            "A wins; A appends 2 entries; B wins with C; B appends 1 entry; >; B -> A",
            "deletes entries 1–2",
        ),
        ("A reboots", "crash; restart"),
        ("split B", "A, C | B"),
        (
            "A wins; put x=7 at A; A -> B; A takes a snapshot; >; A -> C",
            "InstallSnapshot",
        ),
    ] {
        let panels = panels(&format!("replicas: A B C; {lines}; > End"));
        let last = &panels[panels.len() - 2];
        for words in expected.split("; ") {
            assert!(
                last.contains(&format!("|{words}|")),
                "{lines}: no {words} in {last}"
            );
        }
    }
}

#[test]
fn a_vote_that_does_not_decide_an_election_is_counted() {
    let panels = panels("replicas: A B C D E; A times out; >; A asks B; > End");
    // The state after the step names the role, and the lifeline does not repeat it.
    assert_eq!(panels[1].matches("|candidate|").count(), 1, "{panels:?}");
    assert!(panels[1].contains("|2 votes|"), "{panels:?}");
}

#[test]
fn a_picture_that_ends_at_a_question_keeps_the_start_of_its_range() {
    let story = played("replicas: A B C; A wins; > One; B wins; > Two; C wins; ? C leads");
    let options = PictureOptions {
        range: Some((2, 3)),
        answers: false,
        ..options(760)
    };
    let svg = drawn(&story, &options).unwrap();
    assert!(svg.contains("2. Two") && !svg.contains("1. One"));
}

#[test]
fn an_election_has_no_client_logs_or_stores_and_the_legend_only_its_marks() {
    let panels = panels("replicas: A B; A wins; > Done");
    assert!(
        panels[0].ends_with("|elected|leader|term 1|follower|term 1|1. Done|"),
        "{panels:?}"
    );
    assert!(panels[0].starts_with("|A|B|"));
    assert_eq!(panels[1], "|candidate|1|term|accepts|");
}

#[test]
fn figure_8_gives_equal_reasons_once_and_strikes_out_for_one_step() {
    let panels = panels(&(example("figure-8-with-the-bug") + "> Later"));
    assert_eq!(panels[4].matches("differs").count(), 1);
    assert_eq!(
        [4, 5].map(|step| panels[step].matches("|x=d|").count()),
        [1, 0]
    );
    assert!(
        panels[..6]
            .iter()
            .all(|panel| panel.starts_with("|Broken on purpose"))
    );
}

#[test]
fn an_exchange_has_the_fields_of_figure_2() {
    let story = played("replicas: A B C; A wins; put x=7 at A; A -> all, once; > End");
    let screen = Painter::new(&story, &options(760), &Text::english).screen();
    for fields in [
        "A → B, C: RequestVote(term=1, candidateId=A, lastLogIndex=0, lastLogTerm=0)",
        "B, C → A: reply(term=1, voteGranted=true)",
        "AppendEntries(term=1, leaderId=A, prevLogIndex=0, prevLogTerm=0, entries=[1(x=7)], leaderCommit=0)",
    ] {
        assert!(screen.steps[0].picture.contains(fields), "{fields}");
    }
    assert_eq!(screen.steps[0].columns, 5);
}

#[test]
fn an_author_chooses_the_steps_and_the_view() {
    let story = played(&example("figure-8"));
    let chosen = |range, view| {
        drawn(
            &story,
            &PictureOptions {
                range: Some(range),
                view,
                ..options(460)
            },
        )
    };
    let logs = panel_texts(&chosen((2, 3), StoryView::Logs).unwrap());
    assert!(
        logs.len() == 3 && logs[0].contains("|2. S1 leads") && !logs[0].contains("RequestVote")
    );
    let one = panel_texts(&chosen((1, 1), StoryView::Lifelines).unwrap());
    assert!(
        one.len() == 2
            && one[0].contains("|continued below|")
            && one[0].ends_with("|Everybody has entry 1.|")
    );
    assert_eq!(
        chosen((6, 9), StoryView::Logs).unwrap_err(),
        "The story has only 5 steps."
    );
}

#[test]
fn a_caption_formats_code_and_emphasis_and_nothing_else() {
    for (caption, html) in [
        (
            "`a<b *c*` **d** _e_",
            "<code>a&lt;b *c*</code> <strong>d</strong> <em>e</em>",
        ),
        ("这是**重点**。", "这是<strong>重点</strong>。"),
        (
            "**a `b`**",
            "<strong>a </strong><strong><code>b</code></strong>",
        ),
        (
            "2*f + 2*g, a_b_c, a * b * c, `x",
            "2*f + 2*g, a_b_c, a * b * c, `x",
        ),
        (r"\*a\* <img src=x> [a](b)", "*a* &lt;img src=x&gt; [a](b)"),
    ] {
        let story = played(&format!("replicas: A; > {caption}"));
        assert_eq!(
            Painter::new(&story, &options(760), &Text::english)
                .screen()
                .steps[0]
                .caption,
            html
        );
    }
}

#[test]
fn a_chinese_caption_fills_its_lines_and_keeps_its_punctuation_and_words() {
    for length in 10..24 {
        let caption = "字".repeat(length) + "，领导者（甲）降低nextIndex。";
        let lines =
            panel_texts(&file(&played(&format!("replicas: A; > {caption}")), 280)).remove(0);
        assert!(lines.replace('|', "").ends_with(&caption) && !lines.contains(&caption));
        for part in ["|1. 字", "字，", "（甲）", "nextIndex。"] {
            assert!(lines.contains(part), "{lines}");
        }
    }
}

#[test]
fn a_picture_translates_its_labels_but_not_the_authors_text() {
    let story =
        played("no-op: yes; replicas: a b c; a wins; a appends no-op; put x=1 at a; > My caption");
    let picture = Painter::new(&story, &options(760), &|text| text.english().to_uppercase())
        .file()
        .unwrap();
    for label in [">TERM 1<", ">NO-OP<", ">no-op<", ">x=1<", "My caption"] {
        assert!(picture.contains(label), "{label} is not in {picture}");
    }
}

#[test]
fn long_names_values_and_logs_stay_legible() {
    for long in [
        "W".repeat(63),
        "长".repeat(20),
        "replica-in-the-east-".into(),
    ] {
        let text = "replicas: @1 @2 @3; @1 wins term 120; put @=@ at @1; put y=@ at @1; put z=@ at @1; @1 -> all; \
            get y at @1; @1 -> @2; @1 appends 110 entries; @1 -> all, delayed; split @2; heal; @2 times out; @3 times out; \
            @2 asks all; the delayed message arrives; the reply arrives; @3 wins; put x=1 at @3; @3 -> all"
            .replace('@', &long);
        let story = played(&text);
        check(&text, &story);
        for view in [StoryView::Logs, StoryView::Lifelines] {
            for panel in Painter::new(
                &story,
                &PictureOptions {
                    view,
                    ..options(280)
                },
                &Text::english,
            )
            .panels()
            .unwrap()
            {
                assert_legible(&panel, &text);
            }
        }
    }
}

#[test]
fn a_long_log_shows_the_places_that_change() {
    let panels =
        panels("replicas: A B C; A wins; A appends 90 entries; >; A sends entry 40 to B; > End");
    for indexes in ["|1|2|", "|39|40|41|", "|…|", "|89|90|"] {
        assert!(panels[1].contains(indexes), "{}", panels[1]);
    }
}

#[test]
fn a_picture_grows_linearly_then_shows_only_logs_and_is_refused_at_last() {
    let bytes = |puts| {
        file(
            &played(&format!(
                "replicas: A B; A wins{}",
                "; put x=1 at A; A -> B".repeat(puts)
            )),
            760,
        )
        .len()
    };
    let (small, large) = (bytes(40), bytes(160));
    assert!(large < small * 9 / 2, "{small} and {large} bytes");

    let start = "replicas: A B C D E F G H I J K L M N O\nA wins\n";
    let busy = file(
        &played(&format!("{start}{}> End", "B reboots\n".repeat(400))),
        760,
    );
    assert!(busy.contains(">leader<") && !busy.contains("RequestVote"));

    let long = perform(
        &format!("{start}A appends 40 entries\n{}", ">\n".repeat(5_000)),
        Bugs::On,
    );
    assert!(
        drawn(&long, &options(760))
            .unwrap_err()
            .contains("Choose a range")
    );
    let range = Some((4_999, 5_000));
    assert_eq!(
        panel_texts(
            &drawn(
                &long,
                &PictureOptions {
                    range,
                    ..options(760)
                }
            )
            .unwrap()
        )
        .len(),
        3
    );
}
