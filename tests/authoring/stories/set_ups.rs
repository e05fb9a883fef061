//! Tests `begin here`, before which a story is neither drawn nor counted.

use raftarium_figures::story::{Bugs, Painter, PictureOptions, perform, take_over};
use raftarium_sentence::Text;

use super::{picture, played, refused, replayed};

const SET_UP: &str = "replicas: A B C; A wins; put x=1 at A; A -> all; > Unseen; begin here";

#[test]
fn a_set_up_is_neither_drawn_nor_counted() {
    let story = played(&format!("{SET_UP}; B crashes; C crashes"));
    assert_eq!(story.steps.len(), 2);
    assert_eq!(
        (story.steps[0].first_line, story.steps[0].last_line),
        (6, 7)
    );
    assert_eq!(story.logs(), [[1]; 3]);
    let file = picture::file(&story, 760);
    assert!(
        file.contains("1. B crashes")
            && !file.contains("Unseen")
            && !file.contains("AppendEntries")
    );
    for text in [
        SET_UP,
        "A: 1; B: 1; begin here; A wins",
        "A 1; B 1; begin here; A wins",
    ] {
        assert_eq!(played(text).steps.len(), 1, "{text}");
    }
}

#[test]
fn a_reader_takes_over_after_the_set_up_and_the_shown_steps() {
    let text = format!("{SET_UP}; A appends; A appends").replace("; ", "\n");
    for steps in 0..=2 {
        let world = replayed(&take_over(&text, Bugs::On, steps).unwrap());
        assert_eq!(crate::logs_of(&world)[0].len(), 1 + steps);
    }
}

#[test]
fn an_error_in_a_set_up_shows_its_line_and_the_state_there() {
    let story = perform(
        "replicas: A B\nA wins\nA appends\nB leads\nbegin here\nA crashes",
        Bugs::On,
    );
    assert_eq!(story.logs(), [vec![1], vec![]]);
    assert!(story.steps.len() == 1 && story.steps[0].events.is_empty());
    assert!(picture::file(&story, 760).contains("Line 4"));
    assert!(refused(&format!("{SET_UP}; begin here")).contains("already ended"));
    assert!(refused("replicas: A; A wins; end of set-up").contains("`begin here`"));
}

#[test]
fn a_question_a_mark_or_a_harm_in_a_set_up_gets_a_doubt() {
    for lines in [
        "? A leads",
        "mark A",
        "bug: votes-twice; A C time out; A asks B; C asks B",
    ] {
        let story = played(&format!("replicas: A B C; {lines}; begin here; B crashes"));
        assert_eq!(story.doubts.len(), 1, "{:?}", story.doubts);
        assert!(story.doubts[0].english().contains("before `begin here`"));
        assert!(story.steps[0].questions.is_empty() && story.steps[0].marks.is_empty());
    }
}

#[test]
fn a_later_question_gives_the_set_up_in_words() {
    let story = played("replicas: A B C; A wins with B; begin here; ? B has voted for A");
    assert!(
        picture::file(&story, 760)
            .contains(">Before the first step: A asks B, and wins an election.<")
    );
}

#[test]
fn only_the_first_shown_question_gives_the_set_up() {
    let story = played(&format!(
        "{SET_UP}; B crashes; ? x=1 is committed; A crashes; ? C stores x=1"
    ));
    for range in [None, Some((2, 2))] {
        let options = PictureOptions {
            answers: true,
            range,
            ..PictureOptions::default()
        };
        let file = Painter::new(&story, &options, &Text::english)
            .file()
            .unwrap();
        assert_eq!(
            file.matches("Before the first step").count(),
            1,
            "{range:?}"
        );
    }
}

#[test]
fn a_refused_request_in_a_set_up_gets_a_doubt() {
    for (request, doubts) in [("put x=1 at B", 1), ("get x at B", 1), ("put x=1 at A", 0)] {
        let story = played(&format!(
            "replicas: A B C; A wins; {request}; begin here; A crashes"
        ));
        assert_eq!(story.doubts.len(), doubts, "{request}");
    }
}

#[test]
fn a_delayed_message_outlasts_the_set_up() {
    let text = "replicas: A B C; A wins; put x=1 at A; A -> B C, delayed; the delayed message arrives at C; \
        the reply arrives; begin here; B has nothing; the delayed message arrives; B has 1";
    let story = played(text);
    assert_eq!(story.under_way.messages.len(), 1);
    picture::check(text, &story);
}

/// The replica that wrote a table's entries has rebooted, and saved stories may claim what it then knows.
#[test]
fn a_set_up_unlike_a_table_can_leave_every_replica_knowing_of_a_commit() {
    played("A: 1; B: 1; C: 1; A wins; entry 1 is not committed at A; entry 1 is committed at B C");
    played(
        "replicas: A B C; B wins; B appends; B -> all; begin here; A wins; entry 1 is committed at all",
    );
}

#[test]
fn a_client_that_waits_since_the_set_up_has_its_row() {
    let story = played("replicas: A B C; A wins; put x=1 at A; begin here; B crashes");
    assert!(picture::file(&story, 760).contains(">Client<"));
}
