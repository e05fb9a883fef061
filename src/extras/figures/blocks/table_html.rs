//! Draws a table of logs for a built page. Only its rows are a picture, so that its sentences wrap as the page's do.
//!
//! A table's `Answers` say whether Raft can produce these logs (`occurs`), which replicas can win an election
//! (`winners`), and what can become of the entries (`fates`).

use raftarium_sentence::{Join, Text, sentence};

use super::figure_html::{NARROW, WIDE, page_colours};
use super::html::{Element, Html, details, div};
use super::image::logs_in_words;
use super::options::AnswerMode;
use super::{BlockOptions, Locale, controls};
use crate::story::Layout;
use crate::tables::{Answers, Table, inline, words};

/// The room for the rows on a slide, before the style sheet enlarges them.
const SLIDE_WIDTH: i32 = 800;

/// Draws the table, and the button that replaces it by a live `<raft-logs>`. A slide has no button.
pub(super) fn draw(
    table: &Table,
    answers: &Answers,
    options: &BlockOptions,
    locale: Locale,
) -> Html {
    let layout = options.layout.unwrap_or(Layout::Page);
    let content = match options.answers {
        AnswerMode::Hidden => rows(table, None, layout, locale),
        AnswerMode::Shown => answered(table, answers, layout, locale),
        AnswerMode::Quiz => quiz(table, answers, layout, locale),
    };
    if layout == Layout::Slide {
        return content;
    }
    let label = if options.answers == AnswerMode::Quiz {
        sentence!(take_quiz)
    } else if options.is_editable {
        sentence!(edit)
    } else {
        sentence!(show_runs)
    };
    let button = controls::button("live").containing(locale.html(&label));
    content + div("raft-controls", div("raft-tools", button))
}

/// Draws the bare rows and the questions. The answers are folded away below them.
fn quiz(table: &Table, answers: &Answers, layout: Layout, locale: Locale) -> Html {
    let questions = div("raft-question", locale.html(&sentence!(quiz)));
    let solution = details(
        locale.html(&sentence!(show_answers)),
        answered(table, answers, layout, locale),
    );
    rows(table, None, layout, locale) + div("raft-words", questions) + solution
}

/// Draws the rows with the answers' marks, the legend of those marks, and the answers in words.
fn answered(table: &Table, answers: &Answers, layout: Layout, locale: Locale) -> Html {
    let mut legend = Html::default();
    for (swatch, label) in inline::keys(answers, &page_colours()) {
        legend += div(
            "raft-key",
            Html::from_painter(&swatch) + locale.html(&label),
        );
    }
    let [occurs, winners, fates, assumptions] =
        words::paragraphs(table, answers).map(|text| div("raft-finding", locale.html(&text)));
    let picture = rows(table, Some(answers), layout, locale) + div("raft-keys", legend);
    if layout == Layout::Slide {
        // The picture shows the fates too, and needs the room.
        return picture + div("raft-words", occurs + winners);
    }
    picture
        + div("raft-words", occurs + winners + fates)
        + details(locale.html(&sentence!(assumptions)), assumptions)
}

/// Draws the rows, with one description for screen readers. A page gets them at two widths, and shows the one that fits.
fn rows(table: &Table, answers: Option<&Answers>, layout: Layout, locale: Locale) -> Html {
    let mut description = vec![logs_in_words(table)];
    if let Some(answers) = answers {
        for (row, votes) in answers.ballots.iter().enumerate() {
            description.push(words::ballot(table, row, votes));
        }
    }
    let description = Text::list(Join::Sentences, description);
    let picture = |width| {
        let svg = inline::rows(table, answers, width, &page_colours(), locale.translate);
        Html::from_painter(&svg)
    };
    let pictures = match layout {
        Layout::Page => div("raft-wide", picture(WIDE)) + div("raft-narrow", picture(NARROW)),
        Layout::Slide => picture(SLIDE_WIDTH),
    };
    Element::new("div")
        .class("raft-rows")
        .set("role", "img")
        .set("aria-label", &locale.plain(&description))
        .containing(pictures)
}
