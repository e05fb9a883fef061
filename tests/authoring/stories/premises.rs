//! Tests the facts that stand before a question.

use raftarium_figures::story::{Painter, PictureOptions, StoryView, UnansweredStep};
use raftarium_sentence::Text;

use super::played;

/// A lecturer's story, whose question depends on none of its settings and on no line of its set-up.
pub(super) const NEWCOMER: &str = "replicas: A B C; spares: D; rule: newcomers-vote; check-quorum: yes; no-op: yes; \
    A wins; A sends to all; D crashes; begin here; isolate C; > Two of three are enough.; \
    A adds D; put x=1 at A; A sends to B; mark D > has not started; ? x=1 is committed; \
    A steps down; > Two of four are not, so the leader steps down.";

const HIDDEN: &str = "The results of this step are not drawn yet.";

fn open_step(text: &str, view: StoryView) -> UnansweredStep {
    let options = PictureOptions {
        view,
        ..PictureOptions::default()
    };
    let steps = Painter::new(&played(text), &options, &Text::english)
        .screen()
        .steps;
    steps.into_iter().find_map(|step| step.unanswered).unwrap()
}

#[test]
fn the_settings_and_the_set_up_that_do_not_matter_are_only_in_the_narration() {
    let open = open_step(NEWCOMER, StoryView::Lifelines);
    assert_eq!(open.step.warning, "Cut links: A – C, B – C, C – D.");
    for fact in ["no-op", "Check quorum", "D crashes"] {
        assert!(open.narration[0].contains(fact), "{fact}");
    }
}

#[test]
fn a_question_states_only_what_it_depends_on_and_is_not_drawn() {
    for (lines, expected) in [
        ("A: 1 1; B: 1; ? B can win", ""),
        (
            "no-op: yes; A wins; A -> B; begin here; A crashes; ? C can win",
            "",
        ),
        (
            "pre-vote: yes; A wins; A -> B; begin here; ? C can win",
            "Pre-vote is on. Before the first step: A sends to B.",
        ),
        (
            "A wins; A appends; A -> all; A appends; A -> B, reply lost; begin here; ? entry 2 is committed",
            "Before the first step: A sends to B. Any reply to that is lost.",
        ),
        (
            "A wins; put x=1 at A; A -> B; begin here; get x at A; A -> C; ? the read waits",
            "Before the first step: A sends to B.",
        ),
        ("A wins; begin here; C times out; C asks B; ? C leads", "@"),
        (
            "A wins with B; begin here; C times out; C asks B; ? C leads",
            "Before the first step: A asks B, and wins an election. @",
        ),
        (
            "no-op: yes; A times out; A asks B; ? A has 1",
            "New leaders append a no-op. @",
        ),
        (
            "A wins; >; A appends 2; A sends entry 1 to B; ? B has 1",
            "In this step: A sends to B, but nothing after entry 1. @",
        ),
    ] {
        let open = open_step(&format!("replicas: A B C; {lines}"), StoryView::Lifelines);
        assert_eq!(open.step.warning, expected.replace('@', HIDDEN), "{lines}");
    }
}

#[test]
fn a_picture_without_lifelines_states_the_messages() {
    let text = "replicas: A B C; A wins; put x=1 at A; A -> B, reply lost; ? x=1 is committed";
    assert_eq!(open_step(text, StoryView::Lifelines).step.warning, "");
    assert_eq!(
        open_step(text, StoryView::Logs).step.warning,
        "In this step: A sends to B. Any reply to that is lost."
    );
}

#[test]
fn an_entry_or_a_crash_between_stated_messages_is_stated_too() {
    let start = "replicas: A B C; A wins; put x=1 at A; A -> B";
    for (lines, expected) in [
        (
            "put x=2 at A; A -> B; A -> B",
            "A client sends x=2 to A. A sends to B. A sends to B.",
        ),
        (
            "A -> B; put x=2 at A; A -> B",
            "A sends to B. A client sends x=2 to A. A sends to B.",
        ),
        (
            "B crashes; A -> all; B restarts",
            "B crashes. A sends to all. B restarts.",
        ),
        ("A -> C; A appends; split C; A crashes", "A sends to C."),
    ] {
        let open = open_step(
            &format!("{start}; {lines}; begin here; ? B stores x=1"),
            StoryView::Lifelines,
        );
        assert_eq!(
            open.step.warning,
            format!("Before the first step: A sends to B. {expected}")
        );
    }
}
