//! Tests `hide=commits`, and the stories that get it by default.

use raftarium_figures::blocks::BlockOptions;
use raftarium_figures::story::{Painter, SlideArea, SlidePaging, StoryView};
use raftarium_figures::tables::Table;
use raftarium_sentence::Text;

use super::played;

const TABLE: &str = "A: 1 1\nB: 1 1\nC: 1 1";

#[test]
fn hidden_commits_leave_no_difference_on_a_screen_on_paper_or_on_a_slide() {
    let pictures = |hide: &str, ending: &str| {
        let text = format!(
            "# hide={hide}\nreplicas: A B; A wins; A appends; A -> B{ending}; begin here; mark A"
        );
        let options = BlockOptions::read(&text, &[]).picture;
        let story = played(&text);
        let painter = || Painter::new(&story, &options, &Text::english);
        let deck = Painter::slides(
            &story,
            &options,
            &Text::english,
            SlideArea::FULL,
            SlidePaging::Split,
        );
        [
            format!("{:?}", painter().screen()),
            painter().file().unwrap(),
            painter().compact_file().unwrap(),
            format!("{deck:?}"),
        ]
    };
    for (hide, is_same) in [("commits", true), ("none", false)] {
        for (committed, uncommitted) in pictures(hide, "")
            .into_iter()
            .zip(pictures(hide, ", reply lost"))
        {
            assert_eq!(committed == uncommitted, is_same, "{committed}");
        }
    }
}

#[test]
fn a_table_without_events_has_commits_and_lifelines_only_on_request() {
    for (options, line, view, hides_commits) in [
        ("", "mark entry 2 > committed?", StoryView::Logs, true),
        ("answers", "? B can win", StoryView::Logs, true),
        ("hide=legend", "mark A", StoryView::Logs, true),
        ("hide=none,legend", "mark A", StoryView::Logs, false),
        ("view=lifelines", "mark A", StoryView::Lifelines, true),
        ("", "A wins", StoryView::Lifelines, false),
    ] {
        let text = format!("# {options}\n{TABLE}\n{line}");
        let picture = BlockOptions::read(&text, &[]).picture;
        assert_eq!(
            (picture.view, picture.hide.commits),
            (view, hides_commits),
            "{text}"
        );
    }
}

#[test]
fn a_mark_in_a_table_is_referred_to_stories() {
    for line in [
        "mark A",
        "Mark entry 2 at A B > same",
        "mark A > term: old",
        "mark entries 1-2",
    ] {
        let error = format!("{TABLE}\n{line}").parse::<Table>().unwrap_err();
        assert!(
            error.line == 4 && error.reason.contains("`raft-story`"),
            "{error}"
        );
    }
    assert!("Mark 1 1\nLuke 1".parse::<Table>().is_ok());
    let error = "Luke: 1\nMark 1 1".parse::<Table>().unwrap_err();
    assert!(error.reason.contains("colon"), "{error}");
}
