//! Draws a table of logs for a built page. Only its rows are a picture, so that its sentences wrap as the page's do.

use raftarium_sentence::{Join, Text, sentence};

use super::Locale;
use super::html::{NARROW, WIDE, div, page_colours};
use super::image::described;
use super::options::Options;
use crate::figure::{Answers, Table, inline, words};

pub(super) fn draw(options: &Options, table: &Table, answers: &Answers, locale: Locale) -> String {
    let (content, action) = if options.has("quiz") {
        let questions = div("raft-question", &locale.html(&sentence!(quiz)));
        let answers = folded(
            &sentence!(show_answers),
            &answered(table, answers, locale),
            locale,
        );
        (
            rows(table, None, locale) + &div("raft-words", &questions) + &answers,
            sentence!(take_quiz),
        )
    } else if options.shows_answers() {
        (answered(table, answers, locale), sentence!(show_runs))
    } else {
        (rows(table, None, locale), sentence!(show_runs))
    };
    let action = if options.has("editable") && !options.has("quiz") {
        sentence!(edit)
    } else {
        action
    };
    content
        + &div(
            "raft-controls",
            &div("raft-tools", &locale.button("live", &action)),
        )
}

fn answered(table: &Table, answers: &Answers, locale: Locale) -> String {
    let keys = inline::keys(answers, &page_colours()).into_iter();
    let keys: String = keys
        .map(|(swatch, label)| div("raft-key", &(swatch + &locale.html(&label))))
        .collect();
    let [findings @ .., assumptions] = words::paragraphs(table, answers);
    let findings = findings.map(|finding| div("raft-finding", &locale.html(&finding)));
    [
        rows(table, Some(answers), locale),
        div("raft-keys", &keys),
        div("raft-words", &findings.concat()),
        folded(
            &sentence!(assumptions),
            &div("raft-finding", &locale.html(&assumptions)),
            locale,
        ),
    ]
    .concat()
}

fn rows(table: &Table, answers: Option<&Answers>, locale: Locale) -> String {
    let ballots = answers
        .into_iter()
        .flat_map(|answers| answers.ballots.iter().enumerate());
    let ballots = ballots.map(|(row, votes)| words::ballot(table, row, votes));
    let label = locale.html(&described(table).then(Text::list(Join::Sentences, ballots)));
    let pictures = [("raft-wide", WIDE), ("raft-narrow", NARROW)].map(|(class, room)| {
        div(
            class,
            &inline::rows(table, answers, room, &page_colours(), locale.translate),
        )
    });
    // A long table scrolls, also by keyboard.
    format!(
        "<div class=\"raft-rows\" role=\"img\" tabindex=\"0\" aria-label=\"{label}\">{}</div>",
        pictures.concat()
    )
}

fn folded(summary: &Text, html: &str, locale: Locale) -> String {
    format!(
        "<details><summary>{}</summary>{html}</details>",
        locale.html(summary)
    )
}
