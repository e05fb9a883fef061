//! Tests that a slide leaves out no message without a trace.

use raftarium_figures::story::{Slide, SlideArea, SlidePaging, StoryPerformance};

use super::picture::message_ids;
use super::played;
use super::slides::{deck, texts};

const REPAIR: &str =
    "rule: backs-up-by-one; A: 1 1 2 2 3 3; B: 1 1; C: 1 1 2 2 3 3; A wins; begin here";

/// Adds up the numbers before a noun, as in `4 refusals`.
fn counted(words: &str, noun: &str) -> usize {
    let before = words.match_indices(noun).map(|(at, _)| &words[..at]);
    before
        .filter_map(|start| start.rsplit(['|', ' ']).next()?.parse::<usize>().ok())
        .sum()
}

/// Checks that the slides of each step draw or count each of its messages, or say that they draw none.
pub(super) fn assert_traced(story: &StoryPerformance, slides: &[Slide], context: &str) {
    for (position, step) in story.steps.iter().enumerate() {
        let own = || slides.iter().filter(|slide| slide.step == position);
        let drawn: Vec<u64> = own().flat_map(|slide| message_ids(&slide.svg)).collect();
        let sent = || step.events.iter().flat_map(|event| &event.messages);
        let missing = || sent().filter(|message| !drawn.contains(&message.id));
        if missing().next().is_none() {
            continue;
        }
        let words: String = own().map(texts).collect();
        let context = format!("{words} of step {position} in {context}");
        let (picture, trace) = words.split_once("|Not drawn:").unwrap_or((&words, ""));
        let trace = trace.replace('|', " ");
        if trace.starts_with(" the messages of this step") {
            assert!(drawn.is_empty(), "{context}");
            continue;
        }
        // An answer counts each journey that its question has hidden. A delayed message has two, with one ID.
        if !step.questions.is_empty() && !trace.is_empty() {
            let delayed = sent().filter(|message| message.is_late).count();
            let least = missing().count();
            assert!(
                (least..=least + delayed).contains(&counted(&trace, " further")),
                "{context}"
            );
            continue;
        }
        // A request and its reply count as one.
        let refused = missing()
            .filter(|message| message.refusal.is_some())
            .count();
        let accepted = counted(&trace, " accepted") + counted(&trace, " heartbeat");
        assert_eq!(missing().count(), 2 * (refused + accepted), "{context}");
        if trace.is_empty() {
            // The number above a series includes its first refusals, which are drawn.
            let all = sent().filter(|message| message.refusal.is_some()).count();
            assert!(
                (refused + 1..=all).contains(&counted(picture, " refusals")),
                "{context}"
            );
        } else {
            assert_eq!(
                (counted(&trace, " refusal"), own().count()),
                (refused, 1),
                "{context}"
            );
        }
    }
}

/// Returns the texts of all slides, after checking their traces.
fn shown(text: &str, area: SlideArea, paging: SlidePaging) -> String {
    let story = played(text);
    let slides = deck(&story, area, paging).slides;
    assert_traced(&story, &slides, text);
    slides.iter().map(texts).collect()
}

#[test]
fn a_series_of_refusals_is_drawn_once_with_its_number() {
    let text = format!("{REPAIR}; A sends to B; > A lowers `nextIndex` after each refusal.");
    for (area, paging) in [
        (SlideArea::POWERPOINT, SlidePaging::Split),
        (SlideArea::REVEAL, SlidePaging::OnePerStep),
        (SlideArea::MARP, SlidePaging::OnePerStep),
    ] {
        let words = shown(&text, area, paging);
        assert!(
            words.contains("|4 refusals|") && !words.contains("no entry"),
            "{words}"
        );
    }
}

#[test]
fn a_follower_learns_of_a_commit_from_a_heartbeat_that_is_drawn_or_named() {
    let text = "replicas: A B C; A wins; begin here; isolate C; put x=1 at A; A sends to all; \
        x=1 is committed; mark A B > quorum: 2 of 3; > The leader still has a quorum.";
    let words = shown(text, SlideArea::POWERPOINT, SlidePaging::Split);
    assert!(
        words.contains("|Not drawn: 1 heartbeat that announces a commit.|"),
        "{words}"
    );
}

#[test]
fn a_refusal_is_omitted_only_to_keep_a_step_on_one_slide_and_without_a_line_of_its_own() {
    let start = "replicas: A B C D E; A wins; A appends 1 entry; A sends to B; begin here";
    let long = "B wins; A wins; ".repeat(3);
    for (lines, paging, is_drawn) in [
        ("B wins; B sends to C".into(), SlidePaging::OnePerStep, true),
        (
            format!("{long}A sends to C"),
            SlidePaging::OnePerStep,
            false,
        ),
        (
            format!("{long}{long}A sends to C"),
            SlidePaging::Split,
            true,
        ),
        (
            format!("{long}A sends to C, once; A sends to C"),
            SlidePaging::OnePerStep,
            true,
        ),
    ] {
        let words = shown(&format!("{start}; {lines}; > End"), SlideArea::FULL, paging);
        assert_eq!(words.contains("|no entry 1|"), is_drawn, "{words}");
        assert_eq!(
            words.contains("|Not drawn: 1 refusal.|"),
            !is_drawn,
            "{words}"
        );
    }
}

#[test]
fn a_slide_that_has_room_only_for_the_logs_says_so() {
    let text = format!(
        "{REPAIR}; A sends to B; {}> End",
        "C wins; A wins; ".repeat(12)
    );
    let words = shown(&text, SlideArea::MARP, SlidePaging::OnePerStep);
    assert!(words.contains("|Not drawn: the messages of this step.|"));
    assert_eq!(words.matches("Not drawn").count(), 1);
}

#[test]
fn each_cross_of_a_series_has_its_own_number() {
    let text = "rule: backs-up-by-one; A: 1 1 1 1 1 1; B: 1; C: 1; A wins; begin here; A sends to all; > End";
    let words = shown(text, SlideArea::FULL, SlidePaging::Split);
    assert!(words.contains("|10 refusals|"), "{words}");
    assert_eq!(words.matches("|5 times").count(), 2, "{words}");
}

#[test]
fn an_answer_shows_the_refusals_that_its_question_has_hidden() {
    let text = format!("{REPAIR}; A sends to B; ? B has 1 1 2 2 3 3");
    let words = shown(&text, SlideArea::POWERPOINT, SlidePaging::Split);
    assert!(words.contains("|4 refusals|"), "{words}");
}
