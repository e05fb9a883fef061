//! Writes a story's buttons and questions, for both `<raft-story>` and the pages that mdBook or pandoc builds. In the
//! page, `controls.ts` makes this markup work, and `controls.css.ts` styles it.
//!
//! The markup holds every state, such as the verdict on each possible guess. So a script needs no words of its own,
//! and only chooses what is shown:
//!
//! | the script sets | to | the style sheet shows the element with that value in |
//! |---|---|---|
//! | `data-motion` of the story | `ended`, `playing` or `paused` | `data-while` |
//! | `data-guess` of a question | `yes`, `no` or `skip` | `data-after` |
//!
//! For example, after a click on “Yes” a question has `data-guess="yes"`, and so shows its answer with
//! `data-after="yes"`. `sentence!(back)` names a text in our catalogue, and `locale` translates it.

use raftarium_sentence::{Text, sentence};

use super::Locale;
use super::html::{Element, Html, div};
use crate::story::ScreenQuestion;

// The outlines of the icons, in a square of 24 units.
const BACK: &str = "M19 11H8.8l4.6-4.6L12 5l-7 7 7 7 1.4-1.4L8.8 13H19z";
const NEXT: &str = "M5 11h10.2l-4.6-4.6L12 5l7 7-7 7-1.4-1.4 4.6-4.6H5z";
const AGAIN: &str = "M12 4a8 8 0 1 1-7.7 5.8l2 .6A6 6 0 1 0 12 6v3.5L6.5 5.2 12 1z";
const PAUSE: &str = "M6 5h4v14H6zm8 0h4v14h-4z";
const RESUME: &str = "M7 4.5v15l12-7.5z";
const FINISH: &str = "M5 5v14l9-7zm11 0h3v14h-3z";

/// Returns the buttons that go to the previous and to the next step.
pub fn back_and_next(locale: Locale) -> Html {
    let back = button("back").containing(icon(BACK) + locale.html(&sentence!(back)));
    let next = button("next").containing(locale.html(&sentence!(next)) + icon(NEXT));
    back + next
}

/// Returns the button that plays or pauses a step's messages, and the one that skips to their end.
pub fn playback(locale: Locale) -> Html {
    // The first button has a face for each state of the animation.
    let mut faces = Html::default();
    for (motion, outline, label) in [
        ("ended", AGAIN, sentence!(again)),
        ("playing", PAUSE, sentence!(pause)),
        ("paused", RESUME, sentence!(resume)),
    ] {
        let face = Element::new("span")
            .set("role", "img")
            .set("data-while", motion);
        faces += labelled(face, &label, locale).containing(icon(outline));
    }
    let finish = labelled(button("finish"), &sentence!(finish), locale);
    button("play").containing(faces) + finish.containing(icon(FINISH))
}

/// Returns the buttons that show the narration and start a live cluster.
pub fn tools(locale: Locale) -> Html {
    let narration = button("narration").containing(locale.html(&sentence!(narration)));
    let take_over = button("live").containing(locale.html(&sentence!(take_over)));
    narration + take_over
}

/// Returns a step's questions with the buttons for a guess. They give no answer away.
pub fn asked(questions: &[ScreenQuestion], locale: Locale) -> Html {
    let mut html = Html::default();
    for question in questions {
        let choices = button("yes").containing(locale.html(&sentence!(yes)))
            + button("no").containing(locale.html(&sentence!(no)))
            + button("skip").containing(locale.html(&sentence!(skip)));
        html += below_prompt(question, div("raft-choices", choices));
    }
    html
}

/// Returns a step's questions with their answers. Each answer has a version for each button of [`asked`].
pub fn answered(questions: &[ScreenQuestion], locale: Locale) -> Html {
    let mut html = Html::default();
    for question in questions {
        let version = |guess: &str, verdict: Html| {
            Element::new("div")
                .class("raft-answer")
                .set("data-after", guess)
                .containing(verdict + Html::text(&question.explanation))
        };
        // `question.answer` is true if “yes” is correct.
        let versions = version("skip", Html::default())
            + version("yes", verdict(question.answer, locale))
            + version("no", verdict(!question.answer, locale));
        html += below_prompt(question, div("raft-answers", versions));
    }
    html
}

/// Begins a button. The page's script knows it by its action.
pub(super) fn button(action: &str) -> Element {
    Element::new("button")
        .set("type", "button")
        .set("data-do", action)
}

/// Puts content below a question's prompt, in a group that a screen reader names by that prompt.
fn below_prompt(question: &ScreenQuestion, content: Html) -> Html {
    let prompt = Element::new("legend")
        .set("dir", "auto")
        .containing(Html::from_painter(&question.prompt));
    Element::new("fieldset")
        .class("raft-question")
        // A reader without scripts can't guess.
        .set("data-guess", "skip")
        .containing(prompt + content)
}

fn verdict(is_correct: bool, locale: Locale) -> Html {
    let (class, text) = if is_correct {
        ("raft-good", sentence!(correct))
    } else {
        ("raft-bad", sentence!(wrong))
    };
    Element::new("span")
        .class(class)
        .containing(locale.html(&text) + Html::text(" "))
}

/// Names an element that shows only an icon, for the mouse and for screen readers.
fn labelled(element: Element, label: &Text, locale: Locale) -> Element {
    let label = locale.plain(label);
    element.set("title", &label).set("aria-label", &label)
}

fn icon(outline: &str) -> Html {
    Element::new("svg")
        .set("viewBox", "0 0 24 24")
        .set("aria-hidden", "true")
        .containing(Element::new("path").set("d", outline).self_closing())
}
